"""A chat service on 127.0.0.1 as its users see it, so that one test runs on every service. Everything blocks."""

from dataclasses import dataclass
from typing import Protocol


@dataclass(frozen=True)
class SeenMessage:
    """A message of the bot's as a client shows it: its latest plain text, the labels of its buttons, and its file."""

    chat: str
    id: str
    text: str
    buttons: tuple[str, ...] = ()
    file: tuple[str, bytes] | None = None


class ChatUser(Protocol):
    id: str

    def create_group(self, title: str, others: "list[ChatUser]", *, is_public: bool = False) -> str:
        """Create a group with these people and the bot, and return its ID once all are in it."""

    def open_direct(self) -> str:
        """Start a direct chat with the bot, and return its ID."""

    def follow_invitation(self) -> str:
        """Wait until the bot leads this user to a direct chat, enter it by one tap, and return its ID."""

    def say(self, chat: str, text: str, reply_to: str = "") -> str:
        """Send a message, and return its ID. A leading "/" is typed as is usual on the service."""

    def send_file(self, chat: str, name: str, data: bytes, *, is_voice: bool = False, caption: str = "") -> str: ...

    def edit(self, chat: str, id: str, text: str) -> None: ...

    def delete(self, chat: str, id: str) -> None: ...

    def tap(self, message: SeenMessage, label: str) -> None:
        """Tap a button as it was seen, even if the message has changed since, or they have tapped it before."""

    def leave(self, chat: str) -> None: ...

    def read(self, chat: str) -> list[SeenMessage]:
        """Return the bot's messages that are not deleted, oldest first."""

    def list_popups(self) -> list[str]:
        """Return the texts that were shown to this user alone in answer to taps."""

    def dump(self, chat: str) -> str:
        """Return all of the bot's that this user can still get from the service, with earlier versions, as JSON."""


class ChatNetwork(Protocol):
    """`settings` has the `service`, `url` and `token` of the bot."""

    settings: dict[str, str]

    def add_user(self, name: str) -> ChatUser:
        """Register a user with this display name, and a new ID."""

    def count_sent(self, chat: str) -> int:
        """Return how many messages the bot has ever sent to a chat, with deleted ones and without edits."""
