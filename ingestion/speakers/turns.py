"""Split free text into turns. This is the only place that decides where one speaker's words end.

Text belongs to a speaker only as far as the layout shows it. Everything else belongs to nobody: a preamble, what
follows a heading, and what follows a line that may name somebody else.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from itertools import groupby
from typing import NamedTuple

from ingestion.speakers.labels import (
    LEADING_STAMP,
    NUMBERED_SPEAKER,
    Layout,
    SpeakerLabel,
    find_labels,
    is_conversational,
    is_field_name,
    is_person_name,
    is_written_like_name,
)
from parley.text.quotation import FIRST_PERSON

GENERATED_LAYOUTS = (Layout.ZOOM_CHAT, Layout.CAPTION)
_WEAK = (Layout.BRACKETS, Layout.OTHER_MARK, Layout.LIST_ITEM, Layout.OWN_LINE)
"""Layouts that lists and headings have too."""
_WEAK_WEIGHT = 0.3

_SECTION_END = re.compile(r"\n {0,3}(?:#{1,6} |[-=_*]{3,}\s*?$)", re.MULTILINE)
_PARAGRAPH_END = re.compile(r"\n[^\S\n]*+\n(?=\S)")
_LINE_START = re.compile(r"\n(?=.)")
_DATE_LINE = re.compile(r"[-=# ]*+\d{1,4}[./-]\d\d?[./-]\d{1,4}[-= \r]*$", re.MULTILINE)
_RUN_IN_LABEL = re.compile(r"(?<=[.?!\u2026]) ++\**(?P<name>[^\s.?!:*][^\n.?!:*,]{0,40}?)\**(?::\** | [\[(]?\d+:\d\d)")
_YEAR = re.compile(r"\b\d{4}\b")
_SECONDS = re.compile(r"\d:\d\d?:\d")  # Programs write these, people do not.
_DIGITS_AND_SIGNS = re.compile(r"[ -@\[-`{-~]*")
_ADDRESSES_SOMEBODY = re.compile(r"[?\uff1f\u061f]|\b[Yy]ou")
_SENTENCE_ENDS = tuple(".?!\u3002")
_MIN_WRAP_CHARS = 55
_MAX_HEADING_WORDS = 4
_MANY_TURNS = 20
_SAMPLE_CHARS = 400

_UNKNOWN_SAMPLE_CHARS = 65_536
_MAX_LINES_PER_TURN = 10  # On average.
_SET_OFF_WORDS = re.compile(
    r"(?P<before>^|[^\w\s'\u2019.]|[\d\t]) {0,3}(?P<name>[^\W\d_][\w'-]*+(?: [^\W\d_][\w'-]*+){0,2}+)"
    r"(?= {0,3}(?P<after>$|[^\w\s'\u2019.,!?]|[\d\t]))"
)
"""Up to three words that are no part of a sentence, because signs or the ends of the line enclose them."""
_LINE_BREAK = re.compile(r"[\r\n]|(?<=[.?!]) (?=[^\n.?!:]{1,40}: )")  # Also one that was lost before a label.
_TIMED_LABEL = re.compile(r"[^\n]{0,30}\d:\d\d\W{1,4}[^\d:\n]{1,40}: |\[[^\]\n]{1,40}\] \[[^\]\n]{0,8}\d:\d\d")
_CUE = re.compile(r"^\d+:\d+:[\d.,]+ --> \d", re.MULTILINE)
_FIELD = r"[^\W\d_]{1,14} ?:[ \t]"
_ENVELOPE = re.compile(
    rf"^{_FIELD}(?P<sender>.{{2,80}})\n(?:{_FIELD}.{{0,80}}\n){{0,3}}{_FIELD}.{{0,30}}\d{{4}}.{{1,24}}\d:\d\d",
    re.MULTILINE,
)
"""Message headers such as "From: Ben Hall" above "Sent: Sat, 13 Jun 2026 21:25:10", in any language."""


class TextTurn(NamedTuple):
    """The characters [start, end) of a text, and the label that introduces them. Without one, they are nobody's."""

    start: int
    end: int
    label: SpeakerLabel | None = None


def find_turns(text: str, own_names: Sequence[str] = ()) -> list[TextTurn]:
    """Split a conversation into turns, which cover all but the speakers' labels. Empty if the text has no dialogue.

    Args:
        own_names: The uploader's names, which are known to be a person's in any language.
    """
    if not (labels := find_labels(text)):
        return []
    speakers = _select_speakers(text, labels) or _select_peers(text, labels, own_names)
    return _split_turns(text, labels, speakers) if speakers else []


def _select_speakers(text: str, labels: Sequence[SpeakerLabel]) -> list[SpeakerLabel]:
    """Select the labels that start a turn: those of each layout in which people talk to each other."""
    by_layout: defaultdict[Layout, list[SpeakerLabel]] = defaultdict(list)
    for label in labels:
        by_layout[label.layout].append(label)
    if labels and labels[0].layout in GENERATED_LAYOUTS:
        return by_layout[labels[0].layout]

    openings = _read_openings(text, labels)
    groups = [_keep_names(group) for group in by_layout.values() if _is_dialogue(group, openings)]
    if not groups:
        return []

    main = max(groups, key=lambda group: len(group) * (_WEAK_WEIGHT if group[0].layout in _WEAK else 1))
    if main[0].layout is Layout.AFTER_TIME:  # In a log, a label without a time was typed by the sender.
        labels = [label for label in labels if label.layout is Layout.AFTER_TIME or label.start < main[0].start]

    others = (label for group in groups for label in group if label.layout not in _WEAK)
    selected = {
        *main,
        *(label for label in others if label.layout in GENERATED_LAYOUTS or is_written_like_name(label.name)),
    }
    names = {label.name for label in selected}
    # A transcript that was typed by hand does not keep to one layout.
    return [label for label in labels if label in selected or (label.name in names and label.layout not in _WEAK)]


def _select_peers(text: str, labels: Sequence[SpeakerLabel], own_names: Sequence[str]) -> list[SpeakerLabel]:
    """Select the labels in the style of one with the uploader's name, if others say "I" under that style too.

    They are speakers, since nobody labels their own notes. The result is empty if there is no such style.
    """
    known = {form.casefold() for name in own_names for form in (name, name.partition(" ")[0])}
    openings = _read_openings(text, labels)
    by_style: defaultdict[tuple[Layout, str], list[SpeakerLabel]] = defaultdict(list)
    for label in labels:
        if is_written_like_name(label.name) and not is_field_name(label.name) and openings[label.start]:
            markup = text[label.start : label.end].partition(label.name)[0]
            by_style[label.layout, markup].append(label)

    for (_, markup), peers in by_style.items():
        own = [peer for peer in peers if peer.name.casefold() in known]
        speaks = any(openings[peer.start].rstrip(" |\r").endswith(_SENTENCE_ENDS) for peer in own)
        others = [peer for peer in peers if peer.name.casefold() not in known]
        others = [peer for peer in others if FIRST_PERSON.search(openings[peer.start])]
        are_sections = "##" in markup and any(" " in peer.name or _is_person(peer.name) for peer in others)
        is_title = len(own) == 1 and own[0].is_header and not are_sections
        if speaks and others and not is_title:
            return peers
    return []


def _split_turns(text: str, labels: Sequence[SpeakerLabel], speakers: Sequence[SpeakerLabel]) -> list[TextTurn]:
    """Split a text into the turns of the `speakers`, and nobody's text between them.

    Args:
        labels: All labels of the text. One that is not among the `speakers` can end a turn, but starts none.
        speakers: The labels that start a turn, in order.
    """
    boundaries = _Boundaries(text, labels, speakers)
    starts = [*(label.start for label in speakers), len(text)]
    limits = starts[1:]

    turns = [TextTurn(0, starts[0])]
    for label, limit in zip(speakers, limits, strict=True):
        end = min(boundaries.find(label, limit), default=limit)
        turns += [TextTurn(label.end, end, label), TextTurn(end, limit)]
    return [turn for turn in turns if turn.label or text[turn.start : turn.end].strip()]


class _Boundaries:
    """The places at which a turn ends before the next speaker's label."""

    def __init__(self, text: str, labels: Sequence[SpeakerLabel], speakers: Sequence[SpeakerLabel]) -> None:
        self._text = text
        self._labels = {label.start: label for label in labels}
        self._names = {label.name.casefold() for label in speakers}

    def find(self, speaker: SpeakerLabel, limit: int) -> Iterator[int]:
        """Yield the offsets before `limit` at which a speaker's turn may end, in no order.

        These are a heading, the end of a paragraph, and a line or name that may be somebody else's.
        """
        text = self._text
        for line in _LINE_START.finditer(text, speaker.end, limit):
            if self._interrupts(speaker, line.end()):
                yield line.start()
                break

        if section := _SECTION_END.search(text, speaker.end, limit):
            yield section.start()
        if speaker.layout is Layout.ZOOM_CHAT:
            return

        if not speaker.is_header and (paragraph := _PARAGRAPH_END.search(text, speaker.end, limit)):
            yield paragraph.start()
        for run_in in _RUN_IN_LABEL.finditer(text, speaker.end, limit):  # PDFs and web pages lose line breaks.
            if self._is_known(run_in["name"]):
                yield run_in.start()

    def _interrupts(self, speaker: SpeakerLabel, start: int) -> bool:
        """Return whether the line at `start` may be somebody else's."""
        stamp = LEADING_STAMP.match(self._text, start)
        label = self._labels.get(start)
        if speaker.layout in GENERATED_LAYOUTS:
            return bool(stamp and _SECONDS.search(stamp["stamp"]))

        if _DATE_LINE.match(self._text, start) or stamp:
            return True
        if speaker.layout is Layout.LIST_ITEM and self._measure_indent(start) <= self._measure_indent(speaker.start):
            return True
        if self._is_complete(speaker, start):
            return True

        if label is None:
            return speaker.layout is Layout.BRACKETS and self._text[start] == self._text[speaker.start]
        if not label.name or self._is_known(label.name):
            return True
        return self._starts_other_text(speaker, label)

    def _is_complete(self, speaker: SpeakerLabel, start: int) -> bool:
        """Return whether a turn is a finished line, too short to have been wrapped onto the one at `start`."""
        if speaker.stamp or speaker.is_header or start - speaker.start > _MIN_WRAP_CHARS:
            return False
        return self._text[speaker.end : start].rstrip().endswith(_SENTENCE_ENDS) and self._text[start].isalpha()

    def _starts_other_text(self, speaker: SpeakerLabel, label: SpeakerLabel) -> bool:
        """Return whether a label that is no known name may be a name, a heading or a cue such as "[crosstalk]"."""
        is_first_line = speaker.is_header and not self._text[speaker.end : label.start].strip()
        follows_gap = self._text.endswith(("\n\n", "\n\r\n"), 0, label.start)
        is_heading = follows_gap and label.is_header and len(label.name.split()) <= _MAX_HEADING_WORDS
        if not is_first_line and (is_heading or label.layout is Layout.BRACKETS):
            return True

        if label.layout is Layout.OWN_LINE:
            may_be_name = speaker.layout is Layout.OWN_LINE or is_written_like_name(label.name)
            return may_be_name and not is_first_line and (follows_gap or label.name.istitle())
        if label.layout in (speaker.layout, Layout.BOLD) or label.stamp:
            return True
        return is_written_like_name(label.name) and not (speaker.stamp and label.name.islower())

    def _measure_indent(self, start: int) -> int:
        """Count the whitespace characters from the offset `start` on."""
        head = self._text[start : start + _SAMPLE_CHARS]
        return len(head) - len(head.lstrip())

    def _is_known(self, name: str) -> bool:
        """Return whether a name is that of one of the text's speakers, or is recognisably a person's."""
        return name.casefold() in self._names or _is_person(name)


def _is_person(name: str) -> bool:
    """Return whether a label is a numbered speaker, or a name that starts with a title or a common given name."""
    return bool(NUMBERED_SPEAKER.fullmatch(name)) or (is_written_like_name(name) and is_person_name(name))


def _is_initials(name: str) -> bool:
    """Return whether a name is two characters in upper case, such as "AS"."""
    return len(name) == 2 and name.isupper()


def _read_openings(text: str, labels: Sequence[SpeakerLabel]) -> dict[int, str]:
    """Map each label's start to the first line of the text that it introduces."""
    openings = {}
    for label, following in zip(labels, [*labels[1:], None], strict=False):
        end = label.end + _SAMPLE_CHARS
        if following and following.layout is label.layout and is_written_like_name(following.name):
            end = min(end, following.start)
        openings[label.start] = text[label.end : end].strip().partition("\n")[0]
    return openings


def _keep_names(labels: Sequence[SpeakerLabel]) -> list[SpeakerLabel]:
    """Drop the labels of one layout that only resemble a speaker, such as "one thing:" and "Budget:"."""
    layout = labels[0].layout
    if layout in GENERATED_LAYOUTS:
        return list(labels)

    is_timed = all(label.stamp for label in labels)
    names: set[str] = set()
    for name, count in Counter(label.name for label in labels).items():
        if layout in _WEAK:
            is_name = not _YEAR.search(name) and (_is_person(name) or (count > 1 and is_written_like_name(name)))
        else:
            is_name = is_timed or is_written_like_name(name) or (count > 1 and len(name.split()) < 4)

        is_readable = "?" not in name and (name.startswith("+") or not _DIGITS_AND_SIGNS.fullmatch(name))
        is_code = NUMBERED_SPEAKER.fullmatch(name) or (count > 1 and _is_initials(name))
        if is_name and is_readable and (is_code or not is_field_name(name)):
            names.add(name)
    return [label for label in labels if label.name in names]


class _Evidence(NamedTuple):
    """What the labels of one layout, and the lines that they introduce, show of a conversation.

    Attributes:
        people: The distinct labels that are known as names of people.
        are_people: Those are at least half of the distinct labels.
        has_full_name: A label has several capitalised words, like a name that is not known.
        is_speech: A quarter of the lines are questions or in the first person.
        is_prose: Half of the lines read like messages, and not like the values of fields.
        is_addressed: A line asks or addresses somebody.
    """

    people: set[str]
    are_people: bool
    has_full_name: bool
    PlainTeam: bool
    is_speech: bool
    is_prose: bool
    is_addressed: bool


def _collect_evidence(names: Sequence[str], lines: Sequence[str]) -> _Evidence:
    """Weigh the signs of a conversation in the labels' names and in the lines that they introduce."""
    people = set(filter(_is_person, set(names)))
    return _Evidence(
        people=people,
        are_people=2 * len(people) >= len(set(names)),
        has_full_name=any(" " in name and name.istitle() for name in names),
        PlainTeam=_take_turns(names),
        is_speech=4 * sum(bool(FIRST_PERSON.search(line)) or "?" in line for line in lines) >= len(lines),
        is_prose=2 * sum(map(is_conversational, lines)) >= len(lines),
        is_addressed=any(map(_ADDRESSES_SOMEBODY.search, lines)),
    )


def _is_dialogue(labels: Sequence[SpeakerLabel], openings: dict[int, str]) -> bool:
    """Return whether the labels of one layout are speakers, and not fields, headings or a timetable."""
    if labels[0].layout in GENERATED_LAYOUTS:
        return True
    named = [label for label in _keep_names(labels) if openings[label.start]]
    if len(named) < 2:
        return False

    evidence = _collect_evidence([label.name for label in named], [openings[label.start] for label in named])
    if len(evidence.people) > 1 and all(map(NUMBERED_SPEAKER.fullmatch, evidence.people)):
        return True
    if named[0].layout in _WEAK:
        return _is_listed_dialogue(named, evidence)
    if not evidence.are_people and 4 * sum(is_field_name(label.name) for label in labels) > len(labels):
        return False
    if named[0].stamp:
        return _is_timed_dialogue(named, evidence)

    if evidence.are_people and len(evidence.people) > 1 and evidence.is_speech:
        return True
    if all(_is_initials(label.name) for label in named) and evidence.is_speech and evidence.is_addressed:
        return True

    # The prompts of a journal take turns too.
    may_be_people = bool(evidence.people) or evidence.has_full_name or evidence.is_addressed
    return may_be_people and evidence.PlainTeam and evidence.is_prose


def _is_listed_dialogue(labels: Sequence[SpeakerLabel], evidence: _Evidence) -> bool:
    """Return whether labels are speakers, in a layout that lists and headings have too.

    They must take turns and seem to be people, and their lines must read like speech.
    """
    if not evidence.PlainTeam:
        return False
    if len(labels) >= _MANY_TURNS and evidence.is_prose and (evidence.are_people or evidence.is_addressed):
        return True
    may_be_people = evidence.has_full_name or labels[0].layout in (Layout.BRACKETS, Layout.OTHER_MARK)
    return evidence.is_speech and (bool(evidence.people) or (may_be_people and evidence.is_addressed))


def _is_timed_dialogue(labels: Sequence[SpeakerLabel], evidence: _Evidence) -> bool:
    """Return whether timed labels are speakers, and not a timetable, a diary or a list of chapters."""
    if evidence.PlainTeam and evidence.is_prose:
        return True
    if len(labels) >= _MANY_TURNS and not (evidence.are_people or evidence.PlainTeam):
        return False
    are_names = evidence.are_people or (evidence.has_full_name and labels[0].layout is Layout.BEFORE_TIME)
    return _is_recorded(labels) or (are_names and evidence.is_speech and ":" in labels[0].stamp)


def _is_recorded(labels: Sequence[SpeakerLabel]) -> bool:
    """Return whether a program wrote the times: they start at minute zero, or start each line and have seconds."""
    if labels[0].layout is Layout.AFTER_TIME and _SECONDS.search(labels[0].stamp):
        return True
    return any(label.stamp.startswith(("0:", "00:")) for label in labels[:2])  # The first may be the title's.


def _take_turns(names: Sequence[str]) -> bool:
    """Return whether names come back after others, but not in the fixed order of the fields of records."""
    changes = [name for name, _ in groupby(names)]
    distinct = len(set(changes))
    is_cycle = distinct > 2 and len(changes) >= 2 * distinct and changes[distinct:] == changes[:-distinct]
    return 3 * len(changes) >= 4 * distinct and not (is_cycle and not any(map(_is_person, set(names))))


def has_narrator(text: str, turns: Sequence[TextTurn]) -> bool:
    """Return whether a text only quotes its dialogue, and is not a transcript.

    That is so if the turns are under a tenth of it, or are few and shorter than the first-person text around them.
    """
    spoken = sum(turn.end - turn.label.start for turn in turns if turn.label)
    around = [line for turn in turns if not turn.label for line in text[turn.start : turn.end].splitlines()]
    narrated = sum(len(line) for line in around if FIRST_PERSON.search(line))
    is_long = sum(turn.label is not None for turn in turns) >= _MANY_TURNS
    return 10 * spoken < len(text) or (narrated > spoken and not is_long)


def has_unknown_speakers(text: str, own_names: Sequence[str]) -> bool:
    """Return whether a text in which no turns were found still shows that others wrote parts of it.

    The signs are caption timings, message headers, timed log lines, or several names set off in the same way.
    """
    sample = text[:_UNKNOWN_SAMPLE_CHARS].strip()
    lines = [line.strip() for line in _LINE_BREAK.split(sample) if line.strip()]
    has_cues = _CUE.search(sample) is not None  # Captions without names may be those of a meeting.
    if has_cues or _has_envelopes(sample) or _is_log(lines):
        return True
    return not _has_title(lines, own_names) and _has_framed_names(lines)


def _has_title(lines: list[str], names: Sequence[str]) -> bool:
    """Return whether one of the names heads the text, as in a CV, whose employers may be named like people."""
    title, *rest = [line.strip("#* ").casefold() for line in lines] or [""]
    is_speaker = title in rest or any(
        line.endswith((".", "?", "!")) or FIRST_PERSON.search(line) for line in lines[1:2]
    )
    return title in map(str.casefold, names) and not is_speaker


def _has_envelopes(text: str) -> bool:
    """Return whether the text is a series of messages, or a mail whose headers `find_foreign_spans` cannot read."""
    first = _ENVELOPE.match(text)
    is_mail = first is not None and "@" in first["sender"] and not text.startswith(("From", "Von", "To", "An"))
    return is_mail or len(_ENVELOPE.findall(text)) > 1


def _is_log(lines: list[str]) -> bool:
    """Return whether most lines start with a time and a label that is no field."""
    labels = [match[0] for line in lines if (match := _TIMED_LABEL.match(line))]
    return len(labels) > 1 and 2 * len(labels) >= len(lines) and 4 * sum(map(is_field_name, labels)) < len(labels)


def _may_be_full_name(name: str) -> bool:
    """Return whether a label has several capitalised words and is no field, or is in a script without case."""
    has_no_case = name.lower() == name.upper()
    return has_no_case or (" " in name and name.istitle() and not is_field_name(name))


def _has_framed_names(lines: list[str]) -> bool:
    """Return whether lines look like a chat in an unknown layout.

    They do if several people's names often stand between the same punctuation, next to lines in the first person.
    """
    frames: defaultdict[tuple[str, str], dict[int, str]] = defaultdict(dict)
    for number, line in enumerate(lines):
        for match in _SET_OFF_WORDS.finditer(re.sub(r"\d", "0", line)):
            if not match["name"][0].islower():
                frames[match["before"], match["after"]][number] = match["name"]

    spoken = {number for number, line in enumerate(lines) if FIRST_PERSON.search(line)}
    has_question = any("?" in line for line in lines)
    for framed in frames.values():
        counts = Counter(framed.values())
        people = set(filter(is_person_name, counts))
        if has_question:
            people.update(name for name in counts if counts[name] > 1 and _may_be_full_name(name))

        names = {number: name for number, name in framed.items() if name in people}
        speaking = [name for number, name in names.items() if number in spoken or number + 1 in spoken - names.keys()]
        is_frequent = len(names) * _MAX_LINES_PER_TURN >= len(lines) and 3 * len(speaking) >= len(spoken)
        # "Florence" and "Sofia" may head the days of a trip.
        are_people = len(names) > 2 or all(" " in name for name in speaking)
        if len(set(speaking)) > 1 and is_frequent and are_people:
            return True
    return False
