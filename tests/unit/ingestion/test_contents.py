"""The content summary of an imported file."""

from datetime import UTC, datetime

import pytest

from ingestion.events.items import DocumentItems
from ingestion.events.normalise import build_document_events, summarize_contents
from ingestion.events.upload import UploadContext
from ingestion.parsers.registry import parse_file
from memory.journal.uploads import FileContents
from parley.profile.extraction import Author
from tests.unit.parsers.builders import NOW, calendar, four_letter_pieces, make_parse_options

ANA = Author(uid="ana", name="Ana Sousa", aliases=())
MEETING = "DTSTART:20260612T090000Z\nDTEND:20260612T100000Z\nSUMMARY:Dentist"
CHAT = "[13.06.26, 21:25:10] Ben Hall: I hate boats.\n[14.06.26, 21:26:02] Ana Sousa: I love hiking.\n"
ACCOUNT = b"""{"personal_information": {"user_id": 1}, "chats": {"list": [{"name": "Ben", "type": "personal_chat",
 "id": 4711, "messages": [{"id": 1, "type": "message", "date": "2026-06-13T21:25:10", "date_unixtime": "1781378710",
 "from": "Ben Hall", "from_id": "user2", "text": "I hate boats"}]}]}}"""


def contents(name: str, data: bytes) -> FileContents:
    document = parse_file(name, data, make_parse_options())
    upload = UploadContext(person=ANA, sha256="0" * 64, name=name, size=len(data), uploaded_at=NOW)
    items = DocumentItems(document, upload, four_letter_pieces)
    return summarize_contents(document, upload, items, build_document_events(document, upload, four_letter_pieces))


def at(day: int, hour: int, minute: int = 0, second: int = 0) -> datetime:
    return datetime(2026, 6, day, hour, minute, second, tzinfo=UTC)


def test_chat_summary_has_counts_and_date_range() -> None:
    found = contents("_chat.txt", CHAT.encode())
    assert found == FileContents(found=2, owned=1, since=at(13, 20, 25, 10), until=at(14, 20, 26, 2))
    assert found.warning is None


def test_calendar_and_plain_note_count_as_own() -> None:
    assert contents("a.ics", calendar(MEETING)) == FileContents(found=1, owned=1, since=at(12, 9), until=at(12, 10))
    noon = datetime(2026, 5, 19, 23, tzinfo=UTC)  # midnight in Lisbon is UTC's here: the upload tells no zone
    note = contents("a.md", b"Date: 2026-05-20\n\nI love tea.\n")
    assert (note.found, note.owned, note.since == note.until, note.since and note.since > noon) == (1, 1, True, True)


@pytest.mark.parametrize(
    ("name", "data", "expected"),
    [
        ("result.json", ACCOUNT, "Nothing in it was read"),
        ("a.ics", calendar(), "The file has no content"),
    ],
)
def test_file_without_own_content_warns(name: str, data: bytes, expected: str) -> None:
    warning = contents(name, data).warning
    assert warning is not None
    assert warning.startswith(expected)


def test_unparsed_file_has_no_warning() -> None:
    assert FileContents().warning is None
