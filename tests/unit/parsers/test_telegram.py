"""Telegram Desktop's result.json: one chat, or a whole account."""

import json
from types import SimpleNamespace

import pytest
from telethon.tl import types

from ingestion.connectors.telegram import serialize_text
from ingestion.parsers.base import RejectedInputError
from ingestion.parsers.chats.telegram import normalize_chat_id
from ingestion.parsers.registry import parse_file
from tests.unit.parsers.builders import make_parse_options
from tests.unit.parsers.chats import format_time, list_messages, parse_chat
from tests.unit.parsers.samples.telegram import ACCOUNT, GROUP, message, to_json
from tests.unit.wording import Containing


def test_chat_is_rendered_with_authors() -> None:
    document = parse_chat("result.json", to_json(GROUP))
    assert (document.source, document.media_type, document.text_is_upload) == ("telegram", "application/json", False)
    assert list_messages(document) == [
        ("Ana Sousa", "I love bouldering"),
        ("Ana Sousa", "No smoking please, @ben"),
        ("Ben", "Who is in?"),
        ("Ana Sousa", "Steaks are great"),
        ("Ana Sousa", "hidden words"),
        ("Ana Sousa", "I hate rain"),
        ("Deleted Account", "bye"),
        ("Ana Sousa", "Pizza or ramen?\n> - Pizza"),
    ]
    assert document.text.startswith("# Lisbon Climbers\n\n2024-05-01 09:34 Ana Sousa: I love bouldering\n")


def test_forward_is_repost_even_with_hidden_sender() -> None:
    kinds = {item.text: item.kind for item in parse_chat("result.json", to_json(GROUP)).items}
    assert [kinds[text] for text in ("Steaks are great", "hidden words", "Who is in?", "I hate rain")] == [
        "repost", "repost", "reply", "message",
    ]  # fmt: skip


def test_message_key_and_unix_time() -> None:
    item = parse_chat("result.json", to_json(GROUP), timezone="Asia/Tokyo").items[0]
    assert (item.key, format_time(item), item.thread) == (
        "telegram:1500000001:2", "2024-05-01 08:34", "Lisbon Climbers",
    )  # fmt: skip


@pytest.mark.parametrize(("written", "bare"), [(1500000001, 1500000001), (-1001500000001, 1500000001), (-42, 42)])
def test_normalize_chat_id(written: int, bare: int) -> None:
    assert normalize_chat_id(written) == bare


def test_edit_sets_revision_time() -> None:
    item = parse_chat("result.json", to_json(GROUP)).items[5]
    assert item.revised_at is not None
    assert item.revised_at.timestamp() == 1714554000


def test_exports_from_before_2022_are_dated_by_the_wall_clock() -> None:
    old = message(1, "hi")
    del old["date_unixtime"]
    assert format_time(parse_chat("r.json", to_json(GROUP | {"messages": [old]})).items[0]) == "2024-05-01 11:32"


def test_account_export_marks_own_messages() -> None:
    document = parse_chat("result.json", to_json(ACCOUNT))
    assert [(item.thread, item.text, item.own) for item in document.items] == [
        ("Ben", "I am vegetarian", True),
        ("Ben", "I eat everything", False),
        ("Saved Messages", "buy tofu", True),
        ("Deleted Account", "hello?", True),
        ("Old", "leaving", True),
    ]


def test_numeric_sender_ids_mark_own_messages() -> None:
    """Ids were numbers then."""
    old = to_json(ACCOUNT).replace(b'"from_id": "user101"', b'"from_id": 101').replace(b'"user102"', b"102")
    assert [item.own for item in parse_chat("result.json", old).items] == [True, False, True, True, True]


def test_single_chat_has_unknown_ownership() -> None:
    assert {item.own for item in parse_chat("result.json", to_json(GROUP)).items} == {None}


@pytest.mark.parametrize(
    "bad",
    [
        message(1, "x", date_unixtime="9" * 19), message(1, "x", date_unixtime=10**19), message(True, "x"),
        message(1, "x", date=None, date_unixtime=None), message(1, "x", date="yesterday", date_unixtime=[]),
        7, None, [],
    ],
)  # fmt: skip
def test_message_that_cannot_be_read_is_counted_and_the_others_are_read(bad: object) -> None:
    document = parse_chat("result.json", to_json(GROUP | {"messages": [bad, message(2, "fine")]}))
    assert list_messages(document) == [("Ana Sousa", "fine")]
    assert document.text.splitlines()[-1] == Containing("(1 messages", "not")


def test_surrogates_and_nuls_are_sanitised() -> None:
    data = to_json(GROUP | {"messages": [message(1, "X")]}).replace(b'"X"', rb'"a\ud83c\udf70b\ud83dc\u0000d"')
    assert parse_chat("result.json", data).items[0].text == "a🍰b\ufffdc\ufffdd"


@pytest.mark.parametrize(
    ("data", "code"),
    [
        (to_json(GROUP | {"messages": []}), "empty"),
        (to_json(GROUP | {"messages": [message(1, "")]}), "empty"),
        (to_json(GROUP | {"messages": [7]}), "malformed"),
        (to_json(GROUP)[:-40], "malformed"),
        (b'{"type": "personal_chat", "messages": ' + b"[" * 200_000, "malformed"),
        (b'{"type": "personal_chat", "messages": [' + b"9" * 10_000 + b"]}", "malformed"),
    ],
)
def test_file_without_a_message_is_rejected_with_a_reason(data: bytes, code: str) -> None:
    with pytest.raises(RejectedInputError) as rejection:
        parse_file("result.json", data, make_parse_options())
    assert rejection.value.code == code


def test_block_quotes_match_in_export_and_connector() -> None:
    exported = ["Look 🙂", {"type": "blockquote", "text": "No.\nI hate boats."}, "Pity"]
    quote = types.MessageEntityBlockquote(offset=7, length=17)
    assert serialize_text(SimpleNamespace(message="Look 🙂No.\nI hate boats.Pity", entities=[quote])) == exported
    document = parse_chat("result.json", json.dumps(GROUP | {"messages": [message(1, exported)]}))
    assert list_messages(document) == [("Ana Sousa", "Look 🙂\n> No.\n> I hate boats.\nPity")]


def test_unreadable_message_warns() -> None:
    messages = [message(1, "Hello"), message(2, "Lost", date="never", date_unixtime=None)]
    document = parse_chat("result.json", json.dumps(GROUP | {"messages": messages}))
    assert document.left_out == (Containing("cannot be read", ": 1."),)


def test_saved_messages_may_be_somebody_elses() -> None:
    note = message(1, "I eat everything", **{"from": "Ben", "from_id": "user102"})
    (item,) = parse_chat("result.json", to_json({"type": "saved_messages", "id": 102, "messages": [note]})).items
    assert (item.author, item.own) == ("Ben", None)
