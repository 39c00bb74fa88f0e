"""A server whose small disk really fills up, and raw clients that never finish their requests."""

import errno
import json
import os
import socket
import subprocess
import sys
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from http.client import HTTPResponse
from pathlib import Path

import pytest
from websockets import ConnectionClosedError
from websockets.sync.client import connect

from parley.settings import REPOSITORY
from parley.testing.server import JUNE, NO_ENTITIES, SINGLE_PROCESS, RunningServer, server_environment
from parley.testing.waiting import PATIENCE_S, wait_for
from tests.e2e.food_diary import QUESTION
from tests.e2e.server import ApiClient, assert_problem

_UNSHARE = "unshare --user --map-root-user --mount"
_ON_A_SMALL_DISK = """
mount -t tmpfs -o size=200m,mode=700 small "$PARLEY_STATE" && "$0" -m serving serve >&2
echo; read -r _; "$0" -m serving stop >&2
"""
_may_mount = subprocess.getstatusoutput(f"{_UNSHARE} mount -t tmpfs small /tmp")[0] == 0
pytestmark = [
    pytest.mark.own_process("Its server has a small disk, which really fills up."),
    pytest.mark.lacking("" if _may_mount else f"A disk that fills needs user namespaces: {_UNSHARE}"),
]


@pytest.fixture(scope="module")
def small_server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[RunningServer]:
    """Yield a server whose state is on a small disk.

    The mount is seen only inside its namespace, and from here through /proc.
    """
    state = tmp_path_factory.mktemp("small")
    environment = server_environment(state, JUNE, SINGLE_PROCESS | NO_ENTITIES | {"PARLEY_SERVE__MAX_ARCHIVE_MB": "8"})
    command = [*_UNSHARE.split(), "sh", "-c", _ON_A_SMALL_DISK, sys.executable]
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
    with subprocess.Popen(command, cwd=REPOSITORY, env=environment, **pipes) as shell:
        shell.stdout.readline()
        inside = Path(f"/proc/{shell.pid}/root{state}")
        info = json.loads((inside / "server.json").read_text())
        yield RunningServer(inside, info["url"], info["pid"])


@pytest.fixture
def owner(small_server: RunningServer) -> Iterator[ApiClient]:
    with (client := ApiClient.at(small_server.url)).http:
        yield client


@contextmanager
def full_disk(folder: Path) -> Iterator[None]:
    with (folder / "ballast").open("wb", buffering=0) as ballast, pytest.raises(OSError) as full:
        while True:
            ballast.write(bytes(1 << 20))
    assert full.value.errno == errno.ENOSPC
    try:
        yield
    finally:
        (folder / "ballast").unlink()


def start_request(owner: ApiClient, request: str) -> socket.socket:
    connection = socket.create_connection(("127.0.0.1", owner.http.base_url.port), timeout=PATIENCE_S)
    connection.sendall(request.replace("\n", "\r\n").encode())
    return connection


@pytest.mark.parametrize("route", ["PUT /people/ben", "POST /upload"])
def test_endless_body_is_rejected_and_disconnected(owner: ApiClient, small_server: RunningServer, route: str) -> None:
    with start_request(owner, f"{route} HTTP/1.1\nHost: localhost\nTransfer-Encoding: chunked\n\n") as connection:
        with pytest.raises(ConnectionError):
            for _ in range(1000):
                connection.sendall(b"100000\r\n" + bytes(1 << 20) + b"\r\n")
        with HTTPResponse(connection) as answer:
            answer.begin()
            assert answer.status == 413
            assert json.load(answer)["what_to_do"]
    wait_for(lambda: not any((small_server.state / "arriving").iterdir()), "nothing is left of it")


def test_oversized_websocket_message_closes_the_connection(owner: ApiClient, small_server: RunningServer) -> None:
    with connect(f"ws{small_server.url[4:]}/twin/{owner.create_person('dan')}/ws", proxy=None) as connection:
        connection.send(" " * (3 << 20))
        with pytest.raises(ConnectionClosedError, match="Too many pending messages"):
            connection.recv(90)


def test_stalled_clients_block_nobody_and_leave_no_files(owner: ApiClient, small_server: RunningServer) -> None:
    halves = ["", "GET /hea", "POST /upload HTTP/1.1\nHost: localhost\nContent-Length: 99\n\nI love"]
    with ExitStack() as silent:
        for half in halves * 80:
            silent.enter_context(start_request(owner, half))
        owner.upload(owner.create_person("cleo"), {"c.md": "I love figs."})
    wait_for(lambda: not any((small_server.state / "arriving").iterdir()), "nothing is left of them")


def test_full_disk_is_reported_and_nothing_is_lost_or_doubled(owner: ApiClient, small_server: RunningServer) -> None:
    owner.upload(owner.create_person("ana"), {"a.md": "I love sushi."})
    sent: list[dict[str, str]] = []
    with full_disk(small_server.state):
        assert "free disk space" in assert_problem(owner.post_upload("ana", {"b.md": "I love tea."}), 507)["what_to_do"]
        for number in range(50):  # until the pages that Postgres has already are full
            sent.append({"message": f"Note {os.urandom(800).hex()}.", "session_id": "s", "message_id": f"m{number}"})
            if (answer := owner.chat("ana", **sent[-1])).is_error:
                break
        assert "free disk space" in assert_problem(answer, 503)["detail"]
    owner.wait_until_healthy()
    for message in sent:
        owner.ask("ana", **message)
    assert owner.profile("ana")["stats"]["chat_turns"] == 2 * len(sent)
    owner.upload("ana", {"b.md": "I love tea."})
    assert owner.list_preferences("ana") == ["like sushi", "like tea"]
    assert owner.ask("ana", QUESTION)["missing_sources"] == []
