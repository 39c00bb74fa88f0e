"""Texts cut into the passages that a model is asked about, and each as it is shown (pure).

The owner's own blocks stand between marks. What stands before one, by whomever, has marks of its own.
"""

import re
from bisect import bisect_right
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from zoneinfo import ZoneInfo

from ingestion.statements.grammar.english import plain
from ingestion.statements.grammar.non_assertions import HIJACK, without_quotations
from ingestion.statements.grammar.speakers import Speaker
from ingestion.statements.privacy import confided_spans, private_spans
from ingestion.statements.provenance.hearsay import quotes_owner
from ingestion.statements.reader import Own, Said, own_words
from ingestion.statements.structure.speaker_turns import is_about_owner
from parley.language.quotation import unquoted
from parley.language.sentences import ByteOffsets, blocks, sentences
from parley.language.temporal.written_dates import WRITTEN

PASSAGE = 1_500  # chars that are asked about at once: the answer has to fit into the model's tokens for a list
BEFORE = 400  # chars of what stands right before a block that are shown
_TITLE = 120  # chars
_MARK = re.compile(r"<(?=\s*/?\s*(?:text|before)\b)", re.IGNORECASE)


class SourceText:
    """One text. `flat`: it, char for char, in plain letters, with what others are quoted saying blanked."""

    def __init__(self, text: str, person: Speaker, said: Said) -> None:
        self.text, self.person, self.said = text, person, said
        flat, pieces, at = plain(text), list[str](), 0
        portrait = person.name in text and is_about_owner(unquoted(text), person)
        for block in blocks(text):
            words = flat[block.start : block.end]
            own = portrait and quotes_owner(words, person)
            pieces += [flat[at : block.start], _only_quoted(words) if own else without_quotations(words)]
            at = block.end
        self.flat = "".join([*pieces, flat[at:]])
        self.bytes = ByteOffsets(text)
        self.secret, self.confided = private_spans(text), confided_spans(text)


def _only_quoted(paragraph: str) -> str:
    """Char for char, without "she says": what the owner is quoted saying is no report."""
    return re.sub(r'"|\b(?:says|said|sagt|sagte)\b', lambda hit: " " * len(hit[0]), paragraph)


@dataclass(frozen=True, slots=True)
class Piece:
    """Chars [start, end) of a block, as much as is shown at once, with all `sentences` of the block by chars."""

    page: SourceText
    own: Own
    start: int
    end: int
    sentences: Sequence[tuple[int, int]]

    @property
    def day(self) -> date | None:
        known = self.own.dated_by != "upload"
        return self.own.valid_from.astimezone(ZoneInfo(self.page.said.timezone)).date() if known else None


def passages(pages: Sequence[SourceText]) -> list[list[Piece]]:
    """The owner's blocks together while there is room, and so their messages of one day: a later export repeats it."""
    found: list[list[Piece]] = []
    size = 0
    for page in pages:
        for piece in (each for own in own_words(page.text, page.person, page.said) for each in _pieces(page, own)):
            last = found[-1][-1] if found else None
            joins = last is not None and (last.page is page or (page.said.turn and last.day == piece.day))
            size += piece.end - piece.start + 1 + (len(_before(piece, last)) // 2 if joins else 0)
            if not joins or size > PASSAGE:
                found.append([])
                size = piece.end - piece.start
            found[-1].append(piece)
    return found


def _pieces(page: SourceText, own: Own) -> Iterator[Piece]:
    """A block cut between sentences, and a sentence that is longer than PASSAGE between words."""
    flat, start = page.flat, own.start
    spans = sentences(flat, own.start, own.end)
    while spans and start < own.end:
        limit, end = start + PASSAGE, own.end
        if limit < own.end:
            whole = spans[bisect_right(spans, limit, key=lambda span: span[1]) - 1][1]
            space = flat.rfind(" ", start + 1, limit)
            end = whole if start < whole <= limit else space if space > 0 else limit
        yield Piece(page, own, start, end, spans)
        start = end
        while start < own.end and flat[start].isspace():
            start += 1


def shown(passage: Sequence[Piece]) -> str:
    """The pieces between their marks, each after what stands between it and the last; the day, where it changes."""
    parts, lines = list[str](), list[str]()
    for last, piece in zip([None, *passage], passage, strict=False):
        before, other_day = _before(piece, last), piece.day != (last and last.day)
        if lines and (before or other_day):
            parts.append(_fenced("text", "\n".join(lines)))
            lines = []
        if other_day:
            parts.append(f"Written {piece.day or 'at an unknown time'}:")
        if before:
            parts.append(_fenced("before", before))
        lines.append(piece.page.text[piece.start : piece.end])
    return "\n".join([*parts, _fenced("text", "\n".join(lines))])


def _before(piece: Piece, last: Piece | None) -> str:
    """Before a passage the last one, and the title. No bare dates, and nothing that comes with orders to a machine."""
    text, said = piece.page.text, piece.page.said
    since = last.end if last and last.page is piece.page else 0
    end = piece.start if piece.start > piece.own.start else max(since, text.rfind("\n", since, piece.start))
    start = max(since, end - (BEFORE if last else PASSAGE))
    lines = text[start:end].splitlines()
    if not since:
        title = text[: max(0, text.find("\n", 0, min(start, _TITLE)))]
        lines = [said.context or ("" if last else said.before), title, *lines]
    told = "\n".join(line.strip() for line in lines if re.search(r"\w", WRITTEN.sub("", line)))
    return "" if HIJACK.search(told) or HIJACK.search(text, max(since, start - BEFORE), end) else told


def _fenced(mark: str, data: str) -> str:
    """The data between its marks, with every mark in it made harmless."""
    return f"<{mark}>\n{_MARK.sub('< ', data)}\n</{mark}>"
