"""Separate an email's new text from the messages that it quotes or forwards.

Detection uses structure, not wording, so it works in any language: an attribution line with a date, a person and a
colon, a block of header fields, or a title between dashes.
"""

import re
import unicodedata
from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from typing import NamedTuple

from ingestion.parsers.chats.messages import remove_quote_marks
from ingestion.parsers.dates.written_dates import find_dates
from parley.text.words import LETTERS

QUOTE_PREFIX = ">"
"""Starts a quoted line."""

_MAX_LINES = 6_000  # Per email.
_MAX_HEADER_LENGTH = 400  # Of one line, and of a multi-line attribution.
_MAX_HEADER_LINES = 5
_MAX_FIELDS = 12
_MAX_QUOTED_LINES = 200
_FULL_HEADER_FIELDS = 4  # fields: from, date, to, subject
_MAX_TIMESTAMP_LENGTH = 36  # chars of "Saturday, 13.06.2026 08:01:12 PM"
_ADDRESS = re.compile(r"(?<![^\s<>()\[\]@:,;\"'])[^\s<>()\[\]@:,;\"']{1,64}+@[\w-]{1,63}+(?:\.[\w-]{1,63}+){1,8}")
_BRACKETED = re.compile(rf"<\s?(?:mailto:)?{_ADDRESS.pattern}")
_DATE = re.compile(r"(?<![\d:+-])(?:\d{4}(?![\d:])|\d{1,2}[./-]\s?\d{1,2}[./-]\s?\d{2}(?!\d))")
_TIME = re.compile(r"(?<![\d.:])\d{1,2}\s?[:.hH時时시]\s?\d{2}(?![\d/-]|\.\d{4})")
_FIELD = re.compile(r"[*_]{0,2}(?P<label>[^\W\d_][^\d:<>@*]{0,24}?)\s?[*_]{0,2}\s?:[*_]{0,2}(?!//)\s*(?P<value>.*)")
_QUOTED_LINE = re.compile(r"(?:[^\W\d_]{1,4})?>")
"""Some clients put the author's initials before the ">"."""
_RULE = re.compile(r"[-_=*\u2013\u2014\u2500\s]{5,}")
_TITLED_DIVIDER = re.compile(
    r"\*?(?P<dashes>[-\u2013\u2014]{2,}+)(?P<title>[^-\u2013\u2014]{3,200}+(?:-[^-]{1,60}+){0,8})[-\u2013\u2014]{2,}\*?"
)
_INLINE_DIVIDER = re.compile(
    rf"(?<![-_])(?:-{{4,}}+[^-]{{3,60}}+-{{4,}}+|_{{8,}}+)\s*+[^\W\d_][^\d:]{{0,24}}:[^@]{{0,100}}?{_ADDRESS.pattern}"
)
"""A divider with the quoted headers on the same line, as Yahoo and Android write it."""
_MIN_DIVIDER_DASHES = 5  # Handwritten headings use fewer.
_SENTENCE_END = re.compile(r"(?:(?<![\d.]\d)(?<!^\d)\.|[!?:。])$")
"""Excludes the period after a day number."""
_FULL_WIDTH = 60  # Clients do not wrap quoted lines much shorter than this.
_LOST_LINE_BREAK = re.compile(r"(>[^<>:\n]{0,40}:)[ \t]+|[ \t]{3,}|(?<=[.!?])[ \t]+|[ \t]+(?=[^\W\d_]{2,15}: )")
"""Likely line breaks: after an attribution, at wide gaps, between sentences and before fields."""
_SUBJECT_PREFIX = re.compile(r"^(?:[^\W\d_]{1,5}(?:\[\d+\])?\s?:\s*)+")


class EmailContext(NamedTuple):
    """The headers of an email that help to recognise quotations in its body.

    Attributes:
        people: Display names, sender first.
        is_reply: Whether it refers to an earlier email. None if unknown.
        addresses: Email addresses, sender first.
        sent: The date of sending.
    """

    people: tuple[str, ...] = ()
    subject: str = ""
    is_reply: bool | None = None
    addresses: tuple[str, ...] = ()
    sent: date | None = None

    def normalize(self) -> "EmailContext":
        """Return a case-folded copy in which a subject prefix such as "Re:" is removed and sets `is_reply`."""
        is_reply = True if _SUBJECT_PREFIX.match(self.subject) else self.is_reply
        addresses = tuple(map(str.casefold, self.addresses))
        return self._replace(subject=_normalize_subject(self.subject), is_reply=is_reply, addresses=addresses)


EMPTY_CONTEXT = EmailContext()


def strip_quoted_text(text: str, context: EmailContext = EMPTY_CONTEXT) -> str:
    """Remove trailing quoted emails, keeping inline replies and the quoted lines they answer.

    If the text below an attribution has no ">" prefixes, everything from there on is dropped. A quotation
    stays if nothing suggests that it is from another email: the sender may have set off their own words.
    """
    lines = text.splitlines()[:_MAX_LINES]
    plain = [_normalize_line(line) for line in lines]
    marked = _flag_quoted_lines(plain)
    body = _Body(plain, marked, list(map(_tokenize, context.people)), context.normalize())

    headers: set[int] = set()
    for index, line in enumerate(plain):
        if not line or marked[index]:
            continue
        if (run_in := _INLINE_DIVIDER.search(lines[index])) is not None:
            return _join_new_lines([*lines[:index], lines[index][: run_in.start()]], marked, headers, index + 1)
        if body.is_divider(index) and body.has_quoted_header_below(index):
            headers.add(index)
            continue
        if body.is_divider(index) or body.is_header(index) or body.is_lotus_header(index):
            return _join_new_lines(lines, marked, headers, _rewind_introduction(plain, index))
        if (above := body.find_attribution(index)) is not None:
            if not body.is_quoted_below(index):
                return _join_new_lines(lines, marked, headers, above)
            headers.update(range(above, index + 1))

    new_text = _join_new_lines(lines, marked, headers, len(lines))
    quotes_no_mail = body.context.is_reply is False and not headers and not _ADDRESS.search(text)
    return "\n".join(lines).strip() if new_text and quotes_no_mail and any(marked) else new_text


def find_quoted_mail(text: str, new_text: str, context: EmailContext) -> str:
    """Return the email that is quoted below a reply, without its header and its own quotations.

    It is empty if there is none, or if the sender quotes themselves.

    Args:
        text: The whole body.
        new_text: What `strip_quoted_text` leaves of it.
    """
    new_words = len(new_text.split())
    below = "".join(text.split(maxsplit=new_words)[new_words:])
    lines = [_normalize_line(line) for line in remove_quote_marks(below).splitlines()[:_MAX_QUOTED_LINES]]
    body = _Body(lines, _flag_quoted_lines(lines), list(map(_tokenize, context.people)), context.normalize())
    writer, start = body.split_header()
    if body.names_sender(writer):
        return ""
    return strip_quoted_text("\n".join(lines[start:]), context)


def strip_flattened_quotes(text: str, context: EmailContext = EMPTY_CONTEXT) -> str:
    """Apply `strip_quoted_text` to text that lost its line breaks. Text without quotes is unchanged."""
    broken = strip_quoted_text(_LOST_LINE_BREAK.sub(lambda gap: f"{gap[1] or ''}\n", text), context)
    return text if "".join(broken.split()) == "".join(text.split()) else broken


class _Body(NamedTuple):
    """An email's normalised lines. `names` holds the words of each participant's name, sender first."""

    lines: Sequence[str]
    quoted: Sequence[bool]
    names: Sequence[set[str]]
    context: EmailContext

    def find_attribution(self, end: int) -> int | None:
        """Return the index of the first line of the "On ... wrote:" attribution that ends at line `end`, or None."""
        if not self.lines[end].endswith(":"):
            return end if self._is_attribution_without_colon(end) else None

        text = ""
        start = end
        signals: frozenset[str] = frozenset()
        for index in range(end, max(end - _MAX_HEADER_LINES, -1), -1):
            line = self.lines[index]
            ended = not line or self.quoted[index] or (index < end and _SENTENCE_END.search(line))
            if ended or len(text) + len(line) > _MAX_HEADER_LENGTH:
                break
            text = f"{line} {text}"
            if (more := self._find_signals(text)) > signals:
                start = index
                signals = more
        return start if self._has_enough_signals(signals, start, end) else None

    def split_header(self) -> tuple[str, int]:
        """Return the words that say who wrote a quoted email, and the index of the line at which its text starts.

        Without a header or an "On ... wrote:" line at the top, return ("", 0).
        """
        for index, line in enumerate(self.lines[:_MAX_HEADER_LINES]):
            if self.is_header(index):
                end = index
                while end < len(self.lines) and (self.lines[end] or self.is_header(end + 1)):
                    end += 1
                return line, end
            if (start := self.find_attribution(index)) is not None:
                return " ".join(self.lines[start : index + 1]), index + 1
        return "", 0

    def names_sender(self, text: str) -> bool:
        """Return whether a text has the sender's address or, if it has no address, their name."""
        if _ADDRESS.search(text):
            return self._is_sender(text)
        return any(name and name <= _tokenize(text) for name in self.names[:1])

    def _find_signals(self, text: str) -> frozenset[str]:
        """Return which parts of an "On ... wrote:" line the text contains.

        They are "day", "clock", a participant's "name", an email "address", and "bracket" for an address after "<".
        """
        match = {
            "day": _DATE.search(text),
            "clock": _TIME.search(text),
            "name": self._mentions_participant(text),
            "address": _ADDRESS.search(text),
            "bracket": _BRACKETED.search(text),
        }
        return frozenset(signal for signal, present in match.items() if present)

    def _has_enough_signals(self, signals: frozenset[str], start: int, end: int) -> bool:
        """Return whether lines `start` to `end` introduce a quoted email, given their result of `_find_signals`.

        Above quoted lines, a time or a person is enough. Otherwise it usually takes both, and more if the email is no
        reply.
        """
        when = signals & {"day", "clock"}
        who = signals & {"name", "address"}
        if self.is_quoted_below(end):
            return bool(when or who)
        if self.context.is_reply is False:  # Require more evidence in an email that is not a reply.
            is_short = start > 0 and len(_tokenize(self.lines[end])) < 4  # "Ben Hall wrote:"
            return bool(who) and (len(when) > 1 or ("name" in signals and is_short))

        if when and who:
            return True
        if who:  # "Dear Tom Reed:" begins a mail, "Tom Reed wrote:" a quotation
            return start > 0 and ("name" in signals or ("bracket" in signals and bool(self.context.is_reply)))
        return bool(when) and start == end and bool(self.context.is_reply) and self._is_past(end, default=len(when) > 1)

    def _is_past(self, index: int, *, default: bool) -> bool:
        """Return whether a line's date is no later than the email's, or `default` if unknown."""
        if self.context.sent is None:
            return default
        found = find_dates(self.lines[index], self.context.sent)
        days = [date(when.year, when.month, when.day) for _, _, when in found]
        return min(days) <= self.context.sent if days else default

    def _is_attribution_without_colon(self, index: int) -> bool:
        """Return whether a line that ends without a colon introduces a quoted email.

        It must stand alone, be no sentence, and have a date and a bracketed address or, in a reply, a past time.
        """
        line = self.lines[index][:_MAX_HEADER_LENGTH]
        is_blank_above = index == 0 or not self.lines[index - 1]
        is_blank_below = index + 1 == len(self.lines) or not self.lines[index + 1]
        if not (is_blank_above and is_blank_below) or _SENTENCE_END.search(line):
            return False

        if {"day", "bracket"} <= self._find_signals(line):
            return True
        return index > 0 and self._has_quoted_timestamp(index, default=False)

    def _has_quoted_timestamp(self, index: int, *, default: bool = True) -> bool:
        """Return whether this is a reply, and the line has a time and a date no later than the email's.

        `default` is the answer if the two dates cannot be compared.
        """
        if not self.context.is_reply:
            return False
        signals = self._find_signals(self.lines[index][:_MAX_HEADER_LENGTH])
        return {"day", "clock"} <= signals and self._is_past(index, default=default)

    def _mentions_participant(self, text: str) -> bool:
        """Return whether a text has the full name or the address of the sender or of a recipient."""
        words = _tokenize(text)
        plain = text.casefold()
        named = any(len(name) > 1 and name <= words for name in self.names)
        return named or any(address in plain for address in self.context.addresses)

    def is_quoted_below(self, index: int) -> bool:
        """Return whether the next line with text is quoted."""
        below = next((number for number in range(index + 1, len(self.lines)) if self.lines[number]), None)
        return below is not None and self.quoted[below]

    def has_quoted_header_below(self, index: int) -> bool:
        """Return whether the next line with text is a quoted address field, so that ">" marks all of that email."""
        below = next(filter(None, self.lines[index + 1 :]), "")
        is_field = _FIELD.fullmatch(below.lstrip("> ")[:_MAX_HEADER_LENGTH]) is not None
        return below.startswith(QUOTE_PREFIX) and is_field and _ADDRESS.search(below) is not None

    def is_header(self, index: int) -> bool:
        """Return whether a quoted email's header fields start at this line.

        They are known by their values, such as people, a timestamp and this email's subject, since labels are
        translated.
        """
        fields = list(self._iter_field_values(index))
        if len(fields) < 2:
            return False
        field_lines = range(index, index + len(fields))
        if len(fields) >= _FULL_HEADER_FIELDS and any(map(self._has_quoted_timestamp, field_lines)):
            return True

        has_date = any(_DATE.search(field) and _TIME.search(field) for field in fields)
        people = [field for field in fields if _ADDRESS.search(field) is not None or self._is_participant(field)]
        has_subject = any(map(self._is_subject, fields))
        if all(map(self._is_sender, people)) and not (has_date and self.context.is_reply):
            return has_date and has_subject  # Fields that name only the sender are probably their own list.
        return (len(fields) >= 3 and len(people) >= 2) or has_date + bool(people) + has_subject >= 2

    def _is_participant(self, value: str) -> bool:
        """Return whether a field's words are all part of the full name of the sender or of one recipient."""
        words = _tokenize(value)
        return bool(words) and any(len(name) > 1 and words <= name for name in self.names)

    def _is_sender(self, value: str) -> bool:
        """Return whether a field has the sender's address or, if it has no address, only words of their name."""
        match = _ADDRESS.search(value)
        if match is not None:
            return match[0].casefold() in self.context.addresses[:1]
        return bool(self.names) and _tokenize(value) <= self.names[0]

    def _is_subject(self, value: str) -> bool:
        """Return whether a field repeats the email's subject, ignoring prefixes such as "Re:"."""
        return bool(self.context.subject) and _normalize_subject(value) == self.context.subject

    def is_lotus_header(self, index: int) -> bool:
        """Return whether Lotus Notes' header of a quoted email starts at this line.

        It is "Ben Hall ---13.06.2026 20:01---", or a name with a timestamp and this email's subject below it.
        """
        within = self.lines[index][:_MAX_HEADER_LENGTH].split("---", 2)
        if len(within) > 2:
            return bool(within[0].strip()) and _is_timestamp(within[1])
        if self.context.is_reply is False or index + 1 == len(self.lines) or not _is_timestamp(self.lines[index + 1]):
            return False
        below = self.lines[index + 2 : index + 2 + 2 * _MAX_FIELDS]
        return any(self._is_subject(value) for line in below for value in (line, line.partition(":")[2]))

    def _iter_field_values(self, index: int) -> Iterator[str]:
        """Yield header values from this line on, allowing one blank line between them."""
        value = None
        for number in range(index, min(index + 2 * _MAX_FIELDS, len(self.lines))):
            line = self.lines[number]
            if (field := _FIELD.fullmatch(line[:_MAX_HEADER_LENGTH])) is not None:
                if value is not None:
                    yield value
                value = field["value"]
            elif value is None or not (_ADDRESS.search(line) if line else self.lines[number - 1]):
                break
            else:
                value += f" {line}"
        if value is not None:
            yield value

    def is_divider(self, index: int) -> bool:
        """Return whether this line is a rule or a title like "-----Original Message-----" above a quoted email."""
        line = self.lines[index]
        following = range(index + 1, min(index + 4, len(self.lines)))
        below = next((number for number in following if self.lines[number]), index)
        next_line = self.lines[below]
        has_headers = below > index and bool(_FIELD.fullmatch(next_line) or _ADDRESS.search(next_line))
        if _RULE.fullmatch(line):
            return has_headers and (self.is_header(below) or len(list(self._iter_field_values(below))) > 1)

        titled = _TITLED_DIVIDER.fullmatch(line[:_MAX_HEADER_LENGTH])
        if titled is None or not any(map(str.isalpha, titled["title"])):
            return False
        if self.context.is_reply is False:
            return self.is_header(below) or _ADDRESS.search(line) is not None
        return has_headers or len(titled["dashes"]) >= _MIN_DIVIDER_DASHES or _ADDRESS.search(line) is not None


def _tokenize(text: str) -> set[str]:
    """Return the distinct case-folded words of a text."""
    return set(LETTERS.findall(text.casefold()))


def _is_timestamp(text: str) -> bool:
    """Return whether the text is little more than a date and a time."""
    return len(text) < _MAX_TIMESTAMP_LENGTH and _DATE.search(text) is not None and _TIME.search(text) is not None


def _normalize_line(line: str) -> str:
    """Apply NFKC and remove invisible formatting characters."""
    if line.isascii():
        return line.strip()
    seen = "".join(letter for letter in line[: _MAX_HEADER_LENGTH * 2] if unicodedata.category(letter) != "Cf")
    return unicodedata.normalize("NFKC", seen).strip()


def _flag_quoted_lines(lines: Sequence[str]) -> list[bool]:
    """Flag quoted lines, including wrapped continuations that lost their prefix."""
    marked = [_QUOTED_LINE.match(line) is not None for line in lines]
    for index in range(1, len(lines)):
        above = "".join(lines[max(index - 2, 0) : index])
        if marked[index] and lines[index - 1] and not marked[index - 1] and above.count("<") > above.count(">"):
            marked[index] = False  # the end of an address that began on a line above

    for index in range(1, len(lines) - 1):
        above = lines[index - 1]
        broken = len(above) >= _FULL_WIDTH > len(lines[index]) > 0 and _SENTENCE_END.search(above) is None
        marked[index] = marked[index] or (broken and marked[index - 1] and lines[index + 1].startswith(QUOTE_PREFIX))
    return marked


def _rewind_introduction(lines: Sequence[str], end: int) -> int:
    """Return the line index `end`, moved back over what only introduces the quoted email that starts there.

    That is blank lines, rules, and one short line such as "Begin forwarded message:".
    """
    index = end
    while index > 0 and (not lines[index - 1] or _RULE.fullmatch(lines[index - 1])):
        index -= 1
    alone = index > 0 and (index == 1 or not lines[index - 2])
    announces = alone and lines[index - 1].endswith(":") and len(lines[index - 1].split()) <= 6
    return index - 1 if announces else index


def _normalize_subject(subject: str) -> str:
    """Return a subject case-folded and without prefixes such as "Re:"."""
    return _SUBJECT_PREFIX.sub("", subject.strip()).casefold()


def _join_new_lines(lines: Sequence[str], marked: Sequence[bool], headers: Iterable[int], end: int) -> str:
    """Join the lines before `end`, without those at the indexes `headers` and without trailing quoted lines.

    `marked` says which lines are quoted. They get a ">" if they lack one.
    """
    dropped = set(headers)
    kept: list[str] = []
    for index, line in enumerate(lines[:end]):
        if index not in dropped:
            quoted = marked[index] and not line.lstrip().startswith(QUOTE_PREFIX)
            kept.append(f"{QUOTE_PREFIX} {line.strip()}" if quoted else line)

    while kept and (not kept[-1].strip() or kept[-1].lstrip().startswith(QUOTE_PREFIX)):
        kept.pop()
    return re.sub(r"\n{3,}", "\n\n", "\n".join(line for line in kept if line.strip() != QUOTE_PREFIX)).strip()
