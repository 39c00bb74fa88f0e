"""PDF text extraction, layout and limits."""

import zlib
from io import BytesIO
from typing import override

import pytest
from fpdf import FPDF
from pypdf import PdfReader, PdfWriter

from ingestion.parsers.base import RejectedInputError
from ingestion.parsers.pdf.paragraphs import join_lines
from ingestion.parsers.registry import parse_file, validate_file
from tests.unit.parsers.builders import make_parse_options, pdf
from tests.unit.parsers.pdfs import draw_pdf, extract_text, rebuild_xref

RIVER = (
    "I have lived in Porto for seven years and I love the river, the fog in the morning and the custard tarts of my "
    "street. Unless it rains I go for a run along the water before dinner. "
)
CITY = (
    "Lisbon never was my city: too many hills, too many people and far too little sleep for somebody who has to be up "
    "at five. I go there twice a year, to see my sister and her dogs, and am glad to be home again on Sunday. "
)


METHODS = ("RC4-40", "RC4-128", "AES-128", "AES-256-R5", "AES-256")


def make_encrypted_pdf(user_password: str, method: str = "AES-256") -> bytes:
    writer = PdfWriter(clone_from=PdfReader(BytesIO(pdf(["I love ramen."]))))
    writer.encrypt(user_password, owner_password="owner", algorithm=method)
    out = BytesIO()
    writer.write(out)
    return out.getvalue()


def test_each_pages_byte_range_holds_its_text() -> None:
    document = parse_file("a.pdf", pdf(["I love ramen.", "I hate fog."]), make_parse_options())
    data = document.text.encode()
    assert [data[start:end].decode().strip() for start, end in document.pages] == ["I love ramen.", "I hate fog."]
    assert not document.text_is_upload


@pytest.mark.parametrize("method", METHODS)
def test_password_fails_validation(method: str) -> None:
    with pytest.raises(RejectedInputError) as rejection:
        validate_file("a.pdf", make_encrypted_pdf("secret", method), limit=1_000_000)
    assert rejection.value.code == "encrypted"


@pytest.mark.parametrize("method", METHODS)
def test_owner_password_passes_validation(method: str) -> None:
    validate_file("a.pdf", make_encrypted_pdf("", method), limit=1_000_000)


def test_hidden_encryption_is_rejected_when_parsing() -> None:
    hidden = make_encrypted_pdf("secret").replace(b"/Encrypt ", b"/Encrypt%x\n")
    validate_file("a.pdf", hidden, limit=1_000_000)
    with pytest.raises(RejectedInputError) as rejection:
        parse_file("a.pdf", hidden, make_parse_options())
    assert rejection.value.code == "encrypted"


def test_pdf_with_only_an_owners_password_is_read() -> None:
    assert "I love ramen." in parse_file("a.pdf", make_encrypted_pdf(""), make_parse_options()).text


def test_scanned_pages_are_rejected_with_advice() -> None:
    with pytest.raises(RejectedInputError) as rejection:
        parse_file("scan.pdf", pdf(["", ""]), make_parse_options())
    assert rejection.value.code == "no_text"
    assert "OCR" in rejection.value.what_to_do


def test_damaged_pdf_is_rejected_and_not_a_crash() -> None:
    with pytest.raises(RejectedInputError) as rejection:
        parse_file("a.pdf", b"%PDF-1.4\n1 0 obj\n<< /Type /Catalog >>\nendobj\n%%EOF", make_parse_options())
    assert rejection.value.code == "malformed"


def test_page_tree_that_loops_is_rejected() -> None:
    looped = pdf(["a"]).replace(b"/Kids [4 0 R]", b"/Kids [2 0 R]")
    with pytest.raises(RejectedInputError) as rejection:
        parse_file("loop.pdf", looped, make_parse_options())
    assert rejection.value.code in ("malformed", "no_text", "too_large")


@pytest.mark.parametrize("limits", [{"limit_pages": 2}, {"limit_chars": 10}])
def test_pages_and_characters_are_bounded(limits: dict[str, int]) -> None:
    with pytest.raises(RejectedInputError) as rejection:
        parse_file("long.pdf", pdf(["some text"] * 3), make_parse_options(**limits))
    assert rejection.value.code == "too_large"


def test_lines_of_a_paragraph_are_joined_and_paragraphs_stay_apart() -> None:
    def draw(canvas: FPDF) -> None:
        for text in (RIVER, CITY):
            canvas.multi_cell(0, 6, text, align="L", new_x="LMARGIN", new_y="NEXT")
            canvas.ln(5)

    assert extract_text(draw_pdf(draw)) == f"{RIVER.strip()}\n\n{CITY.strip()}"


def test_titles_and_labels_keep_their_lines() -> None:
    def draw(canvas: FPDF) -> None:
        for at, line in enumerate(("HEALTH CARD FOR CLASS TRIPS AND DINNERS", "Name: Chloe", "Date: 2024-09-02")):
            canvas.text(20, 30 + 6 * at, line)

    assert extract_text(draw_pdf(draw)) == "HEALTH CARD FOR CLASS TRIPS AND DINNERS\nName: Chloe\nDate: 2024-09-02"


def test_left_column_is_read_before_the_right_one() -> None:
    def draw(canvas: FPDF) -> None:
        canvas.cell(0, 10, "Two cities", align="C", new_x="LMARGIN", new_y="NEXT")
        top = canvas.get_y() + 6
        for x, text in ((10, RIVER * 2), (110, CITY * 2)):
            canvas.set_xy(x, top)
            canvas.multi_cell(85, 6, text.strip(), align="J")

    assert extract_text(draw_pdf(draw)) == f"Two cities\n\n{(RIVER * 2).strip()}\n\n{(CITY * 2).strip()}"


def test_ruled_table_keeps_rows() -> None:
    rows = (
        ("Day", "What", "Where"),
        ("Monday", "Swimming with the kids", "Pool"),
        ("Tuesday", "I rehearse with my choir until ten and then we all go for a drink by the river", "Church"),
    )

    def draw(canvas: FPDF) -> None:
        with canvas.table(text_align="LEFT") as table:
            for texts in rows:
                row = table.row()
                for text in texts:
                    row.cell(text)

    assert extract_text(draw_pdf(draw)).split("\n") == [" | ".join(row) for row in rows]


def test_table_without_lines_is_read_row_by_row() -> None:
    def draw(canvas: FPDF) -> None:
        for at, (day, what) in enumerate((("Monday", "Swimming"), ("Tuesday", "Choir"), ("Friday", "Cinema"))):
            canvas.text(20, 30 + 8 * at, day)
            canvas.text(80, 30 + 8 * at, what)

    assert extract_text(draw_pdf(draw)) == "Monday | Swimming\nTuesday | Choir\nFriday | Cinema"


def test_headers_footers_and_page_numbers_are_skipped() -> None:
    class Letter(FPDF):
        def header(self) -> None:
            self.cell(0, 8, "Ana Lopes, private", new_x="LMARGIN", new_y="NEXT")
            self.ln(8)

        @override
        def footer(self) -> None:
            self.set_y(-15)
            self.cell(0, 8, f"Page {self.page_no()} of 4", align="C")

    texts = ("I like the sea.", "Fog is lovely.", "I am at home on Mondays.", "No more hills for me.")
    data = draw_pdf(lambda canvas: canvas.multi_cell(0, 6, texts[canvas.page_no() - 1]), 4, Letter)
    assert extract_text(data) == "\n\n".join(texts)


def test_sentence_continues_across_pages() -> None:
    halves = ("I have never liked the smell of the fish market and the", "noise of it even less.")
    document = parse_file("a.pdf", pdf(halves), make_parse_options())
    assert document.text == " ".join(halves)
    assert tuple(document.text.encode()[start:end].decode() for start, end in document.pages) == halves


def test_page_ranges_count_bytes() -> None:
    pages = iter(("Olá, gosto de pão.", "Não gosto de chá."))
    document = parse_file("a.pdf", draw_pdf(lambda canvas: canvas.text(20, 30, next(pages)), 2), make_parse_options())
    found = [document.text.encode()[start:end].decode() for start, end in document.pages]
    assert found == ["Olá, gosto de pão.", "Não gosto de chá."]


@pytest.mark.parametrize(
    ("before", "after", "whole"),
    [
        ("I like moun-", "tains", "I like mountains"),
        ("a well-", "known place", "a well-known place"),
        ("Covid-", "19 was hard", "Covid-19 was hard"),
        ("Frau Müller-", "Lüdenscheidt", "Frau Müller-Lüdenscheidt"),
        ("Vor-", "und Nachteile", "Vor- und Nachteile"),
        ("state-of-", "the-art", "state-of-the-art"),
        ("a coffee-", "table", "a coffee-table"),
        ("soft\u00ad", "ware", "software"),
        ("I like", "tea", "I like tea"),
    ],
)
def test_dehyphenation_keeps_real_hyphens(before: str, after: str, whole: str) -> None:
    assert join_lines(before, after, {"coffee-table"}) == whole


def test_ligatures_are_expanded() -> None:
    ligature = pdf(["\\256ne"]).replace(
        b"/BaseFont /Helvetica", b"/BaseFont /Helvetica /Encoding << /Differences [174 /fi] >>"
    )
    assert extract_text(rebuild_xref(ligature)) == "fine"


def with_stream(content: bytes, filters: str = "/FlateDecode") -> bytes:
    """A page whose content is `content` as it stands."""
    head, _, rest = pdf(["x"]).partition(b"<< /Length")
    tail = rest[rest.index(b"endstream") :]
    return rebuild_xref(
        head + f"<< /Filter {filters} /Length {len(content)} >>\nstream\n".encode() + content + b"\n" + tail
    )


@pytest.fixture(scope="module")
def bomb() -> bytes:
    packer = zlib.compressobj(1)
    part = b"BT /F1 9 Tf 9 0 Td (a) Tj " * 10_000
    return b"".join(packer.compress(part) for _ in range(1_000)) + packer.flush()


@pytest.mark.slow
@pytest.mark.parametrize("packed", [1, 2])
def test_decompression_bomb_is_rejected(packed: int, bomb: bytes) -> None:
    inner = bomb if packed == 1 else zlib.compress(bomb, 1)
    with pytest.raises(RejectedInputError) as rejection:
        parse_file("bomb.pdf", with_stream(inner, f"[{'/FlateDecode ' * packed}]"), make_parse_options())
    assert rejection.value.code == "too_large"


@pytest.mark.slow
def test_huge_content_stream_is_rejected() -> None:
    with pytest.raises(RejectedInputError) as rejection:
        parse_file(
            "long.pdf",
            with_stream(zlib.compress(b"BT /F1 9 Tf " + b"9 0 Td (a) Tj " * 700_000)),
            make_parse_options(limit_chars=500_000),
        )
    assert rejection.value.code == "too_large"


def test_deep_nesting_is_rejected() -> None:
    nested = with_stream(zlib.compress(b"[" * 100_000 + b"BT /F1 9 Tf (a) Tj ET"))
    with pytest.raises(RejectedInputError) as rejection:
        parse_file("deep.pdf", nested, make_parse_options())
    assert rejection.value.code in ("malformed", "too_large", "no_text")


def test_recursive_xobject_yields_no_text() -> None:
    looped = pdf(["x"]).replace(b"(x) Tj", b"/X Do  ").replace(b"/Font <<", b"/XObject << /X 5 0 R >> /Font <<")
    looped = looped.replace(b"<< /Length", b"<< /Type /XObject /Subtype /Form /Length")
    with pytest.raises(RejectedInputError) as rejection:
        parse_file("form.pdf", rebuild_xref(looped), make_parse_options())
    assert rejection.value.code == "no_text"


def test_rotated_text_comes_last() -> None:
    def draw(canvas: FPDF) -> None:
        with canvas.rotation(90, 20, 100):
            canvas.text(20, 100, "DRAFT 7")
        canvas.text(40, 30, "I love the river.")

    assert extract_text(draw_pdf(draw)) == "I love the river.\n\nDRAFT 7"


def test_xobject_matrix_is_applied() -> None:
    page = pdf(["below"]).replace(b"(below) Tj ET", b"(below) Tj ET q 1 0 0 1 0 40 cm /X Do Q")
    page = page.replace(b"/Font <<", b"/XObject << /X 6 0 R >> /Font <<", 1)
    shown = b"BT /F1 12 Tf 72 0 Td (above) Tj ET"
    held = b"/Matrix [1 0 0 1 0 700] /BBox [0 0 612 792] /Resources << /Font << /F1 3 0 R >> >>"
    inner = b"6 0 obj\n<< /Type /XObject /Subtype /Form %s /Length %d >>\nstream\n%s\nendstream\nendobj\nxref\n"
    assert extract_text(rebuild_xref(page.replace(b"xref\n", inner % (held, len(shown), shown), 1))) == "above below"


def test_wide_gaps_in_text_object_split_cells() -> None:
    rows = (("Monday", "tea", "pool"), ("Friday", "cake", "church"), ("Sunday", "ramen", "sea"))
    shown = ["[" + " -9000 ".join(f"({cell})" for cell in row) + "] TJ 0 -20 Td" for row in rows]
    assert extract_text(pdf([") Tj " + " ".join(shown) + " ("])) == "\n".join(" | ".join(row) for row in rows)
