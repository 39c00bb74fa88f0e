"""What has to be answered before a provisional result is firm, in words that every reader may see."""

from collections.abc import Sequence

from parley.outcomes import PendingReason
from parley.public.verdicts import PublicPendingCheck
from parley.rooms.config import RoomConfig

_IS_IT_POSSIBLE = "Is it possible for {}?"
_QUESTIONS: dict[PendingReason, str] = {
    "claim": "Is the report about it true?",
    "commitment": "Will the help that it depends on be given?",
    "context": "Does the project's context allow it?",
    "unused": "Was the question understood correctly?",
}


def word_open_questions(config: RoomConfig, pending: Sequence[PublicPendingCheck]) -> tuple[str, ...]:
    """Return each question once. It names nobody whom `pending` does not, and never a constraint."""
    asked: dict[str, list[str | None]] = {}
    for check in pending:
        if check.kind != "unread":  # the room asks nothing about those
            asked.setdefault(_QUESTIONS.get(check.kind, _IS_IT_POSSIBLE), []).append(check.person)
    return tuple(question.format(_name_people(config, people)) for question, people in asked.items())


def _name_people(config: RoomConfig, people: Sequence[str | None]) -> str:
    return "everybody" if None in people else config.format_names(filter(None, people))
