"""Figures as SVG, drawn with Matplotlib (the `plots` extra)."""

from collections.abc import Generator
from contextlib import contextmanager
from io import StringIO
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from matplotlib.figure import Figure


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
