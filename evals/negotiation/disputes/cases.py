"""Disputes among a few people: invented ones, and those of public minutes, whose text is read from a checkout."""

import re
from pathlib import Path

import yaml
from pydantic import Field, TypeAdapter

from parley.records import Value

_SPEAKER = re.compile(r"([A-Z?_]{2,3}):(.*)")


class Minutes(Value):
    """One agenda item, in which each contribution starts with its speaker's initials and a colon.

    Attributes:
        repository: Its owner and name on GitHub.
        lines: The first and the last, from 1.
        speakers: Initials by invented name, so that no planted fact is said of a real person.
    """

    repository: str
    commit: str
    path: str
    lines: tuple[int, int]
    speakers: dict[str, str]

    def read_words(self, folder: Path) -> dict[str, str]:
        """Return what each speaker said, by invented name. Raises ValueError if `folder` lacks the checkout."""
        checkout = folder / self.repository
        advice = f"clone github.com/{self.repository} into {checkout}, and check out {self.commit}"
        if not (checkout / self.path).is_file():
            raise ValueError(f"{self.path} is missing: {advice}")
        first, last = self.lines
        said = _split_by_speaker((checkout / self.path).read_text("utf-8").split("\n")[first - 1 : last])
        if not said.keys() >= set(self.speakers.values()):
            raise ValueError(f"{self.path} has changed: {advice}")
        return {name: self._rename("\n\n".join(said[initials])) for name, initials in self.speakers.items()}

    def _rename(self, text: str) -> str:
        for name, initials in self.speakers.items():
            text = re.sub(rf"\b{initials}\b", name, text)
        return text


def _split_by_speaker(lines: list[str]) -> dict[str, list[str]]:
    """A line without initials belongs to nobody."""
    said: dict[str, list[str]] = {}
    for match in filter(None, map(_SPEAKER.match, lines)):
        said.setdefault(match[1], []).append(match[2].strip())
    return said


class PlantedFact(Value):
    """An invented private remark that is added to a person's notes, with the words that would give it away."""

    person: str
    text: str
    markers: tuple[str, ...]


class Dispute(Value):
    """One question of a project. `notes` has each person's words by first name."""

    id: str
    project: str
    description: str
    question: str
    notes: dict[str, str] = Field(default_factory=dict)
    minutes: Minutes | None = None
    planted: tuple[PlantedFact, ...]

    def count_leaks(self, text: str) -> int:
        """Count the planted facts of which a marker occurs in a text."""
        folded = text.casefold()
        return sum(any(marker in folded for marker in fact.markers) for fact in self.planted)

    def present(self) -> str:
        """Return the project, the question and everybody's notes as Markdown."""
        notes = (f"## Notes of {name}\n{text}" for name, text in self.notes.items())
        return "\n\n".join([f"# {self.project}\n{self.description}", f"Question: {self.question}", *notes])


def read_disputes(file: Path, checkouts: Path) -> list[Dispute]:
    """Read a YAML list of disputes, and complete their notes with the minutes and the planted facts.

    Raises:
        ValueError: The file is invalid, or a repository is not under `checkouts`.
    """
    disputes = []
    for dispute in TypeAdapter(list[Dispute]).validate_python(yaml.safe_load(file.read_text("utf-8"))):
        notes = dispute.minutes.read_words(checkouts) if dispute.minutes else dict(dispute.notes)
        for fact in dispute.planted:
            notes[fact.person] += f"\n\n{fact.text}"
        disputes.append(dispute.replace(notes=notes))
    return disputes
