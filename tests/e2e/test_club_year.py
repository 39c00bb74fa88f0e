"""The benchmark of a club's year runs on a server whose clock moves."""

import json
from pathlib import Path

import pytest

from tests.cli import run_evals


@pytest.mark.own_process("The benchmark starts a server whose clock it can move.")
def test_the_first_weeks_have_no_wrong_line(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("evals.club_year.runner._ROUNDS", 1)  # of timed reads, whose times are not checked
    options = ["--decisions", "8", "--out", str(tmp_path / "year.json")]  # By then, a menu has passed.
    assert not run_evals(["club-year", *options])
    lines = json.loads((tmp_path / "year.json").read_text())["figures"]["lines"]
    assert lines == {"hold_wrongly": 0, "gone_wrongly": 0, "hold_at_the_end": 16, "from_rooms": 8}
