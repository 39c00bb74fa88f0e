"""A question's small words as patterns, and its text cut only where its punctuation parts things.

In a pattern `<or>` stands for whatever any language of `wording.toml` says for "or", as a whole word.
"""

import re
import tomllib
from functools import cache, lru_cache
from pathlib import Path

from parley.language.locale import MONTH, SHORT_WEEKDAYS, WEEKDAYS, around, locales, one_of
from parley.language.sentences import sentences as sentence_spans

_WHOLE = r"\((?:[^()]|\([^()]*\))*\)|\[[^\]]*\]|[\"“„][^\"“”„]*[\"“”]"  # brackets and quotations
_JOINING = (
    r"<weekday>\.?,?(?= (?:<article> )?(?:\d|<month>))|<short_weekday>\.?,?(?= \d)|<month>\.? \d\w{0,3},(?= \d{4})"
    r"|(?<=\d)[.,:](?=\d)|(?<![\d:])\d\d?\.(?=,|-|\u2013| ?<month>| (?-i:[a-z(\d]))|<abbreviation>\."
    r"|\.(?= (?-i:[a-z(\d€]))(?<=[ap]\.m\.)|<month>\.(?= \d)"
)


@cache
def _words() -> dict[str, str]:
    found: dict[str, list[str]] = {}
    for language in tomllib.loads(Path(__file__).with_suffix(".toml").read_text("utf-8")).values():
        for key, entries in language.items():
            found.setdefault(key, []).extend(entries.split(", "))
    found |= {
        "month": [MONTH],
        "weekday": [one_of(WEEKDAYS)],
        "short_weekday": list(SHORT_WEEKDAYS),
        "to": [around("to")],
        "number": [name for locale in locales() for name in locale.numbers],
        "asks": [word for key in ("what", "which", "when", "where", "who", "how") for word in found[key]],
    }
    return {
        key: rf"(?:(?<!\w)(?:{'|'.join(sorted(each, key=len, reverse=True))})(?!\w))" for key, each in found.items()
    }


@cache
def pattern(written: str) -> re.Pattern[str]:
    """Letter case does not matter, but inside `(?-i:...)`."""
    return re.compile(re.sub(r"(?<!\?P)<(\w+)>", lambda key: _words()[key[1]], written), re.IGNORECASE)


@lru_cache(maxsize=512)
def _masked(text: str) -> str:
    """As long as the text, without what stands in brackets or quotes and without the dots and commas of dates."""
    outside = pattern(_WHOLE).sub(lambda hit: hit[0][0] + "_" * (len(hit[0]) - 2) + hit[0][-1], text)
    return pattern(_JOINING).sub(lambda hit: re.sub(r"[.,:]", "·", hit[0]), outside)


def find(written: str, text: str) -> re.Match[str] | None:
    """The first place outside of brackets and quotes. Take the words from the text, by the match's positions."""
    return pattern(written).search(_masked(text))


def split(written: str, text: str) -> list[str]:
    """The pieces between such places that have anything in them."""
    edges = [0, *(edge for hit in pattern(written).finditer(_masked(text)) for edge in hit.span()), len(text)]
    pieces = (text[start:end].strip(" ,;") for start, end in zip(edges[::2], edges[1::2], strict=True))
    return [piece for piece in pieces if re.search(r"\w", piece)]


def without(written: str, text: str) -> str:
    return " ".join(pattern(written).sub(" ", text).split()).strip(" ,;:")


def sentences(question: str) -> list[str]:
    """Without their last marks. A line is one too, and none ends inside brackets or a date."""
    text = question.replace("\u2019", "'")
    masked = _masked(text)
    spans = (span for line in re.finditer(".+", masked) for span in sentence_spans(masked, *line.span()))
    pieces = (text[start : start + len(masked[start:end].rstrip(".?!"))].strip(" ,;") for start, end in spans)
    return [piece for piece in pieces if re.search(r"\w", piece)]
