"""Measure the time and memory needed to parse an illustrated 20 MB PDF."""

import random
import subprocess
import sys
import tempfile
import time
import zlib
from collections.abc import Iterator
from pathlib import Path

from parley.settings import REPOSITORY
from scenarios.benchmarks.ingestion.footprint import MemorySampler
from scenarios.benchmarks.ingestion.prose import ProseGenerator
from scenarios.benchmarks.table import Figures

SIZE, PAGES, LINES = 20 * 1024 * 1024 - 200_000, 600, 45
_IMAGE_WIDTH = 100  # pixels


def measure(seed: int) -> Figures:
    """Parse and chunk a generated book in a subprocess, and return its peak memory, time and size."""
    with tempfile.TemporaryDirectory() as folder:
        book = Path(folder) / "book.pdf"
        book.write_bytes(generate_book(seed))
        started = time.monotonic()
        reader = subprocess.Popen(
            [sys.executable, "-m", __name__, str(book)], cwd=REPOSITORY, stdout=subprocess.PIPE, text=True
        )
        with MemorySampler(reader.pid) as sampler:
            output, _ = reader.communicate()
        if reader.returncode:
            raise ValueError("the PDF could not be read")
        size = book.stat().st_size
    return {
        "peak_GB": sampler.peak / 1e9,
        "seconds": time.monotonic() - started,
        "MB": size / 1e6,
        "MB_of_text": int(output) / 1e6,
        "pages": PAGES,
    }


def parse_book(book: Path) -> int:
    """Parse and chunk a PDF as an ingestion worker does, and return the size of its text in bytes."""
    from datetime import UTC, datetime

    from ingestion.events.drafts import UploadContext
    from ingestion.events.normalise import build_document_drafts
    from ingestion.parsers.base import ParseOptions
    from ingestion.parsers.registry import parse_file
    from memory.encoders.tokenizer import WordPieceTokenizer
    from parley.extraction import Author

    now = datetime(2026, 6, 1, 9, tzinfo=UTC)
    document = parse_file(book.name, book.read_bytes(), ParseOptions(now=now))
    author = Author(uid="reader", name="Reader")
    upload = UploadContext(person=author, sha256="0" * 64, name=book.name, size=book.stat().st_size, uploaded_at=now)
    build_document_drafts(document, upload, WordPieceTokenizer().offsets)
    return len(document.text.encode())


def generate_book(seed: int) -> bytes:
    """Generate a PDF of about 20 MB: 600 pages of compressed prose with incompressible images."""
    parts, offsets = [b"%PDF-1.7\n"], list[int]()
    position = len(parts[0])
    for number, body in enumerate(_generate_objects(seed), start=1):
        offsets.append(position)
        parts.append(b"%d 0 obj\n%b\nendobj\n" % (number, body))
        position += len(parts[-1])
    table = b"".join(b"%010d 00000 n \n" % offset for offset in offsets)
    size = len(offsets) + 1
    parts.append(b"xref\n0 %d\n0000000000 65535 f \n%b" % (size, table))
    parts.append(b"trailer\n<< /Size %d /Root 1 0 R >>\nstartxref\n%d\n%%%%EOF\n" % (size, position))
    return b"".join(parts)


def _generate_objects(seed: int) -> Iterator[bytes]:
    """Yield the catalogue, page tree and font, then each page with its text and image."""
    prose, noise = ProseGenerator(seed), random.Random(seed)
    kids = b" ".join(b"%d 0 R" % (4 + 3 * number) for number in range(PAGES))
    yield b"<< /Type /Catalog /Pages 2 0 R >>"
    yield b"<< /Type /Pages /Kids [%b] /Count %d >>" % (kids, PAGES)
    yield b"<< /Type /Font /Subtype /Type1 /BaseFont /Helvetica >>"
    words = [zlib.compress(_generate_page(prose)) for _ in range(PAGES)]
    picture = (SIZE - sum(len(each) + 700 for each in words)) // PAGES
    for number, page in enumerate(words):
        first = 4 + 3 * number
        fonts = b"/Font << /F1 3 0 R >> /XObject << /P %d 0 R >>" % (first + 2)
        yield (
            b"<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Contents %d 0 R /Resources << %b >> >>"
            % (first + 1, fonts)
        )
        yield b"<< /Length %d /Filter /FlateDecode >>\nstream\n%b\nendstream" % (len(page), page)
        yield (
            b"<< /Type /XObject /Subtype /Image /Width %d /Height %d /ColorSpace /DeviceGray /BitsPerComponent 8 "
            b"/Length %d >>\nstream\n%b\nendstream"
            % (_IMAGE_WIDTH, picture // _IMAGE_WIDTH, picture, noise.randbytes(picture))
        )


def _generate_page(prose: ProseGenerator) -> bytes:
    """Return a content stream with lines of about 90 characters."""
    words: list[str] = []
    while sum(map(len, words)) + len(words) < LINES * 90:
        words += prose.make_sentence().split()
    lines, line = list[str](), ""
    for word in words:
        if len(line) + len(word) > 90:
            lines.append(line)
            line = ""
        line = f"{line} {word}".strip()
    operators = b"".join(b"(%b) Tj 0 -16 Td\n" % line.encode("latin-1", "replace") for line in [*lines, line])
    return b"BT /F1 10 Tf 40 800 Td\n%b ET\nq 100 0 0 100 450 20 cm /P Do Q" % operators


if __name__ == "__main__":
    print(parse_book(Path(sys.argv[1])))
