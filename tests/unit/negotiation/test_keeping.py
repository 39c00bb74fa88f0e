"""A poll about lines of the plan always offers to keep them, and that changes nothing."""

import json
from copy import replace
from typing import Any
from unittest.mock import AsyncMock

import pytest

from negotiation.corrections import read_correction
from negotiation.questions.interface import ParseRequest
from negotiation.questions.llm import read_question
from negotiation.questions.understanding import describe_understanding
from negotiation.room_state.keeping import describe_change
from offline.questions.parser import OfflineQuestionParser
from parley.context import BriefedDecision, ProjectBriefing
from parley.options import KEEP_AS_IT_IS, OptionList, make_option
from parley.profile.tastes import Preference
from parley.rooms.config import RoomConfig
from parley.rooms.requests import ListRequest
from parley.rooms.results import Result
from parley.rooms.submissions import CloseRequested, ListsReviewed
from tests.ledgers import make_amendment
from tests.unit.privacy.group import Group
from tests.unit.rating.decisions import DINNER, WHEN, make_list, mark_changes, open_room
from tests.unit.rating.fixtures import PEANUT
from tests.unit.wording import Containing

LINE = "old-1"
PLACE = make_list("place", "Park", "Hall")
TASKS = {"name": "work", "kind": "tasks", "options": ["Posters", "Tickets"]}


@pytest.fixture
async def group() -> Group:
    group = await Group.create(ana="", ben="", cy="")
    await group.world.amend_plan(make_amendment("old", "Which song?", "Hymn", at=group.world.clock.now()))
    return group


async def list_offered(group: Group, room: str) -> list[str]:
    return [row.option.label for listed in (await group.read(room, "ana")).poll.lists for row in listed.rows]


async def read_with_llm(group: Group, room: str) -> RoomConfig:
    return replace((await group.get_history(room)).get_config(), model="scripted")


async def choose(group: Group, room: str, *labels: str) -> Result:
    """Everybody says yes to these options and no to the others, and the poll closes."""
    answers = {label: "yes" if label in labels else "no" for label in await list_offered(group, room)}
    for person in group.twins:
        result = await group.vote(room, person, answers=answers)
    assert (await group.get_history(room)).status == "closed"
    return result


@pytest.mark.parametrize(
    ("lists", "liked"),
    [
        ([PLACE], []),
        ([PLACE], ["Park"]),
        ([PLACE | {"picks": 2}], ["Park", "Hall"]),
        ([WHEN], ["Friday"]),
        ([PLACE, DINNER], ["rice"]),
        ([TASKS], ["Posters", "Tickets"]),
        ([TASKS, PLACE], ["Posters", "Tickets"]),
    ],
)
async def test_if_it_wins_or_ties_nothing_else_is_adopted(group: Group, lists: list[Any], liked: list[str]) -> None:
    room = await open_room(group, *lists, ends=[LINE])
    result = await choose(group, room, KEEP_AS_IT_IS, *liked)
    assert ([option.keeps_plan for option in result.adopted], result.ends) == ([True], ())
    record = (await group.read(room, "ana")).record
    assert record.headline == "Decided: Keep it as it is."
    assert "left open" not in str(record)


@pytest.mark.parametrize(
    ("lists", "liked"),
    [([PLACE], ["Park"]), ([WHEN], ["Friday"]), ([PLACE, DINNER], ["Park", "rice"]), ([TASKS], ["Posters", "Tickets"])],
)
async def test_a_winner_that_is_marked_as_a_change_replaces_the_lines(
    group: Group, lists: list[Any], liked: list[str]
) -> None:
    room = await open_room(group, *map(mark_changes, lists), ends=[LINE])
    assert (await group.read(room, "ana")).poll.ends_heading == Containing("Only", f"“{liked[0]}”", "replace")
    result = await choose(group, room, *liked)
    assert ([option.label for option in result.adopted], result.ends) == (liked, (LINE,))
    assert "left open" not in str((await group.read(room, "ana")).record).lower()


@pytest.mark.parametrize("changes", [None, ["Ballad"]])
async def test_without_an_llm_any_other_winner_leaves_the_plan_as_it_is(
    group: Group, changes: list[str] | None
) -> None:
    room = await open_room(group, make_list("song", "Ballad", "No change") | {"changes": changes}, ends=[LINE])
    result = await choose(group, room, "No change")

    assert (result.winner.label, result.ends) == ("No change", ())
    assert "the plan stays as it is" in (await group.read(room, "ana")).record.headline
    assert [(line.text, line.state) for line in (await group.world.read_plan()).lines.values()] == [("Hymn", "holds")]


async def test_an_option_that_is_marked_as_a_change_later_is_a_new_one(group: Group) -> None:
    room = await open_room(group, PLACE, ends=[LINE])
    config = (await group.get_history(room)).get_config()
    lists = await read_correction(config, [ListRequest(**PLACE, changes=["Park"])], OfflineQuestionParser())

    assert [option in config.question.options for option in lists[0].options] == [False, True]


def test_only_an_option_can_be_marked_as_a_change() -> None:
    with pytest.raises(ValueError, match="'Lake' is in `changes`"):
        ListRequest(**PLACE, changes=["Lake"])


async def test_it_is_offered_once_after_a_correction_and_only_about_the_plan(group: Group) -> None:
    room = await open_room(group, make_list("place", "Park", "keep it as it is"), ends=[LINE])
    assert await list_offered(group, room) == ["Park", KEEP_AS_IT_IS]
    await group.submit(room, ListsReviewed(lists=[OptionList(name="place", options=[make_option("Hall")])]))
    assert await list_offered(group, room) == ["Hall", KEEP_AS_IT_IS]
    assert await list_offered(group, await open_room(group, PLACE)) == ["Park", "Hall"]


async def test_the_no_of_a_motion_is_that_option_and_says_so(group: Group) -> None:
    room = await open_room(group, make_list("drop it", "Yes", "No"), ends=[LINE])
    preview = describe_understanding(await read_with_llm(group, room))
    assert Containing("“No” keeps", "“Yes”", "replace 1 line") in preview.notes
    await group.vote(room, "ana", option="No")
    result = await group.submit(room, CloseRequested())
    assert (result.winner.text, result.winner.keeps_plan, result.ends) == ("No\nKeep it as it is", True, ())


@pytest.mark.parametrize(("label", "no_change"), [("Keep it", ""), ("Same as before", "Same as before")])
async def test_the_organisers_own_option_for_no_change_is_that_option(group: Group, label: str, no_change: str) -> None:
    written = {"name": "song", "options": [{"label": label}, {"label": "Keep it short"}], "no_change": no_change}
    model = AsyncMock(complete=AsyncMock(return_value=json.dumps({"lists": [written]})))
    request = ParseRequest(question=f"{label}, or keep it short?", asked_at=group.world.clock.now())
    room = await open_room(group, PLACE, ends=[LINE])
    await group.submit(room, ListsReviewed(lists=(await read_question(model, request)).lists))

    assert await list_offered(group, room) == [label, "Keep it short"]
    assert describe_change(await read_with_llm(group, room)) == f"Every option but “{label}” would replace"
    result = await choose(group, room, label)
    assert (result.winner.keeps_plan, result.ends) == (True, ())


async def test_twins_judge_it_by_the_lines_that_it_keeps_and_never_veto_it() -> None:
    group = await Group.create_keyless(ana=[Preference(subject="peanut stew", score=1)], ben=[PEANUT])
    decision = BriefedDecision(heading="Dinner", lines={LINE: "We eat peanut stew."})
    project = AsyncMock()
    project.load_briefing.return_value = ProjectBriefing(decisions=[decision])
    project.load_budgets.return_value = ()
    room = await open_room(group, make_list("dinner", "rice"), ends=[LINE])
    await group.submit(room, ListsReviewed(), project=project)

    assert (await group.find_scores(room, "ana"))[KEEP_AS_IT_IS] > 3
    assert (await group.find_scores(room, "ben"))[KEEP_AS_IT_IS] == 0
    assert not (await group.read(room, "ana")).poll.lists[0].rows[-1].set_aside
