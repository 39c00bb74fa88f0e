"""Writes a person's export, streaming the journal and adding one file at a time."""

import asyncio
import json
import re
from collections.abc import Iterable
from dataclasses import dataclass, field
from functools import partial
from typing import IO, Any, Self
from zipfile import ZIP_DEFLATED, ZipFile

from actors.directory import TwinHandle
from actors.twin_memory import TwinMemory
from memory.erasure.export import RowsByTable, export_rows, export_shared_events, list_shared_streams
from memory.files.originals import OriginalStore
from negotiation.state import RoomHistory
from parley.events import JournalEvent
from parley.events.chat import MessageAnswered
from parley.events.project import MessageWithdrawn
from parley.events.room import TwinReplied
from parley.events.twin import ChoiceMade, Explained, Recommended
from parley.identity import parse_owner, twin_address
from parley.journal import Episode, select
from serving.composition import Adapters
from serving.erasure.dependents import blank_answer
from serving.erasure.redaction import HiddenWords
from serving.portability import markdown
from serving.portability.manifest import JOURNAL, MANIFEST, ExportedFile, ExportedUpload, Manifest
from serving.room_index import read_rooms


async def write_export(adapters: Adapters, twin: TwinHandle, uid: str, file: IO[bytes]) -> None:
    """Write a person's export to `file`. Raises SyncError, and OSError when the disk is full.

    Args:
        file: Receives the export as a ZIP archive.
    """
    person, profile = await adapters.registry.get_person(uid), await twin.call(TwinMemory.profile)
    tables = await adapters.postgres.run(
        partial(export_rows, person.uid)
    )  # Before the journal, which then covers them.
    withdrawn = await _Withdrawn.load(adapters, uid)
    elsewhere = withdrawn.remove_from(await adapters.postgres.run(partial(export_shared_events, uid)))
    with ZipFile(file, "w", ZIP_DEFLATED, compresslevel=3) as archive:
        rendered, after = list[Episode](), 0
        with archive.open(JOURNAL, "w", force_zip64=True) as journal:
            while episodes := await adapters.journal.read(twin_address(person.uid), after=after):
                exported = withdrawn.remove_from(episodes)
                await asyncio.to_thread(journal.write, _to_jsonl(exported).encode())
                rendered += select(exported, *markdown.RENDERED_KINDS)
                after = episodes[-1].version
        uploads = await _add_uploads(archive, tables, adapters.originals)
        unread = {row["version"]: row["state"] for row in tables["text_queue"]}
        manifest = Manifest(at=adapters.clock.now(), person=person, uploads=uploads, text_queue=unread)
        texts = await asyncio.to_thread(markdown.render_pages, manifest, profile, [*rendered, *elsewhere])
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
    async def load(cls, adapters: Adapters, uid: str) -> Self:
        found = cls()
        projects, rooms = await adapters.postgres.run(partial(list_shared_streams, uid))
        for project in projects:
            for each in await adapters.journal.read_kinds(project, [MessageWithdrawn]):
                found.projects.add(parse_owner(project))
                found.ids.add(each.event.message)
        async for episodes in read_rooms(adapters.journal, rooms):
            history = RoomHistory(episodes)
            if any(each.hidden_at for each in history.debate.contributions):
                found.rooms[episodes[0].stream] = HiddenWords(history)
                found.projects.add(history.get_config().proposal.project)
                found.ids.update(str(each.id) for each in episodes)
        return found

    def remove_from(self, episodes: Iterable[Episode]) -> list[Episode]:
        """Return the person's events without those words. What they have withdrawn themselves stays."""
        return [each.with_event(event) for each in episodes if (event := self._redact(each))]

    def _redact(self, episode: Episode) -> JournalEvent | None:
        event = episode.event
        room = event.decision.subject.partition("#")[0] if isinstance(event, ChoiceMade) else episode.stream
        match event:
            case Explained():
                return None
            case Recommended(recommendation=advice) if advice.request.project in self.projects:
                return None
            case MessageAnswered(answer=answer) if self.ids & {*answer.read, *(each.id for each in answer.evidence)}:
                return blank_answer(event)
            case TwinReplied() if room in self.rooms:
                return self.rooms[room].redact(episode)
            case _:
                return self.rooms[room].remove_options(event) if room in self.rooms else event


def _to_jsonl(episodes: Iterable[Episode]) -> str:
    return "".join(episode.model_dump_json() + "\n" for episode in episodes)


async def _add_uploads(archive: ZipFile, tables: RowsByTable, originals: OriginalStore) -> list[ExportedUpload]:
    """Add the uploaded files in upload order, and return their manifest entries."""
    known = {row["id"]: row for row in tables["upload"]}
    uploads: dict[str, ExportedUpload] = {}
    for number, row in enumerate(sorted(tables["upload_file"], key=lambda row: row["number"]), 1):
        if row["upload"] in known and (file := await _add_file(archive, number, row, originals)):
            uploads.setdefault(row["upload"], ExportedUpload(**known[row["upload"]], files=[])).files.append(file)
    return list(uploads.values())


async def _add_file(
    archive: ZipFile, number: int, row: dict[str, Any], originals: OriginalStore
) -> ExportedFile | None:
    """Add a file under a name that is safe to unpack. Return None if it is not stored."""
    name = f"{number:04}-" + re.sub(r"[^\w. -]+", "_", row["name"])[-60:]
    forms = await originals.read_variants(row["sha256"])
    members = [f"{folder}/{name}{suffix}" for folder, suffix in zip(("files", "texts"), forms, strict=False)]
    for data, member in zip(forms.values(), members, strict=True):
        await asyncio.to_thread(archive.writestr, member, data)
    return ExportedFile(**row, path=members[0], text=members[1] if members[1:] else None) if members else None
