"""Decide what formatted text shows, by the same rules in every office format."""

from collections import Counter

CHECKED = "☒"
UNCHECKED = "☐"
BOXES = frozenset("☐☑☒")
HIDDEN = "Hidden passages"
STRUCK = "Struck-out passages"
DELETED = "Tracked deletions"
PLACEHOLDERS = "Placeholders of empty fields"
MARGINS = "Page headers and footers"
WHITE = "Passages in white on white"  # Only if nothing, such as a picture or a table's style, could be behind them.
STRIKING_RULES = ("conditional formats that strike out cells", "Delete what is struck out, and save it as CSV.")
_UNKNOWN = "\ufffd"
_DIGITS = {
    "superscript": str.maketrans("0123456789", "⁰¹²³⁴⁵⁶⁷⁸⁹"),
    "subscript": str.maketrans("0123456789", "₀₁₂₃₄₅₆₇₈₉"),
}
SYMBOL_FONTS = {  # From the stored code to what the font draws.
    "Wingdings": dict(zip(b"\xa8opqr\xfe\xfdx\xfc\xfbJL\xe0\xe8\xa7\x9f", "☐☐☐☐☐☑☒☒✓✗☺☹→→••", strict=True)),
    "Wingdings 2": dict(zip(b"\xa3*RQSTPO", "☐☐☑☒☒☒✓✗", strict=True)),
    "Wingdings 3": {},
    "Webdings": dict(zip(b"car", "☐✓✗", strict=True)),
    "Symbol": dict(zip(b"0123456789.,()%+-<=>\xa3\xb3\xb9\xb0\xb7\xae", "0123456789.,()%+-<=>≤≥≠°•→", strict=True)),
}


class UnreadableConstructError(Exception):
    """The file's text would differ from what it shows. The arguments are a plural noun phrase and advice."""


def decode_symbols(text: str, font: str) -> str:
    """Convert text in a symbol font such as Wingdings to the Unicode characters that it shows. Other text stays.

    Such fonts store their codes as Latin-1, or from U+F000 on. An unknown symbol becomes U+FFFD.
    """
    if font not in SYMBOL_FONTS:
        return text
    decoded = ""
    for character in text:
        page, code = divmod(ord(character), 256)
        if page in (0, 0xF0):
            character = " " if chr(code).isspace() else SYMBOL_FONTS[font].get(code, _UNKNOWN)
        decoded += character
    return decoded


class Display:
    """Turns the runs of one file into plain text, and counts in `skipped` what it leaves out."""

    def __init__(self) -> None:
        self.skipped: Counter[str] = Counter()
        self._last_omission = ""

    def show(self, text: str | None, omission: str = "", position: str = "", font: str = "") -> str:
        """Return a run of formatted text as plain text, or return "" and count it in `skipped` if it is left out.

        Args:
            omission: Why the run is left out, if it is. Consecutive runs with the same reason count once.
            position: "superscript" or "subscript" keeps its digits apart from a number beside them.
        """
        if text and text.strip():
            if omission and omission != self._last_omission:
                self.skipped[omission] += 1
            self._last_omission = omission
        if omission or not text:
            return ""

        if font in SYMBOL_FONTS:
            text = decode_symbols(text, font)
            self.skipped["Unknown symbols"] += text.count(_UNKNOWN)
        return text.translate(_DIGITS.get(position, {}))
