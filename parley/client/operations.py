# Generated from the OpenAPI document by `make client`: do not edit.
# pyright: reportReturnType=false, reportUnknownVariableType=false
"""The API's routes, each declared once for both clients."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any, Literal

from parley.client import models
from parley.client.calls import LEFT_OUT, File
from parley.client.sse import ServerEvent
from parley.client.transports import operation, stream


class Operations:
    @operation("PUT", "/people/{uid}")
    def put_person(
        self, uid: str, *, name: str, aliases: Sequence[str] = LEFT_OUT, timezone: str = LEFT_OUT
    ) -> models.PersonOut:
        """Create a person, or change what they are called."""

    @operation("PUT", "/people/{uid}/confidences")
    def put_confidences(self, uid: str, *, projects: Sequence[str]) -> models.ConfidencesIn:
        """Let what a person told in confidence count in the rooms of these projects, and of no others. At first:
        none.
        """

    @operation("PUT", "/projects/{id}")
    def put_project(self, id: str, *, title: str, members: Sequence[str]) -> models.ProjectOut:
        """Create a project, or change its title and members. Members must exist."""

    @operation("POST", "/projects/{id}/context")
    def add_context(self, id: str, *, text: str) -> models.ContextOut:
        """Tell all members of a project something. The same text again changes nothing."""

    @operation("POST", "/upload", query=["dry_run"], files=["files"])
    def upload(
        self, *, person: str, files: list[File], dry_run: bool = LEFT_OUT, project: str | None = LEFT_OUT
    ) -> models.UploadOut | models.UploadStatus:
        """Keep the files and queue them for reading. Of a zip, each member that counts is a file.

        A file that cannot be read is set aside with its reason while the others go on; if none can, the answer
        is a 4xx.
        """

    @operation("GET", "/uploads/{id}")
    def upload_status(self, id: str) -> models.UploadStatus:
        """Where each file stands. `ingested`: a question asked from now on sees it."""

    @operation("GET", "/people/{uid}/ingestion")
    def progress(self, uid: str) -> models.IngestionOut:
        """How far a person's files and sources are read, in numbers, source by source."""

    @operation("GET", "/ingestion")
    def jobs(self) -> models.JobsOut:
        """The queue as a whole."""

    @operation("POST", "/ingestion/{task}")
    def run_now(self, task: str) -> models.JobsOut:
        """Do what the night does (`trim`, `summarise`, `find_names`) now."""

    @operation("GET", "/dead-letters", query=["person"])
    def dead_letters(self, *, person: str | None = LEFT_OUT) -> list[models.DeadLetterOut]:
        """What was given up, and why, oldest first."""

    @operation("POST", "/dead-letters/{id}/redrive")
    def redrive(self, id: str) -> models.Redriven:
        """Queue a job again that was given up."""

    @operation("POST", "/dead-letters/redrive", query=["person"])
    def redrive_all(self, *, person: str | None = LEFT_OUT) -> models.Redriven:
        """Queue everything again that was given up: one person's, or everybody's."""

    @operation("PUT", "/people/{uid}/sources/{kind}/{name}")
    def connect(
        self, uid: str, kind: str, name: str, *, wanted: Mapping[str, Any] = LEFT_OUT, every_s: int | None = LEFT_OUT
    ) -> models.ConnectionOut:
        """Read a remote source of this person, now and (unless it is read once) again and again.

        `name` is what it is called there: a Twitter handle, a Telegram chat, a calendar's id, a website's
        address.
        """

    @operation("POST", "/people/{uid}/sources/{kind}/{name}")
    def poll_now(self, uid: str, kind: str, name: str) -> models.ConnectionOut:
        """Read it now, whenever it would have been next."""

    @operation("DELETE", "/people/{uid}/sources/{kind}/{name}")
    def disconnect(self, uid: str, kind: str, name: str) -> None:
        """Read it no more, and forget what was given to sign in. What was read stays."""

    @operation("POST", "/twin/{uid}/chat", query=["stream"], fixed={"stream": False})
    def chat(
        self,
        uid: str,
        *,
        message: str,
        session_id: str,
        message_id: str | None = LEFT_OUT,
        asker: str | None = LEFT_OUT,
        project: str | None = LEFT_OUT,
    ) -> models.ChatOut:
        """Ask a person's twin. The message is kept before the first token.

        As server-sent events: `token` {text}, provisional; then `done`, the committed answer with its checked
        evidence. With `?stream=false`, the same as JSON at once. The same message_id again: the same answer,
        written once.
        """

    @stream("POST", "/twin/{uid}/chat", query=["stream"], fixed={"stream": True})
    def chat_events(
        self,
        uid: str,
        *,
        message: str,
        session_id: str,
        message_id: str | None = LEFT_OUT,
        asker: str | None = LEFT_OUT,
        project: str | None = LEFT_OUT,
    ) -> ServerEvent:
        """Ask a person's twin. The message is kept before the first token.

        As server-sent events: `token` {text}, provisional; then `done`, the committed answer with its checked
        evidence. With `?stream=false`, the same as JSON at once. The same message_id again: the same answer,
        written once.
        """

    @operation("POST", "/recommendations/generate")
    def recommend(
        self, *, person: str, context: str, project: str | None = LEFT_OUT, options: Sequence[str] | None = LEFT_OUT
    ) -> models.RecommendationsOut:
        """What a person's twin recommends, option by option, best first, and what it rests on."""

    @operation("GET", "/twin/{uid}/profile")
    def profile(self, uid: str) -> models.ProfileOut:
        """Everything the twin holds of its person's wishes, superseded ones included, each with its evidence."""

    @operation("POST", "/rooms")
    def open_room(
        self,
        *,
        project: str,
        question: str,
        participants: Sequence[str],
        issues: Sequence[models.IssueIn] | None = LEFT_OUT,
        rule: Literal["star", "schulze", "approval", "least_cost"] = LEFT_OUT,
        seed: int | None = LEFT_OUT,
        deadline_s: float | None = LEFT_OUT,
    ) -> models.RoomOut:
        """Put a question to the twins of some members of a project. Their answer is on its way when this returns."""

    @operation("GET", "/rooms/{id}")
    def room_state(self, id: str) -> models.RoomState:
        """The room as it stands: phase, options, talk; once they are unsealed its ballots; at the end its verdict."""

    @stream("GET", "/rooms/{id}/events", headers=["last_event_id"])
    def room_events(self, id: str, *, last_event_id: int = LEFT_OUT) -> ServerEvent:
        """The room's events as server-sent events, from after `Last-Event-ID` until its verdict."""

    @operation("GET", "/proposals/open")
    def open_proposals(self) -> list[models.OpenProposal]:
        """Proposals without a verdict, the oldest first."""

    @operation("GET", "/proposals/{pid}/status", query=["as_of"])
    def proposal_status(self, pid: str, *, as_of: datetime | None = LEFT_OUT) -> models.ProposalStatus:
        """The votes on a proposal, read back from Graphiti, as of a time."""

    @operation("GET", "/healthz")
    def health(self) -> models.Health:
        """What is reachable, and how far the views are behind the journal. Degraded: answers name what is missing.

        All are asked at once and have a moment to answer: what hangs is named like what is away.
        """
