"""Converts between Parley's text and Block Kit.

Messages are written as rich text, not as mrkdwn. Slack parses nothing in a rich text element, so nobody's words can
mention `<!channel>`, or turn bold because they hold a `*`.

Source: https://docs.slack.dev/reference/block-kit/blocks/rich-text-block
"""

import re
from html import escape, unescape
from itertools import batched
from textwrap import indent
from xml.sax import saxutils

from parley_slack.api import Json
from serving.bot.messenger import Outgoing, identify_button

ANSWERABLE = "answerable"
"""The `block_id` of the buttons of a message that takes replies, such as a proposal."""

_STYLES = {"b": "bold", "i": "italic", "s": "strike", "code": "code"}
_TAG = re.compile(rf"<(/?)({'|'.join(_STYLES)})>")
_URL = re.compile(r"(https?://[^\s<>“”]*[^\s<>“”.,;:!?)])")
_MAX_BUTTONS_IN_BLOCK = 25
_MAX_FALLBACK_BYTES = 4000


def write_message(message: Outgoing) -> Json:
    """Return the arguments of `chat.postMessage` or `chat.update` that show a message's text and buttons."""
    section = {"type": "rich_text_section", "elements": _write_elements(message.html)}
    blocks: list[Json] = [{"type": "rich_text", "elements": [section]}]
    for number, labels in enumerate(batched(dict.fromkeys(message.buttons), _MAX_BUTTONS_IN_BLOCK)):
        block_id = ANSWERABLE if message.takes_replies and number == 0 else f"buttons-{number}"
        blocks.append({"type": "actions", "block_id": block_id, "elements": list(map(_write_button, labels))})

    # Notifications and screen readers use `text`, in which Slack does look for mentions.
    fallback = escape(message.text, quote=False).encode()[:_MAX_FALLBACK_BYTES].decode(errors="ignore")
    return {"blocks": blocks, "text": fallback, "parse": "none", "link_names": False}


def _write_elements(html: str) -> list[Json]:
    """Convert the HTML of `Outgoing`. A URL becomes a link that shows its own address."""
    elements = []
    style: dict[str, bool] = {}
    start = 0
    for tag in _TAG.finditer(html):
        elements += _write_run(unescape(html[start : tag.start()]), style)
        style = style | {_STYLES[tag[2]]: not tag[1]}
        start = tag.end()
    return elements + _write_run(unescape(html[start:]), style)


def _write_run(text: str, style: dict[str, bool]) -> list[Json]:
    """Return the elements of a text that has one style. Slack refuses an empty one."""
    active = {name: True for name, is_on in style.items() if is_on}
    elements = []
    for piece in filter(None, _URL.split(text)):
        element = {"type": "link", "url": piece} if _URL.fullmatch(piece) else {"type": "text", "text": piece}
        elements.append({**element, "style": active} if active else element)
    return elements


def _write_button(label: str) -> Json:
    text = {"type": "plain_text", "text": label, "emoji": False}
    return {"type": "button", "action_id": identify_button(label), "text": text}


def read_words(message: Json) -> str:
    """Return what a person wrote, in the form of `Incoming.text`. A mention of a user stays `<@ID>`."""
    blocks = [block for block in message.get("blocks", ()) if block["type"] == "rich_text"]
    if not blocks:
        return saxutils.unescape(message.get("text", "")).strip()
    return "\n".join(map(_read_element, blocks)).strip()


def _read_element(element: Json) -> str:
    """Return the words of a part of rich text, with the marks that change their meaning."""
    parts = [_read_element(child) for child in element.get("elements", ())]
    match element:
        case {"type": "rich_text"}:
            return "\n".join(part.removesuffix("\n") for part in parts)
        case {"type": "rich_text_quote"}:
            return indent("".join(parts), "> ")
        case {"type": "rich_text_list"}:
            first = element.get("offset", 0) + 1
            is_ordered = element.get("style") == "ordered"
            items = [f"{number}. {part}" if is_ordered else f"- {part}" for number, part in enumerate(parts, first)]
            return indent("\n".join(items), "> " if element.get("border") else "")  # A quoted list has a border.
        case {"style": {"strike": True}}:
            return f"~~{_read_leaf(element)}~~"
    return "".join(parts) or _read_leaf(element)


def _read_leaf(element: Json) -> str:
    match element:
        case {"type": "link", "url": url, "text": text} if text not in url:  # Slack links "a.org" to "http://a.org".
            return f"{text} ({url})"
        case {"type": "emoji", "unicode": code_points}:
            return "".join(chr(int(point, 16)) for point in code_points.split("-"))
        case {"type": "emoji", "name": name}:
            return f":{name}:"
        case {"type": "user", "user_id": user}:
            return f"<@{user}>"
        case {"type": "broadcast", "range": everybody}:
            return f"@{everybody}"
        case {"type": "channel" | "usergroup" as kind}:
            return f"(a {kind})"
    return element.get("text") or element.get("url") or element.get("fallback", "")
