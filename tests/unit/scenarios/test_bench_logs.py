"""What a benchmark's server leaves behind. A script stands in for `parley`."""

import tempfile
from pathlib import Path

import pytest

from evals.temporary_server import Installation, temporary_server

SERVING = """
import os, pathlib, sys

state = pathlib.Path(os.environ["PARLEY_STATE"])
if sys.argv[1] == "serve":
    (state / "postgres" / "data").mkdir(parents=True)
    for name in ("server.log", "postgres/postgres.log", "postgres/data/table", "ray.token"):
        (state / name).write_text("the cause")
    (state / "server.json").write_text('{"pid": 1, "url": "http://127.0.0.1:1"}')
    if os.environ.get("PARLEY_FAILS"):
        sys.exit(f"See {state / 'server.log'}")
"""


@pytest.fixture
def checkout(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Installation:
    (tmp_path / "serving.py").write_text(SERVING)
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))
    return Installation(tmp_path)


def test_the_log_that_a_failed_start_names_is_kept_and_the_data_is_not(checkout: Installation) -> None:
    with pytest.raises(ValueError, match="See ") as raised, temporary_server({"FAILS": "1"}, installation=checkout):
        pass
    log = Path(str(raised.value).rpartition("See ")[2])
    assert log.read_text() == "the cause"
    left = {str(path.relative_to(log.parent)) for path in log.parent.rglob("*")}
    assert left == {"server.log", "postgres", "postgres/postgres.log"}


def test_an_error_during_the_run_says_where_the_logs_are(checkout: Installation) -> None:
    with pytest.raises(KeyError) as raised, temporary_server(installation=checkout) as server:
        raise KeyError
    assert raised.value.__notes__ == [f"The server's logs are kept in {server.state}"]
    assert (server.state / "server.log").exists()


def test_a_run_without_an_error_leaves_nothing(checkout: Installation) -> None:
    with temporary_server(installation=checkout) as server:
        assert server.state.exists()
    assert not server.state.exists()
