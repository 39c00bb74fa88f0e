"""Discord, as DiscordChatExporter writes it."""

import pytest

from ingestion.parsers.base import RejectedInputError
from ingestion.parsers.chats.messages import split_author
from ingestion.parsers.registry import parse_file
from tests.unit.parsers.builders import make_parse_options
from tests.unit.parsers.chats import format_time, list_messages, parse_chat
from tests.unit.parsers.samples.discord import BEN, BOT, CHANNEL, message, to_json
from tests.unit.wording import Containing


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
    assert document.text.splitlines()[-1] == Containing("(1 messages", "not")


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
