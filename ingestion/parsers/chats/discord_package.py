"""Parse Discord's "Request all of my data" package, which holds only the user's own messages."""

import re
from collections.abc import Iterator, Sequence
from zoneinfo import ZoneInfo

from ingestion.parsers.archives import Archive, is_zip, list_members
from ingestion.parsers.base import ParsedDocument, ParseOptions
from ingestion.parsers.chats.discord import resolve_markup
from ingestion.parsers.chats.messages import (
    MIN_TIMESTAMP,
    ExportedMessage,
    MessageCollector,
    build_chat_document,
    clean_name,
    parse_iso_time,
)
from ingestion.parsers.documents.csv_tables import iter_csv_rows
from ingestion.parsers.json_fields import Record, as_records, get_int, get_str, parse_records, try_parse_json

COLUMNS = ("ID", "Timestamp", "Contents")
SIGNATURE = re.compile(
    rb'(?:\xef\xbb\xbf)?\s*(?:ID,Timestamp,Contents\b|\[\s*\{\s*"ID"\s*:\s*"?\d{15,20}"?\s*,\s*"Timestamp")'
)
MEMBER = re.compile(r"(?P<folder>(?:.*/)?)c?(?P<channel>\d{15,20})/messages\.(?:csv|json)", re.IGNORECASE)


class DiscordPackageParser:
    """Parser for the zip, detected by its channel folders, or for one of its message files."""

    def can_parse(self, name: str, data: bytes) -> bool:
        """Return whether the file is in this format."""
        return (
            any(map(MEMBER.fullmatch, list_members(name, data))) if is_zip(data) else SIGNATURE.match(data) is not None
        )

    def select_members(self, members: Sequence[str]) -> Sequence[str]:
        """Return the message files and the index of channel names."""
        matches = [match for member in members if (match := MEMBER.fullmatch(member))]
        indexes = {f"{match['folder']}index.json" for match in matches}
        return [*(match[0] for match in matches), *(member for member in members if member in indexes)]

    def parse(self, name: str, data: bytes, options: ParseOptions) -> ParsedDocument:
        """Parse every message as the user's own, with the same keys as `DiscordJsonParser`."""
        collector = MessageCollector()
        if is_zip(data):
            archive = Archive(name, data)
            matches = [match for member in sorted(archive.names()) if (match := MEMBER.fullmatch(member))]
            channel_names = {
                folder: _load_channel_names(archive, folder) for folder in {match["folder"] for match in matches}
            }
            for match in matches:
                thread = clean_name(get_str(channel_names[match["folder"]], match["channel"]))
                _collect_channel(collector, match[0], archive.read(match[0]), thread)
        else:
            _collect_channel(collector, name, data, "")
        return build_chat_document(name, "application/json", "discord", collector, options)


def _load_channel_names(archive: Archive, folder: str) -> Record:
    """Return channel names by ID."""
    index = f"{folder}index.json"
    return next(iter(as_records([try_parse_json(archive.read(index))])), Record()) if index in archive.names() else {}


def _collect_channel(collector: MessageCollector, name: str, data: bytes, thread: str) -> None:
    """Add a channel's messages oldest first. The files list the newest first."""
    channel = MessageCollector()
    for row in _iter_rows(name, data):
        message_id, at = get_int(row, "ID"), parse_iso_time(get_str(row, "Timestamp"), ZoneInfo("UTC"))
        text = resolve_markup(get_str(row, "Contents"), {})
        is_valid = message_id is not None and at is not None
        channel.add(
            ExportedMessage("", text, at, f"discord:{message_id}", own=True, thread=thread, fallback_name="me")
            if is_valid
            else None
        )
    collector.messages += sorted(channel.messages, key=lambda message: message.at or MIN_TIMESTAMP)
    collector.skipped += channel.skipped


def _iter_rows(name: str, data: bytes) -> Iterator[Record]:
    """Read JSON (since 2024) or CSV (before)."""
    if data.lstrip(b"\xef\xbb\xbf \r\n").startswith(b"["):
        yield from parse_records(data)
    else:
        yield from iter_csv_rows(name, data, COLUMNS)
