"""The benchmark's LLM, which records its requests, and its embedder, which keeps vectors between runs."""

import json
import sqlite3
from collections.abc import AsyncGenerator, Generator, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field
from typing import override

import numpy as np

from actors.relevance import EntryShortlist, WrittenSearches
from memory.encoders.embedding import LocalEmbedder
from parley.ports import ChatMessage, ChatModel
from parley.records import Value
from parley.system.concurrency import bind_variable


@dataclass
class Recording:
    """The texts of one task's requests, except those for searches, which hold nothing of the person.

    Attributes:
        llm: Answers them. Without one, a script does.
        searches: What the script answers when it is asked for searches.
        shortlists: The requests that choose the entries of a note or a brief.
        requests: All others.
    """

    llm: ChatModel | None
    searches: Sequence[str]
    shortlists: list[str] = field(default_factory=list)
    requests: list[str] = field(default_factory=list)

    @property
    def text(self) -> str:
        """All of `requests`."""
        return "\n".join(self.requests)


_RECORDING = ContextVar[Recording]("recording")


@contextmanager
def record_requests(llm: ChatModel | None = None, searches: Sequence[str] = ()) -> Generator[Recording]:
    """Record the requests that this task makes of a `RecordingModel`."""
    recording = Recording(llm, searches)
    with bind_variable(_RECORDING, recording):
        yield recording


class RecordingModel:
    """A `ChatModel` for use within `record_requests`."""

    async def complete(self, messages: Sequence[ChatMessage], *, schema: type[Value] | None = None) -> str:
        """Record the request, and return its answer."""
        recording = _RECORDING.get()
        text = "\n".join(message.content for message in messages)
        if schema is EntryShortlist:
            recording.shortlists.append(text)
        elif schema is not WrittenSearches:
            recording.requests.append(text)

        if recording.llm:
            return await recording.llm.complete(messages, schema=schema)
        if schema is WrittenSearches:
            return json.dumps({"searches": recording.searches})
        return _write_empty_answer(messages, schema)

    async def stream(self, messages: Sequence[ChatMessage]) -> AsyncGenerator[str]:
        """Record the request, and yield its answer in one piece."""
        yield await self.complete(messages)


def _write_empty_answer(messages: Sequence[ChatMessage], schema: type[Value] | None) -> str:
    """Return a valid answer that says nothing: no words, no opinion, and no links between entries."""
    if schema is None:
        return "I see. [chat] [no statement]"

    answer: dict[str, object] = {}
    for name, declared in schema.model_fields.items():
        if name == "judgements":
            options = json.loads(messages[1].content)["options"]
            answer[name] = [
                {"options": [int(number)], "basis": "unknown", "rating": 2.5, "keeps": option.get("check", [])}
                for number, option in options.items()
            ]
        elif declared.is_required():
            answer[name] = "" if declared.annotation is str else []
    return json.dumps(answer)


class StoredEmbedder(LocalEmbedder):
    """The local embedder, with its vectors kept in a database.

    Attributes:
        is_bypassed: Compute every vector, as is needed while CPU time is measured.
    """

    def __init__(self, database: sqlite3.Connection) -> None:
        super().__init__()
        self.is_bypassed = False
        self._database = database
        database.execute("CREATE TABLE IF NOT EXISTS vectors (model, text, vector, PRIMARY KEY (model, text))")

    @override
    async def embed(self, texts: Sequence[str]) -> list[list[float]]:
        if self.is_bypassed:
            return await super().embed(texts)

        vectors = {text: self._load(text) for text in texts}
        missing = [text for text, vector in vectors.items() if not vector]
        vectors.update(zip(missing, await super().embed(missing), strict=True))

        rows = [(self.model, text, np.array(vectors[text], np.float32).tobytes()) for text in missing]
        with self._database:
            self._database.executemany("INSERT OR IGNORE INTO vectors VALUES (?, ?, ?)", rows)
        return [vectors[text] for text in texts]

    def _load(self, text: str) -> list[float]:
        """Return a text's stored vector, or an empty list."""
        query = "SELECT vector FROM vectors WHERE model = ? AND text = ?"
        row = self._database.execute(query, (self.model, text)).fetchone()
        return np.frombuffer(row[0], np.float32).tolist() if row else []
