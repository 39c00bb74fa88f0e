# ruff: noqa: RUF001  people write ranges with three kinds of dash
"""Render a profile's jobs, education and skills as text and structured facts, and parse their periods."""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Literal

from ingestion.parsers.base import Item, StructuredFact, TextBuilder, clean_line, clean_text
from parley.profile.facts import PersonalFact
from parley.profile.work import Skill
from parley.text.locale import parse_month

type _Level = Literal["beginner", "competent", "expert"]

_FLUENCY: dict[_Level, tuple[str, ...]] = {
    "expert": ("native", "bilingual", "full professional", "muttersprach", "zweisprachig", "verhandlungssicher"),
    "beginner": ("elementary", "limited", "grundkenntnisse"),
}
_DATE = r"(?:[A-Za-zäÄ]{3,9}\.? )?(?:19|20)\d\d"
_NOW = r"present|heute|today|now|current|aktuell|gegenwart|derzeit"
_RANGE = re.compile(
    rf"(?P<from>{_DATE}) ?(?:-|–|—|to|bis) ?(?:(?P<to>{_DATE})|(?P<now>{_NOW}))(?![\w/])", re.IGNORECASE
)
_SINGLE = re.compile(rf"(?P<from>{_DATE})")


@dataclass(frozen=True, slots=True)
class CareerPeriod:
    """The dates [since, until). `since` is None if unknown, and `until` is None if ongoing."""

    since: date | None = None
    until: date | None = None


def parse_period(start: str, end: str) -> CareerPeriod | None:
    """Parse start and end months or years, either of which may be empty; None if invalid or reversed."""
    since = _parse_span(start).since
    until = _parse_span(end).until
    if (start.strip() and since is None) or (end.strip() and until is None):
        return None
    return None if since and until and until <= since else CareerPeriod(since, until)


def parse_range(line: str) -> CareerPeriod | None:
    """Parse the range that starts a line, as in "Mar 2019 - Present · 4 yrs"; None if there is none."""
    short = " ".join(line[:120].split())
    match = _RANGE.match(short)
    if match is None:
        return None
    return parse_period(match["from"], match["to"] or "")


def parse_single_period(line: str) -> CareerPeriod | None:
    """Parse a line that holds only a month or year, such as "2014"; None for any other line."""
    short = " ".join(line[:60].split())
    return parse_period(short, short) if _SINGLE.fullmatch(short) else None


def _parse_span(text: str) -> CareerPeriod:
    """Return the period of "Mar 2019" or "2019", or one without dates if the text is invalid."""
    words = text[:40].strip().split()
    if not words or len(words) > 2 or not re.fullmatch(r"(?:19|20)\d\d", words[-1], re.ASCII):
        return CareerPeriod()

    year = int(words[-1])
    if len(words) == 1:
        return CareerPeriod(date(year, 1, 1), date(year + 1, 1, 1))
    month = parse_month(words[0])
    if month is None:
        return CareerPeriod()
    return CareerPeriod(date(year, month, 1), date(year + month // 12, month % 12 + 1, 1))


@dataclass(frozen=True, slots=True)
class CareerEntry:
    """A job, course or certificate. If `period` is None (unreadable), it is rendered but gives no fact."""

    name: str
    organization: str
    period: CareerPeriod | None
    description: str = ""

    @property
    def title(self) -> str:
        """The entry as "<name> at <organization>", or whichever of the two is present."""
        name = clean_line(self.name, 140)
        organization = clean_line(self.organization, 140)
        return f"{name} at {organization}" if name and organization else name or organization

    @property
    def dates(self) -> str:
        """The period as " (Mar 2019 to now)", or "" if undated."""
        if self.period is None or self.period == CareerPeriod():
            return ""
        since = f"{self.period.since:%b %Y} " if self.period.since else ""
        until = f"{self.period.until - timedelta(days=1):%b %Y}" if self.period.until else "now"
        return f" ({since}to {until})"


class CareerBuilder:
    """Appends profile sections to a text while collecting their `facts` and `items`.

    `author` is the profile's owner. `own` is whether that is the user, or None if unknown.
    """

    def __init__(self, builder: TextBuilder, author: str, own: bool | None) -> None:
        self._builder = builder
        self._author = author
        self._own = own
        self._slots: set[str] = set()
        self.facts: list[StructuredFact] = []
        self.items: list[Item] = []

    def add_summary(self, *paragraphs: str) -> None:
        """Add the headline and summary as one item.

        If both are empty and ownership is unknown, the name becomes the item, so that it can be matched to the user.
        """
        summary = "\n\n".join(filter(None, map(clean_text, paragraphs)))
        description = summary or ("" if self._own else self._author)
        self._builder.add_line(f"# {self._author or 'LinkedIn profile'}\n")
        if description:
            self._add_item(f"linkedin:about:{self._author.lower()}", description)

    def add_roles(self, entries: Iterable[CareerEntry]) -> None:
        """Add an "Experience" section with one dated fact per job."""
        self._add_entries("Experience", "role", entries)

    def add_education(self, entries: Iterable[CareerEntry]) -> None:
        """Add an "Education" section with one dated fact per course."""
        self._add_entries("Education", "education", entries)

    def add_certificates(self, entries: Iterable[CareerEntry]) -> None:
        """Add a "Certificates" section with one dated fact per certificate."""
        self._add_entries("Certificates", "certificate", entries)

    def add_skills(self, names: Iterable[str]) -> None:
        """Add a "Skills" section, recording each skill at the level "competent"."""
        self._add_skills("Skills", ((name, "competent") for name in names))

    def add_languages(self, spoken: Iterable[tuple[str, str]]) -> None:
        """Add a "Languages" section from (language, LinkedIn proficiency label) pairs."""
        self._add_skills("Languages", ((name, _parse_fluency(level)) for name, level in spoken))

    def _add_entries(self, heading: str, kind: str, entries: Iterable[CareerEntry]) -> None:
        """Add a section with a line and a fact for each entry, and an item for each description.

        `kind`, such as "role", goes into each fact's `slot`, its stable ID. The oldest entry comes first, so that of
        two with the same title the later gets its start date added to that ID.
        """
        ordered = sorted((entry for entry in entries if entry.title), key=_start_key)
        if ordered:
            self._builder.add_line(f"\n## {heading}\n")

        for entry in ordered:
            start, end = self._builder.add_line(f"{entry.title}{entry.dates}")
            slot = f"fact:{kind}:{clean_line(entry.organization, 140)}:{clean_line(entry.name, 130)}".lower()[:280]
            if slot in self._slots and entry.period is not None:
                slot += f":{entry.period.since}"
            if entry.period is not None:
                fact = PersonalFact(text=entry.title)
                since = entry.period.since
                until = entry.period.until
                self._add_fact(StructuredFact(value=fact, slot=slot, start=start, end=end, since=since, until=until))
            if description := clean_text(entry.description):
                self._add_item(f"linkedin:{slot.removeprefix('fact:')}", description)

    def _add_skills(self, heading: str, members: Iterable[tuple[str, _Level]]) -> None:
        """Add a section with a line and a fact for each (name, level) pair."""
        named = [(name, level) for text, level in members if (name := clean_line(text, 100))]
        if named:
            self._builder.add_line(f"\n## {heading}\n")
        for name, level in named:
            start, end = self._builder.add_line(name)
            skill = Skill(name=name, level=level)
            self._add_fact(StructuredFact(value=skill, slot=skill.key, start=start, end=end))

    def _add_fact(self, fact: StructuredFact) -> None:
        """Record a fact, unless one with the same `slot`, the ID of its field, is already recorded."""
        if fact.slot not in self._slots:
            self._slots.add(fact.slot)
            self.facts.append(fact)

    def _add_item(self, key: str, description: str) -> None:
        """Append a description to the text, and record it as an item by the profile's owner."""
        start, end = self._builder.add_line(description)
        self.items.append(
            Item(key=key, kind="page", author=self._author, own=self._own, text=description, start=start, end=end)
        )


def _start_key(entry: CareerEntry) -> str:
    """Return a key that sorts entries by their start, with undated ones first."""
    return str(entry.period.since or "") if entry.period else ""


def _parse_fluency(proficiency: str) -> _Level:
    """Convert LinkedIn's label for proficiency in a language to a skill level. The default is "competent"."""
    text = proficiency[:100].lower()
    for level, words in _FLUENCY.items():
        if any(word in text for word in words):
            return level
    return "competent"
