# ruff: noqa: RUF001  typographic punctuation is intended
"""Derive metrics and plain-English descriptions of a writing style from a `StyleTally`."""

from collections import Counter
from math import comb

from parley.style.tally import StyleTally
from parley.text.locale import load_locales

MIN_SENTENCES = 5
"""With fewer sentences, no style is described."""
_SAMPLE_WORDS = 42  # the standard sample size of HD-D
_MIN_WORDS = 200  # fewer say nothing about the vocabulary
_MAX_FAVOURITES = 3


def measure_diversity(tally: StyleTally) -> float | None:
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
    if tally.sentences < MIN_SENTENCES:
        return None
    marks = tally.register_marks
    impersonal, personal = marks.get("impersonal", 0), marks.get("personal", 0)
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
    """List the most frequent keys first, breaking ties alphabetically."""
    ranked = sorted(counts.items(), key=lambda each: (-each[1], each[0]))
    return [name for name, count in ranked[:_MAX_FAVOURITES] if count >= minimum]


Number = float | int | None


def compute_style_metrics(tally: StyleTally) -> dict[str, Number | list[str] | dict[str, float]]:
    """Return the style metrics that the API reports. A rate without any data is None or empty."""

    def rate(count: int, total: int, scale: int = 1) -> Number:
        return round(count * scale / total, 3) if total else None

    def round_measure(value: float | None) -> Number:
        return None if value is None else round(value, 3)

    identified_words = sum(tally.languages.values())
    return {
        "texts": tally.texts,
        "sentences": tally.sentences,
        "words": tally.words,
        "words_a_sentence_mean": rate(tally.words, tally.sentences),
        "words_a_sentence_median": measure_median_length(tally) or None,
        "vocabulary_diversity": round_measure(measure_diversity(tally)),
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
    if tally.sentences < MIN_SENTENCES:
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
    length = measure_median_length(tally)
    size = "very short" if length <= 5 else "short" if length <= 9 else "medium-long" if length <= 16 else "long"
    ways = [
        "mostly begun in lower case" if tally.lower >= 0.6 * max(tally.cased, 1) else "",
        "often without a full stop" if tally.open >= 0.6 * tally.sentences else "",
    ]
    how = " and ".join(way for way in ways if way)
    return f"{subject} writes {size} sentences{f', {how}' if how else ''}."


def _describe_punctuation(tally: StyleTally) -> str:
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
    minimum = max(2, tally.texts // 20)
    clauses = [f'greets with "{greeting}"' for greeting in _list_favourites(tally.greetings, minimum)[:1]]
    clauses += [f'signs off with "{sign_off}"' for sign_off in _list_favourites(tally.sign_offs, minimum)[:1]]
    du, sie = (tally.register_marks.get(word, 0) for word in ("du", "sie"))
    if du + sie >= 3 and max(du, sie) >= 0.75 * (du + sie):
        clauses.append(f'addresses people with "{"du" if du > sie else "Sie"}"')
    sentence = " and ".join([", ".join(clauses[:-1]), clauses[-1]] if len(clauses) > 1 else clauses)
    return f"{sentence[:1].upper()}{sentence[1:]}." if sentence else ""


def _describe_tone(tally: StyleTally) -> str:
    level = measure_formality(tally) or 0.0
    clauses = [f"the tone is {'casual' if level < 0.42 else 'formal' if level > 0.6 else 'neither casual nor formal'}"]
    lexical_diversity = measure_diversity(tally) or 0.0
    if tally.words >= _MIN_WORDS and not 0.8 <= lexical_diversity <= 0.88:
        clauses.append(f"the vocabulary {'varied' if lexical_diversity > 0.88 else 'plain'}")
    if language := _describe_languages(tally):
        clauses.append(f"the language {language}")
    sentence = ", ".join(clauses)
    return f"{sentence[0].upper()}{sentence[1:]}."


def _describe_languages(tally: StyleTally) -> str:
    total = sum(tally.languages.values())
    if total < 20:
        return ""
    names = {each.code: each.name or each.code for each in load_locales()}
    names["other"] = f"neither {' nor '.join(sorted(names.values()))}"
    ranked = sorted(tally.languages.items(), key=lambda each: (-each[1], each[0]))
    main, more = ranked[0][0], [name for name, count in ranked[1:] if count >= 0.1 * total]
    if not more:
        return names[main]
    return f"mostly {names[main]}, some of it {' or '.join(names[name] for name in more)}"
