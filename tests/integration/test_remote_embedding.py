"""The remote embedder against a fake OpenAI-compatible endpoint."""

import asyncio

import numpy as np
import pytest

from memory.encoders.embedding import LocalEmbedder, make_embedder
from memory.encoders.remote_embedding import BATCH_SIZE, OpenAIEmbedder
from parley.errors import RetrievalError
from parley.settings import Settings
from tests.fakes.model_endpoint import ModelEndpoint, embedding

pytestmark = pytest.mark.usefixtures("one_root")


async def test_order_is_kept_across_batches() -> None:
    texts = [f"memory number {n}" for n in range(BATCH_SIZE + 5)]

    with ModelEndpoint([], dimension=16) as endpoint:
        embedder = OpenAIEmbedder(endpoint.base_url, None, "some-model", 16)
        vectors = await embedder.embed(texts)
        await embedder.close()

    assert sorted(len(request.body["input"]) for request in endpoint.requests) == [5, BATCH_SIZE]
    assert {request.body["model"] for request in endpoint.requests} == {"some-model"}
    assert np.array(vectors) == pytest.approx(np.array([embedding(text, 16) for text in texts]))


async def test_empty_text_and_empty_batch() -> None:
    with ModelEndpoint([], dimension=16) as endpoint:
        embedder = OpenAIEmbedder(endpoint.base_url, "key", "some-model", 16)
        [vector] = await embedder.embed([""])
        assert await embedder.embed([]) == []
        await embedder.close()

    assert np.linalg.norm(vector) == pytest.approx(1.0)
    assert len(endpoint.requests) == 1


async def test_wrong_dimension_names_the_setting() -> None:
    with ModelEndpoint([], dimension=24) as endpoint:
        embedder = OpenAIEmbedder(endpoint.base_url, "key", "some-model", 16)
        with pytest.raises(RetrievalError, match="PARLEY_EMBEDDING__DIMENSION") as error:
            await embedder.embed(["hello"])
        await embedder.close()

    assert "24" in str(error.value)
    assert not error.value.retryable


async def test_unavailable_endpoint_is_retryable() -> None:
    with ModelEndpoint([]) as endpoint:
        closed_url = endpoint.base_url

    embedder = OpenAIEmbedder(closed_url, "key", "some-model", 16)
    with pytest.raises(RetrievalError) as error:
        await embedder.embed(["hello"])
    await embedder.close()

    assert error.value.retryable


async def test_timeout_opens_the_circuit_breaker(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("memory.encoders.remote_embedding.BASE_TIMEOUT_S", 0.2)
    requests: list[str] = []

    async def hang(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        requests.append("once")
        await reader.read()  # until the client hangs up
        writer.close()

    async with await asyncio.start_server(hang, "127.0.0.1", 0) as server:
        port = server.sockets[0].getsockname()[1]
        embedder = OpenAIEmbedder(f"http://127.0.0.1:{port}/v1", "key", "some-model", 16)
        for message in ("took too long", "is paused"):
            with pytest.raises(RetrievalError, match=message) as error:
                await embedder.embed(["hello"])
            assert error.value.retryable
        await embedder.close()

    assert requests == ["once"]


async def test_settings_choose_the_embedder() -> None:
    default = Settings.model_validate({})
    remote = Settings.model_validate(
        {"embedding": {"base_url": "http://127.0.0.1:9/v1", "model": "other", "dimension": 8}}
    )

    local = make_embedder(default)
    chosen = make_embedder(remote)

    assert isinstance(local, LocalEmbedder)
    assert isinstance(chosen, OpenAIEmbedder)
    assert (chosen.model, chosen.dimension) == ("other", 8)
    await chosen.close()


@pytest.mark.core
async def test_the_endpoint_gets_no_secret() -> None:
    with ModelEndpoint([], dimension=16) as endpoint:
        embedder = OpenAIEmbedder(endpoint.base_url, "key", "some-model", 16)
        await embedder.embed(["My PIN is 4711."])
        await embedder.close()

    assert endpoint.requests[0].body["input"] == ["My PIN is [secret]."]
