"""Read many rooms at once, each from its first event and its latest result and summary."""

import logging
from collections.abc import AsyncIterator, Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime

from memory.journal.events import PostgresJournal
from memory.journal.rows import InvalidEventError
from negotiation.outcomes.conflicts import (
    UNDATED_LIFETIME,
    AskTwin,
    RoomConflict,
    build_decision_query,
    find_conflict,
    lies_ahead,
)
from negotiation.state import RoomHistory
from negotiation.summary import summarise_room
from parley.errors import RequestError
from parley.events.room import ResultReached, RoomOpened, RoomSummarised
from parley.identity import room_address
from parley.journal import Episode, select
from parley.outcomes import Question
from parley.ports import Journal
from parley.proposals import Proposal
from parley.rooms.summary import Summary

log = logging.getLogger(__name__)

MAX_RECENT_ROOMS = 50
"""The rooms per person that are followed."""

_EVENTS_PER_READ = 1000


@dataclass(frozen=True)
class ListedRoom:
    """A room's first event, its `latest` result and its summary. No reader may see them as they are."""

    opening: Episode[RoomOpened]
    latest: Episode[ResultReached] | None
    summary: Summary

    @classmethod
    def from_events(cls, episodes: Sequence[Episode]) -> "ListedRoom":
        """Summarise a room's whole stream."""
        history = RoomHistory(episodes)
        return cls(episodes[0].narrow(RoomOpened), history.last_count.result_episode, summarise_room(history))

    @property
    def asked(self) -> Proposal:
        """The question as it was first asked."""
        return self.opening.event.config.proposal

    def is_current(self, now: datetime) -> bool:
        """Return whether the room is open, or its decision lies ahead."""
        if self.summary.status == "closed":
            return lies_ahead(self.summary.closings[-1], now)
        return self.summary.status == "open"

    def is_over(self, now: datetime) -> bool:
        """Return whether it is cancelled, its decision has passed, or it closed without one over 30 days ago."""
        if self.summary.status != "closed":
            return self.summary.status == "cancelled"
        closing = self.summary.closings[-1]
        return not lies_ahead(closing, now) if closing.winner else now > closing.at + UNDATED_LIFETIME

    def list_questions(self, person: str) -> list[Question]:
        """Return the result's unanswered questions for a person."""
        asked = self.latest.event.verdict.questions if self.latest else ()
        return [each for each in asked if each.person == person and each.id in self.summary.questions]

    async def find_conflict(
        self, person: str, ask_twin: AskTwin, journal: Journal, now: datetime
    ) -> RoomConflict | None:
        """Like `find_conflict`. Events are read only for a vote by hand, or once the twin objects to a decision."""
        summary = self.summary
        if person not in summary.participants:
            return None
        if summary.status == "closed":
            query = build_decision_query(summary.closings[-1], self.asked, person, now)
            if not (query.choices and await ask_twin(query)):
                return None
        elif summary.status != "open" or person not in summary.voters:
            return None
        history = RoomHistory(await read_listed_room(journal, self.opening.stream))
        return await find_conflict(history, person, ask_twin, now)


async def load_listed_rooms(journal: PostgresJournal, streams: Sequence[str]) -> list[ListedRoom]:
    """Return the rooms at these addresses, in order, without any that is deleted or cannot be read.

    A room with input that no summary includes yet is summarised from its events.
    """
    found = await journal.read_summaries(streams)
    openings = {each.stream: each for each in select(found, RoomOpened)}
    results = {each.stream: each for each in select(found, ResultReached)}
    summaries = {each.stream: each.event.summary for each in (*results.values(), *select(found, RoomSummarised))}
    rooms = []
    for stream in streams:
        latest, summary = results.get(stream), summaries.get(stream)
        if stream in openings and latest and summary:
            rooms.append(ListedRoom(openings[stream], latest, summary))
        elif episodes := await read_listed_room(journal, stream):
            rooms.append(ListedRoom.from_events(episodes))
    return rooms


async def load_listed_room(journal: PostgresJournal, id: str) -> ListedRoom:
    """Return the room with this ID. Raises RequestError (404)."""
    for room in await load_listed_rooms(journal, [room_address(id)]):
        return room
    raise RequestError(f"There is no room {id!r}.", 404, "Open one: POST /rooms.")


async def load_recent_rooms(journal: PostgresJournal, person: str, limit: int = MAX_RECENT_ROOMS) -> list[ListedRoom]:
    """Return the rooms in which a person has a seat, newest first."""
    return await load_listed_rooms(journal, await journal.list_person_rooms(person, limit))


async def read_stream(journal: Journal, stream: str) -> list[Episode]:
    """Read all events of a journal stream, oldest first.

    Args:
        stream: The address of a journal stream, such as "twin/ana".
    """
    episodes: list[Episode] = []
    while page := await journal.read(stream, after=episodes[-1].version if episodes else 0, limit=_EVENTS_PER_READ):
        episodes += page
        if len(page) < _EVENTS_PER_READ:
            break
    return episodes


async def read_listed_room(journal: Journal, stream: str) -> list[Episode]:
    """Read one of many rooms. It has no events if it was deleted meanwhile, or if one is invalid, which is logged."""
    try:
        return await read_stream(journal, stream)
    except InvalidEventError as error:
        log.warning("%s; its room is left out", error)
        return []


async def read_rooms(journal: Journal, streams: Iterable[str]) -> AsyncIterator[list[Episode]]:
    """Yield the events of each of these rooms that can be read."""
    for stream in streams:
        episodes = await read_listed_room(journal, stream)
        if episodes:
            yield episodes
