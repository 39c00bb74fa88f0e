"""A chat answers from the decision log. Every model output here is scripted."""

import json
from dataclasses import replace
from datetime import timedelta
from unittest.mock import AsyncMock

import pytest

from parley.decisions import LogEntry, LoggedDecision
from parley.errors import RetrievalError
from parley.events.project import MessagePosted
from parley.events.twin import ResultRemembered
from parley.journal import NewEvent
from parley.posts import build_message_events
from parley.rooms.debate import Message
from serving.decision_log import derive_entries
from tests.fakes.room_people import RoomHarness, ScriptedTwin, make_config, make_list
from tests.unit.actors.chat.support import ScriptedModel, make_world, read_items, send
from tests.unit.actors.world import NOW, PROJECT, TwinWorld

EARLY, BETWEEN, LATE = (NOW - timedelta(days) for days in (120, 100, 10))
ITEMS = ("Build a pond", "Plant apple trees", "Paint the shed", "Lay a path", "Buy a bench", "Mend the gate")


def make_entry(id: str, question: str, result: str, replaces: str = "") -> LogEntry:
    decision = LoggedDecision(id=id, room_id=id, question=question, result=result, valid_at=LATE if replaces else EARLY)
    return LogEntry(decision=decision, replaces=[replaces] if replaces else [])


PLAN = make_entry("plan", "The garden", "the plan is accepted")
ENTRIES = [
    make_entry("old", "Which fence do we build?", "Chain link"),
    make_entry("new", "What do the neighbours get instead?", "A hedge", "old"),
    PLAN.replace(decision=PLAN.decision.replace(items=ITEMS)),
]


def set_up(model: ScriptedModel | None = None) -> TwinWorld:
    world = make_world(model)
    world.set_log(ENTRIES)
    return world


@pytest.mark.parametrize("question", ["What did we decide about the fence, and why?", "What was agreed on the fence?"])
async def test_neither_a_memory_nor_an_old_message_gives_a_superseded_decision(question: str) -> None:
    world = set_up()
    text = "We decided to build a chain link fence."
    message = MessagePosted(message=Message(id="c", person="ben", text=text), by="ben")
    memory = ResultRemembered(project=PROJECT, room="old", text=text)
    await world.journal.append(build_message_events(PROJECT, message, BETWEEN), "t")
    await world.journal.append([NewEvent(stream="twin/ana", key="result", occurred_at=EARLY, event=memory)], "t")
    answer = await send(world, question)
    assert "A hedge" in answer.text
    assert "chain link" not in answer.text.lower()
    assert (answer.evidence[0].id, answer.links[0].fragment) == ("new", "#/rooms/new")


async def test_a_result_is_given_in_the_words_of_its_record() -> None:
    room = RoomHarness(make_config(["ana", "ben"], {"lists": [make_list("film", "up", "heat")]}))
    world = make_world(None)
    await room.room(ScriptedTwin("ana", {"up": 5, "heat": 3}), ScriptedTwin("ben", {"up": 3, "heat": 5})).run()
    [entry] = derive_entries(await room.events())
    world.set_log([entry.replace(decision=entry.decision.replace(valid_at=EARLY))])
    answer = await send(world, "What did we decide?")
    assert f'"Chosen at random after a tie: {entry.decision.result}."' in answer.text
    assert "Decided" not in answer.text


async def test_a_plan_is_listed_with_all_its_items() -> None:
    answer = await send(set_up(), "What did we decide about the garden?")
    assert all(item in answer.text for item in ITEMS)


async def test_a_model_gets_the_adopted_wording_in_full() -> None:
    wording = "Six fields are required. " * 20 + "Nobody gives a surname."
    world = make_world(model := ScriptedModel("No surname. [1]"))
    world.set_log([PLAN.replace(decision=PLAN.decision.replace(wording=wording))])
    await send(world, "Do profiles have a surname?")
    assert wording in model.prompts[0]


async def test_items_that_a_model_copies_stay_a_list_of_quotations() -> None:
    search = json.dumps({"calls": [{"name": "search_decisions", "arguments": {"query": "garden"}}]})
    world = make_world(
        ScriptedModel("[tools]", search, "The plan is [1]:\n- Plant six apple trees.\n- Paint the shed green.")
    )
    items = ("Plant six apple trees", "Paint the shed green")
    world.set_log([PLAN.replace(decision=PLAN.decision.replace(items=items))])
    answer = await send(world, "What is in the plan?")
    assert answer.text.splitlines()[1:] == [f'- "{item}."' for item in items]


async def test_a_model_sees_what_stands_and_gets_the_past_from_a_tool() -> None:
    call = {"name": "search_decisions", "arguments": {"query": "fence", "as_of": str(BETWEEN.date())}}
    model = ScriptedModel("[tools]", json.dumps({"calls": [call]}), "Chain link [4], but now a hedge [1].")
    answer = await send(set_up(model), "Which fence did we want back then?")
    assert "A hedge" in str(read_items(model.prompts[0]))
    assert "Chain link" not in model.prompts[0]
    assert [evidence.id for evidence in answer.evidence] == ["old", "new"]


@pytest.mark.parametrize(("members", "asker"), [(["ben"], "ana"), (["ana"], "ben")])
async def test_only_members_get_decisions(members: list[str], asker: str, monkeypatch: pytest.MonkeyPatch) -> None:
    call = json.dumps({"calls": [{"name": "search_decisions", "arguments": {}}]})
    model = ScriptedModel("[tools]", call, "No idea. [unknown]")
    world = set_up(model)
    memberships = AsyncMock(side_effect=lambda person: frozenset([PROJECT] if person in members else []))
    monkeypatch.setattr(world, "get_memberships", memberships)
    await world.chat("ana", "What did we decide about the fence?", asker=asker)
    assert len(model.prompts) == 3
    assert "hedge" not in str(model.prompts)


async def test_an_answer_says_that_the_log_is_unavailable() -> None:
    world = make_world(None)
    world.dependencies = replace(world.dependencies, find_decisions=AsyncMock(side_effect=RetrievalError("down")))
    assert (await send(world, "What did we decide?")).missing_sources == ("the decision log",)
