"""No operation sends more statements or graph queries, or gets more rows, because its project is older.

Only a plan grows: by one row for each entry of its ledger, which is read whole only to erase a member from it.
"""

import json
import subprocess
import sys
from pathlib import Path

import pytest

from evals.growth.team import list_operations
from evals.growth.tours import EXEMPT, SEARCHES, WHOLE_HISTORY
from parley.settings import REPOSITORY

ALLOWANCE = {"statements": 10, "rows": 20, "graph_queries": 10}
"""History may change an operation's course a little. One more of anything for each room or message is over this."""

ACTIVATING = {
    "erase_upload",
    "erase_file",
    "erase_session",
    "erase_memory",
    "erase_memory: of the first day",
    "disconnect",
}
"""An erasure reloads a twin. Only these visits may load more because its profile has grown."""


@pytest.mark.own_process("The benchmark starts servers, and counts all their statements.")
def test_every_operation_is_visited_and_its_counts_are_bounded(tmp_path: Path) -> None:
    options = "--stepped --twice --statements --repeats 1 --rooms 21 --messages 120 --memories 60"
    command = [sys.executable, "-m", "evals", "growth", *options.split(), "--out", tmp_path / "growth.json"]
    subprocess.run(command, cwd=REPOSITORY, check=True)  # Its output names the statements that have grown.
    visits = json.loads((tmp_path / "growth.json").read_text())["figures"]

    visited = {name.partition(":")[0] for name in visits} - {"idle"}
    assert list_operations().keys() - visited == EXEMPT.keys(), "add a visit to evals/growth/tours.py"
    assert visits.keys() >= SEARCHES | WHOLE_HISTORY.keys()
    assert all(visits["open_room"][f"fresh_{count}"] for count in ALLOWANCE), "the meter is blind"
    assert visits["erase_memory"]["fresh_loaded"], "the meter no longer knows what a twin loads"
    trimming = visits["run_task: trim"]  # It runs for all people, and its index depends on how Mem0 words a filter.
    assert trimming["aged_scanned"] <= trimming["fresh_scanned"] + ALLOWANCE["rows"]
    grown = []
    for name in sorted(visits.keys() - WHOLE_HISTORY.keys()):
        for count, allowance in ALLOWANCE.items():
            fresh = visits[name][f"fresh_{count}"]
            aged = visits[name][f"aged_{count}"]
            # A chat loads at most 200 turns of its session, and the fresh twin's session falls short of that.
            unfilled = 20 if count == "rows" and name.startswith("chat:") else 0
            rewrites_ledger = count == "rows" and name == "erase_person"
            if aged > fresh + allowance + unfilled and not rewrites_ledger:
                grown.append(f"{name}: {fresh:.0f} {count} have become {aged:.0f}")
        more_loaded = visits[name]["aged_loaded"] - visits[name]["fresh_loaded"]
        if more_loaded > ALLOWANCE["rows"] and name not in ACTIVATING:
            grown.append(f"{name}: a twin loads {more_loaded:.0f} more rows")
    assert not grown, "\n".join(grown)
