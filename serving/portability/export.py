"""Writes a person's export, streaming the journal and adding one file at a time."""

import asyncio
import json
import re
from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress
from copy import replace
from dataclasses import dataclass, field
from datetime import date, datetime
from functools import partial
from typing import IO, Any, Self
from zipfile import ZIP_DEFLATED, ZipFile
from zoneinfo import ZoneInfo

from pydantic import BaseModel, Field, JsonValue

from actors.hosting.directory import TwinHandle
from actors.knowing.twin_memory import TwinMemory
from memory.erasure.export import RowsByTable, export_rows, export_shared_events
from memory.erasure.references import blank_answer
from memory.files.originals import OriginalStore
from memory.journal.text_queue import TextState
from memory.journal.uploads import FileState, ReadingState
from memory.retrieval.saved_vectors import keep_intact
from negotiation.room_state.state import RoomHistory
from parley.description import describe_zone
from parley.errors import RetrievalError
from parley.events import JournalEvent
from parley.events.chat import ChatTurn, MessageAnswered, MessageSent
from parley.events.project import MessageWithdrawn
from parley.events.room import MessageWritten, PersonAsked, Submitted
from parley.events.twin import ChoiceMade, Explained, Recommended, ResultRemembered, WordsPosted
from parley.identity import parse_owner, room_address, twin_address
from parley.iterables import group_by
from parley.journal import StoredEvent, select
from parley.people import Person
from parley.profile.categories import CATEGORY_TITLES
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.lines import describe_entry
from parley.text.markdown import disarm_markdown, escape_markdown
from serving.composition import Adapters
from serving.erasure.redaction import HiddenWords
from serving.stores.room_index import read_rooms

MANIFEST = "parley.json"
JOURNAL = "journal.jsonl"
VECTORS = "vectors.jsonl"

FORMAT = 5
"""The version of the archive's layout and events."""

_RENDERED_KINDS = (MessageSent, MessageAnswered, ResultRemembered)
"""The event kinds that `_render_pages` needs."""


class ExportedFile(BaseModel):
    """One uploaded file in the archive.

    Attributes:
        sha256: The hash by which events refer to the file, even after its text was redacted.
        path: The zip member with the file, or with its remaining text if a memory was erased from it.
        text: The zip member with the extracted text that spans refer to, if that differs from the file.
        found: See `FileContents`, also for `owned`, `since` and `until`. Earlier exports lack them.
        own_names: Which of its `speakers` the person has said they are, at `answered_at`.
    """

    name: str = Field(max_length=1000)
    sha256: str = Field(pattern="^[0-9a-f]{64}$")
    media_type: str
    state: FileState
    code: str | None
    reason: str | None
    own: bool | None
    source: str
    items: int
    path: str
    text: str | None
    found: int | None = None
    owned: int | None = None
    since: datetime | None = None
    until: datetime | None = None
    speakers: dict[str, JsonValue] | None = None
    own_names: list[str] | None = None
    answered_at: datetime | None = None


class ExportedUpload(BaseModel):
    """One upload. `connection` names the connected source that produced it, if any."""

    transaction_id: str
    connection: str | None
    files: list[ExportedFile]
    reading: ReadingState = "running"
    read_since: date | None = None


class ManifestHeader(BaseModel):
    """The part of a manifest that all versions have."""

    format: int = FORMAT


class Manifest(ManifestHeader):
    """Whose export this is, when it was made and which files it contains.

    Attributes:
        text_queue: By event version, the state of each text that no LLM has read.
        embedder: The name of the model of the archive's vectors. Under another, the texts are embedded again.
    """

    at: datetime
    person: Person
    uploads: list[ExportedUpload]
    text_queue: dict[int, TextState] = {}
    embedder: str = ""


async def write_export(adapters: Adapters, twin: TwinHandle, uid: str, file: IO[bytes]) -> None:
    """Write a person's export to `file`. Raises SyncError, and OSError when the disk is full.

    Args:
        file: Receives the export as a ZIP archive.
    """
    person = await adapters.registry.get_person(uid)
    profile = await twin.call(TwinMemory.profile)

    # The tables come before the journal, which then covers them.
    tables = await adapters.postgres.run(partial(export_rows, person.uid))
    shared, withdrawals = await adapters.postgres.run(partial(export_shared_events, uid))
    withdrawn = await _Withdrawn.load(adapters, withdrawals)
    elsewhere = await adapters.journal.hide_withdrawn(withdrawn.remove_from(shared))

    with ZipFile(file, "w", ZIP_DEFLATED, compresslevel=3) as archive:
        rendered: list[StoredEvent] = []
        intact: set[str] = set()
        after = 0
        with archive.open(JOURNAL, "w", force_zip64=True) as journal:
            while events := await adapters.journal.read(twin_address(person.uid), after=after):
                exported = await adapters.journal.hide_withdrawn(withdrawn.remove_from(events))
                await asyncio.to_thread(journal.write, _to_jsonl(exported).encode())
                rendered += select(exported, *_RENDERED_KINDS)
                intact |= _find_intact(events, exported)
                after = events[-1].version
        await _add_vectors(archive, adapters, twin, uid, intact)

        uploads = await _add_uploads(archive, tables, adapters.originals)
        unread = {row["version"]: row["state"] for row in tables["text_queue"]}
        embedder = adapters.settings.embedding.model
        manifest = Manifest(
            at=adapters.clock.now(), person=person, uploads=uploads, text_queue=unread, embedder=embedder
        )

        texts = await asyncio.to_thread(_render_pages, manifest, profile, [*rendered, *elsewhere])
        texts |= {MANIFEST: manifest.model_dump_json(indent=2), "elsewhere.jsonl": _to_jsonl(elsewhere)}
        for table in filter(tables.get, tables):
            texts[f"records/{table}.json"] = json.dumps(tables[table], indent=2, ensure_ascii=False)
        for name, text in texts.items():
            await asyncio.to_thread(archive.writestr, name, text)


@dataclass
class _Withdrawn:
    """What others have taken back in a person's rooms and projects, and so must not be in their export.

    Attributes:
        rooms: By address, the rooms that have hidden words.
        projects: The IDs of the projects with such a room, or with a withdrawn message.
        ids: The journal IDs of those messages, and of all events of those rooms.
    """

    rooms: dict[str, HiddenWords] = field(default_factory=dict)
    projects: set[str] = field(default_factory=set)
    ids: set[str] = field(default_factory=set)

    @classmethod
    async def load(cls, adapters: Adapters, withdrawals: list[StoredEvent]) -> Self:
        """Collect what these withdrawals have hidden, reading the rooms in which they were made."""
        found = cls()
        for stored in select(withdrawals, MessageWithdrawn):
            found.projects.add(parse_owner(stored.stream))
            found.ids.add(stored.event.message)

        rooms = sorted({stored.stream for stored in select(withdrawals, Submitted)})
        async for events in read_rooms(adapters.journal, rooms):
            history = RoomHistory(events)
            if any(contribution.hidden_at for contribution in history.conversation.contributions):
                found.rooms[events[0].stream] = HiddenWords(history)
                found.projects.add(history.get_config().question.project)
                found.ids.update(str(stored.id) for stored in events)
        return found

    def remove_from(self, events: Iterable[StoredEvent]) -> list[StoredEvent]:
        """Return the person's events without the words that others have withdrawn. Their own withdrawn words stay.

        Explanations are left out altogether, and so is advice for a project with such words.
        """
        kept = ((stored, event) for stored in events if (event := self._redact(stored)))
        return [stored if event is stored.event else stored.with_event(event) for stored, event in kept]

    def _redact(self, stored: StoredEvent) -> JournalEvent | None:
        """Return an event without the withdrawn words, or None to leave it out of the export."""
        event = stored.event
        room = event.decision.subject.partition("#")[0] if isinstance(event, ChoiceMade) else stored.stream
        match event:
            case Explained():
                return None
            case Recommended(recommendation=advice) if advice.request.project in self.projects:
                return None
            case MessageAnswered(answer=answer) if self.ids & {*answer.read, *(cited.id for cited in answer.evidence)}:
                return blank_answer(event)
            case WordsPosted(about=str(), room=str(id)) if room_address(id) in self.rooms:
                return replace(event, about="")
            case MessageWritten() | PersonAsked() if room in self.rooms:
                return self.rooms[room].redact(stored)
            case _:
                return self.rooms[room].remove_options(event) if room in self.rooms else event


def _to_jsonl(records: Iterable[BaseModel]) -> str:
    return "".join(record.model_dump_json() + "\n" for record in records)


def _find_intact(stored: Iterable[StoredEvent], exported: Iterable[StoredEvent]) -> set[str]:
    """Return the IDs of the events that are exported as they are stored."""
    by_version = {original.version: original.event for original in stored}
    return {str(copy.id) for copy in exported if copy.event is by_version[copy.version]}


async def _add_vectors(
    archive: ZipFile, adapters: Adapters, twin: TwinHandle, uid: str, intact: Collection[str]
) -> None:
    """Add the vectors of the `intact` events. Call it after reading the journal, which an erasure changes first."""
    if await adapters.index.awaits_erasure(uid):
        return
    with suppress(RetrievalError):  # They only save time, so an outage of Mem0 must not stop an export.
        vectors = keep_intact(await twin.call(TwinMemory.list_vectors), intact)
        await asyncio.to_thread(lambda: archive.writestr(VECTORS, _to_jsonl(vectors), compresslevel=1))


async def _add_uploads(archive: ZipFile, tables: RowsByTable, originals: OriginalStore) -> list[ExportedUpload]:
    """Add the uploaded files in upload order, and return their manifest entries."""
    known = {row["id"]: row for row in tables["upload"]}
    uploads: dict[str, ExportedUpload] = {}
    rows = sorted(tables["upload_file"], key=lambda row: row["number"])
    for number, row in enumerate(rows, 1):
        id = row["upload"]
        if id in known and (file := await _add_file(archive, number, row, originals)):
            upload = uploads.setdefault(id, ExportedUpload(**known[id], files=[]))
            upload.files.append(file)
    return list(uploads.values())


async def _add_file(
    archive: ZipFile, number: int, row: dict[str, Any], originals: OriginalStore
) -> ExportedFile | None:
    """Add an uploaded file and any extracted text to the archive, under a numbered name that is safe to unpack.

    Return its manifest entry, or None if it is not stored.
    """
    name = f"{number:04}-" + re.sub(r"[^\w. -]+", "_", row["name"])[-60:]
    forms = await originals.read_variants(row["sha256"])
    members = [f"{folder}/{name}{suffix}" for folder, suffix in zip(("files", "texts"), forms, strict=False)]
    for data, member in zip(forms.values(), members, strict=True):
        await asyncio.to_thread(archive.writestr, member, data)

    if not members:
        return None
    return ExportedFile(**row, path=members[0], text=members[1] if len(members) > 1 else None)


def _render_pages(manifest: Manifest, profile: Profile, events: list[StoredEvent]) -> dict[str, str]:
    """Return the Markdown text of each page, by file name."""
    rendered = {
        "README.md": _render_overview(manifest),
        "profile.md": _render_profile(profile),
        "chats.md": _render_chats(select(events, MessageSent, MessageAnswered)),
        "decisions.md": _render_decisions(profile, select(events, ResultRemembered)),
    }
    return {name: disarm_markdown("\n".join(lines)) + "\n" for name, lines in rendered.items()}


def _render_overview(manifest: Manifest) -> Iterator[str]:
    """Yield the text of the export's README, which explains its files."""
    yield f"""\
# Parley data export for {manifest.person.name}

As of {manifest.at:%d %B %Y, %H:%M %Z}. It includes your confidential entries, so store it securely.

- `profile.md`: your values and profile entries with their source quotes, and your busy times
- `chats.md`: every chat with your twin, and yours with other people's twins
- `decisions.md`: what your groups decided, and what you chose yourself
- `files/`: your uploads and the files from connected sources ({sum(len(upload.files) for upload in manifest.uploads)})
- `records/`: your projects, sources, uploads and receipts. Credentials are omitted
- `{JOURNAL}`: all that your twin has learned, one event per line. Its memories and graph are built from these
- `elsewhere.jsonl`: your verdicts, marks, words and private questions, and your notes and messages to projects
- `{MANIFEST}`, `{VECTORS}`, `texts/`: for another Parley, which can import this zip:

      curl -F file=@parley-{manifest.person.uid}.zip $URL/people/{manifest.person.uid}/import"""


def _render_profile(profile: Profile) -> Iterator[str]:
    """Yield the lines of `profile.md`: the person's values, their entries by category, and their busy times."""
    yield "# Your profile"

    if profile.value_summary:
        yield "\n## About you\n"
    for value in profile.value_summary:
        yield f"- {escape_markdown(value.text)}"
        if value.origin == "llm":
            yield from (f'    - "{escape_markdown(evidence.quote)}"' for evidence in value.evidence)

    for category, title in CATEGORY_TITLES.items():
        entries = [entry for entry in profile.entries if entry.category == category]
        if entries:
            yield f"\n## {title}\n"
        for entry in entries:
            yield _render_entry(entry, profile)

    if profile.busy:
        yield "\n## Busy\n"
    for appointment in profile.busy:
        busy = appointment.busy
        clock = "" if busy.all_day else f" ({describe_zone(profile.timezone)})"
        yield f"- {busy.describe_time(ZoneInfo(profile.timezone))}{clock}: {escape_markdown(busy.title)}"


def _render_entry(entry: ProfileEntry, profile: Profile) -> str:
    """Return an entry as a Markdown list item, with its quote, source, date, status and audience."""
    source = entry.source_file or ("form" if entry.origin == "form" else "chat")
    day = f"{entry.known_start:%Y-%m-%d}" if entry.known_start else "undated"
    details = [escape_markdown(source), day, entry.status, f"audience: {entry.audience}"]
    if entry.superseded_at:
        details.append("superseded")

    quote = escape_markdown(entry.quote)
    return f'- **{escape_markdown(describe_entry(entry, profile))}**: "{quote}" ({", ".join(details)})'


def _render_chats(turns: Iterable[StoredEvent[ChatTurn]]) -> Iterator[str]:
    """Yield the lines of `chats.md`, with a section for each session."""
    yield "# Chats"
    sessions = group_by(turns, lambda turn: (turn.stream, turn.event.session_id))
    for (twin, _), session in sessions.items():
        yield f"\n## With {twin}, {session[0].occurred_at:%d %B %Y, %H:%M %Z}"
        for turn in session:
            sender = turn.event.sender if isinstance(turn.event, MessageSent) else twin
            is_tap = isinstance(turn.event, MessageSent) and turn.event.is_from_button
            yield f"\n**{sender}{' (by a button)' if is_tap else ''}:** " + "\n".join(
                map(escape_markdown, turn.event.content.splitlines())
            )


def _render_decisions(profile: Profile, results: Iterable[StoredEvent[ResultRemembered]]) -> Iterator[str]:
    """Yield the lines of `decisions.md`: rooms' results and the person's own choices, oldest first."""
    yield "# Decisions\n"
    decisions = [(result.occurred_at, result.event.text) for result in results]
    decisions += [(choice.at, choice.description) for choice in profile.decisions.values()]
    yield from (f"- {at:%Y-%m-%d}: {escape_markdown(text)}" for at, text in sorted(decisions))
