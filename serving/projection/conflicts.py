"""Keeps people's inboxes in step with their conflicts.

A twin's news is checked against its rooms, and a closing against its twins. Whichever comes second sees the other, so
a constraint that just misses the last count is reported.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Collection, Sequence
from dataclasses import dataclass
from functools import partial
from itertools import batched

from actors.directory import TwinHandle
from actors.rating.conflicts import may_cause_conflict
from actors.twin import Twin
from memory.journal.events import PostgresJournal
from memory.notifications.inbox import ConflictStore
from negotiation.outcomes.conflicts import ANY_TIME, add_margin
from parley.batching import BATCH_SIZE
from parley.errors import RequestError, VoteError
from parley.events.base import Event
from parley.events.imports import AppointmentImported, CalendarCovered
from parley.events.room import ResultReached, Submitted
from parley.events.twin import ChoiceMade, Forgotten, PreferenceStated, Retracted, TimeBooked
from parley.identity import is_pseudonym, new_transaction
from parley.journal import StoredEvent, select_events
from parley.llm.cause import bind_cause
from parley.llm.deadline import limit_llm_time
from parley.ports import Clock
from parley.profile.free_time import Span
from parley.rooms.submissions import Joined
from serving.auth.payers import build_room_cause
from serving.room_index import ListedRoom, load_listed_rooms, read_config

log = logging.getLogger(__name__)

CHECK_S = 120.0
"""How long the check of one room waits for the LLM. The person's other checks queue behind it."""
_ROOMS_AT_ONCE = 50
_CHANGES_CALENDAR = AppointmentImported | CalendarCovered | TimeBooked | Retracted | Forgotten


@dataclass(frozen=True)
class ConflictNotifier:
    """Its methods are idempotent, and raise transient errors for the caller to retry."""

    store: ConflictStore
    journal: PostgresJournal
    clock: Clock
    twin: Callable[[str], TwinHandle]
    check_later: Callable[[str, Sequence[str]], Awaitable[None]]  # queues the `check` of one person's rooms

    async def follow_room(self, events: Sequence[StoredEvent]) -> None:
        """After these new events of a room, check everybody at a closing, latecomers, and known conflicts."""
        people = set(await self.store.list_notified(events[0].stream))
        people.update(x.submission.person for x in select_events(events, Submitted) if isinstance(x.submission, Joined))
        has_closed = any(each.closed_by for each in select_events(events, ResultReached))
        config = await read_config(self.journal, events[0].stream) if people or has_closed else None
        if config is None:
            return
        for room in await load_listed_rooms(self.journal, [events[0].stream]):
            if has_closed:
                people.update(room.summary.participants)
            with bind_cause(build_room_cause(config)):
                await self.check([room.stream], people)

    async def follow_twin(self, person: str, events: Sequence[Event], informed: str | None) -> None:
        """Check the rooms in which these new events of a twin can start or end a conflict.

        Args:
            informed: The address of the room that caused them. It is left out, unless the person's limits have changed.
        """
        digest, checked = await self.twin(person).call(Twin.digest_limits), await self.store.get_checked(person)
        stated = [each.statement.value for each in events if isinstance(each, PreferenceStated)]
        # The hash alone would miss a limit that was erased and is stated again.
        has_new_limits = any(map(may_cause_conflict, stated)) or digest != checked
        options = [x.decision.answer.option for x in events if isinstance(x, ChoiceMade) and x.decision.answer]
        has_new_calendar = any(isinstance(each, _CHANGES_CALENDAR) for each in events)
        if not (has_new_limits or options or has_new_calendar):
            return
        find = partial(self.journal.find_rooms, person=person, now=self.clock.now())
        conflicts = "rooms_with_conflict" if has_new_limits else "settled_rooms"
        streams = await find("open_rooms", projects=[])
        if has_new_limits and digest:
            streams += await find("current_rooms", limit=None)
        if times := [each for event in events for each in _list_times(event)]:
            streams += await find("overlapping_rooms", starts=[x for x, _ in times], ends=[x for _, x in times])
        streams += await find(conflicts, options=options, timed=has_new_calendar)
        streams = [each for each in dict.fromkeys(streams) if has_new_limits or each != informed]
        await self.check(streams[:_ROOMS_AT_ONCE], [person])
        if rest := streams[_ROOMS_AT_ONCE:]:
            await self.check_later(person, rest)
        if has_new_limits and await self.store.get_checked(person) == checked:  # or a check has failed
            await self.store.put_checked(person, digest)

    async def check(self, streams: Sequence[str], people: Collection[str]) -> None:
        """Notify people of new conflicts in the rooms with these addresses, and withdraw those that have ended."""
        for room in await load_listed_rooms(self.journal, streams):
            notified = await self.store.list_notified(room.stream)
            for batch in batched((each for each in people if not is_pseudonym(each)), BATCH_SIZE):
                await asyncio.gather(*(self._notify(room, person, notified.get(person, ())) for person in batch))

    async def _notify(self, room: ListedRoom, person: str, told: Collection[str]) -> None:
        ask_twin, now, conflict = partial(self.twin(person).call, Twin.find_conflicts), self.clock.now(), None
        try:
            if room.is_current(now):
                with limit_llm_time(CHECK_S):
                    conflict = await room.find_conflict(person, ask_twin, self.journal, now)
        except (VoteError, RequestError) as error:
            if isinstance(error, VoteError) and error.retryable:
                raise
            log.warning("a twin cannot check for conflicts", extra={"twin": person}, exc_info=error)
            await self.store.put_checked(person, f"failed {new_transaction()}")  # The next event checks all rooms.
        if conflict and conflict.is_news(told):
            await self.store.put(person, conflict.query.proposal, conflict.keys)
        elif told and not conflict:
            await self.store.remove(person, room.stream)


def _list_times(event: Event) -> list[Span]:
    """Return when an event may make its person less free."""
    match event:
        case AppointmentImported(busy=busy):
            return [add_margin(busy.start, busy.end)]
        case TimeBooked(booking=booking):
            return [ANY_TIME] if booking.work else [add_margin(each.start, each.end) for each in booking.slots]
        case CalendarCovered() | Forgotten(restores=[_, *_]) | Retracted(restores=[_, *_]):
            return [ANY_TIME]
        case _:
            return []
