"""Run one room from request to verdict on an in-memory journal, with the production room and veto audit.

By default AutoGen is left out. A test checks that the events are the same with it.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any, Protocol

from negotiation.drafts import build_position, build_topic
from negotiation.mediation.interface import Mediator
from parley.drafts import DraftTopic, PositionDraft

from negotiation.config import RoomEnvironment, RoomRequest, build_room_config
from negotiation.debate import DebateRunner, take_turns
from negotiation.journal import RoomJournal, build_submission_drafts
from negotiation.room import Room
from negotiation.rules.registry import load_rule
from negotiation.state import RoomHistory
from negotiation.audit import AuditedParticipant, AuditSource
from parley.ballots import CountedBallot, Move
from parley.clock import FixedClock
from parley.events.imports import AppointmentImported, Revision
from parley.events.room import BallotCast, BallotCounted, CandidatesProposed, MoveMade, TurnTaken
from parley.events.twin import PreferenceStated
from parley.identity import room_address, twin_address
from parley.journal import Draft, Episode, select
from parley.ports import Participant
from parley.profile.calendars import Busy
from parley.profile.entries import Statement
from parley.proposals import Proposal
from parley.questions.request import IssueRequest, OptionRequest
from parley.results import Result
from parley.rooms.config import WEEK_S, RoomConfig
from scenarios.volatile_journal import VolatileJournal, VolatileLeases

NOW = datetime(2026, 1, 5, 8, tzinfo=UTC)
_MAX_EVENTS = 1_000_000


class SimulatedParticipant(Participant, AuditSource, Protocol):
    """A participant that also provides the journal against which its vetoes are audited."""


class DraftSender(Protocol):
    """A person who sends their twin's draft without editing it."""

    person: str

    async def read_draft(self, topic: DraftTopic) -> PositionDraft:
        """Return the twin's draft."""
        ...


def build_episode(draft: Draft, at: datetime, version: int = 1) -> Episode:
    """Turn a draft into an event as if it had been committed at time `at`."""
    return draft.to_episode(version=version, recorded_at=at, transaction_id="simulation")


def build_profile_draft(person: str, key: str, content: Statement | Busy, at: datetime = NOW) -> Draft:
    """Build a journal draft for a person's statement or appointment. `key` must be unique per person."""
    stream = twin_address(person)
    if isinstance(content, Statement):
        return Draft(stream=stream, key=f"preference:{key}", occurred_at=at, event=PreferenceStated(statement=content))
    event = AppointmentImported(revision=Revision(item=key, digest="", read_at=NOW), calendar="", busy=content)
    return Draft(stream=stream, key=f"busy:{key}", occurred_at=at, event=event)


@dataclass(frozen=True)
class RoomRun:
    """A finished simulated room: its verdict and all of its journal events."""

    verdict: Result
    events: Sequence[Episode]

    @property
    def proposal(self) -> Proposal:
        """The proposal, including the candidates that twins suggested for open issues."""
        history = RoomHistory(self.events)
        return history.build_proposal(history.current)

    @property
    def picks(self) -> dict[str, str] | None:
        """The winning candidate's ID by issue, or None if there is no winner."""
        winner = self.verdict.winner
        return {choice.issue: choice.candidates[0].id for choice in winner.choices} if winner else None

    @property
    def messages(self) -> int:
        """The number of positions, ballots and turns (including silent ones) that twins sent."""
        return len(select(self.events, CandidatesProposed, BallotCast, BallotCounted, TurnTaken))

    @property
    def llm_failures(self) -> int:
        """The number of positions and lists of candidates for which the LLM gave no answer."""
        answers = [
            *(each.event.proposed for each in select(self.events, CandidatesProposed)),
            *(each.event.position for each in select(self.events, BallotCast)),
        ]
        return sum(each.llm_failure is not None for each in answers)

    @property
    def moves(self) -> list[Move]:
        """The debate's moves, in order."""
        return [each.event.move for each in select(self.events, MoveMade)]

    @property
    def ballots(self) -> dict[str, CountedBallot]:
        """Each person's latest ballot."""
        return {each.event.ballot.person: each.event.ballot for each in select(self.events, BallotCounted)}


def build_choice_issue(name: str, ids: Iterable[object]) -> IssueRequest:
    """Build a single-choice issue with one candidate per ID, labelled "NAME ID"."""
    options = tuple(OptionRequest(id=str(each), label=f"{name} {each}") for each in ids)
    return IssueRequest(name=name, options=options, kind="choice")


def configure_simulation(people: Sequence[str], now: datetime, request_fields: Mapping[str, Any]) -> RoomConfig:
    """Build the configuration of a simulated room for these person IDs. Its `rule` may be an import path.

    Raises:
        RequestError: The request is invalid.
        ValueError: The voting rule cannot be loaded.
    """
    if rule := request_fields.get("rule"):
        load_rule(rule)
    names = {each: each.title() for each in people}
    request = {
        "project": "simulation",
        "question": "What do we agree on?",
        "participants": tuple(names),
        **request_fields,
    }
    config = build_room_config(
        RoomRequest.model_validate(request), RoomEnvironment(room="room", names=names, asked_at=now)
    )
    return config.replace(paired_draws="seed" in request_fields)


async def simulate_room(
    people: Sequence[SimulatedParticipant],
    *,
    audit: bool = True,
    absent: Sequence[str] = (),
    now: datetime = NOW,
    debate: DebateRunner = take_turns,
    mediator: Mediator | None = None,
    answer_s: float | None = None,
    llm: str | None = None,
    senders: Sequence[DraftSender] = (),
    **request_fields: Any,
) -> RoomRun:
    """Run a room in this process until it reaches a verdict.

    Args:
        audit: Check vetoes against each participant's journal.
        absent: IDs of participants who never respond.
        now: The room's fixed clock.
        debate: Runs the debate phase.
        mediator: Drafts compromises. By default it works offline.
        llm: The name of the LLM that twins and the mediator use. It limits the turns, and lets the mediator write.
        answer_s: Seconds allowed for each answer, instead of the usual limits per answer and per room.
        senders: They send their drafts after the first verdict, one after another, and the room counts each time.
        **request_fields: Fields of a `RoomRequest`, such as `issues` or `rule`.

    Raises:
        RequestError: The request is invalid.
    """
    config = configure_simulation([each.person for each in people], now, request_fields).replace(model=llm)
    if answer_s:
        config = config.replace(answer_s=answer_s, deadline_s=WEEK_S)
    clock, leases = FixedClock(now), VolatileLeases()
    journal = VolatileJournal(clock, leases)
    participants = {
        each.person: AuditedParticipant(each, each) if audit else each for each in people if each.person not in absent
    }

    async def count() -> Result:
        room_journal = RoomJournal("room", journal, leases, clock, owner="simulation")
        return await Room(config, participants, room_journal, debate, mediator).run()

    verdict = await count()
    for sender in senders:
        history = RoomHistory(await journal.read(room_address("room"), limit=_MAX_EVENTS))
        draft = await sender.read_draft(build_topic(history, sender.person))
        if draft.text:
            position = build_position(history, sender.person, draft.text, draft)
            await journal.append(build_submission_drafts(history, position, position.id, clock), "simulation")
            verdict = await count()
    return RoomRun(verdict, await journal.read(room_address("room"), limit=_MAX_EVENTS))
