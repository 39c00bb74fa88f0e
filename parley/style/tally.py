# ruff: noqa: RUF001  typographic punctuation is intended
"""Count the features of a person's writing. The counts can be added in any order."""

import re
import unicodedata
from collections import Counter
from collections.abc import Callable, Iterator
from itertools import pairwise
from operator import add, sub
from typing import Any, NamedTuple, Self, cast
from zlib import crc32

from pydantic import Field, NonNegativeInt

from parley.records import Value
from parley.style import forms
from parley.style.forms import SIGN_OFFS, TRAILING_EMOJI
from parley.text.detect import detect_language
from parley.text.sentences import HASHES, WRAP_WIDTH, Block, BlockKind, split_blocks, split_sentences
from parley.text.words import COMPOUND

MAX_SENTENCE_WORDS = 60
"""Longer sentences are counted at this length, so that the histogram stays small."""
VOCABULARY_SLOTS = 2048
"""A word is counted in the slot given by its CRC-32 modulo this number."""

_MAX_SALUTATION_WORDS = 5  # for a greeting on a line of its own
_ADDRESS = re.compile(r"(?:https?://|www\.)\S+|(?<![\w.+-])[\w.+-]{1,64}@[\w.-]{1,255}|(?<!\w)@\w{1,50}")
_MARKS = {
    "!": re.compile(r"!"),
    "?": re.compile(r"\?"),
    "…": re.compile(r"…|\.{2,}"),
    ",": re.compile(r",(?!\d)"),
    "–": re.compile(r"[–—]|(?<=\s)--?(?=\s)"),
}
_END_MARK = re.compile(r"[.!?…:]")

Counts = dict[str, NonNegativeInt]

_SKIPPED_BLOCKS = (BlockKind.QUOTE, BlockKind.CODE, BlockKind.ROW)


class StyleTally(Value):
    """Style counts over one person's texts. Addition is associative and commutative.

    It stores no words other than emoji and those in `parley.style.forms`, and is at most 60 kB as JSON.

    Attributes:
        sentences: Sentences with at least one word, excluding stand-alone greetings and sign-offs.
        lower: Sentences that start in lower case.
        cased: Sentences that start with a letter that has case.
        open: Sentences without closing punctuation.
        shouted: Words of four or more letters in capitals.
        lengths: The number of sentences by their length in words.
        marks: Counts by punctuation mark.
        register_marks: Counts by kind of formality marker.
        languages: Word counts by language code or "other", for sentences whose language was identified.
        vocabulary: Word counts by hash slot.
    """

    texts: NonNegativeInt = 0
    sentences: NonNegativeInt = 0
    words: NonNegativeInt = 0
    lower: NonNegativeInt = 0
    cased: NonNegativeInt = 0
    open: NonNegativeInt = 0
    shouted: NonNegativeInt = 0
    lengths: dict[int, NonNegativeInt] = Field(default_factory=dict[int, int])
    marks: Counts = Field(default_factory=dict)
    emoji: Counts = Field(default_factory=dict)
    greetings: Counts = Field(default_factory=dict)
    sign_offs: Counts = Field(default_factory=dict)
    register_marks: Counts = Field(default_factory=dict)
    languages: Counts = Field(default_factory=dict)
    vocabulary: dict[int, NonNegativeInt] = Field(default_factory=dict[int, int])

    @classmethod
    def from_text(cls, text: str) -> Self:
        """Count one message, post or passage. A text without sentences gives an empty tally."""
        plain = unicodedata.normalize("NFC", text).replace("’", "'")
        parts = [plain[slice(*span)] for span in find_own_sentences(plain)]
        greeting, sign_off = _match_form(forms.GREETINGS, [each[:120] for each in parts[:1]]), _find_sign_off(parts)
        has_salutation = bool(greeting) and len(parts) > 1 and len(parts[0].split()) <= _MAX_SALUTATION_WORDS
        counter = _TextCounter()
        for index, sentence in enumerate(parts[: sign_off.place] if sign_off else parts):
            if index or not has_salutation:
                counter.add_sentence(sentence, follows_salutation=has_salutation and index == 1)
        if not counter.totals["sentences"] and not counter.emoji and not greeting:
            return cls()
        return cls(
            texts=1,
            **cast("dict[str, Any]", counter.totals),
            lengths=dict(counter.lengths),
            marks=dict(counter.marks),
            emoji=dict(counter.emoji),
            greetings={greeting: 1} if greeting else {},
            sign_offs={sign_off.name: 1} if sign_off else {},
            register_marks=dict(counter.register),
            languages=dict(counter.languages),
            vocabulary=dict(counter.vocabulary),
        )

    def __add__(self, other: Self) -> Self:
        """Return the sum as a new tally."""
        return self._combine(other, add)

    def __sub__(self, other: Self) -> Self:
        """Return a new tally without one that was added before."""
        return self._combine(other, sub)

    def _combine(self, other: Self, operator: Callable[[int, int], int]) -> Self:
        fields: dict[str, Any] = {}
        for name, counts in self:
            if isinstance(counts, int):
                fields[name] = operator(counts, getattr(other, name))
                continue
            fields[name] = dict(counts)
            for key, count in getattr(other, name).items():
                if total := operator(fields[name].pop(key, 0), count):
                    fields[name][key] = total
        return self.model_construct(**fields)


class _TextCounter:
    """Accumulates the counts of one text."""

    def __init__(self) -> None:
        self.totals: Counter[str] = Counter()
        self.lengths: Counter[int] = Counter()
        self.marks: Counter[str] = Counter()
        self.emoji: Counter[str] = Counter()
        self.register: Counter[str] = Counter()
        self.languages: Counter[str] = Counter()
        self.vocabulary: Counter[int] = Counter()

    def add_sentence(self, sentence: str, follows_salutation: bool) -> None:
        """Count a sentence. After a salutation such as "Dear Ms Lenz," its initial case is ignored."""
        text = _ADDRESS.sub(" ", sentence)
        emoji = [_normalise_emoji(match) for match in forms.EMOJI.finditer(text)]
        self.emoji.update(emoji)
        text = forms.EMOJI.sub(" ", text)
        words = COMPOUND.findall(text)
        if not words:
            return
        self.lengths[min(len(words), MAX_SENTENCE_WORDS)] += 1
        self.marks.update({mark: found for mark, pattern in _MARKS.items() if (found := len(pattern.findall(text)))})
        self.vocabulary.update(crc32(word.lower().encode()) % VOCABULARY_SLOTS for word in words)
        first = words[0][0]
        cased = first.lower() != first.upper() and not follows_salutation
        self.totals.update(
            sentences=1,
            words=len(words),
            cased=int(cased),
            lower=int(cased and first.islower()),
            open=int(_END_MARK.search(text.rstrip()[-4:]) is None),
            shouted=sum(len(word) >= 4 and word.isalpha() and word.isupper() for word in words),
        )
        self.register.update(_count_register_markers(words))
        if language := detect_language(words):
            self.languages[language] += len(words)


def _normalise_emoji(match: re.Match[str]) -> str:
    """Return the key under which an emoji is counted. Emoticons lose their nose and repetitions."""
    if match["typed"] is None:
        return match["flag"] or match["face"]
    if match["typed"] == "^^":
        return "^^"
    bare = match["typed"].replace("-", "").replace("’", "'")
    short = bare[: 3 if bare[1] == "'" else 2].upper()
    return "xD" if short == "XD" else short


def _count_register_markers(words: list[str]) -> Counter[str]:
    """Count formality markers by kind."""
    found: Counter[str] = Counter()
    for index, written in enumerate(words):
        word = written.lower()
        if index and written in forms.SIE:
            found["sie"] += 1
        elif word in forms.IMPERSONAL:
            found["impersonal"] += 1
        elif word in forms.FORMAL:
            found["formal"] += 1
        elif word in forms.SLANG or forms.LAUGHTER.match(word):
            found["slang"] += 1
        elif word in forms.PERSONAL or "'" in word:
            found["personal"] += word in forms.PERSONAL
            found["du"] += word in forms.DU
            found["contraction"] += word in forms.CONTRACTED or forms.CONTRACTION.search(word) is not None
        elif word in forms.CONTRACTED:
            found["contraction"] += 1
    return +found


def _match_form(patterns: tuple[tuple[str, re.Pattern[str]], ...], texts: list[str]) -> str:
    """Return the name of the first pattern that matches one of the texts, or ""."""
    return next((name for text in texts for name, pattern in patterns if pattern.match(text)), "")


class _SignOff(NamedTuple):
    name: str
    place: int  # the index of its sentence; any later lines are the signature


def _find_sign_off(parts: list[str]) -> _SignOff | None:
    """Find a sign-off in the last three sentences. An opening "Thanks!" is not one."""
    for index in range(len(parts) - 1, max(0, len(parts) - 4), -1):
        if len(parts[index]) <= 60 and (name := _match_form(forms.SIGN_OFFS, [parts[index]])):
            return _SignOff(name, index)
    return None


def find_own_sentences(text: str) -> list[tuple[int, int]]:
    """Return the [start, end) character span of each sentence outside quotes, code, tables and headings.

    Only Markdown headings are skipped: a line in capitals counts as a sentence.
    """
    return [
        span
        for block in split_blocks(text)
        if block.kind not in _SKIPPED_BLOCKS and not HASHES.match(text[block.line : block.end])
        for start, end in pairwise([block.start, *_find_line_breaks(text, block), block.end])
        for span in _attach_emoji(text, split_sentences(text, start, end))
    ]


def _find_line_breaks(text: str, block: Block) -> Iterator[int]:
    """Yield the offsets of deliberate line breaks: after a short line, or before a sign-off."""
    at = block.start
    for above, line in pairwise(text[block.start : block.end].split("\n")):
        at += len(above) + 1
        if len(above) < WRAP_WIDTH or any(form.match(line) for _, form in SIGN_OFFS):
            yield at


def _attach_emoji(text: str, spans: list[tuple[int, int]]) -> list[tuple[int, int]]:
    """Attach trailing emoji, and other spans without letters, to the preceding sentence."""
    found = spans[:1]
    for start, end in spans[1:]:
        emoji = TRAILING_EMOJI.match(text, start, end)
        boundary = end if not any(map(str.isalpha, text[start:end])) else emoji.end() if emoji else start
        if boundary > start:
            found[-1] = (found[-1][0], boundary)
        if rest := text[boundary:end].lstrip():
            found.append((end - len(rest), end))
    return found
