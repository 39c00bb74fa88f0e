"""Choose among a person's entries when a question is asked.

An entry applies in its project, to its occasion and during its period. There and then, a narrower or temporary one
stands in for the lasting one about the same thing. One that may not apply brings a question instead of a veto.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import UTC, datetime, timedelta
from typing import NamedTuple

from actors.profile.validity import get_category, stands_in
from parley.issues.time import TimeIssue
from parley.options import Candidate
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.scope import QUESTION, Fit, Fits
from parley.profile.tastes import Preference
from parley.rooms.question import RoomQuestion
from parley.schedule import load_zone, span_days
from parley.text.labels import (
    MEALS,
    OUTINGS,
    categorise_terms,
    find_categories,
    find_issue_categories,
    read_heading,
    read_label,
)
from parley.text.sentences import split_sentences
from parley.text.times import parse_times
from parley.text.words import collect_stems

_EARLIEST = datetime(1000, 1, 1, tzinfo=UTC)
_LATEST = datetime(9000, 1, 1, tzinfo=UTC)
_INSTANT = timedelta(microseconds=1)

type _Period = tuple[datetime, datetime]


class _Subject(NamedTuple):
    """Something to judge, and when it would take place, if that is known."""

    issue: str
    candidate: Candidate
    period: _Period | None
    categories: frozenset[str]


def select_for_project(profile: Profile, project: str, now: datetime | None = None) -> Profile:
    """Return the profile in a project, before any question is asked. Limits are aged as of `now`, if it is given."""
    entries = [each for each in profile.entries if each.scope.project in (None, project)]
    entries = [each.replace(doubt="age") if now and each.is_stale(now) else each for each in entries]
    exceptions = [each for each in _list_exceptions(entries) if not each.scope.occasion]
    entries = [_pause(each, exceptions) for each in entries]
    return profile.replace(entries=[x.replace(doubt=x.doubt or "occasion") if x.scope.occasion else x for x in entries])


def select_for_question(profile: Profile, proposal: RoomQuestion, judged: Fits) -> Profile:
    """Return the profile for a question, given what an LLM has `judged` about its occasion.

    Entries for other projects and occasions are left out. Those with a stand-in throughout count as superseded.
    """
    profile = select_for_project(profile, proposal.project, proposal.asked_at)
    if not any(x.scope.occasion or get_category(x) or x.valid_until or x.begins_later for x in profile.current):
        return profile
    subjects = list(_list_subjects(proposal))
    likely = _guess_period(proposal)
    guessed = [each._replace(period=each.period or likely) for each in subjects]
    fits = {each.id: _find_fits(each, profile, proposal, subjects, judged) for each in profile.current}
    exceptions = _list_exceptions(profile.entries)
    entries = list[ProfileEntry]()
    for entry in profile.entries:
        if entry.superseded_at:
            entries.append(entry)
        elif set(fits[entry.id].values()) != {"no"}:
            stand_ins = [each for each in exceptions if stands_in(each, entry)]
            timed = guessed if isinstance(entry.value, Preference) else subjects
            entries.append(_apply_to_subjects(entry, stand_ins, timed, fits, (proposal.asked_at, likely[1])))
    return profile.replace(entries=entries)


def _list_exceptions(entries: Sequence[ProfileEntry]) -> list[ProfileEntry]:
    """Return the entries that can stand in for another."""
    current = [each for each in entries if not each.superseded_at and each.doubt != "age"]
    return [each for each in current if each.is_narrow or get_category(each)]


def _pause(entry: ProfileEntry, exceptions: Sequence[ProfileEntry]) -> ProfileEntry:
    as_wide = [each for each in exceptions if get_category(each) in (None, get_category(entry))]
    periods = [_get_period(each) for each in as_wide if not entry.superseded_at and stands_in(each, entry)]
    if (_EARLIEST, _LATEST) in periods:
        return entry.replace(superseded_at=entry.stated_at)
    return entry.replace(paused=sorted({*entry.paused, *periods})) if periods else entry


def _get_period(entry: ProfileEntry) -> _Period:
    return entry.valid_from if entry.begins_later else _EARLIEST, entry.valid_until or _LATEST


def _apply_to_subjects(
    entry: ProfileEntry,
    stand_ins: Sequence[ProfileEntry],
    subjects: Sequence[_Subject],
    fits: Mapping[str, Mapping[str, Fit]],
    soon: _Period,
) -> ProfileEntry:
    """A subject without a time may be at any time to come. Its stand-in must cover `soon`: now to its likely end."""
    applies = dict[str, Fit]()
    for _, candidate, period, categories in subjects:
        start, end = period or soon
        covering = [each for each in stand_ins if get_category(each) in (None, get_category(entry), *categories)]
        rivals = [_get_period(each) for each in covering if fits[each.id][candidate.id] == "yes"]
        gives_way = any(first <= start and end <= last for first, last in rivals)
        if entry.holds_during(start, end if period else _LATEST) and not gives_way:
            applies[candidate.id] = fits[entry.id][candidate.id]
    if stand_ins and not applies:
        return entry.replace(superseded_at=soon[0])
    entry = _pause(entry, [each for each in stand_ins if set(fits[each.id].values()) == {"yes"}])
    entry = entry.replace(exempt={id for id in fits[entry.id] if applies.get(id, "no") == "no"})
    if entry.doubt != "occasion":
        return entry
    if fits[entry.id][QUESTION] == "yes" and "unclear" not in applies.values():
        return entry.replace(doubt=None)
    return entry.replace(undoubted={id for id, fit in applies.items() if fit == "yes"})


def _find_fits(
    entry: ProfileEntry, profile: Profile, proposal: RoomQuestion, subjects: Sequence[_Subject], judged: Fits
) -> dict[str, Fit]:
    """Others wrote what the LLM has read, so it cannot exempt a subject that names a hard limit's occasion."""
    occasion = entry.scope.occasion
    fits = dict[str, Fit]()
    if not occasion:
        return {each.candidate.id: "yes" for each in subjects}
    rivals = {x.scope.occasion for x in profile.current if x.scope.occasion and x.value.type == entry.value.type}
    for issue, candidate, *_ in subjects:
        fit = _match_words(occasion, rivals, proposal, issue, candidate)
        if occasion in judged and not (fit == "yes" and entry.value.is_hard):
            fit = judged[occasion].get(candidate.id, judged[occasion][QUESTION])
        fits[candidate.id] = fit
    return fits


def _match_words(occasion: str, rivals: Iterable[str], proposal: RoomQuestion, issue: str, subject: Candidate) -> Fit:
    """Tell from words alone whether a subject of the issue with this name is an occasion of a kind.

    It is if it or its question names the kind. It is not if they name a rival instead, or are about something else.

    Args:
        rivals: The other occasions that the person tells from this one, such as "dinner" beside "lunch".
    """
    question = proposal.question
    if issue and f"{issue}:" in question.lower():  # In "Lunch: …? Dinner: …?", each heading is for its own list.
        names = {each.name for each in proposal.issues} - {issue}
        sentences = [question[start:end] for start, end in split_sentences(question, 0, len(question))]
        question = " ".join(each for each in sentences if read_heading(each).lower() not in names)
    heading = read_heading(question)
    option = collect_stems(f"{issue} {subject.description}")
    asked = collect_stems(heading)
    own = collect_stems(occasion)
    others = [collect_stems(each) for each in rivals]
    others = [each for each in others if not (each <= own or own <= each)]
    if own <= asked and not any(each <= asked for each in others):
        return "yes"
    whole = option | collect_stems(question)
    if own & whole:  # In the project "Choir", a rehearsal is a choir rehearsal.
        whole |= collect_stems(" ".join(proposal.context[-1:]))
    for words in (option, option | asked, whole):
        if own <= words:
            return "yes"
        if any(each <= words for each in others):
            return "no"
    kinds = _find_kinds(occasion)
    asked_kinds = _find_kinds(f"{heading} {issue}")
    return "no" if kinds and asked_kinds and kinds.isdisjoint(asked_kinds) else "unclear"


def _find_kinds(text: str) -> set[str]:
    """Any occasion has a time and a place, so "when" and "where" tell nothing."""
    categories = (find_categories(text) | categorise_terms(read_label(text).terms)) - {"time", "place"}
    return {"meal" if each in MEALS else "outing" if each in OUTINGS else each for each in categories}


def _list_subjects(proposal: RoomQuestion) -> Iterator[_Subject]:
    """The first stands for the question. An option without a time has that of the question."""
    whole = _find_period(proposal)
    yield _Subject("", Candidate(id=QUESTION, label="?"), whole, find_issue_categories("", proposal.question))
    for issue in proposal.issues:
        asked = find_issue_categories(issue.name, proposal.question)
        for each in issue.list_subjects():
            period = _find_own_period(each.original, proposal.asked_at) or whole
            yield _Subject(issue.name, each.original, period, asked.union(each.attributes.categories))


def _guess_period(proposal: RoomQuestion) -> _Period:
    """Return the days that a question mentions ("in March"), or else its moment. No limit is lifted on such a guess."""
    zone = load_zone(proposal.timezone)
    now = proposal.asked_at
    named = parse_times(read_heading(proposal.question), now.astimezone(zone).date(), zone).intervals
    return next(((max(now, each.start), each.end) for each in named if each.end > now), (now, now + _INSTANT))


def _find_own_period(candidate: Candidate, now: datetime) -> _Period | None:
    if candidate.start:
        return candidate.start, candidate.end or candidate.start + _INSTANT
    return (now, _LATEST) if candidate.attributes.recurrence else None


def _find_period(proposal: RoomQuestion) -> _Period | None:
    """Return the time that spans its tasks, its plan, and each issue whose subjects all have a time."""
    periods = list[_Period | None]()
    now = proposal.asked_at
    if work := proposal.plan.period if proposal.plan else proposal.period:
        days = span_days(work.start, work.end, load_zone(proposal.timezone))
        periods.append((days.start, days.end))
    if proposal.plan and proposal.plan.dates:
        periods.append(_find_own_period(proposal.plan.dates, now))
    for issue in proposal.issues:
        own = [_find_own_period(each, now) for each in issue.list_subjects()]
        if isinstance(issue, TimeIssue) and not own:
            periods.append((issue.not_before or now, issue.not_after or _LATEST))
        elif all(own):
            periods += own
    known = [each for each in periods if each]
    return (min(start for start, _ in known), max(end for _, end in known)) if known else None
