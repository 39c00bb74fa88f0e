"""Matrix through matrix-nio, without encryption. A button is the bot's own reaction, which a user repeats to tap it.

All state is on the homeserver. The account's `m.direct` lists a direct chat before both are in it, and for ever, so
that it is never taken for a group.
"""

import asyncio
import json
import mimetypes
import re
from collections.abc import AsyncGenerator, Awaitable, Generator
from contextlib import asynccontextmanager, contextmanager, suppress
from dataclasses import dataclass
from functools import partial
from io import BytesIO
from typing import Any
from urllib.parse import quote, urlencode
from uuid import uuid4

import aiohttp
import nio

from parley.settings.groups import BotSettings
from serving.bot.messenger import ChatFile, ChatOutage, ChatRefusal, Incoming, Messenger, Outgoing, identify_button

type _Json = dict[str, Any]

_POLL_MS = 20_000
_NOTHING = {"not_types": ["*"]}
_SYNC_FILTER = json.dumps({"presence": _NOTHING, "account_data": _NOTHING, "room": {"ephemeral": _NOTHING}})
_REPLY_FALLBACK = re.compile(r"\A> (\* )?<@.*\n(>.*\n)*\n?")
_ENCRYPTED_GROUP = "I cannot read an encrypted room. Create a private room without encryption, and invite me to it."
_ENCRYPTED_DIRECT = "I cannot read an encrypted chat. Please write in the unencrypted one to which I have invited you."
_NOT_PRIVATE = "I write in a direct chat only while you and I, and nobody else, can read it. Please start a new one."
_PUBLIC = "This room is open to others. Make it invite-only, with a history that only members can read."


@dataclass(frozen=True)
class _MatrixRoom:
    """A room now. `state` has contents by event type and state key. `partner` is a direct chat's user, or ""."""

    id: str
    partner: str
    state: dict[tuple[str, str], _Json]

    def get(self, type: str, field: str, key: str = "") -> str:
        return str(self.state.get((f"m.room.{type}", key), {}).get(field) or "")

    @property
    def people(self) -> set[str]:
        return {key for _, key in self.state if self.get("member", "membership", key) in ("join", "invite")}

    @property
    def is_encrypted(self) -> bool:
        return ("m.room.encryption", "") in self.state

    @property
    def is_public(self) -> bool:
        is_open = self.get("join_rules", "join_rule") in ("public", "restricted", "knock_restricted")
        return is_open or self.get("history_visibility", "history_visibility") == "world_readable"

    def find_refusal(self, bot: str) -> str:
        """Return why the bot does not write here, or ""."""
        if self.is_encrypted:
            return _ENCRYPTED_DIRECT if self.partner else _ENCRYPTED_GROUP
        return _NOT_PRIVATE if self.partner and (self.is_public or self.people != {bot, self.partner}) else ""


class MatrixMessenger:
    """The `Messenger` of a Matrix account."""

    prefix = "!"  # Clients keep "/" for their own commands.
    max_length = max_caption = 4000  # An event has at most 64 KiB, and an edit holds the text three times.
    reports_deletions = shows_taps = True

    def __init__(self, client: nio.AsyncClient, address: str) -> None:
        self.address = address
        self._client: Any = client  # nio's decorators make its coroutines look like async generators.
        self._directs_path = f"v3/user/{_escape(address)}/account_data/m.direct"
        self._directs_lock = asyncio.Lock()

    async def receive(self, cursor: str) -> tuple[list[Incoming], str]:
        """Accept invitations, and return what people did. The bot's own removal is a `left` with its `address`."""
        sync = await self._request("v3/sync", since=cursor, timeout=_POLL_MS, filter=_SYNC_FILTER)
        rooms = sync.get("rooms", {})
        for chat, invitation in rooms.get("invite", {}).items():
            await self._accept_invitation(chat, invitation["invite_state"]["events"])

        incoming: list[Incoming] = []
        for chat, update in (rooms.get("join", {}) | rooms.get("leave", {})).items():
            room = await self._fetch_room(chat)
            for event in await self._fill_gap(chat, update.get("timeline", {}), cursor):
                with suppress(ChatRefusal):  # Such as the edit of a message that the bot may not see.
                    if room.find_refusal(self.address):
                        await self._explain_refusal(room, event)
                    if action := await self._read_event(room, event):
                        incoming.append(action)
        return incoming, sync["next_batch"]

    async def send(self, chat: str, message: Outgoing, nonce: str) -> str:
        """Send a message and its buttons. Refuses an encrypted room, and a direct chat that others could read."""
        await self._check_writable(chat)
        content = {"msgtype": "m.text"} | _format_text(message)
        if message.file:
            name, data = message.file
            mimetype = mimetypes.guess_type(name)[0] or "application/octet-stream"
            with _report_outage():
                upload, _ = await self._client.upload(BytesIO(data), mimetype, name, filesize=len(data))
                url = json.loads(await _read_body(upload.transport_response))["content_uri"]
            info = {"mimetype": mimetype, "size": len(data)}
            content |= {"msgtype": "m.file", "body": message.text or name, "filename": name, "url": url, "info": info}

        id = (await _call(self._client.room_send(chat, "m.room.message", content, nonce)))["event_id"]
        for label in message.buttons:
            await self._add_button(chat, id, label, f"{nonce}-{identify_button(label)}")
        return id

    async def edit(self, chat: str, id: str, message: Outgoing) -> None:
        """Change whatever differs. Refuses what `send` does, and a deleted message."""
        await self._check_writable(chat)
        original = (await self._fetch_event(chat, id))["content"]
        if not original:
            raise ChatRefusal("The message has been deleted.")

        content = original | _format_text(message)
        edits = await self._list_own_relations(chat, id, "m.replace")
        if content != (edits[0]["content"]["m.new_content"] if edits else original):
            edit = {"msgtype": "m.text", "body": f"* {message.text}", "m.mentions": {}, "m.new_content": content}
            relation = {"m.relates_to": {"rel_type": "m.replace", "event_id": id}}
            await _call(self._client.room_send(chat, "m.room.message", edit | relation, f"edit-{uuid4()}"))

        reactions = await self._list_own_relations(chat, id, "m.annotation")
        buttons = {reaction["content"]["m.relates_to"]["key"]: reaction["event_id"] for reaction in reactions}
        for label in buttons.keys() - message.buttons:
            await _call(self._client.room_redact(chat, buttons[label]))
        for label in dict.fromkeys(message.buttons):
            if label not in buttons:
                await self._add_button(chat, id, label)

    async def delete(self, chat: str, id: str) -> None:
        """Redact a message last, since its edits stay readable but can no longer be found through it."""
        if (await self._fetch_event(chat, id))["content"]:
            edits = await self._list_own_relations(chat, id, "m.replace")
        else:  # A moderator may have redacted it, and left the edits.
            edits = await self._search_edits(chat, id)
        for event in edits + await self._list_own_relations(chat, id, "m.annotation"):
            await _call(self._client.room_redact(chat, event["event_id"]))
        await _call(self._client.room_redact(chat, id, tx_id=f"delete-{id}"))

    async def check_group(self, chat: str) -> str:
        """Return the name of a room that is invite-only, unencrypted and has never been a direct chat."""
        room = await self._check_writable(chat)
        if room.partner or self.address not in room.people:
            raise ChatRefusal("This is not a group that I am in. Create a private room, and invite me to it.")
        if room.is_public:
            raise ChatRefusal(_PUBLIC)
        return room.get("name", "name") or "Matrix room"

    async def is_member(self, chat: str, user: str) -> bool:
        """Return whether both the user and the bot are in a room: after leaving, the bot sees its old members."""
        room = await self._fetch_room(chat)
        return all(room.get("member", "membership", member) == "join" for member in (user, self.address))

    async def count_members(self, chat: str) -> int:
        """Return how many users are in a room or invited to it, without this bot."""
        return len((await self._fetch_room(chat)).people - {self.address})

    async def answer_tap(self, tap: Incoming, text: str) -> bool:
        """Return False, since Matrix shows nothing to one member alone."""
        return False

    async def invite(self, tap: Incoming) -> None:
        """Invite the user to a new direct chat, unless they are in a usable one or invited to it."""
        await self._open_direct(tap.user)

    async def _open_direct(self, user: str) -> None:
        async with self._directs_lock:
            for chat in (await self._fetch_directs()).get(user, []):
                if not (await self._fetch_room(chat)).find_refusal(self.address):
                    return

            # Only the bot may invite others, or turn encryption on.
            creation = self._client.room_create(preset=nio.RoomPreset.private_chat, power_level_override={"invite": 50})
            chat = (await _call(creation))["room_id"]
            await self._record_direct(chat, user)
            invitation = {"membership": "invite", "is_direct": True}
            await _call(self._client.room_put_state(chat, "m.room.member", invitation, user))

    async def _accept_invitation(self, chat: str, state: list[_Json]) -> None:
        for event in state:
            if event.get("state_key") == self.address and event.get("content", {}).get("is_direct"):
                async with self._directs_lock:
                    await self._record_direct(chat, event["sender"])
        try:
            await _call(self._client.join(chat))
        except (ChatRefusal, ChatOutage):
            # The inviter's server must not hold up all chats. If ours is down, this fails too, and all is repeated.
            with suppress(ChatRefusal):
                await _call(self._client.room_leave(chat))

    async def _fill_gap(self, chat: str, timeline: _Json, cursor: str) -> list[_Json]:
        """Return all of a room's events since the cursor or the bot's entry, whichever is later."""
        events = timeline.get("events", [])
        start = timeline.get("limited") and timeline.get("prev_batch")
        with suppress(ChatRefusal):  # A banned bot may read no history.
            while start and self.address not in map(_find_newcomer, events):
                query = {"from": start, "to": cursor, "dir": "b", "limit": 100}
                page = await self._request(f"v3/rooms/{_escape(chat)}/messages", **query)
                events, start = page["chunk"][::-1] + events, page.get("end")
        entries = [index for index, event in enumerate(events) if _find_newcomer(event) == self.address]
        return events[max(entries, default=0) :]

    async def _explain_refusal(self, room: _MatrixRoom, event: _Json) -> None:
        """Say why the bot is silent: on meeting encryption, or when addressed in a direct chat that is not private."""
        if room.is_encrypted:
            is_due = event["type"] == "m.room.encryption" or _find_newcomer(event) == self.address
        else:
            is_due = event["type"] == "m.room.message" and event["sender"] == room.partner
        if is_due:
            if room.is_encrypted and room.partner:
                with suppress(ChatOutage):  # Their server must not hold up all chats.
                    await self._open_direct(room.partner)
            notice = {"msgtype": "m.notice", "body": room.find_refusal(self.address), "m.mentions": {}}
            await _call(self._client.room_send(room.id, "m.room.message", notice, f"refusal-{room.is_encrypted}"))

    async def _read_event(self, room: _MatrixRoom, event: _Json) -> Incoming | None:
        """Translate an event. Its content is matched by shape, since a client may send any JSON."""
        id, sender = event["event_id"], event["sender"]

        def build(user: str, **fields: Any) -> Incoming | None:
            if room.partner and (user != room.partner or room.find_refusal(self.address)):
                return None
            name = room.get("member", "displayname", user) or user
            return Incoming(id=id, chat=room.id, is_direct=bool(room.partner), user=user, name=name, **fields)

        match event:
            case {"type": "m.room.member", "state_key": user, "content": {"membership": "leave" | "ban"}}:
                return build(user, kind="left") if _get_old_membership(event) == "join" and not room.partner else None
            case {"type": "m.room.member"} if room.partner and _find_newcomer(event):
                is_creation = sender == self.address and not _get_old_membership(event)
                is_start = sender in (self.address, room.partner) and not is_creation
                return build(room.partner, kind="message", message=id, text="/start") if is_start else None
            case _ if sender == self.address:
                return None
            case {"type": "m.reaction", "content": {"m.relates_to": {"event_id": str(target), "key": str(label)}}}:
                is_label = any(map(str.isalnum, label))  # An emoji is just a reaction.
                if is_label and (await self._fetch_event(room.id, target))["sender"] == self.address:
                    return build(sender, kind="tap", message=target, text=identify_button(label))
            case {"type": "m.room.redaction"}:
                original = await self._fetch_event(room.id, str(event.get("redacts", event["content"].get("redacts"))))
                author = original["sender"]  # It is their message, also if a moderator deletes it.
                if original["type"] == "m.room.message" and not original["content"] and author != self.address:
                    return build(author, kind="deletion", message=original["event_id"])
            case {"content": {"m.relates_to": {"rel_type": "m.replace", "event_id": str(target)}} as content}:
                original = await self._fetch_event(room.id, target)
                fields = self._read_content(content.get("m.new_content"), _find_reply(original["content"]))
                if fields and original["content"] and original["sender"] == sender:  # Servers relay anybody's edit.
                    return build(sender, kind="edit", message=target, **fields)
            case {"type": "m.room.message", "content": content}:
                if fields := self._read_content(content, _find_reply(content)):
                    return build(sender, kind="message", message=id, **fields)
        return None

    def _read_content(self, content: Any, reply_to: str) -> _Json:
        """Return a message's fields of `Incoming`, or none if it is another bot's notice or of an unknown type."""
        match content:
            case {"msgtype": "m.text" | "m.emote", "body": str(body)}:
                text, download = body, None
            case {"msgtype": "m.file" | "m.image" | "m.audio" | "m.video", "body": str(body), "url": str(url)}:
                text = "" if content.get("filename", body) == body else body
                download = partial(self._download, url, str(content.get("filename") or body))
            case _:
                return {}
        text = _REPLY_FALLBACK.sub("", text) if reply_to else text
        return {"text": re.sub(r"\A!(?=[a-zA-Z])", "/", text), "reply_to": reply_to, "download": download}

    async def _download(self, url: str, name: str) -> ChatFile:
        if not re.fullmatch(r"mxc://\w[\w.:-]*/[\w-]+", url):
            raise ChatRefusal("I cannot find this file. Please send it again.")
        with _report_outage():
            response: Any = (await self._client.download(url)).transport_response
            data = await _read_body(response)
        # A voice note may be called just "Voice message", and not every system's table knows Ogg.
        extension = ".ogg" if response.content_type == "audio/ogg" else mimetypes.guess_extension(response.content_type)
        return ChatFile(name if "." in name else name + (extension or ""), data)

    async def _check_writable(self, chat: str) -> _MatrixRoom:
        room = await self._fetch_room(chat)
        if refusal := room.find_refusal(self.address):
            raise ChatRefusal(refusal)
        return room

    async def _add_button(self, chat: str, id: str, label: str, nonce: str | None = None) -> None:
        content = {"m.relates_to": {"rel_type": "m.annotation", "event_id": id, "key": label}}
        await _call(self._client.room_send(chat, "m.reaction", content, nonce))

    async def _list_own_relations(self, chat: str, id: str, relation: str) -> list[_Json]:
        """Return the bot's edits of a message, or its reactions to it, newest first."""
        path = f"v1/rooms/{_escape(chat)}/relations/{_escape(id)}/{relation}"
        pages = [await self._request(path, limit=100)]
        while start := pages[-1].get("next_batch"):
            pages.append(await self._request(path, **{"from": start, "limit": 100}))
        return [
            event for page in pages for event in page["chunk"] if event["sender"] == self.address and event["content"]
        ]

    async def _search_edits(self, chat: str, id: str) -> list[_Json]:
        """Find the bot's edits of a message by reading its own messages back to that one."""
        query = {
            "dir": "b",
            "limit": 100,
            "filter": json.dumps({"senders": [self.address], "types": ["m.room.message"]}),
        }
        events: list[_Json] = []
        while True:
            page = await self._request(f"v3/rooms/{_escape(chat)}/messages", **query)
            events += page["chunk"]
            if "end" not in page or any(event["event_id"] == id for event in page["chunk"]):
                return [event for event in events if event["content"].get("m.relates_to", {}).get("event_id") == id]
            query["from"] = page["end"]

    async def _fetch_event(self, chat: str, id: str) -> _Json:
        if not (id.startswith("$") and id.isascii() and len(id) <= 255):  # It comes from another user's event.
            raise ChatRefusal("This is no event's ID.")
        return await self._request(f"v3/rooms/{_escape(chat)}/event/{_escape(id)}")

    async def _fetch_room(self, chat: str) -> _MatrixRoom:
        partner = next((user for user, chats in (await self._fetch_directs()).items() if chat in chats), "")
        events: list[_Json] = []
        with suppress(ChatRefusal):  # The bot is not in it.
            events = await self._request(f"v3/rooms/{_escape(chat)}/state")
        return _MatrixRoom(chat, partner, {(event["type"], event["state_key"]): event["content"] for event in events})

    async def _fetch_directs(self) -> dict[str, list[str]]:
        with suppress(ChatRefusal):  # A new account has none.
            return await self._request(self._directs_path)
        return {}

    async def _record_direct(self, chat: str, user: str) -> None:
        directs = await self._fetch_directs()
        if not any(chat in chats for chats in directs.values()):  # A chat never passes to another user.
            await self._request(self._directs_path, directs | {user: [*directs.get(user, []), chat]})

    async def _request(self, path: str, body: _Json | None = None, /, **query: object) -> Any:
        """GET JSON, or PUT a body. nio cannot write account data, and logs the text of events that it cannot parse."""
        url = f"/_matrix/client/{path}?{urlencode({name: value for name, value in query.items() if value})}"
        headers = {"Authorization": f"Bearer {self._client.access_token}", "Content-Type": "application/json"}
        method, data = ("PUT", json.dumps(body)) if body else ("GET", None)
        with _report_outage():
            while (response := await self._client.send(method, url, data, headers)).status == 429:
                await asyncio.sleep((await self._client.parse_body(response)).get("retry_after_ms", 5000) / 1000)
            return json.loads(await _read_body(response))


def _escape(id: str) -> str:
    return quote(id, safe="")


def _get_old_membership(event: _Json) -> str:
    return event.get("unsigned", {}).get("prev_content", {}).get("membership", "")


def _find_newcomer(event: _Json) -> str:
    """Return who enters a room with this event, or "". A change of name is a `join` too."""
    is_join = event["type"] == "m.room.member" and event["content"].get("membership") == "join"
    return event.get("state_key", "") if is_join and _get_old_membership(event) != "join" else ""


def _find_reply(content: _Json) -> str:
    match content.get("m.relates_to"):
        case {"m.in_reply_to": {"event_id": str(id)}} as relation if not relation.get("is_falling_back"):
            return id
        case {"rel_type": "m.thread", "event_id": str(root)}:
            return root
        case _:
            return ""


def _format_text(message: Outgoing) -> _Json:
    html = message.html.replace("\n", "<br>")
    return {"body": message.text, "format": "org.matrix.custom.html", "formatted_body": html, "m.mentions": {}}


@contextmanager
def _report_outage() -> Generator[None]:
    try:
        yield
    except (aiohttp.ClientError, TimeoutError, json.JSONDecodeError) as cause:
        raise ChatOutage(f"The Matrix server cannot be reached ({type(cause).__name__}).") from None


async def _read_body(response: Any) -> bytes:
    """Return an aiohttp response's body. A lost token counts as an outage, so that nothing is dropped over it."""
    body = await response.read()
    if response.ok:
        return body
    is_from_proxy = response.content_type != "application/json" and response.status != 413
    if response.status >= 500 or response.status == 401 or is_from_proxy:
        raise ChatOutage(f"The Matrix server answers with HTTP {response.status}.")
    raise ChatRefusal(f"The Matrix server does not allow this (HTTP {response.status}).")


async def _call(request: Awaitable[nio.Response]) -> _Json:
    """Return the JSON of a request by nio, which waits out rate limits, and returns errors instead of raising them."""
    with _report_outage():
        return json.loads(await _read_body((await request).transport_response))


@asynccontextmanager
async def connect(settings: BotSettings) -> AsyncGenerator[Messenger]:
    """Check the access token at the homeserver, and yield its account's messenger."""
    if not settings.url or not settings.token:
        raise ChatRefusal("Set PARLEY_BOT__URL to the Matrix homeserver, and PARLEY_BOT__TOKEN to an access token.")
    config = nio.AsyncClientConfig(max_timeouts=1, encryption_enabled=False)  # By default it retries for ever.
    client = nio.AsyncClient(settings.url.rstrip("/"), config=config)
    client.access_token = settings.token.get_secret_value()
    try:
        with _report_outage():
            response: Any = (await client.whoami()).transport_response
            if response.status == 401:
                raise ChatRefusal("The Matrix server does not accept the access token in PARLEY_BOT__TOKEN.")
            account = json.loads(await _read_body(response))
        yield MatrixMessenger(client, account["user_id"])
    finally:
        await client.close()
