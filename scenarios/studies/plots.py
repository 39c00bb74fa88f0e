"""Plot a study's means and paired differences as SVG."""

from collections.abc import Generator, Mapping
from contextlib import contextmanager
from io import StringIO
from typing import TYPE_CHECKING

from scenarios.studies.intervals import MeanInterval

if TYPE_CHECKING:
    from matplotlib.figure import Figure


def plot_intervals(
    title: str, rows: Mapping[str, MeanInterval], variants: Mapping[str, str], reference: str | None = None
) -> str:
    """Return an `<svg>` element with a dot and an interval per row.

    Args:
        rows: By label, from top to bottom.
        variants: Each label's variant, which sets its colour.
        reference: For differences, what the rows were compared with. A dot is hollow unless its interval excludes 0.
    """
    colours = {name: f"C{index}" for index, name in enumerate(dict.fromkeys(variants.values()))}
    with open_figure(6.5 + 0.075 * max(30, *map(len, rows)), 1.1 + 0.3 * len(rows)) as figure:
        quantity = f"Paired difference from {reference}" if reference else "Mean"
        axes = figure.add_subplot(title=title, xlabel=f"{quantity} (95% CI)")
        axes.axvline(0, color="0.3", linewidth=1)

        for index, (label, row) in enumerate(rows.items()):
            colour = colours[variants[label]]
            fill = "white"
            if row.low is not None and row.high is not None:
                axes.plot([row.low, row.high], [index, index], color=colour, linewidth=2)
                fill = "white" if row.low <= 0 <= row.high else colour
            if row.mean is not None:
                axes.plot(row.mean, index, "o", color=colour, markerfacecolor=fill if reference else colour)
            axes.text(1.03, index, _format_interval(row), transform=axes.get_yaxis_transform(), va="center")

        axes.set_yticks(range(len(rows)), list(rows))
        axes.set_ylim(len(rows) - 0.5, -0.5)
        axes.tick_params(left=False)
        axes.locator_params(axis="x", nbins=6)
        axes.spines[["left", "top", "right"]].set_visible(False)
        axes.grid()
        return export_svg(figure, title)


def _format_interval(row: MeanInterval) -> str:
    """Format a mean with any confidence interval, as in "0.012 [-0.003, 0.027]"."""
    if row.mean is None:
        return "undefined"
    digits = 0 if abs(row.mean) >= 100 else 3
    interval = "" if row.low is None else f" [{row.low:.{digits}f}, {row.high:.{digits}f}]"
    return f"{row.mean:.{digits}f}{interval}"


@contextmanager
def open_figure(width: float, height: float) -> Generator[Figure]:
    """Provide a figure of this size in inches. Draw and export it inside the block, where the shared style applies."""
    from matplotlib import style
    from matplotlib.figure import Figure

    options = {"svg.fonttype": "none", "svg.hashsalt": "parley", "text.parse_math": False, "grid.alpha": 0.3}
    with style.context(["default", "seaborn-v0_8-colorblind", options]):
        yield Figure(figsize=(width, height), layout="constrained")


def export_svg(figure: Figure, title: str) -> str:
    """Return a figure as an `<svg>` element without a timestamp."""
    output = StringIO()
    figure.savefig(output, format="svg", metadata={"Title": title, "Date": None})
    return "<svg" + output.getvalue().partition("<svg")[2]
