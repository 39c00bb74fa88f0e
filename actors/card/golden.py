"""The golden set: what a twin has to know, since its person confirmed or corrected it (pure)."""

from pydantic import Field

from parley.language.words import words
from parley.preferences import PreferenceCard
from parley.records import Value


class GoldenFact(Value):
    """Asked `question`, the twin has to find where its person `said` these words. They are not given to it."""

    question: str = Field(min_length=1, max_length=1_000)
    said: str = Field(pattern=r"\w", max_length=8_000)
    ended: bool = Field(default=False, description="it is so no more: the twin is right when it does not tell it")

    def stands_in(self, text: str) -> bool:
        return f" {' '.join(words(self.said))} " in f" {' '.join(words(text))} "


class Examined(Value):
    """`recalled`: from files and messages alone, with the card held out. `told`: the ordinary `answer` rests on it."""

    fact: GoldenFact
    recalled: bool
    told: bool
    answer: str
    abstained: bool = Field(description="it gave none of its person's words as the answer")

    @property
    def marked(self) -> "Examined":
        """With both marks meaning "right", also for a fact that has ended."""
        return self.model_copy(update={"recalled": not self.told, "told": not self.told}) if self.fact.ended else self


_QUESTIONS = {
    "availability": "Are you free {}?",
    "skill": "Are you good at {}?",
    "relation": "Who is {}?",
    "fact": "What did you say about {}?",
}


def golden_set(card: PreferenceCard) -> list[GoldenFact]:
    """The questions name the thing, never how the person stands to it."""
    held = [known.preference for known in card.current if known.evidence_id in card.corrected]
    over = [known.preference for known in card.preferences if card.corrected.get(known.evidence_id) == "not_any_more"]
    standing = {known.preference.quote for known in card.current}  # a sentence may state several things
    return [
        GoldenFact(
            question=_QUESTIONS.get(said.kind, "What do you think of {}?").format(said.object),
            said=said.quote[:8_000],
            ended=ended,
        )
        for ended, entries in ((False, held), (True, [each for each in over if each.quote not in standing]))
        for said in entries
    ]
