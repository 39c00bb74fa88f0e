"""One form, one sheet and one deck give the same text in every format. `fixtures/office/save.sh` writes the files."""

import re
from pathlib import Path

import pytest

from ingestion.parsers.base import ParsedDocument, RejectedInputError
from ingestion.parsers.office.parser import READ_SUFFIXES
from tests.unit.parsers.sources import parse

ROOT = Path(__file__).parents[3]
NOTE = """I am allergic to peanuts.
My budget for dinner is 60 euros.
I love sailing.
I like tea, cafés and jazz.
Lunch 20-30, taxi 50¹, CO2.
Time | Mon | Tue
Morning | away | away
Noon | busy | free
Evening | busy | choir
I need step-free access."""
FORM = f"""{NOTE}
I never eat pork.
☐ I am vegan.
☒ I am allergic to celery.
Room: single
☐ car ☑ train"""
SHEET = """# Rota - Summer trip
Name: Ana Sousa, Mon: away, Tue: away, Wed: away, Allergy: peanuts
Name: Ben Hall, Mon: late, Wed: free, Allergy: none
Name: Cleo Park, Mon: late, Tue: free, Wed: from 1², Allergy: none
# Costs
Item: Boat, Start day: 2027-03-04, Start time: 9:30, Price: 37.50 EUR, State: ☒ paid
# Text boxes
Bring towels."""
# anydoc cannot tell which boxes LibreOffice has ticked in an Excel file.
EXCEL = SHEET.replace("# Costs", "# Costs - State").replace(", State: ☒ paid", "")
HIDDEN = {"Hidden rows", "Hidden columns", "Hidden sheets"}
SLIDES = "I am allergic to peanuts.\nTaxi 50¹"
EDITS = {"Tracked deletions", "Comments"}
EXPECTED = {
    "note.rtf": (NOTE, set()),
    **dict.fromkeys(["form.docx", "form.docm", "form.dotx", "form.odt"], (FORM, EDITS)),
    **dict.fromkeys(["sheet.xlsx", "sheet.xlsm"], (EXCEL, {*HIDDEN, "Embedded documents and form controls"})),
    "sheet.ods": (SHEET, HIDDEN),
    **dict.fromkeys(["slides.pptx", "slides.pptm", "slides.ppsx"], (SLIDES, {"Hidden slides"})),
}


def parse_fixture(path: str, name: str) -> ParsedDocument:
    return parse(name, (ROOT / "tests/fixtures/office" / path).read_bytes())


@pytest.mark.parametrize("name", EXPECTED)
def test_every_format_gives_the_same_text(name: str) -> None:
    document = parse_fixture(f"saved/{name}", name)
    (text, reasons) = EXPECTED[name]
    assert list(filter(None, document.text.splitlines())) == text.splitlines()
    assert document.skipped.keys() >= {*reasons, "Struck-out and hidden passages"}


@pytest.mark.parametrize(
    ("path", "name"),
    [
        ("saved/form.rtf", "form.txt"),
        ("saved/form.doc", "form.doc"),
        ("saved/sheet.xls", "renamed.xlsx"),
        ("form.fodt", "form.fodt"),
    ],
)
def test_what_could_be_misread_is_refused_with_advice(path: str, name: str) -> None:
    with pytest.raises(RejectedInputError, match="could misread") as rejection:
        parse_fixture(path, name)
    assert "save it as .docx" in rejection.value.what_to_do


def test_every_documented_format_is_compared() -> None:
    page = (ROOT / "docs/how-to/import-data.md").read_text()
    rows = re.findall(r"\| (?:Office document|Spreadsheet) \|(.*?)\|", page)
    documented = {entry.strip(" `") for row in rows for entry in row.split(",")}
    assert documented == set(READ_SUFFIXES) == {Path(name).suffix for name in EXPECTED}
