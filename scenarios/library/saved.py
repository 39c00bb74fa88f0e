"""A saved twin: one JSON file with its journal and its vectors, so that loading it asks no LLM and no embedder."""

import os
from contextlib import suppress
from pathlib import Path
from tempfile import NamedTemporaryFile
from typing import Self

from pydantic import AwareDatetime, BaseModel, Field, ValidationError, model_validator

from memory.journal.text_queue import QueuedText
from memory.stored_format import OLDEST_RELEASE
from parley.identity import twin_address
from parley.journal import StoredEvent
from parley.people import Person
from parley.records import SavedVector, Value

FORMAT = 3
"""The version of the file's layout and events."""

_OLDEST_FORMAT = 2  # It has no vectors.


class _Header(BaseModel):
    """What the files of all versions have."""

    parley_twin: int


class SavedTwin(Value):
    """All that a twin needs to go on in another process. It holds no settings, and so no API key.

    Attributes:
        parley_twin: The `FORMAT`.
        teammates: The names of the people whom entries may be about.
        note_count: How many strings it has learnt from. They are named by their number.
        spoke_at: The time of the person's last words.
        unread: The sentences that were not wholly understood.
        queue: The parts of files that wait for the LLM, or on which it has failed.
        embedder: The name of the model of the `vectors`. Under another, the texts are embedded again.
    """

    parley_twin: int = Field(ge=_OLDEST_FORMAT, le=FORMAT)
    person: Person
    teammates: tuple[str, ...] = ()
    note_count: int
    spoke_at: AwareDatetime | None
    unread: tuple[str, ...]
    queue: tuple[QueuedText, ...] = ()
    events: tuple[StoredEvent, ...]
    embedder: str = ""
    vectors: tuple[SavedVector, ...] = ()

    @model_validator(mode="after")
    def _require_whole_journal(self) -> Self:
        """Require the person's own events, without a gap. A missing one may have been a hard limit."""
        stream = twin_address(self.person.uid)
        for version, stored in enumerate(self.events, 1):
            if (stored.stream, stored.version) != (stream, version):
                raise ValueError(f"event {version} is missing")
        return self


def write_twin(saved: SavedTwin, path: Path) -> None:
    """Write a file that only its owner can read. It replaces an earlier one whole or not at all. Raises OSError."""
    if path.is_dir():
        raise IsADirectoryError(f"{path} is a folder. Name a file, such as {path / saved.person.uid}.twin.")

    path.parent.mkdir(parents=True, exist_ok=True)
    with NamedTemporaryFile(dir=path.parent, prefix=f".{path.name}.", delete_on_close=False) as draft:
        draft.write(saved.model_dump_json().encode())
        draft.flush()
        os.fsync(draft.fileno())
        Path(draft.name).replace(path)


def read_twin(path: Path) -> SavedTwin:
    """Read a saved twin. Raises OSError, or a ValueError that says what to do and quotes none of the person's text."""
    data = path.read_bytes()
    with suppress(ValidationError):
        return SavedTwin.model_validate_json(data)
    raise ValueError(f"{path} {_explain_refusal(data)}")


def _explain_refusal(data: bytes) -> str:
    """Say why a file cannot be loaded, and what to do."""
    try:
        version = _Header.model_validate_json(data).parley_twin
    except ValidationError:
        advice = "Load a file from `twin.save`. To learn from any other, use Twin(name, Path(...))."
        return f"is not a saved twin, or is cut off. {advice}"

    if version > FORMAT:
        return f"has format {version}, and this Parley reads {FORMAT}. Upgrade Parley."
    if version < _OLDEST_FORMAT:
        return f"was saved before Parley 0.6.0. Load and save it with {OLDEST_RELEASE}, or make the twin again."
    return "is damaged. Load another copy, or make the twin again."
