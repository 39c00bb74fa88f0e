"""Parse generic CSV and TSV tables. Rows have no author unless the table holds form responses."""

import csv
import re
from collections.abc import Sequence
from io import StringIO
from itertools import islice, zip_longest

from ingestion.extraction.offline.fields import is_field
from ingestion.parsers.base import Item, ParsedDocument, ParseOptions, RejectedInputError, StructuredFact
from ingestion.parsers.documents.csv_tables import decode_csv
from ingestion.parsers.documents.forms import Cells, build_response_items, is_form, transpose_questions
from ingestion.parsers.documents.text import get_suffix
from ingestion.parsers.meetings.spoken_turn import SpokenTurn
from ingestion.parsers.meetings.turns import build_meeting_document
from ingestion.parsers.ratings.preferences import add_ratings, normalize_field
from ingestion.parsers.ratings.services import find_layouts, has_ratings
from ingestion.parsers.text_builder import ByteRange, TextBuilder, clean_line

_MAX_ROWS = 20_000
_MAX_COLUMN_LENGTH = 60
_TIME_FIELD = re.compile(r"(?:start|end)? ?(?:time|timestamp|timecode)?")
_UNREAD_RATINGS = (
    "Ratings that may not be yours are searchable, but were left out of the profile. "
    'If they are yours, name the columns "Title" and "My rating".'
)


class TableParser:
    """Fallback parser for .csv and .tsv files that are not a known export."""

    def can_parse(self, name: str, data: bytes) -> bool:
        """Return whether the file is in this format."""
        return get_suffix(name) in (".csv", ".tsv")

    def parse(self, name: str, data: bytes, options: ParseOptions) -> ParsedDocument:
        """Render each row as a self-contained line: "Date: 14/02/2026, Item: Strings, Out: 31.40".

        Forms get one line per answer. The text is stored once for all uploaders, so it must not depend on the user's
        names.
        """
        text = decode_csv(name, data)
        try:
            rows = csv.reader(StringIO(text), _detect_dialect(text))
            table = [next(rows), *islice(rows, _MAX_ROWS + 1)]
        except (csv.Error, StopIteration) as cause:
            raise RejectedInputError(
                "malformed", f"{name!r} cannot be read as a table.", "Export it as CSV again."
            ) from cause
        return build_table_document(name, "text/csv", [("", table)], options)


def build_table_document(
    name: str, media_type: str, sheets: Sequence[tuple[str, Sequence[Cells]]], options: ParseOptions
) -> ParsedDocument:
    """Render tables, each given with its title, and find the user's ratings and form responses in them.

    Args:
        name: The name of the uploaded file.
        sheets: A (title, rows) pair for each table. The first row is the header, and the title may be empty.

    Raises:
        RejectedInputError: If no table has rows below its header.
    """
    if len(sheets) == 1 and (turns := _read_turns(sheets[0][1])):
        return build_meeting_document(name, media_type, turns, options).with_skipped(
            {"Rows without text": sum(not turn.text for turn in turns)}
        )
    builder, items, facts = TextBuilder(name, options), list[Item](), list[StructuredFact]()
    unattributed, warnings = list[ByteRange](), list[str]()
    for title, rows in sheets:
        start, _ = builder.add(f"# {clean_line(title, len(title))}\n\n" if title else "")
        table = rows[: _MAX_ROWS + 1]
        fields = list(map(normalize_field, table[0]))
        records = [dict(zip(fields, map(str.strip, row), strict=False)) for row in table[1:] if any(row)]
        if layouts := find_layouts(name, records):
            facts += add_ratings(builder, records, layouts, options)
        elif responses := _add_rows(builder, table, options):
            items += responses
            continue
        elif has_ratings(records):
            warnings = [_UNREAD_RATINGS]
        unattributed.append((start, builder.add("\n" if title else "")[0]))
    if not (data := builder.text.encode()):
        raise RejectedInputError(
            "empty", f"{name!r} has no rows below its first.", "Upload a table with something in it."
        )
    if items:  # In a document with items, nothing else is searchable.
        items += [
            Item(kind="reply", own=False, text=data[start:end].decode(), start=start, end=end)
            for start, end in unattributed
            if start < end
        ]
    if any(len(rows) > _MAX_ROWS + 1 for _, rows in sheets):
        warnings.append(f"Rows after the {_MAX_ROWS:,}th were left out.")
    return ParsedDocument(
        name=name,
        media_type=media_type,
        text=builder.text,
        text_is_upload=False,
        source="ratings" if facts else "table",
        items=tuple(sorted(items, key=lambda item: item.start)),
        stated=tuple(facts),
        warnings=tuple(warnings),
    )


def _read_turns(table: Sequence[Cells]) -> list[SpokenTurn]:
    """Read a transcript: a speaker and a text, and otherwise only times."""
    fields = [normalize_field(cell) for row in table[:1] for cell in row]
    match [field for field in fields if not _TIME_FIELD.fullmatch(field)]:
        case ["speaker" | "speaker name" as speaker, "text" | "transcript" | "sentence" as text] if (
            len(table) <= _MAX_ROWS
        ):
            rows = (dict(zip(fields, row, strict=False)) for row in table[1:] if any(row))
            return [SpokenTurn(row.get(speaker, ""), row.get(text, "")) for row in rows]
        case _:
            return []


def _add_rows(builder: TextBuilder, table: Sequence[Cells], options: ParseOptions) -> tuple[Item, ...]:
    """Write the rows below the header, and return them as items if they are people's responses."""
    header, *body = transpose_questions([[clean_line(cell, len(cell)) for cell in row] for row in table])
    rendered_rows: list[tuple[Cells, str, ByteRange]] = []
    for cells in body:
        if line := _format_row(header, cells):
            rendered_rows.append((cells, line, builder.add_line(line)))
            builder.add("\n" if is_form(header) else "")
    return build_response_items(header, rendered_rows, options)


def _format_row(header: Cells, row: Cells) -> str:
    cells = [(column, cell) for column, cell in zip_longest(header[: len(row)], row, fillvalue="") if cell]
    if is_form(header):
        return "\n".join(_format_answer(column, cell) for column, cell in cells)
    return ", ".join(f"{column[:_MAX_COLUMN_LENGTH].strip()}: {cell}" if column else cell for column, cell in cells)


def _format_answer(column: str, cell: str) -> str:
    """A question for a known field, such as "Any allergies?", becomes its label. Any other stays a sentence."""
    if column.endswith("?") and not is_field(column):
        return f"{column} {cell}"
    return f"{column.removesuffix('?')}: {cell}"


def _detect_dialect(text: str) -> type[csv.Dialect] | str:
    try:
        return csv.Sniffer().sniff(text[:20_000], delimiters=",;\t|")
    except csv.Error:
        return "excel"
