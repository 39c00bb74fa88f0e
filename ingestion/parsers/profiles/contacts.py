"""Parse vCard address books with vobject. Contacts are searchable, but say nothing about the user."""

import calendar
import re
from collections import Counter
from typing import Any

import vobject

from ingestion.parsers.base import ParsedDocument, ParseOptions, RejectedInputError
from ingestion.parsers.documents.text import decode_head, decode_text
from ingestion.parsers.sandbox import ResourceLimits, run_sandboxed
from ingestion.parsers.text_builder import TextBuilder, clean_text

_CARD_START = re.compile(r"^\ufeff?(?=BEGIN:VCARD)", re.MULTILINE | re.IGNORECASE)
_DATE = re.compile(r"(?P<year>\d{4}|-)-?(?P<month>0[1-9]|1[0-2])-?(?P<day>\d\d)(?:T.*)?")
_NO_YEAR = ("-", "0000", "1604")  # Apple writes 1604.
_LABELS = {
    "ADR": "address",
    "BDAY": "birthday",
    "EMAIL": "email address",
    "ORG": "organisation",
    "TEL": "phone number",
    "TITLE": "job title",
    "URL": "website",
    "X-ABDATE": "date",
    "X-ABRELATEDNAMES": "relative",
}
_STRUCTURE = ("VERSION", "PRODID", "UID", "REV", "FN", "N", "X-ABLABEL", "X-ABUID", "X-ABADR")
# Removed first, because vobject rejects a whole contact for a truncated picture or a PROFILE line.
_BINARY = re.compile(r"^(?:PHOTO|LOGO|SOUND|KEY)[;:].*\n(?:[ \t].*\n|[^:\n]*\n)*", re.MULTILINE | re.IGNORECASE)
_PROFILE = re.compile(r"^PROFILE:.*\n", re.MULTILINE | re.IGNORECASE)


class VCardParser:
    """Parser for vCard 2.1, 3.0 and 4.0."""

    def can_parse(self, name: str, data: bytes) -> bool:
        """Return whether the file is in this format."""
        return _CARD_START.match(decode_head(data, 200).lstrip()) is not None

    def parse(self, name: str, data: bytes, options: ParseOptions) -> ParsedDocument:
        """Render each field as a self-contained line: "Ben Hall's birthday: 17 April 1988"."""
        text, limits = decode_text(name, data)[0], ResourceLimits.for_size(len(data))
        result = run_sandboxed(name, "profiles.contacts:parse_in_sandbox", text.encode(), {}, limits)
        if not result["text"]:
            raise RejectedInputError("malformed", f"{name!r} has no readable contacts.", "Export it again.")
        builder = TextBuilder(name, options)
        builder.add_line(clean_text(result["text"]))
        return ParsedDocument(
            name=name, media_type="text/vcard", text=builder.text, text_is_upload=False, source="contacts"
        ).with_skipped(result["skipped"])


def parse_in_sandbox(data: bytes, options: dict[str, Any]) -> dict[str, Any]:
    """Return the "text" of a UTF-8 address book and the "skipped" counts. A damaged contact spares the others."""
    text, binaries = _BINARY.subn("", _PROFILE.sub("", data.decode()))
    contacts, skipped = list[str](), Counter({"Contacts' pictures, sounds and keys": binaries})
    for card in filter(str.strip, _CARD_START.split(text)):
        try:
            contacts.append(_render_contact(vobject.readOne(card, allowQP=True)))
        except (vobject.base.VObjectError, ValueError, LookupError, AttributeError):
            skipped["Contacts that cannot be read"] += 1
    return {"text": "\n\n".join(contacts), "skipped": skipped}


def _render_contact(card: Any) -> str:
    names = (_format_value(card.getChildValue(key, "")) for key in ("fn", "n", "org"))
    name = next(filter(None, names), "An unnamed contact")
    custom_labels = {field.group: field.value.strip("_$!<>") for field in card.contents.get("x-ablabel", ())}
    lines: list[str] = []
    for field in card.lines():
        if field.name not in _STRUCTURE and (value := _format_value(field.value)):
            label = _LABELS.get(field.name, field.name.removeprefix("X-").lower())
            kind = custom_labels.get(field.group) or ", ".join(field.params.get("TYPE", field.singletonparams))
            value = _format_date(value) if label in ("birthday", "anniversary", "date") else value
            lines.append(f"{name}'s {label}{f' ({kind.lower()})' if kind else ''}: {value}")
    return "\n".join(lines) or f"Contact: {name}"


def _format_value(value: object) -> str:
    text = ", ".join(map(str, value)) if isinstance(value, list) else str(value)
    return " ".join(text.split()).strip(", ")


def _format_date(value: str) -> str:
    if not (date := _DATE.fullmatch(value)):
        return value
    year = "" if date["year"] in _NO_YEAR else f" {date['year']}"
    return f"{int(date['day'])} {calendar.month_name[int(date['month'])]}{year}"
