"""Parse generic CSV and TSV tables. Rows have no author unless the table holds form responses."""

import csv
from io import StringIO
from itertools import islice

from ingestion.parsers.base import ParsedDocument, ParseOptions, RejectedInputError
from ingestion.parsers.documents.csv_tables import decode_csv
from ingestion.parsers.documents.forms import Cells, build_response_items, is_form, transpose_questions
from ingestion.parsers.documents.text import get_suffix
from ingestion.parsers.text_builder import ByteRange, TextBuilder, clean_line

SOURCE = "table"
_MAX_ROWS = 20_000
_MAX_CELL_LENGTH, _MAX_COLUMN_LENGTH = 500, 60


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
            table = [next(rows), *islice(rows, _MAX_ROWS)]
        except (csv.Error, StopIteration) as cause:
            raise RejectedInputError(
                "malformed", f"{name!r} cannot be read as a table.", "Export it as CSV again."
            ) from cause
        header, *body = transpose_questions([[clean_line(cell, _MAX_CELL_LENGTH) for cell in row] for row in table])
        builder, rendered_rows = TextBuilder(name, options), list[tuple[Cells, str, ByteRange]]()
        for cells in body:
            if line := _format_row(header, cells):
                rendered_rows.append((cells, line, builder.add_line(line)))
                builder.add("\n" if is_form(header) else "")
        if not builder.text:
            raise RejectedInputError(
                "empty", f"{name!r} has no rows below its first.", "Upload a table with something in it."
            )
        left_out = (f"Rows after the {_MAX_ROWS:,}th were left out.",) if next(rows, None) is not None else ()
        return ParsedDocument(
            name=name,
            media_type="text/csv",
            text=builder.text,
            text_is_upload=False,
            source=SOURCE,
            items=build_response_items(header, rendered_rows, options),
            left_out=left_out,
        )


def _format_row(header: Cells, row: Cells) -> str:
    cells = [(column, cell) for column, cell in zip(header, row, strict=False) if cell]
    if is_form(header):
        return "\n".join(f"{key} {cell}" if key.endswith("?") else f"{key}: {cell}" for key, cell in cells)
    return ", ".join(f"{column[:_MAX_COLUMN_LENGTH].strip()}: {cell}" if column else cell for column, cell in cells)


def _detect_dialect(text: str) -> type[csv.Dialect] | str:
    try:
        return csv.Sniffer().sniff(text[:20_000], delimiters=",;\t|")
    except csv.Error:
        return "excel"
