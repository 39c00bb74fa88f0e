"""The golden set: facts that a twin must know because its person confirmed or corrected them."""

from copy import replace

from pydantic import Field

from parley.profile.entries import Profile, ProfileEntry
from parley.records import Value
from parley.text.words import normalise_text


class GoldenFact(Value):
    """A test case: given only `question`, the twin must find the person's words in `said`."""

    question: str = Field(min_length=1, max_length=1_000)
    said: str = Field(pattern=r"\w", max_length=8_000)
    ended: bool = Field(default=False, description="The fact no longer holds, so the twin must not state it.")
    from_form: bool = Field(default=False, description="No text has it, so finding its entry counts as recall.")

    def matches(self, text: str) -> bool:
        """Return whether the text contains the fact's words, ignoring case and punctuation."""
        return normalise_text(self.said) in normalise_text(text)


class GoldenFactResult(Value):
    """The result of testing one fact.

    Attributes:
        recalled: Retrieval found it in files or messages, without the profile.
        answered: The answer states or cites it.
    """

    fact: GoldenFact
    recalled: bool
    answered: bool
    answer: str
    abstained: bool = Field(description="The answer cites none of the person's own words.")

    @property
    def graded(self) -> GoldenFactResult:
        """The result with both flags meaning "correct". An ended fact is correct if it was not stated."""
        return replace(self, recalled=not self.answered, answered=not self.answered) if self.fact.ended else self


_QUESTIONS = {
    "availability": "Are you free {}?",
    "skill": "Are you good at {}?",
    "relation": "Who is {}?",
    "fact": "What did you say about {}?",
}


def build_golden_set(profile: Profile) -> list[GoldenFact]:
    """Build a fact for each entry that the person entered, confirmed or corrected, oldest first."""
    current_quotes = {entry.quote for entry in profile.current}  # One sentence may state several things.
    facts = []
    for entry in profile.entries:
        is_confirmed = entry.superseded_at is None and (entry.origin == "form" or entry.id in profile.corrected)
        is_ended = profile.corrected.get(entry.id) == "not_any_more" and entry.quote not in current_quotes
        if is_confirmed or is_ended:
            facts.append(_build_fact(entry, profile.timezone))
    return facts


def _build_fact(entry: ProfileEntry, timezone: str) -> GoldenFact:
    """Build the test case for an entry: a question, and the words that the twin must find.

    The question names the subject, never the person's attitude to it.
    """
    edge = entry.value.to_edge(timezone)
    question = _QUESTIONS.get(edge.kind, "What do you think of {}?").format(edge.object)
    ended = entry.superseded_at is not None
    from_form = entry.origin == "form"
    return GoldenFact(question=question[:1_000], said=entry.quote[:8_000], ended=ended, from_form=from_form)
