"""A proxy before the user's LLM. It counts what is paid for and keeps the responses, so that a run can resume."""

import asyncio
import hashlib
import json
import threading
from collections.abc import Mapping
from contextlib import aclosing
from pathlib import Path
from typing import Any, NamedTuple, override

from parley.cost import Cost, collect_costs
from parley.errors import LlmError, LlmTooLarge, LlmUnavailable
from parley.llm.endpoint import LlmEndpoint
from parley.ports import ChatMessage
from parley.settings import Settings
from parley.settings.groups import FAST_MODELS
from parley.settings.model_choice import choose_fast
from parley.testing.endpoint import EndpointResponse, LocalEndpoint, build_completion, build_error


class PaidUsage(NamedTuple):
    """Calls and their tokens."""

    calls: int = 0
    input_tokens: int = 0
    output_tokens: int = 0

    def add(self, other: PaidUsage) -> PaidUsage:
        """Return the sum of both."""
        return PaidUsage(*map(sum, zip(self, other, strict=True)))


class ReplayingProxy(LocalEndpoint):
    """Forwards requests to the LLM of `settings`, unless `folder` has their response. `usage` counts the former."""

    def __init__(self, settings: Settings, folder: Path) -> None:
        super().__init__()
        folder.mkdir(parents=True, exist_ok=True)
        self._settings = settings
        self._folder = folder
        self._lock = threading.Lock()
        self.usage = PaidUsage()

    @override
    def respond(self, request: Mapping[str, Any]) -> EndpointResponse:
        file = self._locate(request)
        if not file.exists():
            try:
                answer = asyncio.run(self._forward(request))
            except LlmUnavailable as error:
                return build_error(503, str(error))
            except LlmError as error:
                return build_error(413 if isinstance(error, LlmTooLarge) else 400, str(error))

            with self._lock:
                file.with_suffix(".part").write_text(json.dumps(answer))
                file.with_suffix(".part").replace(file)
        return build_completion(request, json.loads(file.read_text()))

    def _locate(self, request: Mapping[str, Any]) -> Path:
        """Return the file for a request's answer, which is named by the request's hash."""
        return self._folder / hashlib.sha256(json.dumps(request, sort_keys=True).encode()).hexdigest()

    async def _forward(self, request: Mapping[str, Any]) -> str:
        """Send a request to the real LLM and return its answer. The cost is added to `usage` even if it fails."""
        model = self._settings.require_llm()
        if request.get("model") == FAST_MODELS["openai"]:  # A benchmark names no model, so it has the default pair.
            model = choose_fast(model, self._settings.model, self._settings.provider_accounts)

        costs: list[Cost] = []
        try:
            async with aclosing(LlmEndpoint(model, self._settings)) as endpoint:
                with collect_costs(costs):
                    return await endpoint.complete([ChatMessage(**message) for message in request["messages"]])
        finally:
            cost = sum(costs, Cost())
            with self._lock:
                self.usage = self.usage.add(PaidUsage(cost.calls, cost.tokens_read, cost.tokens_written))
