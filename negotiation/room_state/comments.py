"""Give a comment to its author's twin, which learns from it, or take it back."""

from copy import replace
from datetime import datetime
from itertools import takewhile

from negotiation.room_state.state import RoomHistory
from parley.events.twin import WordsPosted, WordsWithdrawn
from parley.identity import is_pseudonym, twin_address
from parley.journal import NewEvent
from parley.posts import CONTEXT_MESSAGES, copy_to_twin, forget_copy, hide_copy
from parley.rooms.debate import Message, Withdrawal
from parley.rooms.proposals import PrivateQuestion
from parley.rooms.submissions import Submission, WordsConfided
from parley.text.block_quotes import find_block_quotes


def build_copy_events(history: RoomHistory, submission: Submission, at: datetime) -> list[NewEvent]:
    """Build any events that give a comment to its author's twin, or take back a comment or the twin's words."""
    match submission:
        case Message(person=person, id=id) | WordsConfided(person=person, id=id):
            return [copy_to_twin(person, id, _copy_words(history, submission), at)]
        case Withdrawal(person=str(person), message=str(id)) if not is_pseudonym(person):
            take_back = hide_copy if submission.by_organiser else forget_copy
            copies = [take_back(person, version, at) for version in _list_own_versions(history, id)]
            return copies if submission.by_organiser else copies + _build_withdrawn_events(history, person, id, at)
        case _:
            return []


def _build_withdrawn_events(history: RoomHistory, person: str, message: str, at: datetime) -> list[NewEvent]:
    """Build the event that keeps a twin from repeating the entries behind a withdrawn message. A guess has none."""
    said = [posted.content for posted in history.conversation.messages if message in posted.ids]
    used = sorted({id for version in said if version.kind != "guess" for id in version.cited})
    question = history.get_config().question
    event = WordsWithdrawn(project=question.project, ids=used)
    key = f"{event.kind}:{question.room}:{message}"
    return [NewEvent(stream=twin_address(person), key=key, occurred_at=at, event=event)] if used else []


def _copy_words(history: RoomHistory, said: Message | WordsConfided) -> WordsPosted:
    """Return a person's words as their twin gets them: with what they answer, and who may read them."""
    config = history.get_config()
    words = WordsPosted(project=config.question.project, room=config.question.room, comment=said.id, text=said.text)
    if isinstance(said, WordsConfided):
        return replace(words, about=_quote_answered(history, said))
    return replace(
        words,
        is_for_project=config.open_to_members and not config.question.admits_guests,
        context=_list_context(history, said),
        pasted=find_block_quotes(said.text),
    )


def _list_context(history: RoomHistory, comment: Message) -> tuple[str, ...]:
    """Return the IDs of the messages that lead up to a new comment. The last is the one that it answers or follows.

    A position answers the room's question alone, as does the confirmation of a guess at one. No guess is listed,
    since a twin must not learn from one.
    """
    guess = history.conversation.find_open_guess(comment.person)
    if comment.is_opening or (guess and guess.text == comment.text):
        return ()
    ids = [message.id for message in history.conversation.list_messages() if message.kind != "guess"]
    answered = history.conversation.find_message(comment.replies_to)
    if answered and answered.kind != "guess":
        ids = [*takewhile(lambda id: id != answered.id, ids), answered.id]
    return tuple(ids[-CONTEXT_MESSAGES:])


def _quote_answered(history: RoomHistory, confided: WordsConfided) -> str:
    """Return the mediator's question or headline that a person has answered in confidence."""
    conversation = history.conversation
    for said in (*conversation.messages, *conversation.texts):
        if isinstance(said.content, Message | PrivateQuestion) and said.content.id == confided.replies_to:
            return said.content.text
    return ""


def _list_own_versions(history: RoomHistory, id: str) -> list[str]:
    """Return the IDs of a person's own words that go with the message of this ID: itself, and earlier positions."""
    written = (*history.conversation.messages, *history.conversation.confidences)
    return [said.content.id for said in written if said.is_own and id in said.ids]
