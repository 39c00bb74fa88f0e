"""Years of chat to import into a server, and an LLM that reads them.

The chats are REALTALK's (github.com/danny911kr/REALTALK), with one speaker of each merged into one person. The LLM is
a script, so this says nothing about what is understood. Tokens are characters / 4.
"""

import json
import random
import re
import time
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any, NamedTuple, get_args, override

from evals.local_endpoint import EndpointResponse, LocalEndpoint, build_completion, find_schema_name
from evals.temporary_server import NOW, TemporaryServer
from parley.llm.queued import estimate_tokens
from parley.profile.categories import EntryCategory

OWNER = "Robin Hale"
OWNER_ID = "robin"
_PERIOD = timedelta(days=3 * 365)
_CHARS_PER_ENTRY = 590  # A reader counted 1.7 entries per 1,000 characters of own text in these chats.
_QUOTE_WORDS = 5
_WORDING_WORDS = 16
_JOBS = {"ExtractionResponse": "extraction", "Consolidation": "consolidation", "EntityResponse": "names"}
_OTHER_JOB = "other"

_TEXT = re.compile(r'<text n="(\d+)"[^>]*>(.*?)</text>', re.DOTALL)
_NAME = re.compile(r"(?<=[a-z,] )[A-Z][a-z]{2,}(?: [A-Z][a-z]+)*")


class Message(NamedTuple):
    """A message of REALTALK. Its `id` is unique within its chat."""

    author: str
    text: str
    at: datetime
    id: str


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

    @override
    def respond(self, request: Mapping[str, Any]) -> EndpointResponse:
        contents = [message["content"] for message in request["messages"]]
        job = _JOBS.get(find_schema_name(request) or "", _OTHER_JOB)
        answer = json.dumps(_write_answer(job, contents[0], contents[-1]), ensure_ascii=False, separators=(",", ":"))
        time.sleep(self._delay_s)

        read = estimate_tokens(contents)
        written = estimate_tokens([answer])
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
