"""Reduce an English sentence to normalised clauses, using function words only.

"Honestly I don't really like jazz any more" becomes the clause "i like jazz", with a negation on "like".
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property, lru_cache
from itertools import dropwhile, takewhile
from typing import NamedTuple

from offline.text.labels import read_label
from offline.text.prices import parse_bare_price
from offline.text.tables import find_section
from parley.text.words import split_words

_TOKEN = re.compile(
    r"[€£$₹¥]\s?\d[\d.,]*\d|[€£$₹¥]\s?\d+|\d{1,2}:\d{2}|\d+(?:[.,/-]\d+)*(?:st|nd|rd|th|am|pm|k|h|km|kg)?(?!\w)|[€£$₹¥%]|"
    r"[^\W_]+(?:[-'&.+/#][^\W_]+)*[+#]*|\S"
)
"""A word, a price, a number with its suffix, or a punctuation mark."""


def make_word_set(text: str) -> frozenset[str]:
    """Split a text into a set of words."""
    return frozenset(text.split())


AUXILIARIES = make_word_set("am is are was were do does did have has had can could will would should must may might")
PRONOUNS = make_word_set(
    "i you u ya he she it we they me him her us them this that these those one ones myself there here"
)
PREPOSITIONS = make_word_set(
    "in on at for with from to by about after before during until over under out up off as like without"
)
_DETERMINERS = make_word_set("a an the any all some my our both either neither no even including")
_VAGUE = make_word_set(
    """what how when where why who whatever which if your his their much many less more most enough another other
    others such anything everything nothing something anyone everyone none lot lots idea way thing things stuff sound
    fact same yes yeah nope ok okay alright sure fine cool great thanks lol haha hmm idk dunno maybe not so too well
    alone n na nil tbd unknown unsure often together"""
)
_ADVERBS = make_word_set(
    """really absolutely totally completely definitely honestly actually truly simply just also still quite very
    pretty super extremely highly severely seriously deathly mildly slightly strictly unfortunately sadly currently
    now always only personally genuinely particularly already fully kinda anymore again too
    pls please sorry nowadays ever btw lol haha tbh finally recently basically literally fairly terribly badly
    obviously especially strongly"""
)
_OPENERS = make_word_set("and well ok okay yes yeah yep no nope hi hey hello thanks fyi anyway plus ugh omg ps oh")
CONTRASTS = make_word_set("but though although however whereas")
CAUSES = make_word_set("so because cos since as for due despite")
_CONJUNCTIONS = CONTRASTS | make_word_set("so because cos since due despite ; \u2014")
_SEPARATORS = make_word_set(", and & - (")
_SUBORDINATORS = make_word_set("when whenever if unless which who where while than except as")
_SUBJECTS = make_word_set("i we you he she it they")
PAST_VERBS = make_word_set("was were had did used got went made took ate bought found met lost came saw told said felt")
_PRESENT_VERBS = make_word_set("love like hate enjoy prefer dislike adore need want know eat avoid keep speak use")
_FIRST_PERSON_VERBS = {
    **{f"{verb}s": verb for verb in (*_PRESENT_VERBS, "work", "live", "drink", "think")},
    "is": "am", "isn't": "am not", "has": "have", "does": "do", "doesn't": "don't", "doesnt": "don't",
}  # fmt: skip
_VERBS = (AUXILIARIES - {"may", "am"}) | PAST_VERBS | _PRESENT_VERBS | (_FIRST_PERSON_VERBS.keys() - {"drinks"})
_CLAUSE_OPENERS = _SUBJECTS | _VERBS | make_word_set("my that what where am no not never allergic")
_SUFFIXES = {"n't": "not", "'m": "am", "'ve": "have", "'re": "are", "'d": "would", "'ll": "will"}
_CONTRACTIONS = {
    **dict.fromkeys(("can't", "cant", "cannot"), "can not"),
    "won't": "will not",
    "wont": "will not",
    "dont": "do not",
    "doesnt": "does not",
    "im": "i am",
    "ive": "i have",
    "it's": "it is",
    "that's": "that is",
    "what's": "what is",
}
_PHRASES = {
    "no longer": "not anymore", "any more": "anymore", "any longer": "anymore", "at all": "really", "so much": "really",
    "very much": "really", "these days": "now", "as well": "also", "as well as": "and", "by the way": "btw",
    "have got": "have", "have not got": "have not", "am unable to": "can not", "am not able to": "can not",
    "will not be able to": "can not", "am not allowed to": "can not", "refuse to": "will not", "will be": "am",
    "will not be": "am not", "am so": "am", "am a bit": "am", "i am afraid i": "i", "just so you know": "fyi ,",
    "any more than": "more than", "after all": "really", "not just": "also", "not only": "also",
    "not always": "seldom", "have only got": "only have", "a lot": "really", "yeah right": "jk", "oh sure": "jk",
    "no joke": "really", "scratch that": "jk", "no wait": "jk", "oh wait": "jk",
    "any day but": "any day except", "anything but": "anything except", "everything but": "everything except",
}  # fmt: skip
_PHRASE_OPENINGS = {tuple(phrase.split()[:2]) for phrase in _PHRASES}
_NOT_IN_NAMES = AUXILIARIES | PRONOUNS | _SUBORDINATORS | _CONJUNCTIONS | _VAGUE | {"no", "never", "until", "jk"}
_BEFORE_NAMES = _DETERMINERS | _ADVERBS | make_word_set("to eat drink read watch play")
_MAX_ITEM_WORDS = 5
_MAX_PHRASE_WORDS = 5


class ClauseToken(NamedTuple):
    """A lower-case word at characters [start, end), `negated` if a negation directly precedes it."""

    word: str
    start: int
    end: int
    negated: bool = False


@dataclass(frozen=True)
class Clause:
    """A run of tokens of `sentence`, and the word or mark that is its `link` to the clause before, such as "but"."""

    sentence: str
    tokens: tuple[ClauseToken, ...]
    link: str = ""

    @cached_property
    def core(self) -> tuple[ClauseToken, ...]:
        """The tokens without adverbs, the auxiliary "do" and the negations of verbs."""
        core: list[ClauseToken] = []
        negated = False
        for token in self.tokens:
            previous = core[-1].word if core else "i"
            follows_verb = previous in AUXILIARIES or previous in ("i", "eat", "drink")
            if token.word == "never" or (token.word in ("not", "no", "neither") and follows_verb and core):
                negated = True
            elif token.word not in _ADVERBS:
                if core and previous in ("do", "does") and (negated or token.word in _VERBS):
                    negated = core.pop().negated or negated
                core.append(token._replace(negated=negated))
                negated = False

        if core and core[-1].word in _SEPARATORS:  # Only adverbs followed it: "I love camping, obviously".
            core.pop()
        return tuple(core)

    @cached_property
    def normalized(self) -> str:
        """The `core` words joined by spaces, as matched by the predicate table."""
        return " ".join(token.word for token in self.core)

    @property
    def text(self) -> str:
        """The clause as originally written."""
        return self.quote(self.tokens)

    def quote(self, tokens: Sequence[ClauseToken]) -> str:
        """Return the original text from the first to the last of the tokens."""
        return self.sentence[tokens[0].start : tokens[-1].end] if tokens else ""

    def has(self, *wanted: str) -> bool:
        """Check whether any of the words occurs."""
        return any(token.word in wanted for token in self.tokens)

    @property
    def opening(self) -> str:
        """Its first word."""
        return self.tokens[0].word

    @property
    def is_phrase(self) -> bool:
        """Whether it has neither a subject nor a verb, as far as common words show: "only on Fridays"."""
        return _is_phrase(self.tokens)

    @property
    def has_subject(self) -> bool:
        """Whether something stands before a common verb, as in "Priya loves pasta"."""
        words = [token.word for token in self.core]
        return _VERBS.isdisjoint(words[:1]) and not _VERBS.isdisjoint(words[1:])

    def list_cuts(self) -> list[tuple[Clause, Clause]]:
        """List the ways to cut it in two at a comma, a dash, a bracket or "and", from left to right."""
        cuts = []
        for index, token in enumerate(self.tokens):
            if token.word in _SEPARATORS:
                head = _trim(self.tokens[:index])
                tail = _trim(self.tokens[index + 1 :])
                if head and tail:
                    cuts.append((Clause(self.sentence, head, self.link), Clause(self.sentence, tail, token.word)))
        return cuts


@lru_cache(maxsize=64)  # Several readers try each sentence.
def tokenize(sentence: str) -> tuple[ClauseToken, ...]:
    """Split a sentence into words and punctuation, with contractions and fixed phrases normalised."""
    tokens: list[ClauseToken] = []
    for match in _TOKEN.finditer(sentence):
        tokens += [ClauseToken(word, *match.span()) for word in _expand_contraction(match[0].lower())]

    words = tuple(token.word for token in tokens)
    result: list[ClauseToken] = []
    position = 0
    while position < len(tokens):
        if phrase := _match_phrase(words[position : position + _MAX_PHRASE_WORDS]):
            replaced = tokens[position : position + len(phrase.split())]
            result += [ClauseToken(word, replaced[0].start, replaced[-1].end) for word in _PHRASES[phrase].split()]
            position += len(replaced)
        else:
            result.append(tokens[position])
            position += 1
    return tuple(result)


def _match_phrase(words: tuple[str, ...]) -> str | None:
    """Return the longest fixed phrase, such as "no longer", with which the words begin, or None."""
    if words[:2] not in _PHRASE_OPENINGS:
        return None
    openings = (" ".join(words[:size]) for size in range(len(words), 1, -1))
    return next((opening for opening in openings if opening in _PHRASES), None)


def split_clauses(sentence: str) -> list[Clause]:
    """Split at conjunctions, and at a comma, a dash or "and" before a new subject or verb."""
    tokens = tokenize(sentence)
    clauses: list[Clause] = []
    start = 0
    link = ""
    for index, token in enumerate(tokens):
        if _is_link(tokens[start:index], token.word, tokens[index + 1 :]):
            if trimmed := _trim(tokens[start:index]):
                clauses.append(Clause(sentence, trimmed, link))
            if trimmed or token.word not in _SEPARATORS:  # "but honestly, I" keeps its "but"
                link = token.word
            start = index + 1

    if trimmed := _trim(tokens[start:]):
        clauses.append(Clause(sentence, trimmed, link))
    return clauses


def put_in_first_person(predicate: str) -> str:
    """Turn "really loves jazz" into "I really love jazz"."""
    words = predicate.split()
    for index, word in enumerate(words):
        if word.lower() not in _ADVERBS | {"never"}:
            words[index] = _FIRST_PERSON_VERBS.get(word.lower(), word)
            break
    return " ".join(["I", *words])


def make_clause(text: str) -> Clause:
    """Take a text as one clause."""
    return Clause(text, tokenize(text))


def split_items(text: str) -> list[str]:
    """Split a list such as "the sea, hills and old towns" into names. The result is empty unless all are plain names.

    What follows a last comma may be a remark ("camping, weirdly"), and "in" may govern all that follows it
    ("driving in rain and snow"). A later item may be a clause ("jazz and moved house"). Such a text is a list only if
    the tables know those names.
    """
    runs, separators = _split_list(text)
    items = [_read_name(text, run) for run in runs]
    if not all(items):
        return []

    if len(items) > 1:
        whole = _read_name(text, tokenize(text))
        if find_section(whole):  # "fish and chips"
            return [whole]

    doubtful = [item for item in items[:-1] if has_preposition(item)]
    if not all(map(find_section, doubtful)):
        return []

    later = [item for item in items[1:] if _may_be_clause(item)]
    is_series = len(items) > 2 and " " not in items[-1] and not items[-1].endswith(("ly", "ed"))
    if separators[-1:] == [","] and not is_series:
        later += items[1:]
    return items if all(map(is_known_thing, later)) else []


def is_known_thing(name: str) -> bool:
    """Check whether the tables account for every word of a name, such as "grilled sardines"."""
    label = read_label(name)
    return bool(label.terms) and not label.unrecognised


def has_preposition(text: str) -> bool:
    """Check whether a name is qualified, as in "meat on Fridays"."""
    return not PREPOSITIONS.isdisjoint(split_words(text))


@lru_cache(maxsize=20_000)
def _expand_contraction(word: str) -> Sequence[str]:
    """Return the words that a contraction such as "can't" stands for, or else the word itself."""
    for suffix, full in _SUFFIXES.items():
        if word.endswith(suffix) and word != suffix and word not in _CONTRACTIONS:
            return word.removesuffix(suffix), full
    return _CONTRACTIONS.get(word, word).split()


def _may_be_clause(item: str) -> bool:
    """Check whether an item of a list may have a verb, as "live in Berlin" and "moved house" do."""
    words = item.lower().split()
    if len(words) == 1 or words[0].endswith("ing"):
        return False
    return has_preposition(item) or any(word.endswith("ed") or word in _DETERMINERS for word in words)


def _is_opener(word: str) -> bool:
    """Check whether a word can open a clause without adding to it, as "well" and "actually" do."""
    return word in _OPENERS or word in _ADVERBS


def _is_phrase(tokens: Sequence[ClauseToken]) -> bool:
    """Check whether tokens have no subject pronoun and no common verb."""
    return not any(token.word in _SUBJECTS or token.word in _VERBS for token in tokens)


def _is_link(before: Sequence[ClauseToken], word: str, after: Sequence[ClauseToken]) -> bool:
    """Return whether a `word`, such as a comma or "and", separates the tokens around it into two clauses."""
    if word not in _SEPARATORS and word not in ("as", "for", "who", "which"):
        return word in _CONJUNCTIONS

    piece = list(takewhile(lambda token: token.word not in _SEPARATORS | _CONJUNCTIONS, after))
    following = [token.word for token in piece if token.word not in _ADVERBS and token.word not in ".!"]
    preceding = [token.word for token in before]
    if not following or all(map(_is_opener, preceding)):
        return False

    match word:
        case "as":
            return following[0] in _SUBJECTS
        case "for":  # why, or for how long so far
            return following[-1] in ("reasons", "years") or "been" in preceding
        case "who":
            return preceding[:3] == ["i", "am", "a"]
        case "which":
            return preceding[:2] in (["i", "am"], ["i", "have"])
        case "," if preceding[0] in ("for", "on", "in") and "i" not in preceding:  # "For lunch, I can spend €15"
            return False
        case "," | "and" if parse_bare_price(" ".join(following[:2])):  # "€15 on lunch and €60 on dinner"
            return "on" in preceding or "for" in preceding
        case _:
            return following[0] in _CLAUSE_OPENERS or not (_is_phrase(before) or _is_phrase(piece))


def _trim(run: Sequence[ClauseToken]) -> tuple[ClauseToken, ...]:
    """Strip punctuation from both ends of a clause, and openers and adverbs such as "well" from its start."""

    def is_mark(token: ClauseToken) -> bool:
        """Return whether a token is punctuation to strip. "?" and currency signs are not."""
        return len(token.word) == 1 and not token.word.isalnum() and token.word not in "?€£$"

    tokens = list(dropwhile(is_mark, run[::-1]))[::-1]
    lead = list(takewhile(lambda token: is_mark(token) or _is_opener(token.word), tokens))
    rest = tokens[len(lead) :]
    keeps_last = lead and lead[-1].word in ("no", "only") and not (rest and rest[0].word == "i")
    return (*lead[-1:], *rest) if keeps_last else tuple(rest)


def _split_list(text: str) -> tuple[list[list[ClauseToken]], list[str]]:
    """Split a list at commas, "and", "or" and the like. Return each item's tokens, and the separators between.

    ", and" is one separator.
    """
    runs: list[list[ClauseToken]] = [[]]
    separators: list[str] = []
    for token in tokenize(text):
        if token.word not in ("and", "or", "nor", "&", ",", "/"):
            runs[-1].append(token)
        elif separators and not runs[-1]:
            separators[-1] = token.word
        else:
            runs.append([])
            separators.append(token.word)
    return runs, separators


def _read_name(text: str, run: Sequence[ClauseToken]) -> str:
    """Return the text of the tokens without an article, or "" if they are more than the name of something."""
    tokens = list(dropwhile(lambda token: token.word in _BEFORE_NAMES, run))
    while tokens and tokens[-1].word in _ADVERBS:
        tokens.pop()

    words = [token.word for token in tokens]
    if not 0 < len(words) <= _MAX_ITEM_WORDS or not all(word[0].isalnum() for word in words):
        return ""
    if _NOT_IN_NAMES.intersection(words) or PREPOSITIONS.intersection([words[0], words[-1]]):
        return ""
    return text[tokens[0].start : tokens[-1].end]
