"""Schemas for rooms, submissions and proposals."""

from datetime import datetime
from typing import Annotated, Literal, Self

from pydantic import AwareDatetime, ConfigDict, Field, model_validator

from negotiation.parsing.given import MAX_ISSUES
from negotiation.people.ballot_form import BallotAnswer, CardAnswer
from negotiation.understanding import Understanding
from parley.attributes import RoomRules, Topic
from parley.cost import PricedCost
from parley.identity import PersonId, ProjectId, RoomId, Title
from parley.options import Goal, Option
from parley.outcomes import Awaited, Outcome, Turnout
from parley.public.messages import OwnPart, PublicMessage
from parley.public.plans import PlanReview
from parley.public.record import DecisionRecord
from parley.public.results import OptionTotal, PublicBallot, PublicResult, VoteGrid
from parley.public.rooms import PublicConfig
from parley.questions import Issue
from parley.questions.assignment import MAX_TASKS
from parley.questions.request import IssueRequest
from parley.results import Rule
from parley.rooms.config import MAX_PARTICIPANTS, CloseReason, RoomStatus, RoomTerms
from parley.schedule import Period
from serving.schemas.base import FreeText, Schema, Uid

_ISSUES = "The complete corrected list. After the first vote, options can be added and removed, but not edited."
_GOAL = "`give_up` drops the least-liked option. `take` chooses the best-liked, which offline mode assumes."


class _RoomQuestion(RoomTerms):
    """What opening a room and previewing it have in common."""

    model_config = ConfigDict(
        json_schema_extra={
            "examples": [
                {
                    "project": "bbq",
                    "question": "What day should we host the barbecue, and what should be on the menu?",
                    "participants": ["ana", "ben", "chloe", "dev"],
                }
            ]
        }
    )
    question: FreeText = Field(min_length=3, max_length=2_000)
    participants: list[PersonId] = Field(
        default_factory=list, min_length=1, max_length=MAX_PARTICIPANTS, description="Defaults to all members."
    )
    issues: list[IssueRequest] | None = Field(None, max_length=MAX_ISSUES + MAX_TASKS)
    goal: Goal | None = Field(None, description=_GOAL)
    topics: list[Topic] | None = Field(
        None,
        max_length=2,
        description="Whether it is about `food`, and about a `place` or an activity. Without an LLM, this decides "
        "which limits people are asked about. By default, the question and its options tell.",
    )
    supersedes: list[Uid] = Field(
        [], max_length=8, description="The IDs of standing decisions that a firm result replaces, whichever it is."
    )
    rule: Rule | None = Field(
        None,
        max_length=100,
        description="`star`, `schulze`, `approval`, `plurality`, `borda`, or a plugin from "
        "GET /server. Defaults to `star`.",
    )
    quorum: int | None = Field(None, description="Voters needed. Defaults to more than half of the participants.")
    secret: bool = Field(
        False,
        description="A secret poll shows nobody's vote, and no count until it closes. A public one shows its "
        "participants the votes that were cast by hand.",
    )
    admits_guests: bool = Field(
        False,
        description="Set it if you will invite people by the room's link. The debate is then written without what "
        "only members know. Otherwise the first link hides what the twins and the mediator have written so far.",
    )
    hours: dict[PersonId, Annotated[float, Field(ge=0, le=10_000)]] = Field(
        {}, description="The maximum hours that each person has for tasks."
    )
    period: Period | None = Field(None, description="The days over which tasks are spread. With it, they get dates.")
    rules: RoomRules | None = Field(None, description="Take precedence over those in the question.")
    seed: int | None = Field(None, description="Seed for tie-breaks. By default derived from the room's config.")
    deadline_s: float | None = Field(
        None, gt=0, le=86_400, description="Seconds for each count. Then twins do without their LLM, or are absent."
    )


class RoomIn(_RoomQuestion):
    """A question for a group's twins. Without `issues`, they are parsed from the question."""

    project: ProjectId


class PreviewIn(_RoomQuestion):
    """The body of POST /rooms. Without a project, give only the question, its issues, and yourself as participant."""

    project: ProjectId | None = None

    @model_validator(mode="after")
    def _check_without_project(self) -> Self:
        others = self.model_fields_set - {"project", "question", "issues", "participants"}
        if self.project is None and (others or len(self.participants) != 1):
            raise ValueError("without a project, give only the question, its issues and one participant")
        return self


class PreviewOut(Schema):
    """How a question would be understood."""

    title: str
    asked_at: datetime = Field(description="The time from which words such as “Friday” were read.")
    timezone: str = Field(description="The IANA zone in which the room would read days and hours.")
    understanding: Understanding


class SupersessionIn(Schema):
    """Whether a room's result replaces one of the decisions in its `understanding.decisions`."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"decision": "launch-date", "replaces": False}]})
    decision: Uid
    item: int | None = None
    replaces: bool = True


class RoomOut(Schema):
    """An opened room, and how its question was understood."""

    room_id: RoomId
    proposal_id: str
    understanding: Understanding


class RoundSummary(Schema):
    """The result of one round. Pass `at` as `as_of` to get the full state."""

    round: int
    at: datetime
    outcome: Outcome
    winner: str | None
    closed_by: CloseReason | None = Field(description="Set if it closed the room. The last such round is the decision.")


class RoomStep(Schema):
    """When an event of a room occurred."""

    kind: str = Field(description="The event's name in the room's event stream.")
    round: int = Field(description="The round, from 1.")
    at: datetime


class ActionIn(Schema):
    """What was done about a decision."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"status": "done", "note": "Table booked for 19:00."}]})
    status: Literal["accepted", "done"] = Field("done", description="`accepted` means that it will be done.")
    note: FreeText = Field("", max_length=2_000, description="Visible to the project and the room's guests.")


class ActionOut(ActionIn):
    """A recorded action."""

    person: PersonId | None = Field(None, description="Who recorded it. Null for a program or the local owner.")
    at: datetime


class RoomState(Schema):
    """A room as the caller may see it."""

    room_id: RoomId
    proposal_id: str
    project: ProjectId
    status: RoomStatus
    phase: str = Field(description="The progress of the count. `done`: all input is counted, even if it is open.")
    progress: str = Field(default="", description="How far a running count has come, in a sentence.")
    closes_at: datetime | None = Field(description="The deadline, while the room waits for people or for the LLM.")
    closed_by: CloseReason | None = Field(description="Why the room is closed, if it is.")
    turnout: Turnout | None = Field(description="Null if the room does not wait for people.")
    may_manage: bool = Field(default=False, description="You may edit, close and cancel the room.")
    may_reopen: bool = Field(
        default=False, description="The room is closed, and your role lets you reopen it. So does a hard conflict."
    )
    is_guest: bool = Field(False, description="You may read this room, but nothing else of its project.")
    from_message: str | None = Field(default=None, description="The ID of the message that became this question.")
    question: str
    participants: list[PersonId]
    names: dict[str, str] = Field(default={}, description="Names by UID, also of those who have left the room.")
    optional: list[str] = Field(default=[], description="The participants who need not attend.")
    removed: list[str] = Field(default=[], description="Who was removed without discarding any vetoes of theirs.")
    voted: list[str] = Field(default=[], description="Who has voted in person. In a secret poll, at most you.")
    secret: bool = Field(description="A secret poll. Until it closes, it has no new result or totals.")
    headline: str = Field(description="That of the record: what was decided, or what leads and what it waits for.")
    record: DecisionRecord
    sequel: str = Field(default="", description="Says if later decisions have superseded the result. Not with `as_of`.")
    grid: VoteGrid | None = Field(description="The votes cast by hand, for the participants of a public poll.")
    issues: list[Issue]
    config: PublicConfig
    config_hash: str
    options: list[Option]
    ballots: list[PublicBallot] = Field(description="Only your own, once it is counted.")
    totals: list[OptionTotal] = Field([], description="Coarse totals over all ballots.")
    conversation: list[PublicMessage] = Field(description="Positions, replies and comments, oldest first.")
    own: OwnPart | None = Field(description="Null unless you take part, and the room has a debate.")
    passes_left: int = Field(description="How many more passes participants can start. The organiser has no limit.")
    result: PublicResult | None
    winner: str | None = Field(description="The winning option's label, or null if there is none.")
    labels: dict[str, str] = Field(description="Labels by option ID.")
    timeline: list[RoomStep] = Field(description="When things happened, oldest first.")
    understanding: Understanding
    round: int = Field(description="The number of the round shown, which is that of the latest result.")
    history: list[RoundSummary]
    actions: list[ActionOut] = Field(description="What was done about the decision, oldest first.")
    review: PlanReview | None = Field(None, description="The findings by item, if the room is about a plan.")
    cost: PricedCost | None = Field(None, description="The LLM usage of all rounds, for those who manage the room.")
    waiting_for: Awaited | None = Field(
        None,
        description="It stays open until the `llm` is back, or people's `text` is read, at most until `closes_at`.",
    )


class OpenProposal(Schema):
    """The question of an open room."""

    proposal_id: str
    room_id: RoomId
    project: ProjectId
    question: str
    phase: str
    closes_at: datetime | None
    turnout: Turnout | None


class VoteOut(Schema):
    """A vote as stored in the graph, with its period of validity."""

    person: PersonId
    choice: str
    label: str
    confidence: float
    scores: dict[str, float]
    valid_from: datetime
    invalid_at: datetime | None


class ProposalStatus(Schema):
    """A proposal's outcome and visible votes at one point in time."""

    proposal_id: str
    room_id: RoomId
    question: str
    status: str
    provisional: bool
    best_guess: bool
    as_of: datetime
    votes: list[VoteOut]
    winner: str | None


class RoomSummary(Schema):
    """A room in a list."""

    room_id: RoomId
    project: ProjectId
    question: str
    asked_at: datetime
    status: RoomStatus
    phase: str
    outcome: Outcome | None
    turnout: Turnout | None = None
    provisional: bool
    best_guess: bool
    winner: str | None
    decision: str = Field(description="The result of its last closing, in the record's words. Empty before the first.")


class VoteIn(Schema):
    """A person's own vote: a filled ballot, or a favourite and scores by option ID or label.

    Omitted options keep the twin's scores.
    """

    model_config = ConfigDict(json_schema_extra={"examples": [{"option": "Pizza", "why": "I had sushi all week."}]})
    option: FreeText | None = Field(None, max_length=3_000, description="Gets 5 points; its rivals get at most 2.5.")
    scores: dict[str, Annotated[float, Field(ge=0, le=5)]] = Field({}, max_length=512)
    answers: dict[str, dict[str, BallotAnswer]] = Field(
        {}, description="The ballot, by issue name and option ID. They score 5, 3 and 0."
    )
    ideas: dict[str, Annotated[Title, Field(max_length=100)]] = Field({}, description="A new option by issue name.")
    proposal: CardAnswer | None = Field(None, description="On the mediator's proposal. `cannot` is a veto.")
    proposal_id: str | None = Field(None, max_length=128, description="That of the ballot. If it was replaced: 409.")
    version: int | None = Field(None, description="That of the ballot. If the options have been edited since: 409.")
    why: FreeText | None = Field(None, max_length=2_000, description="For your twin only, unless you set `post_why`.")
    post_why: bool = Field(default=False, description="Also post `why` as a comment, with your name.")
    reopen: bool = Field(default=False, description="If the room is closed, reopen it. See `may_reopen`.")

    @model_validator(mode="after")
    def _require_one_form(self) -> Self:
        forms = bool(self.answers or self.ideas) + bool(self.option is not None or self.scores)
        if forms > 1 or not (forms or self.proposal):
            raise ValueError("give an option or scores, or else a ballot's answers, ideas or proposal")
        return self


class RoomChangeIn(Schema):
    """One change to a room."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"expected": 4}, {"confirmed": True}]})
    issues: list[IssueRequest] | None = Field(None, max_length=MAX_ISSUES + MAX_TASKS, description=_ISSUES)
    goal: Goal | None = Field(None, description=_GOAL)
    confirmed: Literal[True] | None = Field(None, description="The question was understood correctly.")
    expected: int | None = Field(
        None, ge=2, le=MAX_PARTICIPANTS, description="The size of the group, with those who have yet to join."
    )
    closes_at: AwareDatetime | None = Field(None, description="The new deadline.")
    cancelled: Literal[True] | None = Field(None, description="Ends the room permanently, even if it has closed.")

    @model_validator(mode="after")
    def _require_one(self) -> Self:
        if len(self.model_dump(exclude_none=True)) != 1:
            raise ValueError("give exactly one of issues, goal, confirmed, expected, closes_at and cancelled")
        return self


class CloseIn(Schema):
    """How to close a room."""

    model_config = ConfigDict(json_schema_extra={"examples": [{}]})
    accept: str | None = Field(
        default=None, max_length=128, description="If no time suits everybody: the ID of a best attended option."
    )


class ReopenIn(Schema):
    """How to reopen a room."""

    model_config = ConfigDict(json_schema_extra={"examples": [{}]})
    closes_at: AwareDatetime | None = Field(
        default=None, description="Wait for people until then. Only the organiser may set it."
    )


class AnswerIn(Schema):
    """An answer to a question."""

    model_config = ConfigDict(
        json_schema_extra={"examples": [{"question": "4f2a9c0e7b1d3a58:5d41402abc4b2a76", "answer": "yes"}]}
    )
    question: str = Field(pattern=r"^[a-z0-9_:-]{1,200}$", description="Its ID in GET /people/{uid}/questions.")
    answer: FreeText = Field(
        "",
        max_length=300,
        description="One of the question's `answers` or, if it has none, a comma-separated list. "
        "A `rating` question also takes one rating for each part, in their order: `yes, no, 3`.",
    )
    ratings: dict[str, CardAnswer | Annotated[float, Field(ge=0, le=5)]] = Field(
        {},
        description="Instead, for a `rating` question: by the label of each part. They count as a vote by hand. "
        "`cannot` rules an option out as impossible for the person.",
    )

    @model_validator(mode="after")
    def _check_one_is_given(self) -> Self:
        if bool(self.answer) == bool(self.ratings):
            raise ValueError("give either an answer or ratings")
        return self


class SubmissionOut(Schema):
    """An accepted submission."""

    id: str | None = Field(
        description="Its event ID, or null if it had no effect. It has been counted once the room's phase is `done`."
    )
