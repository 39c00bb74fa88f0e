"""Propose answers to a person's open question: with an LLM, or from their likes, earlier choices and free days."""

from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta
from itertools import groupby

from actors.matching.context import build_messages, number_items, present_evidence, select_project_notes
from actors.matching.prompts import Idea, Ideas
from actors.rating.precedents import list_earlier_choices
from actors.rating.prompts import PROPOSE_PROMPT
from offline.matching.matcher import find_likes, select_candidates
from offline.text.labels import TRIPS, find_categories
from offline.text.times import parse_times
from parley.attributes import OptionAttributes
from parley.issues import Issue
from parley.issues.request import build_candidate
from parley.issues.time import TimeIssue
from parley.llm.answers import ask_and_read, require_numbers
from parley.llm.job import Job
from parley.options import Candidate
from parley.ports import ChatModel
from parley.profile.agenda import check_interval
from parley.profile.description import format_period
from parley.profile.hours import compute_working_hours
from parley.profile.matching import MatchOption, MatchRequest, assess_typed
from parley.rooms.recommendations import Suggestions
from parley.schedule import Interval, Period, load_zone, span_days
from parley.system.concurrency import run_scoring

_MAX_IDEAS = 3
_MAX_LIKES = 4
_MAX_PROPOSAL_CHARS = 1_500
_MAX_NOTE_CHARS = 24_000
_DAYS_AHEAD = 120
_TRIP_DAYS = 7
_NEEDS_CALENDAR = "a calendar that shows enough free time then"
_NEEDS_LIKE = "a like or an earlier choice of yours that I can match to {} without an LLM"
_NEEDS_LLM = "an LLM to work this out. To split work by everybody's skills and hours, list the tasks in a room"


async def _write_proposals(model: ChatModel, request: MatchRequest) -> Suggestions:
    """Have the LLM write up to three worked-out answers to the person's question.

    They rest on private evidence, and are for the person alone.
    """
    notes = number_items(select_project_notes(request, _MAX_NOTE_CHARS))
    days = TimeIssue(name="day").list_days(request.asked_at - timedelta(days=1), request.timezone, _DAYS_AHEAD)
    ahead = MatchOption(issue="day", candidate=days[0].replace(end=days[-1].end))
    data = {
        "person": request.profile.name,
        "evidence": [source.fields for source in present_evidence(request, [ahead])],
        "calendar": await run_scoring(lambda: _describe_days(request, days)),
        "project_notes": notes,
        "question": request.question,
    }

    def read(answer: Ideas) -> Suggestions:
        """Convert the LLM's first three ideas to candidates with their cited notes. Raises ValueError if invalid."""
        candidates = {}
        cited = {}
        for idea in answer.ideas[:_MAX_IDEAS]:
            require_numbers(idea.builds_on, notes, "project note")
            candidate = _read_idea(idea, request)
            candidates[candidate.id] = candidate
            cited[candidate.label] = tuple(notes[number] for number in idea.builds_on)
        return Suggestions(
            candidates=tuple(candidates.values()),
            notes=cited,
            lacking=answer.lacking,
            group_question=answer.group_question,
        )

    return await ask_and_read(model, build_messages(PROPOSE_PROMPT, request, data), Ideas, read)


SUGGEST = Job("match", llm=_write_proposals)


def _describe_days(request: MatchRequest, days: Sequence[Candidate]) -> dict[str, str]:
    """Map each run of consecutive days with the same status, in words, to "free", "busy", "partly" or "unknown"."""
    zone = load_zone(request.timezone)
    described: dict[str, str] = {}
    spans = [span for day in days for span in day.list_times(zone)]
    for status, run in groupby(spans, lambda span: check_interval(request.profile, span).status):
        alike = list(run)
        described[format_period(alike[0].start, alike[-1].end, zone)] = status
    return described


def _read_idea(idea: Idea, request: MatchRequest) -> Candidate:
    """Convert an LLM's proposal to a candidate.

    Raises ValueError for a time that is malformed or past, or for more work than the person has hours for.
    """
    attributes = OptionAttributes(categories=idea.categories, contains=idea.contains, prices=idea.prices)
    candidate = build_candidate(idea.label, attributes).replace(facts=(idea.text.strip()[:_MAX_PROPOSAL_CHARS],))
    if not (idea.start or idea.end or idea.own_hours):
        return candidate

    if "T" not in idea.start or "T" not in idea.end:
        raise ValueError(f"{idea.label!r} needs `start` and `end` as YYYY-MM-DDTHH:MM")
    zone = load_zone(request.timezone)
    start = datetime.fromisoformat(idea.start).replace(tzinfo=zone)
    end = datetime.fromisoformat(idea.end).replace(tzinfo=zone)
    if end <= max(start, request.asked_at):
        raise ValueError(f"{idea.label!r} must end after its start, and in the future")

    if idea.own_hours:
        period = Period(start=start.date(), end=(end - timedelta(seconds=1)).date())
        available = compute_working_hours(request.profile, period, may_pack=True).total
        if idea.own_hours > available:
            raise ValueError(f"{idea.label!r} may give the person at most {available:g} hours between its dates")
        candidate = candidate.replace(owner=request.profile.person, hours=idea.own_hours)
    return candidate.replace(start=start, end=end)


def suggest_offline(request: MatchRequest, issues: Sequence[Issue]) -> Suggestions:
    """Answer the `issues` of a question from likes, earlier choices and free days, and say what is lacking.

    The proposals differ in one issue. Each has the best answer to the others as its fact.
    """
    if not issues or any(issue.subject_kind == "task" for issue in issues):
        return Suggestions(lacking=(_NEEDS_LLM,))

    parts: dict[str, Sequence[Candidate]] = {}
    needs: dict[str, str] = {}
    for issue in sorted(issues, key=lambda issue: issue.subject_kind != "time"):
        if isinstance(issue, TimeIssue):
            days = issue.candidates or issue.list_days(request.asked_at, request.timezone, _DAYS_AHEAD)
            parts[issue.name] = _select_free(request, days)
            needs[issue.name] = _NEEDS_CALENDAR
        else:
            asked = "this question" if len(issues) == 1 else f"the {issue.name}"
            parts[issue.name] = _list_liked(request, issue, issues)
            needs[issue.name] = _NEEDS_LIKE.format(asked)

    is_undated = all(issue.subject_kind != "time" for issue in issues)
    if is_undated and find_categories(request.question) & TRIPS and (weeks := _list_weeks(request)):
        parts["dates"] = _select_free(request, weeks)
        needs["dates"] = _NEEDS_CALENDAR

    answered = [name for name in parts if parts[name]]
    candidates = list(parts[answered[0]]) if answered else []
    for name in answered[1:]:
        best = parts[name][0]
        for index, candidate in enumerate(candidates):
            facts = (*candidate.facts, f"{name.capitalize()}: {best.label}.")
            candidates[index] = candidate.replace(
                facts=facts, start=candidate.start or best.start, end=candidate.end or best.end
            )
    return Suggestions(candidates=tuple(candidates), lacking=tuple(needs[name] for name in parts if not parts[name]))


def _list_liked(request: MatchRequest, issue: Issue, issues: Sequence[Issue]) -> Sequence[Candidate]:
    """Return an issue's own candidates, or else up to five earlier choices and likes that break no limit.

    For a set, one of them combines all the likes.
    """
    quotes = [(entry, entry.quote) for entry in request.profile.current]
    found = find_likes(quotes, issue.name, request.question, issues)
    liked = list(select_candidates(request, issue.name, found, _MAX_LIKES))
    if issue.kind == "subset" and liked:
        liked.insert(0, build_candidate(", ".join(candidate.label for candidate in liked)))
    chosen = map(build_candidate, list_earlier_choices(request.profile, request.question))
    return issue.candidates or select_candidates(request, issue.name, [*chosen, *liked], _MAX_LIKES + 1)


def _list_weeks(request: MatchRequest) -> list[Candidate]:
    """List every run of seven days within the period that the question names, or the whole period if shorter."""
    zone = load_zone(request.timezone)
    spans: list[Interval] = []
    for named in parse_times(request.question, request.asked_at.astimezone(zone).date(), zone).intervals:
        window = TimeIssue(name="day", not_before=max(named.start, request.asked_at), not_after=named.end)
        candidates = window.list_days(request.asked_at, request.timezone, _DAYS_AHEAD)
        days = [day.start.date() for day in candidates if day.start]
        last_days = days[_TRIP_DAYS - 1 :] or days[-1:]
        spans += [span_days(first, last, zone) for first, last in zip(days, last_days, strict=False)]

    return [
        build_candidate(format_period(span.start, span.end, zone)).replace(start=span.start, end=span.end)
        for span in spans
    ]


def _select_free(request: MatchRequest, times: Iterable[Candidate]) -> list[Candidate]:
    """Return the person's three best times, of those on which the profile bears and that keep all limits."""
    scores: dict[Candidate, float] = {}
    for time in times:
        found = assess_typed(request, MatchOption(issue="day", kind="time", candidate=time))
        if found.estimate and all(check.status == "met" for check in found.checks):
            scores[time] = found.estimate.score
    return sorted(scores, key=lambda time: -scores[time])[:_MAX_IDEAS]
