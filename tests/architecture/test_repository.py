"""Tracked files contain nothing specific to a machine, and generated files are up to date."""

import ast
import json
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
from huggingface_hub.constants import HF_HUB_CACHE

from parley import settings
from parley.settings import REPOSITORY, VENDOR_ENVIRONMENT
from tests.architecture.tracked_files import list_tracked_files

pytestmark = pytest.mark.core

REGISTRIES = re.compile(
    r"https?://[\w.-]*(?:pypi|pythonhosted|artifactory|nexus|jfrog|devpi|registry)[\w.-]*|--(?:extra-)?index-url|--trusted-host"
)
LOCAL_PATHS = re.compile(r"/(?:(?<![\w.]/)(?:root|work|home)/\w+|tmp/lab\b)")  # the slash first: it is found fast


def read_text_files() -> Iterator[tuple[Path, str]]:
    """Yield tracked text files except this one, which contains the forbidden patterns."""
    for file in list_tracked_files():
        data = file.read_bytes()
        if b"\0" not in data[:8000] and file != Path(__file__).resolve():
            yield file.relative_to(REPOSITORY), data.decode(errors="replace")


@pytest.mark.parametrize("forbidden", [REGISTRIES, LOCAL_PATHS], ids=["registry", "path"])
def test_no_tracked_file_names_a_registry_or_a_local_path(forbidden: re.Pattern[str]) -> None:
    found = {
        str(file): sorted(set(forbidden.findall(text))) for file, text in read_text_files() if forbidden.search(text)
    }
    assert found == {}


def test_env_example_is_up_to_date() -> None:
    assert (REPOSITORY / ".env.example").read_text() == settings.render_env_example()


def read_lock_entries() -> list[str]:
    lock = (REPOSITORY / "requirements.lock").read_text()
    lines = [line for line in lock.replace("\\\n", " ").splitlines() if line.strip() and not line.startswith("#")]
    return [line for line in lines if not line.lstrip().startswith("#")]


def test_every_pin_of_the_lock_file_has_hashes_and_none_has_an_address() -> None:
    entries = read_lock_entries()
    assert len(entries) > 100
    assert [entry for entry in entries if not re.match(r"[\w.\[\],-]+==\S+", entry)] == []
    assert [entry for entry in entries if "--hash=sha256:" not in entry] == []
    assert [entry for entry in entries if "://" in entry] == []


def test_every_pin_of_the_npm_lock_file_has_a_hash_and_none_has_an_address() -> None:
    packages = json.loads((REPOSITORY / "tests/oidc_provider/package-lock.json").read_text())["packages"]
    packages |= json.loads((REPOSITORY / "tests/axe/package-lock.json").read_text())["packages"]
    assert {"node_modules/oidc-provider", "node_modules/axe-core"} <= packages.keys()
    assert [name for name, pin in packages.items() if name and ("resolved" in pin or "integrity" not in pin)] == []


@pytest.mark.own_process("Only a new interpreter has yet to import Parley.")
def test_telemetry_is_off_before_any_vendor_is_imported() -> None:
    code = "import json, os, parley.settings; print(json.dumps(dict(os.environ)))"
    environment = {"PATH": "/usr/bin:/bin", "MEM0_TELEMETRY": "True", "RAY_USAGE_STATS_ENABLED": "1"}
    environment["HF_HUB_ETAG_TIMEOUT"] = "1500000000"  # httpx2 2.19 raises OverflowError on so long a wait.
    result = subprocess.run(
        [sys.executable, "-c", code], cwd=REPOSITORY, env=environment, capture_output=True, text=True, check=True
    )
    variables = ast.literal_eval(result.stdout)
    assert {name: variables[name] for name in VENDOR_ENVIRONMENT} == VENDOR_ENVIRONMENT
    assert variables["HF_HUB_ETAG_TIMEOUT"] == "86400"
    assert {
        "MEM0_TELEMETRY",
        "GRAPHITI_TELEMETRY_ENABLED",
        "RAY_USAGE_STATS_ENABLED",
        "POSTHOG_DISABLED",
    } <= VENDOR_ENVIRONMENT.keys()


def test_every_named_query_exists_and_is_used() -> None:
    from memory.postgres import SQL

    used: set[str] = set()
    for file in (REPOSITORY / "memory").rglob("*.py"):
        used |= {node.value for node in ast.walk(ast.parse(file.read_text())) if _is_text(node)} & (
            set(SQL) | find_query_names(file)
        )
    assert sorted(used - set(SQL)) == []
    assert sorted(set(SQL) - used) == []


def _is_text(node: ast.AST) -> bool:
    return isinstance(node, ast.Constant) and isinstance(node.value, str)


def find_query_names(file: Path) -> set[str]:
    """Return the keys of `SQL[...]` and the first arguments of the methods that run a query."""
    named: set[str] = set()
    for node in ast.walk(ast.parse(file.read_text())):
        match node:
            case ast.Subscript(value=ast.Name(id="SQL"), slice=ast.Constant(value=str(name))):
                named.add(name)
            case ast.Call(
                func=ast.Attribute(value=ast.Attribute(attr="_postgres"), attr="fetch_one" | "fetch_all" | "execute"),
                args=[ast.Constant(value=str(name)), *_],
            ):
                named.add(name)
            case ast.Call(
                func=ast.Attribute(attr="query_events" | "_update_file"), args=[ast.Constant(value=str(name)), *_]
            ):
                named.add(name)
            case _:
                pass
    return named


@pytest.mark.own_process("ONNX Runtime writes it when it is first imported.")
def test_encoder_writes_no_device_id_outside_ci(tmp_path: Path) -> None:
    script = "from memory.encoders.embedding import LocalEmbedder; LocalEmbedder()"
    environment = {"HOME": str(tmp_path), "HF_HUB_CACHE": HF_HUB_CACHE}
    subprocess.run([sys.executable, "-c", script], cwd=REPOSITORY, env=environment, check=True)
    assert list(tmp_path.iterdir()) == []
