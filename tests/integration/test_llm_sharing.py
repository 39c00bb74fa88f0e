"""What the LLM clients of different processes share through Redis and Postgres."""

import asyncio
import threading
from collections.abc import AsyncGenerator
from contextlib import aclosing, asynccontextmanager
from pathlib import Path

import pytest

from memory.erasure.rewrite import JournalRewrite
from memory.journal.registry import Registry
from memory.llm import ModelLedger, RedisTrafficStore
from memory.postgres import Postgres
from memory.redis_streams import RedisStreams
from parley.llm import limiter
from parley.llm.endpoint import LlmEndpoint
from parley.people import Person
from parley.settings import ModelSettings, Settings
from tests.fakes.model_endpoint import ChatReply, ModelEndpoint
from tests.integration.model_client import MESSAGES

pytestmark = pytest.mark.usefixtures("one_root")


@asynccontextmanager
async def connect(server: ModelEndpoint, redis_address: str) -> AsyncGenerator[LlmEndpoint]:
    settings = Settings(openai_base_url=server.base_url, model=ModelSettings(concurrency=1))
    endpoint = LlmEndpoint(settings.llm, settings, RedisTrafficStore(redis := RedisStreams(redis_address)))
    try:
        yield endpoint
    finally:
        await endpoint.aclose()
        await redis.close()


async def test_a_call_is_woken_when_another_process_frees_its_slot(
    falkordb_socket: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(limiter, "LEASE_S", 3000)
    monkeypatch.setattr(limiter, "_HEARTBEAT_S", 1000)
    with ModelEndpoint([ChatReply("One two", hold=(hold := threading.Event())), ChatReply("OK")]) as server:
        async with (
            asyncio.timeout(120),
            connect(server, falkordb_socket) as one,
            connect(server, falkordb_socket) as other,
        ):
            async with aclosing(one.stream(MESSAGES)) as pieces:
                await anext(pieces)
                waiting = asyncio.create_task(other.complete(MESSAGES))
                while not (await one.read_state()).waiting:
                    assert not waiting.done()
                hold.set()
            assert await waiting == "OK"


async def test_calls_need_no_redis(tmp_path: Path) -> None:
    with ModelEndpoint(lambda _: ChatReply("OK")) as server:
        async with connect(server, str(tmp_path / "missing")) as endpoint:
            assert await asyncio.gather(*(endpoint.complete(MESSAGES) for _ in range(3))) == ["OK"] * 3


@pytest.mark.parametrize("is_erased", [False, True])
@pytest.mark.core
async def test_a_response_is_not_cached_after_an_erasure(postgres: Postgres, is_erased: bool) -> None:
    await Registry(postgres).put_person(Person(uid="ana", name="Ana", timezone="UTC"), "t1")
    request = f"erased: {is_erased}"
    ledger = ModelLedger(postgres, Settings().clock, ModelSettings())
    await ledger.expect_response("ana", request)
    assert await ledger.load_response("ana", request) == ""
    if is_erased:
        await postgres.run(lambda connection: JournalRewrite(connection).run("drop_cached_responses", people=["ana"]))
    await ledger.save_response("ana", request, "answer")
    assert await ledger.load_response("ana", request) == (None if is_erased else "answer")
