"""A Ray cluster of two nodes on this machine."""

import secrets
import subprocess
from collections.abc import Generator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from evals.temporary_server import wait_until
from parley.system.processes import find_free_port, kill_session
from serving.runtime.ray_node import HEAD_OPTIONS, LOCAL_DEFAULTS, NODE_OPTIONS, RAY_START

RESOURCES = ("--num-cpus=1", f"--object-store-memory={100 << 20}")
TOKEN = {"RAY_AUTH_TOKEN": secrets.token_hex(32)}  # a cluster of several nodes cannot be bound to loopback


class Nodes(NamedTuple):
    """The cluster's address, and the pid of each node's `ray start`."""

    address: str
    head: int
    worker: int


@contextmanager
def running_nodes(variables: Mapping[str, str], launcher: Sequence[str] = ()) -> Generator[Nodes]:
    """Run both nodes with these environment variables, each as the arguments of the command `launcher`."""
    environment = {"RAY_health_check_period_ms": "500", **variables, **LOCAL_DEFAULTS, **TOKEN}
    environment["RAY_AUTH_MODE"] = "token"
    with TemporaryDirectory() as folder, ExitStack() as stack:

        def start_node(*options: str) -> tuple[str, int]:
            (address := Path(folder, "ray_current_cluster")).unlink(missing_ok=True)  # written once a node is up
            command = [*launcher, *RAY_START, "--block", *NODE_OPTIONS, *RESOURCES, *options]
            node = stack.enter_context(
                subprocess.Popen(command, env=environment, stdout=subprocess.DEVNULL, start_new_session=True)
            )
            stack.callback(kill_session, node.pid)
            return wait_until(
                lambda: address.read_text() if address.exists() else "", "a node is up", 0.1, 300
            ), node.pid

        address, head = start_node(
            *HEAD_OPTIONS,
            "--include-dashboard=false",
            f"--temp-dir={folder}",
            f"--ray-client-server-port={find_free_port()}",
        )
        _, worker = start_node(f"--address={address}")
        yield Nodes(address, head, worker)
