"""Decide which statements have been replaced, and which can stand in for another.

A statement replaces an earlier one about the same thing, with the same scope. A narrower or temporary one leaves the
lasting one in place, and `actors.profile.selection` chooses between them when a question is asked.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime

from parley.profile.claims import identify_claim
from parley.profile.entries import Profile, ProfileEntry, Statement
from parley.profile.facts import Knowledge, PersonalFact
from parley.profile.food import Diet
from parley.profile.money import PriceLimit
from parley.profile.sources import POSTED
from parley.profile.time import Availability
from parley.profile.work import Capacity


def resolve_entries(statements: Mapping[str, Statement], now: datetime | None = None) -> tuple[ProfileEntry, ...]:
    """Apply supersession and expiry. The result does not depend on the order of `statements`.

    Args:
        statements: Statements by journal ID.
        now: Statements whose validity ended by this time have expired.

    Returns:
        One entry per statement, oldest first.
    """
    ordered = sorted(statements.items(), key=make_sort_key)
    successors: dict[str, dict[str, Statement]] = defaultdict(dict)
    entries: list[ProfileEntry] = []
    for entry_id, statement in reversed(ordered):
        key = statement.key
        entries.append(_resolve_entry(entry_id, statement, successors[key], now))
        # What an ended statement replaced stays replaced.
        as_stated = statement.replace(valid_until=None) if statement.was_ended else statement
        for ended_key in {key, *statement.supersedes}:
            successors[ended_key][entry_id] = as_stated

    for change in [entry for entry in entries if entry.begins_later and not entry.superseded_at]:
        for index, entry in enumerate(entries):
            if not entry.superseded_at and _is_still_ahead(change, entry):
                entries[index] = _resolve_entry(entry.id, entry, {change.id: change}, now)
    return _merge_into_confirmed(_prefer_dated(entries[::-1]))


def select_affected(
    statements: Mapping[str, Statement], changed: Sequence[Statement], linked: Iterable[tuple[str, str]]
) -> dict[str, Statement]:
    """Return the statements that a key, supersession or the `linked` pairs of keys connect with the `changed` ones.

    Only these need to be resolved again.
    """
    named = [(statement.key, key) for statement in statements.values() for key in statement.supersedes]
    neighbours: dict[str, list[str]] = defaultdict(list)
    for first, second in (*named, *linked):
        neighbours[first].append(second)
        neighbours[second].append(first)

    keys: set[str] = set()
    pending = [key for statement in changed for key in (statement.key, *statement.supersedes)]
    while pending:
        key = pending.pop()
        keys.add(key)
        pending += neighbours.pop(key, ())
    return {id: statement for id, statement in statements.items() if statement.key in keys}


def is_repetition(first: Statement, second: Statement) -> bool:
    """Whether both statements make the same claim, possibly with different strength."""
    return identify_claim(first) == identify_claim(second)


def find_protected(statement: Statement, profile: Profile) -> tuple[ProfileEntry, ...]:
    """Return the hard limits that an extracted statement contradicts or relaxes, but cannot end."""

    def resists(entry: ProfileEntry) -> bool:
        """Whether the statement would relax or contradict this limit, but may neither end it nor be an exception."""
        if stands_in(statement, entry):
            return False
        if statement.softens(entry) or statement.is_temporary:
            keys = statement.key, statement.value.key, *statement.supersedes
            return entry.key in keys and entry.value != statement.value
        return _is_protected(entry, statement) and contradicts(statement, entry)

    return tuple(filter(resists, profile.limits))


def contradicts(later: Statement, earlier: Statement) -> bool:
    """Whether `later` claims to end `earlier` or to replace it with something different."""
    return _replaces(later, earlier) and not is_repetition(later, earlier)


def stands_in(exception: Statement, rule: ProfileEntry) -> bool:
    """Whether `exception` takes the place of `rule` where and while it applies, as a holiday's budget does.

    It must be about the same thing, name the rule or be linked to it.
    """
    if not can_be_exception(exception, rule):
        return False
    if isinstance(exception, ProfileEntry) and rule.is_linked("narrowed", exception.id):
        return True
    is_named = rule.key in exception.supersedes and not _is_protected(rule, exception)
    return is_named or _share_subject(exception, rule)


class ExceptionIndex:
    """Finds the entries that stand in for a rule, without comparing each rule with each exception."""

    def __init__(self, exceptions: Iterable[ProfileEntry]) -> None:
        self._exceptions = list(exceptions)
        self._positions: dict[str, list[int]] = defaultdict(list)  # by subject, named key and ID
        for position, exception in enumerate(self._exceptions):
            for term in (_name_subject(exception), *exception.supersedes, exception.id):
                self._positions[term].append(position)

    def find(self, rule: ProfileEntry) -> list[ProfileEntry]:
        """Return the exceptions that stand in for a rule, in their given order."""
        if not self._exceptions:
            return []

        terms = [_name_subject(rule), rule.key] + [link.other for link in rule.links]
        positions = {position for term in terms for position in self._positions.get(term, ())}
        related = [self._exceptions[position] for position in sorted(positions)]
        return [exception for exception in related if stands_in(exception, rule)]


def can_be_exception(exception: Statement, rule: Statement) -> bool:
    """Whether `exception` has a narrower scope than `rule`, or is temporary (and newer, if both are).

    A vital limit has no exceptions.
    """
    if rule.is_vital or not rule.scope.covers(exception.scope) or (rule.is_temporary and not exception.is_temporary):
        return False
    is_wide_post = exception.source_file in POSTED and not exception.scope.project
    if exception.softens(rule) or (is_wide_post and _is_protected(rule, exception)):
        return False

    is_narrower = not exception.scope.covers(rule.scope) or bool(get_category(exception) and not get_category(rule))
    is_shorter = exception.is_temporary and (not rule.is_temporary or exception.stated_at > rule.stated_at)
    return is_narrower or is_shorter


def get_category(statement: Statement) -> str | None:
    """Return the category of purchases to which a price limit is confined, or None for any other statement."""
    return statement.value.category if statement.value.type == "price_limit" else None


def list_stand_ins(entry: ProfileEntry, profile: Profile) -> list[ProfileEntry]:
    """Return the current exceptions to an entry for a project, occasion or period. An ended entry has none."""
    if entry.superseded_at:
        return []
    return [other for other in profile.current if other.is_narrow and stands_in(other, entry)]


def _name_subject(statement: Statement) -> str:
    """Return a name that is equal for any two statements for which `_share_subject` holds."""
    value = statement.value
    return value.type if type(value) in (Availability, PriceLimit, Capacity) else value.key


def _share_subject(later: Statement, earlier: Statement) -> bool:
    """Whether two statements are about the same thing, so that the later could replace or stand in for the other."""
    match later.value, earlier.value:
        case Availability(state="available"), Availability(state="only"):  # That says nothing about the other times.
            return False
        case Availability(state="only") as new, Availability(state="only") as old:
            return new.routine == old.routine
        case PriceLimit() as new, PriceLimit() as old:
            is_within = old.category in (None, new.category) or bool(later.scope.occasion and not new.category)
            return new.per == old.per and is_within
        case Capacity(per="total") as new, Capacity() as old if later.is_temporary:  # "30 hours in that week"
            return new.unit == old.unit and old.per != "day"
        case new, old:
            return new.key == old.key


def _resolve_entry(
    entry_id: str, statement: Statement, successors: dict[str, Statement], now: datetime | None
) -> ProfileEntry:
    """Turn a statement into an entry that says when it was replaced or expires.

    `successors` are the later statements that name its key, by ID and newest first.
    """
    valid_until = statement.valid_until
    replaced_at = None
    ends: dict[datetime | None, str] = {}
    for later_id, later in reversed(successors.items()):
        if _is_protected(statement, later) or not _replaces(later, statement):
            continue
        ends.setdefault(find_end(statement, later), later_id)
        if not later.begins_later:
            replaced_at = find_end(statement, later)
            break
        valid_until = min(later.valid_from, valid_until or later.valid_from)

    has_expired = statement.is_ending or (now is not None and valid_until is not None and valid_until <= now)
    superseded_at = min(filter(None, [replaced_at, valid_until if has_expired else None]), default=None)
    fields = dict(statement) | {"id": entry_id, "valid_until": valid_until, "superseded_at": superseded_at}
    fields["ended_by"] = ends.get(superseded_at)
    if valid_until and not statement.valid_until:
        fields["was_ended"] = True
    return ProfileEntry.model_construct(**fields)


def find_end(earlier: Statement, later: Statement) -> datetime:
    """Return when a later statement takes over: when it begins, unless the earlier one was stated after that."""
    return later.valid_from if later.valid_from >= earlier.stated_at else later.stated_at


def _replaces(later: Statement, earlier: Statement) -> bool:
    """Whether a later statement ends an earlier one, by naming it or by being about the same thing in its scope."""
    if not later.scope.covers(earlier.scope) or later.softens(earlier) or later.yields_to(earlier):
        return False
    is_named = earlier.key in later.supersedes and not (earlier.value.is_hard and _share_text(later, earlier))
    if later.is_temporary and not (earlier.is_temporary and (is_named or _share_period(later, earlier))):
        return is_named and later.value == earlier.value and not earlier.is_vital  # "My Tuesday course ends in March."

    if is_named:
        return True
    if later.key != earlier.key or not _share_subject(later, earlier) or _hold_together(later, earlier):
        return False
    if later.is_ending:
        return _ends_value(later, earlier)
    return later.is_temporary == earlier.is_temporary and not _is_still_ahead(earlier, later)


def _is_still_ahead(change: Statement, present: Statement) -> bool:
    """Whether a change was announced and had not begun: "I live in Porto" does not call off a move in June."""
    return change.stated_at < present.stated_at < change.valid_from and not present.begins_later


def _hold_together(later: Statement, earlier: Statement) -> bool:
    """Whether two statements of one text both hold, although they have the same subject.

    An LLM lists only a text's final state, so two prices of a place both hold. So do opposite views for two audiences:
    "I am glad to do it" can hide "I want to stop". That stays so if both become private.
    """
    if not _share_text(later, earlier):
        return False
    if earlier.value.is_hard:
        return later.is_ending or not later.value.is_hard
    may_hide = later.audience != earlier.audience or later.private or earlier.private
    is_other_view = may_hide or isinstance(later.value, Knowledge | PersonalFact)
    return later.origin == earlier.origin == "llm" and is_other_view and not is_repetition(later, earlier)


def _ends_value(ending: Statement, earlier: Statement) -> bool:
    """Whether a statement that something has ended applies to an earlier one with the same key.

    Somebody who is no longer vegan may still be vegetarian, and a past stay in Oslo ends no home in Porto.
    """
    is_one_of_several = isinstance(ending.value, Diet) and ending.value.name is not None
    is_past_period = ending.valid_from != ending.valid_until
    return ending.value == earlier.value or not (is_one_of_several or is_past_period)


def _share_period(first: Statement, second: Statement) -> bool:
    """Whether two statements have the same end, and the same start if they begin later."""
    periods = {(stated.begins_later and stated.valid_from, stated.valid_until) for stated in (first, second)}
    return len(periods) == 1


def _share_text(first: Statement, second: Statement) -> bool:
    """Whether two statements were made at the same time, in the same message, form or file."""

    def identify_text(statement: Statement) -> tuple[object, ...]:
        """Return what tells source texts apart: the time, whether it is a form, and the file."""
        return statement.stated_at, statement.origin == "form", statement.span and statement.span.document

    return identify_text(first) == identify_text(second)


def _is_protected(earlier: Statement, later: Statement) -> bool:
    """Whether the earlier statement is a hard limit that the later, merely extracted one may not end.

    That holds for a confirmed limit, and for a vital one against a post. Confirming the later entry approves its value,
    but not the other keys that its extractor claimed to end.
    """
    is_approved = (later.status == "confirmed" or earlier.unused) and later.key == earlier.key
    is_extracted = later.origin in ("llm", "offline") and not is_approved
    outweighs_post = earlier.is_vital and later.source_file in POSTED  # Others write a post's context.
    return is_extracted and earlier.value.is_hard and (earlier.status == "confirmed" or outweighs_post)


def _merge_into_confirmed(entries: Sequence[ProfileEntry]) -> tuple[ProfileEntry, ...]:
    """Supersede suggestions that only repeat a permanent confirmed entry, so that it is listed once."""
    permanent = [entry for entry in entries if not (entry.superseded_at or entry.valid_until or entry.begins_later)]
    confirmed = {(entry.key, entry.value): entry.id for entry in permanent if entry.status == "confirmed"}

    merged = []
    for entry in entries:
        original = confirmed.get((entry.key, entry.value))
        is_repeated = original and entry.status == "suggested" and not entry.superseded_at
        merged.append(entry.replace(superseded_at=entry.stated_at, ended_by=original) if is_repeated else entry)
    return tuple(merged)


def _prefer_dated(entries: Sequence[ProfileEntry]) -> list[ProfileEntry]:
    """Let dated entries also supersede undated ones that were uploaded after them."""
    dated: dict[str, list[ProfileEntry]] = defaultdict(list)
    result: list[ProfileEntry] = []
    for entry in entries:
        if entry.is_dated and (entry.is_ending or not (entry.superseded_at or entry.valid_until or entry.begins_later)):
            for key in {entry.key, *entry.supersedes}:
                dated[key].append(entry)
        rivals = () if entry.superseded_at else dated[entry.key]
        winner = next((other for other in rivals if _outranks(other, entry)), None)
        result.append(entry.replace(superseded_at=entry.stated_at, ended_by=winner.id) if winner else entry)
    return result


def _outranks(dated: Statement, undated: Statement) -> bool:
    """Whether a dated statement supersedes an undated one that was uploaded after it.

    An undated hard limit may well be the newer one, so it gives way only to a repetition of itself.
    """
    if undated.value.is_hard and (dated.is_ending or dated.value != undated.value):
        return False
    return undated.yields_to(dated) and _replaces(dated, undated)


def make_sort_key(item: tuple[str, Statement]) -> tuple[tuple[datetime, bool], bool, bool, bool, int, str]:
    """Order (ID, statement) by time. Ties go to a future change, a replacement, a hard limit, the later quote."""
    entry_id, statement = item
    time = statement.stated_at, statement.is_dated  # An undated text was written before its upload.
    is_binding = statement.value.is_hard and not statement.is_ending
    position = statement.span.start if statement.span else 0
    return time, statement.begins_later, bool(statement.supersedes), is_binding, position, entry_id
