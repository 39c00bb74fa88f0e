"""What cannot win, what "no" means, and who is booked. Real twins, and votes through the ballot form."""

from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from negotiation.poll.ballot_paper import SKIP
from parley.profile.conditions import TextLimit
from parley.rooms.submissions import CloseRequested
from tests.unit.negotiation.polls import FILMS, PEOPLE, Poll, make_issue, name_result
from tests.unit.privacy.group import Group, add_entry

WEDNESDAY = "16 September 2026 10:00-11:00"
THURSDAY = "17 September 2026 10:00-11:00"
DINNER = "Dinner on 16 September 2026 at 7pm: pizza or sushi?"


TIMES = make_issue("when", WEDNESDAY, THURSDAY)
BYLAWS = make_issue("bylaws", "Agree", "Abstain", "Disagree")
EXTRAS = make_issue("extras", "raffle", "fireworks", kind="subset", personal=True)


@pytest.mark.parametrize(
    ("issues", "ballots", "result"),
    [
        pytest.param([TIMES], "nn nn nn", "none_acceptable", id="everybody_says_no"),
        pytest.param([TIMES], "yi yi ny", THURSDAY, id="if_need_be"),
        ([TIMES, FILMS], "yiyn yiyn nyny", f"{THURSDAY} · Alien"),
        ([TIMES, FILMS], "yinn yinn yiyy", "none_acceptable"),
        ([FILMS], "yi yi ny", "Alien"),
        ([FILMS], "nn nn yy", "none_acceptable"),
        ([FILMS], "nn yi", "Alien"),
        ([FILMS], "n- n- y-", "Heat"),
        ([FILMS | {"kind": "subset"}], "nn nn yy", "none_acceptable"),
        ([FILMS | {"kind": "subset", "seats": 2}], "yn yn yy", "Alien"),
        pytest.param([BYLAWS], "nyn nyn nyn ynn ynn", "Agree", id="abstain_wins"),
        ([BYLAWS], "nyn nyn", "no_opinion"),
        ([make_issue("Sell the boat", "yes", "no", "abstain")], "ny -y y-", "yes"),
        ([make_issue("Sell the boat", kind="yes_no")], "n n y", "no"),
        ([make_issue("film", "Alien", "Heat", "None of these")], "y-- y-- --y", "Alien"),
        ([make_issue("film", "Alien", "Heat", "None of these")], "y-- y-- -y- -y- --y --y --y", "none_acceptable"),
        ([make_issue("song", "Maybe", "Yesterday")], "yn yn", "Maybe"),
        ([make_issue("clean the drains", kind="assignment")], "n n n", "all_vetoed"),
        ([make_issue("clean the drains", kind="assignment")], "n n i", "Cem"),
    ],
)
async def test_ballots(issues: list[dict[str, Any]], ballots: str, result: str) -> None:
    poll = await Poll.open(*issues, size=len(ballots.split()))
    assert name_result(await poll.vote(ballots)) == result


@pytest.mark.parametrize("terms", [{"rule": "plurality"}, {"rule": "borda"}])
async def test_no_procedure_elects_a_typed_abstention(terms: dict[str, str]) -> None:
    options = [{"label": "Enthaltung", "attributes": {"stands_for": "abstention"}}, {"label": "Dafür"}]
    poll = await Poll.open({"name": "Satzung", "options": options}, size=2, **terms)
    assert name_result(await poll.vote("y- yi")) == "Dafür"


@pytest.mark.parametrize(("score", "has_winner"), [(0, False), (2, True)])
@pytest.mark.parametrize("issues", [[TIMES], [TIMES, FILMS]])
async def test_only_the_lowest_scores_refuse(issues: list[dict[str, Any]], score: int, has_winner: bool) -> None:
    poll = await Poll.open(*issues)
    paper = await poll.group.get_paper(poll.room)
    scores = {candidate.label: score for issue in paper.issues for candidate in issue.candidates}
    votes = [paper.parse_vote(person, None, scores) for person in PEOPLE[:3]]
    assert bool((await poll.group.submit(poll.room, *votes)).winner) == has_winner


@pytest.mark.parametrize(("verb", "has_winner"), [("hate", False), ("don't like", True)])
async def test_twins_refuse_only_what_their_people_hate(verb: str, has_winner: bool) -> None:
    diary = f"I {verb} karaoke. I {verb} bowling."
    group = await Group.create(ana=diary, ben=diary)
    history = await group.get_history(await group.decide("karaoke", "bowling"))
    assert bool(history.current.result.winner) == has_winner


@pytest.mark.parametrize(
    ("issues", "ballot", "result"),
    [
        pytest.param([TIMES], "yi", THURSDAY, id="past_date"),
        ([make_issue("when", WEDNESDAY)], "y", "none_acceptable"),
        ([make_issue("day", "15 September 2026", "16 September 2026", "17 September 2026")], "yyi", "16 September"),
        ([make_issue("day", "16 September 2026"), make_issue("time", "at 9am", "at 7pm")], "yyi", "7pm"),
        ([make_issue("when", "every Monday at 10:00", "every Friday at 10:00")], "yi", "Monday"),
        ([make_issue(f"Meet on {WEDNESDAY}", kind="yes_no")], "y", "none_acceptable"),
    ],
)
async def test_time_passes_while_the_room_is_open(issues: list[dict[str, Any]], ballot: str, result: str) -> None:
    counted_at = datetime(2026, 9, 16, 10, 30, tzinfo=UTC)
    poll = await Poll.open(*issues, size=2, expected=3, closes_at=counted_at + timedelta(hours=1))
    assert (await poll.vote(f"{ballot} {ballot}")).winner
    poll.group.world.clock.advance(counted_at - poll.group.world.clock.now())
    assert result in name_result(await poll.group.submit(poll.room, CloseRequested(), reopen=False))


async def test_past_times_do_not_crowd_a_long_ballot() -> None:
    poll = await Poll.open(make_issue("day", *(f"{day} May 2020" for day in range(1, 21)), "1 October 2026"), size=2)
    assert name_result(await poll.vote(f"{'y' * 20}i " * 2)) == "1 October 2026"


@pytest.mark.parametrize("wait_for_people", [True, False])
async def test_organiser_accepts_the_best_attended_time(wait_for_people: bool) -> None:
    poll = await Poll.open(TIMES, size=4, wait_for_people=wait_for_people)
    result = await poll.vote("ny in in iy")
    assert [(option.label, option.cannot_come) for option in result.best_attended] == [(WEDNESDAY, ("ana",))]
    assert await poll.count_slots() == [0, 0, 0, 0]
    accepted = await poll.accept(result)
    assert (name_result(accepted), accepted.provisional, await poll.count_slots()) == (WEDNESDAY, False, [0, 1, 1, 1])


async def test_acceptance_does_not_cover_somebody_who_refuses_later() -> None:
    poll = await Poll.open(TIMES, size=4)
    await poll.accept(await poll.vote("ny yn yn yy"))
    assert name_result(await poll.vote("-- in")) == WEDNESDAY
    assert name_result(await poll.vote("-- nn")) == "all_vetoed"


@pytest.mark.parametrize(("dish", "is_offered"), [("peanut curry", False), ("fruit salad", True)])
async def test_best_attended_never_overrides_an_allergy(dish: str, is_offered: bool) -> None:
    diary = "I am allergic to peanuts. I am away from 15 to 18 September 2026."
    for terms, issues, ballot in (({}, [TIMES], "yyy"), ({"question": f"What do we eat on {WEDNESDAY}?"}, [], "y")):
        poll = await Poll.open(*issues, make_issue("dish", dish), ana=diary, **terms)
        result = await poll.vote(f"{'-' * len(ballot)} {ballot} {ballot}")
        assert (result.outcome, bool(result.best_attended)) == ("all_vetoed", is_offered)


async def test_missing_one_meeting_keeps_the_other_booked() -> None:
    poll = await Poll.open(make_issue("review", WEDNESDAY), make_issue("planning", THURSDAY))
    await poll.accept(await poll.vote("ny yy yy"))
    assert await poll.count_slots() == [1, 2, 2]


@pytest.mark.parametrize(
    ("issues", "terms", "ballots", "slots"),
    [
        ([TIMES], {"optional": ["ana", "ben"]}, "nn nn yi", [0, 0, 1]),
        ([], {"question": f"Shall we meet on {WEDNESDAY}?"}, "n y y", [0, 1, 1]),
        ([], {"question": DINNER}, "ny yn yn", [1, 1, 1]),
        ([], {"question": DINNER}, "nn yn yn", [0, 1, 1]),
    ],
)
async def test_nobody_who_refused_the_time_is_booked(
    issues: list[dict[str, Any]], terms: dict[str, Any], ballots: str, slots: list[int]
) -> None:
    poll = await Poll.open(*issues, **terms)
    await poll.vote(ballots)
    assert await poll.count_slots() == slots


@pytest.mark.parametrize(("skippable", "status"), [(False, "out"), (True, "optional")])
async def test_item_must_not_be_there_unless_it_can_be_skipped(skippable: bool, status: str) -> None:
    group = await Group.create(ana="", ben="", cem="")
    await add_entry(group, "ana", TextLimit(text="No fireworks", excludes=("fireworks",), skippable=skippable))
    result = await Poll(group, await group.decide(issues=[EXTRAS])).vote("y- yy yy")
    assert {member.id: member.status for member in result.members} == {"raffle": "in", "fireworks": status}


@pytest.mark.parametrize(("ballots", "status"), [("yy yy yn", "optional"), ("yy yn yn", "out")])
async def test_item_that_most_oppose_is_not_even_optional(ballots: str, status: str) -> None:
    result = await (await Poll.open(EXTRAS)).vote(ballots)
    assert {member.id: member.status for member in result.members} == {"raffle": "in", "fireworks": status}


@pytest.mark.parametrize(("answer", "status"), [("no", "out"), (SKIP, "optional")])
async def test_person_says_whether_a_doubtful_item_may_be_there(answer: str, status: str) -> None:
    menu = make_issue("menu", "water", "house special", kind="subset", personal=True)
    poll = await Poll.open(menu, ana="I am allergic to peanuts.", question="What shall we eat?")
    result = await poll.vote("y- yy yy")
    assert result.provisional
    paper = await poll.group.get_paper(poll.room)
    result = await poll.group.submit(poll.room, paper.parse_answer(result.questions[0], answer))
    assert (result.members[0].status, result.provisional) == (status, False)


async def test_a_past_date_may_be_what_a_choice_is_about() -> None:
    poll = await Poll.open(BYLAWS, question="Shall we approve the minutes of 3 May 2026?")
    assert name_result(await poll.vote("y-- y-- --y")) == "Agree"


async def test_a_future_date_in_a_name_is_checked_against_absences() -> None:
    poll = await Poll.open(question="Shall we go to the concert of 12 June?", ana="I'm away on 12 June 2026.")
    assert name_result(await poll.vote("- y y")) == "no"


@pytest.mark.parametrize("seed", range(4))
async def test_a_tied_motion_fails(seed: int) -> None:
    poll = await Poll.open(make_issue("Sell the boat", kind="yes_no"), size=2, seed=seed)
    result = await poll.vote("y n")
    assert (result.outcome, name_result(result)) == ("decided", "no")


@pytest.mark.parametrize(("ben", "wins"), [("I hate karaoke.", False), ("I love karaoke.", True)])
async def test_a_time_does_not_win_if_most_are_against_what_is_planned(ben: str, wins: bool) -> None:
    group = await Group.create(ana="I hate karaoke.", ben=ben, cem="I love karaoke.")
    room = await group.decide(question="Karaoke on Friday at 7pm or karaoke on Saturday at 8pm?", issues=())
    result = (await group.get_history(room)).current.result
    assert bool(result.winner) == wins
    assert not result.not_attending
