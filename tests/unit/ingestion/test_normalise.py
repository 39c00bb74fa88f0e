"""Conversion of documents and chat turns to events with deterministic keys."""

import pytest

from ingestion.events.chat import build_message_event
from parley.events.imports import AppointmentImported, CalendarCovered
from parley.events.twin import PreferenceStated
from parley.journal import select
from tests.unit.ingestion.normalising import events, turn
from tests.unit.parsers.builders import NOW, calendar, pdf


def test_note_becomes_a_document_its_chunk_and_its_preferences() -> None:
    found = events("n.md", b"Date: 3 May 2026\n\nI love fado.\n", project="trip")
    sha = "ab" * 32
    assert [new.key for new in found] == [
        f"document:{sha}",
        f"chunk:{sha}:0",
        f"preference:{sha}:18:preference:fado",
    ]
    assert {new.stream for new in found} == {"twin/ana"}
    assert {new.event.project for new in found} == {"trip"}
    assert {new.occurred_at.date().isoformat() for new in found} == {"2026-05-03"}
    assert found[0].event.is_dated


def test_preference_span_matches_quote() -> None:
    data = "Olá. I love fado.".encode()
    (new,) = select(events("n.txt", data), PreferenceStated)
    preference = new.event.statement
    assert preference.span is not None
    assert data[preference.span.start : preference.span.end].decode() == preference.quote == "I love fado."
    assert (preference.source_file, preference.dated_by, preference.valid_from) == ("n.txt", "upload", NOW)


def test_pdfs_preference_names_its_page() -> None:
    (new,) = select(events("n.pdf", pdf(["Nothing here.", "I love fado."])), PreferenceStated)
    assert new.event.statement.span.page == 2


def test_calendar_becomes_busy_times_and_one_span_and_no_preferences() -> None:
    found = events("c.ics", calendar("SUMMARY:I love lunch\nDTSTART:20260610T100000Z\nDTEND:20260610T110000Z"))
    assert select(found, PreferenceStated) == []
    (busy,) = select(found, AppointmentImported)
    assert busy.event.busy.title == "I love lunch"
    (span,) = select(found, CalendarCovered)
    assert (span.event.name, span.event.live_id) == ("c.ics", None)


def test_shared_calendar_events_carry_project() -> None:
    shared = events("c.ics", calendar("SUMMARY:x\nDTSTART:20260610T100000Z\nDTEND:20260610T110000Z"), project="trip")
    assert {new.event.project for new in shared} == {"trip"}
    assert select(shared, CalendarCovered) != []


def test_same_upload_gives_the_same_events() -> None:
    data = b"# Likes\n- fado\n- chess\n"
    assert events("n.md", data) == events("n.md", data)
    assert len({new.key for new in events("n.md", data)}) == 4


@pytest.mark.parametrize("role", ["person", "guest"])
def test_only_the_persons_own_turn_is_marked_for_extraction(role: str) -> None:
    new = build_message_event(turn(role, "I love fado"))
    assert (new.key, new.occurred_at) == (f"chat:s:m1:{role}", NOW)
    assert new.event.needs_extraction is (role == "person")


def test_only_a_block_quote_is_labelled_as_pasted() -> None:
    pasted = "Olá.\n> I live\n> in Porto.\nOtto wrote: I love fado."
    new = build_message_event(turn("person", pasted))
    assert [pasted.encode()[slice(*span)] for span in new.event.pasted] == [b"> I live\n> in Porto."]
