"""Measure chat turns per second, appended directly to the journal and sent over HTTP."""

import asyncio
import itertools
import time
from collections.abc import Iterable, Sequence
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime

from ingestion.events.normalise import ChatTurnInput, build_chat_drafts
from memory import embedded_postgres
from memory.journal.events import PostgresJournal
from memory.postgres import Postgres
from parley.clock import FixedClock
from parley.extraction import Author
from parley.identity import new_transaction
from parley.records import Draft
from scenarios.benchmarks.server import BenchServer
from scenarios.benchmarks.table import Figures

PEOPLE = 8
APPENDED, ASKED = 100, 5  # messages of each person
NOW = datetime(2026, 6, 1, 9, tzinfo=UTC)
_LINES = (
    "Did you see the harbour this morning?",
    "I love sourdough bread, as you know.",
    "The train was late again, so we walked.",
    "Let's meet at nine, and bring the lantern.",
    "I can't stand karaoke.",
    "What was the name of that bakery?",
)


def measure(server: BenchServer) -> Figures:
    """Return both rates in turns per second. The server's twins project the turns concurrently."""
    people = [server.create_person(f"talker{number}") for number in range(PEOPLE)]
    return {**asyncio.run(_measure_appends(server, people)), **_measure_http(server, people)}


async def _measure_appends(server: BenchServer, people: list[str]) -> Figures:
    """Append for eight people concurrently, with one commit per turn. Extraction is not timed."""
    postgres = await Postgres(embedded_postgres.start_or_join(server.state / "postgres"), connections=PEOPLE).open()
    journal = PostgresJournal(postgres, FixedClock(NOW))
    turns = {person: [_build_turn(person, "journal", number) for number in range(APPENDED)] for person in people}
    drafts = [[build_chat_drafts(turn) for turn in batch] for batch in turns.values()]
    try:
        started = time.monotonic()
        await asyncio.gather(*(_append(journal, batch) for batch in drafts))
        seconds = time.monotonic() - started
    finally:
        await postgres.close()
    return {"appended_a_second": PEOPLE * APPENDED / seconds}


async def _append(journal: PostgresJournal, batch: Iterable[Sequence[Draft]]) -> None:
    for drafts in batch:
        await journal.append(drafts, new_transaction())


def _build_turn(person: str, session: str, number: int) -> ChatTurnInput:
    return ChatTurnInput(
        person=Author(uid=person, name=person.title()),
        session_id=session,
        message_id=f"m{number}",
        role="person",
        sender=person,
        turn=number + 1,
        content=f"{_LINES[number % len(_LINES)]} ({number})",
        said_at=NOW,
    )


def _measure_http(server: BenchServer, people: list[str]) -> Figures:
    """Chat with all twins concurrently. A message and its answer count as two turns."""
    for person in people:
        _ask(server, person, "warm-up", 0)
    started = time.monotonic()
    with ThreadPoolExecutor(PEOPLE) as pool:
        futures = [pool.submit(_ask, server, *each) for each in itertools.product(people, ["http"], range(ASKED))]
        for each in futures:
            each.result()
    seconds = time.monotonic() - started
    return {"over_http_a_second_with_answers": 2 * len(futures) / seconds}


def _ask(server: BenchServer, person: str, session: str, number: int) -> None:
    server.api.chat(person, session_id=session, message_id=f"m{number}", message=_LINES[number % len(_LINES)])
