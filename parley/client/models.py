# Generated from the OpenAPI document by `make client`: do not edit.
# pyright: reportReturnType=false, reportUnknownVariableType=false
"""The API's shapes."""

from __future__ import annotations

from datetime import datetime
from typing import Any, Literal

from pydantic import Field

import parley.ballots
import parley.records
from parley.client.calls import Model


class CandidateIn(Model):
    id: str | None = None
    label: str
    start: datetime | None = None
    end: datetime | None = None


class ChatOut(Model):
    message_id: str
    answer: str
    evidence: list[parley.records.Evidence]
    missing_sources: list[str]


class ConfidencesIn(Model):
    """In the rooms of which projects what a person told in confidence may count. In all others it does not."""

    projects: list[str]


class ConnectionOut(Model):
    person: str
    kind: str
    name: str
    wanted: dict[str, Any]
    every_s: int | None
    """null: read once"""
    next_at: datetime | None
    polled_at: datetime | None
    code: str | None
    """why the last poll failed, for machines"""
    reason: str | None
    """why the last poll failed, and what to do"""


class ContextOut(Model):
    id: str


class DeadLetterOut(Model):
    """A job that was given up. POST /dead-letters/{id}/redrive queues it again."""

    id: str
    person: str | None
    source: str
    name: str
    task: str
    code: str
    reason: str
    attempts: int
    at: datetime


class FileStatus(Model):
    name: str
    state: Literal["queued", "reading", "ingested", "set_aside", "seen"]
    """seen: by a dry run"""
    code: str | None = None
    """why it was set aside, for machines"""
    reason: str | None = None
    """why it was set aside, and what to do"""
    source: str = ""
    """what kind of source it turned out to be; empty until it is read"""
    items: int = 0
    """how many things it holds: messages, chunks, events, fields"""
    done: int = 0
    """how many of them are in the journal"""
    found: int | None = None
    """its messages, events, fields or passages; null until it is read"""
    owned: int | None = None
    """how many of these are the person's own"""
    since: datetime | None = None
    """when the first of them is from"""
    until: datetime | None = None
    """when the last of them is from"""
    left_out: list[str] = Field(default_factory=list)
    """what of it was not read, and why"""
    warning: str | None = None
    """why having read it is no success: nothing in it is the person's own"""


class Health(Model):
    status: Literal["ok", "degraded"]
    lag: Lag
    stores: dict[str, bool]
    model: str
    """the language model, or 'composed' when twins answer by code"""
    version: str


class IngestionOut(Model):
    """How far a person's files and sources are read. `sources` are by kind; "unread" are those nobody has opened.

    `names_waiting`: texts that were read, but not yet looked through for the names in them.
    """

    person: str
    sources: dict[str, SourceCounts]
    connections: list[ConnectionOut]
    names_waiting: int
    dead_letters: int


class IssueIn(Model):
    name: str
    kind: Literal["choice", "subset", "day", "assignment"] | None = None
    """left out: read from the name and the options"""
    options: list[CandidateIn] | None = None
    """left out: the twins propose"""
    attendees: list[str] = Field(default_factory=list)


class JobsOut(Model):
    """The queue: jobs that wait, that wait for a later try, that are under way; and what was given up."""

    waiting: int
    later: int
    running: int
    dead_letters: int


class Lag(Model):
    rows: int
    """outbox rows that the views have not seen"""
    oldest_s: float
    """age of the oldest of them, in seconds"""


class OpenProposal(Model):
    proposal_id: str
    room_id: str
    project: str
    question: str
    phase: str


class PersonOut(Model):
    name: str
    aliases: list[str] = Field(default_factory=list)
    timezone: str = "UTC"
    """IANA name; floating times in this person's files are in it"""
    uid: str


class ProfileEntry(Model):
    kind: Literal["like", "dislike", "dealbreaker", "interest", "skill", "relation", "availability", "fact"]
    object: str
    polarity: int
    strength: float
    valid_from: datetime
    dated_by: str
    superseded: bool
    superseded_at: datetime | None
    evidence: parley.records.Evidence


class ProfileOut(Model):
    person: str
    name: str
    voice: str
    """how they write, in words; empty while too little is known"""
    style: dict[str, Any]
    """how they write, in numbers: parley/style says what each is"""
    entries: list[ProfileEntry]
    stats: ProfileStats


class ProfileStats(Model):
    entries: int
    superseded: int
    documents: int
    chat_turns: int
    busy_times: int
    position: int
    """events of this person's journal that are in both views"""
    head: int
    """events of this person's journal"""


class ProjectOut(Model):
    title: str
    members: list[str]
    id: str


class ProposalStatus(Model):
    proposal_id: str
    room_id: str
    question: str
    status: str
    as_of: datetime
    votes: list[VoteOut]
    winner: str | None


class Recommendation(Model):
    option: str
    score: float
    """2.5 is no opinion; 0 is ruled out"""
    confidence: float
    reasons: list[str]
    evidence: list[parley.records.Evidence]
    unknowns: list[str]


class RecommendationsOut(Model):
    id: str
    person: str
    recommendations: list[Recommendation]
    """best first"""


class Redriven(Model):
    redriven: int


class RoomOut(Model):
    room_id: str
    proposal_id: str


class RoomState(Model):
    room_id: str
    proposal_id: str
    project: str
    phase: str
    question: str
    participants: list[str]
    issues: list[parley.ballots.Issue]
    charter: dict[str, Any]
    charter_hash: str
    options: list[parley.ballots.Option]
    ballots: list[parley.ballots.Ballot]
    """sealed ones appear once all are in"""
    absences: list[dict[str, Any]]
    talk: list[parley.ballots.Move]
    verdict: parley.ballots.Verdict | None
    winner: str | None
    """the winning option in words; null while there is none"""
    labels: dict[str, str]
    """option id -> the option in words"""
    times: dict[str, datetime]
    """when each phase's event happened"""


class SourceCounts(Model):
    """Files of one kind of source, by where they stand, and the things they hold."""

    files: int
    queued: int = 0
    reading: int = 0
    ingested: int = 0
    set_aside: int = 0
    items: int
    done: int


class UploadOut(Model):
    upload_id: str


class UploadStatus(Model):
    upload_id: str | None
    """null: a dry run, nothing was kept"""
    person: str
    done: bool
    """every file is ingested or set aside"""
    left_out: list[str] = Field(default_factory=list)
    """what of its zips is no file of its own, and why"""
    files: list[FileStatus]


class VoteOut(Model):
    """A Vote as the graph holds it."""

    person: str
    round: str
    choice: str
    label: str
    confidence: float
    scores: dict[str, float]
    valid_from: datetime
    invalid_at: datetime | None
