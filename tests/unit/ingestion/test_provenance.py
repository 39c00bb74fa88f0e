"""The author and date of each passage."""

from datetime import UTC, datetime

import pytest

from ingestion.events.items import DocumentItems
from ingestion.events.normalise import build_document_events
from ingestion.events.project_copies import build_shared_events
from ingestion.events.upload import UploadContext
from ingestion.extraction.entry_dates import find_entry_dates
from ingestion.parsers.registry import parse_file
from parley.events.imports import ChunkImported, ItemImported
from parley.journal import NewEvent, select
from parley.profile.extraction import Author
from tests.unit.parsers.builders import NOW, four_letter_pieces, make_parse_options

ANA = Author(uid="ana", name="Ana Sousa", aliases=("ana_s", "Nita"))
UPLOAD = UploadContext(person=ANA, sha256="ab" * 32, name="file", size=1, uploaded_at=NOW)
FILLER = "The garden lies behind the old station and is open on most days of the week. " * 4


def read_events(name: str, text: str) -> list[NewEvent]:
    document = parse_file(
        name, text.encode(), make_parse_options().model_copy(update={"timezone": "Europe/Berlin", "names": (ANA.name,)})
    )
    items = DocumentItems(document, UPLOAD, four_letter_pieces)
    versions = [items.build_version(item, ()) for item in document.items]
    return [*build_document_events(document, UPLOAD, four_letter_pieces), *(version.events[0] for version in versions)]


def find_attribution(words: str, found: list[NewEvent]) -> tuple[bool, str]:
    """Whether the passage with these words is Ana's own, and its day."""
    texts = select(found, ChunkImported, ItemImported)
    [(new, passage)] = [(a, b) for a in texts for b in a.event.passages if words in b.text]
    return passage.own, (passage.written_at or new.occurred_at).date().isoformat()


@pytest.mark.parametrize(
    "diary",
    [
        "Ana Sousa, 3 May 2024\nIt rained.\n\nLisbon, 9 June 2025\nSunny at last.",
        "**3. Mai 2024.** It rained.\n\n**9. Juni 2025.** Sunny at last.",
        "2024\nFRI 3 MAY    It rained.\n\n2025\nMON 9 JUN    Sunny at last.",
        "3 maggio 2024\nIt rained.\n\n**lundi 9 juin 2025**\nSunny at last.",
    ],
)
def test_diary_entries_keep_dates_when_shared(diary: str) -> None:
    found = read_events("diary.md", diary)
    assert [find_attribution("rained", found), find_attribution("Sunny", found)] == [
        (True, "2024-05-03"),
        (True, "2025-06-09"),
    ]
    assert build_shared_events("trip", "ana", found)[-1].occurred_at.year == 2025


def page(head: str, body: str, foot: str = "") -> str:
    return (
        f"<html><head>{head}</head><body><article>{body}<p>{FILLER}</p></article><footer>{foot}</footer></body></html>"
    )


def test_portrait_by_somebody_else_is_not_read() -> None:
    body = "<p>I love golf, unlike Ana.</p><p>Ana Sousa grows dahlias.</p><p>She hates slugs.</p>"
    document = parse_file(
        "a.html", page('<meta name="author" content="Tom Reed">', body).encode(), make_parse_options()
    )
    [item] = document.items
    source = DocumentItems(document, UPLOAD, four_letter_pieces).build_source(item)
    assert source is None


def test_calendar_attributes_invitations_and_hides_notes() -> None:
    events = (
        "UID:1\nSUMMARY:Party\nORGANIZER:mailto:tom@example.org",
        "UID:2\nSUMMARY:Choir\nRRULE:FREQ=WEEKLY;COUNT=2\nDESCRIPTION:Bring the Brahms.",
    )
    body = "".join(f"BEGIN:VEVENT\n{event}\nDTSTART:20260612T170000Z\nDURATION:PT1H\nEND:VEVENT\n" for event in events)
    found = read_events("home.ics", f"BEGIN:VCALENDAR\n{body}END:VCALENDAR\n")
    choir = "Choir: 2026-06-12 19:00 Europe/Berlin, repeats weekly on Friday, 2 times"
    assert [find_attribution(words, found)[0] for words in (choir, "Party", "Brahms")] == [True, False, True]
    shared = str([new.event for new in build_shared_events("trip", "ana", found)])
    assert "Choir" in shared
    assert "Brahms" not in shared


@pytest.mark.parametrize(("sender", "own"), [("Nita Sousa", True), ('"Sousa, Ana"', True), ("Rui Sousa", False)])
def test_email_matches_name_variants(sender: str, own: bool) -> None:
    mail = f"From: {sender} <a@example.org>\nTo: b@example.org\nSubject: Hi\nDate: 8 Mar 2026 16:22\n\nI love jazz."
    assert find_attribution("jazz", read_events("a.eml", mail))[0] is own


def test_a_plain_page_keeps_its_headings_and_lists() -> None:
    html = f"<html><body><h1>Home</h1><p>{FILLER}</p><h2>Never again</h2><ul><li>camping</li></ul></body></html>"
    assert parse_file("a.html", html.encode(), make_parse_options()).text.split()[-4:] == [
        "Never",
        "again",
        "-",
        "camping",
    ]


@pytest.mark.parametrize(
    ("head", "day"), [("Week one, 3 March 2026 in the rain", "2026-03-03"), ("9 September", "2025-09-09")]
)
def test_entry_date_wins_over_last_updated_date(head: str, day: str) -> None:
    text = f"Last updated 20 May 2026\n\n## {head}\nRain.\n\n## 12 May\nFog."
    entries = find_entry_dates(text, datetime(2026, 5, 20, tzinfo=UTC), "UTC")
    assert [f"{at:%F}" for _, at in entries[-2:]] == [day, "2026-05-12"]
