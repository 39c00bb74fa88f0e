"""The table of `evals scale`: each figure beside its baseline and its target."""

from collections.abc import Mapping
from typing import Literal, NamedTuple, TextIO

from rich.console import Console
from rich.table import Column, Table

from evals.faithfulness.report import Result
from evals.scale.checkout import BASELINE
from scenarios.reporting import Figures


class ScaleRow(NamedTuple):
    """A figure and its target: `bound` is a factor for `lower` and `higher`, and otherwise in the figure's unit."""

    part: str
    figure: str
    label: str
    goal: Literal["lower", "higher", "loses at most", "at least", "at most"]
    bound: float

    def compare(self, now: float, before: float | None) -> tuple[str, bool | None]:
        """Return the gain as text, and whether the target is met, or None if that needs a missing baseline."""
        if self.goal in ("at least", "at most"):
            return "", now >= self.bound if self.goal == "at least" else now <= self.bound
        if not before:
            return "", None
        if self.goal == "loses at most":
            return f"{now - before:+.1f}", before - now <= self.bound
        if not now:
            return "", False
        factor = before / now if self.goal == "lower" else now / before
        return f"{factor:.2f}x", factor >= self.bound

    @property
    def target(self) -> str:
        """The target in words."""
        return f"{self.bound:g}x {self.goal}" if self.goal in ("lower", "higher") else f"{self.goal} {self.bound:g}"


ROWS = (
    ScaleRow("import", "constraint_s", "{messages:,} messages: a recent constraint counts, s", "lower", 30),
    ScaleRow("import", "constraint_cpu_s", "  CPU s", "lower", 30),
    ScaleRow("import", "import_s", "{messages:,} messages: completely imported, s", "lower", 4),
    ScaleRow("import", "import_cpu_s", "  CPU s", "lower", 4),
    ScaleRow("locomo", "recall_percent", "LoCoMo R@5, %", "loses at most", 1),
    ScaleRow("tokens", "tokens", "{messages:,} messages: tokens sent to a scripted LLM", "lower", 5),
    ScaleRow("tokens", "planted_percent", "  planted constraints sent, %", "at least", 95),
    ScaleRow("chat", "answers_per_s", "Chat answers a second, 16 at once", "higher", 3),
    ScaleRow("chat", "answers_per_cpu_s", "  per CPU second", "higher", 3),
    ScaleRow("rooms", "room_cpu_ms", "Room of {twins:,} (baseline: 24), CPU ms per participant", "lower", 10),
    ScaleRow("rooms", "room_growth", "  relative to a tenth of the size (1 is linear)", "at most", 1.2),
    ScaleRow("polls", "polls_per_s", "Simulated polls a second", "higher", 20),
    ScaleRow("polls", "polls_per_cpu_s", "  per CPU second", "higher", 20),
    ScaleRow("retrieval", "parley_p95_ms", "Retrieval at {memories:,} memories, P95 ms *", "lower", 1),
    ScaleRow("retrieval", "parley_long_p95_ms", "  for one person who has half of them *", "lower", 1),
)
_PLAIN_SEARCHES = {"parley_p95_ms": "plain_p95_ms", "parley_long_p95_ms": "plain_long_p95_ms"}


def print_comparison(sizes: Mapping[str, int], title: str, result: Result, stream: TextIO) -> None:
    """Print the rows of the parts that ran. `sizes` has the numbers of `messages`, `twins` and `memories`."""
    current, baseline = result[0], dict(result[1].get(BASELINE, {}))
    numbers = (Column(header, justify="right") for header in (BASELINE, "now", "gain"))
    table = Table("", *numbers, "target", "", title=title)
    if "retrieval" in current:
        baseline["retrieval"] = {name: current["retrieval"].get(plain) for name, plain in _PLAIN_SEARCHES.items()}
        table.caption = "* Compared with plain Mem0 and Graphiti searches on the same stores, not with the commit."
    for row in (each for each in ROWS if each.part in current):
        before, now = baseline.get(row.part, {}), current[row.part]
        value = now.get(row.figure)
        gain, met = ("", None) if value is None else row.compare(value, before.get(row.figure))
        cells = (_format_figure(figures, row.figure) for figures in (before, now))
        table.add_row(
            row.label.format(**sizes), *cells, gain, row.target, {True: "met", False: "missed", None: ""}[met]
        )
    Console(file=stream, width=None if stream.isatty() else 130).print(table)


def _format_figure(figures: Figures, name: str) -> str:
    if (value := figures.get(name)) is None:
        return "failed" if figures.get("failed") else ""
    return f"{value:,.0f}" if value >= 100 else f"{value:.3g}"
