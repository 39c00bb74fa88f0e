"""Build the twins, start two nodes, hold all debates at once, and kill the worker node midway.

The stores are the embedded ones, which both nodes reach through the state folder. They are not killed.
"""

import re
import time
from collections import Counter
from collections.abc import Callable, Generator, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path
from typing import TextIO

import httpx
import numpy as np
import psycopg
from pydantic import TypeAdapter

from evals.bench import Bench, print_progress
from evals.cluster.crowd import SETTINGS, SlowEndpoint, copy_twins, write_during
from evals.cluster.losses import count_losses
from evals.cluster.meter import TWIN_HOSTS, Meter
from evals.cluster.nodes import TOKEN, Nodes, running_nodes
from evals.cluster.teams import PATIENCE_S, Team, list_teams
from evals.negotiation.scoring import Families, Result
from evals.temporary_server import TemporaryServer, build_environment
from parley.client import Client
from parley.events.room import RoomEvent
from parley.identity import room_address
from parley.settings import REPOSITORY
from parley.system.processes import kill_session, list_process_tree, read_command_line
from scenarios.reporting import Figures, Progress, print_table

_SETTINGS = SETTINGS | {
    "RAY__ROOM_HOSTS": "2",  # one on each node, so that the killed one has rooms
    "ROOM__ANSWER_S": "60",  # as in ray_cluster.yaml
}
_SAMPLE_S = 2
_EVENTS = TypeAdapter(list[RoomEvent])


def run(bench: Bench, progress: Progress) -> Result:
    """Return the figures by their subject."""
    options = bench.options
    teams = list_teams(options["debates"] + 2, options["members"])
    with SlowEndpoint(bench.seed) as llm, copy_twins(options["state"], llm, teams, options["entries"]) as state:
        llm.call_s = options["call_s"]
        with _running_cluster(llm, state) as (server, nodes):
            return _Trial(server, nodes, llm, teams, progress).measure(), {}


@contextmanager
def _running_cluster(llm: SlowEndpoint, state: Path) -> Generator[tuple[TemporaryServer, Nodes]]:
    """Run two nodes, and a server on them."""
    environment = build_environment(state, _SETTINGS, endpoint=llm.environment) | TOKEN
    environment |= {"PYTHONPATH": str(REPOSITORY), "RAY_health_check_period_ms": "1000"}  # as in ray_cluster.yaml
    with running_nodes(environment | {"PARLEY_RAY__ADDRESS": "auto"}) as nodes:
        environment["PARLEY_RAY__ADDRESS"] = nodes.address
        with Client(limits=httpx.Limits(max_connections=None)) as api:
            server = TemporaryServer(state, api, environment)
            try:
                server.start()
                yield server, nodes
            finally:
                server.stop()


class _Trial:
    """The measurements on a running cluster.

    Two of the teams debate alone. The first shows what a debate needs, and then adds entries while the others debate.
    The last gives the time without a crowd, once all libraries are loaded.
    """

    def __init__(
        self, server: TemporaryServer, nodes: Nodes, llm: SlowEndpoint, teams: list[Team], progress: Progress
    ) -> None:
        self._server = server
        self._api = server.api
        self._nodes = nodes
        self._llm = llm
        self._progress = progress
        self._conninfo = server.conninfo
        self._first, *self._teams, self._last = teams
        self._peak_mb: dict[str, float] = {}
        self._saving_s: list[float] = []

    def measure(self) -> Families:
        """Take all measurements in turn."""
        calls = self._debate_alone(self._first)["LLM calls"]
        assert calls
        meter = Meter(self._server, self._nodes)
        empty_mb = meter.memory_mb[TWIN_HOSTS]
        self._wake_twins()

        meter = Meter(self._server, self._nodes)
        awake_mb = meter.memory_mb[TWIN_HOSTS]
        self._llm.counts.clear()
        started = time.monotonic()
        kill = self._debate_at_once(meter, calls * len(self._teams) / 2)
        seconds = time.monotonic() - started

        count = len(self._teams)
        twins = count * len(self._first.people)
        times = [team.proposal_s for team in self._teams if team.proposal_s is not None]
        cpu_s: Figures = {kind: used / count for kind, used in sorted(meter.cpu_s.items())}
        figures: Families = {
            "all debates": {
                "debates": count,
                "twins": twins,
                "seconds": round(seconds),
                "to a proposal, median s": round(np.median(times)) if times else None,
                "to a proposal, P95 s": round(np.percentile(times, 95)) if times else None,
                "LLM calls of each": self._llm.counts["calls"] / count,
                "tokens of each": round(self._llm.counts["tokens"] / count),
                "to save an entry meanwhile, mean s": np.mean(self._saving_s).item(),
                "to save an entry meanwhile, worst s": max(self._saving_s),
                "cores that other programs used": meter.measure_strangers_s() / seconds,
            },
            "CPU of a debate, s": cpu_s | {"all": sum(meter.cpu_s.values()) / count},
            "memory, MB": {
                "a twin, awake": (awake_mb - empty_mb) / twins,
                "a twin, debating": (self._peak_mb[TWIN_HOSTS] - empty_mb) / twins,
                **{f"{kind}, at most": round(peak) for kind, peak in sorted(self._peak_mb.items())},
            },
            "the kill": kill | {"further LLM calls": round(self._llm.counts["calls"] - calls * count)},
        }
        figures["lost"] = self._count_losses()
        figures["one debate alone"] = self._debate_alone(self._last)
        return figures

    def _debate_alone(self, team: Team) -> Figures:
        """Hold a team's debate on the idle cluster."""
        self._llm.counts.clear()
        team.hold_debate(self._api)
        self._server.wait_for_jobs(PATIENCE_S)
        counts = self._llm.counts
        return {"to a proposal, s": team.proposal_s, "LLM calls": counts["calls"], "tokens": counts["tokens"]}

    def _wake_twins(self) -> None:
        """Wake each twin, as opening the page does."""
        people = [person for team in self._teams for person in team.people]
        self._progress.begin(len(people))
        with ThreadPoolExecutor(8) as threads:
            for _ in threads.map(self._api.wake_twin, people):
                self._progress.step("twins are awake")

    def _debate_at_once(self, meter: Meter, kill_after_calls: float) -> Figures:
        """Hold all debates to their decisions and projections, and return the figures of the kill in their midst."""
        self._progress.begin(len(self._teams))
        with ThreadPoolExecutor(len(self._teams) + 1) as threads:
            debates = [threads.submit(team.hold_debate, self._api) for team in self._teams]
            for debate in debates:
                debate.add_done_callback(lambda _: self._progress.step("debates have ended"))

            def have_ended() -> bool:
                return all(debate.done() for debate in debates)

            writer = threads.submit(write_during, debates, self._first, self._api)
            self._watch(meter, lambda: self._llm.counts["calls"] >= kill_after_calls or have_ended())
            kill = self._kill_worker(meter)
            self._watch(meter, have_ended)
            self._saving_s = writer.result()

        self._server.wait_for_jobs(PATIENCE_S)
        meter.sample()
        return kill | {"requests repeated": sum(team.retries for team in (self._first, *self._teams))}

    def _watch(self, meter: Meter, is_over: Callable[[], bool]) -> None:
        """Sample the processes until something is over."""
        while True:
            meter.sample()
            for kind, used_mb in meter.memory_mb.items():
                self._peak_mb[kind] = max(used_mb, self._peak_mb.get(kind, 0))
            if is_over():
                return
            time.sleep(_SAMPLE_S)

    def _kill_worker(self, meter: Meter) -> Figures:
        """Kill all processes of the worker node at once, and wait until its running rooms have a new host."""
        pids = list_process_tree(self._nodes.worker)
        commands = " ".join(map(read_command_line, pids))
        [node] = set(re.findall(r"--node_id=(\w+)", commands))
        owners = [f"pid-{pid}" for pid in pids]
        waiting = int(re.findall(r"^parley_passes_waiting (\d+)", self._api.http.get("/metrics").text, re.MULTILINE)[0])
        kill_session(self._nodes.worker)
        killed_at = time.monotonic()

        with psycopg.connect(self._conninfo, autocommit=True) as database:

            def count_leases(patterns: list[str]) -> int:
                query = "SELECT count(*) FROM lease WHERE NOT released AND owner LIKE ANY(%s)"
                [(count,)] = database.execute(query, [patterns])
                return count

            held: Figures = {
                "debates that waited for their turn": waiting,
                "twins on the node": count_leases([f"twins/{node}/%"]),
                "running rooms on it": count_leases(owners),
                "projectors on it": commands.count("ray::ProjectorHost"),
            }
            print_progress("the worker node is killed")
            self._watch(meter, lambda: not count_leases(owners) or time.monotonic() > killed_at + PATIENCE_S)
        return held | {"until all its rooms ran again, s": round(time.monotonic() - killed_at)}

    def _count_losses(self) -> Figures:
        """Count what is missing or doubled in all rooms, and in the profiles that were written to."""
        losses: Counter[str] = Counter()
        with psycopg.connect(self._conninfo) as database:
            for team in self._teams:
                query = "SELECT payload FROM event WHERE stream = %s ORDER BY version"
                payloads = [payload for (payload,) in database.execute(query, [room_address(team.room)])]
                losses.update(count_losses(team, _EVENTS.validate_python(payloads)))

        stored = {entry.id for person in self._first.people for entry in self._api.get_profile(person).entries}
        return {**losses, "entries missing": len(set(self._first.added) - stored)}


def has_failed(result: tuple[Mapping[str, Figures], object]) -> bool:
    """Return whether anything was lost. A pass that was begun again costs only LLM calls."""
    return any(count for name, count in result[0]["lost"].items() if name != "passes begun again")


def print_result(title: str, result: tuple[Mapping[str, Figures], object], stream: TextIO) -> None:
    """Print a row for each figure."""
    rows = {}
    for subject, figures in result[0].items():
        rows |= {f"{subject}: {name}": {"": {"": value}} for name, value in figures.items()}
    print_table(title, rows, stream)
