"""Which additions to the organiser's options reach the ballot, and which options they replace there.

Without a bar, a majority could use a split to bring in its own favourite. Without replacement, it would often outvote
a compromise that it likes almost as much as its own option.
"""

from collections.abc import Iterable
from math import prod

from parley.debate import DISLIKED_BELOW, LUKEWARM_BELOW

from negotiation.options.eligibility import list_acceptable
from negotiation.options.opinions import Opinions
from parley.ballots import OWN_VOTE_REASON, Rating
from parley.options import NO_OPINION, Candidate
from parley.proposals import Proposal
from parley.questions import Issue

_MIN_CONCESSION = 1.0
"""The points that a written compromise must bring an opponent of the option that it replaces."""


def keep_compromises(opinions: Opinions) -> Proposal:
    """Return the proposal without the additions that are no compromise, and without what a compromise replaces.

    With several issues nothing is replaced, because a trade may need it.
    """
    proposal = opinions.proposal
    if not proposal.added:
        return proposal
    return proposal.with_issues(_Comparison(issue, opinions).keep_compromises() for issue in proposal.issues)


def keeps_supporters(ratings: Iterable[Rating], on_rival: Iterable[Rating]) -> bool:
    """Return whether everybody has an opinion on an option, and whoever would rather have its rival still favours it.

    Both arguments have one rating for each person, in the same order.
    """
    for own, other in zip(ratings, on_rival, strict=True):
        is_in_favour = own.is_clear and own.score > NO_OPINION
        if not own.is_opinion or (other.score > max(NO_OPINION, own.score) and not is_in_favour):
            return False
    return True


class _Comparison:
    """The feasible candidates of one issue, as scored by the people who have an opinion on it."""

    def __init__(self, issue: Issue, opinions: Opinions) -> None:
        self._issue, self._opinions = issue, opinions
        self._people = list(filter(self._has_opinion, opinions.list_attendees(issue)))
        self._listed = {each.id for each in issue.candidates if (issue.name, each.id) not in opinions.proposal.added}
        self._scores: dict[str, list[float]] = {}
        for each in list_acceptable(issue, opinions):
            if not opinions.list_vetoers(issue, each.id):
                self._scores[each.id] = [opinions.get_score(person, issue.name, each.id) for person in self._people]

    def keep_compromises(self) -> Issue:
        issue = self._issue
        compromises = list(filter(self._is_compromise, issue.candidates))
        kept = self._listed | {each.id for each in compromises}
        if len(self._opinions.proposal.issues) == 1:
            for compromise in compromises:
                kept -= {rival for rival in self._scores if self._replaces(compromise, rival)}
        return issue.with_candidates(each for each in issue.candidates if each.id in kept) if kept else issue

    def _has_opinion(self, person: str) -> bool:
        issue = self._issue
        return any(self._opinions.get_score(person, issue.name, each.id) != NO_OPINION for each in issue.candidates)

    def _is_compromise(self, added: Candidate) -> bool:
        if added.id in self._listed or added.id not in self._scores or not self._is_liked(added):
            return False
        return all(self._improves_on(added, rival) for rival in self._listed & self._scores.keys())

    def _is_liked(self, added: Candidate) -> bool:
        """Most must like it. A written proposal needs only half, so that it can improve on an even split."""
        share = sum(score > NO_OPINION for score in self._scores[added.id]) / max(1, len(self._people))
        return share >= 0.5 if added.text else share > 0.5

    def _improves_on(self, added: Candidate, rival: str) -> bool:
        """Compare Nash products. In a dispute, somebody may be against everything."""
        own, other = self._scores[added.id], self._scores[rival]
        if added.text:  # counted from 1, so that one score of 0 does not cancel the others
            return prod(1 + score for score in own) > prod(1 + score for score in other)
        return not _count_opponents(own) and prod(own) > prod(other)

    def _replaces(self, compromise: Candidate, rival: str) -> bool:
        """A thing must suit everybody. A written proposal must keep the rival's supporters, and meet an opponent."""
        own, other = self._scores[compromise.id], self._scores[rival]
        if not compromise.text:
            return min(own) >= NO_OPINION > min(other)
        meets_opponent = False
        for person, new, old in zip(self._people, own, other, strict=True):
            if old < NO_OPINION:
                meets_opponent |= new - old >= _MIN_CONCESSION
            elif new < old and not self._likes(person, compromise):
                return False
        return meets_opponent and self._improves_on(compromise, rival)

    def _likes(self, person: str, candidate: Candidate) -> bool:
        """A twin's estimate does not take away an option from somebody who votes by hand."""
        issue = self._issue
        ratings = filter(None, (self._opinions.find_rating(person, issue.name, each.id) for each in issue.candidates))
        by_hand = {each.option for each in ratings if OWN_VOTE_REASON in each.reasons}
        rating = self._opinions.find_rating(person, issue.name, candidate.id)
        if rating is None or rating.unknown_constraints or (by_hand and candidate.id not in by_hand):
            return False
        return rating.is_clear and rating.score >= LUKEWARM_BELOW


def _count_opponents(scores: Iterable[float]) -> int:
    return sum(score < DISLIKED_BELOW for score in scores)
