"""Reduce a Word or Excel file to what it shows, with changes accepted and filters cleared (ECMA-376)."""

import re

import lxml.etree as etree

from ingestion.parsers.office import appearance
from ingestion.parsers.office.appearance import STRIKING_RULES, STRUCK, WHITE, UnreadableConstructError
from ingestion.parsers.office.package import IS_HIDDEN, Element, OfficePackage, overwrite, qualify, read, select

_ON = "not(@w:val='0' or @w:val='false' or @w:val='off')"
_OMISSIONS = {"vanish": appearance.HIDDEN, "strike": appearance.STRUCK, "dstrike": appearance.STRUCK}
_STYLE_LEVELS = ("w:rPr/w:rStyle", "ancestor::w:p[1]/w:pPr/w:pStyle", "ancestor::w:tbl[1]/w:tblPr/w:tblStyle")
_PLACEHOLDER = f"ancestor::w:sdt[1]/w:sdtPr[w:showingPlcHdr[{_ON}] and not(*[local-name()='checkbox'])]"
_UNREADABLE = {
    "ActiveX controls": "//w:control",
    "embedded documents": "//w:altChunk | //w:subDoc",
    "SYMBOL fields": "(//w:instrText | //@w:instr)[starts-with(normalize-space(), 'SYMBOL ')]",
    "EQ fields": "(//w:instrText | //@w:instr)[starts-with(normalize-space(), 'EQ ')]",
}
_BACKDROPS = "//w:background | //w:pict | //w:drawing[*/@behindDoc or .//w:txbxContent]"
_SHADING = "(* | w:tblStylePr/*)[w:highlight or w:shd[@w:val != 'clear' or not(@w:fill='auto' or @w:fill='FFFFFF')]]"

_STRIKE = "x:strike[not(@val='0' or @val='false')]"
_WHITE = "x:color[substring(@rgb, 3)='FFFFFF' or @theme='0'][not(@tint != 0)]"
_SHEET_BACKDROPS = "x:tableParts/* | //*[local-name()='cfRule'] | x:picture"
_BOXES = "//vml:ClientData[@ObjectType='Checkbox' or @ObjectType='Radio']"
_UNREADABLE_CONTROLS = "/*[local-name()='ocx'] | //*[@ObjectType='Drop' or @ObjectType='List']"


def normalize_document(package: OfficePackage) -> None:
    """Reduce a Word file's body and notes to what they show, in place, or raise `UnreadableConstructError`."""
    styles = {read(style, "@w:styleId"): style for style in package.select("/w:styles/w:style")}
    bullets = _find_box_bullets(package)
    has_backdrop = bool(package.select(_BACKDROPS))

    for part in package.select("/w:document | /w:footnotes | /w:endnotes"):
        for construct, path in _UNREADABLE.items():
            if select(part, path):
                raise appearance.UnreadableConstructError(construct, "Accept all changes, and export it as PDF.")

        deleted = "//w:del[*] | //w:moveFrom[*] | //w:tr[w:trPr/w:del] | //w:tc[w:tcPr/w:cellDel]"
        package.leave_out(appearance.DELETED, select(part, deleted))
        package.leave_out("Hidden shapes", select(part, f"//w:drawing[*/*[{IS_HIDDEN}]]"))

        _spell_out_characters(part, package.display)
        for run in select(part, "//w:r"):
            _apply_formatting(run, styles, package.display, has_backdrop)
        etree.strip_tags(part, qualify("w:sdt"), qualify("w:sdtContent"))  # anydoc skips rows inside controls.
        for properties in select(part, "//w:p/w:pPr"):
            _finish_paragraph(properties, styles, bullets)

    for strike in package.select("//w:strike | //w:dstrike"):  # anydoc would apply them again, by other rules.
        strike.getparent().remove(strike)


def _spell_out_characters(part: Element, display: appearance.Display) -> None:
    """Replace special hyphens, ruby, symbols, check boxes and drop-down lists with the text that they show."""
    for hyphen in select(part, "//w:noBreakHyphen"):
        overwrite(hyphen, "w:t", "-")
    for ruby in select(part, "//w:ruby"):
        overwrite(ruby, "w:t", "".join(select(ruby, "w:rubyBase//w:t/text()")))
    for symbol in select(part, "//w:sym[@w:char]"):
        character = chr(int(read(symbol, "@w:char"), 16))
        overwrite(symbol, "w:t", display.show(character, font=read(symbol, "@w:font")))

    for control in select(part, "//w:ffData/w:checkBox | //w:ffData/w:ddList"):
        if control.tag == qualify("w:checkBox"):
            checked = select(control, f"(w:checked | w:default[not(../w:checked)])[{_ON}]")
            value = appearance.CHECKED if checked else appearance.UNCHECKED
        else:
            choice = read(control, "w:result/@w:val") or read(control, "w:default/@w:val") or "0"
            value = read(control, "w:listEntry[$choice + 1]/@w:val", choice=choice)
        for separator in select(control, "following::w:fldChar[1][@w:fldCharType='separate']"):
            separator.clear()  # A stored result would repeat the value.
        control.getparent().getparent().addprevious(control)  # Before the start of its field.
        overwrite(control, "w:t", value)


def _list_inherited(name: str, styles: dict[str, Element]) -> list[Element]:
    """Return a style and those that it is based on, nearest first."""
    chain: list[Element] = []
    while name in styles and styles[name] not in chain:
        chain.append(styles[name])
        name = read(styles[name], "w:basedOn/@w:val")
    return chain


def _read_nearest(chain: list[Element], path: str) -> str:
    """Return the first value that an XPath finds along a chain of styles, or ""."""
    return next(filter(None, (read(element, path) for element in chain)), "")


def _is_on(chain: list[Element], name: str) -> bool:
    """Return whether the nearest style that sets a run property, such as "strike", turns it on."""
    settings = [setting for element in chain for setting in select(element, f"w:rPr/w:{name}")]
    return bool(settings and select(settings[0], f"self::*[{_ON}]"))


def _apply_formatting(
    run: Element, styles: dict[str, Element], display: appearance.Display, has_backdrop: bool
) -> None:
    """Rewrite a run's text as it is shown, in place. Hidden, struck-out and placeholder text is removed.

    So is white text, unless shading or a backdrop could be behind it.
    """
    levels = [_list_inherited(read(run, f"{level}/@w:val"), styles) for level in _STYLE_LEVELS]
    omission = appearance.PLACEHOLDERS if select(run, _PLACEHOLDER) else ""
    for name, reason in _OMISSIONS.items():
        deciding = [[run]] if select(run, f"w:rPr/w:{name}") else levels
        if sum(_is_on(chain, name) for chain in deciding) % 2:  # Styles of two levels cancel out (17.7.3).
            omission = reason

    chain = [run, *(style for level in levels for style in level)]
    if not (omission or has_backdrop) and _read_nearest(chain, "w:rPr/w:color/@w:val").upper() == "FFFFFF":
        layers = [*chain, *select(run, "ancestor::w:p | ancestor::w:tc | ancestor::w:tr | ancestor::w:tbl")]
        omission = "" if any(select(layer, _SHADING) for layer in layers) else appearance.WHITE

    position = _read_nearest(chain, "w:rPr/w:vertAlign/@w:val")
    font = _read_nearest(chain, "w:rPr/w:rFonts/@w:ascii")
    for text in select(run, "w:t"):
        text.text = display.show(text.text, omission, position, font)
    if omission == appearance.HIDDEN:
        run[:] = select(run, "w:fldChar")  # Its breaks, notes and text boxes are hidden too.


def _find_box_bullets(package: OfficePackage) -> dict[tuple[str, str], str]:
    """Return the bullets that are check boxes, by list ID and level."""
    bullets: dict[tuple[str, str], str] = {}
    for numbering in package.select("/w:numbering/w:num"):
        base = read(numbering, "w:abstractNumId/@w:val")
        for level in select(numbering, "../w:abstractNum[@w:abstractNumId=$base]/w:lvl | */w:lvl", base=base):
            bullet = appearance.decode_symbols(read(level, "w:lvlText/@w:val"), read(level, "*/w:rFonts/@w:ascii"))
            bullets[read(numbering, "@w:numId"), read(level, "@w:ilvl")] = bullet
    return {key: bullet for key, bullet in bullets.items() if bullet in appearance.BOXES}


def _finish_paragraph(properties: Element, styles: dict[str, Element], bullets: dict[tuple[str, str], str]) -> None:
    """Join a paragraph to the next one, in place, if the break between them is deleted or hidden.

    Otherwise, if its bullet is one of the check boxes in `bullets`, put that before its text.
    """
    paragraph = properties.getparent()
    chain = [paragraph, *_list_inherited(read(properties, "w:pStyle/@w:val"), styles)]
    list_id = _read_nearest(chain, "w:pPr/w:numPr/w:numId/@w:val")
    level = read(properties, "w:numPr/w:ilvl/@w:val") or "0"

    if select(properties, f"w:rPr[w:del or w:moveFrom or w:vanish[{_ON}]]"):
        for following in select(paragraph, "following-sibling::*[self::w:p or self::w:tbl][1]/self::w:p"):
            following[:0] = select(paragraph, "*[not(self::w:pPr)]")
    elif (list_id, level) in bullets:
        for first in select(paragraph, "(.//w:t[. != ''])[1]"):
            first.text = f"{bullets[list_id, level]} {first.text}"


def normalize_workbook(package: OfficePackage) -> None:
    """Reduce an Excel file's visible sheets to what they show, in place, or raise `UnreadableConstructError`.

    Hidden sheets, rows and columns are only counted, because anydoc drops them.
    """
    [workbook] = package.select("/x:workbook")
    parts = package.find_related(workbook)
    skipped = package.display.skipped
    for entry in select(workbook, "x:sheets/x:sheet[@r:id != '']"):
        if entry.get("state", "visible") != "visible":
            skipped["Hidden sheets"] += 1
            continue

        sheet = parts[read(entry, "@r:id")]
        attachments = list(package.find_related(sheet).values())
        _check_readable(sheet, attachments, package)
        _clear_filters(sheet, attachments)
        _apply_fonts(sheet, package)
        _tick_boxes(sheet, package.find_related(sheet))

        skipped["Hidden rows"] += len(select(sheet, f"x:sheetData/x:row[{IS_HIDDEN} and x:c/*]"))
        for columns in select(sheet, f"x:cols/x:col[{IS_HIDDEN}]"):
            skipped["Hidden columns"] += int(columns.get("max")) - int(columns.get("min")) + 1
        for part in attachments:
            skipped["Pictures and charts"] += len(select(part, "//a:blip | //a:graphic"))
            skipped["Text boxes on sheets"] += len(select(part, "//*[a:p//a:t and not(ancestor::*/@Requires)]"))


def _check_readable(sheet: Element, attachments: list[Element], package: OfficePackage) -> None:
    """Raise `UnreadableConstructError` for list controls, rules that strike out cells, or formulas without results."""
    if any(select(part, _UNREADABLE_CONTROLS) for part in attachments):
        raise UnreadableConstructError("list or ActiveX controls", "Type their values into cells, and delete them.")
    for rule in set(select(sheet, "x:conditionalFormatting/x:cfRule/@dxfId")):
        if package.select(f"/x:styleSheet/x:dxfs/x:dxf[$rule + 1]/x:font/{_STRIKE}", rule=rule):
            raise UnreadableConstructError(*STRIKING_RULES)

    # Programs that cannot calculate store no result, or 0 with a request to recalculate.
    results = {read(cell, "x:v") for cell in select(sheet, "*/x:row/x:c[x:f and not(x:is or @t='str' and x:v)]")}
    if "" in results or (results == {"0"} and package.select("/x:workbook/x:calcPr[@fullCalcOnLoad='1']")):
        raise UnreadableConstructError("formulas without results", "Open it, recalculate it and save it again.")


def _clear_filters(sheet: Element, attachments: list[Element]) -> None:
    """Show the rows in the range of each active filter. The file does not say why a row is hidden."""
    for part in (sheet, *attachments):
        for area in select(part, "x:autoFilter[x:filterColumn/*]/@ref"):
            rows = re.findall(r"\d+", area) or ["1", "1048576"]
            for row in select(sheet, "x:sheetData/x:row[@r >= $first and @r <= $last]", first=rows[0], last=rows[-1]):
                row.set("hidden", "0")


def _tick_boxes(sheet: Element, related: dict[str, Element]) -> None:
    """Put the state of check boxes and radio buttons into the VML drawing, where anydoc looks for it."""
    boxes = [box for part in related.values() for box in select(part, _BOXES)]
    for box in boxes:
        box.set("ObjectType", "Checkbox")

    controls = [related[key] for key in dict.fromkeys(select(sheet, "//x:control/@r:id"))]
    states = [control.get("checked") for control in controls if control.get("objectType") in ("CheckBox", "Radio")]
    if "Checked" in states and not any(select(box, "vml:Checked") for box in boxes):  # As LibreOffice writes it.
        for box, state in zip(boxes, states, strict=True):
            etree.SubElement(box, qualify("vml:Checked")).text = "1" if state == "Checked" else "0"


def _read_font(font: Element) -> tuple[str, str, str]:
    """Return why text in a font is left out, whether it is "superscript" or "subscript", and the font's name.

    These are the arguments of `Display.show`, and each may be "". Struck-out text is left out.
    """
    omission = STRUCK if select(font, _STRIKE) else ""
    return omission, read(font, "x:vertAlign/@val"), read(font, "(x:name|x:rFont)/@val")


def _read_cell_fonts(package: OfficePackage, *, has_backdrop: bool) -> dict[int, tuple[str, str, str]]:
    """Return the (omission, position, font name) for `Display.show`, by the number of each cell style.

    White text in an unfilled cell is left out, unless `has_backdrop` says that a picture or colour may be behind it.
    """
    fonts = dict(enumerate(package.select("/x:styleSheet/x:fonts//x:font")))
    by_style: dict[int, tuple[str, str, str]] = {}
    for number, style in enumerate(package.select("/*/x:cellXfs/x:xf")):
        if (font := fonts.get(int(style.get("fontId", 0)))) is not None:
            is_white = select(font, _WHITE) and style.get("fillId", "0") == "0" and not has_backdrop
            by_style[number] = (WHITE, "", "") if is_white else _read_font(font)
    return by_style


def _apply_fonts(sheet: Element, package: OfficePackage) -> None:
    """Rewrite each cell as its fonts show it, in place, without struck-out and invisible text."""
    strings = package.select("/x:sst/x:si")
    fonts = _read_cell_fonts(package, has_backdrop=bool(select(sheet, _SHEET_BACKDROPS)))
    for cell in select(sheet, "x:sheetData/x:row/x:c[x:v != '' or x:is]"):
        font = fonts.get(int(cell.get("s", 0)), ("", "", ""))
        string = strings[int(read(cell, "x:v"))] if cell.get("t") == "s" else cell
        if cell.get("t") not in ("s", "str", "inlineStr"):
            if not package.display.show(read(cell, "x:v"), omission=font[0]):
                del cell[:]
            continue

        shown = ""
        for text in select(string, "x:v | .//x:t[not(parent::x:rPh)]"):
            own_font = select(text, "../x:rPr")
            text_font = _read_font(own_font[0]) if own_font else font
            shown += package.display.show(text.text, *text_font)

        cell.set("t", "str")  # A shared string can have another font in another cell.
        del cell[1:]
        overwrite(cell[0], "x:v", shown)
