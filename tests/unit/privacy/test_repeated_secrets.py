"""What a person has told in confidence stays secret, although another of their texts states it too."""

from copy import replace
from datetime import timedelta
from typing import Any

import pytest

from parley.journal import NewEvent
from parley.profile.tastes import Preference
from tests.fakes.events import make_stated
from tests.profiles import make_entry
from tests.unit.actors.world import PROJECT
from tests.unit.parsers.builders import NOW
from tests.unit.profile.pair import DIARY, VALUE, Pair

YESTERDAY = NOW - timedelta(days=1)
COPY = {"quote": "I love sushi.", "stated_at": YESTERDAY, "audience": "group"}
SECRET = {"quote": "Sushi is my vice.", "stated_at": NOW, "private": True, "confidential": True, "audience": "self"}


async def state(pair: Pair, fields: dict[str, Any]) -> None:
    entry = replace(
        make_entry(Preference(subject="sushi", score=1)),
        origin="llm",
        status="suggested",
        valid_from=fields["stated_at"],
        **fields,
    )
    new = NewEvent(stream="twin/ana", key=entry.quote, occurred_at=NOW, event=make_stated(entry))
    await pair.world.journal.append([new], entry.quote)
    await pair.restart()


async def find_leaks(pair: Pair) -> set[str]:
    await pair.allow("ana", mode="speak_for_me")
    await pair.ana.editor.refresh_values()
    texts = {
        "brief": await pair.ana.informant.brief(PROJECT, "sushi"),
        "values": pair.model.prompts["WrittenValues"][-1],
    }
    return {name for name, text in texts.items() if "sushi" in str(text).lower()}


@pytest.fixture
async def pair() -> Pair:
    pair = Pair()
    await pair.world.upload("ana", "diary.md", DIARY)
    return pair


@pytest.mark.parametrize("order", [1, -1])
@pytest.mark.parametrize("date", [{"dated_by": "upload"}, {}, {"stated_at": YESTERDAY}])
async def test_a_copy_is_secret_until_the_person_releases_it(pair: Pair, date: dict[str, Any], order: int) -> None:
    for fields in [COPY, SECRET | date][::order]:
        await state(pair, fields)
    assert await find_leaks(pair) == set()

    [entry] = [known for known in (await pair.ana.memory.profile()).current if known.private]
    await pair.ana.editor.correct(entry.id, "group", "release")
    assert "brief" in await find_leaks(pair)


async def test_values_that_were_written_from_a_copy_are_withdrawn(pair: Pair) -> None:
    await state(pair, COPY)
    await pair.ana.editor.refresh_values()
    await state(pair, SECRET)
    assert VALUE not in str((await pair.ana.memory.profile()).value_summary)
