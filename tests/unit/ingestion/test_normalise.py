"""Conversion of documents and chat turns to events with deterministic keys."""

import pytest

from ingestion.events.drafts import UploadContext
from ingestion.events.normalise import ChatTurnInput, build_chat_drafts
from ingestion.parsers.registry import parse_file
from parley.extraction import Author
from parley.journal import Draft, EpisodeKind
from parley.profile.calendars import Busy
from parley.profile.entries import Statement
from scenarios.simulation.files import build_file_drafts
from tests.unit.parsers.builders import NOW, calendar, four_letter_pieces, make_parse_options, pdf

ANA = Author(uid="ana", name="Ana Sousa")


def drafts(name: str, data: bytes, project: str | None = None) -> list[Draft]:
    upload = UploadContext(person=ANA, sha256="ab" * 32, name=name, size=len(data), uploaded_at=NOW, project=project)
    return build_file_drafts(parse_file(name, data, make_parse_options()), upload, four_letter_pieces)


def filter_kind(kind: EpisodeKind, found: list[Draft]) -> list[Draft]:
    return [draft for draft in found if draft.kind is kind]


def test_note_becomes_a_document_its_chunk_and_its_preferences() -> None:
    found = drafts("n.md", b"Date: 3 May 2026\n\nI love fado.\n", project="trip")
    sha = "ab" * 32
    assert [draft.key for draft in found] == [
        f"document:{sha}",
        f"chunk:{sha}:0",
        f"preference:{sha}:18:preference:fado",
    ]
    assert {draft.stream for draft in found} == {"twin/ana"}
    assert {draft.payload["project"] for draft in found} == {"trip"}
    assert {draft.occurred_at.date().isoformat() for draft in found} == {"2026-05-03"}
    assert found[0].payload["dated"] == "2026-05-03"


def test_preference_span_matches_quote() -> None:
    data = "Olá. I love fado.".encode()
    (draft,) = filter_kind(EpisodeKind.PREFERENCE, drafts("n.txt", data))
    preference = Statement.model_validate(draft.payload)
    assert preference.span is not None
    assert data[preference.span.start : preference.span.end].decode() == preference.quote == "I love fado."
    assert (preference.source_file, preference.dated_by, preference.valid_from) == ("n.txt", "upload", NOW)


def test_pdfs_preference_names_its_page() -> None:
    (draft,) = filter_kind(EpisodeKind.PREFERENCE, drafts("n.pdf", pdf(["Nothing here.", "I love fado."])))
    assert draft.payload["span"]["page"] == 2


def test_calendar_becomes_busy_times_and_one_span_and_no_preferences() -> None:
    found = drafts("c.ics", calendar("SUMMARY:I love lunch\nDTSTART:20260610T100000Z\nDTEND:20260610T110000Z"))
    assert filter_kind(EpisodeKind.PREFERENCE, found) == []
    (busy,) = filter_kind(EpisodeKind.BUSY, found)
    fields = {name: busy.payload[name] for name in Busy.model_fields}
    assert Busy.model_validate(fields).title == "I love lunch"
    (span,) = filter_kind(EpisodeKind.CALENDAR, found)
    assert set(span.payload) == {"start", "end", "name"}


def test_shared_calendar_events_carry_project() -> None:
    shared = drafts("c.ics", calendar("SUMMARY:x\nDTSTART:20260610T100000Z\nDTEND:20260610T110000Z"), project="trip")
    assert {draft.payload["project"] for draft in shared} == {"trip"}
    assert filter_kind(EpisodeKind.CALENDAR, shared) != []


def test_same_upload_gives_the_same_drafts() -> None:
    data = b"# Likes\n- fado\n- chess\n"
    assert drafts("n.md", data) == drafts("n.md", data)
    assert len({draft.key for draft in drafts("n.md", data)}) == 4


def turn(role: str, content: str, message: str = "m1") -> ChatTurnInput:
    return ChatTurnInput.model_validate(
        {"person": ANA, "session_id": "s", "message_id": message, "role": role, "sender": "x", "turn": 1,
         "content": content, "said_at": NOW}
    )  # fmt: skip


@pytest.mark.parametrize("role", ["person", "guest", "twin"])
def test_only_the_persons_own_turn_is_marked_for_extraction(role: str) -> None:
    (draft,) = build_chat_drafts(turn(role, "I love fado"))
    assert (draft.key, draft.occurred_at) == (f"chat:s:m1:{role}", NOW)
    assert draft.payload.get("extract", False) is (role == "person")


def test_calendar_note_gives_private_unshared_statements_that_outlast_its_event() -> None:
    note = "I am allergic to celery. I can pay 30 euros at most."
    data = calendar(*[f"SUMMARY:Lunch\nDESCRIPTION:{note}\nDTSTART:20260610T100000Z\nDTEND:20260610T110000Z"] * 2)
    (found,) = (draft.payload for draft in filter_kind(EpisodeKind.PREFERENCE, drafts("c.ics", data, project="trip")))
    assert (found["value"]["allergen"], found["private"], found.get("project")) == ("celery", True, None)
    assert (
        parse_file("c.ics", data, make_parse_options())
        .text.encode()[found["span"]["start"] :]
        .startswith(b"I am allergic")
    )


def test_secrecy_request_and_pasted_text_are_flagged() -> None:
    (asks,) = build_chat_drafts(turn("person", "Please don't tell anyone."))
    assert asks.payload["hushes"] is True
    pasted = "Otto wrote: I live in Porto.\nI love fado."
    (draft,) = build_chat_drafts(turn("person", pasted))
    assert [pasted.encode()[slice(*span)] for span in draft.payload["others"]] == [b"Otto wrote: I live in Porto."]


@pytest.mark.parametrize(
    "line",
    [
        "Otto wrote: I live in Porto.",
        "Otto wrote to me: I live in Porto.",
        "My friend Otto told me: I live in Porto.",
        "Otto says: I live in Porto.",
        "Otto's message: I live in Porto.",
    ],
)
def test_reported_speech_is_attributed_to_others(line: str) -> None:
    (draft,) = build_chat_drafts(turn("person", line))
    assert draft.payload["others"] == [(0, len(line))]


def test_self_quotation_stays_own() -> None:
    draft, *_ = build_chat_drafts(turn("person", "As I said: I live in Porto."))
    assert "others" not in draft.payload
