"""Reduce an English sentence to normalised clauses, using function words only.

"Honestly I don't really like jazz any more" becomes the clause "i like jazz", with a negation on "like".
"""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property, lru_cache
from itertools import dropwhile, takewhile
from typing import NamedTuple

from parley.text.prices import parse_bare_price
from parley.text.tables import find_section
from parley.text.words import TOKEN, split_words


def make_word_set(text: str) -> frozenset[str]:
    """Split a text into a set of words."""
    return frozenset(text.split())


AUXILIARIES = make_word_set("am is are was were do does did have has had can could will would should must may might")
PRONOUNS = make_word_set(
    "i you u ya he she it we they me him her us them this that these those one ones myself there here"
)
PREPOSITIONS = make_word_set(
    "in on at for with from to by about after before during until over under out up off as like"
)
_DETERMINERS = make_word_set("a an the any all some my our both either neither no even especially including")
_VAGUE = make_word_set(
    """what how when where why who whatever which if your his their much many less more most enough another other
    others such anything everything nothing something anyone everyone none lot lots idea way thing things stuff sound
    fact same yes yeah nope ok okay sure fine cool great thanks lol haha hmm idk dunno maybe not so too well
    alone n na nil tbd"""
)
_ADVERBS = make_word_set(
    """really absolutely totally completely definitely honestly actually truly simply just also still quite very
    pretty super extremely highly severely seriously deathly mildly slightly strictly unfortunately sadly currently
    now always only personally genuinely particularly already fully kinda anymore again too
    pls please sorry nowadays ever btw lol haha tbh finally recently basically literally fairly terribly badly"""
)
_OPENERS = make_word_set("and well ok okay yes yeah yep no nope hi hey hello thanks fyi anyway plus ugh omg ps")
_CONJUNCTIONS = make_word_set("but so because cos though although however whereas ; \u2014")
_SUBORDINATORS = make_word_set("when whenever since if unless which who where while due than except as")
_SPEECH = make_word_set("said says wrote thinks asked goes claims imagine suppose pretend if")
_LEADING_VERBS = make_word_set("love like hate enjoy prefer dislike adore need can do am have will never not allergic")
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
    "not always": "seldom", "have only got": "only have",
    "any day but": "any day except", "anything but": "anything except", "everything but": "everything except",
}  # fmt: skip
_PHRASE_OPENINGS = {tuple(phrase.split()[:2]) for phrase in _PHRASES}
_NOT_IN_NAMES = AUXILIARIES | PRONOUNS | _SUBORDINATORS | _CONJUNCTIONS | _VAGUE | {"no", "never", "until"}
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
    """A run of tokens of `sentence`."""

    sentence: str
    tokens: tuple[ClauseToken, ...]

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
                if core and previous in ("do", "does") and (negated or token.word in _LEADING_VERBS | {"eat"}):
                    negated = core.pop().negated or negated
                core.append(token._replace(negated=negated))
                negated = False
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

    def prepend(self, prefix: str) -> "Clause":
        """Return the clause with `prefix` in front, to restore words that the writer left out, such as "i am"."""
        start = self.tokens[0].start
        return Clause(self.sentence, (*(ClauseToken(word, start, start) for word in prefix.split()), *self.tokens))


@lru_cache(maxsize=64)  # Several readers try each sentence.
def tokenize(sentence: str) -> tuple[ClauseToken, ...]:
    """Split a sentence into words and punctuation, with contractions and fixed phrases normalised."""
    tokens: list[ClauseToken] = []
    for match in TOKEN.finditer(sentence):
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
    runs: list[list[ClauseToken]] = [[]]
    for index, token in enumerate(tokens):
        following = tokens[index + 1 : index + 6]
        if token.word in _CONJUNCTIONS or (runs[-1] and _starts_clause(runs[-1], token.word, following)):
            runs.append([])
        else:
            runs[-1].append(token)
    return [Clause(sentence, trimmed) for run in runs if (trimmed := _trim(run))]


def make_clause(text: str) -> Clause:
    """Take a text as one clause."""
    return Clause(text, tokenize(text))


def split_items(text: str) -> list[str]:
    """Split a list such as "the sea, hills and old towns" into names. The result is empty unless all are plain names.

    What follows a last comma may be a remark ("camping, obviously"), and "in" may govern all that follows it
    ("driving in rain and snow"). Such a text is a list only if the tables know those names.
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
    if separators[-1:] == [","]:
        doubtful += items
    return items if all(map(find_section, doubtful)) else []


def has_preposition(text: str) -> bool:
    """Check whether a name is qualified, as in "meat on Fridays"."""
    return not PREPOSITIONS.isdisjoint(split_words(text))


def is_fragment(text: str) -> bool:
    """Check whether a text has no subject pronoun and no auxiliary verb, like an answer on a form."""
    return not any(
        token.word in (AUXILIARIES - {"may", "am"}) | {"i", "we", "you", "he", "she", "it", "they", "?"}
        for token in tokenize(text)
    )


@lru_cache(maxsize=20_000)
def _expand_contraction(word: str) -> Sequence[str]:
    """Return the words that a contraction such as "can't" stands for, or else the word itself."""
    for suffix, full in _SUFFIXES.items():
        if word.endswith(suffix) and word != suffix and word not in _CONTRACTIONS:
            return word.removesuffix(suffix), full
    return _CONTRACTIONS.get(word, word).split()


def _starts_clause(before: Sequence[ClauseToken], word: str, after: Sequence[ClauseToken]) -> bool:
    """Return whether a `word`, such as a comma or "and", separates the tokens around it into two clauses."""
    if word not in (",", "and", "-", "as", "since", "("):
        return False

    following = [token.word for token in after if token.word not in _ADVERBS and token.word != "and"]
    if not following or (before[-1].word in _SPEECH and all(token.word != "i" for token in before)):
        return False
    if word == "," and before[0].word in ("for", "on", "in") and all(token.word != "i" for token in before):
        return False
    if word == "and" and any(token.word in _SPEECH for token in before):
        return False

    if word in ("as", "since", "("):
        return following[0] == "i"
    if word == "," and following[0] in ("maybe", "perhaps"):  # the doubt concerns only what follows
        return len(split_words(" ".join(following))) > 1
    if word in (",", "and") and parse_bare_price(" ".join(following[:2])):  # "€15 on lunch and €60 on dinner"
        return any(token.word in ("on", "for") for token in before)

    openers = {"i", "my", "it", "that", "we", "he", "she", "they", "what", "where", "is", "could", "keep"}
    return following[0] in openers | _LEADING_VERBS


def _trim(run: Sequence[ClauseToken]) -> tuple[ClauseToken, ...]:
    """Strip punctuation from both ends of a clause, and openers and adverbs such as "well" from its start."""

    def is_mark(token: ClauseToken) -> bool:
        """Return whether a token is punctuation to strip. "?", ")" and currency signs are not."""
        return len(token.word) == 1 and not token.word.isalnum() and token.word not in "?)€£$"

    tokens = list(dropwhile(is_mark, run[::-1]))[::-1]
    lead = list(takewhile(lambda token: is_mark(token) or token.word in _OPENERS | _ADVERBS, tokens))
    rest = tokens[len(lead) :]
    keeps_last = lead and rest and lead[-1].word in ("no", "only") and rest[0].word != "i"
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
    tokens = list(dropwhile(lambda token: token.word in _DETERMINERS | _ADVERBS | {"to"}, run))
    while tokens and tokens[-1].word in _ADVERBS:
        tokens.pop()

    words = [token.word for token in tokens]
    if not 0 < len(words) <= _MAX_ITEM_WORDS or not all(word[0].isalnum() for word in words):
        return ""
    if _NOT_IN_NAMES.intersection(words) or PREPOSITIONS.intersection([words[0], words[-1]]):
        return ""
    return text[tokens[0].start : tokens[-1].end]
