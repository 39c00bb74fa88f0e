# ruff: noqa: E501, SIM905  word lists are read as one line
"""Find the lines that may start a turn, and tell a speaker's name from that of a field or the start of a sentence.

A label is recognised by what surrounds the name: a time, tabs, emphasis or punctuation. The name itself is free text.
Whether the labels of a text stand for speakers, and not for fields or headings, is decided in `turns.py`.
"""

import calendar
import re
from enum import Enum, auto
from functools import cache
from typing import NamedTuple

from parley.text.locale import get_locale, join_month_prefixes, join_patterns
from parley.text.quotation import FIRST_PERSON
from parley.text.words import load_given_names, split_words

_FIELD_NAMES = frozenset(
    """name date time when where who what why how place location venue city country address age born birthday email mail phone website url link title subject from to cc sent by author re
    note nb ps todo task done question answer q a pro con rating price cost total budget status type category tag topic summary description detail comment example tip warning important
    source version update edit correction id number item ingredient step method like dislike love hate hobby hobbies interest skill language education experience job work role company diet
    allergy allergies intolerance access availability available unavailable free busy favourite favorite attendee participant present absent agenda decision action result goal plan option reason problem
    solution issue breakfast lunch dinner drink food music sport travel transport hotel flight weather money health family home morning afternoon evening night today tomorrow week weekend
    input output error info debug chapter section page track artist album genre datum zeit wann wo wer ort adresse betreff von an titel thema notiz hinweis frage antwort preis kosten
    zutaten mag interessen sprachen beruf essen musik allergien ergebnis aufgabe""".split()
) | {name.lower() for name in (*calendar.day_name, *calendar.day_abbr, *calendar.month_name)}
_CHAT_WORDS = frozenset(
    "you your let ok okay yes yeah no nope hi hey hello thanks please lol haha du ja nein hallo danke oui non je sim nao si hola ciao".split()
)
_TITLES = frozenset({"mr", "mrs", "ms", "dr", "frau", "herr", "mum", "mom", "dad"})
_AFFILIATION = re.compile(r"(?<=.)(?:[(\[|/@]|,(?= \S+$)| [-\u2013\u2014] )")
_RELATIONS = join_patterns(get_locale("en").people)
_OTHER_PERSON = re.compile(rf"\b(?:he|she|his|her|their|guests?|{_RELATIONS}s?)\b", re.IGNORECASE)
_MAX_NAME_WORDS = 5

NUMBERED_SPEAKER = re.compile(r"speaker[ _]?(?:\d+|[a-z])", re.IGNORECASE)


def is_written_like_name(label: str) -> bool:
    """Check whether a label is one word, or a few with capitals at both ends. Pronouns or a company may follow."""
    words = _AFFILIATION.split(label)[0].split()
    if not 0 < len(words) <= _MAX_NAME_WORDS:
        return False
    return len(words) == 1 or not (words[0].islower() or words[-1].islower())


def is_person_name(label: str) -> bool:
    """Check whether a label starts with a title or a common given name."""
    return any(word in _TITLES or word in load_given_names() for word in split_words(label)[:1])


def is_about_others(text: str) -> bool:
    """Check whether a text mentions another person: "his", "my son" or "Mia's"."""
    owners = (word for word in text.split() if word.endswith("'s"))
    return _OTHER_PERSON.search(text) is not None or any(map(is_person_name, owners))


def is_field_name(label: str) -> bool:
    """Check whether the label before a colon is a field of a form ("Budget") and not a speaker."""
    last = "".join(split_words(label)[-1:]).rstrip("0123456789")
    return (
        bool(last)
        and not _FIELD_NAMES.isdisjoint({last, last.removesuffix("s")})
        and not (label.istitle() and is_person_name(label))
    )


def is_conversational(text: str) -> bool:
    """Check whether a text reads like a chat message and not like the value of a field.

    It does with over three words, a "?", "!" or emoji, the first person, or a word such as "thanks".
    """
    is_expressive = any(char in "?!" or char >= "\u2600" for char in text)
    return (
        len(text.split()) > 3 or is_expressive or bool(FIRST_PERSON.search(text) or _CHAT_WORDS & {*split_words(text)})
    )


class Layout(Enum):
    """Where a label puts the name."""

    ZOOM_CHAT = auto()
    CAPTION = auto()
    AFTER_TIME = auto()
    BEFORE_TIME = auto()
    TIMED_HEADER = auto()
    BOLD = auto()
    COLON = auto()
    BRACKETS = auto()
    OTHER_MARK = auto()
    LIST_ITEM = auto()
    OWN_LINE = auto()


class SpeakerLabel(NamedTuple):
    """The characters [start, end) at the start of a line that may name a speaker.

    Attributes:
        stamp: The date, time of day or position in a recording, as written. Empty if there is none.
        is_header: Nothing follows on its line, so that it stands above its text.
        is_direct: A note such as "(Direct Message)" or "(privat)" follows its recipient.
    """

    start: int
    end: int
    name: str
    stamp: str
    layout: Layout
    is_header: bool
    is_direct: bool


_GAP = r"[ \t\xa0\u202f\u200e\u200f\ufeff*_\\]{0,40}+"  # White space, and Markdown's emphasis and escapes.
_END = r"(?=\r?$)"
_DASH = r"[-\u2013\u2014|\u00b7\u2022]"
_COLON = r"(?::(?![/\d:=)])|\uff1a)"
_ENGLISH = get_locale("en")
_WEEKDAY = "|".join(name[:3].title() for name in _ENGLISH.weekdays)
_DAY = (
    rf"(?:(?:{_WEEKDAY})(?:\w{{0,3}}day)?,? )?"
    r"(?:\d{1,4}[./-]\d\d?[./-]\d{1,4}|\d\d?/\d\d?|\d\d?\.? [^\W\d]{3,9},? \d{4}"
    rf"|{join_month_prefixes([_ENGLISH])}[a-z]{{0,6}} \d\d?(?:, \d{{4}})?"
    r"|(?i:today|yesterday|heute|gestern))"
)
_CLOCK = r"\d{1,3}(?::\d\d?:\d\d?(?:[.,]\d{1,3})?|[:.]\d\d)(?!\d)(?:[ \xa0\u202f]?[AaPp]\.?[Mm]\b\.?|Z)?"
_MOMENT = rf"(?:{_DAY}(?:,? {{1,8}}|\t|T| at | um ))?{_CLOCK}(?:, {_DAY}| ?(?:-->|,|{_DASH}) ?{_CLOCK})?"
_LINK_TARGET = r"(?:(?<=\]) ?\([^()\n]{1,300}\)\)?)?"
_STAMP = rf"(?>[\[(<@_]{{0,3}}(?<![\d:])(?P<stamp>{_MOMENT})[\])>_]{{0,3}}{_LINK_TARGET}){_GAP}"
_NAME = rf"(?P<name>[^\s:*#>|-][^\n\t:*\uff1a]{{0,79}}?){_LINK_TARGET}{_GAP}"
_ANY_NAME = r"(?P<name>[^\t\n]{0,200}?)"
_BRACKETED_NAME = r"(?P<name><[^\n:<>]{1,80}>|\[[^\n:\[\]]{1,80}\]|\([^\n:()]{1,80}\)|\u3010[^\n:]{1,80}?\u3011)"
_HEADING = rf"(?:#{{1,6}} {_GAP})?"
_BULLET = rf"(?:[-+*\u2022.|]|\d{{1,3}}\.) {_GAP}"
_ZOOM_FROM_TO = {
    "From": "[Tt]o", "Von": "an", "De": "à|a|para", "Da": "a", "Van": "aan|naar", "Från": "till", "Od": "do",
    "\u041e\u0442": "кому", "開始": "に", "发件人": "对|至", "從": "對|至", "시작": "수신자",
}  # fmt: skip
_ZOOM_ADDRESSES = [rf"{by} {_ANY_NAME}(?: (?:{to}) (?P<to>[^\n:]{{1,120}}))?" for by, to in _ZOOM_FROM_TO.items()]
_COPIED_ZOOM_ADDRESS = rf"(?:[Ff]rom |(?=.{{1,80}} to Everyone)){_NAME}(?<= )to (?P<to>[^\n:]{{1,80}}?)"

_PATTERNS = (
    # 00:01:02<tab>Ana:<tab>
    (Layout.ZOOM_CHAT, rf"(?P<stamp>{_MOMENT})\t{_ANY_NAME}:\t"),
    # 10:01:02 From Ana to Everyone:
    *((Layout.ZOOM_CHAT, rf"{_STAMP}{address}[:\uff1a](?!\S)") for address in _ZOOM_ADDRESSES),
    # From Ana to Everyone 10:01 AM
    (Layout.TIMED_HEADER, rf"{_COPIED_ZOOM_ADDRESS}:?{_GAP}{_STAMP}:?{_GAP}{_END}"),
    # 0:0:1.0 --> 0:0:3.5, and the name below
    (Layout.CAPTION, rf"(?P<stamp>{_CLOCK}) --> {_CLOCK}\r?\n(?P<name>[^\n:]{{1,80}}?)(?<![,?!])(?=\r?\n\S)"),
    # [Ana] 10:01:02
    (Layout.CAPTION, rf"\[{_ANY_NAME}\] (?P<stamp>\d\d:\d\d:\d\d){_GAP}{_END}"),
    # [10:01] <ana>
    (Layout.AFTER_TIME, rf"{_STAMP}<[ @+]?{_ANY_NAME}>"),
    # 10:01<tab>Ana<tab>
    (Layout.AFTER_TIME, rf"(?P<stamp>{_MOMENT})[\t;]{_ANY_NAME}[\t;]"),
    # 10:01 AM from Ana to everyone:
    (Layout.AFTER_TIME, rf"{_STAMP}(?=from ){_COPIED_ZOOM_ADDRESS}{_COLON}"),
    # [10:01] Ana:
    (Layout.AFTER_TIME, rf"{_STAMP}{_DASH}?{_GAP}{_NAME}(?:{_COLON}|(?<=\*\* )(?=\w))"),
    (Layout.AFTER_TIME, rf"{_STAMP}{_DASH} {_NAME}(?<= ){_DASH} "),
    (Layout.AFTER_TIME, rf"(?P<stamp>(?=\d){_DAY}) {_NAME}{_COLON}"),
    # 10:01 - Ana
    (Layout.TIMED_HEADER, rf"{_HEADING}{_STAMP}{_DASH}?{_GAP}{_NAME}{_END}"),
    # <ana>, [Ana] or (Ana)
    (Layout.BRACKETS, rf"{_BRACKETED_NAME}(?![(:]|{_GAP}\W?\d+:\d){_GAP}{_DASH}?"),
    # Ana  10:01
    (Layout.TIMED_HEADER, rf"{_HEADING}{_NAME}(?:[,:]|{_DASH})?{_GAP}{_STAMP}:?{_GAP}{_END}"),
    # Ana [10:01]:
    (Layout.BEFORE_TIME, rf"{_NAME}(?::|{_DASH})?{_GAP}(?:(?=[\[(])|(?<=  )){_STAMP}(?::|{_DASH})?"),
    (Layout.BEFORE_TIME, rf"{_NAME}{_DASH}?{_GAP}{_STAMP}{_COLON}"),
    # Ana, and 10:01 AM below
    (Layout.TIMED_HEADER, rf"{_NAME}\r?\n(?=\d|\w+ \d){_STAMP}{_END}"),
    # **Ana** (Quay Press):
    (Layout.BOLD, rf"(?<=\*\*|__)(?P<name>[^\n*]{{1,80}}?)(?:\*\*|__){_GAP}(?:\([^()\n]{{1,60}}\))?(?:[:,;]|{_DASH})?"),
    # A colon without a name, or the mark with which captions change the speaker
    (Layout.COLON, r"(?P<name>)(?:: |>>(?![^\n:]{1,80}: ))"),
    # Ana:
    (Layout.COLON, rf"(?:>> ?)?{_NAME}{_COLON}"),
    # Mr. SOUSA.
    (Layout.OTHER_MARK, r"(?P<name>(?:[A-Z]\w{1,19}\.? ){0,3}[A-Z'-]{3,30})\. "),
    # Ana -, or any other sign that prose does not put after a word
    (Layout.OTHER_MARK, rf"{_NAME}(?:[^\w\s.,!?'\"\u2019\u201d()\[\]&+%`]{{1,3}} |(?<=\t))"),
    # Ana, alone on a line or as a heading
    (Layout.OWN_LINE, rf"{_HEADING}{_NAME}:?{_GAP}{_END}"),
)  # fmt: skip
_LINE = re.compile(r"^[^\S\n]*+\S.*", re.MULTILINE)
_LIST_MARK = re.compile(rf"[ \t]*+{_BULLET}")
_NUMBERS = re.compile(r"\d[:./-]\d")
_SET_OFF = re.compile(r"\w\*\*|\S(?:  |\t| [\u2013\u2014|-] | [\[(]\d)|\d\] | to Everyone")
_SENTENCE_END = re.compile(r"\w\w[.,?!\u2026\u3002]+$")
_PLAIN_NAME = re.compile(r"[^\W\d][^\s,]*(?: [^\s\d,]+){0,5}")
_DIRECT_RECIPIENT = re.compile(r"(?! *[Ee]veryone).+[(\uff08]")
_MAX_LABEL_CHARS = 200

LEADING_STAMP = re.compile(rf"{_GAP}{_STAMP}")
"""A time at the start of a line."""


def find_labels(text: str) -> list[SpeakerLabel]:
    """Find what may name a speaker at the start of each line, such as "Ana:" or "[10:01] Ana", in order."""
    labels: list[SpeakerLabel] = []
    for line in _LINE.finditer(text):
        is_taken = labels and line.start() < labels[-1].end  # A header can have two lines.
        if is_taken or not (label := read_label(text, line.start())):
            continue

        # Slack shows only the time above a sender's next message, so a short message can look like a name.
        is_stacked = label.layout is Layout.TIMED_HEADER and label.end > line.end()
        is_message = labels and labels[-1].stamp and not text[labels[-1].end : label.start].strip()
        if not (is_stacked and is_message):
            labels.append(label)
    return labels


def read_label(text: str, start: int = 0) -> SpeakerLabel | None:
    """Read a possible speaker's label, such as "Ana:", from the line at character `start`. None if it has none."""
    bullet = _LIST_MARK.match(text, start)
    may_have_time = _NUMBERS.search(text, start, start + _MAX_LABEL_CHARS)

    for layout, pattern in _compile_layouts(with_times=bool(may_have_time)):
        match = pattern.match(text, bullet.end() if bullet else start)
        if not match or _is_prose(match, layout):
            continue
        is_header = text[match.end() : match.end() + 1] in "\r\n"
        if bullet and layout is Layout.OWN_LINE:
            return None

        name = _unwrap(match["name"])
        stamp = match.groupdict().get("stamp", "")
        is_direct = _DIRECT_RECIPIENT.match(match.groupdict().get("to") or "") is not None
        return SpeakerLabel(
            start, match.end(), name, stamp, Layout.LIST_ITEM if bullet else layout, is_header, is_direct
        )
    return None


def read_inline_name(text: str, start: int = 0) -> SpeakerLabel | None:
    """Read the label at character `start` only if it is a name and a colon, with words after them."""
    label = read_label(text, start)
    if label is None or label.is_header:
        return None

    is_copied = text[start] == "[" and "," in label.stamp  # After WhatsApp's "[12/06, 10:15]", anything is a name.
    if not (is_copied or (_PLAIN_NAME.fullmatch(label.name) and is_written_like_name(label.name))):
        return None
    return label if text[start : label.end].rstrip(" \t*_").endswith(":") else None


@cache
def _compile_layouts(*, with_times: bool) -> list[tuple[Layout, re.Pattern[str]]]:
    """Compile the layouts' patterns on first use. Those with a time would add 0.2 s to the start of every process."""
    return [
        (layout, re.compile(f"{_GAP}{pattern}{_GAP}", re.MULTILINE))
        for layout, pattern in _PATTERNS
        if with_times or "(?P<stamp>" not in pattern
    ]


def _is_prose(match: re.Match[str], layout: Layout) -> bool:
    """Return whether a line that matches a layout is ordinary text, and not a label.

    Tell "Let us meet at 7:15" from "Ana Sousa 7:15" and "ana sousa  7:15".
    """
    name = match["name"]
    if layout is Layout.ZOOM_CHAT:
        return match["stamp"].count(":") < 2
    if layout is Layout.CAPTION and "-->" in match[0]:
        return len(name.split()) > 2 and not is_written_like_name(name)
    if layout in (Layout.OWN_LINE, Layout.TIMED_HEADER) and _SENTENCE_END.search(name):
        return True
    if layout in (Layout.TIMED_HEADER, Layout.BEFORE_TIME):
        return not (is_written_like_name(name) or _SET_OFF.search(match[0]))
    return False


def _unwrap(name: str) -> str:
    """Remove the punctuation around a name."""
    name = " ".join(name.split()).strip(" :,-")
    return name[1:-1] if name[:1] + name[-1:] in ("[]", "()", "<>", "\u3010\u3011") else name
