"""Recognise a reply to the twin's last answer: numbers picked from its list, or approval of its question."""

from collections.abc import Sequence
from typing import NamedTuple

from parley.chat import Answer, GroupQuestion
from parley.commands import Command
from parley.events.chat import ChatTurn, MessageAnswered, MessageSent
from parley.journal import StoredEvent, select_events
from parley.text.words import split_words


class PickedTargets(NamedTuple):
    """The command for which a list was offered, and the keys of the targets that the owner picked from it."""

    command: Command
    keys: list[str]


def find_picked(turns: Sequence[StoredEvent[ChatTurn]], message: StoredEvent[MessageSent]) -> PickedTargets | None:
    """Return the command and its targets' keys, if the message has nothing but numbers from the last answer's list."""
    answer = get_last_answer(turns)
    if answer is None or answer.pick_list is None or turns[-1].version > message.version:  # sent before the list
        return None

    keys = dict(enumerate(answer.pick_list.keys, 1))
    words = [word for word in split_words(message.event.content) if word != "and"]
    if not words or not all(word.isdecimal() and len(word) < 3 and int(word) in keys for word in words):
        return None

    command = Command(action=answer.pick_list.action, quote=message.event.content)
    return PickedTargets(command, [keys[int(word)] for word in words])


def find_approved(turns: Sequence[StoredEvent[ChatTurn]], message: StoredEvent[MessageSent]) -> GroupQuestion | None:
    """Return the question for other twins that the last answer has shown, if the message is just its approval."""
    answer = get_last_answer(turns)
    if answer is None or turns[-1].version > message.version:  # sent before the question was shown
        return None

    offered = answer.group_question
    said = message.event.content.strip(" .\n").capitalize()
    return offered if offered and offered.readers and said == offered.approval else None


def get_last_answer(turns: Sequence[StoredEvent[ChatTurn]]) -> Answer | None:
    """Return the twin's answer if it is the last of the turns, or else None."""
    answered = select_events(turns[-1:], MessageAnswered)
    return answered[0].answer if answered else None
