"""Schemas for uploads, connectors and the job queue."""

from datetime import datetime
from typing import Any, Literal

from pydantic import ConfigDict, Field

from memory.monitoring.metrics import ReconciliationReport
from parley.cost import PricedCost
from parley.identity import PersonId
from serving.schemas.base import Schema
from serving.schemas.settings import ConnectorOut, GoogleCodeIn


class UploadOut(Schema):
    """An accepted upload. Poll GET /uploads/{id} for its progress."""

    upload_id: str


class ImportProgress(Schema):
    """What an import is doing, and a rough estimate of what it still needs."""

    stage: Literal["journal", "extraction", "embedding"] = Field(
        description="Storing the text, reading it for profile entries, or making it searchable by meaning."
    )
    seconds_left: int
    tokens_left: int = Field(description="LLM input and output tokens. 0 in offline mode.")
    cost_left: float | None = Field(description="Their price in US dollars. Null if it is unknown.")


class FileStatus(Schema):
    """The ingestion status of one file."""

    name: str
    state: Literal["queued", "reading", "ingested", "failed", "seen"] = Field(
        description="`failed`: ingestion failed. `seen`: parsed by a dry run."
    )
    code: str | None = Field(None, description="Machine-readable cause of the failure.")
    reason: str | None = Field(None, description="Why ingestion failed and what to do, or why it waits.")
    source: str = Field("", description="The detected source kind. Empty until the file is parsed.")
    items: int = Field(0, description="Number of items to store: messages, chunks, events or fields.")
    done: int = Field(0, description="Number of items stored in the journal.")
    found: int | None = Field(None, description="Number of messages, events, fields or passages. Null until parsed.")
    owned: int | None = Field(None, description="How many of those the person wrote.")
    since: datetime | None = Field(None, description="Time of the earliest item.")
    until: datetime | None = Field(None, description="Time of the latest item.")
    left_out: list[str] = Field([], description="Parts that were skipped, with reasons.")
    needs_answer: bool = Field(default=False, description="It is unclear which of its authors the person is.")
    warning: str | None = Field(
        None, description="Set if nothing was extracted, a question is open, or something was removed or not read."
    )
    progress: ImportProgress | None = Field(default=None, description="Set while a parsed file is being imported.")


class SourceCounts(Schema):
    """Files of one source kind by state, with their total (`items`) and stored (`done`) items."""

    files: int
    queued: int = 0
    reading: int = 0
    ingested: int = 0
    failed: int = 0
    items: int
    done: int


class ConnectionIn(Schema):
    """A connector's configuration. The options in `wanted` depend on its kind."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"wanted": {"depth": 2}, "every_s": 86400}]})
    wanted: dict[str, Any] = Field(default_factory=dict)
    every_s: int | None = Field(None, ge=60, description="Seconds between polls. The default depends on the kind.")
    consent: GoogleCodeIn | None = Field(None, description="What came of POST /people/{uid}/google-consent.")


class ConnectionOut(Schema):
    """A connected source and its polling status. Credentials are never included."""

    person: PersonId
    kind: str
    name: str
    wanted: dict[str, Any]
    every_s: int | None = Field(description="Seconds between polls. Null if it is fetched only once.")
    next_at: datetime | None
    polled_at: datetime | None
    code: str | None = Field(description="Machine-readable cause of the last poll's failure.")
    reason: str | None = Field(description="Why the last poll failed, and what to do.")


class IngestionOut(Schema):
    """A person's ingestion progress.

    `sources` is keyed by source kind, with `unread` for files not parsed yet. `names_waiting` counts the texts that
    await entity extraction.
    """

    person: PersonId
    sources: dict[str, SourceCounts]
    connections: list[ConnectionOut]
    connectors: list[ConnectorOut]
    names_waiting: int
    dead_letters: int


class JobsOut(Schema):
    """Job counts: ready (`waiting`), scheduled for a retry (`later`), running and dead-lettered."""

    waiting: int
    later: int
    running: int
    dead_letters: int
    reconciliations: list[ReconciliationReport] = Field(
        description="The latest comparison of each person's projections with their journal."
    )


class DeadLetterOut(Schema):
    """A job that failed permanently. POST /dead-letters/redrive queues it again."""

    id: str
    person: str | None
    source: str
    name: str
    task: str
    code: str
    reason: str
    attempts: int
    at: datetime


class RedriveOut(Schema):
    """The number of jobs or deliveries that were queued again."""

    redriven: int


class UploadStatus(Schema):
    """The status of an upload and each of its files."""

    upload_id: str | None = Field(description="Null for a dry run, which stores nothing.")
    person: PersonId
    done: bool = Field(description="Whether every file has been ingested or has failed.")
    left_out: list[str] = Field([], description="Zip members that were skipped, with reasons.")
    files: list[FileStatus]
    cost: PricedCost = PricedCost()


class Excerpt(Schema):
    """A quote with its surrounding text. "…" marks where the file continues."""

    name: str
    before: str
    quote: str
    after: str
