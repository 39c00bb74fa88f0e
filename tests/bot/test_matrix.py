"""The Matrix adapter on a real Synapse."""

import asyncio
import json
import shutil
from collections.abc import AsyncGenerator, AsyncIterator, Iterator
from contextlib import AsyncExitStack, asynccontextmanager, nullcontext
from copy import replace
from datetime import UTC, datetime
from pathlib import Path

import nio
import pytest

from memory.bot.store import BotStore, SentMessage
from memory.postgres import Postgres
from parley.errors import SyncError
from parley.system.processes import find_free_port
from parley.testing.bot.messenger import MessengerContract
from serving.bot.messenger import (
    KEY_FOLDER,
    ChatFile,
    ChatOutage,
    ChatRefusal,
    Incoming,
    Messenger,
    Outgoing,
    identify_button,
)
from serving.bot.screen import Card, Screen
from serving.maintenance.doctor import _check_bot
from tests.bot.connection import configure_bot, open_bot
from tests.bot.matrix import MatrixNetwork, MatrixUser, run_matrix

pytestmark = pytest.mark.own_process("It tests the adapter on a real Synapse.")

HELLO = Outgoing("Hello", "Hello")
in_both_kinds = pytest.mark.parametrize("group", [{}, {"initial_state": []}], ids=["encrypted", "plain"], indirect=True)


class MatrixInbox:
    """Receives on a new connection each time, as after a restart."""

    def __init__(self, settings: dict[str, str], state: Path) -> None:
        self.settings = settings
        self.state = state
        self.cursor = ""
        self._bot: Messenger | None = None

    @asynccontextmanager
    async def stay_connected(self) -> AsyncGenerator[Messenger]:
        """Receive on the connection that a test sends on, since a device's keys have one user at a time."""
        async with open_bot(self.settings, self.state) as self._bot:
            try:
                yield self._bot
            finally:
                self._bot = None

    async def receive(self, chat: str) -> list[Incoming]:
        async with nullcontext(self._bot) if self._bot else open_bot(self.settings, self.state) as bot:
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
def inbox(network: MatrixNetwork, tmp_path_factory: pytest.TempPathFactory) -> MatrixInbox:
    return MatrixInbox(network.settings, tmp_path_factory.mktemp("state"))


@pytest.fixture
async def bot(inbox: MatrixInbox) -> AsyncIterator[Messenger]:
    async with inbox.stay_connected() as bot:
        yield bot


@pytest.fixture
def ann(network: MatrixNetwork) -> MatrixUser:
    return network.add_user("Ann")


@pytest.fixture(scope="module")
def ben(network: MatrixNetwork) -> MatrixUser:
    return network.add_user("Ben")


@pytest.fixture
async def group(request: pytest.FixtureRequest, inbox: MatrixInbox, ann: MatrixUser, ben: MatrixUser) -> str:
    chat = ann.create_room(name="Lunch", **getattr(request, "param", {}))
    ann.add_member(chat, ben)
    ann.say(chat, "/decide before the bot is here")
    assert await inbox.enter(chat) == []
    return chat


def set_state(user: MatrixUser, chat: str, type: str, **content: object) -> None:
    user.call(user.client.room_put_state(chat, f"m.room.{type}", content))


class InPeoplesThread:
    """Runs a messenger's methods where the people's clients run: nio's stores mix their databases between threads."""

    def __init__(self, bot: Messenger, network: MatrixNetwork) -> None:
        self._bot = bot
        self._loop = network._loop

    def __getattr__(self, name: str) -> object:
        member = getattr(self._bot, name)
        if not callable(member):
            return member
        return lambda *arguments: asyncio.wrap_future(asyncio.run_coroutine_threadsafe(member(*arguments), self._loop))


class TestMatrixMessenger(MessengerContract):
    @pytest.fixture
    def messenger(self, network: MatrixNetwork, inbox: MatrixInbox) -> Iterator[InPeoplesThread]:
        stack = AsyncExitStack()
        yield InPeoplesThread(network.call(stack.enter_async_context(inbox.stay_connected())), network)
        network.call(stack.aclose())


async def test_a_wrong_token_is_refused_and_a_closed_port_is_an_outage(network, tmp_path):
    closed = f"http://127.0.0.1:{find_free_port()}"
    for change, error in (({"token": "wrong"}, ChatRefusal), ({"url": closed}, ChatOutage)):
        with pytest.raises(error):
            async with open_bot(network.settings | change, tmp_path):
                pass


async def test_typing_and_reading_show_that_a_user_is_present(inbox, ann, ben, group):
    message = ann.say(group, "Lunch?")
    await inbox.receive(group)
    ben.call(ben.client.update_receipt_marker(group, message))
    assert [(action.kind, action.user) for action in await inbox.receive(group)] == [("presence", ben.id)]

    ann.call(ann.client.room_typing(group))
    assert [(action.kind, action.user) for action in await inbox.receive(group)] == [("presence", ann.id)]
    ann.call(ann.client.room_typing(group, typing_state=False))


@in_both_kinds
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
    ann.send_event(group, {"body": "a cat", "url": "mxc://localhost/cat", "info": {}}, "m.sticker")
    ann.send_event(group, {"m.relates_to": {"rel_type": "m.annotation", "event_id": root, "key": "+1"}}, "m.reaction")

    incoming = await inbox.receive(group)
    assert [(action.text, action.reply_to, action.thread) for action in incoming] == [
        ("/decide lunch", "", ""),
        ("/object", root, ""),
        ("> my own quote\n\nyes", root, ""),
        ("!!", root, root),
        ("!!", reply, root),
        ("", "", ""),
        ("", "", ""),
    ]
    stamp = ann.call(ann.client.room_get_event(group, root)).event.server_timestamp
    assert incoming[0].sent_at == datetime.fromtimestamp(stamp / 1000, UTC)
    assert {(action.user, action.name, action.is_direct) for action in incoming} == {(ann.id, "Ann", False)}


@in_both_kinds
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


@in_both_kinds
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
    assert ann.read(group) == [replace(old, text="Tacos", buttons=("Agree", "More Pizza", "More Tacos"))]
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


@in_both_kinds
async def test_files_travel_both_ways(inbox, bot, ann, group):
    ann.send_file(group, "notes.json", b"{}")
    ann.send_event(group, {"msgtype": "m.audio", "body": "Voice message"} | ann.upload(group, b"ogg", "audio/ogg"))
    picture = ann.upload(group, b"heic", "image/heic")
    ann.send_event(group, {"msgtype": "m.image", "body": "The menu", "filename": "menu.heic"} | picture)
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


async def test_struck_words_and_links_are_kept(inbox, ann, group):
    quoted = (
        f'<mx-reply><blockquote><a href="https://matrix.to/#/{ann.id}">Ann</a> <del>no</del></blockquote></mx-reply>'
    )
    cases = {
        "I can do <del>Friday</del> <b>Saturday</b>": "I can do ~~Friday~~ Saturday",
        '!decide <a href="https://inn.example/?a&amp;b">Here</a>?': "/decide Here (https://inn.example/?a&b)?",
        '<a href="https://inn.example">https://inn.example</a><br>now': "https://inn.example\nnow",
        f'{quoted}<a href="https://matrix.to/#/{ann.id}">Ann</a>: <s>yes</s>': "Ann: ~~yes~~",
        "<blockquote><p>No nuts</p></blockquote><ol><li><s>a</s></li><li>b</li></ol>": "> No nuts\n1. ~~a~~\n2. b",
        f"{quoted}<ol><li>yes</li></ol>": "as typed",
    }
    contents = [{"msgtype": "m.text", "body": "as typed", "formatted_body": html} for html in cases]
    ids = [ann.send_event(group, content | {"format": "org.matrix.custom.html"}) for content in contents]
    relation = {"rel_type": "m.replace", "event_id": ids[-1]}
    ann.send_event(group, {"msgtype": "m.text", "body": "*", "m.new_content": contents[0], "m.relates_to": relation})
    assert [action.text for action in await inbox.receive(group)] == [*cases.values(), "I can do ~~Friday~~ Saturday"]


async def test_the_bot_writes_in_a_thread_and_only_new_words_cost_an_edit(network, inbox, bot, ann, group):
    root = ann.say(group, "Outings")
    message = replace(HELLO, thread=root, buttons=("Agree",))
    id = await bot.send(group, message, "thread")
    before = network.count_events()
    await bot.edit(group, id, replace(message, buttons=()))
    assert network.count_events() == before

    ann.tap(ann.read(group)[0], "Agree")
    assert [(action.kind, action.thread) for action in await inbox.receive(group)] == [("message", ""), ("tap", root)]


async def test_a_rate_limit_is_waited_out_and_a_message_overtakes_deletions(network, bot, ann, group):
    olds = [await bot.send(group, HELLO, f"old {number}") for number in range(3)]
    network.limit_bot(True, per_second=1)
    try:
        deletions = asyncio.gather(*(bot.delete(group, id) for id in olds))
        while len(ann.read(group)) == len(olds):
            await asyncio.sleep(0.05)
        await bot.send(group, Outgoing("Decided", "Decided"), "decision")
        await deletions
    finally:
        network.limit_bot(False)
    assert [message.text for message in ann.read(group)] == ["Decided"]
    assert json.loads(ann.dump(group))[-1]["type"] == "m.room.redaction"


async def test_a_group_that_others_can_enter_or_read_is_refused(bot, ann, group):
    assert await bot.check_group(group) == "Lunch"
    for rule, history in (("public", "shared"), ("restricted", "shared"), ("invite", "world_readable")):
        set_state(ann, group, "join_rules", join_rule=rule, allow=[])
        set_state(ann, group, "history_visibility", history_visibility=history)
        with pytest.raises(ChatRefusal, match="invite-only"):
            await bot.check_group(group)


@pytest.mark.parametrize("group", [{"initial_state": []}], indirect=True)
async def test_a_room_is_encrypted_from_when_it_says_so_and_for_whoever_is_in_it(network, inbox, bot, ann, ben, group):
    await bot.send(group, HELLO, "plain")
    set_state(ann, group, "encryption", algorithm="m.megolm.v1.aes-sha2")
    await bot.send(group, Outgoing("walnuts", "walnuts"), "walnuts")
    cleo = network.add_user("Cleo")
    ann.add_member(group, cleo)
    await bot.send(group, Outgoing("almonds", "almonds"), "almonds")
    ben.leave(group)
    await bot.send(group, Outgoing("cashews", "cashews"), "cashews")

    assert [message.text for message in ann.read(group)] == ["Hello", "walnuts", "almonds", "cashews"]
    assert [message.text for message in cleo.read(group)] == ["Hello", "almonds", "cashews"]
    assert [word for word in ("Hello", "walnuts", "almonds") if word in network.dump_server(group)] == ["Hello"]
    ann.add_member(group, ben)
    assert [message.text for message in ben.read(group)] == ["Hello", "walnuts", "almonds"]


async def test_a_message_without_its_key_is_unreadable_and_its_author_is_told_once(inbox, ann, group):
    sealed = {"algorithm": "m.megolm.v1.aes-sha2", "ciphertext": "x", "sender_key": "k", "session_id": "s"}
    ids = [ann.send_raw_event(group, sealed | {"device_id": "D"}, "m.room.encrypted") for _ in range(2)]
    incoming = await inbox.receive(group)
    assert [(action.message, action.text, action.download) for action in incoming] == [(id, "", None) for id in ids]
    [notice] = ann.read(group)
    assert "cannot decrypt" in notice.text
    assert "Ann" in notice.text


async def test_only_the_servers_own_events_tell_who_has_left(inbox, ann, ben, group, monkeypatch):
    monkeypatch.setattr(nio.RoomMemberEvent, "decrypted", True)
    ann.call(ann.client.room_kick(group, ben.id))
    ann.say(group, "last")
    assert [action.kind for action in await inbox.receive(group)] == ["message"]


async def test_a_crash_before_the_cursor_is_stored_loses_no_key(inbox, ann, group):
    ann.say(group, "peanuts")
    cursor = inbox.cursor
    [first] = await inbox.receive(group)
    ann.say(group, "walnuts")
    await inbox.receive(group)  # The server now forgets the key.
    inbox.cursor = cursor
    incoming = await inbox.receive(group)
    assert (incoming[0], [action.text for action in incoming]) == (first, ["peanuts", "walnuts"])


async def test_used_up_keys_are_replaced_and_a_new_device_starts_afresh(network, ann, tmp_path):
    inbox = MatrixInbox(network.sign_bot_in(), tmp_path)
    chat = ann.create_room()
    await inbox.enter(chat)
    [device] = [file.stem.rpartition("_")[2] for file in (inbox.state / KEY_FOLDER).iterdir()]
    while ann.call(ann.client.keys_claim({network.bot: [device]})).one_time_keys:
        pass
    set_state(ann, chat, "topic", topic="Lunch")
    await inbox.receive(chat)
    ann.say(chat, "peanuts")
    assert [action.text for action in await inbox.receive(chat)] == ["peanuts"]

    inbox.settings = network.sign_bot_in()
    set_state(ann, chat, "topic", topic="Dinner")
    await inbox.receive(chat)
    ann.say(chat, "almonds")
    assert [action.text for action in await inbox.receive(chat)] == ["almonds"]


async def test_the_keys_of_an_old_backup_are_enough_to_go_on(network, ann, tmp_path):
    inbox = MatrixInbox(network.sign_bot_in(), tmp_path / "state")
    chat = ann.create_room()
    await inbox.enter(chat)

    async def talk(word: str) -> list[str]:
        """Let both send a word, under new keys, and return what each reads last."""
        async with inbox.stay_connected() as bot:
            await bot.send(chat, Outgoing(word, word), word)
        read = ann.read(chat)[-1].text
        ann.client.invalidate_outbound_session(chat)  # as /discardsession does
        ann.say(chat, word)
        return [read, (await inbox.receive(chat))[-1].text]

    await talk("peanuts")
    shutil.copytree(inbox.state, tmp_path / "backup")
    await talk("walnuts")
    inbox.state = tmp_path / "backup"
    ann.say(chat, "under a key that the backup lacks")
    assert [action.text for action in await inbox.receive(chat)] == [""]
    assert "/discardsession" in ann.read(chat)[-1].text
    assert await talk("almonds") == ["almonds", "almonds"]


async def test_the_bot_opens_one_direct_chat_at_a_time_which_is_encrypted(network, inbox, bot, ann, group):
    ann.say(group, "Hi")
    [tap] = await inbox.receive(group)
    await bot.invite(tap)
    [start] = await inbox.receive(ann.follow_invitation())
    assert (start.text, start.user, start.is_direct) == ("/start", ann.id, True)
    await bot.send(start.chat, HELLO, "hello")
    assert [message.text for message in ann.read(start.chat)] == ["Hello"]
    assert "Hello" not in network.dump_server(start.chat)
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
        await Screen(bot, CrashingStore(postgres, "matrix"), group).show("menu", {"dish": Card(["Soup"])})
    await Screen(bot, BotStore(postgres, "matrix"), group).show("menu", {"dish": Card(texts)})
    assert [seen.text for seen in ann.read(group)] == texts


async def test_the_doctor_checks_the_token_and_the_keys_and_changes_none(network, inbox, group, tmp_path) -> None:
    [keys] = (inbox.state / KEY_FOLDER).iterdir()
    before = keys.read_bytes()
    right = network.settings | {"admins": "@ann:localhost"}
    cases = (right, network.settings, right | {"token": "wrong"}, right | {"service": "pigeon"})
    findings = [await _check_bot(*configure_bot(bot, inbox.state)) for bot in cases]
    assert [finding.status for finding in findings] == ["ok", "weak", "failed", "failed"]
    assert keys.read_bytes() == before
    assert keys.parent.stat().st_mode & 0o077 == 0
    assert "sign the bot in again" in str(await _check_bot(*configure_bot(right, tmp_path)))
