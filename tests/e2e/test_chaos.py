"""A short run of `python -m evals chaos`, and a check that its audit detects faults."""

from collections.abc import Iterator
from copy import replace

import pytest

from evals.chaos.audit import audit
from evals.chaos.command import chaos_server, inject_faults
from evals.chaos.people import AcceptedRequests, ChaosWorkload
from parley.client import Client

pytestmark = pytest.mark.own_process("The benchmark kills the processes of a server with two replicas.")

KINDS = ("twins", "replica")
"""The kills that test_kills.py lacks: a twin host that other processes use for the stores, and one replica of two."""

type Aftermath = tuple[Client, AcceptedRequests]


@pytest.fixture(scope="module")
def aftermath() -> Iterator[Aftermath]:
    with chaos_server(ROOM__ANSWER_S="300") as server:  # how fast a host restarts depends on the machine
        workload = ChaosWorkload(server.api, seed=1)
        assert {kill.kind for kill in inject_faults(server, workload, KINDS, minutes=0, seed=1)} == set(KINDS)
        yield server.api, workload.accepted


def test_nothing_that_was_accepted_is_lost_or_doubled(aftermath: Aftermath) -> None:
    assert audit(*aftermath) == []


def test_audit_reports_lost_and_duplicated_items(aftermath: Aftermath) -> None:
    api, actual = aftermath
    more = replace(actual, messages=actual.messages * 2, uploads=actual.uploads * 2, votes=actual.votes * 2)
    less = replace(actual, messages=actual.messages[1:], uploads=actual.uploads[1:], rooms=actual.rooms[1:], votes=[])
    for accepted, result, whats in ((more, "lost", ()), (less, "doubled", (": room",))):
        lines = [line for line in audit(api, accepted) if line.startswith(result)]
        for what in (": turn", "'s document", "'s text", ": counted vote", ": vote", *whats):
            assert any(what in line for line in lines), (result, what)
