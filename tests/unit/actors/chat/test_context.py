"""What a chat leaves in memory, and what the next prompt is given besides memories."""

from datetime import timedelta

from parley.events.chat import MessageSent
from parley.identity import twin_address
from parley.journal import select
from tests.unit.actors.chat.support import ScriptedModel, make_world


async def test_a_message_is_a_minor_memory_that_expires_and_names_its_transaction() -> None:
    world = make_world()
    await world.chat("ana", "I love rowing.")
    [sent] = select(await world.journal.read(twin_address("ana")), MessageSent)
    stored = {memory.metadata["source"]: memory.metadata for memory in await world.memory_store.list_memories("ana")}
    message = stored["chat"]
    preference = stored["preference"]
    assert (message["domain"], message["session_id"], message["turn"]) == ("chat", "talk", 1)
    assert (message["journal_id"], message["transaction_id"]) == (str(sent.id), sent.transaction_id)
    assert message["expiration_date"] == (sent.recorded_at + timedelta(days=90)).date().isoformat()
    assert message["importance"] < preference["importance"]
    assert not preference.get("expiration_date")
    assert [fact.evidence_id for fact in world.graph.stored if fact.relation == "CHATTED"] == [str(sent.id)]


async def test_the_prompt_ends_with_the_three_previous_exchanges() -> None:
    """The prompt has six turns before the new message."""
    world = make_world(model := ScriptedModel("No idea. [unknown]"))
    await world.chat("ana", *(f"Where is stop {number}?" for number in range(5)))
    turns = model.prompts[-1].rpartition("</evidence>\n")[2].splitlines()
    assert turns == [
        "Where is stop 1?",
        "No idea.",
        "Where is stop 2?",
        "No idea.",
        "Where is stop 3?",
        "No idea.",
        "Where is stop 4?",
    ]


async def test_the_prompt_describes_how_the_person_writes() -> None:
    world = make_world(model := ScriptedModel("No idea. [unknown]"))
    await world.chat("ana", "Where is the trail?")
    assert "writes very short sentences" not in model.prompts[-1]
    await world.chat("ana", *(f"trail {number} was muddy" for number in range(8)), "Where is the trail?")
    assert "writes very short sentences, mostly begun in lower case" in model.prompts[-1]
