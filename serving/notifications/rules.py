"""Derives who should be notified of what from a room's events."""

from collections.abc import Collection, Iterator, Sequence
from datetime import datetime, timedelta

from memory.notifications.outbox import NewNotification, RoomNotifications
from negotiation.debate.count import find_response
from negotiation.debate.schedule import has_failed
from negotiation.debate.state import Debate
from negotiation.poll.state import Poll
from negotiation.poll.view import find_leader
from negotiation.room_state.deadline import find_deadline
from negotiation.room_state.state import RoomHistory, Round
from negotiation.summary import list_offered_times, list_silent
from parley.events.room import ProposalMade, ResultReached, Submitted
from parley.journal import StoredEvent, select
from parley.options import Facts, Option
from parley.rooms.submissions import (
    DeadlineChanged,
    Joined,
    Left,
    ListsReviewed,
    Removed,
    Reopened,
    ServerWoke,
    Vote,
)

_REMINDER_SHARE = 0.25
_MAX_REMINDER_LEAD = timedelta(days=1)
_GONE = "gone"


def derive_notifications(
    events: Sequence[StoredEvent], now: datetime, spared: Collection[str] = ()
) -> RoomNotifications:
    """Return the notifications that apply after all of a room's events. The store tells `changed` from `decided`.

    Args:
        spared: The people who get none but a question for them alone. See `list_spared`.
    """
    history = RoomHistory(events)
    project = history.get_config().question.project
    if history.open_since is None or history.is_under_review:  # The first is a draft, even if it was cancelled.
        return RoomNotifications(project=project, notifications=())

    notifications = list(_announce(events, history))
    if history.status == "open" or not notifications:
        notifications += _invite(history)
    if not history.is_cancelled:
        proposals = list(_propose(history) if history.get_config().has_debate else _tell_of_lead(history))
        notifications += proposals
        notifications += _ask(events, history, {proposal.person for proposal in proposals})
    notifications += _tell_removed(history)
    notifications = [
        each for each in notifications if each.kind != "decided" or not _has_approved(history, each.person)
    ]

    remind_in_s = None
    deadline = find_deadline(history)
    if deadline:
        remind_at = deadline - min((deadline - history.open_since) * _REMINDER_SHARE, _MAX_REMINDER_LEAD)
        if now < remind_at:
            remind_in_s = (remind_at - now).total_seconds()
        elif now < deadline:
            notifications += _remind(history)

    told = tuple(each for each in notifications if each.person not in spared or each.kind == "question")
    return RoomNotifications(project=project, notifications=told, remind_in_s=remind_in_s, spared=tuple(spared))


def _find_latest(history: RoomHistory, *kinds: type) -> int:
    """Return the stream version of the latest submission of these types, or else of the room's opening."""
    versions = [stored.version for stored in history.submissions if isinstance(stored.event.submission, kinds)]
    return max(versions, default=1)


def _invite(history: RoomHistory) -> Iterator[NewNotification]:
    """Yield the notifications that invite people to a room, or tell them that it has reopened.

    An invitation dates from the person's last joining. Whoever knows a result is told of the reopening instead.
    An answer ends it, except for whoever joined later: they may have answered first, and waited for their seat.
    """
    config = history.get_config()
    joins = [stored for stored in history.submissions if isinstance(stored.event.submission, Joined)]
    joined = {stored.event.submission.person: stored.version for stored in joins}
    reopeners = {reopening.person for reopening in history.list_since_closing(Reopened)}
    reopened = _find_latest(history, Reopened) if history.closings else 0
    invited = {*list_silent(history), *joined} - {config.opened_by}

    for person in _list_readers(history):
        if joined.get(person, 1) < reopened:
            if person not in reopeners:
                yield NewNotification(person=person, kind="reopened", version=reopened)
        elif person in invited:
            yield NewNotification(person=person, kind="invited", version=joined.get(person, 1))


def _propose(history: RoomHistory) -> Iterator[NewNotification]:
    """Yield a notification of an open debate's proposal for each participant who has yet to answer it.

    It dates from when its resolution was posted, so a pass that keeps that notifies nobody.
    """
    debate = Debate(history)
    seated = debate.config.question.participants
    if debate.proposal is None or history.status != "open" or not debate.config.wait_for_people:
        return

    version = _find_start_of_proposal(history, debate.resolution_id)
    for person in dict.fromkeys([*list_silent(history), *filter(debate.has_missed_change, seated)]):
        yield NewNotification(person=person, kind="proposed", version=version)


def _find_start_of_proposal(history: RoomHistory, resolution: str) -> int:
    """Return the stream version at which the resolution with this ID was posted, or came back by a withdrawal."""
    hidden_at = {text.version: text.hidden_at for text in history.conversation.texts}
    posted = came_back = 0
    for stored in reversed(select(history.events, ProposalMade)):
        made = stored.event
        if made.proposal and made.proposal.resolution.id == resolution and not made.is_blocked:
            posted = stored.version
        elif posted and not hidden_at.get(stored.version):
            break
        else:
            came_back = max(came_back, hidden_at.get(stored.version) or stored.version + 1)
    return max(posted, came_back)


def _tell_of_lead(history: RoomHistory) -> Iterator[NewNotification]:
    """Yield a notification of what leads in a poll for each participant who is asked again.

    The others are not told, because a poll's lead moves with every vote.
    """
    leader = find_leader(history)
    if leader is None or history.last_count.closed_by or not history.get_config().wait_for_people:
        return

    poll = Poll(history)
    version = _find_start_of_lead(history, leader)
    for person in history.get_config().question.participants:
        if poll.is_asked_again(person):
            yield NewNotification(person=person, kind="proposed", version=version)


def _find_start_of_lead(history: RoomHistory, leader: Option) -> int:
    """Return the stream version of the count since which nothing else has led, and the room has not closed."""
    version = history.version
    for count in reversed(history.completed_rounds):
        assert count.result_event is not None
        result = count.result_event.event.result
        winner = None if result.outcome == "tied" else result.winner
        if count.closed_by or (winner and winner.id != leader.id):
            break
        if winner:
            version = count.result_event.version
    return version


def _ask(events: Sequence[StoredEvent], history: RoomHistory, told: set[str]) -> Iterator[NewNotification]:
    """Yield a notification for each person for whom the room has an open question, and for an organiser who must act.

    A question dates from when it was first asked, so a recount that repeats it notifies nobody.

    Whoever has voted, or is `told` what leads, is not called back to mark their ballot.
    """
    config = history.get_config()
    first_asked: dict[str, int] = {}
    for stored in select(events, ResultReached):
        for question in stored.event.result.questions:
            first_asked.setdefault(question.id, stored.version)

    voters = {vote.person for vote in history.get_submissions().select(Vote)}
    spared = voters | told
    latest = {
        question.person: first_asked[question.id]
        for question in history.list_open_questions()
        if question.kind != "ballot" or question.person not in spared
    }
    if config.opened_by and history.status == "open" and list_offered_times(history):  # a closing says so itself
        latest[config.opened_by] = max(latest.get(config.opened_by, 0), _find_latest(history, Reopened))
    if config.opened_by and config.has_debate and has_failed(debate := Debate(history)):
        latest[config.opened_by] = max(latest.get(config.opened_by, 0), debate.progress.heard_version)

    for person, version in latest.items():
        yield NewNotification(person=person, kind="question", version=version)


def _remind(history: RoomHistory) -> Iterator[NewNotification]:
    """Yield a reminder for each participant who has not answered. Each deadline has only one."""
    if history.last_count.result is None or (history.get_config().has_debate and Debate(history).proposal is None):
        return

    version = _find_latest(history, Reopened, DeadlineChanged, ServerWoke)
    for person in list_silent(history):
        yield NewNotification(person=person, kind="deadline", version=version)


def _tell_removed(history: RoomHistory) -> Iterator[NewNotification]:
    """Yield a notification for each person removed from the room. It is renewed if their vetoes are discarded later."""
    config = history.get_config()
    removed: dict[str, int] = {}
    is_draft = config.confirm

    for stored in history.submissions:
        match stored.event.submission:
            case ListsReviewed():
                is_draft = False
            case Removed(person=person, from_project=False) if not is_draft:
                removed[person] = stored.version
            case Removed(person=person) if person in removed:
                removed[person] = stored.version
            case Joined(person=person) | Left(person=person):
                removed.pop(person, None)

    for person in removed.keys() - config.question.participants:
        yield NewNotification(person=person, kind="removed", version=removed[person])


def _announce(events: Sequence[StoredEvent], history: RoomHistory) -> Iterator[NewNotification]:
    """Yield each person's notification of the result, dated from the event that last changed it for them."""
    latest: dict[str, tuple[str | None, int]] = {}
    for version, person, result in _replay_results(events, history):
        if person not in latest or latest[person][0] != result:
            latest[person] = result, version

    for person, (result, version) in latest.items():
        if result is not None:
            kind = "changed" if result == _GONE else "decided"
            yield NewNotification(person=person, kind=kind, version=version)


def _has_approved(history: RoomHistory, person: str) -> bool:
    """Return whether a request for approval was adopted as this person agreed to it, with no time, cost or task."""
    adopted = history.list_adopted() if history.get_config().asks_approval else ()
    return any(option.facts == Facts() for option in adopted) and find_response(Debate(history), person) == "agreed"


def _replay_results(events: Sequence[StoredEvent], history: RoomHistory) -> Iterator[tuple[int, str, str | None]]:
    """Yield a stream version, a person and their result at each closing, joining, removal or leaving.

    The result is only for comparing with their previous one. None means that there is nothing to tell them.
    """
    is_closed = False
    has_closed = False

    for stored in events:
        match stored.event:
            case ResultReached(closed_by=str(), result=result):
                is_closed = True
                has_closed = True
                for person in _list_readers(history, history.find_round(stored.version)):
                    yield stored.version, person, result.outcome
            case Submitted(submission=Reopened()):
                is_closed = False
            case Submitted(submission=Joined(person=person)):
                yield stored.version, person, "late" if is_closed else None
            case Submitted(submission=Removed(person=person)):
                yield stored.version, person, None
            case Submitted(submission=Left(person=person)) if has_closed:
                yield stored.version, person, _GONE


def _list_readers(history: RoomHistory, round: Round | None = None) -> set[str]:
    """Return the UIDs of a room's participants and its opener, at the count `round` or else now."""
    config = history.get_config(round)
    return set(filter(None, (*config.question.participants, config.opened_by)))
