"""A closed room keeps its stored summary up to date, so that lists need not replay it."""

from unittest.mock import patch
from uuid import uuid4

import pytest

from memory.journal.events import PostgresJournal
from memory.journal.leases import PostgresLeases
from memory.postgres import Postgres
from negotiation.room_state.state import RoomHistory
from negotiation.view import RoomView
from parley.events.room import RoomEvent, RoomSummarised, Submitted
from parley.rooms.debate import Withdrawal
from parley.rooms.submissions import Left
from parley.rooms.summary import ShortSummary
from serving.erasure.redaction import Pseudonym
from serving.stores.room_index import ListedRoom, load_listed_rooms
from tests.contracts.journal_events import event_of
from tests.fakes.room_people import RoomHarness, ScriptedTwin, make_config, make_list

pytestmark = pytest.mark.core


def describe(room: ListedRoom) -> list[object]:
    standing = room.summary.model_dump(include=set(ShortSummary.model_fields))
    return [room.asked, standing, room.closing, room.result_version, room.evidence_id, room.evidence_at]


@pytest.mark.parametrize(
    "change",
    [
        Submitted(submission=Withdrawal(person="zora", by_twin=True)),
        Submitted(submission=Left(person="zora")),
    ],
    ids=["withdrawal", "seat"],
)
async def test_a_change_after_closing_is_summarised_once(
    journal: PostgresJournal, postgres: Postgres, change: RoomEvent
) -> None:
    id = uuid4().hex[:8]
    people = ["ana", "ben", "zora"]
    room = RoomHarness(make_config(people, {"lists": [make_list("film", "up", "heat")]}, room=id))
    stream = f"room/{id}"
    leases = PostgresLeases(postgres)
    room.journal = journal
    room.leases = leases
    twins = [ScriptedTwin(person, {"up": 5, "heat": 1}, says="MARKER") for person in people]
    await room.room(*twins).run()

    for key in ("first", "second"):
        await journal.append([event_of(stream, key, change)], "t")
        before = await room.events()
        replayed = ListedRoom.from_events(before)
        assert replayed.summary.status == "closed"
        assert [describe(listed) for listed in await load_listed_rooms(journal, [stream])] == [describe(replayed)]
        assert stream in await leases.list_abandoned(60)

        await room.room(*twins).run()
        await room.room(*twins).run()
        after = await room.events()
        stored = RoomSummarised(summary=replayed.summary)
        assert [record.event for record in after[len(before) :]] == [stored]
        assert stream not in await leases.list_abandoned(60)
        with patch.object(journal, "read", side_effect=AssertionError("the room was replayed")):
            assert [describe(listed) for listed in await load_listed_rooms(journal, [stream])] == [describe(replayed)]

        assert RoomView(after).list_observable() == RoomView(before).list_observable()
        assert "zora" in str(stored)
        assert "MARKER" not in str(stored)
        assert "zora" not in str(Pseudonym.for_room(RoomHistory(after), "zora", "former").apply(stored)).lower()
