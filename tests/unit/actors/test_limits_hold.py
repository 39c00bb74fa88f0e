"""Neither a word beside an allergen nor a model's cut of a sentence lifts a limit."""

import json
from collections.abc import Sequence
from datetime import timedelta
from typing import Any, cast

import pytest

from actors.card.supersession import fold_preferences
from ingestion.statements.llm.reader import read_with_model
from ingestion.statements.reader import Said, Speaker, Statement
from tests.unit.actors.village import Village
from tests.unit.sources.readings import NOW


@pytest.mark.parametrize(
    ("said", "dish"),
    [
        ("I'm allergic to lupin.", "Vegan lupin burger"),
        ("I'm allergic to lupin.", "Lupin or rye bread"),
        ("I'm allergic to quorn.", "Vegan quorn pie"),
        ("I can't eat gluten.", "Flourless barley cake"),
    ],
)
async def test_a_dish_that_names_the_allergen_is_vetoed(said: str, dish: str) -> None:
    village = Village({"ana": "Ana", "ben": "Ben"})
    await village.upload("ana", "me.md", said, shared=False)
    await village.decide("What do we eat?", dish, "Apples")
    [position] = [each.payload for each in await village.journal.read("room/r1") if each.key == "position:ana"]
    assert [each["option"] for each in position["stances"][0]["stances"] if each["veto"]] == [dish.lower()]


async def read_as(kind: str, thing: str, text: str, quote: str = "", day: int = 0) -> Sequence[Statement]:
    class Model:
        async def complete(self, _: Sequence[object], **__: object) -> str:
            return json.dumps({"statements": [{"kind": kind, "object": thing, "quote": quote or text, "strength": 1}]})

    ana, said = Speaker(uid="ana", name="Ana"), Said(at=NOW + timedelta(days=day), by="upload", timezone="UTC")
    return (await read_with_model(text, ana, said, cast(Any, Model()))).found


@pytest.mark.parametrize(("lead", "slots"), [("I have", ["diet:animal"]), ("I have not", [])])
async def test_an_end_that_is_cut_out_of_its_denial_ends_no_diet(lead: str, slots: list[str]) -> None:
    found = await read_as("ended", "vegetarian", f"{lead} stopped being vegetarian.", "stopped being vegetarian")
    assert [each.slot for each in found] == slots


@pytest.mark.parametrize(
    ("kind", "thing", "later", "holds"),
    [
        ("require", "vegetarian", "I am still vegetarian.", True),
        ("require", "vegetarian", "I have not stopped being vegetarian.", True),
        ("require", "vegetarian", "I cooked a vegetarian stew.", True),
        ("require", "vegetarian", "I am no longer vegetarian.", False),
        ("require", "vegetarian", "I am not vegetarian, Tom.", False),
        ("refuse", "boats", "Boats make me ill.", True),
        ("refuse", "boats", "I go on boats again.", False),
    ],
)
async def test_a_model_ends_a_limit_only_by_words_of_change(kind: str, thing: str, later: str, holds: bool) -> None:
    said = [*await read_as(kind, thing, f"I {kind} {thing}."), *await read_as("ended", thing, later, day=1)]
    limit, *_ = fold_preferences({str(at): each for at, each in enumerate(said)})
    assert (limit.superseded_at is None) is holds


@pytest.mark.parametrize(
    ("limit", "later", "holds"),
    [
        (("require", "coeliac", "I am coeliac."), ("like", "gluten-free", "Gluten-free is nice."), True),
        (("require", "low-salt food", "Low-salt food only."), ("like", "low-salt food", "Low-salt food is ok."), True),
        (("refuse", "salt", "No salt, on my doctor's orders."), ("like", "salt", "Salt is tasty."), True),
        (("refuse", "salt", "No salt, on my doctor's orders."), ("like", "salt", "I eat salt again."), False),
        (("require", "coeliac", "I am coeliac."), ("ended", "coeliac", "I am no longer coeliac."), False),
        (("require", "vegan", "I am vegan."), ("require", "vegetarian", "I am vegetarian."), False),
    ],
)
async def test_a_hint_ends_no_requirement_and_no_medical_limit(
    limit: tuple[str, str, str], later: tuple[str, str, str], holds: bool
) -> None:
    said = [*await read_as(*limit), *await read_as(*later, day=1)]
    first, *_ = fold_preferences({str(at): each for at, each in enumerate(said)})
    assert (first.superseded_at is None) is holds
