"""HTML exports of Telegram, Discord, Messenger and iMessage."""

import pytest

from tests.unit.parsers.chats import format_time, list_messages, parse_chat
from tests.unit.parsers.samples.chat_pages import (
    DISCORD,
    FIRST,
    MESSENGER,
    TELEGRAM,
    TOP,
    bubble,
    telegram,
    telegram_message,
    text,
)


def test_telegram_html() -> None:
    document = parse_chat("messages.html", TELEGRAM)
    assert (document.source, document.media_type, {item.thread for item in document.items}) == (
        "telegram", "text/html", {"Cabin weekend"},
    )  # fmt: skip
    assert [(item.author, item.text, item.kind) for item in document.items] == [
        ("Ana Sousa", "I love the lake.\nReally & truly", "message"),
        ("Ana Sousa", "No riding please.", "message"),
        ("Ben Hall", "I hate boats.", "reply"),
        ("Ben Hall", "Steaks", "repost"),
        ("Ana Sousa", "a cat", "repost"),
    ]
    assert [format_time(item, "%H:%M:%S") for item in document.items[:2]] == ["19:25:10", "19:25:40"]


def test_old_telegram_html_uses_local_time() -> None:
    old = telegram(telegram_message(1, "Ana", text("hi"), "13.06.2021 21:25:10"))
    assert format_time(parse_chat("messages2.html", old, timezone="Europe/Berlin").items[0]) == "2021-06-13 19:25"


def test_continued_message_without_sender_is_not_own() -> None:
    (item,) = parse_chat("messages2.html", telegram(telegram_message(1, "", text("I hate boats.")))).items
    assert (item.author, item.own) == ("", False)


def test_discord_html_matches_json_authors_and_keys() -> None:
    document = parse_chat("Lake People - general.html", DISCORD)
    assert (document.source, {item.thread for item in document.items}) == ("discord", {"Lake People #general"})
    assert [(item.author, item.text, item.kind) for item in document.items] == [
        ("Ana (@ana.sousa)", "I love the lake.\nReally", "message"),
        ("Ana (@ana.sousa)", "No 🐴 please", "message"),
        ("Ben (@ben_hall)", "I hate boats.", "reply"),
        ("Ana (@ana.sousa)", "> I hate boats\nwhy?", "message"),
    ]
    assert (document.items[0].key, format_time(document.items[0], "%Y-%m-%d")) == (f"discord:{FIRST}", "2026-06-13")
    assert document.items[1].revised_at is not None


OLD_DISCORD = (
    '<!DOCTYPE html>\n<html><body><div class="chatlog">\n<div class="chatlog__message-group">\n'
    '    <div class="chatlog__messages">\n        <span class="chatlog__author-name" title="ben_hall#1234">Ben</span>\n'
    '        <span class="chatlog__timestamp">13-Jun-20 09:25 PM</span>\n'
    '        <div class="chatlog__message " data-message-id="721464000000000000" id="message-721464000000000000">\n'
    '            <div class="chatlog__content">\n                <div class="markdown">\n'
    '                    <span class="preserve-whitespace">I hate boats.\nReally</span>\n'
    "</div></div></div></div></div></div>"
)


def test_old_discord_html_uses_group_header() -> None:
    assert list_messages(parse_chat("general.html", OLD_DISCORD)) == [("Ben (@ben_hall)", "I hate boats.\nReally")]


def old_card(name: str, words: str, date: str) -> str:
    return (
        f'<div class="pam _3-95 _2pi0 _2lej uiBoxWhite noborder"><div class="_3-96 _2pio _2lek _2lel">{name}</div>'
        f'<div class="_3-96 _2let"><div><div></div><div>{words}</div><div></div><div></div></div></div>'
        f'<div class="_3-94 _2lem">{date}</div></div>'
    )


def test_messenger_html_is_sorted_oldest_first() -> None:
    document = parse_chat("inbox/benhall_1/message_1.html", MESSENGER, timezone="UTC")
    assert (document.source, {item.thread for item in document.items}) == ("messenger", {"Ben Hall"})
    assert list_messages(document) == [("Ben Hall", "I hate boats"), ("Ana Sousa", "I love\nhiking & tea")]
    assert [format_time(item) for item in document.items] == ["2026-06-13 21:25", "2026-06-13 21:26"]


@pytest.mark.parametrize(
    "date",
    [
        "Jun 13, 2020, 9:25 PM", "13. Juni 2020, 21:25", "13 juin 2020 à 21:25", "13 de jun. de 2020 21:25",
        "13 июн. 2020, 21:25", "2020年6月13日 21:25", "١٣/٠٦/٢٠٢٠ ٩:٢٥ م", "13.06.2020 21:25",
    ],
)  # fmt: skip
def test_messenger_html_localised_dates(date: str) -> None:
    document = parse_chat("message_1.html", TOP + old_card("Ben Hall", "I hate boats", date), timezone="UTC")
    assert (list_messages(document), format_time(document.items[0])) == (
        [("Ben Hall", "I hate boats")],
        "2020-06-13 21:25",
    )


def test_imessage_html_deduplicates_replies() -> None:
    answer = bubble("Me", "I love hiking", "Jun 13, 2026  9:26:10 PM")
    page = f"<html><body>{bubble('Ben Hall', 'I hate boats', 'Jun 13, 2026  9:25:10 PM', answer)}{answer}</body></html>"
    document = parse_chat("Ben Hall.html", page, timezone="UTC")
    assert [(item.author, item.own, item.text, format_time(item)) for item in document.items] == [
        ("Ben Hall", False, "I hate boats", "2026-06-13 21:25"), ("", True, "I love hiking", "2026-06-13 21:26"),
    ]  # fmt: skip
