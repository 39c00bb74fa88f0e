"""SMS Backup & Restore's XML."""

import pytest
from hypothesis import given, settings

from ingestion.parsers.base import RejectedInputError
from ingestion.parsers.registry import parse_file
from tests.unit.parsers.builders import make_parse_options
from tests.unit.parsers.chats import assert_parsed_or_rejected, format_time, list_messages, mutations, parse_chat

HEAD = (
    "<?xml version='1.0' encoding='UTF-8' standalone='yes' ?>\n"
    "<!--File Created By SMS Backup & Restore v10.20 on 01/06/2024 10:00:00-->\n"
    '<?xml-stylesheet type="text/xsl" href="sms.xsl"?>\n'
    '<smses count="6" backup_set="1a2b" backup_date="1717232400000" type="full">\n'
)


def sms(body: str, date: object = 1714552320000, kind: int = 2, **more: str) -> str:
    about = {"address": "+351 912 345 678", "contact_name": "Ben", "subject": "null", "read": "1"} | more
    rest = " ".join(f'{key}="{value}"' for key, value in about.items())
    return f'  <sms protocol="0" date="{date}" type="{kind}" body="{body}" {rest} />\n'


MMS = (
    '  <mms date="1714552500000" msg_box="1" address="+351912345678~+351913333333" contact_name="Ben, Cleo" ct_t="x">\n'
    '    <parts><part seq="0" ct="image/jpeg" text="null" data="AAAA" />\n'
    '    <part seq="1" ct="text/plain" text="I am at the beach" /></parts>\n'
    '    <addrs><addr address="+351913333333" type="137" /><addr address="+351911111111" type="151" /></addrs>\n'
    "  </mms>\n"
)
BACKUP = (
    HEAD
    + sms("I love tea &amp; scones &#55357;&#56842;&#10;really")
    + sms("ok!", 1714552380000, 1)
    + sms("not sent", 1714552390000, 3)
    + sms("your code is 1234", 1714552400000, 1, address="BANK", contact_name="(Unknown)")
    + MMS
    + "</smses>\n"
)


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
    assert ([item.text for item in document.items], "(1 messages could not be read.)" in document.text) == (
        ["fine"],
        True,
    )


BOMB = '<!DOCTYPE smses [<!ENTITY a "aaaaaaaaaa"><!ENTITY b "&a;&a;&a;&a;">]>\n<smses>' + sms("&b;") + "</smses>"
OUTSIDE = '<!DOCTYPE smses [<!ENTITY x SYSTEM "file:///etc/hostname">]>\n<smses>' + sms("&x;") + "</smses>"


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


@settings(max_examples=150, deadline=None, derandomize=True)
@given(data=mutations(BACKUP.encode()))
def test_mutated_backup_is_parsed_or_rejected(data: bytes) -> None:
    assert_parsed_or_rejected("sms.xml", data)
