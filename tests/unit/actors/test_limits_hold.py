"""Neither a word beside an allergen nor a model's cut of a sentence lifts a limit."""

import json
from collections.abc import Sequence
from typing import Any, cast

import pytest

from ingestion.statements.llm.reader import read_with_model
from ingestion.statements.reader import Said, Speaker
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


@pytest.mark.parametrize(("lead", "slots"), [("I have", ["diet:animal"]), ("I have not", [])])
async def test_an_end_that_is_cut_out_of_its_denial_ends_no_diet(lead: str, slots: list[str]) -> None:
    told = {"kind": "ended", "object": "vegetarian", "quote": "stopped being vegetarian", "strength": 1}

    class Model:
        async def complete(self, _: Sequence[object], **__: object) -> str:
            return json.dumps({"statements": [told]})

    ana, said = Speaker(uid="ana", name="Ana"), Said(at=NOW, by="upload", timezone="UTC")
    read = await read_with_model(f"{lead} stopped being vegetarian.", ana, said, cast(Any, Model()))
    assert [each.slot for each in read.found] == slots
