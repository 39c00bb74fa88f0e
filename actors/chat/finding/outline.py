"""A text as its sentences, each in its paragraph, under its heading and its entry's date (pure)."""

import re
from collections.abc import Iterator
from datetime import date
from functools import lru_cache
from typing import NamedTuple

from actors.chat.finding.answer_types import AnswerType, offered
from actors.chat.reported_speech import speaks
from memory.encoders.foreign import is_foreign
from memory.recall.word_vectors import StemmedWord, content
from parley.language.quotation import FIRST_PERSON, QUOTATION
from parley.language.sentences import Block, BlockKind, blocks, sentences
from parley.language.temporal.written_dates import LONGEST_HEAD, WRITTEN, entry_head, leading_date
from parley.language.words import words

_LONGEST = 400  # characters of a sentence; what is dictated has no full stops
_BREATH = re.compile(r"\S.{0,319}$|\S.{100,260}(?:[,;]|(?= (?:and|but|so|und|aber) ))|\S.{0,260}(?= )")
_SET_APART = re.compile(r"\W*$|[.:]?\*\*[.:]?\s|\s*[:|\u2013\u2014-]\s|\s\s|\t")
APPOINTMENT = re.compile(r"(\d{4}-\d\d-\d\d)( \d\d:\d\d) [\w/+-]+ to (?:\1|(\d{4}-\d\d-\d\d))( \d\d:\d\d) [\w/+-]+")
"""As the reader of calendars writes one."""

_DAY = re.compile(r"\b\d{4}-\d\d-\d\d\b")
_NOTED_AT = re.compile(rf"(?<=\(){_DAY.pattern}(?=\): )")  # an appointment's own notes, behind its title

_TITLE = 80  # characters
_ANY_DAY = date(2000, 12, 31)  # dates are only found here, not reckoned with


class Sentence(NamedTuple):
    """`block`: the number of its paragraph or item. `section`: of the blocks that nothing sets apart.

    `dated`: its entry's date as it is written. `bare`: its words alone. `states`: it is no question and no irony.
    """

    text: str
    block: int
    section: int
    heading: str
    dated: str
    bare: str
    words: tuple[StemmedWord, ...]
    above: tuple[StemmedWord, ...]
    offers: frozenset[AnswerType]
    states: bool
    foreign: bool

    @property
    def asks(self) -> bool:
        """It ends in a question mark, or nearly: a bracket or a smiley may follow."""
        return "?" in self.text[-6:]


def sentence(text: str, block: int = 0, section: int = 0, heading: str = "", dated: str = "") -> Sentence:
    states = speaks(text, replying=bool(heading))
    said = (" ".join(words(text)), content(text), content(f"{heading} {dated}"))
    return Sentence(text, block, section, heading, dated, *said, offered(text), states, is_foreign(text))


@lru_cache(maxsize=2048)
def outline(text: str, own: bool) -> tuple[Sentence, ...]:
    """No quotation is cut. Of an `own` text, lines behind ">" are left out: they are somebody else's."""
    if APPOINTMENT.search(text):
        lines = enumerate(_DAY.sub(_day_spelt_out, APPOINTMENT.sub(_times, text)).splitlines())
        return tuple(sentence(line[:_LONGEST], number, number) for number, line in lines if ": " in line)
    text = _NOTED_AT.sub(_day_spelt_out, text)
    found: list[Sentence] = []
    heading, marked, dated, section, end = "", False, "", 0, 0
    quotations = [hit.span() for hit in QUOTATION.finditer(text)]
    for number, block in enumerate(_whole(blocks(text), quotations)):
        line, start = text[block.line : block.end], block.start
        apart, end = text.count("\n", end, block.line) > 1, block.end
        if apart and found and found[-1].heading == heading and not marked:
            heading = ""
        day, length = _date_of(line, block)
        section += apart or bool(day) or block.kind is BlockKind.HEADING
        dated = day or dated
        if _is_title(block, text):
            marked = line.startswith("##")  # holds until the next one
            heading = "" if length == len(line) else _unmarked(text[start:end]).rstrip(":")
            if block.line and len(content(heading)) > 2:  # "Ward sister, St James's, 2019" tells something itself
                found.append(sentence(heading, number, section, "", dated))
        elif not (own and block.kind is BlockKind.QUOTE):
            parts = _parts(text, max(start, block.line + length), end, quotations)
            found += [sentence(part, number, section, heading, dated) for part in parts]
            heading = _unmarked(line) if apart and not day and _is_caption(block, text) else heading
    return tuple(found)


def entry_day(line: str, today: date) -> date | None:
    """The day of the diary's entry that this line begins."""
    leading = leading_date(line, today)
    when = leading[0] if leading and _SET_APART.match(line, leading[1]) else entry_head(line, today)
    return when and date(when.year, when.month, when.day)


def _times(appointment: re.Match[str]) -> str:
    first, begins, last, ends = appointment.groups()
    return f"{first},{begins} to{f' {last},' if last else ''}{ends}"


def _day_spelt_out(day: re.Match[str]) -> str:
    try:
        return f"{date.fromisoformat(day[0]):%A %-d %B %Y}"
    except ValueError:
        return day[0]


def _is_title(block: Block, text: str) -> bool:
    """Marked as a heading, or a first line that is a caption."""
    line = text[block.start : block.end]
    if block.kind is BlockKind.HEADING:
        return not (line.isupper() and line.endswith((".", "!")))
    return block.line == 0 and _is_caption(block, text)


def _is_caption(block: Block, text: str) -> bool:
    """A short line, mostly of names, that is no sentence and has more below it."""
    line = text[block.start : block.end].rstrip()
    if block.kind is not BlockKind.PARAGRAPH or len(line) > _TITLE or block.end == len(text) or line[-1] in ".!?,":
        return False
    capitals = [word[0].isupper() for word in line.split() if word[0].isalpha()]
    return 2 * sum(capitals) > len(capitals) and not FIRST_PERSON.search(line)


def _date_of(line: str, block: Block) -> tuple[str, int]:
    """The date that begins an entry, and how many characters of the line say nothing but that."""
    if (leading := leading_date(line, _ANY_DAY)) is not None and (written := WRITTEN.search(line)):
        mark = _SET_APART.match(line, leading[1])
        if mark or block.start >= block.line + leading[1]:
            return written[0], mark.end() if mark else leading[1]
    titled = len(line) <= LONGEST_HEAD and (block.kind is BlockKind.HEADING or leading)
    return (written[0], 0) if titled and (written := WRITTEN.search(line)) else ("", 0)


def _whole(found: list[Block], quotations: list[tuple[int, int]]) -> list[Block]:
    """Blocks through which one quotation runs are one."""
    joined: list[Block] = []
    for block in found:
        if joined and any(start < block.line < end for start, end in quotations):
            joined[-1] = joined[-1].model_copy(update={"end": block.end})
        else:
            joined.append(block)
    return joined


def _parts(text: str, start: int, end: int, quotations: list[tuple[int, int]]) -> Iterator[str]:
    ends = [stop for _, stop in sentences(text, start, end) if not any(a < stop < b for a, b in quotations)]
    for left, right in zip([start, *ends], ends, strict=False):
        plain = _unmarked(text[left:right])
        if len(plain) <= _LONGEST:
            yield from [plain] if re.search(r"\w", plain) else []
        elif QUOTATION.search(plain) is None:
            yield from _BREATH.findall(plain)


def _unmarked(part: str) -> str:
    """On one line and without Markdown; a table's row as "key: value"."""
    text = " ".join(re.sub(r"\*\*|__|`", "", part).split()).strip(" -*>")
    return ": ".join(filter(None, map(str.strip, text.split("|")))) if text.startswith("|") else text
