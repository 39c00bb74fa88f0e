"""Apply a person's own input and their twin's autonomy level to the twin's position and ballot."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence

from negotiation.options.opinions import Opinions
from negotiation.people.submissions import Mark, Submission
from parley.ballots import IssueStance, SealedBallot, SealedPosition, SealedStance, Veto
from parley.disclosure import OWN_VOTE_REASON
from parley.options import NO_OPINION, Candidate, Option
from parley.proposals import Proposal
from parley.questions import Issue
from parley.rooms.config import RoomTerms

ACCEPTED_SCORE = 3.5
"""The minimum score of a candidate that the person accepted: the same as free time in a calendar."""


class Mandate:
    """How far a twin speaks for one person in one round.

    Args:
        person: The person's ID.
        terms: The room's electorate and autonomy levels.
        submissions: Everybody's submissions by journal ID, oldest first.

    Attributes:
        has_input: The person has voted or answered about a candidate or an option.
        is_awaited: The room should wait for the person's vote or approval.
        may_negotiate: The twin may propose, trade, accept and use a delegation without asking.
    """

    def __init__(self, person: str, terms: RoomTerms, submissions: Mapping[str, Submission]) -> None:
        self._person = person
        own = {
            id: each for id, each in submissions.items() if each.person == person and each.kind in ("vote", "answer")
        }
        latest = {each.question: id for id, each in own.items()}
        current = {id: each for id, each in own.items() if latest[each.question] == id}
        marks = [((mark.issue, mark.candidate), (mark, id)) for id, each in current.items() for mark in each.marks]
        self._cleared = defaultdict[tuple[str, str], set[str]](set)
        self._marks: dict[tuple[str, str], tuple[Mark, str]] = {}
        self._answers: dict[tuple[str, str], tuple[Mark, str]] = {}
        for key, (mark, id) in marks:
            if mark.says == "fine" and mark.outdated:
                continue
            if mark.says == "fine":
                self._cleared[key].update(mark.evidence or (mark.despite,))
            if mark.says != "fine" or not mark.evidence:  # that an option is safe says nothing about liking it
                self._marks[key] = mark, id
                if mark.says in ("fine", "impossible"):
                    self._answers[key] = mark, id
        self._scores = {option: (score, id) for id, each in current.items() for option, score in each.scores.items()}
        kinds = [
            each.kind for each in submissions.values() if each.person == person and each.kind in ("vote", "memory")
        ]
        self._learned_since_vote = "vote" in kinds and kinds[-1] == "memory"
        self._has_outdated_scores = any(each.scores and each.outdated for each in current.values())
        self.has_input = bool(marks or self._scores)
        approves = next((each.approves for each in current.values() if each.approves is not None), None)
        voted = bool(self._scores) or any(mark.says in ("chosen", "scored") for mark, _ in self._marks.values())
        autonomy = "decide" if voted or approves else terms.get_autonomy(person)
        self.is_awaited = (
            terms.is_elector(person) and autonomy != "decide" and approves is None and person not in terms.optional
        )
        self.may_negotiate = terms.is_elector(person) and terms.get_autonomy(person) == "decide"
        self._ignores_scores = not terms.is_elector(person) or autonomy == "advise" or (approves is False and not voted)
        self._is_predicted = self._ignores_scores or autonomy == "ask_first"

    @property
    def is_unrestricted(self) -> bool:
        """Whether the twin's scores count unchanged."""
        return not (self._marks or self._scores or self._is_predicted)

    def has_cleared(self, option: str, issue: str, candidate: str, evidence: str) -> bool:
        """Return whether the person accepted this candidate despite a constraint ID or `PendingReason`.

        A vote settles nothing once the twin has learned more, because the constraint may be newer than the vote.

        Args:
            option: The ID of the option that contains the candidate.
            issue: The issue's name.
            candidate: The candidate's ID.
            evidence: The constraint's evidence ID, or a `PendingReason`.
        """
        favoured = option in self._scores and self._scores[option][0] > NO_OPINION
        favoured = favoured and not self._has_outdated_scores
        by_vote = not self._learned_since_vote and (favoured or self._consents_to((issue, candidate)))
        return by_vote or evidence in self._cleared[issue, candidate]

    def apply_to_position(self, original: SealedPosition, proposal: Proposal) -> SealedPosition:
        """Return the twin's position with the person's own input and the autonomy level applied."""
        if self.is_unrestricted and not self.has_input:
            return original
        opinions = Opinions(proposal, {self._person: original})
        stances = tuple(
            IssueStance(
                issue=issue.name,
                stances=tuple(
                    self._allow_absence(self._resolve_stance(issue, each, opinions), issue, proposal)
                    for each in issue.candidates
                ),
            )
            for issue in proposal.issues
            if issue.concerns(self._person)
        )
        return original.model_copy(
            update={"stances": stances, "proposals": original.proposals if self.is_unrestricted else ()}
        )

    def apply_to_ballot(self, original: SealedBallot, opinions: Opinions, options: Sequence[Option]) -> SealedBallot:
        """Return the twin's ballot with the person's own input and the autonomy level applied.

        `opinions` must be built from the results of `apply_to_position`.
        """
        if self.is_unrestricted and not self.has_input:
            return original
        by_id = {option.id: option for option in options}
        effective = (self._reconcile(each, by_id[each.option], opinions) for each in original.stances)
        stances = tuple(
            self._apply_autonomy(self._apply_option_score(each)).model_copy(
                update={"joint_constraints": twin_stance.joint_constraints}
            )
            for each, twin_stance in zip(effective, original.stances, strict=True)
        )
        return original.model_copy(update={"stances": stances, "own": self.has_input, "predicted": self._is_predicted})

    def _allow_absence(self, stance: SealedStance, issue: Issue, proposal: Proposal) -> SealedStance:
        """An optional person's own "no" to a time only means that they will not come."""
        is_own = stance.veto is not None and stance.veto.reason == OWN_VOTE_REASON
        stays_away = is_own and issue.decides_time and proposal.may_miss(self._person, issue)
        return stance.model_copy(update={"veto": None}) if stays_away else stance

    def _favours(self, key: tuple[str, str]) -> bool:
        mark = self._marks[key][0] if key in self._marks else None
        return mark is not None and mark.says in ("chosen", "scored") and mark.score > NO_OPINION

    def _is_outdated(self, key: tuple[str, str]) -> bool:
        return key in self._marks and self._marks[key][0].outdated

    def _consents_to(self, key: tuple[str, str]) -> bool:
        return self._favours(key) and not self._is_outdated(key)

    def _outlasts_vote(self, stance: SealedStance) -> bool:
        """Whether a veto is a booking, or may be newer than the person's own vote. It stands until they answer."""
        return stance.veto is not None and (stance.veto.booked or (self._learned_since_vote and stance.veto.late))

    def _reconcile(self, twin_stance: SealedStance, option: Option, opinions: Opinions) -> SealedStance:
        """Apply the person's marks, and keep what the twin holds against the option as a whole, such as its price."""
        implied = _infer_stance(self._person, opinions, option)
        keys = [(choice.issue, each.id) for choice in option.choices for each in choice.candidates]
        if implied.veto or (any(map(self._favours, keys)) and not any(map(self._is_outdated, keys))):
            return implied
        if twin_stance.veto and any(self._favours(key) and self._is_outdated(key) for key in keys):
            twin_stance = twin_stance.add_unknown_constraints([twin_stance.veto.evidence_id])
        twin_stance = _clear(twin_stance, {id for key in keys for id in self._cleared[key]}, implied.score)
        effective = implied if self._marks and not twin_stance.veto else twin_stance
        return effective.add_unknown_constraints((*twin_stance.unknown_constraints, *implied.unknown_constraints))

    def _apply_option_score(self, stance: SealedStance) -> SealedStance:
        if stance.option not in self._scores or self._outlasts_vote(stance):
            return stance
        scored = _apply_score(stance, *self._scores[stance.option])
        return _keep_constraints(stance, scored) if self._has_outdated_scores else scored

    def _resolve_stance(self, issue: Issue, candidate: Candidate, opinions: Opinions) -> SealedStance:
        stance = opinions.find_stance(self._person, issue.name, candidate.id) or _make_neutral_stance(candidate.id)
        key = issue.name, candidate.id
        overruled = (self._outlasts_vote(stance) or self._is_outdated(key)) and self._favours(key)
        if overruled and stance.veto:
            stance = stance.add_unknown_constraints([stance.veto.evidence_id])
        stance = _clear(stance, self._cleared[issue.name, candidate.id], NO_OPINION)
        if overruled and stance.veto:
            return stance
        for name in (candidate.id, candidate.label.lower()):  # what a person proposed may stand under a twin's id
            if (issue.name, name) in self._answers:  # a later score does not take back whether it is possible
                stance = _apply_mark(stance, *self._answers[issue.name, name])
            if (issue.name, name) in self._marks:
                marked = _apply_mark(stance, *self._marks[issue.name, name])
                if self._is_outdated((issue.name, name)) and not marked.veto:
                    marked = _keep_constraints(stance, marked)
                if self._learned_since_vote and not (stance.veto or marked.veto):
                    marked = marked.add_unknown_constraints(stance.unknown_constraints)
                return self._apply_autonomy(marked)
        passed_over = any(mark.issue == issue.name and mark.says == "chosen" for mark, _ in self._marks.values())
        if passed_over and not issue.picks_several and stance.score > NO_OPINION:
            stance = stance.model_copy(update={"score": NO_OPINION, "reasons": ()})
        return self._apply_autonomy(stance)

    def _apply_autonomy(self, stance: SealedStance) -> SealedStance:
        """Neutralise a score or mark it as predicted. Vetoes and unknown constraints are always kept."""
        if self._ignores_scores and stance.veto is None:
            return _make_neutral_stance(stance.option).add_unknown_constraints(stance.unknown_constraints)
        return stance.model_copy(update={"predicted": True}) if self._is_predicted else stance


def build_mandates(
    people: Iterable[str], terms: RoomTerms, submissions: Mapping[str, Submission]
) -> dict[str, Mandate]:
    """Return each person's mandate, in one pass over everybody's `submissions`."""
    own = defaultdict[str | None, dict[str, Submission]](dict)
    for id, submission in submissions.items():
        own[submission.person][id] = submission
    return {person: Mandate(person, terms, own[person]) for person in people}


def _make_neutral_stance(option: str) -> SealedStance:
    return SealedStance(option=option, score=NO_OPINION, confidence=0)


def _make_own_stance(option: str, score: float, evidence: str) -> SealedStance:
    return SealedStance(option=option, score=score, confidence=1, reasons=(OWN_VOTE_REASON,), evidence=(evidence,))


def _keep_constraints(twin_stance: SealedStance, own: SealedStance) -> SealedStance:
    return twin_stance if twin_stance.veto else own.add_unknown_constraints(twin_stance.unknown_constraints)


def _clear(stance: SealedStance, cleared: set[str], score: float) -> SealedStance:
    """Settle the constraints that the person answered "yes" about. `score` replaces a disputed veto among them."""
    if stance.veto and stance.is_disputed and stance.veto.evidence_id in cleared:
        stance = stance.model_copy(update={"veto": None, "score": score, "reasons": ()})
    unknown = tuple(id for id in stance.unknown_constraints if id not in cleared)
    return stance.model_copy(update={"unknown_constraints": unknown})


def _apply_mark(stance: SealedStance, mark: Mark, evidence: str) -> SealedStance:
    """Apply a mark. "Fine" settles no constraint that the person was not asked about."""
    if mark.says == "impossible":
        veto = Veto(kind="dealbreaker", evidence_id=evidence, reason=OWN_VOTE_REASON)
        return _make_own_stance(stance.option, 0, evidence).model_copy(update={"veto": veto})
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
    return (
        stance.model_copy(update={"score": 0})
        if stance.veto
        else own.add_unknown_constraints(stance.unknown_constraints)
    )


def infer_ballot(person: str, opinions: Opinions, options: Sequence[Option]) -> SealedBallot:
    """Derive a sealed ballot from the person's stances on candidates, using their issue weights."""
    ordered = sorted(options, key=lambda option: option.id)
    return SealedBallot(
        person=person, round="sealed", stances=tuple(_infer_stance(person, opinions, each) for each in ordered)
    )


def _infer_stance(person: str, opinions: Opinions, option: Option) -> SealedStance:
    weights = {issue.name: opinions.get_weight(person, issue) for issue in opinions.proposal.issues}
    found = (
        opinions.find_stance(person, choice.issue, each.id) for choice in option.choices for each in choice.candidates
    )
    parts = [stance for stance in found if stance is not None]
    offset = sum(weights[each.issue] * (opinions.score_choice(person, each) - NO_OPINION) for each in option.choices)
    return SealedStance.merge(option.id, parts, NO_OPINION + offset)
