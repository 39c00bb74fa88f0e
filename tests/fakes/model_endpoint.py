"""A local server that implements the OpenAI protocol with scripted replies.

    with ModelEndpoint([ChatReply("Hello."), ErrorReply(429)]) as endpoint:
        ...  # OPENAI_BASE_URL=endpoint.base_url
    assert endpoint.requests[0].prompt == ...

It is strict where the real one is: malformed requests, a wrong path, and
a question after the end of the script are failures, returned to the client and raised again on exit.
"""

import base64
import hashlib
import json
import math
import re
import struct
import threading
import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from itertools import batched
from typing import Any
from uuid import uuid4

from parley.testing.endpoint import find_schema_name, list_tool_names
from tests.fakes.http_server import LocalServer, QuietHandler


@dataclass(frozen=True)
class ChatReply:
    """An answer. A dict is sent as JSON.

    `cut_after`: the connection breaks after so many streamed pieces. `gap_s`: seconds between pieces.
    `calls`: tool calls, as names with arguments. `words_per_piece`: how finely it is streamed.
    """

    content: str | dict[str, Any]
    finish_reason: str = "stop"
    cut_after: int | None = None
    gap_s: float = 0.0
    calls: Sequence[tuple[str, dict[str, Any]]] = ()
    words_per_piece: int = 1
    hold: threading.Event | None = None  # the second piece waits for it

    @property
    def text(self) -> str:
        if self.calls:
            return json.dumps({"calls": [{"name": name, "arguments": arguments} for name, arguments in self.calls]})
        return self.content if isinstance(self.content, str) else json.dumps(self.content, ensure_ascii=False)

    @property
    def pieces(self) -> list[str]:
        words = re.findall(r"\s*\S+\s*?|\s+", self.text)
        return ["".join(piece) for piece in batched(words, self.words_per_piece)]


@dataclass(frozen=True)
class ErrorReply:
    """An error as the real endpoint words it."""

    status: int
    message: str = "The server had an error while processing your request."
    code: str | None = None
    retry_after: float | None = None


Reply = ChatReply | ErrorReply


@dataclass(frozen=True)
class Request:
    path: str
    headers: dict[str, str]
    body: dict[str, Any]

    @property
    def prompt(self) -> str:
        """All messages as one text."""
        return "\n".join(_text(message) for message in self.body.get("messages", []))

    @property
    def schema_name(self) -> str | None:
        """The name of the JSON schema asked for."""
        return find_schema_name(self.body) if "messages" in self.body else None

    @property
    def tool_names(self) -> list[str]:
        return list_tool_names(self.body) if "messages" in self.body else []


@dataclass
class ModelEndpoint(LocalServer):
    """`script`: replies in order, or a function of the request. `dimension`: length of its embeddings."""

    script: Iterable[Reply] | Callable[[Request], Reply]
    dimension: int = 384
    requests: list[Request] = field(default_factory=list)
    failures: list[str] = field(default_factory=list)

    def __post_init__(self) -> None:
        self._lock = threading.Lock()
        self._replies: Iterator[Reply] | None = None if callable(self.script) else iter(self.script)
        self._listen(_Handler)

    @property
    def base_url(self) -> str:
        return f"{super().base_url}/v1"

    def reply_to(self, request: Request) -> Reply:
        with self._lock:
            self.requests.append(request)
            if callable(self.script):
                return self.script(request)
            assert self._replies is not None
            reply = next(self._replies, None)
        if reply is None:
            return self.fail(f"the script had ended when it was asked: {request.prompt[-200:]!r}")
        return reply

    def fail(self, problem: str) -> ErrorReply:
        self.failures.append(problem)
        return ErrorReply(400, f"scripted endpoint: {problem}", code="invalid_request_error")


class _Handler(QuietHandler):
    endpoint: ModelEndpoint

    def do_GET(self) -> None:
        self._refuse(self.endpoint.fail(f"no such path: GET {self.path}"), status=404)

    def do_POST(self) -> None:
        raw = self.rfile.read(length := int(self.headers.get("content-length", 0)))
        if len(raw) < length:  # the client cancelled its request
            return None
        try:
            request = Request(self.path, {k.lower(): v for k, v in self.headers.items()}, json.loads(raw))
        except ValueError:
            return self._refuse(self.endpoint.fail("the request's body is not JSON"))
        if not request.headers.get("authorization", "").startswith("Bearer "):
            return self._refuse(self.endpoint.fail("the request carries no bearer key"), status=401)
        if self.path == "/v1/chat/completions":
            return self._chat(request)
        if self.path == "/v1/embeddings":
            return self._embed(request)
        return self._refuse(self.endpoint.fail(f"no such path: POST {self.path}"), status=404)

    def _chat(self, request: Request) -> None:
        problem = _find_request_error(request.body)
        reply = self.endpoint.fail(problem) if problem else self.endpoint.reply_to(request)
        if isinstance(reply, ErrorReply):
            return self._refuse(reply)
        return self._stream(reply, request) if request.body.get("stream") else self._answer(reply, request)

    def _answer(self, reply: ChatReply, request: Request) -> None:
        message: dict[str, Any] = {"role": "assistant", "content": reply.text, "refusal": None}
        if reply.calls and "tools" in request.body:  # Parley's own calls are JSON text.
            functions = [{"name": name, "arguments": json.dumps(arguments)} for name, arguments in reply.calls]
            calls = [{"id": uuid4().hex, "type": "function", "function": function} for function in functions]
            message |= {"content": None, "tool_calls": calls}
        choice = {"index": 0, "message": message, "logprobs": None, "finish_reason": reply.finish_reason}
        head = _head(request.body, "chat.completion")
        self._json(200, {**head, "choices": [choice], "usage": _usage(request, reply)})

    def _stream(self, reply: ChatReply, request: Request) -> None:
        self.send_response(200)
        self.send_header("content-type", "text/event-stream; charset=utf-8")
        self.send_header("transfer-encoding", "chunked")
        self.end_headers()
        head = _head(request.body, "chat.completion.chunk")
        deltas: list[dict[str, Any]] = [{"role": "assistant", "content": ""}]
        deltas += [{"content": piece} for piece in reply.pieces]
        for sent, delta in enumerate(deltas):
            if sent - 1 == reply.cut_after:
                self.close_connection = True
                return
            if reply.hold and sent > 1:
                reply.hold.wait()
            time.sleep(reply.gap_s if sent else 0)
            self._event({**head, "choices": [_choice(delta, None)]})
        self._event({**head, "choices": [_choice({}, reply.finish_reason)]})
        if request.body.get("stream_options", {}).get("include_usage"):
            self._event({**head, "choices": [], "usage": _usage(request, reply)})
        self._chunk(b"data: [DONE]\n\n")
        self._chunk(b"")

    def _embed(self, request: Request) -> None:
        given = request.body.get("input")
        texts = [given] if isinstance(given, str) else given
        if not isinstance(texts, list) or not texts or not all(isinstance(text, str) and text for text in texts):
            return self._refuse(self.endpoint.fail("input must be a text or a list of texts, none of them empty"))
        self.endpoint.requests.append(request)
        packed = _base64 if request.body.get("encoding_format") == "base64" else list
        data = [
            {"object": "embedding", "index": index, "embedding": packed(embedding(text, self.endpoint.dimension))}
            for index, text in enumerate(texts)
        ]
        tokens = sum(len(text.split()) for text in texts)
        usage = {"prompt_tokens": tokens, "total_tokens": tokens}
        return self._json(200, {"object": "list", "model": request.body["model"], "data": data, "usage": usage})

    def _refuse(self, reply: ErrorReply, status: int | None = None) -> None:
        kind = "invalid_request_error" if reply.status < 429 else "server_error"
        error = {"message": reply.message, "type": kind, "param": None, "code": reply.code}
        wait = {} if reply.retry_after is None else {"retry-after": f"{reply.retry_after:g}"}
        self._json(status or reply.status, {"error": error}, wait)

    def _event(self, body: dict[str, Any]) -> None:
        self._chunk(f"data: {json.dumps(body)}\n\n".encode())

    def _chunk(self, data: bytes) -> None:
        self.wfile.write(b"%x\r\n%s\r\n" % (len(data), data))
        self.wfile.flush()


def embedding(text: str, dimension: int) -> list[float]:
    """A unit vector in which texts that share words are near each other."""
    vector = [0.0] * dimension
    for word in re.findall(r"\w+", text.lower()) or [text]:
        digest = hashlib.sha256(word.encode()).digest()
        vector[int.from_bytes(digest[:4]) % dimension] += 1.0 if digest[4] % 2 else -1.0
    length = math.hypot(*vector) or 1.0
    return [value / length for value in vector]


def _base64(vector: list[float]) -> str:
    """Encode a vector as base64 of little-endian 32-bit floats, the official client's default."""
    return base64.b64encode(struct.pack(f"<{len(vector)}f", *vector)).decode()


def _text(message: dict[str, Any]) -> str:
    content = message.get("content") or ""
    return content if isinstance(content, str) else "".join(part.get("text", "") for part in content)


def _find_request_error(body: dict[str, Any]) -> str | None:
    if not isinstance(body.get("model"), str):
        return "you must provide a model parameter"
    messages = body.get("messages")
    if not isinstance(messages, list) or not messages:
        return "messages must be a list of at least one message"
    for message in messages:
        if message.get("role") not in ("system", "developer", "user", "assistant", "tool"):
            return f"{message.get('role')!r} is not a role"
        if not isinstance(message.get("content"), str | list) and not message.get("tool_calls"):
            return "a message needs content"
    return None


def _head(body: dict[str, Any], kind: str) -> dict[str, Any]:
    return {"id": "chatcmpl-scripted", "object": kind, "created": int(time.time()), "model": body["model"]}


def _choice(delta: dict[str, Any], finish_reason: str | None) -> dict[str, Any]:
    return {"index": 0, "delta": delta, "logprobs": None, "finish_reason": finish_reason}


def _usage(request: Request, reply: ChatReply) -> dict[str, int]:
    read = len(request.prompt) // 4
    written = len(reply.text.split())
    return {"prompt_tokens": read, "completion_tokens": written, "total_tokens": read + written}
