"""Prepare a question for the offline parser: split it into sentences and list items.

Brackets, dates and numbers stay whole.
"""

import re
from typing import NamedTuple

from offline.text.prices import parse_prices
from parley.text.locale import MONTH, WEEKDAYS, date_word, join_patterns
from parley.text.words import split_words

OR = rf"\b(?:{date_word('or')}|vs|versus)\b\.?"
_AND = rf" {date_word('and')} "
_PROTECTED = re.compile(
    r"\([^()]*\)|\[[^\[\]]*\]|“[^“”]*”|\"[^\"]*\"|(?<=\d)[,:.](?=\d)|\b(?:mrs?|ms|dr|st|e\.g|approx|incl|max)\."
    rf"|\b{join_patterns(WEEKDAYS)}[.,](?= (?:the )?\d| {MONTH}\b)|(?<=\d)\.(?=,| (?:{MONTH}|bis|oder)\b)|(?<=vs)\."
    r"|\d(?: ?[ap]m)? [-\u2013] (?=\d)|\d(?:st|nd|rd|th)?,(?= 20\d\d\b)|\b(?:any or all|or (?:not|so|more|less))\b"
    rf"|\d\w* {MONTH} [-\u2013\u2014] (?=\d\w* {MONTH}\b)|\d [-\u2013\u2014] (?={MONTH} \d)"
    r"|\bbetween \d[^,]{0,15} and",
    re.IGNORECASE,
)
_BRACKETS = re.compile(r" ?[(\[]([^()\[\]]*)[)\]]")
_AMOUNT = r"(?:[€£$] ?\d|[\d.,]+ ?(?:€|eur|pound|dollar|h\b|hour|min))"
_DETAIL = rf"(?:is |are |costs? |takes? )?(?:at |for |from |about )?{_AMOUNT}"

_SHORT_MONTH = re.compile(rf"\b(?=\w{{3,4}}\.)({MONTH})\.(?= \d)", re.IGNORECASE)
_DOTTED_HALF = re.compile(r"(?<=[\d ])([apAP])\.[mM](?:\.(?! [A-Z][a-z]+ (?![Tt]ime|or\b))|\b)")


class ListItem(NamedTuple):
    """An entry of a list, and what is written about it."""

    label: str
    facts: tuple[str, ...] = ()

    @property
    def text(self) -> str:
        """The label and facts, separated by commas."""
        return ", ".join((self.label, *self.facts))


def search(pattern: str, text: str) -> re.Match[str] | None:
    """Return the first match of a regular expression in the text, ignoring case."""
    return re.search(pattern, text, re.IGNORECASE)


def remove(pattern: str, text: str) -> str:
    """Remove all matches of a regular expression, ignoring case, and strip the result."""
    return re.sub(pattern, "", text, flags=re.IGNORECASE).strip()


def split(separator: str, text: str, limit: int | None = None) -> list[str]:
    """Split at most `limit` times, outside brackets, quotes, dates and numbers. Empty parts are dropped.

    Args:
        separator: A regular expression, which is matched ignoring case.
    """
    masked = _PROTECTED.sub(lambda match: "_" * len(match[0]), text)
    matches = list(re.finditer(separator, masked, re.IGNORECASE))[:limit]
    edges = [0, *(edge for match in matches for edge in match.span()), len(text)]
    parts = (text[start:end].strip(" ,;") for start, end in zip(edges[::2], edges[1::2], strict=True))
    return [part for part in parts if part]


def split_sentences(text: str) -> list[str]:
    """Split into sentences. The lines of a bulleted list become one sentence, with "•" before each."""
    text = re.sub(r"(?:^|\n)\s*(?:[-*•]|\d\d?[.)]|[a-h]\)) +(.*)", lambda match: f" • {match[1].strip('. ')}", text)
    sentences = []
    for line in text.splitlines():
        prose, bullet, items = " ".join(line.split()).partition("•")
        sentences += split(r"(?<=[.?!]) ", prose)
        if items:
            sentences.append(bullet + items)
    return sentences


def has_alternatives(text: str) -> bool:
    """Return whether the text has an "or" between two parts."""
    return len(split(OR, text)) > 1


def split_items(text: str) -> list[ListItem]:
    """Split a written list into items, at bullets, semicolons, slashes or bars, or else at commas and "or".

    "And" separates only the last two items, and only if there is no "or": "fish and chips".
    """
    parts = split("•" if "•" in text else r";| / | \| ", text)
    if len(parts) > 1:
        return [parse_item(remove(rf"^(?:{OR}|and )", part)) for part in parts]

    parts = split(rf",? ?{OR}|,(?! (?:{_DETAIL}|which |with |but |no ))", text)
    if all(parse_prices(part) and len(split_words(part)) <= 4 for part in split(f",|{OR}", text)):
        parts = split(f",|{OR}", text)
    if parts and not has_alternatives(text):
        parts[-1:] = [parts[-1][4:]] if parts[-1].startswith("and ") else split(_AND, parts[-1], 1)
    return [parse_item(part) for part in parts]


def parse_item(text: str) -> ListItem:
    """Separate an entry's label, without its article, from what is written about it."""
    bracketed = [fact for match in _BRACKETS.finditer(text) for fact in split("[,;]", match[1])]
    end_of_label = rf"[,:]| [-\u2013\u2014] |(?<=[^\W\d])(?<!\bthe)(?<!\ba) (?={_DETAIL})"
    label, *facts = split(end_of_label, _BRACKETS.sub("", text), 1) or [text]
    label = remove(r"^(?:either |maybe )?(?-i:(?:the|an?) )?", label).strip('"“” ') or label
    return ListItem(label or "?", (*facts, *bracketed))


def drop_dots(text: str) -> str:
    """Write "Jun. 3, 2 p.m." as "Jun 3, 2 pm", so that no sentence seems to end there."""
    return _SHORT_MONTH.sub(r"\1", _DOTTED_HALF.sub(r"\1m", text))
