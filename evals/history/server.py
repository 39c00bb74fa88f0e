"""A server with a scripted LLM, seen only through its API, its log and its prompts, so that any version can run."""

import json
import random
import time
from collections.abc import Generator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from itertools import product
from pathlib import Path
from typing import Any, NamedTuple, override
from uuid import uuid4

from evals.history.data import CHOICE
from evals.history.imports import OWNER, OWNER_ID, ScriptedReader, is_imported
from evals.local_endpoint import EndpointResponse, build_completion, find_schema_name
from evals.temporary_server import TemporaryServer, temporary_server, wait_until
from parley.system.log import LOG_FILE

_BUDGETS = ("TOKENS", "SERVER_TOKENS", "IMPORT_TOKENS", "SERVER_IMPORT_TOKENS")
_SETTINGS = {
    "INGESTION__ENTITIES": "true",
    "SERVE__RATE_LIMIT_SCALE": "100",
    **{f"MODEL__{budget}_PER_DAY": "1000000000" for budget in _BUDGETS},
}
_ANSWER = "Let me think about that."
_SEARCHES_OF_CHOICE = 12
_SEARCHES_OF_LOOK_UP = 2
_ATTITUDES = ("likes", "dislikes", "avoids", "cannot afford", "often chooses", "has tried", "is tired of", "wants")
_QUALITIES = ("cheap", "quiet", "spicy", "long", "outdoor", "foreign", "late", "crowded", "healthy", "classic")
_TOPICS = ("meals", "films", "trips", "books", "sports", "music", "parties", "walks", "games", "drinks", "classes")
_PHRASES = [" ".join(words) for words in product(_ATTITUDES, _QUALITIES, _TOPICS)]


class TimedChat(NamedTuple):
    """The time of a whole request, those that the twin logged, and the texts in its prompt.

    The search of the stores is a part of the retrieval.
    """

    request_ms: float
    retrieval_ms: float
    search_ms: float
    texts: list[str]


class _ScriptedTwin(ScriptedReader):
    """Also answers chats, and keeps the last one's `context`. For a choice it writes twelve searches, else two."""

    context = ""

    @override
    def respond(self, request: Mapping[str, Any]) -> EndpointResponse:
        contents = [message["content"] for message in request["messages"]]
        match find_schema_name(request):
            case None:
                self.context = contents[1]
                return build_completion(request, f"{_ANSWER} [no statement]")
            case "WrittenSearches":
                count = _SEARCHES_OF_CHOICE if CHOICE in contents[-1] else _SEARCHES_OF_LOOK_UP
                searches = random.Random(contents[-1]).sample(_PHRASES, count)
                return build_completion(request, json.dumps({"searches": searches}))
            case _:
                return super().respond(request)


@dataclass(frozen=True)
class ScriptedServer:
    """A server on which the owner of the chats is registered, and its LLM."""

    server: TemporaryServer
    llm: _ScriptedTwin

    def chat(self, person: str, message: str) -> TimedChat:
        """Send a person's message to their twin, in a new session. Raises `ValueError` if the LLM did not answer."""
        body = {"session_id": uuid4().hex, "message": message}
        log_file = self.server.state / LOG_FILE
        with log_file.open("rb") as log:
            log.seek(log_file.stat().st_size)
            started = time.perf_counter()
            answer = self.server.call("POST", f"/twin/{person}/chat?stream=false", json=body)
            request_ms = 1000 * (time.perf_counter() - started)
            lines = log.readlines()
        retrievals = [json.loads(line)["retrieval_ms"] for line in lines if b'"retrieval_ms"' in line]
        searches = [json.loads(line)["search_ms"] for line in lines if b'"search_ms"' in line]
        if answer["answer"] != _ANSWER or not retrievals:
            raise ValueError(f"a chat was not answered by the LLM, or logged no retrieval: {answer}")

        items = [json.loads(line) for line in self.llm.context.split("\n") if line.startswith('{"id"')]
        return TimedChat(request_ms, sum(retrievals), sum(searches), [item["text"] for item in items if "text" in item])

    def chat_when_idle(self, message: str) -> TimedChat:
        """Send the owner's message once the work on earlier ones is done."""
        self.wait_until_idle()
        return self.chat(OWNER_ID, message)

    def wait_until_idle(self) -> None:
        """Wait until no job or projection has work left."""
        wait_until(self._is_idle, "the server is idle", 0.2)

    def has_finished(self, upload: str) -> bool:
        """Return whether an upload and all the work that follows it are done."""
        if not (self._is_idle() and is_imported(self.server, upload)):
            return False
        status = self.server.call("GET", f"/people/{OWNER_ID}/ingestion?limit=0")
        return not status["names_waiting"] and self._is_idle()  # The end of an upload queues a job.

    def count_entries(self) -> int:
        """Count the entries of the owner's profile."""
        return len(self.server.call("GET", f"/twin/{OWNER_ID}/profile")["entries"])

    def _is_idle(self) -> bool:
        jobs = self.server.call("GET", "/ingestion")
        return not (jobs["waiting"] or jobs["running"] or self.server.call("GET", "/healthz")["lag"]["rows"])


@contextmanager
def scripted_server(
    checkout: Path | None, kept_state: Path | None = None, **settings: str
) -> Generator[ScriptedServer]:
    """Run a default server without token budgets or rate limits. The arguments are those of `temporary_server`."""
    settings = _SETTINGS | settings
    with (
        _ScriptedTwin(delay_s=0) as llm,
        temporary_server(settings, endpoint=llm.environment, checkout=checkout, kept_state=kept_state) as server,
    ):
        server.call("PUT", f"/people/{OWNER_ID}", json={"name": OWNER})
        yield ScriptedServer(server, llm)
