"""Check each veto, claim, need and commitment against its person's journal.

A veto must cite a hard constraint of its person that is still valid; its content is never disclosed. One that does not
becomes an unknown constraint, so the audit cannot make a verdict firm. Whether the constraint concerns the option is
the twin's judgement, which the audit never overrules.
"""

from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from datetime import UTC, datetime
from typing import NamedTuple, Protocol
from uuid import UUID

from parley.debate import MoveRejected, Speech, Turn
from parley.moves import names_candidate
from parley.terms import Claim, Commitment

from negotiation.validation import is_evidence_id
from parley.ballots import Ballot, CountedBallot, IssueRatings, Move, Rating, SealedCandidates
from parley.events.imports import AppointmentImported
from parley.events.twin import ChoiceMade, Corrected, Forgotten, PreferenceStated, Retracted, TimeBooked
from parley.identity import twin_address
from parley.journal import Draft, Episode, select, select_events
from parley.night import NIGHT_EVIDENCE
from parley.options import Option
from parley.ports import Participant
from parley.profile.bookings import Booking
from parley.profile.calendars import Busy
from parley.profile.conditions import Offer
from parley.profile.decisions import Decision
from parley.profile.entries import Statement
from parley.profile.facts import Knowledge
from parley.proposals import Proposal

type EventLookup = Callable[[str], Awaitable[Draft | None]]
"""Returns the event with a journal ID, or None."""

_END_OF_TIME = datetime.max.replace(tzinfo=UTC)


class AuditSource(Protocol):
    """The audit's access to one person's journal."""

    async def read_trail(self, evidence_id: str, /) -> Sequence[Episode]:
        """Return the event, earlier statements of its value, and its corrections and retractions, in order."""
        ...


class _Evidence(NamedTuple):
    entry: Statement | Busy | Booking | Decision
    known_since: datetime


class AuditedParticipant:
    """A `Participant` whose vetoes are checked. A veto that fails is moved to `struck`; its score stays."""

    def __init__(self, participant: Participant, records: AuditSource) -> None:
        self._participant, self._records = participant, records
        self._evidence: dict[str, _Evidence | None] = {}

    @property
    def person(self) -> str:
        """The ID of the person represented."""
        return self._participant.person

    async def propose_candidates(self, proposal: Proposal) -> SealedCandidates:
        """Return the twin's candidates, which need no audit."""
        return await self._participant.propose_candidates(proposal)

    async def take_position(self, proposal: Proposal) -> Ballot:
        """Return the twin's position with unsupported vetoes struck."""
        self._evidence.clear()  # a new round begins
        position = await self._participant.take_position(proposal)
        ratings = await self._audit_issues(position.ratings, proposal)
        vetoed_since = max((each.known_since for each in self._evidence.values() if each), default=None)
        return position.replace(ratings=ratings, vetoed_since=vetoed_since)

    async def vote(self, proposal: Proposal, options: Sequence[Option]) -> CountedBallot:
        """Return the twin's ballot with unsupported vetoes struck.

        Args:
            proposal: The room's question and its issues.
            options: The complete answers to vote on. Each has one choice for every issue.
        """
        ballot = await self._participant.vote(proposal, options)
        ratings = [await self._audit_rating(each, proposal) for each in ballot.ratings]
        members = await self._audit_issues(ballot.members, proposal)
        return ballot.replace(ratings=tuple(ratings), members=members)

    async def speak(self, turn: Turn) -> Speech:
        """Return the twin's moves without the claims, needs and commitments that its journal does not support."""
        speech = await self._participant.speak(turn)
        moves = list[Move]()
        for move in speech.moves:
            with suppress(MoveRejected):
                moves.append(await self._audit_move(move, turn.proposal, [*turn.moves, *moves]))
        return speech.replace(moves=tuple(moves))

    async def _audit_move(self, move: Move, proposal: Proposal, earlier: Sequence[Move]) -> Move:
        if (term := move.term) is None:
            return move
        if term.excerpt and isinstance(term, Claim):  # Signed words, like a comment. They can do nothing that is typed.
            return move.replace(claim=term.replace(fact=None, issue="", candidate="", status="supported"))
        if term.excerpt and isinstance(term, Commitment):
            return move.replace(commitment=term.replace(status="pending"))
        found = await self._read(term.evidence_id)
        if found is None or not isinstance(entry := found.entry, Statement):
            raise MoveRejected("move_without_evidence")
        if isinstance(term, Claim):
            return move.replace(claim=_audit_claim(term, entry, found.known_since, proposal))
        if isinstance(term, Commitment):
            return move.replace(commitment=_audit_commitment(term, entry, earlier))
        return move

    async def _audit_issues(self, issues: Sequence[IssueRatings], proposal: Proposal) -> tuple[IssueRatings, ...]:
        audited: list[IssueRatings] = []
        for one in issues:
            ratings = [await self._audit_rating(each, proposal) for each in one.ratings]
            audited.append(IssueRatings(issue=one.issue, ratings=tuple(ratings)))
        return tuple(audited)

    async def _audit_rating(self, rating: Rating, proposal: Proposal) -> Rating:
        veto = rating.veto
        if veto is None:
            return rating
        if veto.evidence_id == NIGHT_EVIDENCE:  # only assumed, so the person is asked
            return rating.add_unknown_constraints([NIGHT_EVIDENCE])
        evidence = await self._load_evidence(veto.evidence_id)
        if evidence is None:
            cited = filter(is_evidence_id, [veto.evidence_id])
            return rating.replace(veto=None, struck=veto).add_unknown_constraints(cited)
        booked = isinstance(evidence.entry, Booking)
        late = not booked and evidence.known_since > proposal.asked_at
        return rating.replace(veto=veto.replace(late=late, booked=booked))

    async def _load_evidence(self, id: str) -> _Evidence | None:
        """Return the evidence with this ID if it can rule something out."""
        found = await self._read(id)
        return None if found and isinstance(found.entry, Statement) and not found.entry.value.is_hard else found

    async def _read(self, id: str) -> _Evidence | None:
        if id not in self._evidence:
            trail = await self._records.read_trail(id) if _is_journal_id(id) else ()
            self._evidence[id] = _read_evidence(
                id, [each for each in trail if each.stream == twin_address(self.person)]
            )
        return self._evidence[id]


def _audit_claim(claim: Claim, entry: Statement, known_since: datetime, proposal: Proposal) -> Claim:
    """A claim must repeat its entry. About a candidate, that must name it and predate the room to count at once."""
    fact, candidate = entry.value, proposal.find_target(claim)
    if not isinstance(fact, Knowledge) or claim.fact not in (fact, claim.replace(fact=fact).redact(candidate).fact):
        raise MoveRejected("move_without_evidence")
    start, end = (candidate.start, candidate.end) if candidate else (None, None)
    if not entry.holds_during(start or proposal.asked_at, end or _END_OF_TIME):
        raise MoveRejected("move_without_evidence")
    is_supported = candidate is None or (known_since <= proposal.asked_at and names_candidate(fact.subject, candidate))
    return claim.replace(status="supported" if is_supported else "unconfirmed")


def _audit_commitment(commitment: Commitment, entry: Statement, earlier: Sequence[Move]) -> Commitment:
    offer = entry.value if isinstance(entry.value, Offer) else None
    if offer is None and not commitment.need:
        raise MoveRejected("move_without_evidence")
    made = sum(move.commitment.key == commitment.key for move in earlier if move.commitment and move.commitment.need)
    if offer and offer.capacity and made >= offer.capacity:
        raise MoveRejected("move_without_mandate")
    return commitment if offer and offer.delegated else commitment.replace(status="pending")


def _read_evidence(id: str, trail: Sequence[Episode]) -> _Evidence | None:
    """Return None if the event is missing or retracted. A repetition dates from its first time."""
    cited = next((each for each in trail if str(each.id) == id), None)
    if cited is None or _is_retracted(id, trail):
        return None
    match cited.event:
        case AppointmentImported(busy=entry) | TimeBooked(booking=entry):
            return _Evidence(entry, cited.recorded_at)
        case ChoiceMade(decision=decision) if decision.polarity < 0:
            return _Evidence(decision, cited.recorded_at)
        case PreferenceStated(statement=statement):
            same = (each for each in select(trail, PreferenceStated) if each.event.statement.value == statement.value)
            return _Evidence(statement, min(each.recorded_at for each in same))
        case _:
            return None


def _is_retracted(id: str, trail: Sequence[Episode]) -> bool:
    """Forgetting can be undone, and a "not any more" by a "confirm"."""
    retracted = ended = False
    for event in select_events(trail, Retracted, Forgotten, Corrected):
        match event:
            case Retracted() | Forgotten() if id in event.ids:
                retracted = True
            case Retracted() | Forgotten() if id in event.restores:
                retracted = False
            case Corrected(change="not_any_more" | "confirm") if id in event.ids:
                ended = event.change == "not_any_more"
            case _:
                pass
    return retracted or ended


def _is_journal_id(text: str) -> bool:
    try:
        return str(UUID(text)) == text
    except ValueError:
        return False


async def find_own_event(person: str, evidence_id: str, look_up: EventLookup) -> Draft | None:
    """Return the event with this ID if it is in the person's own stream, otherwise None."""
    event = await look_up(evidence_id) if _is_journal_id(evidence_id) else None
    return event if event is not None and event.stream == twin_address(person) else None
