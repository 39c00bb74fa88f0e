"""The manifest of an export archive."""

from datetime import datetime

from pydantic import BaseModel, Field

from memory.journal.speakers import FileVoices
from memory.journal.uploads import FileState
from memory.text_queue.store import TextState
from parley.people import Person

MANIFEST, JOURNAL = "parley.json", "journal.jsonl"


FORMAT = 4
"""The version of the archive's layout and events."""


class ExportedFile(BaseModel):
    """One uploaded file in the archive.

    Attributes:
        sha256: The hash by which events refer to the file, even after its text was redacted.
        path: The zip member with the file, or with its remaining text if a memory was erased from it.
        text: The zip member with the extracted text that spans refer to, if that differs from the file.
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
    speakers: FileVoices | None = None
    own_names: list[str] | None = None
    answered_at: datetime | None = None


class ExportedUpload(BaseModel):
    """One upload. `connection` names the connected source that produced it, if any."""

    transaction_id: str
    connection: str | None
    files: list[ExportedFile]


class ManifestHeader(BaseModel):
    """The part of a manifest that all versions have."""

    format: int = FORMAT


class Manifest(ManifestHeader):
    """Whose export this is, when it was made and which files it contains.

    Attributes:
        text_queue: By event version, the state of each text that no LLM has read.
        backlog: Only in an older export: by event version, who read each message of a large import.
    """

    at: datetime
    person: Person
    uploads: list[ExportedUpload]
    text_queue: dict[int, TextState] = {}
    backlog: dict[int, str] = Field({}, exclude=True)
