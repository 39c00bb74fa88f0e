"""Generates a WhatsApp export of three friends over five years of small talk."""

import random
import re
from collections.abc import Iterator
from datetime import datetime, timedelta
from pathlib import Path
from typing import NamedTuple

import yaml

FILE_NAME = "WhatsApp Chat with Old flatmates.txt"
OWNER = "Robin Hale"

_FRIENDS = ("Sam Okafor", "Tess Lindqvist")
_PERIOD = timedelta(days=5 * 365)
_MEAN_CONVERSATION = 14  # messages


class _ExportLine(NamedTuple):
    at: datetime
    author: str
    text: str


def generate_export(size: int, end: datetime, seed: int = 0) -> bytes:
    """Return an export in Android's format. The owner writes about half of it.

    Args:
        size: The number of messages.
        end: The time of the export. It does not affect the texts.
        seed: Seed for all random choices.
    """
    rng = random.Random(seed)
    small_talk = _SmallTalk(rng)
    lines: list[_ExportLine] = []
    while len(lines) < size:
        lines += small_talk.make_conversation(end - timedelta(hours=12) - rng.random() * _PERIOD)
    del lines[size:]
    lines.sort(key=lambda line: line.at)
    return "".join(f"{at:%d/%m/%Y, %H:%M} - {author}: {text}\n" for at, author, text in lines).encode()


class _SmallTalk:
    """Expands the templates in `small_talk.yaml`."""

    def __init__(self, rng: random.Random) -> None:
        grammar = yaml.safe_load(Path(__file__).with_name("small_talk.yaml").read_bytes())
        self._rng = rng
        self._topics = grammar["topics"]
        self._words = grammar["words"]

    def make_conversation(self, at: datetime) -> Iterator[_ExportLine]:
        """Yield the messages of one conversation of random length, which starts just after `at`."""
        rng = self._rng
        topic = rng.choice(self._topics)
        for _ in range(1 + int(rng.expovariate(1 / _MEAN_CONVERSATION))):
            at += timedelta(seconds=rng.uniform(5, 180))
            if rng.random() < 0.15:
                topic = rng.choice(self._topics)
            yield _ExportLine(at, rng.choice((OWNER, OWNER, *_FRIENDS)), self._make_message(topic))

    def _make_message(self, topic: str) -> str:
        """Write a short reply, or one or more sentences from a topic's templates."""
        rng = self._rng
        if rng.random() < 0.25:
            return self._expand("{reply}")

        text = self._expand("{opening} " if rng.random() < 0.3 else "") + self._expand(topic)
        while rng.random() < 0.2:
            text += (" " if text[-1] in "?!" else ". ") + self._expand(topic)
        text += self._expand(" {ending}" if rng.random() < 0.2 else "")
        return text[0].upper() + text[1:] if rng.random() < 0.6 else text

    def _expand(self, alternatives: str) -> str:
        """Pick one of the templates that " | " separates, and fill its `{slots}` recursively."""
        template = self._rng.choice(alternatives.split(" | "))
        return re.sub(r"\{(\w+)\}", lambda slot: self._expand(self._words[slot[1]]), template)
