"""A room's state and events for one reader. Every route that shows anything of a room goes through `RoomView`."""

from collections.abc import Iterator, Sequence
from functools import cached_property

from negotiation.deadline import find_deadline
from negotiation.outcomes.turnout import get_turnout
from negotiation.plans.review import build_review
from negotiation.record import build_record
from negotiation.state import RoomHistory
from negotiation.understanding import describe_understanding
from negotiation.visibility import Reader, Visibility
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
from parley.journal import StoredEvent, select
from parley.proposals import format_option
from parley.public.messages import PublicMessage
from parley.public.record import DecisionRecord
from parley.public.rooms import (
    FailureFrame,
    Frame,
    MessageFrame,
    PublicConfig,
    ResultFrame,
    RoundFrame,
    SubmissionFrame,
)
from parley.rooms.config import RoomConfig
from parley.rooms.submissions import CountRetried, NoteCorrected, ProfileChanged, RoomAnswer, Vote
from serving.auth.access import Access
from serving.auth.tokens import identify_caller
from serving.schemas.rooms import ActionOut, RoomState, RoomStep, RoundSummary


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
