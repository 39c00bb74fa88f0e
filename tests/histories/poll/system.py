"""One real poll with real twins, recounts and conflict checks. Only the stores and the clock are in memory."""

from collections.abc import Collection, Sequence
from contextlib import suppress
from copy import replace
from datetime import timedelta
from itertools import count
from types import SimpleNamespace
from typing import Any

from actors.knowing.profile.forms import Form
from actors.knowing.profile_editor import ProfileEditor
from actors.representing.representative import Representative
from actors.twin import Twin
from negotiation.commands import Command
from negotiation.config import RoomEnvironment, RoomRequest
from negotiation.room import Room
from negotiation.room_state.journal import RoomJournal, RoomSuspended
from negotiation.room_state.reader import Reader
from negotiation.room_state.state import RoomHistory, apply_event
from negotiation.rooms import Rooms
from negotiation.twins.turns import PlainTeam
from negotiation.view import RoomState
from offline.questions.parser import OfflineQuestionParser
from parley.errors import RequestError, VoteError
from parley.events.twin import TimeBooked
from parley.identity import room_address, twin_address
from parley.journal import StoredEvent, select_events
from parley.profile.calendars import Slot
from parley.profile.entries import Statement
from parley.profile.unread import ReadingStatus
from parley.profile.values import ProfileValue
from parley.rooms.question import RoomQuestion
from serving.projection.recounts import ConflictNotifier, RecountScheduler, may_affect_rooms
from serving.stores.room_index import read_stream
from tests.fakes.twin_handle import make_handle
from tests.histories.harness import Crash, MortalJournal
from tests.room_configs import configure_room
from tests.unit.actors.world import PROJECT, TwinWorld

PEOPLE = [f"p{number:02}" for number in range(30)]
_ROOM = "r1"
_STREAM = room_address(_ROOM)


class _Journal(MortalJournal):
    """Also answers the queries of recounts, for the only room."""

    async def read_summaries(self, streams: Sequence[str]) -> list[tuple[Any, ...]]:
        return [(stream, None, None) for stream in streams]

    async def find_rooms(self, query: str, **_: object) -> list[str]:
        return [_STREAM]


class _Inbox(dict[str, Collection[str]]):
    """Who has a notice of a conflict."""

    def __init__(self) -> None:
        self._checked: dict[str, str] = {}

    async def get_checked(self, person: str) -> str:
        return self._checked.get(person, "")

    async def put_checked(self, person: str, digest: str) -> None:
        self._checked[person] = digest

    async def list_notified(self, stream: str) -> dict[str, Collection[str]]:
        return dict(self)

    async def put(self, person: str, question: RoomQuestion, keys: Collection[str]) -> None:
        self[person] = keys

    async def remove(self, person: str, stream: str) -> None:
        del self[person]


class _Handle:
    """Calls a twin like its actor's handle, which activates it if need be."""

    def __init__(self, world: TwinWorld, person: str) -> None:
        self._world = world
        self.person = person
        self.twin: Twin | None = None
        self.is_down = False

    async def call(self, method: Any, *arguments: object) -> Any:
        if self.is_down:
            raise VoteError("the twin's host is down")
        self.twin = self.twin or await self._world.twin(self.person)
        return await make_handle(self.twin).call(method, *arguments)

    def __getattr__(self, name: str) -> Any:
        return lambda *arguments: self.call(getattr(Representative, name), *arguments)


async def _check_imports(person: str) -> ReadingStatus:
    """Have every other twin read a long history whose person has confirmed their limits. That must change no rule."""
    return ReadingStatus(is_long=person in PEOPLE[::2])


class System:
    """The room and the twins of everybody who may join it.

    Attributes:
        history: The room, kept up to date event by event. The room itself replays its stream whenever it runs.
        crash_after: The next run is killed after this many commits, and is then resumed with restarted twins.
    """

    def __init__(self) -> None:
        self._world = TwinWorld({uid: uid.upper() for uid in PEOPLE}, keyless=True)
        self._world.dependencies = replace(self._world.dependencies, check_imports=_check_imports)
        self.clock = self._world.clock
        self.inbox = _Inbox()
        self.twins: dict[str, Any] = {uid: _Handle(self._world, uid) for uid in PEOPLE}
        self.history = RoomHistory()
        self.events = list[StoredEvent]()
        self.crash_after: int | None = None
        self.restarts = 0
        self._keys = (f"key{number}" for number in count())
        self._followed = 0
        self._rooms = Rooms(self._world.journal, self.clock)
        self._conflicts = ConflictNotifier(
            self.inbox,
            _Journal(self._world.journal),
            SimpleNamespace(load=lambda _: self._world.read_plan()),
            self.clock,
            self.twins.get,
            lambda person, streams: self._conflicts.check(streams, [person]),
        )
        self._recounts = RecountScheduler(_Journal(self._world.journal), self.clock, self.twins.get, self._conflicts)

    async def open(self, **terms: Any) -> None:
        request = RoomRequest(project=PROJECT, question="What shall we choose?", **terms)
        environment = RoomEnvironment(room=_ROOM, names=self._world.names, asked_at=self.clock.now())
        await self._rooms.open(configure_room(request, environment, keyless=True))
        await self._catch_up()

    async def submit(self, command: Command) -> bool:
        """Store a command without running the room, and return whether it was accepted."""
        self.clock.advance(timedelta(seconds=1))
        try:
            receipt = await self._rooms.submit(_ROOM, command, key=next(self._keys))
        except RequestError as error:
            assert error.status == 409
            return False
        await self._catch_up()
        return receipt.id is not None

    async def add_entry(self, uid: str, value: ProfileValue, *, is_announced: bool) -> str:
        """Save a profile entry as the form does, and return its ID. If it `is_announced`, the room is told."""
        now = self.clock.advance(timedelta(seconds=1))
        statement = Statement(
            value=value,
            quote=value.describe(),
            status="confirmed",
            origin="form",
            stated_at=now,
            valid_from=now,
            audience="mediator",
        )
        [entry] = await self.twins[uid].call(
            ProfileEditor.save_form, Form(statements=(statement,), transaction=next(self._keys))
        )
        if is_announced:
            await self._follow_twin(uid)
        return entry.id

    async def _follow_twin(self, uid: str) -> None:
        learned = await read_stream(self._world.journal, f"twin/{uid}")
        await self._recounts.handle_events([stored for stored in learned if may_affect_rooms(stored.event)][-1:])

    async def run_until_idle(self, down: str | None = None) -> None:
        """Run the room until it has counted everything, without the twin that is `down`."""
        if down:
            self.twins[down].is_down = True
        if self.crash_after is not None:
            try:
                await self._run(self.crash_after)
            except* Crash:
                self.crash_after = None
                self.restarts = self.restarts + 1
                for handle in self.twins.values():
                    handle.twin = None
        await self._run()
        if down:
            self.twins[down].is_down = False
        await self._catch_up()
        if self.events[self._followed :]:
            await self._conflicts.follow_room(self.events[self._followed :])
        self._followed = len(self.events)

    async def read(self, uid: str) -> RoomState:
        return (await self._rooms.view(_ROOM, Reader(uid, insider=True))).build_state()

    async def list_bookings(self) -> dict[str, tuple[Slot, ...]]:
        """Return the time that is reserved in each twin's own journal."""
        booked = {}
        for uid in self.history.get_config().names:
            events = select_events(await read_stream(self._world.journal, twin_address(uid)), TimeBooked)
            if events and events[-1].booking.slots:
                booked[uid] = events[-1].booking.slots
        return booked

    async def _run(self, writes: int | None = None) -> None:
        journal = RoomJournal(_ROOM, _Journal(self._world.journal, writes), self._world.leases, self.clock, "test")
        with suppress(RoomSuspended):
            await Room(self.history.opening, self.twins, journal, PlainTeam, parser=OfflineQuestionParser()).run()

    async def _catch_up(self) -> None:
        for stored in (await read_stream(self._world.journal, _STREAM))[len(self.events) :]:
            apply_event(self.history, stored)
            self.events.append(stored)
