# ruff: noqa: E501, SIM905  patterns are read as one line
"""Coreference resolution by rule: which names and pronouns of a sentence stand for the text's owner."""

import re
from collections.abc import Sequence

from ingestion.statements.grammar.speakers import Speaker
from parley.language.locale import full_names, language
from parley.language.words import Word


def as_owner(words: Sequence[Word], owner: Speaker, pronouns: bool) -> tuple[list[Word], bool]:
    """The owner's name read as "I" (and "Ana's" as "my"), pronouns too where they stand for the owner.

    Returns the words, and whether the owner was named. A name that is also a word ("Will") counts when capitalised.
    """
    result: list[Word] = []
    named = False
    position = 0
    while position < len(words):
        word = words[position]
        length, possessive = _name_at(words, position, owner.names) if word.raw[:1].isupper() else (0, False)
        if length:
            named = True
            last = words[position + length - 1]
            written = " ".join(part.raw for part in words[position : position + length])
            result.append(Word("my" if possessive else "i", written, word.start, last.end))
            position += length
            continue
        norm = word.norm
        if pronouns and norm in ("she", "he"):
            norm = "i"
        elif pronouns and norm in ("her", "his") and position + 1 < len(words):
            norm = "my"
        result.append(word if norm == word.norm else Word(norm, word.raw, word.start, word.end))
        position += 1
    return result, named


NOT_THEM = frozenset(
    "other another different second new andere anderen anderer zweite the st saint san santa sankt hotel café cafe villa haus rua street straße boot boat ship schiff called named namens".split()
)
"""Words right before a name that make it somebody else's, or a thing's: "the other Ana", "Villa Ana"."""


USUAL_BEFORE = re.compile(
    r"(?:.*ly|yesterday|today|tomorrow|tonight|gestern|heute|morgen|.*day|.*tag|with|mit|and|und|but|aber|then|dann|for|für|from|von|by|to|an|as|als|that|dass|here|hier|this|is|ist|when|wenn|if|while|since|because|weil|our|unsere|my|meine|i|dear|hi|hey|hallo|liebe|also|so|ps|note|about|über|über|both|even|where|why|how|what|now|once|after|before|nach|vor|unlike|like|wie|auch|dr|mr|mrs|ms|frau|herr)$"
)
"""Words with a capital that may stand right before somebody's name; others make it a thing's: "Hurricane Ana"."""


def names_a_thing(before: str) -> bool:
    """Whether the word right before a first name makes it no person's: "Villa", "Hurricane", "the other"."""
    lowered = before.lower()
    return lowered in NOT_THEM or (before[:1].isupper() and before.isalpha() and USUAL_BEFORE.match(lowered) is None)


def _is_somebody_else(words: Sequence[Word], at: int, length: int, names: frozenset[str]) -> bool:
    """A first name in quotation marks, after "the other", or with a surname that is not the owner's."""
    before = words[at - 1] if at else None
    after = words[at + length] if at + length < len(words) else None
    if before is not None and (
        (length == 1 and names_a_thing(before.raw)) or (before.raw == '"' and after is not None and after.raw == '"')
    ):
        return True
    if after is None or length > 1:
        return False
    surname = after.raw[:1].isupper() and after.raw[1:].islower() and after.start == words[at].end + 1
    known = {part for name in names for part in name.split()}
    return (surname and after.norm not in known and after.norm not in NO_SURNAMES) or (
        after.norm == "the"
        and at + 2 < len(words)
        and words[at + 2].raw[:1].islower()
        and words[at + 2].norm not in ("only", "other")
    )


NO_SURNAMES = frozenset({"i", *full_names(language("en").weekdays), *full_names(language("en").months)})


def _name_at(words: Sequence[Word], at: int, names: frozenset[str]) -> tuple[int, bool]:
    for length in (3, 2, 1):
        part = words[at : at + length]
        if len(part) < length:
            continue
        spelled = " ".join(word.norm for word in part)
        if spelled in names:
            return (0, False) if _is_somebody_else(words, at, length, names) else (length, False)
        if spelled.endswith("'s") and spelled.removesuffix("'s") in names:
            return length, True
    return 0, False
