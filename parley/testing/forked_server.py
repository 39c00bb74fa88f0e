"""Starts single-process servers by forking a process that has already imported their code.

Imports are most of what a start costs. Servers on Ray, restarts and the wheel's test still use `parley serve`.
"""

import multiprocessing
import os
import sys
from collections.abc import Mapping
from importlib.metadata import entry_points

import serve_app
from parley.settings import REPOSITORY, Settings, load_settings
from serving.runtime import lifecycle, record

CAN_FORK = sys.platform == "linux"
"""The system libraries of macOS do not survive a fork."""

_PRELOADED = [
    __name__,
    "serving.app",
    "serving.twins.chat_workspace",
    "serving.integrations.mcp_server",
    "serving.supervision.supervisor",
    "serving.workers.scheduler",
    "serving.workers.tasks",
    "graph.graphiti_graph",
    "ingestion.unpacking",
    *(entry.module for entry in entry_points(group="parley.parsers") if entry.module.startswith("ingestion.")),
    "memory.retrieval.mem0_store",
    "negotiation.twins.group_chat",
    "parley.llm.provider",
    "langchain.embeddings",
    "mem0",
    "openai.resources",
    "procrastinate",
    "pydantic_ai.models.openai",
    "uvicorn",
]
"""What most servers import sooner or later. A module that is missing here only costs time."""


def fork_server(settings: Settings, environment: Mapping[str, str]) -> record.ServerInfo:
    """Start a server with these environment variables, and wait until it is ready. `settings` name its folder."""
    os.environ["JE_ARROW_MALLOC_CONF"] = "background_thread:false"  # or importing PyArrow would start a thread
    context = multiprocessing.get_context("forkserver")
    context.set_forkserver_preload(_PRELOADED)
    process = context.Process(target=_serve, args=[environment], daemon=True)

    settings.folder.mkdir(parents=True, exist_ok=True)
    with record.lock_startup(settings):
        process.start()
        assert process.pid
        record.record_supervisor(settings, process.pid)

    umask = os.umask(0o077)
    try:
        return lifecycle.start_server(settings)  # It finds that supervisor, and only waits.
    finally:
        os.umask(umask)  # A start changes it, and later tests must not inherit that.


def _serve(environment: Mapping[str, str]) -> None:
    """Become the process that `parley serve` would launch."""
    from serving.supervision import supervisor

    os.setsid()
    os.chdir(REPOSITORY)
    os.environ.clear()
    os.environ.update(environment)

    settings = load_settings()
    with (settings.folder / record.LOG_FILE).open("ab") as log:
        for stream in (sys.stdout, sys.stderr):
            os.dup2(log.fileno(), stream.fileno())
    supervisor.run(settings, serve_app.build)
