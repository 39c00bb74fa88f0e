"""Draw PDFs, repair them after an edit, and extract their text."""

import re
from collections.abc import Callable

from fpdf import FPDF

from ingestion.parsers.registry import parse_file
from tests.unit.parsers.builders import make_parse_options


def draw_pdf(draw: Callable[[FPDF], None], pages: int = 1, document: type[FPDF] = FPDF) -> bytes:
    canvas = document()
    canvas.set_font("Times", size=12)
    for _ in range(pages):
        canvas.add_page()
        draw(canvas)
    return bytes(canvas.output())


def extract_text(data: bytes) -> str:
    return parse_file("a.pdf", data, make_parse_options()).text


def rebuild_xref(data: bytes) -> bytes:
    body = data[: data.index(b"xref\n")]
    offsets = [match.start() + 1 for match in re.finditer(rb"\n\d+ 0 obj", body)]
    table = b"".join(b"%010d 00000 n \n" % offset for offset in offsets)
    head = b"xref\n0 %d\n0000000000 65535 f \n" % (len(offsets) + 1)
    tail = b"trailer\n<< /Size %d /Root 1 0 R >>\nstartxref\n%d\n%%%%EOF\n" % (len(offsets) + 1, len(body))
    return body + head + table + tail
