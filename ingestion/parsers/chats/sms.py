"""Parse XML from the Android app "SMS Backup & Restore", streaming it through defusedxml."""

import re
from functools import lru_cache
from typing import override

from defusedxml.ElementTree import DefusedXMLParser

from ingestion.parsers.base import ParsedDocument, ParseOptions, RejectedInputError, SkipReason
from ingestion.parsers.chats.messages import (
    ChatParser,
    ExportedMessage,
    MessageCollector,
    build_chat_document,
    clean_name,
    from_unix_time,
)

SIGNATURE = re.compile(rb"(?:\xef\xbb\xbf)?\s*<")
ROOT = re.compile(rb"<smses[\s>/]")
HIGH_SURROGATE = rb"&#(?:55(?:29[6-9]|[3-9]\d\d)|56(?:[0-2]\d\d|3[01]\d)|[xX][dD][89abAB][0-9a-fA-F]{2});"
LOW_SURROGATE = rb"&#(?:56(?:3[2-9]\d|[4-9]\d\d)|57(?:[0-2]\d\d|3[0-3]\d|34[0-3])|[xX][dD][c-fC-F][0-9a-fA-F]{2});"
REFERENCE = re.compile(rb"%b%b|&#(?:\d{1,9}|[xX][0-9a-fA-F]{1,7});" % (HIGH_SURROGATE, LOW_SURROGATE))
MAX_DEPTH = 12  # a picture message has five levels
RECEIVED = "1"
SENT = "2"
MMS_SENDER_TYPE = "137"
UNKNOWN = frozenset({"", "(unknown)", "null"})


class SmsParser(ChatParser):
    """Parser for SMS backups, detected by the `smses` root element."""

    @override
    def can_parse(self, name: str, data: bytes) -> bool:
        """Return whether the file is XML with an `smses` element near its start."""
        return SIGNATURE.match(data) is not None and ROOT.search(data[:16_384]) is not None

    @override
    def parse(self, name: str, data: bytes, options: ParseOptions) -> ParsedDocument:
        """Parse sent (the user's own) and received messages, skipping drafts and pictures."""
        backup = _BackupHandler()
        parser = DefusedXMLParser(target=backup, forbid_dtd=True)
        try:
            parser.feed(_repair_xml(data))
            parser.close()
        except Exception as cause:  # expat, defusedxml and the codecs raise many exception types
            raise RejectedInputError(
                "malformed", f"{name!r} is damaged: it cannot be read as an SMS backup.", "Make the backup again."
            ) from cause
        return build_chat_document(name, "text/xml", "sms", backup.collector, options)


class _BackupHandler:
    """An XML parser target that keeps the messages without building a tree."""

    def __init__(self) -> None:
        self.collector = MessageCollector()
        self._depth = 0
        self._mms: dict[str, str] | None = None
        self._parts: list[str] = []
        self._addresses: list[str] = []
        self._seen: dict[str, str] = {}

    def start(self, tag: str, attributes: dict[str, str]) -> None:
        """Handle an opening tag: add an SMS, or begin or continue collecting an MMS.

        Raises `ValueError` if elements are nested deeper than `MAX_DEPTH`.
        """
        self._depth += 1
        if self._depth > MAX_DEPTH:
            raise ValueError("nested too deep")

        if tag == "sms" and self._depth == 2:
            text = attributes.get("body", "")
            self._add(attributes, attributes.get("type", ""), text, attributes.get("address", ""))
        elif tag == "mms" and self._depth == 2:
            self._mms = attributes
            self._parts = []
            self._addresses = []
        elif tag == "part" and attributes.get("ct") == "text/plain" and attributes.get("text", "null") != "null":
            self._parts.append(attributes["text"])
        elif tag == "addr" and attributes.get("type") == MMS_SENDER_TYPE:
            self._addresses.append(attributes.get("address", ""))

    def end(self, tag: str) -> None:
        """Handle a closing tag: add the MMS that it completes, if any."""
        self._depth -= 1
        if tag == "mms" and self._mms is not None:
            attributes = self._mms
            self._mms = None
            sender = next(iter(self._addresses), "")
            if "~" not in attributes.get("address", "") or not sender:
                sender = attributes.get("address", "")
            self._add(attributes, attributes.get("msg_box", ""), "\n".join(self._parts), sender)

    def _add(self, attributes: dict[str, str], kind: str, text: str, sender: str) -> None:
        """Collect a text whose `kind` is `SENT` or `RECEIVED`. Count any other, empty or undated one as skipped."""
        if kind not in (RECEIVED, SENT) or not text.strip() or text == "null":
            self.collector.skip(SkipReason.NO_TEXT if kind in (RECEIVED, SENT) else SkipReason.UNSENT)
            return

        date = attributes.get("date", "")
        at = from_unix_time(int(date) / 1000) if re.fullmatch(r"\d{1,16}", date, re.ASCII) else None
        if at is None:
            self.collector.add(None)
            return

        contact = clean_name(attributes.get("contact_name", ""))
        address = clean_name(attributes.get("address", ""))
        thread = address if contact.lower() in UNKNOWN else contact
        sender_name = thread if sender == attributes.get("address", "") else clean_name(sender)
        self.collector.add(
            ExportedMessage(
                author="" if kind == SENT else sender_name or "unknown number",
                text=text,
                at=at,
                key=self._build_key(_normalize_address(address), date, kind, text),
                own=kind == SENT,
                thread=thread or "unknown number",
                fallback_name="me",
            )
        )

    def _build_key(self, address: str, date: str, kind: str, text: str) -> str:
        """Build a message's key from address, time and direction, with a counter if other texts share all three."""
        key = f"sms:{address}:{date}:{kind}"
        number = 1
        candidate = key
        while self._seen.setdefault(candidate, text) != text and number < 100:
            number += 1
            candidate = f"{key}:{number}"
        return candidate


@lru_cache(maxsize=4096)
def _normalize_address(address: str) -> str:
    """Remove phone number formatting and sort a group's members."""
    numbers = [re.sub(r"[\s().-]", "", number)[:40] for number in address.lower().split("~")]
    return "~".join(sorted(numbers))[:120]


def _repair_xml(data: bytes) -> bytes:
    """Fix the surrogate pairs ("&#55357;&#56842;") and control characters that XML forbids."""
    return REFERENCE.sub(_repair_reference, data) if b"&#" in data else data


def _repair_reference(match: re.Match[bytes]) -> bytes:
    """Return a valid character reference: a surrogate pair is joined, and a forbidden character becomes U+FFFD."""
    codes = [int(digits, 16 if is_hex else 10) for is_hex, digits in re.findall(rb"#([xX]?)(\w+)", match[0])]
    if len(codes) == 2:
        return b"&#%d;" % (0x10000 + ((codes[0] - 0xD800) << 10) + codes[1] - 0xDC00)
    return b"&#%d;" % (codes[0] if _is_xml_character(codes[0]) else 0xFFFD)


def _is_xml_character(code: int) -> bool:
    return code in (9, 10, 13) or 0x20 <= code < 0xD800 or 0xE000 <= code < 0xFFFE or 0x10000 <= code < 0x110000
