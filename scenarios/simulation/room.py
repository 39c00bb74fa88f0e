"""Run one room from request to result on an in-memory journal, with the production room.

By default AutoGen is left out. A test checks that the events are the same with it.
"""

from collections.abc import Iterable, Mapping, Sequence
from copy import replace
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import lru_cache
from typing import Any

from negotiation.commands import Command
from negotiation.config import RoomEnvironment, RoomRequest, build_room_config, choose_mode, make_parse_request
from negotiation.debate.mediator import Mediator
from negotiation.poll.rules.registry import load_rule
from negotiation.questions.interface import ParsedQuestion, ParseRequest
from negotiation.room import Room
from negotiation.room_state.journal import RoomJournal
from negotiation.room_state.state import RoomHistory
from negotiation.rooms import Rooms
from negotiation.twins.turns import Chat, PlainTeam
from offline import fallback
from parley.clock import FixedClock
from parley.events.imports import AppointmentImported, Revision
from parley.events.room import VerdictsGiven
from parley.events.twin import PreferenceStated
from parley.identity import new_transaction, room_address, twin_address
from parley.journal import NewEvent, StoredEvent, select_events
from parley.ports import Participant
from parley.profile.calendars import Busy
from parley.profile.entries import Statement
from parley.rooms.config import RoomConfig
from parley.rooms.question import RoomQuestion
from parley.rooms.requests import ListRequest
from parley.rooms.results import Result
from parley.rooms.submissions import CloseRequested, PauseEnded
from parley.rooms.verdicts import TwinVerdicts
from scenarios.library.in_memory.journal import InMemoryJournal, InMemoryLeases

NOW = datetime(2026, 1, 5, 8, tzinfo=UTC)
_MAX_EVENTS = 1_000_000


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
    def question(self) -> RoomQuestion:
        """The room's question, with the options that were added to its lists."""
        return self.history.build_question(self.history.current)

    @property
    def verdicts_by_person(self) -> dict[str, TwinVerdicts]:
        """Each twin's latest verdicts in a poll, by person."""
        return self.history.current.verdicts_by_person

    @property
    def picks(self) -> list[str]:
        """The labels of the adopted options."""
        return [option.label for option in self.result.adopted]

    @property
    def llm_failures(self) -> int:
        """The number of positions and checks for which the LLM gave no usable answer."""
        all_verdicts = [given.check for given in select_events(self.events, VerdictsGiven)]
        answers = [*self.history.conversation.openings.values(), *all_verdicts]
        return sum(answer.llm_failure is not None for answer in answers)


def build_list(name: str, labels: Iterable[str]) -> ListRequest:
    """Build a list from which one of these options is picked."""
    return ListRequest.model_validate({"name": name, "kind": "choice", "options": list(labels)})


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
    return replace(config, paired_draws="seed" in request_fields)


@lru_cache(maxsize=16)
def _parse(request_json: str) -> ParsedQuestion:
    """Parse the question of a serialised `ParseRequest`, without an LLM.

    The result is cached, because a study asks the same question in many rooms.
    """
    return fallback.parse_by_rules(ParseRequest.model_validate_json(request_json))


async def simulate_room(
    people: Sequence[Participant],
    *,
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
        absent: IDs of participants who never respond.
        now: The room's fixed clock.
        chat: Orders the turns of the twins that speak.
        mediator: Leads a debate, which also needs the `llm`. Otherwise the room is a poll.
        commands: What people do, one after the other, in a room that has `wait_for_people`. It is then closed.
        llm: The name of the twins' LLM.
        **request_fields: Fields of a `RoomRequest`, such as `lists` or `rule`.

    Raises:
        RequestError: The request is invalid.
    """
    config = configure_simulation([twin.person for twin in people], now, request_fields)
    config = replace(config, model=llm)
    if mediator:
        config = replace(config, mode=choose_mode(request_fields.get("mode"), config))

    participants = {twin.person: twin for twin in people if twin.person not in absent}

    clock = FixedClock(now)
    leases = InMemoryLeases()
    journal = InMemoryJournal(clock, leases)
    rooms = Rooms(journal, clock)

    async def run() -> RoomRun:
        room_journal = RoomJournal("room", journal, leases, clock, owner="simulation")
        result = await Room(config, participants, room_journal, chat, mediator, parser=fallback.build_parser()).run()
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
