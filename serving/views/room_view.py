"""A room's state and events for one reader. Every route that shows anything of a room goes through `RoomView`."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import Self

from negotiation.withdrawal.events import remove_taken_back
from negotiation.withdrawal.permissions import load_permissions
from negotiation.withdrawal.tracing import TakenBack

from actors.directory import TwinHandle
from negotiation.deadline import find_deadline
from negotiation.outcomes.turnout import get_turnout
from negotiation.people.ballot_form import list_ballot_issues
from negotiation.record.builder import build_record
from negotiation.record.llm import write_minutes
from negotiation.record.proceedings import Proceedings
from negotiation.results.headline import write_headline
from negotiation.review import build_review
from negotiation.state import RoomHistory, RoundRecord
from negotiation.understanding import describe_understanding
from negotiation.view import RoundView, is_observable, label_options
from negotiation.visibility import Reader, RoomPermissions
from parley.errors import RequestError
from parley.events.room import (
    ActionRecorded,
    BallotCast,
    BallotCounted,
    BallotsUnsealed,
    CandidatesParsed,
    CandidatesProposed,
    MoveMade,
    RecordWritten,
    SlateDrafted,
    TurnTaken,
)
from parley.journal import Episode, select
from parley.ports import ChatModel
from parley.proposals import format_option
from parley.public.conversation import Remark
from parley.public.frames import RoomFrame
from parley.public.record import DecisionRecord
from parley.questions import Issue
from parley.rooms.config import RoomConfig
from parley.rooms.submissions import Vote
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
    """One room as one reader may see it. Without `permissions`, nobody else's ballot is visible.

    Attributes:
        episodes: The room's events, without what has been taken back.
        history: The same events, parsed. It still holds every ballot, so it is not for the reader.
        taken_back: What has been removed from them.
    """

    def __init__(
        self, episodes: Sequence[Episode], reader: Reader | None = None, permissions: RoomPermissions | None = None
    ) -> None:
        stored = RoomHistory(episodes)
        self.taken_back = taken_back = TakenBack(stored, permissions or {})
        self._reader, self._permissions = reader or Reader(), taken_back.permissions
        self.episodes = remove_taken_back(episodes, stored, taken_back)
        self.history = stored if self.episodes is episodes else RoomHistory(self.episodes)
        self._rounds: dict[tuple[int, int], RoundView] = {}

    @classmethod
    async def load(cls, episodes: Sequence[Episode], reader: Reader, find_twin: Callable[[str], TwinHandle]) -> Self:
        """Build the view with each participant's current permissions, fetched from their twin.

        An unavailable twin permits nothing.

        Args:
            episodes: The room's events, oldest first.
            reader: Who is looking at the room.
            find_twin: Returns the twin of a person ID.
        """
        permissions = await load_permissions(RoomHistory(episodes), lambda uid: find_twin(uid).resolve_permissions)
        return cls(episodes, reader, permissions)

    def rewind_to(self, version: int) -> "RoomView":
        """Return the room as it stood after an event, under today's permissions.

        Args:
            version: The version of that event in the room's stream.
        """
        view = RoomView(self.episodes[:1], self._reader, self._permissions)
        view.episodes = [episode for episode in self.episodes if episode.version <= version]
        view.history = RoomHistory(view.episodes)
        return view

    def get_round(self, record: RoundRecord) -> RoundView:
        """Return one round as the reader may see it."""
        if (key := (record.number, record.version)) not in self._rounds:
            self._rounds[key] = RoundView(self.history, record, self._permissions, self._reader)
        return self._rounds[key]

    def get_latest_round(self) -> RoundView:
        """Return the latest count, or the first while it runs. It is empty while a secret poll is open."""
        history = self.history
        if history.published is None and history.is_secret:
            blank = RoundRecord(history.current.number, history.version)
            return RoundView(history, blank, self._permissions, self._reader)
        return self.get_round(history.published or history.current)

    def find_round(self, episode: Episode) -> RoundView:
        """Return the round during which an event was written."""
        record = self.history.find_record(episode.version)
        if not isinstance(episode.event, BallotCounted | BallotsUnsealed):
            record = self.history.rounds[record.number - 1]
        return self.get_round(record)

    def build_state(self) -> RoomState:
        """Return the room as it stands, with its last verdict."""
        history = self.history
        shown = self.get_latest_round()
        record, config = shown.record, shown.visibility.config
        proposal, latest = config.proposal, history.get_config()
        counts = [each for each in history.completed_rounds if not history.is_withheld(each)]
        votes = filter(shown.visibility.shows_author, history.get_submissions().select(Vote))
        summaries = [self._summarise_round(each) for each in counts]
        verdict = shown.publish_verdict(record.verdict) if record.verdict else None
        return RoomState(
            room_id=proposal.room,
            proposal_id=proposal.id,
            project=proposal.project,
            status=history.status,
            from_message=history.get_config().from_message,
            phase=history.phase,
            closes_at=find_deadline(history),
            closed_by=history.closed_by,
            turnout=get_turnout(history),
            question=proposal.question,
            participants=list(latest.proposal.participants),
            removed=list(latest.removed),
            optional=list(latest.optional),
            names=dict(latest.names),
            voted=sorted({vote.person for vote in votes}.intersection(latest.proposal.participants)),
            secret=config.is_secret,
            headline=write_headline(history, verdict),
            grid=shown.publish_grid(),
            issues=self._list_issues(record),
            config=shown.publish_config(),
            config_hash=config.hash,
            options=record.options,
            ballots=shown.list_ballots(),
            ballots_cast=len(record.counted.keys() - self.history.get_config(record).removed),
            totals=shown.list_totals(),
            absences=shown.list_absences(),
            debate=shown.list_moves(),
            conversation=self.list_remarks(),
            versions=list(map(shown.publish_version, record.versions)),
            verdict=verdict,
            winner=summaries[-1].winner if verdict else None,
            labels=label_options(history, record),
            timeline=self._build_timeline(),
            understanding=describe_understanding(self._reader.restrict_config(latest)),
            is_guest=self._reader.is_guest,
            round=record.number,
            history=summaries,
            actions=list_actions(self.episodes),
            review=build_review(history, record, shown),
            waiting_for=history.waiting_for,
        )

    def list_remarks(self) -> list[Remark]:
        """Return the conversation. While a recount runs, its moves join those of the last count."""
        shown = self.get_latest_round()
        moves = {move.id: move for move in shown.list_moves()}
        if self.history.current.verdict is None:
            moves |= {move.id: move for move in self.get_round(self.history.current).list_moves()}
        return shown.conversation.list_remarks(list(moves.values()), shown.visibility)

    def build_record(self, unsent_drafts: int = 0) -> DecisionRecord:
        """Return the decision record. It is meant to be passed on, so it lacks the reader's own secret ballot."""
        return build_record(self.history, self._get_shared_round(), unsent_drafts)

    async def write_record(self, model: ChatModel) -> RecordWritten:
        """Have an LLM sum up the conversation of a closed room."""
        if self.history.status != "closed":
            return RecordWritten()
        earlier = [each.written.minutes for each in self.history.closings if each.written]
        return await write_minutes(model, Proceedings(self._get_shared_round()), filter(None, earlier))

    def _get_shared_round(self) -> RoundView:
        anybody = replace(self._reader, person=None)
        return RoundView(self.history, self.get_latest_round().record, self._permissions, anybody)

    def _list_issues(self, record: RoundRecord) -> list[Issue]:
        """List what a round voted on or, if its count is withheld, what is on everybody's ballot."""
        history, asked = self.history, self.history.get_config(record).proposal
        if history.is_withheld(record):
            return list_ballot_issues(asked, history.build_proposal(history.current).issues)
        filled = {issue.name: issue for issue in history.build_proposal(record).issues} if record.pool else {}
        return [filled.get(issue.name, issue) for issue in asked.issues]

    def _build_timeline(self) -> list[RoomStep]:
        """List when things happened."""
        steps = []
        for episode in self.episodes:
            match episode.event:
                case TurnTaken() | SlateDrafted() | CandidatesParsed():
                    continue
                case CandidatesProposed(proposed=answer) | BallotCast(position=answer) | BallotCounted(ballot=answer):
                    person = answer.person
                case _:
                    person = None
            record = self.history.find_record(episode.version)
            if is_observable(episode, self.history):
                step = RoomStep(kind=episode.event.kind, round=record.number, person=person, at=episode.occurred_at)
                steps.append(step)
        return steps

    def list_observable(self) -> list[Episode]:
        """Return the events that the stream numbers. Gaps between journal versions would give away the others."""
        return [episode for episode in self.episodes if is_observable(episode, self.history)]

    def publish_event(self, episode: Episode) -> RoomFrame | None:
        """Return what the event stream shows of one of `episodes`, or None if it is hidden."""
        return self.find_round(episode).publish_event(episode)

    def publish_own_event(self, episode: Episode) -> Episode | None:
        """Return one of the reader's own `episodes` for their export, or None if the room hides it.

        A ballot or a move can cite the evidence of others, so those are published as in the room.
        """
        shown = self.find_round(episode)
        match episode.event:
            case BallotCounted() | MoveMade() if self.history.is_withheld(shown.record):
                return None  # their options follow from the other votes
            case BallotCounted(ballot=ballot):
                event = BallotCounted.model_validate({"ballot": shown.publish_ballot(ballot)}, from_attributes=True)
            case MoveMade(move=move) if shown.visibility.shows_move(move):
                event = MoveMade.model_validate({"move": shown.publish_move(move)}, from_attributes=True)
            case MoveMade():
                return None
            case TurnTaken() as turn:
                event = turn.replace(cues=())
            case _:
                return episode
        return episode.with_event(event)

    def _summarise_round(self, record: RoundRecord) -> RoundSummary:
        episode = record.verdict_episode
        assert episode is not None
        verdict = episode.event.verdict
        issues = self.history.get_config(record).proposal.issues
        return RoundSummary(
            round=record.number,
            at=episode.occurred_at,
            outcome=verdict.outcome,
            winner=format_option(verdict.winner, issues) if verdict.winner else None,
            closed_by=record.closed_by,
            changed=self.get_round(record).describe_change(verdict),
        )


def list_actions(episodes: Sequence[Episode]) -> list[ActionOut]:
    """List the actions that these events record."""
    return [
        ActionOut(status=each.event.status, note=each.event.note, person=each.event.person, at=each.occurred_at)
        for each in select(episodes, ActionRecorded)
    ]
