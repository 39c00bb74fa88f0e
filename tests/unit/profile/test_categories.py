"""The category of an entry that no LLM has filed, or that its person edits."""

import pytest

from actors.knowing.profile.forms import Form
from parley.profile.conditions import TextLimit
from parley.profile.entries import Statement
from parley.profile.facts import PersonalFact
from parley.profile.food import Allergy
from parley.profile.tastes import Preference
from parley.profile.values import ProfileValue
from parley.profile.work import Skill
from serving.api.profile_view import list_entries
from tests.unit.profile.pair import Pair


@pytest.mark.parametrize(
    ("value", "category"),
    [
        (Allergy(allergen="kiwi"), "food"),
        (Preference(subject="zorbs", score=1), "other"),
        (Preference(subject="zorbs", score=1, category="drink"), "food"),
        (TextLimit(text="No flying", topic="travel"), "travel"),
        (PersonalFact(text="Lives in Porto", attribute="home"), "home"),
    ],
)
async def test_the_type_gives_a_category(value: ProfileValue, category: str) -> None:
    pair = Pair()
    await pair.restart()
    await pair.enter(value)
    assert [entry.category for entry in list_entries(await pair.ana.memory.profile())] == [category]


@pytest.mark.parametrize(
    ("value", "category"), [(Preference(subject="yoga", score=0.6), "health"), (Skill(name="yoga"), "skills")]
)
async def test_an_edit_keeps_the_category_unless_it_changes_the_type(value: ProfileValue, category: str) -> None:
    pair = Pair()
    await pair.restart()
    await pair.enter(Preference(subject="yoga", score=1), filed_under="health")

    now = pair.world.clock.now()
    edited = Statement(value=value, quote="Yoga", origin="form", stated_at=now, valid_from=now)
    form = Form(statements=[edited], transaction="edit", replaces=await pair.find_entry("ana", "yoga"))
    await pair.ana.editor.save_form(form)

    entries = list_entries(await pair.ana.memory.profile())
    assert [entry.category for entry in entries if not entry.superseded] == [category]
