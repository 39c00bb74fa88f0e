"""Have an LLM propose answers to a person's open question."""

from collections.abc import Sequence
from datetime import datetime, timedelta
from itertools import groupby

from actors.matching.context import build_messages, number_items, present_evidence, select_project_notes
from actors.matching.prompts import Idea, Ideas
from actors.rating.prompts import PROPOSE_PROMPT
from parley.attributes import OptionAttributes
from parley.issues.request import build_candidate
from parley.issues.time import TimeIssue
from parley.llm.answers import ask_and_read, require_numbers
from parley.llm.job import Job
from parley.options import Candidate
from parley.ports import ChatModel
from parley.profile.agenda import check_interval
from parley.profile.description import format_period
from parley.profile.hours import compute_working_hours
from parley.profile.matching import MatchOption, MatchRequest
from parley.rooms.recommendations import Suggestions
from parley.schedule import Period, load_zone
from parley.system.concurrency import run_scoring

_MAX_IDEAS = 3
_MAX_PROPOSAL_CHARS = 1_500
_MAX_NOTE_CHARS = 24_000
_DAYS_AHEAD = 120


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
