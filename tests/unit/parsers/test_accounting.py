"""In every format, a record is imported whole or counted with a reason."""

import io
import json
import re
from collections.abc import Sequence

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from ingestion.parsers.base import ParsedDocument, RejectedInputError, SkipReason
from ingestion.parsers.mail.mailboxes import split_mailbox
from ingestion.parsers.registry import find_parser, load_parsers
from tests.unit.parsers.builders import calendar, pdf
from tests.unit.parsers.chats import list_messages, parse_chat
from tests.unit.parsers.writers import DOCUMENT_WRITERS, MESSAGE_WRITERS, SANDBOXED_WRITERS, Entry
from tests.unit.wording import Containing

KINDS = ("text", "empty", "system", "damaged")
FILLERS = (
    " café ",
    " 寿司 🍣 ",
    "\n",
    "\n\n",
    "\u2028",
    ', "a"; b\t| ',
    " 1 < 2 & 3 ",
    "\n14/03/2026 18:00 - 20:00\n",
    "\nNote: ",
    " and so on " * 60,
)
EVERYTHING = [*((kind, " ") for kind in KINDS), *(("text", filler) for filler in FILLERS)]
WRITERS = MESSAGE_WRITERS | DOCUMENT_WRITERS


def make_entries(shapes: Sequence[tuple[str, str]]) -> list[Entry]:
    """Put each filler between two unique words. Four plain records come first, to identify the format."""
    return [
        Entry(number, kind, "" if kind == "empty" else f"I think of first{number}{filler}last{number} a lot.")
        for number, (kind, filler) in enumerate([*[("text", " ")] * 4, *shapes], 10)
    ]


def assert_accounted(document: ParsedDocument, entries: Sequence[Entry]) -> None:
    imported = " ".join(item.text for item in document.items) or document.text
    lost = [entry for entry in entries if any(word not in imported for word in re.findall(r"\w+st\d\d", entry.text))]
    assert [loss for loss in lost if loss.kind == "text"] == []
    assert len(lost) <= sum(document.skipped.values())


@pytest.mark.parametrize("name", WRITERS)
@settings(max_examples=15, deadline=None, derandomize=True)
@given(
    shapes=st.lists(st.tuples(st.sampled_from(KINDS), st.sampled_from(FILLERS)), max_size=6),
    encoding=st.sampled_from(("utf-8", "utf-8-sig", "utf-16", "cp1252")),
    newline=st.sampled_from(("\n", "\r\n")),
)
@example(shapes=EVERYTHING, encoding="utf-8", newline="\n")
@example(shapes=EVERYTHING, encoding="utf-16", newline="\r\n")
def test_every_record_is_imported_or_counted(
    name: str, shapes: list[tuple[str, str]], encoding: str, newline: str
) -> None:
    entries = make_entries(shapes)
    try:
        document = parse_chat(name, WRITERS[name](entries).replace("\n", newline).encode(encoding, "replace"))
    except RejectedInputError:
        if encoding.startswith("utf-8") or name.endswith((".txt", ".md", ".csv", ".tsv")):
            raise
        return  # A rejection is not silent, and these formats prescribe their encoding.
    assert_accounted(document, entries)
    if name in MESSAGE_WRITERS:
        assert len(document.items) + sum(document.skipped.values()) == len(entries)


@pytest.mark.usefixtures("real_sandbox")
@pytest.mark.parametrize("name", SANDBOXED_WRITERS)
def test_sandboxed_formats_account_for_every_record(name: str) -> None:
    entries = make_entries([shape for shape in EVERYTHING if shape[1] != "\n\n"])  # A blank line ends a caption.
    assert_accounted(parse_chat(name, SANDBOXED_WRITERS[name](entries)), entries)


def test_every_page_of_a_pdf_is_imported() -> None:
    entries = make_entries([("empty", "")])
    assert_accounted(parse_chat("notes.pdf", pdf([entry.line for entry in entries])), entries)


def test_every_calendar_event_is_busy_or_counted() -> None:
    hour = "DTSTART:20260612T090000Z\nDTEND:20260612T100000Z"
    events = (
        hour,
        f"{hour}\nSTATUS:CANCELLED",
        f"{hour}\nTRANSP:TRANSPARENT",
        hour.replace("2026", "2001"),
        "SUMMARY:When?",
    )
    document = parse_chat("mine.ics", calendar(*events))
    assert (len(document.events), len(document.left_out)) == (1, 4), document.left_out


@pytest.mark.parametrize("value", [":soon", ";VALUE=DURATION:soon"])
def test_an_unreadable_travel_time_is_counted(value: str) -> None:
    event = f"DTSTART:20260612T090000Z\nDTEND:20260612T100000Z\nX-APPLE-TRAVEL-DURATION{value}"
    document = parse_chat("mine.ics", calendar(event))
    assert (len(document.events), document.left_out) == (1, ("Unreadable travel times were left out: 1.",))


def test_every_google_calendar_event_is_busy_or_counted() -> None:
    hour = {"start": {"dateTime": "2026-06-12T09:00:00Z"}, "end": {"dateTime": "2026-06-12T10:00:00Z"}}
    items = [{"id": "a"} | hour, {"id": "b", "status": "cancelled"}, {"id": "c", "start": {"dateTime": "never"}}]
    document = parse_chat("events.json", json.dumps({"kind": "calendar#events", "items": items}))
    assert (len(document.events), len(document.left_out)) == (1, 2), document.left_out


def write_outlook_calendar(*events: tuple[str, int]) -> str:
    """Write an hour for each pair of a date and a "Show time as" code."""
    rows = [f"Event {number},{day},09:00,{day},10:00,{status}" for number, (day, status) in enumerate(events)]
    return "\n".join(["Subject,Start Date,Start Time,End Date,End Time,Show time as", *rows])


def test_every_outlook_row_is_busy_or_counted() -> None:
    table = write_outlook_calendar(("15.06.2026", 2), ("16.06.2026", 3), ("15.06.2001", 2), ("never", 2))
    document = parse_chat("calendar.csv", table)
    assert (len(document.events), sum(document.skipped.values())) == (1, 2), document.left_out
    assert Containing("Events", "cannot be read", ": 1.") in document.left_out


def test_every_parser_of_records_has_a_writer() -> None:
    covered = {
        find_parser(name, write(make_entries([])).encode()) for name, write in (WRITERS | SANDBOXED_WRITERS).items()
    }
    covered.add(find_parser("calendar.csv", write_outlook_calendar(("15.06.2026", 2)).encode()))
    tested_above = {"PdfParser", "IcsParser", "GoogleCalendarParser"}
    single_record = {"PictureParser", "VoiceNoteParser", "LinkedInPageParser", "ClaudeMemoryParser"}
    always_reject = {"UnsupportedHtmlChatParser"}
    assert {
        type(parser).__name__ for parser in load_parsers() if parser not in covered
    } == tested_above | single_record | always_reject


@pytest.mark.parametrize("comma", ["", ","])
@pytest.mark.parametrize(
    "typed",
    [
        "14/03/2026 18:00 - 20:00",
        "14/03/2026 18:00 - 20:00 Dinner: at mine",
        "14/03/2026 18:00 - Dinner: at mine",
        "14/03/2026 18:00 - Dinner\n15/03/2026 09:00 - Breakfast",
        "01/03/2026 18:00 - Dinner",
        "13/03/2026 10:01 - Dinner\nNo celery, please",
    ],
)
def test_a_date_inside_a_whatsapp_message_does_not_end_it(typed: str, comma: str) -> None:
    lines = (f"Ana: Plan\n{typed}", "Cleo liittyi ryhmään", "Ben: Fine", "Ana: Good")
    document = parse_chat(
        "WhatsApp.txt", "".join(f"13/03/2026{comma} 10:0{n} - {line}\n" for n, line in enumerate(lines))
    )
    assert list_messages(document) == [("Ana", f"Plan\n{typed}"), ("Ben", "Fine"), ("Ana", "Good")]
    assert document.skipped == {SkipReason.SYSTEM: 1}


def test_a_mail_that_is_cut_is_reported_and_does_not_swallow_the_next() -> None:
    mailbox = WRITERS["mail.mbox"]([Entry(10, "text", "word " * 500), Entry(11, "text", "Hello")])
    document = parse_chat("all.mbox", b"".join(split_mailbox(io.BytesIO(mailbox.encode()), 1000)))
    assert (len(document.items), document.skipped) == (2, {"Ends of very long mails": 1})


def test_words_around_a_web_pages_main_text_are_counted() -> None:
    page = WRITERS["page.html"](make_entries([])).replace("<body>", "<body><nav>Home About</nav>")
    assert list(parse_chat("page.html", page).skipped.items()) == [(Containing("Words"), 2)]
