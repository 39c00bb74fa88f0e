"""What an operator is told of work that keeps failing."""

from collections.abc import AsyncIterator
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from parley.errors import LlmError
from serving.routes.health import health
from tests.integration.twin_fixtures import Workshop, open_workshop


@pytest.fixture
async def workshop(tmp_path: Path, fresh_database: str, falkordb_socket: str) -> AsyncIterator[Workshop]:
    async with open_workshop(tmp_path, fresh_database, falkordb_socket) as workshop:
        yield workshop


def replica_of(workshop: Workshop) -> Any:
    return SimpleNamespace(adapters=workshop.adapters, stores=workshop, settings=workshop.adapters.settings)


class Refusing:
    async def observe(self, _: object) -> int:
        raise LlmError("Ana said: karaoke")


async def test_an_event_that_cannot_be_projected_is_told_by_its_code_and_by_nobodys_words(workshop: Workshop) -> None:
    assert (await health(replica_of(workshop))).lag.error is None
    workshop.twins |= {await workshop.person("ana"): Refusing()}
    await workshop.say("ana", "Anybody there?", "s", "m1")
    await workshop.projector().step()
    told = await health(replica_of(workshop))
    assert (told.status, told.lag.rows, told.lag.attempts, told.lag.error) == ("degraded", 1, 1, "LLM_ERROR")
    assert "karaoke" not in told.model_dump_json()
