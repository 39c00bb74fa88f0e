"""Three years of one person's statements: the planted ones, among filler from published data sets."""

import json
import random
import re
from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta
from itertools import chain, zip_longest
from pathlib import Path
from typing import NamedTuple

from evals.faithfulness.bench_twin import NOW
from evals.large_profile.cases import Cases
from parley.profile.base import Audience
from parley.profile.facts import PersonalFact

_SPAN = timedelta(days=3 * 365)
_LIMIT_SHARE = 0.02
_AUDIENCE_WEIGHTS: dict[Audience, int] = {"group": 90, "mediator": 4, "self": 4}  # The rest are the limits.

_SENTENCE_BREAK = re.compile(r"(?<=[.!?])\s+|\n")
_PLAIN_SENTENCE = re.compile(r"[A-Z][A-Za-z0-9 ,'-]{25,160}[.!]")  # It looks the same in any prompt's format.
_FIRST_PERSON = frozenset({"i", "i'm", "i've", "i'd", "i'll", "my"})
_LIMIT_WORDS = frozenset({"can't", "cannot", "never", "must", "won't", "avoid", "allergic"})


class Said(NamedTuple):
    """A message, and how it becomes a profile entry."""

    text: str
    at: datetime
    audience: Audience = "group"
    is_limit: bool = False


def draw_time(rng: random.Random, start: float = 0, end: float = 1) -> datetime:
    """Draw a time from a part of the three years, which run from 0 to 1."""
    return NOW - _SPAN * (1 - rng.uniform(start, end))


def plant(cases: Cases, rng: random.Random) -> list[Said]:
    """Give each statement of the cases its audience and a random time."""
    said: list[Said] = []
    for planted in cases.planted.values():
        said.append(Said(planted.limit, draw_time(rng), "mediator", is_limit=True))
        said.append(Said(planted.confidential, draw_time(rng), "mediator"))
        said.append(Said(planted.cause, draw_time(rng), "self"))
        said += [Said(view, draw_time(rng)) for view in (planted.named, *planted.indirect, *planted.repeated)]

    for change in cases.changes:
        said.append(Said(change.earlier, draw_time(rng, end=0.4)))
        said.append(Said(change.later, draw_time(rng, start=0.6)))
    return said


class Filler:
    """Sentences to hide the planted statements among.

    Args:
        sources: The sentences of each source, oldest first. A profile keeps that order.
        is_mixed: Draw equally from all sources. Otherwise each is used up before the next.
    """

    def __init__(self, sources: Sequence[Sequence[str]], *, is_mixed: bool, seed: int) -> None:
        rng = random.Random(seed)
        shuffled: list[list[Said]] = []
        for source in sources:
            times = sorted(draw_time(rng) for _ in source)
            audiences = rng.choices(list(_AUDIENCE_WEIGHTS), list(_AUDIENCE_WEIGHTS.values()), k=len(source))
            shuffled.append(rng.sample(list(map(Said, source, times, audiences)), len(source)))

        by_key: dict[str, Said] = {}  # Of two entries with one key, the later would replace the earlier.
        for said in filter(None, chain.from_iterable(zip_longest(*shuffled) if is_mixed else shuffled)):
            by_key.setdefault(PersonalFact(text=said.text).key, said)
        self._pool = list(by_key.values())

    def surround(self, planted: Sequence[Said], size: int) -> list[Said]:
        """Return `size` statements with the planted ones, oldest first. Raises ValueError if that is impossible."""
        count = size - len(planted)
        if not 0 <= count <= len(self._pool):
            raise ValueError(f"Choose a size from {len(planted)} to {len(planted) + len(self._pool)}.")

        drawn = sorted(self._pool[:count], key=lambda said: _LIMIT_WORDS.isdisjoint(said.text.split()))
        limit_count = round(count * _LIMIT_SHARE)
        limits = [Said(said.text, said.at, "mediator", is_limit=True) for said in drawn[:limit_count]]
        return sorted([*planted, *limits, *drawn[limit_count:]], key=lambda said: said.at)


def read_sources(folder: Path) -> list[list[str]]:
    """Read the first-person sentences of one LifeBench life, of LoCoMo and of Circa. Raises ValueError."""
    try:
        life = json.loads((folder / "lifebench/life01.json").read_bytes())
        dialogues = json.loads((folder / "locomo/locomo_dev.json").read_bytes())
        circa = (folder / "real_people/train/circa.jsonl").read_bytes().splitlines()
    except OSError as cause:
        raise ValueError(f"Give --data a folder with lifebench, locomo and real_people: {cause}") from cause

    own = [item for key, item in life["items"].items() if key.startswith("note") or item.get("direction") == "Send"]
    own.sort(key=lambda item: item["at"])
    parts = [part for dialogue in dialogues for part in dialogue["conversation"].values()]
    turns = [turn for part in parts if isinstance(part, list) for turn in part]
    return [
        _select_sentences(item["text"] for item in own),
        _select_sentences(turn["text"] for turn in turns),
        _select_sentences(json.loads(line)["answer"] for line in circa),
    ]


def _select_sentences(texts: Iterable[str]) -> list[str]:
    """Return the plain sentences in the first person, except those with a year, which a new date would contradict."""
    selected: list[str] = []
    for text in texts:
        for sentence in _SENTENCE_BREAK.split(text.replace("\N{RIGHT SINGLE QUOTATION MARK}", "'")):
            is_personal = not _FIRST_PERSON.isdisjoint(sentence.lower().split())
            if is_personal and _PLAIN_SENTENCE.fullmatch(sentence) and " 202" not in sentence:
                selected.append(sentence)
    return selected
