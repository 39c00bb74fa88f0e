"""What the mediator is told, and what becomes of its headline, its translations, its hours and a vetoed proposal."""

from collections.abc import Sequence
from typing import Any

import pytest
from negotiation.phrases import CLOSED, PHRASES

from negotiation.outcomes.personal import quote_own_part
from negotiation.reader import Reader
from negotiation.records import build_record
from negotiation.summary import summarise_room
from parley.events.room import ResultReached
from parley.journal import select
from parley.rooms.ballots import Ballot
from parley.rooms.debate import Withdrawal
from parley.rooms.public import DecisionRecord
from parley.rooms.question import RoomQuestion
from parley.rooms.submissions import Agreed, IssuesReviewed, ProfileChanged, Vote
from serving.erasure.redaction import HiddenWords
from tests.fakes.room_people import ScriptedTwin, issue, make_config, veto, view_openly
from tests.unit.negotiation.outing import EXPLANATION, PROPOSAL, Outing

HEADLINE = "Off to the water!"
TEXT = EXPLANATION | {"headline": HEADLINE, "open_points": ["If it rains, we stay in."]}
DAYS = [
    {"id": "sat", "label": "Saturday", "start": "2026-06-13T00:00:00Z", "end": "2026-06-14T00:00:00Z"},
    {"id": "sun", "label": "Sunday", "start": "2026-06-14T00:00:00Z", "end": "2026-06-15T00:00:00Z"},
]
HOURS = {"start": "2026-06-13T15:00", "end": "2026-06-13T18:00"}


async def read(room: Outing) -> DecisionRecord:
    return build_record(await room.history(), Reader("ana", insider=True))


def veto_proposals(twin: ScriptedTwin, evidence: str, *, is_sure: bool) -> None:
    async def cast_ballot(proposal: RoomQuestion, lines: Sequence[str] = ()) -> Ballot:
        ballot = await ScriptedTwin.cast_ballot(twin, proposal, lines)
        vetoed = {"veto": veto(evidence), "score": 0, "unknown_limits": [] if is_sure else [evidence]}
        return ballot.replace(mediated=ballot.mediated and ballot.mediated.replace(**vetoed))

    twin.cast_ballot = cast_ballot


def choose_day(*answers: Any, **terms: Any) -> Outing:
    twins = [ScriptedTwin(person, {"sat": 5, "sun": 3}, rates_proposal=4) for person in ("ana", "ben", "cara")]
    return Outing(*answers, twins=twins, issues=[{"name": "day", "options": DAYS}], **terms)


async def find_booked_hours(room: Outing) -> tuple[int, int]:
    [booked] = [stored.event for stored in await room.journal.read("twin/ana") if stored.event.kind == "time_booked"]
    [slot] = booked.booking.slots
    return slot.start.hour, slot.end.hour


async def test_code_adds_only_the_count_line_which_says_that_a_result_is_provisional() -> None:
    room = Outing(TEXT)
    room.ana.unchecked = frozenset({"lake", "hill"})
    await room.run()
    record = await read(room)
    assert {"headline": record.headline} | {section.name: list(section.lines) for section in record.sections} == TEXT
    assert record.count.startswith("Provisional: ")
    assert summarise_room(await room.history()).decision.startswith(f"{HEADLINE} Provisional: ")


async def test_the_count_line_begins_with_a_crossed_red_line() -> None:
    red_line = {"message": 2, "words": "I will not agree", "crossed": True}
    room = Outing(TEXT | {"red_lines": [red_line]}, wait_for_people=True)
    await room.run()
    assert (await read(room)).count.startswith("This crosses a red line for Cara. The vote is still open.")


async def test_mail_begins_with_a_crossed_red_line() -> None:
    room = Outing(TEXT | {"red_lines": [{"message": 2, "words": "I will not agree", "crossed": True}]})
    await room.run()
    assert summarise_room(await room.history()).decision.startswith("This crosses a participant's red line.")


async def test_code_replaces_a_headline_that_stays_struck() -> None:
    room = Outing(TEXT)
    room.cara.strikes = "water"
    await room.run()
    assert room.read[1]["struck"] == [1]
    assert (await read(room)).headline == "Decided: lake."


async def test_a_hidden_headline_leaves_the_summary_and_can_be_erased() -> None:
    room = Outing(TEXT)
    await room.run()
    await room.run(Withdrawal(person="ana", sources=("ana-view",)))
    history = await room.history()
    assert summarise_room(history).decision == "Decided: lake."
    assert HEADLINE not in str([HiddenWords(history).redact(stored) for stored in await room.events()])


async def test_all_that_code_adds_is_translated() -> None:
    room = Outing(TEXT | {"translated_phrases": [f"¡{phrase}" for phrase in PHRASES]})
    await room.run()
    record = await read(room)
    added = [record.byline, record.count, *(section.title for section in record.sections)]
    assert {text[0] for text in added} == {"¡"}
    assert record.byline.endswith("Ana, Ben, Cara.")


@pytest.mark.parametrize("closed", ["Fin.", "No deep water. $day $names"], ids=["no placeholder", "a copied note"])
async def test_a_faulty_translation_stays_english(closed: str) -> None:
    room = Outing(TEXT | {"translated_phrases": [closed if phrase == CLOSED else phrase for phrase in PHRASES]})
    room.cara.note = "No deep water."
    await room.run()
    assert (await read(room)).byline.startswith("Closed on ")


@pytest.mark.parametrize("is_closed", [False, True])
async def test_the_hours_that_it_gives_an_undisputed_day_are_booked(is_closed: bool) -> None:
    room = choose_day(TEXT | {"proposal": [{"label": "Saturday", **HOURS}]}, rules={"options_closed": is_closed})
    await room.run()
    assert await find_booked_hours(room) == (15, 18)
    assert len(room.read) == 1


async def test_hours_that_somebody_is_against_do_not_replace_the_day() -> None:
    room = choose_day(TEXT | {"proposal": [{"label": "Saturday", **HOURS}]}, TEXT)
    room.cara.rates_proposal = 1
    await room.run()
    assert await find_booked_hours(room) == (0, 0)


async def test_setting_hours_cannot_change_an_undisputed_day() -> None:
    sunday = {"label": "Sunday", "start": "2026-06-14T15:00", "end": "2026-06-14T18:00"}
    room = choose_day(TEXT | {"proposal": [sunday]})
    await room.run()
    assert not (await room.history()).debate.passes[0].drafts[0].is_proposal


@pytest.mark.parametrize("listed", [(), ("lake", "hill")])
async def test_the_time_of_a_question_without_one_is_booked(listed: tuple[str, ...]) -> None:
    room = Outing(TEXT | {"proposal": [{"label": "hill", **HOURS}]}, issues=[issue("place", *listed)])
    await room.run()
    assert await find_booked_hours(room) == (15, 18)


@pytest.mark.parametrize("label", ["Saturday", "lake"])
async def test_a_persons_veto_of_a_listed_option_holds_at_the_mediators_hours(label: str) -> None:
    make_room = choose_day if label == "Saturday" else Outing
    room = make_room(TEXT | {"proposal": [{"label": label, **HOURS}]}, wait_for_people=True)
    room.cara.unchecked = frozenset({"lake"})
    assert (await room.run()).winner.wording
    assert (await room.run(room.paper.parse_vote("cara", None, {label: 0}))).winner.label != label


async def propose_hours() -> Outing:
    room = choose_day(TEXT | {"proposal": [{"label": "Saturday", **HOURS}]}, wait_for_people=True, expected=4)
    assert (await room.run()).winner.wording
    return room


async def test_votes_for_a_day_keep_its_hours() -> None:
    room = await propose_hours()
    result = await room.run(*(room.paper.parse_vote(twin.person, "Saturday", {}) for twin in room.twins))
    assert result.winner.wording


async def test_hours_do_not_save_an_option_that_everybody_votes_against() -> None:
    room = Outing(TEXT | {"proposal": [{"label": "lake", **HOURS}]}, wait_for_people=True, expected=4)
    assert (await room.run()).winner.wording
    result = await room.run(*(room.paper.parse_vote(twin.person, None, {"lake": 0, "hill": 3}) for twin in room.twins))
    assert result.winner.label == "hill"


async def test_a_no_to_a_day_as_a_whole_option_vetoes_its_hours() -> None:
    room = await propose_hours()
    *listed, hours = (await room.history()).current.options
    await room.run(Vote(person="cara", scores={day.id: 0 for day in listed if day.label == "Saturday"}))
    assert (await room.history()).current.list_vetoers(hours) == {"cara"}


async def test_a_twins_later_veto_of_a_day_holds_for_its_hours() -> None:
    room = await propose_hours()
    room.cara.rules_out = frozenset({"sat"})
    assert (await room.run(ProfileChanged(person="cara"))).winner.label == "Sunday"


async def test_hours_go_when_their_day_is_removed() -> None:
    room = await propose_hours()
    monday = {"id": "mon", "label": "Monday", "start": "2026-06-15T00:00:00Z", "end": "2026-06-16T00:00:00Z"}
    edited = make_config(["ana", "ben", "cara"], {"issues": [{"name": "day", "options": [DAYS[1], monday]}]})
    assert (await room.run(IssuesReviewed(issues=edited.proposal.issues))).winner.label == "Sunday"


async def test_an_agreement_to_a_listed_option_shows_beside_a_losing_proposal() -> None:
    room = await propose_hours()
    room.cara.rates_proposal = 1
    day = (await room.run(ProfileChanged(person="cara"))).winner
    assert not day.wording
    await room.run(Agreed(person="ana", option=day.id))
    assert (await room.history()).current.counted["ana"].cast_by == "agreement"


@pytest.mark.parametrize(("evidence", "told"), [("cara-note", ["No chlorine."]), ("in-no-note", None)])
async def test_a_revision_is_told_which_entry_of_its_notes_it_broke(evidence: str, told: list[str] | None) -> None:
    room = Outing(PROPOSAL, EXPLANATION)
    room.ana.note = "No ferries."
    room.cara.note = "No chlorine."
    veto_proposals(room.cara, evidence, is_sure=True)
    await room.run()
    assert room.read[1].get("broke") == told


@pytest.mark.parametrize("answer", ["yes", "no"])
async def test_after_two_defeats_the_person_decides(answer: str) -> None:
    room = Outing(PROPOSAL | {"headline": HEADLINE}, issues=[issue("place")])
    room.ben.rates_proposal = 2
    veto_proposals(room.cara, "cara-note", is_sure=False)
    [question] = (await room.run()).questions
    assert question.person == "cara"
    assert len(room.read) == 2
    assert (await read(room)).headline == "Nothing is decided yet. A proposal is waiting to be confirmed."

    result = await room.run(room.paper.parse_answer(question, answer))
    assert result.is_firm == (answer == "yes")
    assert ((await read(room)).headline == HEADLINE) == (answer == "yes")


@pytest.mark.parametrize("why", ["code found it", "another option can win", "too few want it"])
async def test_nobody_is_asked_to_lift_a_veto_in_vain(why: str) -> None:
    listed = ["lake"] if why == "another option can win" else []
    room = Outing(PROPOSAL, PROPOSAL, EXPLANATION, issues=[issue("place", *listed)])
    veto_proposals(room.cara, "cara-note", is_sure=why == "code found it")
    if why == "too few want it":
        room.ana.rates_proposal = 1
        room.ben.rates_proposal = 1
    assert not any(question.is_binding for question in (await room.run()).questions)
    assert "lido" not in (await room.everything()).lower()


@pytest.mark.parametrize(("label", "winner"), [("Gluten-free pizza", "Gluten-free pizza"), ("Supper", "lake")])
async def test_a_decision_names_a_ruled_out_dish_only_under_a_label_that_was_checked(label: str, winner: str) -> None:
    text = {"proposal": [{"label": label}], "decision": ["We order the pizza."]}
    room = Outing(text, issues=[issue("place", "lake", "pizza")])
    room.cara.rules_out = frozenset({"pizza"})
    assert (await room.run()).winner.label == winner


@pytest.mark.parametrize(("answer", "is_provisional"), [(PROPOSAL, False), (EXPLANATION, True)])
async def test_it_answers_for_a_requirement_that_code_cannot_check(answer: dict, is_provisional: bool) -> None:
    room = Outing(answer | {"headline": HEADLINE}, question="Lake or hill? Our budget is €30.")
    result = await room.run()
    assert room.read[0]["unchecked_requirements"] == ["Our budget is €30"]
    assert result.provisional == is_provisional
    assert "Not taken into account" not in await room.record()


async def test_a_member_is_shown_the_lines_of_a_proposal_that_name_them() -> None:
    room = Outing(PROPOSAL | {"decision": ["We take bananas to the lido.", "Ana drives.", "Ben pays."]})
    await room.run()
    assert view_openly(await room.events(), "ana").build_state().you.for_you == ["Ana drives."]


async def test_namesakes_are_not_shown_each_others_lines() -> None:
    room = Outing(PROPOSAL | {"decision": ["We go to the lido.", "Sam Berg drives.", "Sam Ito pays."]})
    await room.run()
    asked = (await room.history()).get_config().proposal.replace(names={"ana": "Sam Berg", "ben": "Sam Ito"})
    assert quote_own_part(asked, await read(room), "ana") == ["Sam Berg drives."]


async def test_a_proposal_without_a_majority_says_what_people_can_do() -> None:
    room = Outing(PROPOSAL, issues=[issue("place")], wait_for_people=True)
    room.ben.rates_proposal = 2
    room.cara.rates_proposal = 2
    await room.run()
    assert (await read(room)).headline.startswith("No proposal has a majority yet.")
    assert "own votes can still carry" in await room.record()


@pytest.mark.parametrize(("waits", "rounds"), [(True, [1, 2]), (False, [2])])
async def test_a_profile_that_changes_meanwhile_does_not_hide_what_leads(waits: bool, rounds: list[int]) -> None:
    room = Outing(PROPOSAL, wait_for_people=waits)
    hold_chat = room.chat

    async def import_meanwhile(*arguments: Any) -> None:
        await room.submit(ProfileChanged(person="ana"), reopen=False)
        await hold_chat(*arguments)

    room.chat = import_meanwhile
    await room.run()
    assert [stored.event.round for stored in select(await room.events(), ResultReached)] == rounds


async def test_nobody_is_asked_about_a_part_of_the_proposal_that_awaits_their_agreement() -> None:
    room = Outing(PROPOSAL | {"proposal": [{"label": "hill"}]}, wait_for_people=True)
    room.ana.unsure_of = frozenset({"hill"})
    result = await room.run()
    assert result.winner.wording
    assert not result.questions
