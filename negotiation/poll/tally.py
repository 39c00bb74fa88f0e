"""Count a room. The result is a pure function of the twins' ballots and people's own votes.

ballots and own votes -> listed options -> voting rule -> questions
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from statistics import fmean

from negotiation.poll.attendance import (
    confirm_acceptance,
    excuse_absences,
    list_best_attended,
    list_missed_times,
    list_not_attending,
)
from negotiation.poll.confirmations import Confirmations
from negotiation.poll.counted import apply_own_vote, count_ballot
from negotiation.poll.own_vote import OwnVote
from negotiation.poll.pool import build_pool, select_members
from negotiation.poll.questions import ask_to_mark, select_questions
from negotiation.poll.turnout import count_turnout
from negotiation.poll.unknowns import (
    collect_impossible,
    collect_unknown_owners,
    find_unknowns,
    level_unknowns,
    turn_against,
)
from negotiation.poll.winner import Ending, TallyInput, find_winner, list_silent
from negotiation.shared.opinions import Opinions
from negotiation.shared.state import RoomHistory
from negotiation.shared.validation import recall_ballot
from parley.context import ContextCheck
from parley.issues.choice import SubsetIssue
from parley.options import Option
from parley.rooms.ballots import Ballot, CountedBallot, Rating
from parley.rooms.context_checks import apply_context, check_choices, list_joint_violations, list_violations
from parley.rooms.outcomes import Attendance, Member
from parley.rooms.question import RoomQuestion
from parley.rooms.results import Pool, Result, Tally, VetoedPart, VetoRecord

_AGAINST_BELOW = 2.25
"""The score under which a person is against something. A smaller distance from neutral may be only caution."""

_LUKEWARM_BELOW = 3.25
"""Halfway between no opinion and "I like it"."""


@dataclass(frozen=True)
class Count:
    """One count of a poll.

    Attributes:
        proposal: The question with every candidate that was counted.
        counted: Each person's ratings on the options of the `pool`.
        is_deadlocked: Each option is ruled out, has somebody against it, or leaves most people cold.
    """

    proposal: RoomQuestion
    pool: Pool
    counted: dict[str, CountedBallot]
    result: Result
    is_deadlocked: bool


def count_room(history: RoomHistory, now: datetime, members: Collection[str], known: Sequence[Pool] = ()) -> Count:
    """Count the current round. With tasks, this may block for seconds.

    Args:
        now: Earlier times cannot win.
        members: Who has access to the room. Only they are awaited.
        known: Pools that are not journalled yet, whose task plans need not be solved again.
    """
    teller = _Teller(history, now)
    contest = teller.hold_contest(known)
    result = teller.build_result(contest)

    pool = contest.inputs.pool
    counted = {ballot.person: ballot for ballot in contest.counted}
    if teller.config.wait_for_people:
        record = replace(history.current, pool=pool, counted=counted)
        turnout = count_turnout(history, record, result, members, teller.votes)
        result = result.replace(turnout=turnout)

    return Count(
        proposal=teller.proposal,
        pool=pool,
        counted=counted,
        result=result,
        is_deadlocked=_is_deadlocked(contest.inputs),
    )


@dataclass(frozen=True)
class _Contest:
    """Who wins.

    Attributes:
        counted: The ballots of `inputs`, still with the vetoes against an option that the organiser has `accepted`.
    """

    inputs: TallyInput
    counted: Sequence[CountedBallot]
    ending: Ending
    accepted: Attendance | None = None


class _Teller:
    """Gathers the ballots of the current round, and takes them through the steps of a count."""

    def __init__(self, history: RoomHistory, now: datetime) -> None:
        self._history = history
        self._record = history.current
        self._now = now
        self._submissions = history.get_submissions(self._record)
        self.config = history.get_config(self._record)

        merged = history.merge_candidates(self._record)
        self.proposal = apply_context(merged)
        self._excluded = list_violations(merged)

        self.votes = {person: OwnVote(person, self._submissions) for person in sorted(self.config.veto_holders)}
        self._ballots = {ballot.person: ballot for ballot in self._gather_ballots()}

    def _gather_ballots(self) -> Iterator[Ballot]:
        """Yield the ballot of each person who holds a veto, with their own vote applied.

        An absent twin keeps its last ballot. Somebody who was removed and has no veto leaves no trace.
        """
        for person, own in self.votes.items():
            cast = self._record.ballots.get(person) or recall_ballot(person, self._submissions, self.proposal)
            if cast is None and not own.is_given:
                continue

            cast = level_unknowns(cast) if cast else Ballot(person=person)
            is_removed = person in self.config.removed
            ballot = apply_own_vote(cast, own, self.proposal, is_removed=is_removed)
            if not is_removed or _may_veto(ballot):
                yield ballot

    def hold_contest(self, known: Sequence[Pool]) -> _Contest:
        """Apply the voting rule. The task plans in `known` pools are reused."""
        inputs = self._count_options(self._ballots, known)
        ending = find_winner(inputs)
        offer = self._history.find_accepted(self._record) if ending.outcome == "all_vetoed" else None
        accepted = confirm_acceptance(inputs, offer) if offer else None
        if accepted:
            excused = excuse_absences(inputs, accepted)
            return _Contest(excused, inputs.counted, find_winner(excused), accepted)
        return _Contest(inputs, inputs.counted, ending)

    def _count_options(self, ballots: Mapping[str, Ballot], known: Sequence[Pool]) -> TallyInput:
        """Build the pool of options, and everybody's ratings on them."""
        opinions = Opinions(self.proposal, ballots, self._now)
        last_filled = next((record.pool for record in reversed(self._history.rounds) if record.options), None)
        earlier = list(filter(None, (self._record.pool, last_filled, *known)))
        pool = build_pool(opinions, self.config.make_rng("pool"), earlier)
        counted = [
            count_ballot(person, self.votes[person], opinions, pool.options) for person in ballots if pool.options
        ]
        return TallyInput(self.config, opinions, pool, counted, list(self._record.absences.values()), self._excluded)

    def build_result(self, contest: _Contest) -> Result:
        """Build the result of a contest, with who attends, what is still in doubt, and what people are asked."""
        inputs = contest.inputs
        ending = contest.ending
        winner = contest.ending.winner
        members = _list_members(inputs) if winner else ()
        not_attending = list_not_attending(inputs, winner, contest.accepted) if winner else ()
        context = _cite_context(inputs, winner)

        confirmations = Confirmations(inputs, ending, self._submissions, self.votes, members, not_attending)
        pending = tuple(confirmations.list_pending(context))
        decisive = self._list_decisive(contest)
        delegating = {person for person, own in self.votes.items() if own.has_delegated}
        awaited = self._list_awaited(contest.inputs.opinions) - delegating
        required = confirmations.list_questions()
        questions = select_questions(inputs, ending, required, awaited | decisive, delegating, self._submissions)
        blind_questions = None
        if self.config.is_secret:
            blind_questions = (*confirmations.list_blind_questions(), *map(ask_to_mark, sorted(awaited)))

        llm_failure = self._history.find_llm_failure()
        silent = list_silent(inputs)
        ballots = self._ballots.values()
        is_unheard = any((ballot.gaps or ballot.is_awaited) and ballot.scored_by == "twin" for ballot in ballots)
        is_blind = ending.outcome == "decided_by_few" and len(silent) == inputs.present
        is_incomplete = _is_incomplete(inputs, ending, has_gaps=bool(llm_failure or is_unheard))

        result = Result(
            outcome="incomplete" if is_incomplete else ending.outcome,
            winner=winner,
            tally=_build_tally(inputs, ending),
            provisional=bool(winner and (pending or llm_failure == "unavailable")),
            is_best_guess=bool(winner and (decisive or is_blind)),
            pending=pending,
            is_reading=any(ballot.importing for ballot in ballots),
            awaits_text=any(ballot.is_awaited for ballot in ballots),
            questions=tuple(questions),
            blind_questions=blind_questions,
            members=members,
            ineligible=tuple(contest.inputs.eligibility.ineligible),
            best_attended=list_best_attended(inputs) if ending.outcome == "all_vetoed" else (),
            accepted=contest.accepted if winner else None,
            not_attending=not_attending,
            missed=list_missed_times(inputs, winner) if winner else (),
            awaited=tuple(sorted(awaited)),
            context=context,
            llm_failure=llm_failure,
        )
        return result.replace(replaces=self.proposal.project_context.supersedes) if result.is_firm else result

    def _list_decisive(self, contest: _Contest) -> set[str]:
        """Return the people whose unknown ratings could change the winner, or bring one about."""
        winner = contest.ending.winner
        if contest.accepted:
            return set()

        opinions = contest.inputs.opinions
        unknowns = find_unknowns(opinions, self.votes, ignored=collect_impossible(opinions))
        if winner is None:
            return set(unknowns) if contest.ending.outcome in ("no_opinion", "none_acceptable") else set()

        if unknowns:
            worst_case = self._count_options(turn_against(winner, unknowns, opinions), [contest.inputs.pool])
            ending = find_winner(worst_case)
            still_wins = ending.winner is not None and winner.id in (ending.winner.id, *ending.drawn)
            if not still_wins:
                return set(unknowns)
        return collect_unknown_owners(winner, opinions)

    def _list_awaited(self, opinions: Opinions) -> set[str]:
        """Return who answered before an idea was added on which their rating is unknown. The room waits for them.

        A secret poll also waits for ideas that are ruled out, or it would reveal somebody's no.
        """
        if not self.config.wait_for_people:
            return set()

        open_to_ideas = {issue.name for issue in self.proposal.issues if issue.takes_ideas}
        ignored = set() if self.config.is_secret else collect_impossible(opinions)
        awaited = set()
        for person, targets in find_unknowns(opinions, self.votes, ignored).items():
            ideas = [(issue, id) for issue, id in targets if issue in open_to_ideas]
            if any(map(self.votes[person].is_new, ideas)):
                awaited.add(person)
        return awaited


def _may_veto(ballot: Ballot) -> bool:
    """Return whether a ballot holds anything that could rule an option out."""
    has_veto = any(rating.veto or rating.avoidable_veto for rating in ballot.index_ratings().values())
    return has_veto or bool(ballot.clashes)


def _is_incomplete(inputs: TallyInput, ending: Ending, *, has_gaps: bool) -> bool:
    """Return whether a winner may be missing only because the search was cut short or the count `has_gaps`.

    A gap is a failure of the LLM, or a twin's incomplete ballot. A veto on a listed option holds whatever is missing.
    """
    if ending.winner:
        return False
    if ending.outcome == "no_candidates" and not inputs.pool.exact:
        return True
    if ending.outcome in ("all_vetoed", "none_acceptable"):
        return has_gaps and any(issue.takes_ideas for issue in inputs.config.question.open_issues)
    return has_gaps


def _cite_context(inputs: TallyInput, winner: Option | None) -> tuple[ContextCheck, ...]:
    """Return what the project's context ruled out, and what it says about the result."""
    checks = [*inputs.excluded, *list_joint_violations(inputs.proposal)]
    checks += check_choices(inputs.proposal, winner.choices if winner else ())
    return tuple(dict.fromkeys(checks))


def _list_members(inputs: TallyInput) -> tuple[Member, ...]:
    """Return for each item of every set whether it is in, optional or out."""
    sets = (issue for issue in inputs.proposal.issues if isinstance(issue, SubsetIssue))
    return tuple(member for issue in sets for member in select_members(issue, inputs.opinions))


def _build_tally(inputs: TallyInput, ending: Ending) -> Tally:
    """Record how a count went: its rule, vetoes, absences, quorum and any tie."""
    config = inputs.config
    return Tally(
        rule=config.rule,
        vetoes=tuple(_list_vetoes(inputs)),
        absences=tuple(sorted(inputs.absences, key=lambda absence: absence.person)),
        quorum=config.quorum,
        present=inputs.present,
        seed=config.seed,
        tied=ending.drawn,
        config_hash=config.hash,
    )


def _list_vetoes(inputs: TallyInput) -> Iterator[VetoRecord]:
    """Yield the vetoes against options, then those against candidates that are in no option."""
    options = {option.id: option for option in inputs.options}
    for ballot in inputs.counted:
        for rating in ballot.ratings:
            if rating.veto:
                person = ballot.person
                id = rating.option
                parts = _list_vetoed_parts(inputs, person, options[id])
                yield VetoRecord(person=person, option=id, veto=rating.veto, label=inputs.labels[id], parts=parts)

    offered = {part for option in inputs.options for part in option.parts}
    for issue in inputs.proposal.issues:
        for candidate in issue.candidates:
            if (issue.name, candidate.id) in offered:
                continue
            parts = (VetoedPart(issue=issue.name, candidate=candidate.id),)
            for person, veto in inputs.opinions.collect_vetoes(issue, candidate.id).items():
                yield VetoRecord(person=person, option=candidate.id, veto=veto, label=candidate.label, parts=parts)


def _list_vetoed_parts(inputs: TallyInput, person: str, option: Option) -> tuple[VetoedPart, ...]:
    """Return the parts for which a person vetoes an option. There are none if they veto only the whole."""
    parts = sorted(option.parts)
    if len(parts) > 1:
        parts = [part for part in parts if inputs.opinions.get_rating(person, *part).veto]
    return tuple(VetoedPart(issue=issue, candidate=candidate) for issue, candidate in parts)


def _is_against(rating: Rating) -> bool:
    """Return whether a rating is a clear opinion against something."""
    return rating.is_clear and rating.score < _AGAINST_BELOW


def _is_deadlocked(inputs: TallyInput) -> bool:
    """Return whether each option is ruled out, has somebody against it, or leaves most people lukewarm."""
    for option in inputs.eligibility.options:
        clear = [rating for rating in inputs.collect_ratings(option).values() if rating.is_clear]
        is_lukewarm = 2 * len(clear) > inputs.present and fmean(rating.score for rating in clear) < _LUKEWARM_BELOW
        if option.id in inputs.viable and not (is_lukewarm or any(map(_is_against, clear))):
            return False
    return True
