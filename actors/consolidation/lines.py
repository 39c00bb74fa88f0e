"""Write entries as the lines that an LLM consolidates."""

from collections.abc import Iterable
from typing import NamedTuple
from zoneinfo import ZoneInfo

from actors.profile.fold import ProfileFold
from actors.profile.views import rank_by_time
from parley.profile.categories import EntryCategory
from parley.profile.entries import Statement
from parley.text.credentials import has_credentials

_NUMBER_CHARS = 8


class Line(NamedTuple):
    """An entry as the LLM reads it.

    Attributes:
        subject: Its value alone, which is embedded.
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

    def render(self, number: int) -> str:
        """Return the text after its number, and after the marks that the prompt explains."""
        statement = self.statement
        is_withdrawn = statement.correction and statement.correction.change in ("not_me", "not_any_more")
        marks = {
            "*": self.is_new,
            "?": self.is_new and statement.filed_under is None,
            "!": (statement.private and statement.audience != "group") or statement.unused or is_withdrawn,
        }
        shown = "".join(mark for mark, applies in marks.items() if applies)
        return f"{number}. {shown}{self.text}"


def list_lines(fold: ProfileFold) -> list[Line]:
    """Return a line for each entry, also an ended, unused or disowned one, oldest first. Credentials are left out."""
    zone = ZoneInfo(fold.timezone)
    titles = fold.profile.titles
    statements = fold.state.links.disowned | fold.state.statements
    entries = [*fold.state.links.list_disowned(), *fold.profile.entries]

    lines = []
    for entry in sorted(entries, key=rank_by_time):
        statement = statements[entry.id]
        if statement.private and has_credentials(f"{statement.quote}\n{statement.key}"):
            continue
        reason = f"; reason: {statement.reason}" if statement.reason else ""
        text = f"({_describe_dates(statement, zone)}) {statement.describe(zone.key, titles)}{reason}"
        lines.append(Line(entry.id, statement, statement.category, statement.value.describe(), " ".join(text.split())))
    return lines


def _describe_dates(statement: Statement, zone: ZoneInfo) -> str:
    """Say when a statement was made, and for which period."""
    parts = [f"{statement.stated_at.astimezone(zone):%Y-%m-%d}" if statement.is_dated else "undated"]
    if statement.begins_later:
        parts.append(f"from {statement.valid_from.astimezone(zone):%Y-%m-%d}")
    if statement.is_ending:
        parts.append("no longer true")
    elif statement.valid_until:
        parts.append(f"until {statement.valid_until.astimezone(zone):%Y-%m-%d}")
    return ", ".join(parts)


def measure_lines(lines: Iterable[Line]) -> int:
    """Return the characters that lines take in a request."""
    return sum(line.size for line in lines)
