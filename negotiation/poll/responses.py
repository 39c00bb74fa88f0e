"""What each person has answered to what leads. Twins propose and people decide, so a twin never answers."""

from negotiation.poll.own_vote import OwnVote
from negotiation.shared.state import RoomHistory
from parley.options import Option
from parley.rooms.outcomes import PersonResponse
from parley.rooms.results import Result


def judge_response(own: OwnVote, result: Result | None, *, is_secret: bool) -> PersonResponse:
    """Return which of a person's answers holds for a result.

    A vote or an accepted ballot holds for the options that it showed. In a secret poll, the winner makes no
    difference, because being asked again would reveal it.
    """
    leader = result.winner if result and not is_secret else None
    targets = leader.parts if leader else ()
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
    """Return what leads: the winner of an open room's latest count, unless that is secret or a tie."""
    result = history.published.result if history.published else None
    if history.status != "open" or result is None or result.outcome == "tied":
        return None
    return result.winner
