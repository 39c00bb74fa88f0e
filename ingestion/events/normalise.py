"""Raw items to journal drafts: an upload's reading, or a chat turn, becomes the events of docs/journal.md.

Pure and deterministic: the keys depend on the content alone, never on the order in which things arrived.
"""

import re
from bisect import bisect_right
from collections.abc import Sequence
from datetime import date, datetime
from typing import Any, Literal

from pydantic import AwareDatetime

from ingestion.events.attribution import Provenance, attributed, provenance
from ingestion.events.chunking import NEW_TEXT, Borders, Chunk, Wordpieces, chunks, page_of
from ingestion.events.drafts import Upload, draft_of, preference_payload, short, with_project
from ingestion.events.fault_isolation import heard
from ingestion.events.repairs import Before, is_repair, repaired
from ingestion.sources import Reading
from ingestion.sources.documents.table import SOURCE as TABLE
from ingestion.sources.reading import CalendarNote
from ingestion.statements.grammar.speakers import Speaker
from ingestion.statements.privacy import opens_with_asking, private_spans
from ingestion.statements.reader import Said, Statement
from parley.identity import chat_key, place_key
from parley.language.sentences import ByteOffsets, errand_in
from parley.language.temporal.written_dates import at_midnight
from parley.preferences import Correction, Preference, PreferenceKind
from parley.records import Draft, Episode, EpisodeKind, Evidence, Span, Value

_OF_ONESELF = re.compile(r"\b(?:i|me|my|ich|mir|mich|mein\w*)\b", re.IGNORECASE)
_LASTING = (PreferenceKind.LIKE, PreferenceKind.DISLIKE, PreferenceKind.DEALBREAKER, PreferenceKind.INTEREST)
_FOR_ONCE = re.compile(r"\b(?:tonight|today|tomorrow|before|after|heute|morgen|vor|nach)\b", re.IGNORECASE)


class Turn(Value):
    """One message of a chat with a twin. `person` is whose twin it is; `sender` who wrote (a uid).

    `session`: the turns before it, oldest first; needed where it `is_repair`.
    """

    person: Speaker
    session_id: str
    message_id: str
    role: Literal["person", "guest", "twin"]
    sender: str
    turn: int
    content: str
    said_at: AwareDatetime
    timezone: str = "UTC"
    project: str | None = None
    evidence: tuple[Evidence, ...] = ()
    missing_sources: tuple[str, ...] = ()
    session: tuple[Episode, ...] = ()


def document_drafts(
    reading: Reading, about: Upload, wordpieces: Wordpieces, borders: Borders = NEW_TEXT
) -> list[Draft]:
    """The document; if it is one text, its chunks; if it is a calendar, the span it speaks for.

    What it says of its person is made by `wish_drafts`, what changes on its own (items, events, fields) by
    `ingestion.events.items`.
    """
    said = _said(reading, about)
    drafts = [_document(reading, about, said.at)]
    if reading.items:
        return drafts
    private, known = _Private(reading), _provenance(reading, about, said)
    of_calendar = {} if reading.calendar is None else {"calendar": reading.calendar.id}
    drafts += [
        draft_of(
            about.person,
            EpisodeKind.CHUNK,
            f"chunk:{about.sha256}:{chunk.number}",
            said.at,
            _chunk(chunk, about, private, known) | of_calendar,
        )
        for chunk in chunks(reading.text, wordpieces, reading.pages, borders)
    ]
    if reading.calendar is not None:
        span = reading.calendar.model_dump(mode="json", include={"start", "end", "name"})
        told = with_project(span, about.project)
        key = f"calendar:{about.sha256}"
        drafts.append(draft_of(about.person, EpisodeKind.CALENDAR, key, about.uploaded_at, told))
    return drafts


def said_in(reading: Reading, about: Upload) -> Said | None:
    """When its one text was said; None where its person's wishes are not looked for in the text as a whole."""
    if reading.items or reading.stated or reading.calendar is not None or reading.source == TABLE:
        return None
    return _said(reading, about)


def wish_drafts(reading: Reading, about: Upload, found: Sequence[Statement]) -> list[Draft]:
    """`found`: what the text says of its person."""
    drafts: list[Draft] = []
    for each in found:
        span = Span(document=about.sha256, start=each.start, end=each.end, page=page_of(each.start, reading.pages))
        drafts += _preference(about.person, about.sha256, each, about.project, each.stored(about.name, span))
    return drafts


def notes_in(reading: Reading, about: Upload) -> list[tuple[str, Said]]:
    """What the person wrote of themselves on their calendar's events: on the event's day, or by now."""
    days = ((note.text, at_midnight(note.day, about.timezone)) for note in _personal(reading, about))
    return [(text, Said(at=min(day, about.uploaded_at), by="header", timezone=about.timezone)) for text, day in days]


def note_drafts(reading: Reading, about: Upload, found: Sequence[Sequence[Statement]]) -> list[Draft]:
    """`found`: what each of `notes_in` says. Like the notes it is shared with nobody; a limit counts unnamed."""
    drafts: list[Draft] = []
    for note, told in zip(_personal(reading, about), found, strict=True):
        for each in (each for each in told if _outlasts_event(each) and _OF_ONESELF.search(each.quote)):
            place = {"start": note.start + each.start, "end": note.start + each.end}
            kept = each.model_copy(update=place | {"private": True, "confided": each.private and each.confided})
            drafts += wish_drafts(reading, about.model_copy(update={"project": None}), [kept])
    return drafts


def _outlasts_event(found: Statement) -> bool:
    """Times, facts and sums of money in a note are its event's, as is "no dairy before the scan"."""
    for_once = _FOR_ONCE.search(found.object) and not found.slot.startswith("allergy:")
    return found.kind in _LASTING and found.slot != "budget" and not for_once


def _personal(reading: Reading, about: Upload) -> list[CalendarNote]:
    """Most notes are errands, links and what was pasted from a booking. Of equal ones the latest counts."""
    notes = () if about.own is False else sorted(reading.notes, key=lambda note: note.day)
    return list({note.text: note for note in notes if _OF_ONESELF.search(note.text)}.values())


def chat_drafts(turn: Turn) -> list[Draft]:
    """The turn, and what its person says about themselves in it. Guests and twins say nothing about the person.

    Talking about a project with one's own twin shares nothing: only what is uploaded to a project is its members' too.
    """
    key = chat_key(turn.session_id, turn.message_id, turn.role)
    payload: dict[str, Any] = {
        "session_id": turn.session_id,
        "message_id": turn.message_id,
        "sender": turn.sender,
        "role": turn.role,
        "turn": turn.turn,
        "content": turn.content,
    }
    payload = with_project(payload, turn.project)
    if turn.role == "person" and opens_with_asking(turn.content):
        payload["hushes"] = True
    if turn.role == "person" and is_repair(turn.content):
        payload["repairs"] = True
    if turn.role == "twin":
        payload["evidence"] = [evidence.model_dump(mode="json") for evidence in turn.evidence]
        payload["missing_sources"] = list(turn.missing_sources)
    said = Said(at=turn.said_at, by="message", timezone=turn.timezone, turn=True)
    if turn.role == "person" and (others := provenance(turn.content, turn.person, said).others):
        payload["others"] = others
    drafts = [draft_of(turn.person, EpisodeKind.CHAT_TURN, key, turn.said_at, payload)]
    if turn.role != "person":
        return drafts
    if "repairs" in payload:
        return drafts + _repair_drafts(turn, said)
    found = [each for each in heard(turn.content, turn.person, said) if not _is_errand(each)]
    return drafts + _stated(turn, turn.message_id, found)


def _stated(turn: Turn, message_id: str, found: Sequence[Statement]) -> list[Draft]:
    origin = place_key(turn.session_id, message_id)
    return [draft for each in found for draft in _preference(turn.person, origin, each, None, each.stored())]


def _is_errand(found: Statement) -> bool:
    """What a twin is sent to find is no taste. A limit that is named on the way holds."""
    wanted = found.kind in (PreferenceKind.LIKE, PreferenceKind.INTEREST)
    return wanted and found.object.casefold() in errand_in(found.quote).casefold()


def _repair_drafts(turn: Turn, said: Said) -> list[Draft]:
    """What was meant, and the end of what the person's last message that was no repair said instead."""
    own = [each for each in turn.session if each.payload["role"] == "person" and not is_repair(each.payload["content"])]
    last = own[-1].payload if own else {"content": "", "message_id": ""}
    then = said.model_copy(update={"at": own[-1].occurred_at}) if own else said
    meant, slips = repaired(turn.content, Before(last["content"], then), turn.person, said)
    drafts = _stated(turn, turn.message_id, meant)
    for slip, event in zip(slips, _stated(turn, last["message_id"], slips), strict=True):
        ended = {str(event.id): slip.stored().model_copy(update={"valid_until": turn.said_at})}
        told = Correction(evidence=tuple(ended), change="not_any_more", preferences=ended).model_dump(mode="json")
        drafts.append(draft_of(turn.person, EpisodeKind.CORRECTION, f"correction:{event.id}", turn.said_at, told))
    return drafts


def _said(reading: Reading, about: Upload) -> Said:
    """The date a text's header states, else the upload."""
    if reading.dated is not None:
        at = at_midnight(reading.dated, about.timezone)
        return Said(at=at, by="header", timezone=about.timezone, uploaded=about.uploaded_at.date())
    return Said(at=about.uploaded_at, by="upload", timezone=about.timezone)


def _document(reading: Reading, about: Upload, at: datetime) -> Draft:
    payload: dict[str, Any] = {
        "sha256": about.sha256,
        "name": about.name,
        "media_type": reading.media_type,
        "size": about.size,
        "dated": _iso(reading.dated),
    }
    payload = with_project(payload, about.project)
    return draft_of(about.person, EpisodeKind.DOCUMENT, f"document:{about.sha256}", at, payload)


class _Private:
    """What of a text is private, in bytes. A request or a heading reaches over the border between two chunks."""

    def __init__(self, reading: Reading) -> None:
        text = reading.text[: reading.private_from]
        at = ByteOffsets(reading.text)
        rest = [(len(text), len(reading.text))] if text != reading.text else []
        self._spans = [(at[start], at[end]) for start, end in (*private_spans(text), *rest)]
        self._ends = [end for _, end in self._spans]

    def within(self, start: int, end: int) -> list[list[int]]:
        """The private bytes of [start, end), in order."""
        found: list[list[int]] = []
        for number in range(bisect_right(self._ends, start), len(self._spans)):
            begin, stop = self._spans[number]
            if begin >= end:
                break
            found.append([max(begin, start), min(stop, end)])
        return found


def _provenance(reading: Reading, about: Upload, said: Said) -> Provenance:
    """Nobody can tell whose a table is: it says what it says, of whomever."""
    if about.own is False:
        return Provenance([(0, len(reading.text.encode()))])
    if reading.source == TABLE or reading.calendar is not None:
        known = Provenance(None if reading.source == TABLE else reading.invitations)
    else:
        known = provenance(reading.text, about.person, said)
    return known._replace(others=[]) if about.own else known


def _chunk(chunk: Chunk, about: Upload, private: _Private, known: Provenance) -> dict[str, Any]:
    payload: dict[str, Any] = {
        "sha256": about.sha256,
        "name": about.name,
        "chunk": chunk.number,
        "text": chunk.text,
        "start": chunk.start,
        "end": chunk.end,
        "passages": attributed(chunk.passages, known),
    }
    if chunk.page is not None:
        payload["page"] = chunk.page
    if hidden := private.within(chunk.start, chunk.end):
        payload["private"] = hidden
    return with_project(payload, about.project)


def _preference(
    person: Speaker, origin: str, found: Statement, project: str | None, preference: Preference
) -> list[Draft]:
    key = f"preference:{short(origin)}:{found.start}:{found.kind.value}:{short(found.slot)}"
    payload = with_project(preference_payload(preference), project)
    return [draft_of(person, EpisodeKind.PREFERENCE, key, found.valid_from, payload)]


def _iso(when: date | None) -> str | None:
    return None if when is None else when.isoformat()


__all__: Sequence[str] = (
    "Turn",
    "Upload",
    "chat_drafts",
    "document_drafts",
    "note_drafts",
    "notes_in",
    "said_in",
    "wish_drafts",
)
