"""Who has answered a room, in person or through a twin that knows enough, and how many it expects."""

from collections.abc import Collection, Mapping

from negotiation.options.opinions import Target
from negotiation.outcomes.mediated import is_known
from negotiation.outcomes.winner import TallyInput
from negotiation.people.own_vote import OwnVote
from negotiation.state import CountState, RoomHistory
from parley.issues import Issue
from parley.options import MEDIATED, Candidate
from parley.rooms.outcomes import Turnout
from parley.rooms.question import RoomQuestion
from parley.rooms.results import Result
from parley.rooms.submissions import GroupSizeChanged, Left, Removed, Reopened


def get_turnout(history: RoomHistory) -> Turnout | None:
    """Return the turnout of a room's latest count, or None if the room does not wait for people."""
    config = history.get_config()
    for record in reversed(history.rounds):
        if record.result and record.result.turnout:
            return record.result.turnout
    return Turnout(answered=0, expected=config.expected) if config.wait_for_people else None


def count_turnout(
    history: RoomHistory, record: CountState, result: Result, members: Collection[str], votes: Mapping[str, OwnVote]
) -> Turnout:
    """Count the answers behind the `result` of the current round, `record`. Only `members` with access are awaited.

    A vote counts even while its twin doubts it: beside the grid, a drop would point to a private limit.
    """
    config = history.get_config(record)
    present = set(config.proposal.participants).intersection(members)
    heard = _list_answered(history, record, result, votes) | _list_voted(history, record, result, votes)
    answered = len(heard & present)
    if config.expected is None or any(reopening.stays_open for reopening in history.list_since_closing(Reopened)):
        return Turnout(answered=answered, expected=None)

    gone = (_list_departed(history, record) | set(config.proposal.participants)) - present
    seated = min(config.expected, len(present))  # a newcomer may have taken a free seat
    return Turnout(answered=answered, expected=max(config.expected - len(gone), seated, answered, 1))


def has_answered_in_person(history: RoomHistory, person: str) -> bool:
    """Return whether a person has voted, or left the ratings to their twin."""
    submissions = history.get_submissions()
    return person in submissions.accepted_by or OwnVote(person, submissions).has_voted


def has_doubted_vote(history: RoomHistory, result: Result, members: Collection[str]) -> bool:
    """Return whether the turnout of the current round includes a vote that one of `members` has yet to confirm."""
    votes = _read_votes(history, history.current)
    voted = _list_voted(history, history.current, result, votes)
    answered = _list_answered(history, history.current, result, votes)
    return not (voted - answered).isdisjoint(members)


def _read_votes(history: RoomHistory, record: CountState) -> dict[str, OwnVote]:
    """Return each participant's own vote as of a round, by person."""
    submissions = history.get_submissions(record)
    return {person: OwnVote(person, submissions) for person in history.get_config(record).proposal.participants}


def _list_voted(history: RoomHistory, record: CountState, result: Result, votes: Mapping[str, OwnVote]) -> set[str]:
    """Return who has answered the current options in person, with a vote or by accepting their twin's ballot."""
    accepted = history.get_submissions(record).accepted_by
    voted = {person for person, own in votes.items() if (own.has_voted or person in accepted) and not own.is_outdated}
    return voted - set(result.awaited)


def list_answered(history: RoomHistory, record: CountState, result: Result) -> set[str]:
    """Return who has answered a round: by a current, undoubted vote, or through a twin that knows enough.

    Never publish it.
    """
    return _list_answered(history, record, result, _read_votes(history, record))


def _list_answered(history: RoomHistory, record: CountState, result: Result, votes: Mapping[str, OwnVote]) -> set[str]:
    """Return who needs no waiting for: their vote is current and undoubted, or their twin's ballot suffices."""
    config = history.get_config(record)
    submissions = history.get_submissions(record)
    in_doubt = {question.person: question.parts for question in result.interim_questions if question.is_binding}
    possible = _list_possible_options(record, result)
    with_card = {question.person for question in result.interim_questions if question.kind == "rating"}

    answered: set[str] = set()
    for person in config.proposal.participants:
        own = votes[person]
        if own.is_outdated:
            continue
        if own.has_voted:
            has_answered = not any(own.favours((part.issue, part.candidate)) for part in in_doubt.get(person, ()))
        else:
            knows_enough = person not in with_card and _knows_enough(record, person, possible, config.proposal)
            has_answered = person not in in_doubt and (knows_enough or person in submissions.accepted_by)
        if has_answered:
            answered.add(person)
    return answered.difference(result.awaited)


def _list_possible_options(record: CountState, result: Result) -> set[str]:
    """Return the IDs of the options that are not vetoed or past. If there are none, all matter for the way out."""
    choices = [option for option in record.options if option.is_choice]
    listed = {option.id for option in choices if not option.wording or option == result.winner}

    past = {(part.issue, part.id) for part in result.ineligible if part.reason == "past"}
    vetoed = {option.id for option in record.options if option.parts & past}
    for ballot in record.counted.values():
        vetoed.update(rating.option for rating in ballot.ratings if rating.veto)
    return (listed - vetoed) or listed or {option.id for option in record.options}


def _knows_enough(record: CountState, person: str, options: Collection[str], asked: RoomQuestion) -> bool:
    """Return whether a twin's ballot can stand for its person: it has no gaps, and an opinion on each of the options.

    An open secret poll has no cards, which would show what leads. So it waits wherever a twin has to guess.
    """
    cast = record.ballots.get(person)
    ballot = record.counted.get(person)
    if cast is None or ballot is None or cast.gaps:
        return False

    ratings = [rating for rating in ballot.ratings if rating.option in options]
    if asked.is_secret and any(rating.basis != "stated" for rating in ratings):
        return False
    return all(rating.is_opinion for rating in ratings)


def find_unrated(inputs: TallyInput, votes: Mapping[str, OwnVote]) -> dict[Target, list[str]]:
    """Return the unvetoed candidates and proposal that most who answered have not rated, each with those people.

    A twin has answered if it knows all that the organiser listed. A task is rated only by whoever would do it.
    """
    raters: dict[Target, set[str]] = {}
    for issue in inputs.proposal.shared_issues:
        for candidate in issue.without_mediated().candidates:
            if candidate.is_choice and not inputs.opinions.list_vetoers(issue, candidate.id):
                alike = [candidate] if issue.judges_candidates else issue.candidates
                people = {person for other in alike for person in _list_raters(inputs, issue, other, votes)}
                raters[issue.name, candidate.id] = people

    for option in inputs.options:
        if option.wording and option.id in inputs.viable:
            ratings = inputs.collect_ratings(option)
            raters[MEDIATED, option.id] = {person for person, rating in ratings.items() if is_known(rating)}

    listed = [people for target, people in raters.items() if inputs.config.proposal.find_candidate(*target)]
    knowing = set[str]().union(*raters.values()).intersection(*listed)
    answered = {person for person in inputs.opinions.voters if votes[person].has_voted or person in knowing}
    missing = {target: sorted(answered - people) for target, people in raters.items()}
    return {target: people for target, people in missing.items() if 2 * len(people) > len(answered)}


def _list_raters(inputs: TallyInput, issue: Issue, candidate: Candidate, votes: Mapping[str, OwnVote]) -> list[str]:
    """Return the voters who have rated a candidate, in person or through a twin that knows.

    Choosing a favourite rates its rivals, but only those that were on the ballot.
    """
    target = (issue.name, candidate.id)
    raters = []
    for person in inputs.opinions.voters:
        own = votes[person]
        rating = inputs.opinions.get_rating(person, *target)
        is_assumed = not (rating.is_own or rating.is_clear) and own.has_missed(target)
        if (is_known(rating) and not is_assumed) or target in own.vote:
            raters.append(person)
    return raters


def _list_departed(history: RoomHistory, record: CountState) -> set[str]:
    """Return who has gone since the expected number was set. Somebody whose vetoes were discarded never belonged."""
    departed: set[str] = set()
    for submission in history.get_submissions(record).values():
        match submission:
            case GroupSizeChanged():
                departed.clear()
            case Left(person=person) | Removed(person=person, discards_vetoes=False):
                departed.add(person)
    return departed
