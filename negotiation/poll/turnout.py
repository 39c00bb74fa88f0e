"""Who has answered a room, and how many it expects."""

from collections.abc import Collection, Mapping

from negotiation.poll.own_vote import OwnVote
from negotiation.poll.responses import find_response, judge_response
from negotiation.shared.state import Round, RoomHistory
from parley.identity import is_sample
from parley.rooms.config import RoomConfig
from parley.rooms.outcomes import Turnout
from parley.rooms.results import Result
from parley.rooms.submissions import GroupSizeChanged, Left, Removed, Reopened


def get_turnout(history: RoomHistory) -> Turnout | None:
    """Return a room's turnout, or None if it does not wait for people. An open room's has the uncounted answers too."""
    config = history.get_config()
    counted = (record.result.turnout for record in reversed(history.rounds) if record.result)
    turnout = next(filter(None, counted), None)
    if turnout is None and config.wait_for_people:
        turnout = Turnout(answered=0, expected=_find_group_size(config))
    if turnout is None or history.status != "open" or history.is_settled:
        return turnout

    answered = sum(find_response(history, person) != "none" for person in config.question.participants)
    return Turnout(answered=answered, expected=turnout.expected and max(turnout.expected, answered))


def count_turnout(
    history: RoomHistory, record: Round, result: Result, members: Collection[str], votes: Mapping[str, OwnVote]
) -> Turnout:
    """Count the answers behind the `result` of the current round, `record`. Only `members` with access are awaited.

    A vote counts even while its twin doubts it: beside the grid, a drop would point to a private limit.
    Nobody waits for the invented people of a sample.
    """
    config = history.get_config(record)
    present = set(config.question.participants).intersection(members)
    present -= {person for person in present if is_sample(person) and not votes[person].has_responded}
    responses = [judge_response(votes[person], result, is_secret=config.is_secret) for person in present]
    answered = sum(response != "none" for response in responses)
    stays_open = any(reopening.stays_open for reopening in history.list_since_closing(Reopened))
    if stays_open or _find_group_size(config) is None:
        return Turnout(answered=answered, expected=None)
    if config.expected is None:
        return Turnout(answered=answered, expected=max(len(present), 1))

    gone = (_list_departed(history, record) | set(config.question.participants)) - present
    seated = min(config.expected, len(present))  # a newcomer may have taken a free seat
    return Turnout(answered=answered, expected=max(config.expected - len(gone), seated, answered, 1))


def _find_group_size(config: RoomConfig) -> int | None:
    """Return the number that was set, or else that of the participants. None if a link may bring any number more."""
    seated = len(config.question.participants)
    awaits_link = config.question.admits_guests or seated < 2
    return config.expected or (None if awaits_link else seated)


def list_answered(history: RoomHistory, record: Round, result: Result) -> set[str]:
    """Return who has an answer that holds for a round's result. Never publish it."""
    submissions = history.get_submissions(record)
    answered = set()
    for person in history.get_config(record).question.participants:
        if judge_response(OwnVote(person, submissions), result, is_secret=history.is_secret) != "none":
            answered.add(person)
    return answered


def has_doubted_vote(history: RoomHistory, result: Result, members: Collection[str]) -> bool:
    """Return whether one of `members` has yet to say if something that they voted for is possible for them."""
    submissions = history.get_submissions(history.current)
    for question in result.interim_questions:
        if question.is_binding and question.person in members:
            own = OwnVote(question.person, submissions)
            if any(own.favours((part.issue, part.candidate)) for part in question.parts):
                return True
    return False


def _list_departed(history: RoomHistory, record: Round) -> set[str]:
    """Return who has gone since the expected number was set. Somebody whose vetoes were discarded never belonged."""
    departed: set[str] = set()
    for submission in history.get_submissions(record).values():
        match submission:
            case GroupSizeChanged():
                departed.clear()
            case Left(person=person) | Removed(person=person, discards_vetoes=False):
                departed.add(person)
    return departed
