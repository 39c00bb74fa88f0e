"""How providers of embeddings differ, against a scripted endpoint that imitates each reported behaviour."""

from collections.abc import Callable
from typing import Any

import pytest
from aiohttp import web
from aiohttp.test_utils import RawTestServer

from memory.encoders.remote_embedding import OpenAIEmbedder

pytestmark = pytest.mark.usefixtures("one_root")

type Json = dict[str, Any]


async def test_embedding_batches_shrink_to_what_the_endpoint_accepts() -> None:
    sizes: list[int] = []

    async def respond(request: web.BaseRequest) -> web.Response:
        texts = (await request.json())["input"]
        sizes.append(len(texts))
        rows = [
            {"index": index, "embedding": [1, int(text) if text.isdigit() else 0]} for index, text in enumerate(texts)
        ]
        return web.json_response({"data": rows}, status=413 if len(texts) > 10 else 200)

    async with RawTestServer(respond) as server:
        embedder = OpenAIEmbedder(str(server.make_url("/")), None, "small-batches", 2)
        for _ in range(2):
            sizes.clear()
            vectors = await embedder.embed([str(number) for number in range(40)])
            assert [round(y / x) for x, y in vectors] == list(range(40))
        await embedder.close()
    assert sizes == [10] * 4


@pytest.mark.parametrize(
    ("is_refused", "status", "error"),
    [
        (lambda body: body["encoding_format"] == "float", 400, "'encoding_format': accepted values are 'base64'"),
        (lambda body: max(map(len, body["input"])) > 300, 413, "inputs must have less than 512 tokens"),
        (lambda body: max(map(len, body["input"])) > 300, 500, "input is too large to process"),
    ],
    ids=["Voyage", "Text Embeddings Inference", "llama.cpp"],
)
async def test_embeddings_adapt_to_a_refusal(is_refused: Callable[[Json], bool], status: int, error: str) -> None:
    async def respond(request: web.BaseRequest) -> web.Response:
        if is_refused(body := await request.json()):
            return web.json_response({"error": error}, status=status, headers={"x-should-retry": "false"})
        rows = [[text.count("y"), text.count("z")] for text in body["input"]]
        return web.json_response({"data": [{"index": at, "embedding": row} for at, row in enumerate(rows)]})

    async with RawTestServer(respond) as server:
        embedder = OpenAIEmbedder(str(server.make_url("/")), None, "some-model", 2)
        short, long = await embedder.embed(["y", "y" * 250 + "z" * 250])
        await embedder.close()
    assert short == [1, 0]
    assert long == pytest.approx([0.5**0.5] * 2)
