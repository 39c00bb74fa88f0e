"""What other people do in a room never lifts somebody's veto. The twins and the room are real."""

from negotiation.corrections import read_correction
from offline.questions.parser import OfflineQuestionParser
from parley.options import Dish, Facts
from parley.profile.food import Diet
from parley.profile.values import ProfileValue
from parley.rooms.requests import ListRequest, OptionRequest
from parley.rooms.results import Result
from parley.rooms.submissions import Joined, Left, ListsReviewed, ProfileChanged, Removed, Reopened
from tests.fakes.room_people import make_list
from tests.unit.privacy.group import Group, add_entry
from tests.unit.rating.fixtures import PEANUT, like


def summarise(result: Result) -> tuple[str | None, bool]:
    return result.winner.label if result.winner else None, result.provisional


def cook(label: str, *contains: str) -> OptionRequest:
    return OptionRequest(text=label, facts=Facts(dishes=[Dish(label=label, contains=contains)]))


async def edit(group: Group, room: str, *options: str | OptionRequest) -> Result:
    config = (await group.get_history(room)).get_config()
    lists = await read_correction(config, [ListRequest(name="dinner", options=options)], OfflineQuestionParser())
    return await group.submit(room, ListsReviewed(lists=lists))


async def vote(group: Group, room: str, person: str, scores: dict[str, float]) -> Result:
    return await group.vote(room, person, scores=scores)


async def learn(group: Group, room: str, value: ProfileValue) -> Result:
    await add_entry(group, "vera", value, disclosed=False)
    return await group.submit(room, ProfileChanged(person="vera"))


async def test_a_veto_holds_however_many_friends_join() -> None:
    friends = [f"friend{number}" for number in range(12)]
    group = await Group.create(vera=[PEANUT], omar=[like("rice")], **dict.fromkeys(friends, ""))
    room = await group.decide("Peanut stew", "Rice", participants=("vera", "omar"), wait_for_people=True)
    for friend in friends:
        await group.submit(room, Joined(person=friend, name=friend))
        assert summarise(await vote(group, room, friend, {"Peanut stew": 5, "Rice": 3})) == ("Rice", False), friend


async def test_a_vote_lifts_no_veto_against_an_option_that_replaced_its_own() -> None:
    group = await Group.create(vera=[PEANUT], omar=[like("curry")])
    room = await group.decide(cook("Curry", "peanut"), "Rice", wait_for_people=True)
    assert summarise(await vote(group, room, "vera", {"Curry": 5, "Rice": 3})) == ("Curry", False)
    result = await edit(group, room, cook("Curry", "peanut", "peanut oil"), "Rice")
    assert summarise(result) == ("Rice", False), "her vote was about the earlier recipe"


async def test_a_vote_covers_exactly_the_limits_that_stood_when_it_was_cast() -> None:
    group = await Group.create(vera=[Diet(name="vegetarian")], omar="")
    scores = {"Chicken with peanuts": 5.0, "Rice": 3.0}
    room = await group.decide(*scores, wait_for_people=True)
    await vote(group, room, "vera", scores)
    assert summarise(await learn(group, room, like("jazz"))) == ("Chicken with peanuts", False)

    result = await learn(group, room, PEANUT)
    assert (summarise(result)[0], [question.person for question in result.questions if question.is_veto]) == (
        "Rice",
        ["vera"],
    )
    assert summarise(await vote(group, room, "vera", scores)) == ("Chicken with peanuts", False)


async def test_a_no_to_a_time_outlasts_removing_and_adding_it() -> None:
    first, second = "16 March 2030", "17 March 2030"
    group = await Group.create_keyless(vera="", omar="", ida="")
    room = await group.decide(first, second, wait_for_people=True)
    await vote(group, room, "vera", {first: 0, second: 3})
    await edit(group, room, second)
    await edit(group, room, first, second)
    await vote(group, room, "omar", {first: 5, second: 3})
    assert summarise(await vote(group, room, "ida", {first: 5, second: 3}))[0] == second


async def test_a_veto_against_a_whole_menu_outlasts_removal() -> None:
    group = await Group.create(vera=[Diet(name="vegetarian")], omar=[like("steak")], ida=[like("steak")])
    room = await group.decide(lists=[ListRequest(name="menu", options=["Steak", "Bacon"], picks=2)])
    assert (await group.submit(room, Reopened())).outcome == "all_vetoed"
    assert (await group.submit(room, Removed(person="vera"))).outcome == "all_vetoed"


async def test_a_veto_outlasts_its_twin_and_ends_when_its_person_leaves() -> None:
    group = await Group.create(vera=[PEANUT], omar=[like("peanut stew")], ida=[like("peanut stew")])
    room = await group.decide("Peanut stew", "Rice", wait_for_people=True)
    del group.twins["vera"]
    assert summarise(await group.submit(room, ProfileChanged(person="vera")))[0] == "Rice"
    assert summarise(await group.submit(room, Left(person="vera"))) == ("Peanut stew", False)


async def test_removal_drops_ratings_and_says_if_it_discards_vetoes() -> None:
    group = await Group.create(vera=[PEANUT], omar="", ida="")
    room = await group.decide("Peanut stew", "Rice", "Apples", wait_for_people=True)
    await vote(group, room, "vera", {"Rice": 5, "Apples": 0})
    await vote(group, room, "omar", {"Peanut stew": 5, "Rice": 3, "Apples": 4})
    assert summarise(await group.submit(room, Removed(person="vera")))[0] == "Apples"
    assert "vera" not in (await group.read(room, "omar")).record.model_dump_json().lower()

    assert summarise(await group.submit(room, Removed(person="vera", discards_vetoes=True)))[0] == "Peanut stew"
    assert "discarded" in str((await group.read(room, "ida")).record)


async def test_an_allergen_vetoes_the_yes_of_a_motion() -> None:
    group = await Group.create(vera=[PEANUT], omar="", ida="")
    room = await group.decide(
        question="Shall we?", lists=[make_list("cook peanut stew", "Yes", "No")], wait_for_people=True
    )
    await vote(group, room, "omar", {"Yes": 5})
    assert summarise(await vote(group, room, "ida", {"Yes": 5})) == ("No", False)


async def test_a_menu_of_which_only_a_skipped_dish_is_left_is_not_adopted() -> None:
    group = await Group.create(vera=[Diet(name="vegetarian")], omar=[PEANUT, like("steak")], ida=[like("steak")])
    menu = ListRequest(name="menu", options=["Steak", "Peanut noodles", "Peanut soup"], picks=2)
    room = await group.decide(lists=[menu])
    assert (await group.submit(room, Reopened())).outcome == "all_vetoed"
