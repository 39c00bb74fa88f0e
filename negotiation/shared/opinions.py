"""An index of people's ratings, and what may win at all: nothing past, no abstention, nothing that most refuse.

Eligibility precedes every voting rule. A rule only compares options with each other, so it always finds a winner.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime
from functools import cached_property
from zoneinfo import ZoneInfo

from parley.issues import Issue
from parley.options import EVEN_ODDS, NO_OPINION, Candidate, Choice, Option, make_option
from parley.profile.calendars import build_slot
from parley.rooms.ballots import Ballot, Rating, Veto
from parley.rooms.outcomes import Ineligible, IneligibleReason
from parley.rooms.question import RoomQuestion, format_option

type Target = tuple[str, str]
"""An issue's name and the ID of one of its candidates."""


def make_unknown_rating(option: str) -> Rating:
    """Return the rating of somebody about whom nothing is known."""
    return Rating(option=option, score=NO_OPINION, confidence=EVEN_ODDS, basis="unknown")


class Opinions:
    """The ballots of a round, indexed by person ID, issue name and candidate ID. `people` is sorted.

    Args:
        now: The moment of the count. By default, when the question was asked.
    """

    def __init__(self, question: RoomQuestion, ballots: Mapping[str, Ballot], now: datetime | None = None) -> None:
        self.proposal = question
        self.ballots = ballots
        self.now = now or question.asked_at
        self.people = tuple(sorted(ballots))

        self._ratings = {person: ballot.index_ratings() for person, ballot in ballots.items()}
        self._vetoes: defaultdict[Target, dict[str, Veto]] = defaultdict(dict)
        self._refusers: defaultdict[Target, set[str]] = defaultdict(set)
        for person in self.people:
            for target, rating in self._ratings[person].items():
                if rating.veto:
                    self._vetoes[target][person] = rating.veto
                if rating.refuses and not rating.predicted:
                    self._refusers[target].add(person)

    @cached_property
    def voters(self) -> list[str]:
        """The people whose scores count and who have answered, in person or through a twin with an opinion."""
        answered: set[str] = set()
        for person, ratings in self._ratings.items():
            if any(rating.is_opinion for rating in ratings.values()):
                answered.add(person)
        answered.update(person for person, ballot in self.ballots.items() if ballot.scored_by == "person")
        answered.intersection_update(self.proposal.participants)
        return [person for person in sorted(answered) if self.ballots[person].scored_by != "nobody"]

    def refuses(self, person: str, issue: str, candidate: str) -> bool:
        """Return whether the person says no to a candidate. One that they have not rated is not refused."""
        return person in self._refusers[issue, candidate]

    def find_rating(self, person: str, issue: str, candidate: str) -> Rating | None:
        """Return the person's rating for an issue name and candidate ID, or None."""
        return self._ratings.get(person, {}).get((issue, candidate))

    def get_rating(self, person: str, issue: str, candidate: str) -> Rating:
        """Like `find_rating`, but a missing rating is an unknown one."""
        return self.find_rating(person, issue, candidate) or make_unknown_rating(candidate)

    def get_score(self, person: str, issue: str, candidate: str) -> float:
        """Return the person's score (0-5) for a candidate, or 2.5 if they have no rating on it."""
        rating = self.find_rating(person, issue, candidate)
        return NO_OPINION if rating is None else rating.score

    def score_choice(self, person: str, choice: Choice) -> float:
        """Return the person's score (0-5) for a choice."""
        scores = [self.get_score(person, choice.issue, candidate.id) for candidate in choice.candidates]
        return self._get_issue(choice.issue).combine_scores(scores)

    def list_vetoers(self, issue: Issue, candidate: str) -> tuple[str, ...]:
        """Return the people who veto the candidate with this ID."""
        return tuple(self.collect_vetoes(issue, candidate))

    def collect_vetoes(self, issue: Issue, candidate: str) -> dict[str, Veto]:
        """Return the vetoes against the candidate with this ID, by person."""
        return dict(self._vetoes[issue.name, candidate])

    def get_weight(self, person: str, issue: Issue) -> float:
        """Return the issue's importance to the person. Their weights sum to 1, and are equal by default."""
        importance = self.get_ballot(person).importance
        stated = {other.name: max(0.0, importance.get(other.name, 0.0)) for other in self.proposal.issues}
        total = sum(stated.values())
        return stated[issue.name] / total if total > 0 else 1 / len(stated)

    def get_ballot(self, person: str) -> Ballot:
        """Return the person's ballot, or an empty one if their twin has sent none."""
        return self.ballots.get(person) or Ballot(person=person)

    def _get_issue(self, name: str) -> Issue:
        return next(issue for issue in self.proposal.issues if issue.name == name)


class Eligibility:
    """Which options of a ballot may win, vetoes aside.

    Attributes:
        options: Those that may.
        ineligible: The smallest parts that keep the others from winning, without abstentions.
    """

    def __init__(self, opinions: Opinions, options: Sequence[Option]) -> None:
        self.options: list[Option] = []
        self.ineligible = list(_list_ineligible_candidates(opinions))
        barred = {(part.issue, part.id) for part in self.ineligible}
        for option in options:
            if option.parts & barred or not option.is_choice:
                continue
            if has_passed(option, opinions):
                label = format_option(option, opinions.proposal.issues)
                self.ineligible.append(Ineligible(issue="", id=option.id, label=label, reason="past"))
            else:
                self.options.append(option)

    @property
    def ids(self) -> list[str]:
        """The IDs of the options that may win."""
        return [option.id for option in self.options]


def judge_candidate(issue: Issue, candidate: Candidate, opinions: Opinions) -> IneligibleReason | None:
    """Return why a candidate cannot win, or None: it is past, or most refuse it.

    Losing to "none of these" counts as refused. Others cannot refuse a task for somebody, nor refuse a "no".
    """
    if _has_passed(issue, candidate, None, opinions):
        return "past"
    if issue.subject_kind == "task" or issue.declines(candidate):
        return None

    voters = _list_voters(issue, opinions)
    refusals = sum(opinions.refuses(person, issue.name, candidate.id) for person in voters)
    if 2 * refusals > len(voters) or _loses_to_none(issue, candidate, voters, opinions):
        return "refused"
    return None


def has_passed(option: Option, opinions: Opinions) -> bool:
    """Return whether it is too late for a part of the option, at the hour that another part may choose."""
    parts = opinions.proposal.list_parts(option)
    return any(_has_passed(issue, candidate, option, opinions) for issue, candidate in parts)


def list_acceptable(issue: Issue, opinions: Opinions) -> tuple[Candidate, ...]:
    """Return the eligible candidates without a veto, sorted by ID.

    If there are none, return those that come closest, so that the result can report them.
    """

    def measure_distance(candidate: Candidate) -> tuple[bool, bool, int]:
        """Return a sort key: whether it cannot win, whether a veto cannot be skipped, and the number of vetoes."""
        is_barred = not candidate.is_choice or judge_candidate(issue, candidate, opinions) is not None
        vetoes = opinions.collect_vetoes(issue, candidate.id).values()
        return is_barred, not all(veto.skippable for veto in vetoes), len(vetoes)

    distances = {candidate.id: measure_distance(candidate) for candidate in issue.candidates}
    least = min(distances.values(), default=None)
    closest = [candidate for candidate in issue.candidates if distances[candidate.id] == least]
    return tuple(sorted(closest, key=lambda candidate: candidate.id))


def _list_ineligible_candidates(opinions: Opinions) -> Iterator[Ineligible]:
    """Yield each candidate that cannot win, with the reason. Abstentions are left out."""
    for issue in opinions.proposal.issues:
        for candidate in issue.candidates:
            reason = judge_candidate(issue, candidate, opinions)
            if reason and candidate.is_choice:
                label = issue.find_subject(candidate).label
                yield Ineligible(issue=issue.name, id=candidate.id, label=label, reason=reason)


def _list_voters(issue: Issue, opinions: Opinions) -> list[str]:
    """Return the voters of whom a majority can refuse a candidate of this issue.

    For times, optional people are left out unless all are optional, so that they do not keep the others from meeting.
    """
    voters = opinions.voters
    optional = set(opinions.proposal.optional)
    if optional and issue.offers_times and not optional.issuperset(opinions.proposal.participants):
        return [person for person in voters if person not in optional]
    return voters


def _loses_to_none(issue: Issue, candidate: Candidate, voters: Sequence[str], opinions: Opinions) -> bool:
    """Return whether more people want a listed "none of these" than the candidate, as with Debian's default option."""
    none = next((listed for listed in issue.candidates if listed.attributes.stands_for == "none"), None)
    if none is None:
        return False

    lead = 0
    for person in voters:
        score = max(NO_OPINION, opinions.get_score(person, issue.name, candidate.id))
        rival = max(NO_OPINION, opinions.get_score(person, issue.name, none.id))
        lead += (score > rival) - (score < rival)
    return lead < 0


def _has_passed(issue: Issue, candidate: Candidate, option: Option | None, opinions: Opinions) -> bool:
    """Return whether it is too late for a candidate, at the hour that `option` may give it.

    A time passes when it starts, whole days when they end, and a series with its last occurrence.

    The details of a fixed occasion can be settled until it ends. Its mere date, such as a deadline, never passes.
    """
    subject = issue.find_subject(candidate)
    if not subject.is_dated:
        return False

    zone = ZoneInfo(opinions.proposal.timezone)
    now = opinions.now
    for interval in subject.list_times(zone, now):
        slot = build_slot(interval, option or make_option(()), zone)
        if slot.all_day and not issue.decides_time:
            return False
        lasts_until_end = slot.all_day or not issue.decides_time
        if now <= slot.start or (lasts_until_end and now < slot.end):
            return False
    return True
