"""A short text taken apart: its terms, in segments, and what it says is not in it (pure).

"Gluten-free pasta with prawns" -> segments [pasta], [prawn]; lacks {gluten}. Foods are English here, whatever language
names them. A word such as "vegan" or "nut-free" speaks of its own segment: there is pork in "pork with vegan gravy".
"""

import re
from collections.abc import Iterator, Sequence
from functools import lru_cache
from typing import NamedTuple

from actors.matching.taxonomy import LONGEST_TERM, Kinds
from actors.matching.words import STOP_WORDS, vocabulary
from parley.language.foods import in_english
from parley.language.words import WORD, folded, words

SEPARATORS = frozenset(
    ["and", "or", "with", "plus", "on", "in", "from", "over", "at", "near", "by", "to", "for", "of", "then", *"|:()"]
)
LACKING = frozenset(["without", "no", "not", "minus", "excluding", "except"])

_TOKEN = re.compile(rf"[a-z]+~free|{WORD.pattern}|[,;/+&()|:·•]")
_LACKS = re.compile(
    r"\b([a-z]+)[- ]free\b(?![ -](?:wifi|wi-fi|entry|parking|time|day|of charge|range))"
    r"|\bnon[- ]?(alcohol|dairy|vegetarian|smoking)(?:ic)?\b|\bno-([a-z]+)"
)
_FREE_OF = re.compile(r"(?<!not )(?<!-)\bfree (?:from|of)\b(?! charge| the)")
_NO_WAY = re.compile(
    r"(?:\b(?:no|not|cannot|nothing|without|nicht(?: +,)?)|n't) +"
    r"(?:(?:suitable|for|be|made|guaranteed?|that|it|is|\w+ly) )*"
    r"(?:veg(?:an|etarian|gie(?= ))s?|([a-z]+)-free)\b"
    r"|\b(?:vegan|vegetarian|veggie|[a-z]+-free) (?:\w+ ){0,2}not (?:available|possible)"
)
_INFLECTED = re.compile(r"(?:egan|egetarisch|frei)e[mnrs]? \w")  # German, before its noun
_TRANSLATED = re.compile(r"(vegan|vegetarian|-free) ,(?: +,)?")  # `in_english` sets each word between commas
_HEADS = (":", "(", ")")
_SUITS, _ON_REQUEST = vocabulary("suits a diet"), vocabulary("on request")


class Term(NamedTuple):
    """`name` is singular and folded; `parts` are its words as written (folded)."""

    name: str
    parts: tuple[str, ...]


class Phrase(NamedTuple):
    segments: tuple[tuple[Term, ...], ...]
    lacks: frozenset[str]
    marks: tuple[frozenset[str], ...]  # of each segment, the words that qualify it: "vegan", "alcohol-free"

    @property
    def terms(self) -> tuple[Term, ...]:
        return tuple(term for segment in self.segments for term in segment)


class _Segment(NamedTuple):
    """`freed`: what it says is not there. `ended_by`: the separator after it."""

    terms: tuple[Term, ...]
    freed: frozenset[str]
    ended_by: str

    @property
    def words(self) -> set[str]:
        return {word for term in self.terms for word in (*term.parts, "-".join(term.parts))}

    @property
    def is_remark(self) -> bool:
        """It names nothing of its own, or a main dish to be had instead: "veggie burgers available"."""
        said = {word for term in self.terms for word in term.name.split()}
        instead = vocabulary("meat shapes") if said & _ON_REQUEST else ()
        return not said.difference(_SUITS, _ON_REQUEST, instead, ("base", "dough") if "gluten" in self.freed else ())


@lru_cache(maxsize=20_000)
def phrase(text: str) -> Phrase:
    kinds = Kinds.shipped()
    plain = folded(in_english(text, kinds.names))
    plain = re.sub(r", without (\w+) ,", r", \1-free ,", plain) if "frei" in text else plain
    plain = _TRANSLATED.sub(r"\1", plain) if _INFLECTED.search(text) else plain
    plain = _FREE_OF.sub("without", re.sub(r"\bgf\b", "gluten-free", plain))
    plain = _LACKS.sub(r"\1\2\3~free", _NO_WAY.sub(r" with \1 ", plain))
    found = [
        each
        for each in _segments(_terms(_tokens(plain), kinds), kinds)
        if each.terms or each.freed or each.ended_by == ")"
    ]
    return Phrase(
        tuple(each.terms for each in found if each.terms),
        frozenset(thing for each in found for thing in each.freed),
        tuple(frozenset(marks) for each, marks in zip(found, _marks(found), strict=True) if each.terms),
    )


def _marks(segments: Sequence[_Segment]) -> list[set[str]]:
    """Its own words, and those of a remark after it ("pizza, vegan on request") or of a heading ("vegan BBQ: ...")."""
    marks, first = [each.words for each in segments], 0
    for at, each in enumerate(segments):
        if each.terms:  # "cake and soup without nuts" says nothing of the cake
            first = at if each.ended_by in LACKING else 0
        for reached in marks[first if each.is_remark else at : _end_of_reach(segments, at)]:
            reached.update(each.words & _SUITS, (f"{thing}-free" for thing in each.freed))
    return marks


def _end_of_reach(segments: Sequence[_Segment], at: int) -> int:
    """A heading speaks of its brackets, or up to the next heading; "vegetarian and seafood paella" has none."""
    each, later = segments[at], range(at + 1, len(segments))
    if each.ended_by == ":":
        return next((end for end in later if segments[end].ended_by == ":"), len(segments))
    if at == 0 and each.ended_by == "(":
        return next((end + 1 for end in later if segments[end].ended_by == ")"), len(segments))
    is_a_dish = each.ended_by in ("and", "or") and not any(one.freed or one.words & _SUITS for one in segments[1:2])
    return len(segments) if at == 0 and each.is_remark and not is_a_dish else at + 1


def _tokens(plain: str) -> list[str]:
    return [each.removesuffix("'s") if each[0].isalnum() or each in _HEADS else "|" for each in _TOKEN.findall(plain)]


def _terms(tokens: Sequence[str], kinds: Kinds) -> Iterator[Term | str]:
    """The longest known terms from left to right; separators and negations ("no", "nut~free") as they are."""
    at = 0
    while at < len(tokens):
        term = _longest(tokens, at, kinds)
        if term is not None:
            yield term
            at += len(term.parts)
            continue
        word = tokens[at]
        at += 1
        if word in SEPARATORS or word in LACKING or "~" in word:
            yield word
        elif word not in STOP_WORDS:
            yield Term(kinds.hypernyms.singular(word), (word,))


def _longest(tokens: Sequence[str], at: int, kinds: Kinds) -> Term | None:
    for length in range(min(LONGEST_TERM, len(tokens) - at), 1, -1):
        parts = tuple(tokens[at : at + length])
        if not all(map(WORD.fullmatch, parts)) or parts[0] in STOP_WORDS or parts[-1] in STOP_WORDS:
            continue
        name = kinds.term(" ".join(parts))
        if kinds.tabled(name) or (kinds.hypernyms.knows(name) and not SEPARATORS & set(parts)):
            return Term(name, parts)
    return None


def _segments(terms: Iterator[Term | str], kinds: Kinds) -> Iterator[_Segment]:
    segment, freed, negated = list[Term](), set[str](), False
    for term in (*terms, "|"):
        if isinstance(term, Term) and negated:
            freed.add(term.name)
        elif isinstance(term, Term):
            segment.append(term)
        elif "~" in term:
            freed.add(kinds.term(term.removesuffix("~free")))
        else:
            yield _Segment(tuple(segment), frozenset(freed), term)
            segment, freed = [], set[str]()
            negated = term in LACKING or (negated and term in ("and", "or"))


@lru_cache(maxsize=20_000)
def words_of(text: str) -> frozenset[str]:
    """Every word of the text, singular."""
    return frozenset(Kinds.shipped().hypernyms.singular(word) for word in words(text))
