"""How one option suits one person. Only its private explanation may be text that an LLM wrote."""

from datetime import UTC, datetime

from parley.attributes import LimitCheck, LimitStatus
from parley.options import Candidate
from parley.profile.base import (
    MAY_NOT_BE_FREE,
    NOT_FREE,
    Finding,
    ask_about_quote,
    explain_unnamed_conflict,
    quote_briefly,
)
from parley.profile.entries import ProfileEntry
from parley.profile.estimates import Estimate
from parley.profile.money import PriceLimit
from parley.records import Value

MAX_REASON_CHARS = 200


class Assessment(Value):
    """How one option suits the person.

    Attributes:
        estimate: None if nothing bears on the option.
        by_llm: An LLM has read the option, so code adds only what follows from typed values.
    """

    checks: tuple[LimitCheck, ...] = ()
    estimate: Estimate | None = None
    by_llm: bool = False


def is_in_force(entry: ProfileEntry, candidate: Candidate, asked_at: datetime) -> bool:
    """Return whether an entry applies to an option. An undated option may be at any time after `asked_at`."""
    start = candidate.start or asked_at
    end = candidate.end or datetime.max.replace(tzinfo=UTC)
    return candidate.id not in entry.exempt and entry.holds_during(start, end)


def build_check(entry: ProfileEntry, candidate: Candidate, finding: Finding) -> LimitCheck:
    """Word the result of checking a candidate against the hard limit `entry`.

    It has a question for the person if the finding is "unknown" or "disputed", or if the entry is in doubt.
    """
    if finding == "met" or candidate.id in entry.exempt:
        return LimitCheck(evidence_id=entry.id, status="met")
    if entry.doubt and candidate.id not in entry.undoubted:
        if finding == "unknown" and isinstance(entry.value, PriceLimit):  # Neither the limit nor the price is certain.
            return LimitCheck(evidence_id=entry.id, status="met")
        finding = "unknown"

    limit = entry.quote if entry.value.disclosure == "time" else entry.scope.qualify(entry.value.describe())
    return LimitCheck(
        evidence_id=entry.id,
        status="unknown" if finding == "unknown" else "violated",
        reason=entry.limit.explain_conflict(certain=finding != "unknown")[:MAX_REASON_CHARS],
        question="" if finding == "violated" else ask_about_quote(candidate, limit),
    )


def build_calendar_check(evidence_id: str, candidate: Candidate, finding: Finding) -> LimitCheck:
    """Word the check for the appointment with this ID, which is or may be in the way. Its title is never named."""
    if finding == "violated":
        return LimitCheck(evidence_id=evidence_id, status="violated", reason=NOT_FREE)

    obstacle = "appointments on some of the dates" if candidate.series else "something then"
    return LimitCheck(
        evidence_id=evidence_id,
        status="violated" if finding == "disputed" else finding,
        reason=MAY_NOT_BE_FREE,
        question=f"Does {quote_briefly(candidate.label)} work for you, although your calendar has {obstacle}?",
    )


def build_passage_check(evidence_id: str, quote: str, candidate: Candidate, status: LimitStatus) -> LimitCheck:
    """Build the check for a limit that only a passage states.

    The person has never seen it, so they are asked.

    Args:
        evidence_id: The ID of the passage, which is a piece of the person's own text.
        quote: The words that state the limit, for the question to the person.
    """
    if status == "met":
        return LimitCheck(evidence_id=evidence_id, status=status)
    reason = explain_unnamed_conflict(certain=status == "violated")
    question = ask_about_quote(candidate, quote)
    return LimitCheck(evidence_id=evidence_id, status=status, reason=reason, question=question)
