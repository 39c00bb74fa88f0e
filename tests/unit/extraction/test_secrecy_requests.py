"""Secrecy requests cover adjacent text, across messages and chunks."""

from collections.abc import Sequence
from datetime import timedelta

import pytest

from ingestion.events.items import DocumentItems
from ingestion.events.normalise import build_document_events
from ingestion.events.project_copies import build_shared_events
from ingestion.events.upload import UploadContext
from ingestion.events.versions import ItemVersion, get_item_id, reconcile_versions
from ingestion.extraction.privacy import find_confidential_spans, opens_with_secrecy_request
from ingestion.parsers.base import Item, ParsedDocument
from offline.extraction.extractor import OfflineExtractor
from parley.events.imports import ChunkImported, ItemImported
from parley.events.project import PassageShared
from parley.events.twin import Retracted
from parley.journal import NewEvent, StoredEvent, select_events
from parley.profile.extraction import Author
from tests.unit.parsers.builders import NOW, four_letter_pieces

ANA = Author(uid="ana", name="Ana Sousa")
SECRET = "I'm going to leave the band in June."
SECRECY_REQUEST = "Please don't tell anyone."
Line = tuple[str, str] | tuple[str, str, str]


def make_upload(later: int = 0) -> UploadContext:
    uploaded = NOW + timedelta(days=later)
    return UploadContext(person=ANA, sha256="ab" * 32, name="chat.txt", size=1, uploaded_at=uploaded, project="band")


def chat(*lines: Line, newest_first: bool = False, minutes: Sequence[int] = ()) -> ParsedDocument:
    """Build a parsed chat from (author, words) or (author, words, thread), at these `minutes` or an hour apart."""
    text = ""
    items = list[Item]()
    for number, (author, words, *thread) in enumerate(lines):
        minute = minutes[number] if minutes else 60 * number
        start = len(text.encode())
        at = NOW - timedelta(days=9) + timedelta(minutes=-minute if newest_first else minute)
        end = start + len(words.encode())
        where = thread[0] if thread else ""
        items.append(Item(kind="message", author=author, text=words, start=start, end=end, at=at, thread=where))
        text += words + "\n"
    return ParsedDocument(name="chat.txt", media_type="text/plain", text=text, text_is_upload=True, items=tuple(items))


def versions(document: ParsedDocument, later: int = 0) -> list[ItemVersion]:
    items = DocumentItems(document, make_upload(later), four_letter_pieces)
    extractor = OfflineExtractor()
    sources = [(item, items.build_source(item)) for item in document.items]
    return [
        items.build_version(item, extractor.extract_sync([source] if source else [], ANA).statements)
        for item, source in sources
    ]


def list_shared_texts(*lines: Line, newest_first: bool = False, minutes: Sequence[int] = ()) -> list[str]:
    """Return the texts that project members see."""
    return share(chat(*lines, newest_first=newest_first, minutes=minutes))


def share(document: ParsedDocument) -> list[str]:
    events = [new for version in versions(document) for new in version.events]
    return [shared.event.text for shared in build_shared_events("band", "ana", events)]


CONFESSION = (
    ("Ana", "Hi."),
    ("Ben", "What's new?"),
    ("Ana", SECRET),
    ("Ana", "I hate touring."),
    ("Ben", "You're leaving?"),
    ("Ana", SECRECY_REQUEST),
    ("Ben", "Sure."),
    ("Ana", "I have a new band."),
    ("Ana", "We play fado."),
    ("Ben", "Fado!"),
    ("Ana", "Bye."),
)


def test_request_covers_five_minutes_around_its_authors_previous_and_next_message() -> None:
    minutes = (0, 1, 5, 6, 7, 100, 101, 200, 201, 205, 206)
    assert list_shared_texts(*CONFESSION, minutes=minutes) == ["Hi.", "Bye."]


def test_request_covers_whole_turns_of_a_transcript_without_times() -> None:
    document = chat(*CONFESSION)
    undated = document.replace(items=[item.replace(at=None) for item in document.items])
    assert share(undated) == ["Hi.", "Bye."]


def test_friends_request_covers_the_answer() -> None:
    assert list_shared_texts(("Ben", "Between us, will you stay?"), ("Ana", SECRET), minutes=(0, 1)) == []


@pytest.mark.parametrize(
    "secrecy_request",
    [
        SECRECY_REQUEST,
        "don't tell anyone 🙏",
        "Bitte nicht weitersagen!",
        f"{SECRECY_REQUEST} I mean it.",
        "Don't tell anyone: it's secret. :)",
        "haha anyway, don\u2019t tell the others, they would never let me live it down",
        "Ok, Friday. And keep that to yourself",
        "that's just between us two",
        "can you keep a secret?",
        "I'd appreciate it if you kept the band thing to yourself",
        "promise not to tell Cara",
        "you can't tell anyone",
        "pls dont say anything to Cara",
        "don't let the others know",
        "I don't want anyone at work to know",
        "I'd rather you didn't mention it",
        "this stays in this chat",
        "that's private btw",
        "please don't share",
    ],
)
def test_secrecy_request_wordings(secrecy_request: str) -> None:
    assert list_shared_texts(("Ana", SECRET), ("Ana", secrecy_request)) == []


@pytest.mark.parametrize(
    "message",
    [
        "I told nobody. Well, Ben.",
        "I could not tell.",
        "Don't tell me!",
        "I don't want to know.",
        "I don't share your view.",
        "I really don't share that view.",
        "I can't tell the difference.",
        "You can't tell them apart.",
        "Don't put that in the oven.",
        "Nobody knows yet when it starts.",
    ],
)
def test_other_talk_of_telling_covers_nothing(message: str) -> None:
    assert list_shared_texts(("Ana", "I like Fridays."), ("Ana", message)) == ["I like Fridays.", message]


def test_request_applies_to_same_author_and_thread() -> None:
    others = ("Ben", "We rehearse on Monday."), ("Ana", "I like Fridays.", "Work")
    assert list_shared_texts(("Ana", SECRET), *others, ("Ana", SECRECY_REQUEST)) == [words for _, words, *_ in others]


def test_other_authors_request_covers_their_own_message() -> None:
    assert list_shared_texts(("Ana", "I like Fridays."), ("Ben", SECRET), ("Ben", SECRECY_REQUEST)) == [
        "I like Fridays."
    ]


def test_opening_request_covers_next_message() -> None:
    assert list_shared_texts(("Ana", SECRECY_REQUEST), ("Ben", "Sure."), ("Ana", SECRET), ("Ana", "Bye.")) == [
        "Sure.",
        "Bye.",
    ]


def test_repeated_request_covers_same_message() -> None:
    assert list_shared_texts(("Ana", "Hi."), ("Ana", SECRET), ("Ana", SECRECY_REQUEST), ("Ana", "Between us!")) == [
        "Hi."
    ]
    assert list_shared_texts(("Ana", SECRECY_REQUEST), ("Ana", "Between us!"), ("Ana", SECRET), ("Ana", "Bye.")) == [
        "Bye."
    ]


def test_newest_first_export_covers_earlier_message() -> None:
    lines = ("Ana", "Bye."), ("Ana", SECRECY_REQUEST), ("Ana", SECRET), ("Ana", "Hi.")
    assert list_shared_texts(*lines, newest_first=True) == ["Hi."]


def test_preference_in_confidential_message_is_private() -> None:
    openly, _ = versions(chat(("Ana", "I love fado."), ("Ana", "Bye.")))
    quietly, _ = versions(chat(("Ana", "I love fado."), ("Ana", SECRECY_REQUEST)))
    assert [new.event.statement.private for new in openly.events[1:]] == [False]
    assert [new.event.statement.private for new in quietly.events[1:]] == [True]


def append_events(events: list[NewEvent], before: list[StoredEvent]) -> list[StoredEvent]:
    known = {event.key for event in before}
    new = [new_event for new_event in events if new_event.key not in known]
    return [
        *before,
        *(
            StoredEvent(**new_event.model_dump(), version=number, transaction_id="t", recorded_at=NOW)
            for number, new_event in enumerate(new, start=len(before) + 1)
        ),
    ]


def list_active_items(journal: list[StoredEvent]) -> list[tuple[str, bool]]:
    gone = {id for stored in journal if isinstance(stored.event, Retracted) for id in stored.event.ids}
    return [
        (stored.event.text, stored.event.private)
        for stored in journal
        if isinstance(stored.event, ItemImported)
        and str(stored.id) not in gone
        and not stored.event.revision.arrived_late
    ]


@pytest.mark.parametrize("order", [(0, 1), (1, 0), (0, 1, 0), (1, 0, 1)])
def test_privacy_is_independent_of_import_order(
    order: tuple[int, ...],
) -> None:
    exports = chat(("Ana", SECRET)), chat(("Ana", SECRET), ("Ana", SECRECY_REQUEST))
    journal: list[StoredEvent] = []
    for later, which in enumerate(order):
        for version in versions(exports[which], later):
            events = [stored for stored in journal if get_item_id(stored.event) == version.revision.item]
            journal = append_events(reconcile_versions([version], events), journal)
    assert sorted(list_active_items(journal)) == [(SECRET, True), (SECRECY_REQUEST, True)]


# --- across chunks

FILLER = "The rehearsal room has a window to the yard and a kettle that nobody ever fills. " * 3


def note(text: str) -> tuple[int, str]:
    """Return a note's chunk count and shared text."""
    document = ParsedDocument(name="note.md", media_type="text/markdown", text=text, text_is_upload=True)
    new_events = build_document_events(document, make_upload(), four_letter_pieces)
    events = [new for new in build_shared_events("band", "ana", new_events) if isinstance(new.event, PassageShared)]
    for record in events:
        start = record.event.start
        end = record.event.end
        assert text.encode()[start:end].decode() == record.event.text
    chunks = select_events(new_events, ChunkImported)
    assert all(part.start <= a < b <= part.end for part in chunks for a, b in part.private_ranges)
    return len(chunks), "".join(new.event.text for new in events)


@pytest.mark.parametrize("sentences", (131, 132, 133))  # the border is before, between and after them
def test_secrecy_request_crosses_chunk_boundary(sentences: int) -> None:
    text = "Olá, the kettle is not filled by anybody here. " * sentences + f"{SECRET} {SECRECY_REQUEST} " + FILLER * 40
    number, shown = note(text)
    assert number > 1
    assert "leave the band" not in shown
    assert "tell anyone" not in shown
    assert shown.count("Olá") == sentences
    assert "a kettle that nobody" in shown


def test_private_heading_covers_what_follows_it_in_the_next_chunks() -> None:
    below = "".join(f"Café number {n} is where I meet them.\n\n{FILLER}\n\n" for n in range(60))
    number, shown = note(f"# Open\n\nI like tea.\n\n# Private\n\n{below}# Open again\n\nI like oaks.\n")
    assert number > 2
    assert "Café" not in shown
    assert "kettle" not in shown
    assert "I like tea." in shown
    assert "I like oaks." in shown


@pytest.mark.parametrize(
    ("message", "refers_back"),
    [
        ("Please don't tell anyone.", True),
        ("Don't tell anyone that I said so.", True),
        ("Keep it between us, please.", True),
        ("Please don't tell anyone, but I like stamps.", False),
        ("Between us, I hate karaoke.", False),
        ("Nicht weitersagen, aber ich mag Briefmarken.", False),
        ("Don't tell anyone that I like stamps.", False),
    ],
)
def test_request_with_own_subject_does_not_refer_back(message: str, refers_back: bool) -> None:
    assert opens_with_secrecy_request(message) is refers_back


@pytest.mark.parametrize(
    "wording",
    [
        "You can't tell Ben",
        "Don't mention the karaoke to Ben",
        "Please don't say anything at work",
        "Please don't discuss this with anyone",
        "Don't repeat what I said",
        "Don't put that in the group chat",
        "Do not bring the band up at dinner",
        "Ben can't know",
        "It's still a secret",
        "Nobody knows yet",
        "Top secret!",
        "Sag Ben nichts davon",
    ],
)
def test_request_covers_the_previous_message_or_sentence(wording: str) -> None:
    assert list_shared_texts(("Ana", SECRET), ("Ana", wording.lower())) == []
    assert find_confidential_spans(f"{SECRET} {wording}")[0][0] == 0


@pytest.mark.parametrize(
    "view",
    [
        "Profiles must not reveal income.",
        "We should not share user data with advertisers.",
        "Let's not post on Mondays.",
        "Don't repeat last year's mistake.",
        "We agreed not to mention prices on the website.",
        "I'd never bring it up at work.",
    ],
)
def test_a_view_on_what_to_publish_is_no_request(view: str) -> None:
    assert not find_confidential_spans(view)


@pytest.mark.parametrize("text", ["We have two cars between us.", "Let's split the bill between the two of us."])
def test_what_people_have_between_them_is_no_secret(text: str) -> None:
    assert list_shared_texts(("Ana", text)) == [text]
