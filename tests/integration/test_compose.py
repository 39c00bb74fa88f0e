"""The parts of `docker compose up` that run without Docker: validation and our scripts."""

import json
import os
import subprocess
from pathlib import Path
from unittest.mock import patch

import pytest

from parley.settings import REPOSITORY, Settings, load_settings
from parley.testing.waiting import wait_for
from tests.deploy_files import services

pytestmark = pytest.mark.own_process("It runs Compose, or the shell scripts of the containers.")

MINIMAL_ENV = {"PATH": os.environ["PATH"]}
COMPOSE = next(
    (c for c in ("docker compose", "docker-compose") if "Compose v" in subprocess.getoutput(f"{c} version")), ""
)


def map_mounts(words: list[str], folder: Path) -> list[str]:
    """A container's command, with its mounts where they are here."""
    mounts = {"scripts": REPOSITORY / "deploy/compose", "shared": folder, "data": folder / "data"}
    paths = ((word, *word[1:].partition("/")) for word in words)
    return [str(mounts[first] / rest) if first in mounts else word for word, first, _, rest in paths]


def load_app_settings(folder: Path, **overrides: str) -> Settings:
    subprocess.run(map_mounts(services()["passwords"]["entrypoint"], folder), env=MINIMAL_ENV | overrides, check=True)
    fixed = {name: value for name, value in services()["app"]["environment"].items() if "$" not in value}
    with patch.dict(os.environ, zip(fixed, map_mounts([*fixed.values()], folder), strict=True), clear=True):
        return load_settings()


@pytest.mark.lacking("" if COMPOSE else "Checking docker-compose.yml needs Compose 2.24 or later; no engine.")
@pytest.mark.parametrize("typo", ["", "healthcheck", "shared"])
def test_compose_file_is_valid_and_typos_are_rejected(tmp_path: Path, typo: str) -> None:
    text = (REPOSITORY / "docker-compose.yml").read_text()
    (tmp_path / "docker-compose.yml").write_text(text.replace(f"  {typo}:\n", "  typo:\n") if typo else text)
    result = subprocess.run([*COMPOSE.split(), "config", "--quiet"], cwd=tmp_path, env=MINIMAL_ENV, capture_output=True)
    assert bool(result.returncode) == bool(result.stderr) == bool(typo), result.stderr


@pytest.mark.lacking("" if COMPOSE else "Checking docker-compose.yml needs Compose 2.24 or later; no engine.")
def test_tls_file_publishes_only_the_proxy_and_turns_sign_in_on() -> None:
    command = [*COMPOSE.split(), "-f", "docker-compose.yml", "-f", "deploy/compose/tls.yml", "config", "--format=json"]
    environment = MINIMAL_ENV | {"PARLEY_PUBLIC_URL": "https://parley.example"}
    merged = json.loads(subprocess.check_output(command, cwd=REPOSITORY, env=environment))["services"]
    assert {name for name in merged for port in merged[name].get("ports", ()) if "host_ip" not in port} == {"caddy"}
    with patch.dict(os.environ, merged["app"]["environment"], clear=True):
        settings = load_settings()
    assert (settings.auth.issuer, settings.serve.host, settings.uses_tls) == ("local", "0.0.0.0", True)
    assert settings.public_url in merged["caddy"]["command"]


def test_passwords_are_generated_once_and_reach_the_app(tmp_path: Path) -> None:
    stores = load_app_settings(tmp_path).stores
    [file] = map_mounts([services()["postgres"]["environment"]["POSTGRES_PASSWORD_FILE"]], tmp_path)
    assert len(password := Path(file).read_text()) == 48
    assert stores.postgres_url == f"postgresql://parley:{password}@postgres:5432/parley"
    assert (stores.graph_url, stores.redis_url) == ("bolt://neo4j:7687", "redis://redis:6379/0")
    assert load_app_settings(tmp_path).stores == stores
    assert (
        load_app_settings(tmp_path, NEO4J_PASSWORD="ofOldData").stores.graph_password.get_secret_value() == "ofOldData"
    )


def test_erasure_restarts_neo4j_with_an_empty_graph(tmp_path: Path) -> None:
    settings = load_app_settings(tmp_path)
    databases = tmp_path / "data/databases"
    ready = tmp_path / "ready"
    for name in ("neo4j", "system"):
        (databases / name).mkdir(parents=True)
    server = "trap 'rm ready; exit' TERM; echo $NEO4J_AUTH $(ls data/databases) >ready; while :; do sleep .05; done"
    command = [*map_mounts(services()["neo4j"]["entrypoint"][:-2], tmp_path), "sh", "-c", server]
    login = f"neo4j/{settings.stores.graph_password.get_secret_value()}"
    with subprocess.Popen(command, cwd=tmp_path, env=MINIMAL_ENV | {"IS_READY": "test -s ready"}) as container:
        try:
            assert wait_for(lambda: ready.exists() and ready.read_text(), "it starts") == f"{login} neo4j system\n"
            subprocess.run(map_mounts(settings.erasure.empty_graph.split(), tmp_path), check=True)
            assert ready.read_text() == f"{login} system\n"
        finally:
            container.terminate()
    assert not ready.exists()
