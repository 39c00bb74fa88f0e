"""A start on a busy machine. Clocks are simulated, and Serve's answers are scripted."""

import os
import subprocess
import sys
import threading
from collections.abc import Callable
from pathlib import Path
from types import SimpleNamespace

import httpx
import pytest
from ray import serve
from ray.exceptions import ActorDiedError

from parley.settings import Settings
from parley.system.processes import ProcessId, ServerFailed
from serving.runtime import lifecycle
from serving.runtime.lifecycle import MAX_START_S, STALLED_AFTER_S, measure_memory
from serving.runtime.record import ServerInfo
from serving.supervision import driver
from serving.supervision.supervisor import PortReservation

MB = 1024 * 1024
RUNNING = {"parley": SimpleNamespace(status="RUNNING")}


class SimulatedStart:
    """Runs the launcher's wait on a clock that only its sleeps advance."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch, state: Path) -> None:
        self.now = 0.0
        self._patch = monkeypatch.setattr
        self._settings = Settings(state=state)

    def wait(self, memory_at: Callable[[int], dict[int, int]], ready_at: float = float("inf")) -> ServerInfo:
        process = ProcessId.find(os.getpid())
        assert process is not None
        server = ServerInfo(process, "http://server")
        self._patch(lifecycle, "time", SimpleNamespace(monotonic=lambda: self.now, sleep=self._sleep))
        self._patch(lifecycle, "measure_memory", lambda _: memory_at(int(self.now)))
        self._patch(lifecycle, "find_server", lambda _: server if self.now >= ready_at else None)
        self._patch(lifecycle, "_get_health", lambda _: httpx.Response(200))
        return lifecycle._wait_until_up(self._settings, process)

    def _sleep(self, _: float) -> None:
        self.now += 1


@pytest.fixture
def start(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> SimulatedStart:
    return SimulatedStart(monkeypatch, tmp_path)


def test_a_slow_start_is_awaited_while_it_makes_progress(start: SimulatedStart) -> None:
    assert start.wait(lambda now: {1: now * MB // 4}, ready_at=900).url == "http://server"
    assert start.now == 900


def test_a_stuck_start_is_given_up_with_the_path_of_its_log(start: SimulatedStart) -> None:
    def loads_for_100_s_then_idles(now: int) -> dict[int, int]:
        return {1: min(now, 100) * 20 * MB, 2: (50 if now % 2 else 10) * MB, 3: now * 1024}

    with pytest.raises(ServerFailed, match=r"no progress for 180 s.*server\.log"):
        start.wait(loads_for_100_s_then_idles)
    assert start.now == 100 + STALLED_AFTER_S + 1


def test_processes_that_restart_for_ever_are_not_awaited_for_ever(start: SimulatedStart) -> None:
    with pytest.raises(ServerFailed, match="not ready after 30 minutes"):
        start.wait(lambda now: {now // 10: 100 * MB})
    assert start.now == MAX_START_S + 1


@pytest.mark.own_process("It measures a child process.")
def test_memory_is_measured_for_a_process_and_its_descendants() -> None:
    with subprocess.Popen(["cat"], stdin=subprocess.PIPE) as child:
        sizes = measure_memory(os.getpid())
    assert sizes[os.getpid()] > MB
    assert child.pid in sizes
    assert measure_memory(child.pid) == {}


def script_serve(monkeypatch: pytest.MonkeyPatch, failures: list[Exception]) -> list[object]:
    """Make `serve.start` raise `failures` in turn; return the list that collects what is deployed."""
    deployed: list[object] = []

    def start(**_: object) -> None:
        if failures:
            raise failures.pop(0)

    monkeypatch.setattr(serve, "start", start)
    monkeypatch.setattr(serve, "status", lambda: SimpleNamespace(proxies={}, applications=RUNNING))
    monkeypatch.setattr(serve, "run_many", lambda targets, **_: deployed.append(targets[0].target))
    return deployed


def test_the_replicas_load_while_the_proxy_starts(monkeypatch: pytest.MonkeyPatch) -> None:
    status = SimpleNamespace(proxies={}, applications=RUNNING)
    deployed = threading.Event()

    def start(**_: object) -> None:
        status.proxies["head"] = "STARTING"
        assert deployed.wait(60)

    monkeypatch.setattr(serve, "start", start)
    monkeypatch.setattr(serve, "status", lambda: status)
    monkeypatch.setattr(serve, "run_many", lambda *_, **__: deployed.set())
    driver.deploy(Settings(), lambda _: "application", 8000)


def test_a_proxy_that_dies_or_is_late_is_tried_again(monkeypatch: pytest.MonkeyPatch) -> None:
    deployed = script_serve(monkeypatch, [ActorDiedError(), TimeoutError("HTTP proxies not available after 60s.")])
    driver.deploy(Settings(), lambda _: "application", 8000)
    assert deployed == ["application"]


def test_a_proxy_that_always_dies_is_an_error(monkeypatch: pytest.MonkeyPatch) -> None:
    deployed = script_serve(monkeypatch, [ActorDiedError() for _ in range(9)])
    with pytest.raises(ServerFailed, match=r"proxy.* 5 attempts"):
        driver.deploy(Settings(), lambda _: "application", 8000)
    assert deployed == []


def test_replicas_that_fail_end_the_start_with_their_cause(monkeypatch: pytest.MonkeyPatch) -> None:
    script_serve(monkeypatch, [])
    api = SimpleNamespace(message="Traceback (most recent call last):\n  ...\nValueError: no such rule\n")
    failed = {"parley": SimpleNamespace(status="DEPLOY_FAILED", deployments={"api": api})}
    monkeypatch.setattr(serve, "status", lambda: SimpleNamespace(proxies={}, applications=failed))
    with pytest.raises(ServerFailed, match=r"failed to start: ValueError: no such rule$"):
        driver.deploy(Settings(), lambda _: "application", 8000)


@pytest.mark.own_process("Another process must hold the port.")
def test_port_is_refused_while_another_server_is_starting_on_it() -> None:
    code = "import sys; from serving.supervision.supervisor import PortReservation\n"
    code += "r = PortReservation('127.0.0.1', 0); print(r.share()); sys.stdin.read()"
    with subprocess.Popen([sys.executable, "-uc", code], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as other:
        port = int(other.stdout.readline())
        with pytest.raises(ServerFailed, match="is taken"):
            PortReservation("127.0.0.1", port, within_s=0)
