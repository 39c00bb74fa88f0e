"""Run Open WebUI, and send it the requests of its page."""

import os
import subprocess
import uuid
from collections.abc import Generator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import httpx

from parley.system.processes import find_free_port
from parley.testing.waiting import wait_for

SETTINGS = {
    "OFFLINE_MODE": "true",
    "ANONYMIZED_TELEMETRY": "false",
    "DO_NOT_TRACK": "true",
    "ENABLE_OLLAMA_API": "false",
    "ENABLE_OPENAI_API": "false",  # until a test connects it to Parley
    "ENABLE_EVALUATION_ARENA_MODELS": "false",
    "RAG_EMBEDDING_ENGINE": "openai",  # With the next, it needs no model: attachments are sent whole.
    "BYPASS_EMBEDDING_AND_RETRIEVAL": "true",
    "BYPASS_MODEL_ACCESS_CONTROL": "true",  # Every account may use the connection.
    "ENABLE_CHANNELS": "true",
    "ENABLE_AUTOCOMPLETE_GENERATION": "true",
}


@contextmanager
def run_open_webui(folder: Path) -> Generator[httpx.Client]:
    """Run the program that OPEN_WEBUI names, with its data and log in `folder`, and yield a client of it."""
    port = find_free_port()
    command = [os.environ["OPEN_WEBUI"], "serve", "--host", "127.0.0.1", "--port", str(port)]
    environment = SETTINGS | {"PATH": os.environ["PATH"], "HOME": str(folder), "DATA_DIR": str(folder)}
    log = folder / "server.log"

    def is_up() -> bool:
        assert process.poll() is None, log.read_text()
        with suppress(httpx.TransportError):
            return http.get("/health").is_success
        return False

    with (
        log.open("w") as output,
        httpx.Client(base_url=f"http://127.0.0.1:{port}", timeout=120, trust_env=False) as http,
        subprocess.Popen(command, cwd=folder, env=environment, stdout=output, stderr=output) as process,
    ):
        try:
            wait_for(is_up, "Open WebUI is up", 600)
            yield http
        finally:
            process.kill()


@dataclass
class WebUiAccount:
    """Somebody who has signed in to Open WebUI."""

    http: httpx.Client
    token: str

    def call(self, method: str, path: str, **request: Any) -> Any:
        response = self.http.request(method, path, headers={"Authorization": f"Bearer {self.token}"}, **request)
        assert response.is_success, response.text
        return response.json()

    def attach(self, name: str, text: str) -> dict[str, str]:
        """Upload a document, and return it as an item of a message's `files`."""
        files = {"file": (name, text.encode(), "text/plain")}
        stored = self.call("POST", "/api/v1/files/?process_in_background=false", files=files)
        return {"type": "file", "id": stored["id"], "url": stored["id"], "name": name}


@dataclass
class WebUiChat:
    """A saved chat. It gets its `id` with the first message."""

    account: WebUiAccount
    model: str
    files: tuple[dict[str, str], ...] = ()
    id: str = ""

    def say(self, text: str, after: str | None = None) -> dict[str, Any]:
        """Send a message, and return the saved reply. A second message `after` the same reply is an edit."""
        reply_id = str(uuid.uuid4())
        message = {"role": "user", "content": text}
        body = {
            "model": self.model,
            "stream": True,
            "session_id": "page",
            "chat_id": self.id,
            "id": reply_id,
            "parent_id": after,
            "messages": [message],
            "user_message": {**message, "id": str(uuid.uuid4()), "parentId": after, "files": self.files},
            "files": self.files,
        }
        self.id = self.account.call("POST", "/api/chat/completions", json=body)["chat_id"]
        wait_for(lambda: not self.account.call("GET", f"/api/tasks/chat/{self.id}")["task_ids"], "the reply ends")

        reply = self.account.call("GET", f"/api/v1/chats/{self.id}")["chat"]["history"]["messages"][reply_id]
        assert not reply.get("error"), reply
        return reply
