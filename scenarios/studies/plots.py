"""Plot a study's paired differences as SVG."""

from collections.abc import Generator, Mapping
from contextlib import contextmanager
from io import StringIO
from typing import TYPE_CHECKING

from scenarios.studies.differences import PairedDifference

if TYPE_CHECKING:
    from matplotlib.figure import Figure


def plot_differences(
    title: str, reference: str, rows: Mapping[str, PairedDifference], variants: Mapping[str, str]
) -> str:
    """Return an `<svg>` element with a dot and an interval per row. A dot is filled if its interval excludes zero.

    Args:
        reference: What the rows were compared with.
        rows: The differences by label, from top to bottom.
        variants: Each label's variant, which sets its colour.
    """
    colours = {name: f"C{index}" for index, name in enumerate(dict.fromkeys(variants[label] for label in rows))}
    with open_figure(6.5 + 0.075 * max(30, *map(len, rows)), 1.1 + 0.3 * len(rows)) as figure:
        axes = figure.add_subplot(title=title, xlabel=f"Paired difference from {reference} (95% CI)")
        axes.axvline(0, color="0.3", linewidth=1)

        for index, (label, row) in enumerate(rows.items()):
            colour = colours[variants[label]]
            fill = "white"
            if row.low is not None and row.high is not None:
                axes.plot([row.low, row.high], [index, index], color=colour, linewidth=2)
                fill = "white" if row.low <= 0 <= row.high else colour
            if row.difference is not None:
                axes.plot(row.difference, index, "o", color=colour, markerfacecolor=fill)
            axes.text(1.03, index, _format_difference(row), transform=axes.get_yaxis_transform(), va="center")

        axes.set_yticks(range(len(rows)), list(rows))
        axes.set_ylim(len(rows) - 0.5, -0.5)
        axes.tick_params(left=False)
        axes.locator_params(axis="x", nbins=6)
        axes.spines[["left", "top", "right"]].set_visible(False)
        axes.grid()
        return export_svg(figure, title)


def _format_difference(row: PairedDifference) -> str:
    """Format a difference with any confidence interval, as in "+0.012 [-0.003, +0.027]", or as "no pairs"."""
    if row.difference is None:
        return "no pairs"
    return f"{row.difference:+.3f}" + ("" if row.low is None else f" [{row.low:+.3f}, {row.high:+.3f}]")


@contextmanager
def open_figure(width: float, height: float) -> Generator["Figure"]:
    """Provide a figure of this size in inches. Draw and export it inside the block, where the shared style applies."""
    from matplotlib import style
    from matplotlib.figure import Figure

    options = {"svg.fonttype": "none", "svg.hashsalt": "parley", "text.parse_math": False, "grid.alpha": 0.3}
    with style.context(["default", "seaborn-v0_8-colorblind", options]):
        yield Figure(figsize=(width, height), layout="constrained")


def export_svg(figure: "Figure", title: str) -> str:
    """Return a figure as an `<svg>` element without a timestamp."""
    output = StringIO()
    figure.savefig(output, format="svg", metadata={"Title": title, "Date": None})
    return "<svg" + output.getvalue().partition("<svg")[2]
