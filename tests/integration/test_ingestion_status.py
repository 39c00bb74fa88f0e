"""The status of a person's imports never says "done" while work is left.

In 0.3.0 it could show a source as polled without the upload that the poll had made.
"""

from collections.abc import AsyncIterator, Mapping
from types import SimpleNamespace
from typing import Any
from unittest.mock import Mock

import pytest

from ingestion.connectors.base import FetchedFile, FetchResult
from ingestion.polling import ConnectorPoller
from memory.journal.connections import ConnectionKey, SourceConnection
from serving.api.sources import IngestionOut, get_ingestion_status
from serving.composition import Adapters
from tests.integration.twin_fixtures import TwinHarness

SITE = ConnectionKey(person="ana", kind="website", name="hers")
PAGE = FetchedFile(name="page.md", media_type="text/markdown", data=b"I love plums.")


@pytest.fixture
async def adapters(harness: TwinHarness) -> AsyncIterator[Adapters]:
    await harness.person("ana")
    await harness.adapters.connections.put(SITE, {"address": "ana.example"}, {}, None)
    yield harness.adapters
    await harness.adapters.connections.delete(SITE)


async def read_status(adapters: Adapters) -> IngestionOut:
    services = SimpleNamespace(adapters=adapters, settings=adapters.settings)
    return await get_ingestion_status._function(services, Mock(), "ana")


async def poll(adapters: Adapters, fetch: Any) -> None:
    connectors = Mock(fetch=fetch)
    await ConnectorPoller(adapters.connections, adapters.documents, connectors).poll(SITE)


async def test_a_poll_that_ends_during_the_request_is_shown_with_its_upload(
    adapters: Adapters, monkeypatch: pytest.MonkeyPatch
) -> None:
    list_connections = adapters.connections.list_for_person

    async def fetch(*_: object) -> FetchResult:
        return FetchResult(files=(PAGE,), cursor={})

    async def poll_and_list(person: str) -> list[SourceConnection]:
        await poll(adapters, fetch)
        return await list_connections(person)

    before = await read_status(adapters)
    monkeypatch.setattr(adapters.connections, "list_for_person", poll_and_list)
    status = await read_status(adapters)

    assert status.connections[0].polled_at
    assert len(status.uploads) == len(before.uploads) + 1
    assert not any(upload.done for upload in status.uploads)


@pytest.mark.parametrize("files", [(), (PAGE,)], ids=["nothing new", "a new page"])
async def test_a_source_is_polled_only_after_its_last_batch(adapters: Adapters, files: tuple[FetchedFile, ...]) -> None:
    before_batches: list[IngestionOut] = []

    async def fetch(_kind: str, _values: object, cursor: Mapping[str, int]) -> FetchResult:
        before_batches.append(await read_status(adapters))
        batch = cursor.get("batch", 0) + 1
        return FetchResult(files=files, cursor={"batch": batch}, more=batch < 3)

    await poll(adapters, fetch)

    assert [status.connections[0].polled_at for status in before_batches] == [None, None, None]
    assert (await read_status(adapters)).connections[0].polled_at
