"""Reads a person's data outside their own stream, for an export."""

from typing import Any

from memory.erasure.inventory import PERSONAL_TABLES
from memory.erasure.rewrite import JournalRewrite
from memory.postgres import Connection
from parley.journal import Episode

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


async def export_shared_events(person: str, connection: Connection) -> list[Episode]:
    """Return a person's notes and messages in projects, chats with other twins and contributions to rooms."""
    journal = JournalRewrite(connection)
    messages = await journal.fetch_ids("messages_to_other_twins", person=person)
    notes = await journal.fetch_ids("notes_and_messages_by", person=person)
    rooms = await journal.fetch_ids("rooms_of", person=person, projects=[])
    contributions = await journal.fetch_ids("room_contributions", person=person, rooms=rooms)
    return await journal.load_events(
        [*messages, *await journal.fetch_ids("answers_to", ids=messages), *notes, *contributions]
    )


async def list_shared_streams(person: str, connection: Connection) -> tuple[list[str], list[str]]:
    """Return the addresses of the projects that a person's twin may have read, and of their rooms that hide words."""
    journal = JournalRewrite(connection)
    seats = await journal.fetch_ids("rooms_of", person=person, projects=[])
    projects = await journal.fetch_ids("projects_of", person=person)
    projects += await journal.fetch_ids("projects_written_to", person=person)
    projects = sorted({*projects, *await journal.fetch_ids("projects_of_rooms", rooms=seats)})
    return projects, await journal.fetch_ids("rooms_with_withdrawals", projects=projects)
