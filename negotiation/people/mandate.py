"""Apply a person's own input to their twin's position and ballot."""

from collections.abc import Iterable, Sequence
from functools import partial

from negotiation.options.opinions import Opinions
from negotiation.people.consent import Consent
from negotiation.people.own_input import OwnInput, OwnMark
from negotiation.people.refusals import Refusals
from negotiation.people.submissions import Submissions
from parley.ballots import OWN_VOTE_REASON, IssueStance, SealedBallot, SealedPosition, SealedStance, Veto
from parley.options import EVEN_ODDS, NO_OPINION, Candidate, Choice, Option
from parley.proposals import Proposal
from parley.questions import Issue
from parley.rooms.config import RoomConfig
from parley.scoring import JointCheck, OptionScorer

ACCEPTED_SCORE = 3.5
"""The minimum score of a candidate that the person accepted: the same as free time in a calendar."""


class Mandate:
    """How far a twin speaks for one person in one round.

    Args:
        person: The person's ID.
        config: Says whether they were removed, in which case only their vetoes count.
        submissions: Those that the round includes.

    Attributes:
        has_input: The person has voted or answered about a candidate or an option.
        unseen_times: The times that were added after their vote, and need an answer.
    """

    def __init__(self, person: str, config: RoomConfig, submissions: Submissions) -> None:
        self._person = person
        self._own = own = OwnInput(person, submissions)
        self.has_input = own.is_given
        self.unseen_times = own.unseen_times
        self._is_removed = person in config.removed

    @property
    def is_unrestricted(self) -> bool:
        """Whether the twin's scores count unchanged."""
        return not (self._own.marks or self._own.scores or self._is_removed)

    @property
    def vote(self) -> dict[tuple[str, str], float]:
        """The scores cast by hand, by issue name and candidate ID. A part of whole options has that of the best."""
        scores = dict[tuple[str, str], float]()
        for option in sorted(self._own.scores.values(), key=lambda each: each.score):
            scores |= dict.fromkeys(option.parts, option.score)
        return scores | self._own.cast

    def has_cleared(self, option: str, issue: str, candidate: str, evidence: str) -> bool:
        """Return whether the person accepted this candidate despite a constraint ID or `PendingReason`.

        Args:
            option: The ID of the option that contains the candidate.
            issue: The issue's name.
            candidate: The candidate's ID.
            evidence: The constraint's evidence ID, or a `PendingReason`.
        """
        return evidence in self._own.get_consent((issue, candidate), option).doubts

    def apply_to_position(self, original: SealedPosition, proposal: Proposal) -> SealedPosition:
        """Return the twin's position with the person's own input applied."""
        if self.is_unrestricted and not self.has_input:
            return original
        opinions = Opinions(proposal, {self._person: original})
        stances = []
        for issue in proposal.issues:
            if issue.concerns(self._person):
                own = self._resolve_issue(issue, opinions)
                stances.append(IssueStance(issue=issue.name, stances=self._drop_removed_scores(own)))
        if self._is_removed:
            return SealedPosition(person=self._person, stances=tuple(stances), scored_by="nobody", secret=True)
        return original.replace(
            stances=stances,
            proposals=original.proposals if self.is_unrestricted else (),
            scored_by="person" if self._own.has_voted else "twin",
        )

    def apply_to_ballot(self, original: SealedBallot, opinions: Opinions, options: Sequence[Option]) -> SealedBallot:
        """Return the twin's ballot with the person's own input applied.

        `opinions` must be built from the results of `apply_to_position`.
        """
        refusals = Refusals(self._person, self._own, opinions.proposal)
        by_id = {option.id: option for option in options}
        stances = []
        for twin_stance in original.stances:
            stance = self._resolve_option(twin_stance, by_id[twin_stance.option], opinions)
            stances.append(refusals.apply_to_option(stance, by_id[stance.option], options))
        is_predicted = original.predicted and not self.has_input
        return original.replace(stances=self._drop_removed_scores(stances), own=self.has_input, predicted=is_predicted)

    def _resolve_issue(self, issue: Issue, opinions: Opinions) -> Sequence[SealedStance]:
        resolved = [self._resolve_stance(issue, each, opinions) for each in issue.candidates]
        return Refusals(self._person, self._own, opinions.proposal).apply_to_issue(issue, resolved)

    def _resolve_stance(self, issue: Issue, candidate: Candidate, opinions: Opinions) -> SealedStance:
        """Settle the constraints that the person has accepted, then apply their marks."""
        own, target = self._own, (issue.name, candidate.id)
        stance = opinions.find_stance(self._person, *target) or _make_neutral_stance(candidate.id)
        stance = own.get_consent(target).settle(stance)
        if target not in own.marks:
            target = issue.name, candidate.label.lower()  # what a person proposed may stand under a twin's ID
        if own.favours(target):
            stance = stance.add_unknown_constraints(stance.violations)  # a veto stands, and they are asked
        if target in own.possibilities and not own.favours(target):
            stance = _apply_mark(stance, own.possibilities[target])
        if target in own.marks:
            stance = _apply_mark(stance, own.marks[target])
        elif own.has_chosen_in(issue.name) and not issue.picks_several:
            stance = _pass_over(stance)
        return stance

    def _resolve_option(self, twin_stance: SealedStance, option: Option, opinions: Opinions) -> SealedStance:
        """Combine the resolved parts, and add what the twin holds against the option as a whole."""
        parts, consents = [], []
        for target in sorted(option.parts):
            consents.append(self._own.get_consent(target, option.id))
            part = opinions.find_stance(self._person, *target)
            if part:
                parts.append(consents[-1].settle(part))
        if not self.has_input and (twin_stance.veto or not any(part.veto for part in parts)):
            return twin_stance

        consent = Consent.join(consents)
        score = twin_stance.score
        has_clash = twin_stance.has_clash and not all(x.doubts >= {*twin_stance.joint_constraints} for x in consents)
        if self._own.marks or twin_stance.veto:  # own marks count as given, without a deduction for extra tasks
            score = _build_scorer(self._person, opinions).average(option, partial(opinions.score_choice, self._person))
        stance = SealedStance.merge(option.id, parts, score, has_clash=has_clash)
        if twin_stance.veto and not stance.veto:
            accepts_clash = twin_stance.clash_veto and not has_clash and not twin_stance.veto.booked
            if not accepts_clash and twin_stance.veto.evidence_id not in consent.violations:
                return twin_stance
        if not stance.veto:
            stance = stance.add_unknown_constraints(set(twin_stance.unknown_constraints) - consent.doubts)
        own = self._own.scores.get(option.id)
        if own:
            stance = _apply_score(stance, own.score, own.evidence_id)
        return stance.replace(
            has_stated_part=stance.has_stated_part or twin_stance.has_stated_part,
            joint_constraints=twin_stance.joint_constraints,
            has_clash=twin_stance.has_clash,
        )

    def _drop_removed_scores(self, stances: Sequence[SealedStance]) -> tuple[SealedStance, ...]:
        """Of a person who was removed, only vetoes remain."""
        if not self._is_removed:
            return tuple(stances)
        return tuple(each if each.veto else _make_blank_stance(each.option) for each in stances)


def build_mandates(people: Iterable[str], config: RoomConfig, submissions: Submissions) -> dict[str, Mandate]:
    """Return each person's mandate."""
    return {person: Mandate(person, config, submissions) for person in people}


def _make_neutral_stance(option: str) -> SealedStance:
    return SealedStance(option=option, score=NO_OPINION, confidence=EVEN_ODDS, basis="unknown")


def _pass_over(stance: SealedStance) -> SealedStance:
    """The person has said that they prefer another candidate. That replaces a liking and a guess, but no dislike."""
    if stance.veto or (stance.basis == "stated" and stance.score <= NO_OPINION):
        return stance
    return stance.replace(score=NO_OPINION, confidence=EVEN_ODDS, basis="stated", reasons=())


def _make_blank_stance(option: str) -> SealedStance:
    """For somebody whose scores do not count. Unlike an unknown score, the count does not estimate it."""
    return SealedStance(option=option, score=NO_OPINION, confidence=EVEN_ODDS, basis="stated")


def _make_own_stance(option: str, score: float, evidence: str, veto: Veto | None = None) -> SealedStance:
    return SealedStance(
        option=option, score=score, confidence=1, reasons=(OWN_VOTE_REASON,), evidence=(evidence,), veto=veto
    )


def _apply_mark(stance: SealedStance, own: OwnMark) -> SealedStance:
    mark, evidence = own.mark, own.evidence_id
    if mark.says == "impossible":
        veto = Veto(kind="dealbreaker", evidence_id=evidence, reason=OWN_VOTE_REASON)
        return _make_own_stance(stance.option, 0, evidence, veto)
    score = mark.score if mark.is_rating else max(ACCEPTED_SCORE, stance.score)
    return _apply_score(stance, score, evidence)


def _apply_score(stance: SealedStance, score: float, evidence: str) -> SealedStance:
    """A score changes no constraint. Only `Consent` does."""
    if stance.veto:
        return stance.replace(score=0)
    return _make_own_stance(stance.option, score, evidence).add_unknown_constraints(stance.unknown_constraints)


def infer_ballot(
    person: str, opinions: Opinions, options: Sequence[Option], earlier: Iterable[SealedStance] = ()
) -> SealedBallot:
    """Derive a sealed ballot from the person's stances on candidates, as their twin does.

    Args:
        earlier: Their stances on these options so far, oldest first, with what the twin found against each whole.
    """

    def list_members(choice: Choice) -> list[SealedStance]:
        ids = (each.id for each in choice.candidates)
        return [opinions.find_stance(person, choice.issue, id) or _make_neutral_stance(id) for id in ids]

    cast = {each.option: each for each in earlier}
    scorer, stances = _build_scorer(person, opinions), list[SealedStance]()
    for option in sorted(options, key=lambda option: option.id):
        last = cast.get(option.id) or _make_neutral_stance(option.id)
        joint = JointCheck(last.joint_constraints, last.has_clash, last.clash_veto)
        stance = scorer.combine(SealedStance, option, list_members, joint)
        is_vetoed_as_whole = last.veto and not stance.veto and last.veto.evidence_id in stance.evidence
        stances.append(last if is_vetoed_as_whole and not last.has_own_veto else stance)
    return SealedBallot(person=person, stances=tuple(stances))


def _build_scorer(person: str, opinions: Opinions) -> OptionScorer:
    issues = (issue for issue in opinions.proposal.issues if issue.concerns(person))
    return OptionScorer(person, opinions.proposal, {issue.name: opinions.get_weight(person, issue) for issue in issues})
