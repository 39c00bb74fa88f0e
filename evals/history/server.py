"""A server with a scripted LLM, seen only through its API, its log and its prompts, so that any version can run."""

import json
import re
import time
from collections.abc import Generator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from statistics import mean
from typing import NamedTuple
from uuid import uuid4

from evals.history.data import summarise_times
from evals.history.imports import OWNER, OWNER_ID, is_imported
from evals.history.llm import ANSWER, Call, ScriptedLlm
from evals.temporary_server import TemporaryServer, temporary_server, wait_until
from parley.system.log import LOG_FILE

_BUDGETS = ("TOKENS", "SERVER_TOKENS", "IMPORT_TOKENS", "SERVER_IMPORT_TOKENS")
_SETTINGS = {
    "INGESTION__ENTITIES": "true",
    "SERVE__RATE_LIMIT_SCALE": "100",
    **{f"MODEL__{budget}_PER_DAY": "1000000000" for budget in _BUDGETS},
}
_QUOTED = r'"(?:[^"\\]|\\.)*"'
_PASSAGE = re.compile(rf"\[\d+\] (?:you|record|unknown|{_QUOTED}): ({_QUOTED})")


class TimedChat(NamedTuple):
    """The times of a request, those that the twin logged, and the LLM's calls meanwhile.

    The search of the stores is a part of the retrieval.
    """

    request_ms: float
    first_word_ms: float
    retrieval_ms: float
    search_ms: float
    calls: Sequence[Call]
    calls_to_first_word: Sequence[Call]

    @property
    def prompt(self) -> Call:
        """The call that answered."""
        return next(call for call in self.calls if call.schema is None)

    @property
    def texts(self) -> list[str]:
        """The passages in its prompt."""
        return list_passages(self.prompt.contents[1])


def list_passages(context: str) -> list[str]:
    """Return the texts in a chat's evidence, without the profile's entries. In 0.5.0, each line is JSON."""
    texts = []
    heading = ""
    for line in context.split("\n"):
        if line.startswith("# "):
            heading = line
        elif line.startswith('{"id"') and (text := json.loads(line).get("text")):
            texts.append(text)
        elif heading != "# Your profile" and (passage := _PASSAGE.match(line)):
            texts.append(json.loads(passage[1]))
    return texts


def summarise_chats(chats: Sequence[TimedChat]) -> dict[str, float]:
    """Return the times of some chats, and the mean size of their prompts."""
    return {
        **summarise_times("search", [chat.search_ms for chat in chats]),
        **summarise_times("retrieval", [chat.retrieval_ms for chat in chats]),
        **summarise_times("first_word", [chat.first_word_ms for chat in chats]),
        **summarise_times("chat", [chat.request_ms for chat in chats]),
        "prompt_tokens": round(mean(chat.prompt.count_tokens() for chat in chats)),
        "prompt_characters": round(mean(sum(map(len, chat.prompt.contents)) for chat in chats)),
    }


@dataclass(frozen=True)
class ScriptedServer:
    """A server on which the owner of the chats is registered, and its LLM."""

    server: TemporaryServer
    llm: ScriptedLlm

    def chat(self, person: str, message: str) -> TimedChat:
        """Send a person's message to their twin, in a new session. Raises `ValueError` if the LLM did not answer."""
        log_file = self.server.state / LOG_FILE
        with log_file.open("rb") as log, self.llm.record() as calls:
            log.seek(log_file.stat().st_size)
            started = time.perf_counter()
            first_word_at = self._stream_answer(person, message)
            ended = time.perf_counter()
            lines = log.readlines()

        retrievals = [json.loads(line)["retrieval_ms"] for line in lines if b'"retrieval_ms"' in line]
        searches = [json.loads(line)["search_ms"] for line in lines if b'"search_ms"' in line]
        if not (retrievals and searches):
            raise ValueError("a chat logged no retrieval or no search")
        return TimedChat(
            request_ms=1000 * (ended - started),
            first_word_ms=1000 * (first_word_at - started),
            retrieval_ms=sum(retrievals),
            search_ms=sum(searches),
            calls=calls,
            calls_to_first_word=[call for call in calls if call.ended < first_word_at],
        )

    def _stream_answer(self, person: str, message: str) -> float:
        """Read a chat's stream to its end, and return when the first word came."""
        body = {"session_id": uuid4().hex, "message": message}
        with self.server.api.http.stream("POST", f"/twin/{person}/chat", json=body) as response:
            lines = [(time.perf_counter(), line) for line in response.iter_lines()]

        events = [(at, json.loads(line.removeprefix("data:"))) for at, line in lines if line.startswith("data:")]
        if not events or events[-1][1].get("answer") != ANSWER:
            raise ValueError(f"a chat was not answered by the LLM: {lines}")
        return next(at for at, data in events if data.get("text") or data.get("answer"))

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
        """Return whether no work is left. A projection may queue a job, and a job may leave events to project."""
        return not (self._has_lag() or self._has_jobs() or self._has_lag())

    def _has_lag(self) -> bool:
        return bool(self.server.call("GET", "/healthz")["lag"]["rows"])

    def _has_jobs(self) -> bool:
        jobs = self.server.call("GET", "/ingestion")
        return bool(jobs["waiting"] or jobs["running"])


@contextmanager
def scripted_server(
    checkout: Path | None, kept_state: Path | None = None, **settings: str
) -> Generator[ScriptedServer]:
    """Run a default server without token budgets or rate limits. The arguments are those of `temporary_server`."""
    settings = _SETTINGS | settings
    with (
        ScriptedLlm() as llm,
        temporary_server(settings, endpoint=llm.environment, checkout=checkout, kept_state=kept_state) as server,
    ):
        server.call("PUT", f"/people/{OWNER_ID}", json={"name": OWNER})
        yield ScriptedServer(server, llm)
