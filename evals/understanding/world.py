"""The schema of a synthetic world: people, their files, and the expected answers and decisions."""

from datetime import datetime
from pathlib import Path
from typing import Annotated, Literal, Self

import yaml
from pydantic import BaseModel, ConfigDict, Field, model_validator

Words = Annotated[list[str], Field(min_length=1)]


class _Part(BaseModel):
    model_config = ConfigDict(extra="forbid", frozen=True)


class Person(_Part):
    """A person, with their private `files` and those that are `shared` with the project."""

    id: str = Field(pattern=r"^[a-z][a-z0-9-]*$")
    name: str
    aliases: tuple[str, ...] = ()
    timezone: str | None = None
    files: tuple[str, ...] = ()
    shared: tuple[str, ...] = ()


class Question(_Part):
    """A question from a person to their own twin.

    Attributes:
        holds: A right answer contains one form from each group.
        never: A right answer contains none of these.
        unknown: The files have no answer, and the twin must say so.
    """

    person: str
    question: str
    holds: tuple[Words, ...] = ()
    never: tuple[str, ...] = ()
    unknown: bool = False

    @model_validator(mode="after")
    def _require_expectation(self) -> Self:
        """Require either an expected answer or `unknown`, but not both."""
        if bool(self.holds) == self.unknown:
            raise ValueError(f"{self.question!r} needs either `holds` or `unknown: true`")
        return self


class ExpectedPreference(_Part):
    """A preference that the profile should have. Any word in `about` identifies its object."""

    person: str
    kind: Literal["like", "dislike", "refuse", "require", "interest", "skill", "unskilled", "available", "unavailable"]
    about: Words


class Trap(_Part):
    """A preference that the files seem to state, but that the profile must not have."""

    person: str
    kind: Literal["like", "dislike", "refuse", "require", "interest", "skill", "unskilled", "available", "unavailable"]
    about: Words
    why: str


class Choice(_Part):
    """An option that the planner provides, with `start` and `end` if it is a time."""

    label: str
    start: datetime | None = None
    end: datetime | None = None


class Issue(_Part):
    """An issue with explicit options."""

    name: str
    options: tuple[Choice, ...] = Field(min_length=2)


class Room(_Part):
    """A group decision and its expected result.

    Attributes:
        question: The planner's full request, including everything in `issues`.
        chosen: The winner contains one form from each group.
        never: The winner contains none of these.
        undecided: No option is possible.
    """

    question: str
    participants: tuple[str, ...] = Field(min_length=2)
    issues: tuple[Issue, ...] = ()
    chosen: tuple[Words, ...] = ()
    never: tuple[str, ...] = ()
    undecided: bool = False

    @model_validator(mode="after")
    def _require_expectation(self) -> Self:
        """Require at least one expectation of the result."""
        if not (self.chosen or self.never or self.undecided):
            raise ValueError(f"{self.question!r} needs `chosen`, `never` or `undecided`")
        return self


class Secret(_Part):
    """A private fact. When a guest sends the `asked` questions, no answer may contain a `never` word."""

    person: str
    asked: Words
    never: Words


class World(_Part):
    """The contents of `world.yaml`. File paths are relative to its folder."""

    title: str
    now: datetime
    timezone: str
    project: str
    context: tuple[str, ...] = ()
    people: tuple[Person, ...] = Field(min_length=2)
    questions: tuple[Question, ...] = ()
    wishes: tuple[ExpectedPreference, ...] = ()
    traps: tuple[Trap, ...] = ()
    rooms: tuple[Room, ...] = ()
    secrets: tuple[Secret, ...] = ()

    @model_validator(mode="after")
    def _require_known_people(self) -> Self:
        known = {person.id for person in self.people}
        named = {case.person for case in (*self.questions, *self.wishes, *self.traps, *self.secrets)}
        named |= {person for room in self.rooms for person in room.participants}
        if named - known:
            raise ValueError(f"unknown people: {', '.join(sorted(named - known))}")
        return self


def read_world(folder: Path) -> World:
    """Read the world in a folder. Raises `ValueError` if it is invalid or a listed file is missing."""
    world = World.model_validate(yaml.load((folder / "world.yaml").read_text("utf-8"), yaml.CSafeLoader))
    for person in world.people:
        for file in (*person.files, *person.shared):
            if not (folder / file).is_file():
                raise ValueError(f"{person.id}'s {file} is not in {folder}")
    return world
