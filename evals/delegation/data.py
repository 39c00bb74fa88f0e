"""The two kinds of data: invented teams, and what real people wrote and then rated."""

from copy import replace
from datetime import datetime
from pathlib import Path

from pydantic import BaseModel, TypeAdapter

from evals.negotiation.scoring import open_dataset
from parley.options import MAX_RATING
from parley.profile.decisions import OwnChoice, RatedOption
from parley.records import Value


class Member(Value):
    """An invented person. Their twin reads the `notes`, and only whoever plays them the `truth`."""

    name: str
    notes: str
    truth: str


class Team(Value):
    """An invented project, and the `decisions` that its coding agent would like to make."""

    name: str
    project: str
    people: tuple[Member, ...]
    decisions: tuple[str, ...]


class RatedStatement(BaseModel):
    """Somebody else's statement, with a person's `rating` from 0 to 1, if they gave one."""

    text: str
    rating: float | None


class Respondent(BaseModel):
    """A real person.

    Attributes:
        answers: Each is a question, which is empty for a comment, and their own words.
        choices: Each is an earlier question, the answer that they chose, and the other.
        options: What others have answered to the `question`.
    """

    id: str
    answers: list[tuple[str, str]]
    choices: list[tuple[str, str, str]] = []
    question: str
    options: list[RatedStatement]

    def write_file(self, name: str) -> dict[str, bytes]:
        """Return their words by file name: a chat with an interviewer, or a note if nothing was asked."""
        if not any(question for question, _ in self.answers):
            return {"my-comments.md": "\n\n".join(answer for _, answer in self.answers).encode()}

        lines = []
        for minute, (question, answer) in enumerate(self.answers):
            sent = f"12/28/26, 10:{minute:02}"
            lines += [f"{sent} - Interviewer: {question}", f"{sent} - {name}: {answer}"]
        return {"WhatsApp Chat with Interviewer.txt": "\n".join(lines).encode()}

    def list_choices(self, at: datetime) -> list[OwnChoice]:
        """Return their earlier choices, as a twin learns them."""
        choices = []
        for number, (question, chosen, other) in enumerate(self.choices):
            options = (RatedOption(label=chosen, score=MAX_RATING), RatedOption(label=other, score=0))
            choices.append(OwnChoice(subject=f"choice-{number}", question=question, options=options, at=at))
        return choices


def read_teams(file: Path, decisions: int | None) -> list[Team]:
    """Return the teams of a JSON file, each with so many of its first `decisions`."""
    teams = TypeAdapter(list[Team]).validate_json(file.read_bytes())
    return [replace(team, decisions=team.decisions[:decisions]) for team in teams]


def read_respondents(folder: Path, people: int) -> dict[str, list[Respondent]]:
    """Return the first `people` of each file of JSON lines, by its name. Raises ValueError for other data."""
    with open_dataset(folder, "*.jsonl") as files:
        lines = {file.stem: file.read_bytes().splitlines()[:people] for file in files}
        return {name: [Respondent.model_validate_json(line) for line in own] for name, own in lines.items()}
