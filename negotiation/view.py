"""A room's state and events for one reader. Whatever shows anything of a room goes through `RoomView`."""

from collections.abc import Iterator, Sequence
from datetime import datetime
from functools import cached_property
from typing import Literal

from pydantic import BaseModel, ConfigDict, Field

from negotiation.corrections import read_correction
from negotiation.debate.schedule import find_next_pass
from negotiation.debate.state import Debate
from negotiation.debate.view import DebateView
from negotiation.own_view import OwnView
from negotiation.poll.personal import describe_for_person
from negotiation.poll.responses import find_leader, find_response, is_asked_again
from negotiation.poll.visibility import Visibility
from negotiation.records import build_record
from negotiation.shared.deadline import find_deadline, is_closing
from negotiation.shared.parsing.interface import QuestionParser
from negotiation.shared.reader import Reader
from negotiation.shared.state import RoomHistory
from negotiation.shared.understanding import Understanding, describe_understanding
from negotiation.summary import count_answers
from parley.cost import PricedCost
from parley.events.room import (
    ActionRecorded,
    ResultReached,
    RoomOpened,
    RoundFailed,
    RoundStarted,
    Submitted,
)
from parley.identity import PersonId, ProjectId, RoomId
from parley.issues import Issue
from parley.issues.request import IssueRequest
from parley.journal import StoredEvent, select
from parley.options import Option
from parley.rooms.config import CloseReason, RoomConfig, RoomStatus
from parley.rooms.outcomes import Awaited, Outcome, PersonResponse, Turnout
from parley.rooms.public import (
    DecisionRecord,
    FailureFrame,
    Frame,
    MessageFrame,
    OptionTotal,
    OwnPart,
    PublicBallot,
    PublicConfig,
    PublicMessage,
    PublicResult,
    ResultFrame,
    RoundFrame,
    SubmissionFrame,
    VoteGrid,
)
from parley.rooms.public_debate import PublicDebate
from parley.rooms.question import format_option
from parley.rooms.submissions import (
    CountRetried,
    NoteCorrected,
    Objected,
    PauseEnded,
    ProfileChanged,
    RoomAnswer,
    Vote,
    WordsConfided,
)


class _Shown(BaseModel):
    """Base class of what a reader gets. Unknown fields are rejected."""

    model_config = ConfigDict(extra="forbid")


class RoundSummary(_Shown):
    """The result of one round. Pass `at` as `as_of` to get the full state."""

    round: int
    at: datetime
    outcome: Outcome
    winner: str | None
    closed_by: CloseReason | None = Field(description="Set if it closed the room. The last such round is the decision.")


class ActionOut(_Shown):
    """A recorded action."""

    status: Literal["accepted", "done"] = Field("done", description="`accepted` means that it will be done.")
    note: str = Field("", description="Visible to the project and the room's guests.")
    person: PersonId | None = Field(None, description="Who recorded it. Null for a program or the local owner.")
    at: datetime


class RoomProgress(_Shown):
    """How far a room has come, and what it waits for."""

    text: str = Field(default="", description="How far a running count has come, in a sentence.")
    turnout: Turnout | None = Field(description="Null if the room does not wait for people.")
    waiting_for: Awaited | None = Field(
        description="It stays open until the `llm` is back, or people's `text` is read, at most until `closes_at`."
    )
    is_reading: bool = Field(
        default=False, description="A twin was still reading at the last count. No room waits for a long history."
    )
    next_pass_at: datetime | None = Field(default=None, description="When the twins will debate what is new.")
    closes_at: datetime | None = Field(description="The deadline, while the room waits for people or for the LLM.")
    closed_by: CloseReason | None = Field(description="Why the room is closed, if it is.")
    rounds: list[RoundSummary] = Field(description="The results so far, oldest first.")


class RoomPeople(_Shown):
    """Who takes part in a room, by UID."""

    participants: list[PersonId]
    names: dict[str, str] = Field(description="Also of those who have left the room.")
    optional: list[str] = Field(description="The participants who need not attend.")
    removed: list[str] = Field(description="Who was removed without discarding any vetoes of theirs.")
    voted: list[str] = Field(description="Who has voted in person. If votes are secret, at most you.")


class YourPart(_Shown):
    """What only the caller is shown of a room, and what they may do there."""

    ballot: PublicBallot | None = Field(description="Yours, once it is counted.")
    response: PersonResponse = Field(description="Your answer, if it holds for what leads. Your twin gives none.")
    is_asked_again: bool = Field(description="You have answered before, but not on what leads now.")
    for_you: list[str] = Field(description="What the result or what leads means for you: your tasks, time and price.")
    debate: OwnPart | None = Field(description="Null unless you take part, and the room has a debate.")
    is_guest: bool = Field(description="You may read this room, but nothing else of its project.")
    may_manage: bool = Field(default=False, description="You may edit, close and cancel the room.")
    may_reopen: bool = Field(
        default=False, description="The room is closed, and your role lets you reopen it. So does a hard conflict."
    )
    cost: PricedCost | None = Field(default=None, description="The room's LLM usage, if you manage it.")


class FollowUp(_Shown):
    """What has become of a room's decision."""

    actions: list[ActionOut] = Field(description="What was done about it, oldest first.")
    superseded: str = Field(default="", description="Says if later decisions have replaced it. Not with `as_of`.")


class RoomState(_Shown):
    """A room as the caller may see it."""

    room_id: RoomId
    project: ProjectId
    title: str = Field(description="A short name for the room.")
    question: str
    status: RoomStatus
    phase: str = Field(description="The progress of the count. `done`: all input is counted, even if it is open.")
    winner: str | None = Field(description="The winning option's label, or null if there is none.")
    record: DecisionRecord
    debate: PublicDebate | None = Field(description="The proposal and how it stands. Null in a poll.")
    result: PublicResult | None
    conversation: list[PublicMessage] = Field(description="Positions, replies and comments, oldest first.")
    grid: VoteGrid | None = Field(description="The votes cast by hand, unless they are secret.")
    issues: list[Issue]
    options: list[Option]
    totals: list[OptionTotal] = Field(description="Coarse totals over all ballots.")
    understanding: Understanding
    config: PublicConfig
    people: RoomPeople
    progress: RoomProgress
    follow_up: FollowUp
    you: YourPart


class RoomView:
    """One room as one reader may see it.

    The events and the state behind it hold every ballot and every hidden word, so it hands out neither.
    """

    def __init__(self, events: Sequence[StoredEvent], reader: Reader | None = None) -> None:
        self._events = events
        self._history = RoomHistory(events)
        self.reader = reader or Reader()

    @cached_property
    def _shown(self) -> Visibility:
        """The filter that decides which of the room's options, messages, votes and results the reader sees."""
        return Visibility(self._history, self.reader)

    @property
    def id(self) -> str:
        """The room's ID."""
        return self.config.question.room

    @property
    def config(self) -> RoomConfig:
        """The current configuration, for the server's checks. The reader gets the one in `build_state`."""
        return self._history.get_config()

    @property
    def opening(self) -> RoomConfig:
        """The configuration with which the room opened, likewise for the server."""
        return self._events[0].narrow(RoomOpened).event.config

    @property
    def status(self) -> RoomStatus:
        """Where the room is in its lifecycle."""
        return self._history.status

    @property
    def version(self) -> int:
        """The stream version of the room's last event."""
        return self._history.version

    @property
    def changed_at(self) -> datetime:
        """The time of the room's last event."""
        return self._events[-1].occurred_at

    @property
    def is_settled(self) -> bool:
        """Whether the room has nothing to count."""
        return self._history.is_settled

    @property
    def is_closing(self) -> bool:
        """Whether the organiser or the deadline has told the room to close."""
        return is_closing(self._history)

    @property
    def turnout(self) -> Turnout | None:
        """How many have answered. None if the room waits for nobody."""
        return count_answers(self._history)

    @property
    def own(self) -> OwnView:
        """What the room holds of the reader's own: their ballot, questions and messages."""
        return OwnView(self._history, self.reader)

    async def read_correction(self, issues: Sequence[IssueRequest], parser: QuestionParser) -> Sequence[Issue]:
        """Parse the issues that an organiser would put in place of the room's. Raises RequestError (400, 409)."""
        correction = await read_correction(self._history, issues, parser)
        return correction.issues

    def show_to(self, reader: Reader) -> "RoomView":
        """Return the same room as another reader may see it."""
        view = RoomView((), reader)
        view._events = self._events
        view._history = self._history
        return view

    def rewind_to(self, version: int) -> "RoomView":
        """Return the room as it stood at a stream version, without the words that were hidden or replaced since."""
        past = RoomView([stored for stored in self._events if stored.version <= version], self.reader)
        past._history.hide_words_as_in(self._history)
        return past

    def find_version(self, at: datetime) -> int | None:
        """Return the room's stream version at a time, or None if it did not exist yet."""
        return max((stored.version for stored in self._events if stored.occurred_at <= at), default=None)

    def recall_decision(self, id: str) -> DecisionRecord:
        """Return the record of the closing with this event ID, without what was withdrawn."""
        closing = next(stored for stored in select(self._events, ResultReached) if str(stored.id) == id)
        is_current = self.status == "closed" and closing == self._history.current.result_event
        then = self if is_current else self.rewind_to(closing.version)
        return then.build_record()

    def build_record(self) -> DecisionRecord:
        """Return the room's result in words, with the reasons that the reader may see."""
        return build_record(self._history, self.reader)

    def describe_for_reader(self, record: DecisionRecord, timezone: str | None = None) -> list[str]:
        """Return sentences on what the decision, or what leads, means for the reader beyond its record's headline."""
        if self.config.has_debate:
            return self._view_debate(timezone).describe_for_reader()

        result = self._shown.round.result
        person = self.reader.person
        if result is None or person is None or person not in self.config.question.participants:
            return []

        winner = result.winner if self.status == "closed" else find_leader(self._history)
        if self._shown.publish_option(winner) is None:
            return []
        asked = self._history.get_config(self._shown.round).question
        return describe_for_person(asked, result, person, timezone or asked.timezone, record.headline)

    def _view_debate(self, timezone: str | None) -> DebateView:
        return DebateView(Debate(self._history), self.reader, timezone)

    def build_state(self, timezone: str | None = None) -> RoomState:
        """Return the room in its API form, with its last result, as far as the reader may see it.

        Args:
            timezone: The reader's IANA zone, if it is not the room's.
        """
        history = self._history
        shown = self._shown
        record = self.build_record()
        config = history.get_config(shown.round)
        latest = history.get_config()
        question = config.question
        result = shown.result
        person = self.reader.person or ""
        votes = filter(shown.shows_author, history.get_submissions().select(Vote))

        debate = self._view_debate(timezone).build_state() if latest.has_debate else None
        own = debate.you if debate else None
        has_votes = not debate or (shown.round.result is not None and shown.round.result.rests_on_ballots)
        return RoomState(
            room_id=question.room,
            project=question.project,
            title=config.short_title,
            question=question.text,
            status=history.status,
            phase=history.phase,
            winner=format_option(result.winner, question.issues) if result and result.winner else None,
            record=record,
            debate=debate,
            result=result,
            conversation=shown.list_messages(),
            grid=shown.votes.build_grid() if shown.shows_votes and has_votes else None,
            issues=shown.list_issues(),
            options=shown.options,
            totals=shown.list_totals(),
            understanding=describe_understanding(shown.restrict_config(latest)),
            config=PublicConfig.pick(shown.restrict_config(config)),
            people=RoomPeople(
                participants=list(latest.question.participants),
                names=dict(latest.names),
                optional=list(latest.optional),
                removed=list(latest.removed),
                voted=sorted({vote.person for vote in votes}.intersection(latest.question.participants)),
            ),
            progress=RoomProgress(
                turnout=count_answers(history),
                waiting_for=history.waiting_for,
                is_reading=bool(history.last_count.result and history.last_count.result.is_reading),
                next_pass_at=find_next_pass(Debate(history)) if debate else None,
                closes_at=find_deadline(history),
                closed_by=history.closed_by,
                rounds=list(self._summarise_rounds()),
            ),
            follow_up=FollowUp(actions=_list_actions(self._events)),
            you=YourPart(
                ballot=shown.find_own_ballot(),
                response=own.response if own else find_response(history, person),
                is_asked_again=own.is_asked_again if own else is_asked_again(history, person),
                for_you=self.describe_for_reader(record, timezone),
                debate=shown.find_own_part(),
                is_guest=self.reader.is_guest,
            ),
        )

    def list_messages(self) -> list[PublicMessage]:
        """Return the conversation as the reader may see it, oldest first."""
        return list(self._conversation.values())

    def count_messages(self) -> int:
        """Return how many messages the reader sees."""
        return len(self._conversation)

    def label_options(self) -> dict[str, str]:
        """Return the labels of the options that the reader sees, by ID. An assignment's label includes its task."""
        issues = self._history.get_config(self._shown.round).question.issues
        return {option.id: format_option(option, issues) for option in self._shown.options}

    def list_frames(self, after: int = 0) -> list[tuple[str, Frame | ActionOut | None]]:
        """Return the event stream as (name, frame), without its first `after` events. A hidden one has no frame."""
        return [(name, self.publish_event(stored)) for name, stored in self.list_observable()[after:]]

    def list_observable(self) -> list[tuple[str, StoredEvent]]:
        """Return the posted messages and the events that pass `_is_observable`, as (name in the event stream, event).

        The stream numbers these, because gaps between journal versions would give away the others.
        """
        observable = []
        for stored in self._events:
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
                person = submission.person if self._shown.shows_author(submission) else None
                return SubmissionFrame(at=at, kind=submission.kind, person=person)
            case RoundStarted(number=number):
                return RoundFrame(at=at, number=number)
            case ResultReached(closed_by=closed_by):
                result = self._shown.publish_result(self._history.find_record(stored.version))
                return ResultFrame(at=at, closed_by=closed_by, **dict(result)) if result else None
            case RoundFailed(code=code, error=error):
                return FailureFrame(at=at, code=code, error=error)
            case ActionRecorded():
                return _list_actions([stored])[0]
            case _:
                return Frame(at=at)

    def _is_observable(self, stored: StoredEvent) -> bool:
        """Return whether readers may know that this event happened.

        They may know of the opening, submissions, rounds, actions and the closing and, unless the poll is
        secret, of interim results and failures. Of ballots and private submissions, such as answers
        and profile changes, they notice only that the room counts again.
        """
        match stored.event:
            case Submitted(submission=ProfileChanged() | RoomAnswer() | NoteCorrected() | CountRetried()):
                return False
            case Submitted(submission=Objected() | WordsConfided() | PauseEnded()):
                return False
            case RoomOpened() | Submitted() | RoundStarted() | ActionRecorded():
                return True
            case ResultReached(closed_by=None) | RoundFailed():
                return not self._history.is_secret
            case event:
                return isinstance(event, ResultReached)

    @cached_property
    def _posted(self) -> dict[int, str]:
        """The IDs of the posted messages, by stream version.

        A twin that repeats what stands posts nothing. Readers could otherwise tell whose profile has changed.
        """
        posted = {}
        hidden_at: dict[str, int | None] = {}
        for message in self._history.conversation.messages:
            id = message.content.id
            was_hidden = hidden_at.get(id, 0)
            if was_hidden is not None and was_hidden < message.version:
                posted[message.version] = id
            hidden_at[id] = message.hidden_at
        return posted

    @cached_property
    def _conversation(self) -> dict[str, PublicMessage]:
        """The messages that the reader may see, by ID."""
        return {message.id: message for message in self._shown.list_messages()}

    def _summarise_rounds(self) -> Iterator[RoundSummary]:
        """Yield the outcome of each finished count, oldest first, except for those that a secret poll withholds."""
        issues = self._history.get_config(self._shown.round).question.issues
        for record in self._history.rounds:
            if record.result_event is None or self._history.is_withheld(record):
                continue
            result = record.result_event.event.result
            winner = self._shown.publish_option(result.winner)
            yield RoundSummary(
                round=record.number,
                at=record.result_event.occurred_at,
                outcome="incomplete" if result.winner and not winner else result.outcome,
                winner=format_option(winner, issues) if winner else None,
                closed_by=record.closed_by,
            )


def _list_actions(events: Sequence[StoredEvent]) -> list[ActionOut]:
    """List what these events record as done or promised about a room's decision."""
    return [
        ActionOut(status=stored.event.status, note=stored.event.note, person=stored.event.person, at=stored.occurred_at)
        for stored in select(events, ActionRecorded)
    ]
