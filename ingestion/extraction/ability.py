"""Test whether a model reads well enough for the `extract` job."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

from ingestion.extraction.llm import extract_batches
from parley.ports import ChatModel
from parley.profile.entries import ProfileEntry, Statement
from parley.profile.extraction import Author, SourceText
from parley.profile.money import PriceLimit
from parley.profile.tastes import Preference
from parley.profile.time import Availability

_NOW = datetime(2026, 3, 2, 12, tzinfo=UTC)
_JURY_DUTY = datetime(2026, 3, 12, 12, tzinfo=UTC)
_KARTING = ProfileEntry(
    id="karting",
    value=Preference(subject="karting", score=1),
    quote="I love karting.",
    origin="llm",
    stated_at=_NOW - timedelta(days=400),
    valid_from=_NOW - timedelta(days=400),
)


@dataclass(frozen=True)
class _Case:
    """A test text, and the `failure` to report if the model misreads it.

    `matches` must hold for some statement from the text or, if `forbidden`, for none.
    """

    failure: str
    text: str
    matches: Callable[[Statement], bool]
    forbidden: bool = False
    question: str = ""


def _blocks_jury_duty(statement: Statement) -> bool:
    """Return whether a statement makes its author unavailable on the test's day of jury duty."""
    value = statement.value
    if not isinstance(value, Availability) or value.state != "unavailable":
        return False
    return any(interval.start <= _JURY_DUTY < interval.end for interval in value.intervals)


_CASES = (
    _Case(
        "missed a limit that a diagnosis implies",
        "Got diagnosed coeliac last spring, so that's that.",
        lambda found: found.value.is_hard and found.valid_until is None,
    ),
    _Case(
        "took another person's taste or allergy for the author's",
        "My colleague Kofi hates sushi, and his wife is allergic to sesame.",
        lambda found: found.value.is_hard or isinstance(found.value, Preference),
        forbidden=True,
    ),
    _Case(
        "turned a mild dislike into a hard limit",
        "Not a big fan of olives, though I'll eat them.",
        lambda found: found.value.is_hard,
        forbidden=True,
    ),
    _Case(
        "did not read a reply together with its question",
        "sorry, jury duty all day",
        _blocks_jury_duty,
        question="Can you do 12 March?",
    ),
    _Case(
        "missed a price limit",
        "Eighty euros a night is my absolute ceiling for hotels.",
        lambda found: isinstance(found.value, PriceLimit) and (found.value.amount, found.value.per) == (80, "night"),
    ),
    _Case(
        "did not end an entry that a later statement replaces",
        "I have given up all motor sport, I don't enjoy it any more.",
        lambda found: _KARTING.value.key in (found.value.key, *found.supersedes) and found.value != _KARTING.value,
    ),
    _Case("invented a statement from a mere question", "What am I allergic to?", lambda _: True, forbidden=True),
)


async def check_ability(model: ChatModel) -> list[str]:
    """Return a description of each test case that the model gets wrong.

    Raises:
        LlmError: If the model does not answer.
    """
    texts = [SourceText(text=case.text, question=case.question, written_at=_NOW) for case in _CASES]
    batches = await extract_batches(model, texts, Author(uid="ana", name="Ana"), [_KARTING])
    found = [extracted for batch in batches for extracted in batch.statements]
    matched = {extracted.source for extracted in found if _CASES[extracted.source].matches(extracted.statement)}
    return [case.failure for index, case in enumerate(_CASES) if (index in matched) == case.forbidden]
