"""Every kind of event survives Postgres and an export, and a damaged one is reported clearly."""

import traceback
from typing import get_args

import pytest
from psycopg.types.json import Jsonb

from memory.journal.events import PROJECTED_KINDS, PostgresJournal
from memory.journal.outbox import Outbox
from memory.postgres import Postgres
from parley.errors import InvalidEventError
from parley.events.base import Erased
from parley.events.project import ProjectEvent
from parley.events.room import RoomEvent
from parley.events.twin import TwinEvent
from parley.journal import StoredEvent
from tests.contracts.journal_events import event, event_of, new_stream
from tests.contracts.sample_events import list_project_events, list_room_events, list_twin_events


async def test_every_kind_is_read_as_it_was_written(journal: PostgresJournal, postgres: Postgres) -> None:
    samples = {"twin": list_twin_events(), "project": list_project_events(), "room": await list_room_events()}
    for place, kinds in (("twin", TwinEvent | Erased), ("project", ProjectEvent), ("room", RoomEvent)):
        stream = new_stream(place)
        events = samples[place]
        assert set(map(type, events)) == set(get_args(kinds)), "add the new kind to sample_events.py"
        written = await journal.append([event_of(stream, str(n), event) for n, event in enumerate(events)], "t")
        assert [record.event for record in written] == events
        assert await journal.read(stream) == written
        assert [StoredEvent.model_validate_json(stored.model_dump_json()) for stored in written] == written
        [batch] = [pending for pending in await Outbox(postgres).fetch_pending(10_000) if pending.stream == stream]
        assert list(batch.events) == [record for record in written if record.event.kind in PROJECTED_KINDS]


async def damage_second_event(journal: PostgresJournal, postgres: Postgres, kind: str, **fields: str) -> str:
    stream = new_stream()
    await journal.append([event(stream, key) for key in "abc"], "t")
    damage = "UPDATE event SET kind = %s, payload = payload || %s WHERE stream = %s AND version = 2"
    await postgres.run(lambda connection: connection.execute(damage, [kind, Jsonb(fields), stream]))
    return stream


@pytest.mark.parametrize(("kind", "problem"), [("chunk_imported", "start: int_parsing"), ("poem", "union_tag_invalid")])
async def test_an_invalid_event_is_named_without_its_text(
    journal: PostgresJournal, postgres: Postgres, kind: str, problem: str
) -> None:
    stream = await damage_second_event(journal, postgres, kind, start="my secret")
    with pytest.raises(InvalidEventError) as raised:
        await journal.read(stream)
    assert str(raised.value) == f"Event 2 of {stream} is not a valid {kind!r} event ({problem})"
    assert "my secret" not in "".join(traceback.format_exception(raised.value))


async def test_an_invalid_event_holds_back_only_its_own_stream(journal: PostgresJournal, postgres: Postgres) -> None:
    damaged = await damage_second_event(journal, postgres, "poem")
    healthy = new_stream()
    await journal.append([event(healthy, "z")], "t")
    batches = await Outbox(postgres).fetch_pending(10_000)
    keys = {batch.stream: [event.key for event in batch.events] for batch in batches}
    assert (keys[damaged], keys[healthy]) == (["a"], ["z"])
