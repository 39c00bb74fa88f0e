"""Reject chats in unknown formats, which would otherwise be attributed entirely to the user.

A chat is detected by its structure: repeated timestamps with a name next to them.
"""

import re
from collections import Counter
from itertools import islice
from typing import override

from ingestion.extraction.attribution import MAIL_HEADER
from ingestion.extraction.threads import is_thread
from ingestion.parsers.base import ParsedDocument, ParseOptions, RejectedInputError
from ingestion.parsers.documents.markup import is_html
from ingestion.parsers.documents.text import MARKDOWN_SUFFIXES, TEXT_SUFFIXES, decode_head, get_suffix

_SNIFF_BYTES = 65_536
_MAX_LINES_PER_MESSAGE = 20  # On average.
_DATE = (
    r"(?:\d{1,4}[^\w\n]{1,3}\d{1,2}[^\w\n]{1,3}\d{1,4}|\d{4} ?[年년] ?\d{1,2} ?[月월] ?\d{1,2}"
    r"|\d{1,2}[^\d\n]{2,20}\d{2,4}|[^\W\d_]{3,12}\.? \d{1,2}(?:,? \d{4}|(?=,))|\d{1,2}[./-]\d{1,2}\.?)"
)
_TIME = r"\d{1,2}[:.]\d{2}(?:[:.]\d{2})?"
TIMESTAMP_LINE = re.compile(
    rf"[^\w\n]{{0,4}}(?:[^\W\d_]{{1,12}}[,.]? ?)?(?:{_DATE}[^\d\n]{{1,24}}{_TIME}|{_TIME}[^\d\n]{{1,12}}{_DATE}"
    r"|\d{1,2}:\d{2}:\d{2}|(?<=\[)\d{1,2}:\d{2}(?=[^\d\n]{0,6}\])|(?:^|(?<=\D))\d{1,2}:\d{2}(?=(?: ?[AaPp][Mm])?\t))"
    r"(?P<rest>.*)"
)
"""A line that starts with a date and time, or with a time that has seconds, brackets or its own column."""
NAME_AND_TIME = re.compile(
    rf"(?P<who>[^\d\n]{{2,40}}?)(?:[^\w\n]{{1,4}}{_DATE}[^\d\n]{{1,24}}|\s{{2,4}}|\s[\u2013\u2014]\s){_TIME}\D{{0,6}}"
)
BRACKETED = re.compile(r"\[(?P<who>[^\]\n]{1,40})\] \[[^\]\n]{0,8}\d{1,2}:\d{2}[^\]\n]{0,4}\] ")
TIME_ONLY = re.compile(r"\d{1,2}[:.]\d{2}(?: ?[AaPp]\.?[Mm]\.?)?")
_LABEL = r"[^\W\d_]{1,14} ?:[ \t]+"
FIELDS = re.compile(
    rf"^{_LABEL}(?P<who>[^\n]{{2,80}})\n(?:{_LABEL}[^\n]{{0,80}}\n){{0,3}}{_LABEL}[^\n]{{0,24}}{_DATE}[^\d\n]{{1,24}}{_TIME}",
    re.MULTILINE,
)
"""Message headers such as "From: Ben Hall" followed by "Sent: Sat, 13 Jun 2026 21:25:10"."""
SECONDS = re.compile(r"\d:\d\d:\d\d")  # programs write them, people do not
TIMESTAMP_SUFFIX = re.compile(r"^[^\w\n+~]*(?:[AaPp]\.?\s?[Mm]\b\.?)?[^\w\n+~]*(?:\([^()]*\))?")
SPEAKER = re.compile(r"(?P<who>[^:\t\n]{1,60}?) ?(?::(?:\s|$)|\t|> )")
SPEAKER_COLUMN = re.compile(r"(?P<who>[^\W\d_a-z][\w'.-]*(?: [^\W\d_a-z][\w'.-]*){0,3}) ?(?:[;|]| [\u2013\u2014-] )")
"""A name in its own column of a generated log."""
INVISIBLE = re.compile("[\u00ad\u200b-\u200f\u202a-\u202e\u2060-\u2069\ufeff]+")
TEXT_FILE_NAME = re.compile(r"whats ?app|(?:^|/)_chat\b[^/]{0,12}\.txt$|(?:^|/)\[line\]|kakaotalk", re.IGNORECASE)
HTML_FILE_NAME = re.compile(r"(?:^|/)messages?_?\d*\.html?$", re.IGNORECASE)
MESSAGE_CLASS = re.compile(
    rb"""\bclass=["']?(?:[^"'<>]{0,80} )?"""
    rb"""(?:_a6-[gop]|_2le[jk]|message-(?:in|out)|msg|message|chat-message|chatlog__\w+)(?=["' >])"""
)
"""CSS classes of messages in Facebook, WhatsApp, signal-export and similar pages."""


class UnsupportedHtmlChatParser:
    """Rejects an HTML chat that would otherwise be parsed as an article."""

    def can_parse(self, name: str, data: bytes) -> bool:
        """Return whether the file is in this format."""
        if not is_html(name, data) or name.lower().startswith(("http://", "https://")):
            return False
        has_chat_name = HTML_FILE_NAME.search(name.replace("\\", "/")) is not None
        return has_chat_name or sum(1 for _ in islice(MESSAGE_CLASS.finditer(data), 4)) > 3

    def validate(self, name: str, data: bytes) -> None:
        """Always raise `RejectedInputError` with code `unsupported_type`."""
        raise RejectedInputError(
            "unsupported_type",
            f"{name!r} looks like a chat, but its format is not supported, so its authors cannot be identified.",
            "Export it again: Telegram Desktop, Messenger, Instagram and Discord as JSON, WhatsApp by its own 'Export "
            "chat', iMessage and Signal as text, mails as .eml. If these are your own notes, take the times off the "
            "beginnings of their lines and the app's name out of the file's.",
        )

    def parse(self, name: str, data: bytes, options: ParseOptions) -> ParsedDocument:
        """Always raise, like `validate`."""
        self.validate(name, data)
        raise AssertionError


class UnsupportedTextChatParser(UnsupportedHtmlChatParser):
    """Rejects a text chat that would otherwise be parsed as the user's notes."""

    @override
    def can_parse(self, name: str, data: bytes) -> bool:
        """Return whether the file is in this format."""
        suffix = get_suffix(name)
        has_chat_name = suffix in TEXT_SUFFIXES and TEXT_FILE_NAME.search(name.replace("\\", "/")) is not None
        return has_chat_name or (
            suffix in MARKDOWN_SUFFIXES | TEXT_SUFFIXES
            and looks_like_a_chat(decode_head(data, _SNIFF_BYTES))
            and not is_thread(decode_head(data, _SNIFF_BYTES))
        )


def looks_like_a_chat(text: str) -> bool:
    """Return whether timestamped lines carry names, either before a colon or as recurring headers."""
    text = INVISIBLE.sub("", text)
    if len(FIELDS.findall(text)) > 1 or _is_saved_email(text.lstrip()):
        return True
    lines = [line.strip() for line in text.splitlines() if line.strip()]
    speaker_lines, header_names, timestamp_lines = 0, Counter[str](), 0
    for number, line in enumerate(lines):
        following = lines[number + 1] if number + 1 < len(lines) else ""
        speaker, header = _find_speaker(line, following)
        timestamp_lines += speaker is not None or header is not None
        speaker_lines += bool(speaker)
        if header:
            header_names[header] += 1
    repeated = sum(count for count in header_names.values() if count > 1)
    if timestamp_lines * _MAX_LINES_PER_MESSAGE < len(lines):  # A diary can have a few lines that resemble messages.
        return False
    return (speaker_lines > 1 and 2 * speaker_lines >= timestamp_lines) or (
        repeated > 1 and 2 * repeated >= timestamp_lines
    )


def _is_saved_email(text: str) -> bool:
    """Return whether the text starts with email headers in a language that attribution does not know."""
    fields = FIELDS.match(text)
    return fields is not None and "@" in fields["who"] and MAIL_HEADER.match(text.partition("\n")[0]) is None


def _find_speaker(line: str, following: str) -> tuple[str | None, str | None]:
    """Return (inline speaker, header name). Both are None for a line without a time."""
    if bracketed := BRACKETED.match(line):
        return bracketed["who"], None
    if signed := NAME_AND_TIME.fullmatch(line):
        return (None, "") if NAME_AND_TIME.fullmatch(following) else (signed["who"], None)
    if TIME_ONLY.fullmatch(following) and len(line) <= 40 and not any(map(str.isdigit, line)):
        return None, line
    stamp = TIMESTAMP_LINE.match(line)
    if stamp is None:
        return None, None
    rest = TIMESTAMP_SUFFIX.sub("", stamp["rest"])
    if speaker := SPEAKER.match(rest):
        return speaker["who"], None
    is_generated = SECONDS.search(line) or stamp["rest"].lstrip()[:1] in (";", "|")
    if is_generated and (leads := SPEAKER_COLUMN.match(rest)):
        return None, leads["who"]
    if TIMESTAMP_LINE.match(following) or len(rest) > 40:
        return None, ""
    name = rest or following[:40]
    return (name, None) if SECONDS.search(line) else (None, name)
