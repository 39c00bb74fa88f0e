"""The chat says where and when an entry holds."""

from datetime import timedelta

from actors.knowing.profile.forms import Form
from parley.profile.entries import Statement
from parley.profile.facts import PersonalFact
from parley.profile.money import PriceLimit
from parley.profile.time import Availability
from parley.profile.values import ProfileValue
from parley.schedule import Recurrence
from parley.testing.scripted.evidence import read_items
from tests.unit.actors.chat.support import ScriptedModel, make_world, send
from tests.unit.actors.world import PROJECT, TwinWorld

TUESDAYS = Availability(recurrences=(Recurrence(rrule="FREQ=WEEKLY;BYDAY=TU"),))


async def enter(world: TwinWorld, value: ProfileValue, **fields: object) -> str:
    now = world.clock.advance(timedelta(minutes=1))
    usual = {"value": value, "quote": "", "origin": "form", "status": "confirmed", "stated_at": now, "valid_from": now}
    form = Form(statements=(Statement.model_validate(usual | fields).restate(),), transaction=str(now))
    [entry] = await (await world.twin("ana")).editor.save_form(form)
    return entry.id


async def test_budgets_are_listed_with_their_occasions() -> None:
    world = make_world()
    for amount, occasion in ((15, "lunch"), (60, "dinner"), (90, None)):
        await enter(world, PriceLimit(amount=amount, currency="EUR"), scope={"occasion": occasion})
    text = (await send(world, "What is my budget for lunch?")).text
    assert all(words in text for words in ("15", "for lunch", "60", "for dinner", "90"))


async def test_a_stay_abroad_comes_first_and_then_passes() -> None:
    world = make_world()
    await enter(world, PersonalFact(text="Lives in Porto", attribute="home"))
    end = world.clock.now() + timedelta(days=9)
    await enter(world, PersonalFact(text="Is staying in Oslo", attribute="home"), valid_until=end)
    during = (await send(world, "Where do I live?")).full_text
    assert during.startswith("Is staying in Oslo, until")
    assert during.endswith("Otherwise: Lives in Porto.")
    world.clock.advance(timedelta(days=10))
    assert (await send(world, "Where do I live?")).full_text == "Lives in Porto."


async def test_ending_a_stay_at_once_keeps_the_home() -> None:
    world = make_world()
    await enter(world, PersonalFact(text="Lives in Porto", attribute="home"))
    end = world.clock.now() + timedelta(days=9)
    stay = await enter(world, PersonalFact(text="Lives in Oslo", attribute="home"), valid_until=end)
    profile = await (await world.twin("ana")).editor.correct(stay, "not_any_more", "t")
    assert [entry.quote for entry in profile.current] == ["Lives in Porto"]


async def test_a_time_that_is_blocked_in_one_project_is_only_noted() -> None:
    world = make_world()
    await enter(world, TUESDAYS, scope={"project": PROJECT})
    answer, note = (await send(world, "Am I free on Tuesday?")).full_text.split("But note:")
    assert answer.startswith("I don't know")
    assert "(in Trip)" in note
    assert "Trip" not in (await send(world, "Am I free on Monday?")).full_text


async def test_the_confirmation_names_what_still_holds() -> None:
    answer = await send(make_world(), "My budget is 60 euros.", "My budget for lunch is 15 euros.")
    recorded, usual = answer.full_text.split("Otherwise I still go by")
    assert "(for lunch)" in recorded
    assert "60" in usual


async def test_the_llm_is_told_of_scope_and_age_but_not_for_a_guest() -> None:
    world = make_world(model := ScriptedModel("Hello. [chat] [no statement]"))
    long_ago = world.clock.now().replace(year=2013)
    await enter(world, TUESDAYS, status="suggested", stated_at=long_ago, valid_from=long_ago)
    await enter(world, PriceLimit(amount=15), scope={"project": PROJECT, "occasion": "picnics"})
    await send(world, "What are my limits?")
    entries = str([evidence.get("entry") for evidence in read_items(model.prompts[-1])])
    assert "(from 2013, perhaps outdated)" in entries
    assert "(for picnics, in Trip)" in entries
    await world.chat("ana", "What are your limits?", session="guest", asker="ben")
    assert "picnics" not in model.prompts[-1]
