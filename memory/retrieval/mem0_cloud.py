"""Memory storage on Mem0's hosted platform, through its official client (API v3).

`app_id` identifies the server, `user_id` the person and `run_id` the memory. The platform drops a text that its scope
already holds. With one scope per memory, writes are idempotent and two events may have the same text.

Its plans count every search and listing. So entries are searched by our own vectors, and health costs no request.
"""

import asyncio
import json
import logging
import threading
import time
from array import array
from collections import defaultdict
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime
from functools import partial
from itertools import batched
from typing import Any, Self

import httpx

from memory.retrieval.mem0_store import build_metadata
from memory.retrieval.search import is_expired
from parley.errors import RetrievalError
from parley.ports import Clock, Embedder, NewMemory
from parley.records import Memory, MemoryHit, SavedVector
from parley.settings import Mem0Settings
from parley.system.concurrency import CircuitBreaker

# The platform's limits per request.
_PAGE_SIZE = 200
_MAX_RESULTS = 1000
_MAX_DELETIONS = 1000
_MAX_FILTER_VALUES = 50
_MAX_PARALLEL_WRITES = 6
_THREADS = 12
FAILURE_THRESHOLD = 3
COOLDOWN_S = 15.0  # after that many failures in a row


type Row = dict[str, Any]


class Mem0Cloud:
    """A `MemoryStore` on Mem0 Cloud. It connects on first use and stores texts verbatim (`infer=False`)."""

    def __init__(
        self, settings: Mem0Settings, embedder: Embedder, clock: Clock, cooldown_s: float = COOLDOWN_S
    ) -> None:
        assert settings.api_key, "Without one, Mem0's client would take the key in the environment."
        self._api_key = settings.api_key.get_secret_value()
        self._settings = settings
        self._embedder = embedder
        self._is_healthy = True
        self._clock = clock
        self._http = httpx.Client(timeout=settings.timeout_s)
        self._breaker = CircuitBreaker(FAILURE_THRESHOLD, cooldown_s, time.monotonic)
        self._client: Any = None
        self._connecting = threading.Lock()
        self._threads = ThreadPoolExecutor(_THREADS, "mem0")

    async def close(self) -> None:
        """Cancel queued requests and close the HTTP client."""
        self._threads.shutdown(wait=False, cancel_futures=True)
        self._http.close()

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.close()

    async def write(self, person: str, memories: Sequence[NewMemory]) -> list[str]:
        """Add the memories that are not stored yet, one request each, and return all IDs in order."""
        ids = [memory.derive_id(person) for memory in memories]
        entries = {id: _build_entry(person, memory) for id, memory in zip(ids, memories, strict=True)}
        add = partial(self._request, "add", app_id=self._settings.app_id, user_id=person, infer=False, immutable=True)

        for batch in batched(entries, _MAX_FILTER_VALUES):
            present = {_parse_memory(row).id for row in await self._list_rows(person, {"run_id": {"in": batch}})}
            for missing in batched((id for id in batch if id not in present), _MAX_PARALLEL_WRITES):
                responses = await asyncio.gather(*(add(run_id=id, **entries[id]) for id in missing))
                if any(response.get("status") == "FAILED" for response in responses):
                    raise RetrievalError("Mem0 Cloud failed to store a memory.", retryable=True)
        return ids

    async def search(self, person: str, query: str, *, limit: int = 60) -> list[Memory]:
        """Return the most similar unexpired memories, best first."""
        return await self._search(person, query, limit, lambda source: True)

    async def find_nearest(self, person: str, query: str, *, limit: int) -> list[MemoryHit]:
        """Return the nearest memories that are no entries, best first."""
        found = await self._search(person, query, limit, lambda source: source != "preference")
        return [MemoryHit(hit.metadata["journal_id"], hit.score, hit.metadata.get("part", 0)) for hit in found]

    async def load_entry_vectors(self, person: str, journal_ids: Sequence[str] | None) -> dict[str, list[bytes]]:
        """Embed these entries, or all, because the platform does not hand out its vectors."""
        rows = await (self._list_rows(person) if journal_ids is None else self._list_events(person, journal_ids))
        rows = [row for row in rows if _parse_memory(row).metadata["source"] == "preference"]
        vectors = defaultdict[str, list[bytes]](list)
        for row, vector in zip(rows, await self._embedder.embed([row["memory"] for row in rows]), strict=True):
            vectors[row["metadata"]["journal_id"]].append(array("f", vector).tobytes())
        return vectors

    async def check_health(self) -> bool:
        """Return whether the latest request succeeded. This sends none."""
        return self._is_healthy

    async def _search(self, person: str, query: str, limit: int, is_wanted: Callable[[str], bool]) -> list[Memory]:
        """Return the most similar memories, best first.

        Expired memories are left out. So are those whose source is not wanted.

        Expiry follows our clock, and the platform does not know sources. It counts requests and not results, so one
        search asks for as many as it gives.
        """
        if not query.strip() or limit < 1:
            return []

        now = self._clock.now()
        filters = self._build_filters(person)
        response = await self._request("search", query=query, filters=filters, top_k=_MAX_RESULTS, threshold=0.0)
        found = [memory for memory in _parse_memories(response["results"]) if not is_expired(memory, now)]
        found = [memory for memory in found if is_wanted(memory.metadata["source"])]
        return sorted(found, key=lambda memory: (-memory.score, memory.id))[:limit]

    async def list_vectors(self, person: str) -> list[SavedVector]:
        """Return none, because the platform keeps its vectors to itself."""
        return []

    async def list_memories(self, person: str) -> list[Memory]:
        """Return all of a person's memories, including expired ones, in any order."""
        return _parse_memories(await self._list_rows(person))

    async def forget(self, person: str, journal_ids: Sequence[str]) -> int:
        """Delete the memories of these journal events and return their number."""
        return await self._delete(await self._list_events(person, journal_ids))

    async def delete_expired(self, at: datetime) -> int:
        """Delete everyone's memories that have expired by `at` and return their number."""
        rows = await self._list_rows("*", {"metadata": {"expires": "yes"}})
        return await self._delete([row for row in rows if is_expired(_parse_memory(row), at)])

    async def clear(self, person: str) -> int:
        """Delete a person's memories by ID, so that later writes are safe, and return their number."""
        return await self._delete(await self._list_rows(person))

    async def _delete(self, rows: Sequence[Row]) -> int:
        """Delete these rows from the platform, and return the number of distinct memories among them."""
        for batch in batched(rows, _MAX_DELETIONS):
            await self._request("batch_delete", memories=[{"memory_id": row["id"]} for row in batch])
        return len(_parse_memories(rows))

    async def _list_events(self, person: str, journal_ids: Sequence[str]) -> list[Row]:
        """List a person's rows that come from these journal events."""
        rows: list[Row] = []
        for batch in batched(set(journal_ids), _MAX_FILTER_VALUES):  # metadata filters have no "in"
            rows += await self._list_rows(person, {"OR": [{"metadata": {"journal_id": id}} for id in batch]})
        return rows

    async def _list_rows(self, person: str, *conditions: Row) -> list[Row]:
        """List all our rows of a person, or of everybody for "*", that meet the conditions."""
        filters = self._build_filters(person, *conditions)
        rows: list[Row] = []
        page = 1
        while True:
            response = await self._request("get_all", filters=filters, page=page, page_size=_PAGE_SIZE)
            rows += filter(_is_ours, response["results"])
            if not response["next"]:
                return rows
            page += 1

    def _build_filters(self, person: str, *conditions: Row) -> Row:
        """Build the filter for this server's memories of a person that meet the conditions."""
        return {"AND": [{"app_id": self._settings.app_id}, {"user_id": person}, {"run_id": "*"}, *conditions]}

    async def _request(self, method: str, **arguments: Any) -> Row:
        """Call the client behind a circuit breaker, so that an outage does not cost every answer a timeout."""
        if not self._breaker.allow_request():
            raise RetrievalError("Mem0 Cloud is paused after repeated failures.", retryable=True)

        try:
            response = await asyncio.get_running_loop().run_in_executor(
                self._threads, self._request_blocking, method, arguments
            )
        except RetrievalError as failure:
            self._is_healthy = False
            self._breaker.record_error(failure)
            raise
        self._is_healthy = True
        self._breaker.record_success()
        return response

    def _request_blocking(self, method: str, arguments: Row) -> Row:
        """Call a method of Mem0's client, connecting on first use.

        Failures are raised without the platform's message, which may quote a user.
        """
        from mem0 import MemoryClient  # reads MEM0_DIR on import, so that must be set first
        from mem0.exceptions import MemoryError as Mem0Error

        try:
            with self._connecting:
                if self._client is None:
                    logging.getLogger("mem0").setLevel(logging.CRITICAL)
                    self._client = MemoryClient(self._api_key, self._settings.base_url, self._http)
            return getattr(self._client, method)(**arguments)
        except (Mem0Error, httpx.HTTPError, ValueError) as error:  # ValueError: any status while the key is checked
            raise _translate_error(error) from None


def _translate_error(error: Exception) -> RetrievalError:
    """Turn a client's error into a `RetrievalError`, which is retryable for an outage or a rate limit."""
    cause = error.__context__
    if not isinstance(cause, httpx.HTTPStatusError):
        return RetrievalError(f"Mem0 Cloud is unavailable: {type(error).__name__}", retryable=True)
    status = cause.response.status_code
    advice = " Check PARLEY_MEM0__API_KEY, and your plan's quota." if status in (401, 402, 403, 429) else ""
    return RetrievalError(f"Mem0 Cloud answered {status}.{advice}", retryable=status == 429 or status >= 500)


def _build_entry(person: str, memory: NewMemory) -> Row:
    """Build the text and metadata with which Mem0 Cloud's `add` stores a memory.

    The platform embeds what it stores, so it gets the text to embed, and `span` locates the memory's text in it. Our
    metadata is one JSON string, which preserves its types.
    """
    stored = memory.embedded_text or memory.text
    if memory.text not in stored:
        stored += f"\n{memory.text}"
    start = stored.index(memory.text)

    envelope = {
        "id": memory.derive_id(person),
        "span": [start, start + len(memory.text)],
        "metadata": build_metadata(memory),
    }
    filtered_by = {"journal_id": memory.journal_id, "expires": "yes" if memory.expiration_date else "no"}
    return {"messages": stored, "metadata": {**filtered_by, "parley": json.dumps(envelope, ensure_ascii=False)}}


def _is_ours(row: Row) -> bool:
    """Return whether Parley wrote a row. Those that the platform synthesised have no journal event."""
    return "parley" in (row.get("metadata") or {}) and not row.get("synthesized")


def _parse_memory(row: Row) -> Memory:
    """Restore a memory from a row of the platform, with the row's semantic score."""
    envelope = json.loads(row["metadata"]["parley"])
    score = (row.get("score_breakdown") or {}).get("semantic", row.get("score"))  # keywords are weighed by our ranking
    text = row["memory"][slice(*envelope["span"])]
    return Memory(
        id=envelope["id"], person=row["user_id"], text=text, metadata=envelope["metadata"], score=score or 0.0
    )


def _parse_memories(rows: Sequence[Row]) -> list[Memory]:
    """Parse rows, dropping the duplicates that concurrent writers can leave."""
    return list({memory.id: memory for memory in map(_parse_memory, filter(_is_ours, rows))}.values())
