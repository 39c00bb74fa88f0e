"""Have an LLM propose answers to a person's open question."""

from collections.abc import Sequence
from copy import replace
from datetime import datetime, timedelta
from itertools import groupby

from actors.advising.prompts import PROPOSE_PROMPT
from actors.representing.judging.evidence import build_messages, number_items, present_evidence, select_project_notes
from actors.representing.judging.request import MatchRequest
from actors.representing.judging.threads import run_scoring
from parley.attributes import Price
from parley.description import format_period
from parley.llm.answers import ask_and_read, require_numbers
from parley.llm.job import Job
from parley.options import Dish, Expense, Facts, Meeting, Option, Task, make_option
from parley.ports import ChatModel
from parley.profile.agenda import check_interval
from parley.records import Value
from parley.rooms.recommendations import Suggestions
from parley.schedule import Interval, Period, span_days

_MAX_IDEAS = 3
_MAX_PROPOSAL_CHARS = 1_500
_MAX_NOTE_CHARS = 24_000
_DAYS_AHEAD = 120
_MAX_LABEL_CHARS = 300
_MAX_SHIFT = timedelta(days=4)
"""The person has to be free for work that is dated for no longer than this. Longer work only has to fit."""


class Idea(Value):
    """One worked-out proposal."""

    label: str
    text: str
    start: str = ""
    end: str = ""
    own_hours: float = 0
    price: Price | None = None
    dishes: tuple[Dish, ...] = ()
    builds_on: tuple[int, ...] = ()


class Ideas(Value):
    """Proposals, best first."""

    ideas: tuple[Idea, ...] = ()
    lacking: tuple[str, ...] = ()
    group_question: str = ""


async def _write_proposals(model: ChatModel, request: MatchRequest) -> Suggestions:
    """Have the LLM write up to three worked-out answers to the person's question.

    They rest on private evidence, and are for the person alone.
    """
    notes = number_items(select_project_notes(request, _MAX_NOTE_CHARS))
    zone = request.question.zone
    today = request.question.asked_at.astimezone(zone).date()
    days = [span_days(day, day, zone) for day in Period(start=today, end=today).list_days(_DAYS_AHEAD - 1)]
    ahead = Interval(start=days[0].start, end=days[-1].end)
    data = {
        "person": request.profile.name,
        "evidence": [source.fields for source in present_evidence(request, [ahead])],
        "calendar": await run_scoring(lambda: _describe_days(request, days)),
        "project_notes": notes,
        "question": request.question.text,
    }

    def read(answer: Ideas) -> Suggestions:
        """Convert the LLM's first three ideas to options with their cited notes. Raises ValueError if invalid."""
        options = {}
        cited = {}
        for idea in answer.ideas[:_MAX_IDEAS]:
            require_numbers(idea.builds_on, notes, "project note")
            option = _read_idea(idea, request)
            options[option.id] = option
            cited[option.id] = tuple(notes[number] for number in idea.builds_on)
        return Suggestions(
            options=tuple(options.values()),
            notes=cited,
            lacking=answer.lacking,
            group_question=answer.group_question,
        )

    return await ask_and_read(model, build_messages(PROPOSE_PROMPT, request, data), Ideas, read)


SUGGEST = Job("assist", llm=_write_proposals)


def _describe_days(request: MatchRequest, days: Sequence[Interval]) -> dict[str, str]:
    """Map each run of consecutive days with the same status, in words, to "free", "busy", "partly" or "unknown"."""
    zone = request.question.zone
    described: dict[str, str] = {}
    for status, run in groupby(days, lambda span: check_interval(request.profile, span).status):
        alike = list(run)
        described[format_period(alike[0].start, alike[-1].end, zone)] = status
    return described


def _read_idea(idea: Idea, request: MatchRequest) -> Option:
    """Convert an LLM's proposal to an option. Raises ValueError for a time that is malformed or past."""
    label = " ".join(idea.label.split())[:_MAX_LABEL_CHARS]
    if not label:
        raise ValueError("give each idea a label")
    text = f"{label}\n{idea.text.strip()[:_MAX_PROPOSAL_CHARS]}"
    facts = Facts(costs=(Expense(label=label, price=idea.price),) if idea.price else (), dishes=idea.dishes)
    if not (idea.start or idea.end or idea.own_hours):
        return make_option(text, facts)

    if "T" not in idea.start or "T" not in idea.end:
        raise ValueError(f"{label!r} needs `start` and `end` as YYYY-MM-DDTHH:MM")
    start = datetime.fromisoformat(idea.start).replace(tzinfo=request.question.zone)
    end = datetime.fromisoformat(idea.end).replace(tzinfo=request.question.zone)
    if end <= max(start, request.question.asked_at):
        raise ValueError(f"{label!r} must end after its start, and in the future")

    if idea.own_hours:
        days = Period(start=start.date(), end=(end - timedelta(seconds=1)).date())
        facts = replace(facts, tasks=[Task(label=label, owner=request.profile.person, hours=idea.own_hours, days=days)])
    if not idea.own_hours or end - start <= _MAX_SHIFT:
        facts = replace(facts, meetings=[Meeting(label=label, start=start, end=end)])
    return make_option(text, facts)
