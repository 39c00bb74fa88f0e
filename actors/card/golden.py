"""The golden set: what a twin has to know, since its person confirmed or corrected it (pure)."""

from pydantic import Field

from parley.language.words import words
from parley.preferences import PreferenceCard
from parley.records import Value


class GoldenFact(Value):
    """Asked `question`, the twin has to find where its person `said` these words. They are not given to it."""

    question: str = Field(min_length=1, max_length=1_000)
    said: str = Field(pattern=r"\w", max_length=8_000)

    def stands_in(self, text: str) -> bool:
        return f" {' '.join(words(self.said))} " in f" {' '.join(words(text))} "


class Examined(Value):
    """`recalled`: from files and messages alone, with the card held out. `told`: the ordinary `answer` rests on it."""

    fact: GoldenFact
    recalled: bool
    told: bool
    answer: str
    abstained: bool = Field(description="it gave none of its person's words as the answer")


_QUESTIONS = {
    "availability": "Are you free {}?",
    "skill": "Are you good at {}?",
    "relation": "Who is {}?",
    "fact": "What did you say about {}?",
}


def golden_set(card: PreferenceCard) -> list[GoldenFact]:
    """The questions name the thing, never how the person stands to it."""
    return [
        GoldenFact(
            question=_QUESTIONS.get(said.kind, "What do you think of {}?").format(said.object), said=said.quote[:8_000]
        )
        for said in (known.preference for known in card.current if known.evidence_id in card.corrected)
    ]
