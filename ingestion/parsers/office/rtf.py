"""Reduce an RTF document to what it shows with all changes accepted (RTF 1.9.1)."""

import re

from ingestion.parsers.office import appearance

_TOKEN = re.compile(r"\\(?P<word>[a-zA-Z]+)(?P<number>-?\d+)? ?|\\'(?P<byte>\w\w)|\\.|[{}]|[^\\{}]+", re.DOTALL)
_FONT = re.compile(r"\\f(\d+)(?:\\[a-z]+\d* ?|\{[^{}]*\}|\s)*+([\w ]+)(?:\{[^{}]*\})?;")
_UNREADABLE = re.compile(r"FORMCHECKBOX|FORMDROPDOWN|\\objocx|\bSYMBOL \d|\bEQ \\\\|\\bin[1-9]")
_COLOURS = re.compile(r"\\colortbl([^}]*)")
_OMISSIONS = {"deleted": appearance.DELETED, "mvf": appearance.DELETED, "v": appearance.HIDDEN}
_OMISSIONS |= {"strike": appearance.STRUCK, "striked": appearance.STRUCK}
_POSITIONS = {"super": "superscript", "up": "superscript", "sub": "subscript", "dn": "subscript", "nosupersub": ""}
_CHARACTER_WORDS = re.compile(r"par|line|tab|bullet|e[mn](?:dash|space)|[lr](?:dbl)?quote")
_DATA_GROUPS = ("fonttbl", "stylesheet", "listtable", "pn", "info", "pict", "objdata", "fldinst", "sp", "bkmkstart")
_UNREAD_GROUPS = {
    "annotation": "Comments",
    **dict.fromkeys(("header", "headerr", "footer", "footerr"), appearance.MARGINS),
}
_ADVICE = "Open it in Word or LibreOffice, and save it as .docx."


def normalize_rtf(data: bytes, display: appearance.Display) -> bytes:
    """Return the document without what it does not show, or raise `UnreadableConstructError`."""
    source = data.decode("latin-1")
    if _UNREADABLE.search(source):
        raise appearance.UnreadableConstructError("form fields, symbols or binary data", _ADVICE)

    fonts = dict(reversed(_FONT.findall(source)))
    colours = "".join(_COLOURS.findall(source)).split(";")
    whites = {str(number) for number, colour in enumerate(colours) if r"\red255\green255\blue255" in colour}
    source = source.replace(r"{\shptxt", r"{\shptxt\par")  # anydoc would join a text box to the word before it.

    output: list[str] = []
    groups: list[dict[str, str]] = [{}]
    for token in _TOKEN.finditer(source):
        text = token[0]
        word = token["word"]
        state = groups[-1]
        if text == "{":
            groups.append(dict(state))
        elif text == "}":
            groups = groups[:-1] or groups
        elif word in _OMISSIONS:
            state[word] = "" if token["number"] == "0" else _OMISSIONS[word]
            text = "{}"  # Ends the control word before it.
        elif word in _POSITIONS:
            state["position"] = "" if token["number"] == "0" else _POSITIONS[word]
        elif word == "f":
            state["font"] = fonts.get(token["number"], "").strip()
        elif word == "cf":
            state["white"] = appearance.WHITE if token["number"] in whites else ""
        elif word == "plain":
            groups[-1] = {"group": state.get("group", "")}
        elif word in (*_DATA_GROUPS, "listtext", "pntext"):
            state["group"] = word
        elif word in _UNREAD_GROUPS:
            display.skipped[_UNREAD_GROUPS[word]] += 1
        elif state.get("group") not in _DATA_GROUPS and text != "\\*":
            text = _show_token(token, state, display)
        output.append(text)
    return "".join(output).encode("latin-1")


def _show_token(token: re.Match[str], state: dict[str, str], display: appearance.Display) -> str:
    """Return the RTF for what a token shows in the formatting `state`: "" if it is hidden, deleted or struck out.

    Raises `UnreadableConstructError` for white text, check boxes and symbols.
    """
    omission = next(filter(None, map(state.get, _OMISSIONS)), "")
    if token["byte"]:
        text = chr(int(token["byte"], 16))
    elif token["word"] == "u":
        text = chr(int(token["number"]) % 0x10000)
    elif token[0].startswith("\\"):
        is_character = not token["word"] or _CHARACTER_WORDS.fullmatch(token["word"])
        is_break = token[0].strip() in ("\\par", "\\line", "\\")  # Striking one out does not join the lines.
        return "" if omission and is_character and not (is_break and omission == appearance.STRUCK) else token[0]
    else:
        text = token[0].replace("\r", "").replace("\n", "")

    if state.get("white") and text.strip() and not omission:  # Many things can shade it, so it may or may not show.
        raise appearance.UnreadableConstructError("white text", _ADVICE)
    drawn = appearance.decode_symbols(text, state.get("font", ""))
    is_bullet = bool(state.get("group"))
    if (is_bullet and drawn.strip() in appearance.BOXES) or (not is_bullet and drawn != text):
        raise appearance.UnreadableConstructError("check boxes or symbols", _ADVICE)

    shown = display.show(text, omission, state.get("position", ""))
    if shown == text:
        return token[0]
    return "".join(character if ord(character) < 256 else rf"{{\uc0\u{ord(character)} }}" for character in shown)
