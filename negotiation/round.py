"""One round of voting. The phases are the same in every mode, and each is journalled before the next.

    candidates -> positions -> pool -> sealed ballots -> [debate] -> tally
                      ^--- a new version of the proposal ---'

A late or invalid answer is an absence. A twin that is absent from a later round keeps its last position, so no veto is
lost to a timeout.
"""

import asyncio
from collections.abc import Callable, Container, Coroutine, Mapping, Sequence
from dataclasses import replace
from functools import partial
from itertools import chain
from typing import Any

from negotiation.calls import RoundDeadline, call_twin, record_absence
from negotiation.debate import DebateRunner
from negotiation.deliberation import Deliberation
from negotiation.journal import RoomJournal, RoundSuperseded
from negotiation.mediation.interface import Mediator
from negotiation.mediation.slate import request_slate
from negotiation.mediation.standing import Standing
from negotiation.options.opinions import Opinions
from negotiation.options.pool import build_pool
from negotiation.outcomes.changes import can_recount_incrementally
from negotiation.outcomes.conclusion import RoundReport, build_verdict
from negotiation.outcomes.turnout import count_turnout
from negotiation.parsing.offline.completion import complete_proposal
from negotiation.people.mandate import build_own_votes, infer_ballot
from negotiation.people.recall import recall_position, uphold_vetoes
from negotiation.round_context import RoundContext
from negotiation.tally.certificate import tally_ballots
from negotiation.tally.inputs import TallyInput
from negotiation.validation import admit_position, admit_rating, list_labels, validate_ballot, validate_candidates
from parley.ballots import Ballot, CountedBallot, SealedCandidates, TwinPhase
from parley.batching import BATCH_SIZE
from parley.context_checks import fill_shortlists
from parley.disclosure import list_ratings
from parley.errors import VoteError
from parley.events.room import (
    BallotCast,
    BallotCounted,
    BallotsUnsealed,
    CandidatesParsed,
    CandidatesProposed,
    PoolBuilt,
    RoomEvent,
    VotesTallied,
)
from parley.llm.deadline import get_llm_time
from parley.options import Option, make_option
from parley.ports import Participant
from parley.proposals import Proposal
from parley.results import Result
from parley.rooms.pool import Pool


async def _ask_all(people: Sequence[str], ask: Callable[[str], Coroutine[Any, Any, None]], at_once: int) -> None:
    """Run `ask` for all people, `at_once` at a time. The first exception cancels the rest and is raised."""
    queue = iter(people[at_once:])

    async def work(first: str) -> None:
        for person in chain([first], queue):
            await ask(person)

    try:
        async with asyncio.TaskGroup() as group:
            for person in people[:at_once]:
                group.create_task(work(person))
    except ExceptionGroup as errors:
        raise errors.exceptions[0] from errors


class VotingRound:
    """The journal's current round. Phases that are already journalled are read, not repeated."""

    def __init__(
        self,
        participants: Mapping[str, Participant],
        journal: RoomJournal,
        debate: DebateRunner,
        mediator: Mediator,
        context: RoundContext,
    ) -> None:
        self._context, self._members = context, participants.keys()
        self._journal, self._debate, self._mediator = journal, debate, mediator
        self._record = journal.history.current
        self._config = config = journal.history.get_config(self._record)
        self._participants = {who: participants[who] for who in config.proposal.participants if who in participants}
        self._submissions = journal.history.get_submissions(self._record)
        self._mandates = build_own_votes(config.veto_holders, config, self._submissions)
        llm_time = get_llm_time()
        self._deadline = RoundDeadline(config.answer_s, config.deadline_s if llm_time is None else llm_time)

    async def run(self) -> Result:
        """Run the remaining phases and return the verdict, which the room then commits.

        Raises:
            RoundSuperseded: A submission arrived before the ballots were cast.
        """
        inputs = await self._hold_ballot()
        while await self._deliberate(inputs):
            inputs = await self._hold_ballot()
        absences = list(self._record.absences.values())
        return await self._tally(replace(inputs, absences=absences, moves=self._record.moves))

    async def _hold_ballot(self) -> TallyInput:
        """Collect positions and sealed ballots on the current version of the proposal."""
        await self._collect_candidates()
        await self._collect_slate()
        await self._parse_added_candidates()
        await self._context.judge_new_options()
        proposal = self._journal.history.build_proposal(self._record)
        twins = await self._collect_positions(proposal)
        positions = self._apply_mandates(twins, proposal)
        pool = await self._build_pool(proposal, positions)
        if self._journal.history.has_uncounted_input and not can_recount_incrementally(self._journal.history):
            raise RoundSuperseded
        if pool.options:
            await self._collect_ballots(proposal, pool, positions)
            if not self._record.is_unsealed:
                await self._journal.write(BallotsUnsealed())
        return TallyInput(
            self._config,
            proposal,
            positions,
            pool.options,
            _sort_by_person(self._record.counted),
            exact=pool.exact,
            tasks=pool.tasks,
            now=self._journal.clock.now(),
        )

    def _apply_mandates(self, twins: Mapping[str, Ballot], proposal: Proposal) -> dict[str, Ballot]:
        """Somebody who was removed and has no veto leaves no trace in the count."""
        positions = {}
        for person, original in twins.items():
            position = self._mandates[person].apply_to_position(original, proposal)
            if person not in self._config.removed or self._may_veto(position):
                positions[person] = position
        return positions

    def _may_veto(self, position: Ballot) -> bool:
        """Return whether the person vetoes a candidate, or has ever vetoed a whole option."""
        ratings = list(list_ratings(position))
        for record in self._journal.history.ballot_records:
            if position.person in record.counted:
                ratings += record.counted[position.person].ratings
        return any(rating.veto for rating in ratings)

    async def _deliberate(self, inputs: TallyInput) -> bool:
        """Hold the debate, if the room has one, and return whether it changed the proposal."""
        needed = max(2, self._config.quorum, (self._config.expected or 0) // 2 + 1)
        if not self._config.has_debate or inputs.present < needed or self._record.tally:
            return False
        ballots, result = {each.person: each for each in inputs.ballots}, tally_ballots(inputs).result
        return await Deliberation(
            journal=self._journal,
            config=self._config,
            participants=self._participants,
            mandates=self._mandates,
            mediator=self._mediator,
            deadline=self._deadline,
            proposal=inputs.proposal,
            positions=inputs.positions,
            standing=Standing(
                self._config, inputs.options, ballots, inputs.eligibility.ids, result.winner if result else None
            ),
        ).run(self._debate)

    async def _collect_candidates(self) -> None:
        """Journal the twins' candidates for the open issues.

        LLMs word one idea differently, and a set would take every wording. So for a set they propose in turn, each
        seeing the labels so far, for up to a quarter of the room's time.
        """
        proposal = fill_shortlists(self._config.proposal)
        if not proposal.open_issues or self._record.is_incremental:
            return
        in_turn = self._config.model and any(each.picks_several for each in proposal.open_issues)

        async def ask(person: str) -> CandidatesProposed:
            earlier = self._record.candidates.values() if in_turn else ()
            labels = {each.label for one in earlier for own in one.candidates.values() for each in own}
            asked = proposal.replace(proposed=sorted(labels))
            position = await call_twin(person, self._get_participant(person).propose_candidates(asked), self._deadline)
            proposed = SealedCandidates(
                person=person,
                candidates=validate_candidates(position, person, proposal),
                importing=position.importing,
                llm_failure=position.llm_failure,
                sources=position.sources,
                read=position.read,
                echoed=position.echoed,
                secret=position.secret,
            )
            return CandidatesProposed(proposed=proposed)

        for person in proposal.participants if in_turn else ():
            if self._deadline.left_s > 0.75 * self._deadline.total_s:
                await self._collect("candidates", self._record.candidates, ask, [person])
        await self._collect("candidates", self._record.candidates, ask)

    async def _collect_slate(self) -> None:
        """Let a mediator with an LLM supply options where people have too few ideas."""
        record = self._record
        if not self._config.model or record.slate or record.positions or record.versions or record.is_incremental:
            return
        slate = await request_slate(self._mediator, self._journal.history)
        if slate:
            await self._journal.write(slate)

    async def _parse_added_candidates(self) -> None:
        """Journal the times and prices that added candidates state, so that reading the room needs no parser."""
        if self._record.pool:
            return
        merged = self._journal.history.merge_unparsed_candidates(self._record)
        completed = complete_proposal(merged, self._config.proposal.issues)
        parsed = tuple(issue for issue in completed.issues if issue not in merged.issues)
        if parsed != self._record.parsed:
            await self._journal.write(CandidatesParsed(issues=parsed))

    async def _collect_positions(self, proposal: Proposal) -> Mapping[str, Ballot]:
        """Return everybody's ratings on the candidates, by person."""
        if not proposal.issues:
            proposed = _sort_by_person(self._record.candidates)
            return {
                x.person: Ballot(person=x.person, importing=x.importing, llm_failure=x.llm_failure, secret=x.secret)
                for x in proposed
            }
        names = list_labels(proposal)

        async def ask(person: str) -> BallotCast:
            position = await call_twin(person, self._get_participant(person).take_position(proposal), self._deadline)
            admitted = admit_position(position, person, proposal, names)
            return BallotCast(position=uphold_vetoes(admitted, self._submissions, proposal))

        await self._collect("positions", self._record.positions, ask)
        voters = [person for person, mandate in self._mandates.items() if mandate.has_input]
        self._mandates |= build_own_votes(voters, self._config, self._submissions)  # a vote may precede its position
        positions = dict(self._record.positions)
        for person in self._mandates.keys() - positions.keys():
            recalled = recall_position(person, self._submissions, proposal)
            if recalled or self._mandates[person].has_input:
                positions[person] = recalled or Ballot(person=person, secret=True)
        return {person: positions[person] for person in sorted(positions) if person in self._mandates}

    async def _build_pool(self, proposal: Proposal, positions: Mapping[str, Ballot]) -> Pool:
        if self._record.pool:
            return self._record.pool
        pool = Pool(options=())
        if proposal.issues:
            packages = [make_option(move.choices) for move in self._record.changes if move.choices]
            rng, now = self._config.make_rng("pool"), self._journal.clock.now()
            previous = next((each.pool for each in reversed(self._journal.history.rounds) if each.options), None)
            build = partial(build_pool, proposal, positions, rng, packages, now, previous)
            pool = await asyncio.to_thread(build) if proposal.tasks else build()
        await self._journal.write(PoolBuilt(pool=pool))
        return pool

    async def _collect_ballots(self, proposal: Proposal, pool: Pool, positions: Mapping[str, Ballot]) -> None:
        """Collect ballots concurrently. None is revealed until everybody has voted or is absent."""
        names, opinions = list_labels(proposal, pool.options), Opinions(proposal, positions)
        sets = {issue.name for issue in proposal.issues if issue.picks_several}

        async def ask(person: str) -> BallotCounted:
            try:
                voting = self._get_participant(person).vote(proposal, pool.options)
                ballot = validate_ballot(await call_twin(person, voting, self._deadline), person, pool.options)
            except VoteError:
                if person not in positions or not self._has_stake(positions[person]):
                    raise
                ballot = self._infer_ballot(person, proposal, pool.options)
            position = positions.get(person) or Ballot(person=person)
            counted = self._mandates[person].apply_to_ballot(ballot, opinions, pool.options)
            stored = CountedBallot(
                person=person,
                ratings=tuple(admit_rating(each, names, is_secret=self._config.is_secret) for each in counted.ratings),
                predicted=counted.predicted,
                own=counted.own,
                members=tuple(each for each in position.ratings if each.issue in sets),
                secret=ballot.secret or position.secret,
            )
            return BallotCounted(ballot=stored)

        removed = [person for person in self._config.removed if person in positions]
        await self._collect("ballots", self._record.counted, ask, [*proposal.participants, *removed])

    def _has_stake(self, position: Ballot) -> bool:
        """Return whether the person has a veto, has voted directly, or has a ballot in any round."""
        person, records = position.person, self._journal.history.ballot_records
        if self._mandates[person].has_input or self._may_veto(position):
            return True
        return any(person in each.counted for each in records)

    def _infer_ballot(self, person: str, proposal: Proposal, options: Sequence[Option]) -> CountedBallot:
        """Only the twin can check several parts together, such as a day with an hour, so those stay in doubt."""
        position = recall_position(person, self._submissions, proposal) or Ballot(person=person)
        opinions = Opinions(proposal, {person: position})
        ballot = infer_ballot(person, opinions, options, self._journal.history.list_cast_ratings(person, options))
        if all(len(option.parts) == 1 for option in options):
            return ballot
        return ballot.replace(ratings=[each.add_unknown_constraints(["absent"]) for each in ballot.ratings])

    async def _tally(self, inputs: TallyInput) -> Result:
        if self._record.tally:
            return self._record.tally
        inputs = replace(inputs, now=self._journal.clock.now())
        verdict = build_verdict(self._context.complete(inputs), self._submissions, self._build_report())
        if self._config.wait_for_people:
            turnout = count_turnout(self._journal.history, verdict, self._members)
            verdict = verdict.replace(turnout=turnout)
        await self._context.advise_on_plan(verdict)
        await self._journal.write(VotesTallied(verdict=verdict))
        return verdict

    def _build_report(self) -> RoundReport:
        listed = self._journal.history.merge_candidates(self._record)
        accepted = self._journal.history.find_accepted(self._record)
        records = self._journal.history.ballot_records
        return RoundReport(listed, self._record.versions, self._journal.history.find_llm_failure(), accepted, records)

    async def _collect(
        self,
        phase: TwinPhase,
        answered: Container[str],
        ask: Callable[[str], Coroutine[Any, Any, RoomEvent]],
        people: Sequence[str] | None = None,
    ) -> None:
        """Ask everybody without an answer or absence in this phase, and journal each result as it arrives.

        A twin's time to answer starts when it is asked, not while it queues.
        """

        async def collect_one(person: str) -> None:
            try:
                answer = await ask(person)
            except VoteError as cause:
                await record_absence(self._journal, person, phase, cause)
                return
            await self._journal.write(answer)

        everybody = self._config.proposal.participants if people is None else people
        remaining = [who for who in everybody if who not in answered and (phase, who) not in self._record.absences]
        await _ask_all(remaining, collect_one, self._config.concurrent_twins if self._config.model else BATCH_SIZE)

    def _get_participant(self, person: str) -> Participant:
        if person not in self._participants:
            raise VoteError(f"{person} has no twin here")
        return self._participants[person]


def _sort_by_person[Answer](answers: Mapping[str, Answer]) -> list[Answer]:
    """No result may depend on the order in which twins answered."""
    return [answers[person] for person in sorted(answers)]
