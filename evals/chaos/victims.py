"""The kinds of server process that can be killed, and how to find each."""

import random
import signal
from collections.abc import Callable, Iterator, Sequence
from functools import partial

from evals.temporary_server import TemporaryServer, wait_until
from parley.system.processes import ProcessId, list_process_tree, read_command_line


def _find(marker: str, server: TemporaryServer) -> list[int]:
    """Return the IDs of the server's processes whose command line contains `marker`."""
    return sorted(pid for pid in list_process_tree(server.pid) if marker in read_command_line(pid))


def _find_store(name: str, server: TemporaryServer) -> list[int]:
    """Return the process IDs in the PID files of the embedded store with this name."""
    return [process.pid for process in map(ProcessId.read, (server.state / name).glob("*.pid")) if process]


SUPERVISOR = "supervisor"
VICTIMS: dict[str, Callable[[TemporaryServer], list[int]]] = {
    "twins": partial(_find, "ray::TwinHost"),
    "rooms": lambda server: _find("ray::RoomHost", server) or _find("ray::ProjectorHost", server),
    "projector": partial(_find, "ray::ProjectorHost"),
    "reader": lambda server: _find("ray::run_task", server) or _find("ray::IDLE", server),
    "postgres": partial(_find_store, "postgres"),
    "graph": partial(_find_store, "graph"),
    "replica": partial(_find, "ray::ServeReplica"),
    "proxy": partial(_find, "ray::ProxyActor"),
    "controller": partial(_find, "ray::ServeController"),
    "driver": partial(_find, "multiprocessing.spawn"),
    "ray": lambda server: _find("/gcs/gcs_server", server) + _find("/raylet/raylet", server),
    SUPERVISOR: lambda server: [server.pid],
}
"""For each kind of process, a function that returns its pids."""

RESTARTS_RAY = ("driver", "ray", SUPERVISOR)
"""The kinds whose death restarts all of Ray."""


def cycle_shuffled(kinds: Sequence[str], rng: random.Random) -> Iterator[str]:
    """Yield random permutations of `kinds`, one after the other, without end."""
    while True:
        yield from rng.sample(kinds, len(kinds))


def kill_process(kind: str, server: TemporaryServer, index: int) -> None:
    """Kill one process with SIGKILL and wait until it is gone.

    Args:
        kind: A key of `VICTIMS`.
        server: The server that the process belongs to.
        index: Selects among several processes of that kind, modulo their number.

    Raises:
        ValueError: No such process appeared within two minutes.
    """

    def list_candidates() -> list[ProcessId]:
        return [process for process in map(ProcessId.find, VICTIMS[kind](server)) if process]

    candidates = wait_until(list_candidates, f"a {kind} process exists", 0.1, within_s=120)
    candidates[index % len(candidates)].stop(signal.SIGKILL)
