"""Only the changed parts of an edited file are read again."""

import re
from datetime import UTC, date, datetime, timedelta

import pytest

from ingestion.events.claims import ClaimHistory
from ingestion.events.edits import collect_earlier_versions, extract_changes, find_edits
from ingestion.events.stored_texts import rebuild_texts
from ingestion.extraction.job import LlmExtractor
from parley.journal import StoredEvent
from parley.profile.extraction import Author
from tests.fakes.extraction import CarefulExtraction, ScriptedExtraction, claim
from tests.file_events import build_file_events, parse_upload

ANA = Author(uid="ana", name="Ana")
NOW = datetime(2026, 11, 20, tzinfo=UTC)
SESAME = "Sesame closes my throat."
SAILING = "I love sailing."
NEW_DAY = f"## 2026-11-19\n\n{SAILING}\n\n"
DAYS = [f"## {date(2026, 1, 1) + timedelta(day)}\n\nCafé, then {day} laps. It rained.\n\n" for day in range(200)]
DAYS[150] += f"{SESAME}\n\n"
DIARY = "".join(DAYS)


class Document:
    """A file that is imported version by version."""

    def __init__(self) -> None:
        self.sha256 = ""
        self.events: list[StoredEvent] = []
        self.sent = ""

    async def save(self, content: str, name: str = "Diary.md", model: ScriptedExtraction | None = None) -> set[str]:
        """Import a version, and return the words that its statements point at."""
        parsed, upload = parse_upload(ANA, name, content.encode(), NOW)
        earlier = collect_earlier_versions({upload.sha256: self.sha256}, self.events)
        new = build_file_events(parsed, upload, lambda text: [(0, len(text))], deferred=True)
        self.sha256 = upload.sha256
        self.events = [event.to_stored(version=1, recorded_at=NOW, transaction_id="t") for event in new]
        claims = ClaimHistory(ANA, ())
        texts = rebuild_texts(self.events, {str(stored.id) for stored in self.events}, claims)

        model = model or CarefulExtraction(claim("allergy", SESAME, "sesame"), claim("like", SAILING, "sailing"))
        sources = [text.source.mark_imported(NOW) for text in texts]
        extraction = await extract_changes(LlmExtractor(model), sources, await find_edits(texts, earlier), ANA, ())
        self.sent = "".join(re.findall(r"<text [^>]*>([^<]*)", "".join(model.prompts)))

        for found in extraction.statements:
            [statement] = texts[found.source].list_statements([found], claims)
            stated = texts[found.source].build_event(statement, upload)
            self.events.append(stated.to_stored(version=1, recorded_at=NOW, transaction_id="t"))
        return {parsed.text.encode()[found.start : found.end].decode() for found in extraction.statements}


@pytest.mark.parametrize(
    ("edited", "quotes"),
    [
        pytest.param(DIARY + NEW_DAY, {SESAME, SAILING}, id="appended"),
        pytest.param(NEW_DAY + DIARY, {SESAME, SAILING}, id="on top"),
        pytest.param(DIARY.replace(DAYS[40], DAYS[40] + NEW_DAY), {SESAME, SAILING}, id="inserted"),
        pytest.param(DIARY.replace(SESAME, SAILING), {SAILING}, id="edited"),
        pytest.param(DIARY.replace(DAYS[40], ""), {SESAME}, id="another deleted"),
        pytest.param(DIARY.replace(DAYS[150], ""), set(), id="deleted"),
    ],
)
async def test_only_a_change_and_its_neighbours_are_sent(edited: str, quotes: set[str]) -> None:
    diary = Document()
    await diary.save(DIARY)
    assert await diary.save(edited) == quotes
    assert len(diary.sent) < 150


async def test_a_changed_heading_has_its_section_read_again() -> None:
    note = Document()
    await note.save("# Likes\n\n- Tea\n- Rain\n- Golf\n- Opera\n")
    await note.save("# Dislikes\n\n- Tea\n- Rain\n- Golf\n- Opera\n")
    assert "Opera" in note.sent


async def test_an_allergy_that_was_listed_once_outlasts_one_of_its_two_places() -> None:
    diary = Document()
    await diary.save(DIARY.replace(DAYS[40], f"{DAYS[40]}{SESAME}\n\n"))
    assert await diary.save(DIARY) == {SESAME}


@pytest.mark.parametrize(
    ("name", "opening"),
    [("Diary.md", "{} March 2026"), ("Diary.md", "---\ndate: 2026-03-{}\n---"), ("2026-03-{}.md", "Day {}.")],
)
async def test_the_same_words_under_another_date_are_read_again(name: str, opening: str) -> None:
    note = Document()
    for day in (13, 20):
        await note.save(f"{opening.format(day)}\n\nIt rained.\n\nI swam.\n\nI cannot come tomorrow.", name.format(day))
    assert "tomorrow" in note.sent


async def test_a_new_request_for_secrecy_has_all_of_the_text_read_again() -> None:
    diary = Document()
    await diary.save(DIARY)
    model = ScriptedExtraction({"statements": [], "asks_secrecy": True})
    await diary.save(f"Keep this whole file private.\n\n{DIARY}", model=model)
    assert SESAME in diary.sent
