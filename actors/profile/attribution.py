"""Attribution rules: a twin says "I" only for its own person's words."""

import re
from collections.abc import Iterable, Iterator

from parley.records import Evidence
from parley.text.quotation import FIRST_PERSON, remove_quotations, split_quotable
from parley.text.words import PIECE

ROOM, PROJECT = "The room", "The project"
"""The speakers of a room's verdict, and of project text without a single known author."""

_MIN_COPIED_WORDS = 3  # anybody may write a shorter sentence


def may_answer_for_owner(evidence: Evidence) -> bool:
    """Return whether evidence may describe the twin's person: nobody else wrote or supplied it."""
    return evidence.whose in ("own", "record") or (evidence.whose == "unknown" and evidence.speaker is None)


def has_misattributed_sentence(answer: str, others: Iterable[str], own: Iterable[str]) -> bool:
    """Return whether an answer copies somebody else's first-person sentence without quoting it.

    Args:
        answer: The text to check.
        others: Texts by other people.
        own: Texts by the twin's person. Sentences that occur here too are allowed.
    """
    asserted = remove_quotations(answer)
    asserted = asserted if re.search(r"\w", asserted) else answer  # nothing but a quotation, of nobody
    known = [_normalise_words(text) for text in own]
    foreign = [text for text in others if text.strip()]
    repeated = [
        part for text in foreign for part in _find_first_person_sentences(text) if part in _normalise_words(asserted)
    ]
    repeated += [
        part
        for part in _find_first_person_sentences(asserted)
        if any(part in _normalise_words(text) for text in foreign)
    ]
    return any(not any(part in text for text in known) for part in repeated)


def _find_first_person_sentences(text: str) -> Iterator[str]:
    for sentence in split_quotable(text):
        words = _normalise_words(sentence)
        if FIRST_PERSON.search(sentence) and len(words.split()) >= _MIN_COPIED_WORDS:
            yield words


def _normalise_words(text: str) -> str:
    return f" {' '.join(PIECE.findall(text.lower()))} "
