# ruff: noqa: E501  tables are as wide as they are, and people write ranges with three kinds of dash
"""LinkedIn's messages: older columns, and the mail they quote."""

from datetime import UTC, datetime

import pytest

from ingestion.parsers.registry import parse_file
from tests.unit.parsers.builders import make_parse_options
from tests.unit.parsers.fuzzing import check_ranges
from tests.unit.parsers.mail import remove_quotations
from tests.unit.parsers.samples.linkedin import MESSAGES, export


def test_messages_until_2020_have_other_columns_and_dates() -> None:
    old = """From,To,Date,Subject,Content,Direction,Folder
Mia Silva,Ana Costa,"10/16/18, 8:36 AM",,I hate trains,INCOMING,INBOX
Ana Costa,Mia Silva,"10/16/18, 12:05 PM",,I love ramen,OUTGOING,SENT
"""
    alone = check_ranges(parse_file("Messages.csv", old.encode(), make_parse_options()))
    assert [(item.author, item.own, item.at, item.text, item.thread) for item in alone.items] == [
        ("Mia Silva", False, datetime(2018, 10, 16, 8, 36, tzinfo=UTC), "I hate trains", "Mia Silva"),
        ("Ana Costa", True, datetime(2018, 10, 16, 12, 5, tzinfo=UTC), "I love ramen", "Mia Silva"),
    ]
    both = check_ranges(
        parse_file("x.zip", export(**{"messages.csv": old.upper().replace("AM", "AM")}), make_parse_options())
    )
    assert {item.own for item in both.items if item.kind == "message"} == {True, False}


@pytest.mark.parametrize(
    "quoted",
    [
        "    Ana    On Wed, Jun 13, 2012 at 8:01 PM, Mia Silva <hit-reply@linkedin.com> wrote:        LinkedIn    I hate tea.",
        " On Wed, Jun 13, 2012 at 8:01 PM, Mia Silva <hit-reply@linkedin.com> wrote: I hate tea.",
        "  From: Mia Silva [mailto:hit-reply@linkedin.com] Sent: Wednesday, June 13, 2012 8:01 PM To: Ana Costa Subject: RE: Trip I hate tea.",
        "   Le 13 juin 2012 à 20:01, Mia Silva <hit-reply@linkedin.com> a écrit :   I hate tea.",
    ],
)
def test_quoted_email_is_labelled(quoted: str) -> None:
    row = f'2-abc==,,Ana Costa,,Mia Silva,,2012-06-13 19:25:10 UTC,RE: Trip,"I love ramen.{quoted}",INBOX,,No\n'
    found = check_ranges(
        parse_file("x.zip", export(**{"messages.csv": MESSAGES.partition("2-abc")[0] + row}), make_parse_options())
    )
    (message,) = (item for item in found.items if item.kind == "message")
    assert message.text.endswith("I hate tea.")
    assert remove_quotations(message.text, message.quoted).split() in (
        ["I", "love", "ramen."],
        ["I", "love", "ramen.", "Ana"],
    )


def test_message_that_quotes_nothing_stays_as_it_was_written() -> None:
    words = "Ideas:   tea on 13.6.2026 at 20:00. Bring: cake.  And Mia Silva"
    row = f"2-abc==,,Ana Costa,,Mia Silva,,2012-06-13 19:25:10 UTC,,{words},INBOX,,No\n"
    found = parse_file("messages.csv", (MESSAGES.partition("2-abc")[0] + row).encode(), make_parse_options())
    assert found.items[0].text == words
