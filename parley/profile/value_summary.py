"""The summary of a person's values and trade-offs. Only they and their twin's judgement may read it."""

from collections.abc import Iterable
from typing import Literal

from parley.records import Evidence, Value

MAX_VALUES = 8
MAX_VALUE_CHARS = 300


class ValueStatement(Value):
    """One thing that matters to a person, in the first person.

    Attributes:
        id: The journal ID of its event, plus `:<part>` if an LLM wrote it.
        origin: An `llm` wrote it, the `person` did, or it is a `quote` of a reason that they gave.
        evidence: The person's words that it rests on. Empty if they wrote it themselves.
    """

    id: str
    text: str
    origin: Literal["llm", "person", "quote"]
    evidence: tuple[Evidence, ...] = ()


def describe_value_summary(statements: Iterable[ValueStatement]) -> str:
    """Write one line for each cited statement, with the IDs of its evidence."""
    lines = []
    for statement in statements:
        if statement.evidence:
            cited = dict.fromkeys(each.id for each in statement.evidence)
            lines.append(f"{statement.text} [{', '.join(cited)}]")
    return "\n".join(lines)
