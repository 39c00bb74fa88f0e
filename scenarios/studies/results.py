"""Write a study's results as CSV, charts and an HTML page that compares the variants."""

import csv
from collections.abc import Mapping, Sequence
from pathlib import Path
from statistics import fmean, stdev

import numpy as np
from jinja2 import Template

from scenarios.benchmarks.charts import Chart, render_svg
from scenarios.benchmarks.table import Figures
from scenarios.studies.batches import RoomResult
from scenarios.studies.study import BASELINE, Study

type Results = Mapping[str, Sequence[RoomResult]]
"""Results by variant name, in room order."""

_MEASURES = {
    "mean": "Mean utility",
    "worst_off": "Utility of the worst off",
    "first": "Utility of the first participant (the liar, if any)",
}


def summarise_variant(rows: Sequence[RoomResult], baseline: Sequence[RoomResult]) -> Figures:
    """Average a variant's results. `another_result` is the share of winners that differ from the baseline's."""
    return {
        "with_a_winner": fmean(bool(row.winner) for row in rows),
        "tied": fmean(row.outcome == "tied" for row in rows),
        "another_result": fmean(row.winner != other.winner for row, other in zip(rows, baseline, strict=True)),
        **{name: fmean(_get_column(rows, name)) for name in (*_MEASURES, "messages")},
    }


def write_results(folder: Path, study: Study, results: Results) -> None:
    """Write rooms.csv, report.html and one SVG chart per utility measure into an existing folder."""
    with (folder / "rooms.csv").open("w", encoding="utf-8", newline="") as file:
        table = csv.DictWriter(file, list(RoomResult.model_fields))
        table.writeheader()
        table.writerows(row.model_dump() for rows in results.values() for row in rows)
    plots = {measure: render_svg(_build_percentile_chart(results, measure)) for measure in _MEASURES}
    for measure, plot in plots.items():
        (folder / f"{measure}.svg").write_text(plot, encoding="utf-8")
    baseline = results[BASELINE]
    page = Template(Path(__file__).with_name("report.html").read_text(encoding="utf-8"), autoescape=True).render(
        study=study,
        figures={name: summarise_variant(rows, baseline) for name, rows in results.items()},
        effects={
            name: {each: _format_effect(results[name], baseline, each) for each in _MEASURES} for name in study.what_if
        },
        plots=plots.values(),
    )
    (folder / "report.html").write_text(page, encoding="utf-8")


def _get_column(rows: Sequence[RoomResult], measure: str) -> list[float]:
    return [getattr(row, measure) for row in rows]


def _format_effect(rows: Sequence[RoomResult], baseline: Sequence[RoomResult], measure: str) -> str:
    """The mean of the paired differences, with its 95 % interval by the normal approximation."""
    changes = [a - b for a, b in zip(_get_column(rows, measure), _get_column(baseline, measure), strict=True)]
    spread = f" ± {1.96 * stdev(changes) / len(changes) ** 0.5:.3f}" if len(changes) > 1 else ""
    return f"{fmean(changes):+.3f}{spread}"


def _build_percentile_chart(results: Results, measure: str) -> Chart:
    lines = {
        name: [
            (float(percentile), float(np.percentile(_get_column(rows, measure), percentile)))
            for percentile in range(0, 101, 5)
        ]
        for name, rows in results.items()
    }
    return Chart(_MEASURES[measure], "percentile of rooms", "utility", lines)
