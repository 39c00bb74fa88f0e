"""Label the parts of an email that quote or forward other emails. Nothing is removed.

Detection uses structure, not wording, so it works in any language: lines with ">", an attribution with a date, a
person and a colon, or a block of header fields.
"""

import re
from collections.abc import Sequence
from typing import NamedTuple

from ingestion.parsers.base import ByteRange
from ingestion.parsers.chats.messages import INVISIBLE

_MAX_HEADER_LENGTH = 400  # characters of one line
_HEADER_LINES = 10  # Outlook's four fields, with blank lines between them.
_FULL_HEADER_FIELDS = 4  # from, date, to, subject
_FULL_WIDTH = 60  # Clients do not wrap quoted lines much shorter than this.
_SENTENCE_ENDS = (".", "!", "?", "。")
_DIVIDERS = ("-----", "_____")

_LINE_START = re.compile(r"(?<=\n)|(?<=[^-_\n])(?=-{8}|_{8})")
"""Android begins the divider above a quotation in the last line of the reply."""
_QUOTE_MARK = re.compile(r"(?:[^\W\d_]{1,4})?>(?!:)")
"""Some clients put the author's initials before the ">"."""
_ADDRESS = re.compile(r"\w@[\w-]{1,63}\.\w")
_BRACKETED_ADDRESS = re.compile(r"<[^<>@]{1,70}@")
_DATE = re.compile(r"(?<![\d:+-])(?:\d{4}(?![\d:])|\d{1,2}[./-]\s?\d{1,2}[./-]\s?\d{2}(?!\d))")
_TIME = re.compile(r"(?<![\d.:])\d{1,2}\s?[:.hH時时시]\s?\d{2}(?![\d/-]|\.\d{4})")
_FIELD = re.compile(r"[*_]{0,40}[^\W\d_][^\d:<>@]{0,24}[:\uff1a](?!//)\**\s*(?P<value>.*)")
_SUBJECT_PREFIX = re.compile(r"^(?:[^\W\d_]{1,5}(?:\[\d+\])?\s?:\s*)+")
_LOST_LINE_BREAK = re.compile(r"(?<=[.!?]) | (?=  )| (?=[^\W\d_]{2,15}: )")
"""A space that probably was a line break: after a sentence, in a wide gap, or before a field."""


class EmailContext(NamedTuple):
    """The headers that help to recognise quotations: the names of sender and recipients, and the subject."""

    people: tuple[str, ...] = ()
    subject: str = ""

    def names_person(self, text: str) -> bool:
        """Return whether a text has an email address, or the name of the sender or of a recipient."""
        return bool(_ADDRESS.search(text)) or any(" " in name and name in text for name in self.people)


def remove_reply_prefix(subject: str) -> str:
    """Return a subject without prefixes such as "Re:" and "Fwd:"."""
    return _SUBJECT_PREFIX.sub("", subject)


def find_quotations(text: str, context: EmailContext) -> list[ByteRange]:
    """Return the sorted, disjoint ranges of a text's UTF-8 bytes that seem to be from other emails."""
    lines = _LINE_START.split(text)
    ranges: list[ByteRange] = []
    end = 0
    for line, is_quoted in zip(lines, flag_quoted_lines(lines, context), strict=True):
        start = end
        end += len(line.encode())
        if is_quoted and ranges and ranges[-1][1] == start:
            ranges[-1] = (ranges[-1][0], end)
        elif is_quoted:
            ranges.append((start, end))
    return ranges


def find_flattened_quotations(text: str, context: EmailContext) -> list[ByteRange]:
    """Apply `find_quotations` to a text that has lost its line breaks, like a reply by mail in LinkedIn's export."""
    return find_quotations(_LOST_LINE_BREAK.sub("\n", text), context)


def flag_quoted_lines(raw_lines: Sequence[str], context: EmailContext) -> list[bool]:
    """Return for each line whether it is quoted. A quotation without ">" has no visible end, so all below it counts."""
    lines = [INVISIBLE.sub("", line[:_MAX_HEADER_LENGTH]).strip() for line in raw_lines]
    flags = _flag_marked_lines(lines)
    for index, line in enumerate(lines):
        if not line or flags[index]:
            continue
        length = _measure_attribution(lines, index, context)
        end = index + length
        if length and _is_marked_below(lines, end):
            flags[index:end] = [True] * length
        elif length or _starts_header(lines, index, context):
            return flags[:index] + [True] * (len(lines) - index)
    return flags


def _flag_marked_lines(lines: Sequence[str]) -> list[bool]:
    """Flag the lines with ">", and those that lost theirs when a long quoted line was wrapped."""
    flags = [_QUOTE_MARK.match(line) is not None for line in lines]
    for index in range(1, len(lines) - 1):
        above = lines[index - 1]
        is_wrapped = len(above) >= _FULL_WIDTH and not above.endswith((*_SENTENCE_ENDS, ":"))
        if is_wrapped and flags[index - 1] and flags[index + 1]:
            flags[index] = True
    return flags


def _is_marked_below(lines: Sequence[str], start: int) -> bool:
    """Return whether the first line with text, from the index `start` on, has a ">"."""
    below = next(filter(None, lines[start : start + _HEADER_LINES]), "")
    return _QUOTE_MARK.match(below) is not None


def _measure_attribution(lines: Sequence[str], index: int, context: EmailContext) -> int:
    """Return how many lines an "On ... wrote:" that starts at this line takes, or 0 if none starts here."""
    line = lines[index]
    wrapped = " ".join(lines[index : index + 2])
    is_stamped = _DATE.search(line) or _ADDRESS.search(line)
    if line.endswith((":", "\uff1a")):
        # "Dear Ben Hall:" begins a mail, and "Ben Hall wrote:" further down in a reply begins a quotation.
        is_within_reply = index > 0 and _SUBJECT_PREFIX.match(context.subject)
        is_introduction = is_within_reply or _DATE.search(line) or _is_marked_below(lines, index + 1)
        return 1 if is_introduction and context.names_person(line) else 0

    is_continued = wrapped.endswith(":") and not _FIELD.match(line)
    if is_stamped and is_continued and _has_timestamp(wrapped) and context.names_person(wrapped):
        return 2
    is_sentence = line.endswith(_SENTENCE_ENDS) and not line.startswith(_DIVIDERS)
    return 1 if _has_timestamp(line) and _BRACKETED_ADDRESS.search(line) and not is_sentence else 0


def _starts_header(lines: Sequence[str], index: int, context: EmailContext) -> bool:
    """Return whether a quoted email's header starts at this line. Labels are translated, so its values must tell.

    One sign is not enough: the sender's own "Date: ..." and "Place: ..." look much the same.
    """
    line = lines[index]
    is_below_divider = index > 0 and lines[index - 1].startswith(_DIVIDERS)
    if not _FIELD.match(line) or line.endswith(_SENTENCE_ENDS):
        return is_below_divider and line.endswith(">") and context.names_person(line)  # eM Client writes no colons.

    fields = filter(None, map(_FIELD.match, lines[index : index + _HEADER_LINES]))
    values = [field["value"] for field in fields]
    subject = remove_reply_prefix(context.subject)
    signs = (
        context.names_person(values[0]),
        any(map(_has_timestamp, values[1:])),
        bool(subject) and subject in map(remove_reply_prefix, values),
        len(values) >= _FULL_HEADER_FIELDS,
        is_below_divider,
    )
    # A form under a heading, such as "----- Food -----", has the last two.
    return sum(signs) >= 2 and any(signs[:3])


def _has_timestamp(text: str) -> bool:
    """Return whether a text has both a date and a time of day."""
    return bool(_DATE.search(text) and _TIME.search(text))
