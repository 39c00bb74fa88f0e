"""Ratings that neither a person nor their twin has given: they count as 2.5, and may make a result a best guess."""

from collections.abc import Collection, Mapping

from negotiation.poll.own_vote import OwnVote
from negotiation.shared.opinions import Opinions, Target, judge_candidate
from parley.options import NO_OPINION, Option
from parley.rooms.ballots import Ballot, IssueRatings, Rating
from parley.rooms.submissions import MAX_SCORE

type Unknowns = Mapping[str, Collection[Target]]
"""The candidates on which each person's rating is unknown, by person ID."""


def level_unknowns(ballot: Ballot) -> Ballot:
    """Return a ballot on which each unknown rating is 2.5, whatever its twin has estimated."""
    issues = []
    for issue in ballot.ratings:
        ratings = [rating.replace(score=NO_OPINION) if rating.is_unknown else rating for rating in issue.ratings]
        issues.append(issue.replace(ratings=ratings))
    return ballot.replace(ratings=issues)


def find_unknowns(
    opinions: Opinions, votes: Mapping[str, OwnVote], ignored: Collection[Target]
) -> dict[str, set[Target]]:
    """Return the real options that each person could rate and has not, other than the `ignored` ones.

    A task is rated only by whoever would do it. A twin's faint guess counts as cast, but makes no result firm, so it is
    included until its person says that it looks right.
    """
    people = [person for person in opinions.people if person in opinions.proposal.participants]
    unknowns: dict[str, set[Target]] = {}
    for issue in opinions.proposal.issues:
        for candidate in issue.candidates:
            target = issue.name, candidate.id
            if target in ignored or not candidate.is_choice:
                continue
            for person in people:
                is_rater = issue.subject_kind != "task" or person == candidate.id
                rating = opinions.get_rating(person, *target)
                is_guessed = _is_faint(rating) and not votes[person].has_accepted([target])
                if is_rater and (rating.is_unknown or is_guessed):
                    unknowns.setdefault(person, set()).add(target)
    return unknowns


def _is_faint(rating: Rating) -> bool:
    """Return whether a twin has inferred a rating that leans less than a point either way."""
    return rating.basis == "inferred" and abs(rating.score - NO_OPINION) < 1


def collect_impossible(opinions: Opinions) -> set[Target]:
    """Return the candidates that no rating could make win, because they are vetoed or past."""
    impossible = set()
    for issue in opinions.proposal.issues:
        for candidate in issue.candidates:
            if opinions.list_vetoers(issue, candidate.id) or judge_candidate(issue, candidate, opinions) == "past":
                impossible.add((issue.name, candidate.id))
    return impossible


def collect_unknown_owners(winner: Option, opinions: Opinions) -> set[str]:
    """Return who gets a task that another person could have got, although their rating of it is unknown."""
    owners = set()
    for issue, owner in opinions.proposal.list_parts(winner):
        is_shared_out = issue.subject_kind == "task" and len(issue.candidates) > 1
        if is_shared_out and opinions.get_rating(owner.id, issue.name, owner.id).is_unknown:
            owners.add(owner.id)
    return owners


def turn_against(winner: Option, unknowns: Unknowns, opinions: Opinions) -> dict[str, Ballot]:
    """Return the ballots as they would be if every unknown rating were 0 for the winner, and 5 for its rivals.

    Ratings of tasks stay as they are, so that the solver need not run again.
    """
    ballots = dict(opinions.ballots)
    for person, targets in unknowns.items():
        issues = []
        for issue in opinions.proposal.issues:
            ratings: list[Rating] = []
            for candidate in issue.candidates:
                target = issue.name, candidate.id
                rating = opinions.find_rating(person, *target)
                if target in targets and issue.subject_kind != "task":
                    score = 0.0 if target in winner.parts else MAX_SCORE
                    rating = Rating(option=candidate.id, score=score, confidence=1)
                if rating:
                    ratings.append(rating)
            issues.append(IssueRatings(issue=issue.name, ratings=tuple(ratings)))
        ballots[person] = ballots[person].replace(ratings=issues)
    return ballots
