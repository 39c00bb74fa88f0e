"""A scripted model behind a content filter."""

import json
from collections.abc import Mapping
from typing import Any, override

from evals.local_endpoint import EndpointResponse, build_error, find_schema_name
from tests.fakes.agreeable import AgreeableEndpoint

REFUSED = "I gave evidence about the assault."
GREETING = "Good morning."


class FilteringEndpoint(AgreeableEndpoint):
    """While it `is_filtering`, it rejects each request that names the assault. `prompts` has all that it got."""

    def __init__(self) -> None:
        super().__init__()
        self.is_filtering = True
        self.prompts: list[str] = []

    @override
    def answer(self, request: Mapping[str, Any]) -> str:
        return super().answer(request) if find_schema_name(request) else f"{GREETING} [chat] [no statement]"

    @override
    def respond(self, request: Mapping[str, Any]) -> EndpointResponse:
        prompt = json.dumps(request["messages"], ensure_ascii=False)
        self.prompts.append(prompt)
        if self.is_filtering and "the assault" in prompt:
            return build_error(400, "Filtered.")
        return super().respond(request)

    def has_seen(self, words: str) -> bool:
        return any(words in prompt for prompt in self.prompts)
