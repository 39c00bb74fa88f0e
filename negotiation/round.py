"""One round of voting. The phases are the same in every mode, and each is journalled before the next.

    candidates -> positions -> pool -> [people's votes] -> sealed ballots -> debate -> revision -> tally

A late or invalid answer is an absence. A twin that is absent from a later round keeps its last position, so no veto is
lost to a timeout.
"""

import asyncio
import logging
from collections import Counter
from collections.abc import AsyncIterator, Callable, Coroutine, Mapping, Sequence
from typing import Any

from pydantic import BaseModel

from negotiation.context.room_context import RoomContext
from negotiation.debate import Speak
from negotiation.history import RoundRecord, parse_payload
from negotiation.journal import RoomJournal, RoundSuperseded
from negotiation.options.opinions import Opinions
from negotiation.options.pool import Pool, build_pool
from negotiation.outcomes.conclusion import build_verdict
from negotiation.outcomes.questions import build_approval_question
from negotiation.people.mandate import Mandate, infer_ballot
from negotiation.tally.bargain import BargainingTable, is_legal_move, prepare_bargain
from negotiation.tally.inputs import TallyInput
from negotiation.validation import (
    redact_ballot,
    redact_move,
    redact_position,
    validate_ballot,
    validate_candidates,
    validate_move,
    validate_position,
    validate_revision,
)
from parley.ballots import Absence, Ballot, BallotRound, IssueKind, Move, Option, Position, Proposal, Verdict
from parley.context_checks import fill_shortlists
from parley.errors import ErrorCode, TwinError, VoteError
from parley.ports import Participant
from parley.records import EpisodeKind

DebateRunner = Callable[[Mapping[str, Speak], Sequence[str], Sequence[Move], int], AsyncIterator[Move]]
"""The signature of `run_group_chat` and `take_turns`."""

log = logging.getLogger(__name__)


_MAX_REASON_LENGTH = 300


class RoundDeadline:
    """Timeouts per answer and per round. They use the event loop's clock, as the room's may be fixed."""

    def __init__(self, answer_s: float, deadline_s: float) -> None:
        self._answer_s = answer_s
        self._until = asyncio.get_running_loop().time() + deadline_s

    @property
    def timeout_s(self) -> float:
        """Seconds allowed for the next answer; 0 or less once the round's deadline has passed."""
        return min(self._answer_s, self._until - asyncio.get_running_loop().time())


async def call_twin[Answer](person: str, call: Coroutine[Any, Any, Answer], deadline: RoundDeadline) -> Answer:
    """Await a call to a person's twin. On timeout, cancel it without waiting for it to stop.

    Raises:
        VoteError: The call timed out or failed.
    """
    seconds = deadline.timeout_s
    if seconds <= 0:
        call.close()
        raise VoteError("the room's deadline had passed")
    task = asyncio.Task(call, loop=asyncio.get_running_loop(), eager_start=True)
    try:
        if not task.done():
            await asyncio.wait({task}, timeout=seconds)
    except asyncio.CancelledError:
        task.cancel()
        raise
    if not task.done():
        task.cancel()
        task.add_done_callback(_log_late_failure)
        raise VoteError(f"no answer within {seconds:.0f} s")
    try:
        return task.result()
    except TwinError as cause:
        raise VoteError(str(cause)) from cause
    except asyncio.CancelledError as cause:
        raise VoteError("the answer was cancelled") from cause
    except Exception as cause:  # A failing twin is absent; it must not end the room.
        log.exception("twin call failed", extra={"twin": person})
        raise VoteError(f"the twin failed: {type(cause).__name__}") from cause


def _log_late_failure[Answer](task: asyncio.Task[Answer]) -> None:
    if not task.cancelled() and task.exception() is not None:
        log.info("twin call failed after its timeout: %s", type(task.exception()).__name__)


async def _ask_all(people: Sequence[str], ask: Callable[[str], Coroutine[Any, Any, None]]) -> None:
    """Run `ask` for all people concurrently. The first exception cancels the rest and is raised."""
    try:
        async with asyncio.TaskGroup() as group:
            for person in people:
                group.create_task(ask(person))
    except ExceptionGroup as errors:
        raise errors.exceptions[0] from errors


class _FormerMember:
    """Repeats, as a secret ballot, the last vote of a participant who has since left the project.

    Their twin may no longer be called. Dropping the vote could cost the quorum, would let removing a member remove a
    veto, and would reveal the ballot through the difference between two rounds.
    """

    def __init__(self, person: str, earlier_rounds: Sequence[RoundRecord]) -> None:
        self.person = person
        self._events = RoundRecord(events={key: each for one in earlier_rounds for key, each in one.events.items()})

    async def take_position(self, proposal: Proposal) -> Position:
        """Of the candidates that they proposed, only those that the room chose stay in the vote."""
        prefix = "candidates:" if proposal.open_issues else "position:"
        position = self._events.read(Position, prefix).get(self.person, Position(person=self.person))
        verdict = self._events.verdict
        choices = verdict.winner.choices if verdict and verdict.winner else ()
        chosen = {each.id for choice in choices for each in choice.candidates}
        kept = {name: tuple(each for each in own if each.id in chosen) for name, own in position.candidates.items()}
        return position.model_copy(update={"candidates": kept, "secret": True})

    async def vote(
        self,
        proposal: Proposal,
        options: Sequence[Option],
        round: BallotRound,
        moves: Sequence[Move] = (),
        sealed_ballot: Ballot | None = None,
    ) -> Ballot:
        opinions = Opinions(proposal, {self.person: await self.take_position(proposal)})
        inferred = infer_ballot(self.person, opinions, options)
        last = self._events.read(Ballot, "ballot:sealed:")[self.person]
        stances = tuple(last.find_stance(each.option) or each for each in inferred.stances)
        return (sealed_ballot or last.model_copy(update={"stances": stances})).model_copy(update={"round": round})

    async def speak(
        self, proposal: Proposal, options: Sequence[Option], sealed_ballot: Ballot, moves: Sequence[Move]
    ) -> Move:
        return Move(speaker=self.person, kind="pass", text="")


class VotingRound:
    """The journal's current round. Phases that are already journalled are read, not repeated."""

    def __init__(
        self, participants: Mapping[str, Participant], journal: RoomJournal, debate: DebateRunner, context: RoomContext
    ) -> None:
        self._context = context
        self._journal, self._debate = journal, debate
        *earlier, self._record = journal.history.rounds
        voters = {person for record in earlier for person in record.read(Ballot, "ballot:sealed:")}
        former = {person: _FormerMember(person, earlier) for person in voters - participants.keys()}
        self._participants: Mapping[str, Participant] = {**participants, **former}
        self._config = config = journal.history.get_config(self._record)
        self._submissions = journal.history.get_submissions(self._record)
        self._mandates = {person: Mandate(person, config, self._submissions) for person in config.proposal.participants}
        self._deadline = RoundDeadline(config.answer_s, config.deadline_s)

    async def run(self) -> Verdict:
        """Run the remaining phases and return the verdict, which the room then commits.

        Raises:
            RoundSuperseded: A submission arrived before the ballots were cast.
            RoomSuspended: People's own votes are awaited.
        """
        await self._collect_candidates()
        await self._context.judge_new_options()
        proposal = self._add_terms(self._journal.history.build_proposal(self._record))
        twins = await self._collect_positions(proposal)
        positions = {person: self._mandates[person].apply_to_position(each, proposal) for person, each in twins.items()}
        pool = await self._build_pool(proposal, positions)
        await self._wait_for_people(Opinions(proposal, twins), pool)
        sealed = await self._collect_ballots(proposal, pool, positions)
        moves = await self._run_debate(proposal, pool, sealed) if self._config.has_debate else []
        ballots = await self._collect_revisions(proposal, pool, sealed, moves)
        absences = list(self._record.read(Absence, "absence:").values())
        return await self._tally(
            TallyInput(
                self._config, proposal, positions, pool.options, list(ballots.values()), absences, pool.exact, moves
            )
        )

    async def _collect_candidates(self) -> None:
        """Journal the twins' candidates for the open issues."""
        proposal = self._add_terms(fill_shortlists(self._config.proposal))
        if not proposal.open_issues:
            return

        async def ask(participant: Participant, person: str) -> Position:
            position = await self._call(participant, participant.take_position(proposal))
            return Position(
                person=person,
                candidates=validate_candidates(position, person, proposal),
                importing=position.importing,
                fallback=position.fallback,
                sources=position.sources,
                secret=position.secret,
            )

        await self._collect("candidates", "candidates", EpisodeKind.POSITION, ask)

    def _add_terms(self, proposal: Proposal) -> Proposal:
        """Tell the twins how much the room shows, and to whom."""
        return proposal.model_copy(update={"disclosure": self._config.disclosure, "opened_by": self._config.opened_by})

    async def _collect_positions(self, proposal: Proposal) -> Mapping[str, Position]:
        """Return everybody's stances on the candidates, by person."""
        if not proposal.issues:
            return self._read(Position, "candidates:")
        names = _list_labels(proposal)

        async def ask(participant: Participant, person: str) -> Position:
            position = await self._call(participant, participant.take_position(proposal))
            known = validate_position(position, person, proposal)
            return redact_position(known, self._config.disclosure, names)

        await self._collect("positions", "position", EpisodeKind.POSITION, ask)
        submitters = (person for person, mandate in self._mandates.items() if mandate.has_input)
        known = {person: Position(person=person, secret=True) for person in submitters}
        for record in self._journal.history.rounds:
            known |= record.read(Position, "position:")
        return dict(sorted(known.items()))

    async def _build_pool(self, proposal: Proposal, positions: Mapping[str, Position]) -> Pool:
        if "pool" not in self._journal:
            drawn = (
                build_pool(proposal, positions, self._config.rule, self._config.make_rng("pool"))
                if proposal.issues
                else Pool(options=())
            )
            await self._journal.write(EpisodeKind.POOL, "pool", _to_payload(drawn))
        return Pool.model_validate(self._journal["pool"])

    async def _wait_for_people(self, twins: Opinions, pool: Pool) -> None:
        """Wait for the people whose twins may not decide alone."""
        awaited = [person for person, mandate in self._mandates.items() if mandate.is_awaited]
        if awaited and pool.options:
            await self._journal.wait(
                "votes",
                self._config.wait_s,
                [build_approval_question(person, twins, pool.options) for person in awaited],
            )
            self._deadline = RoundDeadline(self._config.answer_s, self._config.deadline_s)
        if self._journal.history.has_new_submissions:
            raise RoundSuperseded

    async def _collect_ballots(
        self, proposal: Proposal, pool: Pool, positions: Mapping[str, Position]
    ) -> dict[str, Ballot]:
        """Collect ballots concurrently. None is revealed until everybody has voted or is absent."""
        if not pool.options:
            return {}
        names, opinions = _list_labels(proposal, pool.options), Opinions(proposal, positions)
        sets = {issue.name for issue in proposal.issues if issue.kind is IssueKind.SUBSET}

        async def ask(participant: Participant, person: str) -> Ballot:
            try:
                ballot = await self._call(participant, participant.vote(proposal, pool.options, "sealed"))
                ballot = validate_ballot(ballot, person, "sealed", pool.options)
            except VoteError:
                if person not in positions or not self._has_voted(person):
                    raise
                ballot = infer_ballot(person, opinions, pool.options)
            secret = ballot.secret or (person in positions and positions[person].secret)
            stances = positions[person].stances if person in positions else ()
            ballot = self._mandates[person].apply_to_ballot(
                ballot.model_copy(update={"own": False}), opinions, pool.options
            )
            members = tuple(each for each in stances if each.issue in sets)
            ballot = ballot.model_copy(update={"members": members, "secret": secret})
            return redact_ballot(ballot, self._config.disclosure, names)

        await self._collect("ballots", "ballot:sealed", EpisodeKind.BALLOT, ask)
        await self._journal.write(EpisodeKind.UNSEALED, "unsealed", {"round": "sealed"})
        return self._read(Ballot, "ballot:sealed:")

    def _has_voted(self, person: str) -> bool:
        """Return whether the person voted directly or has a ballot in any round."""
        records = self._journal.history.rounds
        return self._mandates[person].has_input or any(f"ballot:sealed:{person}" in each.events for each in records)

    async def _run_debate(self, proposal: Proposal, pool: Pool, sealed: Mapping[str, Ballot]) -> list[Move]:
        """Run the debate, journalling each move before the next twin is called.

        A twin with a secret ballot is silent, except when bargaining. The room states its vetoes anonymously.
        """
        moves = [Move.model_validate(self._journal[key]) for key in self._journal.keys("move:")]
        if len(sealed) < self._config.quorum:
            return moves
        order = sorted(sealed)
        self._config.make_rng("order").shuffle(order)
        order = [person for person in order if not sealed[person].secret]
        options, budget, table = pool.options, self._config.speeches * len(order), None
        if proposal.bargaining and (
            table := prepare_bargain(options, list(sealed.values()), self._config.make_rng("lot"))
        ):
            options = [each for each in options if each.id in table.options]
            order, budget = table.order, len(options) + 1
        silent = [each for person, each in sealed.items() if person not in order or len(order) < 2]
        objections = _state_vetoes(silent) if self._config.speeches and len(sealed) > 1 else []
        if self._journal.keys("ballot:revision:") or "revised" in self._journal:
            return [*objections, *moves]
        proposal = proposal.model_copy(update={"bargaining": table is not None})  # otherwise an ordinary debate
        speakers = {
            person: self._make_speaker(proposal, options, sealed[person], table, objections) for person in order
        }
        async for move in self._debate(speakers, order, tuple(moves), budget):
            moves.append(move)
            await self._journal.write(EpisodeKind.MOVE, f"move:{len(moves)}", _to_payload(move))
        return [*objections, *moves]

    def _make_speaker(
        self,
        proposal: Proposal,
        options: Sequence[Option],
        sealed_ballot: Ballot,
        table: BargainingTable | None,
        objections: Sequence[Move],
    ) -> Speak:
        person, names = sealed_ballot.person, _list_labels(proposal, options)

        async def speak(moves: Sequence[Move]) -> Move:
            if f"absence:talk:{person}" in self._journal:
                return Move(speaker=person, kind="pass", text="")
            try:
                participant = self._get_participant(person)
                move = await self._call(
                    participant, participant.speak(proposal, options, sealed_ballot, [*objections, *moves])
                )
                validated = validate_move(move, person, sealed_ballot, options)
            except VoteError as cause:
                await self._record_absence(person, "talk", cause)
                return Move(speaker=person, kind="pass", text="")
            if not is_legal_move(validated, moves, table):
                validated = Move(speaker=person, kind="pass", text="")
            return redact_move(validated, self._config.disclosure, names)

        return speak

    async def _collect_revisions(
        self, proposal: Proposal, pool: Pool, sealed: Mapping[str, Ballot], moves: Sequence[Move]
    ) -> dict[str, Ballot]:
        """Allow one revision if any argument was made. Without a revision, the sealed ballot counts."""
        if any(move.kind not in ("pass", "offer", "accept") for move in moves) and "revised" not in self._journal:
            names = _list_labels(proposal, pool.options)

            async def ask(participant: Participant, person: str) -> dict[str, Any]:
                voting = participant.vote(proposal, pool.options, "revision", moves, sealed[person])
                revised = redact_ballot(await self._call(participant, voting), self._config.disclosure, names)
                validated = validate_revision(revised, sealed[person], pool.options, moves)
                ballot = validated.ballot.model_copy(
                    update={
                        "members": sealed[person].members,
                        "own": sealed[person].own,
                        "secret": sealed[person].secret,
                    }
                )
                return {**_to_payload(ballot), "ignored": list(validated.ignored)}

            free = [person for person in sealed if self._mandates[person].is_unrestricted]
            await self._collect("revision", "ballot:revision", EpisodeKind.BALLOT, ask, free)
        if sealed:
            await self._journal.write(EpisodeKind.REVISED, "revised", {"round": "revision"})
        return {**sealed, **self._read(Ballot, "ballot:revision:")}

    async def _tally(self, inputs: TallyInput) -> Verdict:
        if "tally" not in self._journal:
            verdict = self._report_llm_use(build_verdict(self._context.complete(inputs), self._submissions))
            await self._journal.write(EpisodeKind.TALLY, "tally", _to_payload(verdict))
        return parse_payload(Verdict, self._journal["tally"])

    def _report_llm_use(self, verdict: Verdict) -> Verdict:
        """Add the fallbacks and rejections of parsing the question and of every twin."""
        positions = [each for phase in ("candidates:", "position:") for each in self._read(Position, phase).values()]
        reports = [*positions, self._journal.history.get_context()]
        fallbacks = dict.fromkeys([*self._config.fallbacks, *(each.fallback for each in reports if each.fallback)])
        rejected = sum((Counter(each.rejected) for each in reports), Counter(self._config.rejected))
        return verdict.model_copy(update={"fallbacks": tuple(fallbacks), "rejected": dict(rejected)})

    async def _collect(
        self,
        phase: str,
        prefix: str,
        kind: EpisodeKind,
        ask: Callable[[Participant, str], Coroutine[Any, Any, BaseModel | dict[str, Any]]],
        people: Sequence[str] | None = None,
    ) -> None:
        """Ask everybody without an answer or absence in this phase, and journal each result as it arrives."""

        async def collect_one(person: str) -> None:
            try:
                answer = await ask(self._get_participant(person), person)
            except VoteError as cause:
                await self._record_absence(person, phase, cause)
                return
            payload = _to_payload(answer) if isinstance(answer, BaseModel) else answer
            if kind is EpisodeKind.BALLOT:
                payload |= {"proposal": self._config.proposal.id, "project": self._config.proposal.project}
            await self._journal.write(kind, f"{prefix}:{person}", payload)

        everybody = self._config.proposal.participants if people is None else people
        done = self._journal
        await _ask_all(
            [p for p in everybody if f"{prefix}:{p}" not in done and f"absence:{phase}:{p}" not in done], collect_one
        )

    async def _call[Answer](self, participant: Participant, call: Coroutine[Any, Any, Answer]) -> Answer:
        return await call_twin(participant.person, call, self._deadline)

    def _get_participant(self, person: str) -> Participant:
        if person not in self._participants:
            raise VoteError(f"{person} has no twin here")
        return self._participants[person]

    async def _record_absence(self, person: str, phase: str, cause: VoteError) -> None:
        absence = Absence(person=person, phase=phase, code=ErrorCode.VOTE_ERROR, reason=str(cause)[:_MAX_REASON_LENGTH])
        await self._journal.write(EpisodeKind.ABSENCE, f"absence:{phase}:{person}", _to_payload(absence))

    def _read[Read: (Position, Ballot)](self, kind: type[Read], prefix: str) -> dict[str, Read]:
        """Return the answers of one phase, sorted by person."""
        return dict(sorted(self._record.read(kind, prefix).items()))


def _state_vetoes(ballots: Sequence[Ballot]) -> list[Move]:
    """Return one objection without a speaker against everything that these ballots rule out, if they do."""
    against = {each.option: each.veto.evidence_id for ballot in ballots for each in ballot.stances if each.veto}
    evidence = tuple(sorted(set(against.values())))
    return [Move(speaker="", kind="object", text="", evidence=evidence, against=against)] if against else []


def _to_payload(value: BaseModel) -> dict[str, Any]:
    return value.model_dump(mode="json")


def _list_labels(proposal: Proposal, options: Sequence[Option] = ()) -> frozenset[str]:
    """Return the labels of candidates and options: the only text that twins may quote."""
    return frozenset(
        [each.label for issue in proposal.issues for each in issue.candidates]
        + [option.label for option in options]
        + [choice.label for option in options for choice in option.choices if len(choice.candidates) > 1]
    )
