"""Operations that export a person's data, and import such an export."""

import asyncio
import tempfile
from contextlib import ExitStack, suppress
from typing import IO

from parley.errors import SyncError, translate_errors
from parley.identity import twin_address
from serving.auth.access import Access
from serving.auth.rules import is_self
from serving.portability.export import write_export
from serving.portability.importer import ExportImporter
from serving.replica import Services
from serving.schemas.base import Uid
from serving.schemas.people import ImportOut
from serving.services.operation import operation

_PROJECTION_WAIT_S = 30.0


@operation(is_self("uid"), limit="uploads")
async def export_person(services: Services, access: Access, uid: Uid) -> IO[bytes]:
    """Export all of a person's data as a zip: readable pages, their files and their journal."""
    await services.adapters.registry.get_person(uid)
    with (
        ExitStack() as cleanup,
        translate_errors(SyncError, "The export cannot be written", OSError, retryable=True),
    ):
        file = cleanup.enter_context(tempfile.TemporaryFile())  # Unnamed, so a crash leaves nothing behind.
        await write_export(services.adapters, services.twin(uid), uid, file)
        cleanup.pop_all()
    return file


@operation(is_self("uid"), limit="uploads")
async def import_person(services: Services, access: Access, uid: Uid, file: IO[bytes]) -> ImportOut:
    """Import an export under any UID, creating the person if necessary. Safe to repeat.

    Nothing imported is shared with a project, and sources must be reconnected.
    """
    adapters, stream = services.adapters, twin_address(uid)
    before = await adapters.journal.head(stream)
    files = await (await asyncio.to_thread(ExportImporter, file, uid, adapters)).run()
    head = await adapters.journal.head(stream)
    with suppress(TimeoutError):
        async with asyncio.timeout(_PROJECTION_WAIT_S):
            while await adapters.outbox.count_pending(stream, head):
                await asyncio.sleep(0.1)
    return ImportOut(
        person=uid, files=files, events=head - before, done=not await adapters.outbox.count_pending(stream, head)
    )
