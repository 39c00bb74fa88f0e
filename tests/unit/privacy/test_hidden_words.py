"""What a debate hides is gone from every read of the room, and what is confidential is in none."""

import pytest
from pydantic_core import to_json

from negotiation.ballots import build_ballot_paper
from negotiation.reader import Reader
from negotiation.view import RoomView
from parley.rooms.debate import Message, Withdrawal
from parley.rooms.submissions import GuestsAdmitted, NoteCorrected, ProfileChanged, RoomCancelled
from tests.fakes.room_people import issue, make_candidates, view_openly
from tests.unit.negotiation.outing import PROPOSAL, Outing

BEN = Reader("ben", insider=True)
GUEST = Reader("zoe", insider=True, is_guest=True)
FORGETTING = Withdrawal(person="ana", sources=("ana-view",))


async def find_words(room: Outing, words: str, reader: Reader = BEN) -> str:
    """Return those of the words that are in the stream, on the ballot, or in the room's state as of any time."""
    view = RoomView(await room.events(), reader)
    states = [view.rewind_to(event.version).build_state() for event in view._events]
    ballot = vars(build_ballot_paper(view._history))
    text = to_json([view.build_state(), states, ballot, list(map(view.publish_event, view._events))]).decode().lower()
    return " ".join(word for word in words.split() if word in text)


@pytest.mark.parametrize("cancelled", [False, True])
async def test_a_withdrawal_hides_a_leading_proposal_before_and_after_the_recount(cancelled: bool) -> None:
    room = Outing(PROPOSAL, wait_for_people=True)
    words = "swim drive lido shade agree"
    assert (await room.run()).winner.label == "Lido"
    assert await find_words(room, words) == words
    await room.submit(FORGETTING)
    assert await find_words(room, words) == "agree"
    state = view_openly(await room.events(), "ben").build_state()
    assert state.record.headline == "What led has been withdrawn, so the room counts again."
    assert [message.describe() for message in state.conversation] == [
        "Ana's twin: (withdrawn)",
        f"Cara's twin: {room.cara.says}",
    ]
    room.ana.says = ""
    room.ben.replies = ""
    room.answers = [{"decision": ["The lake."]}]
    await room.run(*([RoomCancelled()] if cancelled else []))
    assert await find_words(room, words) == "agree"


async def test_an_adopted_decision_keeps_its_wording_and_loses_its_reasons() -> None:
    room = Outing(PROPOSAL)
    await room.run()
    await room.run(FORGETTING)
    record = view_openly(await room.events()).build_record()
    assert (record.written_by, record.sections[0].lines) == ("code", ("We go to the lido.",))
    assert not await find_words(room, "swim drive shade")


async def test_a_twins_idea_disappears_unless_the_room_chose_it() -> None:
    room = Outing(issues=[issue("place")])
    room.ana.proposes = {"place": make_candidates("lake", "sauna")}
    room.cara.rules_out = frozenset({"sauna"})
    await room.run()
    assert await find_words(room, "sauna") == "sauna"
    await room.run(FORGETTING)
    assert not await find_words(room, "sauna")
    assert view_openly(await room.events()).build_state().winner == "lake"


async def test_a_corrected_position_leaves_no_earlier_version() -> None:
    room = Outing(wait_for_people=True)
    await room.run()
    await room.run(Message(kind="position", id="own", person="ana", text="I would rather paddle."))
    assert await find_words(room, "swim paddle") == "paddle"


async def test_a_note_is_only_for_its_person() -> None:
    room = Outing(PROPOSAL)
    room.ana.note = "No ferries."
    await room.run()
    own = view_openly(await room.events(), "ana").build_state().you.debate
    assert (own.position.text, own.note) == (room.ana.says, "No ferries.")
    assert not await find_words(room, "ferries")


async def test_guests_read_only_prose_that_was_written_for_them_and_other_members_none() -> None:
    room = Outing(PROPOSAL, wait_for_people=True)
    words = "swim drive shade"
    await room.run()
    assert await find_words(room, words) == words
    assert not await find_words(room, words, GUEST)
    assert not await find_words(room, words, Reader("eve"))
    room.ana.says = "I paddle."
    room.ben.replies = ""
    room.answers = [PROPOSAL | {"reasons": []}]
    await room.run(GuestsAdmitted())
    assert await find_words(room, f"{words} paddle", GUEST) == "paddle"


@pytest.mark.parametrize("change", [ProfileChanged(person="ana"), NoteCorrected(id="n", person="ana", text="No cars.")])
async def test_nobody_can_tell_whose_veto_is_new(change: ProfileChanged | NoteCorrected) -> None:
    seen = []
    for person in ("ana", "cara"):
        room = Outing(wait_for_people=True)
        await room.run()
        getattr(room, person).rules_out = frozenset({"hill"})
        await room.run(change.replace(person=person))
        view = view_openly(await room.events(), "ben")
        seen.append((view.build_state(), [view.publish_event(stored) for _, stored in view.list_observable()]))
    assert seen[0] == seen[1]
    assert seen[0][0].result.ruled_out == ("hill",)


@pytest.mark.parametrize("struck", ["", "shade"])
async def test_the_stream_shows_the_debate_but_no_ballot_or_revision(struck: str) -> None:
    room = Outing(PROPOSAL | {"headline": "Into the shade."})
    room.cara.strikes = struck
    await room.run()
    names = [name for name, _ in view_openly(await room.events()).list_observable()]
    assert names == ["opened", "pass", "message", "message", "message", "text", "result"]
