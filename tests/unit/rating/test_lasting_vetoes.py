"""What other people do in a room never lifts somebody's veto. The twins and the room are real."""

import pytest

from negotiation.corrections import read_correction
from negotiation.poll.ballots import fill_ballot
from offline.questions.parser import OfflineQuestionParser
from parley.attributes import OptionAttributes, RoomRules
from parley.errors import RequestError
from parley.issues.request import IssueRequest, OptionRequest
from parley.rooms.results import Result
from parley.rooms.submissions import (
    CandidateAnswer,
    IssuesReviewed,
    Joined,
    Left,
    Mark,
    ProfileChanged,
    Removed,
    Reopened,
)
from tests.unit.privacy.group import Group

ALLERGY = "I am allergic to peanuts."


def summarise(result: Result) -> tuple[str | None, bool]:
    return result.winner.label if result.winner else None, result.provisional


async def test_a_veto_holds_however_many_friends_join() -> None:
    friends = [f"friend{number}" for number in range(12)]
    group = await Group.create(vera=ALLERGY, omar="I love rice.", **dict.fromkeys(friends, ""))
    room = await group.decide("Peanut stew", "Rice", participants=("vera", "omar"), mode="poll")
    for friend in friends:
        join = Joined(person=friend, name=friend)
        vote = (await group.get_paper(room)).parse_vote(friend, None, {"Peanut stew": 5, "Rice": 3})
        assert summarise(await group.submit(room, join, vote)) == ("Rice", False), friend


def build_menu(label: str = "Curry", id: str = "curry", **attributes: list[str]) -> tuple[IssueRequest, ...]:
    curry = OptionRequest(id=id, label=label, attributes=OptionAttributes(**attributes))
    pizza = OptionRequest(label="Pizza", attributes=OptionAttributes(free_from=["peanut"]))
    return (IssueRequest(name="dinner", options=(curry, pizza)),)


async def edit(group: Group, room: str, issues: tuple[IssueRequest, ...]) -> Result:
    parsed = await read_correction(await group.get_history(room), issues, OfflineQuestionParser())
    return await group.submit(room, IssuesReviewed(issues=parsed.issues))


async def test_a_vote_lifts_no_veto_against_an_option_that_replaced_its_own() -> None:
    group = await Group.create(vera=ALLERGY, omar="I love curry.")
    room = await group.decide(issues=build_menu(free_from=["peanut"]))
    assert summarise(await vote(group, room, "vera", {"Curry": 5})) == ("Curry", False)
    assert summarise(await edit(group, room, build_menu(id="second", contains=["peanut"]))) == ("Pizza", False)
    assert summarise(await vote(group, room, "vera", {"Curry": 5})) == ("Curry", False)

    result = await edit(group, room, build_menu(id="third", contains=["peanut", "peanut oil"]))
    assert summarise(result) == ("Pizza", False), "her vote was about the earlier recipe"


@pytest.mark.parametrize("edited", [build_menu("Curry", contains=["peanut"]), build_menu("Cury")])
async def test_an_option_can_be_edited_only_until_the_first_vote(edited: tuple[IssueRequest, ...]) -> None:
    group = await Group.create(vera="", omar="")
    room = await group.decide(issues=build_menu(contains=["milk"]), wait_for_people=True)
    await edit(group, room, build_menu())
    await vote(group, room, "vera", {"Pizza": 5})
    with pytest.raises(RequestError, match="“Curry” cannot be edited") as refusal:
        await edit(group, room, edited)
    assert refusal.value.status == 409


async def test_an_option_that_stays_keeps_its_details_and_its_votes() -> None:
    group = await Group.create(vera=f"{ALLERGY}\n\nI love pizza.", omar="")
    room = await group.decide(issues=build_menu(id="first", free_from=["peanut"]))
    await vote(group, room, "vera", {"Curry": 5, "Pizza": 3})
    before = (await group.get_paper(room)).issues[0].candidates
    assert summarise(await edit(group, room, list_options("Curry", "Pizza", "Rice"))) == ("Curry", False)
    assert (await group.get_paper(room)).issues[0].candidates[:2] == before


async def test_an_option_that_is_added_again_has_a_new_id_and_no_votes() -> None:
    group = await Group.create(vera="", omar="")
    room = await group.decide("Climbing", "Chess", wait_for_people=True)
    await vote(group, room, "vera", {"Climbing": 5, "Chess": 3})
    await edit(group, room, list_options("Chess"))
    for _ in range(2):
        await edit(group, room, list_options("Climbing", "Chess"))
        assert [candidate.id for candidate in (await group.get_paper(room)).issues[0].candidates] == [
            "climbing (2)",
            "chess",
        ]
    assert await read_form(group, room) == {"Climbing": None, "Chess": "if_need_be"}


async def read_form(group: Group, room: str) -> dict[str, str | None]:
    """Return what the page preselects on Vera's ballot, by label."""
    [section] = fill_ballot(await group.get_history(room), "vera")
    return {row.option.label: row.answer or row.suggested for row in section.rows}


async def test_the_ballot_preselects_no_yes_that_would_lift_a_new_veto() -> None:
    group = await Group.create(vera=ALLERGY, omar="I love curry.")
    room = await group.decide(issues=build_menu(free_from=["peanut"]))
    await vote(group, room, "vera", {"Curry": 5, "Pizza": 3})
    assert await read_form(group, room) == {"Curry": "yes", "Pizza": "if_need_be"}
    await edit(group, room, build_menu(id="second", contains=["peanut"]))
    assert await read_form(group, room) == {"Curry": "no", "Pizza": "if_need_be"}


async def test_a_refusal_outweighs_the_choice_of_a_combination_which_takes_no_score() -> None:
    group = await Group.create(vera="", omar="I love curry.")
    place = IssueRequest(name="place", options=(OptionRequest(label="Garden"),))
    room = await group.decide(issues=(*build_menu(), place))
    paper = await group.get_paper(room)
    with pytest.raises(RequestError, match="combines several options"):
        paper.parse_vote("vera", None, {"Curry · Garden": 5})
    vote = paper.parse_vote("vera", "Curry · Garden", {})
    refusal = Mark(issue="dinner", candidate="curry", says="impossible")
    answer = CandidateAnswer(person="vera", question="q", marks=(refusal,))
    assert summarise(await group.submit(room, vote, answer)) == ("Pizza · Garden", False)


def list_options(*labels: str, name: str = "dinner") -> tuple[IssueRequest, ...]:
    return (IssueRequest(name=name, options=tuple(OptionRequest(label=label) for label in labels)),)


async def vote(group: Group, room: str, person: str, scores: dict[str, float]) -> Result:
    return await group.submit(room, (await group.get_paper(room)).parse_vote(person, None, scores))


async def learn(group: Group, room: str, text: str) -> Result:
    await group.world.upload("vera", f"{len(text)}.md", text, shared=False)
    group.twins["vera"] = await group.world.twin("vera")
    return await group.submit(room, ProfileChanged(person="vera"))


async def test_a_vote_covers_exactly_the_constraints_that_stood_when_it_was_cast() -> None:
    group = await Group.create(vera="I am vegetarian.", omar="")
    room = await group.decide("Chicken with peanuts", "Rice", wait_for_people=True)
    await vote(group, room, "vera", {"Chicken with peanuts": 5, "Rice": 3})
    assert summarise(await learn(group, room, "I love jazz.")) == ("Chicken with peanuts", False)

    result = await learn(group, room, ALLERGY)
    assert (summarise(result)[0], result.turnout.answered) == ("Rice", 1)
    result = await vote(group, room, "vera", {"Chicken with peanuts": 5, "Rice": 3})
    assert (summarise(result), result.turnout.answered) == (("Chicken with peanuts", False), 1)


async def test_a_vote_that_an_edit_overtook_is_about_the_earlier_version() -> None:
    group = await Group.create(vera=ALLERGY, omar="I love curry.")
    room = await group.decide(issues=build_menu(free_from=["peanut"]))
    slow = (await group.get_paper(room)).parse_vote("vera", "Curry", {}).replace(version=0)
    await edit(group, room, build_menu(contains=["peanut"]))
    assert summarise(await group.submit(room, slow)) == ("Pizza", False)


async def test_fewer_details_end_no_veto() -> None:
    group = await Group.create(vera=ALLERGY, omar="I love curry.")
    room = await group.decide(issues=build_menu(contains=["peanut"]))
    result = await edit(group, room, build_menu(id="second"))
    assert summarise(result) == ("Pizza", False)
    answer = (await group.get_paper(room)).parse_answer(result.questions[0], "yes")
    assert summarise(await group.submit(room, answer)) == ("Curry", False)


async def rule_out(group: Group, room: str, label: str) -> None:
    [mark] = (await group.get_paper(room)).parse_vote("vera", label, {}).marks
    await group.submit(room, CandidateAnswer(person="vera", question="q", marks=(mark.replace(says="impossible"),)))


@pytest.mark.parametrize(("label", "name"), [("Climbing", "dinner"), ("CLIMBING!", "dinner"), ("Climbing", "outing")])
async def test_an_own_refusal_outlasts_removing_and_adding_the_option(label: str, name: str) -> None:
    group = await Group.create(vera="", omar="")
    room = await group.decide("Climbing", "Chess")
    await rule_out(group, room, "Climbing")
    await vote(group, room, "omar", {"Climbing": 5})
    await edit(group, room, list_options("Chess"))
    await edit(group, room, list_options(label, "Chess", name=name))
    assert summarise(await vote(group, room, "omar", {label: 5, "Chess": 3}))[0] == "Chess"
    assert summarise(await vote(group, room, "vera", {label: 5}))[0] == label


async def test_a_removed_option_that_somebody_proposes_again_keeps_its_veto() -> None:
    group = await Group.create(vera="", omar="")
    rules = RoomRules(other_options_welcome=True)
    room = await group.decide("Climbing", "Chess", rules=rules, wait_for_people=True)
    await rule_out(group, room, "Climbing")
    await edit(group, room, list_options("Chess"))
    result = await group.vote(room, "omar", answers={"dinner": {"chess": "if_need_be"}}, ideas={"dinner": "Climbing"})
    assert summarise(result)[0] == "Chess"


@pytest.mark.parametrize(("changes_mind", "winner"), [(False, "17 March 2030"), (True, "16 March 2030")])
async def test_a_time_that_is_added_again_inherits_only_a_no_that_stands(changes_mind: bool, winner: str) -> None:
    first = "16 March 2030"
    second = "17 March 2030"
    group = await Group.create(vera="", omar="", ida="")
    room = await group.decide(issues=list_options(first, second, name="day"), wait_for_people=True)
    await vote(group, room, "vera", {first: 0, second: 3})
    if changes_mind:
        await vote(group, room, "vera", {first: 5, second: 3})
    await edit(group, room, list_options(second, name="day"))
    await edit(group, room, list_options(first, second, name="day"))
    await vote(group, room, "omar", {first: 5, second: 3})
    assert summarise(await vote(group, room, "ida", {first: 5, second: 3}))[0] == winner


async def test_a_no_to_a_time_outlasts_a_partial_vote_and_a_new_label_but_not_a_new_day() -> None:
    first = "16 March 2030 at 7pm"
    second = "17 March 2030 at 7pm"
    group = await Group.create(vera="", omar="", ida="")
    room = await group.decide(issues=list_options(first, second, name="day"), rule="star")
    await vote(group, room, "vera", {first: 0})
    await vote(group, room, "vera", {second: 3})
    for label, wins in ((first, False), ("16 March 2030 at 7:30pm", False), ("18 March 2030 at 7pm", True)):
        await edit(group, room, list_options(label, second, name="day"))
        await vote(group, room, "omar", {label: 5, second: 3})
        result = await vote(group, room, "ida", {label: 5, second: 3})
        assert summarise(result)[0] == (label if wins else second)
    assert summarise(await edit(group, room, list_options(first, name="day")))[0] is None


async def test_a_veto_against_a_whole_menu_outlasts_removal() -> None:
    group = await Group.create(vera="I am vegetarian.", omar="I love steak.", ida="I love steak.")
    [menu] = list_options("Steak", "Bacon")
    room = await group.decide(issues=(menu.replace(kind="subset"),))
    assert (await group.submit(room, Reopened())).outcome == "all_vetoed"
    assert (await group.submit(room, Removed(person="vera"))).outcome == "all_vetoed"


@pytest.mark.parametrize("is_removed", [True, False], ids=["removed", "only her twin is gone"])
async def test_a_twins_veto_outlasts_removing_and_adding_the_option(is_removed: bool) -> None:
    label = "Peanut stew"
    group = await Group.create(vera=ALLERGY, omar="I love stew.", ida="I love stew.")
    room = await group.decide("Peanut stew", "Rice")
    del group.twins["vera"]
    assert summarise(await group.submit(room, Removed(person="vera") if is_removed else Reopened()))[0] == "Rice"
    await vote(group, room, "omar", {"Rice": 3})
    await edit(group, room, list_options("Rice"))
    assert summarise(await edit(group, room, list_options(label, "Rice"))) == ("Rice", not is_removed)
    assert summarise(await group.submit(room, Left(person="vera"))) == (label, False)


async def test_a_copy_of_an_option_inherits_a_removed_persons_veto() -> None:
    group = await Group.create(vera=ALLERGY, omar="I love stew.", ida="I love stew.")
    room = await group.decide("Peanut stew", "Rice")
    await group.submit(room, Removed(person="vera"))
    assert summarise(await edit(group, room, list_options("Peanut stew", "Peanut stew!", "Rice")))[0] == "Rice"


async def test_a_no_to_a_task_outlasts_other_hours() -> None:
    def list_issues(hours: int) -> tuple[IssueRequest, ...]:
        tickets = IssueRequest(name="buy tickets", kind="assignment", hours=hours)
        return *list_options("Opera (€80)", "Cinema (€10)"), tickets

    group = await Group.create(vera="I can spend at most 30 euros.", omar="I love opera.", ida="I love opera.")
    room = await group.decide(issues=list_issues(1))
    await vote(group, room, "ida", {"Omar": 5})
    await vote(group, room, "omar", {"Omar": 0})
    await group.submit(room, Removed(person="vera"))
    await edit(group, room, list_issues(2))
    assert summarise(await vote(group, room, "ida", {"Omar": 5}))[0] == "Cinema (€10) · Ida"
    state = await group.read(room, "ida")
    assert state.result.tally.present == 2, "no count shows that she had a veto"


async def test_removal_drops_scores_and_says_if_it_discards_vetoes() -> None:
    group = await Group.create(vera=ALLERGY, omar="", ida="")
    room = await group.decide("Peanut stew", "Rice", "Apples")
    await vote(group, room, "vera", {"Rice": 5, "Apples": 0})
    await vote(group, room, "omar", {"Peanut stew": 5, "Rice": 3, "Apples": 4})
    assert summarise(await group.submit(room, Removed(person="vera")))[0] == "Apples"
    assert "vera" not in (await group.read(room, "omar")).record.model_dump_json().lower()

    assert summarise(await group.submit(room, Removed(person="vera", discards_vetoes=True)))[0] == "Peanut stew"
    assert "discarded" in str((await group.read(room, "ida")).record)


@pytest.mark.parametrize("where", ["question", "yes"])
async def test_an_allergen_vetoes_the_yes_of_a_yes_no_question(where: str) -> None:
    group = await Group.create(vera=ALLERGY, omar="", ida="")
    yes = OptionRequest(label="yes", attributes=OptionAttributes(contains=["peanut"] * (where == "yes")))
    question = "Shall we cook peanut stew?" if where == "question" else "Shall we order the special?"
    room = await group.decide(
        question=question, issues=(IssueRequest(name="x", options=(yes, OptionRequest(label="no"))),)
    )
    await vote(group, room, "omar", {"yes": 5})
    assert summarise(await vote(group, room, "ida", {"yes": 5})) == ("no", False)


async def test_a_room_waits_for_earlier_voters_to_see_an_added_time() -> None:
    group = await Group.create(vera="", omar="")
    room = await group.decide(issues=list_options("16 June", "17 June"), expected=2)
    await vote(group, room, "vera", {"16 June": 0, "17 June": 0})
    await edit(group, room, list_options("16 June", "17 June", "18 June"))
    assert (await vote(group, room, "omar", {"18 June": 5})).turnout.answered == 1
    assert (await vote(group, room, "vera", {"18 June": 5})).turnout.is_complete


async def test_a_doubted_vote_stays_in_the_turnout_but_keeps_the_room_open() -> None:
    group = await Group.create(vera="", omar="")
    room = await group.decide("Peanut stew", "Rice", expected=2)
    scores = {"Peanut stew": 5, "Rice": 3}
    await vote(group, room, "vera", scores)
    assert (await learn(group, room, ALLERGY)).turnout.answered == 1
    await vote(group, room, "omar", scores)
    assert (await group.get_history(room)).status == "open"
    await vote(group, room, "vera", {"Peanut stew": 0, "Rice": 3})
    assert (await group.get_history(room)).closed_by == "answered"
