"""From a real graph, a chat's prompt learns who decided, voted or said what, and when."""

from copy import replace
from datetime import UTC, datetime, timedelta
from typing import Any, cast

import pytest

from actors.chatting.job import LlmAnswerer
from negotiation.room import Room
from negotiation.room_state.journal import RoomJournal
from negotiation.twins.turns import PlainTeam
from parley.clock import FixedClock
from parley.events.project import MessagePosted
from parley.identity import new_transaction, project_group
from parley.posts import build_message_events, build_withdrawal_events
from parley.rooms.debate import Message
from parley.testing.scripted.evidence import read_items
from tests.fakes.room_people import ScriptedTwin, make_config, make_list
from tests.integration.twin_fixtures import TwinHarness
from tests.unit.actors.chat.support import ScriptedModel
from tests.unit.wording import Containing

PROJECT = "film-club"
POSTED_AT = datetime(2020, 3, 2, tzinfo=UTC)


@pytest.fixture(scope="module")
async def harness(harness: TwinHarness) -> TwinHarness:
    for uid in ("ilse", "omar", "wanda"):
        await harness.activate(await harness.person(uid))
    await harness.project(PROJECT, "ilse", "omar", "wanda")
    return harness


async def ask(harness: TwinHarness, question: str, containing: str) -> list[dict[str, Any]]:
    """Ask Ilse's twin, and return those items of its prompt that contain a text."""
    model = ScriptedModel("[unknown]")
    session = new_transaction()
    later = FixedClock(harness.adapters.clock.now() + timedelta(days=1))
    twin = await harness.activate(
        "ilse",
        answerer=LlmAnswerer(cast(Any, model)),
        find_decisions=harness.plans.find_for_chat,
        clock=later,
    )
    await harness.say("ilse", question, session, "1")
    await twin.replier.reply(session, "1")
    return [evidence for evidence in read_items(model.prompts[0]) if containing in str(evidence)]


async def test_chat_gets_who_decided_and_only_the_askers_own_vote(harness: TwinHarness) -> None:
    adapters = harness.adapters
    config = make_config(("ilse", "omar"), {"lists": [make_list("film", "up", "heat")]}, room="film")
    config = replace(config, question=replace(config.question, project=PROJECT))
    twins = {uid: ScriptedTwin(uid, {"up": 5, "heat": 1}) for uid in ("ilse", "omar")}
    journal = RoomJournal("film", adapters.journal, adapters.leases, adapters.clock, "test")
    await Room(config, twins, journal, PlainTeam).run()
    await harness.project_everything()

    [decision] = await ask(harness, "Who decided on the film?", "participants: Ilse, Omar)")
    assert "1 June 2026" in decision["decision"]
    [vote] = await ask(harness, "How did I vote?", "favoured")
    assert str(vote) == Containing("not Ilse in person", "favoured up", config.question.text)
    assert vote["heading"] == "2026-06-01 (Mon)"


async def test_chat_finds_a_message_by_speaker_or_meaning_until_it_is_withdrawn(harness: TwinHarness) -> None:
    journal = harness.adapters.journal
    events = []
    posts = [
        *(("wanda", f"Chapter {number} is proofread.") for number in range(12)),
        ("omar", "The van has a flat tyre."),
    ]
    for uid, text in posts:
        posted = MessagePosted(message=Message(id=new_transaction(), person=uid, text=text), by=uid)
        events = build_message_events(PROJECT, posted, POSTED_AT)
        await journal.append(events, new_transaction())
    await harness.project_everything()

    for question in ("What did Omar say?", "Who mentioned car trouble?"):
        [said] = await ask(harness, question, "flat tyre")
        assert (said["by"], said["heading"].partition(",")[0]) == ('"Omar"', "2020-03-02 (Mon)")

    await journal.append(build_withdrawal_events(cast(Any, events[0]), POSTED_AT), new_transaction())
    assert await ask(harness, "What did Omar say?", "flat tyre") == []
    await harness.project_everything()
    assert "flat tyre" not in str(await harness.graph.list_facts(project_group(PROJECT), POSTED_AT))
    await harness.projector().rebuild_project(PROJECT)
    facts = str(await harness.graph.list_facts(project_group(PROJECT), POSTED_AT))
    assert "Chapter 3" in facts
    assert "flat tyre" not in facts
