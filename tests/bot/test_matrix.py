"""The Matrix adapter on a real Synapse."""

import asyncio
import json
from collections.abc import AsyncIterator, Iterator
from dataclasses import replace

import pytest

from memory.bot.store import BotStore, SentMessage
from memory.postgres import Postgres
from parley.errors import SyncError
from parley.settings import Settings
from parley.settings.groups import BotSettings
from parley.system.processes import find_free_port
from serving.bot.messenger import (
    ChatFile,
    ChatOutage,
    ChatRefusal,
    Incoming,
    Messenger,
    Outgoing,
    identify_button,
    open_messenger,
)
from serving.bot.screen import Card, Screen
from serving.doctor import _check_bot
from tests.bot.matrix import MatrixNetwork, MatrixUser, run_matrix

ENCRYPTION = {"algorithm": "m.megolm.v1.aes-sha2"}
HELLO = Outgoing("Hello", "Hello")


class MatrixInbox:
    """Receives on a new connection each time, as after a restart."""

    def __init__(self, network: MatrixNetwork) -> None:
        self.settings = BotSettings.model_validate(network.settings)
        self.cursor = ""

    async def receive(self, chat: str) -> list[Incoming]:
        async with open_messenger(self.settings) as bot:
            incoming, self.cursor = await bot.receive(self.cursor)
        return [action for action in incoming if action.chat == chat]

    async def enter(self, chat: str) -> list[Incoming]:
        """Receive the invitation, and then the bot's own entry."""
        return await self.receive(chat) + await self.receive(chat)


@pytest.fixture(scope="module")
def network(tmp_path_factory: pytest.TempPathFactory) -> Iterator[MatrixNetwork]:
    with run_matrix(tmp_path_factory.mktemp("synapse")) as network:
        yield network


@pytest.fixture(scope="module")
def inbox(network: MatrixNetwork) -> MatrixInbox:
    return MatrixInbox(network)


@pytest.fixture
async def bot(inbox: MatrixInbox) -> AsyncIterator[Messenger]:
    async with open_messenger(inbox.settings) as bot:
        yield bot


@pytest.fixture
def ann(network: MatrixNetwork) -> MatrixUser:
    return network.add_user("Ann")


@pytest.fixture(scope="module")
def ben(network: MatrixNetwork) -> MatrixUser:
    return network.add_user("Ben")


@pytest.fixture
async def group(inbox: MatrixInbox, ann: MatrixUser, ben: MatrixUser) -> str:
    chat = ann.create_room(name="Lunch")
    ann.add_member(chat, ben)
    ann.say(chat, "/decide before the bot is here")
    assert await inbox.enter(chat) == []
    return chat


def set_state(user: MatrixUser, chat: str, type: str, **content: object) -> None:
    user.call(user.client.room_put_state(chat, f"m.room.{type}", content))


async def test_a_wrong_token_is_refused_and_a_closed_port_is_an_outage(network):
    closed = f"http://127.0.0.1:{find_free_port()}"
    for change, error in (({"token": "wrong"}, ChatRefusal), ({"url": closed}, ChatOutage)):
        with pytest.raises(error):
            async with open_messenger(BotSettings.model_validate(network.settings | change)):
                pass


async def test_a_gap_is_filled_in_order_back_to_the_cursor_or_the_entry(inbox, ann, group):
    first = ann.say(group, "first")
    await inbox.receive(group)
    missed = [ann.say(group, str(number)) for number in range(14)]
    assert [action.message for action in await inbox.receive(group)] == missed

    inbox.cursor = ""
    assert [action.message for action in await inbox.receive(group)] == [first, *missed]


async def test_commands_replies_and_threads_are_read_and_the_rest_is_ignored(inbox, ann, group):
    root = ann.say(group, "/decide lunch")
    reply = ann.say(group, f"> <{ann.id}> !decide\n> lunch\n\n!object", root)
    ann.say(group, "> my own quote\n\nyes", root)
    for is_fallback in (True, False):
        thread = {"rel_type": "m.thread", "event_id": root, "m.in_reply_to": {"event_id": reply}}
        thread["is_falling_back"] = is_fallback
        ann.send_event(group, {"msgtype": "m.text", "body": "!!", "m.relates_to": thread})
    ann.send_event(group, {"msgtype": "m.notice", "body": "!help"})
    ann.send_event(group, {"msgtype": "m.file", "body": "odd", "url": 1})
    ann.send_event(group, {"m.relates_to": {"rel_type": "m.annotation", "event_id": root, "key": "+1"}}, "m.reaction")

    incoming = await inbox.receive(group)
    assert [(action.text, action.reply_to) for action in incoming] == [
        ("/decide lunch", ""),
        ("/object", root),
        ("> my own quote\n\nyes", root),
        ("!!", root),
        ("!!", reply),
    ]
    assert {(action.user, action.name, action.is_direct) for action in incoming} == {(ann.id, "Ann", False)}


async def test_edits_deletions_and_bans_name_whom_they_concern(inbox, bot, ann, ben, group):
    id = ben.say(group, "milk")
    ben.edit(group, id, "eggs")
    ann.edit(group, id, "forged")
    seen = [(action.kind, action.message, action.text) for action in await inbox.receive(group)]
    assert seen == [("message", id, "milk"), ("edit", id, "eggs")]
    assert await bot.is_member(group, ben.id)

    ann.delete(group, id)
    ann.call(ann.client.room_kick(group, ben.id))
    seen = [(action.kind, action.message, action.user) for action in await inbox.receive(group)]
    assert seen == [("deletion", id, ben.id), ("left", "", ben.id)]
    assert not await bot.is_member(group, ben.id)

    ann.call(ann.client.room_ban(group, bot.address))
    assert [(action.kind, action.user) for action in await inbox.receive(group)] == [("left", bot.address)]
    with pytest.raises(ChatRefusal):
        await bot.send(group, HELLO, "banned")


@pytest.mark.parametrize("is_moderated", [False, True])
async def test_nothing_is_doubled_and_a_deletion_leaves_no_version(network, inbox, bot, ann, group, is_moderated):
    pizza = Outgoing("Pizza\n$$", "<b>Pizza</b>\n$$", ("Agree", "More Pizza"))
    id = await bot.send(group, pizza, "proposal/1")
    assert await bot.send(group, pizza, "proposal/1") == id
    [old] = ann.read(group)
    for _ in range(2):
        await bot.edit(group, id, Outgoing("Tacos", "Tacos", ("Agree", "More Tacos")))
        ann.tap(old, "More Pizza")
        seen = [(action.kind, action.message, action.text) for action in await inbox.receive(group)]
        assert seen == [("tap", id, identify_button("More Pizza"))]
    assert ann.read(group) == [replace(old, text="Tacos", buttons=("Agree", "More Tacos"))]
    assert sum("m.new_content" in event["content"] for event in json.loads(ann.dump(group))) == 1
    assert "<b>Pizza</b><br>$$" in ann.dump(group)

    if is_moderated:
        ann.delete(group, id)
    for _ in range(2):
        await bot.delete(group, id)
    with pytest.raises(ChatRefusal, match="deleted"):
        await bot.edit(group, id, pizza)
    assert "Pizza" not in ann.dump(group)
    assert "Tacos" not in ann.dump(group)
    assert network.count_sent(group) == 1


async def test_files_travel_both_ways(inbox, bot, ann, group):
    ann.send_file(group, "notes.json", b"{}")
    ann.send_event(group, {"msgtype": "m.audio", "body": "Voice message", "url": ann.upload(b"ogg", "audio/ogg")})
    url = ann.upload(b"heic", "image/heic")
    ann.send_event(group, {"msgtype": "m.image", "body": "The menu", "filename": "menu.heic", "url": url})
    incoming, _ = await bot.receive(inbox.cursor)
    assert [(action.text, *await action.download()) for action in incoming] == [
        ("", "notes.json", b"{}"),
        ("", "Voice message.ogg", b"ogg"),
        ("The menu", "menu.heic", b"heic"),
    ]

    file = ChatFile("lunch.ics", b"BEGIN:VCALENDAR")
    id = await bot.send(group, replace(HELLO, file=file), "file")
    longest = "語" * bot.max_caption
    await bot.edit(group, id, Outgoing(longest, longest))
    assert [(message.text, message.file) for message in ann.read(group)] == [(longest, file)]


async def test_a_rate_limit_is_waited_out(network, bot, ann, group, caplog):
    ids = []
    with network.limit_bot():
        while "Got 429" not in caplog.text and len(ids) < 40:  # A slow machine needs more tries to exceed it.
            ids += await asyncio.gather(*(bot.send(group, HELLO, str(len(ids) + number)) for number in range(2)))
    assert "Got 429" in caplog.text
    assert sorted(message.id for message in ann.read(group)) == sorted(ids)


async def test_a_group_that_others_can_enter_or_read_is_refused(bot, ann, group):
    assert await bot.check_group(group) == "Lunch"
    for rule, history in (("public", "shared"), ("restricted", "shared"), ("invite", "world_readable")):
        set_state(ann, group, "join_rules", join_rule=rule, allow=[])
        set_state(ann, group, "history_visibility", history_visibility=history)
        with pytest.raises(ChatRefusal, match="invite-only"):
            await bot.check_group(group)


async def test_a_group_encrypted_later_is_told_once_and_still_reports_leaving(inbox, bot, ann, ben, group):
    set_state(ann, group, "encryption", **ENCRYPTION)
    ann.send_event(group, ENCRYPTION | {"ciphertext": "x"}, "m.room.encrypted")
    ben.leave(group)
    for _ in range(2):
        incoming, _ = await bot.receive(inbox.cursor)
        assert [(action.kind, action.user) for action in incoming] == [("left", ben.id)]
    [refusal] = ann.read(group)
    assert "encrypted" in refusal.text
    with pytest.raises(ChatRefusal, match="encrypted"):
        await bot.check_group(group)


async def test_an_encrypted_direct_chat_leads_to_one_plain_one(inbox, bot, ann):
    encrypted = ann.create_room(is_direct=True, initial_state=[{"type": "m.room.encryption", "content": ENCRYPTION}])
    assert await inbox.enter(encrypted) == []
    [refusal] = ann.read(encrypted)
    assert "encrypted" in refusal.text

    [start] = await inbox.receive(ann.follow_invitation())
    assert (start.text, start.user, start.is_direct) == ("/start", ann.id, True)
    await bot.invite(start)
    assert ann.list_invitations() == []

    ann.leave(start.chat)
    await bot.invite(start)
    assert ann.follow_invitation() != start.chat


@pytest.mark.parametrize("leak", ["invited", "joined", "world_readable"])
async def test_a_direct_chat_that_others_could_read_is_neither_direct_nor_a_group(inbox, bot, ann, ben, leak):
    chat = ann.create_room(is_direct=True)
    await bot.receive(inbox.cursor)  # It joins, and crashes before it has saved the cursor.
    ann.say(chat, "Hi")
    incoming = await inbox.receive(chat)
    assert [(action.text, action.is_direct) for action in incoming] == [("/start", True), ("Hi", True)]
    id = await bot.send(chat, HELLO, "hello")

    if leak == "invited":
        ann.call(ann.client.room_invite(chat, ben.id))
    elif leak == "joined":
        ann.add_member(chat, ben)
    else:
        set_state(ann, chat, "history_visibility", history_visibility=leak)
    secret = Outgoing("peanuts", "peanuts")
    for request in (bot.send(chat, secret, "secret"), bot.edit(chat, id, secret), bot.check_group(chat)):
        with pytest.raises(ChatRefusal, match="nobody else"):
            await request
    ann.say(chat, "/link")
    assert await inbox.receive(chat) == []
    assert "nobody else" in ann.read(chat)[-1].text
    assert "peanuts" not in ann.dump(chat)


class CrashingStore(BotStore):
    async def put_message(self, sent: SentMessage) -> None:
        if sent.message:
            raise SyncError("The server stops before it has stored the ID.")
        await super().put_message(sent)


@pytest.mark.parametrize("texts", [["Soup"], ["Salad"], []])
async def test_a_crash_while_sending_leaves_no_stray_message(
    bot: Messenger, group: str, ann: MatrixUser, postgres: Postgres, texts: list[str]
) -> None:
    with pytest.raises(SyncError):
        await Screen(bot, CrashingStore(postgres), group).show("menu", {"dish": Card(["Soup"])})
    await Screen(bot, BotStore(postgres), group).show("menu", {"dish": Card(texts)})
    assert [seen.text for seen in ann.read(group)] == texts


async def test_the_doctor_checks_the_token(network: MatrixNetwork) -> None:
    right = network.settings | {"admins": "@ann:localhost"}
    cases = (right, network.settings, right | {"token": "wrong"}, right | {"service": "pigeon"})
    assert [(await _check_bot(Settings(bot=bot))).status for bot in cases] == ["ok", "weak", "failed", "failed"]
