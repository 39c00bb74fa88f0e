"""Terminal output of a demo run. User content is printed as plain text, never as markup or control codes."""

import re
from collections.abc import Sequence

from rich.console import Console
from rich.padding import Padding
from rich.panel import Panel
from rich.progress import BarColumn, MofNCompleteColumn, Progress, SpinnerColumn, TextColumn, TimeElapsedColumn
from rich.table import Table
from rich.text import Text

from parley.ballots import Move
from scenarios.demo.certificate import OUTCOMES, RULES, VERBS, explain_certificate, get_option_label
from scenarios.demo.run_record import DemoCheck, Interview, RunRecord, VoteSnapshot
from scenarios.demo.story import Story, StoryPerson

COLOURS = ("cyan", "yellow", "green", "magenta", "blue", "red", "bright_cyan", "bright_yellow")
TONES = {"good": "green", "fair": "yellow", "bad": "red"}
PHASES = {
    "charter": "the room's rules are fixed",
    "pool": "the options are collected",
    "unsealed": "all sealed ballots are in",
    "revised": "the ballots are revised",
    "tally": "the votes are counted",
}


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
        self._console.rule(Text(strip_control_characters(title), style="bold"), align="left", style="dim")

    def print_line(self, text: str, style: str = "") -> None:
        """Print plain text in a Rich style."""
        self._console.print(Text(strip_control_characters(text), style=style))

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

    def print_consent(self, person: StoryPerson) -> None:
        """Print whether a person votes openly or in secret."""
        choice = "opts in: an open ballot, and reasons unless they are private" if person.opts_in else "votes in secret"
        self._console.print(Text.assemble(self._format_name(person.id), f" {choice}."))

    def print_interview(self, interview: Interview) -> None:
        """Print a question, the twin's answer and the quotes that support it."""
        reply = interview.reply
        self._console.print(
            Text.assemble(("you → ", "dim"), self._format_name(interview.person), f"  {interview.question}")
        )
        self._console.print(Padding(Text(strip_control_characters(reply.answer)), (0, 0, 0, 2)))
        for evidence in {each.quote: each for each in reply.evidence}.values():
            quote = strip_control_characters(" ".join(evidence.quote.split()))
            source = strip_control_characters(evidence.source_file or "an earlier chat")
            self._console.print(Padding(Text(f"“{quote}”  {source}", style="dim italic"), (0, 0, 0, 4)))
        if reply.missing_sources:
            self.print_line(f"  unavailable sources: {', '.join(reply.missing_sources)}", "red")

    def print_phase(self, kind: str) -> None:
        """Announce a room event if its kind marks the end of a phase."""
        if kind in PHASES:
            self.print_line(f"· {PHASES[kind]}", "dim")

    def print_move(self, move: Move) -> None:
        """Print a debate move, unless it is a pass."""
        if move.kind == "pass":
            return
        verb = VERBS.get(move.kind, move.kind)
        self._console.print(
            Text.assemble(self._format_name(move.speaker), (f" {verb}: ", "dim"), strip_control_characters(move.text))
        )

    def print_verdict(self, record: RunRecord) -> None:
        """Print the verdict and its certificate, if the room has one."""
        verdict = record.room.verdict
        if verdict is None:
            return
        headline = verdict.winner.label if verdict.winner else OUTCOMES[verdict.outcome]
        text = Text.assemble(
            (strip_control_characters(headline), "bold"), "\n", strip_control_characters(verdict.explanation)
        )
        title = "Provisional verdict" if verdict.provisional else "Verdict"
        is_firm = verdict.winner is not None and not verdict.provisional
        self._console.print(Panel(text, title=title, border_style="green" if is_firm else "yellow"))
        for finding in explain_certificate(record):
            self._console.print(
                Text.assemble(
                    ("  ● ", TONES[finding.tone]),
                    (finding.title, "bold"),
                    f"  {strip_control_characters(finding.text)}",
                )
            )
        certificate = verdict.certificate
        winners = certificate.winners.model_dump().items()
        by_rule = "; ".join(
            f"{rule}: {strip_control_characters(get_option_label(record, option))}" for rule, option in winners
        )
        self.print_line(f"  Counted by {RULES[certificate.rule]}. {by_rule}", "dim")
        self.print_line(f"  config {certificate.charter_hash[:16]} · seed {certificate.seed}", "dim")

    def print_votes(self, title: str, snapshot: VoteSnapshot) -> None:
        """Print a table of the graph's votes at one point in time."""
        table = Table(title=strip_control_characters(title), title_justify="left", expand=False, title_style="bold")
        for column in ("who", "ballot", "first choice", "confidence", "valid from"):
            table.add_column(column, overflow="fold")
        for vote in snapshot.votes:
            since = f"{vote.valid_from:%H:%M:%S.%f}"[:-3]
            row: Sequence[Text | str] = (
                self._format_name(vote.person),
                strip_control_characters(vote.round),
                Text(strip_control_characters(vote.label or "no acceptable option")),
                f"{vote.confidence:.2f}",
                since,
            )
            table.add_row(*row)
        self._console.print(table)

    def print_checks(self, checks: Sequence[DemoCheck]) -> None:
        """Print each check with its result."""
        for check in checks:
            mark, style, detail_style = ("✓", "green", "dim") if check.kept else ("✗", "bold red", "red")
            text = Text.assemble(
                (f"{mark} ", style),
                strip_control_characters(check.promise),
                (f": {strip_control_characters(check.seen)}", detail_style),
            )
            self._console.print(Padding(text, (0, 0, 0, 2)))
