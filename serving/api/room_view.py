"""A room's state and events for one reader. Every route that shows anything of a room goes through `RoomView`."""

from collections.abc import Iterator, Sequence
from datetime import datetime
from functools import cached_property
from typing import Literal

from pydantic import ConfigDict, Field

from negotiation.deadline import find_deadline
from negotiation.outcomes.turnout import get_turnout
from negotiation.plans.review import build_review
from negotiation.record import build_record
from negotiation.state import RoomHistory
from negotiation.understanding import Understanding, describe_understanding
from negotiation.visibility import Reader, Visibility
from parley.cost import PricedCost
from parley.errors import RequestError
from parley.events.room import (
    ActionRecorded,
    PassEnded,
    PassStarted,
    ResultReached,
    RoomOpened,
    RoundFailed,
    RoundStarted,
    Submitted,
)
from parley.identity import PersonId, ProjectId, RoomId
from parley.issues import Issue
from parley.journal import StoredEvent, select
from parley.options import Option
from parley.rooms.config import CloseReason, RoomConfig, RoomStatus
from parley.rooms.outcomes import Awaited, Outcome, Turnout
from parley.rooms.proposals import format_option
from parley.rooms.public import (
    DecisionRecord,
    FailureFrame,
    Frame,
    MessageFrame,
    OptionTotal,
    OwnPart,
    PlanReview,
    PublicBallot,
    PublicConfig,
    PublicMessage,
    PublicResult,
    ResultFrame,
    RoundFrame,
    SubmissionFrame,
    VoteGrid,
)
from parley.rooms.submissions import CountRetried, NoteCorrected, ProfileChanged, RoomAnswer, Vote
from serving.api.schema import FreeText, Schema
from serving.auth.access import Access
from serving.auth.tokens import identify_caller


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


async def identify_reader(config: RoomConfig, access: Access, person: str | None = None) -> Reader:
    """Return who reads a room. Only the owner of a server without sign-in may read it as another `person`.

    Raises:
        RequestError: 403 if somebody else names a person who they are not.
    """
    caller = access.caller
    if caller.owner:
        return Reader(person, insider=True)
    if person not in (None, caller.person):
        raise RequestError("You can read a room only as yourself.", 403, "Leave `person` out.")
    is_opener = config.opened_by == caller.person if caller.person else config.opener == identify_caller(caller)
    is_insider = is_opener or caller.person in config.proposal.participants
    return Reader(caller.person, insider=is_insider, is_guest=await access.is_guest(config.proposal.project))


class RoomView:
    """One room as one reader may see it.

    Its `events` and `history` hold every ballot and every hidden word, so they are not for the reader.
    """

    def __init__(self, events: Sequence[StoredEvent], reader: Reader | None = None) -> None:
        self.events, self.history, self.reader = events, RoomHistory(events), reader or Reader()

    @cached_property
    def shown(self) -> Visibility:
        """What the reader may see."""
        return Visibility(self.history, self.reader)

    def rewind_to(self, version: int) -> "RoomView":
        """Return the room as it stood at a stream version, without the words that were hidden or replaced since."""
        past = RoomView([each for each in self.events if each.version <= version], self.reader)
        debate = self.history.debate
        standing = {each.id for each in debate.list_messages()}
        for then, now in zip(past.history.debate.contributions, debate.contributions, strict=False):
            then.hidden_at, then.is_withdrawn = now.hidden_at, now.is_withdrawn
        for then in past.history.debate.messages:
            if then.content.id not in standing and not then.content.proposed:
                then.hidden_at = then.hidden_at or self.history.version
        return past

    def build_record(self) -> DecisionRecord:
        """Return the decision record."""
        return build_record(self.history, self.reader)

    def build_state(self) -> RoomState:
        """Return the room as it stands, with its last result."""
        history, shown, record = self.history, self.shown, self.build_record()
        config, latest = history.get_config(shown.round), history.get_config()
        proposal, result, ballot = config.proposal, shown.result, shown.find_own_ballot()
        votes = filter(shown.shows_author, history.get_submissions().select(Vote))
        return RoomState(
            room_id=proposal.room,
            proposal_id=proposal.id,
            project=proposal.project,
            status=history.status,
            from_message=latest.from_message,
            phase=history.phase,
            closes_at=find_deadline(history),
            closed_by=history.closed_by,
            turnout=get_turnout(history),
            waiting_for=history.waiting_for,
            is_guest=self.reader.is_guest,
            question=proposal.question,
            participants=list(latest.proposal.participants),
            removed=list(latest.removed),
            optional=list(latest.optional),
            names=dict(latest.names),
            voted=sorted({vote.person for vote in votes}.intersection(latest.proposal.participants)),
            secret=config.is_secret,
            config=PublicConfig.pick(shown.restrict_config(config)),
            config_hash=config.hash,
            understanding=describe_understanding(shown.restrict_config(latest)),
            issues=shown.list_issues(),
            options=shown.options,
            labels={each.id: format_option(each, proposal.issues) for each in shown.options},
            conversation=shown.list_messages(),
            own=shown.find_own_part(),
            passes_left=history.debate.passes_left if config.has_debate else 0,
            ballots=[ballot] if ballot else [],
            grid=shown.votes.build_grid() if shown.shows_votes else None,
            totals=shown.list_totals(),
            headline=record.headline,
            record=record,
            result=result,
            winner=format_option(result.winner, proposal.issues) if result and result.winner else None,
            review=build_review(shown, record),
            round=shown.round.number,
            history=list(self._summarise_rounds()),
            timeline=[self._build_step(name, stored) for name, stored in self.list_observable()],
            actions=list_actions(self.events),
        )

    def list_observable(self) -> list[tuple[str, StoredEvent]]:
        """Return the events of which readers may know, each under its name in the stream.

        The stream numbers these, because gaps between journal versions would give away the others.
        """
        observable = []
        for stored in self.events:
            if stored.version in self._posted:
                observable.append(("message", stored))
            elif self._is_observable(stored):
                observable.append((stored.event.kind, stored))
        return observable

    def publish_event(self, stored: StoredEvent) -> Frame | ActionOut | None:
        """Return what the stream shows of an event, or None if it is hidden from the reader."""
        at = stored.occurred_at
        if stored.version in self._posted:
            message = self._conversation.get(self._posted[stored.version])
            return MessageFrame(at=at, **dict(message)) if message else None
        if not self._is_observable(stored):
            return None
        match stored.event:
            case Submitted(submission=submission):
                person = submission.person if self.shown.shows_author(submission) else None
                return SubmissionFrame(at=at, kind=submission.kind, person=person)
            case RoundStarted(number=number):
                return RoundFrame(at=at, number=number)
            case ResultReached(closed_by=closed_by):
                result = self.shown.publish_result(self.history.find_record(stored.version))
                return ResultFrame(at=at, closed_by=closed_by, **dict(result)) if result else None
            case RoundFailed(code=code, error=error):
                return FailureFrame(at=at, code=code, error=error)
            case ActionRecorded():
                return list_actions([stored])[0]
            case _:
                return Frame(at=at)

    def _is_observable(self, stored: StoredEvent) -> bool:
        """Of ballots, drafts, checks and private input, readers notice only that the room counts again."""
        match stored.event:
            case Submitted(submission=ProfileChanged() | RoomAnswer() | NoteCorrected() | CountRetried()):
                return False
            case RoomOpened() | Submitted() | RoundStarted() | PassStarted() | PassEnded() | ActionRecorded():
                return True
            case ResultReached(closed_by=None) | RoundFailed():
                return not self.history.is_secret
            case event:
                return isinstance(event, ResultReached)

    @cached_property
    def _posted(self) -> dict[int, str]:
        """The IDs of the posted messages, by stream version."""
        return {each.version: each.content.id for each in self.history.debate.messages}

    @cached_property
    def _conversation(self) -> dict[str, PublicMessage]:
        return {each.id: each for each in self.shown.list_messages()}

    def _build_step(self, name: str, stored: StoredEvent) -> RoomStep:
        return RoomStep(kind=name, round=self.history.find_record(stored.version).number, at=stored.occurred_at)

    def _summarise_rounds(self) -> Iterator[RoundSummary]:
        issues = self.history.get_config(self.shown.round).proposal.issues
        for record in self.history.rounds:
            if record.result_event is None or self.history.is_withheld(record):
                continue
            result = record.result_event.event.result
            winner = self.shown.publish_option(result.winner)
            yield RoundSummary(
                round=record.number,
                at=record.result_event.occurred_at,
                outcome="incomplete" if result.winner and not winner else result.outcome,
                winner=format_option(winner, issues) if winner else None,
                closed_by=record.closed_by,
            )


def list_actions(events: Sequence[StoredEvent]) -> list[ActionOut]:
    """List the actions that these events record."""
    return [
        ActionOut(status=each.event.status, note=each.event.note, person=each.event.person, at=each.occurred_at)
        for each in select(events, ActionRecorded)
    ]
