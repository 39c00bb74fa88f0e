"""What the writer of a person's account reads, and when it writes again."""

from copy import replace
from datetime import timedelta
from itertools import product

import pytest

from parley.events.twin import EntriesLinked, PreferenceStated, TwinEvent
from parley.identity import new_transaction
from parley.journal import NewEvent
from parley.profile.categories import CATEGORY_TITLES, EntryCategory
from parley.profile.entries import Statement
from parley.profile.scope import Scope
from parley.profile.tastes import Preference
from parley.profile.time import Availability
from parley.schedule import Interval
from tests.unit.actors.world import NOW, PROJECT
from tests.unit.profile.pair import VALUE, Pair


@pytest.fixture
async def pair() -> Pair:
    pair = Pair()
    await pair.restart()
    return pair


def like(subject: str, years_ago: int, category: EntryCategory | None = None, quote: str = "") -> PreferenceStated:
    at = NOW - timedelta(days=365 * years_ago)
    value = Preference(subject=subject, score=1)
    statement = Statement(value=value, quote=quote or f"I love {subject}.", origin="llm", stated_at=at, valid_from=at)
    return PreferenceStated(statement=replace(statement, filed_under=category))


async def append(pair: Pair, *events: TwinEvent) -> list[str]:
    batch = [NewEvent(stream="twin/ana", key=new_transaction(), occurred_at=NOW, event=event) for event in events]
    await pair.world.journal.append(batch, new_transaction())
    return [str(new.id) for new in batch]


async def write(pair: Pair) -> str:
    """Have the account written, and return its prompt."""
    await pair.ana.editor.refresh_values(force=True)
    return pair.model.prompts["WrittenValues"][-1]


async def test_a_flood_of_new_entries_crowds_out_no_category_and_no_year(pair: Pair) -> None:
    rare = [like(f"{category} of {age} years ago", age, category) for category, age in product(CATEGORY_TITLES, (1, 5))]
    await append(pair, *rare, *(like(f"film {number}", 0, "leisure") for number in range(400)))
    prompt = await write(pair)
    assert [stated for stated in rare if stated.statement.quote not in prompt] == []
    assert len(prompt) < 25_000


async def test_a_view_on_a_project_is_in_the_account_and_counts_only_there(pair: Pair) -> None:
    view = like("zqxbanners", 0).statement.limit_to(Scope(project=PROJECT))
    await append(pair, PreferenceStated(statement=view))
    [by_code] = (await pair.summarise()).account
    assert by_code.text == "I love zqxbanners. (in Trip)"

    assert "zqxbanners (in Trip)" in await write(pair)
    assert await pair.list_values() == [VALUE]
    for project, expected in (PROJECT, [VALUE]), ("choir", []):
        policy = await pair.ana.policies.load(project)
        assert [statement.text for statement in policy.profile.value_summary] == expected


async def test_an_ended_view_does_not_return_in_other_words(pair: Pair) -> None:
    await pair.world.upload("ana", "diary.md", "My Fridays belong to the zqxclub and its saxophones.")
    await append(pair, like("jazz", 1))
    await pair.restart()
    assert "zqxclub" in await write(pair)

    await pair.say("That music bores me now.", kind="dislike", object="jazz")
    prompt = await write(pair)
    assert "zqxclub" not in prompt
    assert "bores me now" in prompt


async def test_a_view_outlasts_another_in_the_same_sentence(pair: Pair) -> None:
    await append(pair, *(like(subject, 1, quote="I adore jazz and chess.") for subject in ("jazz", "chess")))
    await pair.say("That music bores me now.", kind="dislike", object="jazz")
    prompt = await write(pair)
    assert "adore jazz" not in prompt
    assert "Loves chess" in prompt

    await pair.say("That game bores me too.", kind="dislike", object="chess")
    assert await pair.list_values() == []


async def test_it_is_written_once_more_when_what_it_cites_ends(pair: Pair) -> None:
    await append(pair, like("jazz", 1))
    await write(pair)
    await pair.say("That music bores me now.", kind="dislike", object="jazz")
    assert pair.scheduled

    for _ in range(2):
        await pair.ana.editor.refresh_values()
    assert ["I love jazz" in prompt for prompt in pair.model.prompts["WrittenValues"]] == [True, False]
    assert await pair.list_values() == [VALUE]


@pytest.mark.parametrize(("relation", "versions"), [("ends", [True, False]), ("repeats", [True])])
async def test_only_a_link_that_ends_what_it_cites_has_it_written_again(
    pair: Pair, relation: str, versions: list[bool]
) -> None:
    [earlier] = await append(pair, like("jazz", 2))
    await write(pair)
    [later] = await append(pair, like("quiet music", 1))
    await append(pair, EntriesLinked(later=later, earlier=earlier, relation=relation))
    await pair.ana.editor.refresh_values()
    assert ["jazz" in prompt for prompt in pair.model.prompts["WrittenValues"]] == versions


@pytest.mark.parametrize(("days_left", "limits"), [(-1, 0), (1, 1)])
async def test_an_absence_is_a_limit_until_it_is_over(pair: Pair, days_left: int, limits: int) -> None:
    away = Interval(start=NOW - timedelta(days=7), end=NOW + timedelta(days=days_left))
    value = Availability(intervals=(away,))
    statement = Statement(value=value, quote="I am away.", origin="llm", stated_at=away.start, valid_from=away.start)
    await append(pair, PreferenceStated(statement=statement))
    assert len((await pair.summarise()).limits) == limits
