"""Take many debates to their proposals at once, while somebody else keeps saving entries.

Each checkout runs this file with its own Python, client and scripted LLM, so it imports only what 0.6.0 has too.
"""

import json
import os
import shutil
import subprocess
import sys
import time
from collections.abc import Generator, Mapping
from concurrent.futures import Future, ThreadPoolExecutor, wait
from contextlib import contextmanager, suppress
from pathlib import Path
from statistics import mean, median
from tempfile import TemporaryDirectory
from typing import Any, override

import httpx
import psutil

from evals.bench import Bench
from evals.cluster.teams import PATIENCE_S, Team, build_twins, list_teams
from evals.negotiation.scoring import Result
from evals.processes import list_server_pids
from evals.reliability.script import QUESTION, DebateEndpoint
from evals.temporary_server import temporary_server
from parley.client import Client
from parley.settings import REPOSITORY
from parley.testing.endpoint import EndpointResponse, build_completion, find_schema_name
from scenarios.reporting import Figures, Progress

SETTINGS = {
    "MODEL__SERVER_TOKENS_PER_DAY": "1000000000",  # 200 debates exceed the default
    "INGESTION__VALUES_DELAY_S": "86400",  # Like the two schedules, it would mix other work into the debates' cost.
    "INGESTION__PLAN_WATCH": "0 0 1 1 *",
    "STORES__RECONCILE": "0 0 1 1 *",
}
_ENTRY_S = 2
_LONG_POLL_S = 25


class SlowEndpoint(DebateEndpoint):
    """Takes `call_s` seconds for each call, however many come at once."""

    request_queue_size = 1024
    call_s = 0.0

    @override
    def respond(self, request: Mapping[str, Any]) -> EndpointResponse:
        is_job = find_schema_name(request) is not None  # Otherwise it is a probe, or a twin's daily self-test.
        response = super().respond(request) if is_job else build_completion(request, "OK", {})
        time.sleep(self.call_s)
        return response


@contextmanager
def copy_twins(kept: Path | None, llm: SlowEndpoint, teams: list[Team], entries: int) -> Generator[Path]:
    """Yield a state folder with these teams. They are built in a single process, unless the folder `kept` has them."""
    with TemporaryDirectory() as folder:
        Path(folder).chmod(0o711)  # Under root, Postgres runs as another user.
        seeded = (kept or Path(folder)) / f"{len(teams)}x{len(teams[0].people)}x{entries}"
        if not seeded.exists():
            partial = seeded.with_suffix(".partial")
            shutil.rmtree(partial, ignore_errors=True)
            partial.parent.mkdir(parents=True, exist_ok=True)
            settings = SETTINGS | {"RAY__ADDRESS": "none"}
            starting = temporary_server(settings, endpoint=llm.environment, kept_state=partial)
            with starting as server, Progress(sys.stderr) as progress:
                build_twins(server, teams, entries, progress)
            partial.rename(seeded)

        state = seeded.with_name("latest")
        shutil.rmtree(state, ignore_errors=True)
        subprocess.run(["cp", "-a", seeded, state], check=True)  # `copytree` would not keep the owners
        yield state


def run(bench: Bench, _: Progress) -> Result:
    """Return the figures of this checkout, and then those of the baseline, if any."""
    baseline = bench.options["baseline"]
    figures = {"crowd": _measure_in(REPOSITORY, Path(sys.executable), bench.options)}
    if baseline is None:
        return figures, {}
    return figures, {"baseline": {"crowd": _measure_in(baseline, baseline / ".venv/bin/python", bench.options)}}


def _measure_in(checkout: Path, python: Path, options: Mapping[str, Any]) -> Figures:
    """Run `measure` with the code of a checkout, which keeps its twins in a folder of its own."""
    sizes = {name: options[name] for name in ("debates", "members", "entries", "call_s")}
    kept = options["state"] and str(options["state"] / checkout.name)
    command = [python, "-", json.dumps(sizes | {"kept": kept})]
    source = Path(__file__).read_text()
    done = subprocess.run(command, input=source, cwd=checkout, stdout=subprocess.PIPE, text=True, check=True)
    return json.loads(done.stdout.splitlines()[-1])


def measure(debates: int, members: int, entries: int, call_s: float, kept: str | None) -> Figures:
    """Return the times of the debates and of the entries. One more team warms the server up, and saves those."""
    writer, *teams = list_teams(debates + 1, members)
    with (
        SlowEndpoint(0) as llm,
        copy_twins(Path(kept) if kept else None, llm, [writer, *teams], entries) as state,
        temporary_server(SETTINGS, endpoint=llm.environment, kept_state=state) as server,
    ):
        for team in teams:
            for person in team.people:
                server.api.wake_twin(person)  # as opening the page does
        llm.call_s = call_s
        writer.hold_debate(server.api)
        server.wait_for_jobs(PATIENCE_S)
        llm.counts.clear()

        own_before, all_before = _measure_cpu_s(state)
        started = time.monotonic()
        with (
            Client(server.url, limits=httpx.Limits(max_connections=None)) as api,
            ThreadPoolExecutor(debates) as threads,
        ):
            saving_s = write_during([threads.submit(_await_proposal, team, api) for team in teams], writer, api)
        seconds = time.monotonic() - started
        own_after, all_after = _measure_cpu_s(state)

    times = [team.proposal_s for team in teams if team.proposal_s is not None]
    return {
        "debates with a proposal": len(times),
        "LLM calls of each": llm.counts["calls"] / debates,
        "to the first proposal, s": min(times),
        "to the median one, s": median(times),
        "to the last, s": max(times),
        "to save an entry, mean s": mean(saving_s),
        "to save an entry, worst s": max(saving_s),
        "CPU of each, s": (own_after - own_before) / debates,
        "cores in use": (all_after - all_before) / seconds,
    }


def _await_proposal(team: Team, api: Client) -> None:
    """Open a team's room, and note how long its first pass takes. Nobody agrees, since people would read first."""
    started = time.monotonic()
    id = api.open_room(question=f"{team.project}: {QUESTION}", project=team.project, wait_for_people=True).room_id
    while (room := api.get_room(id, wait_s=_LONG_POLL_S)).status == "counting":
        pass
    team.proposal_s = time.monotonic() - started if room.proposal else None


def write_during(debates: list[Future[None]], writer: Team, api: Client) -> list[float]:
    """Save entries until all debates have ended, and return the seconds that each took. Raises a debate's error."""
    saving_s: list[float] = []
    while wait(debates, timeout=_ENTRY_S).not_done or not saving_s:
        started = time.monotonic()
        writer.add_entry(api)
        saving_s.append(time.monotonic() - started)
    for debate in debates:
        debate.result()
    return saving_s


def _measure_cpu_s(state: Path) -> tuple[float, float]:
    """Return the CPU time of this process and the server, with their children that have ended, and the machine's."""
    own_s = 0.0
    for pid in (os.getpid(), *list_server_pids(state)):
        with suppress(psutil.Error):
            own_s += sum(psutil.Process(pid).cpu_times()[:4])
    machine = psutil.cpu_times()
    return own_s, machine.user + machine.nice + machine.system


if __name__ == "__main__":
    print(json.dumps(measure(**json.loads(sys.argv[1]))))
