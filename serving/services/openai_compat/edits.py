"""Recognise an edit in OpenAI's protocol, which has no message IDs: the same history, another last message."""

from collections.abc import Sequence

from actors.twin import Twin
from parley.events.twin import PreferenceStated
from parley.identity import derive_id, twin_address
from serving.replica import Replica
from serving.services.openai_compat.schemas import CompletionMessage

_SEARCHED_TURNS = 200


def digest_user_messages(messages: Sequence[CompletionMessage]) -> str:
    """Identify what the user has written so far. A message's ID starts with this."""
    return derive_id("chat", *(message.text for message in messages if message.role == "user")).hex


def digest_history(messages: Sequence[CompletionMessage]) -> str:
    """Identify the conversation before the last message. A message's ID contains this."""
    return derive_id("history", *(each.text for each in messages[:-1] if each.role != "system")).hex[:16]


async def find_replaced_events(
    uid: str, session_id: str, messages: Sequence[CompletionMessage], replica: Replica
) -> list[str]:
    """Return the IDs of the owner's earlier versions of the last message, and of the entries extracted from them.

    The history must be one that the session has seen. Otherwise every message of a client that sends no history
    would look like an edit of the first.
    """
    journal = replica.adapters.journal
    turns = await journal.read_turns(uid, session_id, _SEARCHED_TURNS)
    sent = {turn.event.message_id: turn for turn in turns if turn.event.role == "person"}
    previous, current = digest_user_messages(messages[:-1]), digest_user_messages(messages)
    if not any(message_id.startswith(previous) for message_id in sent):
        return []
    history = digest_history(messages)
    replaced = {
        turn.transaction_id: str(turn.id)
        for message_id, turn in sent.items()
        if history in message_id and not message_id.startswith(current)
        if (await replica.twin(uid).call(Twin.reply, session_id, message_id)).kind
        != "command"  # also waits for its extraction
    }
    entries = await journal.read_kinds(twin_address(uid), [PreferenceStated]) if replaced else []
    return [*replaced.values(), *(str(entry.id) for entry in entries if entry.transaction_id in replaced)]
