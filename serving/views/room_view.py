"""A room's state and events for one reader. Every route that shows anything of a room goes through `RoomView`."""

import asyncio
import logging
from collections.abc import Callable, Iterator, Sequence
from typing import Any, Self

from actors.directory import TwinHandle
from negotiation.people.participation import list_all_participants
from negotiation.publication import PublishedRound, Reader, RoomPermissions, label_options, list_cited_evidence
from negotiation.review import build_review
from negotiation.state import RoomHistory, RoundRecord
from negotiation.understanding import describe_understanding
from parley.disclosure import Permissions
from parley.errors import RequestError, TwinError
from parley.events.room import (
    ActionRecorded,
    BallotCast,
    BallotsUnsealed,
    CandidatesParsed,
    CandidatesProposed,
    ConcessionsCounted,
    ContextRead,
    DebateEnded,
    GroupsFormed,
    MoveMade,
    PoolBuilt,
    PositionTaken,
    ProposalAmended,
    RoomOpened,
    RoundFailed,
    RoundStarted,
    Submitted,
    TurnTaken,
    TwinAbsent,
    VerdictReached,
    VotesTallied,
    WaitExpired,
    WaitStarted,
)
from parley.identity import is_pseudonym, parse_owner
from parley.journal import Episode, select
from parley.proposals import format_option
from parley.rooms.config import RoomConfig
from parley.rooms.submissions import Vote, is_signed
from serving.auth.tokens import Caller, identify_caller
from serving.schemas.rooms import ActionOut, RoomState, RoomStep, RoundSummary
from serving.views.withdrawal import withdraw_proposals

log = logging.getLogger(__name__)


_MAX_LARGE_ROOM_ROUNDS = 10


def identify_reader(config: RoomConfig, caller: Caller, person: str | None = None) -> Reader:
    """Return who reads a room. Only the owner of a server without sign-in may read it as another `person`.

    Raises:
        RequestError: 403 if somebody else names a person who they are not.
    """
    if caller.owner:
        return Reader(person, insider=True)
    if person not in (None, caller.person):
        raise RequestError("You can read a room only as yourself.", 403, "Leave `person` out.")
    is_opener = config.opened_by == caller.person if caller.person else config.opener == identify_caller(caller)
    return Reader(caller.person, insider=is_opener or caller.person in config.proposal.participants)


class RoomView:
    """One room as one reader may see it. Without `permissions`, nobody else's ballot is visible.

    Attributes:
        episodes: The room's events, without the proposals that have been withdrawn.
        history: The same events, parsed. It still holds every ballot, so it is not for the reader.
    """

    def __init__(
        self, episodes: Sequence[Episode], reader: Reader | None = None, permissions: RoomPermissions | None = None
    ) -> None:
        self._reader, self._permissions = reader or Reader(), permissions or {}
        self.episodes = withdraw_proposals(episodes, self._permissions)
        self.history = RoomHistory(self.episodes)
        self._rounds: dict[tuple[int, int], PublishedRound] = {}

    @classmethod
    async def load(cls, episodes: Sequence[Episode], reader: Reader, find_twin: Callable[[str], TwinHandle]) -> Self:
        """Build the view with each participant's current permissions, fetched from their twin.

        An unavailable twin permits nothing.

        Args:
            episodes: The room's events, oldest first.
            reader: Who is looking at the room.
            find_twin: Returns the twin of a person ID.
        """
        history = RoomHistory(episodes)
        proposal = history.get_config().proposal
        permissions: dict[int, dict[str, Permissions]] = {record.number: {} for record in history.rounds}
        moves = {record.number: record.moves for record in history.rounds}

        async def ask(person: str) -> None:
            found = (
                (record.number, list_cited_evidence(record, person, moves[record.number])) for record in history.rounds
            )
            if not (cited := {number: ids for number, ids in found if ids is not None}):
                return
            unique = list(dict.fromkeys(cited.values()))
            try:
                allowed = await find_twin(person).resolve_permissions(proposal.project, unique)
            except (TwinError, RequestError) as error:
                log.warning("A twin is unavailable; its ballot is not shown", extra={"twin": person}, exc_info=error)
                return
            for number, ids in cited.items():
                permissions[number][person] = allowed[unique.index(ids)]

        await asyncio.gather(*(ask(person) for person in _list_disclosing(episodes) if not is_pseudonym(person)))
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

    def get_round(self, record: RoundRecord) -> PublishedRound:
        """Return one round as the reader may see it."""
        if (key := (record.number, record.version)) not in self._rounds:
            self._rounds[key] = PublishedRound(self.history, record, self._permissions, self._reader)
        return self._rounds[key]

    def find_round(self, episode: Episode) -> PublishedRound:
        """Return the round during which an event was written."""
        record = self.history.find_record(episode.version)
        if not isinstance(episode.event, BallotCast | BallotsUnsealed):
            record = self.history.rounds[record.number - 1]
        return self.get_round(record)

    def build_state(self, *, all_ballots: bool = False) -> RoomState:
        """Return the room as it stands, with its last verdict. A large room lists all open ballots only on request."""
        history = self.history
        record = (history.completed_rounds or history.rounds)[-1]
        config, published_round, waiting = history.get_config(record), self.get_round(record), history.current.waiting
        proposal, latest = config.proposal, history.get_config()
        filled = {issue.name: issue for issue in history.build_proposal(record).issues} if record.pool else {}
        listed = history.completed_rounds[-_MAX_LARGE_ROOM_ROUNDS if config.is_large else 0 :]
        summaries = [self._summarise_round(each) for each in listed]
        verdict = record.verdict and published_round.publish_verdict(record.verdict)
        if waiting and not history.has_new_submissions:
            awaited = self.get_round(history.current).publish_waiting(waiting)
        else:
            awaited = None
        return RoomState(
            room_id=proposal.room,
            proposal_id=proposal.id,
            project=proposal.project,
            phase=history.phase,
            question=proposal.question,
            participants=list(latest.proposal.participants),
            optional=list(latest.optional),
            names=dict(latest.names),
            voted=sorted({vote.person for vote in history.get_submissions().select(Vote) if self._reader.insider}),
            issues=[filled.get(issue.name, issue) for issue in proposal.issues],
            config=config.model_dump(mode="json", exclude={"opener"}),
            config_hash=config.hash,
            options=record.options,
            ballots=published_round.list_ballots() if all_ballots else published_round.sample_ballots(),
            ballots_cast=len(record.sealed_ballots),
            totals=published_round.list_totals(),
            opinion_map=published_round.publish_groups(),
            absences=list(record.absences.values()),
            talk=published_round.list_moves(),
            versions=published_round.list_versions(),
            verdict=verdict,
            winner=summaries[-1].winner if summaries else None,
            labels=label_options(history, record),
            timeline=self._build_timeline(is_large=config.is_large),
            understanding=describe_understanding(latest),
            count=record.number,
            waiting=awaited,
            history=summaries,
            actions=list_actions(self.episodes),
            review=build_review(history, record, published_round),
            fallbacks=list((verdict or config).fallbacks),
            rejected=dict((verdict or config).rejected),
        )

    def _build_timeline(self, *, is_large: bool) -> list[RoomStep]:
        """List when things happened. A large room leaves out the answers of other people's twins."""
        steps = []
        for episode in self.episodes:
            match episode.event:
                case TurnTaken() | CandidatesParsed():
                    continue
                case CandidatesProposed(proposed=answer) | PositionTaken(position=answer) | BallotCast(ballot=answer):
                    person = answer.person
                case _:
                    person = None
            if not is_large or person in (None, self._reader.person):
                count = self.history.find_record(episode.version).number
                steps.append(RoomStep(kind=episode.event.kind, count=count, person=person, at=episode.occurred_at))
        return steps

    def publish_event(self, episode: Episode) -> dict[str, Any] | None:
        """Return what the event stream shows of one of `episodes`, or None if it is hidden."""
        published = self._publish_payload(episode, self.find_round(episode))
        return None if published is None else {**published, "at": episode.occurred_at.isoformat()}

    def publish_own_event(self, episode: Episode) -> Episode | None:
        """Return one of the reader's own `episodes` for their export, or None if the room hides it.

        A ballot or a move can cite the evidence of others, so those are published as in the room.
        """
        published_round = self.find_round(episode)
        match episode.event:
            case BallotCast(ballot=ballot):
                return episode.replace(event=BallotCast(ballot=published_round.publish_ballot(ballot)))
            case MoveMade(move=move):
                published = published_round.publish_move(move)
                return episode.replace(event=MoveMade(move=published)) if published else None
            case _:
                return episode

    def list_own_groups(self) -> Iterator[dict[str, object]]:
        """Yield the reader's own opinion group on each ballot, as the map shows it, for their export."""
        for episode in select(self.episodes, GroupsFormed):
            shown = self.get_round(self.history.find_record(episode.version)).publish_groups()
            group = next((each.model_dump() for each in shown.groups if each.you), None) if shown else None
            yield {
                "room": parse_owner(episode.stream),
                "at": episode.occurred_at.isoformat(),
                "group": group,
                "representative": self._reader.person in episode.event.grouping.representatives,
            }

    def _publish_payload(self, episode: Episode, shown: PublishedRound) -> dict[str, Any] | None:
        match episode.event:
            case RoomOpened(config=config):
                return config.model_dump(mode="json", exclude={"opener"}) | {"hash": config.hash}
            case CandidatesProposed(proposed=proposed) if not shown.hides_answer(proposed.person):
                candidates = proposed.model_dump(mode="json")["candidates"] if shown.is_visible(proposed.person) else {}
                return {"person": proposed.person, "candidates": candidates}
            case PositionTaken(position=position) if not shown.hides_answer(position.person):
                return {"person": position.person}
            case BallotCast(ballot=ballot) if not shown.hides_answer(ballot.person):  # `unsealed` brings its content
                return {"person": ballot.person, "sealed": True}
            case BallotsUnsealed():
                return {"ballots": [each.model_dump(mode="json") for each in shown.list_ballots()]}
            case MoveMade(move=move):
                published = shown.publish_move(move)
                return published.model_dump(mode="json") if published else None
            case ProposalAmended(version=version):
                return shown.publish_version(version).model_dump(mode="json")
            case VotesTallied(verdict=verdict) | VerdictReached(verdict=verdict):
                return shown.publish_verdict(verdict).model_dump(mode="json")
            case Submitted(submission=submission):
                is_public = is_signed(submission) or shown.is_visible(submission.person)
                return {"person": submission.person if is_public else None, "kind": submission.kind}
            case WaitStarted(waiting=waiting):
                return shown.publish_waiting(waiting).model_dump(mode="json")
            case ContextRead() | ConcessionsCounted() | TurnTaken() | GroupsFormed():
                return {}  # only their effects show
            case PoolBuilt(pool=content) | TwinAbsent(absence=content):
                return content.model_dump(mode="json")
            case RoundFailed() | DebateEnded() | RoundStarted() | WaitExpired() | ActionRecorded():
                return episode.event.model_dump(mode="json", exclude={"kind", "incremental"})
            case _:
                return None

    def _summarise_round(self, record: RoundRecord) -> RoundSummary:
        episode = record.verdict_episode
        assert episode is not None
        verdict = episode.event.verdict
        issues = self.history.get_config(record).proposal.issues
        return RoundSummary(
            count=record.number,
            at=episode.occurred_at,
            outcome=verdict.outcome,
            winner=format_option(verdict.winner, issues) if verdict.winner else None,
            changed=self.get_round(record).describe_change(verdict),
        )


def _list_disclosing(episodes: Sequence[Episode]) -> set[str]:
    """Return the participants who sent the room anything that is not secret."""
    people = set[str]()
    for episode in episodes:
        match episode.event:
            case CandidatesProposed(proposed=proposed) if proposed.sources or not proposed.secret:
                people.add(proposed.person)
            case PositionTaken(position=answer) | BallotCast(ballot=answer) if not answer.secret:
                people.add(answer.person)
            case MoveMade(move=move):
                people.add(move.speaker)
    return people & list_all_participants(episodes).keys()


def list_actions(episodes: Sequence[Episode]) -> list[ActionOut]:
    """List the actions that these events record."""
    return [
        ActionOut(status=each.event.status, note=each.event.note, person=each.event.person, at=each.occurred_at)
        for each in select(episodes, ActionRecorded)
    ]
