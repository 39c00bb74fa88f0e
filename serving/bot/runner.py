"""Runs the bot: one loop carries out what people do, and another keeps its messages up to date."""

import asyncio
import logging

from memory.bot.store import BotStore
from memory.postgres import AdvisoryLock
from parley.clock import bind_sent_time
from parley.errors import RequestError, SyncError
from parley.plugins import PluginError
from serving.api.chat import wake_twin
from serving.bot import conversation, groups, inbox, own_data, room_cards
from serving.bot.context import ChatBot
from serving.bot.messenger import ChatOutage, ChatRefusal, open_messenger
from serving.bot.router import handle
from serving.services import Services

log = logging.getLogger(__name__)

_TICK_S = 1.0
_RETRY_S = 5.0


async def run_bot(service: str, services: Services) -> None:
    """Run the bot on one chat service until cancelled. Whatever fails is logged and tried again.

    Every API replica calls this for each service, and a lock in Postgres lets one of them work.
    """
    postgres = services.adapters.postgres
    while True:
        try:
            async with (
                postgres.hold_lock(f"chat bot on {service}") as lock,
                open_messenger(service, services.settings) as messenger,
            ):
                log.info("the chat bot is connected", extra={"service": service, "address": messenger.address})
                await _work(ChatBot(service, messenger, services, BotStore(postgres, service)), lock)
        except (PluginError, ChatRefusal, ChatOutage) as error:  # Only these are known to quote no secret.
            log.warning("the chat bot cannot connect", extra={"service": service, "error": str(error)})
        except Exception as error:
            log.warning("the chat bot will reconnect", extra={"service": service}, exc_info=error)
        await asyncio.sleep(_RETRY_S)


async def _work(bot: ChatBot, lock: AdvisoryLock) -> None:
    """Receive updates and refresh the views that have changed, each in a task of its own, while the lock is held."""
    shown: dict[tuple[str, ...], str] = {}
    running: set[tuple[str, ...]] = set()

    async def refresh(view: tuple[str, ...], version: str) -> None:
        try:
            await _show(bot, view)
            shown[view] = version
        except (ChatRefusal, RequestError) as error:  # Trying again would not help until something changes.
            log.info("a chat cannot be updated", extra={"view": view[0], "error": type(error).__name__})
            shown[view] = version
        except Exception as error:
            log.warning("a chat will be updated later", extra={"view": view[0]}, exc_info=error)
            await asyncio.sleep(_RETRY_S)
        running.remove(view)

    async with asyncio.TaskGroup() as tasks:
        tasks.create_task(_receive(bot, tasks))
        while await lock.is_held():
            for view, version in (await bot.store.list_views()).items():
                if shown.get(view) != version and view not in running:
                    running.add(view)
                    tasks.create_task(refresh(view, version))
            await asyncio.sleep(_TICK_S)
        raise SyncError("The chat bot has lost its lock.", retryable=True)


async def _receive(bot: ChatBot, tasks: asyncio.TaskGroup) -> None:
    """Carry out updates in order. The cursor moves only after them, so the service keeps whatever is not done."""
    address = bot.messenger.address
    while True:
        try:
            updates, cursor = await bot.messenger.receive(await bot.store.load_cursor(address))
            for user in {update.user for update in updates}:
                tasks.create_task(_wake_twin(bot, user))

            for update in updates:
                if update.kind != "presence" and not await bot.store.is_handled(update.id):
                    with bind_sent_time(update.sent_at):
                        await handle(bot, update)
                    await bot.store.mark_handled(update.id)
            await bot.store.save_cursor(address, cursor)
        except ChatOutage as error:  # Reconnecting would cancel the messages that are being sent.
            log.warning("the chat service is unavailable", extra={"service": bot.service, "error": str(error)})
            await asyncio.sleep(_RETRY_S)


async def _wake_twin(bot: ChatBot, user: str) -> None:
    """Load the twin, if any, of a user who has shown a sign of life, since they may write to it next."""
    try:
        if member := await bot.find_member(user=user):
            await member.call(wake_twin, member.uid)
    except Exception as error:  # Their message will wake it, or report why it cannot.
        log.warning("a twin was not woken", exc_info=error)


async def _show(bot: ChatBot, view: tuple[str, ...]) -> None:
    """Bring one of the views of `BotStore.list_views` up to date."""
    match view:
        case ["obsolete"]:
            for sent in await bot.store.list_obsolete():
                await bot.open_screen(sent.chat).delete(sent)
        case ["group", chat]:
            await groups.show_group(bot, chat)
        case ["room", chat, room]:
            await room_cards.show_room(bot, chat, room)
        case ["seat", person, room] if member := await bot.find_member(person=person):
            await room_cards.show_own_room(member, room)
        case ["answers", person] if member := await bot.find_member(person=person):
            await conversation.show_answers(member)
        case ["messages", person] if member := await bot.find_member(person=person):
            await conversation.write_answers(member)
        case ["inbox", person] if member := await bot.find_member(person=person):
            await inbox.show_inbox(member)
        case ["upload", person, upload] if member := await bot.find_member(person=person):
            await own_data.show_upload(member, upload)
