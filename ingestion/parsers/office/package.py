"""Edit the XML parts of an Office Open XML or OpenDocument file."""

import posixpath
import re
from functools import lru_cache
from io import BytesIO
from typing import Any
from zipfile import ZipFile

import lxml.etree as etree

from ingestion.parsers.office.appearance import Display

type Element = Any  # lxml has no type stubs.

_OOXML = "http://schemas.openxmlformats.org"
_ODF_PREFIXES = ("office", "style", "text", "table", "form")
_NAMESPACES = {
    "w": f"{_OOXML}/wordprocessingml/2006/main",
    "x": f"{_OOXML}/spreadsheetml/2006/main",
    "p": f"{_OOXML}/presentationml/2006/main",
    "a": f"{_OOXML}/drawingml/2006/main",
    "r": f"{_OOXML}/officeDocument/2006/relationships",
    "vml": "urn:schemas-microsoft-com:office:excel",
    **{prefix: f"urn:oasis:names:tc:opendocument:xmlns:{prefix}:1.0" for prefix in _ODF_PREFIXES},
    "draw": "urn:oasis:names:tc:opendocument:xmlns:drawing:1.0",
    "fo": "urn:oasis:names:tc:opendocument:xmlns:xsl-fo-compatible:1.0",
    "field": "urn:openoffice:names:experimental:ooo-ms-interop:xmlns:field:1.0",
}
_STRICT_NAMESPACE = re.compile(rb"http://purl\.oclc\.org/ooxml/(\w+)/")
IS_HIDDEN = "(@hidden='1' or @hidden='true')"


@lru_cache
def _compile(path: str) -> Any:
    """Compile an XPath that may use the office formats' namespace prefixes."""
    return etree.XPath(path, namespaces=_NAMESPACES, regexp=False, smart_strings=False)


def select(element: Element, path: str, **variables: str) -> list[Any]:
    """Return the elements or attribute values that match an XPath."""
    return _compile(path)(element, **variables)


def read(element: Element, path: str, **variables: str) -> str:
    """Return the text of the first match of an XPath, or ""."""
    return _compile(f"string({path})")(element, **variables)


def qualify(name: str) -> str:
    """Convert a name such as "w:t" to lxml's notation."""
    prefix, local = name.split(":")
    return f"{{{_NAMESPACES[prefix]}}}{local}"


def overwrite(element: Element, tag: str, text: str = "") -> None:
    """Turn an element into one that holds only `text`, keeping the text after it."""
    element.clear(keep_tail=True)
    element.tag = qualify(tag)
    element.text = text


class OfficePackage:
    """The parsed parts of a zip. Its size is limited only by the sandbox."""

    def __init__(self, data: bytes, display: Display) -> None:
        self.display = display
        self._zip = ZipFile(BytesIO(data))
        self.parts: dict[str, Element] = {}
        for name in self._zip.namelist():
            if name.lower().endswith((".xml", ".rels", ".vml")) and (xml := self._zip.read(name)):
                parser = etree.XMLParser(recover=name.endswith(".vml"), remove_comments=True)  # Excel's VML has <br>.
                self.parts[name] = etree.XML(_STRICT_NAMESPACE.sub(rf"{_OOXML}/\1/2006/".encode(), xml), parser)

    def select(self, path: str, **variables: str) -> list[Any]:
        """Return the matches of an XPath in all parts."""
        return [match for part in self.parts.values() for match in select(part, path, **variables)]

    def find_related(self, part: Element) -> dict[str, Element]:
        """Return the XML parts to which a part refers, by relationship ID."""
        folder, file = posixpath.split(next(name for name, root in self.parts.items() if root is part))
        related: dict[str, Element] = {}
        for link in self.parts.get(posixpath.join(folder, "_rels", f"{file}.rels"), ()):
            target = posixpath.normpath(posixpath.join(folder, link.get("Target"))).lstrip("/")
            if target in self.parts:
                related[link.get("Id")] = self.parts[target]
        return related

    def leave_out(self, reason: str, elements: list[Element]) -> None:
        """Empty the elements in place, and count those that had text under `reason` in `display.skipped`."""
        for element in elements:
            self.display.skipped[reason] += bool(read(element, ".").strip())
            element.clear(keep_tail=True)

    def save(self) -> bytes:
        """Return the edited file."""
        output = BytesIO()
        with ZipFile(output, "w") as edited:
            for name in self._zip.namelist():
                edited.writestr(name, etree.tostring(self.parts[name]) if name in self.parts else self._zip.read(name))
        return output.getvalue()
