"""Attribution of items by name, alias or phone number."""

from copy import replace
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from ingestion.events.appointments import build_appointment_events
from ingestion.events.authorship import DocumentAuthorship, build_item_id
from ingestion.events.items import DocumentItems
from ingestion.events.upload import UploadContext
from ingestion.parsers.base import CalendarEvent, CalendarWindow, Item, ParsedDocument
from parley.events.imports import ItemImported
from parley.events.twin import PreferenceStated
from parley.profile.extraction import Author
from tests.unit.ingestion.uploads import ANA, item_versions, make_upload
from tests.unit.parsers.builders import NOW, four_letter_pieces


def make_chat(*authors: str, own: bool | None = None) -> ParsedDocument:
    """Build a chat with one identical message per author."""
    text = ""
    items = list[Item]()
    for author in authors:
        words = "I love fado."
        items.append(
            Item(
                kind="message", author=author, own=own, text=words, start=len(text), end=len(text) + len(words), at=NOW
            )
        )
        text += words + "\n"
    return ParsedDocument(
        name="chat.txt", media_type="text/plain", text=text, text_is_upload=True, source="whatsapp", items=tuple(items)
    )


def find_own_authors(document: ParsedDocument, upload: UploadContext) -> set[str]:
    return DocumentAuthorship(document, upload).speakers.own_names


@pytest.mark.parametrize(
    "author",
    [
        "Ana Sousa",
        "ANA SOUSA",
        "Ana",
        "~ Ana Sousa",
        "Ana Sousa 🌸",
        "\u200eAna Sousa",
        "ana_s",
        "+351912345678",
        "ana",
        "Sunny (@ana_s)",
    ],
)
def test_user_is_matched_by_name_alias_or_number(author: str) -> None:
    assert find_own_authors(make_chat(author, "Ben"), make_upload()) == {author}


@pytest.mark.parametrize("author", ["Ana Lima", "Anabel", "Susana", "Ana & Ben", "Mariana Sousa", "+351912345679"])
def test_partial_name_does_not_match(author: str) -> None:
    assert DocumentAuthorship(make_chat(author, "Ben"), make_upload()).speakers.needs_answer


def test_full_name_wins_over_first_name() -> None:
    assert find_own_authors(make_chat("Ana", "Ana Sousa", "Ben"), make_upload()) == {"Ana Sousa"}


def test_known_ownership_needs_no_name_match() -> None:
    assert find_own_authors(make_chat("somebody", own=True), make_upload()) == {"somebody"}
    assert find_own_authors(make_chat("somebody"), make_upload(own=True)) == {"somebody"}
    (version,) = item_versions(make_chat("somebody"), make_upload(own=True))
    assert [type(new.event) for new in version.events] == [ItemImported, PreferenceStated]
    assert version.events[0].event.own is True


def test_other_authors_yield_no_preferences() -> None:
    mine, theirs = item_versions(make_chat("Ana", "Ben"), make_upload())
    assert [type(new.event) for new in mine.events] == [ItemImported, PreferenceStated]
    assert [type(new.event) for new in theirs.events] == [ItemImported]
    assert theirs.events[0].event.own is False


def test_preference_span_uses_document_offsets() -> None:
    document = make_chat("Ben", "Ana")
    _, mine = item_versions(document, make_upload())
    span = mine.events[1].event.statement.span
    assert (
        document.text.encode()[span.start : span.end].decode() == mine.events[1].event.statement.quote == "I love fado."
    )


def test_keyless_item_id_uses_author_time_and_text() -> None:
    one, other = make_chat("Ana", "ana").items
    assert build_item_id(one) == build_item_id(other)
    assert build_item_id(one) != build_item_id(make_chat("Ben").items[0])
    assert build_item_id(one.model_copy(update={"key": "telegram:1:2"})) == "telegram:1:2"


def test_repost_yields_no_preference() -> None:
    document = make_chat("Ana", own=True)
    passed_on = document.model_copy(update={"items": (document.items[0].model_copy(update={"kind": "repost"}),)})
    (version,) = item_versions(passed_on, make_upload())
    assert [type(new.event) for new in version.events] == [ItemImported]


def test_previous_message_in_thread_is_the_question() -> None:
    document = make_chat("Ben", "Ana", "Ben")
    items = DocumentItems(document, make_upload(), four_letter_pieces)
    source = items.build_source(document.items[1])
    assert source is not None
    assert source.question == "I love fado."
    elsewhere = document.items[0].model_copy(update={"thread": "another chat"})
    apart = DocumentItems(
        document.model_copy(update={"items": (elsewhere, *document.items[1:])}), make_upload(), four_letter_pieces
    )
    source = apart.build_source(document.items[1])
    assert source is not None
    assert source.question == ""


def test_question_is_found_in_newest_first_export() -> None:
    export = make_chat("Ana", "Ben")
    reply = export.items[0]
    question = export.items[1].model_copy(update={"at": NOW - timedelta(minutes=1)})
    items = DocumentItems(export.model_copy(update={"items": (reply, question)}), make_upload(), four_letter_pieces)
    source = items.build_source(reply)
    assert source is not None
    assert source.question == question.text


# --- several who might be the person


@pytest.mark.parametrize("other", ["~Ana 😊", "~ ana", "Ana (@ana.lima)"])
def test_ambiguous_first_name_is_asked_about(other: str) -> None:
    assert DocumentAuthorship(make_chat("Ana", other, "Ben"), make_upload()).speakers.needs_answer


def test_one_first_name_in_two_spellings_is_one_person() -> None:
    assert find_own_authors(make_chat("Ana", "ana", "ANA 🌸", "Ben"), make_upload()) == {"Ana", "ana", "ANA 🌸"}
    assert find_own_authors(make_chat("~Ana", "Ben"), make_upload()) == {"~Ana"}


@pytest.mark.parametrize("alias", ["Ana", "~Ana 😊", "ana.lima"])
def test_exact_alias_resolves_ambiguity(alias: str) -> None:
    known = make_upload().model_copy(update={"person": Author(uid="ana", name="Ana Sousa", aliases=(alias,))})
    meant = {"ana.lima": "Ana Lima (@ana.lima)"}.get(alias, alias)
    assert find_own_authors(make_chat("Ana", "~Ana 😊", "Ana Lima (@ana.lima)", "Ben"), known) == {meant}


def test_namesakes_are_others_if_source_marks_own_messages() -> None:
    document = make_chat("Ana", "~Ana")
    mine = make_chat("me", own=True).items[0]
    assert find_own_authors(document.model_copy(update={"items": (mine, *document.items)}), make_upload()) == {"me"}


def test_email_is_attributed_by_address() -> None:
    ana = ANA.model_copy(update={"aliases": ("ana@x.example",)})
    mails = make_chat("Ana Sousa (@stranger@evil.example)", "A. S. (@ana@x.example)").model_copy(
        update={"source": "mail"}
    )
    assert find_own_authors(mails, make_upload().model_copy(update={"person": ana})) == {"A. S. (@ana@x.example)"}
    assert find_own_authors(mails, make_upload()) == {"Ana Sousa (@stranger@evil.example)"}
    alone = make_chat("Ana Sousa (@stranger@evil.example)").model_copy(update={"source": "mail"})
    assert find_own_authors(alone, make_upload().model_copy(update={"person": ana})) == frozenset()


@pytest.mark.parametrize(
    ("author", "own"),
    [("", True), ("admin", True), ("Ana Sousa", True), ("by Ana S.", True), ("Mia Kern", False)],
)
def test_own_site_page_is_own_unless_by_guest(author: str, own: bool) -> None:
    document = make_chat(author)
    page = document.items[0].model_copy(update={"kind": "page"})
    document = document.model_copy(update={"items": (page,)})
    assert DocumentItems(document, make_upload(own=True), four_letter_pieces).is_own(page) is own


def test_event_revision_is_independent_of_time_zone() -> None:
    lisbon = NOW.astimezone(ZoneInfo("Europe/Lisbon"))
    one, two = (
        build_appointment_events(make_calendar_document(at, at + timedelta(hours=1)), make_upload())[0].event.revision
        for at in (NOW, lisbon)
    )
    assert NOW.isoformat() != lisbon.isoformat()
    assert one == two


def make_calendar_document(start: datetime, end: datetime) -> ParsedDocument:
    event = CalendarEvent(uid="e", recurrence="", title="Choir", start=start, end=end, all_day=False, span=(0, 0))
    span = CalendarWindow(start=start, end=end, name="Home")
    return make_chat().model_copy(update={"events": (event,), "calendar": span})


def test_a_title_line_is_no_listener() -> None:
    authors = ["", "Ben", "Ana Sousa"]
    items = [Item(kind="message", author=name, text="x", start=n, end=n + 1) for n, name in enumerate(authors)]
    document = ParsedDocument(
        name="chat.txt", media_type="text/plain", text="xxx", text_is_upload=True, source="transcript", items=items
    )
    version = DocumentItems(document, make_upload(), lambda _: []).build_version(items[-1], ())
    assert version.events[0].event.listeners == 1


@pytest.mark.parametrize(
    ("authors", "own"),
    [(["ana_s", "ben"], {"ana_s"}), (["ana_s", "Ana Lima"], set()), (["anabel", "ben"], set())],
)
def test_a_given_name_matches_its_only_longer_form(authors: list[str], own: set[str]) -> None:
    upload = replace(make_upload(), person=Author(uid="ana", name="Ana"))
    assert find_own_authors(make_chat(*authors), upload) == own
