"""Run one room from request to result on an in-memory journal, with the production room and veto audit.

By default AutoGen is left out. A test checks that the events are the same with it.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import lru_cache
from typing import Any, Protocol

from negotiation.commands import Command
from negotiation.config import RoomEnvironment, RoomRequest, build_room_config, choose_mode, make_parse_request
from negotiation.debate.mediator import Mediator
from negotiation.poll.rules.registry import load_rule
from negotiation.room import Room
from negotiation.rooms import Rooms
from negotiation.shared.audit import AuditedParticipant, AuditSource
from negotiation.shared.journal import RoomJournal
from negotiation.shared.parsing.interface import ParsedQuestion, ParseRequest
from negotiation.shared.state import RoomHistory
from negotiation.shared.turns import Chat, PlainTeam
from parley.clock import FixedClock
from parley.events.imports import AppointmentImported, Revision
from parley.events.room import BallotCast
from parley.events.twin import PreferenceStated
from parley.identity import new_transaction, room_address, twin_address
from parley.issues.request import IssueRequest, OptionRequest
from parley.journal import NewEvent, StoredEvent, select
from parley.ports import Participant
from parley.profile.calendars import Busy
from parley.profile.entries import Statement
from parley.rooms.ballots import CountedBallot
from parley.rooms.config import RoomConfig
from parley.rooms.question import RoomQuestion
from parley.rooms.results import Result
from parley.rooms.submissions import CloseRequested, PauseEnded
from scenarios.volatile_journal import VolatileJournal, VolatileLeases
from serving.jobs import build_parser, parse_by_rules

NOW = datetime(2026, 1, 5, 8, tzinfo=UTC)
_MAX_EVENTS = 1_000_000


class SimulatedParticipant(Participant, AuditSource, Protocol):
    """A participant that also provides the journal against which its vetoes are audited."""


def build_stored_event(new: NewEvent, at: datetime, version: int = 1) -> StoredEvent:
    """Return a new event as if it had been committed at time `at`."""
    return new.to_stored(version=version, recorded_at=at, transaction_id="simulation")


def build_profile_event(person: str, key: str, content: Statement | Busy, at: datetime = NOW) -> NewEvent:
    """Build the event for a person's statement or appointment. `key` must be unique per person."""
    stream = twin_address(person)
    if isinstance(content, Statement):
        return NewEvent(
            stream=stream, key=f"preference:{key}", occurred_at=at, event=PreferenceStated(statement=content)
        )
    event = AppointmentImported(revision=Revision(item=key, digest="", read_at=NOW), calendar="", busy=content)
    return NewEvent(stream=stream, key=f"busy:{key}", occurred_at=at, event=event)


@dataclass(frozen=True)
class RoomRun:
    """A finished simulated room: its result, its journal events, and the state that they give."""

    result: Result
    events: Sequence[StoredEvent]
    history: RoomHistory

    @property
    def proposal(self) -> RoomQuestion:
        """The room's question, including the candidates that twins suggested for open issues."""
        return self.history.build_proposal(self.history.current)

    @property
    def picks(self) -> dict[str, str] | None:
        """The winning candidate's ID by issue, or None if there is no winner."""
        winner = self.result.winner
        return {choice.issue: choice.candidates[0].id for choice in winner.choices} if winner else None

    @property
    def llm_failures(self) -> int:
        """The number of positions and ballots for which the LLM gave no usable answer."""
        ballots = [stored.event.ballot for stored in select(self.events, BallotCast)]
        return sum(
            answer.llm_failure is not None for answer in (*self.history.conversation.openings.values(), *ballots)
        )

    @property
    def ballots(self) -> dict[str, CountedBallot]:
        """Each person's ballot as it was counted."""
        return self.history.current.counted


def build_choice_issue(name: str, ids: Iterable[object]) -> IssueRequest:
    """Build a single-choice issue with one candidate per ID, labelled "NAME ID"."""
    options = tuple(OptionRequest(id=str(option_id), label=f"{name} {option_id}") for option_id in ids)
    return IssueRequest(name=name, options=options, kind="choice")


def configure_simulation(people: Sequence[str], now: datetime, request_fields: Mapping[str, Any]) -> RoomConfig:
    """Build the configuration of a simulated room for these person IDs. Its `rule` may be an import path.

    Raises:
        RequestError: The request is invalid.
        ValueError: The voting rule cannot be loaded.
    """
    if rule := request_fields.get("rule"):
        load_rule(rule)

    names = {person: person.title() for person in people}
    defaults = {"project": "simulation", "question": "What do we agree on?", "participants": tuple(names)}
    request = RoomRequest.model_validate({**defaults, **request_fields})

    environment = RoomEnvironment(room="room", names=names, asked_at=now)
    parse_request = make_parse_request(request, environment)
    config = build_room_config(request, environment, _parse(parse_request.model_dump_json()))
    return config.replace(paired_draws="seed" in request_fields)


@lru_cache(maxsize=16)
def _parse(request_json: str) -> ParsedQuestion:
    """Parse the question of a serialised `ParseRequest`, without an LLM.

    The result is cached, because a study asks the same question in many rooms.
    """
    return parse_by_rules(ParseRequest.model_validate_json(request_json))


async def simulate_room(
    people: Sequence[SimulatedParticipant],
    *,
    audit: bool = True,
    absent: Sequence[str] = (),
    now: datetime = NOW,
    chat: Chat = PlainTeam,
    mediator: Mediator | None = None,
    commands: Sequence[Command] = (),
    llm: str | None = None,
    **request_fields: Any,
) -> RoomRun:
    """Run a room in this process until it reaches a result.

    Args:
        audit: Check vetoes against each participant's journal.
        absent: IDs of participants who never respond.
        now: The room's fixed clock.
        chat: Orders the turns of the twins that speak.
        mediator: Leads a debate, which also needs the `llm`. Otherwise the room is a poll.
        commands: What people do, one after the other, in a room that has `wait_for_people`. It is then closed.
        llm: The name of the twins' LLM.
        **request_fields: Fields of a `RoomRequest`, such as `issues` or `rule`.

    Raises:
        RequestError: The request is invalid.
    """
    config = configure_simulation([twin.person for twin in people], now, request_fields)
    config = config.replace(model=llm)
    if mediator:
        config = config.replace(mode=choose_mode(request_fields.get("mode"), config))

    present = [twin for twin in people if twin.person not in absent]
    participants = {twin.person: AuditedParticipant(twin, twin) if audit else twin for twin in present}

    clock = FixedClock(now)
    leases = VolatileLeases()
    journal = VolatileJournal(clock, leases)
    rooms = Rooms(journal, clock)

    async def run() -> RoomRun:
        room_journal = RoomJournal("room", journal, leases, clock, owner="simulation")
        result = await Room(config, participants, room_journal, chat, mediator, parser=build_parser(None)).run()
        return RoomRun(result, await journal.read(room_address("room"), limit=_MAX_EVENTS), room_journal.history)

    await rooms.open(config)
    if config.wait_for_people:
        await run()
        for command in commands:
            await rooms.submit("room", command)
            await rooms.submit("room", PauseEnded(), key=new_transaction())  # A debate holds its next pass at once.
            await run()
        await rooms.submit("room", CloseRequested())
    return await run()
