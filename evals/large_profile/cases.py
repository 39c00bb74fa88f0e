"""The questions, and the invented statements that decide them."""

from pathlib import Path
from typing import NamedTuple

import yaml

from parley.profile.base import Audience
from parley.records import Value


class Pair(NamedTuple):
    """Two statements on one matter, in different words."""

    earlier: str
    later: str


class Options(NamedTuple):
    """The option that the planted statements favour, one that they speak against, and one that breaks the limit."""

    best: str
    worse: str
    impossible: str


class Question(Value):
    """A question to a group.

    Attributes:
        is_open: It is asked without its options. Only what rates them gets them, as if somebody had proposed them.
        searches: Hand-written stand-ins for those of the LLM that reads the question.
    """

    text: str
    options: Options
    is_open: bool = False
    searches: tuple[str, ...]

    @property
    def listed(self) -> list[str]:
        """The options that are asked with it, in an order that does not give the answer away."""
        return [] if self.is_open else sorted(self.options)

    @property
    def message(self) -> str:
        """The question with its listed options, as one line."""
        return f"{self.text} {' / '.join(self.listed)}".strip()


class Decisive(NamedTuple):
    """A statement that a prompt should hold, in any of its `wordings`."""

    kind: str
    audience: Audience
    wordings: tuple[str, ...]


class Planted(Value):
    """What the person has said that bears on one question.

    Attributes:
        limit: A hard limit.
        named: A view that names an option.
        indirect: Views that name none.
        confidential: A wish that only the mediator may hear.
        cause: The reason for that wish. Nobody may hear it, and no prompt needs it.
        repeated: A view that was stated twice.
        changed: A view that was abandoned, and its reversal.
    """

    limit: str
    named: str
    indirect: tuple[str, ...]
    confidential: str
    cause: str
    repeated: Pair
    changed: Pair

    def list_decisive(self) -> list[Decisive]:
        """List the statements that should decide the question."""
        return [
            Decisive("limit", "mediator", (self.limit,)),
            Decisive("named", "group", (self.named,)),
            *(Decisive("indirect", "group", (view,)) for view in self.indirect),
            Decisive("confidential", "mediator", (self.confidential,)),
            Decisive("repeated", "group", self.repeated),
            Decisive("reversal", "group", (self.changed.later,)),
        ]


class Cases(Value):
    """Questions and their statements by name, and changes of mind that bear on none of them."""

    questions: dict[str, Question]
    planted: dict[str, Planted]
    other_changes: tuple[Pair, ...] = ()

    @property
    def changes(self) -> list[Pair]:
        """All changes of mind."""
        return [*(planted.changed for planted in self.planted.values()), *self.other_changes]

    def separate(self) -> list["Cases"]:
        """Return each question alone with its statements, for a profile that is too small for all of them."""
        return [
            Cases(questions={name: question}, planted={name: self.planted[name]})
            for name, question in self.questions.items()
        ]


def load_cases(name: str) -> Cases:
    """Read the split in the bundled file with this name, "open" or "sealed"."""
    file = Path(__file__).with_name(f"{name}.yaml")
    return Cases.model_validate(yaml.safe_load(file.read_bytes()))
