"""A chat service as its users see it, so that the same tests run on every service.

A `Messenger` is the bot's side of a service. A `ChatNetwork` is the other side: it runs the service on this machine, or
a server that speaks its protocol, and plays the people. Its methods block, and the bot runs in another process.
All IDs are the ones that the `Messenger` uses for the same user, chat or message.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Protocol


@dataclass(frozen=True)
class SeenMessage:
    """A message of the bot's as an app shows it.

    Attributes:
        text: Its latest text as a person reads it, without markup or escapes. Of a file, it is the caption.
        buttons: The labels of its buttons.
        file: The name and the content of its file, if it has one.
        thread: The ID of the message that starts its thread, or "". It is needed only with `has_threads`.
    """

    chat: str
    id: str
    text: str
    buttons: tuple[str, ...] = ()
    file: tuple[str, bytes] | None = None
    thread: str = ""


class ChatUser(Protocol):
    """A person with the service's app. An action returns once the service has it, without waiting for the bot.

    A chat is a group or a direct chat with the bot. A group includes all its threads and topics.
    """

    id: str

    def create_group(self, title: str, others: list[ChatUser], *, is_public: bool = False) -> str:
        """Create a group with these people and the bot, and return its ID once all are in it.

        Args:
            is_public: Anybody may enter or read it, so `Messenger.check_group` must refuse it.
        """
        ...

    def open_direct(self) -> str:
        """Start a direct chat with the bot, and return its ID."""
        ...

    def follow_invitation(self) -> str:
        """Wait until `Messenger.invite` leads this user to a direct chat, enter it, and return its ID."""
        ...

    def say(self, chat: str, text: str, reply_to: str = "") -> str:
        """Send a message, and return its ID.

        Args:
            text: Plain text. A command begins with "/" here: type it as is usual on the service, such as "!link".
            reply_to: The ID of a message that it answers, which may be in a thread. Do what a person would do there.
        """
        ...

    def send_file(self, chat: str, name: str, data: bytes, *, is_voice: bool = False, caption: str = "") -> str:
        """Send a file, or with `is_voice` a voice note, and return the message's ID."""
        ...

    def edit(self, chat: str, id: str, text: str) -> None:
        """Replace the text of a message of this user's."""
        ...

    def delete(self, chat: str, id: str) -> None:
        """Delete a message of this user's."""
        ...

    def tap(self, message: SeenMessage, label: str) -> None:
        """Tap a button as it was seen, even if the message has changed since, or they have tapped it before."""
        ...

    def leave(self, chat: str) -> None:
        """Leave a group."""
        ...

    def read(self, chat: str) -> list[SeenMessage]:
        """Return the bot's messages that are not deleted, oldest first, with those in threads."""
        ...

    def list_popups(self) -> list[str]:
        """Return all texts that `Messenger.answer_tap` has shown to this user alone. A service may have none."""
        ...

    def dump(self, chat: str) -> str:
        """Return all of the bot's that this user can still get from the service, with earlier versions and files.

        Tests search it for words that must be secret or erased, so do not escape them. JSON with
        `ensure_ascii=False` will do.
        """
        ...


class ChatNetwork(Protocol):
    """A running chat service, on which the bot has an account.

    Attributes:
        reports_deletions: As the `Messenger` declares it. Without it, people take a message back with a command.
        has_threads: As the `Messenger` declares it.
    """

    reports_deletions: bool
    has_threads: bool

    def build_environment(self, admins: Sequence[str]) -> dict[str, str]:
        """Return the environment variables with which a Parley server runs its bot on this service.

        Args:
            admins: The IDs of the users who may link a group.
        """
        ...

    def add_user(self, name: str) -> ChatUser:
        """Register a user with this display name, and a new ID. Names repeat."""
        ...

    def count_sent(self, chat: str) -> int:
        """Return how many messages the bot has ever sent to a chat, with deleted ones and without edits."""
        ...
