"""Each process of a server loads only what it uses: every import costs start-up time and memory."""

import os
import subprocess
import sys

import pytest

from parley.settings import REPOSITORY
from parley.testing import ScriptedEndpoint

pytestmark = pytest.mark.own_process("Only a new interpreter shows what an import loads.")

STORE_CLIENTS = {"mem0", "graphiti_core", "neo4j", "onnxruntime"}
ON_FIRST_USE = {
    "a2a",
    "authlib",
    "autogen_core",
    "boto3",
    "highspy",
    "mcp",
    "openai",
    "ray",
    "scipy",
    "spacy",
}
APPLICATION = {"actors.twin", "negotiation", "numpy"}
PARSERS = "ingestion.parsers.pdf.parser"  # The registry loads all of them together, on first use.

PROCESSES = {
    "command": ("serving.cli, serving.runtime.lifecycle, parley.client", {*APPLICATION, "fastapi", "psycopg"}),
    "supervisor": ("serve_app, serving.supervision.supervisor", {*APPLICATION, "fastapi"}),
    "driver": ("serving.supervision.driver, serving.runtime.twin_hosts", {*APPLICATION, "psycopg"}),
    "proxy": ("serving.http.gate", APPLICATION),
    "replica": ("serving.app", {PARSERS, "procrastinate"}),
    "replica that lists the sources": (
        "ingestion.connectors.builtin, ingestion.connectors.kinds",
        {PARSERS, "caldav", "googleapiclient", "telethon", "tweepy"},
    ),
    "twin host": ("serving.twins.host", {PARSERS, "fastapi", "serving.api"}),
    "twin actor": ("serving.twins.actor, actors.hosting.twin_actor", {PARSERS, "fastapi", "psycopg", "redis"}),
    "projector host": ("serving.workers.hosts, serving.workers.scheduler, serving.workers.tasks", {PARSERS, "fastapi"}),
}
"""For each process, the modules that it starts from, and those that it must not load with them."""


def list_stand_ins(modules: list[str]) -> list[str]:
    """Return the modules of offline mode, apart from the one that chooses between it and the LLM."""
    return [name for name in modules if name.startswith("offline.") and name != "offline.fallback"]


@pytest.mark.parametrize("process", PROCESSES)
def test_a_process_starts_without_the_libraries_of_others(process: str) -> None:
    entry_points, unwanted = PROCESSES[process]
    code = f"import sys, {entry_points}; print(*sys.modules)"
    loaded = subprocess.check_output([sys.executable, "-c", code], cwd=REPOSITORY, text=True).split()
    assert set(loaded) & (unwanted | STORE_CLIENTS | ON_FIRST_USE) == set()
    assert list_stand_ins(loaded) == []


WITH_LLM = """
import sys
from parley import Twin, decide

ana = Twin("Ana", "I am allergic to peanuts. I love sushi.")
ben = Twin("Ben", "I love satay.")
ana.ask("What can't I eat?")
for mode in ("debate", "poll"):
    assert decide("Dinner: satay or sushi?", [ana, ben], mode=mode).winner
print(*sys.modules)
"""


def test_with_an_llm_nothing_of_offline_is_loaded() -> None:
    with ScriptedEndpoint() as llm:
        environment = {**os.environ, **llm.environment}
        loaded = subprocess.check_output([sys.executable, "-c", WITH_LLM], cwd=REPOSITORY, env=environment, text=True)
    assert "negotiation.debate" in loaded.split()
    assert list_stand_ins(loaded.split()) == []
