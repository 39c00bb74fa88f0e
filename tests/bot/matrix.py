"""A real Synapse on 127.0.0.1, whose people are matrix-nio clients."""

import asyncio
import base64
import hmac
import json
import mimetypes
import os
import socket
import subprocess
import threading
from collections.abc import Generator
from contextlib import ExitStack, contextmanager
from io import BytesIO
from pathlib import Path
from typing import Any
from uuid import uuid4

import httpx
import nio
from filelock import FileLock

from evals.temporary_server import wait_until
from parley.system.processes import find_free_port
from tests.bot.network import ChatUser, SeenMessage
from tests.patience import PATIENCE_S

type _Json = dict[str, Any]

_ROOT = Path(__file__).parents[2]
_GENEROUS = {"per_second": 10_000, "burst_count": 10_000}
_SHARED_SECRET = uuid4().hex
_PAUSE_S = 0.1


class MatrixUser:
    """A `ChatUser`. `create_group` and `open_direct` wait for the bot to join, so it must be running."""

    def __init__(self, network: "MatrixNetwork", client: nio.AsyncClient) -> None:
        self.id = client.user_id
        self.client = client
        self.call = network.call
        self._network = network
        self._taps: dict[tuple[str, str], str] = {}

    def create_room(self, **options: Any) -> str:
        """Create a room with nio's options and invite the bot, without waiting for it."""
        return self.call(self.client.room_create(invite=[self._network.bot], **options)).room_id

    def add_member(self, chat: str, other: ChatUser) -> None:
        assert isinstance(other, MatrixUser)
        self.call(self.client.room_invite(chat, other.id))
        self.call(other.client.join(chat))

    def create_group(self, title: str, others: list[ChatUser], *, is_public: bool = False) -> str:
        preset = nio.RoomPreset.public_chat if is_public else nio.RoomPreset.private_chat
        chat = self.create_room(name=title, preset=preset)
        for other in others:
            self.add_member(chat, other)
        self._wait_for_bot(chat)
        return chat

    def open_direct(self) -> str:
        chat = self.create_room(is_direct=True, preset=nio.RoomPreset.trusted_private_chat)
        self._wait_for_bot(chat)
        return chat

    def list_invitations(self) -> list[str]:
        self.call(self.client.sync())
        return [chat for chat, room in self.client.invited_rooms.items() if room.inviter == self._network.bot]

    def follow_invitation(self) -> str:
        chats = wait_until(lambda: self.list_invitations() or None, "the bot's invitation", _PAUSE_S, PATIENCE_S)
        return self.call(self.client.join(chats[0])).room_id

    def send_event(self, chat: str, content: _Json, type: str = "m.room.message") -> str:
        return self.call(self.client.room_send(chat, type, content)).event_id

    def say(self, chat: str, text: str, reply_to: str = "") -> str:
        relation = {"m.relates_to": {"m.in_reply_to": {"event_id": reply_to}}} if reply_to else {}
        return self.send_event(chat, _type_text(text) | relation)

    def upload(self, data: bytes, mimetype: str) -> str:
        response, _ = self.call(self.client.upload(BytesIO(data), mimetype, filesize=len(data)))
        return response.content_uri

    def send_file(self, chat: str, name: str, data: bytes, *, is_voice: bool = False) -> str:
        mimetype = mimetypes.guess_type(name)[0] or "application/octet-stream"
        content: _Json = {"body": name, "url": self.upload(data, mimetype), "info": {"mimetype": mimetype}}
        if is_voice:
            return self.send_event(chat, content | {"msgtype": "m.audio", "org.matrix.msc3245.voice": {}})
        return self.send_event(chat, content | {"msgtype": "m.image" if mimetype.startswith("image/") else "m.file"})

    def edit(self, chat: str, id: str, text: str) -> None:
        relation = {"rel_type": "m.replace", "event_id": id}
        self.send_event(chat, _type_text(f"* {text}") | {"m.new_content": _type_text(text), "m.relates_to": relation})

    def delete(self, chat: str, id: str) -> None:
        self.call(self.client.room_redact(chat, id))

    def tap(self, message: SeenMessage, label: str) -> None:
        assert label in message.buttons, f"{label!r} is not among {message.buttons}"
        if earlier := self._taps.get((message.id, label)):  # Synapse refuses the same reaction twice.
            self.delete(message.chat, earlier)
        relation = {"rel_type": "m.annotation", "event_id": message.id, "key": label}
        self._taps[message.id, label] = self.send_event(message.chat, {"m.relates_to": relation}, "m.reaction")

    def leave(self, chat: str) -> None:
        self.call(self.client.room_leave(chat))

    def read(self, chat: str) -> list[SeenMessage]:
        contents: dict[str, _Json] = {}
        buttons: dict[str, list[str]] = {}
        for event in self._network.list_bot_events(self.client, chat):
            match event["content"]:
                case {"m.relates_to": {"rel_type": "m.annotation", "event_id": id, "key": label}}:
                    buttons.setdefault(id, []).append(label)
                case {"m.relates_to": {"rel_type": "m.replace", "event_id": id}, "m.new_content": content}:
                    if id in contents:
                        contents[id] = content
                case {"msgtype": _}:
                    contents[event["event_id"]] = event["content"]
        return [
            SeenMessage(chat, id, content["body"], tuple(buttons.get(id, ())), self._download(content))
            for id, content in contents.items()
        ]

    def list_popups(self) -> list[str]:
        return []

    def dump(self, chat: str) -> str:
        events = self._network.list_bot_events(self.client, chat)
        files = filter(None, (self._download(event["content"]) for event in events))
        return json.dumps([*events, *(data.decode(errors="replace") for _, data in files)], ensure_ascii=False)

    def _download(self, content: _Json) -> tuple[str, bytes] | None:
        return (content["filename"], self.call(self.client.download(content["url"])).body) if "url" in content else None

    def _wait_for_bot(self, chat: str) -> None:
        def find_bot() -> nio.RoomMember | None:
            members = self.call(self.client.joined_members(chat)).members
            return next((member for member in members if member.user_id == self._network.bot), None)

        wait_until(find_bot, "the bot to join", _PAUSE_S, PATIENCE_S)


class MatrixNetwork:
    """A `ChatNetwork`. Its clients have a thread of their own, so that an async test may call them too."""

    def __init__(self, url: str, stack: ExitStack) -> None:
        self._url = url
        self._stack = stack
        self._loop = asyncio.new_event_loop()
        thread = threading.Thread(target=self._loop.run_forever, daemon=True)
        thread.start()
        stack.callback(self._loop.close)
        stack.callback(thread.join)
        stack.callback(self._loop.call_soon_threadsafe, self._loop.stop)

        self._bot = self.add_user("Parley").client
        self.bot = self._bot.user_id
        self.settings = {"service": "matrix", "url": url, "token": self._bot.access_token}

    def call(self, request: Any) -> Any:
        response = asyncio.run_coroutine_threadsafe(request, self._loop).result(PATIENCE_S)
        assert not isinstance(response, nio.ErrorResponse), str(response)
        return response

    def add_user(self, name: str) -> MatrixUser:
        client = nio.AsyncClient(self._url, config=nio.AsyncClientConfig(max_timeouts=2, encryption_enabled=False))
        self._stack.callback(lambda: self.call(client.close()))
        self.call(client.register(f"user-{uuid4().hex[:8]}", uuid4().hex))
        self.call(client.set_displayname(name))
        return MatrixUser(self, client)

    def count_sent(self, chat: str) -> int:
        # A redacted edit looks like a redacted message, but its sender still sees the transaction's ID.
        messages = [event for event in self.list_bot_events(self._bot, chat) if event["type"] == "m.room.message"]
        return sum(not message["unsigned"]["transaction_id"].startswith("edit-") for message in messages)

    def list_bot_events(self, reader: nio.AsyncClient, chat: str) -> list[_Json]:
        """Return the bot's events as the server gives them to a reader, oldest first."""
        events: list[_Json] = []
        start = None
        while True:
            page = self.call(reader.room_messages(chat, start, limit=1000, message_filter={"senders": [self.bot]}))
            events += self.call(page.transport_response.json())["chunk"]
            if not (start := page.end):
                return events[::-1]

    @contextmanager
    def limit_bot(self) -> Generator[None]:
        """Let the bot send one event a second."""
        url = f"{self._url}/_synapse/admin/v1/users/{self.bot}/override_ratelimit"
        with httpx.Client(headers={"Authorization": f"Bearer {self._register_admin()}"}, timeout=PATIENCE_S) as admin:
            admin.post(url, json={"messages_per_second": 1, "burst_count": 1}).raise_for_status()
            try:
                yield
            finally:
                admin.delete(url).raise_for_status()

    def _register_admin(self) -> str:
        url = f"{self._url}/_synapse/admin/v1/register"
        nonce = httpx.get(url, timeout=PATIENCE_S).json()["nonce"]
        account = {"nonce": nonce, "username": f"admin-{uuid4().hex[:8]}", "password": uuid4().hex}
        mac = hmac.new(_SHARED_SECRET.encode(), "\0".join([*account.values(), "admin"]).encode(), "sha1").hexdigest()
        return httpx.post(url, json=account | {"admin": True, "mac": mac}, timeout=PATIENCE_S).json()["access_token"]


def _type_text(text: str) -> _Json:
    return {"msgtype": "m.text", "body": f"!{text[1:]}" if text.startswith("/") else text}


def _install_synapse() -> Path:
    """Return the Python of Synapse's own environment."""
    cache = _ROOT / ".synapse"
    cache.mkdir(exist_ok=True)
    with FileLock(cache / "install.lock"):
        subprocess.run([_ROOT / "tools/install_synapse.sh"], cwd=_ROOT, check=True)
    return cache / "venv/bin/python"


def _build_config(port: int) -> _Json:
    listener = {"port": port, "bind_addresses": ["127.0.0.1"], "type": "http", "resources": [{"names": ["client"]}]}
    return {
        "server_name": "localhost",
        "report_stats": False,
        "signing_key": f"ed25519 test {base64.b64encode(os.urandom(32)).decode()}",
        "trusted_key_servers": [],
        "listeners": [listener],
        "database": {"name": "sqlite3", "args": {"database": ":memory:"}},
        "enable_registration": True,
        "enable_registration_without_verification": True,
        "registration_shared_secret": _SHARED_SECRET,
        "bcrypt_rounds": 4,
        "caches": {"sync_response_cache_duration": 0},  # Or an old cursor gets its old answer for two minutes.
        "presence": {"enabled": False},
        "rc_joins": {"local": _GENEROUS},
        "rc_invites": dict.fromkeys(("per_room", "per_user", "per_issuer"), _GENEROUS),
        **dict.fromkeys(("rc_message", "rc_registration", "rc_room_creation", "rc_joins_per_room"), _GENEROUS),
    }


@contextmanager
def run_matrix(folder: Path) -> Generator[MatrixNetwork]:
    """Start Synapse with an account for the bot. Its log is `synapse.log` in the folder."""
    command = [_install_synapse(), "-I", "-m", "synapse.app.homeserver", "-c", "synapse.yaml"]
    port = find_free_port()
    url = f"http://127.0.0.1:{port}"
    folder.mkdir(parents=True, exist_ok=True)
    (folder / "synapse.yaml").write_text(json.dumps(_build_config(port)))
    log = folder / "synapse.log"

    with log.open("w") as output, ExitStack() as stack:
        process = stack.enter_context(subprocess.Popen(command, cwd=folder, stdout=output, stderr=output))
        stack.callback(process.kill)

        def probe() -> bool | None:
            assert process.poll() is None, log.read_text()
            with socket.socket() as connection:
                return connection.connect_ex(("127.0.0.1", port)) == 0 or None

        wait_until(probe, "Synapse", _PAUSE_S, PATIENCE_S)
        yield MatrixNetwork(url, stack)
