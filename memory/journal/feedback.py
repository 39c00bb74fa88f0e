"""Reads choices, ratings, disclosures and recommendations from the journal, without activating a twin."""

from datetime import datetime

from memory.journal.rows import parse_valid_events
from memory.postgres import PostgresStore
from parley.events.twin import Disclosed, Recommended, TwinEvent
from parley.identity import twin_address
from parley.journal import StoredEvent, select

_MAX_FEEDBACK = 200


class FeedbackStore(PostgresStore):
    """Reads feedback without activating a twin. All methods raise `SyncError` if Postgres fails."""

    async def list_feedback(self, person: str) -> list[StoredEvent]:
        """List the events that `measure_faithfulness` reads, oldest first: the latest 200 of each kind."""
        rows = await self._postgres.fetch_all("feedback_events", stream=twin_address(person), most=_MAX_FEEDBACK)
        return list(parse_valid_events(rows))

    async def save_faithfulness(self, person: str, revision: int, report: str) -> None:
        """Store a JSON report on how faithfully a twin represents its person.

        It was measured from this `revision` of their feedback, and is dropped if the feedback has changed since.
        """
        await self._postgres.execute("put_faithfulness", person=person, revision=revision, report=report)

    async def list_disclosures(self, person: str, limit: int, offset: int) -> list[StoredEvent[Disclosed]]:
        """Return what a person's twin sent to rooms, the newest first. `limit` and `offset` count rooms."""
        return await self._fetch(Disclosed, "disclosures", stream=twin_address(person), limit=limit, offset=offset)

    async def get_last_input(self, person: str) -> datetime | None:
        """Return the time of a person's latest chat turn, choice or post, if any."""
        return await self._postgres.fetch_value("last_input", person=person)

    async def find_recommendation(self, id: str) -> StoredEvent[Recommended] | None:
        """Return the event that recorded a recommendation, or None if it is unknown or read words taken back."""
        found = await self._fetch(Recommended, "recommendation", key=f"recommendation:{id}")
        return found[0] if found else None

    async def _fetch[E: TwinEvent](self, kind: type[E], query: str, /, **parameters: object) -> list[StoredEvent[E]]:
        """Run a named statement that selects events, and return the valid ones of this kind."""
        return select(parse_valid_events(await self._postgres.fetch_all(query, **parameters)), kind)
