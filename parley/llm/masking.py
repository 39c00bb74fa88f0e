"""Keep the credentials and encoded data in files and in a person's chat from providers.

Each job that reads such text masks it as it enters the request. Questions, options and debates are not masked: the
twins read what the group reads.
"""

import json
import re
from collections.abc import Sequence
from copy import replace
from functools import lru_cache

from parley.ports import ChatMessage
from parley.text.credentials import mask_secrets
from parley.text.encoded import remove_encoded_data

_LABEL_REACH = 2_000  # characters. The head of a table can be far from its rows.
_STRUCTURE = re.compile(r'(^\[?\{".*\}\]?$|</?[a-z]+(?: [a-z]+="[\w :/+-]{0,20}")*/?>)', re.MULTILINE)
"""A line of JSON, or a tag."""
_JSON_STRING = re.compile(r'(?P<key>"\w+": ?)?(?P<value>"(?:[^"\\]++|\\.)*+")')


def mask_text(text: str) -> str:
    """Replace the encoded data and the secrets in a plain text with marks."""
    return mask_secrets(remove_encoded_data(text))


@lru_cache(maxsize=8_192)  # An erasure clears it, in `clear_caches`.
def mask_line(text: str) -> str:
    """Mask a short text that many prompts repeat, such as an entry."""
    return mask_text(text)


def cut_excerpt(text: str, start: int, end: int) -> str:
    """Return the characters [start, end) of a text. A part is masked now, while its secrets still have their labels."""
    excerpt = text[start:end]
    if excerpt in ("", text):
        return excerpt

    before = text[max(0, start - _LABEL_REACH) : start]
    after = text[end : end + _LABEL_REACH].partition("\n")[0]
    return mask_secrets(remove_encoded_data(excerpt), before, after)


def mask_messages(messages: Sequence[ChatMessage]) -> list[ChatMessage]:
    """Mask a prompt that is made of files or chat. Its instructions are constants, and stay."""
    return [
        message if message.role == "system" else replace(message, content=_mask_content(message.content))
        for message in messages
    ]


def _mask_content(content: str) -> str:
    """Mask each text of a message on its own, so that its JSON and tags stay whole, and no label reaches the next."""
    parts = _STRUCTURE.split(content)
    return "".join(map(_mask_part, parts))


def _mask_part(part: str) -> str:
    """Mask a line of JSON, a tag, or the text between them."""
    if part.isspace():
        return part
    return mask_json(part) if _is_json(part) else mask_text(part)


def mask_json(encoded: str) -> str:
    """Mask each string in a piece of valid JSON on its own."""
    return _JSON_STRING.sub(lambda string: _mask_string(string["key"] or "", string["value"]), encoded)


def _is_json(text: str) -> bool:
    """Return whether a text is a JSON object or array."""
    if not text.startswith(("{", "[")):
        return False
    try:
        json.loads(text)
    except ValueError, RecursionError:
        return False
    return True


@lru_cache(maxsize=4_096)  # Most fields of a chat's evidence recur: authors, dates and file names.
def _mask_string(key: str, encoded: str) -> str:
    """Mask the text of a JSON string, in which escapes hide line breaks. Its key counts as a label, like "password"."""
    text = key + json.loads(encoded)
    masked = mask_text(text)
    if masked == text:
        return key + encoded

    value = json.dumps(masked.removeprefix(key), ensure_ascii=False)
    return key + value.replace("<", "\\u003c")  # It must not close a tag around it.
