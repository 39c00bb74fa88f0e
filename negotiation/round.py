"""One round of voting. The phases are the same in every mode, and each is journalled before the next.

    candidates -> positions -> pool -> [people's votes] -> sealed ballots -> [debate] -> tally
                      ^------------- a new version of the proposal -------'

A late or invalid answer is an absence. A twin that is absent from a later round keeps its last position, so no veto is
lost to a timeout.
"""

import asyncio
from collections import Counter
from collections.abc import Callable, Coroutine, Mapping, Sequence
from dataclasses import replace
from itertools import chain
from typing import Any

from pydantic import BaseModel

from negotiation.calls import RoundDeadline, call_twin, record_absence
from negotiation.context.round_context import RoundContext
from negotiation.debate import DebateRunner
from negotiation.deliberation import Bargaining, Deliberation
from negotiation.groups.grouping import form_clusters
from negotiation.groups.representatives import Nominee, select_representatives
from negotiation.history import RoundRecord, parse_payload
from negotiation.journal import RoomJournal, RoundSuperseded
from negotiation.mediation.interface import Mediator
from negotiation.mediation.standing import Standing
from negotiation.options.opinions import Opinions
from negotiation.options.pool import build_pool
from negotiation.outcomes.changes import can_recount_incrementally
from negotiation.outcomes.conclusion import build_verdict
from negotiation.outcomes.questions import build_approval_question
from negotiation.outcomes.terms import ask_about_terms
from negotiation.people.approvals import Approvals
from negotiation.people.mandate import build_mandates, infer_ballot
from negotiation.tally.inputs import TallyInput
from negotiation.validation import (
    list_labels,
    redact_ballot,
    redact_position,
    validate_ballot,
    validate_candidates,
    validate_position,
)
from negotiation.vetoes import list_overruled_options, overrule_positions
from parley.ballots import Absence, SealedBallot, SealedCandidates, SealedPosition
from parley.batching import BATCH_SIZE
from parley.context_checks import fill_shortlists
from parley.debate import Speech, Turn
from parley.errors import VoteError
from parley.journal import EpisodeKind
from parley.options import Option, make_option
from parley.ports import Participant
from parley.proposals import MAX_SMALL_ROOM, Proposal, format_option
from parley.rooms.groups import Grouping
from parley.rooms.pool import Pool
from parley.verdicts import Verdict

_PHASE_SHARE = 0.8  # of a large room's remaining time, so that slow positions leave time for the ballots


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


class _FormerMember:
    """Repeats, as a secret ballot, the last vote of a participant who has since left the project.

    Their twin may no longer be called. Dropping the vote could cost the quorum, would let removing a member remove a
    veto, and would reveal the ballot through the difference between two rounds.
    """

    def __init__(self, person: str, earlier: RoundRecord) -> None:
        self.person = person
        self._events = earlier

    async def propose_candidates(self, proposal: Proposal) -> SealedCandidates:
        """Of the candidates that they proposed, only those that the room chose stay in the vote."""
        proposed = self._events.read(SealedCandidates, "candidates:").get(
            self.person, SealedCandidates(person=self.person)
        )
        verdict = self._events.verdict
        choices = verdict.winner.choices if verdict and verdict.winner else ()
        chosen = {each.id for choice in choices for each in choice.candidates}
        kept = {name: tuple(each for each in own if each.id in chosen) for name, own in proposed.candidates.items()}
        return proposed.replace(candidates=kept, secret=True)

    async def take_position(self, proposal: Proposal) -> SealedPosition:
        position = self._events.read(SealedPosition, "position:").get(self.person, SealedPosition(person=self.person))
        return position.replace(secret=True, booking_version=None)

    async def vote(self, proposal: Proposal, options: Sequence[Option]) -> SealedBallot:
        opinions = Opinions(proposal, {self.person: await self.take_position(proposal)})
        inferred = infer_ballot(self.person, opinions, options)
        last = self._events.read(SealedBallot, "ballot:sealed:")[self.person]
        stances = tuple(last.find_stance(each.option) or each for each in inferred.stances)
        return last.model_copy(update={"stances": stances})

    async def speak(self, turn: Turn) -> Speech:
        """Their facts, needs and promises lapse. A candidate of theirs stays only if the room chose it."""
        verdict = self._events.verdict
        chosen = verdict.winner.parts if verdict and verdict.winner else frozenset[tuple[str, str]]()
        return Speech(moves=tuple(move for move in turn.restate if make_option(move.choices).parts & chosen))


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
        self._context = context
        self._journal, self._debate, self._mediator = journal, debate, mediator
        *earlier, self._record = journal.history.rounds
        past = _merge_events(earlier)
        voters = {key.removeprefix("ballot:sealed:") for key in past.events if key.startswith("ballot:sealed:")}
        former = {person: _FormerMember(person, past) for person in voters - participants.keys()}
        self._config = config = journal.history.get_config(self._record)
        everybody: Mapping[str, Participant] = {**participants, **former}
        self._participants = {
            person: everybody[person] for person in config.proposal.participants if person in everybody
        }
        self._submissions = journal.history.get_submissions(self._record)
        self._mandates = build_mandates(config.proposal.participants, config, self._submissions)
        self._deadline = RoundDeadline(config.answer_s, config.deadline_s)

    async def run(self) -> Verdict:
        """Run the remaining phases and return the verdict, which the room then commits.

        Raises:
            RoundSuperseded: A submission arrived before the ballots were cast.
            RoomSuspended: People's own votes are awaited.
        """
        inputs = await self._hold_ballot()
        while await self._deliberate(inputs):
            inputs = await self._hold_ballot()
        absences = list(self._record.read(Absence, "absence:").values())
        ballots = await self._keep_stored_revisions(inputs.ballots)
        return await self._tally(replace(inputs, ballots=ballots, absences=absences, moves=self._record.moves))

    async def _hold_ballot(self) -> TallyInput:
        """Collect positions and sealed ballots on the current version of the proposal."""
        await self._collect_candidates()
        await self._context.judge_new_options()
        proposal = self._add_terms(self._journal.history.build_proposal(self._record))
        twins = await self._collect_positions(proposal)
        positions = {person: self._mandates[person].apply_to_position(each, proposal) for person, each in twins.items()}
        counted = overrule_positions(self._config, proposal, positions)
        pool = await self._build_pool(proposal, counted)
        await self._wait_for_people(Opinions(proposal, twins), pool)
        if pool.options:
            await self._collect_ballots(proposal, pool, positions)
            await self._unseal(Opinions(proposal, positions), pool)
        sealed = dict(sorted(self._record.ballots.items()))
        await self._form_groups(proposal, positions, sealed)
        overruled = {x.id: self._record.list_vetoers(x) for x in pool.options if x.id in self._record.overruled_options}
        return TallyInput(
            self._config, proposal, counted, pool.options, [*sealed.values()], exact=pool.exact, overruled=overruled
        )

    async def _unseal(self, opinions: Opinions, pool: Pool) -> None:
        ballots, payload = self._read(SealedBallot, "ballot:sealed:").values(), dict[str, Any](round="sealed")
        if overruled := list_overruled_options(self._config, opinions, pool.options, ballots):
            payload["overruled"] = overruled
        await self._journal.write(EpisodeKind.UNSEALED, "unsealed", payload)

    async def _form_groups(
        self, proposal: Proposal, positions: Mapping[str, SealedPosition], ballots: Mapping[str, SealedBallot]
    ) -> None:
        """Journal a large room's opinion groups and representatives, so that a resumed room has the same."""
        if len(ballots) <= MAX_SMALL_ROOM or "groups" in self._journal:
            return
        voters = {who: each for who, each in positions.items() if who in ballots and self._config.is_elector(who)}
        clusters = form_clusters(Opinions(proposal, voters), {who for who, each in ballots.items() if each.secret})
        present = [
            who
            for who in ballots
            if f"position:{who}" in self._journal and not isinstance(self._participants.get(who), _FormerMember)
        ]
        self._config.make_rng("representatives").shuffle(present)
        news = {who for who in present if positions[who].has_news} - {each.speaker for each in self._record.turns}
        nominees = {x: Nominee(self._mandates[x].may_negotiate, ballots[x].secret, x in news) for x in present}
        grouping = Grouping(clusters=clusters, representatives=select_representatives(clusters, nominees))
        await self._journal.write(EpisodeKind.GROUPS, "groups", grouping.model_dump(mode="json"))

    async def _deliberate(self, inputs: TallyInput) -> bool:
        """Hold the debate that the room's mode asks for, and return whether it changed the proposal."""
        needed = max(2, self._config.quorum, (self._config.expected or 0) // 2 + 1)
        if not self._config.has_debate or len(inputs.ballots) < needed or "tally" in self._journal:
            return False
        return await (Bargaining if inputs.proposal.bargaining else Deliberation)(
            journal=self._journal,
            config=self._config,
            participants=self._participants,
            mandates=self._mandates,
            mediator=self._mediator,
            deadline=self._deadline,
            proposal=inputs.proposal,
            positions=inputs.positions,
            standing=Standing(self._config, inputs.options, {each.person: each for each in inputs.ballots}),
        ).run(self._debate)

    async def _keep_stored_revisions(self, sealed: Sequence[SealedBallot]) -> Sequence[SealedBallot]:
        """Earlier releases revised scores after the debate. Those revisions hold while no sealed ballot changes."""
        for record in () if self._config.negotiates else self._journal.history.completed_rounds[-1:]:
            if {x.person: x.stances for x in sealed} == {
                who: x.stances for who, x in record.read(SealedBallot, "ballot:sealed:").items()
            }:
                for key in (key for key in record.events if key.startswith("ballot:revision:")):
                    await self._journal.write(EpisodeKind.BALLOT, key, record.events[key].payload)
        revised = self._read(SealedBallot, "ballot:revision:")
        return [revised.get(each.person, each) for each in sealed]

    async def _collect_candidates(self) -> None:
        """Journal the twins' candidates for the open issues.

        LLMs word one idea differently, and a set would take every wording. So for a set they propose in turn, each
        seeing the labels so far, for up to a quarter of the room's time. In a large room, only the first 24 do.
        """
        proposal = self._add_terms(fill_shortlists(self._config.proposal))
        if not proposal.open_issues or self._record.is_incremental:
            return
        deadline, first = self._limit_phase(_PHASE_SHARE / 2), proposal.participants[:MAX_SMALL_ROOM]
        in_turn = self._config.model and any(each.picks_several for each in proposal.open_issues)

        async def ask(participant: Participant, person: str) -> SealedCandidates:
            events = (self._record.events.get(f"candidates:{each}") for each in first if in_turn)
            earlier = (self._record.parse(SealedCandidates, each) for each in events if each)
            labels = {each.label for one in earlier for own in one.candidates.values() for each in own}
            asked = proposal.model_copy(update={"proposed": tuple(sorted(labels))})
            position = await call_twin(person, participant.propose_candidates(asked), deadline)
            return SealedCandidates(
                person=person,
                candidates=validate_candidates(position, person, proposal),
                importing=position.importing,
                fallback=position.fallback,
                sources=position.sources,
                secret=position.secret,
            )

        for person in first if in_turn else ():
            if self._deadline.left_s > 0.75 * self._config.deadline_s:
                await self._collect("candidates", "candidates", EpisodeKind.POSITION, ask, [person])
        await self._collect("candidates", "candidates", EpisodeKind.POSITION, ask)

    def _add_terms(self, proposal: Proposal) -> Proposal:
        """Tell the twins how much the room shows, and to whom."""
        return proposal.model_copy(update={"disclosure": self._config.disclosure, "opened_by": self._config.opened_by})

    async def _collect_positions(self, proposal: Proposal) -> Mapping[str, SealedPosition]:
        """Return everybody's stances on the candidates, by person."""
        if not proposal.issues:
            proposed = self._read(SealedCandidates, "candidates:").values()
            return {x.person: SealedPosition(person=x.person, importing=x.importing, secret=x.secret) for x in proposed}
        names, deadline = list_labels(proposal), self._limit_phase(_PHASE_SHARE)

        async def ask(participant: Participant, person: str) -> SealedPosition:
            position = await call_twin(person, participant.take_position(proposal), deadline)
            known = validate_position(position, person, proposal)
            return redact_position(known, self._config.disclosure, names)

        await self._collect("positions", "position", EpisodeKind.POSITION, ask)
        submitters = (person for person, mandate in self._mandates.items() if mandate.has_input)
        known = {person: SealedPosition(person=person, secret=True) for person in submitters}
        known |= _merge_events(self._journal.history.ballot_records).read(SealedPosition, "position:")
        return {person: known[person] for person in sorted(known) if person in self._mandates}

    async def _build_pool(self, proposal: Proposal, positions: Mapping[str, SealedPosition]) -> Pool:
        if "pool" not in self._journal:
            packages = [make_option(move.choices) for move in self._record.changes if move.choices]
            drawn = (
                build_pool(proposal, positions, self._config.rule, self._config.make_rng("pool"), packages)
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
        if self._journal.history.has_new_submissions and not can_recount_incrementally(self._journal.history):
            raise RoundSuperseded

    async def _collect_ballots(self, proposal: Proposal, pool: Pool, positions: Mapping[str, SealedPosition]) -> None:
        """Collect ballots concurrently. None is revealed until everybody has voted or is absent."""
        names, opinions = list_labels(proposal, pool.options), Opinions(proposal, positions)
        sets = {issue.name for issue in proposal.issues if issue.picks_several}

        async def ask(participant: Participant, person: str) -> SealedBallot:
            try:
                ballot = await call_twin(person, participant.vote(proposal, pool.options), self._deadline)
                ballot = validate_ballot(ballot, person, pool.options)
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

    def _has_voted(self, person: str) -> bool:
        """Return whether the person voted directly or has a ballot in any round."""
        records = self._journal.history.ballot_records
        return self._mandates[person].has_input or any(f"ballot:sealed:{person}" in each.events for each in records)

    async def _tally(self, inputs: TallyInput) -> Verdict:
        if "tally" not in self._journal:
            verdict = build_verdict(self._context.complete(inputs), self._submissions)
            verdict = self._report_llm_use(self._report_debate(verdict))
            await self._journal.write(EpisodeKind.TALLY, "tally", _to_payload(verdict))
        return parse_payload(Verdict, self._journal["tally"])

    def _report_debate(self, verdict: Verdict) -> Verdict:
        """Add the result of the first ballot if the debate changed it, and the questions about terms."""
        if not self._record.moves:
            return verdict
        listed = self._journal.history.merge_candidates(self._record)
        if versions := self._record.versions:
            first, last = versions[0].previous_leader, verdict.winner and format_option(verdict.winner, listed.issues)
            verdict = verdict.model_copy(update={"before_debate": None if first == last else first or ""})
        asked = ask_about_terms(verdict, listed, Approvals(self._submissions.values()))
        return verdict.model_copy(update={"questions": (*verdict.questions, *asked)})

    def _report_llm_use(self, verdict: Verdict) -> Verdict:
        """Add the fallbacks and rejections of parsing the question and of every twin."""
        positions = [
            each for phase in ("candidates:", "position:") for each in self._read(SealedPosition, phase).values()
        ]
        positions += (
            each for record in self._record.earlier for each in record.read(SealedPosition, "position:").values()
        )
        answers = [*positions, *self._record.turns, self._journal.history.get_context()]
        fallbacks = dict.fromkeys([*self._config.fallbacks, *(each.fallback for each in answers if each.fallback)])
        rejected = sum((Counter(each.rejected) for each in answers), Counter(self._config.rejected))
        return verdict.model_copy(update={"fallbacks": tuple(fallbacks), "rejected": dict(rejected)})

    async def _collect(
        self,
        phase: str,
        prefix: str,
        kind: EpisodeKind,
        ask: Callable[[Participant, str], Coroutine[Any, Any, BaseModel | dict[str, Any]]],
        people: Sequence[str] | None = None,
    ) -> None:
        """Ask everybody without an answer or absence in this phase, and journal each result as it arrives.

        A twin's time to answer starts when it is asked, not while it queues.
        """
        write = self._journal.write_batched if self._config.is_large else self._journal.write

        async def collect_one(person: str) -> None:
            try:
                answer = await ask(self._get_participant(person), person)
            except VoteError as cause:
                await record_absence(self._journal, person, phase, cause)
                return
            payload = _to_payload(answer) if isinstance(answer, BaseModel) else answer
            if kind is EpisodeKind.BALLOT:
                payload |= {"proposal": self._config.proposal.id, "project": self._config.proposal.project}
            await write(kind, f"{prefix}:{person}", payload)

        everybody = self._config.proposal.participants if people is None else people
        done = self._journal
        remaining = [p for p in everybody if f"{prefix}:{p}" not in done and f"absence:{phase}:{p}" not in done]
        if self._config.is_large and len(remaining) > 1:  # a deadline must not always cut off the same people
            self._config.make_rng("queue").shuffle(remaining)
        await _ask_all(remaining, collect_one, self._config.concurrent_twins if self._config.model else BATCH_SIZE)

    def _limit_phase(self, share: float) -> RoundDeadline:
        return self._deadline.take_share(share) if self._config.is_large else self._deadline

    def _get_participant(self, person: str) -> Participant:
        if person not in self._participants:
            raise VoteError(f"{person} has no twin here")
        return self._participants[person]

    def _read[Read: (SealedCandidates, SealedPosition, SealedBallot)](
        self, kind: type[Read], prefix: str
    ) -> dict[str, Read]:
        """Return the answers of one phase, sorted by person."""
        return dict(sorted(self._record.read(kind, prefix).items()))


def _merge_events(records: Sequence[RoundRecord]) -> RoundRecord:
    """Return a record with the latest event of each key."""
    merged = replace(records[-1], events={}) if records else RoundRecord()
    for record in records:
        merged.events |= record.events
    return merged


def _to_payload(value: BaseModel) -> dict[str, Any]:
    return value.model_dump(mode="json")
