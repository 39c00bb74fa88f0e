"""The routes that export a person's data, and import such an export."""

import asyncio
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack, suppress
from functools import partial
from typing import IO, Annotated

from fastapi import APIRouter, File, UploadFile
from fastapi.responses import StreamingResponse

from parley.errors import SyncError, translate_errors
from parley.identity import twin_address
from serving.api.bodies import CHUNK_BYTES
from serving.api.dependencies import ReplicaDep, Uid
from serving.portability.export import write_export
from serving.portability.importer import ExportImporter
from serving.schemas.people import ImportOut

router = APIRouter(tags=["export and erasure"])

_PROJECTION_WAIT_S = 30.0


class ZipStream(StreamingResponse):
    """A streamed zip archive."""

    media_type = "application/zip"


@router.get("/people/{uid}/export", response_class=ZipStream, responses={404: {}})
async def export_person(uid: Uid, replica: ReplicaDep) -> ZipStream:
    """Export all of a person's data as a zip: readable pages, their files and their journal."""
    await replica.adapters.registry.get_person(uid)
    with (
        ExitStack() as cleanup,
        translate_errors(SyncError, "The export cannot be written", OSError, retryable=True),
    ):
        file = cleanup.enter_context(tempfile.TemporaryFile())  # Unnamed, so a crash leaves nothing behind.
        await write_export(replica.adapters, replica.twin, uid, file)
        cleanup.pop_all()
    headers = {"Content-Disposition": f'attachment; filename="parley-{uid}.zip"', "Content-Length": str(file.tell())}
    return ZipStream(_read_chunks(file), headers=headers)


def _read_chunks(file: IO[bytes]) -> Iterator[bytes]:
    with file:
        file.seek(0)
        yield from iter(partial(file.read, CHUNK_BYTES), b"")


@router.post("/people/{uid}/import", responses={404: {}})
async def import_person(uid: Uid, file: Annotated[UploadFile, File()], replica: ReplicaDep) -> ImportOut:
    """Import an export under any UID, creating the person if necessary. Safe to repeat.

    Nothing imported is shared with a project, and sources must be reconnected.
    """
    adapters, stream = replica.adapters, twin_address(uid)
    before = await adapters.journal.head(stream)
    files = await (await asyncio.to_thread(ExportImporter, file.file, uid, adapters)).run()
    head = await adapters.journal.head(stream)
    with suppress(TimeoutError):
        async with asyncio.timeout(_PROJECTION_WAIT_S):
            while await adapters.outbox.count_pending(stream, head):
                await asyncio.sleep(0.1)
    return ImportOut(
        person=uid, files=files, events=head - before, done=not await adapters.outbox.count_pending(stream, head)
    )
