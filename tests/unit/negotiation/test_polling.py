"""Whom a poll's round asks, and when. The twins are scripted; the AutoGen team is real."""

import asyncio
from collections.abc import Sequence
from contextlib import suppress
from copy import replace
from typing import Any

import pytest

from negotiation.commands import CastVote
from negotiation.debate.commands import Agree, RequestPass
from negotiation.room import Room
from negotiation.room_state.journal import RoomJournal
from negotiation.twins.turns import PlainTeam
from parley.errors import RequestError
from parley.rooms.debate import Message, Withdrawal
from parley.rooms.question import RoomQuestion
from parley.rooms.submissions import CloseRequested, GuestsAdmitted, Joined, ProfileChanged
from parley.rooms.verdicts import DraftToJudge, ResponseToDraft
from tests.fakes.room_people import ScriptedTwin, make_config, make_list, make_time, view_openly
from tests.unit.negotiation.crashes import CrashingJournal, SimulatedCrash
from tests.unit.negotiation.outing import Outing

PLACES = {"lists": [make_list("place", "lake", "hill")]}
DAYS = {"lists": [make_list("day", make_time("Friday", 96), make_time("Saturday", 120), kind="times")]}


@pytest.mark.parametrize(
    ("terms", "model", "mode"),
    [
        (PLACES, "llm", "debate"),
        (PLACES, None, "poll"),
        (PLACES | {"mode": "debate"}, None, "poll"),
        (PLACES | {"mode": "poll"}, "llm", "poll"),
        (PLACES | {"mode": "debate", "secret": True}, "llm", "poll"),
        (PLACES | {"admits_guests": True}, "llm", "poll"),
        (PLACES | {"admits_guests": True, "mode": "debate"}, "llm", "debate"),
        ({"lists": [make_list("place")], "admits_guests": True}, "llm", "debate"),
        (DAYS, "llm", "poll"),
        ({"lists": [make_list("day", kind="times")]}, "llm", "poll"),
        (DAYS | {"mode": "debate"}, "llm", "debate"),
    ],
)
def test_a_room_is_a_debate_or_a_poll(terms: dict[str, Any], model: str | None, mode: str) -> None:
    assert make_config(["ana", "ben"], terms, model=model).mode == mode


def test_the_mode_changes_no_tie_break() -> None:
    config = make_config(["ana", "ben"], PLACES)
    assert replace(config, mode="debate").hash == config.hash


@pytest.mark.parametrize("command", [Agree("ana", "lake"), RequestPass("ana")])
async def test_a_poll_refuses_an_agreement_and_a_pass(command: Agree | RequestPass) -> None:
    room = Outing(wait_for_people=True)
    await room.run()
    with pytest.raises(RequestError, match="A poll has no") as refusal:
        await room.run(command)
    assert refusal.value.status == 409


@pytest.mark.parametrize("terms", [{"model": "scripted"}, {"secret": True}])
async def test_a_poll_has_only_verdicts_with_an_llm_or_if_it_is_secret(terms: dict[str, Any]) -> None:
    room = Outing(**terms)
    await room.run()
    assert room.ana.asked == ["judge"]


async def test_without_an_llm_the_twins_post_their_statements_in_the_team() -> None:
    room = Outing()
    room.cara.note = "No deep water."
    team = room.chat(["ana", "ben", "cara"])
    room.chat = lambda people: team
    posted: list[str] = []

    async def listen(heard: Sequence[Message]) -> Sequence[Message]:
        posted.extend(message.text for message in heard)
        return ()

    await room.run()
    await team.speak((), {"ben": listen})
    shown = [message.text for message in view_openly(await room.events()).build_state().conversation]
    assert posted == shown == [room.ana.says, room.cara.says]
    assert "deep water" not in await room.everything()


async def test_a_large_poll_has_statements_and_no_replies() -> None:
    room = Outing(twins=[ScriptedTwin(f"p{n}", {"lake": 1, "hill": 1}, says=f"View {n}.") for n in range(30)])
    await room.run()
    assert len((await room.history()).conversation.list_messages()) == 30
    assert {tuple(twin.asked) for twin in room.twins} == {("position", "judge")}


async def test_a_vote_calls_no_twin_and_other_changes_call_those_concerned() -> None:
    room = Outing(wait_for_people=True, rules={"options_closed": True})
    await room.run()
    await room.run(CastVote("ana", "lake"))
    assert [twin.asked for twin in room.twins] == [[], [], []]

    both = ["position", "judge"]
    await room.run(Message(id="m", person="ana", text="Hello."))
    assert [twin.asked for twin in room.twins] == [both, [], []]

    room.twins.append(ScriptedTwin("dev", {"lake": 4}))
    await room.run(ProfileChanged(person="ben"), Joined(person="dev", name="Dev"))
    assert [twin.asked for twin in room.twins] == [[], both, [], both]


async def test_a_twin_speaks_again_once_its_words_were_hidden_but_not_after_its_person_withdrew_them() -> None:
    room = Outing(wait_for_people=True)
    await room.run()
    withdrawn = room.cara.says
    position = (await room.history()).conversation.openings["cara"].position
    await room.run(Withdrawal(person="cara", message=position.id))
    assert withdrawn not in await room.everything()

    room.ana.says = "I like water."
    await room.run(GuestsAdmitted())
    shown = await room.everything()
    assert room.ana.says in shown
    assert "I want to swim." not in shown
    assert withdrawn not in shown


async def test_a_statement_outlasts_the_failure_to_write_the_next() -> None:
    room = Outing(wait_for_people=True)
    await room.run()
    room.cara.fails_in = frozenset({"position"})
    await room.run(ProfileChanged(person="cara"))
    assert room.cara.says in await room.everything()


def build_deadlock(**terms: Any) -> Outing:
    room = Outing(**terms)
    room.ben.proposes = {"place": ["park"]}
    room.ana.likes = {"lake": 2, "hill": 1, "park": 3}
    room.ben.likes = {"lake": 2, "hill": 0, "park": 5}
    room.cara.likes = {"lake": 1, "hill": 2, "park": 4}
    return room


@pytest.mark.parametrize(("is_closed", "winner"), [(False, "park"), (True, "lake")])
async def test_a_twins_like_ends_a_deadlock(is_closed: bool, winner: str) -> None:
    assert (await build_deadlock(rules={"options_closed": is_closed}).run()).winner.label == winner


async def test_twins_are_asked_for_ideas_once_when_marks_bring_a_deadlock() -> None:
    room = Outing(wait_for_people=True, model="scripted", expected=4)
    await room.run()
    await room.run(*(CastVote(person, scores={"lake": 0, "hill": 0}) for person in ("ana", "ben")))
    assert room.cara.asked == ["position"]
    await room.run(CastVote("cara", "hill"))
    assert room.cara.asked == []


async def test_an_idea_stays_in_its_twins_next_position() -> None:
    room = build_deadlock(wait_for_people=True)
    await room.run()
    await room.run(ProfileChanged(person="ben"))
    assert "I propose park." in [message.text for message in view_openly(await room.events()).list_messages()]


async def test_a_twin_that_cannot_keep_up_with_its_limits_makes_the_result_provisional() -> None:
    room = Outing()
    room.cara.fails_in = frozenset({"limits_version"})
    assert (await room.run()).provisional


async def test_no_option_is_added_while_a_room_that_waits_for_people_closes() -> None:
    assert (await build_deadlock(wait_for_people=True).run(CloseRequested())).winner.label == "lake"


async def test_closing_asks_again_only_the_twin_whose_limits_have_changed() -> None:
    room = Outing(wait_for_people=True)
    await room.run()
    room.cara.rules_out = frozenset({"lake"})
    assert (await room.run(CloseRequested())).winner.label == "hill"
    assert [twin.asked for twin in room.twins] == [[], [], ["judge"]]


async def test_a_limit_that_comes_during_the_closing_round_counts() -> None:
    class Late(ScriptedTwin):
        async def judge(self, question: RoomQuestion, draft: DraftToJudge) -> ResponseToDraft:
            response = await super().judge(question, draft)
            self.rules_out = frozenset({"lake"})
            return response

    room = Outing(model="scripted")
    room.twins[2] = Late("cara", {"lake": 5})
    assert (await room.run()).winner.label == "hill"


async def test_a_twin_that_cannot_be_reached_at_closing_makes_the_result_provisional() -> None:
    room = Outing(wait_for_people=True)
    assert not (await room.run()).provisional
    room.cara.fails_in = frozenset({"limits_version", "judge"})
    assert (await room.run(CloseRequested())).provisional


async def test_an_answer_shows_in_the_turnout_before_it_is_counted() -> None:
    room = Outing(expected=3)
    await room.run()
    await room.submit(CastVote("ana", "lake"))
    assert view_openly(await room.events()).build_state().progress.turnout.describe() == "1 of 3 has answered"


@pytest.mark.parametrize("after", [False, True], ids=["before writing", "after writing"])
async def test_a_room_that_dies_at_every_write_reaches_the_same_end(after: bool) -> None:
    steady = build_deadlock()
    crashing = build_deadlock()
    expected = await steady.run()
    twins = {twin.person: twin for twin in crashing.twins}
    for _ in await steady.steps():
        store = CrashingJournal(crashing, lives=0 if after else 1, after=after)
        journal = RoomJournal("r1", store, crashing.leases, crashing.clock, "test")
        with suppress(SimulatedCrash):
            await Room(crashing.config, twins, journal, PlainTeam).run()
    assert (await crashing.history()).current.result == expected
    assert view_openly(await crashing.events()).list_messages() == view_openly(await steady.events()).list_messages()


async def test_a_cancelled_room_stops_its_team() -> None:
    room = Outing()
    before = asyncio.all_tasks()
    room.ben.hangs_in = frozenset({"position"})
    running = asyncio.create_task(room.run())
    while "position" not in room.ben.asked and not running.done():
        await asyncio.sleep(0)
    running.cancel()
    with pytest.raises(asyncio.CancelledError):
        await running
    await asyncio.sleep(0)
    assert asyncio.all_tasks() == before
