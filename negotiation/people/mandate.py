"""Apply a person's own input to their twin's position and ballot."""

from collections.abc import Iterable, Sequence
from functools import partial

from negotiation.options.opinions import Opinions
from negotiation.people.consent import Consent
from negotiation.people.own_input import OwnInput, OwnMark
from negotiation.people.refusals import Refusals
from negotiation.people.submissions import Submissions
from parley.ballots import OWN_VOTE_REASON, Ballot, CountedBallot, IssueRatings, Rating, Veto
from parley.options import EVEN_ODDS, NO_OPINION, Candidate, Choice, Option
from parley.proposals import Proposal
from parley.questions import Issue
from parley.rooms.config import RoomConfig
from parley.scoring import JointCheck, OptionScorer

ACCEPTED_SCORE = 3.5
"""The minimum score of a candidate that the person accepted: the same as free time in a calendar."""


class OwnVote:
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

    def apply_to_position(self, original: Ballot, proposal: Proposal) -> Ballot:
        """Return the twin's position with the person's own input applied."""
        if self.is_unrestricted and not self.has_input:
            return original
        opinions = Opinions(proposal, {self._person: original})
        ratings = []
        for issue in proposal.issues:
            if issue.concerns(self._person):
                own = self._resolve_issue(issue, opinions)
                ratings.append(IssueRatings(issue=issue.name, ratings=self._drop_removed_scores(own)))
        if self._is_removed:
            return Ballot(person=self._person, ratings=tuple(ratings), scored_by="nobody", secret=True)
        return original.replace(
            ratings=ratings,
            proposals=original.proposals if self.is_unrestricted else (),
            scored_by="person" if self._own.has_voted else "twin",
        )

    def apply_to_ballot(self, original: CountedBallot, opinions: Opinions, options: Sequence[Option]) -> CountedBallot:
        """Return the twin's ballot with the person's own input applied.

        `opinions` must be built from the results of `apply_to_position`.
        """
        refusals = Refusals(self._person, self._own, opinions.proposal)
        by_id = {option.id: option for option in options}
        ratings = []
        for twin_rating in original.ratings:
            rating = self._resolve_option(twin_rating, by_id[twin_rating.option], opinions)
            ratings.append(refusals.apply_to_option(rating, by_id[rating.option], options))
        is_predicted = original.predicted and not self.has_input
        return original.replace(ratings=self._drop_removed_scores(ratings), own=self.has_input, predicted=is_predicted)

    def _resolve_issue(self, issue: Issue, opinions: Opinions) -> Sequence[Rating]:
        resolved = [self._resolve_rating(issue, each, opinions) for each in issue.candidates]
        return Refusals(self._person, self._own, opinions.proposal).apply_to_issue(issue, resolved)

    def _resolve_rating(self, issue: Issue, candidate: Candidate, opinions: Opinions) -> Rating:
        """Settle the constraints that the person has accepted, then apply their marks."""
        own, target = self._own, (issue.name, candidate.id)
        rating = opinions.find_rating(self._person, *target) or _make_neutral_rating(candidate.id)
        rating = own.get_consent(target).settle(rating)
        if target not in own.marks:
            target = issue.name, candidate.label.lower()  # what a person proposed may stand under a twin's ID
        if own.favours(target):
            rating = rating.add_unknown_constraints(rating.violations)  # a veto stands, and they are asked
        if target in own.possibilities and not own.favours(target):
            rating = _apply_mark(rating, own.possibilities[target])
        if target in own.marks:
            rating = _apply_mark(rating, own.marks[target])
        elif own.has_chosen_in(issue.name) and not issue.picks_several:
            rating = _pass_over(rating)
        return rating

    def _resolve_option(self, twin_rating: Rating, option: Option, opinions: Opinions) -> Rating:
        """Combine the resolved parts, and add what the twin holds against the option as a whole."""
        parts, consents = [], []
        for target in sorted(option.parts):
            consents.append(self._own.get_consent(target, option.id))
            part = opinions.find_rating(self._person, *target)
            if part:
                parts.append(consents[-1].settle(part))
        if not self.has_input and (twin_rating.veto or not any(part.veto for part in parts)):
            return twin_rating

        consent = Consent.join(consents)
        score = twin_rating.score
        has_clash = twin_rating.has_clash and not all(x.doubts >= {*twin_rating.joint_constraints} for x in consents)
        if self._own.marks or twin_rating.veto:  # own marks count as given, without a deduction for extra tasks
            score = _build_scorer(self._person, opinions).average(option, partial(opinions.score_choice, self._person))
        rating = Rating.merge(option.id, parts, score, has_clash=has_clash)
        if twin_rating.veto and not rating.veto:
            accepts_clash = twin_rating.clash_veto and not has_clash and not twin_rating.veto.booked
            if not accepts_clash and twin_rating.veto.evidence_id not in consent.violations:
                return twin_rating
        if not rating.veto:
            rating = rating.add_unknown_constraints(set(twin_rating.unknown_constraints) - consent.doubts)
        own = self._own.scores.get(option.id)
        if own:
            rating = _apply_score(rating, own.score, own.evidence_id)
        return rating.replace(
            has_stated_part=rating.has_stated_part or twin_rating.has_stated_part,
            joint_constraints=twin_rating.joint_constraints,
            has_clash=twin_rating.has_clash,
        )

    def _drop_removed_scores(self, ratings: Sequence[Rating]) -> tuple[Rating, ...]:
        """Of a person who was removed, only vetoes remain."""
        if not self._is_removed:
            return tuple(ratings)
        return tuple(each if each.veto else _make_blank_rating(each.option) for each in ratings)


def build_own_votes(people: Iterable[str], config: RoomConfig, submissions: Submissions) -> dict[str, OwnVote]:
    """Return each person's mandate."""
    return {person: OwnVote(person, config, submissions) for person in people}


def _make_neutral_rating(option: str) -> Rating:
    return Rating(option=option, score=NO_OPINION, confidence=EVEN_ODDS, basis="unknown")


def _pass_over(rating: Rating) -> Rating:
    """The person has said that they prefer another candidate. That replaces a liking and a guess, but no dislike."""
    if rating.veto or (rating.basis == "stated" and rating.score <= NO_OPINION):
        return rating
    return rating.replace(score=NO_OPINION, confidence=EVEN_ODDS, basis="stated", reasons=())


def _make_blank_rating(option: str) -> Rating:
    """For somebody whose scores do not count. Unlike an unknown score, the count does not estimate it."""
    return Rating(option=option, score=NO_OPINION, confidence=EVEN_ODDS, basis="stated")


def _make_own_rating(option: str, score: float, evidence: str, veto: Veto | None = None) -> Rating:
    return Rating(option=option, score=score, confidence=1, reasons=(OWN_VOTE_REASON,), evidence=(evidence,), veto=veto)


def _apply_mark(rating: Rating, own: OwnMark) -> Rating:
    mark, evidence = own.mark, own.evidence_id
    if mark.says == "impossible":
        veto = Veto(kind="dealbreaker", evidence_id=evidence, reason=OWN_VOTE_REASON)
        return _make_own_rating(rating.option, 0, evidence, veto)
    score = mark.score if mark.is_rating else max(ACCEPTED_SCORE, rating.score)
    return _apply_score(rating, score, evidence)


def _apply_score(rating: Rating, score: float, evidence: str) -> Rating:
    """A score changes no constraint. Only `Consent` does."""
    if rating.veto:
        return rating.replace(score=0)
    return _make_own_rating(rating.option, score, evidence).add_unknown_constraints(rating.unknown_constraints)


def infer_ballot(
    person: str, opinions: Opinions, options: Sequence[Option], earlier: Iterable[Rating] = ()
) -> CountedBallot:
    """Derive a sealed ballot from the person's ratings on candidates, as their twin does.

    Args:
        earlier: Their ratings on these options so far, oldest first, with what the twin found against each whole.
    """

    def list_members(choice: Choice) -> list[Rating]:
        ids = (each.id for each in choice.candidates)
        return [opinions.find_rating(person, choice.issue, id) or _make_neutral_rating(id) for id in ids]

    cast = {each.option: each for each in earlier}
    scorer, ratings = _build_scorer(person, opinions), list[Rating]()
    for option in sorted(options, key=lambda option: option.id):
        last = cast.get(option.id) or _make_neutral_rating(option.id)
        joint = JointCheck(last.joint_constraints, last.has_clash, last.clash_veto)
        rating = scorer.combine(Rating, option, list_members, joint)
        is_vetoed_as_whole = last.veto and not rating.veto and last.veto.evidence_id in rating.evidence
        ratings.append(last if is_vetoed_as_whole and not last.has_own_veto else rating)
    return CountedBallot(person=person, ratings=tuple(ratings))


def _build_scorer(person: str, opinions: Opinions) -> OptionScorer:
    issues = (issue for issue in opinions.proposal.issues if issue.concerns(person))
    return OptionScorer(person, opinions.proposal, {issue.name: opinions.get_weight(person, issue) for issue in issues})
