"""Means, and paired differences with confidence intervals and their forest plots."""

from collections.abc import Generator, Mapping, Sequence
from contextlib import contextmanager
from functools import cache
from io import StringIO
from typing import TYPE_CHECKING, NamedTuple

import numpy as np
import pyarrow as pa
from numpy.typing import NDArray

from scenarios.reporting import Figures

if TYPE_CHECKING:
    from matplotlib.figure import Figure


class PairedDifference(NamedTuple):
    """The mean difference over `pairs` rooms, and its 95 % confidence interval. The interval needs two pairs."""

    pairs: int
    difference: float | None = None
    low: float | None = None
    high: float | None = None


def compare_pairs(values: NDArray[np.float64], reference: NDArray[np.float64]) -> PairedDifference:
    """Return the paired t interval (Student 1908) for two arrays of shape (rooms,). Pairs with a NaN are left out."""
    changes = (values - reference)[~np.isnan(values - reference)]
    if (pairs := len(changes)) < 2:
        return PairedDifference(pairs, _average(changes))
    mean, margin = float(changes.mean()), _find_critical_t(pairs - 1) * float(changes.std(ddof=1)) / pairs**0.5
    return PairedDifference(pairs, mean, mean - margin, mean + margin)


def summarise_rooms(rooms: pa.Table, reference: pa.Table, metrics: Sequence[str]) -> Figures:
    """Average an arm's rooms. `another_result` is the share of winners that differ from the reference's."""
    winners = rooms["winner"].to_numpy()
    return {
        "with_a_winner": _average(winners != ""),
        "tied": _average(rooms["outcome"].to_numpy() == "tied"),
        "another_result": _average(winners != reference["winner"].to_numpy()),
        **{name: _average(rooms[name].drop_null().to_numpy()) for name in metrics},
    }


def _average(values: NDArray[np.float64]) -> float | None:
    return float(values.mean()) if len(values) else None


@cache
def _find_critical_t(degrees: int) -> float:
    """With t = √degrees · tan θ, the density of θ is proportional to cos θ ** (degrees - 1)."""
    edges = np.linspace(0, np.pi / 2, 50_001)
    mass = np.cumsum(np.cos((edges[:-1] + edges[1:]) / 2) ** (degrees - 1))
    return float(degrees**0.5 * np.tan(np.interp(0.95 * mass[-1], mass, edges[1:])))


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
            colour, fill = colours[variants[label]], "white"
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
    figure.savefig(output := StringIO(), format="svg", metadata={"Title": title, "Date": None})
    return "<svg" + output.getvalue().partition("<svg")[2]
