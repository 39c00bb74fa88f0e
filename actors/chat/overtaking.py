"""What the very words of a later sentence settle about an earlier one, where a likeness of meaning errs (pure)."""

import re
from itertools import pairwise

from actors.matching.wordnet import Hypernyms
from actors.matching.words import STOP_WORDS, stems
from parley.language.words import words

_LOCATION = 15  # WordNet's category
_LEFT = re.compile(
    r"I(?:'ve| have)? (?:left|quit|resigned from) ([A-Z]\w+)(?=[.,]|$| and (?:joined|moved|now|started)| for good)"
)
_NOW = r"(?:now|nowadays|these days|jetzt|nun|inzwischen|mittlerweile)"
_PLACE = r"((?-i:[A-ZÄÖÜ])[\w-]+(?: (?-i:[A-Z])\w+)?)"
_LIVES = r"(?:I|we|ich|wir) (?:live|wohnen?|leben?)"
_HOME = re.compile(rf"{_LIVES} in {_PLACE}( {_NOW})?\W*", re.IGNORECASE)
_NEW_HOME = re.compile(
    rf"(?:{_LIVES} in {_PLACE} {_NOW}|(?:{_NOW} {_LIVES}|{_LIVES} {_NOW}|(?:I|we) now live) in {_PLACE}"
    rf"|(?:ich bin|wir sind) nach {_PLACE} (?:um)?gezogen)(?:[.!]|$)",
    re.IGNORECASE,
)
_MOVED = re.compile(
    rf"(?:I|we)(?:'ve| have)? (?:just |finally |recently )?(?:moved|relocated) (?:back |up |down )?to {_PLACE}"
    r"(?: (?:in (?:the )?[a-z]+|(?:last|this) \w+|\w+ (?:day|week|month)s? ago|yesterday|recently))?"
    r"(?:[.!]|,(?!.*\b(?:left|back)\b)\D*$|$)",
    re.IGNORECASE,
)
_UNDONE = re.compile(
    r"(?=[^,;]*$).*?\b(?:(?:I|we)(?:'ve| have| very)? (?:almost|nearly|might|may)"
    r"|(?:thinking (?:of|about)|considering) \w+ing|beinahe)\b",
    re.IGNORECASE,
)
_PARTED_WITH = re.compile(r"\b(?:sold|gave away|given away|got rid of|scrapped|stolen?|lost)\b", re.IGNORECASE)


def ends(later: str, said: str) -> bool:
    """In so many words: "I left Siemens" ends "I work at Siemens", a new home the old."""
    if left := _LEFT.match(later):
        return re.fullmatch(rf"I(?:'m| am| work| study| live)\b[\w ]* (?:at|for|in) {left[1]}\W*", said) is not None
    home, new = _HOME.fullmatch(said), _new_home(later)
    return home is not None and new is not None and not _overlap(home[1], new)


def tells_a_change(sentence: str) -> bool:
    """Whether it `ends` anything at all."""
    return bool(_LEFT.match(sentence) or _new_home(sentence))


def leaves_alone(later: str, said: str) -> bool:
    """What did not happen ends nothing, a district not its city, and a sold motorbike not its helmet."""
    if _UNDONE.match(later):
        return True
    if (old := _HOME.fullmatch(said)) and (new := _HOME.fullmatch(later)):
        may_be_a_part = not new[2] and bool(_places(old[1])) and not _places(new[1])
        return may_be_a_part or _overlap(old[1], new[1])
    return _PARTED_WITH.search(later) is not None and _is_of_an_accessory(said, stems(later))


def _new_home(sentence: str) -> str | None:
    """People also move to Linux."""
    if told := _NEW_HOME.match(sentence):
        return next(filter(None, told.groups()))
    moved = _MOVED.match(sentence)
    return moved[1] if moved and _places(moved[1]) else None


def _places(name: str) -> set[int]:
    senses = Hypernyms.shipped().senses(name.lower())
    return {sense.synset for sense in senses if sense.category == _LOCATION}


def _overlap(old: str, new: str) -> bool:
    """Whether they are one place, or one lies in the other."""
    return old.lower() == new.lower() or _lies_in(new, old) or _lies_in(old, new)


def _lies_in(part: str, whole: str) -> bool:
    return any(Hypernyms.shipped().ancestors(place) & _places(whole) for place in _places(part))


def _is_of_an_accessory(said: str, gone: frozenset[str]) -> bool:
    """Whether what is gone only tells which thing is meant: "my camera bag", "a bag for my camera"."""
    owned, _, purpose = said.partition(" for ")
    if stems(purpose) & gone and not stems(owned) & gone:
        return True
    return any(
        stems(word) & gone and head not in STOP_WORDS and not stems(head) & gone and Hypernyms.shipped().knows(head)
        for word, head in pairwise(words(owned))
    )
