"""Parse plain-text conversations such as "Ana: hello", with or without timestamps.

A text qualifies only if several people speak repeatedly on most of its lines. Notes with keys ("Budget: 300"), forms,
lists and FAQs stay documents.
"""

import re
from collections import Counter
from collections.abc import Iterator
from datetime import datetime
from typing import NamedTuple
from zoneinfo import ZoneInfo

from ingestion.extraction.attribution import is_conversational, is_field_name
from ingestion.parsers.base import Item, ParsedDocument, ParseOptions, SkipReason
from ingestion.parsers.chats.messages import (
    SELF_LABELS,
    ExportedMessage,
    build_item,
    check_message_limit,
    clean_name,
    count_lines,
    local_to_utc,
    no_messages_error,
)
from ingestion.parsers.chats.timestamps import (
    DAY,
    DateOrder,
    DateParts,
    build_date,
    build_time,
    get_date_parts,
    guess_order_from_zone,
    infer_date_order,
)
from ingestion.parsers.documents.text import MARKDOWN_SUFFIXES, TEXT_SUFFIXES, decode_head, decode_text, get_suffix
from parley.text.temporal.written_dates import Moment, find_header_date, parse_leading_date

_SPACE = "[ \t\u00a0\u202f]"
_CLOCK = (
    r"(?P<hour{0}>\d{{1,2}})[:.](?P<minute{0}>\d{{2}})(?:[:.](?P<second{0}>\d{{2}}))?"
    r"(?:[ \u00a0\u202f]?(?P<half{0}>[AaPp]\.?[Mm]\b\.?))?"
)
_TIMESTAMP = rf"(?:(?:{DAY})(?:,|T|{_SPACE}at)?{_SPACE}{{0,4}})?(?:{_CLOCK.format('')})?"
_TIME_AFTER_NAME = _CLOCK.format("2")
_DAY_LAST = re.sub(r"\(\?P([<=])(\w+)", r"(?P\1\g<2>2", DAY)  # "[10:32, 31/12/2023]", as WhatsApp Web copies
_EMOJI = "[\U0001f000-\U0001faff\u2600-\u27bf\ufe0f\u200d]"
_WORD = r"[\w.'\u2019-]{0,30}"
_NAME = rf"(?:[^\W\d_]{_WORD}(?:[ \u00a0][^\W_]{_WORD}){{0,3}}(?:[ \u00a0]?{_EMOJI}{{1,8}})?|\+\d[\d ()-]{{6,18}}\d)"
_GAP = f"{_SPACE}{{0,4}}"
TURN = re.compile(
    rf"^\ufeff?{_GAP}[*_]{{0,2}}(?:(?P<open>[\[(])?(?=\d){_TIMESTAMP}(?(open)(?:,{_SPACE}{_DAY_LAST})?[\])]){_GAP}[-\u2013|]?{_GAP})?"
    rf"(?:<(?P<nick>{_NAME})>{_SPACE}|[*_]{{0,2}}(?P<name>{_NAME})[*_]{{0,2}}"
    rf"(?:{_SPACE}?[\[(]{_TIME_AFTER_NAME}[\])])?[*_]{{0,2}}:[*_]{{0,2}}(?:{_SPACE}|$))",
    re.MULTILINE,
)
"""A line that starts with its speaker."""
HEADER = re.compile(
    rf"^\ufeff?{_GAP}(?P<name>{_NAME})(?:{_GAP}[\u2014\u2013]{_GAP}|{_SPACE}{{2,4}}|,{_SPACE}\[|,?{_SPACE}(?=\d{{1,4}}[./-]))"
    rf"(?:(?P<near>today|yesterday|heute|gestern)(?:{_SPACE}(?:at|um))?{_SPACE})?(?=\d){_TIMESTAMP}\]?{_GAP}$",
    re.MULTILINE | re.IGNORECASE,
)
"""A header above a message copied from Discord or Slack: "Ana — 01/05/2024 10:32"."""
BLANK = re.compile(r"\r?\n[ \t]*\r?\n")
SNIFF_BYTES = 262_144


class TranscriptParser:
    """Parser for text and Markdown files that are structured like a conversation."""

    def can_parse(self, name: str, data: bytes) -> bool:
        """Return whether the file is in this format."""
        if get_suffix(name) not in MARKDOWN_SUFFIXES | TEXT_SUFFIXES:
            return False
        return _detect_turn_pattern(decode_head(data, SNIFF_BYTES)) is not None

    def parse(self, name: str, data: bytes, options: ParseOptions) -> ParsedDocument:
        """Parse each turn as an item, which ends with its paragraph or at the next header.

        A time without a date uses the preceding date line or the document's date. Without either, the item is undated.
        """
        text, is_verbatim = decode_text(name, data)
        pattern = _detect_turn_pattern(decode_head(data, SNIFF_BYTES))
        skipped = Counter[str]()
        items = [] if pattern is None else list(_Dialogue(name, text, pattern, options).items(skipped))
        if not items:
            raise no_messages_error(name, skipped)
        return ParsedDocument(
            name=name,
            media_type="text/plain",
            text=text,
            text_is_upload=is_verbatim,
            source="transcript",
            dated=find_header_date(text, options.now.date()),
            items=tuple(items),
        ).with_skipped(skipped)


class _Turn(NamedTuple):
    match: re.Match[str]
    start: int
    end: int


class _Dialogue:
    def __init__(self, name: str, text: str, pattern: re.Pattern[str], options: ParseOptions) -> None:
        self._matches = _filter_turns(list(pattern.finditer(text)))
        check_message_limit(name, len(self._matches))
        self._text, self._pattern, self._intake = text, pattern, options
        self._zone = ZoneInfo(options.timezone)
        self._today = options.now.astimezone(self._zone).date()

    def items(self, skipped: Counter[str]) -> Iterator[Item]:
        turns = list(self._iter_turns())
        stamps = [numbers for turn in turns if (numbers := _find_date_parts(turn.match)) is not None]
        marks = {turn.match["mark" if turn.match["a"] else "mark2"] for turn in turns if _find_date_parts(turn.match)}
        hints: list[DateOrder | None] = ["dmy" if marks - {"/"} else None, guess_order_from_zone(self._intake.timezone)]
        order = infer_date_order(stamps, self._today, hints)
        day = _to_naive_midnight(find_header_date(self._text, self._today))
        chars = position = 0
        for turn in turns:
            skipped[SkipReason.STRAY_LINE] += count_lines(self._text[chars : turn.match.start()])
            day = self._find_date_heading(chars, turn.match.start(), day)
            position += len(self._text[chars : turn.start].encode())
            body = self._text[turn.start : turn.end]
            size = len(body.encode())
            at = self._parse_time(turn.match, order, day)
            author = clean_name(_get_speaker(turn.match))
            own = True if author.casefold() in SELF_LABELS else None
            yield build_item(ExportedMessage(author, body, at, own=own), position, position + size)
            chars, position = turn.end, position + size
        skipped[SkipReason.STRAY_LINE] += count_lines(self._text[chars:])

    def _iter_turns(self) -> Iterator[_Turn]:
        found = self._matches
        for number, one in enumerate(found):
            start, end = one.end(), found[number + 1].start() if number + 1 < len(found) else len(self._text)
            if self._pattern is TURN and (gap := BLANK.search(self._text, start, end)):
                end = gap.start()
            body = self._text[start:end]
            start, end = start + len(body) - len(body.lstrip()), start + len(body.rstrip())
            if start < end:
                yield _Turn(one, start, end)

    def _find_date_heading(self, start: int, end: int, day: datetime | None) -> datetime | None:
        """Return the last date heading ("## 1 May 2024") in the range, or else `day`."""
        for line in self._text[start:end].splitlines() if end - start < 2_000 else ():
            leading = parse_leading_date(line, self._today) if any(map(str.isdigit, line)) else None
            if leading is not None and not line[leading[1] :].strip(" \t#*_=-.:"):
                day = _to_naive_midnight(leading[0])
        return day

    def _parse_time(self, match: re.Match[str], order: DateOrder, day: datetime | None) -> datetime | None:
        if (numbers := _find_date_parts(match)) is not None and (own := build_date(numbers, order)) is not None:
            day = _to_naive_midnight(own)
        if day is None or (match.re is HEADER and match["near"]):  # "Today" has no known reference date.
            return None
        clock = None if not _has_time(match) else build_time(match) if match["hour"] else build_time(match, "2")
        return local_to_utc(day if clock is None else datetime.combine(day, clock), self._zone)


def _to_naive_midnight(when: Moment | None) -> datetime | None:
    return None if when is None else datetime(when.year, when.month, when.day)  # noqa: DTZ001


def _find_date_parts(match: re.Match[str]) -> DateParts | None:
    if match["a"] is None and match.re is TURN and match["a2"] is not None:
        return int(match["a2"]), int(match["b2"]), int(match["c2"])
    return None if match["a"] is None else get_date_parts(match)


def _get_speaker(match: re.Match[str]) -> str:
    return match["name"] or match["nick"]


def _detect_turn_pattern(text: str) -> re.Pattern[str] | None:
    """Return the pattern of the text's turns, or None if it is not a conversation."""
    return next((pattern for pattern in (HEADER, TURN) if _is_conversation(text, list(pattern.finditer(text)))), None)


def _is_conversation(text: str, turns: list[re.Match[str]]) -> bool:
    """Return whether at least two people speak repeatedly, in sentences, on most lines."""
    keys = sum(is_field_name(name) for name in map(_get_speaker, turns))
    if keys > len(turns) * 0.2:
        return False
    turns = _filter_turns(turns)
    speakers = Counter(_get_speaker(turn).casefold() for turn in turns)
    if len(speakers) < 2 or any(len(name) < 2 for name in speakers):
        return False
    has_times = sum(map(_has_time, turns)) >= 0.8 * len(turns)
    repeat_speakers = sum(count > 1 for count in speakers.values())
    if (
        repeat_speakers < (1 if has_times or all(map(_is_full_name, map(_get_speaker, turns))) else 2)
        or len(turns) < (3 if has_times else 1.5 * len(speakers))
        or _is_record_list(turns)
    ):
        return False
    bodies = [_get_body(text, turns, number) for number in range(len(turns))]
    conversational = sum(is_conversational(body) for body in bodies)
    return _is_mostly_turns(text, turns) and conversational >= (0.3 if has_times else 0.5) * len(turns)


def _filter_turns(turns: list[re.Match[str]]) -> list[re.Match[str]]:
    """Drop lines that only resemble a turn, such as "one thing: ..." or "Budget: 300".

    A one-time speaker must be capitalised. If most turns have a time, all must.
    """
    frequency = Counter(map(_get_speaker, turns))
    names = {name for name, count in frequency.items() if not is_field_name(name) and _is_name(name, count)}
    named_turns = [turn for turn in turns if _get_speaker(turn) in names]
    if sum(map(_has_time, named_turns)) < 0.8 * len(named_turns):
        return named_turns
    return [turn for turn in named_turns if _has_time(turn)]


def _is_full_name(name: str) -> bool:
    return " " in name and all(word[0].isupper() for word in name.split())


def _is_name(name: str, frequency: int) -> bool:
    return frequency > 1 or all(not word[0].islower() for word in name.split())


def _has_time(turn: re.Match[str]) -> bool:
    return turn["hour"] is not None or (turn.re is TURN and turn["hour2"] is not None)


def _get_body(text: str, turns: list[re.Match[str]], number: int) -> str:
    end = turns[number + 1].start() if number + 1 < len(turns) else len(text)
    return text[turns[number].end() : min(end, turns[number].end() + 400)].strip()


def _is_record_list(turns: list[re.Match[str]]) -> bool:
    """Return whether three or more labels repeat in a fixed order, like fields of records."""
    names = [_get_speaker(turn).casefold() for turn in turns]
    period = names.index(names[0], 1) if names[0] in names[1:] else 0
    return period > 2 and all(name == names[number % period] for number, name in enumerate(names))


def _is_mostly_turns(text: str, turns: list[re.Match[str]]) -> bool:
    """Return whether turns make up half of the lines and there is at most one heading."""
    lines = [line for line in text.splitlines() if line.strip()]
    headings = sum(line.startswith("#") and not any(map(str.isdigit, line)) for line in lines)
    turn_lines = len(turns) * 2 if turns[0].re is HEADER else len(turns)
    return headings < 2 and turn_lines >= 0.5 * len(lines)
