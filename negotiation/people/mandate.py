"""Apply a person's own input and their twin's autonomy level to the twin's position and ballot."""

from collections.abc import Iterable, Sequence
from functools import partial

from negotiation.options.opinions import Opinions
from negotiation.people.own_input import OwnInput, OwnMark
from negotiation.people.submissions import Submissions, Target
from parley.ballots import IssueStance, SealedBallot, SealedPosition, SealedStance, Veto
from parley.disclosure import OWN_VOTE_REASON
from parley.options import NO_OPINION, Candidate, Choice, Option
from parley.proposals import Proposal
from parley.questions import Issue
from parley.rooms.config import RoomTerms
from parley.scoring import JointCheck, OptionScorer

ACCEPTED_SCORE = 3.5
"""The minimum score of a candidate that the person accepted: the same as free time in a calendar."""


class Mandate:
    """How far a twin speaks for one person in one round.

    Args:
        person: The person's ID.
        terms: The room's electorate and autonomy levels.
        submissions: Those that the round includes.

    Attributes:
        has_input: The person has voted or answered about a candidate or an option.
        is_awaited: The room should wait for the person's vote or approval.
        may_negotiate: The twin may propose, trade, accept and use a delegation without asking.
    """

    def __init__(self, person: str, terms: RoomTerms, submissions: Submissions) -> None:
        self._person = person
        self._own = own = OwnInput(person, submissions)
        is_elector, granted = terms.is_elector(person), terms.get_autonomy(person)
        autonomy = "decide" if own.has_voted or own.approves else granted
        has_refused = own.approves is False and not own.has_voted
        self.has_input = own.is_given
        self.is_awaited = is_elector and autonomy != "decide" and own.approves is None and person not in terms.optional
        self.may_negotiate = is_elector and granted == "decide"
        self._ignores_scores = not is_elector or autonomy == "advise" or has_refused
        self._is_predicted = self._ignores_scores or autonomy == "ask_first"

    @property
    def is_unrestricted(self) -> bool:
        """Whether the twin's scores count unchanged."""
        return not (self._own.marks or self._own.scores or self._is_predicted)

    def has_cleared(self, option: str, issue: str, candidate: str, evidence: str) -> bool:
        """Return whether the person accepted this candidate despite a constraint ID or `PendingReason`.

        A vote settles nothing once the twin has learned more, because the constraint may be newer than the vote.

        Args:
            option: The ID of the option that contains the candidate.
            issue: The issue's name.
            candidate: The candidate's ID.
            evidence: The constraint's evidence ID, or a `PendingReason`.
        """
        by_vote = self._own.consents_to(option, (issue, candidate)) and not self._own.has_learned_since_vote
        return by_vote or evidence in self._own.cleared[issue, candidate]

    def apply_to_position(self, original: SealedPosition, proposal: Proposal) -> SealedPosition:
        """Return the twin's position with the person's own input and the autonomy level applied."""
        if self.is_unrestricted and not self.has_input:
            return original
        opinions = Opinions(proposal, {self._person: original})
        stances = []
        for issue in proposal.issues:
            if issue.concerns(self._person):
                resolved = (self._resolve_stance(issue, each, opinions) for each in issue.candidates)
                own = tuple(self._allow_absence(each, issue, proposal) for each in resolved)
                stances.append(IssueStance(issue=issue.name, stances=own))
        return original.replace(stances=stances, proposals=original.proposals if self.is_unrestricted else ())

    def apply_to_ballot(self, original: SealedBallot, opinions: Opinions, options: Sequence[Option]) -> SealedBallot:
        """Return the twin's ballot with the person's own input and the autonomy level applied.

        `opinions` must be built from the results of `apply_to_position`.
        """
        if self.is_unrestricted and not self.has_input:
            return original
        by_id = {option.id: option for option in options}
        stances = []
        for twin_stance in original.stances:
            stance = self._reconcile(twin_stance, by_id[twin_stance.option], opinions)
            stance = self._apply_autonomy(self._apply_option_score(stance))
            stances.append(
                stance.replace(joint_constraints=twin_stance.joint_constraints, has_clash=twin_stance.has_clash)
            )
        return original.replace(stances=stances, own=self.has_input, predicted=self._is_predicted)

    def _allow_absence(self, stance: SealedStance, issue: Issue, proposal: Proposal) -> SealedStance:
        """An optional person's own "no" to a time only means that they will not come."""
        stays_away = _has_own_veto(stance) and issue.decides_time and proposal.may_miss(self._person, issue)
        return stance.replace(veto=None) if stays_away else stance

    def _outlasts_vote(self, stance: SealedStance) -> bool:
        """Whether a veto is a booking, or may be newer than the person's own vote. It stands until they answer."""
        return stance.veto is not None and (
            stance.veto.booked or (self._own.has_learned_since_vote and stance.veto.late)
        )

    def _reconcile(self, twin_stance: SealedStance, option: Option, opinions: Opinions) -> SealedStance:
        """Apply the person's marks, and keep what the twin holds against the option as a whole, such as its price."""
        implied = _combine_marks(self._person, opinions, option)
        keys = [(choice.issue, each.id) for choice in option.choices for each in choice.candidates]
        if implied.veto or (any(map(self._own.favours, keys)) and not any(map(self._own.is_outdated, keys))):
            return implied
        if twin_stance.veto and any(self._own.favours(key) and self._own.is_outdated(key) for key in keys):
            twin_stance = twin_stance.add_unknown_constraints([twin_stance.veto.evidence_id])
        twin_stance = _clear(twin_stance, {id for key in keys for id in self._own.cleared[key]}, implied.score)
        effective = implied if self._own.marks and not twin_stance.veto else twin_stance
        return effective.add_unknown_constraints((*twin_stance.unknown_constraints, *implied.unknown_constraints))

    def _apply_option_score(self, stance: SealedStance) -> SealedStance:
        own = self._own.scores.get(stance.option)
        if own is None or self._outlasts_vote(stance) or _has_own_veto(stance):
            return stance
        scored = _apply_score(stance, own.score, own.evidence_id)
        return _keep_constraints(stance, scored) if own.is_outdated else scored

    def _resolve_stance(self, issue: Issue, candidate: Candidate, opinions: Opinions) -> SealedStance:
        stance = opinions.find_stance(self._person, issue.name, candidate.id) or _make_neutral_stance(candidate.id)
        key = issue.name, candidate.id
        is_veto_in_doubt = self._own.favours(key) and (self._outlasts_vote(stance) or self._own.is_outdated(key))
        if is_veto_in_doubt and stance.veto:
            stance = stance.add_unknown_constraints([stance.veto.evidence_id])
        stance = _clear(stance, self._own.cleared[key], NO_OPINION)
        if is_veto_in_doubt and stance.veto:
            return stance
        for name in (candidate.id, candidate.label.lower()):  # what a person proposed may stand under a twin's id
            if (issue.name, name) in self._own.marks:
                return self._apply_autonomy(self._apply_marks(stance, (issue.name, name)))
        passed_over = self._own.has_chosen_in(issue.name)
        if passed_over and not issue.picks_several and stance.score > NO_OPINION:
            stance = stance.replace(score=NO_OPINION, reasons=())
        return self._apply_autonomy(stance)

    def _apply_marks(self, stance: SealedStance, target: Target) -> SealedStance:
        """A mark settles no constraint that may be newer than the mark, or that concerns a later edit."""
        if target in self._own.possibilities:
            stance = _apply_mark(stance, self._own.possibilities[target])
        marked = _apply_mark(stance, self._own.marks[target])
        if marked.veto:
            return marked
        if self._own.is_outdated(target) or (self._own.has_learned_since_vote and not stance.veto):
            return _keep_constraints(stance, marked)
        return marked

    def _apply_autonomy(self, stance: SealedStance) -> SealedStance:
        """Neutralise a score or mark it as predicted. Vetoes and unknown constraints are always kept."""
        if self._ignores_scores and stance.veto is None:
            return _make_neutral_stance(stance.option).add_unknown_constraints(stance.unknown_constraints)
        return stance.replace(predicted=True) if self._is_predicted else stance


def build_mandates(people: Iterable[str], terms: RoomTerms, submissions: Submissions) -> dict[str, Mandate]:
    """Return each person's mandate."""
    return {person: Mandate(person, terms, submissions) for person in people}


def _make_neutral_stance(option: str) -> SealedStance:
    return SealedStance(option=option, score=NO_OPINION, confidence=0)


def _make_own_stance(option: str, score: float, evidence: str, veto: Veto | None = None) -> SealedStance:
    return SealedStance(
        option=option, score=score, confidence=1, reasons=(OWN_VOTE_REASON,), evidence=(evidence,), veto=veto
    )


def _has_own_veto(stance: SealedStance) -> bool:
    return stance.veto is not None and stance.veto.reason == OWN_VOTE_REASON


def _keep_constraints(twin_stance: SealedStance, own: SealedStance) -> SealedStance:
    return twin_stance if twin_stance.veto else own.add_unknown_constraints(twin_stance.unknown_constraints)


def _clear(stance: SealedStance, cleared: set[str], score: float) -> SealedStance:
    """Settle the constraints that the person answered "yes" about. `score` replaces a disputed veto among them."""
    if cleared.isdisjoint(stance.unknown_constraints):
        return stance
    unknown = tuple(id for id in stance.unknown_constraints if id not in cleared)
    if stance.veto and stance.is_disputed and stance.veto.evidence_id in cleared:
        return stance.replace(unknown_constraints=unknown, veto=None, score=score, reasons=())
    return stance.replace(unknown_constraints=unknown)


def _apply_mark(stance: SealedStance, own: OwnMark) -> SealedStance:
    """Apply a mark. "Fine" settles no constraint that the person was not asked about."""
    mark, evidence = own.mark, own.evidence_id
    if mark.says == "impossible":
        veto = Veto(kind="dealbreaker", evidence_id=evidence, reason=OWN_VOTE_REASON)
        return _make_own_stance(stance.option, 0, evidence, veto)
    if mark.says != "fine":
        return _apply_score(stance, mark.score, evidence)
    if stance.veto:
        return stance
    return _make_own_stance(stance.option, max(ACCEPTED_SCORE, stance.score), evidence).add_unknown_constraints(
        stance.unknown_constraints
    )


def _apply_score(stance: SealedStance, score: float, evidence: str) -> SealedStance:
    """A low score lifts no constraint: scoring an allergen 0 is not consent to eat it."""
    own = _make_own_stance(stance.option, score, evidence)
    if score > NO_OPINION:
        return own
    return stance.replace(score=0) if stance.veto else own.add_unknown_constraints(stance.unknown_constraints)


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

    joint = {each.option: JointCheck(each.joint_constraints, each.has_clash) for each in earlier}
    scorer, stances = _build_scorer(person, opinions), list[SealedStance]()
    for option in sorted(options, key=lambda option: option.id):
        stances.append(scorer.combine(SealedStance, option, list_members, joint.get(option.id, JointCheck())))
    return SealedBallot(person=person, stances=tuple(stances))


def _build_scorer(person: str, opinions: Opinions) -> OptionScorer:
    issues = (issue for issue in opinions.proposal.issues if issue.concerns(person))
    return OptionScorer(person, opinions.proposal, {issue.name: opinions.get_weight(person, issue) for issue in issues})


def _combine_marks(person: str, opinions: Opinions, option: Option) -> SealedStance:
    """A person's own marks count as given, without the twin's deductions for a clash or for extra tasks."""
    found = (
        opinions.find_stance(person, choice.issue, each.id) for choice in option.choices for each in choice.candidates
    )
    parts = [stance for stance in found if stance is not None]
    score = _build_scorer(person, opinions).average(option, partial(opinions.score_choice, person))
    return SealedStance.merge(option.id, parts, score)
