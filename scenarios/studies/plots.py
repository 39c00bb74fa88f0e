"""Forest plots of paired differences."""

from collections.abc import Mapping

from scenarios.charts import export_svg, open_figure
from scenarios.studies.comparison import PairedDifference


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
