"""Reduce an OpenDocument text or spreadsheet to what it shows, with changes accepted and filters cleared (ODF 1.3)."""

import re
from copy import deepcopy

import lxml.etree as etree

from ingestion.parsers.office import appearance
from ingestion.parsers.office.package import Element, OfficePackage, overwrite, qualify, read, select

type Styles = dict[tuple[str, str], dict[str, str]]
"""The properties of each style, including inherited ones, by its family and name."""

_FAMILIES = {"p": "paragraph", "h": "paragraph", "span": "text", "a": "text", "table-cell": "table-cell"}
_LEFT_OUT = {
    appearance.DELETED: ".//text:deletion",
    appearance.HIDDEN: ".//text:section[@text:display='none' or @text:is-hidden='true']"
    " | .//text:hidden-text[@text:is-hidden='true']"
    " | (.//text:p | .//text:h)[.//text:hidden-paragraph/@text:is-hidden='true']",
    appearance.PLACEHOLDERS: ".//text:placeholder | .//*[@*[local-name()='showing-place-holder']='true']",
    "Comments": ".//office:annotation",
    "Pronunciation guides": ".//text:ruby-text",
    "Text boxes on sheets": "self::office:spreadsheet//draw:*[text:p]",
}
_UNREADABLE = {
    "form controls": ".//form:form/*[not(self::form:checkbox or self::form:button or self::form:properties)]",
    "floating check boxes": ".//draw:control[not(parent::table:table-cell or @text:anchor-type='as-char')]"
    "[@draw:control = //form:checkbox/@form:id]",
    "tracked deletions": ".//text:changed-region[text:deletion][@text:id = //text:change-start/@text:change-id]",
    "formulas without results": ".//table:table-cell[@table:formula and not(text:p or @office:value-type)]",
    "partly hidden merged cells": ".//table:table-row[@table:visibility='collapse']/*[@table:number-rows-spanned > 1]",
}
_BACKDROPS = (
    "//office:text//draw:*[@text:anchor-type != 'as-char' or .//text:p] | //style:master-page//draw:*"
    " | //style:map[@style:base-cell-address] | //style:background-image[@*]"
    " | //*[self::style:page-layout-properties or self::style:section-properties or self::style:table-properties"
    " or self::style:table-row-properties][@fo:background-color[. != 'transparent' and . != '#ffffff']]"
)
_ADVICE = "Save it as .docx or .xlsx, or replace them with plain text."


def normalize_opendocument(package: OfficePackage) -> None:
    """Reduce a text or spreadsheet to what it shows, in place, or raise `UnreadableConstructError`."""
    [body] = select(package.parts["content.xml"], "office:body/*")
    styles = _read_styles(package)
    for sheet in select(body, "self::office:spreadsheet/table:table"):
        if styles.get(("table", read(sheet, "@table:style-name")), {}).get("display") == "false":
            package.display.skipped["Hidden sheets"] += 1
            body.remove(sheet)
    _check_readable(body, styles, package)

    if select(body, "self::office:text"):
        package.leave_out(appearance.MARGINS, package.select("//style:header | //style:footer"))
    for reason, path in _LEFT_OUT.items():
        package.leave_out(reason, select(body, path))
    for sheet in select(body, "self::office:spreadsheet/table:table"):
        _normalize_sheet(sheet, package)
    _spell_out_controls(body)

    # anydoc keeps a shape's paragraphs apart only in frames.
    for shape in select(body, ".//draw:*[(text:p or text:list) and not(parent::draw:frame)]"):
        content = list(shape)
        shape.tag = qualify("draw:frame")
        etree.SubElement(shape, qualify("draw:text-box")).extend(content)

    # anydoc finds these only inside paragraphs.
    for shape in select(body, "draw:* | .//text:numbered-paragraph"):
        paragraph = etree.Element(qualify("text:p"))
        shape.addprevious(paragraph)
        paragraph.append(shape)

    page = {"backdrop": "possible"} if package.select(_BACKDROPS) else {}
    _apply_formatting(body, page, styles, package.display)


def _read_styles(package: OfficePackage) -> Styles:
    """Return the properties of every style, including inherited ones, by family and name."""
    definitions: dict[tuple[str, str], Element] = {}
    for part in (package.parts[name] for name in ("styles.xml", "content.xml") if name in package.parts):
        for style in select(part, "*/style:style"):
            definitions[read(style, "@style:family"), read(style, "@style:name")] = style

    def resolve(family: str, name: str) -> dict[str, str]:
        """Return a style's own and inherited properties, with the derived ones "strike" and "backdrop"."""
        if (style := definitions.get((family, name))) is None:
            return {}
        own = {etree.QName(key).localname: value for group in style for key, value in group.items()}
        if line := {own[key] for key in ("text-line-through-style", "text-line-through-type") if key in own}:
            own["strike"] = "" if "none" in line else appearance.STRUCK  # Calc can write the type alone.
        if own.get("use-window-font-color") == "true":
            own["color"] = "automatic"
        if own.get("background-color", "transparent") not in ("transparent", "#ffffff"):
            own["backdrop"] = own["background-color"]  # It shows through whatever is transparent above it.
        return resolve(family, read(style, "@style:parent-style-name")) | own

    return {key: resolve(*key) for key in definitions}


def _find_omission(properties: dict[str, str]) -> str:
    """Return why text with these style properties is left out (it is hidden or struck out), or ""."""
    return appearance.HIDDEN if properties.get("display") == "none" else properties.get("strike", "")


def _check_readable(body: Element, styles: Styles, package: OfficePackage) -> None:
    """Raise `UnreadableConstructError` if the body has anything that could be misread, such as form controls."""
    for construct, path in _UNREADABLE.items():
        if select(body, path):
            raise appearance.UnreadableConstructError(construct, _ADVICE)

    for name in select(body, "//style:map/@style:apply-style-name"):
        if _find_omission(styles.get(("table-cell", name), {})):
            raise appearance.UnreadableConstructError(*appearance.STRIKING_RULES)

    for name in set(select(body, ".//text:list/@text:style-name")):
        for level in package.select("/*/*/text:list-style[@style:name=$name]/*[1]", name=name):
            font = read(level, "*/@*[local-name()='font-name' or local-name()='font-family']").strip("'")
            if appearance.decode_symbols(read(level, "@text:bullet-char"), font) in appearance.BOXES:
                raise appearance.UnreadableConstructError("check boxes as bullets", _ADVICE)


def _count_repeats(element: Element) -> int:
    """Return how many columns a cell or column element stands for."""
    return int(element.get(qualify("table:number-columns-repeated"), 1))


def _normalize_sheet(sheet: Element, package: OfficePackage) -> None:
    """Empty the hidden cells, give the others their column's style, and write dates as anydoc does for Excel."""
    columns = [column for column in select(sheet, ".//table:table-column") for _ in range(_count_repeats(column))]
    hidden = {number for number, column in enumerate(columns) if read(column, "@table:visibility") == "collapse"}
    package.display.skipped["Hidden columns"] += len(hidden)
    package.leave_out("Hidden rows", select(sheet, ".//table:table-row[@table:visibility='collapse']"))

    for cell in select(sheet, ".//table:table-cell[text:p and @table:number-columns-repeated]"):
        for _ in range(int(cell.attrib.pop(qualify("table:number-columns-repeated"))) - 1):
            cell.addnext(deepcopy(cell))

    for row in select(sheet, ".//table:table-row"):
        number = 0
        for cell in row:
            width = int(read(cell, "@table:number-columns-spanned") or 1)
            if len(cell) and hidden.issuperset(range(number, number + width)):
                cell.clear()
            elif number < len(columns) and not read(cell, "@table:style-name"):
                cell.set(qualify("table:style-name"), read(columns[number], "@table:default-cell-style-name"))
            number += _count_repeats(cell)

    for cell in select(sheet, ".//table:table-cell[text:p]"):
        cell.attrib.pop(qualify("office:value-type"), None)  # anydoc would show the value of a cell without text.
        date = read(cell, "@office:date-value")[:19].removesuffix("T00:00:00").replace("T", " ")
        time = re.fullmatch(r"PT(\d\d)H(\d\d)M(\d\d)S", read(cell, "@office:time-value"))
        if (date or time) and read(cell, "text:p"):
            overwrite(select(cell, "text:p")[0], "text:p", ":".join(time.groups()) if time else date)


def _spell_out_controls(body: Element) -> None:
    """Replace check boxes and drop-down lists with the text that they show, in place."""
    for field in select(body, ".//field:*[@field:type]"):
        if read(field, "@field:type").endswith("FORMCHECKBOX"):
            checked = read(field, "*[@field:name='Checkbox_Checked']/@field:value") == "true"
            overwrite(field, "text:span", appearance.CHECKED if checked else appearance.UNCHECKED)
        elif entries := select(field, "*[@field:name='Dropdown_ListEntry']/@field:value"):
            choice = int(read(field, "*[@field:name='Dropdown_Selected']/@field:value") or 0)
            overwrite(field, "text:span", entries[choice] if choice >= 0 else "")

    for box in select(body, ".//form:checkbox"):
        checked = (read(box, "@form:current-state") or read(box, "@form:state")) == "checked"
        text = f"{appearance.CHECKED if checked else appearance.UNCHECKED} {read(box, '@form:label')}"
        for control in select(body, ".//text:*/draw:control[@draw:control=$id]", id=read(box, "@xml:id | @form:id")):
            overwrite(control, "text:span", text.strip())


def _apply_formatting(element: Element, inherited: dict[str, str], styles: Styles, display: appearance.Display) -> None:
    """Rewrite the text in and below an element as it is shown, without hidden, struck-out and invisible text."""
    family = _FAMILIES.get(etree.QName(element).localname, "")
    if element.tag in (qualify("text:note"), qualify("draw:frame")) and inherited.get("display") != "none":
        inherited = {"backdrop": "possible"}
    properties = inherited | styles.get((family, read(element, "@text:style-name | @table:style-name")), {})

    offset = properties.get("text-position", "0")
    if offset.startswith("0"):
        position = ""
    elif offset.startswith(("sub", "-")):
        position = "subscript"
    else:
        position = "superscript"
    font = re.sub(r"(?<! )\d$", "", properties.get("font-name", ""))  # LibreOffice numbers variants: "Wingdings1".
    is_white = properties.get("color") == "#ffffff" and "backdrop" not in properties
    omission = appearance.WHITE if is_white else _find_omission(properties)

    element.text = display.show(element.text, omission, position, font)
    for child in element:
        _apply_formatting(child, properties, styles, display)
        child.tail = display.show(child.tail, omission, position, font)
