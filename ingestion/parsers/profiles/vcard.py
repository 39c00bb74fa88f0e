"""Render vCards as text with vobject. This runs in the sandbox, so it imports as little as it can."""

import calendar
import re
from collections import Counter
from typing import Any

import vobject

CARD_START = re.compile(r"^\ufeff?(?=BEGIN:VCARD)", re.MULTILINE | re.IGNORECASE)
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


def parse_in_sandbox(data: bytes, options: dict[str, Any]) -> dict[str, Any]:
    """Return the "text" of a UTF-8 address book and the "skipped" counts. A damaged contact is skipped."""
    text, binaries = _BINARY.subn("", _PROFILE.sub("", data.decode()))
    contacts: list[str] = []
    skipped = Counter({"Contacts' pictures, sounds and keys": binaries})
    for card in filter(str.strip, CARD_START.split(text)):
        try:
            contacts.append(_render_contact(vobject.readOne(card, allowQP=True)))
        except vobject.base.VObjectError, ValueError, LookupError, AttributeError:
            skipped["Contacts that cannot be read"] += 1
    return {"text": "\n\n".join(contacts), "skipped": skipped}


def _render_contact(card: Any) -> str:
    """Render each field of a contact as a line such as "Ben Hall's phone number (work): ..."."""
    names = (_format_value(card.getChildValue(key, "")) for key in ("fn", "n", "org"))
    name = next(filter(None, names), "An unnamed contact")
    custom_labels = {field.group: field.value.strip("_$!<>") for field in card.contents.get("x-ablabel", ())}

    lines: list[str] = []
    for field in card.lines():
        if field.name not in _STRUCTURE and (value := _format_value(field.value)):
            label = _LABELS.get(field.name, field.name.removeprefix("X-").lower())
            kind = custom_labels.get(field.group) or ", ".join(field.params.get("TYPE", field.singletonparams))
            if label in ("birthday", "anniversary", "date"):
                value = _format_date(value)
            if kind:
                label += f" ({kind.lower()})"
            lines.append(f"{name}'s {label}: {value}")
    return "\n".join(lines) or f"Contact: {name}"


def _format_value(value: object) -> str:
    """Format a field's value as one line, joining a list with commas."""
    text = ", ".join(map(str, value)) if isinstance(value, list) else str(value)
    return " ".join(text.split()).strip(", ")


def _format_date(value: str) -> str:
    """Format a vCard date as "17 April 1988", without the year if it is unknown. Other text stays unchanged."""
    if not (date := _DATE.fullmatch(value)):
        return value
    year = "" if date["year"] in _NO_YEAR else f" {date['year']}"
    return f"{int(date['day'])} {calendar.month_name[int(date['month'])]}{year}"
