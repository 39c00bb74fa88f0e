"""The short account of a person and their values. Only they and their twin's judgement may read it."""

from collections.abc import Iterable
from typing import Literal

from parley.records import Evidence, Value

MAX_VALUES = 8
MAX_VALUE_CHARS = 300


class ValueStatement(Value):
    """One sentence of the account of a person, in the first person.

    Attributes:
        id: The journal ID of its event, plus `:<part>` if an LLM wrote it. If code worded it, that of its first entry.
        origin: An `llm` wrote it, the `person` did, or code worded it from `entries`.
        evidence: The person's words that it rests on. Empty if they wrote it themselves.
        confirmed: Whether the person has written or confirmed it.
    """

    id: str
    text: str
    origin: Literal["llm", "person", "entries"]
    evidence: tuple[Evidence, ...] = ()
    confirmed: bool = False


class TwinSummary(Value):
    """What a person confirms or corrects: their limits, and a short account of them.

    Attributes:
        id: A hash of the content, by which they confirm exactly what they have read.
        limits: The IDs of all their current limits, the hard ones first.
        account: Their own sentences, and then the LLM's or, without those, code's.
        unconfirmed: The IDs of the entries and of the LLM's sentences that they have yet to confirm.
    """

    id: str
    limits: tuple[str, ...]
    account: tuple[ValueStatement, ...]
    unconfirmed: tuple[str, ...]


def describe_value_summary(statements: Iterable[ValueStatement]) -> str:
    """Write one line for each cited statement, with the IDs of its evidence."""
    lines = []
    for statement in statements:
        if statement.evidence:
            cited = dict.fromkeys(evidence.id for evidence in statement.evidence)
            lines.append(f"{statement.text} [{', '.join(cited)}]")
    return "\n".join(lines)
