"""Play an invented month to the product's twins, day by day, and keep what they notice for a grader.

No LLM extracts the entries. Each sentence becomes one fact, and none is marked as private or has a period.
"""

import asyncio
import json
import random
from collections.abc import AsyncGenerator, Mapping, Sequence
from copy import replace
from dataclasses import dataclass, field
from datetime import UTC, date, datetime, time, timedelta
from pathlib import Path
from statistics import fmean
from typing import Any

from pydantic import TypeAdapter

from actors.advising.watching import WatchRequest
from evals.bench import Bench, print_progress, write_json
from evals.negotiation.roles import Cast
from parley.events.twin import PreferenceStated
from parley.identity import derive_id, twin_address
from parley.journal import NewEvent
from parley.options import Facts, Task
from parley.plan import Decision, PlanLine, ProjectPlan
from parley.ports import ChatMessage, ChatModel
from parley.profile.entries import Statement
from parley.profile.extraction import Author
from parley.profile.facts import PersonalFact
from parley.records import Evidence, Value
from parley.rooms.recommendations import RecommendationRecord
from parley.settings import load_settings
from scenarios.library.in_memory.twin import PROJECT, InMemoryTwin
from scenarios.library.runtime import load_embedder, run_blocking
from scenarios.reporting import Figures, Progress

_HISTORY_DAYS = 730
_CHARS_PER_TOKEN = 4


class MonthDay(Value):
    """A day's `posts`, each as "Name: text", and what each person told their twin."""

    date: date
    posts: tuple[str, ...] = ()
    new_entries: Mapping[str, tuple[str, ...]] = {}


class Month(Value):
    """The content of month.json. A line of the `plan` reads "1. Decision: ..." or "2. Name: their task"."""

    project: str
    plan: tuple[str, ...]
    people: Mapping[str, tuple[str, ...]]
    days: tuple[MonthDay, ...]


@dataclass
class _Calendar:
    """A clock that stands at the evening of a `day`."""

    day: date

    def now(self) -> datetime:
        return datetime.combine(self.day, time(21), UTC)


@dataclass
class _Listener:
    """A `ChatModel` that keeps its `prompts`. Without a `model`, it never notices anything."""

    model: ChatModel | None
    prompts: list[str] = field(default_factory=list)

    async def complete(self, messages: Sequence[ChatMessage], *, schema: type[Value] | None = None) -> str:
        self.prompts.append("\n".join(message.content for message in messages))
        return await self.model.complete(messages, schema=schema) if self.model else "{}"

    async def stream(self, messages: Sequence[ChatMessage]) -> AsyncGenerator[str]:
        yield await self.complete(messages)


@dataclass
class _Member:
    """A person's twin, what it has noticed, and the posts that it has not read."""

    name: str
    core: InMemoryTwin
    listener: _Listener
    notices: list[RecommendationRecord] = field(default_factory=list)
    unread: list[Evidence] = field(default_factory=list)

    async def learn(self, sentences: Sequence[str], times: Sequence[datetime]) -> tuple[str, ...]:
        """Store each sentence as an entry of that time, and return their IDs."""
        events = []
        for text, at in zip(sentences, times, strict=True):
            fact = PersonalFact(text=text[:300])
            statement = Statement(value=fact, quote=text, origin="form", stated_at=at, valid_from=at, audience="group")
            key = f"entry:{derive_id('entry', text, at).hex}"
            stream = twin_address(self.core.person.uid)
            events.append(NewEvent(stream=stream, key=key, occurred_at=at, event=PreferenceStated(statement=statement)))
        await self.core.append(events)
        return tuple(str(event.id) for event in events)

    async def watch(self, month: Month, day: MonthDay) -> dict[str, Any]:
        """Live through a day, and return its prompts and any notice. As on a server, their own posts wake no twin."""
        now = self.core.clock.now()
        said = day.new_entries.get(self.name, ())
        new_entries = await self.learn(said, [now] * len(said))
        self.unread += [_cite_post(post, self.name, now) for post in day.posts]
        self.listener.prompts = []
        report: dict[str, Any] = {"date": str(day.date), "person": self.name, "prompts": self.listener.prompts}
        if not new_entries and all(post.whose == "own" for post in self.unread):
            return report

        request = WatchRequest(
            id=str(day.date),
            project=PROJECT.id,
            now=now,
            plan=_build_plan(month),
            description=month.project,
            news=tuple(self.unread),
            new_entries=new_entries,
            earlier=tuple(self.notices),
        )
        self.unread = []
        if record := await self.core.twin.recommender.watch(request):
            self.notices.append(record)
            report["notice"] = self._describe(record, request.plan)
        return report

    def _describe(self, record: RecommendationRecord, plan: ProjectPlan) -> dict[str, object]:
        """Return all of a notice that a grader needs."""
        [advice] = record.advice
        assert record.draft is not None
        entries = self.core.twin.memory.fold.profile.by_id
        return {
            "text": advice.verdict.reason,
            "step": advice.option.label,
            "kind": "message" if record.draft.is_post else "question",
            "draft": record.draft.question,
            "ends": [plan.lines[id].text for id in record.draft.ends],
            "rests_on": [note.quote for note in advice.notes] + [entries[id].quote for id in advice.verdict.supporting],
        }


def run(bench: Bench, progress: Progress) -> tuple[dict[str, Figures], dict[str, dict[str, Figures]]]:
    """Write notices.json and prompts.json, and return what code can count. Raises ValueError for bad data, LlmError."""
    month = Month.model_validate_json((bench.data / "month.json").read_bytes())
    month = replace(month, days=month.days[: bench.limit])
    days = {str(day.date) for day in month.days}
    key = json.loads((bench.data / "key.json").read_bytes())
    planted = [case for case in key if "person" in case and case["date"] in days]

    print_progress("The entries are loaded as plain facts, without an LLM. None is marked as private.")
    progress.begin(len(month.days))
    reports = run_blocking(_play(bench, month, progress))

    by_day = {(report["person"], report["date"]): report for report in reports}
    hits = [by_day[case["person"], case["date"]] for case in planted]
    needed = [(words, hit) for case, hit in zip(planted, hits, strict=True) for words in case.get("needs", ())]
    tokens = [len(prompt) // _CHARS_PER_TOKEN for report in reports for prompt in report["prompts"]]
    notices = [
        {"date": report["date"], "person": report["person"], "is_planted_day": report in hits, **report["notice"]}
        for report in reports
        if "notice" in report
    ]
    counts: Figures = {
        "calls": len(tokens),
        "notices": len(notices),
        "planted": len(planted),
        "hits": sum("notice" in hit for hit in hits),
        "needed": len(needed),
        "shown": sum(words in "".join(hit["prompts"]) for words, hit in needed),
        "mean_tokens": round(fmean(tokens or [0])),
        "max_tokens": max(tokens, default=0),
    }

    records: Path = bench.options["records"]
    write_json(
        records / "notices.json", {"counts": counts, "notices": notices, "entries": "plain facts, not extracted"}
    )
    write_json(records / "prompts.json", {f"{day} {name}": report["prompts"] for (name, day), report in by_day.items()})
    return {"": counts}, {}


async def _play(bench: Bench, month: Month, progress: Progress) -> list[dict[str, Any]]:
    """Return a report for each person and day. A day's twins run at once."""
    model = Cast([], bench.options["records"]).play("twins") if bench.options["with_model"] else None
    file: Path | None = bench.options["extra"]
    extra = TypeAdapter(dict[str, list[str]]).validate_json(file.read_bytes()) if file else {}
    embedder = load_embedder(load_settings())
    calendar = _Calendar(month.days[0].date)
    chance = random.Random(bench.seed)

    members = []
    for name, known in month.people.items():
        listener = _Listener(model)
        twin = InMemoryTwin(Author(uid=_identify(name), name=name), embedder, calendar, listener)
        members.append(_Member(name, await twin.activate(), listener))
        # All get random dates, so that the entries which matter are not the latest.
        sentences = [*known, *extra.get(name, [])[: bench.options["extra_entries"]]]
        ages = [timedelta(days=chance.uniform(1, _HISTORY_DAYS)) for _ in sentences]
        await members[-1].learn(sentences, [calendar.now() - age for age in ages])

    reports = []
    for day in month.days:
        calendar.day = day.date
        reports += await asyncio.gather(*(member.watch(month, day) for member in members))
        progress.step(str(day.date))
    return reports


def _identify(name: str) -> str:
    return derive_id("person", name).hex


def _cite_post(post: str, reader: str, at: datetime) -> Evidence:
    """Convert "Name: text" to what a twin gets of a post."""
    name, _, text = post.partition(": ")
    whose, speaker = ("own", None) if name == reader else ("other", name)
    id = str(derive_id("post", post, at))
    return Evidence(id=id, source="context", quote=text, whose=whose, speaker=speaker, valid_from=at)


def _build_plan(month: Month) -> ProjectPlan:
    """Return the month's plan as one decision, all of whose lines hold throughout."""
    lines = []
    for number, numbered in enumerate(month.plan, 1):
        text = numbered.removeprefix(f"{number}. ")
        name = text.partition(":")[0]
        tasks = (Task(label="Task", owner=_identify(name)),) if name in month.people else ()
        lines.append(PlanLine(id=str(number), room_id="plan", text=text, facts=Facts(tasks=tasks)))

    names = {_identify(name): name for name in month.people}
    decision = Decision(
        room_id="plan",
        evidence_id="plan",
        title="What we have agreed",
        headline="",
        is_firm=True,
        decided_at=datetime.combine(month.days[0].date, time.min, UTC),
        timezone="UTC",
        makers=tuple(names),
        lines=tuple(lines),
    )
    return ProjectPlan(decisions=(decision,), names=names)
