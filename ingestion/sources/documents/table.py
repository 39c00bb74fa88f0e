"""Tables that people keep: a cash book, a rota, a guest list (.csv, .tsv). Whose words they hold, nobody can tell."""

import csv
from io import StringIO
from itertools import islice
from pathlib import PurePosixPath

from ingestion.sources.documents.csv_tables import csv_text
from ingestion.sources.reading import Intake, Reading, Refused
from ingestion.sources.rendering import Rendering, one_line

SOURCE = "table"
_MOST_ROWS = 20_000
_CELL = 500  # chars of a cell


class TableFile:
    """Recognised by its name, once nobody has recognised it as an export."""

    def recognises(self, name: str, data: bytes) -> bool:
        return PurePosixPath(name.replace("\\", "/")).suffix.lower() in (".csv", ".tsv")

    def check(self, name: str, data: bytes) -> None:
        """Nothing can be told before it is read."""

    def read(self, name: str, data: bytes, intake: Intake) -> Reading:
        """A line for each row, which is understood by itself: "Date: 14/02/2026, Item: Strings, Out: 31.40"."""
        text = csv_text(name, data)
        try:
            rows = csv.reader(StringIO(text), _dialect(text))
            header = [one_line(cell, 60) for cell in next(rows)]
            rendering = Rendering(name, intake)
            for row in islice(rows, _MOST_ROWS):
                cells = zip(header, (one_line(cell, _CELL) for cell in row), strict=False)
                if told := [f"{column}: {cell}" if column else cell for column, cell in cells if cell]:
                    rendering.line(", ".join(told))
        except (csv.Error, StopIteration) as cause:
            raise Refused("malformed", f"{name!r} cannot be read as a table.", "Export it as CSV again.") from cause
        if not rendering.text:
            raise Refused("empty", f"{name!r} has no rows below its first.", "Upload a table with something in it.")
        left_out = (f"Rows after the {_MOST_ROWS:,}th were left out.",) if next(rows, None) is not None else ()
        return Reading(
            name=name,
            media_type="text/csv",
            text=rendering.text,
            text_is_upload=False,
            source=SOURCE,
            left_out=left_out,
        )


def _dialect(text: str) -> type[csv.Dialect] | str:
    try:
        return csv.Sniffer().sniff(text[:20_000], delimiters=",;\t|")
    except csv.Error:
        return "excel"
