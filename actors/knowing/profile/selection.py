"""Choose among a person's entries when a question is asked.

An entry applies in its project, to its occasion and during its period. There and then, a narrower or temporary one
stands in for the lasting one about the same thing. One that may not apply brings a question instead of a veto.
"""

from collections.abc import Iterator, Mapping, Sequence
from copy import replace
from datetime import UTC, datetime, timedelta
from typing import NamedTuple

from actors.knowing.profile.typed_links import get_category
from parley.options import Option
from parley.profile.claims import identify_claim
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.scope import QUESTION, Fit, Fits
from parley.profile.sources import COMMENT
from parley.profile.tastes import Preference
from parley.rooms.question import RoomQuestion
from parley.schedule import Period, span_days

_EARLIEST = datetime(1000, 1, 1, tzinfo=UTC)
_LATEST = datetime(9000, 1, 1, tzinfo=UTC)
_INSTANT = timedelta(microseconds=1)

type _Period = tuple[datetime, datetime]


class _Subject(NamedTuple):
    """An option's ID or `QUESTION`, when it would take place, and what it is about, as far as those are known."""

    id: str
    period: _Period | None
    categories: Sequence[str]


def select_for_project(profile: Profile, project: str, now: datetime | None = None) -> Profile:
    """Return the profile without other projects' entries, and with entries paused where an exception replaces them.

    Entries for an occasion are marked as doubtful, and so are limits that are stale at `now`, if it is given.
    The value summary loses its sentences about other projects.
    """
    foreign = {entry.id for entry in profile.entries if entry.scope.project not in (None, project)}
    summary = [line for line in profile.value_summary if foreign.isdisjoint(cited.id for cited in line.evidence)]
    entries = [entry for entry in profile.entries if entry.id not in foreign]
    entries = [replace(entry, doubt="age") if now and entry.is_stale(now) else entry for entry in entries]
    exceptions = {entry.id: entry for entry in _list_exceptions(entries) if not entry.scope.occasion}
    entries = [_pause(entry, _find_stand_ins(entry, exceptions)) for entry in entries]
    entries = [replace(entry, doubt=entry.doubt or "occasion") if entry.scope.occasion else entry for entry in entries]
    return replace(profile, entries=entries, value_summary=summary)


def select_for_question(profile: Profile, question: RoomQuestion, judged: Fits) -> Profile:
    """Return the profile for a question, given what was `judged` about its occasion.

    Entries for other projects and occasions are left out. Those with a stand-in throughout count as superseded.
    """
    profile = select_for_project(profile, question.project, question.asked_at)
    if not any(map(_depends_on_question, profile.current)):
        return profile

    subjects = list(_list_subjects(question))
    now = (question.asked_at, question.asked_at + _INSTANT)
    guessed = [subject._replace(period=subject.period or now) for subject in subjects]
    exceptions = {entry.id: entry for entry in _list_exceptions(profile.entries)}
    fits = {entry.id: _find_fits(entry, subjects, judged) for entry in profile.current}

    entries: list[ProfileEntry] = []
    for entry in profile.entries:
        stand_ins = _find_stand_ins(entry, exceptions)
        if entry.superseded_at or not (stand_ins or entry.paused or _depends_on_question(entry)):
            entries.append(entry)
        elif set(fits[entry.id].values()) != {"no"}:
            timed = guessed if isinstance(entry.value, Preference) else subjects
            entries.append(_apply_to_subjects(entry, stand_ins, timed, fits, now))
    return replace(profile, entries=entries)


def _depends_on_question(entry: ProfileEntry) -> bool:
    """Return whether an entry holds only for an occasion, a category of purchases or a period."""
    return bool(entry.scope.occasion or get_category(entry) or entry.valid_until or entry.begins_later)


def _list_exceptions(entries: Sequence[ProfileEntry]) -> list[ProfileEntry]:
    """Return the current entries that hold only for a project, occasion, period or category, except stale ones."""
    current = [entry for entry in entries if not entry.superseded_at and entry.doubt != "age"]
    return [entry for entry in current if entry.is_narrow or get_category(entry)]


def _find_stand_ins(entry: ProfileEntry, exceptions: Mapping[str, ProfileEntry]) -> list[ProfileEntry]:
    """Return the exceptions to an entry. To tell the mediator the same again does not unsay what the group heard."""
    stand_ins = []
    for other in entry.find_exceptions(exceptions):
        is_same = identify_claim(replace(other, scope=entry.scope)) == identify_claim(entry)
        if not (is_same and other.source_file == COMMENT):
            stand_ins.append(other)
    return stand_ins


def _pause(entry: ProfileEntry, stand_ins: Sequence[ProfileEntry]) -> ProfileEntry:
    """Return an entry with the periods in which these stand in for it, or superseded if one always does."""
    if entry.superseded_at or not stand_ins:
        return entry

    periods = [_get_period(other) for other in stand_ins if get_category(other) in (None, get_category(entry))]
    if (_EARLIEST, _LATEST) in periods:
        return replace(entry, superseded_at=entry.stated_at)
    return replace(entry, paused=sorted({*entry.paused, *periods})) if periods else entry


def _get_period(entry: ProfileEntry) -> _Period:
    """Return when an entry holds. An open end is a date far in the past or the future."""
    return entry.valid_from if entry.begins_later else _EARLIEST, entry.valid_until or _LATEST


def _apply_to_subjects(
    entry: ProfileEntry,
    stand_ins: Sequence[ProfileEntry],
    subjects: Sequence[_Subject],
    fits: Mapping[str, Mapping[str, Fit]],
    now: _Period,
) -> ProfileEntry:
    """Return an entry marked with the options that are exempt from it, and those to which it surely applies.

    An option is exempt if it is outside the entry's period or occasion, or if an exception in `stand_ins` covers it.
    `fits` says, by entry and option ID, whether the occasion matches.

    An option without a time may be at any time to come. Its exception must at least cover `now`.
    """
    applies: dict[str, Fit] = {}
    for id, period, categories in subjects:
        start, end = period or now
        covered = (None, get_category(entry), *categories)
        covering = [other for other in stand_ins if get_category(other) in covered]
        rivals = [_get_period(other) for other in covering if fits[other.id][id] == "yes"]
        gives_way = any(first <= start and end <= last for first, last in rivals)
        if entry.holds_during(start, end if period else _LATEST) and not gives_way:
            applies[id] = fits[entry.id][id]
        elif gives_way and entry.value.is_hard and not period and all(last < _LATEST for _, last in rivals):
            # "Up to 60 euros this week" may be over by the day of an undated dinner, so the person is asked.
            applies[id] = "unclear"
            entry = replace(entry, doubt=entry.doubt or "occasion")

    if stand_ins and not applies:
        return replace(entry, superseded_at=now[0])
    entry = _pause(entry, [other for other in stand_ins if set(fits[other.id].values()) == {"yes"}])
    entry = replace(entry, exempt={id for id in fits[entry.id] if applies.get(id, "no") == "no"})

    if entry.doubt != "occasion":
        return entry
    if fits[entry.id][QUESTION] == "yes" and "unclear" not in applies.values():
        return replace(entry, doubt=None)
    return replace(entry, undoubted={id for id, fit in applies.items() if fit == "yes"})


def _find_fits(entry: ProfileEntry, subjects: Sequence[_Subject], judged: Fits) -> dict[str, Fit]:
    """Say by option ID whether the entry's occasion, such as "lunch", applies. An entry without one fits all."""
    answers: Mapping[str, Fit] = {QUESTION: "yes"}
    if entry.scope.occasion:
        answers = judged.get(entry.scope.occasion, {QUESTION: "unclear"})
    return {subject.id: answers.get(subject.id, answers[QUESTION]) for subject in subjects}


def _list_subjects(question: RoomQuestion) -> Iterator[_Subject]:
    """Yield the question itself and then each of its options."""
    whole = _find_period(question)

    # With a hotel beside a dinner, the room's topics would let the budget for food stand in for the hotel's.
    topics = question.topics if len(question.lists) <= 1 else ()
    yield _Subject(QUESTION, whole, topics)
    for option in question.options:
        has_one_purpose = len(option.facts.costs) <= 1
        categories = ("food",) if option.facts.dishes else topics
        yield _Subject(option.id, _find_own_period(option, question) or whole, categories if has_one_purpose else ())


def _find_own_period(option: Option, question: RoomQuestion) -> _Period | None:
    """Return the span of an option's meetings and dated tasks, or None if it has no time. A series has no end."""
    periods = [(meeting.start, _LATEST if meeting.repeats else meeting.end) for meeting in option.facts.meetings]
    periods += [_span(task.days, question) for task in option.facts.tasks if task.days]
    return _cover(periods)


def _find_period(question: RoomQuestion) -> _Period | None:
    """Return the span of the lists whose options all have a time, or else the question's period, if it has one."""
    periods: list[_Period] = []
    for listed in question.lists:
        own = [_find_own_period(option, question) for option in listed.options]
        if all(own) or listed.is_motion:
            periods += filter(None, own)
    if not periods and question.period:
        return _span(question.period, question)
    return _cover(periods)


def _span(days: Period, question: RoomQuestion) -> _Period:
    """Return the start and the end of some days in the room's time zone."""
    span = span_days(days.start, days.end, question.zone)
    return span.start, span.end


def _cover(periods: Sequence[_Period]) -> _Period | None:
    """Return the shortest period that includes all of these, or None if there are none."""
    return (min(start for start, _ in periods), max(end for _, end in periods)) if periods else None
