# Generated from the OpenAPI document by `make client`: do not edit.
"""The API's shapes."""

from __future__ import annotations

from datetime import datetime
from typing import Any, Literal

from pydantic import Field

import parley.ballots
import parley.preferences
import parley.records
from parley.client.calls import Model


class Action(Model):
    status: Literal["accepted", "done", "cancelled"] = "done"
    """accepted: it is going to be done"""
    note: str = ""
    """for everybody in the project to read"""
    person: str | None = None
    """who told it; null: a program, or the local owner"""
    at: datetime


class Agreement(Model):
    at: datetime
    top1: float
    """over the ten decisions up to then"""


class CalendarFeed(Model):
    url: str
    """told only this once; whoever has it can read the feed"""


class CandidateIn(Model):
    id: str | None = None
    label: str
    start: datetime | None = None
    end: datetime | None = None
    facts: list[str] = Field(default_factory=list)


class ChatOut(Model):
    message_id: str
    answer: str
    evidence: list[parley.records.Evidence]
    missing_sources: list[str]
    cost: Cost | None = None


class ChoiceOut(Model):
    id: str
    """its entry in the profile"""
    person: str
    chosen: str | None
    """null where the words only turn something down"""
    recommended: str | None
    """what the twin had put first"""
    matched: bool


class Completion(Model):
    """`evidence` and `missing_sources` are ours; in a stream they come with the chunk that finishes."""

    id: str
    created: int
    model: str
    choices: list[CompletionChoice]
    usage: CompletionUsage
    evidence: list[parley.records.Evidence]
    missing_sources: list[str]
    object: Literal["chat.completion"] = "chat.completion"


class CompletionChoice(Model):
    message: CompletionMessage
    index: int = 0
    finish_reason: Literal["stop"] = "stop"


class CompletionMessage(Model):
    role: str
    content: str | list[ContentPart] | None = None


class CompletionUsage(Model):
    """What the house's language model read and wrote for it: nothing, for a composed answer."""

    prompt_tokens: int = 0
    completion_tokens: int = 0
    total_tokens: int = 0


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


class ContentPart(Model):
    """Pictures, sound and files are passed over."""

    type: str
    text: str = ""


class ContextOut(Model):
    id: str


class CorrectionOut(Model):
    id: str
    change: Literal["confirm", "not_me", "not_any_more", "stronger", "weaker", "private", "not_private"]
    entry: ProfileEntry | None
    """as it is now; null: gone"""


class Cost(Model):
    """What was asked of the language model. All 0 without one."""

    calls: int = 0
    """requests that the model took, interrupted ones too"""
    tokens_read: int = 0
    """as the endpoint counts them; estimated where it does not"""
    tokens_written: int = 0
    cached: int = 0
    """requests that were not sent: the same had been answered before"""
    over_budget: int = 0
    """requests that were not sent: the day's budget was spent"""


class Counted(Model):
    """One of a room's verdicts. The whole of it: `?as_of=` its time."""

    count: int
    at: datetime
    outcome: Literal[
        "decided",
        "decided_by_few",
        "tied",
        "split",
        "no_opinion",
        "no_candidates",
        "all_vetoed",
        "no_quorum",
        "set_aside",
    ]
    winner: str | None
    changed: str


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


class Examined(Model):
    """`recalled`: from files and messages alone, with the card held out. `told`: the ordinary `answer` rests on
    it.
    """

    fact: GoldenFact
    recalled: bool
    told: bool
    answer: str
    abstained: bool
    """it gave none of its person's words as the answer"""


class Excerpt(Model):
    """A quote and what stands around it; "…" where the file goes on."""

    name: str
    before: str
    quote: str
    after: str


class Faithfulness(Model):
    """The twin's ballots and recommendations beside its person's own decisions. Null: nothing to measure it on
    yet.
    """

    decisions: int
    top1: float | None
    """how often its first option was theirs; a tie counts by its share"""
    kendall_tau: float | None
    """tau-b of its scores and theirs, -1 to 1, the mean over decisions"""
    calibration_error: float | None
    """gap between the chance that its scores gave its first option, and top1"""
    likeness: float | None
    """correlation of its scores with other twins' in the same rooms"""
    drift: float | None
    """top1 earlier less top1 lately"""
    alerts: list[str]
    history: list[Agreement]
    ratings: Ratings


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


class GoldenFact(Model):
    """Asked `question`, the twin has to find where its person `said` these words. They are not given to it."""

    question: str
    said: str
    ended: bool = False
    """it is so no more: the twin is right when it does not tell it"""


class Health(Model):
    status: Literal["ok", "degraded"]
    lag: Lag
    stores: dict[str, bool]
    model: str
    """the language model, or 'composed' when twins answer by code"""
    version: str
    last_success: dict[str, datetime | None] = Field(default_factory=dict)
    """of nightly work, polls and reconciliation"""


class Imported(Model):
    person: str
    files: int
    """that were new here"""
    events: int
    """that were new here"""
    done: bool
    """false: the twin is still taking them in; its profile's stats say how far it is"""


class IngestionOut(Model):
    """How far a person's files and sources are read. `sources` are by kind; "unread" are those nobody has opened.

    `names_waiting`: texts that were read, but not yet looked through for the names in them.
    """

    person: str
    sources: dict[str, SourceCounts]
    connections: list[ConnectionOut]
    names_waiting: int
    dead_letters: int


class Invitation(Model):
    """To the project `id`, whose `members` would be one's fellows."""

    id: str
    title: str
    members: list[str]


class IssueIn(Model):
    name: str
    kind: Literal["choice", "subset", "day", "assignment"] | None = None
    """left out: read from the name and the options"""
    options: list[CandidateIn] | None = None
    """left out: the twins propose"""
    attendees: list[str] = Field(default_factory=list)
    hours: float | None = None
    """of a task: how long it takes"""
    seats: int | None = None
    """of a subset: how many are to be in it"""
    personal: bool = False
    """of a subset: each may leave a member out, so contested ones are optional"""


class JobsOut(Model):
    """The queue: jobs that wait, that wait for a later try, that are under way; and what was given up."""

    waiting: int
    later: int
    running: int
    dead_letters: int


class JoinedProject(Model):
    id: str
    title: str
    members: dict[str, str]
    """uid -> name"""
    invited: list[str]
    """yet to answer; a PUT of the project without them withdraws that"""
    confided: bool
    """what the person told in confidence counts in its rooms"""


class Lag(Model):
    rows: int
    """outbox rows that the views have not seen"""
    oldest_s: float
    """age of the oldest of them, in seconds"""
    attempts: int = 0
    """failures of the one that failed most often; it is tried again for ever"""
    error: str | None = None
    """the code of its last failure; the log has the rest"""


class Me(Model):
    person: str | None
    """your uid; null for a program and for the local owner"""
    registered: bool
    """false: PUT /people/{uid} comes first"""
    owner: bool
    operator: bool
    plans: list[str]
    """projects that your token is a planner's of"""
    projects: list[str]
    """projects that you may see"""
    invitations: list[Invitation]


class ModelUsage(Model):
    tokens_per_day: int
    """the budget; beyond it the twin works as without a model until 00:00 UTC"""
    tokens_left: int
    today: Cost
    days: dict[str, Cost]
    """of the last 31, those on which the model was needed"""


class Note(Model):
    """What all members of a project were told."""

    id: str
    text: str


class OpenProposal(Model):
    proposal_id: str
    room_id: str
    project: str
    question: str
    phase: str


class OwnCertificate(Model):
    certificate: parley.ballots.Certificate
    own_vetoes: list[OwnVeto]


class OwnVeto(Model):
    """`reason` is all that others are told. `evidence` is null for a no that the person gave the room themselves."""

    option: str
    label: str
    reason: str
    evidence: parley.records.Evidence | None


class Person(Model):
    """`aliases` are other names they go by in texts; `timezone` is an IANA name: Europe/Lisbon."""

    uid: str
    name: str
    aliases: list[str] = Field(default_factory=list)
    timezone: str = "UTC"


class PersonOut(Model):
    name: str
    aliases: list[str] = Field(default_factory=list)
    timezone: str = "UTC"
    """IANA name; floating times in this person's files are in it"""
    uid: str


class ProfileEntry(Model):
    id: str
    kind: (
        Literal["like", "dislike", "dealbreaker", "interest", "skill", "relation", "availability", "fact"]
        | Literal["choice"]
    )
    object: str
    polarity: int
    strength: float
    confidence: float
    """that it was read rightly: more for each time it was said, 1 when confirmed"""
    confirmed: bool
    """its person has confirmed or corrected it"""
    private: bool
    valid_from: datetime
    dated_by: str
    superseded: bool
    superseded_at: datetime | None
    evidence: parley.records.Evidence
    private_about: Literal["health", "money", "beliefs", "law", "other"] | None = None
    ranked: int | None = None
    """its place in an order that its person gave, from 1"""


class ProfileOut(Model):
    person: str
    name: str
    voice: str
    """how they write, in words; empty while too little is known"""
    style: dict[str, Any]
    """how they write, in numbers: parley/style says what each is"""
    entries: list[ProfileEntry]
    manner: parley.preferences.Manner
    """how the twin speaks: by their writing and their ratings"""
    tendencies: list[str]
    """how they tend to decide, from their own decisions"""
    faithfulness: Faithfulness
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
    invited: list[str] = Field(default_factory=list)
    """who has not said yes yet"""


class ProposalStatus(Model):
    proposal_id: str
    room_id: str
    question: str
    status: str
    provisional: bool
    as_of: datetime
    votes: list[VoteOut]
    winner: str | None


class RatingOut(Model):
    id: str
    manner: parley.preferences.Manner
    """how the twin speaks from now on"""


class Ratings(Model):
    """Means from 1 to 5."""

    count: int
    content: float | None
    voice: float | None


class Receipt(Model):
    """What was removed where. It holds no word of what was erased, and is given again when the same is asked
    again.
    """

    id: str
    what: Literal["person", "upload", "memory", "context", "source", "forgotten"]
    at: datetime
    removed: dict[str, int]
    """store or table -> how many things went there"""
    files_rewritten: bool
    """the stores' files were written anew, without the deleted bytes"""
    remains: list[str]
    """where something of it may still be, and why"""


class Recommendation(Model):
    option: str
    score: float
    """2.5 is no opinion; 0 is ruled out"""
    confidence: float
    reasons: list[str]
    evidence: list[parley.records.Evidence]
    unknowns: list[str]
    predicted: bool = False
    """a guess from like wishes, choices or people, as sure as `confidence`"""


class RecommendationsOut(Model):
    id: str
    person: str
    recommendations: list[Recommendation]
    """best first"""


class Reconciled(Model):
    """One person's views as they were found. `consistent`: they agree with the journal now, mended or not."""

    person: str
    at: datetime
    mem0: ViewCounts
    graph: ViewCounts
    consistent: bool


class Redriven(Model):
    redriven: int


class RoomOut(Model):
    room_id: str
    proposal_id: str
    understanding: Understanding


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
    understanding: Understanding
    count: int
    """the one shown: that of the last verdict, which holds until the next"""
    waiting: Waiting | None
    history: list[Counted]
    cost: Cost | None = None


class RoomSummary(Model):
    room_id: str
    question: str
    asked_at: datetime
    phase: str
    outcome: (
        Literal[
            "decided",
            "decided_by_few",
            "tied",
            "split",
            "no_opinion",
            "no_candidates",
            "all_vetoed",
            "no_quorum",
            "set_aside",
        ]
        | None
    )
    provisional: bool
    winner: str | None


class Session(Model):
    """A talk of a person with their own twin. `opening`: how their first message begins; `at`: their last one."""

    session_id: str
    opening: str
    at: datetime


class ShownOut(Model):
    id: str
    person: str
    recommendations: list[Recommendation]
    """best first"""
    context: str
    chosen: str | None


class SignInOut(Model):
    required: bool
    """false: whoever sits at this machine owns the house"""
    issuer: str | None
    """local: tokens come from `python -m serving token`"""
    audience: str
    client_id: str | None
    """of the page, for the authorization code flow with PKCE"""


class SourceCounts(Model):
    """Files of one kind of source, by where they stand, and the things they hold."""

    files: int
    queued: int = 0
    reading: int = 0
    ingested: int = 0
    set_aside: int = 0
    items: int
    done: int


class StreamOptions(Model):
    include_usage: bool | None = None


class SubmissionOut(Model):
    id: str
    """in the journal; it has been counted when the room's phase is `done` again"""


class TurnOut(Model):
    message_id: str
    role: Literal["person", "twin"]
    content: str
    at: datetime
    evidence: list[parley.records.Evidence] = Field(default_factory=list)
    """of a twin's turn"""


class TwinModel(Model):
    """A twin as a model. `id` is its person's uid."""

    id: str
    name: str
    object: Literal["model"] = "model"
    created: int = 0
    owned_by: str = "parley"


class TwinModels(Model):
    data: list[TwinModel]
    object: Literal["list"] = "list"


class TwinQuestion(Model):
    id: str
    text: str
    answers: list[str]
    """empty: it is answered in words"""
    decisions: int
    """open decisions that have this very option"""


class TwinQuestions(Model):
    questions: list[TwinQuestion]


class Understanding(Model):
    """`text` has one line an issue, then what holds for all."""

    read_by: Literal["planner", "rules", "model"]
    text: str
    issues: list[parley.ballots.Issue]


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
    cost: Cost | None = None


class ViewCounts(Model):
    """What a view held, what of the journal it lacked, and what it held that the journal does not say."""

    held: int
    missing: int
    stray: int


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


class Waiting(Model):
    """The room waits for the planner's word on its understanding, or for the votes or answers of `people`."""

    what: Literal["understanding", "votes", "answers"]
    people: list[str]
    until: datetime


class Webhook(Model):
    """Deliveries are counted by where they stand; `last_error` is of the latest that did not arrive."""

    id: str
    url: str
    delivered: int
    waiting: int
    given_up: int
    last_error: str | None


class WebhookOut(Model):
    url: str
    id: str
    secret: str
    """for any Standard Webhooks library to verify deliveries with"""
