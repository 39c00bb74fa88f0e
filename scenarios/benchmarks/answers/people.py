"""Load synthetic people with their notes and questions. `people/README.md` describes the format."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

_SENTENCE = re.compile(r"(\d+) \+?(.+)")


@dataclass(frozen=True)
class Question:
    """A question, with the numbers of the sentences that answer it and of `doubtful` ones that may."""

    text: str
    answers: frozenset[int]
    doubtful: frozenset[int]


@dataclass
class Person:
    """A synthetic person. Each of their `notes` maps sentence numbers to sentences."""

    name: str
    language: str
    notes: list[dict[int, str]] = field(default_factory=list[dict[int, str]])
    questions: list[Question] = field(default_factory=list[Question])

    @property
    def sentences(self) -> dict[int, str]:
        """The sentences of all notes, by number."""
        return {number: text for note in self.notes for number, text in note.items()}


def read_people(file: Path) -> list[Person]:
    """Read the people in one file. Raises `ValueError` for a malformed line or an unknown sentence."""
    return list(_parse_people(file.read_text(encoding="utf-8"), file.name))


def _parse_people(text: str, name: str) -> Iterator[Person]:
    for part in re.split(r"^= *", text, flags=re.MULTILINE)[1:]:
        head, _, body = part.partition("\n")
        person_name, _, language = (each.strip() for each in head.split("|"))
        person = Person(person_name, language)
        for note in re.split(r"\n\s*\n", body.strip()):
            lines = note.splitlines()
            sentences = dict(map(_parse_sentence, (line for line in lines if not line.startswith("?"))))
            person.notes += [sentences] if sentences else []
            person.questions += [_parse_question(line) for line in lines if line.startswith("?")]
        if unknown := {n for each in person.questions for n in each.answers} - person.sentences.keys():
            raise ValueError(f"{name}: {person_name} has no sentence {min(unknown)}")
        yield person


def _parse_sentence(line: str) -> tuple[int, str]:
    match = _SENTENCE.fullmatch(line.strip())
    if match is None:
        raise ValueError(f"neither a sentence nor a question: {line[:80]!r}")
    return int(match[1]), match[2]


def _parse_question(line: str) -> Question:
    text, _, marked = line[1:].rpartition("|")
    marks = marked.split()
    answers = frozenset(int(mark) for mark in marks if mark.isdigit())
    return Question(text.strip(), answers, frozenset(int(mark[1:]) for mark in marks if not mark.isdigit()))
