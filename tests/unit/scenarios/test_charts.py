"""Benchmark charts."""

from pathlib import Path
from xml.etree import ElementTree

from evals.faithfulness.charts import Chart, render_svg, write_chart


def test_chart_is_reproducible_with_literal_labels_and_a_log_axis(tmp_path: Path) -> None:
    chart = Chart("a < b", "twins", "ms", {"R&D, $5 to $9": [(1, 0), (10, 0.5), (100, 0.9)]}, log_x=True)
    write_chart(file := tmp_path / "new" / "chart.svg", chart)
    x = {text.text: float(text.get("x", 0)) for text in ElementTree.parse(file).findall(".//{*}text")}
    assert {"a < b", "R&D, $5 to $9"} <= x.keys()
    assert round(x["10"] - x["1"]) == round(x["100"] - x["10"]) > 0
    assert file.read_text() == render_svg(chart)
