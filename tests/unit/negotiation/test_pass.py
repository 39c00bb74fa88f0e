"""The steps of a pass, and when one runs. The twins and the mediator's LLM are scripted; the AutoGen team is real."""

import asyncio
from collections.abc import Sequence
from contextlib import suppress
from typing import Any

import pytest
from negotiation.mediator_llm import build_mediator

from negotiation.journal import RoomJournal
from negotiation.room import Room, hold_group_chat
from negotiation.turns import PlainTeam
from parley.errors import LlmRefusal, RequestError
from parley.rooms.debate import Message, Withdrawal
from parley.rooms.submissions import (
    CloseRequested,
    GuestsAdmitted,
    Joined,
    NoteCorrected,
    PassRequested,
    ProfileChanged,
)
from tests.fakes.room_people import ScriptedTwin, issue, view_openly
from tests.unit.negotiation.crashes import CrashingJournal, SimulatedCrash
from tests.unit.negotiation.outing import EXPLANATION, PROPOSAL, Outing


@pytest.mark.parametrize("chat", [hold_group_chat, PlainTeam])
async def test_a_proposal_that_serves_all_beats_the_leader(chat: Any) -> None:
    room = Outing(PROPOSAL)
    room.chat = chat
    room.cara.note = "No deep water."
    result = await room.run()
    assert (result.winner.label, result.winner.wording, result.is_firm) == ("Lido", "We go to the lido.", True)
    assert sorted(room.ben.asked) == ["ballot", "check", "position", "reply"]
    assert room.ben.received == [(room.ana.says, room.cara.says)]
    [read] = room.read
    assert [message["from"] for message in read["debate"].values()] == ["Ana's twin", "Cara's twin", "Ben's twin"]
    assert (read["leads"], read["in_confidence"]) == (["place: lake"], {"Cara": ["No deep water."]})
    assert "It has shade." in await room.record()
    assert "deep water" not in await room.everything()


@pytest.mark.parametrize("is_closed", [False, True])
async def test_the_count_decides_if_nobody_is_against_or_the_options_are_closed(is_closed: bool) -> None:
    room = Outing(EXPLANATION | {"proposal": [{"label": "Lido"}]}, rules={"options_closed": is_closed})
    room.cara.likes = {"lake": 1 if is_closed else 4, "hill": 3}
    assert (await room.run()).winner.label == "lake"
    assert len(room.read) == 1
    assert "Most want to swim." in await room.record()


async def test_a_failed_proposal_is_revised_once_and_then_the_count_is_explained() -> None:
    room = Outing(PROPOSAL, PROPOSAL, EXPLANATION)
    room.ana.rates_proposal = room.ben.rates_proposal = 2
    assert (await room.run()).winner.label == "lake"
    assert ["failed" in briefing for briefing in room.read] == [False, True, False]
    assert "Most want to swim." in await room.record()


async def test_a_proposed_set_can_leave_out_what_one_member_refuses() -> None:
    fields = issue("fields", "name", "age", "town", "income").replace(kind="subset")
    room = Outing(PROPOSAL | {"proposal": [{"label": x} for x in ("name", "age", "town")]}, issues=[fields])
    for twin, income in zip(room.twins, (3.5, 3.5, 0), strict=True):
        twin.likes = {"name": 4.5, "age": 4.5, "town": 4.5, "income": income}
    assert (await room.run()).winner.label == "name, age, town"


async def test_an_offer_in_a_reply_reaches_the_twin_whose_veto_it_answers() -> None:
    class Carless(ScriptedTwin):
        async def cast_ballot(self, proposal: Any, lines: Sequence[str] = ()) -> Any:
            self.rules_out = frozenset() if "I can drive." in str(proposal.messages) else frozenset({"lake"})
            return await super().cast_ballot(proposal, lines)

    room = Outing(EXPLANATION)
    room.twins[2] = Carless("cara", {"lake": 5}, says="I need a lift to the lake.")
    assert (await room.run()).winner.label == "lake"
    assert [twin.asked.count("ballot") for twin in room.twins] == [1, 1, 2]


async def test_a_condition_does_not_lift_the_veto_of_what_it_picks() -> None:
    room = Outing({"proposal": [{"label": "Lake"}], "decision": ["The lake, carefully."]}, EXPLANATION)
    room.cara.rules_out = frozenset({"lake"})
    assert (await room.run()).winner.label == "hill"
    assert "carefully" not in await room.everything()


@pytest.mark.parametrize("by", ["twin", "code"])
async def test_a_struck_line_is_removed_without_a_revision(by: str) -> None:
    room = Outing(PROPOSAL | {"dissent": ["Cara wants no deep water."]})
    room.cara.strikes, room.cara.note = ("deep", "") if by == "twin" else ("", "No deep water.")
    assert (await room.run()).winner.label == "Lido"
    assert len(room.read) == 1
    assert "It has shade." in await room.record()
    assert "deep water" not in await room.everything()


@pytest.mark.parametrize("struck", ["the lido", "Lido"], ids=["wording", "label"])
async def test_a_struck_decision_fails_the_proposal(struck: str) -> None:
    room = Outing(PROPOSAL, PROPOSAL, EXPLANATION)
    room.cara.strikes = struck
    assert (await room.run()).winner.label == "lake"
    assert "lido" not in (await room.everything()).lower()


@pytest.mark.parametrize("failing", ["mediator", "check"])
async def test_code_writes_the_record_if_the_mediator_or_a_check_fails(failing: str) -> None:
    room = Outing(LlmRefusal("refused") if failing == "mediator" else PROPOSAL)
    room.cara.fails_in = frozenset({failing})
    assert ((await room.run()).winner.label, len(room.read)) == ("lake", 1)
    assert (await room.history()).status == "closed"
    assert "lido" not in (await room.everything()).lower()


async def test_a_result_that_crosses_a_red_line_says_so_first() -> None:
    room = Outing(EXPLANATION | {"red_lines": [{"message": 2, "words": "I will not agree", "crossed": True}]})
    await room.run()
    assert view_openly(await room.events()).build_state().record.headline.startswith("This crosses Cara's red line.")


async def test_a_proposed_time_is_typed_and_booked() -> None:
    time = {"label": "Saturday afternoon", "start": "2026-06-13T14:00", "end": "2026-06-13T17:00"}
    untyped = {"label": "Some day"}
    room = Outing(*(PROPOSAL | {"proposal": [x]} for x in (untyped, time)), issues=[], question="On which day in June?")
    await room.run()
    [booked] = [stored.event for stored in await room.journal.read("twin/ana") if stored.event.kind == "time_booked"]
    assert booked.booking.slots[0].start.isoformat() == "2026-06-13T14:00:00+00:00"


async def test_a_vote_calls_no_twin_and_other_changes_cost_the_ballots_concerned() -> None:
    room = Outing(EXPLANATION, wait_for_people=True)
    await room.run()
    await room.run(room.paper.parse_vote("ana", "lake", {}))
    assert [twin.asked for twin in room.twins] == [[], [], []]
    await room.run(Message(id="m", person="ana", text="Hello."))
    assert [twin.asked for twin in room.twins] == [["ballot"], [], []]
    room.twins.append(ScriptedTwin("dev", {"lake": 4}))
    await room.run(ProfileChanged(person="ben"), Joined(person="dev", name="Dev"))
    assert ([twin.asked for twin in room.twins], len(room.read)) == ([[], ["ballot"], [], ["ballot"]], 1)


async def test_closing_checks_every_limit_again_and_words_the_new_result() -> None:
    room = Outing(EXPLANATION, PROPOSAL | {"decision": ["We walk."]}, wait_for_people=True)
    await room.run()
    room.cara.rules_out = frozenset({"lake"})
    assert (await room.run(CloseRequested())).winner.label == "hill"  # and closing adds no option
    assert room.ana.asked == ["ballot", "check"]
    assert "We walk." in await room.record()


async def test_code_writes_the_record_while_votes_have_moved_the_result() -> None:
    room = Outing(EXPLANATION, wait_for_people=True)
    await room.run()
    assert "Most want to swim." in await room.record()
    assert (await room.run(room.paper.parse_vote("ben", "hill", {}))).winner.label == "hill"
    assert "Most want to swim." not in await room.record()


async def test_the_count_beside_the_mediators_text_names_a_no_that_was_cast_by_hand() -> None:
    room = Outing(EXPLANATION, wait_for_people=True)
    await room.run()
    await room.run(room.paper.parse_vote("cara", None, {"lake": 0}))
    assert "Most want to swim." in await room.record()
    assert "Cara voted against it" in await room.record()


async def test_requests_share_a_pass_and_after_three_only_the_organiser_or_closing_starts_one() -> None:
    room = Outing(EXPLANATION, wait_for_people=True)
    await room.run()
    await room.run(PassRequested(person="ana"), PassRequested(person="ben"))
    await room.run(NoteCorrected(id="n", person="ana", text="Early, please."))
    assert (len(room.read), room.read[-1]["in_confidence"]) == (3, {"Ana": ["Early, please."]})
    with pytest.raises(RequestError, match="three times"):
        await room.run(PassRequested(person="ana"))
    await room.run(PassRequested())
    await room.run(NoteCorrected(id="m", person="ben", text="One more thing."))
    assert len(room.read) == 4
    await room.run(CloseRequested())
    assert len(room.read) == 5
    assert "One more thing." in str(room.read[-1])


@pytest.mark.parametrize("is_open", [True, False])
async def test_a_withdrawal_hides_the_later_prose_but_not_an_adopted_decision(is_open: bool) -> None:
    room = Outing(PROPOSAL, EXPLANATION, wait_for_people=is_open)
    await room.run()
    [position] = [message for message in (await room.history()).debate.list_messages() if message.person == "cara"]
    room.ben.replies = ""
    await room.run(Withdrawal(person="cara", message=position.id))
    shown = await room.everything()
    assert room.ana.says in shown
    assert not any(words in shown for words in (position.text, "I can drive", "has shade"))
    assert ("We go to the lido." in shown, "Most want to swim." in shown) == (not is_open, is_open)
    assert position.text not in str(room.read[1:])


async def test_admitting_guests_starts_a_pass_without_the_projects_notes() -> None:
    room = Outing(PROPOSAL, EXPLANATION, wait_for_people=True)
    room.config = room.config.replace(proposal=room.config.proposal.replace(context=["The gate code is on the door."]))
    await room.run()
    await room.run(GuestsAdmitted())
    assert ["gate code" in str(briefing) for briefing in room.read] == [True, False]
    assert "has shade" not in await room.everything()


async def test_guests_cannot_come_to_read_a_decision_that_was_written_for_members() -> None:
    room = Outing(PROPOSAL)
    await room.run()
    with pytest.raises(RequestError, match="guests cannot join"):
        await room.run(GuestsAdmitted())


async def test_a_pass_waits_for_unread_text() -> None:
    room = Outing(PROPOSAL)
    room.cara.importing = True
    assert ((await room.run()).waiting_for, room.read) == ("text", [])
    room.cara.importing = False
    assert (await room.run(ProfileChanged(person="cara"))).winner.label == "Lido"


async def test_a_large_room_has_no_replies_and_the_mediator_reads_24() -> None:
    twins = [ScriptedTwin(f"p{n}", {"lake": 4}, says=f"View {n}.", note=f"Wish {n}.") for n in range(30)]
    room = Outing(EXPLANATION, twins=twins)
    await room.run()
    assert (len(room.read[0]["debate"]), len(room.read[0]["in_confidence"])) == (24, 24)
    assert {tuple(twin.asked) for twin in twins} == {("position", "ballot", "check")}


@pytest.mark.parametrize("terms", [{"mode": "poll"}, {"secret": True}])
async def test_a_poll_has_only_ballots(terms: dict[str, Any]) -> None:
    room = Outing(PROPOSAL, **terms)
    await room.run()
    assert (room.ana.asked, room.read) == (["ballot"], [])


@pytest.mark.parametrize(("is_closed", "winner"), [(False, "park"), (True, "lake")])
async def test_without_an_llm_a_twins_like_ends_a_deadlock(is_closed: bool, winner: str) -> None:
    room = Outing(rules={"options_closed": is_closed})
    room.ben.adds = {"place": "park"}
    room.ben.likes = {"lake": 4, "hill": 0, "park": 5}
    room.cara.likes = {"lake": 1, "hill": 4, "park": 4}
    assert (await room.run()).winner.label == winner


@pytest.mark.parametrize("after", [False, True], ids=["before writing", "after writing"])
async def test_a_room_that_dies_at_every_write_reaches_the_same_end(after: bool) -> None:
    revised = PROPOSAL | {"headline": "Into the shade."}
    steady = Outing(revised)
    crashing = Outing(revised)
    steady.cara.strikes = crashing.cara.strikes = "shade"
    expected = await steady.run()
    twins = {twin.person: twin for twin in crashing.twins}
    for _ in await steady.steps():
        store = CrashingJournal(crashing, lives=0 if after else 1, after=after)
        journal = RoomJournal("r1", store, crashing.leases, crashing.clock, "test")
        with suppress(SimulatedCrash):
            await Room(crashing.config, twins, journal, mediator=build_mediator(crashing)).run()
    assert (await crashing.history()).current.result == expected
    assert sorted(await crashing.steps()) == sorted(await steady.steps())


async def test_a_cancelled_room_stops_its_team() -> None:
    room = Outing(PROPOSAL)
    before = asyncio.all_tasks()
    room.ben.hangs_in = frozenset({"reply"})
    running = asyncio.create_task(room.run())
    while "reply" not in room.ben.asked and not running.done():
        await asyncio.sleep(0)
    running.cancel()
    with pytest.raises(asyncio.CancelledError):
        await running
    await asyncio.sleep(0)
    assert (room.read, asyncio.all_tasks()) == ([], before)
