"""Where a topic's messages are sent. The journey checks a whole room on a service that has threads."""

import pytest

from memory.bot.store import SentMessage
from serving.bot.messenger import ChatOutage, Outgoing
from serving.bot.screen import Card, Screen


class RecordingChat:
    """Is both the messenger and the store of one chat with one topic."""

    max_length = max_caption = 100

    def __init__(self) -> None:
        self.sent: list[Outgoing] = []
        self.stored: dict[str, SentMessage] = {}
        self.fails_on = ""

    async def send(self, chat: str, message: Outgoing, nonce: str) -> str:
        if message.text == self.fails_on:
            raise ChatOutage("The service is down.")
        self.sent.append(message)
        return f"ID of {message.text}"

    async def list_messages(self, chat: str, topic: str) -> list[SentMessage]:
        return list(self.stored.values())

    async def put_message(self, sent: SentMessage) -> None:
        self.stored[sent.key] = sent


async def test_cards_go_to_the_thread_of_their_heading_also_after_an_outage() -> None:
    chat = RecordingChat()
    screen = Screen(chat, chat, "group")
    cards = {
        "heading": Card(["Tea?"], starts_thread=True),
        "proposal": Card(["Green"], on_reply=("comment", "room")),
        "decision": Card(["Decided"], is_announcement=True),
    }

    chat.fails_on = "Decided"
    with pytest.raises(ChatOutage):
        await screen.show("room", cards)
    chat.fails_on = ""
    await screen.show("room", cards)

    assert [(sent.text, sent.thread, sent.takes_replies, sent.is_announcement) for sent in chat.sent] == [
        ("Tea?", "", False, False),
        ("Green", "ID of Tea?", True, False),
        ("Decided", "ID of Tea?", False, True),
    ]
