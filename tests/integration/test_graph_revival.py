"""A killed embedded graph server is restarted transparently."""

import asyncio
import os
import signal
from collections.abc import AsyncIterator, Iterator
from datetime import timedelta
from pathlib import Path

import pytest

from graph import embedded_falkordb
from graph.drivers import FalkorBackend
from graph.graphiti_graph import GraphitiGraph
from graph.ontology import topic, twin
from parley.clock import FixedClock
from parley.errors import RetrievalError
from parley.records import Fact
from tests.graph_fixtures import NOW, WordsEmbedder

pytestmark = [pytest.mark.own_process("It kills the graph server."), pytest.mark.core]

ANA = twin("ana", "Ana")


def likes(about: str) -> Fact:
    return Fact(
        group="person-ana",
        source=ANA,
        relation="LIKES",
        target=topic(about),
        text=f"Ana likes {about}",
        slot=about,
        valid_at=NOW - timedelta(days=1),
        evidence_id="e1",
    )


@pytest.fixture
def folder(tmp_path: Path) -> Iterator[Path]:
    """A FalkorDB of the test's own, which it may kill."""
    embedded_falkordb.start_or_join(tmp_path)
    yield tmp_path
    embedded_falkordb.stop(tmp_path)


@pytest.fixture
async def graph(folder: Path) -> AsyncIterator[GraphitiGraph]:
    socket = embedded_falkordb.start_or_join(folder)
    opened = GraphitiGraph(
        FalkorBackend(socket), WordsEmbedder(), FixedClock(NOW), restart=lambda: embedded_falkordb.start_or_join(folder)
    )
    yield opened
    await opened.close()


def kill(folder: Path) -> None:
    pid = int((folder / "falkordb.pid").read_text().split()[0])
    os.kill(pid, signal.SIGKILL)
    while embedded_falkordb.is_alive(folder):
        pass


async def test_killed_server_restarts_without_loss(graph: GraphitiGraph, folder: Path) -> None:
    await graph.put_facts([likes("opera"), likes("tea")])
    kill(folder)
    found = await graph.search("person-ana", "opera", anchor=ANA, at=NOW, limit=1)
    assert [fact.text for fact in found] == ["Ana likes opera"]
    kill(folder)
    await graph.put_facts([likes("jazz"), likes("tea")])
    assert len(await graph.list_facts("person-ana", NOW)) == 3


async def test_concurrent_calls_survive_restart(graph: GraphitiGraph, folder: Path) -> None:
    await graph.put_facts([likes("opera")])
    await asyncio.gather(*(graph.list_facts("person-ana", NOW) for _ in range(10)))
    kill(folder)
    answers = await asyncio.gather(*(graph.list_facts("person-ana", NOW) for _ in range(10)))
    assert [len(facts) for facts in answers] == [1] * 10


async def test_outage_without_restart_is_retryable(folder: Path) -> None:
    graph = GraphitiGraph(FalkorBackend(embedded_falkordb.start_or_join(folder)), WordsEmbedder(), FixedClock(NOW))
    await graph.put_facts([likes("opera")])
    kill(folder)
    with pytest.raises(RetrievalError, match="unavailable") as gone:
        await graph.list_facts("person-ana", NOW)
    assert gone.value.retryable
    await graph.close()
