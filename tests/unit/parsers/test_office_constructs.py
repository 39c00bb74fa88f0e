"""Constructs that LibreOffice does not write in every format. Each is put into a file that it has saved."""

import re
from pathlib import Path
from typing import Any
from zipfile import ZipFile

import pytest

from ingestion.parsers.office.conversion import convert_office_file
from parley.text.words import split_words
from tests.unit.parsers.sources import pack

SAVED = Path(__file__).parents[2] / "fixtures/office/saved"
BODIES = {"form.docx": "w:body", "form.odt": "office:text", "sheet.xlsx": "sheetData"}


def convert(name: str, edits: dict[str, str], added: dict[str, str] | None = None) -> dict[str, Any]:
    """Convert a saved file after replacing patterns in its XML."""
    with ZipFile(SAVED / name) as saved:
        parts = {part: saved.read(part).decode() for part in saved.namelist() if not part.endswith(".png")}
    for pattern, replacement in edits.items():
        edited = {part: re.sub(pattern, replacement, xml, flags=re.DOTALL) for part, xml in parts.items()}
        assert edited != parts, pattern
        parts = edited
    return convert_office_file(pack(parts | (added or {})), {"name": name})


def convert_body(name: str, body: str, added: dict[str, str] | None = None) -> dict[str, Any]:
    return convert(name, {f"(<{BODIES[name]}[^>]*>).*(</{BODIES[name]}>)": rf"\1{body}\2"}, added)


def run(text: str, properties: str = "") -> str:
    return f"<w:r><w:rPr>{properties}</w:rPr><w:t>{text}</w:t></w:r>"


def paragraph(*runs: str, properties: str = "") -> str:
    return f"<w:p><w:pPr>{properties}</w:pPr>{''.join(runs)}</w:p>"


def row(text: str, properties: str = "") -> str:
    return f"<w:tr><w:trPr>{properties}</w:trPr><w:tc>{paragraph(run(text))}</w:tc></w:tr>"


def control(content: str, properties: str = "") -> str:
    return f"<w:sdt><w:sdtPr>{properties}</w:sdtPr><w:sdtContent>{content}</w:sdtContent></w:sdt>"


def field(data: str, result: str = "") -> str:
    return paragraph(
        f"<w:r><w:fldChar w:fldCharType='begin'><w:ffData>{data}</w:ffData></w:fldChar></w:r>",
        f"<w:r><w:fldChar w:fldCharType='separate'/></w:r>{run(result)}<w:r><w:fldChar w:fldCharType='end'/></w:r>",
    )


def word_part(name: str, content: str) -> dict[str, str]:
    namespace = "http://schemas.openxmlformats.org/wordprocessingml/2006/main"
    return {f"word/{name}.xml": f"<w:{name} xmlns:w='{namespace}'>{content}</w:{name}>"}


WORD = {
    "deleted row": (f"<w:tbl>{row('golf', '<w:del/>')}{row('tea')}</w:tbl>", "tea"),
    "repeating section": (f"<w:tbl>{control(row('tea'))}</w:tbl>", "tea"),
    "move": (paragraph(f"<w:moveFrom>{run('a')}</w:moveFrom>{run('te')}<w:moveTo>{run('a')}</w:moveTo>"), "tea"),
    "placeholder": (paragraph(run("Diet:"), control(run("vegan"), "<w:showingPlcHdr/>")), "Diet:"),
    "unhidden": (
        paragraph(run("no"), run("tea", "<w:vanish w:val='0'/>"), properties="<w:pStyle w:val='Aside'/>"),
        "tea",
    ),
    "once hidden": (paragraph(run("tea", "<w:rPrChange><w:rPr><w:vanish/></w:rPr></w:rPrChange>")), "tea"),
    "ticked by default": (field("<w:checkBox><w:default w:val='1'/></w:checkBox>"), "☒"),
    "unticked": (field("<w:checkBox><w:default w:val='1'/><w:checked w:val='0'/></w:checkBox>"), "☐"),
    "stored choice": (field("<w:ddList><w:listEntry w:val='tea'/><w:listEntry w:val='no'/></w:ddList>", "tea"), "tea"),
    "text field": (field("<w:textInput/>", "tea"), "tea"),
    "symbol": (paragraph("<w:r><w:sym w:font='Wingdings' w:char='F0FE'/></w:r>"), "☑"),
}
OPENDOCUMENT = {
    "section": "<text:section text:display='none'><text:p>golf</text:p></text:section><text:p>☐ tea</text:p>",
    "placeholder": "<text:p>☐ <text:placeholder>golf</text:placeholder>tea</text:p>",
    "hidden paragraph": "<text:p><text:hidden-paragraph text:is-hidden='true'/>golf</text:p><text:p>☐ tea</text:p>",
    "shape on the page": "<draw:rect><svg:title>golf</svg:title><text:p>☐ tea</text:p></draw:rect>",
    "check box": "<office:forms><form:form><form:checkbox form:id='a' form:label='tea'/></form:form></office:forms>"
    "<text:p><draw:control text:anchor-type='as-char' draw:control='a'/></text:p>",
}


@pytest.mark.parametrize(("body", "text"), WORD.values(), ids=WORD)
def test_word(body: str, text: str) -> None:
    assert convert_body("form.docx", body)["text"] == text


@pytest.mark.parametrize(
    ("kind", "pattern", "label"),
    [
        ("bullet", "☐", "- ☐"),
        ("upperLetter", "Option %1", "Option D"),
        ("upperLetter", "%1.", "D."),
        ("lowerRoman", "%1.", "iv."),
        ("decimal", "2.%1", "2.4"),
    ],
)
def test_list_keeps_its_labels(kind: str, pattern: str, label: str) -> None:
    level = f"<w:lvl w:ilvl='0'><w:start w:val='4'/><w:numFmt w:val='{kind}'/><w:lvlText w:val='{pattern}'/></w:lvl>"
    lists = f"<w:abstractNum w:abstractNumId='0'>{level}</w:abstractNum>"
    lists += "<w:num w:numId='1'><w:abstractNumId w:val='0'/></w:num>"
    body = paragraph(run("vegan"), properties="<w:numPr><w:numId w:val='1'/></w:numPr>")
    assert convert_body("form.docx", body, word_part("numbering", lists))["text"] == f"{label} vegan"


@pytest.mark.parametrize(("change", "text"), [("ins", "tea"), ("del", "")])
def test_footnote_goes_with_its_reference(change: str, text: str) -> None:
    notes = word_part("footnotes", f"<w:footnote w:id='2'>{paragraph(run('tea'))}</w:footnote>")
    body = paragraph(f"<w:{change}><w:r><w:footnoteReference w:id='2'/></w:r></w:{change}>")
    assert convert_body("form.docx", body, notes)["text"].strip() == text


@pytest.mark.parametrize("body", OPENDOCUMENT.values(), ids=OPENDOCUMENT)
def test_opendocument(body: str) -> None:
    assert convert_body("form.odt", body)["text"] == "☐ tea"


@pytest.mark.parametrize(
    ("body", "text"),
    [
        (r"I am {\deleted\revauthdel1 not }allergic, {\deleted 40}{\revised\revauth1 60}", "I am allergic, 60"),
        (r"a{\deleted\strike0 b\u233\'e9\emdash}c", "ac"),
        (r"a\v b\plain c\v d\v0 e", "ace"),
        ("\\f0\\fs24 \\cf0 a \\strike \\strikec0 b\\\n\\strike0\\striked0 5\\super 1\\nosupersub 0", "a\n\n5¹0"),
        (r"40{\shp{\*\shpinst{\shptxt 5\par}}}", "40\n\n5"),
    ],
    ids=["revisions", "deleted characters", "hidden", "TextEdit", "text box"],
)
def test_rtf(body: str, text: str) -> None:
    assert convert_office_file(rf"{{\rtf1\ansi {body}}}".encode(), {"name": "a.rtf"})["text"] == text


def test_nested_table_does_not_shift_the_columns() -> None:
    def table(*cells: str) -> str:
        return "<w:tbl>" + f"<w:tr><w:tc>{'</w:tc><w:tc>'.join(cells)}</w:tc></w:tr>" * 2 + "</w:tbl>"

    tea = paragraph(run("tea"))
    lines = convert_body("form.docx", table(table(tea, tea), tea))["text"].splitlines()
    assert [line.count("|") for line in lines] == [1, 1]


def test_hidden_shape_is_counted() -> None:
    result = convert("slides.pptx", {'<p:cNvPr (?=id="(?!1"))': '<p:cNvPr hidden="1" '})
    assert (result["text"], result["skipped"]["Hidden shapes"]) == ("", 2)


@pytest.mark.parametrize(
    ("name", "body", "construct"),
    [
        ("form.docx", "<w:altChunk/>", "Embedded documents"),
        ("form.docx", paragraph("<w:r><w:object><w:control/></w:object></w:r>"), "form controls"),
        ("form.odt", "<text:p><draw:control draw:control='radio'/></text:p>", "form controls"),
        ("sheet.xlsx", "<row><c><f>1+1</f><v/></c></row>", "Formulas"),
    ],
)
def test_unread_construct_is_counted(name: str, body: str, construct: str) -> None:
    assert construct in str(+convert_body(name, body)["skipped"])


def test_raised_digit_does_not_join_a_number_when_folded() -> None:
    assert split_words("50¹ euros, 20 m²") == ["50", "euros", "20", "m2"]


@pytest.mark.parametrize(
    ("code", "value", "shown"),
    [
        ("dddd", 2, "Monday"),
        ("mmm yyyy", 46388, "Jan 2027"),
        ("d mmmm", 33000, "7 May"),
        ("m/d/yy h:mm", 46450.75, "2027-03-04 18:00"),
        ("&quot;until &quot;h:mm AM/PM", 0.75, "until 6:00 PM"),
        ("[$-409]ddd hh:mm;@", 46450.395833333, "Thu 09:30"),
        ("[h]:mm", 1.5, "36:00"),
        ("mm:ss", 0.002, "02:53"),
        ("0%", 0.25, "25%"),
        ("00000", 1234, "01234"),
        ("[Red]0.00 &quot;days&quot;", 1.5, "1.50 days"),
    ],
)
def test_excel_cell_reads_as_it_is_shown(code: str, value: float, shown: str) -> None:
    edits = {'formatCode="d/m/yy"': f'formatCode="{code}"', "<v>46450</v>": f"<v>{value}</v>"}
    _, (_, row) = convert("sheet.xlsx", edits)["sheets"][1]
    assert row[1] == shown


def test_workbook_that_counts_from_1904() -> None:
    _, (_, row) = convert("sheet.xlsx", {"<workbookPr[^>]*>": '<workbookPr date1904="1"/>'})["sheets"][1]
    assert row[1] == "2031-03-05"


@pytest.mark.parametrize(("shown", "text"), [("4 March", "4 March"), ("Thu 4.3.27", "Thu 2027-03-04")])
def test_opendocument_date_is_rewritten_only_if_it_is_all_digits(shown: str, text: str) -> None:
    _, (_, row) = convert("sheet.ods", {r'(date-value="2027-03-04"[^>]*><text:p>)[^<]*': rf"\g<1>{shown}"})["sheets"][1]
    assert row[1] == text


def test_the_hidden_columns_of_an_ods_file_are_counted_across_repeated_and_merged_cells() -> None:
    def cell(text: str, attribute: str = "") -> str:
        return f"<table:table-cell {attribute}><text:p>{text}</text:p></table:table-cell>"

    twice = 'table:number-columns-repeated="2"'
    rows = [
        cell("Name") + cell("Room") + cell("Wage") + cell("Note") + cell("Diet"),
        cell("same", twice)
        + cell("900", 'office:value-type="float" office:value="900"')
        + cell("rude")
        + cell("vegan"),
        cell("Ben") + cell("single") + cell("800") + cell("halal", 'table:number-columns-spanned="2"'),
    ]
    columns = f'<table:table-column {twice}/><table:table-column {twice} table:visibility="collapse"/>'
    sheet = columns + "".join(f"<table:table-row>{cells}</table:table-row>" for cells in rows)
    edits = {"(<office:spreadsheet[^>]*>).*(</office:spreadsheet>)": rf"\1<table:table>{sheet}</table:table>\2"}

    words = set(split_words(str(convert("sheet.ods", edits))))
    assert words >= {"diet", "same", "vegan", "halal"}
    assert not words & {"wage", "900", "800", "rude"}
