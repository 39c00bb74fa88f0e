"""Remember whether an option is possible for the person, so that they are asked only once."""

from collections.abc import Sequence
from datetime import datetime, timedelta

from parley.attributes import LimitCheck
from parley.identity import derive_id
from parley.options import Candidate
from parley.profile.base import Limit
from parley.profile.decisions import CHOSEN_SCORE, LimitAnswer, OwnChoice, RatedOption
from parley.profile.entries import Profile
from parley.profile.values import ProfileValue

UNDATED_ANSWER_LIFETIME = timedelta(days=7)
"""After this time, "Saturday" is another day, and who drives is an open question again."""


def record_answer(
    option: Candidate, limits: Sequence[str], at: datetime, *, possible: bool, room: str = ""
) -> OwnChoice:
    """Build the `OwnChoice` that stores an answer. It replaces an earlier answer to the same question.

    Args:
        option: What the person was asked about.
        limits: The evidence IDs of the limits that were unknown.
        at: When they answered.
        possible: Their answer.
        room: The room that asked, if any.
    """
    answer = LimitAnswer(
        limits=tuple(sorted(limits)),
        option=option.fingerprint,
        terms=_hash_terms(option),
        contents=_hash_contents(option),
        room=room,
    )
    key = derive_id("answer", answer.option, answer.terms, *answer.contents, *answer.limits)
    return OwnChoice(
        subject=f"answer:{key.hex}",
        question="Is this possible for you?",
        options=(RatedOption(label=option.label, score=CHOSEN_SCORE if possible else 0),),
        at=at,
        answer=answer,
    )


def apply_answers(check: LimitCheck, option: Candidate, profile: Profile, asked_at: datetime) -> LimitCheck:
    """Settle a check with the person's latest answer about this limit and option.

    A "no" becomes the evidence. A "yes" does not lift an undisputed violation.

    Args:
        check: The result of checking one hard limit against `option`.
        asked_at: When the current question was asked. An old answer about an option without a time may have expired by
            then.
    """
    if check.status == "violated" and not check.question:
        return check

    for choice_id, choice in reversed(profile.decisions.items()):
        if choice.answer and choice.valid_until is None and _covers(choice, check, option, profile, asked_at):
            if choice.polarity > 0:
                return LimitCheck(evidence_id=check.evidence_id, status="met")
            return LimitCheck(evidence_id=choice_id, status="violated", reason="has ruled it out before")
    return check


def _covers(choice: OwnChoice, check: LimitCheck, option: Candidate, profile: Profile, asked_at: datetime) -> bool:
    """Return whether an earlier answer was about this limit and this option, and still applies.

    A limit that is stated again is the same one. Food and access do not depend on the time or the price.
    """
    answer = choice.answer
    if answer is None or answer.option != option.fingerprint:
        return False
    if choice.polarity > 0 and not set(_hash_contents(option)) <= set(answer.contents):
        return False

    values = {entry.id: entry.value for entry in profile.entries}
    value = values.get(check.evidence_id)
    scope = _find_scope(value)
    if option.start is None and scope == "occasion" and asked_at - choice.at >= UNDATED_ANSWER_LIFETIME:
        return False

    is_same_limit = check.evidence_id in answer.limits or (
        value is not None and value in map(values.get, answer.limits)
    )
    return is_same_limit and (scope == "option" or answer.terms == _hash_terms(option))


def _find_scope(value: ProfileValue | None) -> str:
    """Return how far an answer about this value carries: "option", "terms" or "occasion". See `Limit.answer_scope`."""
    if not isinstance(value, Limit):
        return "terms"
    return "occasion" if value.disclosure == "time" else value.answer_scope


def _hash_contents(option: Candidate) -> tuple[str, ...]:
    """Hash each stated ingredient or feature that the option's words, and so its fingerprint, do not name."""
    names = {name.casefold() for name in option.attributes.contains}
    return tuple(sorted(derive_id("content", name).hex for name in names if name not in option.description.casefold()))


def _hash_terms(option: Candidate) -> str:
    """Hash an option's times and prices."""
    times = [moment and moment.timestamp() for moment in (option.start, option.end)]
    return derive_id("terms", *times, option.attributes.model_dump_json(include={"prices", "recurrence"})).hex
