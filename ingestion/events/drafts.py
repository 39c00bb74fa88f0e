"""Helpers for building the journal event drafts of an import."""

import hashlib
from datetime import datetime
from typing import Any

from pydantic import AwareDatetime, Field

from ingestion.parsers.base import CalendarEvent
from parley.extraction import Author
from parley.identity import twin_address
from parley.journal import Draft, EpisodeKind
from parley.profile.calendars import Busy
from parley.profile.entries import Statement
from parley.records import Span, Value

MAX_KEY_PART_LENGTH = 160  # chars; the journal's keys have at most 512


class UploadContext(Value):
    """An uploaded file's owner and metadata.

    Attributes:
        sha256: Hash of the uploaded bytes.
        size: Size in bytes.
        project: The project it is shared with, if any.
        own: Whether the person wrote all of it (True) or none (False). None to infer this from the text.
    """

    person: Author
    sha256: str
    name: str
    size: int = Field(ge=0)
    uploaded_at: AwareDatetime
    project: str | None = None
    own: bool | None = None

    @property
    def timezone(self) -> str:
        """The owner's IANA time zone."""
        return self.person.timezone


def build_draft(person: Author, kind: EpisodeKind, key: str, at: datetime, payload: dict[str, Any]) -> Draft:
    """Build an event for a person's stream that occurred `at` a time and is deduplicated by `key`."""
    return Draft(stream=twin_address(person.uid), kind=kind, key=key, occurred_at=at, payload=payload)


def with_project(payload: dict[str, Any], project: str | None) -> dict[str, Any]:
    """Return the payload with a "project" field, or unchanged if `project` is None."""
    return payload if project is None else payload | {"project": project}


def shorten_key(part: str, limit: int = MAX_KEY_PART_LENGTH) -> str:
    """Limit part of an event key to `limit` characters, ending it with a hash if it is truncated."""
    if len(part) <= limit:
        return part
    return f"{part[: limit - 17]}~{hashlib.sha256(part.encode('utf-8', 'replace')).hexdigest()[:16]}"


def build_preference_draft(
    upload: UploadContext, statement: Statement, span: Span, place: str, version: dict[str, Any] | None = None
) -> Draft:
    """Build the event for a statement in a file.

    Args:
        upload: The file.
        statement: What was stated.
        span: Where the quote is in the file.
        place: Identifies the quote in the event's key, in the same way each time that it is imported.
        version: The fields that tie the event to one version of an item.
    """
    located = statement.model_copy(update={"source_file": upload.name, "span": span})
    payload = with_project(located.model_dump(mode="json") | (version or {}), upload.project)
    key = f"preference:{place}:{shorten_key(statement.value.key)}" + (":ended" if statement.is_ending else "")
    return build_draft(upload.person, EpisodeKind.PREFERENCE, key, statement.valid_from, payload)


def build_busy_payload(event: CalendarEvent, upload: UploadContext) -> dict[str, Any]:
    """Serialise a calendar occurrence as a `Busy` payload that points to its line in the file."""
    busy = Busy(
        start=event.start,
        end=event.end,
        title=event.title,
        all_day=event.all_day,
        unsure=event.unsure,
        source_file=upload.name,
        span=Span(document=upload.sha256, start=event.span[0], end=event.span[1]),
    )
    return busy.model_dump(mode="json")
