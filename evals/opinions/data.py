"""People who wrote down their views and then rated other people's statements. Each line of a JSONL file is one."""

import random
from collections.abc import Collection
from datetime import datetime, timedelta
from itertools import permutations
from pathlib import Path

from pydantic import BaseModel, Field, ValidationError, field_validator

GIVEN_RATINGS = 3

_LINES = {"dev": slice(0, None, 2), "test": slice(1, None, 2), "both": slice(None)}


class Statement(BaseModel):
    """An option with the person's `rating`, if they gave one, and the mean rating of all `others`, from 0 to 1."""

    text: str
    rating: float | None = Field(ge=0, le=1)
    others: float = Field(ge=0, le=1)

    @field_validator("text")
    @classmethod
    def _collapse_spaces(cls, text: str) -> str:
        return " ".join(text.split())


class Respondent(BaseModel):
    """One person. A twin is given only their `answers` and `choices`.

    Attributes:
        answers: Each question with their answer. The question of a comment is empty.
        choices: Earlier choices: the question, the chosen answer and the other one.
        question: What the `options` answer.
        pairs: Indices of two options, of which they chose the first.
    """

    id: str
    answers: list[tuple[str, str]]
    choices: list[tuple[str, str, str]] = []
    question: str
    options: list[Statement]
    pairs: list[tuple[int, int]] = []

    @property
    def texts(self) -> list[str]:
        """The options, in an order that says nothing about their ratings."""
        return sorted({option.text for option in self.options})

    @property
    def ratings(self) -> dict[str, float]:
        """Their own ratings from 0 to 1, by text."""
        return {option.text: option.rating for option in self.options if option.rating is not None}

    @property
    def popularity(self) -> dict[str, float]:
        """Other people's mean ratings from 0 to 1, by text."""
        return {option.text: option.others for option in self.options}

    def list_preferences(self, among: Collection[str]) -> list[tuple[str, str]]:
        """Return the pairs of these texts of which they chose the first, or rated it higher."""
        ratings = self.ratings
        pairs = [(self.options[better].text, self.options[worse].text) for better, worse in self.pairs]
        pairs += [(better, worse) for better, worse in permutations(ratings, 2) if ratings[better] > ratings[worse]]
        return [(better, worse) for better, worse in pairs if better in among and worse in among]

    def draw_ratings(self, seed: int) -> dict[str, float]:
        """Return up to three of their ratings, drawn at random."""
        ratings = sorted(self.ratings.items())
        return dict(random.Random(f"{seed}:{self.id}").sample(ratings, min(GIVEN_RATINGS, len(ratings))))

    def build_file(self, name: str, now: datetime) -> tuple[str, bytes]:
        """Return a file name and their answers: as the chat of `name` with an interviewer, or else as a note."""
        if not any(question for question, _ in self.answers):
            return "note.md", "\n\n".join(answer for _, answer in self.answers).encode()

        lines: list[str] = []
        for question, answer in self.answers:
            for speaker, text in (("Interviewer", question), (name, answer)):
                at = now - timedelta(days=1) + timedelta(minutes=len(lines))
                lines.append(f"{at:%d/%m/%Y, %H:%M} - {speaker}: {' '.join(text.split())}\n")
        return "WhatsApp Chat with Interviewer.txt", "".join(lines).encode()


def read_respondents(folder: Path, split: str, limit: int | None) -> dict[str, list[Respondent]]:
    """Return the first `limit` people of each JSONL file in a folder, by the file's stem.

    Args:
        split: "dev" for the first line and every second one after it, "test" for the others, or "both".

    Raises:
        ValueError: There is nobody, or a line is malformed.
    """
    found = {}
    for file in sorted(folder.glob("*.jsonl")):
        lines = [line for line in file.read_bytes().splitlines() if line.strip()]
        try:
            found[file.stem] = [Respondent.model_validate_json(line) for line in lines[_LINES[split]][:limit]]
        except ValidationError as cause:
            raise ValueError(f"{file} is not laid out as evals/opinions/data.py describes: {cause}") from cause

    if not any(found.values()):
        raise ValueError(f"found nobody in {folder}: check --data; it needs JSONL files with one person per line")
    return found
