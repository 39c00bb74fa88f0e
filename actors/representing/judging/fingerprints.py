"""Hashes that tell whether a person's limits have changed since a verdict, without saying what they are."""

from collections.abc import Iterable

from actors.knowing.profile.obstacles import may_cause_conflict
from parley.identity import derive_id
from parley.profile.agenda import list_outranking
from parley.profile.entries import Profile
from parley.rooms.verdicts import Verdict


def hash_limits_and_appointments(profile: Profile) -> str:
    """Hash the IDs of everything in a profile that can cause or end a conflict."""
    entries = [(entry.id, entry.status) for entry in profile.current if may_cause_conflict(entry.value)]
    answers = [id for id, choice in profile.decisions.items() if choice.answer and choice.valid_until is None]
    appointments = [appointment.evidence_id for appointment in profile.busy]
    return derive_id("limits", profile.timezone, *entries, *answers, *appointments).hex


def hash_stated_limits(profile: Profile, forgotten_answers: frozenset[str]) -> str:
    """Hash the person's hard limits, strong dislikes, knowledge and answers that may conflict with a decision.

    Appointments are left out, but not the words that lift one. Return "" if there is nothing to hash.
    """
    limits = [entry for entry in profile.current if may_cause_conflict(entry.value)]
    exceptions = {entry.id: entry for entry in profile.current if entry.is_narrow}
    stand_ins = {exception.id for limit in limits for exception in limit.find_exceptions(exceptions)}
    limits += [entry for entry in profile.current if entry.id in stand_ins]
    limits += list_outranking(profile)
    entries = [
        (limit.id, limit.status, limit.unused, limit.valid_until and limit.valid_until.timestamp()) for limit in limits
    ]

    refusals = sorted(forgotten_answers.difference(profile.decisions))
    for id, choice in profile.decisions.items():
        if choice.answer and (choice.polarity <= 0 or choice.valid_until):
            refusals.append(id)
    return derive_id("limits", profile.timezone, *entries, *refusals).hex if entries or refusals else ""


def list_known_limits(profile: Profile, verdicts: Iterable[Verdict]) -> tuple[str, ...]:
    """Return the fingerprints of the entries that can cause a conflict, and of the appointments that verdicts cite."""
    cited = {id for verdict in verdicts for id in (*verdict.limits, *(verdict.against if verdict.misses else ()))}
    appointments = {known.evidence_id for known in profile.busy} & cited
    entries = [entry.id for entry in profile.current if may_cause_conflict(entry.value)]
    return tuple(take_fingerprint(id, profile) for id in (*entries, *sorted(appointments)))


def take_fingerprint(id: str, profile: Profile) -> str:
    """Return a short hash of an entry or an appointment. It changes with a correction, or an answer about it."""
    entry = profile.by_id.get(id)
    content = (entry.status, entry.value.model_dump_json(), entry.scope.model_dump_json()) if entry else ()
    answers = {key: choice for key, choice in profile.decisions.items() if choice.answer and id in choice.answer.limits}
    refusals = [key for key, choice in answers.items() if choice.polarity <= 0 or choice.valid_until]
    return derive_id("limit", id, *content, *refusals).hex[:12]
