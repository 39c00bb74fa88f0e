"""A filter of false matches: sentences that are built like the question, about another subject (pure)."""

import re
from functools import lru_cache

from actors.chat.finding.answer_types import offered
from actors.chat.finding.features import YES_OR_NO, alike
from actors.matching.phrases import words_of
from actors.matching.taxonomy import Kinds
from memory.recall.word_vectors import content
from parley.language.locale import language, people
from parley.language.words import PIECE, words

_THING = re.compile(r"(?:do|can) I (?:\w+ly |still )?(?:like|love|enjoy|hate|dislike|play|speak) (.+)", re.IGNORECASE)
_HOUR = re.compile(r"\b(?:at|in the) (night|evening|morning)")
_KIN = re.compile(rf"\bmy (?:little |big |older |younger )?({people('en')})\b", re.IGNORECASE)
_AKIN = 0.7  # as `alike` has it


def is_of_something_else(question: str, text: str) -> bool:
    """Golf is not answered by tennis, a mother by a wife, the night by the day."""
    if YES_OR_NO.match(question) and (hour := _HOUR.search(question)) and "hour" not in offered(text):
        return hour[1] not in text.lower()
    if thing := _THING.match(question):
        return not _mentions(text, thing[1])
    asked, spoken_of = (_ties(_KIN.findall(each.lower())) for each in (question, text))
    return bool(asked and spoken_of) and asked.isdisjoint(_ties(PIECE.findall(text.lower())))


@lru_cache(maxsize=1024)
def _mentions(text: str, thing: str) -> bool:
    """By a word that is alike, or by a kind of it: cats are pets."""
    if not (asked := content(thing)) or (alike(content(text), asked) >= _AKIN).any():
        return True
    return any(_is_a(word, kind) for kind in _things(thing)[-1:] for word in _things(text))


def _things(text: str) -> list[str]:
    return [word for each in words(text) for word in words_of(each) if content(word)]


@lru_cache(maxsize=20_000)
def _is_a(word: str, kind: str) -> bool:
    return Kinds.shipped().is_a(word, kind)


def _ties(said: list[str]) -> set[str]:
    return {tie for tie in language("en").closest if not set(tie.split()).isdisjoint(said)}
