"""Attribute the rows of a form export or per-person table to their respondents."""

import re
from collections.abc import Sequence
from datetime import datetime

from ingestion.parsers.base import Item, ParseOptions
from ingestion.parsers.text_builder import ByteRange
from parley.text.temporal.written_dates import parse_leading_date, to_aware_datetime

type Cells = Sequence[str]

_NAME = r"(?:(?:sur|vor|nach)?name|nom|nome|nombre|naam)"
_RESPONDENT_COLUMN = re.compile(
    rf"(?:what(?: is|'s) )?(?:(?:your|full|first|last|given|family|dein|ihr) )*{_NAME}|who|person|guest|member|"
    r"participant|respondent|wer|teilnehmer(?:in)?|mitglied",
    re.IGNORECASE,
)
_NAME_COLUMN = re.compile(rf"\b{_NAME}\b", re.IGNORECASE)
_POSSESSIVE = re.compile(r"^(?:your|deine?)\b|\w['\u2019]s ", re.IGNORECASE)  # "Child's allergies" needs its own line
_QUESTION = re.compile(r"questions?|fragen?", re.IGNORECASE)


def is_form(header: Cells) -> bool:
    """Return whether any column is a question or a possessive such as "Your diet"."""
    return any(cell.endswith("?") or _POSSESSIVE.search(cell) for cell in header)


def transpose_questions(table: Sequence[Cells]) -> Sequence[Cells]:
    """Transpose a table that has one question per row. Return other tables unchanged."""
    head, questions = table[0], [row for row in table if row and row[0].endswith("?")]
    if len(head) < 2 or not (_QUESTION.fullmatch(head[0]) or 2 * len(questions) > len(table)):
        return table
    rows = [row for row in table if row] if head[0].endswith("?") else [row for row in table[1:] if row]
    if len(head) > 2 and not head[0].endswith("?"):  # a column for each person
        rows = [["Name", *head[1:]], *rows]
    transposed = [[row[index] if index < len(row) else "" for row in rows] for index in range(len(head))]
    return transposed if is_form(transposed[0]) else table


def build_response_items(
    header: Cells, rows: Sequence[tuple[Cells, str, ByteRange]], options: ParseOptions
) -> tuple[Item, ...]:
    """Return one item per row if exactly one row is the user's, and otherwise none.

    Other people's rows become replies, which unlike pages are not searched for statements about the user.

    Args:
        rows: The cells, rendered text and byte range of each row.
    """
    authors = _find_authors(header, [cells for cells, _, _ in rows], options.names)
    own_row = _find_own_row(authors, options.names)
    if own_row is None or (not is_form(header) and len(set(authors)) < len(authors)):  # a log, in which people recur
        return ()
    return tuple(
        Item(
            kind="page" if number == own_row else "reply",
            author=author,
            own=None if number == own_row else False,
            text=text,
            start=start,
            end=end,
            at=_parse_submission_time(cells[0], options),
        )
        for number, (author, (cells, text, (start, end))) in enumerate(zip(authors, rows, strict=True))
    )


def _find_authors(header: Cells, rows: Sequence[Cells], names: Sequence[str]) -> list[str]:
    """Return each row's author. A single-row form without a name column is the uploader's."""
    columns = [index for index, cell in enumerate(header) if _RESPONDENT_COLUMN.fullmatch(cell.strip(" ?:*"))]
    if len(rows) == 1 and is_form(header) and not (columns or any(map(_NAME_COLUMN.search, header))):
        return list(names[:1])
    return [" ".join(row[index] for index in columns if index < len(row)).strip() for row in rows]


def _find_own_row(authors: Sequence[str], names: Sequence[str]) -> int | None:
    """Match by full name or alias, then by first name. An ambiguous match gives None."""
    full = {name.casefold() for name in names if name.strip()}
    for candidates in (full, {name.split()[0] for name in full}):
        if found := [index for index, author in enumerate(authors) if author.casefold() in candidates]:
            return found[0] if len(found) == 1 else None
    return None


def _parse_submission_time(cell: str, options: ParseOptions) -> datetime | None:
    """Require a time of day, because a bare date could be a birthday or an arrival."""
    when, _ = parse_leading_date(cell, options.now.date()) or (None, 0)
    return min(to_aware_datetime(when, options.timezone), options.now) if isinstance(when, datetime) else None
