"""Decide which statements hold and which are superseded, from their keys and dates alone."""

from collections import defaultdict
from collections.abc import Mapping, Sequence, Set
from datetime import datetime

from parley.events.project import CONVERSATION
from parley.profile.access import AccessNeed
from parley.profile.claims import identify_claim
from parley.profile.entries import Profile, ProfileEntry, Statement
from parley.profile.facts import Knowledge, PersonalFact
from parley.profile.food import Allergy, Diet
from parley.profile.time import Availability


def resolve_entries(
    statements: Mapping[str, Statement], now: datetime | None = None, withdrawn: Set[str] = frozenset()
) -> tuple[ProfileEntry, ...]:
    """Apply supersession and expiry. The result does not depend on the order of `statements`.

    Args:
        statements: Statements by journal ID.
        now: Statements whose validity ended by this time have expired.
        withdrawn: IDs whose `valid_until` comes from a correction. What they replaced does not come back.

    Returns:
        One entry per statement, oldest first.
    """
    ordered = sorted(statements.items(), key=_sort_key)
    successors: dict[str, list[Statement]] = defaultdict(list)
    entries: list[ProfileEntry] = []
    for entry_id, statement in reversed(ordered):
        key = statement.value.key
        entries.append(_resolve_entry(entry_id, statement, successors[key], now))
        as_stated = statement.replace(valid_until=None) if entry_id in withdrawn else statement
        for ended_key in {key, *statement.supersedes}:
            successors[ended_key].append(as_stated)
    return _merge_into_confirmed(_prefer_dated(entries[::-1]))


def is_repetition(one: Statement, other: Statement) -> bool:
    """Whether both statements make the same claim, possibly with different strength."""
    return identify_claim(one) == identify_claim(other)


def is_outdated(entry: ProfileEntry, profile: Profile) -> bool:
    """Whether the entry is no longer true. One that was superseded by a repetition still is."""
    if entry.superseded_at is None:
        return False
    key = entry.value.key
    return not any(other.value.key == key and is_repetition(entry, other) for other in profile.current)


def find_protected(statement: Statement, profile: Profile) -> tuple[ProfileEntry, ...]:
    """Return the hard constraints that an extracted statement contradicts or relaxes, but cannot end."""

    def resists(entry: ProfileEntry) -> bool:
        if statement.softens(entry) or statement.only_for != entry.only_for:
            return entry.value.key in (statement.value.key, *statement.supersedes) and entry.value != statement.value
        return _is_protected(entry, statement) and contradicts(statement, entry)

    return tuple(filter(resists, profile.constraints))


def contradicts(later: Statement, earlier: Statement) -> bool:
    """Whether `later` claims to end `earlier` or to replace it with something different."""
    return _replaces(later, earlier) and not is_repetition(later, earlier)


def _resolve_entry(
    entry_id: str, statement: Statement, successors: Sequence[Statement], now: datetime | None
) -> ProfileEntry:
    """Find when a statement ends. `successors` are the later statements that name its key, newest first."""
    valid_until, replaced_at = statement.valid_until, None
    for later in reversed(successors):
        if _is_protected(statement, later) or not _replaces(later, statement):
            continue
        if not later.begins_later:
            replaced_at = later.valid_from if later.valid_from >= statement.stated_at else later.stated_at
            break
        valid_until = min(later.valid_from, valid_until or later.valid_from)
    has_expired = statement.is_ending or (now is not None and valid_until is not None and valid_until <= now)
    superseded_at = min(filter(None, [replaced_at, valid_until if has_expired else None]), default=None)
    fields = dict(statement) | {"id": entry_id, "valid_until": valid_until, "superseded_at": superseded_at}
    return ProfileEntry.model_construct(**fields)


def _replaces(later: Statement, earlier: Statement) -> bool:
    if later.only_for != earlier.only_for or later.softens(earlier) or later.yields_to(earlier):
        return False
    key = earlier.value.key
    if key in later.supersedes and not (earlier.value.is_hard and _share_text(later, earlier)):
        return True
    if key != later.value.key:
        return False
    if not earlier.value.is_hard:  # An LLM lists only a text's final state, so two prices in it both hold.
        is_listed_together = later.origin == earlier.origin == "llm" and _share_text(later, earlier)
        return not is_listed_together or is_repetition(later, earlier) or _is_plain_change(later, earlier)
    if _share_text(later, earlier) and (later.is_ending or not later.value.is_hard):
        return False
    if later.is_ending:  # Several diets share a key, but somebody who is no longer vegan may still be vegetarian.
        return not isinstance(later.value, Diet) or later.value.name is None or later.value == earlier.value
    if (_get_time_state(earlier), _get_time_state(later)) == ("only", "available"):
        return False
    # A vegetarian who goes vegan for January is still vegetarian in February.
    return later.valid_until is None or (earlier.valid_until is not None and not later.begins_later)


def _is_plain_change(later: Statement, earlier: Statement) -> bool:
    """Opposite views for two audiences are no change of mind: "I am glad to do it" can hide "I want to stop"."""
    return later.audience == earlier.audience and not isinstance(later.value, Knowledge | PersonalFact)


def _get_time_state(statement: Statement) -> str | None:
    return statement.value.state if isinstance(statement.value, Availability) else None


def _share_text(one: Statement, other: Statement) -> bool:
    texts = {(each.stated_at, each.origin == "form", each.span and each.span.document) for each in (one, other)}
    return len(texts) == 1


def _is_protected(earlier: Statement, later: Statement) -> bool:
    """Confirming an entry approves its value, but not the other keys that its extractor claimed to end."""
    is_approved = later.status == "confirmed" and later.value.key == earlier.value.key
    is_extracted = later.origin in ("llm", "offline") and not is_approved
    return is_extracted and earlier.value.is_hard and (earlier.status == "confirmed" or _outweighs_post(earlier, later))


def _outweighs_post(earlier: Statement, later: Statement) -> bool:
    """Others write the context in which a project's message is read, so it ends no allergy or access need."""
    return isinstance(earlier.value, Allergy | AccessNeed) and later.source_file == CONVERSATION


def _merge_into_confirmed(entries: Sequence[ProfileEntry]) -> tuple[ProfileEntry, ...]:
    """Supersede suggestions that only repeat a permanent confirmed entry, so that it is listed once."""
    confirmed = {
        entry.value
        for entry in entries
        if entry.status == "confirmed"
        if not (entry.superseded_at or entry.valid_until or entry.begins_later or entry.is_one_off)
    }
    return tuple(
        entry.replace(superseded_at=entry.superseded_at or entry.stated_at)
        if entry.status == "suggested" and entry.value in confirmed
        else entry
        for entry in entries
    )


def _prefer_dated(entries: Sequence[ProfileEntry]) -> list[ProfileEntry]:
    """Let dated entries also supersede undated ones that were uploaded after them."""
    dated: dict[str, list[ProfileEntry]] = defaultdict(list)
    result: list[ProfileEntry] = []
    for entry in entries:
        if entry.is_dated and (entry.is_ending or not (entry.superseded_at or entry.valid_until or entry.begins_later)):
            for key in {entry.value.key, *entry.supersedes}:
                dated[key].append(entry)
        is_outranked = not entry.superseded_at and any(_outranks(each, entry) for each in dated[entry.value.key])
        result.append(entry.replace(superseded_at=entry.stated_at) if is_outranked else entry)
    return result


def _outranks(dated: Statement, undated: Statement) -> bool:
    """An undated hard constraint may well be the newer one, so it gives way only to a repetition of itself."""
    if undated.value.is_hard and (dated.is_ending or dated.value != undated.value):
        return False
    return undated.yields_to(dated) and _replaces(dated, undated)


def _sort_key(item: tuple[str, Statement]) -> tuple[datetime, bool, bool, bool, int, str]:
    """Order by time. Ties go to a future change, an explicit replacement, a hard constraint, then the later quote."""
    entry_id, statement = item
    is_binding = statement.value.is_hard and not statement.is_ending
    position = statement.span.start if statement.span else 0
    return statement.stated_at, statement.begins_later, bool(statement.supersedes), is_binding, position, entry_id
