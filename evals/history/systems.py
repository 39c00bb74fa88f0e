"""Parley's peers. All use its embedder and its build of Postgres, and none has an LLM, so they extract nothing.

Mem0 stores each message with `infer=False`, and searches without an approximate index or spaCy.
Hindsight keeps its defaults, except that it fuses ranks instead of running a cross-encoder, as its slim build does.
"""

import json
import socket
import subprocess
import sys
from base64 import b64encode
from collections.abc import Callable, Generator, Iterator, Mapping
from contextlib import contextmanager
from itertools import batched, chain, groupby
from pathlib import Path
from typing import Any, NamedTuple, override

import httpx
import numpy as np
from psycopg.conninfo import conninfo_to_dict

from evals.history.data import Chats
from evals.history.imports import OWNER_ID, Message
from evals.history.plain_mem0 import open_plain_mem0
from evals.temporary_server import NOW, wait_until
from memory import embedded_postgres
from memory.encoders.embedding import LocalEmbedder
from parley.testing.endpoint import EndpointResponse, LocalEndpoint

# Hindsight calls an internal function that dateparser 1.5 has changed. With that version, it skips its search by date.
_HINDSIGHT = ("hindsight-api-slim==1.1.0", "dateparser==1.4.3")
_BANK = f"/v1/default/banks/{OWNER_ID}"
_CHUNK_CHARS = 1_000  # The embedder reads no further. Hindsight's default is 3,000.
_ITEMS_PER_REQUEST = 500
_TIMEOUT_S = 1_800

# Both are low, so that the results fill a budget of characters.
_CHARS_PER_MESSAGE = 55
_CHARS_PER_TOKEN = 2


class Peer(NamedTuple):
    """An empty memory. `search` takes a question and a number of characters to fill, and returns the best first."""

    store: Callable[[Chats], None]
    search: Callable[[str, int], list[str]]


def _write_line(message: Message) -> str:
    """Return a message with its author, whom the questions name."""
    return f"{message.author}: {message.text}"


@contextmanager
def open_embedder(_: Path) -> Generator[Peer]:
    """Embed the bare text of all messages in one call, and rank them by cosine in memory."""
    embedder = LocalEmbedder()
    texts: list[str] = []
    vectors = np.empty(0)

    def store(chats: Chats) -> None:
        nonlocal vectors
        texts.extend(message.text for message in chain(*chats))
        vectors = embedder.embed_sync(texts)

    def search(question: str, _: int) -> list[str]:
        cosines = vectors @ embedder.embed_sync([question])[0]
        return [texts[index] for index in np.argsort(-cosines)[:1_000]]

    yield Peer(store, search)


@contextmanager
def open_mem0(state: Path) -> Generator[Peer]:
    """Run plain Mem0 in this process, with its database in the folder `state`."""

    def store(chats: Chats) -> None:
        for chat in chats:
            turns = [{"role": "user", "content": _write_line(message)} for message in chat]
            memory.add(turns, user_id=OWNER_ID, infer=False)

    def search(question: str, characters: int) -> list[str]:
        limit = characters // _CHARS_PER_MESSAGE
        found = memory.search(question, filters={"user_id": OWNER_ID}, top_k=limit, threshold=0.0)
        return [hit["memory"] for hit in found["results"]]

    with _run_postgres(state) as conninfo:
        memory = open_plain_mem0(conninfo, LocalEmbedder())
        yield Peer(store, search)


@contextmanager
def open_hindsight(state: Path, venv: Path, *, in_chunks: bool) -> Generator[Peer]:
    """Install Hindsight in `venv`, and run its server with its database in the folder `state`.

    Each message is an item. With `in_chunks`, each day of a chat is one, which Hindsight cuts into chunks.
    """

    def store(chats: Chats) -> None:
        for items in batched(_write_items(chats, by_day=in_chunks), _ITEMS_PER_REQUEST):
            api.post(f"{_BANK}/memories", json={"items": items}).raise_for_status()

    def search(question: str, characters: int) -> list[str]:
        body = {"query": question, "max_tokens": characters // _CHARS_PER_TOKEN, "query_timestamp": NOW}
        found = api.post(f"{_BANK}/memories/recall", json=body).raise_for_status().json()
        return [hit["text"] for hit in found["results"]]

    if not venv.exists():
        subprocess.run([sys.executable, "-m", "venv", venv], check=True)
    subprocess.run([venv / "bin/pip", "install", "--quiet", "--disable-pip-version-check", *_HINDSIGHT], check=True)

    with _run_postgres(state) as conninfo, _EmbeddingEndpoint() as embedder:
        settings = {
            "DATABASE_URL": "postgresql://{user}@/{dbname}?host={host}".format_map(conninfo_to_dict(conninfo)),
            "LLM_PROVIDER": "none",
            "RERANKER_PROVIDER": "rrf",
            "RETAIN_CHUNK_SIZE": str(_CHUNK_CHARS),
            "EMBEDDINGS_PROVIDER": "openai",
            "EMBEDDINGS_OPENAI_MODEL": "local",
            "LOG_LEVEL": "warning",
            "WORKER_ID": "bench",
            **{f"EMBEDDINGS_{name}": value for name, value in embedder.environment.items()},
        }
        with _serve_hindsight(state, venv, settings) as api:
            yield Peer(store, search)


def _write_items(chats: Chats, *, by_day: bool) -> Iterator[dict[str, str]]:
    """Yield an item for Hindsight for each message, or for each day of a chat."""
    for chat in chats:
        for _, group in groupby(chat, lambda message: message.at.date()):
            for messages in [tuple(group)] if by_day else batched(group, 1):
                content = "\n".join(map(_write_line, messages))
                yield {"content": content, "timestamp": messages[0].at.isoformat()}


@contextmanager
def _serve_hindsight(state: Path, venv: Path, settings: Mapping[str, str]) -> Generator[httpx.Client]:
    """Run Hindsight's server on a free port, and yield a client once it answers. Raises `ValueError` if it exits."""
    with socket.create_server(("127.0.0.1", 0)) as probe:
        port = probe.getsockname()[1]
    command = [venv / "bin/hindsight-api", "--host", "127.0.0.1", "--port", str(port)]
    environment = {f"HINDSIGHT_API_{name}": value for name, value in settings.items()}

    def is_ready() -> bool:
        if process.poll() is not None:
            raise ValueError("Hindsight did not start")
        try:
            return api.get("/health").is_success
        except httpx.TransportError:
            return False

    with (
        subprocess.Popen(command, cwd=state, env=environment, stdout=subprocess.DEVNULL) as process,
        httpx.Client(base_url=f"http://127.0.0.1:{port}", timeout=_TIMEOUT_S) as api,
    ):
        try:
            wait_until(is_ready, "Hindsight starts", 1)
            yield api
        finally:
            process.terminate()


@contextmanager
def _run_postgres(state: Path) -> Generator[str]:
    """Run an embedded Postgres, and yield its connection string."""
    try:
        yield embedded_postgres.start_or_join(state / "postgres")
    finally:
        embedded_postgres.stop(state / "postgres")


class _EmbeddingEndpoint(LocalEndpoint):
    """Serves Parley's embedder, so that a peer gets its tuning as well as its model."""

    def __init__(self) -> None:
        super().__init__()
        self._embedder = LocalEmbedder()

    @override
    def respond(self, request: Mapping[str, Any]) -> EndpointResponse:
        vectors = self._embedder.embed_sync(request["input"])
        data = [
            {"index": index, "embedding": b64encode(vector.tobytes()).decode()} for index, vector in enumerate(vectors)
        ]
        return EndpointResponse(200, {"content-type": "application/json"}, [json.dumps({"data": data})])
