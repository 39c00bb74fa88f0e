"""Makes the bot's messages in a chat equal to what should be there, by sending, editing and deleting.

Callers say what a topic looks like now, and never what has changed. So every call is safe to repeat after a crash.
"""

import asyncio
from collections.abc import Mapping, Sequence
from contextlib import suppress
from copy import replace
from dataclasses import dataclass, field

from memory.bot.store import BotStore, SentMessage
from parley.identity import derive_id, new_transaction
from serving.bot.messenger import ChatFile, ChatRefusal, Messenger, Outgoing, identify_button
from serving.bot.text import Block, format_messages

type BotAction = tuple[str, ...]
"""The name of a handler in `router.py`, and its arguments. They are stored, so they are IDs and never words."""

ON_REPLY = "reply"
_MAX_LABEL = 50


@dataclass(frozen=True)
class Card:
    """What one message shows. If it is too long it takes several, and the last has the buttons and the file.

    Attributes:
        buttons: By label. A button that comes to mean something else needs another label.
        on_reply: What a reply to it does.
        is_past: It is kept up to date if it is in the chat, but is no longer worth sending.
        starts_thread: The cards that follow it on its topic are sent to the thread under it.
        is_announcement: It is also for those who do not follow its thread.
    """

    blocks: Sequence[Block]
    buttons: Mapping[str, BotAction] = field(default_factory=dict)
    on_reply: BotAction = ()
    file: ChatFile | None = None
    is_past: bool = False
    starts_thread: bool = False
    is_announcement: bool = False

    @property
    def fingerprint(self) -> str:
        """A hash of its words. As part of its key, it has the message deleted rather than edited if they change."""
        return derive_id("card", self.blocks).hex


@dataclass(frozen=True)
class Screen:
    """The bot's messages in one `chat`. If that is direct, they are deleted when the `account` with this ID ends.

    New ones go to the group's topic with the ID `thread`.
    """

    messenger: Messenger
    store: BotStore
    chat: str
    account: str | None = None
    writing: asyncio.Lock = field(default_factory=asyncio.Lock)
    thread: str = ""

    async def show(self, topic: str, cards: Mapping[str, Card], *, keeps_others: bool = False) -> None:
        """Show these cards on a topic, by key, and by default no others. Raises `ChatRefusal` or `ChatOutage`."""
        shown = {sent.key: sent for sent in await self.store.list_messages(self.chat, topic)}
        wanted: dict[str, tuple[Card, Outgoing]] = {}
        for key, card in cards.items():
            if not card.is_past or f"{key}/0" in shown:
                for number, part in enumerate(self._split(card)):
                    wanted[f"{key}/{number}"] = card, part

        for key in () if keeps_others else shown.keys() - wanted.keys():
            await self.delete(shown[key])

        thread = self.thread
        for key, (card, part) in wanted.items():
            async with self.writing:
                id = await self._put(
                    self._describe(topic, key, card, part), replace(part, thread=thread), shown.get(key)
                )
            if card.starts_thread:
                thread = id

    async def find(self, id: str) -> SentMessage | None:
        """Return the bot's message with this ID. People can answer one before it is stored, so wait for that."""
        if not id:
            return None
        async with self.writing:
            return await self.store.find_message(self.chat, id)

    async def list_replies(self, topic: str) -> list[BotAction]:
        """List what a reply does to each message on a topic."""
        return [sent.actions[ON_REPLY] for sent in await self.store.list_messages(self.chat, topic)]

    async def note(self, cause: str, card: Card) -> None:
        """Say something once for the `cause` with this ID. In a direct chat, its person's next erasure deletes it."""
        await self.show(f"note/{cause}", {"note": card})

    async def delete(self, sent: SentMessage) -> None:
        """Delete a message with its edits. If the bot has lost its chat, it is only forgotten."""
        with suppress(ChatRefusal):
            # After a crash while sending, only a repetition tells its ID.
            id = sent.message or await self.messenger.send(self.chat, Outgoing("…", "…"), sent.nonce)
            await self.messenger.delete(self.chat, id)
        await self.store.drop_message(sent)

    async def _put(self, wanted: SentMessage, part: Outgoing, sent: SentMessage | None) -> str:
        """Send a message, or edit the one that was `sent` if it differs. Return its ID."""
        if sent is None:
            sent = wanted
            await self.store.put_message(sent)
        if not sent.message:
            sent = replace(sent, message=await self.messenger.send(self.chat, part, sent.nonce))
            await self.store.put_message(sent)
        if sent.digest != wanted.digest:
            with suppress(ChatRefusal):  # Somebody has deleted it, which must not hold up the other messages.
                await self.messenger.edit(self.chat, sent.message, part)
            await self.store.put_message(replace(wanted, message=sent.message))
        return sent.message

    def _describe(self, topic: str, key: str, card: Card, part: Outgoing) -> SentMessage:
        """Return what is stored of one of a card's messages."""
        actions = {identify_button(_fit_label(label)): action for label, action in card.buttons.items()}
        actions[ON_REPLY] = card.on_reply
        return SentMessage(
            chat=self.chat,
            topic=topic,
            key=key,
            nonce=new_transaction(),
            digest=derive_id("message", part.html, part.buttons, actions).hex,
            actions=actions,
            account=self.account,
        )

    def _split(self, card: Card) -> list[Outgoing]:
        """Format a card as messages that the service accepts."""
        parts = format_messages(card.blocks, self.messenger.max_length)
        if card.file and len(format_messages(card.blocks, self.messenger.max_caption)) > 1:
            parts += format_messages([card.file.name], self.messenger.max_caption)

        parts = [
            replace(part, takes_replies=bool(card.on_reply), is_announcement=card.is_announcement) for part in parts
        ]
        labels = tuple(map(_fit_label, card.buttons))
        last = [replace(part, buttons=labels, file=card.file) for part in parts[-1:]]
        return parts[:-1] + last


def _fit_label(label: str) -> str:
    """Shorten a label in its middle, since alternatives often differ only at one end."""
    half = _MAX_LABEL // 2
    return label if len(label) <= _MAX_LABEL else f"{label[:half]}…{label[-half:]}"
