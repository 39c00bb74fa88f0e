"""What the bot needs of a chat service.

A service is a plug-in: an entry point in the group `parley.messengers` that names a `ChatService`. All IDs are the
service's own.
"""

import asyncio
import re
from collections.abc import AsyncGenerator, Awaitable, Callable
from contextlib import AbstractAsyncContextManager, asynccontextmanager
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from typing import Literal, NamedTuple, Protocol

from pydantic import BaseModel, ValidationError

from parley.identity import derive_id
from parley.invalid_input import describe_failure
from parley.plugins import load_plugin
from parley.settings import Settings

KEY_FOLDER = "bot-keys"


class ChatRefusal(Exception):
    """The service will not do this, however often it is asked. The message is a sentence for a user."""


class ChatOutage(Exception):
    """The service cannot be reached now. Neither error's message holds the token, or anybody's words."""


class ChatFile(NamedTuple):
    """A file's name, with its extension, and its content."""

    name: str
    data: bytes


@dataclass(frozen=True, kw_only=True)
class Incoming:
    """Something that a person did in a chat.

    Attributes:
        id: Unique, and the same if the service repeats it.
        kind: With `left`, the `user` is whoever is no longer in the group. With `moved`, `text` is the group's new ID.
            With `presence`, the user is typing or has read the chat, and only `chat` and `user` are known.
        is_direct: The chat is a direct one, with nobody in it but the user and the bot.
        user: Is "" for a message that is sent in the name of a group or a channel.
        thread: The ID of the group's topic or thread, or "" for its main timeline.
        sent_at: When they did it, by the service's clock, if the service tells that.
        message: The ID of the new message, or of the original that was edited, deleted or tapped.
        text: A command begins with "/", whatever was typed. Forwarded lines begin with "> ", since they are not the
            user's words. Struck words are within "~~", and a link's address follows its words in brackets. A message
            with neither text nor `download` could not be read. For a `tap`, it is `identify_button` of the label.
        forwarded_from: The name of its author, if it is forwarded.
        reply_to: The ID of the message that it answers, or "". If that is in another chat, it is no message's ID.
        download: Fetches its file, picture or voice note, if it has one.
    """

    id: str
    kind: Literal["message", "edit", "deletion", "tap", "left", "moved", "presence"]
    chat: str
    is_direct: bool
    user: str
    name: str = ""
    thread: str = ""
    sent_at: datetime | None = None
    message: str = ""
    text: str = ""
    forwarded_from: str = ""
    reply_to: str = ""
    download: Callable[[], Awaitable[ChatFile]] | None = None

    @property
    def command(self) -> str:
        """The name of the command with which its text begins, in lower case, or ""."""
        return re.split(r"[\s@:,]", self.text)[0][1:].lower() if self.text.startswith("/") else ""

    @property
    def words(self) -> str:
        """Its text after any command."""
        return "".join(self.text.split(maxsplit=1)[1:]).strip() if self.command else self.text


@dataclass(frozen=True)
class Outgoing:
    """One message that fits the service's limits.

    Attributes:
        html: The `text` with the tags b, i, s and code. Its line breaks are newlines.
        buttons: Their labels.
        file: If there is one, the text is its caption. An edit changes only that caption.
        thread: The topic or thread to which it is sent, as in `Incoming`.
        takes_replies: A reply to it does something, as one to a proposal does, unlike one to a note.
        is_announcement: It is also for those who do not follow its thread. A service that can shows it outside too.
    """

    text: str
    html: str
    buttons: tuple[str, ...] = ()
    file: ChatFile | None = None
    thread: str = ""
    takes_replies: bool = False
    is_announcement: bool = False


class Messenger(Protocol):
    """A connection to a chat service. Its methods wait out rate limits, and raise `ChatRefusal` or `ChatOutage`.

    Attributes:
        address: The bot's name on the service, such as "@parley_bot".
        prefix: What people type before a command.
        max_length: The most UTF-16 code units in a message's text, and `max_caption` in that of a file.
        reports_deletions: Whether the bot learns that somebody has deleted a message.
        shows_taps: Whether everybody in a chat sees who taps a button.
        has_threads: Whether each room gets a thread of its own: a heading, whose ID is the `thread` of the room's other
            messages. If people there cannot say which message they answer, a command's `reply_to` is the last one
            above it that has buttons and `takes_replies`, or else the heading.
    """

    address: str
    prefix: str
    max_length: int
    max_caption: int
    reports_deletions: bool
    shows_taps: bool
    has_threads: bool

    async def receive(self, cursor: str) -> tuple[list[Incoming], str]:
        """Wait a while for what people did after `cursor`, which is at first "". Return it in order, and a new cursor.

        Opening a direct chat counts as the message "/start". Nothing from before the bot entered a chat is returned.
        """
        ...

    async def send(self, chat: str, message: Outgoing, nonce: str) -> str:
        """Send a message, and return its ID. Where the service can, a repeated `nonce` returns the first one's."""
        ...

    async def edit(self, chat: str, id: str, message: Outgoing) -> None:
        """Replace the text and the buttons of a message of the bot's. Old buttons may stay. Safe to repeat."""
        ...

    async def delete(self, chat: str, id: str) -> None:
        """Delete a message of the bot's with its edits and buttons, or blank it if it is too old. Safe to repeat."""
        ...

    async def check_group(self, chat: str) -> str:
        """Return a group's title. Raises `ChatRefusal`, with what to do, if it is public or the bot cannot read it."""
        ...

    async def is_member(self, chat: str, user: str) -> bool:
        """Return whether a user is in a group now."""
        ...

    async def count_members(self, chat: str) -> int:
        """Return how many people are in a group now, without the bots that the service lets us recognise."""
        ...

    async def answer_tap(self, tap: Incoming, text: str) -> bool:
        """Acknowledge a tap, with a short text for its user alone. Return False if the text could not be shown."""
        ...

    async def invite(self, tap: Incoming) -> None:
        """Lead the user who tapped a button in a group to their direct chat with the bot."""
        ...


@dataclass(frozen=True)
class ChatService[S: BaseModel]:
    """A chat service as a plug-in. The bot runs on it if it has any setting.

    Its entry point's name, in lower-case letters, digits and single underscores, is the <SERVICE> of its settings.
    Links are stored under that name, so it must not change.

    Attributes:
        title: Its name for people, such as "Slack".
        settings: A model whose fields are filled with the texts of PARLEY_BOT__<SERVICE>__<FIELD>. Make tokens
            `SecretStr`. The field `admins` is Parley's own, and is not passed on.
        connect: Takes those settings and a folder, checks the token, and yields a `Messenger`. It raises `ChatRefusal`
            or `ChatOutage`. `parley doctor` calls it beside a running bot, so only `receive` may take updates. All
            services share the folder, which may not exist yet. Its SQLite files `*.db` are backed up.
    """

    title: str
    settings: type[S]
    connect: Callable[[S, Path], AbstractAsyncContextManager[Messenger]]


def identify_button(label: str) -> str:
    """Return the ID of a button in its message. It is a hash, so that no label is stored."""
    return derive_id("button", label).hex[:16]


def list_admins(service: str, settings: Settings) -> list[str]:
    """Return the IDs of a service's users who may link a group, from PARLEY_BOT__<SERVICE>__ADMINS."""
    admins = settings.bot[service].get("admins")
    return admins.get_secret_value().replace(",", " ").split() if admins else []


@asynccontextmanager
async def open_messenger(name: str, settings: Settings) -> AsyncGenerator[Messenger]:
    """Connect to the chat service with this name, which is a key of `settings.bot`.

    Raises:
        PluginError: Its plug-in cannot be loaded.
        ChatRefusal: A setting is unknown, missing or invalid, or the service refuses the token.
        ChatOutage: The service cannot be reached.
    """
    service = await asyncio.to_thread(load_plugin, "parley.messengers", name, ChatService)
    values = {field: value.get_secret_value() for field, value in settings.bot[name].items() if field != "admins"}
    try:
        its_settings = service.settings.model_validate(values, extra="forbid")
    except ValidationError as error:
        problems = []
        for failure in error.errors():
            variable = "__".join(map(str, ["PARLEY_BOT", name, *failure["loc"]])).upper()
            problems.append(f"{variable}: {describe_failure(failure)}")
        fields = ", ".join([*service.settings.model_fields, "admins"]).upper()
        raise ChatRefusal(f"{' '.join(problems)} The fields of {service.title} are {fields}.") from None

    async with service.connect(its_settings, settings.folder / KEY_FOLDER) as messenger:
        yield messenger
