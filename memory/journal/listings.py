"""Queries across streams: chat sessions, uploads, recommendations, people's own decisions and agents' receipts."""

from datetime import datetime
from typing import NamedTuple

from memory.journal.rows import parse_valid_events
from memory.postgres import Postgres, PostgresStore
from parley.errors import RequestError
from parley.events.twin import ChoiceMade, Disclosed, Recommended, TwinEvent
from parley.identity import twin_address
from parley.journal import StoredEvent, select
from parley.records import Value

_MAX_ROOMS = _MAX_FEEDBACK = 200


class ChatSessionPreview(Value):
    """A person's chat session with their own twin.

    Attributes:
        session_id: The session's ID.
        opening: The start of their first message.
        at: The time of their last message.
    """

    session_id: str
    opening: str
    at: datetime


class Listings:
    """Reads one page of a list. All methods raise `SyncError` if Postgres fails."""

    def __init__(self, postgres: Postgres, limit: int, offset: int) -> None:
        self._postgres = postgres
        self._window = {"limit": limit, "offset": offset}

    async def list_sessions(self, person: str) -> list[ChatSessionPreview]:
        """List a person's chat sessions, most recently used first."""
        return await self._postgres.fetch_records(ChatSessionPreview, "list_sessions", person=person, **self._window)

    async def list_uploads(self, person: str) -> list[str]:
        """List the IDs of a person's uploads, newest first."""
        return [id for (id,) in await self._postgres.fetch_all("list_uploads", person=person, **self._window)]


async def list_invitees(postgres: Postgres, project: str) -> list[str]:
    """List the IDs of the people with an open invitation to a project, sorted."""
    return [person for (person,) in await postgres.fetch_all("list_invited", project=project)]


class FeedbackStore(PostgresStore):
    """Reads feedback without activating a twin. All methods raise `SyncError` if Postgres fails."""

    async def list_feedback(self, person: str) -> list[StoredEvent]:
        """List a person's latest 200 choices and 200 ratings of answers, oldest first."""
        rows = await self._postgres.fetch_all("feedback_events", stream=twin_address(person), most=_MAX_FEEDBACK)
        return list(parse_valid_events(rows))

    async def save_faithfulness(self, person: str, revision: int, report: str) -> None:
        """Store the JSON that was measured from this revision of a person's feedback, unless that has changed."""
        await self._postgres.execute("put_faithfulness", person=person, revision=revision, report=report)

    async def list_disclosures(self, person: str, limit: int, offset: int) -> list[StoredEvent[Disclosed]]:
        """Return what a person's twin sent to rooms, the newest first. `limit` and `offset` count rooms."""
        return await self._fetch(Disclosed, "disclosures", stream=twin_address(person), limit=limit, offset=offset)

    async def list_answers(self, person: str, room: str) -> list[StoredEvent[ChoiceMade]]:
        """Return a person's answers about their limits in the room with this ID."""
        return await self._fetch(ChoiceMade, "answers_in_room", stream=twin_address(person), room=room)

    async def get_last_input(self, person: str) -> datetime | None:
        """Return the time of a person's latest chat turn, choice or post, if any."""
        return await self._postgres.fetch_value("last_input", person=person)

    async def find_recommendation(self, id: str) -> StoredEvent[Recommended] | None:
        """Return the event that recorded a recommendation, or None if the ID is unknown."""
        return next(iter(await self._fetch(Recommended, "recommendation", key=f"recommendation:{id}")), None)

    async def list_twin_scores(self, person: str) -> list[dict[str, dict[str, float]]]:
        """Return the twins' first scores, by person and option, for each of a person's latest rooms."""
        rooms: dict[str, dict[str, dict[str, float]]] = {}
        for room, voter, scores in await self._postgres.fetch_all("twin_scores", person=person, most=_MAX_ROOMS):
            rooms.setdefault(room, {})[voter] = scores or {}
        return list(rooms.values())

    async def _fetch[E: TwinEvent](self, kind: type[E], query: str, /, **parameters: object) -> list[StoredEvent[E]]:
        return select(parse_valid_events(await self._postgres.fetch_all(query, **parameters)), kind)


class MessageReceipt(NamedTuple):
    """Whether a message has been acted on, and its room's ID, if any."""

    done: bool
    task: str


class RoomTask(NamedTuple):
    """A room's ID, its A2A conversation or else its project, and the `stage` of the table `room` with its start."""

    id: str
    context: str
    stage: str
    since: datetime


class ReceiptStore(PostgresStore):
    """Stores message receipts, and lists rooms as tasks. All methods raise `SyncError` if Postgres fails."""

    async def claim(self, key: str, digest: str) -> MessageReceipt:
        """Return a message's receipt, creating it if needed. Raises RequestError (409) if its content differs.

        Args:
            key: Identifies the message and its sender.
            digest: A hash of the message's content.
        """
        [(stored, done, task)] = await self._postgres.fetch_all("claim_message", key=key, digest=digest)
        if stored != digest:
            raise RequestError("This message ID was used for other content.", 409, "Give a new message its own ID.")
        return MessageReceipt(done, task)

    async def complete(self, key: str, task: str, context: str) -> None:
        """Record that an A2A message has been acted on.

        Args:
            key: The key that was passed to `claim`.
            task: The ID of the room that the message opened or concerns. May be empty.
            context: The ID of the A2A conversation in which it opened the room. May be empty.
        """
        await self._postgres.execute("complete_message", key=key, task=task, context=context)

    async def find_task(self, room: str) -> RoomTask | None:
        """Return the room with this ID as a task, if it exists."""
        row = await self._postgres.fetch_one("task_of_room", room=room)
        return RoomTask(*row) if row else None

    async def list_tasks(self, projects: list[str], **filters: object) -> tuple[list[RoomTask], int]:
        """Return a page of these projects' tasks, and their total. `filters` are for the statement `tasks`."""
        page = [RoomTask(*row) for row in await self._postgres.fetch_all("tasks", projects=projects, **filters)]
        return page, await self._postgres.fetch_value("count_tasks", projects=projects, **filters)
