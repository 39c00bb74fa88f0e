"""Uploads: the original is stored, and reading it is queued as a job."""

from collections.abc import AsyncGenerator, Sequence
from typing import BinaryIO

from actors.profile_editor import ProfileEditor
from ingestion.parsers.base import RejectedInputError, UnpackedFile
from memory.journal.uploads import NewUpload
from memory.journal.uploads import UploadStatus as StoredUpload
from memory.text_queue.store import TextQueue
from parley.errors import RequestError
from parley.identity import new_transaction
from parley.people import Person
from serving.auth.access import Access
from serving.auth.rules import if_present, is_member, is_self, owns_upload
from serving.imports.replacements import list_replacements
from serving.imports.review import build_review, warn_of_replacements
from serving.replica import Services
from serving.schemas.import_review import UploadReview
from serving.schemas.ingestion import FileStatus, UploadOut, UploadStatus
from serving.services.operation import operation
from serving.services.projects import require_member
from serving.text_queue.progress import estimate_progress
from serving.workers.received_files import read_parts, store_part

MAX_FILES = 200

type NamedFile = tuple[str, BinaryIO]


@operation(is_self("person") & if_present(is_member, "project"), limit="uploads")
async def upload(
    services: Services, access: Access, person: str, files: Sequence[NamedFile], project: str | None, dry_run: bool
) -> UploadOut | UploadStatus:
    """Store files and queue them for ingestion. Each supported member of a zip becomes a file.

    An unreadable file is reported and does not stop the others. If none is readable, the response is a 4xx.
    """
    if len(files) > MAX_FILES:
        raise RequestError(f"Too many files: {len(files)}.", 413, f"Send at most {MAX_FILES} per upload.")
    owner = await services.adapters.registry.get_person(person)
    if project is not None:
        await require_member(services, person, project)
    received = _ReceivedFiles(files, services.settings.serve.max_upload_mb * 1024 * 1024)
    if dry_run:
        previews = [await _preview_part(services, owner, part) async for part in received.parts()]
        return UploadStatus(upload_id=None, person=person, done=True, left_out=received.skipped, files=previews)
    documents = services.adapters.documents
    stored = [await store_part(documents, part) async for part in received.parts()]
    new = NewUpload(person, project, stored, new_transaction(), received.skipped)
    upload_id = await documents.create_upload(new)
    return UploadOut(upload_id=upload_id)


class _ReceivedFiles:
    """Unpacks uploads, one file in memory at a time. `skipped` is complete once `parts` has ended."""

    def __init__(self, files: Sequence[NamedFile], limit: int) -> None:
        self._files, self._limit = files, limit
        self.skipped: list[str] = []

    async def parts(self) -> AsyncGenerator[UnpackedFile]:
        """Yield every part. If all were rejected, raise the first error at the end."""
        from ingestion.unpacking import Unpacker  # A replica starts without importing the parsers.

        errors, any_accepted = list[RejectedInputError](), False
        for name, file in self._files:
            unpacked = Unpacker(name.replace("\x00", ""), file, self._limit)
            async for part in read_parts(unpacked):
                if part.error is None:
                    any_accepted = True
                else:
                    errors.append(part.error)
                yield part
            self.skipped += unpacked.left_out
        if errors and not any_accepted:
            raise errors[0]


async def _preview_part(services: Services, person: Person, part: UnpackedFile) -> FileStatus:
    from serving.workers.tasks import preview_upload  # A replica starts without importing the parsers.

    try:
        if part.error is not None:
            raise part.error
        source, contents = await preview_upload(services.settings, person, part.name, part.data)
    except RejectedInputError as error:
        result = {"state": "failed", "code": error.code, "reason": error.describe()}
    else:
        result = {"state": "seen", "source": source, **contents.model_dump()}
    return FileStatus.model_validate({"name": part.name, **result})


@operation(owns_upload("id"))
async def get_upload(services: Services, access: Access, id: str) -> UploadStatus:
    """Get the status of each file. Once a file is `ingested`, answers take it into account."""
    stored = await services.adapters.documents.get_upload(id)
    status = await present_upload(services, stored)
    if status.done:
        replacements = await list_replacements(services, stored.person, {file.sha256 for file in stored.files})
        for file, shown in zip(stored.files, status.files, strict=True):
            warnings = [*file.list_warnings(), *warn_of_replacements(file.sha256, replacements)]
            shown.warning = " ".join(warnings) or None
    return status


@operation(owns_upload("id"))
async def review_upload(services: Services, access: Access, id: str) -> UploadReview:
    """Show whose words were read, what was learned, skipped or removed, and the open questions.

    DELETE /uploads/{id} undoes the import.
    """
    return await build_review(services, await services.adapters.documents.get_upload(id))


@operation(owns_upload("id"))
async def release_upload(services: Services, access: Access, id: str) -> UploadReview:
    """Let the group hear what an upload's review lists as `releasable`, and return the review. Safe to retry."""
    upload = await services.adapters.documents.get_upload(id)
    review = await build_review(services, upload)
    await services.twin(upload.person).call(ProfileEditor.release_entries, [each.id for each in review.releasable])
    return await build_review(services, upload)


async def present_upload(services: Services, status: StoredUpload) -> UploadStatus:
    """Convert an upload to its API form. Its files are not compared with earlier ones, which takes longer."""
    id, done = status.id, status.is_done
    waiting = {} if done else await TextQueue(services.adapters.postgres, status.person).measure("waiting")
    files = [
        FileStatus(
            **file.model_dump(exclude={"sha256"}),
            progress=estimate_progress(file, waiting, services.adapters.llm),
        )
        for file in status.files
    ]
    left_out, cost = list(status.left_out), await services.adapters.ledger.get_upload_cost(id)
    return UploadStatus(upload_id=id, person=status.person, done=done, left_out=left_out, files=files, cost=cost)
