"""Discord text, iMessage, Signal, Slack, Messenger and Instagram exports."""

import json
import zipfile
from io import BytesIO

import pytest

from ingestion.parsers.base import RejectedInputError
from ingestion.parsers.registry import parse_file
from tests.unit.parsers.builders import make_parse_options
from tests.unit.parsers.chats import format_time, list_messages, parse_chat
from tests.unit.parsers.samples.chat_exports import (
    ANA,
    DISCORD,
    ENCRYPTED,
    IMESSAGE,
    MESSENGER,
    OWN_TABLE,
    SLACK_DAY,
    workspace,
)


@pytest.mark.parametrize("shown", ["6/13/2026 9:", "13-Jun-26 09:", "13/06/2026 09:"])
def test_discord_text_skips_attachments(shown: str) -> None:
    document = parse_chat("general.txt", DISCORD.replace("6/13/2026 9:", shown), timezone="UTC")
    assert (document.source, {item.thread for item in document.items}) == ("discord", {"Lake People #general"})
    assert list_messages(document) == [
        ("ana.sousa", "I love hiking.\nReally"),
        ("ben_hall", "I hate boats.\n[not now] ok"),
    ]
    assert [format_time(item) for item in document.items] == ["2026-06-13 21:25", "2026-06-13 21:26"]


def test_discord_csv() -> None:
    table = (
        "AuthorID,Author,Date,Content,Attachments,Reactions\r\n"
        '"1","ana.sousa","2026-06-13T21:25:10.0000000+00:00","I ""love"" it","",""\r\n'
        '"2","ben_hall","2026-06-13T21:26:10.0000000+00:00","","https://cdn.example/a.png",""\r\n'
    )
    document = parse_chat("general.csv", table)
    assert (list_messages(document), format_time(document.items[0])) == (
        [("ana.sousa", 'I "love" it')],
        "2026-06-13 21:25",
    )


CHANNEL = "1118000000000000099"
OWN_JSON = [
    {"ID": 1118000000000000001, "Timestamp": "2026-06-13 19:25:10", "Contents": "I hate boats", "Attachments": ""}
]


@pytest.mark.parametrize(
    ("member", "text"),
    [(f"messages/c{CHANNEL}/messages.csv", OWN_TABLE), (f"Messages/c{CHANNEL}/messages.json", json.dumps(OWN_JSON))],
)
def test_discord_package_is_own_with_shared_keys(member: str, text: str) -> None:
    packed = BytesIO()
    with zipfile.ZipFile(packed, "w") as archive:
        archive.writestr(member, text)
        archive.writestr(f"{member.partition('/')[0]}/index.json", json.dumps({CHANNEL: "general in Lake People"}))
        archive.writestr("README.txt", "I love this package.")
    for document in (parse_chat("package.zip", packed.getvalue()), parse_chat("messages.csv", text)):
        first = document.items[0]
        assert (first.own, first.key, first.text) == (True, "discord:1118000000000000001", "I hate boats")
        assert format_time(first) == "2026-06-13 19:25"
    assert parse_chat("package.zip", packed.getvalue()).items[-1].thread == "general in Lake People"


def test_imessage_me_is_user() -> None:
    document = parse_chat("Ben Hall.txt", IMESSAGE, timezone="UTC")
    assert (document.source, {item.thread for item in document.items}) == ("imessage", {"Ben Hall"})
    assert [(item.author, item.own, item.text) for item in document.items] == [
        ("Ben Hall", False, "I hate boats."),
        ("", True, "I love hiking."),
        ("", True, "I like grapes"),
        ("Ben Hall", False, "look"),
    ]
    assert format_time(document.items[0]) == "2026-06-13 21:25"


def test_messenger_fixes_encoding_and_skips_notices() -> None:
    document = parse_chat("message_1.json", json.dumps(MESSENGER))
    assert (document.source, list_messages(document)) == (
        "messenger",
        [("José", "I hate boats"), ("Ana Sousa", "schön 🎆")],
    )
    assert (document.items[0].thread, format_time(document.items[0])) == ("José", "2026-06-13 21:25")


def test_messenger_skips_unsent_messages() -> None:
    document = parse_chat("José_12.json", json.dumps(ENCRYPTED, ensure_ascii=False))
    assert (list_messages(document), document.items[0].thread) == ([("José", "schön")], "José")


def test_signal_me_is_user() -> None:
    rest = {"quote": "", "sticker": "", "reactions": [], "attachments": []}
    lines = [
        {"date": "2026-06-13T21:25:10.123000", "sender": "Me", "body": "I love hiking  "} | rest,
        {"date": "2026-06-13T21:26:10", "sender": "Ben Hall", "body": "I hate boats  "} | rest,
    ]
    document = parse_chat("Ben Hall/data.json", "\n".join(map(json.dumps, lines)))
    assert [(item.author, item.own, item.text) for item in document.items] == [
        ("", True, "I love hiking"), ("Ben Hall", False, "I hate boats"),
    ]  # fmt: skip
    assert {item.thread for item in document.items} == {"Ben Hall"}


def test_slack_resolves_user_names() -> None:
    document = parse_chat("Lake People Slack export.zip", workspace())
    assert [(item.author, item.text, item.kind, item.thread) for item in document.items] == [
        ("Ana Sousa (@ana)", "@Ben Hall I <3 this", "message", "#general"),
        ("Ben Hall (@ben)", "I hate boats", "reply", "#general"),
    ]
    assert document.items[0].key == "slack:U1:1781385910.002000"


def test_slack_daily_file_needs_user_profiles() -> None:
    named = [
        message | {"user_profile": ANA["profile"]} if message.get("user") == "U1" else message for message in SLACK_DAY
    ]
    document = parse_chat("general/2026-06-13.json", json.dumps(named))
    assert [item.author for item in document.items] == ["Ana Sousa (@ana)", "U2"]
    with pytest.raises(RejectedInputError, match=r"users\.json"):
        parse_file("2026-06-13.json", json.dumps(SLACK_DAY).encode(), make_parse_options())


def test_discord_block_quote_runs_to_message_end() -> None:
    table = 'ID,Timestamp,Contents,Attachments\n1,2026-05-13 19:25:10+00:00,"Look\n>>> No.\nI hate boats.",\n'
    assert parse_chat("messages.csv", table).items[0].text == "Look\n> No.\n> I hate boats."
