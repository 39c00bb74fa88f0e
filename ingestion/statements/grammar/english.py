# ruff: noqa: RUF001, SIM905  patterns are read as one line, with the marks people write
"""Sentences as words and clauses: just enough English grammar to know who says what of whom.

Everything keeps its place in the text: a `Word` knows its chars, a `Clause` maps its normalised form back to words.
"""

import re
from bisect import bisect_right
from dataclasses import dataclass, field

from parley.language.locale import MONTH
from parley.language.words import TOKEN, Word

ONE_TO_ONE = str.maketrans({
    "’": "'", "‘": "'", "´": "'", "`": " ", "“": '"', "”": '"', "„": '"', "«": '"', "»": '"',
    "—": ";", "―": ";", "…": ".", "\xa0": " ", "\ufeff": " ", "\n": " ", "\r": " ", "\t": " ", "\u202f": " ",
})  # fmt: skip
COMMENT = re.compile(r"<!--.*?(?:-->|$)|</?[a-zA-Z][^<>\n]{0,80}>", re.DOTALL)
DATE_RANGE = re.compile(rf"((?:\d|am|pm|\b{MONTH})) [-–] (?=\d)", re.IGNORECASE)
EMPHASIS = re.compile(r"[*_~](?:(?<!\w.)[*_~]*(?=\S)|(?<=\S.)[*_~]*(?!\w))")
LINK = re.compile(r"\]\([^)\s]*\)|\[(?<!\w.)(?=[^\]]*\]\()")
CONTRACTIONS = {
    "can't": "can not", "cannot": "can not", "won't": "will not", "shan't": "shall not", "cant": "can not",
    "dont": "do not", "doesnt": "does not", "didnt": "did not", "wont": "will not", "isnt": "is not",
    "arent": "are not", "wasnt": "was not", "couldnt": "could not", "wouldnt": "would not", "havent": "have not",
    "im": "i am", "ive": "i have", "i'd": "i would", "ain't": "is not", "wanna": "want to", "gonna": "going to",
    "gotta": "got to", "let's": "let us", "y'all": "you", "ill": "ill", "&": "and", "w/o": "without", "w/": "with",
    "fav": "favourite", "fave": "favourite", "favorite": "favourite", "favorites": "favourites",
    "favs": "favourites", "faves": "favourites", "luv": "love", "plz": "please", "pls": "please", "alot": "a lot",
}  # fmt: skip
ENDINGS = (("n't", " not"), ("'m", " am"), ("'re", " are"), ("'ve", " have"), ("'ll", " will"), ("'d", " would"))
IS_AFTER = frozenset("it that there he she what who here this everything nothing one karaoke".split())
IS_BEFORE = re.compile(
    r"(?:not|an?|the|my|allergic|vegetarian|vegan|always|never|really|into|very|just|only|lactose|good|great|fond|"
    r"afraid|scared|keen|crazy|free|away|busy|available|gluten|on|out|off|fine|perfect|best|so|too)$"
)


@dataclass(frozen=True, slots=True)
class Clause:
    """Words between two borders."""

    words: tuple[Word, ...]
    norm: str = field(init=False)
    _starts: tuple[int, ...] = field(init=False)

    def __post_init__(self) -> None:
        starts: list[int] = []
        position = 0
        for word in self.words:
            starts.append(position)
            position += len(word.norm) + 1
        object.__setattr__(self, "norm", " ".join(word.norm for word in self.words))
        object.__setattr__(self, "_starts", tuple(starts))

    def between(self, start: int, end: int | None = None) -> tuple[Word, ...]:
        """The words that lie in chars [start, end) of `norm`."""
        end = len(self.norm) if end is None else end
        first = bisect_right(self._starts, start) - 1 if start > 0 else 0
        if (first < len(self.words) and start > self._starts[first] + len(self.words[first].norm)) or (
            first < len(self.words) and start > self._starts[first]
        ):
            first += 1
        return tuple(word for word, at in zip(self.words[first:], self._starts[first:], strict=True) if at < end)


def plain(text: str) -> str:
    """The same text, char for char, with typography, emphasis and links flattened.

    Patterns begin with their mark and look behind only then: so `re` can skip to it.
    """
    flat = COMMENT.sub(lambda mark: " " * len(mark.group()), text)
    flat = re.sub(r"–(?<=\w.)(?=\w)|—(?<=\d.)(?=\d)", "-", flat)
    if re.search(r" [-–] \d", flat):
        flat = DATE_RANGE.sub(lambda dash: f"{dash[1]} \u2010 ", flat)
    flat = re.sub(r"[-–—](?<=\s.)[-–—]*(?=\s)", lambda dash: ";" * len(dash.group()), flat)
    flat = flat.replace("–", ";").replace("\u2010", "-").translate(ONE_TO_ONE)
    flat = LINK.sub(lambda mark: " " * len(mark.group()), flat)
    return EMPHASIS.sub(lambda mark: " " * len(mark.group()), flat)


def words(flat: str, start: int, end: int) -> list[Word]:
    """The words of a flattened text between two chars, contractions undone."""
    found = list(TOKEN.finditer(flat, start, end))
    result: list[Word] = []
    for number, mark in enumerate(found):
        if "'" not in (word := mark.group().lower()) and word not in CONTRACTIONS:
            result.append(Word(word, mark.group(), *mark.span()))
            continue
        following = found[number + 1].group().lower() if number + 1 < len(found) else ""
        parts = _expanded(word, following)
        result += [Word(norm, mark.group(), mark.start(), mark.end()) for norm in parts]
    return result


def _expanded(word: str, following: str) -> list[str]:
    if word == "i'd" and following in ("better", "been"):
        return ["i", "had"]
    if word.endswith("'d") and re.match(
        r"(?:never|been|just|already|had|always)$|\w+(?:ed|one|een|elt|ought)$", following
    ):
        return [word.removesuffix("'d"), "had"]
    if word in CONTRACTIONS:
        return CONTRACTIONS[word].split()
    for ending, full in ENDINGS:
        if word.endswith(ending) and len(word) > len(ending):
            return (word.removesuffix(ending) + full).split()
    if word.endswith("'s"):
        bare = word.removesuffix("'s")
        if bare in IS_AFTER or IS_BEFORE.match(following):
            return [bare, "is"]
    return [word]
