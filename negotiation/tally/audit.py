"""A veto counts only if its person's journal bears it out.

A false veto pays under every voting rule, so it is met before the count: the room looks up what the veto cites. It
learns the kind of the entry and its time, and tells nobody. What this cannot see: docs/decisions/lying.md.
"""

from collections.abc import Awaitable, Callable, Sequence
from datetime import datetime, timedelta
from uuid import UUID

from parley.ballots import Ballot, BallotRound, Candidate, IssueStance, Move, Option, Position, Proposal, Stance
from parley.identity import twin_address
from parley.ports import Participant
from parley.preferences import PreferenceKind
from parley.records import Draft, EpisodeKind

type LookUp = Callable[[str], Awaitable[Draft | None]]
"""The event with this journal id."""

_BINDING = (PreferenceKind.DEALBREAKER, PreferenceKind.AVAILABILITY)
_WHOLE_DAY = timedelta(hours=23)
_ZONES_APART = timedelta(hours=26)


class Audited:
    """A `Participant` whose vetoes are checked. One without evidence becomes `Stance.struck`; its score stays."""

    def __init__(self, participant: Participant, look_up: LookUp) -> None:
        self._participant = participant
        self._look_up = look_up
        self._cited: dict[str, Draft | None] = {}

    @property
    def person(self) -> str:
        return self._participant.person

    async def take_position(self, proposal: Proposal) -> Position:
        position = await self._participant.take_position(proposal)
        stances = await self._of_candidates(position.stances, proposal)
        reservation = position.reservation
        if reservation is not None and not await self._holds(reservation.evidence_id, ()):
            reservation = None
        return position.model_copy(update={"stances": stances, "reservation": reservation})

    async def vote(
        self,
        proposal: Proposal,
        options: Sequence[Option],
        round: BallotRound,
        heard: Sequence[Move] = (),
        cast: Ballot | None = None,
    ) -> Ballot:
        ballot = await self._participant.vote(proposal, options, round, heard, cast)
        parts = {option.id: [each for choice in option.choices for each in choice.candidates] for option in options}
        stances = [await self._audited(each, parts.get(each.option, ())) for each in ballot.stances]
        members = await self._of_candidates(ballot.members, proposal)
        return ballot.model_copy(update={"stances": tuple(stances), "members": members})

    async def speak(self, proposal: Proposal, options: Sequence[Option], cast: Ballot, heard: Sequence[Move]) -> Move:
        return await self._participant.speak(proposal, options, cast, heard)

    async def _of_candidates(self, judged: Sequence[IssueStance], proposal: Proposal) -> tuple[IssueStance, ...]:
        given = {(issue.name, each.id): [each] for issue in proposal.issues for each in issue.candidates}
        audited: list[IssueStance] = []
        for one in judged:
            stances = [await self._audited(each, given.get((one.issue, each.option), ())) for each in one.stances]
            audited.append(IssueStance(issue=one.issue, stances=tuple(stances)))
        return tuple(audited)

    async def _audited(self, stance: Stance, against: Sequence[Candidate]) -> Stance:
        if stance.veto is None or await self._holds(stance.veto.evidence_id, against):
            return stance
        return stance.model_copy(update={"veto": None, "struck": stance.veto})

    async def _holds(self, evidence_id: str, against: Sequence[Candidate]) -> bool:
        if evidence_id not in self._cited:
            self._cited[evidence_id] = await own_event(self.person, evidence_id, self._look_up)
        event = self._cited[evidence_id]
        if event is None:
            return False
        if event.kind is EpisodeKind.BUSY:
            return any(_may_clash(event, candidate) for candidate in against)
        return event.kind is EpisodeKind.PREFERENCE and event.payload.get("kind") in _BINDING


async def own_event(person: str, evidence_id: str, look_up: LookUp) -> Draft | None:
    """What the id points at, if that is in this person's own stream."""
    try:
        identity = UUID(evidence_id)
    except ValueError:
        return None
    event = await look_up(str(identity))
    return event if event is not None and event.stream == twin_address(person) else None


def _may_clash(busy: Draft, candidate: Candidate) -> bool:
    """In doubt yes: a label may name a time, and whole days are those of the person's own zone."""
    if candidate.start is None or candidate.end is None:
        return True
    start, end = (datetime.fromisoformat(busy.payload[side]) for side in ("start", "end"))
    in_days = busy.payload.get("all_day") or candidate.end - candidate.start >= _WHOLE_DAY
    slack = _ZONES_APART if in_days else timedelta()
    return start < candidate.end + slack and candidate.start - slack < end
