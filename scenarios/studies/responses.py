"""A persistent cache of LLM responses, which makes a study with LLM twins repeatable."""

import asyncio
import json
from collections import defaultdict
from collections.abc import AsyncGenerator, Sequence
from dataclasses import dataclass
from hashlib import sha256
from pathlib import Path
from typing import Protocol

from filelock import FileLock

from parley.cost import Cost, collect_costs, report_cost
from parley.errors import LlmError, LlmTooLarge, LlmUnavailable
from parley.llm.model import ProviderModel
from parley.llm.type_notation import get_json_schema
from parley.ports import ChatMessage
from parley.records import Value
from parley.settings import Settings
from parley.settings.model_choice import NO_LLM


class SavedResponse(Value):
    """An LLM's response, or the `error` that made it unusable."""

    text: str = ""
    error: str = ""
    truncated: bool = False
    cost: Cost = Cost()


class ResponseStore(Protocol):
    """Responses by request hash, shared by all workers."""

    async def get(self, key: str) -> SavedResponse | None:
        """Return the saved response, if any."""

    async def setdefault(self, key: str, response: SavedResponse) -> SavedResponse:
        """Save a response unless another worker was first, and return the one that is saved."""


@dataclass
class ResponseFolder:
    """A `ResponseStore` with one JSON file per response."""

    folder: Path

    async def get(self, key: str) -> SavedResponse | None:
        """Return the response that is saved under a request's hash, if any."""
        file = self.folder / f"{key}.json"
        return SavedResponse.model_validate_json(file.read_bytes()) if file.exists() else None

    async def setdefault(self, key: str, response: SavedResponse) -> SavedResponse:
        """Save a response unless another worker was first, and return the one that is saved."""
        self.folder.mkdir(parents=True, exist_ok=True)
        file = self.folder / f"{key}.json"
        with FileLock(self.folder / ".lock"):
            if not file.exists():
                file.with_suffix(".part").write_text(response.model_dump_json(), encoding="utf-8")
                file.with_suffix(".part").replace(file)
        return SavedResponse.model_validate_json(file.read_bytes())


class ReplayingModel:
    """A `ChatModel` that sends a request only if `store` has no response to it for this model and seed.

    A saved response reports its original cost, so a debate's token budget runs out at the same turn in every run.

    Attributes:
        outage: Set once the endpoint was unavailable. Twins then have no answer, so discard their room.
    """

    def __init__(self, name: str, seed: int, settings: Settings, store: ResponseStore) -> None:
        model = settings.model.replace(name=name, smaller=None)
        self._settings = settings.model_copy(update={"model": model})
        self._store = store
        self._identity = (name, seed, model.thinking, model.max_tokens)
        self._model: ProviderModel | None = None
        self._locks: defaultdict[str, asyncio.Lock] = defaultdict(asyncio.Lock)
        self.outage: LlmUnavailable | None = None

    async def complete(self, messages: Sequence[ChatMessage], *, schema: type[Value] | None = None) -> str:
        """Return the saved response, first asking the LLM and saving its answer if there is none. Report its cost.

        Raises `LlmError` if the response was unusable or cannot be obtained.
        """
        request = [self._identity, [message.model_dump() for message in messages], schema and get_json_schema(schema)]
        key = sha256(json.dumps(request).encode()).hexdigest()
        async with self._locks[key]:
            saved = await self._store.get(key)
            if saved is None:
                response = await self._send(messages, schema)
                saved = await self._store.setdefault(key, response)

        report_cost(saved.cost)
        if saved.error:
            raise (LlmTooLarge if saved.truncated else LlmError)(saved.error)
        return saved.text

    async def _send(self, messages: Sequence[ChatMessage], schema: type[Value] | None) -> SavedResponse:
        """Ask the real LLM, and return its response or error with the cost.

        Raises:
            LlmUnavailable: It is unavailable, or was so earlier. An outage must not be saved as a response.
        """
        if not self._settings.has_model:
            self.outage = LlmUnavailable(NO_LLM)
        if self.outage:
            raise self.outage

        self._model = self._model or ProviderModel.from_settings(self._settings)
        costs: list[Cost] = []
        with collect_costs(costs):
            try:
                text = await self._model.complete(messages, schema=schema)
            except LlmUnavailable as error:
                self.outage = error
                raise
            except LlmError as error:
                return SavedResponse(
                    error=str(error), truncated=isinstance(error, LlmTooLarge), cost=sum(costs, Cost())
                )
        return SavedResponse(text=text, cost=sum(costs, Cost()))

    async def stream(self, messages: Sequence[ChatMessage]) -> AsyncGenerator[str]:
        """Yield the response in one piece."""
        yield await self.complete(messages)

    async def close(self) -> None:
        """Close the connection, if one was opened."""
        if self._model:
            await self._model.close()
