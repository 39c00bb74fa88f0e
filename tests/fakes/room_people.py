"""Scripted twins, and a harness that runs rooms on an in-memory journal."""

import asyncio
from collections.abc import Mapping, Sequence
from copy import replace
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from typing import Any

from negotiation.commands import AnswerQuestion, Command, read_command
from negotiation.config import RoomEnvironment, RoomRequest
from negotiation.records import format_markdown
from negotiation.room import Room
from negotiation.room_state.journal import RoomJournal, build_opening, build_submission_events
from negotiation.room_state.reader import Reader
from negotiation.room_state.state import RoomHistory
from negotiation.twins.turns import PlainTeam
from negotiation.view import RoomView
from parley.clock import FixedClock
from parley.errors import VoteError
from parley.events import JournalEvent
from parley.events.room import PositionWritten, RoomEvent, VerdictsGiven
from parley.journal import NewEvent, StoredEvent
from parley.options import Facts, Meeting, Option, make_option
from parley.plan import ProjectPlan
from parley.rooms.config import Mode, RoomConfig
from parley.rooms.debate import Message, Opening, Rejoinder, Source, SpeakingMode
from parley.rooms.outcomes import Question
from parley.rooms.proposals import Proposal
from parley.rooms.question import RoomQuestion
from parley.rooms.requests import ListRequest, OptionRequest
from parley.rooms.results import Result
from parley.rooms.verdicts import Breach, DraftToJudge, ResponseToDraft, TwinVerdicts, Verdict, WorkLimits
from parley.schedule import Interval, Period
from scenarios.library.in_memory.journal import InMemoryJournal, InMemoryLeases
from tests.room_configs import configure_room

OPENED_AT = datetime(2026, 6, 1, 9, 0, tzinfo=UTC)


@dataclass
class ScriptedTwin:
    """A twin for polls. It rates options by label, and knows nothing of those that are not in `likes`.

    Its vetoes and doubts cite the limit `no-<label>`, and its ratings the entry `<person>-<label>`.
    """

    person: str
    likes: Mapping[str, float] = field(default_factory=dict[str, float])
    rules_out: frozenset[str] = frozenset()
    unchecked: frozenset[str] = frozenset()  # its doubts
    busy_at: frozenset[str] = frozenset()  # a veto of the time or, if its person is optional, a miss
    busy: Sequence[Interval] = ()  # its calendar, for an open date
    importing: bool = False
    has_unread: bool = False
    workload: WorkLimits | None = None
    proposes: Mapping[str, Sequence[str]] = field(default_factory=dict[str, Sequence[str]])  # labels, by list
    mode: SpeakingMode = "speak_for_me"
    says: str = ""  # its position, which rests on its likes whose labels it names
    note: str = ""
    fails_in: frozenset[str] = frozenset()  # position, judge, busy, limits_version
    hangs_in: frozenset[str] = frozenset()
    asked: list[str] = field(default_factory=list[str])

    async def write_position(self, question: RoomQuestion, mode: Mode) -> Opening:
        await self._enter("position")
        names = [listed.name for listed in question.lists if listed.is_open and listed.name in self.proposes]
        proposed = {name: make_options(*self.proposes[name]) for name in names}
        text = " ".join(
            [self.says, *(f"I propose {label}." for name in names for label in self.proposes[name])]
        ).strip()
        used = (f"{self.person}-view", *(f"{self.person}-{label}" for label in self.likes if label in self.says))
        position = (
            Message(id="", person=self.person, text=text, sources=used, used=used, proposed=proposed) if text else None
        )
        note = (Source(id=f"{self.person}-note", text=self.note),) if self.note else ()
        return Opening(person=self.person, mode=self.mode, position=position, note=note, importing=self.importing)

    async def judge(self, question: RoomQuestion, draft: DraftToJudge) -> ResponseToDraft:
        await self._enter("judge")
        check = TwinVerdicts(
            person=self.person,
            verdicts=tuple(self._judge(question, option) for option in draft.options),
            workload=self.workload,
            limits_version=self._limits_version,
            has_unread=self.has_unread,
            is_reading=self.importing,
        )
        return ResponseToDraft(twin_verdicts=check)

    async def list_busy_times(self, question: RoomQuestion, period: Period) -> list[Interval]:
        await self._enter("busy")
        return list(self.busy)

    async def compute_limits_version(self) -> str:
        if "limits_version" in self.fails_in:
            raise VoteError("the twin is not there")
        return self._limits_version

    async def write_reply(self, question: RoomQuestion) -> Rejoinder:
        return Rejoinder()

    async def write_objection(
        self, question: RoomQuestion, proposal: Proposal, entry_ids: Sequence[str]
    ) -> Message | None:
        return None

    @property
    def _limits_version(self) -> str:
        return repr((sorted(self.rules_out), sorted(self.unchecked), sorted(self.busy_at)))

    def _judge(self, question: RoomQuestion, option: Option) -> Verdict:
        label = option.label
        limit = Breach(evidence_id=f"no-{label}")
        if label in self.rules_out:
            return Verdict(option=option.id, rating=0, vetoes=(limit,))
        if label in self.busy_at and self.person in question.optional:
            return Verdict(option=option.id, rating=0, misses=(1,))
        if label in self.busy_at:
            return Verdict(option=option.id, rating=0, vetoes=(replace(limit, kind="time"),))

        rating = self.likes.get(label)
        verdict = Verdict(option=option.id, rating=rating, doubts=(limit,) if label in self.unchecked else ())
        if verdict.is_for:
            return replace(verdict, supporting=[f"{self.person}-{label}"])
        return replace(verdict, against=[f"{self.person}-{label}"]) if verdict.is_against else verdict

    async def _enter(self, what: str) -> None:
        self.asked.append(what)
        if what in self.hangs_in:
            await asyncio.Event().wait()
        if what in self.fails_in:
            raise VoteError("the twin is not there")


def make_options(*labels: str) -> tuple[Option, ...]:
    """Return options without facts, as a list of these labels has them."""
    return tuple(map(make_option, labels))


def make_list(name: str, *options: str | OptionRequest, **fields: Any) -> ListRequest:
    return ListRequest(name=name, options=options, **fields)


def make_time(label: str, in_hours: float, length: float = 1) -> OptionRequest:
    """Return an option with one meeting, so many hours after `OPENED_AT`."""
    start = OPENED_AT + timedelta(hours=in_hours)
    meeting = Meeting(label=label, start=start, end=start + timedelta(hours=length))
    return OptionRequest(text=label, facts=Facts(meetings=(meeting,)))


def make_config(
    people: Sequence[str], request: Mapping[str, object], *, keyless: bool = False, **overrides: object
) -> RoomConfig:
    """Build a configuration from defaults, `request` fields and `RoomEnvironment` overrides.

    The lists are taken as given. Only if `keyless` does the offline parser read them and the question.
    """
    asked = {"project": "p", "question": "Which one?", "participants": tuple(people), "seed": 7, **request}
    environment = {
        "room": "r1",
        "names": {person: person.title() for person in people},
        "asked_at": OPENED_AT,
        **overrides,
    }
    return configure_room(
        RoomRequest.model_validate(asked), RoomEnvironment.model_validate(environment), keyless=keyless
    )


class RoomHarness:
    """An in-memory journal and leases on which one room can be run repeatedly."""

    def __init__(self, config: RoomConfig, clock: FixedClock | None = None) -> None:
        self.config = config
        self.clock = clock or FixedClock(OPENED_AT)
        self.leases = InMemoryLeases()
        self.journal = InMemoryJournal(self.clock, self.leases)

    def room(self, *people: ScriptedTwin, owner: str = "first", **parts: Any) -> Room:
        """Build a room of these twins. `parts` are further arguments of `Room`."""
        room = self.config.question.room
        room_journal = RoomJournal(room, self.journal, self.leases, self.clock, owner)
        return Room(
            self.config,
            {person.person: person for person in people},
            room_journal,
            **{"chat": PlainTeam} | parts,
        )

    async def history(self) -> RoomHistory:
        return RoomHistory(await self.events())

    async def read_plan(self) -> ProjectPlan:
        return (await self.journal.read_ledger(self.config.question.project)).read(self.clock.now())

    async def submit(self, command: Command) -> None:
        """Store a submission, or what a command is read as. A closed room may refuse or ignore it."""
        await self.journal.append([build_opening(self.config)], "t")
        history = await self.history()
        if given := read_command(history, command):
            events = build_submission_events(history, given.submission, str(history.version), self.clock)
            await self.journal.append(events, "t")

    def advance(self, **duration: float) -> None:
        """Move the clock on, by the arguments of `timedelta`, for the rooms that are built from now on."""
        self.clock = FixedClock(self.clock.now() + timedelta(**duration))

    async def steps(self) -> list[str]:
        return [describe_step(stored.event) for stored in await self.events()]

    async def events(self) -> list[StoredEvent]:
        return await self.journal.read(f"room/{self.config.question.room}")


def answer(question: Question, text: str) -> AnswerQuestion:
    return AnswerQuestion(question.person, question.id, text)


def describe_step(event: JournalEvent) -> str:
    """Return an event's kind, and whose twin sent it: "result", "verdicts of ana"."""
    match event:
        case PositionWritten(opening=given) | VerdictsGiven(check=given):
            return f"{event.kind} of {given.person}"
        case _:
            return event.kind


def make_room_stream(*events: RoomEvent) -> list[StoredEvent]:
    """Return the events as the stream of the room `r1`, a minute apart."""
    stored_events = []
    for version, event in enumerate(events, 1):
        at = OPENED_AT + timedelta(minutes=version)
        new = NewEvent(stream="room/r1", key=str(version), occurred_at=at, event=event)
        stored_events.append(new.to_stored(version=version, recorded_at=at, transaction_id="t"))
    return stored_events


def view_openly(events: Sequence[StoredEvent], reader: str | None = None) -> RoomView:
    """Return a room as a participant, or else its opener, sees it."""
    return RoomView(events, Reader(reader, insider=True))


async def decide(config: RoomConfig, *people: ScriptedTwin) -> Result:
    return await RoomHarness(config).room(*people).run()


def read_record(events: Sequence[StoredEvent]) -> str:
    return format_markdown(view_openly(events).build_state().record)
