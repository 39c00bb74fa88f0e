"""Choose among a person's entries when a question is asked.

An entry applies in its project, to its occasion and during its period. There and then, a narrower or temporary one
stands in for the lasting one about the same thing. One that may not apply brings a question instead of a veto.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import UTC, datetime, timedelta
from typing import NamedTuple

from actors.profile.validity import ExceptionIndex, get_category
from offline.text.labels import (
    MEALS,
    OUTINGS,
    categorise_terms,
    find_categories,
    find_issue_categories,
    read_heading,
    read_label,
)
from offline.text.times import parse_times
from parley.issues.time import TimeIssue
from parley.options import Candidate
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.scope import QUESTION, Fit, Fits
from parley.profile.tastes import Preference
from parley.rooms.question import RoomQuestion
from parley.schedule import load_zone, span_days
from parley.text.sentences import split_sentences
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
    """Return the profile without other projects' entries, and with entries paused where an exception replaces them.

    Entries for an occasion are marked as doubtful, and so are limits that are stale at `now`, if it is given.
    """
    entries = [entry for entry in profile.entries if entry.scope.project in (None, project)]
    entries = [entry.replace(doubt="age") if now and entry.is_stale(now) else entry for entry in entries]
    exceptions = ExceptionIndex(entry for entry in _list_exceptions(entries) if not entry.scope.occasion)
    entries = [_pause(entry, exceptions.find(entry)) for entry in entries]
    entries = [entry.replace(doubt=entry.doubt or "occasion") if entry.scope.occasion else entry for entry in entries]
    return profile.replace(entries=entries)


def select_for_question(profile: Profile, proposal: RoomQuestion, judged: Fits) -> Profile:
    """Return the profile for a question, given what an LLM has `judged` about its occasion.

    Entries for other projects and occasions are left out. Those with a stand-in throughout count as superseded.
    """
    profile = select_for_project(profile, proposal.project, proposal.asked_at)
    if not any(map(_depends_on_question, profile.current)):
        return profile

    subjects = list(_list_subjects(proposal))
    likely = _guess_period(proposal)
    guessed = [subject._replace(period=subject.period or likely) for subject in subjects]
    exceptions = ExceptionIndex(_list_exceptions(profile.entries))
    for_occasions = [entry for entry in profile.current if entry.scope.occasion]
    fits = {entry.id: _find_fits(entry, for_occasions, proposal, subjects, judged) for entry in profile.current}

    entries: list[ProfileEntry] = []
    for entry in profile.entries:
        stand_ins = exceptions.find(entry)
        if entry.superseded_at or not (stand_ins or entry.paused or _depends_on_question(entry)):
            entries.append(entry)
        elif set(fits[entry.id].values()) != {"no"}:
            timed = guessed if isinstance(entry.value, Preference) else subjects
            entries.append(_apply_to_subjects(entry, stand_ins, timed, fits, (proposal.asked_at, likely[1])))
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
    soon: _Period,
) -> ProfileEntry:
    """Return an entry marked with the candidates that are exempt from it, and those to which it surely applies.

    A candidate is exempt if it is outside the entry's period or occasion, or if an exception in `stand_ins` covers it.
    `fits` says, by entry and candidate ID, whether the occasion matches.

    A candidate without a time may be at any time to come. Its exception must cover `soon`: now to its likely end.
    """
    applies: dict[str, Fit] = {}
    for _, candidate, period, categories in subjects:
        start, end = period or soon
        covered = (None, get_category(entry), *categories)
        covering = [other for other in stand_ins if get_category(other) in covered]
        rivals = [_get_period(other) for other in covering if fits[other.id][candidate.id] == "yes"]
        gives_way = any(first <= start and end <= last for first, last in rivals)
        if entry.holds_during(start, end if period else _LATEST) and not gives_way:
            applies[candidate.id] = fits[entry.id][candidate.id]

    if stand_ins and not applies:
        return entry.replace(superseded_at=soon[0])
    entry = _pause(entry, [other for other in stand_ins if set(fits[other.id].values()) == {"yes"}])
    entry = entry.replace(exempt={id for id in fits[entry.id] if applies.get(id, "no") == "no"})

    if entry.doubt != "occasion":
        return entry
    if fits[entry.id][QUESTION] == "yes" and "unclear" not in applies.values():
        return entry.replace(doubt=None)
    return entry.replace(undoubted={id for id, fit in applies.items() if fit == "yes"})


def _find_fits(
    entry: ProfileEntry,
    others: Sequence[ProfileEntry],
    proposal: RoomQuestion,
    subjects: Sequence[_Subject],
    judged: Fits,
) -> dict[str, Fit]:
    """Say by candidate ID whether the entry's occasion, such as "lunch", applies: as `judged`, or else by words.

    An entry without an occasion fits all. Others wrote what the LLM has read, so it cannot exempt a candidate that
    names a hard limit's occasion. `others` are all entries with an occasion.
    """
    occasion = entry.scope.occasion
    if not occasion:
        return {subject.candidate.id: "yes" for subject in subjects}

    fits: dict[str, Fit] = {}
    if answers := judged.get(occasion):
        fits = {subject.candidate.id: answers.get(subject.candidate.id, answers[QUESTION]) for subject in subjects}
        if not entry.value.is_hard:
            return fits

    same_type = [other for other in others if other.value.type == entry.value.type]
    rivals = {other.scope.occasion for other in same_type if other.scope.occasion}
    for issue, candidate, *_ in subjects:
        fit = _match_words(occasion, rivals, proposal, issue, candidate)
        if fit == "yes" or not answers:
            fits[candidate.id] = fit
    return fits


def _match_words(occasion: str, rivals: Iterable[str], proposal: RoomQuestion, issue: str, subject: Candidate) -> Fit:
    """Tell from words alone whether a candidate of the named issue is for an occasion such as "lunch".

    It is "yes" if it or its question names the occasion, "no" if they name a rival or are about something else, and
    otherwise "unclear".

    Args:
        rivals: The other occasions that the person tells from this one, such as "dinner" beside "lunch".
    """
    question = proposal.question
    if issue and f"{issue}:" in question.lower():  # In "Lunch: …? Dinner: …?", each heading is for its own list.
        names = {other.name for other in proposal.issues} - {issue}
        sentences = [question[start:end] for start, end in split_sentences(question, 0, len(question))]
        question = " ".join(sentence for sentence in sentences if read_heading(sentence).lower() not in names)

    heading = read_heading(question)
    option = collect_stems(f"{issue} {subject.description}")
    asked = collect_stems(heading)
    own = collect_stems(occasion)
    others = [collect_stems(rival) for rival in rivals]
    others = [other for other in others if not (other <= own or own <= other)]
    if own <= asked and not any(other <= asked for other in others):
        return "yes"

    whole = option | collect_stems(question)
    if own & whole:  # In the project "Choir", a rehearsal is a choir rehearsal.
        whole |= collect_stems(" ".join(proposal.context[-1:]))
    for words in (option, option | asked, whole):
        if own <= words:
            return "yes"
        if any(other <= words for other in others):
            return "no"

    kinds = _find_kinds(occasion)
    asked_kinds = _find_kinds(f"{heading} {issue}")
    return "no" if kinds and asked_kinds and kinds.isdisjoint(asked_kinds) else "unclear"


def _find_kinds(text: str) -> set[str]:
    """Return the kinds of occasion that a text names, such as "meal" or "outing".

    Any occasion has a time and a place, so "when" and "where" tell nothing.
    """
    categories = (find_categories(text) | categorise_terms(read_label(text).terms)) - {"time", "place"}
    kinds = set()
    for category in categories:
        if category in MEALS:
            kinds.add("meal")
        elif category in OUTINGS:
            kinds.add("outing")
        else:
            kinds.add(category)
    return kinds


def _list_subjects(proposal: RoomQuestion) -> Iterator[_Subject]:
    """Yield the question itself, then each thing to judge in it, with its categories and when it would take place."""
    whole = _find_period(proposal)
    yield _Subject("", Candidate(id=QUESTION, label="?"), whole, find_issue_categories("", proposal.question))
    for issue in proposal.issues:
        asked = find_issue_categories(issue.name, proposal.question)
        for subject in issue.list_subjects():
            period = _find_own_period(subject.original, proposal.asked_at) or whole
            yield _Subject(issue.name, subject.original, period, asked.union(subject.attributes.categories))


def _guess_period(proposal: RoomQuestion) -> _Period:
    """Return the days that a question mentions ("in March"), or else its moment. No limit is lifted on such a guess."""
    zone = load_zone(proposal.timezone)
    now = proposal.asked_at
    named = parse_times(read_heading(proposal.question), now.astimezone(zone).date(), zone).intervals
    for interval in named:
        if interval.end > now:
            return max(now, interval.start), interval.end
    return now, now + _INSTANT


def _find_own_period(candidate: Candidate, now: datetime) -> _Period | None:
    """Return when a candidate takes place: at its dates, or from now on if it repeats. None if it has no time."""
    if candidate.start:
        return candidate.start, candidate.end or candidate.start + _INSTANT
    return (now, _LATEST) if candidate.attributes.recurrence else None


def _find_period(proposal: RoomQuestion) -> _Period | None:
    """Return the span of a question's tasks and of each issue whose candidates all have a time, or None."""
    periods: list[_Period | None] = []
    now = proposal.asked_at
    work = proposal.period
    if work:
        days = span_days(work.start, work.end, load_zone(proposal.timezone))
        periods.append((days.start, days.end))

    for issue in proposal.issues:
        own = [_find_own_period(subject, now) for subject in issue.list_subjects()]
        if isinstance(issue, TimeIssue) and not own:
            periods.append((issue.not_before or now, issue.not_after or _LATEST))
        elif all(own):
            periods += own

    known = [period for period in periods if period]
    if not known:
        return None
    return min(start for start, _ in known), max(end for _, end in known)
