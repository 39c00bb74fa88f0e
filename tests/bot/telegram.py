"""A local server that speaks Telegram's Bot API, and its users. It was not compared with Telegram itself."""

import asyncio
import html
import itertools
import json
import re
import threading
import time
from collections.abc import Generator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from aiohttp import web

from parley.testing.bot.network import ChatUser, SeenMessage
from parley.testing.server import JUNE
from parley.testing.waiting import PATIENCE_S

TOKEN = "4242:not-a-real-token"
BOT = {"id": 4242, "is_bot": True, "first_name": "Parley", "username": "parley_bot"}
MAX_DOWNLOAD = 20 << 20

_GIFTS = ("unlimited_gifts", "limited_gifts", "unique_gifts", "premium_subscription", "gifts_from_channels")
_BOT_FEATURES = (
    "supports_guest_queries supports_inline_queries needs_inline_query_location can_connect_to_business "
    "has_main_web_app has_topics_enabled allows_users_to_create_topics has_topic_sidebar can_manage_bots "
    "supports_join_request_queries"
)
_ADMIN_RIGHTS = (
    "can_be_edited is_anonymous can_manage_chat can_delete_messages can_manage_video_chats can_restrict_members "
    "can_promote_members can_change_info can_invite_users can_post_stories can_edit_stories can_delete_stories "
    "can_send_welcome_messages"
)

type Fields = dict[str, Any]


class BotApiError(Exception):
    def __init__(self, reason: str, status: int = 400, **parameters: int) -> None:
        description = f"Bad Request: {reason}" if status == 400 else reason
        self.status = status
        self.body = {"ok": False, "error_code": status, "description": description, "parameters": parameters}


class MalformedBotRequest(BotApiError):
    """A request that no correct bot makes. It fails the test, even if the bot carries on."""


@dataclass
class TelegramPost:
    """A message. `wire` is its form in the API, and `keys` has the data of every button that it has had, by label."""

    wire: Fields
    source: str = ""
    markup: Fields = field(default_factory=dict)
    keys: dict[str, str] = field(default_factory=dict)
    file: tuple[str, bytes] | None = None
    versions: list[SeenMessage] = field(default_factory=list)
    is_deleted: bool = False
    is_old: bool = False  # more than 48 hours


@dataclass
class TelegramDialog:
    """A chat, with the status of everybody who has been in it."""

    wire: Fields
    statuses: dict[str, str]
    posts: dict[str, TelegramPost] = field(default_factory=dict)
    moved_to: int = 0
    closed_topics: set[str] = field(default_factory=set)


def parse_html(source: str, limit: int) -> str:
    """Return the plain text of a message, which may have only the tags that `Outgoing` allows."""
    opened = []
    text = ""
    for part in re.split(r"(<[^<>]*>)", source):
        if part in ("<b>", "<i>", "<s>", "<code>"):
            opened.append(part[1:-1])
        elif opened and part == f"</{opened[-1]}>":
            opened.pop()
        elif re.search(r"[<>]|&(?!(lt|gt|amp|quot|#\d+|#x[\da-fA-F]+);)", part):
            raise MalformedBotRequest(f"can't parse entities: Unsupported {part!r}")
        else:
            text += html.unescape(part)
    if opened:
        raise MalformedBotRequest(f"can't parse entities: Can't find end tag corresponding to {opened[-1]}")
    if len(text.encode("utf-16-le")) > 2 * limit:
        raise MalformedBotRequest("message is too long")
    return text.strip()


class TelegramNetwork:
    """A `ChatNetwork`. `requests` has the name and the fields of each call of the bot's.

    `now` dates messages. It stands still at the time of a test server's clock, until a test sets it.
    """

    reports_deletions = False
    has_threads = False

    def __init__(self) -> None:
        self.settings = {"service": "telegram", "token": TOKEN}
        self.changed = threading.Condition()  # the lock between the test's thread and the server's
        self.ids = itertools.count(1001)
        self.users: dict[str, TelegramPerson] = {}
        self.chats: dict[str, TelegramDialog] = {}
        self.files: dict[str, bytes] = {}
        self.open_taps: dict[str, TelegramPerson] = {}
        self.requests: list[tuple[str, Fields]] = []
        self.faults: list[str] = []
        self.has_privacy_mode = False
        self.is_down = False
        self.now = datetime.fromisoformat(JUNE)
        self.next_update = 500_000
        self._history: list[Fields] = []
        self._unconfirmed: list[Fields] = []
        self._repeats: list[Fields] = []
        self._poller = 0
        self._limited = 0

    def build_environment(self, admins: Sequence[str]) -> dict[str, str]:
        fields = {"URL": self.settings["url"], "TOKEN": self.settings["token"], "ADMINS": ",".join(admins)}
        return {f"PARLEY_BOT__TELEGRAM__{name}": value for name, value in fields.items()}

    def add_user(self, name: str) -> TelegramPerson:
        user = TelegramPerson(self, next(self.ids), name)
        self.users[user.id] = user
        return user

    def count_sent(self, chat: str) -> int:
        with self.changed:
            return sum(post.wire["from"] == BOT for post in self.chats[chat].posts.values())

    def find_topic(self, message: SeenMessage) -> str:
        """Return the ID of the topic that a message is in, or "" for General."""
        return str(self.chats[message.chat].posts[message.id].wire.get("message_thread_id", ""))

    def limit_next(self, count: int) -> None:
        """Tell the next calls that send, edit or delete to retry after a second."""
        self._limited = count

    def repeat_updates(self) -> None:
        """Deliver all earlier updates once more, whatever the offset."""
        with self.changed:
            self._repeats = list(self._history)

    def migrate(self, chat: str) -> str:
        """Turn a group into a supergroup, and return its ID. Its messages' IDs start again."""
        with self.changed:
            old = self.chats[chat]
            old.moved_to = -(10**12) - next(self.ids)
            new = str(old.moved_to)
            self.chats[new] = TelegramDialog({**old.wire, "id": old.moved_to, "type": "supergroup"}, dict(old.statuses))
            creator = self.users[next(iter(old.statuses))]
            creator.post(new, migrate_from_chat_id=int(chat), sender_chat=self.chats[new].wire)
            creator.post(chat, migrate_to_chat_id=old.moved_to)
            return new

    def push(self, **content: Fields) -> None:
        """Queue an update for the bot."""
        with self.changed:
            update = {"update_id": self.next_update, **content}
            self.next_update += 1
            self._history.append(update)
            self._unconfirmed.append(update)

    def add_post(self, chat: str, post: TelegramPost) -> str:
        with self.changed:
            dialog = self.chats[chat]
            id = len(dialog.posts) + 1
            post.wire = {"message_id": id, "date": int(self.now.timestamp()), "chat": dialog.wire, **post.wire}
            dialog.posts[str(id)] = post
            return str(id)

    def add_file(self, data: bytes) -> Fields:
        id = f"file{next(self.ids)}"
        self.files[id] = data
        return {"file_id": id, "file_unique_id": id, "file_size": len(data)}

    async def serve_file(self, request: web.Request) -> web.Response:
        data = self.files.get(request.match_info["id"])
        return web.Response(body=data, status=404 if data is None else 200)

    async def serve_method(self, request: web.Request) -> web.Response:
        fields: Fields = dict(await request.post())
        for name, value in fields.items():
            if isinstance(value, web.FileField):
                with value.file:
                    fields[name] = (value.filename, value.file.read())

        method = request.match_info["method"]
        self.requests.append((method, fields))
        try:
            if request.match_info["token"] != TOKEN:
                raise BotApiError("Unauthorized", 401)
            if self.is_down:
                raise BotApiError("Bad Gateway", 502)
            if method == "getUpdates":
                result = await self._poll(fields)
            else:
                with self.changed:
                    result = self._answer(method, fields)
                    self.changed.notify_all()
        except BotApiError as error:
            if isinstance(error, MalformedBotRequest):
                self.faults.append(f"{method}: {error}")
            return web.json_response(error.body, status=error.status)
        return web.json_response({"ok": True, "result": result})

    async def _poll(self, fields: Fields) -> list[Fields]:
        poller = self._poller = next(self.ids)
        offset = int(fields.get("offset", 0))
        kinds = json.loads(fields.get("allowed_updates", "[]")) or ["message", "edited_message", "callback_query"]
        with self.changed:
            if offset <= self.next_update + 10:  # Telegram's server ignores an offset further in the future.
                self._unconfirmed = [update for update in self._unconfirmed if update["update_id"] >= offset]

        deadline = time.monotonic() + int(fields.get("timeout", 0))
        while poller == self._poller:
            with self.changed:
                updates = [update for update in self._repeats or self._unconfirmed if update.keys() & kinds]
                self._repeats = updates[100:] if self._repeats else []
            if updates or time.monotonic() >= deadline:
                return updates[:100]
            await asyncio.sleep(0.02)
        raise BotApiError("Conflict: terminated by other getUpdates request", 409)

    def _answer(self, method: str, fields: Fields) -> object:
        if self._limited and method.startswith(("send", "edit", "delete")):
            self._limited -= 1
            raise BotApiError("Too Many Requests: retry after 1", 429, retry_after=1)
        match method:
            case "getMe":
                features = dict.fromkeys(_BOT_FEATURES.split(), False) | {"can_join_groups": True}
                return {**BOT, **features, "can_read_all_group_messages": not self.has_privacy_mode}
            case "getChat":
                details = {"accent_color_id": 0, "max_reaction_count": 11}
                return {**self._get_chat(fields).wire, **details, "accepted_gift_types": dict.fromkeys(_GIFTS, False)}
            case "getChatMember":
                return self._get_member(fields)
            case "getChatMemberCount":
                return sum(status != "left" for status in self._get_chat(fields).statuses.values())
            case "getChatAdministrators":
                members = [self._get_member({**fields, "user_id": id}) for id in self._get_chat(fields).statuses]
                admins = [member for member in members if member["status"] == "administrator"]
                return [each for each in admins if fields.get("return_bots") == "true" or not each["user"]["is_bot"]]
            case "getFile":
                if len(self.files.get(fields["file_id"], b"")) > MAX_DOWNLOAD:
                    raise BotApiError("file is too big")
                return dict.fromkeys(("file_id", "file_unique_id", "file_path"), fields["file_id"])
            case "sendMessage" | "sendDocument":
                return self._send(fields)
            case "editMessageText" | "editMessageCaption" | "editMessageMedia":
                return self._edit(method, fields)
            case "deleteMessage":
                post = self._get_post(fields, "delete")
                if post.is_old or post.wire["from"] != BOT:
                    raise BotApiError("message can't be deleted for everyone")
                post.is_deleted = True
                return True
            case "answerCallbackQuery":
                return self._answer_tap(fields)
        raise MalformedBotRequest("Not Found", 404)

    def _get_chat(self, fields: Fields) -> TelegramDialog:
        chat = self.chats.get(fields["chat_id"])
        if chat is None and fields["chat_id"] in self.users:
            raise BotApiError("Forbidden: bot can't initiate conversation with a user", 403)
        if chat is None:
            raise BotApiError("chat not found")
        if chat.statuses.get(fields["chat_id"]) == "left":
            raise BotApiError("Forbidden: bot was blocked by the user", 403)
        if chat.moved_to:
            raise BotApiError("group chat was upgraded to a supergroup chat", migrate_to_chat_id=chat.moved_to)
        return chat

    def _get_member(self, fields: Fields) -> Fields:
        id = fields["user_id"]
        status = self._get_chat(fields).statuses.get(id)
        if status is None:
            raise BotApiError("member not found")
        rights = dict.fromkeys(_ADMIN_RIGHTS.split(), False) if status == "administrator" else {}
        return {"status": status, "user": self.users[id].wire if id in self.users else BOT, **rights}

    def _get_post(self, fields: Fields, verb: str) -> TelegramPost:
        post = self._get_chat(fields).posts.get(fields["message_id"])
        if post is None or post.is_deleted:
            raise BotApiError(f"message to {verb} not found")
        return post

    def _send(self, fields: Fields) -> Fields:
        chat = self._get_chat(fields)
        id = str(len(chat.posts) + 1)
        post = TelegramPost({"from": BOT})
        if topic := fields.get("message_thread_id"):
            if topic not in chat.posts or chat.posts[topic].is_deleted:
                raise BotApiError("message thread not found")
            if topic in chat.closed_topics:
                raise BotApiError("TOPIC_CLOSED")
            post.wire |= {"message_thread_id": int(topic), "is_topic_message": True}
        self._write(post, {**fields, "message_id": id})
        self.add_post(fields["chat_id"], post)
        return post.wire

    def _edit(self, method: str, fields: Fields) -> Fields:
        post = self._get_post(fields, "edit")
        if post.wire["from"] != BOT:
            raise BotApiError("message can't be edited")
        if method == "editMessageText" and post.file:
            raise BotApiError("there is no text in the message to edit")
        if method == "editMessageCaption" and not post.file:
            raise BotApiError("there is no caption in the message to edit")
        if method == "editMessageMedia":
            media = json.loads(fields["media"])
            fields = {**fields, **media, "document": media["media"]}
        self._write(post, fields)
        return post.wire

    def _write(self, post: TelegramPost, fields: Fields) -> None:
        """Check the content of a message of the bot's, and make it the latest version."""
        file = fields[fields["document"].removeprefix("attach://")] if "document" in fields else post.file
        name, limit = ("caption", 1024) if file else ("text", 4096)
        source = fields.get(name, "")
        text = parse_html(source if fields.get("parse_mode") == "HTML" else html.escape(source), limit)
        if not (file[1] if file else text):
            raise MalformedBotRequest("file must be non-empty" if file else "message text is empty")

        markup = json.loads(fields.get("reply_markup", "{}"))
        buttons = list(itertools.chain(*markup.get("inline_keyboard", [])))
        if len(buttons) > 100:
            raise MalformedBotRequest("reply markup is too long")
        if not all(button["text"] and 1 <= len(button["callback_data"].encode()) <= 64 for button in buttons):
            raise MalformedBotRequest("BUTTON_DATA_INVALID")
        if (source, markup, file) == (post.source, post.markup, post.file):
            raise BotApiError("message is not modified: the content and reply markup are exactly the same")

        post.source, post.markup, post.file = source, markup, file
        post.wire = {**post.wire, name: text}
        post.keys.update({button["text"]: button["callback_data"] for button in buttons})
        labels = tuple(button["text"] for button in buttons)
        post.versions.append(SeenMessage(fields["chat_id"], fields["message_id"], text, labels, file))

    def _answer_tap(self, fields: Fields) -> bool:
        link = re.fullmatch(rf"https://t\.me/{BOT['username']}\?start=([\w-]{{1,64}})", fields.get("url", ""))
        if "url" in fields and not link:
            raise MalformedBotRequest("URL_INVALID")
        if len(fields.get("text", "")) > 200:
            raise MalformedBotRequest("MESSAGE_TOO_LONG")
        user = self.open_taps.pop(fields["callback_query_id"], None)
        if user is None:
            raise BotApiError("query is too old and response timeout expired or query ID is invalid")
        if link:
            user.invitations.append(link[1])
        elif "text" in fields:
            user.popups.append(fields["text"])
        return True


class TelegramPerson:
    """A `ChatUser`."""

    def __init__(self, network: TelegramNetwork, id: int, name: str) -> None:
        self._network = network
        self.id = str(id)
        self.wire = {"id": id, "is_bot": False, "first_name": name}
        self.popups: list[str] = []
        self.invitations: list[str] = []

    def create_group(self, title: str, others: list[ChatUser], *, is_public: bool = False) -> str:
        id = -next(self._network.ids)
        wire = {"id": id, "type": "group", "title": title}
        if is_public:
            wire.update(type="supergroup", username=f"group{-id}")
        members = [self.id, str(BOT["id"]), *(other.id for other in others)]
        self._network.chats[str(id)] = TelegramDialog(wire, dict.fromkeys(members, "member"))
        self.post(str(id), group_chat_created=True)
        return str(id)

    def open_direct(self, parameter: str = "") -> str:
        chat = self._network.chats.setdefault(self.id, TelegramDialog({"id": int(self.id), "type": "private"}, {}))
        chat.statuses[self.id] = "member"
        self.say(self.id, f"/start {parameter}".strip())
        return self.id

    def follow_invitation(self) -> str:
        with self._network.changed:
            if not self._network.changed.wait_for(lambda: self.invitations, PATIENCE_S):
                raise TimeoutError("the bot did not lead this user to a direct chat")
            return self.open_direct(self.invitations.pop())

    def post(self, chat: str, **fields: Any) -> str:
        """Send a message with these fields of the Bot API, and return its ID."""
        if self._network.chats[chat].statuses.get(self.id) != "member":
            raise PermissionError("this user is not in the chat")
        post = TelegramPost({"from": self.wire, **fields})
        id = self._network.add_post(chat, post)
        self._network.push(message=post.wire)
        return id

    def create_topic(self, chat: str, name: str) -> str:
        """Make a group a forum, and return the ID of a new topic. To reply to that ID is to write in the topic."""
        self._network.chats[chat].wire.update(type="supergroup", is_forum=True)
        id = self.post(chat, forum_topic_created={"name": name, "icon_color": 0})
        post = self._network.chats[chat].posts[id]
        post.wire = {**post.wire, "message_thread_id": int(id), "is_topic_message": True}
        return id

    def say(self, chat: str, text: str, reply_to: str = "") -> str:
        if chat != self.id:  # In a group, the app completes a command with the bot's name.
            text = re.sub(r"^/\w+(?=\s|$)", rf"\g<0>@{BOT['username']}", text)
        if not reply_to:
            return self.post(chat, text=text)
        answered = self._network.chats[chat].posts[reply_to].wire
        topic = {name: answered[name] for name in ("message_thread_id", "is_topic_message") if name in answered}
        return self.post(chat, text=text, reply_to_message=answered, **topic)

    def send_file(self, chat: str, name: str, data: bytes, *, is_voice: bool = False, caption: str = "") -> str:
        file = self._network.add_file(data)
        if is_voice:
            return self.post(chat, voice={**file, "duration": 1, "mime_type": "audio/ogg"})
        return self.post(chat, document={**file, "file_name": name}, **({"caption": caption} if caption else {}))

    def edit(self, chat: str, id: str, text: str) -> None:
        post = self._network.chats[chat].posts[id]
        edited_at = max(post.wire["date"], int(self._network.now.timestamp()))
        post.wire = {**post.wire, "text" if "text" in post.wire else "caption": text, "edit_date": edited_at}
        self._network.push(edited_message=post.wire)

    def delete(self, chat: str, id: str) -> None:
        self._network.chats[chat].posts[id].is_deleted = True

    def tap(self, message: SeenMessage, label: str) -> None:
        if label not in message.buttons:
            raise LookupError(f"{label!r} is not among {message.buttons}")
        post = self._network.chats[message.chat].posts[message.id]
        inaccessible = {"chat": post.wire["chat"], "message_id": int(message.id), "date": 0}
        id = str(next(self._network.ids))
        self._network.open_taps[id] = self
        query = {"id": id, "from": self.wire, "chat_instance": message.chat, "data": post.keys[label]}
        self._network.push(callback_query={**query, "message": inaccessible if post.is_deleted else post.wire})

    def leave(self, chat: str) -> None:
        """Leave a group, or block the bot in a direct chat."""
        with self._network.changed:
            if chat != self.id:
                self.post(chat, left_chat_member=self.wire)
            self._network.chats[chat].statuses[self.id] = "left"

    def read(self, chat: str) -> list[SeenMessage]:
        return [post.versions[-1] for post in self._list_posts(chat)]

    def list_popups(self) -> list[str]:
        return list(self.popups)

    def dump(self, chat: str) -> str:
        """Include earlier versions, although Telegram's apps do not show them: a member may have read each."""
        versions = [vars(version) for post in self._list_posts(chat) for version in post.versions]
        return json.dumps(versions, ensure_ascii=False, default=lambda data: data.decode(errors="replace"))

    def _list_posts(self, chat: str) -> list[TelegramPost]:
        with self._network.changed:
            return [post for post in self._network.chats[chat].posts.values() if post.versions and not post.is_deleted]


@contextmanager
def run_telegram() -> Generator[TelegramNetwork]:
    """Serve on a free port, in a thread. Raises on exit if the bot has made a malformed request."""
    network = TelegramNetwork()
    app = web.Application(client_max_size=50 << 20)
    app.router.add_post("/bot{token}/{method}", network.serve_method)
    app.router.add_get(f"/file/bot{TOKEN}/{{id}}", network.serve_file)
    # A killed bot's poll is cancelled, so that it does not swallow repeated updates.
    runner = web.AppRunner(app, access_log=None, handler_cancellation=True, shutdown_timeout=0.1)

    async def start() -> None:
        await runner.setup()
        await web.TCPSite(runner, "127.0.0.1", 0).start()
        network.settings["url"] = f"http://127.0.0.1:{runner.addresses[0][1]}"

    loop = asyncio.new_event_loop()
    thread = threading.Thread(target=loop.run_forever, daemon=True)
    thread.start()
    try:
        asyncio.run_coroutine_threadsafe(start(), loop).result()
        yield network
    finally:
        asyncio.run_coroutine_threadsafe(runner.cleanup(), loop).result()
        loop.call_soon_threadsafe(loop.stop)
        thread.join()
        loop.close()
    if network.faults:
        raise AssertionError("the bot made malformed requests: " + "; ".join(network.faults))
