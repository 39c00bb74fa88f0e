"""`python -m evals small-files`: the CPU time that a default server spends on a zip of many small files, offline.

The yardstick is the work that no import can avoid: embedding each record once. It needs Linux.
"""

import io
import time
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import TextIO
from zipfile import ZipFile

import psutil

from evals.bench import Bench
from evals.faithfulness.lifebench import Life, write_files
from evals.processes import BACKGROUND_WAIT_S, list_server_pids
from evals.temporary_server import TemporaryServer, temporary_server, wait_until
from memory.encoders.embedding import LocalEmbedder
from scenarios.reporting import Figures, Progress, print_table

_POLL_S = 2.0
_ROLES = {
    "ray::TwinHost": "twin host",
    "ray::ProjectorHost": "projector and scheduler",
    "ray::run_task": "import tasks",
    "ray::IDLE": "import tasks",
    "ray::ServeReplica": "API",
    "postgres": "Postgres",
    "redis-server": "FalkorDB",
}
"""What a process does, by a part of its command line."""
_OTHER = "Ray and the rest"

type _Costs = Mapping[str, Figures]


class _CpuMeter:
    """Follows the CPU time of a server's processes from now on.

    It takes samples, because Ray ends idle workers. A process that exits loses the time since its last sample.
    """

    def __init__(self, server: TemporaryServer) -> None:
        self._state = server.state
        self._roles: dict[int, str] = {}
        self._seconds: dict[int, float] = {}
        self.sample()
        self._at_start = dict(self._seconds)

    def sample(self) -> None:
        """Note the role and the CPU time of each running process."""
        for pid in list_server_pids(self._state):
            with suppress(psutil.NoSuchProcess):
                process = psutil.Process(pid)
                program, *_ = process.cmdline() or [""]
                times = process.cpu_times()
                self._roles[pid] = next((role for part, role in _ROLES.items() if part in program), _OTHER)
                self._seconds[pid] = times.user + times.system

    def sum_by_role(self) -> dict[str, float]:
        """Return the seconds that each role has used up to the last sample."""
        totals = dict.fromkeys([*_ROLES.values(), _OTHER], 0.0)
        for pid, seconds in self._seconds.items():
            totals[self._roles[pid]] += seconds - self._at_start.get(pid, 0)
        return totals


def run(bench: Bench, _: Progress) -> tuple[_Costs, dict[str, _Costs]]:
    """Import a life's first `bench.limit` notes and messages, and return the CPU time by process."""
    life = Life.model_validate_json(bench.data.read_bytes())
    written = [(id, record) for id, record in life.items.items() if not record.end]
    written.sort(key=lambda pair: pair[1].at)
    life.items = dict(written[: bench.limit])

    baseline = bench.options["baseline"]
    baselines = {"baseline": _measure(life, baseline)} if baseline else {}
    return _measure(life), baselines


def _measure(life: Life, checkout: Path | None = None) -> _Costs:
    """Measure a server, and right after it the yardstick, since a machine's speed drifts."""
    with temporary_server(checkout=checkout) as server:
        seconds = _measure_import(server, life)
    yardstick = _measure_embedding(life)

    seconds |= {"all processes": sum(seconds.values()), "embedding each record once": yardstick}
    return {name: {"CPU_s": spent, "ratio": spent / yardstick} for name, spent in seconds.items()}


def _measure_import(server: TemporaryServer, life: Life) -> dict[str, float]:
    """Upload a life as one zip, and return the CPU seconds by role until the server is idle.

    Responses are not validated, since the server may be of another version than the client.
    """
    server.call("PUT", "/people/owner", json={"name": life.name})
    time.sleep(BACKGROUND_WAIT_S)

    meter = _CpuMeter(server)
    files = {"files": ("life.zip", _pack(write_files(life)))}
    upload = server.call("POST", "/upload", data={"person": "owner"}, files=files)["upload_id"]

    def is_idle() -> bool:
        meter.sample()
        if _has_jobs(server) or server.call("GET", "/healthz")["lag"]["rows"]:
            return False
        return server.call("GET", f"/uploads/{upload}")["done"] and not _has_jobs(server)  # Its end queues a job.

    wait_until(is_idle, "the server is idle", _POLL_S)
    meter.sample()

    for file in server.call("GET", f"/uploads/{upload}")["files"]:
        if file["state"] != "ingested":
            raise ValueError(f"{file['name']} was dead-lettered: {file['reason']}")
    return meter.sum_by_role()


def _has_jobs(server: TemporaryServer) -> bool:
    jobs = server.call("GET", "/ingestion")
    return bool(jobs["waiting"] or jobs["running"])


def _pack(files: Mapping[str, str]) -> bytes:
    """Return a zip of these texts, given by their file names."""
    buffer = io.BytesIO()
    with ZipFile(buffer, "w") as archive:
        for name, text in files.items():
            archive.writestr(name, text)
    return buffer.getvalue()


def _measure_embedding(life: Life) -> float:
    """Return the CPU seconds that the default embedder needs for all records, in one call."""
    embedder = LocalEmbedder()
    started = time.process_time()
    embedder.embed_sync([f"{record.title} {record.text}" for record in life.items.values()])
    return time.process_time() - started


def print_result(title: str, result: tuple[_Costs, Mapping[str, _Costs]], stream: TextIO) -> None:
    """Print a row for each kind of process, with its CPU seconds and their ratio to the yardstick."""
    ours, baselines = result
    versions = {**baselines, "parley": ours}
    rows = {role: {version: costs[role] for version, costs in versions.items()} for role in ours}
    print_table(title, rows, stream)
