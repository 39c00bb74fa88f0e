"""What each person has answered to what leads. Twins propose and people decide, so a twin never answers."""

from negotiation.options.opinions import index_targets, list_targets
from negotiation.people.own_vote import OwnVote
from negotiation.state import RoomHistory
from parley.options import Option
from parley.rooms.ballots import Ballot
from parley.rooms.outcomes import FirstStep, PersonResponse
from parley.rooms.question import RoomQuestion
from parley.rooms.results import Result


def judge_response(own: OwnVote, result: Result | None, *, is_secret: bool) -> PersonResponse:
    """Return which of a person's answers holds for a result.

    An agreement holds for its own option, and a vote or an accepted ballot for the options that it showed. In a secret
    poll, the winner makes no difference, because being asked again would reveal it.
    """
    leader = result.winner if result and not is_secret else None
    if leader and own.find_agreement(leader):
        return "agreed"

    targets = list_targets(leader)
    lacks_ratings = own.is_outdated or (result is not None and own.person in result.awaited)
    if own.has_voted and not lacks_ratings and not any(map(own.has_missed, targets)):
        return "voted"
    if not lacks_ratings and own.has_accepted(targets):
        return "accepted"
    return "delegated" if own.has_delegated else "none"


def find_response(history: RoomHistory, person: str) -> PersonResponse:
    """Return which of a person's answers holds for the latest count, even if that has yet to include the answer."""
    own = OwnVote(person, history.get_submissions())
    return judge_response(own, history.last_count.result, is_secret=history.is_secret)


def is_asked_again(history: RoomHistory, person: str) -> bool:
    """Return whether an open room waits for a person whose earlier answer no longer holds."""
    own = OwnVote(person, history.get_submissions())
    return history.status == "open" and own.has_responded and find_response(history, person) == "none"


def find_leader(history: RoomHistory) -> Option | None:
    """Return what people can agree to: the winner of an open room's latest count, unless that is secret or a tie."""
    result = history.published.result if history.published else None
    if history.status != "open" or result is None or result.outcome == "tied":
        return None
    return result.winner


def is_proposed_to_newcomers(history: RoomHistory) -> bool:
    """Return whether somebody without a seat is shown what leads before the ballot, because the twins propose it.

    A choice of times and a split of tasks begin with the ballot: they depend on what the newcomer can do. So does a
    lead that rests on people's votes alone.
    """
    asked = history.get_config().proposal
    leader = find_leader(history)
    if leader is None or asked.tasks or all(issue.offers_times for issue in asked.issues):
        return False
    if history.debate.find_text(leader):
        return True

    submissions = history.get_submissions()
    represented = [person for person in asked.participants if not submissions.list_votes(person)]
    return any(choose_first_step(history, person) == "agree" for person in represented)


def choose_first_step(history: RoomHistory, person: str) -> FirstStep:
    """Return what a person is shown first: what leads, or in a poll and where their twin lacks ratings, the ballot."""
    config = history.get_config()
    leader = find_leader(history)
    ballot = history.last_count.ballots.get(person)
    if leader is None or ballot is None or not config.has_debate:
        return "ballot"
    return "agree" if _has_rated(ballot, leader, config.proposal) else "ballot"


def _has_rated(ballot: Ballot, leader: Option, asked: RoomQuestion) -> bool:
    """Return whether a twin has a view on each issue of what leads.

    A proposal of the mediator and a split of tasks are judged as a whole, so any view is enough for them.
    """
    ratings = index_targets(ballot)
    rated = {issue for (issue, _), rating in ratings.items() if rating.is_opinion}
    if leader.wording or asked.tasks:
        return bool(rated) or ballot.hours is not None
    return all(choice.issue in rated for choice in leader.choices)
