"""Read captions with webvtt-py, and find each cue's speaker. This runs in the sandbox, so it imports little."""

import html
import re
from collections.abc import Iterable, Iterator
from io import StringIO
from typing import Any

import webvtt

from ingestion.parsers.meetings.spoken_turn import SpokenTurn

_VOICE = re.compile(r"<v(?:\.[^\s>]+)?\s([^<>]+)>|</v>")  # Teams. webvtt-py reports only a cue's first voice.
_TAG = re.compile(r"<[^<>]*>")
_PHRASE_END = re.compile(r" [a-z]+$")
_IDENTIFIER = re.compile(r'\d+ "(.+)" \(\d+\)')  # Webex
_LABEL = re.compile(
    r"(?P<change>>>|- )?\s*(?:\[(?P<square>[^\]]{1,60})\]:?|\((?P<round>[^)]{1,60})\)(?::|$)"
    r"|(?P<plain>[^\s:][^:]{0,99}?) ?:(?:\s|$))?"
)
"""What starts a line when the speaker changes: "Ana: " (Zoom), "(Ana)" (Meet), "[Ana]", or only a mark."""


def parse_in_sandbox(data: bytes, options: dict[str, Any]) -> dict[str, Any]:
    """Return the "turns" in UTF-8 captions of `options["format"]`, and the number of "unread" lines with words."""
    text = data.decode()
    captions = webvtt.from_buffer(StringIO(text, newline=None), format=options["format"]).captions
    read = {line.strip() for caption in captions for line in (*caption.lines, caption.identifier or "")}
    unread = (line for line in text.splitlines()[1:] if line.strip() not in read and "-->" not in line)
    turns = _restore_sentences(list(_iter_turns(captions)))
    return {"turns": turns, "unread": sum(any(map(str.isalpha, line)) for line in unread)}


def _iter_turns(captions: Iterable[webvtt.Caption]) -> Iterator[SpokenTurn]:
    """Yield the words of each cue with their speaker, whom a voice tag, the cue's identifier or a label names."""
    last = SpokenTurn("", "")
    for caption in captions:
        before, *voices = _VOICE.split(caption.raw_text)
        if voices:
            pairs = zip(["", *voices[::2]], [before, *voices[1::2]], strict=True)
            turns = [SpokenTurn(html.unescape(voice or ""), strip_markup(text)) for voice, text in pairs]
        elif named := _IDENTIFIER.fullmatch(caption.identifier or ""):
            turns = [SpokenTurn(named[1], strip_markup(before))]
        else:  # A cue without a name keeps the last speaker only to finish their sentence.
            text = strip_markup(before)
            continues = text[:1].islower() and not last.text.endswith((".", "?", "!"))
            turns = _split_at_labels(text, last.speaker if continues else "")

        for last in turns:
            if last.text:
                yield last


def _restore_sentences(turns: list[SpokenTurn]) -> list[SpokenTurn]:
    """Put labels that do not look like names back into their text, unless most cues name a speaker.

    "The point is: ..." then belongs to nobody, and not to a speaker called "The point is".
    """
    if 2 * sum(bool(turn.speaker) for turn in turns) > len(turns):
        return turns
    phrases = {turn.speaker for turn in turns if _PHRASE_END.search(turn.speaker)}
    return [SpokenTurn("", f"{turn.speaker}: {turn.text}") if turn.speaker in phrases else turn for turn in turns]


def _split_at_labels(text: str, speaker: str) -> Iterator[SpokenTurn]:
    """Yield a turn for each line of a cue. It is `speaker`'s until a label changes the speaker."""
    for line in text.splitlines():
        if (label := _LABEL.match(line)) and label[0].strip():
            speaker = label["square"] or label["round"] or label["plain"] or ""
            line = line[label.end() :]
        yield SpokenTurn(speaker, line.strip())


def strip_markup(text: str) -> str:
    """Return the text of cues without tags and character references."""
    return html.unescape(_TAG.sub("", text)).strip()
