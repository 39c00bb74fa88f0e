"""Templates for reasons and questions. They use only typed values, never text that an LLM wrote."""

from parley.attributes import ConstraintCheck, ConstraintStatus
from parley.options import Candidate
from parley.profile.entries import ProfileEntry
from parley.profile.values import (
    AccessFeature,
    AccessNeed,
    Allergy,
    Availability,
    Conditional,
    Diet,
    Knowledge,
    Preference,
    PriceLimit,
    ProfileValue,
    Skill,
    TextConstraint,
)
from parley.text.quotation import quote_text

NOT_FREE = "is not free then"
MAX_QUOTED_CHARS = 120

_ACCESS_NEEDS: dict[AccessFeature, str] = {
    "step_free": "step-free access",
    "limited_walking": "short walking distances",
    "hearing": "hearing support",
    "vision": "support for low vision",
    "quiet": "a quiet place",
    "assistance_animal": "access for an assistance animal",
}


def build_check(
    entry: ProfileEntry, candidate: Candidate, status: ConstraintStatus, *, disputed: bool = False
) -> ConstraintCheck:
    """Build the result of checking a candidate against the hard constraint `entry`.

    The result has a question for the person if the status is unknown, or if a violation is `disputed`.
    """
    if status == "met":
        return ConstraintCheck(evidence_id=entry.id, status=status)
    reason = _describe_constraint(entry.value, certain=status == "violated")
    question = _build_question(entry, candidate) if disputed or status == "unknown" else ""
    return ConstraintCheck(evidence_id=entry.id, status=status, reason=reason[:200], question=question)


def build_calendar_check(
    evidence_id: str, candidate: Candidate, status: ConstraintStatus, *, disputed: bool = False
) -> ConstraintCheck:
    """Build the check for an appointment that is or may be in the way. Its title is never named.

    Args:
        evidence_id: The ID of the calendar evidence that the check cites.
        disputed: Ask the person even if the status is "violated".
    """
    if status == "violated" and not disputed:
        return ConstraintCheck(evidence_id=evidence_id, status=status, reason=NOT_FREE)
    obstacle = "appointments on some of the dates" if candidate.series else "days away then"
    question = f"Does {_quote_briefly(candidate.label)} work for you, although your calendar has {obstacle}?"
    return ConstraintCheck(evidence_id=evidence_id, status=status, reason="may not be free then", question=question)


def build_passage_check(
    evidence_id: str, quote: str, candidate: Candidate, status: ConstraintStatus
) -> ConstraintCheck:
    """Build the check for a constraint that only a passage states.

    The person has never seen it, so they are asked.

    Args:
        evidence_id: The ID of the passage, which is a piece of the person's own text.
        quote: The words that state the constraint, for the question to the person.
    """
    if status == "met":
        return ConstraintCheck(evidence_id=evidence_id, status=status)
    reason, question = _describe_constraint(None, certain=status == "violated"), _ask_about_quote(quote, candidate)
    return ConstraintCheck(evidence_id=evidence_id, status=status, reason=reason, question=question)


def _ask_about_quote(quote: str, candidate: Candidate) -> str:
    """Ask whether an option works in spite of something that the person wrote."""
    return f"Does {_quote_briefly(candidate.label)} work for you, given {_quote_briefly(quote)}?"


def describe_contribution(value: ProfileValue | None, weight: float) -> str:
    """Say why a score goes up or down. Passages (`value` is None), facts and opinions are never repeated.

    Args:
        weight: The effect of `value` on the score. Positive raises it, and negative lowers it.
    """
    match value:
        case Preference(over=str(other)) if value.score > 0 > weight:
            return f"prefers {value.subject} to {other}"
        case Preference() if value.score:
            return f"{'likes' if value.score > 0 else 'does not like'} {value.subject}"
        case Skill():
            return f"{'is good at' if value.level in ('competent', 'expert') else 'is new to'} {value.name}"
        case Knowledge() if value.text:
            return f"says that {value.subject} {value.text}"
        case Availability():
            return "likes that time" if weight > 0 else "would prefer another time"
        case _:
            return f"has said something that speaks {'for' if weight > 0 else 'against'} it"


def _describe_constraint(value: ProfileValue | None, *, certain: bool) -> str:
    match value:
        case Allergy():
            return f"is allergic to {value.allergen}"
        case Diet(name="alcohol_free", excludes=()):
            return "does not drink alcohol"
        case Diet(name=None):
            return f"does not eat {', '.join(value.excludes)}"
        case Diet():
            return f"follows a {_name_diet(value)}"
        case AccessNeed():
            return f"needs {_ACCESS_NEEDS[value.need]}"
        case Availability() | TextConstraint(topic="time"):
            return NOT_FREE if certain else "may not be free then"
        case PriceLimit() | TextConstraint(topic="money"):
            return "finds it too expensive" if certain else "may find it too expensive"
        case Conditional():
            return "can do it only under a condition"
        case TextConstraint() if value.excludes:
            return f"rules out {', '.join(value.excludes)}"
        case _:
            return f"has a constraint that {'rules' if certain else 'may rule'} it out"


def _build_question(entry: ProfileEntry, candidate: Candidate) -> str:
    option = _quote_briefly(candidate.label)
    match value := entry.value:
        case Allergy():
            return f"Is {option} safe for you, given your allergy to {value.allergen}?"
        case Diet():
            return f"Does {option} fit your {_name_diet(value)}?"
        case AccessNeed():
            return f"Does {option} work for you, given that you need {_ACCESS_NEEDS[value.need]}?"
        case PriceLimit():
            amount = f"{value.amount:f} {value.currency or ''}".strip()
            return f"Is {option} within your limit of {amount} per {value.per}?"
        case Conditional():
            return _ask_about_quote(f"{value.subject} only if {value.condition}", candidate)
        case TextConstraint():
            return _ask_about_quote(value.text, candidate)
        case _:
            return _ask_about_quote(entry.quote, candidate)


def _name_diet(diet: Diet) -> str:
    name = f"{diet.name.replace('_', '-')} diet" if diet.name else "diet"
    return f"{name} without {', '.join(diet.excludes)}" if diet.excludes else name


def _quote_briefly(text: str) -> str:
    return quote_text(text if len(text) <= MAX_QUOTED_CHARS else f"{text[:MAX_QUOTED_CHARS]}…")
