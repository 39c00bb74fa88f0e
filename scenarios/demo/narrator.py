"""Terminal output of a demo run. People's words are printed as plain text, and nothing with control codes."""

from itertools import cycle

from rich.console import Console
from rich.markdown import Markdown
from rich.table import Column, Table
from rich.text import Text

from parley.client.models import DecisionRecord, PlanOut
from parley.text.controls import strip_control_characters
from parley.text.markdown import disarm_markdown
from scenarios.demo.story import Story

_SPEAKER_WIDTH = 14
_COLOURS = ("cyan", "yellow", "green", "magenta", "blue", "red")


class Narrator:
    """Prints the steps of a demo run, with one colour per person."""

    def __init__(self, story: Story, console: Console) -> None:
        self._console = console
        self._colours = dict(zip(story.members, cycle(_COLOURS)))

    def print_heading(self, title: str) -> None:
        """Print a section heading."""
        self._console.print()
        self._console.rule(_make_plain_text(title, "bold"), align="left", style="dim")

    def print_line(self, text: str, style: str = "") -> None:
        """Print plain text in a Rich style."""
        self._console.print(_make_plain_text(text, style))

    def print_row(self, label: str, text: str, person: str = "", width: int = _SPEAKER_WIDTH) -> None:
        """Print text beside a label, which gets the colour of the person with this ID."""
        row = Table.grid(Column(width=width), Column(), padding=(0, 1))
        row.add_row(_make_plain_text(label, f"bold {self._colours.get(person, '')}"), _make_plain_text(text))
        self._console.print(row)

    def print_record(self, record: DecisionRecord) -> None:
        """Print a decision record, without the section that repeats the debate."""
        self.print_heading("The record")
        self.print_line(record.headline, "bold")
        if record.text:
            self._console.print(Markdown(disarm_markdown(record.text), hyperlinks=False))
        self.print_line(record.count)
        for section in record.sections:
            if section.name == "positions":
                continue
            self.print_line(section.title, "bold green")
            for line in section.lines:
                self.print_row("-", line, width=1)

    def print_plan(self, plan: PlanOut) -> None:
        """Print the lines that hold, by decision, and those that have been ended."""
        self.print_heading("The plan")
        for decision in plan.decisions:
            self.print_line(
                f"{decision.title} ({decision.backing})" if decision.backing else decision.title, "bold green"
            )
            for line in decision.lines:
                self.print_row("-", line.text, width=1)

        for decision in plan.history:
            for line in decision.lines:
                if line.ended_by not in (None, line.room_id):
                    self.print_line(f"Ended: {line.text}", "dim strike")


def _make_plain_text(text: str, style: str = "") -> Text:
    """Return styled text that contains neither markup nor control characters."""
    return Text(strip_control_characters(text), style=style)
