"""When each part of a text was written: the entries of a diary, the lines of a log, the posts of a thread (pure)."""

import re
from datetime import date, datetime

from ingestion.statements.provenance.posts import Post
from ingestion.statements.statement import Said
from parley.language.sentences import Block, BlockKind
from parley.language.temporal.month_names import foreign_date
from parley.language.temporal.written_dates import (
    BRANDED,
    HALF_YEAR,
    Moment,
    at_midnight,
    date_in_heading,
    dates_in,
    entry_head,
    leading_date,
    recurs,
)
from parley.preferences import DatedBy

Dated = tuple[datetime, DatedBy]

_SOON_AGAIN = 245  # days; a date without a year that would be older comes within four months
_FIRST_LINE = re.compile(r"(?:\A|\n[ \t\r]*\n)([^\n]{6,90}+)(?=\n\S)")
_APART = re.compile(r"[\])]?\s*[:;|]|\s*[)\]]|\.\s")
_COLUMN = re.compile(r"\s\s|\t")
_YEAR = re.compile(r"[\s#*=-]*((?:19|20)\d\d)[\s*=:-]*")
_TOLD = re.compile(r"\b(?:on|since|until|till|by|from|to|in|due|born|am|seit|bis|ab|im)\W*$", re.IGNORECASE)


class EntryDates:
    """Follows the dates through a text's blocks. `dated`: of the block at hand. `entries`: (char, date) so far."""

    def __init__(self, text: str, said: Said) -> None:
        self._text, self._said, self._near = text, said, said.latest_entry
        self._captions = {} if said.by == "message" else _captions(text, said.today)
        self._years = {*re.findall(r"\d{4}", text), *(f"20{end}" for end in re.findall(r"\d[./](\d\d)\b", text))}
        self._guessed: list[tuple[int, datetime]] = []  # entries after all, if a later day that is over follows them
        self._plans: bool | None = None  # or days to come, where no weekday and no recent entry tells otherwise
        self.dated: Dated = (said.at, said.by)
        self.entries: list[tuple[int, datetime]] = []

    def posted(self, post: Post) -> None:
        """The latest date of its head, which may also tell when its author joined."""
        written = [when for _, _, when in dates_in(self._text[post.start : post.end], self._said.today)]
        if written and self._said.by != "message":
            self._begin(post.start, max(written, key=date.toordinal))

    def take(self, block: Block, line: str, *, lists_times: bool) -> bool:
        """Take a date that heads an entry. True when the block is nothing but that date."""
        if block.line < block.start:
            line = f"{self._text[block.line : block.start].strip()} {line}"
        if self._said.by == "message" or not any(map(str.isdigit, line)):
            return False
        if year := _YEAR.fullmatch(line):  # the entries below it leave the year out
            self._near = min(date(int(year[1]), 12, 31), self._said.today)
        listed = block.kind is BlockKind.ITEM and block.line < block.start
        if not (listed or lists_times) and (headed := entry_head(line, self._near)) is not None:
            self._begin(block.line, headed)
            return True
        when = self._leading(block, line, listed) or self._captions.get(block.line) or foreign_date(line)
        if when is None and block.kind is BlockKind.HEADING and not lists_times:
            when = date_in_heading(line, self._said.today)
        if when:
            self._begin(block.line, when)
        return False

    def _leading(self, block: Block, line: str, listed: bool) -> Moment | None:
        """A full stop of the date's own sets it apart only where a diary goes on to a later day: "16 May. Rain."."""
        if (leading := leading_date(line, self._near)) is None:
            return None
        when, end = leading
        if block.kind is not BlockKind.HEADING and not _is_over(when, self._said.today):
            return None  # a plan: nothing was written on that day
        logged = not listed and (BRANDED.match(self._text, block.line, block.end) or _COLUMN.match(line, end))
        goes_on = not listed and line[end - 1] == "." and when.toordinal() > self.dated[0].toordinal()
        return when if logged or goes_on or block.kind is BlockKind.HEADING or _APART.match(line, end) else None

    def _begin(self, char: int, when: Moment) -> None:
        at = at_midnight(when, self._said.timezone)
        guessed = str(at.year) not in self._years and (self._near - at.date()).days > HALF_YEAR
        if guessed and self._plans is None:
            lines, near = self._text[char:].splitlines(), self._near
            ages = (near.toordinal() - x[0].toordinal() for line in lines if (x := leading_date(line, near)))
            soon = (near - at.date()).days > _SOON_AGAIN and recurs(at, lines[0], near)
            self._plans = soon and not any(0 <= age <= HALF_YEAR for age in ages)
        if guessed and self._plans:
            return
        if guessed:
            self._guessed.append((char, at))
        elif at != self.dated[0] and _is_over(when, self._said.today):  # a day to come heads a plan
            self.entries += [*(each for each in self._guessed if each[1] < at), (char, at)]
            self._guessed = []
        self.dated = (at, "header")


def _captions(text: str, today: date) -> dict[int, Moment]:
    """Where a line like "Memo 41, 11 September 2026" begins -> its date. One such line alone makes no diary."""
    found = {
        line.start(1): when
        for line in _FIRST_LINE.finditer(text)
        if re.search(r"\d{4}", line[1]) and (when := _of_caption(line[1].rstrip(), today)) is not None
    }
    return found if len(found) > 1 else {}


def _of_caption(line: str, today: date) -> Moment | None:
    written = list(dates_in(line, today))
    if len(written) != 1 or line.endswith((".", "!", "?")):
        return None
    start, end, when = written[0]
    goes_on = re.match(r" [a-z]| ?[-\u2013] ?(?i:present|now|heute|today)", line[end:])
    return None if goes_on or _TOLD.search(line[:start]) or not _is_over(when, today) else when


def _is_over(when: Moment, today: date) -> bool:
    return when.toordinal() <= today.toordinal()
