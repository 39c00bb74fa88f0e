"""Reads a person's data outside their own stream, for an export."""

from typing import Any

from memory.erasure.inventory import PERSONAL_TABLES
from memory.erasure.rewrite import JournalRewrite
from memory.postgres import Connection
from parley.identity import twin_address
from parley.journal import StoredEvent

type RowsByTable = dict[str, list[dict[str, Any]]]


async def export_rows(person: str, connection: Connection) -> RowsByTable:
    """Return a person's rows as JSON objects by table, without secret columns."""
    tables: RowsByTable = {}
    for table, personal in PERSONAL_TABLES.items():
        if personal.exported:
            query = f"SELECT to_jsonb(t) - %(secrets)s::text[] FROM {table} t WHERE {personal.rows}"
            cursor = await connection.execute(query, {"person": person, "secrets": list(personal.secrets)})
            tables[table] = [row for (row,) in await cursor.fetchall()]
    return tables


async def export_shared_events(person: str, connection: Connection) -> tuple[list[StoredEvent], list[StoredEvent]]:
    """Read a person's notes and messages in projects, chats with other twins and contributions to rooms.

    Returns:
        Those events, and the withdrawals in rooms and projects that may concern any part of the export.
    """
    journal = JournalRewrite(connection)
    stream = twin_address(person)
    messages = await journal.fetch_ids("messages_to_other_twins", person=person)
    answers = await journal.fetch_ids("answers_to", ids=messages)
    notes = await journal.fetch_ids("notes_and_messages_by", person=person)
    rooms = await journal.fetch_ids("rooms_of", person=person, projects=[])
    contributions = await journal.fetch_ids("room_contributions", person=person, rooms=rooms)
    withdrawals = await journal.fetch_events("withdrawals_for_export", stream=stream, answers=answers, rooms=rooms)
    return await journal.load_events([*messages, *answers, *notes, *contributions]), withdrawals
