"""Parse the JSON exports of ChatGPT, Claude, Gemini, Grok, DeepSeek, Le Chat, Open WebUI and LibreChat.

They hold the same thing under different keys: conversations, whose messages form a tree when one was edited.
"""

import json
import re
from collections.abc import Iterator
from typing import BinaryIO

import ijson

from ingestion.parsers.assistants.pages import GEMINI_PRODUCT, add_gemini_activity, html_to_text
from ingestion.parsers.assistants.turns import AssistantTurns
from ingestion.parsers.base import ParsedDocument, ParseOptions, RejectedInputError
from ingestion.parsers.documents.text import decode_head, get_suffix
from ingestion.parsers.json_fields import Record, as_list, as_records, get_first, get_record, get_str, try_parse_json

_SNIFF_BYTES = 1 << 20
_SIGNATURE = re.compile(
    r'"(?:role|sender|from)"\s*:\s*"(?:user|human|assistant)"|"(?:chat_messages|isCreatedByUser|inserted_at)"\s*:'
    rf'|"header"\s*:\s*"{GEMINI_PRODUCT}',
    re.IGNORECASE,
)
_CONTENT_KEY = re.compile(r'"(?:content|text|message|value|header)"\s*:')
_MESSAGE_LISTS = ("chat_messages", "messages", "chat.messages", "responses", "chunkedPrompt.chunks", "conversations")
_PARENTS = ("parent", "parentId", "parent_message_uuid", "parentMessageId", "parent_response_id")
_CURRENT_NODES = ("current_node", "current_leaf_message_uuid", "chat.history.currentId")
_ROLES = ("author.role", "role", "sender", "from")
_TIMES = ("create_time.$date.$numberLong", "create_time", "created_at", "createdAt", "inserted_at", "timestamp")
_TEXT_TYPES = (
    None,
    "text",
    "multimodal_text",
    "audio_transcription",
    "input_text",
    "output_text",
    "REQUEST",
    "RESPONSE",
)


class AssistantJsonParser:
    """Parser for conversations with an assistant in JSON or JSON Lines."""

    def can_parse(self, name: str, data: bytes) -> bool:
        """Return whether the file is in this format."""
        head = decode_head(data, _SNIFF_BYTES) if get_suffix(name) in (".json", ".jsonl", "") else ""
        return bool(_SIGNATURE.search(head) and _CONTENT_KEY.search(head))

    def parse(self, name: str, data: bytes, options: ParseOptions) -> ParsedDocument:
        """Parse each conversation as the user last saw it, without attachments, reasoning or tool calls."""
        turns = AssistantTurns(options)
        for conversation in _load_conversations(name, data):
            if "header" in conversation:
                answer = "".join(get_str(each, "html") for each in as_list(conversation.get("safeHtmlItem")))
                add_gemini_activity(
                    turns, get_str(conversation, "title"), html_to_text(answer), conversation.get("time")
                )
                continue
            turns.title = str(get_first(conversation, "title", "name", "conversation.title") or "")
            messages = _list_messages(conversation, turns)
            turns.skipped["Conversations without readable messages"] += not messages
            for message in messages:
                time = get_first(message, *_TIMES) or get_first(conversation, *_TIMES)
                turns.add(_get_role(message), _read_message(message, turns), time)
        return turns.build_document(name, "application/json")


def split_conversations(file: BinaryIO, limit: int) -> Iterator[bytes]:
    """Stream a JSON list as lists of at most `limit` bytes. A longer element gets a list of its own.

    Raises:
        RejectedInputError: If the file is not a complete list.
    """
    batch, size = list[bytes](), 1
    try:
        for conversation in ijson.items(file, "item", use_float=True):
            encoded = json.dumps(conversation).encode()
            if batch and size + len(encoded) >= limit:
                yield b"[%s]" % b",".join(batch)
                batch, size = [], 1
            batch.append(encoded)
            size += len(encoded) + 1
    except (ijson.JSONError, ValueError, RecursionError) as cause:
        raise RejectedInputError("malformed", "The export is not valid JSON.", "Download it again.") from cause
    if not batch:
        raise RejectedInputError("too_large", f"The export has more than {limit:,} bytes.", "Export less at once.")
    yield b"[%s]" % b",".join(batch)


def _load_conversations(name: str, data: bytes) -> list[Record]:
    root = try_parse_json(data)
    if root is None and get_suffix(name) == ".jsonl":
        root = [try_parse_json(line) or {} for line in data.splitlines() if line.strip()]
    if root is None:
        raise RejectedInputError("malformed", f"{name!r} is damaged: it cannot be read as JSON.", "Export it again.")
    records = as_records(get_first(root, "conversations") or root) or as_records([root])
    return [{"messages": records}] if any(map(_get_role, records)) else records


def _list_messages(conversation: Record, turns: AssistantTurns) -> list[Record]:
    """Return the messages on the current branch."""
    if tree := as_records([get_first(conversation, "mapping", "chat.history.messages")]):
        nodes = {key: get_record(tree[0], key) for key in tree[0]}
    else:
        listed = [get_record(each, "response") or each for each in as_records(get_first(conversation, *_MESSAGE_LISTS))]
        nodes = {str(get_first(each, "uuid", "messageId", "_id", "id")): each for each in listed}
        if len(nodes) < len(listed):
            return listed
    is_tree = any(str(get_first(node, *_PARENTS)) in nodes for node in nodes.values())
    branch = _follow_branch(nodes, str(get_first(conversation, *_CURRENT_NODES))) if is_tree else list(nodes.values())
    turns.skipped["Messages that were edited or regenerated"] += len(nodes) - len(branch)
    return [get_record(node, "message") or node for node in branch if node.get("message", node) is not None]


def _follow_branch(nodes: dict[str, Record], key: str) -> list[Record]:
    """Return the path from the root to the node `key`, or else to the newest leaf."""
    if key not in nodes:
        parents = {str(get_first(node, *_PARENTS)) for node in nodes.values()}
        key = next((each for each in reversed(nodes) if each not in parents), "")
    path: dict[str, Record] = {}
    while key in nodes and key not in path:
        path[key] = nodes[key]
        key = str(get_first(nodes[key], *_PARENTS))
    return list(reversed(path.values()))


def _get_role(message: Record) -> str:
    if "isCreatedByUser" in message:
        return "user" if message["isCreatedByUser"] else "assistant"
    if fragments := as_records(message.get("fragments")):
        return "user" if any(each.get("type") == "REQUEST" for each in fragments) else "assistant"
    is_hidden = get_first(message, "metadata.is_visually_hidden_from_conversation", "isThought")
    if (is_hidden and not _get_self_description(message)) or message.get("recipient") not in (None, "all"):
        return "tool"
    return str(get_first(message, *_ROLES) or "")


def _get_self_description(message: Record) -> str:
    """Return what the user wrote about themselves in ChatGPT's custom instructions."""
    return get_str(message, "metadata", "user_context_message_data", "about_user_message")


def _read_message(message: Record, turns: AssistantTurns) -> str:
    turns.skipped["Attachments"] += len(as_list(get_first(message, "attachments", "files", "metadata.attachments")))
    content = get_first(message, "content", "fragments", "parts", "text", "message", "value")
    return _get_self_description(message) or "\n\n".join(_iter_texts(content, turns))


def _iter_texts(content: object, turns: AssistantTurns) -> Iterator[str]:
    for part in as_list(content) or [content]:
        if isinstance(part, str):
            yield part
        elif get_first(part, "content_type", "type") not in _TEXT_TYPES:
            turns.skipped["Pictures, reasoning and tool calls"] += 1
        elif inner := get_first(part, "parts", "text", "content"):
            yield from _iter_texts(inner, turns)
