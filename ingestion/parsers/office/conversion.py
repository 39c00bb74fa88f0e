"""Read an office file with anydoc. Runs in the sandbox.

The text is rendered from anydoc's document model, because the escapes and emphasis in its Markdown would end up in
quotes.
"""

from collections import Counter
from collections.abc import Sequence
from itertools import zip_longest
from typing import Any

import anydoc

from ingestion.parsers.sandbox_child import SandboxRejectionError


def convert_office_file(data: bytes, options: dict[str, Any]) -> dict[str, Any]:
    """Convert the file called `options["name"]`.

    Returns:
        "sheets" (each a title and rows of cells) for a spreadsheet, or else "text"; and "skipped", counts by reason.

    Raises:
        SandboxRejectionError: If it is encrypted, too large, or of a version that anydoc cannot read.
    """
    name = options["name"]
    kind = anydoc.format_from_bytes(data) or anydoc.format_from_path(name)
    try:
        document = anydoc.to_document(data, kind)
    except anydoc.EncryptedError as cause:
        advice = "Remove the password and upload it again."
        raise SandboxRejectionError("encrypted", f"{name!r} is encrypted.", advice) from cause
    except anydoc.ResourceLimitError as cause:
        raise SandboxRejectionError("too_large", f"{name!r} is too large when unpacked.", "Split it.") from cause
    except anydoc.UnsupportedError as cause:
        message, advice = f"{name!r} is in an unsupported office format.", "Save it as .docx, .xlsx or .pptx."
        raise SandboxRejectionError("unsupported_type", message, advice) from cause
    renderer = _TextRenderer()
    if kind in ("xlsx", "ods"):
        sheets = renderer.render_sheets(document.blocks)
        rows = [cells for _, table in sheets for row in table if (cells := list(filter(None, row)))]
        if {len(row) for row in rows} == {1} and rows[0][0].endswith((".", "!")):  # Notes, not a column with a header.
            return {"text": "\n".join(row[0] for row in rows), "skipped": renderer.skipped}
        return {"sheets": sheets, "skipped": renderer.skipped}
    notes = [block for note in document.notes for block in note.blocks]
    return {"text": renderer.render([*document.blocks, *notes]), "skipped": renderer.skipped}


def _split_title(name: str, rows: list[list[str]]) -> tuple[str, list[list[str]]]:
    """Move what no row will show into the title: lone cells above the header, and the names of empty columns."""
    header = next((number for number, row in enumerate(rows[:-1]) if sum(map(bool, row)) > 1), None)
    if header is None:
        return name, [[""] * max(map(len, rows), default=0), *rows]
    unused = [column for column, *cells in zip_longest(*rows[header:]) if not any(cells)]
    return " - ".join(filter(None, [name, *map("".join, rows[:header]), *unused])), rows[header:]


class _TextRenderer:
    def __init__(self) -> None:
        self.skipped = Counter[str]()

    def render(self, blocks: Sequence[anydoc.Block], separator: str = "\n\n") -> str:
        return separator.join(filter(None, map(self._render_block, blocks)))

    def render_sheets(self, blocks: Sequence[anydoc.Block]) -> list[tuple[str, list[list[str]]]]:
        sheets, title = list[tuple[str, list[list[str]]]](), ""
        for block in blocks:
            if block.table:
                sheets.append(_split_title(title, [row for row in self._render_cells(block.table) if any(row)]))
            else:
                title = self._render_inlines(block.content)
        return sheets

    def _render_block(self, block: anydoc.Block) -> str:
        if block.table:
            rows = self._render_cells(block.table)
            if block.table.kind == "layout":
                return "\n\n".join(cell for row in rows for cell in row if cell)
            return "\n".join(" | ".join(row).replace("\n", " ") for row in rows if any(row))
        if block.list:
            items = enumerate((self.render(item.blocks, "\n") for item in block.list.items), block.list.start)
            marker = "- " if block.list.marker == "bullet" else "{}. "
            return "\n".join(marker.format(number) + text.replace("\n", "\n  ") for number, text in items if text)
        if block.kind == "block_quote":
            return "\n".join(f"> {line}" for line in self.render(block.blocks or ()).splitlines())
        text = (block.text or self._render_inlines(block.content)).strip()
        return f"{'#' * block.level} {text}" if text and block.level else text

    def _render_cells(self, table: anydoc.Table) -> list[list[str]]:
        return [[self.render(slot.cell.blocks, "\n") if slot.cell else "" for slot in row] for row in table.grid]

    def _render_inlines(self, inlines: Sequence[anydoc.Inline] | None) -> str:
        return "".join(map(self._render_inline, inlines or ()))

    def _render_inline(self, inline: anydoc.Inline) -> str:
        if inline.kind == "image" or (inline.style and inline.style.strike):
            self.skipped["Pictures" if inline.kind == "image" else "Struck-out passages"] += 1
            return ""
        if inline.kind == "checkbox":
            return "[x] " if inline.checked else "[ ] "
        return "\n" if inline.kind == "line_break" else inline.text or self._render_inlines(inline.content)
