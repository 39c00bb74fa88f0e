"""PDF: tables, struck words and typeset text, as real programs write them. `fixtures/pdf/save.sh` prints the files."""

from io import BytesIO
from pathlib import Path

import pytest
from fpdf import FPDF
from pypdf import PdfWriter

from ingestion.parsers.registry import parse_file
from tests.unit.parsers.builders import make_parse_options
from tests.unit.parsers.pdfs import draw_pdf, extract_text

FIXTURES = Path(__file__).parents[2] / "fixtures/pdf"
ROTA = ["Name | Mon | Tue | Wed", "Ana | | | yes", "Ben Hall | yes | ~~yes~~ |", "Cleo | | after six |"]


def list_lines(text: str) -> list[str]:
    return list(filter(None, text.splitlines()))


@pytest.fixture(scope="module")
def pages() -> list[list[str]]:
    document = parse_file("a.pdf", (FIXTURES / "saved/layouts-chromium.pdf").read_bytes(), make_parse_options())
    return [list_lines(document.text.encode()[start:end].decode()) for start, end in document.pages]


@pytest.mark.parametrize("name", ["typeset.pdf", "with-spaces.pdf"])
def test_words_stay_apart_even_if_the_font_has_no_space(name: str) -> None:
    assert "I am allergic to sesame." in extract_text((FIXTURES / name).read_bytes())


@pytest.mark.parametrize(("program", "angle"), [("chromium", 0), ("libreoffice", 0), ("libreoffice", 90)])
def test_rota_keeps_its_columns_and_struck_words(program: str, angle: int) -> None:
    writer = PdfWriter(clone_from=FIXTURES / f"saved/rota-{program}.pdf")
    writer.pages[0].rotate(angle)
    writer.write(rotated := BytesIO())

    assert list_lines(extract_text(rotated.getvalue())) == [
        "I like ~~golf and polo~~ tennis and chess.",
        *ROTA,
        "Dan" + " | on holiday in Spain" * 3,
        "Ask me first.",
    ]


def test_table_with_only_horizontal_lines(pages: list[list[str]]) -> None:
    assert pages[0] == [*ROTA, "Ask me first."]


def test_table_without_lines_between_its_rows(pages: list[list[str]]) -> None:
    assert pages[1] == ROTA


def test_prose_beside_a_table_stays_whole(pages: list[list[str]]) -> None:
    assert (" ".join(pages[2][:-4]), pages[2][-4:]) == ("Ask me first, because I am often away.", ROTA)


def test_table_that_is_printed_sideways(pages: list[list[str]]) -> None:
    assert pages[3] == ROTA


def test_rules_of_a_cv_make_no_table(pages: list[list[str]]) -> None:
    sidebar = ["Skills", "Carpentry", "Drawing", "Danish"]
    assert pages[4] == [*sidebar, "Work", "Boat builder", "School", "Surveying, 50th class"]


def test_table_over_two_pages(pages: list[list[str]]) -> None:
    assert (pages[5], pages[6]) == (ROTA[:3], ROTA[3:])


def test_header_without_vertical_lines_keeps_its_columns() -> None:
    def draw(canvas: FPDF) -> None:
        canvas.rect(10, 10, 90, 10)
        for row, border in ((("Name", "Mon", "Tue"), 0), (("Ana", "", "x"), 1), (("Ben", "x", ""), 1)):
            for text in row:
                canvas.cell(30, 10, text, border=border)
            canvas.ln()

    assert extract_text(draw_pdf(draw)) == "Name | Mon | Tue\nAna | | x\nBen | x |"


@pytest.mark.parametrize("lines", [3, 9])
def test_cell_of_many_lines_stays_in_its_row_and_column(lines: int) -> None:
    things = [f"item {number}" for number in range(lines)]

    def draw(canvas: FPDF) -> None:
        with canvas.table([("Task", "Who", "When"), ("\n".join(things), "Ana", "Friday")], first_row_as_headings=False):
            pass

    assert extract_text(draw_pdf(draw)) == f"Task | Who | When\n{' '.join(things)} | Ana | Friday"


def test_header_that_is_written_upwards_is_one_row() -> None:
    def draw(canvas: FPDF) -> None:
        for left, text in ((20, "Name"), (50, "Monday")):
            canvas.rect(left - 10, 10, 30, 20)
            with canvas.rotation(90, left, 28):
                canvas.text(left, 28, text)
        canvas.set_y(30)
        for text in ("Ana Sousa", "in the office"):
            canvas.cell(30, 10, text, border=1)

    assert extract_text(draw_pdf(draw)) == "Name | Monday\nAna Sousa | in the office"


@pytest.mark.parametrize(("left", "right"), [(10, 200), (100.4, 101.6)], ids=["behind a heading", "bar of a letter"])
def test_line_that_strikes_nothing_out(left: float, right: float) -> None:
    def draw(canvas: FPDF) -> None:
        canvas.text(100, 30, "education")
        canvas.line(left, 28.8, right, 28.8)

    assert extract_text(draw_pdf(draw)) == "education"
