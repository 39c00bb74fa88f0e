"""What a comment sets off: its author's twin learns from it, and an open room debates again after a pause."""

from datetime import datetime, timedelta

from negotiation.deadline import is_closing
from negotiation.state import RoomHistory
from parley.events.twin import WordsPosted
from parley.identity import is_pseudonym
from parley.journal import NewEvent
from parley.posts import CONTEXT_MESSAGES, copy_to_twin, forget_copy, hide_copy
from parley.rooms.debate import Message, Withdrawal
from parley.rooms.submissions import Submission

COMMENT_PAUSE = timedelta(seconds=30)
"""A pass follows so long after the latest comment, so that a quick exchange costs only one."""


def find_next_pass(history: RoomHistory) -> datetime | None:
    """Return when the twins debate the new comments, or None if no pass is scheduled.

    That follows from the room's events alone, so a restart loses nothing. A pass that comes sooner takes its place.
    """
    debate = history.debate
    if history.status != "open" or not history.get_config().has_debate or is_closing(history):
        return None
    if debate.is_pass_wanted or not debate.passes_left:
        return None

    versions = {comment.version for comment in debate.list_unheard_comments()}
    times = [stored.occurred_at for stored in history.submissions if stored.version in versions]
    return times[-1] + COMMENT_PAUSE if times else None


def is_debate_pending(history: RoomHistory) -> bool:
    """Return whether a pass with an LLM is running or about to start, so that what leads may change."""
    config = history.get_config()
    if history.status != "open" or not (config.has_debate and config.model):
        return False
    debate = history.debate
    is_under_way = not history.is_settled and (debate.is_pass_wanted or debate.running is not None)
    return is_under_way or find_next_pass(history) is not None


def build_copy_events(history: RoomHistory, submission: Submission, at: datetime) -> list[NewEvent]:
    """Build the event, if any, that gives a comment to its author's twin or takes it back, as for a project's post."""
    match submission:
        case Message(kind="comment", person=person, id=id, text=text):
            asked = history.get_config().proposal
            context = _list_context(history, submission)
            words = WordsPosted(project=asked.project, room=asked.room, comment=id, text=text, context=context)
            return [copy_to_twin(person, id, words, at)]
        case Withdrawal(person=str(person), message=str(id)) if _is_comment(history, id) and not is_pseudonym(person):
            take_back = hide_copy if submission.by_organiser else forget_copy
            return [take_back(person, id, at)]
        case _:
            return []


def _list_context(history: RoomHistory, comment: Message) -> tuple[str, ...]:
    """Return the IDs of the messages that lead up to a new comment. The last is the one that it answers or follows."""
    ids = [message.id for message in history.debate.list_messages()]
    if comment.replies_to in ids:
        ids = ids[: ids.index(comment.replies_to) + 1]
    return tuple(ids[-CONTEXT_MESSAGES:])


def _is_comment(history: RoomHistory, id: str) -> bool:
    return any(posted.content.id == id and posted.content.kind == "comment" for posted in history.debate.messages)
