"""Quote other people's words safely, and split text into quotable pieces."""

import re
from collections.abc import Iterable, Iterator, Sequence
from functools import lru_cache

FIRST_PERSON = re.compile(
    r"\b(?:[Ii]|[Mm]e|[Mm]y|[Mm]ine|[Mm]yself|[Ww]e|us|[Oo]urs?|[Ii]ch|[Mm]ich|[Mm]ir|[Mm]ein\w*|[Ww]ir|[Uu]ns|[Uu]nser\w*)\b"
)
"""English and German first-person pronouns."""

QUOTATION = re.compile(r'"[^"]*"|“[^“”]*”|„[^„“”]*[“”]|«[^«»]*»')
NON_LATIN_STOPS = "。｡\uff01\uff1f؟\u06d4।॥\u0589።፧။។།"
"""The marks that end a sentence in other scripts. They end no abbreviation, and need no space after them."""

NON_LATIN_END = re.compile(rf"[{NON_LATIN_STOPS}]++[」』\uff09”\u2019)*]*+")
"""Such marks, with any brackets that close after them."""

_BOUNDARY = re.compile(r"(?<=[.!?])\s+(?![a-z\d])|\n+|; (?=I\b)")
QUOTE_MARKS = re.compile(r'["“”„«»]')
_SENTENCE_END = re.compile(r"[!?]\s|(?<=\w{5})\.\s")  # "Dr. Wolf", "J. R. Lee" and "St. Pauli" do not match
_LINE_END = re.compile(r"[\x00-\x1f\x7f\x85\u2028\u2029]")
_MAX_NAME_LENGTH = 80


def quote_text(text: str) -> str:
    """Put the text on one line in double quotes, replacing any inner ones with single quotes."""
    return f'"{QUOTE_MARKS.sub("'", " ".join(text.split()))}"'


def join_sentences(*sentences: str) -> str:
    """Join the texts that are not empty. One that another follows gets a full stop, unless it ends a sentence."""
    text = ""
    for sentence in filter(None, sentences):
        if text and not text.rstrip('"”»)」').endswith((*".!?…", *NON_LATIN_STOPS)):
            text += "."
        text = f"{text} {sentence}".strip()
    return text


def split_quotable(text: str) -> Iterator[str]:
    """Yield the sentences and lines of a text, without splitting inside a quotation.

    These are the units that a twin quotes, withholds or erases. Journals store their fingerprints, so forgotten text
    would reappear if the boundaries moved. Use `parley.text.sentences` for other purposes.
    """
    for run in split_runs(text):
        start = 0
        for mark in NON_LATIN_END.finditer(_mask_quotations(run)):
            if mark.end() < len(run.rstrip()):
                yield run[start : mark.end()].strip()
                start = mark.end()
        yield run[start:].strip() if start else run


def split_runs(text: str) -> Iterator[str]:
    """Split a text at line breaks and Latin punctuation only. In other scripts, a run may have several sentences.

    A stored fingerprint may be that of a whole run.
    """
    start = 0
    for boundary in _BOUNDARY.finditer(_mask_quotations(text)):
        yield text[start : boundary.start()]
        start = boundary.end()
    yield text[start:]


def _mask_quotations(text: str) -> str:
    """Overwrite each quoted passage, keeping its length."""
    return QUOTATION.sub(lambda match: "_" * len(match[0]), text)


def split_by_author(text: str, offset: int, others: Iterable[Sequence[int]]) -> Iterator[tuple[str, int, int, bool]]:
    """Split a text into its author's own parts and those written by others.

    Args:
        text: A message or a part of a document.
        offset: The UTF-8 byte offset of the text in its document.
        others: The sorted [start, end) byte spans of the document that others wrote.

    Yields:
        (trimmed text, start byte, end byte, is own) for each non-empty part.
    """
    data = text.encode()
    stop = offset + len(text.encode())

    position = offset
    for start, end in [*others, (stop, stop)]:
        start = max(position, min(start, stop))
        end = max(position, min(end, stop))
        for left, right, own in ((position, start, True), (start, end, False)):
            raw = data[left - offset : right - offset]
            if part := raw.strip():
                left += len(raw) - len(raw.lstrip())
                yield part.decode(), left, left + len(part), own
        position = end


def remove_quotations(text: str) -> str:
    """Replace each quoted passage, including its quotation marks, with a space."""
    return QUOTATION.sub(" ", text)


def escape_label(label: str) -> str:
    """Quote a label if it could be read as the speaker's own statement, else return it unchanged."""
    return quote_text(label) if _looks_like_statement(label) else label


def name_or_default(name: str, default: str) -> str:
    """Return a person's name, or `default` if it is blank, too long or reads like a statement."""
    if not name.strip() or len(name) > _MAX_NAME_LENGTH or ":" in name or _looks_like_statement(name):
        return default
    return name


@lru_cache(maxsize=1024)
def _looks_like_statement(name: str) -> bool:
    """Return whether a name has a first-person pronoun, a quotation mark, a sentence's end or a line break."""
    return any(pattern.search(name) for pattern in (FIRST_PERSON, QUOTE_MARKS, _SENTENCE_END, _LINE_END))
