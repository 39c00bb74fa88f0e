"""Write entries as the lines that an LLM consolidates."""

from collections.abc import Iterable
from typing import NamedTuple

from actors.knowing.profile.fold import ProfileFold
from actors.knowing.profile.validity import make_sort_key
from parley.profile.categories import EntryCategory
from parley.profile.entries import Statement
from parley.profile.lines import write_line

_NUMBER_CHARS = 8


class EntryLine(NamedTuple):
    """An entry as the LLM reads it.

    Attributes:
        subject: Its value alone, by which its neighbours are found.
        text: Its date, value, scope, period and reason.
        is_new: The request is to consolidate it. Other lines are there for comparison.
    """

    id: str
    statement: Statement
    category: EntryCategory
    subject: str
    text: str
    is_new: bool = False

    @property
    def size(self) -> int:
        """The characters that it takes in a request."""
        return len(self.text) + _NUMBER_CHARS

    @property
    def is_restricted(self) -> bool:
        """Whether it is a secret, or its person has taken it back."""
        statement = self.statement
        return statement.is_secret or statement.taken_back_at is not None

    def render(self, number: int) -> str:
        """Return the text after its number, and after the marks that the prompt explains."""
        marks = {"*": self.is_new, "?": self.is_new and self.statement.filed_under is None, "!": self.is_restricted}
        shown = "".join(mark for mark, applies in marks.items() if applies)
        return f"{number}. {shown}{self.text}"


def list_lines(fold: ProfileFold) -> list[EntryLine]:
    """Return a line for each entry, also an ended, unused or disowned one, oldest first."""
    statements = fold.state.links.disowned | fold.state.statements
    entries = [*fold.state.links.list_disowned(), *fold.profile.entries]

    lines = []
    for entry in sorted(entries, key=lambda entry: make_sort_key((entry.id, entry))):
        statement = statements[entry.id]
        text = " ".join(f"{write_line(entry, fold.profile)} {_write_note(statement)}".split())
        lines.append(EntryLine(entry.id, statement, entry.category, statement.value.describe(), text))
    return lines


def _write_note(statement: Statement) -> str:
    """Return what the mediator is told of a need that only an LLM has kept back, which shows what is secret."""
    is_kept_back = statement.private and statement.audience == "mediator" and statement.origin == "llm"
    is_own_choice = statement.confidential or statement.correction is not None
    return f"[Note: {statement.wording}]" if is_kept_back and statement.wording and not is_own_choice else ""


def measure_lines(lines: Iterable[EntryLine]) -> int:
    """Return the characters that lines take in a request."""
    return sum(line.size for line in lines)
