"""Runs one room in memory. What a server does in the background happens here before a call returns."""

import asyncio
from collections.abc import Sequence
from datetime import datetime
from functools import partial
from statistics import mode

from ingestion.events.chunking import find_pasted
from negotiation.audit import AuditedParticipant
from negotiation.commands import Command, PostComment
from negotiation.config import LLM_DEADLINE_S, RoomEnvironment, RoomRequest, build_room_config, make_parse_request
from negotiation.debate.mediator_llm import build_mediator
from negotiation.journal import RoomJournal
from negotiation.parsing.job import build_parser
from negotiation.reader import Reader
from negotiation.reopening import Role
from negotiation.room import Room
from negotiation.rooms import Rooms
from negotiation.state import RoomHistory
from negotiation.view import RoomView
from parley.clock import next_timestamp
from parley.errors import LlmError
from parley.events.base import ByteRange
from parley.identity import new_transaction, room_address, twin_address
from parley.rooms.config import RoomConfig
from parley.rooms.submissions import CountRetried, ProfileChanged
from parley.settings import Settings
from scenarios.library.problems import warn
from scenarios.library.runtime import VolatileSetAside, build_model, cache_responses
from scenarios.volatile_journal import VolatileJournal, VolatileLeases
from scenarios.volatile_twin import VolatileTwin, build_learner

_UNAVAILABLE = "The LLM became unavailable during the debate. Test it with: parley doctor"
_UNUSABLE = "The LLM gave an unusable answer, so the decision may lack a position or a ballot."


class _InputClock:
    """Dates a room's input after all that its people have told their twins, even if the clock has stopped."""

    def __init__(self, twins: Sequence[VolatileTwin]) -> None:
        self._twins = twins

    def now(self) -> datetime:
        return max(next_timestamp(twin.clock, twin.spoke_at) for twin in self._twins)


class VolatileRoomHost:
    """One room of these twins. Call `open` first. Its methods raise `RequestError` and `LlmError`."""

    def __init__(self, twins: Sequence[VolatileTwin], settings: Settings) -> None:
        self._id = new_transaction()
        self._twins = {twin.person.uid: twin for twin in twins}
        self._settings = settings
        self._model = build_model(settings, VolatileSetAside())
        self._responses: dict[str, str] = {}

        self._leases = VolatileLeases()
        self._journal = VolatileJournal(settings.clock, self._leases)
        self._learner = build_learner(self._journal, twins)
        self._rooms = Rooms(
            self._journal,
            _InputClock(twins),
            learner=self._learner,
            find_pasted=partial(_find_pasted, twins),
        )
        self._counted: dict[str, object] = {}  # by person, what their twin knew at the last count
        self._lock = asyncio.Lock()

    async def open(self, request: RoomRequest, context: str) -> RoomView:
        """Open the room, and let the twins debate and vote.

        Only a room that waits for people is joined to the twins' journals. Any other teaches and books nothing.
        """
        config = await self._configure(request, context)
        if config.wait_for_people:
            for uid, twin in self._twins.items():
                self._journal.attach(twin.journal.share(twin_address(uid)))
                twin.journal.attach(self._journal.share(room_address(self._id)))

        await self._rooms.open(config)
        return await self.refresh()

    async def submit(self, command: Command, reopen_as: Role | None = None) -> RoomView:
        """Submit a command to the room as it stands now, and count it."""
        async with self._lock:
            await self._settle()
            receipt = await self._rooms.submit(self._id, command, reopen_as=reopen_as)
            if isinstance(command, PostComment) and receipt.at:  # What its author says next must outrank it.
                author = self._twins[command.person]
                author.spoke_at = max(author.tick(), receipt.at)
            return await self._settle()

    async def refresh(self) -> RoomView:
        """Count whatever is new, and return the room."""
        async with self._lock:
            return await self._settle()

    async def view(self, person: str | None = None) -> RoomView:
        """Return the room as of its last count, as its organiser or the `person` with this ID sees it."""
        return await self._rooms.view(self._id, Reader(person, insider=True))

    async def read_history(self) -> RoomHistory:
        """Return the room's whole state. It has the sealed ballots, which whoever holds all the twins may read."""
        return RoomHistory(await self._journal.read_room(room_address(self._id)))

    async def _configure(self, request: RoomRequest, context: str) -> RoomConfig:
        """Read the question into issues and options, and return the room's configuration."""
        settings = self._settings
        people = [twin.person for twin in self._twins.values()]
        environment = RoomEnvironment(
            room=self._id,
            names={person.uid: person.name for person in people},
            asked_at=settings.clock.now(),
            timezone=mode(person.timezone for person in people),
            context=[context] if context else [],
            description=context,
            answer_s=settings.room.answer_s,
            deadline_s=LLM_DEADLINE_S,
            model=settings.llm.name if settings.llm else None,
        )

        parsed = await build_parser(self._model).parse(make_parse_request(request, environment))
        return build_room_config(request, environment, parsed).replace(paired_draws=True)

    async def _settle(self) -> RoomView:
        """Let the twins read what their people have said, run the room until it has counted all, and return it."""
        for twin in self._twins.values():
            await twin.read_waiting()

        before = await self.view()
        if before.status == "open":
            await self._report_changes()
            await self._skip_pauses()
        await self._run(before.opening)

        after = await self.view()
        result = (await self.read_history()).current.result
        if result and result.llm_failure and after.version > before.version:
            if result.llm_failure == "unavailable":
                raise LlmError(_UNAVAILABLE)
            warn(_UNUSABLE)
        return after

    async def _report_changes(self) -> None:
        """Ask for a new ballot from each twin whose entries, calendar or unread text have changed."""
        for uid, twin in self._twins.items():
            profile = await twin.twin.memory.profile()
            known = (profile.entries, profile.busy, profile.has_unread)
            if known != self._counted.get(uid, known):
                await self._rooms.submit(self._id, ProfileChanged(person=uid), key=new_transaction())
            self._counted[uid] = known

    async def _skip_pauses(self) -> None:
        """Request at once what a server does after a pause: a count that met an outage."""
        history = await self.read_history()
        if history.waiting_for == "llm":
            await self._rooms.submit(self._id, CountRetried(), key=new_transaction())

    async def _run(self, config: RoomConfig) -> None:
        """Run the product's room from its journal. That asks no twin if nothing is new."""
        journal = RoomJournal(self._id, self._journal, self._leases, self._settings.clock, owner="library")
        participants = {uid: AuditedParticipant(twin.twin, twin.journal) for uid, twin in self._twins.items()}
        with cache_responses(self._id, self._responses):
            await Room(config, participants, journal, mediator=build_mediator(self._model), learner=self._learner).run()


async def _find_pasted(twins: Sequence[VolatileTwin], uid: str, text: str) -> tuple[ByteRange, ...]:
    """Return the parts of a comment by one of these twins' people that quote others."""
    author = next(twin.person for twin in twins if twin.person.uid == uid)
    return find_pasted(text, author)
