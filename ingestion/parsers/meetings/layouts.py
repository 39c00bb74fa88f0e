"""Parse meeting transcripts that are saved as JSON, or as text with a header above each turn."""

import re

from ingestion.extraction.attribution import is_person_name
from ingestion.parsers.base import ParsedDocument, ParseOptions
from ingestion.parsers.documents.text import MARKDOWN_SUFFIXES, TEXT_SUFFIXES, decode_head, decode_text, get_suffix
from ingestion.parsers.json_fields import Record, as_records, get_first, get_str, try_parse_json
from ingestion.parsers.meetings.turns import SpokenTurn, build_meeting_document
from ingestion.parsers.text_builder import clean_text
from parley.text.temporal.written_dates import find_header_date

_SNIFF_BYTES = 262_144
_NAME = r"(?P<name>[^\s:\[*][^\n:!?*]{0,70}?)"
_OFFSET = r"(?P<offset>\d{1,3}:\d\d(?::\d\d)?)"
_HEADERS = tuple(
    re.compile(rf"^[ *]{{0,3}}{header}[ *]{{0,3}}$", re.MULTILINE)
    for header in (
        rf"[\d:.]{{5,12}} --> [\d:.]{{5,12}}\n{_NAME}(?=\n\S)",  # Teams, until 2023
        rf"\[{_NAME}\] \d\d:\d\d:\d\d",  # Zoom's saved captions
        rf"{_NAME}[ \t\xa0*|-]{{1,6}}[(\[]?{_OFFSET}[)\]]?:?",  # Teams, Otter, Rev, Fireflies
        rf"[@\[]?{_OFFSET}\]?[ |-]{{1,3}}{_NAME}:?",  # Fathom, Gong, Word's Transcribe
    )
)
_MEET_PREAMBLE = re.compile(r"^[#* ]*Attendees[* ]*\n+.+\n+[#* ]*Transcript[* ]*$", re.MULTILINE)
_MEET_LABEL = re.compile(rf"^\**{_NAME}\**:\** ", re.MULTILINE)
_NUMBERED_SPEAKER = re.compile(
    r"^[ *#\[(]{0,5}(?P<name>Speaker[ _]?(?:\d{1,2}|[A-Z]))[\])*]{0,2}(?::\**|$)", re.MULTILINE | re.IGNORECASE
)
_NAME_LINE = re.compile(r"(?:\A|(?<=\n\n))\**(?P<name>\w+(?: [\w'-]+){0,2}):?\**(?=\n\S)")
_SPEAKER_KEYS = ("speakerDisplayName", "speaker_name", "speakerName", "speaker", "participant")
_TURN_LIST_KEYS = ("entries", "utterances", "segments", "sentences", "transcript", "results.utterances")
_TEXT_KEYS = ("text", "sentence", "transcript", "words")
_SPEAKER_KEY = re.compile(rf'"(?:{"|".join(_SPEAKER_KEYS)})"\s*:')


class MeetingTextParser:
    """Parser for text in which a line with a name, and usually a time, starts each turn."""

    def can_parse(self, name: str, data: bytes) -> bool:
        """Return whether the file is in this format."""
        is_text = get_suffix(name) in MARKDOWN_SUFFIXES | TEXT_SUFFIXES
        return is_text and bool(_find_headers(_normalize(decode_head(data, _SNIFF_BYTES))))

    def parse(self, name: str, data: bytes, options: ParseOptions) -> ParsedDocument:
        """Parse one item per turn. The text above the first turn has no author, and dates the meeting."""
        text = _normalize(decode_text(name, data)[0])
        headers = _find_headers(text)
        first, *ends = *(header.start() for header in headers), len(text)
        turns = [SpokenTurn(each["name"], text[each.end() : end]) for each, end in zip(headers, ends, strict=True)]
        document = build_meeting_document(name, "text/plain", [SpokenTurn("", text[:first]), *turns], options)
        return document.replace(dated=find_header_date(text[:first], options.now.date()))


class MeetingJsonParser:
    """Parser for lists of a speaker and a text, as from Teams, Fireflies, AssemblyAI and WhisperX."""

    def can_parse(self, name: str, data: bytes) -> bool:
        """Return whether the file is in this format."""
        if get_suffix(name) != ".json" or not _SPEAKER_KEY.search(decode_head(data, _SNIFF_BYTES)):
            return False
        return any(turn.speaker and turn.text for turn in _read_json_turns(data))

    def parse(self, name: str, data: bytes, options: ParseOptions) -> ParsedDocument:
        """Parse one item per turn."""
        turns = _read_json_turns(data)
        document = build_meeting_document(name, "application/json", turns, options)
        return document.with_skipped({"Entries without text": sum(not turn.text for turn in turns)})


def _normalize(text: str) -> str:
    return clean_text(text.removeprefix("\ufeff"))


def _find_headers(text: str) -> list[re.Match[str]]:
    """Unlike a timetable, a transcript starts at minute zero. Unlike a list of chapters, it has text in between."""
    if preamble := _MEET_PREAMBLE.search(text[:5_000]):
        return list(_MEET_LABEL.finditer(text, preamble.end()))
    for pattern in _HEADERS:
        headers = [header for header in pattern.finditer(text) if not _is_sentence(header)]
        while headers and not headers[0].groupdict().get("offset", "0:").startswith(("0:", "00:")):
            del headers[0]  # The title's date and time.
        if len(headers) > 1 and text[headers[0].end() : headers[1].start()].strip():
            return headers
    return _find_untimed_headers(text)


def _find_untimed_headers(text: str) -> list[re.Match[str]]:
    """Find speakers that a program has numbered, or names above paragraphs. Unlike headings, speakers take turns."""
    named = [each for each in _NAME_LINE.finditer(text) if each["name"].istitle()]
    names = {each["name"] for each in named}
    if 1 < len(names) < len(named) and 2 * sum(map(is_person_name, names)) >= len(names):
        return named
    numbered = list(_NUMBERED_SPEAKER.finditer(text))
    return numbered if len({each["name"] for each in numbered}) > 1 else []


def _is_sentence(header: re.Match[str]) -> bool:
    """Tell "Let us meet at 7:15" from "Ana Sousa 7:15" and "ana sousa  7:15"."""
    *others, last = header["name"].split()
    is_running_text = f"{last} {header.groupdict().get('offset')}" in header[0]
    return is_running_text and bool(others) and last.isalpha() and last.islower()


def _read_json_turns(data: bytes) -> list[SpokenTurn]:
    root = try_parse_json(data)
    lists = map(as_records, (root, *(get_first(root, key) for key in _TURN_LIST_KEYS)))
    return [SpokenTurn(_get_speaker(turn), _get_text(turn)) for turn in next(filter(None, lists), [])]


def _get_text(turn: Record) -> str:
    words = (get_str(word, "text") or get_str(word, "word") for word in as_records(turn.get("words")))
    return next(filter(None, (get_str(turn, key) for key in _TEXT_KEYS)), "") or " ".join(words)


def _get_speaker(turn: Record) -> str:
    speaker = get_first(turn, *_SPEAKER_KEYS)
    return str(speaker) if isinstance(speaker, str | int) else str(get_first(speaker, "name", "display_name") or "")
