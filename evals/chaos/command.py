"""Runs a workload while processes are killed one by one, and times each outage."""

import random
import shutil
import sys
import threading
import time
from collections.abc import Callable, Generator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from functools import partial
from typing import NamedTuple

from rich.console import Console
from rich.table import Table

from evals.chaos.audit import audit, is_room_done, is_upload_done
from evals.chaos.people import PEOPLE, TIMEOUT_S, AcceptedRequests, ChaosWorkload, retry_request
from evals.chaos.victims import RESTARTS_RAY, SUPERVISOR, VICTIMS, cycle_shuffled, kill_process
from evals.temporary_server import TemporaryServer, temporary_server, wait_until
from parley.client import ClientError
from parley.settings import BASE_FOLDER
from parley.system.processes import find_free_port

TARGET_OUTAGE_S = 5.0
"""The target for every kill that leaves Ray alive."""


class Kill(NamedTuple):
    """The recovery from one kill.

    Attributes:
        kind: The kind of process that was killed.
        outage_s: Seconds until every person had a new message answered from all sources.
        whole_s: Seconds until a new file was also ingested and a new room decided.
    """

    kind: str
    outage_s: float
    whole_s: float


def run(kinds: Sequence[str], minutes: float, seed: int) -> tuple[list[Kill], list[str]]:
    """Run and print a chaos test. Return the kills and the audit's problems; logs are kept if there are any.

    Args:
        kinds: The kinds of process to kill, as keys of `VICTIMS`.
        minutes: How long to continue. With 0, each kind is killed once.
        seed: Seeds the workload and the order of the kills.
    """
    with chaos_server() as server:
        workload = ChaosWorkload(server.api, seed)
        kills: list[Kill] = []
        try:
            kills += inject_faults(server, workload, kinds, minutes, seed)
            problems = audit(server.api, workload.accepted)
        except (ClientError, ValueError) as error:
            problems = [*workload.accepted.faults, str(error)]

        _print_report(kills, workload.accepted, problems)
        if problems:
            folder = BASE_FOLDER / "out" / f"chaos-{seed}"
            folder.mkdir(parents=True, exist_ok=True)
            print("Server logs:", *(shutil.copy(log, folder) for log in server.state.glob("*.log")))
    return kills, problems


@contextmanager
def chaos_server(**settings: str) -> Generator[TemporaryServer]:
    """Run a temporary server on a local Ray, with the real clock and a port that survives restarts.

    `settings` are further environment variables, without their `PARLEY_` prefix.
    """
    defaults = {"NOW": "", "RAY__ADDRESS": "local", "SERVE__PORT": str(find_free_port())}
    with temporary_server(defaults | settings) as server:
        yield server


def inject_faults(
    server: TemporaryServer, workload: ChaosWorkload, kinds: Sequence[str], minutes: float, seed: int
) -> Generator[Kill]:
    """Kill processes under load, yield the timing of each recovery, then wait for pending work.

    Args:
        server: The server to disrupt.
        workload: Generates the load.
        kinds: Keys of `VICTIMS`.
        minutes: How long to continue. With 0, each kind is killed once, without pauses.
        seed: Determines the order of the kills, but not what they interrupt.

    Raises:
        ValueError: The server did not recover in time.
        ClientError: A request was rejected, or kept failing.
    """
    rng = random.Random(seed)
    started = time.monotonic()
    with _run_in_background(workload, pausing=bool(minutes)):
        for number, kind in enumerate(cycle_shuffled(kinds, rng), start=1):
            time.sleep(rng.uniform(2, 8) if minutes else 0)
            workload.upload()  # so that there is something to interrupt
            workload.decide()
            kill = _kill_and_time(kind, server, workload, rng.getrandbits(16))
            yield kill

            elapsed = time.monotonic() - started
            print(f"{elapsed:4.0f} s  kill {number}: {kind}, {kill.outage_s:.1f} s", file=sys.stderr, flush=True)
            is_last = elapsed > 60 * minutes if minutes else number == len(kinds)
            if is_last:
                break

    with suppress(ValueError):  # the audit says what is missing
        _wait_for_work(server, [upload.id for upload in workload.accepted.uploads], workload.accepted.rooms)
        for uid in PEOPLE:
            _wait(
                lambda uid=uid: not server.api.get_ingestion_status(uid, limit=0).names_waiting,
                "entities are extracted",
            )
        _wait(lambda: not server.api.get_health().lag.rows, "the projections catch up")


@contextmanager
def _run_in_background(workload: ChaosWorkload, *, pausing: bool) -> Generator[None]:
    """Keep chatting. With pauses between the kills (`pausing`), also upload files and open rooms."""
    stopping = threading.Event()

    def repeat(act: Callable[[], object], pause_s: float) -> None:
        """Call `act` after every pause, until the block ends."""
        while not stopping.wait(pause_s):
            act()

    actions: list[tuple[Callable[[], object], float]] = [(workload.chat, 0.7), (workload.chat, 1.1)]
    if pausing:
        actions += [(workload.upload, 13), (workload.decide, 17)]

    with ThreadPoolExecutor(len(actions)) as threads:
        futures = [threads.submit(repeat, *action) for action in actions]
        try:
            yield
        finally:
            stopping.set()
    for future in futures:
        future.result()


def _kill_and_time(kind: str, server: TemporaryServer, workload: ChaosWorkload, index: int) -> Kill:
    """Kill the process of this kind that `index` selects, and time the server's recovery."""
    kill_process(kind, server, index)
    killed = time.monotonic()
    if kind == SUPERVISOR:
        server.start()  # as systemd or a container's restart policy would

    with ThreadPoolExecutor(len(PEOPLE)) as threads:
        list(threads.map(partial(_wait_for_answer, workload), PEOPLE))
    outage_s = time.monotonic() - killed

    _wait_for_work(server, [workload.upload()], [workload.decide()])
    return Kill(kind, outage_s, time.monotonic() - killed)


def _wait_for_answer(workload: ChaosWorkload, uid: str) -> None:
    """Chat with a person's twin until it answers from all of its sources."""
    _wait(lambda: not workload.chat(uid).missing_sources, f"{uid} is answered from all sources")


def _wait_for_work(server: TemporaryServer, uploads: Sequence[str], rooms: Sequence[str]) -> None:
    """Wait until the uploads and rooms with these IDs are done."""
    for upload in uploads:
        _wait(partial(is_upload_done, server.api, upload), f"upload {upload} is ingested")
    for room in rooms:
        _wait(partial(is_room_done, server.api, room), f"room {room} ends")


def _wait(poll: Callable[[], bool], what: str) -> None:
    """Poll until the answer is true, retrying failed requests. A timeout raises `ValueError`, which cites `what`."""
    wait_until(lambda: retry_request(poll), what, 0.2, within_s=TIMEOUT_S)


def _print_report(kills: Sequence[Kill], accepted: AcceptedRequests, problems: Sequence[str]) -> None:
    """Print the recovery times by kind of process, the amount of accepted work, and the audit's problems."""
    table = Table("killed", "outage, s", f"≤ {TARGET_OUTAGE_S:.0f} s", "a new file and room done, s")
    for kind in VICTIMS:
        if matching := [kill for kill in kills if kill.kind == kind]:
            target = "reached" if all(kill.outage_s <= TARGET_OUTAGE_S for kill in matching) else "missed"
            outages = (f"{kill.outage_s:.1f}" for kill in matching)
            wholes = (f"{kill.whole_s:.1f}" for kill in matching)
            table.add_row(kind, " ".join(outages), "(all of Ray)" if kind in RESTARTS_RAY else target, " ".join(wholes))
    Console().print(table)

    print(f"{len(kills)} kills, {len(accepted.messages)} messages, {len(accepted.uploads)} uploads,", end=" ")
    print(f"{len(accepted.rooms)} rooms, {len(accepted.votes)} votes in person.")
    print("\n".join(problems) or "Clean: nothing that was accepted is lost or doubled, and every room has ended.")
