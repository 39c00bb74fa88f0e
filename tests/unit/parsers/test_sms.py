"""SMS Backup & Restore's XML."""

import pytest

from ingestion.parsers.base import RejectedInputError
from ingestion.parsers.registry import parse_file
from tests.unit.parsers.builders import make_parse_options
from tests.unit.parsers.chats import format_time, list_messages, parse_chat
from tests.unit.parsers.samples.sms import BACKUP, BOMB, HEAD, OUTSIDE, sms
from tests.unit.wording import Containing


def test_sent_and_received_messages() -> None:
    document = parse_chat("sms-20240601.xml", BACKUP)
    assert (document.source, document.media_type, document.text_is_upload) == ("sms", "text/xml", False)
    assert list_messages(document) == [
        ("", "I love tea & scones 😊\nreally"),
        ("Ben", "ok!"),
        ("BANK", "your code is 1234"),
        ("+351913333333", "I am at the beach"),
    ]
    assert [item.own for item in document.items] == [True, False, False, False]
    assert [item.thread for item in document.items] == ["Ben", "Ben", "BANK", "Ben, Cleo"]
    assert document.text.startswith("# Ben\n\n2024-05-01 09:32 me: I love tea")


def test_key_ignores_number_formatting() -> None:
    (one,) = parse_chat("a.xml", HEAD + sms("hi") + "</smses>").items
    (two,) = parse_chat("a.xml", HEAD + sms("hi", address="+351912345678") + "</smses>").items
    assert (one.key, format_time(one)) == ("sms:+351912345678:1714552320000:2", "2024-05-01 08:32")
    assert two.key == one.key


def test_simultaneous_different_messages_get_distinct_keys() -> None:
    items = parse_chat("a.xml", HEAD + sms("hi") + sms("hi") + sms("ho") + "</smses>").items
    keys = [item.key.removeprefix("sms:+351912345678:1714552320000:") for item in items]
    assert keys == ["2", "2", "2:2"]


def test_invalid_character_references_are_replaced() -> None:
    (item,) = parse_chat("a.xml", HEAD + sms("a&#55357;b&#0;c&#x1F600;d&#xD83D;&#xDE00;") + "</smses>").items
    assert item.text == "a\ufffdb\ufffdc😀d😀"


@pytest.mark.parametrize("date", ["", "-5", "9" * 40, "soon", "0"])
def test_text_without_a_date_is_counted_and_the_others_are_read(date: str) -> None:
    document = parse_chat("a.xml", HEAD + sms("when?", date) + sms("fine") + "</smses>")
    assert [item.text for item in document.items] == ["fine"]
    assert document.text == Containing("(1 messages", "not be read")


@pytest.mark.parametrize(
    ("data", "code"),
    [
        (BOMB, "malformed"),
        (OUTSIDE, "malformed"),
        (HEAD + sms("hi"), "malformed"),
        (HEAD + "<a>" * 100_000, "malformed"),
        (HEAD + sms("when?", "") + "</smses>", "malformed"),
        (HEAD + "</smses>", "empty"),
        (HEAD.replace("UTF-8", "no-such-code") + sms("hi") + "</smses>", "malformed"),
    ],
    ids=["entities", "outside", "cut", "deep", "undated", "none", "encoding"],
)
def test_backup_that_cannot_be_read_is_rejected_with_a_reason(data: str, code: str) -> None:
    with pytest.raises(RejectedInputError) as rejection:
        parse_file("sms.xml", data.encode(), make_parse_options())
    assert rejection.value.code == code
