"""The table of `evals scale`: each figure beside that of the baseline."""

from collections.abc import Mapping
from typing import NamedTuple, TextIO

from rich.console import Console
from rich.table import Column, Table

from evals.faithfulness.report import Result
from evals.scale.chat import RATES
from scenarios.reporting import Figures


class ScaleRow(NamedTuple):
    """A figure of one part of the benchmark."""

    part: str
    figure: str
    label: str
    higher_is_better: bool = False

    def format_gain(self, now: float | None, before: float | None) -> str:
        """Return the factor by which the figure has improved, or nothing if a side is missing."""
        if not now or not before:
            return ""
        return f"{now / before if self.higher_is_better else before / now:.2f}x"


_CHAT_LABELS = {
    "retrieval_p95_ms": "{rate} chats a second: retrieval, P95 ms",
    "chat_p95_ms": "  whole request, P95 ms",
    "chat_cpu_ms": "  CPU ms",
    "plain_p95_ms": "  plain Mem0 at that rate, P95 ms",
    "plain_cpu_ms": "  plain Mem0, CPU ms",
}
ROWS = (
    ScaleRow("import", "constraint_s", "{messages:,} messages: a recent constraint counts, s"),
    ScaleRow("import", "constraint_cpu_s", "  CPU s"),
    ScaleRow("import", "import_s", "{messages:,} messages: completely imported, s"),
    ScaleRow("import", "import_cpu_s", "  CPU s"),
    ScaleRow("import", "times_embedder", "  relative to only embedding each message"),
    ScaleRow("locomo", "recall_percent", "LoCoMo R@5, %", higher_is_better=True),
    ScaleRow("tokens", "tokens", "{messages:,} messages: tokens sent to a scripted LLM"),
    *(
        ScaleRow("chat", f"{figure}_at_{rate}", label.format(rate=rate))
        for rate in RATES
        for figure, label in _CHAT_LABELS.items()
    ),
    ScaleRow("rooms", "room_cpu_ms", "Room of {twins:,}, CPU ms per participant"),
    ScaleRow("rooms", "room_growth", "  relative to a tenth of the size (1 is linear)"),
    ScaleRow("studies", "rules_per_cpu_s", "Debates per CPU s without start-up: utility tables", higher_is_better=True),
    ScaleRow("studies", "dinner_per_cpu_s", "  twins with profiles", higher_is_better=True),
    ScaleRow("studies", "deliberation_per_cpu_s", "  generated tasks", higher_is_better=True),
    ScaleRow("studies", "workers_1_per_cpu_s", "Debates per CPU s with start-up: one worker", higher_is_better=True),
    ScaleRow("studies", "workers_2_per_cpu_s", "  two workers", higher_is_better=True),
    ScaleRow("studies", "workers_1_per_s", "Debates a second with start-up: one worker", higher_is_better=True),
    ScaleRow("studies", "workers_2_per_s", "  two workers", higher_is_better=True),
    ScaleRow("retrieval", "parley_p95_ms", "Retrieval at {memories:,} memories, P95 ms *"),
    ScaleRow("retrieval", "parley_long_p95_ms", "  for one person who has half of them *"),
)
_PLAIN_SEARCHES = {"parley_p95_ms": "plain_p95_ms", "parley_long_p95_ms": "plain_long_p95_ms"}


def print_comparison(sizes: Mapping[str, int], title: str, result: Result, stream: TextIO) -> None:
    """Print the rows of the parts that ran. `sizes` has the numbers of `messages`, `twins` and `memories`."""
    current, baseline = result[0], dict(result[1].get("baseline", {}))
    numbers = (Column(header, justify="right") for header in ("baseline", "now", "gain"))
    table = Table("", *numbers, title=title)
    if "retrieval" in current:
        baseline["retrieval"] = {name: current["retrieval"].get(plain) for name, plain in _PLAIN_SEARCHES.items()}
        table.caption = "* Compared with plain Mem0 and Graphiti searches on the same stores, not with the baseline."
    for row in (each for each in ROWS if each.part in current):
        before, now = baseline.get(row.part, {}), current[row.part]
        gain = row.format_gain(now.get(row.figure), before.get(row.figure))
        cells = (_format_figure(figures, row.figure) for figures in (before, now))
        table.add_row(row.label.format(**sizes), *cells, gain)
    Console(file=stream, width=None if stream.isatty() else 130).print(table)


def _format_figure(figures: Figures, name: str) -> str:
    if (value := figures.get(name)) is None:
        return "failed" if figures.get("failed") else ""
    return f"{value:,.0f}" if value >= 100 else f"{value:.3g}"
