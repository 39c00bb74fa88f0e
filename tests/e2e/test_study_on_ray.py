"""A study on two Ray nodes, one of which is killed in the middle of a batch."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from evals.cluster.nodes import TOKEN, running_nodes
from parley.system.processes import kill_session
from parley.testing import ScriptedEndpoint
from parley.testing.waiting import wait_for
from scenarios.studies import StudyResults, read_study, run_study
from tests.e2e.server import REPOSITORY

STUDY = """
title: Two nodes
population: {kind: tasks, family: unlisted}  # Twins speak only if a list is open.
rooms: 2
sweep: {seed: [0, 1]}
baseline: {rule: "node_rules.fair:maximin"}
metrics: {best: "node_metric:best"}
"""
DEBATES = """
title: Debates
question: What do we do?
options: [Sailing, Chess]
answer: Chess
people: {Ana: I love sailing. I like chess., Ben: I love chess. I hate sailing.}
what_if: {liar: {instructions: {Ana: Bluff.}}}
"""
METRIC = '''
import os, pathlib, time

def best(trial):
    """On a node, report its session and wait until the test opens the gate."""
    if gate := os.environ.get("STUDY_GATE"):
        assert not __file__.startswith(gate), "nodes use the uploaded copy"
        pathlib.Path(gate, f"{os.getsid(0)}.busy").touch()
        while not pathlib.Path(gate, "open").exists():
            time.sleep(0.05)
    return max(trial.utilities)
'''


def check_debates(folder: Path, address: str, environment: dict[str, str], monkeypatch: pytest.MonkeyPatch) -> None:
    """Require that debates on Ray make the same calls, and give the same tables, as in one process."""
    folder.mkdir()
    (file := folder / "study.yaml").write_text(DEBATES)
    with ScriptedEndpoint() as llm:
        command = [sys.executable, "-m", "serving", "simulate", file, "--out", folder, "--ray", address]
        subprocess.run(command, cwd=REPOSITORY, env=environment | llm.environment, check=True, timeout=600)
        calls = len(llm.calls)
        for name, value in llm.environment.items():
            monkeypatch.setenv(name, value)
        local = run_study(read_study(file), folder / "local")
        assert len(llm.calls) == 2 * calls

    assert local.rooms["right"].to_pylist() == [True, True]
    for table in ("rooms", "transcripts", "verdicts", "calls"):
        assert getattr(StudyResults(folder, {}), table) == getattr(local, table)


@pytest.mark.own_process("It starts two Ray nodes, and kills one.")
def test_study_survives_the_loss_of_a_node(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sys, "path", [*sys.path])
    (file := tmp_path / "study.yaml").write_text(STUDY)
    (tmp_path / "node_metric.py").write_text(METRIC)
    (tmp_path / "node_rules").mkdir()
    (tmp_path / "node_rules" / "fair.py").write_text("def maximin(ballots): return ballots.scores.min(axis=0)")
    environment = os.environ | TOKEN | {"RAY_AUTH_MODE": "token", "STUDY_GATE": str(tmp_path)}
    with running_nodes(environment) as nodes:
        command = [sys.executable, "-m", "serving", "simulate", file, "--out", tmp_path / "ray", "--ray", nodes.address]
        with subprocess.Popen(command, cwd=REPOSITORY, env=environment) as driver:
            try:
                wait_for(lambda: driver.poll() or len([*tmp_path.glob("*.busy")]) == 2, "both nodes have a batch", 300)
                assert (tmp_path / f"{nodes.worker}.busy").exists()
                kill_session(nodes.worker)
                (tmp_path / "open").touch()
                assert driver.wait(300) == 0
            finally:
                driver.kill()
        check_debates(tmp_path / "debates", nodes.address, environment, monkeypatch)  # Another cluster would be slow.
    found = StudyResults(tmp_path / "ray", {})
    local = run_study(read_study(file), tmp_path / "local")
    assert len(found.rooms) == 4
    assert len(found.transcripts)
    assert (found.rooms, found.verdicts, found.transcripts) == (local.rooms, local.verdicts, local.transcripts)
