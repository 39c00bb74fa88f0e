"""An index of the participants' ratings, and checks for conflicts between choices."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from functools import cached_property

from parley.ballots import Ballot, Rating, Veto
from parley.options import NO_OPINION, Choice
from parley.proposals import Proposal
from parley.questions import Issue


class Opinions:
    """The positions of a round, indexed by person ID, issue name and candidate ID. `people` is sorted.

    Args:
        now: The moment of the count. By default, when the question was asked.
    """

    def __init__(self, proposal: Proposal, positions: Mapping[str, Ballot], now: datetime | None = None) -> None:
        self.proposal = proposal
        self.now = now or proposal.asked_at
        self.people = tuple(sorted(positions))
        self._positions = positions
        self._ratings = {
            (person, issue_rating.issue, rating.option): rating
            for person, position in positions.items()
            for issue_rating in position.ratings
            for rating in issue_rating.ratings
        }

    @cached_property
    def voters(self) -> list[str]:
        """The people whose scores count and who have answered, in person or through a twin with an opinion."""
        answered = {person for (person, _, _), rating in self._ratings.items() if rating.is_opinion}
        answered.update(person for person, each in self._positions.items() if each.scored_by == "person")
        answered.intersection_update(self.proposal.participants)
        return [person for person in sorted(answered) if self._positions[person].scored_by != "nobody"]

    def refuses(self, person: str, issue: str, candidate: str) -> bool:
        """Return whether the person says no to a candidate. One that they have not rated is not refused."""
        rating = self.find_rating(person, issue, candidate)
        return rating is not None and rating.refuses and not rating.predicted

    def list_attendees(self, issue: Issue) -> tuple[str, ...]:
        """Return the people who have a position and whom the issue concerns."""
        return tuple(person for person in self.people if issue.concerns(person))

    def find_rating(self, person: str, issue: str, candidate: str) -> Rating | None:
        """Return the person's rating for an issue name and candidate ID, or None."""
        return self._ratings.get((person, issue, candidate))

    def get_score(self, person: str, issue: str, candidate: str) -> float:
        """Return the person's score (0-5) for a candidate, or 2.5 if they have no rating on it."""
        rating = self.find_rating(person, issue, candidate)
        return NO_OPINION if rating is None else rating.score

    def score_choice(self, person: str, choice: Choice) -> float:
        """Return the person's score (0-5) for a choice."""
        scores = [self.get_score(person, choice.issue, candidate.id) for candidate in choice.candidates]
        return self._get_issue(choice.issue).combine_scores(scores)

    def find_veto_reason(self, person: str, issue: str, candidate: str) -> str | None:
        """Return the reason of the person's veto against a candidate, or None without a veto."""
        rating = self.find_rating(person, issue, candidate)
        return None if rating is None or rating.veto is None else rating.veto.reason

    def list_vetoers(self, issue: Issue, candidate: str) -> tuple[str, ...]:
        """Return the attendees who veto the candidate with this ID."""
        return tuple(self.collect_vetoes(issue, candidate))

    def collect_vetoes(self, issue: Issue, candidate: str) -> dict[str, Veto]:
        """Return the attendees' vetoes against the candidate with this ID, by person."""
        ratings = {person: self.find_rating(person, issue.name, candidate) for person in self.list_attendees(issue)}
        return {person: rating.veto for person, rating in ratings.items() if rating and rating.veto}

    def get_weight(self, person: str, issue: Issue) -> float:
        """Return the issue's importance to the person. Weights sum to 1 over their issues, equally by default."""
        if not issue.concerns(person):
            return 0.0
        own_issues = [each for each in self.proposal.issues if each.concerns(person)]
        importance = self._positions[person].importance if person in self._positions else {}  # it may have failed
        stated = {each.name: max(0.0, importance.get(each.name, 0.0)) for each in own_issues}
        total = sum(stated.values())
        return stated[issue.name] / total if total > 0 else 1 / len(own_issues)

    def get_position(self, person: str) -> Ballot:
        """Return the person's position, or an empty one if their twin has sent none."""
        return self._positions.get(person) or Ballot(person=person)

    def _get_issue(self, name: str) -> Issue:
        return next(issue for issue in self.proposal.issues if issue.name == name)


def overlaps(one: Choice, other: Choice) -> bool:
    """Return whether two choices overlap in time. Ranges that only touch do not."""
    return any(
        a.start < b.end and b.start < a.end
        for a in one.candidates
        for b in other.candidates
        if a.start is not None and a.end is not None and b.start is not None and b.end is not None
    )


def exceeds_ceiling(one: Choice, other: Choice) -> bool:
    """Return whether one of the choices sets a budget that a price in them exceeds."""
    both = (*one.candidates, *other.candidates)
    return any((each.price or 0) > limit.ceiling for limit in both if limit.ceiling is not None for each in both)


def share_attendee(one: Issue, other: Issue, people: Sequence[str]) -> bool:
    """Return whether any of `people` attends both issues."""
    return any(one.concerns(person) and other.concerns(person) for person in people)
