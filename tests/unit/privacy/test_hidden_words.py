"""What a conversation hides is gone from every read of the room, and what is confidential is in none."""

import pytest
from pydantic_core import to_json

from negotiation.room_state.reader import Reader
from negotiation.view import RoomView
from parley.rooms.debate import Withdrawal
from parley.rooms.submissions import GuestsAdmitted, ProfileChanged, RoomCancelled
from tests.fakes.room_people import make_list, view_openly
from tests.unit.negotiation.outing import Outing

BEN = Reader("ben", insider=True)
GUEST = Reader("zoe", insider=True, is_guest=True)
FORGETTING = Withdrawal(person="ana", sources=("ana-view",))


async def find_words(room: Outing, words: str, reader: Reader = BEN) -> str:
    """Return those of the words that are in the stream, on the ballot, or in the room's state as of any time."""
    view = RoomView(await room.events(), reader)
    states = [view.rewind_to(event.version).build_state() for event in view._events]
    ballot = [view.own.fill_ballot(), view.own.build_ballot_question().lists, view.own.list_verdicts()]
    text = to_json([view.build_state(), states, ballot, list(map(view.publish_event, view._events))]).decode().lower()
    return " ".join(word for word in words.split() if word in text)


@pytest.mark.parametrize("cancelled", [False, True])
async def test_a_withdrawal_hides_a_leading_idea_before_and_after_the_recount(cancelled: bool) -> None:
    room = Outing(lists=[make_list("place")], wait_for_people=True)
    room.ana.proposes = {"place": ["lido"]}
    room.ana.likes = room.ben.likes = {"lido": 5}
    words = "swim lido agree"
    assert (await room.run()).winner.label == "lido"
    assert await find_words(room, words) == words

    await room.submit(FORGETTING)
    assert await find_words(room, words) == "agree"
    state = view_openly(await room.events(), "ben").build_state()
    assert state.record.headline == "What led has been withdrawn, so the votes are counted again."
    assert [message.describe() for message in state.conversation] == [
        "Ana's twin: (withdrawn)",
        f"Cara's twin: {room.cara.says}",
    ]

    room.ana.says = ""
    room.ana.proposes = {}
    await room.run(*([RoomCancelled()] if cancelled else []))
    assert await find_words(room, words) == "agree"


async def test_a_twins_idea_disappears_unless_the_room_chose_it() -> None:
    room = Outing(lists=[make_list("place")])
    room.ana.proposes = {"place": ["lake", "sauna"]}
    room.cara.rules_out = frozenset({"sauna"})
    await room.run()
    assert await find_words(room, "sauna") == "sauna"
    await room.run(FORGETTING)
    assert not await find_words(room, "sauna")
    assert view_openly(await room.events()).build_state().winner == "lake"


async def test_a_new_position_leaves_no_earlier_version() -> None:
    room = Outing(wait_for_people=True)
    await room.run()
    room.ana.says = "I would rather paddle."
    await room.run(ProfileChanged(person="ana"))
    assert await find_words(room, "swim paddle") == "paddle"


async def test_a_note_reaches_nobody_else() -> None:
    room = Outing()
    room.ana.note = "No ferries."
    await room.run()
    assert (await room.history()).conversation.get_note("ana")[0].text == "No ferries."
    assert not await find_words(room, "ferries")


async def test_guests_read_only_prose_that_was_written_for_them_and_other_members_none() -> None:
    room = Outing(wait_for_people=True)
    words = "swim"
    await room.run()
    assert await find_words(room, words) == words
    assert not await find_words(room, words, GUEST)
    assert not await find_words(room, words, Reader("eve"))
    room.ana.says = "I paddle."
    await room.run(GuestsAdmitted())
    assert await find_words(room, f"{words} paddle", GUEST) == "paddle"


async def test_nobody_can_tell_whose_veto_is_new() -> None:
    seen = []
    for person in ("ana", "cara"):
        room = Outing(wait_for_people=True)
        await room.run()
        getattr(room, person).rules_out = frozenset({"hill"})
        await room.run(ProfileChanged(person=person))
        view = view_openly(await room.events(), "ben")
        seen.append((view.build_state(), [view.publish_event(stored) for _, stored in view.list_observable()]))
    assert seen[0] == seen[1]
    assert seen[0][0].result.ruled_out == ("hill",)


async def test_the_stream_shows_the_messages_but_no_verdict() -> None:
    room = Outing()
    await room.run()
    names = [name for name, _ in view_openly(await room.events()).list_observable()]
    assert names == ["opened", "message", "message", "result"]
