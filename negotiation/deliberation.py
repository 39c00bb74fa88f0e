"""The debate that follows one sealed ballot, and the new version of the proposal that it may lead to."""

import logging
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from uuid import UUID

from negotiation.calls import RoundDeadline, call_twin, record_absence
from negotiation.debate import DebateRunner
from negotiation.journal import RoomJournal
from negotiation.mediation.interface import MediationRequest, Mediator
from negotiation.mediation.rules import MoveRules
from negotiation.mediation.speakers import Agenda, Call
from negotiation.mediation.standing import Standing
from negotiation.mediation.thread import Thread
from negotiation.options.amendments import add_candidates, list_amendable
from negotiation.options.opinions import Opinions
from negotiation.options.pool import resolve_package
from negotiation.people.approvals import Approvals
from negotiation.people.mandate import OwnVote
from negotiation.state import RoundRecord
from parley.ballots import Ballot, CountedBallot, Move, ProposalVersion
from parley.cost import Cost, collect_costs
from parley.debate import MAX_MOVES_PER_TURN, MEDIATOR, DebateView, MoveRejected, Speech, Stage, Turn
from parley.disclosure import anonymise_move
from parley.errors import VoteError
from parley.events.room import DebateEnded, MoveMade, ProposalAmended, TurnTaken
from parley.identity import derive_id
from parley.llm.deadline import get_llm_time, limit_llm_time
from parley.moves import order_moves
from parley.options import make_option
from parley.ports import Participant
from parley.proposals import Proposal, format_option
from parley.rooms.config import RoomConfig

log = logging.getLogger(__name__)

MAX_SPEAKERS = 12  # on one version, however many people vote
_MAX_DEBATED_VERSIONS = 3
_MAX_TWIN_ADDITIONS = 5  # With the mediator's three, an LLM rates what is new on a ballot in one call.
_TIMER_TOLERANCE_S = 0.01  # An event loop may end a timeout slightly early.


@dataclass
class Deliberation:
    """A `negotiation.debate.Debate` whose state is the journal's current round. Mappings are by person ID."""

    journal: RoomJournal
    config: RoomConfig
    participants: Mapping[str, Participant]
    mandates: Mapping[str, OwnVote]
    mediator: Mediator
    deadline: RoundDeadline
    proposal: Proposal
    positions: Mapping[str, Ballot]
    standing: Standing

    async def run(self, runner: DebateRunner) -> bool:
        """Debate if anybody is due to speak, and return whether a new version now needs another ballot."""
        if not (self.config.speeches and self._ballots):
            return False
        await self._restate()
        is_current = bool(self._thread.current_turns) or not self._list_changes()
        if is_current and self._thread.debated_versions < _MAX_DEBATED_VERSIONS:
            await self._debate(runner)
        if not (changes := self._list_changes()):
            return False
        leader = format_option(self.standing.leader, self.proposal.issues) if self.standing.leader else None
        amended = ProposalVersion(number=self._record.version + 1, changes=tuple(changes), previous_leader=leader)
        await self.journal.write(ProposalAmended(version=amended))
        return True

    @cached_property
    def speakers(self) -> Sequence[str]:
        """The twins in a seeded order, and then the mediator."""
        order = sorted(self._ballots)
        self.config.make_rng("order").shuffle(order)
        return [*order, MEDIATOR]

    @property
    def tokens_left(self) -> int:
        """What remains of the round's token budget."""
        return self.config.debate_tokens - sum(each.cost.tokens for each in self._thread.new_turns)

    @property
    def seconds_left(self) -> float:
        """The time until half of the round's is used. The first ballot fitted into that, so another fits after it."""
        return self.deadline.left_s - self.deadline.total_s / 2

    def is_agreed(self) -> bool:
        """Return whether nobody is due to speak, and all have offered, accepted or secretly favour one option."""
        if self.select_speaker():
            return False
        moves, ballots = self._record.moves, self._ballots
        backed = {(move.option if move.kind == "accept" else move.package, move.speaker) for move in moves}
        return any(
            all(
                person in self.standing.list_content(option) if ballot.secret else (option, person) in backed
                for person, ballot in ballots.items()
            )
            for option, _ in backed
            if option
        )

    def select_speaker(self) -> str | None:
        """Return who speaks next. If time or tokens run short, the mediator goes first, so that there is a draft."""
        if self._thread.is_exhausted or self.journal.history.find_llm_failure() == "unavailable":
            return None
        due = [call.speaker for call in self._build_agenda().list_calls()]
        is_late = self.seconds_left < self.deadline.total_s / 10
        if MEDIATOR in due and (is_late or self.tokens_left < self.config.debate_tokens / 10):
            return MEDIATOR
        return next(iter(due), None)

    @property
    def transcript(self) -> list[Move]:
        """The round's moves so far, as every speaker may know them."""
        return _conceal_speakers(self._record.moves)

    async def take_turn(self, speaker: str, heard: Sequence[Move], restate: Sequence[Move] = ()) -> Speech:
        """Call a speaker who has `heard` these moves, and journal its turn and valid moves in one transaction."""
        own = {move.id: move for move in self._record.moves if move.speaker == speaker}
        heard = [own.get(move.id, move) for move in heard]
        view, earlier = self._build_view(speaker, heard, is_restating=bool(restate)), self._record.moves
        due = [] if restate else self._build_agenda().list_calls()
        call = next((each for each in due if each.speaker == speaker), Call(speaker))
        with limit_llm_time(None if get_llm_time() is None else self.seconds_left):
            speech = await self._call(speaker, call.stage, view, restate)
        moves = list[Move]()
        for move in speech.moves[: max(MAX_MOVES_PER_TURN, len(restate))]:
            try:
                moves.append(self._check(move, speaker, view, [*earlier, *moves], restate))
            except MoveRejected as error:
                log.info("a move was dropped: %s", error.reason)
        turn = TurnTaken(
            speaker=speaker,
            version=view.version,
            moves=tuple(range(len(earlier) + 1, len(earlier) + len(moves) + 1)),
            restated=bool(restate),
            cues=call.cues,
            cost=speech.cost,
            met_outage=speech.llm_failure == "unavailable" and self.seconds_left > _TIMER_TOLERANCE_S,
        )
        await self.journal.write(*(MoveMade(move=move) for move in moves), turn)
        return speech.replace(moves=_conceal_speakers(moves))

    @property
    def _record(self) -> RoundRecord:
        return self.journal.history.current

    @cached_property
    def _thread(self) -> Thread:
        return Thread(self.journal.history)

    @cached_property
    def _awaits_opinions(self) -> bool:
        """Whether most people have no known opinion on the organiser's list, which leaves nothing to mediate."""
        ballots = self.standing.ballots.values()
        silent = sum(not any(each.is_clear for each in ballot.ratings) for ballot in ballots)
        may_settle = self.config.wait_for_people or not self.standing.is_deadlocked
        return may_settle and not self.config.proposal.open_issues and 2 * silent >= len(ballots)

    @cached_property
    def _ballots(self) -> Mapping[str, CountedBallot]:
        """The ballots of those who debate."""
        return {person: self.standing.ballots[person] for person in self._present[:MAX_SPEAKERS]}

    @cached_property
    def _present(self) -> list[str]:
        """The twins that could debate: first those with news, then those with an argument, and otherwise by lot."""

        def rank(person: str) -> tuple[bool, bool, UUID]:
            position = self.positions.get(person) or Ballot(person=person)
            return not position.has_news, not position.has_argument, derive_id("speaker", self.config.seed, person)

        return sorted(self.standing.ballots.keys() & self.participants.keys(), key=rank)

    @cached_property
    def _opinions(self) -> Opinions:
        return Opinions(self.proposal, self.positions)

    @cached_property
    def _approvals(self) -> Approvals:
        return Approvals(self.journal.history.get_submissions(self._record).values())

    async def _debate(self, runner: DebateRunner) -> None:
        is_due = not self._record.is_debated if self._thread.current_turns else self.select_speaker()
        if is_due:
            await self.journal.write(DebateEnded(ended_by=await runner(self)))

    async def _restate(self) -> None:
        """Let speakers repeat the last round's moves without an LLM, up to where they need another ballot."""
        for moves in self._thread.list_unrestated():
            if moves[0].version > self._record.version and self._list_changes():
                return
            await self.take_turn(moves[0].speaker, self.transcript, moves)

    def _build_agenda(self) -> Agenda:
        twins = [each for each in self.speakers if each != MEDIATOR and ("debate", each) not in self._record.absences]
        return Agenda(
            thread=self._thread,
            config=self.config,
            proposal=self.proposal,
            submissions=self.journal.history.get_submissions(self._record),
            positions=self.positions,
            standing=self.standing,
            twins=twins,
            has_mediator=not self._awaits_opinions,
            may_write=bool(self._list_extendable(MEDIATOR)),
            is_amended=bool(self._list_changes()),
        )

    def _list_extendable(self, speaker: str) -> tuple[str, ...]:
        """Twins add to the organiser's list in a deadlock. A mediator with an LLM also writes for a split room."""
        asked, standing, names = self.config.proposal, self.standing, list[str]()
        is_writer = speaker == MEDIATOR and bool(self.config.model)
        has_text = standing.leader is not None and bool(standing.leader.text)
        for issue in list_amendable(asked):
            is_stuck = standing.is_deadlocked and issue.judges_candidates
            is_disputed = (standing.is_split or has_text) and not issue.offers_times
            if issue in asked.open_issues or is_stuck or (is_writer and is_disputed):
                names.append(issue.name)
        return tuple(names)

    def _is_full(self, speaker: str, moves: Sequence[Move]) -> bool:
        """Whether twins with an LLM have added as many candidates as they may for the next ballot."""
        parts = {
            part for move in moves if move.version == self._record.version for part in make_option(move.choices).parts
        }
        added = sum(self.proposal.find_candidate(*part) is None for part in parts)
        return bool(self.config.model) and speaker != MEDIATOR and added >= _MAX_TWIN_ADDITIONS

    def _build_view(self, speaker: str, heard: Sequence[Move], *, is_restating: bool) -> DebateView:
        proposal, extendable = self.proposal, self._list_extendable(speaker)
        if is_restating:
            proposal = add_candidates(proposal, self._record.moves)
            extendable = tuple(each.name for each in list_amendable(self.config.proposal))
        elif self._build_agenda().is_closing or self._is_full(speaker, self._record.moves):
            extendable = ()
        return DebateView(
            proposal=proposal,
            options=self.standing.options,
            leader=self.standing.leader,
            moves=tuple(order_moves(heard)),
            extendable=extendable,
            version=self._record.version,
            is_amended=bool(self._list_changes()),
        )

    async def _call(self, speaker: str, stage: Stage, view: DebateView, restate: Sequence[Move]) -> Speech:
        if speaker == MEDIATOR:
            return Speech(moves=tuple(restate)) if restate else await self._call_mediator(view)
        is_present = speaker in self.participants and speaker in self.standing.ballots
        if is_present and ("debate", speaker) not in self._record.absences:
            ratings = self.positions[speaker].ratings if speaker in self.positions else ()
            turn = Turn(
                **dict(view),
                ballot=self.standing.ballots[speaker],
                ratings=ratings,
                stage=stage,
                restate=tuple(restate),
            )
            try:
                return await call_twin(speaker, self.participants[speaker].speak(turn), self.deadline)
            except VoteError as cause:
                await record_absence(self.journal, speaker, "debate", cause)
        return Speech()

    async def _call_mediator(self, view: DebateView) -> Speech:
        silent = self._present[MAX_SPEAKERS:]
        request = MediationRequest(
            **dict(view),
            positions={person: each for person, each in self.positions.items() if person not in silent},
            ruled_out=self.standing.list_vetoed(),
            has_only_searched=self._build_agenda().has_only_searched,
        )
        with collect_costs(costs := list[Cost]()):
            try:
                speech = await call_twin(MEDIATOR, self.mediator.draft(request), self.deadline)
            except VoteError as cause:
                log.warning("the mediator made no draft: %s", cause)
                speech = Speech()
        return speech.replace(cost=sum(costs, speech.cost))

    def _check(
        self, move: Move, speaker: str, view: DebateView, earlier: Sequence[Move], restate: Sequence[Move]
    ) -> Move:
        if restate:
            move = _check_restated(move, restate)
        elif self.config.model and self._thread.debated_versions >= _MAX_DEBATED_VERSIONS - 1:
            move = _admit_last_word(move)
        ballot = self.standing.ballots.get(speaker)
        rules = MoveRules(
            view.proposal,
            view.options,
            () if not restate and self._is_full(speaker, earlier) else view.extendable,
            ballot,
            self._approvals,
            self.positions.get(speaker),
            self.mandates[speaker].vote if ballot else {},
        )
        return rules.check(move, earlier)

    def _list_changes(self) -> list[Move]:
        """Return the moves that the last ballot did not take into account. Words alone are never among them."""
        counted = {each.key for each in self.proposal.claims}
        scored = {each.id for each in self.standing.options}

        def is_change(move: Move) -> bool:
            if move.claim:
                return move.claim.counts != (move.claim.key in counted)
            if move.version != self._record.version or not (move.commitment or move.choices):
                return False
            option = make_option(move.choices)
            if move.commitment or not all(self.proposal.find_candidate(*part) for part in option.parts):
                return True
            return option.id not in scored and resolve_package(option, self._opinions) is not None

        return list(filter(is_change, self._approvals.settle_claims(self._record.moves)))


def _check_restated(move: Move, originals: Sequence[Move]) -> Move:
    """A recount adds no move, and confirms no claim."""
    original = next((each for each in originals if each.key == move.key), None)
    if original is None:
        raise MoveRejected("move_invalid")
    if move.claim and original.claim and not original.claim.counts:
        return move.replace(claim=move.claim.replace(status="unconfirmed"))
    return move


def _admit_last_word(move: Move) -> Move:
    """Only what code applies is worth another ballot. Any other fact is heard, and counts once it is confirmed."""
    if move.commitment and not move.commitment.need:
        raise MoveRejected("move_options_closed")
    claim = move.claim
    if claim is None or claim.denies or (claim.candidate and claim.fact and claim.fact.typed_values):
        return move
    return move.replace(claim=claim.replace(status="unconfirmed"))


def _conceal_speakers(moves: Sequence[Move]) -> list[Move]:
    return [anonymise_move(move) if move.secret else move for move in moves]
