"""What `parley neo4j fetch` does with the jars and the Java of an earlier release."""

from pathlib import Path

import pytest

from graph import local_neo4j
from parley.system.processes import ServerFailed

pytestmark = pytest.mark.own_process("It runs shell scripts that stand for Java and Maven.")


@pytest.fixture
def old_jar(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A jar of a complete download, on a machine whose Maven downloads nothing."""
    monkeypatch.setenv("PATH", str(tmp_path))
    write_program(tmp_path / "mvn", "offline")
    library = tmp_path / "lib"
    library.mkdir()
    (library / ".complete").touch()
    jar = library / "neo4j-5.26.30.jar"
    jar.touch()
    return jar


def write_program(path: Path, output: str) -> None:
    path.write_text(f"#!/bin/sh\necho {output}\n")
    path.chmod(0o755)


def test_an_old_java_is_refused_before_anything_is_deleted(tmp_path: Path, old_jar: Path) -> None:
    write_program(tmp_path / "java", "openjdk 17.0.15 2025-04-15")
    with pytest.raises(ServerFailed, match="Java 25"):
        local_neo4j.fetch(tmp_path)
    assert old_jar.exists()


def test_a_download_starts_in_an_empty_folder(tmp_path: Path, old_jar: Path) -> None:
    write_program(tmp_path / "java", "openjdk 25 2025-09-16")
    with pytest.raises(ServerFailed, match="offline"):
        local_neo4j.fetch(tmp_path)
    assert list(old_jar.parent.iterdir()) == []
