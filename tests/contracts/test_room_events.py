"""Postgres reads a room without its superseded counts, and knows whether it is counting."""

from uuid import uuid4

import pytest

from memory.journal.events import PostgresJournal
from negotiation.commands import CastVote
from negotiation.room_state.reader import Reader
from negotiation.room_state.state import RoomHistory
from negotiation.view import RoomView
from parley.events.room import ResultReached
from parley.journal import select_events
from parley.rooms.submissions import CloseRequested, Reopened, RoomCancelled
from tests.fakes.room_people import RoomHarness, ScriptedTwin, make_config, make_list

PEOPLE = ("ana", "ben", "cleo")


@pytest.mark.parametrize("is_secret", [False, True])
async def test_a_room_reads_the_same_without_its_superseded_counts(journal: PostgresJournal, is_secret: bool) -> None:
    request = {"lists": [make_list("film", "up", "heat")], "expected": 4, "secret": is_secret}
    room = RoomHarness(make_config(PEOPLE, request, room=uuid4().hex))
    twins = [ScriptedTwin(person) for person in PEOPLE]
    votes = [CastVote("ana", film) for film in ("up", "heat", "up", "heat")]
    refusals = [CastVote(person, scores={"up": 0, "heat": 0}) for person in PEOPLE]
    await room.room(*twins).run()
    for submission in (*votes[:2], *refusals, CloseRequested(), Reopened(), *votes[2:], RoomCancelled()):
        await room.submit(submission)
        await room.room(*twins).run()

    for stored in await room.events():
        await journal.append([stored], "t")
        whole = await journal.read(stored.stream)
        brief = await journal.read_room(stored.stream)
        assert await journal.is_counting(stored.stream) != RoomHistory(whole).is_up_to_date
        for reader in (Reader("ana", insider=True), Reader("ben", insider=True)):
            assert RoomView(brief, reader).build_state() == RoomView(whole, reader).build_state()
        assert RoomHistory(brief).closings == RoomHistory(whole).closings

    full, cut = ([x for x in select_events(events, ResultReached) if not x.closed_by] for events in (whole, brief))
    assert any(question.kind == "ballot" for count in full for question in count.result.questions) != is_secret
    assert not any(count.summary or count.result.questions for count in cut)
