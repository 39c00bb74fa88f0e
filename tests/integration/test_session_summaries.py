"""The nightly summary of chat sessions."""

from unittest.mock import patch

import pytest

from parley.errors import LlmUnavailable
from parley.testing import ScriptedLlm
from serving.composition import Adapters
from serving.workers.periodic import summarise_sessions
from tests.integration.twin_fixtures import TwinHarness

pytestmark = pytest.mark.core

MESSAGES = (
    "I love hiking in the Alps every summer.",
    "I decided to move to Porto in September.",
    "I prefer night trains to flying anywhere.",
    "I plan to learn Portuguese before the move.",
)


@pytest.fixture(autouse=True)
def scripted_llm(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Adapters, "model", ScriptedLlm())


async def test_no_summary_is_kept_of_a_turn_that_was_erased_meanwhile(harness: TwinHarness) -> None:
    await harness.person("sumi")
    for number, text in enumerate(MESSAGES):
        await harness.say("sumi", text, "s", f"m{number}")
    journal = harness.adapters.journal
    turns = await journal.read_turns("sumi", "s", len(MESSAGES))
    with patch.object(journal, "read_turns", side_effect=[turns, turns[1:]]):
        assert await summarise_sessions(harness.adapters) == 0
    assert await summarise_sessions(harness.adapters) == 1


async def test_a_session_is_read_again_only_after_a_new_message_or_an_outage(harness: TwinHarness) -> None:
    await harness.person("suki")
    await harness.say("suki", "Hello", "s", "greeting")
    assert await summarise_sessions(harness.adapters) == 0
    assert await harness.adapters.journal.list_sessions_to_summarise() == []
    for number, text in enumerate(MESSAGES):
        await harness.say("suki", text, "s", f"m{number}")
    with patch("serving.workers.periodic.summarise_session", side_effect=LlmUnavailable("down")):
        assert await summarise_sessions(harness.adapters) == 0
    assert await summarise_sessions(harness.adapters) == 1
