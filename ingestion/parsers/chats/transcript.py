"""Turn a document that holds a conversation into items, whichever kind of file its text came from."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from datetime import date, datetime, time
from zoneinfo import ZoneInfo

from ingestion.extraction.attribution import is_thread
from ingestion.parsers.base import Item, ParsedDocument, ParseOptions, ReplyTo, SkipReason
from ingestion.parsers.chats.messages import (
    SELF_LABELS,
    ExportedMessage,
    build_item,
    check_message_limit,
    clean_name,
    local_to_utc,
    no_messages_error,
)
from ingestion.parsers.chats.timestamps import (
    DAY,
    TIME,
    DateOrder,
    build_date,
    build_time,
    get_date_parts,
    guess_order_from_zone,
    infer_date_order,
)
from ingestion.parsers.chats.zoom import is_reaction, read_reply
from ingestion.parsers.dates.written_dates import parse_leading_date
from ingestion.parsers.meetings.spoken_turn import SpokenTurn
from ingestion.parsers.meetings.turns import build_meeting_document, report_unnamed
from ingestion.speakers.labels import Layout
from ingestion.speakers.turns import GENERATED_LAYOUTS, TextTurn, find_turns, has_narrator, has_unknown_speakers
from parley.text.sentences import ByteOffsets

_FREE_TEXT_SOURCES = ("text", "office", "pdf", "picture", "website")
_DAY = re.compile(DAY)
_TIME = re.compile(rf"(?P<before>){TIME}\s?(?P<after>[AaPp]\.?[Mm]|)")
_UNKNOWN_LAYOUT = (
    "The layout of this file does not show who says what. If several people speak in it, start each turn with a name "
    "and a colon, or upload your own words separately."
)


def split_speakers(document: ParsedDocument, options: ParseOptions) -> ParsedDocument:
    """Give free text with several speakers one item per turn. Any other document is returned as it is.

    Text without a recognised speaker becomes an item without an author. In an unknown layout, that is all of it.
    For an LLM, a text stays whole unless its layout leaves no doubt, because only the uploader's items are read.

    Raises:
        RejectedInputError: If there are too many turns, or none with words.
    """
    text = document.text
    is_free_text = document.source in _FREE_TEXT_SOURCES and all(item.kind == "page" for item in document.items)
    if not is_free_text:
        return document

    turns = find_turns(text, options.names)
    is_note = not any(page.author or page.key for page in document.items)  # Unlike a page from the web.
    if options.has_llm and is_note and not _leaves_no_doubt(text, turns, options.names):
        return document.replace(items=())
    if is_thread(text):  # A forum's posts are told apart by `find_foreign_spans`.
        return document

    check_message_limit(document.name, len(turns))
    if not turns or has_narrator(text, turns):
        if not has_unknown_speakers(text, options.names):
            return document
        whole = build_item(ExportedMessage("", text, None), 0, len(text.encode()))
        warnings = (*document.warnings, _UNKNOWN_LAYOUT)
        return document.replace(source="transcript", items=(whole,), has_unknown_layout=True, warnings=warnings)

    skipped: Counter[str] = Counter()
    items = tuple(_build_items(document, turns, options, skipped))
    if not items:
        raise no_messages_error(document.name, skipped)

    if all(turn.label.layout is Layout.CAPTION for turn in turns if turn.label):
        cues = [SpokenTurn(item.author, item.text) for item in items]
        joined = build_meeting_document(document.name, document.media_type, cues, options)
        joined = joined.replace(dated=document.dated, saved_at=document.saved_at, skipped=document.skipped)
        return joined.with_skipped(skipped)
    return report_unnamed(document.replace(source="transcript", items=items)).with_skipped(skipped)


def _leaves_no_doubt(text: str, turns: Sequence[TextTurn], names: Sequence[str]) -> bool:
    """Return whether a meeting program has named the speakers, or all words have one and the uploader is among them."""
    labels = [turn.label for turn in turns if turn.label]
    if any(label.layout in GENERATED_LAYOUTS or label.is_direct for label in labels):
        return True

    own_names = {form.casefold() for name in names for form in (name, name.partition(" ")[0])}
    takes_part = any(label.name.casefold() in own_names for label in labels)
    unattributed = "".join(text[turn.start : turn.end] for turn in turns if turn.label is None)
    return takes_part and not any(map(str.isalpha, unattributed))


def _build_items(
    document: ParsedDocument, turns: Sequence[TextTurn], options: ParseOptions, skipped: Counter[str]
) -> Iterator[Item]:
    """Yield an item for each turn with words, and count the others in `skipped`."""
    offsets = ByteOffsets(document.text)
    earlier: set[str] = set()
    for (start, end, label), at in zip(turns, _date_turns(document, turns, options), strict=True):
        words = document.text[start:end].rstrip()
        end = start + len(words)
        words = words.lstrip()
        reply_to = None
        if label is None and not any(map(str.isalpha, words)):  # A rule, a date or a time.
            continue

        if label and label.stamp:
            if reply := read_reply(words, earlier):
                words = words[reply.start :]
                reply_to = ReplyTo(quote=reply.quote)
            elif is_reaction(words, earlier):
                skipped["Reactions"] += 1
                continue
        if not words:
            skipped[SkipReason.NO_TEXT] += 1
            continue

        earlier.add(words)
        author = clean_name(label.name) if label else ""
        own = True if author.casefold() in SELF_LABELS else None
        message = ExportedMessage(author, words, at, own=own, reply_to=reply_to)
        item = build_item(message, offsets[end - len(words)], offsets[end])
        yield item.replace(is_direct=True) if label and label.is_direct else item


def _date_turns(
    document: ParsedDocument, turns: Sequence[TextTurn], options: ParseOptions
) -> Iterator[datetime | None]:
    """Yield each turn's time in UTC, or None if it has no speaker or its day is unknown.

    A turn without a date takes that of the last date heading above it.
    """
    zone = ZoneInfo(options.timezone)
    today = options.now.astimezone(zone).date()
    stamps = [turn.label.stamp if turn.label else "" for turn in turns]
    order = _infer_order(stamps, today, options.timezone)

    heading: date | None = None
    for turn, stamp in zip(turns, stamps, strict=True):
        if turn.label is None:
            heading = _find_date_line(document.text[turn.start : turn.end], today) or heading
        if numeric := _DAY.search(stamp):
            day = build_date(get_date_parts(numeric), order)
        elif written := parse_leading_date(stamp, today):
            day = written[0]
        else:
            day = None if stamp[:1].isalpha() else heading  # "Today" has no known reference date.

        clock = _TIME.search(_DAY.sub("", stamp))
        time_of_day = (build_time(clock) if clock else None) or time()
        yield local_to_utc(datetime.combine(day, time_of_day), zone) if day and turn.label else None


def _infer_order(stamps: Sequence[str], today: date, zone: str) -> DateOrder:
    """Infer the order of day and month from a transcript's timestamps, their separators and the user's zone."""
    days = [day for stamp in stamps if (day := _DAY.search(stamp))]
    hints: list[DateOrder] = ["dmy" if any(day["mark"] != "/" for day in days) else guess_order_from_zone(zone)]
    return infer_date_order([get_date_parts(day) for day in days], today, hints)


def _find_date_line(text: str, today: date) -> date | None:
    """Return the date of the last line that holds only a date, such as "## 1 May 2024", or None."""
    for line in reversed(text.splitlines()):
        leading = parse_leading_date(line, today) if any(map(str.isdigit, line)) else None
        if leading and not line[leading[1] :].strip(" \t#*_=-.:"):
            return leading[0]
    return None
