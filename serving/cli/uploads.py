"""Upload files in batches and wait for the result of each, for `parley import`."""

import time
from collections.abc import Iterator, Sequence
from contextlib import ExitStack
from dataclasses import dataclass, field
from pathlib import Path

from rich.console import Console
from rich.progress import Progress
from rich.table import Table

from ingestion.folders import format_path, list_files
from parley.client import Client, Problem, models
from parley.disclosure import ListAddition
from serving.cli.console import build_table

_MAX_BATCH_FILES = 100
_MAX_BATCH_BYTES = 100 * 1024 * 1024
_POLL_INTERVAL_S = 0.3
_TIERS = {
    "journal": "Storing",
    "recent": "Reading recent messages",
    "ranking": "Looking for constraints",
    "likely": "Reading likely constraints",
    "rest": "Checking the other messages",
    "embedding": "Indexing",
}

type _NamedFile = tuple[str, Path]


@dataclass
class FileImport:
    """One run of `parley import`. A file that fails does not stop the others.

    Attributes:
        project: The project to share the content with, if any.
        dry_run: Whether the server only parses the files and stores nothing.
        files: The result for each file, filled by `run`. An archive has one per member.
        skipped: The server's notes on what it skipped, such as the images in an archive.
        added: What the twin may now repeat, by project.
    """

    client: Client
    person: str
    project: str | None = None
    dry_run: bool = False
    files: list[models.FileStatus] = field(default_factory=list)
    skipped: list[str] = field(default_factory=list)
    added: list[ListAddition] = field(default_factory=list)

    def run(self, paths: Sequence[Path]) -> None:
        """Upload files and folders, and wait until the server has processed them.

        Raises:
            ValueError: There are no files under `paths`.
        """
        files = list(self._find_files(paths))
        if not files and not self.files:
            raise ValueError("There are no files to import.")
        self.client.get_ingestion_status(self.person)  # Fail before uploading anything if the person does not exist.
        with Progress(console=Console(stderr=True), transient=True) as progress:
            batches = progress.track(list(_split_batches(files)), description="Uploading")
            uploads = [upload for batch in batches for upload in self._upload(batch)]
            task = progress.add_task("Processing", total=len(uploads) if len(files) > 1 else None)  # it counts files
            for index, upload in enumerate(uploads):
                while not (status := self.client.get_upload(upload)).done:
                    finished = sum(file.state in ("ingested", "failed") for file in status.files)
                    description = _describe_progress(status.files)
                    progress.update(
                        task, completed=index + finished / (len(status.files) or 1), description=description
                    )
                    time.sleep(_POLL_INTERVAL_S)
                self._record(status)

    @property
    def succeeded(self) -> bool:
        """False if a file failed, or came with a warning and contains nothing that the person wrote."""
        return not any(file.state == "failed" or (file.warning and not file.owned) for file in self.files)

    def describe(self) -> Iterator[str | Table]:
        """Yield a table of the parsed files, then failures, warnings and a summary line."""
        parsed = [file for file in self.files if file.state != "failed"]
        if parsed:
            yield build_table(["File", "Source", "Items", "Own items", "From", "To"], map(_format_row, parsed))
        for file in self.files:
            if file.state == "failed":
                yield f"failed: {file.name} ({file.code}): {file.reason}"
            if file.warning:
                yield f"warning: {file.name}: {file.warning}"
            if file.not_sent:
                yield (
                    f"{file.name}: {file.not_sent:,} older messages are searchable, but were not sent to the LLM. "
                    f"To send them, open Sources on the page or PUT /people/{self.person}/rereading with `running`."
                )
            yield from (f"{file.name}: {note}" for note in file.left_out)
        yield from self.skipped
        yield from (
            f"{each.describe()} To change that: parley mode {self.person} {each.project}" for each in self.added
        )
        outcome = "can be imported; nothing was stored" if self.dry_run else "ingested"
        yield f"{len(parsed)} of {len(self.files)} files {outcome}."

    def _find_files(self, paths: Sequence[Path]) -> Iterator[_NamedFile]:
        for path in paths:
            if path.is_dir():
                for file, _ in list_files(path, lambda failed, error: self._record_failure(format_path(failed), error)):
                    yield format_path(file.relative_to(path)), file
            elif path.is_file():
                yield format_path(Path(path.name)), path
            else:
                raise ValueError(f"{format_path(path)} is not a regular file or a folder.")

    def _upload(self, batch: Sequence[_NamedFile]) -> Iterator[str]:
        """Yield upload IDs. A rejected batch is sent again file by file, so that each gets its own reason."""
        try:
            with ExitStack() as stack:
                response = self.client.upload(
                    person=self.person,
                    files=[(name, stack.enter_context(path.open("rb"))) for name, path in batch],
                    project=self.project,
                    dry_run=self.dry_run,
                )
        except (OSError, Problem) as error:
            if isinstance(error, Problem) and error.status >= 500:
                raise
            if len(batch) == 1:
                self._record_failure(batch[0][0], error)
            else:
                yield from (upload for file in batch for upload in self._upload([file]))
            return
        if isinstance(response, models.UploadStatus):
            self._record(response)
        else:
            yield response.upload_id

    def _record(self, status: models.UploadStatus) -> None:
        self.files += status.files
        self.skipped += status.left_out
        self.added += status.added or ()

    def _record_failure(self, name: str, error: OSError | Problem) -> None:
        if isinstance(error, Problem):
            code, reason = "refused", f"{error.detail} {error.what_to_do}".strip()
        else:
            code, reason = "unreadable", f"{error.strerror or type(error).__name__}."
        self.files.append(models.FileStatus(name=name, state="failed", code=code, reason=reason))


def _describe_progress(files: Sequence[models.FileStatus]) -> str:
    if not (running := [file.progress for file in files if file.progress]):
        return "Waiting"
    left = [f"{max(1, round(sum(each.seconds_left for each in running) / 60))} min"]
    if tokens := sum(each.tokens_left for each in running):
        left.append(f"{round(tokens, -3):,} tokens")
    if cost := sum(each.cost_left or 0 for each in running):
        left.append(f"US${cost:.2f}")
    return f"{_TIERS[running[0].tier]} ({sum(file.done for file in files):,} items; about {', '.join(left)} left)"


def _split_batches(files: Sequence[_NamedFile]) -> Iterator[list[_NamedFile]]:
    batch: list[_NamedFile] = []
    batch_size = 0
    for name, path in files:
        try:
            size = path.stat().st_size
        except OSError:  # Reported when the file is opened.
            size = 0
        if batch and (len(batch) == _MAX_BATCH_FILES or batch_size + size > _MAX_BATCH_BYTES):
            yield batch
            batch, batch_size = [], 0
        batch.append((name, path))
        batch_size += size
    if batch:
        yield batch


def _format_row(file: models.FileStatus) -> list[str]:
    dates = (f"{moment:%Y-%m-%d}" if moment else "" for moment in (file.since, file.until))
    return [file.name, file.source, f"{file.found or 0:,}", f"{file.owned or 0:,}", *dates]
