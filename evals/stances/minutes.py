"""Read the minutes of `tc39/notes`, rename their speakers, and choose what each twin may know."""

import math
import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import batched
from pathlib import Path

from pydantic import Field

from parley.records import Value
from parley.text.words import collect_stems

_WORDS_PER_TWIN = 2_000
_REMARK_WORDS = range(40, 301)  # A shorter one means little alone, and a longer one is mostly a presentation.
_TECHNICAL_TERMS = {"AI", "API", "GC", "JS", "JSC", "PR", "TC", "TS"}  # They are also some speakers' initials.

_ITEM = re.compile(r"^## +(.*)\n", re.MULTILINE)
_SUMMARY = re.compile(r"^###+ .*(?:Summary|Conclusion)", re.MULTILINE)
_SPEAKER = re.compile(r"^([A-Z]{2,4}): ", re.MULTILINE)
_DELEGATE = re.compile(r"^(.+) \(([A-Z]+)\)$", re.MULTILINE)
_LINK = re.compile(r"https?://[^\s)]+")
_WORD = re.compile(r"\w+")


class Case(Value):
    """A question that an agenda item discussed.

    Attributes:
        file: The day's minutes, as `meetings/YEAR-MONTH/DAY.md`.
        heading: A part of the item's heading. The first item that has it counts.
        topic: A regular expression. No twin reads an earlier item or remark that matches it, so the question is new.
        speakers: Ranks by the number of words spoken in the item, from 1.
        question: It can be answered with yes or no.
        description: What everybody knew, without a hint at anybody's stance or at the outcome.
    """

    id: str
    file: str
    heading: str
    topic: str
    speakers: tuple[int, ...] = Field(min_length=1)
    question: str
    description: str

    @property
    def meeting(self) -> str:
        """The year and month, such as "2025-07"."""
        return Path(self.file).parent.name


@dataclass(frozen=True)
class Remark:
    """One turn of a speaker, who is named as in "Delegate 7". Other names in its `text` are still the real ones."""

    meeting: str
    heading: str
    speaker: str
    text: str


class Minutes:
    """The minutes in a checkout, up to the last meeting of the `cases`. Later ones are not opened.

    Delegates are numbered in the order in which they first spoke.
    """

    def __init__(self, checkout: Path, cases: Sequence[Case]) -> None:
        self._checkout = checkout
        self._aliases: dict[str, str] = {}  # by initials
        last = max(case.meeting for case in cases)
        files = [file for file in sorted(checkout.glob("meetings/*/*.md")) if file.parent.name <= last]
        if not files:
            raise ValueError(f"no minutes under {checkout}: --data names a checkout of tc39/notes")
        self._remarks = [remark for file in files for item in self._read_items(file) for remark in item]
        self._replacements = self._list_replacements()
        names = "|".join(map(re.escape, sorted(self._replacements, key=len, reverse=True)))
        self._names = re.compile(rf"\b(?:{names})\b")

    def read_discussion(self, case: Case) -> list[Remark]:
        """Return the remarks on a case's agenda item. Raises ValueError if there is none."""
        for item in self._read_items(self._checkout / case.file):
            if item and case.heading in item[0].heading:
                return item
        raise ValueError(f"{case.file} has no discussion with {case.heading!r} in its heading")

    def list_speakers(self, case: Case) -> list[str]:
        """Return the speakers that a case names by rank. Raises ValueError for a rank that nobody has."""
        words = Counter[str]()
        for remark in self.read_discussion(case):
            words[remark.speaker] += len(remark.text.split())
        by_rank = dict(enumerate((speaker for speaker, _ in words.most_common()), 1))
        if not by_rank.keys() >= set(case.speakers):
            raise ValueError(f"the speakers of {case.id} have the ranks 1 to {len(by_rank)}")
        return [by_rank[rank] for rank in case.speakers]

    def write_earlier_words(self, speaker: str, cases: Sequence[Case]) -> str:
        """Return what a speaker said on other topics before the first of their `cases`, as renamed Markdown.

        The questions take turns at picking the remark that is closest to them, until the words are used up.
        """
        first = min(case.meeting for case in cases)
        topics = re.compile("|".join(case.topic for case in cases), re.IGNORECASE)
        earlier = [remark for remark in self._remarks if remark.speaker == speaker and remark.meeting < first]
        usable = [
            remark
            for remark in earlier
            if len(remark.text.split()) in _REMARK_WORDS and not topics.search(f"{remark.heading} {remark.text}")
        ]
        if not usable:
            raise ValueError(f"{speaker} of {cases[0].id} said too little before {first}")

        rankings = [_rank(usable, f"{case.question} {case.description}") for case in cases]
        chosen: list[Remark] = []
        words = 0
        for remark in dict.fromkeys(remark for turn in zip(*rankings, strict=True) for remark in turn):
            if words >= _WORDS_PER_TWIN:
                break
            chosen.append(remark)
            words += len(remark.text.split())

        chosen.sort(key=lambda remark: remark.meeting)
        paragraphs = [f"On “{remark.heading}” ({remark.meeting}), I said: {remark.text}" for remark in chosen]
        return self.rename("\n\n".join(paragraphs))

    def rename(self, text: str) -> str:
        """Replace the delegates' names and initials, and remove links, which often have a user's name."""
        return self._names.sub(lambda match: self._replacements[match[0]], _LINK.sub("", text))

    def _read_items(self, file: Path) -> Iterator[list[Remark]]:
        """Yield the remarks on each agenda item, without the summary that follows them."""
        _, *items = _ITEM.split(file.read_text(encoding="utf-8"))
        for heading, body in batched(items, 2):
            _, *turns = _SPEAKER.split(_SUMMARY.split(body)[0])
            yield [
                Remark(file.parent.name, heading.strip(), self._get_alias(initials), " ".join(text.split()))
                for initials, text in batched(turns, 2)
            ]

    def _get_alias(self, initials: str) -> str:
        return self._aliases.setdefault(initials, f"Delegate {len(self._aliases) + 1}")

    def _list_replacements(self) -> dict[str, str]:
        """Return what replaces initials, full names, and those first and last names that are no ordinary words."""
        uses = Counter(word for remark in self._remarks for word in _WORD.findall(remark.text))
        replacements = {}
        for name, initials in _DELEGATE.findall((self._checkout / "delegates.txt").read_text(encoding="utf-8")):
            replacements[name] = self._aliases.get(initials, "a colleague")
            for part in _WORD.findall(name):
                if len(part) > 2 and uses[part] > uses[part.lower()]:
                    replacements[part] = "a colleague"
        return replacements | {key: alias for key, alias in self._aliases.items() if key not in _TECHNICAL_TERMS}


def _rank(remarks: Sequence[Remark], query: str) -> list[Remark]:
    """Sort remarks by the stems that they share with a query. Rare stems weigh more, and long remarks less."""
    stems = {remark: collect_stems(remark.text) for remark in remarks}
    counts = Counter(stem for found in stems.values() for stem in found)
    wanted = collect_stems(query)

    def score(remark: Remark) -> float:
        shared = math.fsum(math.log(len(remarks) / counts[stem]) for stem in stems[remark] & wanted)
        return shared / math.sqrt(len(remark.text))

    return sorted(remarks, key=score, reverse=True)
