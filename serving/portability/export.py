"""Writes a person's export, streaming the journal and adding one file at a time."""

import asyncio
import json
import re
from collections.abc import Callable, Collection, Iterable
from functools import partial
from typing import IO, Any
from uuid import UUID
from zipfile import ZIP_DEFLATED, ZipFile

from actors.directory import TwinHandle
from actors.twin import Twin
from memory.erasure.export import RowsByTable, export_rows, export_shared_events
from memory.files.originals import OriginalStore
from negotiation.visibility import Reader
from parley.events.chat import MessageAnswered
from parley.events.room import ResultReached, RoomOpened
from parley.events.twin import Explained, PositionDrafted
from parley.identity import room_address, twin_address
from parley.journal import Episode, select
from serving.composition import Adapters
from serving.erasure.dependents import blank_answer
from serving.portability import markdown
from serving.portability.manifest import JOURNAL, MANIFEST, ExportedFile, ExportedUpload, Manifest
from serving.projection.recounts import read_stream
from serving.views.room_view import RoomView


async def write_export(adapters: Adapters, get_twin: Callable[[str], TwinHandle], uid: str, file: IO[bytes]) -> None:
    """Write a person's export to `file`. Raises SyncError, and OSError when the disk is full.

    Args:
        get_twin: Returns the twin of a person ID.
        file: Receives the export as a ZIP archive.
    """
    person, profile = await adapters.registry.get_person(uid), await get_twin(uid).call(Twin.profile)
    tables = await adapters.postgres.run(
        partial(export_rows, person.uid)
    )  # Before the journal, which then covers them.
    elsewhere, outdated = await _read_events_elsewhere(adapters, get_twin, uid)
    with ZipFile(file, "w", ZIP_DEFLATED, compresslevel=3) as archive:
        rendered, after = list[Episode](), 0
        with archive.open(JOURNAL, "w", force_zip64=True) as journal:
            while episodes := await adapters.journal.read(twin_address(person.uid), after=after):
                episodes = [_hide_report(each, outdated) for each in episodes]
                # These can name an option that another person has since withdrawn.
                left_out = Explained | PositionDrafted
                exported = [each for each in episodes if not isinstance(each.event, left_out)]
                await asyncio.to_thread(journal.write, _to_jsonl(exported).encode())
                rendered += select(episodes, *markdown.RENDERED_KINDS)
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


async def _read_events_elsewhere(
    adapters: Adapters, get_twin: Callable[[str], TwinHandle], uid: str
) -> tuple[list[Episode], set[str]]:
    """Read a person's part in other streams, without what others no longer disclose.

    Returns:
        Their events, and the IDs of the verdicts of rooms in which something was taken back.
    """
    outdated = set[str]()
    memberships = await adapters.registry.get_memberships(uid)
    stored = await adapters.postgres.run(partial(export_shared_events, uid))
    visible: dict[UUID, Episode | None] = {each.id: each for each in stored}
    for room in {each.stream for each in stored if each.stream.startswith(room_address(""))}:
        visible |= {each.id: None for each in stored if each.stream == room}
        if episodes := await read_stream(adapters.journal, room):  # it may have been deleted since
            is_guest = episodes[0].narrow(RoomOpened).event.config.proposal.project not in memberships
            view = await RoomView.load(episodes, Reader(uid, insider=True, is_guest=is_guest), get_twin)
            visible |= {each.id: view.publish_own_event(each) for each in view.episodes if each.id in visible}
            if not view.taken_back.is_empty:
                outdated.update(str(each.id) for each in select(episodes, ResultReached))
    return [each for each in visible.values() if each], outdated


def _hide_report(episode: Episode, verdicts: Collection[str]) -> Episode:
    """Blank a chat answer that explains one of these verdicts: it may quote the reasons of others."""
    event = episode.event
    if isinstance(event, MessageAnswered) and any(each.id in verdicts for each in event.answer.evidence):
        return episode.with_event(blank_answer(event))
    return episode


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
