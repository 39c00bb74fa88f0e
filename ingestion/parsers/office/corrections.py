"""Edit an office file where anydoc would read something else than it shows. Runs in the sandbox.

anydoc keeps hidden text, and drops the state of a form's boxes. It does follow styles to tell what is struck out, so
text that a style can hide is struck out here, and left out with the rest.
"""

import posixpath
import re
from collections import Counter
from collections.abc import Iterable, Iterator
from contextlib import suppress
from datetime import date
from io import BytesIO
from typing import Any
from zipfile import ZipFile

import anydoc
import lxml.etree as etree

from ingestion.parsers.office.cell_dates import BUILT_IN_FORMATS, clarify_date, format_date, is_date_format

type Element = Any  # lxml has no type stubs.

STRUCK = "Struck-out and hidden passages"

_OOXML = "http://schemas.openxmlformats.org"
_ODF = "urn:oasis:names:tc:opendocument:xmlns"
_NAMESPACES = {
    "w": f"{_OOXML}/wordprocessingml/2006/main",
    "x": f"{_OOXML}/spreadsheetml/2006/main",
    "p": f"{_OOXML}/presentationml/2006/main",
    "a": f"{_OOXML}/drawingml/2006/main",
    "xdr": f"{_OOXML}/drawingml/2006/spreadsheetDrawing",
    "r": f"{_OOXML}/officeDocument/2006/relationships",
    "vml": "urn:schemas-microsoft-com:office:excel",
    "office": f"{_ODF}:office:1.0",
    "style": f"{_ODF}:style:1.0",
    "text": f"{_ODF}:text:1.0",
    "table": f"{_ODF}:table:1.0",
    "form": f"{_ODF}:form:1.0",
    "draw": f"{_ODF}:drawing:1.0",
    "field": "urn:openoffice:names:experimental:ooo-ms-interop:xmlns:field:1.0",
}
_STRICT_NAMESPACE = re.compile(rb"http://purl\.oclc\.org/ooxml/(\w+)/")
_SUPERSCRIPTS = str.maketrans("0123456789", "⁰¹²³⁴⁵⁶⁷⁸⁹")
_MAX_COLUMNS = 16_384  # LibreOffice's limit. A file can claim any number.

_ON = "not(@w:val='0' or @w:val='false' or @w:val='off' or @val='0' or @val='false')"
_HIDDEN = "@hidden='1' or @hidden='true'"
_LEFT_OUT = {
    "Tracked deletions": "//w:del[*] | //w:moveFrom[*] | //w:tr[w:trPr/w:del] | //text:deletion",
    # anydoc would splice an ODT file's comment into the sentence that it is attached to.
    "Comments": "//w:comment | //x:comment | //p:cm | //office:annotation",
    "Page headers and footers": "(//w:hdr | //w:ftr | //office:master-styles/*[//office:text]/*)[normalize-space()]",
    "Placeholders of empty fields": f"//w:sdt[w:sdtPr[w:showingPlcHdr[{_ON}]][not(*[local-name()='checkbox'])]]"
    " | //text:placeholder | //*[@*[local-name()='showing-place-holder']='true']",
    # anydoc would read the hidden sheets of an ODS file.
    "Hidden sheets": "//x:sheet[@state != 'visible']"
    " | //table:table[@table:style-name = //style:style[*/@table:display='false']/@style:name]",
    "Hidden rows": f"//x:row[{_HIDDEN}][x:c/*] | //table:table-row[@table:visibility='collapse']",
    "Hidden slides": "//p:sld[@show='0' or @show='false']/p:cSld",
    "Hidden shapes": f"//p:sld//*[*/p:cNvPr[{_HIDDEN}]] | //xdr:*[*/xdr:cNvPr[{_HIDDEN}]]",
    STRUCK: f"//x:r[x:rPr/x:strike[{_ON}]] | //text:section[@text:display='none' or @text:is-hidden='true']"
    " | //text:p[text:hidden-paragraph/@text:is-hidden='true'] | //xdr:sp//a:r[a:rPr/@strike != 'noStrike']",
    # anydoc reads none of these. It would show the boxes that LibreOffice has ticked in an Excel file as empty.
    "Embedded documents and form controls": "//w:altChunk | //w:control | //office:text//draw:control"
    " | self::*[*/@checked='Checked'][not(//vml:Checked)]//vml:ClientData[@ObjectType='Checkbox']",
    "Formulas without results": "//x:c[x:f][not(x:v != '' or x:is or @t='str')]",
}

_RTF_UNSEEN = re.compile(rb"(?<!\\)\\(?:deleted|mvf|v)(?![a-z])")
_RTF_UNDONE_STRIKE = re.compile(rb"(\\(?:deleted|mvf|v)(?:\\[a-z]+-?\d*|[\r\n])*?)\\strike0")
_RTF_RAISED_DIGITS = re.compile(rb"(\\super(?:\\[a-z]+-?\d*|\s)++)(\d+)")
_RTF_FORM = re.compile(rb"FORMCHECKBOX|FORMDROPDOWN")


def correct_rtf(data: bytes) -> bytes:
    """Strike out the deleted and hidden text of an RTF file, and keep raised digits apart from a number.

    Raises:
        anydoc.UnsupportedError: For a form, in which an option that is not ticked would be read as a statement.
    """
    if _RTF_FORM.search(data):
        raise anydoc.UnsupportedError
    data = data.replace(rb"{\shptxt", rb"{\shptxt\par")  # anydoc would join a text box to the word before it.
    data = _RTF_UNDONE_STRIKE.sub(rb"\1", data)  # Text can be deleted, and expressly not struck out.
    data = _RTF_UNSEEN.sub(rb"\\strike", data)
    return _RTF_RAISED_DIGITS.sub(_raise_rtf_digits, data)


def _raise_rtf_digits(match: re.Match[bytes]) -> bytes:
    digits = match[2].decode().translate(_SUPERSCRIPTS)
    return match[1] + b"".join(rb"{\uc0\u%d }" % ord(digit) for digit in digits)


def correct_package(data: bytes, skipped: Counter[str]) -> tuple[bytes, list[str]]:
    """Reduce an Office Open XML or OpenDocument file to what it shows, and count in `skipped` what is left out.

    Returns:
        The edited file, and the text of each box on its sheets, which anydoc does not read.
    """
    source = ZipFile(BytesIO(data))
    parts: dict[str, Element] = {}
    for name in source.namelist():
        if name.endswith((".xml", ".vml", ".rels")) and (xml := source.read(name)):
            xml = _STRICT_NAMESPACE.sub(rf"{_OOXML}/\1/2006/".encode(), xml)
            parts[name] = etree.XML(xml, etree.XMLParser(recover=name.endswith(".vml")))  # Excel's VML has <br>.
    package = etree.Element("package")  # One root, so that a path can look into several parts.
    package.extend(parts.values())

    _fill_in_fields(package)
    _strike_out_hidden_text(package)
    _restore_characters(package)
    _restore_paragraphs(package)
    _correct_sheets(package, skipped)
    _empty_hidden_columns(package, skipped)
    _write_dates(package)
    for reason, path in _LEFT_OUT.items():
        for element in _select(package, path):
            skipped[reason] += 1
            element.clear(keep_tail=True)
    etree.strip_tags(package, _qualify("w:sdt"), _qualify("w:sdtContent"))  # anydoc skips table rows inside controls.

    output = BytesIO()
    with ZipFile(output, "w") as edited:
        for name in source.namelist():
            edited.writestr(name, etree.tostring(parts[name]) if name in parts else source.read(name))
    return output.getvalue(), _read_text_boxes(package, parts)


def _select(element: Element, path: str, **variables: Any) -> Any:
    """Evaluate an XPath that may use the office formats' namespace prefixes."""
    return element.xpath(path, namespaces=_NAMESPACES, **variables)


def _qualify(name: str) -> str:
    """Convert a name such as "w:t" to lxml's notation."""
    prefix, local = name.split(":")
    return f"{{{_NAMESPACES[prefix]}}}{local}"


def _overwrite(element: Element, tag: str, text: str = "") -> None:
    """Turn an element into one that holds only `text`, keeping the text after it."""
    element.clear(keep_tail=True)
    element.tag = _qualify(tag)
    element.text = text


def _fill_in_fields(package: Element) -> None:
    """Replace a form's check boxes and drop-down lists with the text that they show."""
    for control in _select(package, "//w:ffData/w:checkBox | //w:ffData/w:ddList"):
        is_checked = _select(control, f"(w:checked | w:default[not(../w:checked)])[{_ON}]")
        choice = _select(control, "string(w:listEntry[sum(../w:result/@w:val) + 1]/@w:val)")
        box = "☒" if is_checked else "☐"
        for separator in _select(control, "following::w:fldChar[1][@w:fldCharType='separate']"):
            separator.clear()  # A stored result would repeat the value.
        control.getparent().getparent().addprevious(control)  # Before the start of its field.
        _overwrite(control, "w:t", box if control.tag == _qualify("w:checkBox") else choice)

    for field in _select(package, "//field:*[contains(@field:type, 'FORMCHECKBOX')]"):
        is_checked = _select(field, "*[@field:name='Checkbox_Checked']/@field:value = 'true'")
        _overwrite(field, "text:span", "☒" if is_checked else "☐")
    for field in _select(package, "//field:*[contains(@field:type, 'FORMDROPDOWN')]"):
        number = "sum(../*[@field:name='Dropdown_Selected']/@field:value) + 1"
        choice = _select(field, f"string(*[@field:name='Dropdown_ListEntry'][{number}]/@field:value)")
        _overwrite(field, "text:span", choice)
    for box in _select(package, "//office:text//form:checkbox"):
        text = "☒ " if _select(box, "@form:current-state = 'checked'") else "☐ "
        for control in _select(package, "//text:*/draw:control[@draw:control = $box/@form:id]", box=box):
            _overwrite(control, "text:span", text + _select(box, "string(@form:label)"))


def _strike_out_hidden_text(package: Element) -> None:
    """Turn the formatting that hides text into one that strikes it out, in styles too."""
    for vanish in _select(package, "//w:rPr/w:vanish"):
        if _select(vanish, _ON):
            etree.strip_elements(vanish.getparent(), _qualify("w:strike"))
        if not _select(vanish, "../w:strike"):
            vanish.tag = _qualify("w:strike")
    for properties in _select(package, "//style:text-properties[@text:display='none']"):
        properties.set(_qualify("style:text-line-through-style"), "solid")

    # anydoc lets a style cancel the one that it is based on, if both strike out.
    struck = f"w:style[w:rPr/w:strike[{_ON}]]"
    for style in _select(package, f"//{struck}[w:basedOn/@w:val = ../{struck}/@w:styleId]"):
        etree.strip_elements(style, _qualify("w:strike"))


def _restore_characters(package: Element) -> None:
    """Write out the hyphens, symbols and raised digits that anydoc loses."""
    for hyphen in _select(package, "//w:noBreakHyphen"):  # "20-30" would become "2030".
        _overwrite(hyphen, "w:t", "-")
    for symbol in _select(package, "//w:sym[@w:char]"):
        _overwrite(symbol, "w:t", chr(int(symbol.get(_qualify("w:char")), 16)))

    # 50 with a raised 1 would become 501.
    styles = _select(package, "//style:style[*/@style:text-position[starts-with(., 'super') or starts-with(., '33')]]")
    raised = (
        "//w:r[w:rPr/w:vertAlign/@w:val='superscript']/w:t | //x:r[x:rPr/x:vertAlign/@val='superscript']/x:t"
        " | //a:r[a:rPr/@baseline > 0]/a:t | //text:span[@text:style-name = $styles/@style:name]"
    )
    for run in _select(package, raised, styles=styles):
        run.text = (run.text or "").translate(_SUPERSCRIPTS)

    # A checklist has its boxes as bullets. anydoc reports the marker only of a numbered item.
    for kind in _select(
        package, "//w:lvl[w:lvlText[@w:val != ''][contains('☐☑☒\uf0a8\uf0fd\uf0fe', @w:val)]]/w:numFmt"
    ):
        kind.set(_qualify("w:val"), "decimal")


def _restore_paragraphs(package: Element) -> None:
    """Join the paragraphs between which a tracked change deletes the break, and expose those in shapes."""
    for paragraph in _select(package, "//w:p[w:pPr/w:rPr[w:del or w:moveFrom]][following-sibling::*[1]/self::w:p]"):
        paragraph.getnext()[:0] = _select(paragraph, "*[not(self::w:pPr)]")

    # anydoc reads a shape properly only if it is a frame inside a paragraph.
    for shape in _select(package, "//office:text//draw:*[text:p][not(parent::draw:frame)]"):
        shape.tag = _qualify("draw:frame")
        etree.SubElement(shape, _qualify("draw:text-box")).extend(_select(shape, "text:*"))
    for shape in _select(package, "//office:text/draw:*"):
        paragraph = etree.Element(_qualify("text:p"))
        shape.addprevious(paragraph)
        paragraph.append(shape)


def _correct_sheets(package: Element, skipped: Counter[str]) -> None:
    """Show the rows that a filter hides, and empty the cells that are struck out."""
    # Excel does not record why a row is hidden. The filter of a table is in a part of its own.
    filtered = "x:worksheet[x:autoFilter/x:filterColumn/* or x:tableParts/* and ../x:table//x:filterColumn/*]"
    for row in _select(package, f"{filtered}//x:row[@hidden]"):
        row.set("hidden", "0")
    skipped["Hidden columns"] += len(_select(package, f"//x:col[{_HIDDEN}]"))

    styles = _select(
        package, "//style:style[(*/@style:text-line-through-style | */@style:text-line-through-type) != 'none']"
    )
    is_struck = "(@text:style-name | parent::*/@table:style-name) = $styles/@style:name"
    struck = _select(package, f"//office:spreadsheet//text:*[{is_struck}]", styles=styles)
    fonts = _select(package, "//x:fonts//x:font")
    strings = _select(package, "x:sst/x:si")
    for number, style in enumerate(_select(package, "//x:cellXfs/x:xf")):
        if fonts and _select(fonts[int(style.get("fontId", 0))], f"x:strike[{_ON}]"):
            for cell in _select(package, "//x:c[@s = $number][x:v or x:is]", number=number):
                string = strings[int(cell.findtext("{*}v"))] if cell.get("t") == "s" else cell
                if not _select(string, ".//x:rPr"):  # Else its parts have fonts of their own.
                    struck.append(cell)
    for content in struck:
        skipped[STRUCK] += 1
        content.text = None
        del content[:]


def _empty_hidden_columns(package: Element, skipped: Counter[str]) -> None:
    """Empty the cells of an ODS file that lie wholly in hidden columns. anydoc skips those only in an Excel file."""
    is_hidden = "@table:visibility='collapse'"
    for sheet in _select(package, f"//office:spreadsheet/table:table[.//table:table-column[{is_hidden}]]"):
        hidden: set[int] = set()
        for column, numbers in _number_columns(_select(sheet, ".//table:table-column")):
            if _select(column, is_hidden):
                hidden.update(numbers)
                skipped["Hidden columns"] += 1
        for row in _select(sheet, ".//table:table-row"):
            for cell, numbers in _number_columns(row):
                if hidden.issuperset(numbers):
                    del cell[:]
                    etree.strip_attributes(cell, _qualify("office:*"))  # They hold its value.


def _number_columns(elements: Iterable[Element]) -> Iterator[tuple[Element, range]]:
    """Yield each of an ODS sheet's columns, or of a row's cells, with the numbers of the columns that it fills."""
    start = 0
    for element in elements:
        end = start + int(element.get(_qualify("table:number-columns-repeated"), 1))
        merged = int(element.get(_qualify("table:number-columns-spanned"), 1)) - 1  # These follow as covered cells.
        yield element, range(start, min(end + merged, _MAX_COLUMNS))
        start = end


def _write_dates(package: Element) -> None:
    """Give each cell with a date or a time the text that it shows."""
    for shown in _select(package, "//table:table-cell[@office:date-value]/text:p[text()]"):
        with suppress(ValueError):  # A year before 1 or after 9999.
            day = date.fromisoformat(_select(shown, "substring(../@office:date-value, 1, 10)"))
            shown.text = clarify_date(shown.text or "", day)

    own_formats = {code.get("numFmtId"): code.get("formatCode", "") for code in _select(package, "//x:numFmts/*")}
    formats = BUILT_IN_FORMATS | own_formats
    codes = [formats.get(style.get("numFmtId"), "") for style in _select(package, "//x:cellXfs/x:xf")]
    date_codes = {str(number): code for number, code in enumerate(codes) if is_date_format(code)}
    since_1904 = _select(package, "boolean(//x:workbookPr[@date1904='1' or @date1904='true'])")
    for value in _select(package, "//x:c[not(@t) or @t='n']/x:v[. >= 0]"):
        cell = value.getparent()
        if code := date_codes.get(cell.get("s", "0")):
            with suppress(OverflowError):
                value.text = format_date(float(value.text), code, since_1904=since_1904)
                cell.set("t", "str")


def _read_text_boxes(package: Element, parts: dict[str, Element]) -> list[str]:
    """Return the text of each box and shape on a workbook's sheets. The hidden ones must have been cleared."""
    boxes = _select(package, "//office:spreadsheet//draw:*[text:p]")
    for sheet in _follow_links(parts, "xl/workbook.xml", "//x:sheet/@r:id"):
        for drawing in _follow_links(parts, sheet, "//x:drawing/@r:id"):
            # A form's control is such a shape too, and its label must not be read without its state.
            boxes += _select(parts[drawing], "xdr:*//xdr:txBody")

    texts: list[str] = []
    for box in boxes:
        for space in _select(box, ".//a:br | .//text:line-break | .//text:s | .//text:tab"):
            space.text = " "
        texts.append(" ".join(_select(paragraph, "string()") for paragraph in _select(box, "a:p | .//text:p")))
    return [text for text in texts if text.strip()]


def _follow_links(parts: dict[str, Element], name: str, path: str) -> list[str]:
    """Return the names of the parts to which the part `name` refers by the IDs at `path`."""
    folder, file = posixpath.split(name)
    links = parts.get(f"{folder}/_rels/{file}.rels")
    if links is None:
        return []
    ids = _select(parts[name], f".{path}")
    targets = [posixpath.join("/", folder, link.get("Target", "")) for link in links if link.get("Id") in ids]
    names = [posixpath.normpath(target).lstrip("/") for target in targets]
    return [name for name in names if name in parts]
