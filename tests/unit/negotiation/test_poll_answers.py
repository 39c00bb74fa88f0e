"""What people's own marks and answers do in a poll, and when they close it. The twins are scripted."""

from copy import replace

import pytest

from negotiation.commands import AcceptBallot, CastVote, LeaveToTwin
from parley.errors import RequestError
from parley.options import make_option
from parley.rooms.submissions import Joined, Left, ListsReviewed, ProfileChanged
from tests.fakes.room_people import answer, make_list
from tests.unit.negotiation.polls import FILMS, MOTION, TIMES, ScriptedPoll, is_firm, name_result

WITH_IDEAS = replace(FILMS, takes_ideas=True)
ALIEN = frozenset({"Alien"})


def want_alien(**terms: object) -> ScriptedPoll:
    """Return a poll in which Alien wins unless it is ruled out. It waits for a fourth person."""
    return ScriptedPoll(expected=4, **terms).rate("51 51 51")


async def reply(poll: ScriptedPoll, text: str) -> str:
    [question] = (await poll.history()).list_open_questions()
    return name_result(await poll.count(answer(question, text)))


# Marks and limits


@pytest.mark.parametrize(("rating", "winner"), [(5, "Alien"), (3, "Alien"), (2.5, "Heat"), (2, "Heat"), (0, "Heat")])
async def test_only_a_mark_in_favour_lifts_a_veto(rating: float, winner: str) -> None:
    poll = want_alien()
    poll["cem"].rules_out = ALIEN
    await poll.count()
    assert name_result(await poll.count(CastVote("cem", scores={"Alien": rating}))) == winner


async def test_a_favourite_lifts_no_veto_of_its_rivals() -> None:
    poll = want_alien()
    poll["cem"].rules_out = ALIEN
    await poll.count()
    result = await poll.count(CastVote("cem", "Heat"))
    assert (name_result(result), result.turnout.answered) == ("Heat", 1)


@pytest.mark.parametrize(("text", "winner"), [("yes", "Alien"), ("no", "Heat")])
async def test_a_limit_that_came_after_a_mark_counts_and_its_person_is_asked(text: str, winner: str) -> None:
    poll = ScriptedPoll()
    await poll.vote("-- -- yi")
    poll["cem"].rules_out = ALIEN
    assert name_result(await poll.vote("yi yi")) == "Heat"
    assert (await poll.history()).status == "open"
    assert [row.answer for row in await poll.list_rows("cem")] == [None, "if_need_be"]

    assert await reply(poll, text) == winner
    assert (await poll.history()).closed_by == "answered"


@pytest.mark.parametrize(("text", "winner"), [("yes", "Alien"), ("no", "Heat")])
async def test_a_doubt_about_the_winner_is_settled_by_one_answer(text: str, winner: str) -> None:
    poll = want_alien()
    poll["cem"].unchecked = ALIEN
    assert (await poll.count()).provisional
    assert await reply(poll, text) == winner
    assert (is_firm(await poll.count()), await poll.list_asked()) == (True, {})


async def test_a_doubt_about_a_loser_leaves_the_result_firm() -> None:
    poll = want_alien()
    poll["cem"].unchecked = frozenset({"Heat"})
    assert (is_firm(await poll.count()), await poll.list_asked()) == (True, {})


async def test_not_possible_holds_until_a_mark_takes_it_back() -> None:
    poll = want_alien()
    poll["cem"].unchecked = ALIEN
    await poll.count()
    await reply(poll, "no")
    poll["cem"].unchecked = frozenset()
    assert name_result(await poll.count(ProfileChanged(person="cem"), CastVote("cem", "Heat"))) == "Heat"
    assert [row.answer for row in await poll.list_rows("cem")] == ["no", "yes"]
    assert name_result(await poll.vote("-- -- yi")) == "Alien"


@pytest.mark.parametrize(
    ("before", "after", "winner"), [(0, 0, "Alien"), (1, 1, "Heat"), (0, 1, "Heat"), (1, 0, "Heat")]
)
async def test_a_no_to_what_the_twin_doubts_is_a_veto(before: int, after: int, winner: str) -> None:
    poll = want_alien()
    poll["cem"].unchecked = ALIEN if before else frozenset()
    await poll.vote("-- -- ni")
    poll["cem"].unchecked = ALIEN if after else frozenset()
    assert name_result(await poll.count(ProfileChanged(person="cem"))) == winner
    assert await poll.list_asked() == {}


async def test_a_no_is_only_a_taste_once_the_person_has_called_the_option_possible() -> None:
    poll = want_alien()
    poll["cem"].unchecked = ALIEN
    await poll.count()
    await reply(poll, "yes")
    assert name_result(await poll.vote("-- -- ni")) == "Alien"


async def test_a_no_to_a_time_is_a_veto_that_only_another_mark_on_it_takes_back() -> None:
    poll = ScriptedPoll(TIMES).rate("51 51 51")
    assert name_result(await poll.vote("-- -- n-")) == "late"
    assert name_result(await poll.count(CastVote("cem", "late"))) == "late"

    [times] = poll.config.question.lists
    await poll.count(ListsReviewed(lists=[replace(times, options=times.options[1:])]))
    await poll.count(CastVote("cem", "late"))
    assert name_result(await poll.count(ListsReviewed(lists=[times]))) == "late"
    assert name_result(await poll.vote("-- -- ii")) == "early"


async def test_leaving_takes_marks_and_answers_back() -> None:
    poll = ScriptedPoll(TIMES).rate("51 51 51")
    await poll.vote("-- -- ny")
    result = await poll.count(Left(person="cem"), Joined(person="cem", name="Cem"))
    assert (name_result(result), result.turnout.answered) == ("early", 0)


# Who has answered


async def test_a_poll_closes_early_only_once_every_option_is_marked_or_left_to_the_twin() -> None:
    poll = ScriptedPoll().rate("51 51 51")
    assert (await poll.count()).turnout.answered == 0
    assert (await poll.vote("yn y- --")).turnout.answered == 1
    assert (await poll.read("ben")).you.is_asked_again
    await poll.count(AcceptBallot("ben"), LeaveToTwin("cem"))
    states = [await poll.read(person) for person in poll.twins]
    assert [state.you.response for state in states] == ["voted", "voted", "delegated"]  # Ben has a mark of his own.
    assert states[0].progress.closed_by == "answered"


async def test_only_leaving_it_to_the_twin_holds_for_a_later_idea() -> None:
    poll = ScriptedPoll(WITH_IDEAS, size=4).rate("51 51 51 51")
    await poll.vote("yi")
    await poll.count(AcceptBallot("ben"), LeaveToTwin("cem"))
    result = await poll.count(CastVote("dev", answers={"Alien": "no", "Heat": "no"}, ideas={"film": make_option("Up")}))
    assert result.turnout.answered == 2
    assert [(await poll.read(person)).you.is_asked_again for person in poll.twins] == [True, True, False, False]


async def test_looks_right_covers_only_what_was_shown() -> None:
    poll = ScriptedPoll().rate("51 51 51")
    await poll.count()
    shown = [poll.config.question.options[0].id]
    assert (await poll.count(AcceptBallot("ana", shown))).turnout.answered == 0


async def test_an_accepted_ballot_stays_sealed_with_its_vetoes_and_doubts() -> None:
    poll = ScriptedPoll()
    poll["cem"].rules_out = ALIEN
    poll["cem"].unchecked = frozenset({"Heat"})
    await poll.vote("yi yi")
    result = await poll.count(AcceptBallot("cem"))
    state = await poll.read("ben")
    assert (state.progress.closed_by, state.winner, result.provisional) == ("answered", "Heat", True)
    assert state.people.voted == list(state.poll.voters) == ["ana", "ben"]
    assert await poll.list_asked() == {"cem": "unknown"}


async def test_declining_to_mark_is_an_answer_and_the_record_admits_the_guess() -> None:
    poll = ScriptedPoll().rate("43")
    await poll.count(LeaveToTwin("ana"))
    await poll.count(*(answer(asked, "Leave it to my twin") for asked in (await poll.history()).list_open_questions()))
    assert (await poll.read()).record.headline == "Best guess: Alien."


async def test_an_edited_option_is_a_new_one() -> None:
    poll = want_alien()
    await poll.vote("yi")
    [films] = poll.config.question.lists
    edited = replace(films, options=(make_option("Alien\nin 3D"), films.options[1]))
    assert (await poll.count(ListsReviewed(lists=[edited]))).turnout.answered == 0
    assert [row.answer for row in await poll.list_rows("ana")] == [None, "if_need_be"]


# The ballot


async def test_a_twin_suggests_nothing_that_may_break_a_limit_or_make_a_veto() -> None:
    poll = ScriptedPoll(make_list("film", *"abcde"), TIMES).rate("5155-14")
    poll["ana"].unchecked = frozenset("c")
    poll["ana"].rules_out = frozenset("d")
    await poll.count()
    rows = await poll.list_rows("ana")
    assert [row.suggested for row in rows] == ["yes", "no", None, "no", None, "if_need_be", "yes"]
    assert [row.option.label for row in rows if row.in_doubt] == ["c"]
    assert [row.option.label for row in await poll.list_rows("ben") if row.ruled_out] == ["d"]
    with pytest.raises(RequestError, match="view on: e"):
        await poll.count(AcceptBallot("ana"))


async def test_a_vote_for_no_is_a_mark_against_the_motion() -> None:
    poll = ScriptedPoll(MOTION)
    await poll.count(CastVote("ana", "No"))
    assert [(row.option.label, row.answer) for row in await poll.list_rows("ana")] == [("Yes", "no")]


async def test_an_idea_with_a_known_label_is_a_yes_to_that_option() -> None:
    poll = ScriptedPoll(WITH_IDEAS)
    await poll.count(CastVote("ana", ideas={"film": make_option("heat")}))
    assert [row.answer for row in await poll.list_rows("ana")] == [None, "yes"]


@pytest.mark.parametrize(
    ("vote", "status"),
    [
        (CastVote("ana"), 422),
        (CastVote("ana", "Up"), 422),
        (CastVote("ana", answers={"Up": "yes"}), 409),
        (CastVote("ana", ideas={"film": make_option("Up")}), 409),
    ],
)
async def test_what_is_not_on_the_ballot_is_refused(vote: CastVote, status: int) -> None:
    with pytest.raises(RequestError) as refusal:
        await ScriptedPoll().count(vote)
    assert refusal.value.status == status


@pytest.mark.parametrize("scores", [{"Yes": 0, "No": 2}, {"No": 0}])
async def test_a_low_score_for_no_lifts_no_veto_of_yes(scores: dict[str, float]) -> None:
    poll = ScriptedPoll(MOTION)
    poll["cem"].rules_out = frozenset({"Yes"})
    await poll.vote("y y")
    assert name_result(await poll.count(CastVote("cem", scores=scores))) == "No"
