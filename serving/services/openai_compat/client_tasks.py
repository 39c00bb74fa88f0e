"""Recognises the prompt templates that chat clients send as "user", such as requests for a title.

These requests are answered from their own text, and reach neither a twin nor the LLM.
"""

import json
import re
from collections.abc import Sequence

from serving.services.openai_compat.schemas import CompletionMessage

_INSTRUCTION_LENGTH = 600  # Leading characters that are searched for an instruction.
_TITLE_WORDS, _TAGS, _TAG_LETTERS = 6, 3, 5
_TASK_OUTPUT = r"\b(?:title|tags|follow.up (?:questions|prompts))\b"
_CONVERSATION = r"\b(?:this|the|our|following|above|past) (?:\w+ )?(?:conversation|chat|dialog(?:ue)?|discussion)\b"
_COMMAND = r"(?:^|[.,:\n]|\bto|\bplease)\W*(?:generate|create|provide|write|give|suggest|analy[sz]e|summari[sz]e)\b"
_INSTRUCTION = re.compile(
    rf"{_COMMAND}[^.]*?(?:{_TASK_OUTPUT}[^.]*?{_CONVERSATION}|{_CONVERSATION}.*?\btitle\b)", re.I | re.S
)
_OPEN_WEBUI_PREFIX = "### Task:"
_TASK_KINDS = re.compile(r"title|tags|follow.up|quer(?:y|ies)|autocomplet", re.I)
_QUOTED_USER_MESSAGE = re.compile(r"^(?:<chat_history>|\|\|>)? ?(?:user|human): ?\n?(.+)", re.I | re.M)


def strip_client_context(text: str) -> str:
    """Remove the documents that Open WebUI prepends, so that they are not learned as preferences."""
    if not (text.startswith(_OPEN_WEBUI_PREFIX) and "</context>" in text):
        return text
    return re.sub("</?user_query>", "", text.rpartition("</context>")[2]).strip()


def answer_client_task(messages: Sequence[CompletionMessage], task: str) -> str | None:
    """Answer a client's automatic request, or return None if a person wrote the last message.

    Args:
        task: The X-OpenWebUI-Task header, or an empty string.
    """
    system = [message.text for message in messages if message.role in ("system", "developer")]
    last = strip_client_context(messages[-1].text)
    instruction = last if task or last.startswith(_OPEN_WEBUI_PREFIX) else None
    # In an ongoing conversation a system message is not a task, even if it mentions titles.
    for text in [last, *(system if len(messages) - len(system) <= 1 else ())]:
        if instruction is None and _INSTRUCTION.search(text[:_INSTRUCTION_LENGTH]):
            instruction = text
    if instruction is None:
        return None
    kind = _TASK_KINDS.search(f"{task} {instruction[:_INSTRUCTION_LENGTH]}")
    key, value = _build_task_result(kind[0].lower() if kind else "title", _find_opening_words(messages))
    if "JSON" in instruction or instruction.startswith(_OPEN_WEBUI_PREFIX):
        return json.dumps({key: value}, ensure_ascii=False)
    return value if isinstance(value, str) else ", ".join(value)


def _find_opening_words(messages: Sequence[CompletionMessage]) -> list[str]:
    """Return the words of the first user message, whether it is quoted in the request or precedes it."""
    quoted = _QUOTED_USER_MESSAGE.search(messages[-1].text)
    first = quoted[1] if quoted else next((message.text for message in messages if message.role == "user"), "")
    return re.findall(r"\w[\w'-]*", first[:_INSTRUCTION_LENGTH])


def _build_task_result(kind: str, words: list[str]) -> tuple[str, str | list[str]]:
    """Return a JSON key and value. Suggestions stay empty: a click would record them as the person's words."""
    if kind == "title":
        return "title", " ".join(words[:_TITLE_WORDS]) or "Chat with a twin"
    if kind == "tags":
        keywords = dict.fromkeys(word.capitalize() for word in words if len(word) >= _TAG_LETTERS)
        return "tags", sorted(keywords, key=len, reverse=True)[:_TAGS] or ["General"]
    if kind == "autocomplet":
        return "text", ""
    return "follow_ups" if kind.startswith("follow") else "queries", []
