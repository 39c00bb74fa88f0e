# ruff: noqa: RUF001  typographic punctuation is intended
"""Writing style: additive statistics of a person's own texts, and descriptions derived from them."""

import re
import unicodedata
from collections import Counter
from collections.abc import Callable, Iterator
from itertools import pairwise
from math import comb
from operator import add, sub
from typing import Any, NamedTuple, Self, cast
from zlib import crc32

from pydantic import Field, NonNegativeInt

from ingestion.parsers.blocks import HASHES, WRAP_WIDTH, Block, BlockKind, split_blocks
from parley.records import Value
from parley.text import style_forms
from parley.text.detect import detect_language
from parley.text.locale import load_locales
from parley.text.sentences import split_sentences
from parley.text.style_forms import SIGN_OFFS, TRAILING_EMOJI
from parley.text.words import COMPOUND

_MAX_SENTENCE_WORDS = 60
"""Longer sentences are counted at this length, so that the histogram stays small."""
_VOCABULARY_SLOTS = 2048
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

_MIN_SENTENCES = 5
"""With fewer sentences, no style is described."""
_SAMPLE_WORDS = 42  # the standard sample size of HD-D
_MIN_WORDS = 200  # fewer say nothing about the vocabulary
_MAX_FAVOURITES = 3


class StyleTally(Value):
    """Style counts over one person's texts. Addition is associative and commutative.

    It stores no words other than emoji and those in `parley.text.style_forms`, and is at most 60 kB as JSON.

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
        greeting = _match_form(style_forms.GREETINGS, [part[:120] for part in parts[:1]])
        sign_off = _find_sign_off(parts)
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
        """Return a tally with `operator` applied to each pair of counts. Keys whose count becomes 0 are dropped."""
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
        emoji = [_normalise_emoji(match) for match in style_forms.EMOJI.finditer(text)]
        self.emoji.update(emoji)
        text = style_forms.EMOJI.sub(" ", text)

        words = COMPOUND.findall(text)
        if not words:
            return

        self.lengths[min(len(words), _MAX_SENTENCE_WORDS)] += 1
        mark_counts = {mark: len(pattern.findall(text)) for mark, pattern in _MARKS.items()}
        self.marks.update({mark: count for mark, count in mark_counts.items() if count})
        self.vocabulary.update(crc32(word.lower().encode()) % _VOCABULARY_SLOTS for word in words)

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
        if index and written in style_forms.SIE:
            found["sie"] += 1
        elif word in style_forms.IMPERSONAL:
            found["impersonal"] += 1
        elif word in style_forms.FORMAL:
            found["formal"] += 1
        elif word in style_forms.SLANG or style_forms.LAUGHTER.match(word):
            found["slang"] += 1
        elif word in style_forms.PERSONAL or "'" in word:
            found["personal"] += word in style_forms.PERSONAL
            found["du"] += word in style_forms.DU
            found["contraction"] += word in style_forms.CONTRACTED or style_forms.CONTRACTION.search(word) is not None
        elif word in style_forms.CONTRACTED:
            found["contraction"] += 1
    return +found


def _match_form(patterns: tuple[tuple[str, re.Pattern[str]], ...], texts: list[str]) -> str:
    """Return the name of the first pattern that matches one of the texts, or ""."""
    return next((name for text in texts for name, pattern in patterns if pattern.match(text)), "")


class _SignOff(NamedTuple):
    """A closing phrase in a text, by its canonical name."""

    name: str
    place: int  # the index of its sentence; any later lines are the signature


def _find_sign_off(parts: list[str]) -> _SignOff | None:
    """Find a sign-off in the last three sentences. An opening "Thanks!" is not one."""
    for index in range(len(parts) - 1, max(0, len(parts) - 4), -1):
        if len(parts[index]) <= 60 and (name := _match_form(style_forms.SIGN_OFFS, [parts[index]])):
            return _SignOff(name, index)
    return None


def find_own_sentences(text: str) -> list[tuple[int, int]]:
    """Return the [start, end) character span of each sentence outside quotes, code, tables and headings.

    Only Markdown headings are skipped: a line in capitals counts as a sentence.
    """
    spans: list[tuple[int, int]] = []
    for block in split_blocks(text):
        if block.kind in _SKIPPED_BLOCKS or HASHES.match(text[block.line : block.end]):
            continue
        for start, end in pairwise([block.start, *_find_line_breaks(text, block), block.end]):
            spans += _attach_emoji(text, split_sentences(text, start, end))
    return spans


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
        if not any(map(str.isalpha, text[start:end])):
            boundary = end
        elif emoji := TRAILING_EMOJI.match(text, start, end):
            boundary = emoji.end()
        else:
            boundary = start

        if boundary > start:
            found[-1] = (found[-1][0], boundary)
        if rest := text[boundary:end].lstrip():
            found.append((end - len(rest), end))
    return found


def _measure_diversity(tally: StyleTally) -> float | None:
    """Return lexical diversity (HD-D) from 0 to 1, or None if there are fewer than 42 words.

    HD-D is the expected share of distinct words in a random sample of 42 (McCarthy and Jarvis 2007). It needs only word
    counts, so it works for many short texts and does not fall as text grows. Hash collisions in the vocabulary lower it
    by at most 0.01.
    """
    total = sum(tally.vocabulary.values())
    if total < _SAMPLE_WORDS:
        return None
    samples = comb(total, _SAMPLE_WORDS)
    words_by_count = sorted(Counter(tally.vocabulary.values()).items())
    chances = [words * (1 - comb(total - count, _SAMPLE_WORDS) / samples) for count, words in words_by_count]
    return sum(chances) / _SAMPLE_WORDS


def measure_formality(tally: StyleTally) -> float | None:
    """Estimate formality from 0 (casual) to 1 (formal), or return None below five sentences.

    The heuristic is the mean of two scores. The first is the share of articles and prepositions among those, personal
    pronouns and interjections: the part of Heylighen and Dewaele's F-score (1999) that needs no tagger. The second is
    the balance per sentence of formal markers against slang, contractions, emoji, "du" and lower-case openings.
    """
    if tally.sentences < _MIN_SENTENCES:
        return None

    marks = tally.register_marks
    impersonal = marks.get("impersonal", 0)
    personal = marks.get("personal", 0)
    depth = impersonal / (impersonal + personal) if impersonal + personal >= 10 else 0.5

    polite = marks.get("formal", 0) + marks.get("sie", 0)
    casual = sum(marks.get(name, 0) for name in ("slang", "contraction", "du")) + _count_emoji(tally) + tally.lower
    tilt = max(-1.0, min(1.0, (polite - casual) / tally.sentences))
    return depth / 2 + (1 + tilt) / 4


def measure_median_length(tally: StyleTally) -> int:
    """Return the lower median of the sentence lengths in words, or 0 if there are no sentences."""
    left = (tally.sentences + 1) // 2
    for length, count in sorted(tally.lengths.items()):
        left -= count
        if left <= 0:
            return length
    return 0


def _count_emoji(tally: StyleTally) -> int:
    return sum(tally.emoji.values())


def _list_favourites(counts: dict[str, int], minimum: int = 1) -> list[str]:
    """List the three most frequent keys that have at least `minimum`, breaking ties alphabetically."""
    ranked = sorted(counts.items(), key=lambda pair: (-pair[1], pair[0]))
    return [name for name, count in ranked[:_MAX_FAVOURITES] if count >= minimum]


Number = float | int | None


def compute_style_metrics(tally: StyleTally) -> dict[str, Number | list[str] | dict[str, float]]:
    """Return the style metrics that the API reports. A rate without any data is None or empty."""

    def rate(count: int, total: int, scale: int = 1) -> Number:
        """Return the count per `scale` of the total, rounded, or None if the total is 0."""
        return round(count * scale / total, 3) if total else None

    def round_measure(value: float | None) -> Number:
        """Round to three decimals, and keep None."""
        return None if value is None else round(value, 3)

    identified_words = sum(tally.languages.values())
    return {
        "texts": tally.texts,
        "sentences": tally.sentences,
        "words": tally.words,
        "words_a_sentence_mean": rate(tally.words, tally.sentences),
        "words_a_sentence_median": measure_median_length(tally) or None,
        "vocabulary_diversity": round_measure(_measure_diversity(tally)),
        "marks_per_100_words": {
            mark: round(tally.marks.get(mark, 0) * 100 / tally.words, 3) for mark in "!?…,–" if tally.words
        },
        "emoji_per_100_words": rate(_count_emoji(tally), tally.words, 100),
        "emoji_favourites": _list_favourites(tally.emoji),
        "lower_case_beginnings": rate(tally.lower, tally.cased),
        "sentences_without_end_mark": rate(tally.open, tally.sentences),
        "all_capitals_per_100_words": rate(tally.shouted, tally.words, 100),
        "greeting_share": rate(sum(tally.greetings.values()), tally.texts),
        "greetings": _list_favourites(tally.greetings),
        "sign_off_share": rate(sum(tally.sign_offs.values()), tally.texts),
        "sign_offs": _list_favourites(tally.sign_offs),
        "formality": round_measure(measure_formality(tally)),
        "languages": {name: round(count / identified_words, 3) for name, count in sorted(tally.languages.items())},
    }


def describe_style(tally: StyleTally, name: str) -> str:
    """Describe in one to four sentences how `name` writes, or return "" below five sentences.

    The text uses coarse classes, so one more message rarely changes it. It contains only the name and words from fixed
    lists, so it is safe to put in a prompt.
    """
    if tally.sentences < _MIN_SENTENCES:
        return ""
    subject = " ".join(name.split())[:80] or "This person"
    parts = (
        _describe_sentences(tally, subject),
        _describe_punctuation(tally),
        _describe_greetings(tally),
        _describe_tone(tally),
    )
    return " ".join(part for part in parts if part)


def _describe_sentences(tally: StyleTally, subject: str) -> str:
    """Say how long the sentences of the person named `subject` are, and whether they lack capitals or full stops."""
    length = measure_median_length(tally)
    if length <= 5:
        size = "very short"
    elif length <= 9:
        size = "short"
    elif length <= 16:
        size = "medium-long"
    else:
        size = "long"

    habits = []
    if tally.lower >= 0.6 * max(tally.cased, 1):
        habits.append("mostly begun in lower case")
    if tally.open >= 0.6 * tally.sentences:
        habits.append("often without a full stop")
    details = f", {' and '.join(habits)}" if habits else ""
    return f"{subject} writes {size} sentences{details}."


def _describe_punctuation(tally: StyleTally) -> str:
    """Name the typical emoji and punctuation in one sentence, or return "" if nothing stands out."""
    emoji_count = _count_emoji(tally)
    often = "often" if emoji_count >= 0.25 * tally.sentences else "now and then"
    named = _list_favourites(tally.emoji, 2) or _list_favourites(tally.emoji)[:1]
    habits = [f"{often} {' '.join(named)}"] if emoji_count >= max(2, 0.04 * tally.sentences) else []

    for count, minimum, habit in (
        (tally.marks.get("!", 0), 3, "many exclamation marks"),
        (tally.marks.get("?", 0), 4, "many questions"),
        (tally.marks.get("…", 0), 1.5, "trailing dots"),
        (tally.marks.get("–", 0), 1.5, "dashes"),
        (tally.shouted, 2, "words in capitals"),
    ):
        if count >= 3 and count * 100 >= minimum * tally.words:
            habits.append(habit)

    if not habits:
        return "No emoji." if not emoji_count and tally.sentences >= 20 else ""
    return f"Typical: {', '.join(habits)}."


def _describe_greetings(tally: StyleTally) -> str:
    """Name the usual greeting, sign-off and form of address in one sentence, or return "" if there are none."""
    minimum = max(2, tally.texts // 20)
    clauses = [f'greets with "{greeting}"' for greeting in _list_favourites(tally.greetings, minimum)[:1]]
    clauses += [f'signs off with "{sign_off}"' for sign_off in _list_favourites(tally.sign_offs, minimum)[:1]]

    du = tally.register_marks.get("du", 0)
    sie = tally.register_marks.get("sie", 0)
    if du + sie >= 3 and max(du, sie) >= 0.75 * (du + sie):
        clauses.append(f'addresses people with "{"du" if du > sie else "Sie"}"')

    sentence = " and ".join([", ".join(clauses[:-1]), clauses[-1]] if len(clauses) > 1 else clauses)
    return f"{sentence[:1].upper()}{sentence[1:]}." if sentence else ""


def _describe_tone(tally: StyleTally) -> str:
    """Describe the formality in one sentence, with the vocabulary and language if enough is known of them."""
    level = measure_formality(tally) or 0.0
    if level < 0.42:
        tone = "casual"
    elif level > 0.6:
        tone = "formal"
    else:
        tone = "neither casual nor formal"

    clauses = [f"the tone is {tone}"]
    lexical_diversity = _measure_diversity(tally) or 0.0
    if tally.words >= _MIN_WORDS and not 0.8 <= lexical_diversity <= 0.88:
        clauses.append(f"the vocabulary {'varied' if lexical_diversity > 0.88 else 'plain'}")
    if language := _describe_languages(tally):
        clauses.append(f"the language {language}")

    sentence = ", ".join(clauses)
    return f"{sentence[0].upper()}{sentence[1:]}."


def _describe_languages(tally: StyleTally) -> str:
    """Return a phrase such as "mostly English, some of it German", or "" if too few words were identified."""
    total = sum(tally.languages.values())
    if total < 20:
        return ""

    names = {locale.code: locale.name or locale.code for locale in load_locales()}
    names["other"] = f"neither {' nor '.join(sorted(names.values()))}"
    ranked = sorted(tally.languages.items(), key=lambda pair: (-pair[1], pair[0]))
    main = ranked[0][0]
    more = [name for name, count in ranked[1:] if count >= 0.1 * total]
    if not more:
        return names[main]
    return f"mostly {names[main]}, some of it {' or '.join(names[name] for name in more)}"
