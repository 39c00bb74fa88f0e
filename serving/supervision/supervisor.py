"""The server's main process: it starts the embedded stores and the API, and keeps the API running."""

import asyncio
import gc
import logging
import os
import signal
import threading
from concurrent.futures import ThreadPoolExecutor
from typing import NoReturn

from actors.interpreter import tune_interpreter
from memory.embedded_postgres import runs_as_other_user
from memory.postgres import Postgres
from memory.retrieval.vector_collection import require_model
from memory.stored_format import require_format
from parley.log import configure
from parley.processes import ServerFailed
from parley.settings import Settings
from serving.downloads import download_dependencies
from serving.runtime import record
from serving.runtime.embedded_servers import list_embedded_servers, postgres_folder, postgres_source
from serving.runtime.packages import check_packages
from serving.supervision.backends import ApiBackend, PortReservation, create_backend
from serving.supervision.driver import BuildApplication

_SUPERVISE_EVERY_S = 0.5

log = logging.getLogger(__name__)


def run(settings: Settings, build: BuildApplication) -> NoReturn:
    """Run the server in the foreground until SIGTERM or SIGINT, then exit the process.

    The reason for a failed start is logged and written to `server.error`. The embedded stores are left running for
    `lifecycle.stop_server`.

    Raises:
        ServerFailed: Another server is using the state folder, or it has another format.
    """
    require_format(postgres_folder(settings))
    configure(settings)
    with record.lock_startup(settings):
        other = record.find_supervisor(settings)
        if other and other.pid != os.getpid():
            raise ServerFailed(
                f"A server is already running in {settings.folder} (pid {other.pid}). Run `parley stop`."
            )
        process = record.record_supervisor(settings, os.getpid())
    signal.signal(signal.SIGINT, signal.SIG_DFL)  # a KeyboardInterrupt would wait for the driver process
    try:
        reservation = PortReservation(settings.serve.host, settings.serve.port)
        backend = _start(settings, build, reservation)
        record.record_server(settings, record.ServerInfo(process, f"http://{settings.serve.host}:{reservation.port}"))
    except Exception as error:
        log.exception("The server failed to start")
        (settings.folder / record.ERROR_FILE).write_text(f"{error}\nSee {settings.folder / record.LOG_FILE}")
        os._exit(1)
    exit_code = _supervise(backend)
    (settings.folder / record.INFO_FILE).unlink(missing_ok=True)
    backend.stop()
    os._exit(exit_code)  # without waiting for running jobs: they stay queued and resume at the next start


def _start(settings: Settings, build: BuildApplication, reservation: PortReservation) -> ApiBackend:
    check_packages("driver")
    if settings.room.voting_rules:
        from negotiation.rules.registry import load_server_rules  # slow to import

        load_server_rules(settings.room.voting_rules)  # report a wrong path before anything starts
    download_dependencies(settings)
    gc.disable()  # imports create no garbage, and looking for it takes a fifth of their time
    if settings.stores.postgres_url is None and runs_as_other_user(postgres_folder(settings)):
        settings.folder.chmod(0o711)
    with ThreadPoolExecutor() as threads:
        stores = [threads.submit(server.start_or_join, folder) for server, folder in list_embedded_servers(settings)]
        backend = create_backend(settings, build, reservation)
        for store in stores:
            store.result()
    asyncio.run(_migrate(settings))
    if settings.mem0_api_key is None:
        require_model(postgres_source(settings), settings.embedding.model)
    backend.start()
    tune_interpreter()
    return backend


async def _migrate(settings: Settings) -> None:
    async with Postgres(postgres_source(settings)):  # opening it applies the migrations
        pass
    if settings.s3.bucket:
        from serving.composition import move_originals  # slow to import

        move_originals(settings)


def _supervise(backend: ApiBackend) -> int:
    """Keep the API running until a signal arrives, and return the exit code."""
    stopping = threading.Event()
    for number in (signal.SIGTERM, signal.SIGINT):
        signal.signal(number, lambda _number, _frame: stopping.set())
    try:
        while not stopping.wait(_SUPERVISE_EVERY_S):
            backend.supervise()
    except ServerFailed:
        log.exception("The server cannot recover; restart it with `parley serve`")
        return 1
    return 0
