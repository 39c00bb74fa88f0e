"""Choose among a person's entries when a question is asked.

An entry applies in its project, to its occasion and during its period. There and then, a narrower or temporary one
stands in for the lasting one about the same thing. One that may not apply brings a question instead of a veto.
"""

from collections.abc import Iterator, Mapping, Sequence
from datetime import UTC, datetime, timedelta
from typing import NamedTuple

from actors.profile.typed_links import get_category
from parley.issues.time import TimeIssue
from parley.options import Candidate
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.scope import QUESTION, Fit, Fits
from parley.profile.tastes import Preference
from parley.rooms.question import RoomQuestion
from parley.schedule import load_zone, span_days

_EARLIEST = datetime(1000, 1, 1, tzinfo=UTC)
_LATEST = datetime(9000, 1, 1, tzinfo=UTC)
_INSTANT = timedelta(microseconds=1)

type _Period = tuple[datetime, datetime]


class _Subject(NamedTuple):
    """Something to judge, and when it would take place, if that is known."""

    candidate: Candidate
    period: _Period | None
    categories: Sequence[str]


def select_for_project(profile: Profile, project: str, now: datetime | None = None) -> Profile:
    """Return the profile without other projects' entries, and with entries paused where an exception replaces them.

    Entries for an occasion are marked as doubtful, and so are limits that are stale at `now`, if it is given.
    """
    entries = [entry for entry in profile.entries if entry.scope.project in (None, project)]
    entries = [entry.replace(doubt="age") if now and entry.is_stale(now) else entry for entry in entries]
    exceptions = {entry.id: entry for entry in _list_exceptions(entries) if not entry.scope.occasion}
    entries = [_pause(entry, entry.find_exceptions(exceptions)) for entry in entries]
    entries = [entry.replace(doubt=entry.doubt or "occasion") if entry.scope.occasion else entry for entry in entries]
    return profile.replace(entries=entries)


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
        stand_ins = entry.find_exceptions(exceptions)
        if entry.superseded_at or not (stand_ins or entry.paused or _depends_on_question(entry)):
            entries.append(entry)
        elif set(fits[entry.id].values()) != {"no"}:
            timed = guessed if isinstance(entry.value, Preference) else subjects
            entries.append(_apply_to_subjects(entry, stand_ins, timed, fits, now))
    return profile.replace(entries=entries)


def _depends_on_question(entry: ProfileEntry) -> bool:
    """Return whether an entry holds only for an occasion, a category of purchases or a period."""
    return bool(entry.scope.occasion or get_category(entry) or entry.valid_until or entry.begins_later)


def _list_exceptions(entries: Sequence[ProfileEntry]) -> list[ProfileEntry]:
    """Return the current entries that hold only for a project, occasion, period or category, except stale ones."""
    current = [entry for entry in entries if not entry.superseded_at and entry.doubt != "age"]
    return [entry for entry in current if entry.is_narrow or get_category(entry)]


def _pause(entry: ProfileEntry, stand_ins: Sequence[ProfileEntry]) -> ProfileEntry:
    """Return an entry with the periods in which these stand in for it, or superseded if one always does."""
    if entry.superseded_at or not stand_ins:
        return entry

    periods = [_get_period(other) for other in stand_ins if get_category(other) in (None, get_category(entry))]
    if (_EARLIEST, _LATEST) in periods:
        return entry.replace(superseded_at=entry.stated_at)
    return entry.replace(paused=sorted({*entry.paused, *periods})) if periods else entry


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
    """Return an entry marked with the candidates that are exempt from it, and those to which it surely applies.

    A candidate is exempt if it is outside the entry's period or occasion, or if an exception in `stand_ins` covers it.
    `fits` says, by entry and candidate ID, whether the occasion matches.

    A candidate without a time may be at any time to come. Its exception must at least cover `now`.
    """
    applies: dict[str, Fit] = {}
    for candidate, period, categories in subjects:
        start, end = period or now
        covered = (None, get_category(entry), *categories)
        covering = [other for other in stand_ins if get_category(other) in covered]
        rivals = [_get_period(other) for other in covering if fits[other.id][candidate.id] == "yes"]
        gives_way = any(first <= start and end <= last for first, last in rivals)
        if entry.holds_during(start, end if period else _LATEST) and not gives_way:
            applies[candidate.id] = fits[entry.id][candidate.id]
        elif gives_way and entry.value.is_hard and not period and all(last < _LATEST for _, last in rivals):
            # "Up to 60 euros this week" may be over by the day of an undated dinner, so the person is asked.
            applies[candidate.id] = "unclear"
            entry = entry.replace(doubt=entry.doubt or "occasion")

    if stand_ins and not applies:
        return entry.replace(superseded_at=now[0])
    entry = _pause(entry, [other for other in stand_ins if set(fits[other.id].values()) == {"yes"}])
    entry = entry.replace(exempt={id for id in fits[entry.id] if applies.get(id, "no") == "no"})

    if entry.doubt != "occasion":
        return entry
    if fits[entry.id][QUESTION] == "yes" and "unclear" not in applies.values():
        return entry.replace(doubt=None)
    return entry.replace(undoubted={id for id, fit in applies.items() if fit == "yes"})


def _find_fits(entry: ProfileEntry, subjects: Sequence[_Subject], judged: Fits) -> dict[str, Fit]:
    """Say by candidate ID whether the entry's occasion, such as "lunch", applies. An entry without one fits all."""
    answers: Mapping[str, Fit] = {QUESTION: "yes"}
    if entry.scope.occasion:
        answers = judged.get(entry.scope.occasion, {QUESTION: "unclear"})
    return {subject.candidate.id: answers.get(subject.candidate.id, answers[QUESTION]) for subject in subjects}


def _list_subjects(question: RoomQuestion) -> Iterator[_Subject]:
    """Yield the question itself, then each thing to judge in it, with its categories and when it would take place."""
    whole = _find_period(question)

    # With a hotel beside a dinner, the room's topics would let the budget for food stand in for the hotel's.
    topics = question.topics if len(question.issues) == 1 else ()
    yield _Subject(Candidate(id=QUESTION, label="?"), whole, topics)
    for issue in question.issues:
        for subject in issue.list_subjects():
            period = _find_own_period(subject.original, question.asked_at) or whole
            yield _Subject(subject.original, period, subject.attributes.categories or topics)


def _find_own_period(candidate: Candidate, now: datetime) -> _Period | None:
    """Return when a candidate takes place: at its dates, or from now on if it repeats. None if it has no time."""
    if candidate.start:
        return candidate.start, candidate.end or candidate.start + _INSTANT
    return (now, _LATEST) if candidate.attributes.recurrence else None


def _find_period(question: RoomQuestion) -> _Period | None:
    """Return the span of a question's tasks and of each issue whose candidates all have a time, or None."""
    periods: list[_Period | None] = []
    now = question.asked_at
    work = question.period
    if work:
        days = span_days(work.start, work.end, load_zone(question.timezone))
        periods.append((days.start, days.end))

    for issue in question.issues:
        own = [_find_own_period(subject, now) for subject in issue.list_subjects()]
        if isinstance(issue, TimeIssue) and not own:
            periods.append((issue.not_before or now, issue.not_after or _LATEST))
        elif all(own):
            periods += own

    known = [period for period in periods if period]
    if not known:
        return None
    return min(start for start, _ in known), max(end for _, end in known)
