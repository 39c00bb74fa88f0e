"""Scripted twins, and a harness that runs rooms on an in-memory journal."""

import asyncio
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from typing import Any

from negotiation.config import RoomEnvironment, RoomRequest
from negotiation.poll.ballot_paper import BallotPaper
from negotiation.records import format_markdown
from negotiation.room import Room
from negotiation.shared.journal import RoomJournal, build_opening, build_submission_events
from negotiation.shared.reader import Reader
from negotiation.shared.state import RoomHistory
from negotiation.shared.turns import PlainTeam
from negotiation.view import RoomView
from offline.questions.parser import OfflineQuestionParser
from parley.clock import FixedClock
from parley.errors import VoteError
from parley.events import JournalEvent
from parley.events.room import BallotCast, BallotCounted, PositionWritten, RoomEvent
from parley.issues.request import IssueRequest, OptionRequest
from parley.journal import NewEvent, StoredEvent
from parley.options import Candidate, Choice, Option, make_option
from parley.rooms.ballots import Ballot, IssueRatings, Rating, Veto
from parley.rooms.config import RoomConfig
from parley.rooms.debate import Message, Opening, Source, SpeakingMode
from parley.rooms.question import RoomQuestion
from parley.rooms.results import Result
from parley.rooms.submissions import Submission
from scenarios.volatile_journal import VolatileJournal, VolatileLeases
from tests.room_configs import configure_room

OPENED_AT = datetime(2026, 6, 1, 9, 0, tzinfo=UTC)


@dataclass
class ScriptedTwin:
    """Scores candidates by id; what is not in `likes` is scored 2.5. `rules_out` vetoes, with evidence `no-<id>`."""

    person: str
    likes: Mapping[str, float] = field(default_factory=dict[str, float])
    rules_out: frozenset[str] = frozenset()
    unchecked: frozenset[str] = frozenset()  # unknown against the limit `no-<id>`; if ruled out too, disputed
    importing: bool = False
    proposes: Mapping[str, Sequence[Candidate]] = field(default_factory=dict[str, Sequence[Candidate]])
    mode: SpeakingMode = "speak_for_me"
    says: str = ""  # its position
    note: str = ""
    guesses: bool = False  # its scores are predictions
    unsure_of: frozenset[str] = frozenset()
    adds: Mapping[str, str] = field(default_factory=dict[str, str])  # a candidate by issue, proposed in a deadlock
    fails_in: frozenset[str] = frozenset()  # position, reply, days, ballot, digest
    hangs_in: frozenset[str] = frozenset()
    asked: list[str] = field(default_factory=list[str])

    async def write_position(self, question: RoomQuestion) -> Opening:
        await self._enter("position")
        names = [issue.name for issue in question.open_issues if issue.takes_ideas and issue.name in self.proposes]
        position = self._say(self.says, {name: tuple(self.proposes[name]) for name in names})
        note = (Source(id=f"{self.person}-note", text=self.note),) if self.note else ()
        return Opening(person=self.person, mode=self.mode, position=position, note=note, importing=self.importing)

    async def write_reply(self, question: RoomQuestion) -> Message | None:
        await self._enter("reply")
        return self._say("", {name: make_candidates(id) for name, id in self.adds.items()})

    async def propose_days(self, question: RoomQuestion) -> dict[str, tuple[Candidate, ...]]:
        await self._enter("days")
        return {name: tuple(candidates) for name, candidates in self.proposes.items()}

    async def cast_ballot(self, question: RoomQuestion) -> Ballot:
        await self._enter("ballot")
        return Ballot(
            person=self.person,
            importing=self.importing,
            limits_version=self._digest,
            ratings=tuple(
                IssueRatings(issue=issue.name, ratings=tuple(self._rating(x.id, [x]) for x in issue.candidates))
                for issue in question.issues
            ),
        )

    async def digest_limits(self) -> str:
        if "digest" in self.fails_in:
            raise VoteError("the twin is not there")
        return self._digest

    @property
    def _digest(self) -> str:
        return repr((sorted(self.rules_out), sorted(self.unchecked)))

    def _say(self, text: str, proposed: Mapping[str, tuple[Candidate, ...]]) -> Message | None:
        if not (text or proposed):
            return None
        sources = (f"{self.person}-view",)
        return Message(id="", person=self.person, text=text or "I have an idea.", sources=sources, proposed=proposed)

    def _rating(self, about: str, candidates: Sequence[Candidate]) -> Rating:
        scores = [self.likes.get(candidate.id, 2.5) for candidate in candidates]
        ruled_out = next((candidate.id for candidate in candidates if candidate.id in self.rules_out), None)
        return Rating(
            option=about,
            score=sum(scores) / len(scores),
            confidence=0.9,
            predicted=self.guesses,
            unknowns=tuple(
                f"whether {candidate.id} will do" for candidate in candidates if candidate.id in self.unsure_of
            ),
            evidence=tuple(f"{self.person}-{candidate.id}" for candidate in candidates if candidate.id in self.likes),
            veto=None if ruled_out is None else veto(f"no-{ruled_out}"),
            unknown_limits=tuple(f"no-{candidate.id}" for candidate in candidates if candidate.id in self.unchecked),
        )

    async def _enter(self, what: str) -> None:
        self.asked.append(what)
        if what in self.hangs_in:
            await asyncio.Event().wait()
        if what in self.fails_in:
            raise VoteError("the twin is not there")


def veto(evidence: str) -> Veto:
    return Veto(kind="dealbreaker", evidence_id=evidence)


def make_candidates(*names: str) -> tuple[Candidate, ...]:
    return tuple(Candidate(id=name, label=name) for name in names)


def make_options(issue: str, *names: str) -> list[Option]:
    """Options of one issue, one a name, in this order."""
    return [make_option([Choice(issue=issue, candidates=(candidate,))]) for candidate in make_candidates(*names)]


def issue(name: str, *options: str) -> IssueRequest:
    return IssueRequest(name=name, options=tuple(OptionRequest(id=option, label=option) for option in options))


def make_config(people: Sequence[str], request: Mapping[str, object], **overrides: object) -> RoomConfig:
    """Build a configuration from defaults, `request` fields and `RoomEnvironment` overrides."""
    asked = {"project": "p", "question": "Which one?", "participants": tuple(people), "seed": 7, **request}
    environment = {
        "room": "r1",
        "names": {person: person.title() for person in people},
        "asked_at": OPENED_AT,
        **overrides,
    }
    return configure_room(RoomRequest.model_validate(asked), RoomEnvironment.model_validate(environment))


class RoomHarness:
    """An in-memory journal and leases on which one room can be run repeatedly."""

    def __init__(self, config: RoomConfig, clock: FixedClock | None = None) -> None:
        self.config = config
        self.clock = clock or FixedClock(OPENED_AT)
        self.leases = VolatileLeases()
        self.journal = VolatileJournal(self.clock, self.leases)

    def room(self, *people: ScriptedTwin, owner: str = "first", **parts: Any) -> Room:
        """Build a room of these twins. `parts` are further arguments of `Room`."""
        room = self.config.question.room
        room_journal = RoomJournal(room, self.journal, self.leases, self.clock, owner)
        return Room(
            self.config,
            {person.person: person for person in people},
            room_journal,
            **{"chat": PlainTeam, "parser": OfflineQuestionParser()} | parts,
        )

    @property
    def paper(self) -> BallotPaper:
        return BallotPaper(self.config.question.issues, ())

    async def history(self) -> RoomHistory:
        return RoomHistory(await self.events())

    async def submit(self, submission: Submission, *, reopen: bool = True) -> None:
        """Store a submission. Without `reopen`, a closed room may refuse or ignore it."""
        await self.journal.append([build_opening(self.config)], "t")
        history = await self.history()
        events = build_submission_events(history, submission, str(history.version), self.clock, reopen=reopen)
        await self.journal.append(events, "t")

    def advance(self, **duration: float) -> None:
        """Move the clock on, by the arguments of `timedelta`, for the rooms that are built from now on."""
        self.clock = FixedClock(self.clock.now() + timedelta(**duration))

    async def steps(self) -> list[str]:
        return [describe_step(stored.event) for stored in await self.events()]

    async def events(self) -> list[StoredEvent]:
        return await self.journal.read(f"room/{self.config.question.room}")


def describe_step(event: JournalEvent) -> str:
    """Return an event's kind, and whose twin sent it: "pool", "ballot of ana"."""
    match event:
        case PositionWritten(opening=answer) | BallotCast(ballot=answer) | BallotCounted(ballot=answer):
            return f"{event.kind} of {answer.person}"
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
