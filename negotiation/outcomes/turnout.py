"""Who has answered a room, in person or through a twin that knows enough, and how many it expects."""

from collections.abc import Collection

from negotiation.people.own_vote import OwnInput
from negotiation.state import RoomHistory, RoundRecord
from parley.options import make_option
from parley.outcomes import Turnout
from parley.proposals import Proposal
from parley.results import Result
from parley.rooms.submissions import CardSkipped, GroupSizeChanged, Left, Removed, Reopened


def get_turnout(history: RoomHistory) -> Turnout | None:
    """Return the turnout of a room's latest count, or None if the room does not wait for people."""
    config = history.get_config()
    for record in reversed(history.rounds):
        if record.verdict and record.verdict.turnout:
            return record.verdict.turnout
    return Turnout(answered=0, expected=config.expected) if config.wait_for_people else None


def count_turnout(history: RoomHistory, verdict: Result, members: Collection[str]) -> Turnout:
    """Count the answers behind `verdict`, the result of the current round. Only `members` with access are awaited.

    A vote counts even while its twin doubts it: beside the grid, a drop would point to a private constraint.
    """
    record = history.current
    config = history.get_config(record)
    present = set(config.proposal.participants).intersection(members)
    answered = len((list_answered(history, record, verdict) | _list_voted(history)) & present)
    if config.expected is None or any(each.stays_open for each in history.list_since_closing(Reopened)):
        return Turnout(answered=answered, expected=None)
    gone = (_list_departed(history, record) | set(config.proposal.participants)) - present
    seated = min(config.expected, len(present))  # a newcomer may have taken a free seat
    return Turnout(answered=answered, expected=max(config.expected - len(gone), seated, answered, 1))


def has_doubted_vote(history: RoomHistory, verdict: Result, members: Collection[str]) -> bool:
    """Return whether the turnout of the current round includes a vote that one of `members` has yet to confirm."""
    doubted = _list_voted(history) - list_answered(history, history.current, verdict)
    return not doubted.isdisjoint(members)


def _list_voted(history: RoomHistory) -> set[str]:
    """Return who has answered the current options in person."""
    submissions, voted = history.get_submissions(history.current), set[str]()
    for person in history.get_config(history.current).proposal.participants:
        own = OwnInput(person, submissions)
        if not own.is_outdated and own.has_voted:
            voted.add(person)
    return voted - _list_stranded(history, history.current)


def _list_stranded(history: RoomHistory, record: RoundRecord) -> set[str]:
    """Return who voted by hand for a proposal that a fresh debate has dropped. In a secret poll that must not show."""
    config, rounds = history.get_config(record), history.rounds[: record.number]
    if config.is_secret or not any(each.is_afresh for each in rounds):
        return set()
    dropped, proposal = set[tuple[str, str]](), history.merge_candidates(record)
    for earlier in rounds:
        for move in earlier.changes:
            dropped.update(part for part in make_option(move.choices).parts if not proposal.find_candidate(*part))
    stranded = set[str]()
    for person in config.proposal.participants:
        votes = [each for each in history.get_submissions(record).list_votes(person) if not each.card]
        if votes and any(mark.is_in_favour and mark.target in dropped for mark in votes[-1].marks):
            stranded.add(person)
    return stranded


def list_answered(history: RoomHistory, record: RoundRecord, verdict: Result) -> set[str]:
    """Return the voters for whom a round, whose result is `verdict`, has no reason to wait. Never publish it."""
    config, submissions = history.get_config(record), history.get_submissions(record)
    in_doubt = {question.person: question.parts for question in verdict.interim_questions if question.is_binding}
    possible = _list_possible_options(record, verdict)
    with_card = {question.person for question in verdict.interim_questions if question.kind == "rating"}
    skipped = {each.person for each in submissions.select(CardSkipped)}
    answered = set[str]()
    for person in config.proposal.participants:
        own = OwnInput(person, submissions)
        if own.is_outdated:
            continue
        if own.has_voted:
            has_answered = not any(own.favours((part.issue, part.candidate)) for part in in_doubt.get(person, ()))
        else:
            knows_enough = person not in with_card and _knows_enough(record, person, possible, config.proposal)
            has_answered = person not in in_doubt and (knows_enough or person in skipped)
        if has_answered:
            answered.add(person)
    return answered - _list_stranded(history, record)


def _list_possible_options(record: RoundRecord, verdict: Result) -> set[str]:
    """Return the IDs of the options that are not vetoed or past. If there are none, all matter for the way out."""
    listed = {option.id for option in record.options if option.is_choice}
    past = {(each.issue, each.id) for each in verdict.ineligible if each.reason == "past"}
    vetoed = {option.id for option in record.options if option.parts & past}
    for ballot in record.counted.values():
        vetoed.update(rating.option for rating in ballot.ratings if rating.veto)
    return (listed - vetoed) or listed


def _knows_enough(record: RoundRecord, person: str, options: Collection[str], asked: Proposal) -> bool:
    """An open secret poll has no cards, which would show what leads. So it waits wherever a twin has to guess."""
    position, ballot = record.positions.get(person), record.counted.get(person)
    if position is None or ballot is None or position.gaps:
        return False
    ratings = [rating for rating in ballot.ratings if rating.option in options]
    if asked.is_secret and any(rating.basis != "stated" for rating in ratings):
        return False
    return all(rating.is_opinion for rating in ratings)


def _list_departed(history: RoomHistory, record: RoundRecord) -> set[str]:
    """Return who has gone since the expected number was set. Somebody whose vetoes were discarded never belonged."""
    departed = set[str]()
    for submission in history.get_submissions(record).values():
        match submission:
            case GroupSizeChanged():
                departed.clear()
            case Left(person=person) | Removed(person=person, discards_vetoes=False):
                departed.add(person)
    return departed
