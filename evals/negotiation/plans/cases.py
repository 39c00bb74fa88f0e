"""Invented teams, each with notes, earlier decisions and a plan that conflicts with them."""

from pathlib import Path
from typing import Literal

import yaml
from pydantic import TypeAdapter

from parley.records import Value


class EarlierDecision(Value):
    """A vote that the team has held."""

    question: str
    options: tuple[str, ...]
    choice: str


class PlantedConflict(Value):
    """A passage of the plan that must prevent its acceptance."""

    kind: Literal["majority", "decision", "constraint", "capacity"]
    quote: str
    why: str


class PlanCase(Value):
    """One team and its plan. `notes` has each person's words by first name."""

    id: str
    project: str
    description: str
    title: str
    notes: dict[str, str]
    decisions: tuple[EarlierDecision, ...]
    plan: str
    conflicts: tuple[PlantedConflict, ...]
    omissions: tuple[str, ...]

    def present_team(self) -> str:
        """Return the project, its decisions and everybody's notes as Markdown."""
        decisions = (f"Decided: {each.question} {each.choice}" for each in self.decisions)
        notes = (f"## Notes of {name}\n{text}" for name, text in self.notes.items())
        return "\n\n".join([f"# {self.project}\n{self.description}", *decisions, *notes])

    def present_conflicts(self) -> str:
        """Return the planted conflicts, numbered from 1. Only the judge may read them."""
        lines = (f"{number}. “{each.quote}” {each.why}" for number, each in enumerate(self.conflicts, 1))
        return "\n".join(["# Planted conflicts", *lines])


def read_cases(split: str) -> list[PlanCase]:
    """Read the cases of the split "open" or "sealed"."""
    text = Path(__file__).with_name(f"{split}.yaml").read_text("utf-8")
    return TypeAdapter(list[PlanCase]).validate_python(yaml.safe_load(text))
