"""The command that empties a local Neo4j."""

import shlex
import sys
from pathlib import Path

from graph.local_neo4j import build_reset_command
from parley.settings.groups import ErasureSettings


def test_reset_command_of_earlier_versions_is_migrated(tmp_path: Path) -> None:
    old = shlex.join([sys.executable, "-m", "graph.local_neo4j", "empty", "--folder", str(tmp_path.resolve())])
    assert ErasureSettings(empty_graph=old).empty_graph == build_reset_command(tmp_path)
