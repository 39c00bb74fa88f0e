"""A server on 127.0.0.1 that speaks Slack's Web API and Socket Mode, for one app that is installed from the manifest.

It enforces what Slack publishes: each method's scopes and rate limit, and the sizes of messages and blocks. It differs
in two ways. Slack gives no number for a burst, so those here are ours. And Slack repeats an event at once, after one
minute and after five, whereas here an app gets what it has missed as soon as it connects.

Sources: https://docs.slack.dev/reference/methods, https://docs.slack.dev/apis/web-api/rate-limits,
https://docs.slack.dev/reference/block-kit, https://docs.slack.dev/apis/events-api/using-socket-mode
"""

import asyncio
import json
import math
import time
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import datetime
from itertools import count
from pathlib import Path
from typing import Any, NamedTuple

import yaml
from aiohttp import web

from parley.testing.server import JUNE

type Json = dict[str, Any]

MANIFEST = yaml.safe_load((Path(__file__).parents[1] / "manifest.yaml").read_text())
BOT, BOT_TOKEN, APP_TOKEN, TEAM = "UPARLEY", "bot-token", "app-token", "T1"
ACKNOWLEDGE_S = 3


class Limit(NamedTuple):
    per_minute: int
    burst: int


TIER_1, TIER_3, TIER_4 = Limit(1, 5), Limit(50, 50), Limit(100, 100)
PER_CHANNEL = Limit(60, 5)

METHODS = {  # {kind} is the kind of the conversation: channels, groups or im.
    "apps.connections.open": (TIER_1, ""),
    "auth.test": (Limit(600, 600), ""),
    "chat.delete": (TIER_3, "chat:write"),
    "chat.postEphemeral": (TIER_4, "chat:write"),
    "chat.postMessage": (PER_CHANNEL, "chat:write"),
    "chat.update": (TIER_3, "chat:write"),
    "conversations.history": (TIER_3, "{kind}:history"),
    "conversations.info": (TIER_3, "{kind}:read"),
    "conversations.members": (TIER_4, "{kind}:read"),
    "conversations.open": (TIER_3, "im:write"),
    "conversations.replies": (TIER_3, "{kind}:history"),
    "files.completeUploadExternal": (TIER_4, "files:write"),
    "files.delete": (TIER_3, "files:write"),
    "files.getUploadURLExternal": (TIER_4, "files:write"),
    "files.info": (TIER_4, "files:read"),
    "users.info": (TIER_4, "users:read"),
}
EVENT_SCOPES = {
    "app_home_opened": "",
    "member_left_channel": "groups:read",
    "message.channels": "channels:history",
    "message.groups": "groups:history",
    "message.im": "im:history",
}


class SlackError(Exception):
    """Its argument is the error code with which a method answers."""


@dataclass
class Conversation:
    id: str
    kind: str  # channels, groups or im
    members: list[str]
    info: Json = field(default_factory=dict)
    messages: dict[str, Json] = field(default_factory=dict)  # by timestamp
    bot_posts: int = 0


class SlackServer:
    """All of it runs in one event loop.

    Attributes:
        page_size: The most items on a page. Slack may return fewer than were asked for.
        faults: Answers that replace those to a method's next calls.
        calls: How often each method was called, and `limited` how often that was too often.
        pending: The events that the app has yet to acknowledge, by their ID.
        transcript: Every version of every message, as its conversation, a note and the message.
    """

    def __init__(self) -> None:
        self.url = ""
        self.scopes: list[str] = list(MANIFEST["oauth_config"]["scopes"]["bot"])
        self.users: dict[str, Json] = {BOT: {"id": BOT, "is_bot": True, "profile": {"real_name": "parley"}}}
        self.conversations: dict[str, Conversation] = {}
        self.files: dict[str, Json] = {}
        self.contents: dict[str, bytes] = {}
        self.ephemerals: list[Json] = []
        self.transcript: list[tuple[str, str, Json]] = []
        self.page_size = 100
        self.faults: dict[str, list[web.Response]] = {}
        self.calls: Counter[str] = Counter()
        self.limited: Counter[str] = Counter()
        self.events: list[Json] = []
        self.pending: dict[str, Json] = {}
        self.sockets: list[web.WebSocketResponse] = []
        self.tickets: set[str] = set()
        self._numbers = count(1)
        self._full_at: dict[tuple[str, str], float] = {}
        self._outbox: asyncio.Queue[Json] = asyncio.Queue()
        self._envelopes: dict[str, str] = {}  # the event in each

    async def start(self) -> None:
        app = web.Application(client_max_size=2**26)
        app.router.add_route("*", "/api/{method}", self._serve_method)
        app.router.add_get("/link", self._serve_socket)
        app.router.add_post("/upload/{file}", self._serve_upload)
        app.router.add_get("/download/{file}", self._serve_download)
        self._runner = web.AppRunner(app, access_log=None, shutdown_timeout=0.1)
        await self._runner.setup()
        await web.TCPSite(self._runner, "127.0.0.1", 0).start()
        self.url = f"http://127.0.0.1:{self._runner.addresses[0][1]}"
        self._delivery = asyncio.create_task(self._deliver())

    async def stop(self) -> None:
        self._delivery.cancel()
        await self._runner.cleanup()

    def make_id(self, letter: str) -> str:
        return f"{letter}{next(self._numbers):08}"

    def make_ts(self) -> str:
        """Return a later timestamp. The clock all but stands still, at the time of a test server's."""
        return f"{datetime.fromisoformat(JUNE).timestamp():.0f}.{next(self._numbers):06}"

    # What happens in a workspace

    def add_message(self, chat: Conversation, **fields: Any) -> Json:
        message = {"type": "message", "ts": self.make_ts()} | {name: value for name, value in fields.items() if value}
        if parent := chat.messages.get(message.get("thread_ts", "")):
            parent["thread_ts"] = parent["ts"]
        else:
            message.pop("thread_ts", None)
        chat.messages[message["ts"]] = message
        self.transcript.append((chat.id, "new", dict(message)))
        self.publish_message(chat, message | {"event_ts": message["ts"]})
        return message

    def change_message(self, chat: Conversation, ts: str, **fields: Any) -> None:
        previous = chat.messages[ts]
        chat.messages[ts] = previous | fields
        self.transcript.append((chat.id, "changed", chat.messages[ts]))
        change = {"subtype": "message_changed", "message": chat.messages[ts], "previous_message": previous}
        self.publish_message(chat, change)

    def remove_message(self, chat: Conversation, ts: str) -> None:
        if any(other.get("thread_ts") == ts != other["ts"] for other in chat.messages.values()):
            blank = {"text": "This message was deleted.", "blocks": [], "files": [], "bot_id": None}
            self.change_message(chat, ts, subtype="tombstone", user="USLACKBOT", **blank)
        else:
            deletion = {"subtype": "message_deleted", "deleted_ts": ts, "previous_message": chat.messages.pop(ts)}
            self.publish_message(chat, deletion)

    def add_file(self, name: str, content: bytes, user: str) -> str:
        id = self.make_id("F")
        self.files[id] = {"id": id, "name": name, "size": len(content), "user": user}
        self.files[id]["url_private_download"] = f"{self.url}/download/{id}"
        self.contents[id] = content
        return id

    def open_direct(self, user: str) -> Conversation:
        id = f"D{user[1:]}"
        return self.conversations.setdefault(id, Conversation(id, "im", [user, BOT]))

    # Socket Mode

    def publish_message(self, chat: Conversation, event: Json) -> None:
        if BOT in chat.members:
            self.publish(f"message.{chat.kind}", {"type": "message", "channel": chat.id} | event)

    def publish(self, subscription: str, event: Json) -> None:
        """Send the app an event, if it has subscribed to it and has its scope."""
        is_subscribed = subscription in MANIFEST["settings"]["event_subscriptions"]["bot_events"]
        if is_subscribed and EVENT_SCOPES[subscription] in ("", *self.scopes):
            event = json.loads(json.dumps({"type": subscription, "event_ts": self.make_ts()} | event))
            payload = {"type": "event_callback", "team_id": TEAM, "event_id": self.make_id("Ev"), "event": event}
            self.events.append(payload)
            self.send_event(payload)

    def send_event(self, payload: Json, attempt: int = 0) -> None:
        self.pending[payload["event_id"]] = payload
        envelope = {"type": "events_api", "envelope_id": self.make_id("E"), "retry_attempt": attempt}
        self._envelopes[envelope["envelope_id"]] = payload["event_id"]
        self._outbox.put_nowait(envelope | {"payload": payload})
        if attempt == 0:
            asyncio.get_running_loop().call_later(ACKNOWLEDGE_S, self._repeat, payload["event_id"])

    def send_interaction(self, payload: Json) -> None:
        """Send the app a click. Slack never repeats one: its user sees a warning sign."""
        if MANIFEST["settings"]["interactivity"]["is_enabled"]:
            self._outbox.put_nowait({"type": "interactive", "envelope_id": self.make_id("E"), "payload": payload})

    def ask_to_reconnect(self) -> None:
        self._outbox.put_nowait({"type": "disconnect", "reason": "refresh_requested"})

    def _repeat(self, id: str) -> None:
        if id in self.pending:
            self.send_event(self.pending[id], attempt=1)

    async def _deliver(self) -> None:
        while envelope := await self._outbox.get():
            for socket in self.sockets[-1:]:
                try:
                    await socket.send_json(envelope)
                except ConnectionError:
                    continue

    async def _serve_socket(self, request: web.Request) -> web.StreamResponse:
        if request.query["ticket"] not in self.tickets or not MANIFEST["settings"]["socket_mode_enabled"]:
            return web.Response(status=401)
        self.tickets.remove(request.query["ticket"])
        socket = web.WebSocketResponse()
        await socket.prepare(request)
        await socket.send_json({"type": "hello", "num_connections": len(self.sockets) + 1})
        self.sockets.append(socket)
        try:
            for id in list(self.pending):
                self._repeat(id)
            async for answer in socket:
                if answer.type == web.WSMsgType.TEXT:
                    self.pending.pop(self._envelopes.get(answer.json()["envelope_id"], ""), None)
        finally:
            self.sockets.remove(socket)
        return socket

    # The Web API

    async def _serve_method(self, request: web.Request) -> web.Response:
        name = request.match_info["method"]
        body = await request.json() if request.content_type == "application/json" else await request.post()
        arguments = {**request.query, **body}
        self.calls[name] += 1
        if self.faults.get(name):
            return self.faults[name].pop(0)

        try:
            self._authorise(name, request.headers.get("Authorization", ""), arguments)
            if wait_s := self._count_call(name, arguments.get("channel", "")):
                self.limited[name] += 1
                headers = {"Retry-After": str(math.ceil(wait_s))}
                return web.json_response({"ok": False, "error": "ratelimited"}, status=429, headers=headers)
            result = {"ok": True} | getattr(self, "_" + name.replace(".", "_").lower())(arguments)
        except SlackError as error:
            result = {"ok": False, "error": str(error)}
        return web.json_response(result, headers={"x-oauth-scopes": ",".join(self.scopes)})

    def _authorise(self, method: str, authorization: str, arguments: Json) -> None:
        if method not in METHODS:
            raise SlackError("unknown_method")
        if authorization not in (f"Bearer {BOT_TOKEN}", f"Bearer {APP_TOKEN}"):
            raise SlackError("invalid_auth")
        if authorization.endswith(APP_TOKEN) != (method == "apps.connections.open"):
            raise SlackError("not_allowed_token_type")
        _, scope = METHODS[method]
        kind = self._find_conversation(arguments).kind if "{kind}" in scope else ""
        if scope and scope.format(kind=kind) not in self.scopes:
            raise SlackError("missing_scope")

    def _count_call(self, method: str, channel: str) -> float:
        """Take a token from the method's bucket and return 0, or return the seconds until it has one."""
        limit, _ = METHODS[method]
        bucket = (method, channel if limit is PER_CHANNEL else "")
        now, interval_s = time.monotonic(), 60 / limit.per_minute
        full_at = max(self._full_at.get(bucket, now), now) + interval_s
        if (wait_s := full_at - now - limit.burst * interval_s) > 0:
            return wait_s
        self._full_at[bucket] = full_at
        return 0

    def _find_conversation(self, arguments: Json) -> Conversation:
        chat = self.conversations.get(arguments["channel"])
        if chat is None or (BOT not in chat.members and chat.kind != "channels"):
            raise SlackError("channel_not_found")
        return chat

    def _find_own_message(self, arguments: Json, refusal: str) -> tuple[Conversation, str]:
        chat = self._find_conversation(arguments)
        message = chat.messages.get(arguments["ts"])
        if message is None or message.get("subtype") == "tombstone":
            raise SlackError("message_not_found")
        if message["user"] != BOT:
            raise SlackError(refusal)
        return chat, message["ts"]

    def _find_file(self, id: str) -> Json:
        if id not in self.files:
            raise SlackError("file_not_found")
        return self.files[id]

    def _build_page(self, name: str, items: list[Any], arguments: Json) -> Json:
        start = int(arguments.get("cursor") or 0)
        end = start + min(int(arguments.get("limit", 100)), self.page_size)
        return {name: items[start:end], "response_metadata": {"next_cursor": str(end) if end < len(items) else ""}}

    def _apps_connections_open(self, _: Json) -> Json:
        ticket = self.make_id("K")
        self.tickets.add(ticket)
        return {"url": f"{self.url.replace('http', 'ws')}/link?ticket={ticket}"}

    def _auth_test(self, _: Json) -> Json:
        return {"user_id": BOT, "bot_id": "B1", "user": "parley", "team_id": TEAM}

    def _chat_postmessage(self, arguments: Json) -> Json:
        chat = self._find_conversation(arguments)
        content = check_content(arguments)
        chat.bot_posts += 1
        message = self.add_message(
            chat,
            user=BOT,
            bot_id="B1",
            thread_ts=arguments.get("thread_ts"),
            subtype="thread_broadcast" if arguments.get("reply_broadcast") else None,
            unfurls=arguments.get("unfurl_links", False) or arguments.get("unfurl_media", True),
            **content,
        )
        return {"channel": chat.id, "ts": message["ts"], "message": message}

    def _chat_postephemeral(self, arguments: Json) -> Json:
        chat = self._find_conversation(arguments)
        if arguments["user"] not in chat.members:
            raise SlackError("user_not_in_channel")
        message = check_content(arguments) | {
            "user": BOT,
            "ts": self.make_ts(),
            "thread_ts": arguments.get("thread_ts"),
        }
        self.ephemerals.append(message | {"reader": arguments["user"], "channel": chat.id})
        self.transcript.append((chat.id, f"only for {arguments['user']}", message))
        return {"message_ts": message["ts"]}

    def _chat_update(self, arguments: Json) -> Json:
        chat, ts = self._find_own_message(arguments, "cant_update_message")
        content = check_content(arguments)
        if "file_ids" in arguments:
            content["files"] = [self._find_file(id) for id in arguments["file_ids"].split(",")]
        self.change_message(chat, ts, **content)
        return {"channel": chat.id, "ts": ts}

    def _chat_delete(self, arguments: Json) -> Json:
        self.remove_message(*self._find_own_message(arguments, "cant_delete_message"))
        return {}

    def _conversations_history(self, arguments: Json) -> Json:
        messages = self._find_conversation(arguments).messages.values()
        outside_threads = [message for message in messages if message.get("thread_ts", message["ts"]) == message["ts"]]
        return self._build_page("messages", list(select_period(outside_threads, arguments))[::-1], arguments)

    def _conversations_replies(self, arguments: Json) -> Json:
        """Return a message and, if it starts a thread, the replies. That message comes whatever the period."""
        messages = self._find_conversation(arguments).messages
        if (first := messages.get(arguments["ts"])) is None:
            raise SlackError("thread_not_found")
        replies = [message for message in messages.values() if message.get("thread_ts") == first["ts"] != message["ts"]]
        return self._build_page("messages", [first, *select_period(replies, arguments)], arguments)

    def _conversations_info(self, arguments: Json) -> Json:
        chat = self._find_conversation(arguments)
        return {"channel": {"id": chat.id, "is_private": chat.kind != "channels", "is_ext_shared": False} | chat.info}

    def _conversations_members(self, arguments: Json) -> Json:
        return self._build_page("members", self._find_conversation(arguments).members, arguments)

    def _conversations_open(self, arguments: Json) -> Json:
        return {"channel": {"id": self.open_direct(arguments["users"]).id}}

    def _files_getuploadurlexternal(self, arguments: Json) -> Json:
        id = self.add_file(arguments["filename"], b"", BOT)
        return {"file_id": id, "upload_url": f"{self.url}/upload/{id}"}

    def _files_completeuploadexternal(self, arguments: Json) -> Json:
        return {"files": [self._find_file(file["id"]) for file in json.loads(arguments["files"])]}

    def _files_delete(self, arguments: Json) -> Json:
        if self._find_file(arguments["file"])["user"] != BOT:
            raise SlackError("cant_delete_file")
        del self.files[arguments["file"]]
        return {}

    def _files_info(self, arguments: Json) -> Json:
        return {"file": self._find_file(arguments["file"])}

    def _users_info(self, arguments: Json) -> Json:
        if arguments["user"] not in self.users:
            raise SlackError("user_not_found")
        return {"user": self.users[arguments["user"]]}

    async def _serve_upload(self, request: web.Request) -> web.Response:
        self.contents[request.match_info["file"]] = await request.read()
        return web.Response(text="OK")

    async def _serve_download(self, request: web.Request) -> web.Response:
        if request.headers.get("Authorization") != f"Bearer {BOT_TOKEN}" or "files:read" not in self.scopes:
            return web.Response(status=403)
        return web.Response(body=self.contents[request.match_info["file"]])


def select_period(messages: list[Json], arguments: Json) -> Iterator[Json]:
    oldest, latest = float(arguments.get("oldest", 0)), float(arguments.get("latest", math.inf))
    for message in messages:
        at = float(message["ts"])
        if oldest < at < latest or (arguments.get("inclusive") in ("1", "true") and at in (oldest, latest)):
            yield message


def check_content(arguments: Json) -> Json:
    """Return a message's text and blocks, if they are within Slack's limits."""
    text, blocks = arguments.get("text", ""), arguments.get("blocks", [])
    if len(text) > 4000:
        raise SlackError("msg_too_long")
    if len(blocks) > 50 or not are_unique(blocks, "block_id") or not all(map(is_valid, blocks)):
        raise SlackError("invalid_blocks")
    return {"text": text, "blocks": blocks}


def is_valid(part: Json) -> bool:
    match part:
        case {"type": "section", "text": {"text": text}}:
            return 0 < len(text) <= 3000
        case {"type": "actions", "elements": elements}:
            return 0 < len(elements) <= 25 and are_unique(elements, "action_id") and all(map(is_valid, elements))
        case {"type": "button", "action_id": id, "text": {"type": "plain_text", "text": label}}:
            return 0 < len(label) <= 75 and len(id) <= 255
        case {"type": "rich_text" | "rich_text_section", "elements": elements}:
            return all(map(is_valid, elements))
        case {"type": "text", "text": words} | {"type": "link", "url": words}:
            return bool(words) and part.get("style", {}).keys() <= {"bold", "italic", "strike", "code"}
    return False


def are_unique(parts: list[Json], name: str) -> bool:
    ids = [part[name] for part in parts if name in part]
    return len(ids) == len(set(ids))
