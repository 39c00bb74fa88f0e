"""The people in a workspace of the local Slack server, as the bot's journey needs them."""

import asyncio
import json
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from html import escape
from threading import Thread
from typing import Any

from parley.testing.bot.network import SeenMessage
from parley.testing.waiting import PATIENCE_S, wait_for
from slack_server import APP_TOKEN, BOT, BOT_TOKEN, Conversation, Json, SlackServer


class SlackNetwork:
    reports_deletions = has_threads = True

    def __init__(self, server: SlackServer, loop: asyncio.AbstractEventLoop) -> None:
        self.server = server
        self._loop = loop

    def run[T](self, action: Callable[..., T], *args: Any, **kwargs: Any) -> T:
        """Call a function in the server's thread."""

        async def call() -> T:
            return action(*args, **kwargs)

        return asyncio.run_coroutine_threadsafe(call(), self._loop).result(PATIENCE_S)

    def build_environment(self, admins: Sequence[str]) -> dict[str, str]:
        return {
            "PARLEY_BOT__SLACK__URL": f"{self.server.url}/api/",
            "PARLEY_BOT__SLACK__BOT_TOKEN": BOT_TOKEN,
            "PARLEY_BOT__SLACK__APP_TOKEN": APP_TOKEN,
            "PARLEY_BOT__SLACK__ADMINS": ",".join(admins),
        }

    def add_user(self, name: str, **fields: Any) -> SlackPerson:
        id = self.server.make_id("U")
        self.server.users[id] = {"id": id, "profile": {"display_name": "", "real_name": name}, **fields}
        return SlackPerson(self, id)

    def count_sent(self, chat: str) -> int:
        return self.server.conversations[chat].bot_posts

    def repeat_events(self) -> None:
        """Deliver every event again, as if no acknowledgement had arrived."""
        for payload in list(self.server.events):
            self.run(self.server.send_event, payload, attempt=1)

    def write_transcript(self) -> str:
        """Return all that was said, for a person to read."""
        lines = []
        for chat, note, message in self.server.transcript:
            author = self.server.users.get(message["user"], {}).get("profile", {}).get("real_name")
            place = f"{chat}, in a thread" if message.get("thread_ts") else chat
            lines.append(f"--- {author} ({place}, {note})\n{render(message)}")
            lines += [f"[{label}]" for label in list_buttons(message)]
        return "\n".join(lines)


class SlackPerson:
    def __init__(self, network: SlackNetwork, id: str) -> None:
        self.id = id
        self._run = network.run
        self._server = network.server
        self._chats = network.server.conversations

    def create_group(self, title: str, others: list[Any], *, is_public: bool = False) -> str:
        id = self._server.make_id("C")
        members = [self.id, *(other.id for other in others), BOT]
        info = {"name": title.lower().replace(" ", "-")}
        self._chats[id] = Conversation(id, "channels" if is_public else "groups", members, info)
        self._run(self._server.add_message, self._chats[id], user=self.id, subtype="channel_join", text="has joined")
        return id

    def open_direct(self) -> str:
        id = self._run(self._server.open_direct, self.id).id
        self._run(self._server.publish, "app_home_opened", {"user": self.id, "channel": id, "tab": "messages"})
        return id

    def follow_invitation(self) -> str:
        wait_for(lambda: f"channel=D{self.id[1:]}" in str(self.list_popups()), "a link to the direct chat")
        return self.open_direct()

    def say(self, chat: str, text: str, reply_to: str = "") -> str:
        """Send a message. A reply goes to the thread of what it answers, which is all that Slack records of that."""
        thread = self._find_thread(reply_to) or reply_to
        return self.post(chat, thread_ts=thread, **type_text(text))

    def post(self, chat: str, **fields: Any) -> str:
        return self._run(self._server.add_message, self._chats[chat], **{"user": self.id} | fields)["ts"]

    def send_file(self, chat: str, name: str, data: bytes, *, is_voice: bool = False, caption: str = "") -> str:
        file = self._server.files[self._run(self._server.add_file, name, data, self.id)]
        return self.post(chat, subtype="file_share", files=[file], **type_text(caption))

    def edit(self, chat: str, id: str, text: str) -> None:
        self._run(self._server.change_message, self._chats[chat], id, **type_text(text))

    def delete(self, chat: str, id: str) -> None:
        self._run(self._server.remove_message, self._chats[chat], id)

    def tap(self, message: SeenMessage, label: str) -> None:
        """Click a button. Whoever sees that the app did not answer, because it is not connected, clicks again."""
        wait_for(lambda: self._server.sockets, "the bot is connected")
        [button, *_] = [
            button
            for _, _, version in list(self._server.transcript)
            if version["ts"] == message.id and (button := list_buttons(version).get(label))
        ]
        clicked = {"ts": message.id, "user": BOT} | ({"thread_ts": message.thread} if message.thread else {})
        payload = {"type": "block_actions", "user": {"id": self.id}, "channel": {"id": message.chat}}
        payload |= {"message": clicked, "actions": [button | {"action_ts": self._server.make_ts()}]}
        self._run(self._server.send_interaction, payload)

    def leave(self, chat: str) -> None:
        self._run(self._chats[chat].members.remove, self.id)
        self._run(self._server.publish, "member_left_channel", {"user": self.id, "channel": chat})

    def read(self, chat: str) -> list[SeenMessage]:
        seen = []
        for message in self._list_bot_messages(chat):
            files = [(file["name"], self._server.contents[file["id"]]) for file in message.get("files", ())]
            thread = self._find_thread(message["ts"])
            buttons = tuple(list_buttons(message))
            seen.append(SeenMessage(chat, message["ts"], render(message), buttons, next(iter(files), None), thread))
        return seen

    def list_popups(self) -> list[str]:
        return [render(message) for message in list(self._server.ephemerals) if message["reader"] == self.id]

    def dump(self, chat: str) -> str:
        """Return the bot's messages, and the files that it has shared there. Slack shows no earlier versions."""
        versions = [message for place, _, message in list(self._server.transcript) if place == chat]
        shared = {file["id"] for message in versions if message["user"] == BOT for file in message.get("files", ())}
        files = [self._server.contents[id].decode(errors="replace") for id in shared if id in self._server.files]
        return json.dumps([self._list_bot_messages(chat), files], ensure_ascii=False)

    def _list_bot_messages(self, chat: str) -> list[Json]:
        return self._run(lambda: [dict(each) for each in self._chats[chat].messages.values() if each["user"] == BOT])

    def _find_thread(self, id: str) -> str:
        """Return the thread in which a message is, or was before it was deleted."""
        posted = (message for _, note, message in list(self._server.transcript) if (note, message["ts"]) == ("new", id))
        return next(posted, {}).get("thread_ts", "")


def type_text(text: str) -> Json:
    """Return what Slack's app sends for a plain text."""
    text = "!" + text[1:] if text.startswith("/") else text
    return {"text": escape(text, quote=False), "blocks": write_blocks({"type": "text", "text": text}) if text else []}


def write_blocks(*elements: Json) -> list[Json]:
    return [{"type": "rich_text", "elements": [{"type": "rich_text_section", "elements": list(elements)}]}]


def render(message: Json) -> str:
    """Return a message's words as Slack's app shows them."""
    blocks = [block for block in message.get("blocks", ()) if block["type"] == "rich_text"]
    elements = [element for block in blocks for section in block["elements"] for element in section["elements"]]
    return "".join(element.get("text") or element.get("url", "") for element in elements)


def list_buttons(message: Json) -> dict[str, Json]:
    blocks = [block for block in message.get("blocks", ()) if block["type"] == "actions"]
    return {button["text"]["text"]: button for block in blocks for button in block["elements"]}


@contextmanager
def run_slack() -> Iterator[SlackNetwork]:
    server, loop = SlackServer(), asyncio.new_event_loop()
    thread = Thread(target=loop.run_forever)
    thread.start()
    try:
        asyncio.run_coroutine_threadsafe(server.start(), loop).result()
        yield SlackNetwork(server, loop)
    finally:
        asyncio.run_coroutine_threadsafe(server.stop(), loop).result()
        loop.call_soon_threadsafe(loop.stop)
        thread.join()
        loop.close()
