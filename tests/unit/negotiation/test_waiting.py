"""In a room that waits for people, a vote holds for the options that it showed. With real twins."""

import pytest

from negotiation.poll.ballots import build_ballot_form
from parley.rooms.submissions import BallotAccepted, CloseRequested
from tests.unit.negotiation.polls import FILMS, Poll, make_issue, name_result
from tests.unit.privacy.group import Group


@pytest.mark.parametrize("ana", ["I like pizza.", "I hate sushi."])
async def test_what_leads_is_shown_at_once_as_a_best_guess(ana: str) -> None:
    poll = await Poll.open(make_issue("food", "pizza", "sushi"), ana=ana, expected=3)
    result = await poll.vote("")
    assert (name_result(result), result.is_best_guess) == ("pizza", True)
    assert result.turnout.answered == 0
    assert name_result(await poll.vote("-- yi")) == "pizza"


async def add_late_idea(*, secret: bool = False) -> Poll:
    poll = await Poll.open(FILMS, size=4, expected=4, rules={"other_options_welcome": True}, secret=secret)
    await poll.vote("in in in")
    await poll.group.vote(poll.room, "dev", answers={"film": {"alien": "no", "heat": "no"}}, ideas={"film": "Blorp"})
    return poll


@pytest.mark.parametrize("secret", [False, True])
async def test_a_room_waits_for_the_others_to_rate_a_late_idea(secret: bool) -> None:
    poll = await add_late_idea(secret=secret)
    history = await poll.group.get_history(poll.room)
    asked = {question.person: question.kind for question in history.list_open_questions()}
    assert (history.status, name_result(history.current.result)) == ("open", "Alien")
    assert asked == dict.fromkeys(["ana", "ben", "cem"], "ballot")
    result = await poll.group.vote(poll.room, "ana", scores={"Alien": 3, "Heat": 0, "Blorp": 5})
    assert name_result(result) == "Blorp"


@pytest.mark.parametrize("is_skipped", [False, True])
async def test_an_idea_that_stays_unrated_leaves_a_best_guess(is_skipped: bool) -> None:
    poll = await add_late_idea()
    requests = (await poll.group.get_history(poll.room)).list_open_questions()
    skips = [BallotAccepted(person=request.person, question=request.id) for request in requests]
    await poll.group.submit(poll.room, *(skips if is_skipped else [CloseRequested()]), reopen=False)
    state = await poll.group.read(poll.room, "dev")
    assert (state.status, state.record.headline) == ("closed", "Best guess: Alien.")


async def test_choosing_a_favourite_does_not_rate_a_later_idea() -> None:
    poll = await Poll.open(FILMS, expected=3, rules={"other_options_welcome": True})
    for person in ("ana", "ben"):
        await poll.group.vote(poll.room, person, option="Alien")
    assert (await poll.group.vote(poll.room, "cem", ideas={"film": "Blorp"})).awaited == ("ana", "ben")


async def test_blank_rows_of_losers_keep_no_room_open() -> None:
    poll = await Poll.open(FILMS, expected=3)
    assert (await poll.vote("y- y- y-")).turnout.is_complete


async def test_a_set_takes_what_most_have_picked_and_not_what_one_has_rated() -> None:
    features = make_issue("features", "search", "chat", "billing", "photos", kind="subset", seats=2)
    poll = await Poll.open(features, size=5, expected=5)
    assert name_result(await poll.vote("yy-- yy-- yy-- yy-- --yy")) == "chat, search"


async def test_a_no_to_a_time_holds_under_its_other_label() -> None:
    time = {"start": "2027-03-16T10:00:00Z", "end": "2027-03-16T11:00:00Z"}
    options = [{"label": "Tuesday at ten"} | time, {"label": "16 March 10:00"} | time]
    poll = await Poll.open({"name": "day", "options": options}, size=2, expected=2)
    assert name_result(await poll.vote("n- -y")) == "all_vetoed"


async def test_an_accepted_ballot_is_an_answer_that_stays_sealed_with_its_veto() -> None:
    poll = await Poll.open(make_issue("food", "pizza", "satay", "sushi"), ana="I am allergic to peanuts.", expected=3)
    assert (await poll.vote("--- nyi nyi")).turnout.answered == 2
    await poll.group.submit(poll.room, BallotAccepted(person="ana"), reopen=False)
    state = await poll.group.read(poll.room, "ben")
    assert (state.progress.closed_by, state.winner, list(state.result.ruled_out)) == ("answered", "sushi", ["satay"])
    assert state.people.voted == list(state.grid.voters) == ["ben", "cem"]


async def test_an_accepted_ballot_lifts_no_doubt() -> None:
    poll = await Poll.open(make_issue("food", "curry", "noodles"), ana="I am allergic to peanuts.", expected=3)
    await poll.vote("-- yn yn")
    result = await poll.group.submit(poll.room, BallotAccepted(person="ana"), reopen=False)
    assert (result.turnout.answered, result.provisional) == (3, True)
    assert [(question.person, question.is_binding) for question in result.questions] == [("ana", True)]
    history = await poll.group.get_history(poll.room)
    [section] = build_ballot_form(history, "ana").list_sections((), history.current.ballots["ana"].index_ratings())
    assert (section.rows[0].suggested, section.rows[0].in_doubt) == (None, True)


async def test_whoever_has_accepted_is_asked_about_a_later_idea_that_would_win() -> None:
    tastes = "I dislike pizza. I dislike sushi."
    group = await Group.create(ana=tastes, ben=tastes, cem="")
    issues = [make_issue("food", "pizza", "sushi")]
    rules = {"other_options_welcome": True}
    room = await group.decide(issues=issues, expected=3, rules=rules)
    await group.submit(room, *(BallotAccepted(person=person) for person in ("ana", "ben")), reopen=False)
    result = await group.vote(room, "cem", ideas={"food": "Blorp"})
    assert (result.is_best_guess, result.awaited) == (True, ("ana", "ben"))
    state = await group.read(room, "ana")
    assert (state.status, state.you.is_asked_again) == ("open", True)
    assert [question.kind for question in state.result.questions] == ["ballot"]
    assert name_result(await group.vote(room, "ana", scores={"Blorp": 5})) == "Blorp"


async def test_a_dislike_is_filled_in_as_no_and_what_is_unknown_stays_blank() -> None:
    poll = await Poll.open(make_issue("food", "pizza", "sushi"), ana="I dislike pizza.", expected=3)
    history = await poll.group.get_history(poll.room)
    [section] = build_ballot_form(history, "ana").list_sections((), history.current.ballots["ana"].index_ratings())
    assert [(row.suggested, row.is_blank) for row in section.rows] == [("no", False), (None, True)]
