"""Measures the calls, tokens and time that importing years of chat takes on a default server.

The chats are REALTALK's (github.com/danny911kr/REALTALK), with one speaker of each merged into one person. The LLM is
a script, so this says nothing about what is understood. Tokens are characters / 4.
"""

import json
import random
import re
import time
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import UTC, datetime, timedelta
from itertools import cycle, islice
from pathlib import Path
from typing import Any, NamedTuple, TextIO, get_args, override

from evals.bench import Bench, print_progress
from evals.local_endpoint import EndpointResponse, LocalEndpoint, build_completion, find_schema_name
from evals.temporary_server import NOW, TemporaryServer, temporary_server, wait_until
from parley.llm.queued import estimate_tokens
from parley.profile.categories import EntryCategory
from scenarios.reporting import Figures, Progress, print_table

OWNER = "Robin Hale"
OWNER_ID = "robin"
_PERIOD = timedelta(days=3 * 365)
_CHARS_PER_ENTRY = 590  # A reader counted 1.7 entries per 1,000 characters of own text in these chats.
_QUOTE_WORDS = 5
_WORDING_WORDS = 16
_POLL_S = 2
_MAX_WAIT_S = 6 * 3600
_JOBS = {"ExtractionResponse": "extraction", "Consolidation": "consolidation", "EntityResponse": "names"}
_OTHER_JOB = "other"

_TEXT = re.compile(r'<text n="(\d+)"[^>]*>(.*?)</text>', re.DOTALL)
_NAME = re.compile(r"(?<=[a-z,] )[A-Z][a-z]{2,}(?: [A-Z][a-z]+)*")

type _Report = dict[str, Figures]


class Message(NamedTuple):
    """A message of REALTALK. Its `id` is unique within its chat."""

    author: str
    text: str
    at: datetime
    id: str


class _Call(NamedTuple):
    job: str
    read: int
    written: int
    ended_at: float


def load_chat(path: Path) -> Iterator[Message]:
    """Yield the messages of a REALTALK file. Its first speaker becomes the owner."""
    chat = json.loads(path.read_bytes())
    sessions = [value for key, value in chat.items() if key.removeprefix("session_").isdecimal()]
    for session in sessions:
        for message in session:
            author = OWNER if message["speaker"] == chat["name"]["speaker_1"] else message["speaker"].title()
            if text := " ".join(message["clean_text"].split()):
                at = datetime.strptime(message["date_time"], "%d.%m.%Y, %H:%M:%S").replace(tzinfo=UTC)
                yield Message(author, text, at, message["dia_id"])


def list_chat_files(folder: Path) -> list[Path]:
    """Return REALTALK's files. Raises `ValueError` if there is none."""
    if paths := sorted(folder.glob("Chat_*.json")):
        return paths
    raise ValueError(f"{folder} has no Chat_*.json. Pass the folder `data` of github.com/danny911kr/REALTALK.")


def _load_chats(folder: Path, messages: int) -> list[list[Message]]:
    """Load the chats, each cut or repeated in proportion, so that together they have about this many `messages`."""
    chats = [list(load_chat(path)) for path in list_chat_files(folder)]
    scale = messages / sum(map(len, chats))
    return [list(islice(cycle(chat), round(len(chat) * scale))) for chat in chats]


def spread_over_years(chat: Sequence[Message]) -> Iterator[Message]:
    """Yield the messages with new times: in conversations of 20 that are spread over three years."""
    start = datetime.fromisoformat(NOW) - _PERIOD - timedelta(days=2)
    for number, message in enumerate(chat):
        turn = number % 20
        yield message._replace(at=start + _PERIOD * (number - turn) / len(chat) + timedelta(minutes=turn))


def upload_chats(server: TemporaryServer, chats: Iterable[Iterable[Message]], first_number: int = 0) -> str:
    """Upload the owner's chats as WhatsApp exports with numbered names, and return the upload's ID."""
    files = []
    for number, chat in enumerate(chats, first_number):
        export = "".join(f"{message.at:%d/%m/%Y, %H:%M} - {message.author}: {message.text}\n" for message in chat)
        files.append(("files", (f"WhatsApp Chat with {number}.txt", export.encode())))
    return server.call("POST", "/upload", data={"person": OWNER_ID}, files=files)["upload_id"]


class ScriptedReader(LocalEndpoint):
    """Answers after `delay_s`, with entries from random messages and capitalised words as names. It finds no links."""

    def __init__(self, delay_s: float) -> None:
        super().__init__()
        self._delay_s = delay_s
        self.calls: list[_Call] = []

    @override
    def respond(self, request: Mapping[str, Any]) -> EndpointResponse:
        contents = [message["content"] for message in request["messages"]]
        job = _JOBS.get(find_schema_name(request) or "", _OTHER_JOB)
        answer = json.dumps(_write_answer(job, contents[0], contents[-1]), ensure_ascii=False, separators=(",", ":"))
        time.sleep(self._delay_s)

        read = estimate_tokens(contents)
        written = estimate_tokens([answer])
        self.calls.append(_Call(job, read, written, time.monotonic()))
        usage = {"prompt_tokens": read, "completion_tokens": written, "total_tokens": read + written}
        return build_completion(request, answer, usage)


def _write_answer(job: str, instructions: str, data: str) -> dict[str, object]:
    """Answer a request, with only the fields that its version of Parley asks for."""
    if job == "extraction":
        texts = dict(_TEXT.findall(data))
        answer: dict[str, object] = {"statements": list(_write_statements(texts, has_area="area:" in instructions))}
        if "\nnames:" in instructions:
            answer["names"] = [{"type": "ORG", "texts": _find_names("\n".join(texts.values()))}]
        return answer

    if job == "names":
        found = []
        for text in json.loads(data):
            names = [{"text": name, "type": "ORG"} for name in _find_names(text["text"])]
            found.append({"number": text["number"], "names": names})
        return {"texts": found}
    return {"ends": []} if job == "consolidation" else {"values": []}


def _write_statements(texts: Mapping[str, str], *, has_area: bool) -> Iterator[dict[str, object]]:
    """Yield statements at the usual rate about texts, which are given by their number. Each reuses a text's words."""
    whole = "".join(texts.values())
    rng = random.Random(whole)
    candidates = [number for number, text in texts.items() if len(text.split()) >= 2 * _QUOTE_WORDS]
    for number in rng.choices(candidates, k=round(len(whole) / _CHARS_PER_ENTRY)) if candidates else ():
        words = texts[number].split()
        start = rng.randint(0, max(0, len(words) - _WORDING_WORDS))
        words = words[start : start + _WORDING_WORDS]
        quote = " ".join(words[:_QUOTE_WORDS])
        statement: dict[str, object] = {
            "kind": rng.choice(("like", "like", "dislike", "fact")),
            "quote": quote,
            "object": " ".join(sorted(words, key=len)[-3:]),
            "audience": "group",
            "wording": " ".join(words),
        }
        if has_area:
            statement["area"] = rng.choice(get_args(EntryCategory))
        if whole.casefold().count(quote.casefold()) > 1:
            statement["more"] = {"n": int(number)}
        yield statement


def _find_names(text: str) -> list[str]:
    """Return the distinct capitalised phrases inside a text's sentences."""
    return sorted(set(_NAME.findall(text)))


def is_imported(server: TemporaryServer, upload: str) -> bool:
    """Return whether an upload is done. Raises `ValueError` if a file has failed, or waits, as for a budget."""
    status = server.call("GET", f"/uploads/{upload}")
    for file in status["files"]:
        if file["reason"]:
            raise ValueError(f"{file['name']} has stopped: {file['reason']}")
    return status["done"]


def _measure(chats: Sequence[Sequence[Message]], delay_s: float, checkout: Path | None = None) -> _Report:
    """Import the chats as one upload into a new server, and return the figures by job."""
    with (
        ScriptedReader(delay_s) as llm,
        temporary_server({"INGESTION__ENTITIES": "true"}, endpoint=llm.environment, checkout=checkout) as server,
    ):
        server.call("PUT", f"/people/{OWNER_ID}", json={"name": OWNER})
        started = time.monotonic()
        upload = upload_chats(server, map(spread_over_years, chats))
        wait_until(lambda: is_imported(server, upload), "the import", _POLL_S, _MAX_WAIT_S)
        done_s = time.monotonic() - started

        print_progress(f"Imported in {done_s:.0f} s. Waiting for the names.")
        status = f"/people/{OWNER_ID}/ingestion?limit=0"
        wait_until(lambda: not server.call("GET", status)["names_waiting"], "the names", _POLL_S, _MAX_WAIT_S)

    source_tokens = estimate_tokens(message.text for chat in chats for message in chat)
    report: _Report = {}
    for job in (*_JOBS.values(), _OTHER_JOB):
        calls = [call for call in llm.calls if call.job == job]
        seconds = max((call.ended_at - started for call in calls), default=0)
        report[job] = _summarise(calls, source_tokens, seconds)
    report["import"] = _summarise(llm.calls, source_tokens, done_s)
    return report


def _summarise(calls: Sequence[_Call], source_tokens: int, seconds: float) -> Figures:
    """Return the figures of some calls, whose work was done `seconds` after the upload."""
    read = sum(call.read for call in calls)
    written = sum(call.written for call in calls)
    return {
        "calls": len(calls),
        "tokens_read": read,
        "tokens_written": written,
        "per_source_token": (read + written) / source_tokens,
        "done_after_s": round(seconds),
    }


def run(bench: Bench, _: Progress) -> tuple[_Report, dict[str, _Report]]:
    """Measure this checkout, and then the baseline's, if one is given."""
    chats = _load_chats(bench.data, bench.options["messages"])
    delay_s = bench.options["delay_s"]
    baseline = bench.options["baseline"]
    return _measure(chats, delay_s), {"baseline": _measure(chats, delay_s, baseline)} if baseline else {}


def print_result(
    title: str, result: tuple[Mapping[str, Figures], Mapping[str, Mapping[str, Figures]]], stream: TextIO
) -> None:
    """Print a table for each checkout, with a row for each job."""
    own, baselines = result
    for name, report in {"parley": own, **baselines}.items():
        print_table(f"{title}: {name}, scripted LLM", {job: {"": figures} for job, figures in report.items()}, stream)
