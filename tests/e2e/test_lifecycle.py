"""A house is found, shut to strangers, and brought back when its Ray has died."""

import os
import re
import signal
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

import grpc
import httpx
import pytest
from ray.core.generated.gcs_service_pb2 import GetAllNodeInfoReply

from parley.processes import command_line, free_port, tree
from tests.e2e.conftest import NAMELESS, SLEEPY
from tests.e2e.house import House, Visitor, refused, running_house, started_house, wait_for

GCS, RAYLET = "/ray.rpc.NodeInfoGcsService/GetAllNodeInfo", "/ray.rpc.NodeManagerService/GetSystemConfig"


@dataclass(frozen=True)
class Start:
    """A house that two asked for at once, what each of them found, and what somebody heard who knocked meanwhile."""

    house: House
    other: House
    heard: list[httpx.Response]


def knocked(port: int) -> list[httpx.Response]:
    """Every answer of a door that is just opening, up to the first that is none of "ask again"."""
    heard: list[httpx.Response] = []

    def knock() -> bool:
        with suppress(httpx.TransportError):  # no door yet
            heard.append(httpx.put(f"http://127.0.0.1:{port}/people/early", json={"name": "Early"}, timeout=90))
        return bool(heard) and heard[-1].status_code != 503

    wait_for(knock, "somebody opens", 300)
    return heard


@pytest.fixture(scope="module")
def start(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Start]:
    state, port = tmp_path_factory.mktemp("asked-twice"), free_port()
    settings = {"PARLEY_SERVE__PORT": str(port), **SLEEPY, **NAMELESS}
    with ThreadPoolExecutor(2) as pool:
        knocking = pool.submit(knocked, port)
        other = pool.submit(lambda: started_house(state, **settings))
        with running_house(state, **settings) as house:
            yield Start(house, other.result(), knocking.result())


def ray_of(house: House) -> list[int]:
    """GCS and raylet."""
    return [
        pid for name in ("/gcs/gcs_server", "/raylet/raylet") for pid in tree(house.pid) if name in command_line(pid)
    ]


def told(pid: int, option: str) -> str:
    """An option of a process's command line. A raylet names it again for the processes that it starts."""
    values = re.findall(rf"--{option}=([^\0\s]+)", Path(f"/proc/{pid}/cmdline").read_text())
    assert len(set(values)) == 1, values
    return values[0]


def asked(address: str, method: str, token: str | None) -> bytes | None:
    """What a service of Ray answers to a stranger with this token; None: it refuses."""
    with grpc.insecure_channel(address) as channel:
        given = [("authorization", f"Bearer {token}")] if token else []
        try:
            return channel.unary_unary(method)(b"", metadata=given, timeout=30)
        except grpc.RpcError as error:
            assert error.code() == grpc.StatusCode.UNAUTHENTICATED, error  # pyright: ignore
            return None


def shown(path: Path) -> bool:
    """Whether others may read or write it. Servers remove files of theirs while one looks."""
    try:
        return not path.is_symlink() and bool(path.stat().st_mode & 0o066)
    except FileNotFoundError:
        return False


def test_two_who_start_a_house_at_once_find_the_same(start: Start) -> None:
    assert start.house == start.other


def test_whoever_asks_while_the_house_comes_up_is_told_to_ask_again(start: Start) -> None:
    *early, last = start.heard
    for answer in early:
        refused(answer, 503)
        assert answer.headers["retry-after"]
    assert last.json()["name"] == "Early"


def test_ray_answers_on_this_machine_and_to_the_houses_token_only(start: Start) -> None:
    house = start.house
    _, raylet = ray_of(house)
    gcs = told(raylet, "gcs-address")
    assert gcs.startswith("127.0.0.1:")
    token = (house.state / "house.token").read_text()
    answer = asked(gcs, GCS, token)
    assert answer is not None
    [node] = GetAllNodeInfoReply.FromString(answer).node_info_list
    assert node.node_manager_address == "127.0.0.1"
    for address, method in ((gcs, GCS), (f"127.0.0.1:{node.node_manager_port}", RAYLET)):
        assert asked(address, method, token) is not None
        assert [asked(address, method, wrong) for wrong in (None, "0" * 64)] == [None, None]


def test_a_state_folder_that_was_lived_in_shows_nothing_to_others(start: Start) -> None:
    house = start.house
    visitor = Visitor.at(house.url)
    visitor.upload(visitor.person("ida"), {"a.md": "I like tea.\n"})
    visitor.ask("ida", "What do you like?")
    assert [path for path in (house.state, *house.state.rglob("*")) if shown(path)] == []


def test_a_house_whose_ray_was_killed_is_brought_back_with_what_it_was_told(start: Start) -> None:
    house = start.house
    visitor = Visitor.at(house.url)
    message = {"session_id": "before", "message_id": "m1"}
    visitor.person("otto")
    before = visitor.ask("otto", "I love sushi.", **message)
    servers = [house.server(name) for name in ("postgres", "graph")]
    for pid in ray_of(house):
        os.kill(pid, signal.SIGKILL)
    wait_for(lambda: "Ray has died" in (house.state / "parley.log").read_text(), "the house notices")
    again = started_house(house.state, **SLEEPY, **NAMELESS)
    assert again == house, "it has come back by itself, at the same door"
    assert [house.server(name) for name in ("postgres", "graph")] == servers
    visitor = Visitor.at(again.url)
    assert visitor.ask("otto", "I love sushi.", **message) == before
    assert visitor.wishes("otto") == ["like sushi"]
