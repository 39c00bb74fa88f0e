"""Check each veto against its person's journal.

A veto must cite a hard limit of its person that is still valid; its content is never disclosed. One that does not
becomes an unknown limit, so the audit cannot make a result firm. Whether the limit concerns the option is
the twin's judgement, which the audit never overrules.
"""

from collections.abc import Sequence
from datetime import date, datetime
from typing import NamedTuple, Protocol
from uuid import UUID

from parley.events.imports import AppointmentImported
from parley.events.twin import ChoiceMade, Corrected, Forgotten, PreferenceStated, Retracted, TimeBooked
from parley.identity import twin_address
from parley.journal import StoredEvent, select, select_events
from parley.options import Candidate
from parley.ports import Participant
from parley.profile.calendars import Booking, Busy
from parley.profile.decisions import OwnChoice
from parley.profile.entries import Statement
from parley.rooms.ballots import Ballot, Clash, Rating, Veto
from parley.rooms.debate import Message, Opening, Source
from parley.rooms.proposals import Check, Draft, Proposal
from parley.rooms.question import NIGHT_EVIDENCE, RoomQuestion
from parley.schedule import Interval


class AuditSource(Protocol):
    """The audit's access to one person's journal."""

    async def read_trail(self, evidence_id: str, /) -> Sequence[StoredEvent]:
        """Return the event, earlier statements of its value, and its corrections and retractions, in order."""


class _Evidence(NamedTuple):
    """What a veto cites, and since when the twin has known it."""

    entry: Statement | Busy | Booking | OwnChoice
    known_since: datetime


class AuditedParticipant:
    """A `Participant` whose vetoes are checked. A veto that fails is moved to `struck`; its score stays."""

    def __init__(self, participant: Participant, records: AuditSource) -> None:
        self._participant = participant
        self._records = records
        self._evidence: dict[str, _Evidence | None] = {}

    @property
    def person(self) -> str:
        """The ID of the person represented."""
        return self._participant.person

    async def write_position(self, question: RoomQuestion) -> Opening:
        """Return the twin's position and note, which need no audit."""
        return await self._participant.write_position(question)

    async def write_reply(self, question: RoomQuestion) -> Message | None:
        """Return the twin's reply, which needs no audit."""
        return await self._participant.write_reply(question)

    async def answer_openly(self, question: RoomQuestion, asked: Sequence[Message]) -> list[Message]:
        """Return the twin's answers, which need no audit."""
        return await self._participant.answer_openly(question, asked)

    async def answer_privately(self, question: RoomQuestion, asked: Sequence[str]) -> list[Source]:
        """Return the twin's wordings, which need no audit."""
        return await self._participant.answer_privately(question, asked)

    async def check_proposal(self, question: RoomQuestion, draft: Draft) -> Check:
        """Return the twin's check, with a doubt in place of each unsupported veto."""
        check = await self._participant.check_proposal(question, draft)
        self._evidence.clear()

        verdict = check.verdict
        upheld = [veto for veto in verdict.vetoes if await self._load_evidence(veto.evidence_id)]
        unsupported = [veto for veto in verdict.vetoes if veto not in upheld]
        return check.replace(verdict=verdict.replace(vetoes=upheld, doubts=[*verdict.doubts, *unsupported]))

    async def write_objection(
        self, question: RoomQuestion, proposal: Proposal, entry_ids: Sequence[str]
    ) -> Message | None:
        """Return the twin's objection, which needs no audit."""
        return await self._participant.write_objection(question, proposal, entry_ids)

    async def list_busy_times(self, question: RoomQuestion, days: Sequence[date]) -> list[Interval]:
        """Return the twin's busy times, which need no audit."""
        return await self._participant.list_busy_times(question, days)

    async def propose_days(self, question: RoomQuestion) -> dict[str, tuple[Candidate, ...]]:
        """Return the twin's days, which need no audit."""
        return await self._participant.propose_days(question)

    async def digest_limits(self) -> str:
        """Return the twin's hash of its person's limits."""
        return await self._participant.digest_limits()

    async def cast_ballot(self, question: RoomQuestion) -> Ballot:
        """Return the twin's ballot with unsupported vetoes struck."""
        ballot = await self._participant.cast_ballot(question)
        self._evidence.clear()

        ratings = []
        for issue in ballot.ratings:
            audited = [await self._audit_rating(rating) for rating in issue.ratings]
            ratings.append(issue.replace(ratings=audited))
        clashes = [await self._audit_clash(clash) for clash in ballot.clashes]

        vetoed_since = max((evidence.known_since for evidence in self._evidence.values() if evidence), default=None)
        return ballot.replace(ratings=ratings, clashes=clashes, vetoed_since=vetoed_since)

    async def _audit_rating(self, rating: Rating) -> Rating:
        """Return the rating with an unknown limit for each veto that is only assumed, or is struck as unsupported."""
        for name, veto in (("avoidable_veto", rating.avoidable_veto), ("veto", rating.veto)):
            if veto and veto.evidence_id == NIGHT_EVIDENCE:  # only assumed, so the person is asked
                rating = rating.add_unknown_limits([NIGHT_EVIDENCE])
            elif veto:
                upheld = await self._audit_veto(veto)
                rating = rating.replace(**{name: upheld})
                if upheld is None:
                    rating = rating.replace(struck=veto).add_unknown_limits([veto.evidence_id])
        return rating

    async def _audit_clash(self, clash: Clash) -> Clash:
        """Return the clash without its veto if that is unsupported. The evidence stays among its limits."""
        if clash.veto is None:
            return clash
        cited = sorted({*clash.limits, clash.veto.evidence_id})
        return clash.replace(veto=await self._audit_veto(clash.veto), limits=cited)

    async def _audit_veto(self, veto: Veto) -> Veto | None:
        """Return the veto, noting whether it rests on a booking, or None if its evidence does not hold."""
        evidence = await self._load_evidence(veto.evidence_id)
        if evidence is None:
            return None
        return veto.replace(booked=isinstance(evidence.entry, Booking))

    async def _load_evidence(self, id: str) -> _Evidence | None:
        """Return the evidence with this ID, or None if it is missing, retracted or only a soft statement."""
        found = await self._read(id)
        is_soft = found and isinstance(found.entry, Statement) and not found.entry.value.is_hard
        return None if is_soft else found

    async def _read(self, id: str) -> _Evidence | None:
        """Look evidence up in the person's own stream, once for each ballot. Return None if there is none."""
        if id not in self._evidence:
            trail = await self._records.read_trail(id) if is_journal_id(id) else ()
            own_trail = [stored for stored in trail if stored.stream == twin_address(self.person)]
            self._evidence[id] = _read_evidence(id, own_trail)
        return self._evidence[id]


def _read_evidence(id: str, trail: Sequence[StoredEvent]) -> _Evidence | None:
    """Return the evidence in the event with this ID, or None if that is missing, retracted or cannot back a veto.

    A repeated statement dates from its first time.
    """
    cited = next((stored for stored in trail if str(stored.id) == id), None)
    if cited is None or _is_retracted(id, trail):
        return None

    match cited.event:
        case AppointmentImported(busy=entry) | TimeBooked(booking=entry):
            return _Evidence(entry, cited.recorded_at)
        case ChoiceMade(decision=decision) if decision.polarity < 0:
            return _Evidence(decision, cited.recorded_at)
        case PreferenceStated(statement=statement):
            stated = select(trail, PreferenceStated)
            times = [stored.recorded_at for stored in stated if stored.event.statement.value == statement.value]
            return _Evidence(statement, min(times))
        case _:
            return None


def _is_retracted(id: str, trail: Sequence[StoredEvent]) -> bool:
    """Return whether the entry with this ID is retracted, forgotten or ended after all events of the trail.

    Forgetting can be undone, and a "not any more" by a "confirm".
    """
    retracted = False
    ended = False
    for event in select_events(trail, Retracted, Forgotten, Corrected):
        match event:
            case Retracted() | Forgotten() if id in event.ids:
                retracted = True
            case Retracted() | Forgotten() if id in event.restores:
                retracted = False
            case Corrected(change="not_any_more" | "confirm") if id in event.ids:
                ended = event.change == "not_any_more"
    return retracted or ended


def is_journal_id(text: str) -> bool:
    """Return whether an evidence ID is a UUID, and so may name an event. A person's own veto cites none."""
    try:
        return str(UUID(text)) == text
    except ValueError:
        return False
