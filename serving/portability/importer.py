"""Imports an export. The archive is untrusted: it is validated first, and affects only its importer.

Nothing imported is shared, because a project with the same ID on this server has other members. What the person
has refused a project stays refused, since a server without sign-in would otherwise allow it by default.
"""

import asyncio
import hashlib
import re
import zlib
from collections import defaultdict
from collections.abc import Iterator, Sequence
from copy import replace
from functools import partial
from itertools import batched, groupby
from typing import IO
from zipfile import BadZipFile, ZipFile

from pydantic_core import from_json, to_json

from actors.knowing.profile.fold import ProfileFold
from actors.knowing.profile.memories import build_memories
from graph.projection import build_personal_facts
from memory.erasure.references import unlink_members
from memory.erasure.rewrite import JournalRewrite
from memory.journal.file_queries import FileQueries
from memory.journal.text_queue import TextQueue, TextState
from memory.journal.uploads import NewFile, NewUpload, ReadingChoice
from memory.postgres import Connection
from memory.retrieval.postgres_index import add_saved
from memory.retrieval.saved_vectors import rename_vectors
from memory.stored_format import OLDEST_RELEASE
from parley.errors import RequestError
from parley.events.base import Erased, Event, ProjectScoped
from parley.events.chat import MessageSent
from parley.events.imports import ChunkImported, ItemImported
from parley.events.twin import (
    ChoiceMade,
    ConsentChanged,
    Disclosed,
    DisclosureWithdrawn,
    Explained,
    Forgotten,
    LimitsConfirmed,
    Recommended,
    ReleaseChanged,
    TimeBooked,
    TwinEvent,
    WordsPosted,
)
from parley.identity import derive_event_id, derive_id, new_transaction, twin_address
from parley.journal import StoredEvent, select
from parley.ports import Embedder
from parley.profile.sources import TOLD, identify_source
from parley.records import SavedVector
from serving.composition import Adapters
from serving.portability.export import FORMAT, JOURNAL, MANIFEST, VECTORS, ExportedUpload, Manifest, ManifestHeader

_MB = 1024 * 1024
_MAX_EVENT_BYTES = 4 * _MB
_MAX_MANIFEST_BYTES = 64 * _MB
_MAX_EVENTS = 1_000_000
_BATCH_SIZE = 250
_MARKUP_CHARS = 60  # roughly, around a text in a request
_IMPORTED_STATES: dict[TextState, TextState] = {"again": "offline", "failed": "waiting"}  # This server has another LLM.
_ID = re.compile(r"[0-9a-f]{64}|[0-9a-f]{32}|[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}")
_LOCAL_KINDS = {kind.get_kind() for kind in (Disclosed, DisclosureWithdrawn, Explained, TimeBooked)} | {"task_marked"}
"""Events that are left out, because a project of the same name here has other members and rooms. Only 0.6.0 marked."""
_ARCHIVE_ERRORS = (BadZipFile, zlib.error, EOFError, RuntimeError, ValueError, LookupError, TypeError, AttributeError)


class ExportImporter:
    """Imports one export for the person `uid`. Event IDs are derived again for their stream."""

    def __init__(self, file: IO[bytes], uid: str, adapters: Adapters) -> None:
        """Validate the whole archive without storing anything. Blocks.

        Raises:
            RequestError: The archive is invalid (422) or too large (413).
        """
        self._uid = uid
        self._adapters = adapters
        self._transaction = new_transaction()
        self._new_ids: dict[str, str] = {}
        self._vectors: dict[str, list[SavedVector]] = {}  # by the local ID of their first event
        self._choices = ProfileFold(uid, uid, "UTC")  # of the exported modes and releases alone

        try:
            self._archive = ZipFile(file)
            self.manifest = _parse_manifest(self._read_member(MANIFEST, _MAX_MANIFEST_BYTES))
            self._sources = self._map_sources()
            self._check_size()
            self._map_ids()
            self._read_vectors()
            for events in batched(self._convert_events(), _BATCH_SIZE):
                _validate_events(uid, events)
        except (*_ARCHIVE_ERRORS, OverflowError) as cause:
            advice = f"Reading it raised {type(cause).__name__}. Send the zip of GET /people/{{uid}}/export as it is."
            raise RequestError(
                "This file is not a Parley export, or it is damaged.",
                422,
                "Choose the zip file that “Export everything” saved, without unpacking it.",
                for_programs=advice,
            ) from cause

    async def run(self, embedder: Embedder) -> int:
        """Store the missing person, files and events, with vectors that fit the `embedder`. Count the new files."""
        adapters = self._adapters
        if not await adapters.registry.list_people([self._uid]):
            await adapters.registry.put_person(replace(self.manifest.person, uid=self._uid), self._transaction)

        hashes = await adapters.postgres.run(
            lambda connection: JournalRewrite(connection).fetch_ids("files_by", person=self._uid)
        )
        existing = set(hashes)
        files = 0
        for upload in self.manifest.uploads:
            upload.files = [file for file in upload.files if file.sha256 not in existing]
            if upload.files:
                await self._import_upload(upload)
                files += len(upload.files)

        [sample] = await embedder.embed(["How long is a vector?"]) if self._vectors else [[]]
        batches = batched(self._convert_events(), _BATCH_SIZE)
        while events := await asyncio.to_thread(lambda: next(batches, ())):
            for transaction, group in groupby(events, lambda stored: stored.transaction_id):
                await self._append_events(list(group), self._derive_transaction(transaction), len(sample))

        queue = TextQueue(adapters.postgres, self._uid)
        if await queue.has_waiting():
            await queue.schedule()
        return files

    async def _append_events(self, events: Sequence[StoredEvent], transaction: str, dimension: int) -> None:
        """Append events with their vectors, and put their texts back in the queue, unless they were imported before."""
        journal = self._adapters.journal
        stored = await FileQueries(journal.query_events, self._uid).read_keys([new.key for new in events])
        known = {old.key for old in stored}
        ids = [str(new.id) for new in events if new.key not in known]
        vectors = [vector for id in ids for vector in self._vectors.pop(id, ()) if vector.is_valid(dimension)]

        sizes: defaultdict[TextState, dict[str, int]] = defaultdict(dict)
        for text in select(events, ItemImported, ChunkImported):
            state = self.manifest.text_queue.get(text.version)
            if state and text.key not in known:
                sizes[_IMPORTED_STATES.get(state, state)][str(text.id)] = len(text.event.text) + _MARKUP_CHARS

        async def queue(connection: Connection, _: Sequence[StoredEvent]) -> None:
            """Queue the new texts, and keep their vectors, in the transaction that appends them."""
            if vectors:
                await add_saved(connection, self._uid, vectors)
            for state, chars in sizes.items():
                await TextQueue(self._adapters.postgres, self._uid).add(connection, chars, state)

        await journal.append_with(events, queue, transaction)

    async def _import_upload(self, upload: ExportedUpload) -> None:
        """Store an exported upload with its files. Those that were already read are not read again."""
        documents = self._adapters.documents
        stored: list[NewFile] = []
        for file in upload.files:
            data = await asyncio.to_thread(self._read_member, file.path)
            code = file.code if file.state == "failed" else None
            reason = file.reason if file.state == "failed" else None
            saved = await documents.store_file(NewFile(file.name, file.media_type, data, code, reason, file.own))

            # The text of a file that is already held stays, because others' spans may refer to it.
            if file.text and not await documents.references.filter_referenced([file.sha256]):
                text = await asyncio.to_thread(self._read_member, file.text)
                await self._adapters.originals.put_text(file.sha256, text.decode(errors="replace"))
                saved = replace(saved, text_size=len(text))
            stored.append(saved)

        transaction = self._derive_transaction(upload.transaction_id)
        reading = ReadingChoice(state=upload.reading, since=upload.read_since)
        new = NewUpload(self._uid, None, stored, transaction, connection=upload.connection, reading=reading)
        parameters = {"upload": new.transaction_id, "files": to_json(upload.files).decode()}
        await documents.create_upload(
            new, lambda connection: JournalRewrite(connection).run("mark_files_imported", **parameters)
        )

    def _map_sources(self) -> dict[str, str]:
        """Return the source ID that each upload has here, by its ID in the export."""
        transactions = [upload.transaction_id for upload in self.manifest.uploads]
        return {identify_source(id): identify_source(self._derive_transaction(id)) for id in transactions}

    def _derive_transaction(self, transaction: str) -> str:
        """Return the local ID that this import gives to one of the export's transactions."""
        return derive_id("import", self._transaction, transaction).hex

    def _read_member(self, name: str, max_bytes: int | None = None) -> bytes:
        """Read a file of the archive. Raises RequestError (413) above `max_bytes`, by default the upload limit."""
        max_bytes = max_bytes or self._adapters.settings.serve.max_upload_mb * _MB
        with self._archive.open(name) as member:
            data = member.read(max_bytes + 1)
        if len(data) > max_bytes:
            raise RequestError(
                f"A file in this export has more than {max_bytes // _MB} MB.",
                413,
                "Ask whoever runs this server to raise its limit.",
                for_programs=f"{name} exceeds PARLEY_SERVE__MAX_UPLOAD_MB.",
            )
        return data

    def _check_size(self) -> None:
        """Raise RequestError (413) if the archive's files and journal would be too large when unpacked."""
        files = [file for upload in self.manifest.uploads for file in upload.files]
        names = [name for file in files for name in (file.path, file.text)]
        names += {VECTORS}.intersection(self._archive.namelist())
        members = [self._archive.getinfo(name) for name in (*names, JOURNAL) if name]
        max_mb = self._adapters.settings.serve.max_archive_mb
        if sum(member.file_size for member in members) > max_mb * _MB:
            raise RequestError(
                f"The unpacked export exceeds {max_mb} MB.",
                413,
                "Ask whoever runs this server to raise its limit.",
                for_programs="See PARLEY_SERVE__MAX_ARCHIVE_MB.",
            )

    def _map_ids(self) -> None:
        """Map exported IDs to local ones. Hashes are recomputed, because a hash grants access to a file."""
        files = [file for upload in self.manifest.uploads for file in upload.files]
        for file in files:
            content_hash = hashlib.sha256(self._read_member(file.path)).hexdigest()
            self._new_ids[file.sha256] = content_hash
            file.sha256 = content_hash
            self._read_member(file.text or file.path)

        for stored in self._read_events():
            self._choices.read(select([stored], ConsentChanged, ReleaseChanged))
            if isinstance(stored.event, Recommended):  # Its ID must be unique across all streams.
                id = stored.event.recommendation.request.id
                self._new_ids[id] = derive_id("recommendation", self._uid, id).hex
            new_id = derive_event_id(twin_address(self._uid), self._replace_ids(stored.key))
            self._new_ids[str(stored.id)] = str(new_id)

    def _read_vectors(self) -> None:
        """Keep the archive's vectors, if it has any that this server's embedder could have made."""
        if VECTORS in self._archive.namelist() and self.manifest.embedder == self._adapters.settings.embedding.model:
            with self._archive.open(VECTORS) as file:
                lines = iter(partial(file.readline, _MAX_EVENT_BYTES), b"")
                for vector in rename_vectors(map(SavedVector.model_validate_json, lines), self._new_ids):
                    self._vectors.setdefault(vector.journal_ids[0], []).append(vector)

    def _replace_ids(self, text: str) -> str:
        """Replace the exported IDs and file hashes in a text with their local ones."""
        return _ID.sub(lambda id: self._new_ids.get(id[0], id[0]), text)

    def _read_events(self) -> Iterator[StoredEvent]:
        """Yield the exported events, except those that only apply to the other server."""
        with self._archive.open(JOURNAL) as journal:
            for number, line in enumerate(iter(partial(journal.readline, _MAX_EVENT_BYTES), b"")):
                if number == _MAX_EVENTS:
                    raise RequestError(
                        f"The export has more than {_MAX_EVENTS} events.", 413, "Upload its files instead."
                    )

                if from_json(line)["event"]["kind"] not in _LOCAL_KINDS:
                    yield StoredEvent.model_validate_json(line)

    def _convert_events(self) -> Iterator[StoredEvent]:
        """Yield the exported events as they will be stored here: with local IDs, in the person's stream."""
        for exported in self._read_events():
            if not isinstance(exported.event, TwinEvent | Erased):
                raise ValueError("not a twin's event")
            stored = StoredEvent.model_validate_json(self._replace_ids(exported.model_dump_json()))
            if event := self._detach(stored):
                yield replace(stored, stream=twin_address(self._uid), event=event)

    def _detach(self, stored: StoredEvent) -> Event | None:
        """Return an exported event without its references to the other server's projects and people.

        Of a mode or a release, only a refusal that still stands is kept. Otherwise the result is None.
        Entries are extracted from its text only if it was still waiting for that there.
        """
        is_waiting = self.manifest.text_queue.get(stored.version) == "waiting"
        match event := unlink_members(stored.event):
            case MessageSent():
                sender = self._uid if event.role == "person" else "a guest"
                return replace(event, project=None, sender=sender, needs_extraction=is_waiting)
            case ChoiceMade() if not is_waiting:
                return replace(event, own_words="")
            case Forgotten():
                return replace(event, projects=())
            case WordsPosted():
                return replace(event, project=None, room=None, context=(), needs_extraction=is_waiting)
            case LimitsConfirmed():
                return replace(event, sources=[self._sources.get(source, source) for source in event.sources])
            case ConsentChanged(change=change):
                return event if change.mode == self._choices.state.modes.get(change.project) == "only_vote" else None
            case ReleaseChanged():  # No file is released by default.
                latest = self._choices.state.sources.choices.get(TOLD, {}) if event.source == TOLD else {}
                refused = [id for id in event.projects if id in latest and not latest[id].is_released]
                return replace(event, projects=dict.fromkeys(refused, False)) if refused else None
            case Recommended(recommendation=advice):
                request = replace(advice.request, members=())
                return Recommended(recommendation=replace(advice, request=request, read=(), people=()))
            case ProjectScoped():
                return replace(event, project=None)
            case _:
                return event


def _parse_manifest(data: bytes) -> Manifest:
    """Parse an export's manifest. Raises RequestError (422) if this version cannot read its format."""
    version = ManifestHeader.model_validate_json(data).format
    if version != FORMAT:
        raise RequestError(
            f"The export has format {version}, and this Parley reads only {FORMAT}.",
            422,
            f"If it was made before 0.6.0, import it with {OLDEST_RELEASE} first, and export it again there. "
            "Or unpack it, and upload what is in its folder “files”.",
        )
    return Manifest.model_validate_json(data)


def _validate_events(person: str, events: Sequence[StoredEvent]) -> None:
    """Build a profile, memories and facts from the events as a trial, which raises if one is malformed.

    Once stored, such an event would break the twin permanently.
    """
    for stored in events:
        if isinstance(stored.event, Recommended) and stored.key != stored.event.recommendation.subject:
            raise ValueError("a recommendation has the key of another")
        ProfileFold(person, person, "UTC").read([stored])
    build_memories(person, events)
    build_personal_facts(person, person, events)
