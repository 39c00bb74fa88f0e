"""Terminal output of a demo run. User content is printed as plain text, never as markup or control codes."""

import re
from collections.abc import Sequence

from rich.console import Console, Group
from rich.padding import Padding
from rich.panel import Panel
from rich.progress import BarColumn, MofNCompleteColumn, Progress, SpinnerColumn, TextColumn, TimeElapsedColumn
from rich.table import Column, Table
from rich.text import Text

from parley.client.models import ChatOut, DecisionRecord, RecordPoint, RoomState
from parley.public.conversation import Remark
from scenarios.demo.checks import DemoCheck
from scenarios.demo.story import Story, StoryPerson

_SPEAKER_WIDTH = 14
_MODES = {
    "speak_for_me": "Speak for me: the twin argues, and its ballot is public.",
    "show_me_first": "Show me first: the twin drafts a position, and its ballot is secret.",
    "only_vote": "Only vote: the twin says nothing, and its ballot is secret.",
    None: "No choice yet, which counts as Show me first.",
}
_COLOURS = ("cyan", "yellow", "green", "magenta", "blue", "red", "bright_cyan", "bright_yellow")


def strip_control_characters(text: str) -> str:
    """Remove control characters except tab and newline, so that user content cannot move the cursor."""
    return re.sub(r"[\x00-\x08\x0b-\x1f\x7f-\x9f]", "", text)


def _describe_choice(person: StoryPerson, *, is_offline: bool) -> str:
    """Say what a person chooses on joining, and what they release."""
    choice = _MODES[person.mode]
    if person.mode == "speak_for_me" and person.releases == "all":
        return f"{choice} {person.name} ticks every entry that is not private."
    if person.mode == "speak_for_me" and person.releases == "unknown" and is_offline:
        return f"{choice} {person.name} releases the listed sentences in one step."
    return choice


class Narrator:
    """Prints the steps of a demo run as they happen, with one colour per person."""

    def __init__(self, story: Story, console: Console) -> None:
        self._story = story
        self._console = console
        self._colours = {person.id: _COLOURS[index % len(_COLOURS)] for index, person in enumerate(story.people)}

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

    def print_opening(self, model: str | None) -> None:
        """Print what the story is about, and which LLM takes part, if any."""
        self.print_heading(self._story.title)
        if self._story.summary:
            self.print_line(self._story.summary, "italic")
        if model:
            self.print_line(f"The twins use the LLM {model}. To run without it: parley demo --offline", "dim")
        else:
            self.print_line("Offline, twins quote their people. With an LLM, they argue in prose.", "dim")

    def print_choices(self, *, is_offline: bool) -> None:
        """Print what each person chose on joining."""
        self.print_heading("One choice on joining")
        for person in self._story.people:
            self._print_row(self._format_name(person.id), _plain(_describe_choice(person, is_offline=is_offline)))

    def print_answer(self, person: StoryPerson, reply: ChatOut) -> None:
        """Print a person's question, their twin's answer and the files that support it."""
        sources = ", ".join(dict.fromkeys(each.source_file or "an earlier chat" for each in reply.evidence))
        self.print_for(person.id, person.ask)
        answer = Text.assemble(_plain(reply.answer), "  ", _plain(f"({sources or 'no evidence'})", "dim"))
        self._console.print(Padding.indent(answer, 2))
        if reply.missing_sources:
            self.print_line(f"  unavailable sources: {', '.join(reply.missing_sources)}", "red")

    def print_step(self, text: str) -> None:
        """Print what a person does in the room."""
        self.print_line(f"\n{text}", "dim italic")

    def print_remark(self, remark: Remark) -> None:
        """Print a move or a comment beside its speaker."""
        speaker = _plain(remark.label, f"bold {self._colours.get(remark.author, '')}")
        self._print_row(speaker, _plain("\n".join(remark.list_lines())))

    def _print_row(self, speaker: Text, words: Text) -> None:
        row = Table.grid(Column(width=_SPEAKER_WIDTH), Column(), padding=(0, 1))
        row.add_row(speaker, words)
        self._console.print(row)

    def print_decision(self, room: RoomState, record: DecisionRecord, poll: RoomState | None) -> None:
        """Print the decision record, after the result of the plain poll if there was one."""
        self._console.print()
        if poll:
            result = _plain(poll.winner or "No decision")
            self._console.print(Panel(result, title="A plain poll", title_align="left", border_style="dim"))
        lines = []
        for section in record.sections:
            lines.append(_plain(section.title, "bold green"))
            lines += map(_format_point, section.points)
        self._console.print(Panel(Group(*lines), title="Decision record", title_align="left"))

    def print_checks(self, checks: Sequence[DemoCheck]) -> None:
        """Print the number of checks that passed, and each that failed."""
        self.print_line(f"✓ {sum(check.kept for check in checks)} of {len(checks)} checks passed", "green")
        for check in checks:
            if not check.kept:
                self.print_line(f"✗ {check.promise}: {check.seen}", "red")


def _format_point(point: RecordPoint) -> Padding:
    subject = f"{point.subject}: " if point.subject else ""
    return Padding.indent(Text.assemble(_plain(subject, "bold"), _plain(point.text)), 2)


def _plain(text: str, style: str = "") -> Text:
    return Text(strip_control_characters(text), style=style)
