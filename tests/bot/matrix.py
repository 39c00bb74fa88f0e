"""A real Synapse on 127.0.0.1, whose people are matrix-nio clients that encrypt."""

import asyncio
import base64
import hmac
import json
import mimetypes
import os
import socket
import subprocess
import threading
from collections.abc import Generator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from io import BytesIO
from pathlib import Path
from typing import Any
from uuid import uuid4

import httpx
import nio
from filelock import FileLock
from nio.crypto import decrypt_attachment
from nio.store import SqliteMemoryStore

from evals.temporary_server import wait_until
from parley.system.processes import find_free_port
from parley.testing.bot.network import ChatUser, SeenMessage
from parley.testing.waiting import PATIENCE_S

type _Json = dict[str, Any]

_ROOT = Path(__file__).parents[2]
_SHARED_SECRET = uuid4().hex
_PASSWORD = uuid4().hex
_PAUSE_S = 0.1


class MatrixUser:
    """A `ChatUser`. `create_group` and `open_direct` wait for the bot to join, so it must be running."""

    def __init__(self, network: MatrixNetwork, client: nio.AsyncClient) -> None:
        self.id = client.user_id
        self.client = client
        self.call = network.call
        self._network = network
        self._taps: dict[tuple[str, str], str] = {}
        self._decrypted: dict[str, _Json] = {}
        self._histories: dict[str, tuple[str, list[_Json]]] = {}

    def sync(self) -> None:
        """Catch up with rooms and keys, as an app does all the time."""
        client = self.client
        self.call(client.sync(sync_filter={"room": {"timeline": {"limit": 1}}}))
        if client.should_upload_keys:
            self.call(client.keys_upload())
        if client.should_query_keys:
            self.call(client.keys_query())

    def create_room(self, **options: Any) -> str:
        """Create a room with nio's options, by default encrypted, and invite the bot, without waiting for it."""
        options.setdefault("initial_state", [nio.EnableEncryptionBuilder().as_dict()])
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
        self.sync()
        return [chat for chat, room in self.client.invited_rooms.items() if room.inviter == self._network.bot]

    def follow_invitation(self) -> str:
        chats = wait_until(lambda: self.list_invitations() or None, "the bot's invitation", _PAUSE_S, PATIENCE_S)
        return self.call(self.client.join(chats[0])).room_id

    def send_event(self, chat: str, content: _Json, type: str = "m.room.message") -> str:
        self.sync()
        return self.call(self.client.room_send(chat, type, content, ignore_unverified_devices=True)).event_id

    def send_raw_event(self, chat: str, content: _Json, type: str) -> str:
        """Send an event as it is, also to an encrypted room."""
        method, path, body = nio.Api.room_send(self.client.access_token, chat, type, content, uuid4())
        headers = {"Authorization": f"Bearer {self.client.access_token}"}
        response = self.call(self.client.send(method, path.partition("?")[0], body, headers))
        return self.call(response.json())["event_id"]

    def say(self, chat: str, text: str, reply_to: str = "") -> str:
        relation = {"m.relates_to": {"m.in_reply_to": {"event_id": reply_to}}} if reply_to else {}
        return self.send_event(chat, _type_text(text) | relation)

    def upload(self, chat: str, data: bytes, mimetype: str) -> _Json:
        """Upload a file, encrypted if the chat is, and return the fields by which a message refers to it."""
        self.sync()
        is_encrypted = self.client.rooms[chat].encrypted
        response, keys = self.call(
            self.client.upload(BytesIO(data), mimetype, encrypt=is_encrypted, filesize=len(data))
        )
        location = {"url": response.content_uri}
        return ({"file": keys | location} if keys else location) | {"info": {"mimetype": mimetype}}

    def send_file(self, chat: str, name: str, data: bytes, *, is_voice: bool = False, caption: str = "") -> str:
        mimetype = mimetypes.guess_type(name)[0] or "application/octet-stream"
        content = ({"body": caption, "filename": name} if caption else {"body": name}) | self.upload(
            chat, data, mimetype
        )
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
        for event in self._list_readable_events(chat):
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
        events = self._list_readable_events(chat)
        files = filter(None, (self._download(event["content"]) for event in events))
        return json.dumps([*events, *(data.decode(errors="replace") for _, data in files)], ensure_ascii=False)

    def _list_readable_events(self, chat: str) -> list[_Json]:
        """Tests poll this, so a history is fetched again only if the chat has a new event, such as a redaction."""
        latest = self._network.find_latest_event(self.client, chat)
        fetched_at, events = self._histories.get(chat, ("", []))
        if not latest or fetched_at != latest:
            events = self._network.list_bot_events(self.client, chat)
            self._histories[chat] = latest, events
        return [event | {"content": self._decrypt(event)} for event in events]

    def _decrypt(self, event: _Json) -> _Json:
        """Return an event's content, which stays encrypted if the bot has not shared its key with this user."""
        id = event["event_id"]

        async def decrypt() -> _Json:  # The keys are in the clients' thread.
            return self.client.decrypt_event(nio.Event.parse_event(event)).source["content"]

        if "ciphertext" not in event["content"]:
            return event["content"]
        for needs_key in (False, True):
            if id not in self._decrypted:
                if needs_key:
                    self.sync()
                with suppress(nio.EncryptionError):
                    self._decrypted[id] = self.call(decrypt())
        return self._decrypted.get(id, event["content"])

    def _download(self, content: _Json) -> tuple[str, bytes] | None:
        file = content.get("file", content)
        if "url" not in file:
            return None
        data = self.call(self.client.download(file["url"])).body
        if "key" in file:
            data = decrypt_attachment(data, file["key"]["k"], file["hashes"]["sha256"], file["iv"])
        return content["filename"], data

    def _wait_for_bot(self, chat: str) -> None:
        def find_bot() -> nio.RoomMember | None:
            members = self.call(self.client.joined_members(chat)).members
            return next((member for member in members if member.user_id == self._network.bot), None)

        wait_until(find_bot, "the bot to join", _PAUSE_S, PATIENCE_S)


class MatrixNetwork:
    """A `ChatNetwork`. Its clients have a thread of their own, so that an async test may call them too."""

    reports_deletions = True
    has_threads = False

    def __init__(self, url: str, folder: Path, stack: ExitStack, *, is_limited: bool) -> None:
        self._url = url
        self._folder = folder
        self._stack = stack
        self._loop = asyncio.new_event_loop()
        thread = threading.Thread(target=self._loop.run_forever, daemon=True)
        thread.start()
        stack.callback(self._loop.close)
        stack.callback(thread.join)
        stack.callback(self._loop.call_soon_threadsafe, self._loop.stop)

        admin = httpx.Client(base_url=f"{url}/_synapse/admin/v1", timeout=PATIENCE_S)
        self._admin = stack.enter_context(admin)
        admin.headers["Authorization"] = f"Bearer {self._register_admin()}"

        self._bot = self._register("Parley", nio.AsyncClientConfig(max_timeouts=2, encryption_enabled=False))
        self.bot = self._bot.user_id
        self.settings = {"service": "matrix", "url": url, "token": self._bot.access_token}
        self.limit_bot(is_limited)

    def call(self, request: Any) -> Any:
        response = asyncio.run_coroutine_threadsafe(request, self._loop).result(PATIENCE_S)
        assert not isinstance(response, nio.ErrorResponse), str(response)
        return response

    def build_environment(self, admins: Sequence[str]) -> dict[str, str]:
        fields = {"URL": self.settings["url"], "TOKEN": self.settings["token"], "ADMINS": ",".join(admins)}
        return {f"PARLEY_BOT__MATRIX__{name}": value for name, value in fields.items()}

    def add_user(self, name: str) -> MatrixUser:
        user = MatrixUser(self, self._register(name, nio.AsyncClientConfig(max_timeouts=2, store=SqliteMemoryStore)))
        self._override_limits(user.id)
        user.sync()
        return user

    def count_sent(self, chat: str) -> int:
        # A redacted edit looks like a redacted message, but its sender still sees the transaction's ID.
        types = ("m.room.message", "m.room.encrypted")
        messages = [event for event in self.list_bot_events(self._bot, chat) if event["type"] in types]
        return sum(not message["unsigned"]["transaction_id"].startswith("edit-") for message in messages)

    def count_events(self) -> int:
        """Return how many events of any kind the bot has sent to the chats that it is in."""
        chats = self.call(self._bot.joined_rooms()).rooms
        return sum(len(self.list_bot_events(self._bot, chat)) for chat in chats)

    def list_bot_events(self, reader: nio.AsyncClient, chat: str) -> list[_Json]:
        """Return the bot's events as the server gives them to a reader, oldest first."""
        return self._fetch_events(reader, chat, limit=1000, filter=json.dumps({"senders": [self.bot]}))[::-1]

    def find_latest_event(self, reader: nio.AsyncClient, chat: str) -> str:
        """Return the ID of anybody's latest event that a reader gets, or "" if they get none."""
        return "".join(event["event_id"] for event in self._fetch_events(reader, chat, limit=1))

    def _fetch_events(self, reader: nio.AsyncClient, chat: str, **query: str | int) -> list[_Json]:
        url = f"{self._url}/_matrix/client/v3/rooms/{chat}/messages"
        headers = {"Authorization": f"Bearer {reader.access_token}"}
        return self._admin.get(url, params={"dir": "b", **query}, headers=headers).raise_for_status().json()["chunk"]

    def dump_server(self, chat: str) -> str:
        """Return all that the server holds of a chat: everybody's events as JSON, and every uploaded file."""
        events = self._admin.get(f"rooms/{chat}/messages", params={"limit": 1000}).raise_for_status().json()["chunk"]
        files = [file.read_text(errors="replace") for file in self._folder.glob("media_store/**/*") if file.is_file()]
        return json.dumps([*events, *files], ensure_ascii=False)

    def sign_bot_in(self) -> dict[str, str]:
        """Return the bot's settings with the token of a new device."""
        login = {"type": "m.login.password", "identifier": {"type": "m.id.user", "user": self.bot}}
        response = httpx.post(f"{self._url}/_matrix/client/v3/login", json=login | {"password": _PASSWORD})
        return self.settings | {"token": response.raise_for_status().json()["access_token"]}

    def limit_bot(self, is_limited: bool, per_second: int = 0) -> None:
        """Give the bot Synapse's default rate limits, or its own `per_second`, or lift them as an operator would."""
        if is_limited and not per_second:
            self._admin.delete(f"users/{self.bot}/override_ratelimit").raise_for_status()
        else:
            self._override_limits(self.bot, per_second)

    def _override_limits(self, user: str, per_second: int = 0) -> None:
        limits = {"messages_per_second": per_second, "burst_count": per_second}  # 0 lifts them.
        self._admin.post(f"users/{user}/override_ratelimit", json=limits).raise_for_status()

    def _register(self, name: str, config: nio.AsyncClientConfig) -> nio.AsyncClient:
        client = nio.AsyncClient(self._url, config=config)
        self._stack.callback(lambda: self.call(client.close()))
        self.call(client.register(f"user-{uuid4().hex[:8]}", _PASSWORD))
        self.call(client.set_displayname(name))
        return client

    def _register_admin(self) -> str:
        nonce = self._admin.get("register").json()["nonce"]
        account = {"nonce": nonce, "username": f"admin-{uuid4().hex[:8]}", "password": uuid4().hex}
        mac = hmac.new(_SHARED_SECRET.encode(), "\0".join([*account.values(), "admin"]).encode(), "sha1").hexdigest()
        return self._admin.post("register", json=account | {"admin": True, "mac": mac}).json()["access_token"]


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
    """Return Synapse's settings. Its rate limits are the default ones, except for registering."""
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
        "rc_registration": {"per_second": 10_000, "burst_count": 10_000},
    }


@contextmanager
def run_matrix(folder: Path, *, is_limited: bool = False) -> Generator[MatrixNetwork]:
    """Start Synapse with an account for the bot. Its log is `synapse.log` in the folder.

    Args:
        is_limited: The bot has Synapse's default rate limits. People have none, since a test types faster than they do.
    """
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
        yield MatrixNetwork(url, folder, stack, is_limited=is_limited)
