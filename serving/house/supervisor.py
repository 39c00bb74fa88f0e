# pyright: basic
"""The process that is the house: it starts the embedded servers, Ray and Serve, and stays until it is told to end."""

import asyncio
import json
import logging
import os
import signal
import socket
import sys
import threading
import time
from collections.abc import Callable, Sequence
from typing import Any

from actors.stores_host import Stores
from memory import embedded_postgres
from memory.postgres import Postgres
from parley.log import configure
from parley.processes import Identity, ServerFailed
from parley.settings import Settings
from serving.composition import build_stores, conninfo
from serving.house.embedded_servers import embedded, postgres_folder
from serving.house.lifecycle import free_port
from serving.house.packages import check_packages
from serving.house.ray_node import start_ray, stop_ray
from serving.house.record import claim, claimed, deciding, failure, log_file, record

_WATCH_S = 1.0
_PORT_FREE_WITHIN_S = 15.0  # the door of a house that was killed closes with its last worker

log = logging.getLogger(__name__)

type Build = Callable[[Settings], Any]
"""Makes the Serve application: `serve_app.build`, handed in because nobody imports the front door."""


def run(settings: Settings, build: Build) -> None:
    """Start everything in this process and stay until SIGTERM or SIGINT, or until Ray dies.

    Why it did not start is in the log, and in `house.failed` for who asked. Raises ServerFailed when a house runs.
    """
    configure(settings)
    with deciding(settings):
        other = claimed(settings)
        if other and other.pid != os.getpid():
            raise ServerFailed(f"A house of {settings.folder} runs already (pid {other.pid}): `make stop` ends it.")
        me = claim(settings, os.getpid())
    try:
        ray = _start(settings, build, me)
    except Exception as error:
        log.error("the house did not start", exc_info=error)
        failure(settings).write_text(f"{error}\nSee {log_file(settings)}")
        sys.exit(1)
    leave = threading.Event()
    for number in (signal.SIGTERM, signal.SIGINT):
        signal.signal(number, lambda *_: leave.set())
    while all(process.running for process in ray):
        if leave.wait(_WATCH_S):
            return _stop(settings)
    log.error("Ray has died, and the house ends with it: `make serve` starts both again")
    os._exit(1)  # whatever would end in order asks Ray, and waits for its answer


def _start(settings: Settings, build: Build, me: Identity) -> Sequence[Identity]:
    """Servers and their tables first, then Ray, then Serve. Returns those processes of Ray that must not end."""
    check_packages("driver")
    if settings.stores.postgres_url is None and embedded_postgres.needs_passage(postgres_folder(settings)):
        settings.folder.chmod(0o711)
    for server, folder in embedded(settings):
        folder.mkdir(parents=True, exist_ok=True)
        server.start_or_join(folder)
    asyncio.run(_migrate(settings))
    port = settings.serve.port or free_port(settings.serve.host)
    _refuse_taken(settings.serve.host, port)
    needed = _serve_on_ray(settings, build, port) if settings.on_ray else _serve_here(settings, port)
    told = {"pid": me.pid, "started": me.started, "url": f"http://{settings.serve.host}:{port}"}
    told["ray"] = [(process.pid, process.started) for process in needed]
    fresh = record(settings).with_suffix(".new")
    fresh.write_text(json.dumps(told))
    fresh.replace(record(settings))
    return needed


def _serve_here(settings: Settings, port: int) -> Sequence[Identity]:
    """The same routes on plain uvicorn, in a thread of this process."""
    import uvicorn

    from serving.front_door import front_door

    options = uvicorn.Config(front_door(settings), settings.serve.host, port, access_log=False, lifespan="on")
    server = uvicorn.Server(options)
    serving = threading.Thread(target=server.run, daemon=True)
    serving.start()
    while not server.started:
        serving.join(0.02)
        if not serving.is_alive():
            raise ServerFailed("The front door did not open.")
    return ()


def _serve_on_ray(settings: Settings, build: Build, port: int) -> Sequence[Identity]:
    import ray
    from ray import serve

    needed = start_ray(settings)
    checked = ray.remote(num_cpus=0)(check_packages).remote("Ray worker")
    Stores(settings, build_stores).begin()  # it takes as long as the front door
    serve.start(proxy_location="HeadOnly", http_options={"host": settings.serve.host, "port": port})
    ray.get(checked)
    try:
        serve.run(build(settings), name="parley", route_prefix="/", blocking=False)
    except RuntimeError as error:  # it names the deployment that failed; why is told elsewhere
        said = [each.message for each in serve.status().applications["parley"].deployments.values()]
        raise ServerFailed(f"The front door did not open: {_last_line(said)}") from error
    return needed


def _last_line(messages: list[str]) -> str:
    """Of what Serve tells, a trace of its own machinery mostly, the line that the cause wrote."""
    lines = [line.strip() for message in messages for line in message.splitlines() if line.strip()]
    return lines[-1] if lines else "Serve does not say why"


async def _migrate(settings: Settings) -> None:
    """Before anybody else connects: here a failure reaches whoever starts the house, with its cause."""
    async with Postgres(await conninfo(settings)):
        pass


def _stop(settings: Settings) -> None:
    """End Ray and Serve; the servers stay for `down`."""
    record(settings).unlink(missing_ok=True)
    if not settings.on_ray:
        os._exit(0)  # what is under way is in the journal, and is taken up at the next start
    from ray import serve

    serve.shutdown()
    stop_ray(settings)


def _refuse_taken(host: str, port: int) -> None:
    deadline = time.monotonic() + _PORT_FREE_WITHIN_S
    while True:
        with socket.socket() as probe:
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            try:
                return probe.bind((host, port))
            except OSError as cause:
                if time.monotonic() > deadline:
                    raise ServerFailed(
                        f"Port {port} of {host} is taken: set PARLEY_SERVE__PORT, or stop what uses it"
                    ) from cause
        time.sleep(0.2)
