"""A local OpenAI-compatible endpoint whose responses a benchmark controls."""

import json
import threading
from collections.abc import Mapping
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any, Self, override

from parley.llm.tool_calling import encode_call
from parley.ports import ToolCall


class LocalEndpoint(ThreadingHTTPServer):
    """Serves chat completions on a free loopback port inside a `with` block. Subclasses define `answer`."""

    request_queue_size = 128

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)

    @override
    def __enter__(self) -> Self:
        threading.Thread(target=self.serve_forever, daemon=True).start()
        return self

    @override
    def __exit__(self, exc_type: object, exc_val: object, exc_tb: object) -> None:
        self.shutdown()
        self.server_close()

    @property
    def environment(self) -> dict[str, str]:
        """The environment variables that point a Parley server at this endpoint."""
        return {"OPENAI_BASE_URL": f"http://127.0.0.1:{self.server_port}/v1", "OPENAI_API_KEY": "none"}

    def answer(self, request: Mapping[str, Any]) -> str | list[ToolCall] | None:
        """Return the text or the tool calls for a request body, or None to reject it with HTTP 400."""
        raise NotImplementedError


class _Handler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        assert isinstance(self.server, LocalEndpoint)
        request = json.loads(self.rfile.read(int(self.headers["content-length"])))
        if "messages" not in request or (content := self.server.answer(request)) is None:
            self._send(400, "application/json", '{"error": {"message": "unsupported request"}}')
            return
        message: dict[str, object] = {"role": "assistant", "content": content}
        if not isinstance(content, str):
            message |= {"content": None, "tool_calls": list(map(encode_call, content))}
        answer = {"id": "0", "created": 0, "model": request["model"], "object": "chat.completion"}
        choice = {"index": 0, "finish_reason": "stop"}
        if request.get("stream"):
            chunk = json.dumps({**answer, "object": "chat.completion.chunk", "choices": [{**choice, "delta": message}]})
            self._send(200, "text/event-stream", f"data: {chunk}\n\ndata: [DONE]\n\n")
        else:
            self._send(200, "application/json", json.dumps({**answer, "choices": [{**choice, "message": message}]}))

    def _send(self, status: int, media_type: str, body: str) -> None:
        self.send_response(status)
        self.send_header("content-type", media_type)
        self.send_header("content-length", str(len(body)))
        self.end_headers()
        self.wfile.write(body.encode("ascii"))

    @override
    def log_message(self, format: str, *args: object) -> None:
        """Nothing is logged."""
