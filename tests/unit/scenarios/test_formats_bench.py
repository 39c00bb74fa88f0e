"""The benchmark of sample files tells its outcomes apart."""

from pathlib import Path

import pytest

from evals.formats import FormatSample, judge_file
from tests.unit.parsers.builders import make_parse_options


@pytest.mark.parametrize(
    ("text", "outcome"),
    [("User\nTea\nAssistant\nGolf", "correct"), ("Tea. Golf.", "misattributed"), ("Tea", "misread"), ("", "refused")],
)
def test_outcomes(tmp_path: Path, text: str, outcome: str) -> None:
    (path := tmp_path / "a.txt").write_text(text)
    assert (
        judge_file(path, FormatSample(kind="text", own=("tea",), others=("golf",)), make_parse_options())[0] == outcome
    )
