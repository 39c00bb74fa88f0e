"""Terminal output of a demo run. User content is printed as plain text, never as markup or control codes."""

import re
from collections.abc import Sequence

from rich.console import Console, Group
from rich.padding import Padding
from rich.panel import Panel
from rich.progress import BarColumn, MofNCompleteColumn, Progress, SpinnerColumn, TextColumn, TimeElapsedColumn
from rich.table import Column, Table
from rich.text import Text

from parley.public.moves import PublicMove, PublicVersion
from parley.public.verdicts import TaskShare
from scenarios.demo.run_record import DemoCheck, Interview, RunRecord, name_action, name_speaker
from scenarios.demo.story import Story

_SPEAKER_WIDTH = 18
COLOURS = ("cyan", "yellow", "green", "magenta", "blue", "red", "bright_cyan", "bright_yellow")


def strip_control_characters(text: str) -> str:
    """Remove control characters except tab and newline, so that user content cannot move the cursor."""
    return re.sub(r"[\x00-\x08\x0b-\x1f\x7f-\x9f]", "", text)


class Narrator:
    """Prints the steps of a demo run as they happen, with one colour per person."""

    def __init__(self, story: Story, console: Console) -> None:
        self._story = story
        self._console = console
        self._colours = {person.id: COLOURS[index % len(COLOURS)] for index, person in enumerate(story.people)}

    def print_heading(self, title: str) -> None:
        """Print a section heading."""
        self._console.print()
        self._console.rule(_plain(title, "bold"), align="left", style="dim")

    def print_line(self, text: str, style: str = "") -> None:
        """Print plain text in a Rich style."""
        self._console.print(_plain(text, style))

    def create_progress(self) -> Progress:
        """Create a progress bar on the narrator's console."""
        return Progress(
            SpinnerColumn(),
            TextColumn("{task.description}"),
            BarColumn(),
            MofNCompleteColumn(),
            TimeElapsedColumn(),
            console=self._console,
        )

    def _format_name(self, person: str) -> Text:
        return Text(
            strip_control_characters(self._story.get_name(person)), style=f"bold {self._colours.get(person, 'white')}"
        )

    def print_for(self, person: str, text: str) -> None:
        """Print plain text after a person's name."""
        self._console.print(Text.assemble(self._format_name(person), "  ", _plain(text)))

    def print_consent(self) -> None:
        """Print who votes openly and who in secret."""
        for speaks, title in ((True, "Chose to share their ballot and reasons"), (False, "Voting in secret")):
            if names := [person.name for person in self._story.people if (person.mode == "speak_for_me") == speaks]:
                self.print_line(f"{title}: {', '.join(names)}", "dim")

    def print_interview(self, interview: Interview) -> None:
        """Print a question, the twin's answer and the files that support it."""
        reply = interview.reply
        sources = ", ".join(dict.fromkeys(each.source_file or "an earlier chat" for each in reply.evidence))
        self.print_for(interview.person, interview.question)
        answer = Text.assemble(_plain(reply.answer), "  ", _plain(f"({sources or 'no evidence'})", "dim"))
        self._console.print(Padding.indent(answer, 2))
        if reply.missing_sources:
            self.print_line(f"  unavailable sources: {', '.join(reply.missing_sources)}", "red")

    def print_move(self, move: PublicMove) -> None:
        """Print a debate move."""
        name = name_speaker(move, {person.id: person.name for person in self._story.people})
        speaker = _plain(name, f"bold {self._colours.get(move.speaker, '')}")
        row = Table.grid(Column(min_width=_SPEAKER_WIDTH), Column(), padding=(0, 1))
        row.add_row(Text.assemble(speaker, (f" {name_action(move)}", "dim")), _plain(move.text))
        self._console.print(row)

    def print_version(self, version: PublicVersion) -> None:
        """Announce the ballot on a new version of the proposal."""
        self.print_line(f"The proposal has changed: sealed ballot {version.number}.", "dim")

    def print_verdict(self, record: RunRecord) -> None:
        """Print the verdict's summary, after the result of the plain poll if there was one."""
        verdict = record.room.verdict
        if verdict is None or (summary := verdict.summary) is None:
            return
        self._console.print()
        if record.poll:
            result = _plain(record.poll.winner or "No decision")
            self._console.print(Panel(result, title="A plain poll", title_align="left", border_style="dim"))
        tasks = [_build_task_table(summary.tasks)] if summary.tasks else []
        body = Group(
            _plain(summary.decision, "bold"),
            *tasks,
            *map(_plain, filter(None, (summary.wording, *summary.why, summary.next_step))),
        )
        title = "After the debate" if record.poll else "Verdict"
        colour = "green" if verdict.winner and not (verdict.provisional or verdict.best_guess) else "yellow"
        self._console.print(Panel(body, title=title, title_align="left", border_style=colour))

    def print_checks(self, checks: Sequence[DemoCheck]) -> None:
        """Print the number of checks that passed, and each that failed."""
        self.print_line(f"✓ {sum(check.kept for check in checks)} of {len(checks)} checks passed", "green")
        for check in checks:
            if not check.kept:
                self.print_line(f"✗ {check.promise}: {check.seen}", "red")


def _plain(text: str, style: str = "") -> Text:
    return Text(strip_control_characters(text), style=style)


def _build_task_table(shares: Sequence[TaskShare]) -> Table:
    table = Table("Person", "Tasks", "Hours")
    for each in shares:
        table.add_row(_plain(each.name), _plain("\n".join(each.tasks) or "-"), f"{each.hours:g}" if each.hours else "")
    return table
