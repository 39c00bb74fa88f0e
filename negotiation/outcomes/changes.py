"""Decide whether a twin's new position needs a recount, and describe what a recount changed."""

from collections.abc import Collection

from negotiation.state import RoomHistory, RoundRecord
from negotiation.visibility import Visibility
from parley.ballots import Ballot, Rating
from parley.messages import Message, Withdrawal
from parley.profile.conditions import Offer
from parley.profile.entries import Profile
from parley.proposals import format_option
from parley.results import Result
from parley.rooms.submissions import (
    AttendanceChanged,
    CandidateAnswer,
    CardSkipped,
    CloseRequested,
    ConfirmationAnswer,
    DeadlineChanged,
    DeadlinePassed,
    GroupSizeChanged,
    Joined,
    ProfileChanged,
    Reopened,
    RoomAnswer,
    Submission,
    Vote,
)

_CAUSES = {
    "vote": "{} cast their own vote",
    "answer": "{} answered",
    "memory": "{}'s profile changed",
    "understanding": "the planner reviewed the question",
    "context": "the project's context changed",
    "close": "the organiser closed the room",
    "reopen": "the room was reopened",
    "deadline": "the deadline changed",
    "overdue": "the deadline came",
    "cancel": "the room was cancelled",
    "join": "{} joined",
    "leave": "{} no longer takes part",
    "remove": "{} was removed",
    "optional": "{} became optional",
    "required": "{} became required",
    "retry": "a count had to be repeated",
    "expect": "the size of the group changed",
}
_MAX_LISTED_CHANGES = 4
_MIN_SCORE_CHANGE = 0.25  # points of 5. An LLM does not repeat its scores exactly.


def needs_recount(history: RoomHistory, record: RoundRecord, now: Ballot) -> bool:
    """Return whether the position that a twin would take `now` differs enough from the one that a round counted."""
    before, issues = record.positions[now.person], history.get_config(record).proposal.issues
    if (before.hours, before.max_tasks, before.working_hours) != (now.hours, now.max_tasks, now.working_hours):
        return True
    if _list_objections(before) != _list_objections(now) or before.has_unread != now.has_unread:
        return True
    has_more_to_say = (now.has_news and not before.has_news) or (now.has_argument and not before.has_argument)
    if history.get_config(record).has_debate and has_more_to_say:
        return True
    has_parts = len(issues) > 1 or any(issue.picks_several for issue in issues)
    if has_parts and not before.importing and before.limits_digest != now.limits_digest:
        return True  # a position does not show what rules out several parts together
    counted, ratings = before.index_ratings(), now.index_ratings()
    if any(_has_moved(counted[key], ratings[key]) for key in counted.keys() & ratings.keys()):
        return True
    ballot = record.counted.get(now.person)  # only it shows a time that was booked after the position
    booked = {each.veto.evidence_id for each in ballot.ratings if each.veto and each.veto.booked} if ballot else set()
    return bool(booked.difference(*(each.obstacles for each in ratings.values())))


def _list_objections(position: Ballot) -> set[tuple[str, str]]:
    return {(each.candidate, each.evidence_id) for each in position.objections}


def _has_moved(old: Rating, new: Rating) -> bool:
    if old.obstacles != new.obstacles or (not old.struck and old.violations != new.violations):
        return True
    if old.is_opinion and new.is_opinion:
        return abs(old.score - new.score) >= _MIN_SCORE_CHANGE or old.basis != new.basis
    return old.is_opinion != new.is_opinion


def affects_terms(history: RoomHistory, record: RoundRecord, profile: Profile) -> bool:
    """Return whether a person took back a claim or an offer, or has since offered help while a need is unmet."""
    person, began = profile.person, history.get_config().proposal.asked_at
    terms = [move.term for move in record.moves if move.term and move.speaker == person]
    cited = {term.evidence_id for term in terms if not term.excerpt}  # an excerpt is taken back with its quote
    met = {move.commitment.need for move in record.moves if move.commitment}
    is_needed = any(move.need and move.speaker != person and move.need.key not in met for move in record.moves)
    offers = (each.value for each in profile.current if each.stated_at > began and each.id not in cited)
    can_help = is_needed and any(isinstance(each, Offer) for each in offers)
    return can_help or not cited <= {each.id for each in profile.current}


def can_recount_incrementally(history: RoomHistory) -> bool:
    """Return whether the new submissions leave the debate valid.

    A room keeps its debate while it waits for people or ratings, so that it is not paid for at each vote.
    """
    last, config = history.current, history.get_config(history.current)
    known = history.get_submissions(last)
    new = [each for id, each in history.get_submissions().items() if id not in known]
    if history.waiting_for == "llm" and any(isinstance(each, CloseRequested | DeadlinePassed) for each in new):
        return False  # the last chance to ask the LLM
    if last.turns and _only_answers_cards(new):
        return not any(move.term for move in last.moves)  # a claim may have been withdrawn while it was closed
    has_debate_to_keep = config.wait_for_people and last.turns
    if not (last.options and has_debate_to_keep):
        return False
    proposal = history.build_proposal(last)
    issues = proposal.issues
    subjects = (x for issue in issues for each in issue.candidates for x in issue.list_checked(each))
    is_cost_shared = any(price.per == "group" for each in subjects for price in each.attributes.prices)
    depends_on_size = is_cost_shared or bool(proposal.tasks)
    bound = {move.speaker for move in last.moves if move.term}

    def keeps_debate(submission: Submission) -> bool:
        match submission:
            case Vote() | CandidateAnswer():
                return not submission.proposed
            case Message():
                return not submission.is_position
            case ConfirmationAnswer():
                return not bound
            case Joined():
                return not depends_on_size and not config.proposal.open_issues
            case CloseRequested() | DeadlineChanged() | DeadlinePassed():
                return True
            case _:
                return isinstance(submission, CardSkipped | AttendanceChanged | GroupSizeChanged)

    return all(map(keeps_debate, new))


def _only_answers_cards(submissions: Collection[Submission]) -> bool:
    given = [each for each in submissions if not isinstance(each, Reopened)]
    return bool(given) and all(isinstance(x, CardSkipped) or (isinstance(x, Vote) and x.card) for x in given)


def describe_recount(history: RoomHistory, earlier: Visibility, later: Visibility, verdict: Result) -> str:
    """Describe why a round was held, whose visible scores changed and how the result differs from the last.

    Args:
        history: The room.
        earlier: What the reader may see of the round that last closed it.
        later: What they may see of the new round.
        verdict: Its verdict.
    """
    config, known, last, current = later.config, earlier.submissions, earlier.record, later.record
    visible = {person for person in config.proposal.participants if earlier.shows(person) and later.shows(person)}
    new = (each for id, each in later.submissions.items() if id not in known)
    causes = dict.fromkeys(_describe_cause(each, later) for each in new if not isinstance(each, Message | Withdrawal))
    if len(causes) > _MAX_LISTED_CHANGES:
        causes = [f"of {len(history.get_submissions(current)) - len(known)} votes or other changes"]
    before, now = _describe_result(history, last, last.verdict), _describe_result(history, current, verdict)
    result = f"The result is unchanged: {now}." if before == now else f"The result was {before} and is now {now}."
    moved = _describe_score_changes(history, last, current, visible)[:_MAX_LISTED_CHANGES]
    return " ".join([f"Recounted because {' and '.join(causes)}.", *moved, result])


def _describe_cause(submission: Submission, visibility: Visibility) -> str:
    """Even a public vote is not attributed: to have reopened the room for it suggests a hard conflict."""
    if isinstance(submission, Vote | RoomAnswer | ProfileChanged) and not visibility.shows(submission.person):
        return "somebody's answer changed"
    person = submission.person if visibility.shows_author(submission) else None
    return _CAUSES[submission.kind].format(visibility.config.format_names([person]) if person else "somebody")


def _describe_result(history: RoomHistory, record: RoundRecord, verdict: Result | None) -> str:
    if verdict is not None and verdict.winner is not None:
        return format_option(verdict.winner, history.get_config(record).proposal.issues)
    return "no decision"


def _describe_score_changes(
    history: RoomHistory, last: RoundRecord, current: RoundRecord, visible: Collection[str]
) -> list[str]:
    config = history.get_config(current)
    labels = {option.id: format_option(option, config.proposal.issues) for option in current.options}
    before, now = last.counted, current.counted
    return [
        f"{config.format_names([person])} on {labels[new.option]}: from {_format_score(old)} to {_format_score(new)}."
        for person in sorted(before.keys() & now.keys() & set(visible))
        if before[person] is not now[person]
        for new in now[person].ratings
        if (old := before[person].find_rating(new.option)) is not None and _format_score(old) != _format_score(new)
    ]


def _format_score(rating: Rating) -> str:
    return "a veto" if rating.veto else f"{rating.score:.1f}"
