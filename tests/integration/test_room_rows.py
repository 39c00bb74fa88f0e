"""A room's row follows its events, in the transaction that writes them."""

from copy import replace
from typing import Any
from unittest.mock import AsyncMock
from uuid import uuid4

import pytest

from memory.erasure.rewrite import JournalRewrite
from memory.journal.events import PostgresJournal
from memory.journal.leases import PostgresLeases
from memory.postgres import Connection, Postgres
from parley.events.room import ResultReached, RoomEvent, RoomOpened, Submitted
from parley.journal import StoredEvent, select
from parley.rooms.results import Result
from parley.rooms.submissions import Joined, Left, ListsReviewed, Reopened, RoomCancelled
from serving.stores.room_index import load_listed_rooms
from tests.contracts.journal_events import event_of
from tests.fakes.room_people import RoomHarness, ScriptedTwin, make_config, make_list

pytestmark = pytest.mark.core

FILMS = {"lists": [make_list("film", "up", "heat")]}
_ROW = """
SELECT status, stage,
       ARRAY(SELECT person FROM room_participant p WHERE p.stream = r.stream AND is_open AND is_current ORDER BY 1)
FROM room r WHERE stream = %s"""


async def read_row(postgres: Postgres, stream: str) -> tuple[Any, ...] | None:
    """Return a room's status, its stage, and who finds it among their open rooms."""

    async def work(connection: Connection) -> tuple[Any, ...] | None:
        return await (await connection.execute(_ROW, [stream])).fetchone()

    return await postgres.run(work)


async def test_a_row_follows_the_life_of_its_room(journal: PostgresJournal, postgres: Postgres) -> None:
    config = replace(make_config(["ana", "ben"], FILMS, room=uuid4().hex[:8]), confirm=True)
    stream = f"room/{config.question.room}"
    steps = [
        (RoomOpened(config=config), ("draft", "draft", [])),
        (Submitted(submission=ListsReviewed()), ("open", "open", ["ana", "ben"])),
        (Submitted(submission=Joined(person="cy", name="Cy")), ("open", "open", ["ana", "ben", "cy"])),
        (Submitted(submission=Left(person="ben")), ("open", "open", ["ana", "cy"])),
        (ResultReached(result=Result(outcome="failed")), ("open", "open", ["ana", "cy"])),
        (ResultReached(result=Result(outcome="failed"), closed_by="deadline"), ("closed", "failed", [])),
        (Submitted(submission=Reopened()), ("open", "failed", ["ana", "cy"])),
        (Submitted(submission=RoomCancelled()), ("cancelled", "failed", [])),
    ]
    appended = []
    for number, (event, row) in enumerate(steps):
        appended.append(event_of(stream, str(number), event))
        await journal.append(appended, "t")  # The earlier ones are retried, which must change nothing.
        assert await read_row(postgres, stream) == row


async def test_a_row_is_rolled_back_with_its_event(journal: PostgresJournal, postgres: Postgres) -> None:
    config = make_config(["ana"], FILMS, room=uuid4().hex[:8])
    opening = event_of(f"room/{config.question.room}", "opened", RoomOpened(config=config))
    with pytest.raises(OSError, match="crash"):
        await journal.append_with([opening], AsyncMock(side_effect=OSError("crash")), "t")
    assert await read_row(postgres, opening.stream) is None


async def test_an_erasure_reaches_the_row_only_from_the_events_that_it_shows(
    journal: PostgresJournal, postgres: Postgres
) -> None:
    config = make_config(["ana"], FILMS, room=uuid4().hex[:8])
    room = RoomHarness(config)
    room.journal = journal
    room.leases = PostgresLeases(postgres)
    await room.room(ScriptedTwin("ana", {"up": 5, "heat": 1})).run()
    events = await room.events()
    opening, closing = events[0], select(events, ResultReached)[-1]

    async def rewrite(stored: StoredEvent, event: RoomEvent) -> tuple[str, str]:
        await postgres.run(lambda connection: JournalRewrite(connection).replace(stored, event))
        [listed] = await load_listed_rooms(journal, [stored.stream])
        return listed.title, listed.summary.decision

    def redact(decision: str, **changes: object) -> ResultReached:
        return replace(closing.event, summary=replace(closing.event.summary, decision=decision, **changes))

    await rewrite(opening, RoomOpened(config=replace(config, title="No title")))
    assert await rewrite(closing, redact("Erased")) == ("No title", "Erased")

    later = redact("Later", version=closing.version)
    await journal.append([event_of(closing.stream, "later", later)], "t")
    assert await rewrite(closing, redact("Erased again")) == ("No title", "Later")
