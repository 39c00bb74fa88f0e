"""A room's state and events for one reader. Every route that shows anything of a room goes through `RoomView`."""

import asyncio
import logging
from bisect import bisect_right
from collections.abc import Callable, Iterator, Sequence
from functools import cached_property
from typing import Any, Self

from actors.directory import TwinHandle
from negotiation.history import RoomHistory, RoundRecord, Waiting, parse_payload
from negotiation.people.participation import list_all_participants
from negotiation.people.submissions import SIGNED_KINDS
from negotiation.publication import PublishedRound, Reader, RoomPermissions, label_options, list_cited_evidence
from negotiation.review import build_review
from negotiation.understanding import describe_understanding
from parley.ballots import Move, ProposalVersion, SealedBallot
from parley.disclosure import Permissions
from parley.errors import RequestError, TwinError
from parley.identity import derive_id, is_pseudonym
from parley.journal import Episode, EpisodeKind
from parley.proposals import format_option
from parley.rooms.config import RoomConfig
from parley.verdicts import Verdict
from serving.auth.tokens import Caller
from serving.schemas.rooms import RoomState, RoundSummary
from serving.views.withdrawal import withdraw_proposals

log = logging.getLogger(__name__)

_PHASES = {
    EpisodeKind.CHARTER: "positions",
    EpisodeKind.POSITION: "positions",
    EpisodeKind.POOL: "ballots",
    EpisodeKind.BALLOT: "ballots",
    EpisodeKind.UNSEALED: "talk",
    EpisodeKind.MOVE: "talk",
    EpisodeKind.VERSION: "positions",
    EpisodeKind.REVISED: "tally",
    EpisodeKind.TALLY: "ratify",
    EpisodeKind.VERDICT: "done",
}
"""The phase a room is in after an event of this kind."""

_ANSWER_KINDS = (EpisodeKind.POSITION, EpisodeKind.BALLOT)
_MAX_LARGE_ROOM_ROUNDS = 10
_PUBLIC_KINDS = frozenset(
    map(EpisodeKind, ("charter", "pool", "absence", "failure", "debated", "revised", "count", "waited", "action"))
)


def identify_caller(caller: Caller) -> str:
    """Return the value by which a room's config records the program or the person that opened its room."""
    return derive_id("caller", caller.subject).hex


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
        record = self.history.rounds[bisect_right(self._round_starts, episode.version)]
        if episode.kind in (EpisodeKind.BALLOT, EpisodeKind.UNSEALED):
            key = episode.key.rpartition("/")[2]
            record = next((each for each in record.earlier if each.events.get(key) == episode), record)
        return self.get_round(record)

    @cached_property
    def _round_starts(self) -> list[int]:
        return [each.version for each in self.episodes if each.kind is EpisodeKind.COUNT]

    def build_state(self, *, all_ballots: bool = False) -> RoomState:
        """Return the room as it stands, with its last verdict. A large room lists all open ballots only on request."""
        history = self.history
        record = (history.completed_rounds or history.rounds)[-1]
        config, published_round, waiting = history.get_config(record), self.get_round(record), history.current.waiting
        proposal, latest = config.proposal, history.get_config()
        filled = (
            {issue.name: issue for issue in history.build_proposal(record).issues} if "pool" in record.events else {}
        )
        listed = history.completed_rounds[-_MAX_LARGE_ROOM_ROUNDS if config.is_large else 0 :]
        summaries = [self._summarise_round(each) for each in listed]
        verdict = record.verdict and published_round.publish_verdict(record.verdict)
        if waiting and not history.has_new_submissions:
            awaited = self.get_round(history.current).publish_waiting(parse_payload(Waiting, waiting.payload))
        else:
            awaited = None
        return RoomState(
            room_id=proposal.room,
            proposal_id=proposal.id,
            project=proposal.project,
            phase=_find_phase(history),
            question=proposal.question,
            participants=list(latest.proposal.participants),
            optional=list(latest.optional),
            names=dict(latest.names),
            voted=sorted(
                {
                    x.person or ""
                    for x in history.get_submissions().values()
                    if x.kind == "vote" and self._reader.insider
                }
            ),
            issues=[filled.get(issue.name, issue) for issue in proposal.issues],
            charter=config.model_dump(mode="json", exclude={"opener"}),
            charter_hash=config.hash,
            options=record.options,
            ballots=published_round.list_ballots() if all_ballots else published_round.sample_ballots(),
            ballots_cast=sum(key.startswith("ballot:sealed:") for key in record.events),
            totals=published_round.list_totals(),
            opinion_map=published_round.publish_groups(),
            absences=[event.payload for event in record.events.values() if event.kind is EpisodeKind.ABSENCE],
            talk=published_round.list_moves(),
            versions=published_round.list_versions(),
            verdict=verdict,
            winner=summaries[-1].winner if summaries else None,
            labels=label_options(history, record),
            times={
                _publish_key(episode): episode.occurred_at
                for episode in self.episodes
                if episode.kind is not EpisodeKind.TURN and not (config.is_large and self._is_by_another(episode))
            },
            understanding=describe_understanding(latest),
            count=record.number,
            waiting=awaited,
            history=summaries,
            review=build_review(history, record, published_round),
            fallbacks=list((verdict or config).fallbacks),
            rejected=dict((verdict or config).rejected),
        )

    def _is_by_another(self, episode: Episode) -> bool:
        return episode.kind in _ANSWER_KINDS and episode.payload["person"] != self._reader.person

    def publish_event(self, episode: Episode) -> dict[str, Any] | None:
        """Return what the event stream shows of one of `episodes`, or None if it is hidden."""
        published = self._publish_payload(episode, self.find_round(episode))
        return None if published is None else {**published, "at": episode.occurred_at.isoformat()}

    def publish_own_event(self, episode: Episode) -> Episode | None:
        """Return one of the reader's own `episodes` for their export, or None if the room hides it.

        A revised ballot or a move can cite the evidence of others, so those are published as in the room.
        """
        published_round = self.find_round(episode)
        if episode.kind is EpisodeKind.BALLOT:
            published = published_round.publish_ballot(parse_payload(SealedBallot, episode.payload))
        elif episode.kind is EpisodeKind.MOVE:
            published = published_round.publish_move(parse_payload(Move, episode.payload))
        else:
            return episode
        if published is None:
            return None
        return episode.model_copy(update={"payload": episode.payload | published.model_dump(mode="json")})

    def list_own_groups(self) -> Iterator[Episode]:
        """Yield the `groups` events for the reader's export, with only their own group as the map shows it."""
        person = self._reader.person
        for record in self.history.ballot_records:
            if grouping := record.grouping:
                shown = self.get_round(record).publish_groups()
                group = next((each.model_dump() for each in shown.groups if each.you), None) if shown else None
                payload = {"person": person, "group": group, "representative": person in grouping.representatives}
                yield record.events["groups"].model_copy(update={"payload": payload})

    def _publish_payload(self, episode: Episode, published_round: PublishedRound) -> dict[str, Any] | None:
        payload, person = episode.payload, episode.payload.get("person")
        context = {name: payload[name] for name in ("proposal", "project", "question") if name in payload}
        match episode.kind:
            case EpisodeKind.POSITION | EpisodeKind.BALLOT if published_round.hides_answer(person):
                return None
            case EpisodeKind.BALLOT if payload["round"] == "revision" and published_round.is_visible(person):
                return (
                    published_round.publish_ballot(parse_payload(SealedBallot, payload)).model_dump(mode="json")
                    | context
                )
            case EpisodeKind.BALLOT:  # `unsealed` brings the sealed ones
                return {"person": person, "round": payload["round"], "sealed": True}
            case EpisodeKind.POSITION:
                return {
                    "person": person,
                    "candidates": payload.get("candidates", {}) if published_round.is_visible(person) else {},
                }
            case EpisodeKind.UNSEALED:
                return {
                    "round": payload["round"],
                    "ballots": [
                        each.model_dump(mode="json") for each in published_round.list_ballots("ballot:sealed:")
                    ],
                }
            case EpisodeKind.MOVE:
                move = published_round.publish_move(parse_payload(Move, payload))
                return move.model_dump(mode="json") if move else None
            case EpisodeKind.VERSION:
                return published_round.publish_version(parse_payload(ProposalVersion, payload)).model_dump(mode="json")
            case EpisodeKind.TALLY | EpisodeKind.VERDICT:
                return (
                    published_round.publish_verdict(parse_payload(Verdict, payload)).model_dump(mode="json") | context
                )
            case EpisodeKind.SUBMISSION:
                is_public = payload["kind"] in SIGNED_KINDS or published_round.is_visible(person)
                return {"person": person if is_public else None, "kind": payload["kind"]}
            case EpisodeKind.WAITING:  # its questions hold each twin's advice
                return published_round.publish_waiting(parse_payload(Waiting, payload)).model_dump(mode="json")
            case EpisodeKind.PROJECT_CONTEXT | EpisodeKind.CONCESSIONS | EpisodeKind.TURN | EpisodeKind.GROUPS:
                return {}  # only their effects show
            case kind:
                return (
                    {name: value for name, value in payload.items() if name not in ("opener", "incremental")}
                    if kind in _PUBLIC_KINDS
                    else None
                )

    def _summarise_round(self, record: RoundRecord) -> RoundSummary:
        event = record.events["verdict"]
        verdict = parse_payload(Verdict, event.payload)
        issues = self.history.get_config(record).proposal.issues
        return RoundSummary(
            count=record.number,
            at=event.occurred_at,
            outcome=verdict.outcome,
            winner=format_option(verdict.winner, issues) if verdict.winner else None,
            changed=self.get_round(record).describe_change(verdict),
        )


def _list_disclosing(episodes: Sequence[Episode]) -> set[str]:
    """Return the participants who sent the room anything that is not secret."""
    answers = (each.payload for each in episodes if each.kind in _ANSWER_KINDS)
    people = {each["person"] for each in answers if each.get("sources") or not each.get("secret")}
    people.update(each.payload["speaker"] for each in episodes if each.kind is EpisodeKind.MOVE)
    return people & list_all_participants(episodes).keys()


def _publish_key(episode: Episode) -> str:
    """A submission's key is a hash of its content, from which a vote could be guessed."""
    return f"submission:{episode.version}" if episode.kind is EpisodeKind.SUBMISSION else episode.key


def _find_phase(history: RoomHistory) -> str:
    """Return the phase after the last event. An absence does not advance it."""
    if history.completed_rounds and not history.is_settled:
        return "recount"
    if history.has_new_submissions:
        return "positions"
    if (waiting := history.current.waiting) is not None:
        return "understanding" if waiting.payload["what"] == "understanding" else "waiting"
    last = next((event for event in reversed(history.current.events.values()) if event.kind in _PHASES), None)
    if last is None:
        return "positions"
    return "revision" if last.kind is EpisodeKind.BALLOT and last.payload["round"] == "revision" else _PHASES[last.kind]
