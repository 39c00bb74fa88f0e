"""One real debate with its real mediator, between scripted twins. The stores and the clock are in memory."""

from collections.abc import Iterable, Mapping
from copy import deepcopy, replace
from datetime import timedelta
from typing import Any

from negotiation.admission import build_withdrawal
from negotiation.commands import Command, TakeSeat
from negotiation.debate.mediator_llm import LlmMediator
from negotiation.room import Room
from negotiation.room_state.journal import RoomJournal
from negotiation.room_state.reader import Reader
from negotiation.room_state.state import RoomHistory, apply_event
from negotiation.rooms import Rooms
from negotiation.twins.turns import PlainTeam
from negotiation.view import RoomView
from parley.errors import RequestError
from parley.events.room import VerdictsGiven
from parley.events.twin import TimeBooked
from parley.identity import room_address, twin_address
from parley.journal import select_events
from parley.rooms.debate import Withdrawal
from parley.rooms.submissions import ProposalSubmitted
from scenarios.library.in_memory.journal import InMemoryJournal, InMemoryLeases
from tests.fakes.room_people import OPENED_AT, make_config
from tests.histories.debate.model import DISHES, Checked, Group, Text
from tests.histories.debate.players import MediatorModel, Twin, Weather
from tests.histories.harness import Crash, MortalJournal
from tests.unit.actors.world import ManualClock

_ROOM = "r1"
_MAX_WRITES = 400


class System:
    """The room, its mediator, and the twins of the model's people.

    Attributes:
        history: The room, kept up to date event by event. The room itself replays its stream whenever it runs.
        crash_after: The next run is killed after this many commits, and is then resumed.
    """

    def __init__(self, group: Group) -> None:
        self._group = group
        self.clock = ManualClock(OPENED_AT)
        self.weather = Weather()
        self.mediator = MediatorModel(group, self.weather)
        self.history = RoomHistory()
        self.crash_after: int | None = None
        self._leases = InMemoryLeases()
        self._journal = InMemoryJournal(self.clock, self._leases)
        self._rooms = Rooms(self._journal, self.clock)

    async def open(self, planner_proposal: ProposalSubmitted | None, *, lists_options: bool) -> None:
        group = self._group
        terms = {
            "mode": "debate",
            "lists": [{"name": "dinner", "options": DISHES}] if lists_options else [],
            "wait_for_people": group.waits,
            "admits_guests": group.admits_guests,
            "expected": group.expected,
        }
        config = make_config(group.seated, terms, model="scripted")
        await self._rooms.open(replace(config, is_plan=group.is_plan), planner_proposal=planner_proposal)
        await self._catch_up()

    async def submit(self, command: Command | TakeSeat, key: str | None = None) -> bool:
        """Store a command without running the room, and return whether it was accepted."""
        self.clock.advance(timedelta(seconds=1))
        try:
            await self._rooms.submit(_ROOM, command, key=key)
        except RequestError as error:
            assert error.status == 409, error
            return False
        finally:
            await self._catch_up()
        return True

    async def withdraw(self, withdrawal: Withdrawal) -> None:
        """Take words out as a twin does, which every state of a room admits."""
        key = f"withdrawal{self.history.version}"
        await self._journal.append([build_withdrawal(_ROOM, withdrawal, key, self.clock.now())], key)
        await self._catch_up()

    async def crash(self) -> bool:
        """Run the room until the crash that is planned, if any. Return whether it came."""
        version = self.history.version
        earlier = {uid: deepcopy(person.checks) for uid, person in self._group.people.items()}
        if self.crash_after is None or await self._run(self.crash_after):
            return False
        self.crash_after = None
        await self._forget_lost_checks(earlier, version)
        return True

    async def _forget_lost_checks(self, earlier: Mapping[str, Mapping[Text, list[Checked]]], version: int) -> None:
        """Make the model forget the checks that followed the `earlier` ones, unless they are stored after `version`."""
        events = (await self._journal.read_all(room_address(_ROOM)))[version:]
        stored = {
            (given.check.person, self._group.ids[verdict.option], verdict.rating, given.check.limits_digest)
            for given in select_events(events, VerdictsGiven)
            for verdict in given.check.verdicts
        }
        for uid, person in self._group.people.items():
            for text, checks in list(person.checks.items()):
                old = earlier.get(uid, {}).get(text, [])
                new = [x for x in checks[len(old) :] if (uid, text, x.rating, str(sorted(x.limits))) in stored]
                person.checks[text] = old + new
            person.checks = {text: checks for text, checks in person.checks.items() if checks}

    async def run_until_idle(self) -> None:
        assert await self._run(_MAX_WRITES), "the room does not come to rest"

    async def view(self, reader: Reader) -> RoomView:
        await self._catch_up()
        return await self._rooms.view(_ROOM, reader)

    async def list_booked(self) -> set[str]:
        """Return in whose own journals a time is reserved."""
        booked = set()
        for uid in self._group.people:
            events = select_events(await self._journal.read_all(twin_address(uid)), TimeBooked)
            if events and events[-1].booking.slots:
                booked.add(uid)
        return booked

    async def _run(self, writes: int) -> bool:
        """Run the room, and return whether it came to rest within so many commits."""
        journal = RoomJournal(_ROOM, MortalJournal(self._journal, writes), self._leases, self.clock, "test")
        parts: dict[str, Any] = {"load_twins": self._load_twins, "is_llm_available": self._is_llm_available}
        room = Room(self.history.opening, {}, journal, PlainTeam, LlmMediator(self.mediator), **parts)
        has_rested = False
        try:
            await room.run()
            has_rested = True
        except* Crash:
            pass
        await self._catch_up()
        return has_rested

    async def _load_twins(self, people: Iterable[str]) -> dict[str, Twin]:
        """Return the twins of those who have access, as a server does."""
        group = self._group
        readers = [uid for uid in people if uid in group.seated or uid not in group.guests]
        return {uid: Twin(uid, group, self.weather) for uid in readers}

    async def _is_llm_available(self) -> bool:
        return not self.weather.is_llm_down

    async def _catch_up(self) -> None:
        for stored in (await self._journal.read_all(room_address(_ROOM)))[self.history.version :]:
            apply_event(self.history, stored)
