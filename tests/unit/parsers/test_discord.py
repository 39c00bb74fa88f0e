"""Discord, as DiscordChatExporter writes it."""

import json
from typing import Any

import pytest
from hypothesis import given, settings

from ingestion.parsers.base import RejectedInputError
from ingestion.parsers.chats.messages import split_author
from ingestion.parsers.registry import parse_file
from tests.unit.parsers.builders import make_parse_options
from tests.unit.parsers.chats import assert_parsed_or_rejected, format_time, list_messages, mutations, parse_chat

ANA = {
    "id": "201", "name": "ana.sousa", "discriminator": "0000", "nickname": "Ana ☀", "color": "#FF0000", "isBot": False,
    "roles": [], "avatarUrl": "https://cdn.example/a.png",
}  # fmt: skip
BEN = ANA | {"id": "202", "name": "ben", "nickname": "Ben"}
BOT = ANA | {"id": "203", "name": "DiceBot", "nickname": "DiceBot", "isBot": True}


def message(number: int, content: str, author: object = ANA, **more: object) -> dict[str, Any]:
    return {
        "id": f"12345678901234{number:04}",
        "type": "Default",
        "timestamp": f"2024-05-01T10:{number:02}:00.1234567+00:00",
        "timestampEdited": None,
        "callEndedTimestamp": None,
        "isPinned": False,
        "content": content,
        "author": author,
        "attachments": [],
        "embeds": [],
        "stickers": [],
        "reactions": [],
        "mentions": [],
    } | more


CHANNEL: dict[str, Any] = {
    "guild": {"id": "1", "name": "Lisbon Climbers", "iconUrl": "https://cdn.example/i.png"},
    "channel": {
        "id": "2",
        "type": "GuildTextChat",
        "categoryId": "3",
        "category": "Text",
        "name": "general",
        "topic": None,
    },
    "dateRange": {"after": None, "before": None},
    "exportedAt": "2024-06-01T10:00:00+00:00",
    "messages": [
        message(1, "I love bouldering"),
        message(2, "rolled a 6", BOT),
        message(3, "Ben joined", BEN, type="GuildMemberJoin"),
        message(4, "ask <@201> or <@!999> <:cake:123>", BEN, type="Reply", mentions=[ANA]),
        message(5, "I hate rain", timestampEdited="2024-05-01T11:00:00+00:00"),
        message(6, "", forwardedMessage={"content": "Steaks are great", "timestamp": "2024-04-01T10:00:00+00:00"}),
        message(7, "", embeds=[{"title": "A page"}]),
    ],
    "messageCount": 7,
}


def to_json(value: object) -> bytes:
    return json.dumps(value, indent=2).encode()


def test_bots_and_system_messages_are_skipped() -> None:
    document = parse_chat("general.json", to_json(CHANNEL))
    assert (document.source, document.text_is_upload) == ("discord", False)
    assert list_messages(document) == [
        ("Ana ☀ (@ana.sousa)", "I love bouldering"),
        ("Ben", "ask @Ana ☀ or @somebody :cake:"),
        ("Ana ☀ (@ana.sousa)", "I hate rain"),
        ("Ana ☀ (@ana.sousa)", "Steaks are great"),
    ]
    assert [item.kind for item in document.items] == ["message", "reply", "message", "repost"]


def test_message_key_time_and_thread() -> None:
    first, _, edited, _ = parse_chat("general.json", to_json(CHANNEL)).items
    assert (first.key, format_time(first), first.thread) == (
        "discord:123456789012340001", "2024-05-01 10:01", "Lisbon Climbers #general",
    )  # fmt: skip
    assert (first.revised_at, edited.revised_at is not None and f"{edited.revised_at:%H:%M}") == (None, "11:00")


@pytest.mark.parametrize(
    ("author", "names"),
    [
        ("Ana ☀ (@ana.sousa)", ("Ana ☀", "ana.sousa")),
        ("Ben", ("Ben",)),
        ("Mia (Ana's sister)", ("Mia (Ana's sister)",)),
        ("Bob (@ana) (@bob)", ("Bob (@ana)", "bob")),
    ],
)
def test_split_author(author: str, names: tuple[str, ...]) -> None:
    assert split_author(author) == names


def test_direct_message_thread_is_named_after_contact() -> None:
    direct = CHANNEL | {"guild": {"id": "0", "name": "Direct Messages"}, "channel": {"name": "Ben"}}
    assert parse_chat("dm.json", to_json(direct)).items[0].thread == "Ben"


@pytest.mark.parametrize(
    "bad", [message(1, "x", author=None), message(1, "x", timestamp="soon"), message(1, "x", id=[]), 7, None]
)
def test_message_that_cannot_be_read_is_counted_and_the_others_are_read(bad: object) -> None:
    document = parse_chat("c.json", to_json(CHANNEL | {"messages": [bad, message(2, "fine", BEN)]}))
    assert list_messages(document) == [("Ben", "fine")]
    assert document.text.endswith("(1 messages could not be read.)\n")


@pytest.mark.parametrize(
    ("data", "code"),
    [
        (to_json(CHANNEL | {"messages": [message(1, "x", BOT)]}), "empty"),
        (to_json(CHANNEL | {"messages": [7]}), "malformed"),
        (to_json(CHANNEL)[:-40], "malformed"),
    ],
)
def test_file_without_a_message_is_rejected_with_a_reason(data: bytes, code: str) -> None:
    with pytest.raises(RejectedInputError) as rejection:
        parse_file("general.json", data, make_parse_options())
    assert rejection.value.code == code


@settings(max_examples=150, deadline=None, derandomize=True)
@given(data=mutations(to_json(CHANNEL)))
def test_mutated_export_is_parsed_or_rejected(data: bytes) -> None:
    assert_parsed_or_rejected("general.json", data)
