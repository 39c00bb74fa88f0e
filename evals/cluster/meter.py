"""The CPU time and memory of a cluster's processes, by their kind."""

from collections import defaultdict
from contextlib import suppress

import psutil

from evals.cluster.nodes import Nodes
from evals.processes import list_server_pids
from evals.temporary_server import TemporaryServer
from parley.system.processes import list_process_tree

TWIN_HOSTS = "twin hosts"
_KINDS = {
    "ray::TwinHost": TWIN_HOSTS,
    "ray::RoomHost": "room hosts",
    "ray::ProjectorHost": "projector and jobs",
    "ray::run_task": "projector and jobs",
    "ray::IDLE": "projector and jobs",
    "ray::ServeReplica": "API",
    "ray::ProxyActor": "API",
    "postgres": "Postgres",
    "redis-server": "Redis and graph",
}
"""By the start of a process's name. All other processes are Ray's own."""


def _find_kind(name: str) -> str:
    """Return what a process with this name is counted as."""
    return next((kind for start, kind in _KINDS.items() if name.startswith(start)), "Ray")


class Meter:
    """Adds up what the processes use from its creation on. One that has ended counts up to its last sample.

    Attributes:
        cpu_s: By kind of process.
        memory_mb: The resident memory at the last sample, by kind, without shared libraries and buffers.
    """

    def __init__(self, server: TemporaryServer, nodes: Nodes) -> None:
        self._server = server
        self._nodes = nodes
        self._seen_s: dict[psutil.Process, float] = {}
        self.cpu_s = defaultdict[str, float](float)
        self.memory_mb = defaultdict[str, float](float)
        self.sample()
        self.cpu_s.clear()
        self._foreign_s = _read_foreign_cpu_s()

    def sample(self) -> None:
        """Read each process's counters."""
        pids = list_server_pids(self._server.state)
        pids.update(*map(list_process_tree, (self._nodes.head, self._nodes.worker)))
        self.memory_mb.clear()
        for pid in pids:
            with suppress(psutil.Error):
                process = psutil.Process(pid)
                kind = _find_kind(process.name())
                used_s = sum(process.cpu_times()[:2])
                self.cpu_s[kind] += used_s - self._seen_s.get(process, 0)
                self._seen_s[process] = used_s
                memory = process.memory_info()
                self.memory_mb[kind] += (memory.rss - memory.shared) / 2**20

    def measure_strangers_s(self) -> float:
        """Return the CPU time of everything on this machine but the cluster and the benchmark."""
        return _read_foreign_cpu_s() - self._foreign_s - sum(self.cpu_s.values())


def _read_foreign_cpu_s() -> float:
    """Return the machine's CPU time without this process's, which holds the clients and the scripted LLM."""
    machine = psutil.cpu_times()
    return machine.user + machine.nice + machine.system - sum(psutil.Process().cpu_times()[:2])
