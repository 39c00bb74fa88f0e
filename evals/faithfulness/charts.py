"""Line charts as SVG."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from scenarios.studies.results import export_svg, open_figure

type Point = tuple[float, float]


@dataclass(frozen=True)
class Chart:
    """A line chart.

    Attributes:
        lines: Points by legend label, in drawing order. The first line is emphasised.
        log_x: Use a logarithmic x axis, which needs positive values.
    """

    title: str
    x_label: str
    y_label: str
    lines: Mapping[str, Sequence[Point]]
    log_x: bool = False


def write_chart(file: Path, chart: Chart) -> None:
    """Write a chart as SVG, creating the file's folder if necessary."""
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(render_svg(chart), encoding="utf-8")


def render_svg(chart: Chart) -> str:
    """Return an `<svg>` element that can be embedded in HTML. The same chart always gives the same text."""
    with open_figure(8.5, 4.4) as figure:
        axes = figure.add_subplot(title=chart.title, xlabel=chart.x_label, ylabel=chart.y_label)
        for index, (label, points) in enumerate(chart.lines.items()):
            axes.plot([x for x, _ in points], [y for _, y in points], ".-", label=label, linewidth=1.5 if index else 3)
        if chart.log_x:
            axes.set_xscale("log")
            ticks = sorted({x for points in chart.lines.values() for x, _ in points})
            axes.set_xticks(ticks, [f"{tick:g}" for tick in ticks])
            axes.minorticks_off()
        axes.grid()
        if chart.lines:
            figure.legend(loc="outside right center", frameon=False)
        return export_svg(figure, chart.title)
