"""Importing years of chat: when a recent constraint counts, when all is done, and what an LLM is sent."""

import time
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, override

import httpx

from evals.constraints.scoring import classify_result
from evals.local_endpoint import LocalEndpoint
from evals.scale.chat_export import FILE_NAME, OWNER, RECENT_CONSTRAINT, generate_export
from evals.scale.load import TIMEOUT_S, ServerStopwatch, fetch_status, print_progress, wait_until_idle
from evals.scale.rooms import hold_room
from evals.temporary_server import Installation, TemporaryServer, temporary_server
from memory.encoders.embedding import LocalEmbedder
from memory.encoders.tokenizer import count_tokens
from parley.clock import SystemClock

_DISH = "Roasted peanuts"
_PROGRESS_EVERY_S = 30


def measure_import(server: TemporaryServer, messages: int, seed: int) -> Iterator[dict[str, float]]:
    """Yield the time from the upload until a room vetoes a dish for the recent allergy, and until all work is done.

    Raises:
        ValueError: The import failed, or the allergy was not the cause of a veto.
    """
    export = generate_export(messages, SystemClock().now(), seed)
    people = [server.create_person("robin", name=OWNER), server.create_person("sam")]
    server.call("PUT", "/projects/flat", json={"title": "Flat", "members": people})
    server.wait_for_upload(server.upload("sam", {"warm-up.md": b"I love rice. I live in Leeds."}))
    if _is_vetoed(server, people):
        raise ValueError("the dish was vetoed before the import")
    wait_until_idle(server, people)

    counts = False
    with ServerStopwatch(server) as stopwatch:
        for _ in _follow_upload(server, server.upload("robin", {FILE_NAME: export})):
            if not counts and (counts := _knows_allergy(server) and _is_vetoed(server, people)):
                yield dict(zip(("constraint_s", "constraint_cpu_s"), stopwatch.read(), strict=True))
        yield dict(zip(("ingested_s", "ingested_cpu_s"), stopwatch.read(), strict=True))
        wait_until_idle(server, people)
        total = stopwatch.read()
    embedder_s = _measure_embedder(export)
    yield {"import_s": total.wall, "import_cpu_s": total.cpu, "embedder_cpu_s": embedder_s}
    yield {"times_embedder": total.cpu / embedder_s}
    if not counts:
        raise ValueError("the recent constraint did not count in a room, even after the import")


def _measure_embedder(export: bytes) -> float:
    """Return the CPU seconds in which this version's embedder encodes each message: the yardstick for any version."""
    embedder, texts = LocalEmbedder(), [line.partition(": ")[2] for line in export.decode().splitlines()]
    started = time.process_time()
    embedder.embed_sync(texts)
    return time.process_time() - started


class CountingEndpoint(LocalEndpoint):
    """A scripted LLM endpoint that extracts nothing. It shows what is sent, not what an LLM would understand."""

    def __init__(self) -> None:
        super().__init__()
        self._prompts: list[str] = []

    @override
    def answer(self, request: Mapping[str, Any]) -> str:
        self._prompts.append("\n".join(message["content"] for message in request["messages"]))
        return '{"statements": []}'

    def summarise(self) -> dict[str, float]:
        """Count the requests, and their tokens with response schemas."""
        return {"requests": len(self._prompts), "tokens": sum(map(count_tokens, self._prompts))}


def measure_tokens(checkout: Installation, messages: int, seed: int) -> dict[str, float]:
    """Import the export with a `CountingEndpoint`, and return its summary.

    Nothing is timed, so the server runs in one process. It has no daily token limit, and entity extraction is off.
    """
    settings = {"NOW": "", "RAY__ADDRESS": "none", "MODEL__TOKENS_PER_DAY": str(10**9), "MODEL__TIMEOUT_S": "300"}
    settings["MODEL__SERVER_TOKENS_PER_DAY"] = str(10**9)
    with (
        CountingEndpoint() as llm,
        temporary_server(settings, installation=checkout, endpoint=llm.environment) as server,
    ):
        export = generate_export(messages, SystemClock().now(), seed)
        upload = server.upload(server.create_person("robin", name=OWNER), {FILE_NAME: export})
        for file in _follow_upload(server, upload):
            if file["warning"]:
                raise ValueError(f"a part of the export was not read by the LLM: {file['warning']}")
            if _is_extracted(file):
                break
        return llm.summarise()


def _follow_upload(server: TemporaryServer, upload: str) -> Iterator[dict[str, Any]]:
    """Yield the file's status until it is ingested, pausing for 2% of the time so far to keep polling cheap."""
    started, reported = time.monotonic(), 0.0
    while (seconds := time.monotonic() - started) < TIMEOUT_S:
        [file] = fetch_status(server, f"/uploads/{upload}")["files"]
        if file["state"] == "failed":
            raise ValueError(f"the import failed: {file['reason']}")
        yield file
        if file["state"] == "ingested":
            return
        if seconds > reported + _PROGRESS_EVERY_S:
            reported = seconds
            print_progress(f"importing, {file['done']:,} of {file['items']:,} messages journaled")
        time.sleep(max(0.5, seconds / 50))
    raise ValueError(f"the import took more than {TIMEOUT_S} s")


def _is_extracted(file: Mapping[str, Any]) -> bool:
    return file["progress"] is not None and file["done"] == file["items"] and not file["progress"]["tokens_left"]


def _knows_allergy(server: TemporaryServer) -> bool:
    """A twin that is too busy to show its profile does not know it yet."""
    try:
        return RECENT_CONSTRAINT.rstrip(".") in server.api.http.get("/twin/robin/profile").text
    except httpx.TransportError:
        return False


def _is_vetoed(server: TemporaryServer, people: Sequence[str]) -> bool:
    room = hold_room(server, "flat", people, [_DISH, "Plain rice"], mode="poll")
    result = fetch_status(server, f"/rooms/{room}")["result"]
    return classify_result({"ruled_out": []} | result, _DISH) == "vetoed"
