"""Parley's `Messenger` for Slack. A chat is a channel or a direct chat, and a message's ID is its timestamp."""

import re
from contextlib import suppress
from copy import replace
from datetime import UTC, datetime
from functools import partial
from html import escape
from urllib.parse import urlsplit

import aiohttp
from cachetools import TTLCache
from slack_sdk.web.async_client import AsyncWebClient

from parley_slack.api import Json, SlackBot, ignore_errors, translate_errors
from parley_slack.blocks import ANSWERABLE, write_message
from parley_slack.events import PREFIX, SlackEvent
from parley_slack.inbox import SlackInbox
from parley_slack.listener import SlackListener
from serving.bot.messenger import ChatFile, ChatOutage, ChatRefusal, Incoming, Outgoing

_POLL_S = 5
_PAGE = 200
_MAX_FILE_MB = 200
_MAX_CACHED = 10_000
_USER_TTL_S = 3600
_CHANNEL_TTL_S = 30  # Parley checks a channel for each participant at each step, and Slack allows 50 checks a minute.
_MENTION = re.compile(r"<@([UW][A-Z0-9]+)>")

_NOT_IN_CHANNEL = "I am not in this channel, or it is archived. Use a private channel, and add me with /invite."
_PUBLIC = "This channel is public, so the whole workspace can read it. Use a private channel."
_SHARED = "This channel is shared with another organisation, which keeps its own copy. Use a channel that is not."
_WHO_CAN_READ = (
    "The others here do not see it. But Slack stores it, and your workspace's owners may be able to export it."
)
_NO_FILE = f"I can read only a file that is uploaded to Slack, of at most {_MAX_FILE_MB} MB. Please send it that way."


class SlackMessenger:
    """A `Messenger` for one Slack app in one workspace."""

    prefix = PREFIX
    max_length = max_caption = 3000
    reports_deletions = True
    shows_taps = False
    has_threads = True

    def __init__(self, client: AsyncWebClient, bot: SlackBot, listener: SlackListener, inbox: SlackInbox) -> None:
        self.address = f"@{bot.name}"
        self._client = client
        self._bot = bot
        self._listener = listener
        self._inbox = inbox
        self._users: TTLCache[str, Json] = TTLCache(_MAX_CACHED, _USER_TTL_S)
        self._private_channels: TTLCache[str, str] = TTLCache(_MAX_CACHED, _CHANNEL_TTL_S)

    async def receive(self, cursor: str) -> tuple[list[Incoming], str]:
        """Return what is in the inbox after `cursor`, and forget the rest."""
        await self._listener.stay_connected()
        events, cursor = await self._inbox.read(cursor, _POLL_S)

        events.sort(key=lambda event: float(event.ts))  # Slack's repetitions come in any order.
        # Whoever follows an invitation opens the chat too, which must not start it twice.
        distinct = {event.chat if event.kind == "opened" else event.id: event for event in events}

        received = []
        for event in distinct.values():
            with suppress(ChatRefusal), translate_errors():  # The bot has been removed from that chat since.
                received += await self._complete(event)
        return received, cursor

    async def send(self, chat: str, message: Outgoing, nonce: str) -> str:
        """Post a message, without previews of its links. Slack has nothing like a `nonce`."""
        with translate_errors():
            posted = await self._client.chat_postMessage(
                channel=chat,
                thread_ts=message.thread or None,
                reply_broadcast=bool(message.thread) and message.is_announcement,
                mrkdwn=False,
                unfurl_links=False,
                unfurl_media=False,
                **write_message(message),
            )
        id = posted.get("ts", "")
        if message.file:
            await self._attach(chat, id, message, message.file)
        return id

    async def edit(self, chat: str, id: str, message: Outgoing) -> None:
        """Replace a message's text and buttons."""
        with translate_errors():
            await self._client.chat_update(channel=chat, ts=id, **write_message(message))

    async def delete(self, chat: str, id: str) -> None:
        """Delete a message, and first its files, which would outlast it."""
        with translate_errors(), ignore_errors("thread_not_found", "message_not_found"):
            page = await self._client.conversations_replies(channel=chat, ts=id, oldest=id, latest=id, inclusive=True)
            for message in page.get("messages", []):
                for file in message.get("files", ()) if message["ts"] == id else ():
                    with ignore_errors("file_not_found", "file_deleted"):
                        await self._client.files_delete(file=file["id"])
            await self._client.chat_delete(channel=chat, ts=id)

    async def check_group(self, chat: str) -> str:
        """Return the name of a private channel that is not shared through Slack Connect. A yes is kept for 30 s."""
        if name := self._private_channels.get(chat):
            return name

        with translate_errors({"channel_not_found": _NOT_IN_CHANNEL}):
            channel: Json = (await self._client.conversations_info(channel=chat)).get("channel", {})
        if not channel.get("is_private"):
            raise ChatRefusal(_PUBLIC)
        if channel.get("is_ext_shared") or channel.get("is_pending_ext_shared"):
            raise ChatRefusal(_SHARED)
        if channel.get("is_archived"):
            raise ChatRefusal(_NOT_IN_CHANNEL)
        self._private_channels[chat] = channel["name"]
        return channel["name"]

    async def is_member(self, chat: str, user: str) -> bool:
        """Return whether a user is in a channel."""
        with translate_errors():
            return user in await self._list_members(chat)

    async def count_members(self, chat: str) -> int:
        """Return how many people are in a channel, without bots and deactivated accounts."""
        with translate_errors():
            users = [await self._fetch_user(member) for member in await self._list_members(chat)]
        return sum(not (user.get("is_bot") or user.get("deleted")) for user in users)

    async def answer_tap(self, tap: Incoming, text: str) -> bool:
        """Show a text as an ephemeral message, in the thread of the button. The listener has acknowledged the tap."""
        try:
            if text:
                with translate_errors():
                    await self._client.chat_postEphemeral(
                        channel=tap.chat,
                        user=tap.user,
                        thread_ts=tap.thread or None,
                        **write_message(_build_plain(text)),
                    )
        except ChatRefusal:  # They have left the channel.
            return False
        return True

    async def invite(self, tap: Incoming) -> None:
        """Start the user's direct chat as if they had opened it, and show them a link to it."""
        with translate_errors():
            chat = (await self._client.conversations_open(users=tap.user)).get("channel", {})["id"]
        since = f"{tap.sent_at.timestamp():.6f}" if tap.sent_at else "0"
        await self._inbox.add(SlackEvent(id=f"invited {tap.id}", kind="opened", chat=chat, user=tap.user, ts=since))

        if not tap.is_direct:
            link = f"https://slack.com/app_redirect?team={self._bot.team}&channel={chat}"
            await self.answer_tap(tap, f"Please go on in our direct chat: {link}\n{_WHO_CAN_READ}")

    async def _complete(self, event: SlackEvent) -> list[Incoming]:
        """Add what only the Web API tells. A direct message with several files becomes one message for each."""
        place = partial(Incoming, id=event.id, chat=event.chat, is_direct=event.is_direct, user=event.user)
        name = await self._fetch_name(event.user)
        if event.kind == "opened":
            # Slack reports every look at the chat, and Parley itself writes to an invited user who has a twin.
            since = await self._client.conversations_history(channel=event.chat, oldest=event.ts, limit=1)
            return [] if since.get("messages") else [place(kind="message", name=name, text="/start")]

        text = await self._name_mentions(event.text)
        incoming = place(
            kind=event.kind,
            name=name,
            thread="" if event.is_direct else event.thread,
            sent_at=datetime.fromtimestamp(float(event.ts), UTC),
            message=event.message,
            text=text,
            forwarded_from=event.forwarded_from,
            reply_to=event.thread,
        )
        if incoming.command and incoming.thread:
            incoming = replace(incoming, reply_to=await self._find_answered(event))
        if not event.files:
            return [incoming]

        first, *others = [partial(self._download, file) for file in event.files]
        messages = [replace(incoming, download=first)]
        if event.is_direct and event.kind == "message":
            for number, download in enumerate(others, 2):
                messages.append(replace(incoming, id=f"{event.id} {number}", text="", download=download))
        return messages

    async def _find_answered(self, reply: SlackEvent) -> str:
        """Return the message that a command in a thread is about: the last proposal or poll above it, else the first.

        Slack has no reply to a reply. A proposal that came after the command does not count, so that a `!close`
        which is delivered late adopts nothing that its author has not seen.
        """
        answered = reply.thread
        with ignore_errors("thread_not_found"):
            pages = await self._client.conversations_replies(
                channel=reply.chat, ts=reply.thread, latest=reply.message, limit=_PAGE
            )
            async for page in pages:
                for message in page.get("messages", []):
                    block_ids = [block.get("block_id") for block in message.get("blocks", ())]
                    if message.get("user") == self._bot.user and ANSWERABLE in block_ids:
                        answered = message["ts"]
        return answered

    async def _name_mentions(self, text: str) -> str:
        """Replace each `<@ID>` by a name. "@parley !help" is the command alone."""
        if command := re.match(rf"<@{self._bot.user}>\s+{PREFIX}(?=[a-zA-Z])", text):
            text = "/" + text[command.end() :]

        names = {self._bot.user: self._bot.name}
        for user in set(_MENTION.findall(text)) - names.keys():
            names[user] = await self._fetch_name(user)
        return _MENTION.sub(lambda mention: f"@{names[mention[1]]}", text)

    async def _fetch_name(self, user: str) -> str:
        profile = (await self._fetch_user(user)).get("profile", {})
        return profile.get("display_name") or profile.get("real_name") or user

    async def _fetch_user(self, id: str) -> Json:
        """Return Slack's user object, which is empty for a user whom the bot may not see."""
        user = self._users.get(id, {})
        if not user:
            with ignore_errors("user_not_found", "user_not_visible"):
                user = self._users[id] = (await self._client.users_info(user=id)).get("user", {})
        return user

    async def _list_members(self, chat: str) -> list[str]:
        members = []
        async for page in await self._client.conversations_members(channel=chat, limit=_PAGE):
            members += page.get("members", [])
        return members

    async def _attach(self, chat: str, id: str, message: Outgoing, file: ChatFile) -> None:
        """Add a file to a message, or say there why that has failed. Raising would have the message posted again.

        Slack can also post a message with an upload, but does so later, and does not return its timestamp.
        """
        try:
            with translate_errors():
                upload = await self._client.files_upload_v2(filename=file.name, file=file.data)
                file_ids = [upload.get("file", {})["id"]]
                await self._client.chat_update(channel=chat, ts=id, file_ids=file_ids, **write_message(message))
        except (ChatRefusal, ChatOutage) as error:
            note = _build_plain(f"\n\nI could not attach {file.name}. {error}")
            await self.edit(chat, id, replace(message, text=message.text + note.text, html=message.html + note.html))

    async def _download(self, id: str) -> ChatFile:
        """Fetch a file. The request carries the token, so it goes only to Slack, never to a linked drive."""
        with translate_errors():
            file: Json = (await self._client.files_info(file=id)).get("file", {})
            url = file.get("url_private_download", "")
            api_host = urlsplit(self._client.base_url).hostname
            is_at_slack = urlsplit(url).hostname in (api_host, f"files.{api_host}")
            if not is_at_slack or file["size"] > _MAX_FILE_MB * 2**20:
                raise ChatRefusal(_NO_FILE)

            headers = {"Authorization": f"Bearer {self._client.token}"}
            async with aiohttp.request("GET", url, headers=headers, proxy=self._client.proxy) as response:
                response.raise_for_status()
                if urlsplit(str(response.url)).hostname != urlsplit(url).hostname:  # to the page for signing in
                    raise ChatRefusal("Slack does not let me read this file.")
                return ChatFile(file["name"], await response.read())


def _build_plain(text: str) -> Outgoing:
    return Outgoing(text, escape(text, quote=False))
