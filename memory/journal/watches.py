"""How far each member's twin has read the news of their project. `news_for` in the schema says what is news."""

from datetime import datetime

from memory.journal.rows import parse_valid_events
from memory.postgres import PostgresStore
from parley.events.twin import Recommended
from parley.journal import StoredEvent, select_events
from parley.records import Value
from parley.rooms.recommendations import RecommendationRecord


class Watch(Value):
    """A twin's watch over a project's plan. It has read the news up to the event with the ordinal `read_until`."""

    person: str
    project: str
    read_until: int


class NewsEvent(Value):
    """An event that a watch has not read, with the length of its text. Unless it `wakes` the twin, it is context."""

    ordinal: int
    id: str
    kind: str
    chars: int
    wakes: bool


class WatchStore(PostgresStore):
    """Keeps each watch with its membership. All methods raise `SyncError` if Postgres fails."""

    async def find(self, person: str, project: str) -> Watch | None:
        """Return a member's watch. None if they have switched it off, or are no member."""
        return await self._postgres.fetch_record(Watch, "watch", person=person, project=project)

    async def switch(self, person: str, project: str, *, is_on: bool) -> None:
        """Switch a member's watch on or off."""
        await self._postgres.execute("switch_watch", person=person, project=project, is_on=is_on)

    async def list_due(self, now: datetime) -> list[Watch]:
        """Return the watches that have news, and have not run on this day in UTC."""
        return await self._postgres.fetch_records(Watch, "due_watches", now=now)

    async def list_news(self, watch: Watch, now: datetime) -> list[NewsEvent]:
        """Return what a watch has not read, oldest first. Of a shared file, that is ten passages."""
        return await self._postgres.fetch_records(NewsEvent, "watched_news", **dict(watch), now=now)

    async def list_chat(self, watch: Watch, now: datetime) -> list[StoredEvent]:
        """Return the latest turns between a watch's person and their twin, in any session, oldest first."""
        return list(parse_valid_events(await self._postgres.fetch_all("watched_chat", person=watch.person, now=now)))

    async def finish(self, watch: Watch, now: datetime, notice: str | None) -> None:
        """Store how far a watch has read and, in the same transaction, notify its person of a recommendation's ID."""
        await self._postgres.execute("finish_watch", **dict(watch), now=now, notice=notice)

    async def list_notices(self, watch: Watch) -> tuple[RecommendationRecord, ...]:
        """Return the latest twenty recommendations of a watch that still stand, oldest first."""
        rows = await self._postgres.fetch_all("watch_notices", person=watch.person, project=watch.project)
        return tuple(event.recommendation for event in select_events(parse_valid_events(rows[::-1]), Recommended))

    async def list_unanswered(self, person: str, project: str) -> list[str]:
        """Return the IDs of the latest five recommendations of a watch that await the person's choice."""
        return [id for (id,) in await self._postgres.fetch_all("unanswered_notices", person=person, project=project)]
