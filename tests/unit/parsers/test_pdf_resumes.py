"""PDF: the reading order of CVs, with their sidebars and dates at the edge."""

import pytest
from fpdf import FPDF

from ingestion.parsers.registry import parse_file
from tests.unit.parsers.builders import make_parse_options
from tests.unit.parsers.pdfs import draw_pdf, extract_text

SUMMARY = (
    "I have built wooden boats for twelve years and I love to teach others how it is done. I never work on Sundays, "
    "because my choir meets then and we sing in the old church until late in the afternoon. My workshop is open to "
    "guests from May to September, and whoever wants to can bring a boat of their own and mend it with my tools."
)


@pytest.mark.parametrize("pitch", [6.0, 6.3], ids=["at the same heights", "at heights of its own"])
def test_sidebar_is_read_before_the_text_beside_it(pitch: float) -> None:
    entries = ("Top Skills", "Carpentry", "Surveying", "Drawing", "Languages", "Danish")

    def draw(canvas: FPDF) -> None:
        for at, entry in enumerate(entries):
            canvas.text(10, 34.2 + pitch * at, entry)
        canvas.set_xy(70, 30)
        canvas.multi_cell(120, 6, SUMMARY, align="L")

    assert extract_text(draw_pdf(draw)).split() == " ".join([*entries, SUMMARY]).split()


def test_sidebar_is_not_a_table() -> None:
    career = ("Harbour Yard", "Boat builder", "June 2018 - Present", "Lisbon", "Sea Office", "Surveyor", "Porto")

    def draw(canvas: FPDF) -> None:
        for at, entry in enumerate(("Contact", "ana@mail.example", "Top Skills", "Carpentry", "Drawing")):
            canvas.text(10, 30 + 6.2 * at, entry)
        for at, line in enumerate(career):
            canvas.text(80, 31 + 5.7 * at, line)

    assert extract_text(draw_pdf(draw)).endswith("Carpentry\nDrawing\n" + "\n".join(career))


def test_cv_dates_stay_with_their_entries() -> None:
    def draw(page: FPDF) -> None:
        top = 20.0
        for title, dates in (("Carpenter, Acme", "2019 - now"), ("Apprentice, Old Wood", "2014 - 2019")):
            for left, text in ((10, title), (160, dates)):
                page.set_xy(left, top)
                page.cell(40, 5, text)
            for line in (
                "I plan and build furniture for hotels and",
                "I lead a team of four people there.",
                "I love it.",
            ):
                top += 5
                page.set_xy(10, top)
                page.cell(100, 5, line)
            top += 8

    rows = [line for line in extract_text(draw_pdf(draw)).splitlines() if "2019" in line]
    assert rows == ["Carpenter, Acme 2019 - now", "Apprentice, Old Wood 2014 - 2019"]


def test_linkedin_pdf_has_author() -> None:
    def draw(canvas: FPDF) -> None:
        canvas.set_subject("Resume generated from profile")
        canvas.text(10, 30, "Contact")
        canvas.set_font_size(26)
        canvas.text(80, 32, "Ben Hall")
        canvas.set_font_size(12)
        canvas.text(80, 44, "I hate boats.")

    document = parse_file("Profile.pdf", draw_pdf(draw), make_parse_options())
    (item,) = document.items
    assert (item.author, item.own, item.key, item.text) == ("Ben Hall", None, "linkedin:pdf:ben hall", document.text)
