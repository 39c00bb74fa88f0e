"""The Telegram adapter, through aiogram, against the local Bot API server."""

import asyncio
import json
from collections.abc import AsyncIterator, Iterator
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

import pytest

from ingestion.parsers.media.parsers import PictureParser, VoiceNoteParser
from parley.testing.bot.messenger import MessengerContract
from parley.testing.bot.network import SeenMessage
from serving.bot.messenger import ChatFile, ChatOutage, ChatRefusal, Incoming, Messenger, Outgoing, identify_button
from tests.bot.connection import open_bot
from tests.bot.telegram import BOT, MAX_DOWNLOAD, TOKEN, TelegramNetwork, run_telegram
from tests.fakes.http_server import Answer, HttpServer

pytestmark = pytest.mark.slow  # importing aiogram takes seconds

FORWARDED = {"type": "hidden_user", "date": 1, "sender_user_name": "Cy"}
OTHER_BOT = {"id": 7, "is_bot": True, "first_name": "Other"}
VIDEO = {"file_id": "v", "file_unique_id": "v", "width": 1, "height": 1, "duration": 4}
BAR = "https://bar.example/"
POLL = {
    **dict.fromkeys(("is_closed", "is_anonymous", "allows_multiple_answers", "allows_revoting", "members_only"), False),
    "id": "1",
    "type": "regular",
    "question": "Diet?",
    "total_voter_count": 0,
    "options": [{"persistent_id": "a", "text": "I am vegan", "voter_count": 0}],
}
CALENDAR = ChatFile("dinner.ics", b"BEGIN:VCALENDAR")


def write(text: str, **fields: Any) -> Outgoing:
    return Outgoing(text, text, **fields)


def mark(type: str, offset: int, length: int, **more: Any) -> dict[str, Any]:
    return {"type": type, "offset": offset, "length": length, **more}


def wrap(type: str, text: Any, **more: Any) -> dict[str, Any]:
    return {"type": type, "text": text, **more}


def rich(*blocks: dict[str, Any]) -> dict[str, Any]:
    return {"rich_message": {"blocks": blocks}}


@dataclass
class TelegramScene:
    """Ana and Ben in a new group with the bot."""

    network: TelegramNetwork
    bot: Messenger

    def __post_init__(self) -> None:
        self.cursor = str(self.network.next_update)
        self.ana = self.network.add_user("Ana")
        self.ben = self.network.add_user("Ben")
        self.group = self.ana.create_group("Choir", [self.ben])
        self.dialog = self.network.chats[self.group]

    async def receive(self) -> list[Incoming]:
        received, self.cursor = await self.bot.receive(self.cursor)
        return received

    async def download(self) -> ChatFile:
        [incoming] = await self.receive()
        assert incoming.download
        return await incoming.download()

    async def tap(self) -> Incoming:
        await self.bot.send(self.group, write("Hello", buttons=("Join",)), "")
        self.ben.tap(self.ben.read(self.group)[-1], "Join")
        [tap] = await self.receive()
        return tap


@pytest.fixture(scope="module")
async def connection() -> AsyncIterator[tuple[TelegramNetwork, Messenger]]:
    with run_telegram() as network:
        async with open_bot(network.settings) as bot:
            yield network, bot


@pytest.fixture
def scene(connection: tuple[TelegramNetwork, Messenger]) -> TelegramScene:
    return TelegramScene(*connection)


class TestTelegramMessenger(MessengerContract):
    @pytest.fixture
    def network(self) -> Iterator[TelegramNetwork]:
        with run_telegram() as network:
            yield network

    @pytest.fixture
    async def messenger(self, network: TelegramNetwork) -> AsyncIterator[Messenger]:
        async with open_bot(network.settings) as bot:
            yield bot


@pytest.mark.parametrize(
    ("fields", "texts"),
    [
        ({"text": "/decide@Parley_Bot Where?\nToday"}, ["/decide@Parley_Bot Where?\nToday"]),
        ({"text": "/decide Ask cy@home"}, ["/decide Ask cy@home"]),
        ({"text": "/decide@parley_bot2 Where?"}, []),
        ({"text": "Hi", "from": OTHER_BOT}, []),
        ({"text": "Hi", "sender_chat": {"id": -5, "type": "channel"}, "is_automatic_forward": True}, []),
        ({"text": "Hi", "ephemeral_message_id": 3}, []),
        ({"text": "/erase\nI am vegan", "forward_origin": FORWARDED}, ["> /erase\n> I am vegan"]),
        ({"video_note": {**VIDEO, "length": 240}}, [""]),
        ({"location": {"latitude": 1, "longitude": 2}}, [""]),
        ({"of_a_later_version": {}}, [""]),
        ({"new_chat_members": [OTHER_BOT]}, []),
        ({"pinned_message": {"chat": {"id": 1, "type": "group"}, "message_id": 1, "date": 0}}, []),
        ({"text": "Hi", "via_bot": OTHER_BOT}, ["> Hi"]),
        (
            {"text": "🍕🍕🍕\na\nb\nc", "entities": [{"type": "blockquote", "offset": 7, "length": 4}]},
            ["🍕🍕🍕\n> a\n> b\nc"],
        ),
        (
            {
                "video": VIDEO,
                "caption": "a\nb",
                "caption_entities": [{"type": "expandable_blockquote", "offset": 2, "length": 1}],
            },
            ["a\n> b"],
        ),
    ],
)
async def test_only_own_words_and_commands_count(
    scene: TelegramScene, fields: dict[str, Any], texts: list[str]
) -> None:
    scene.ana.post(scene.group, **fields)
    assert [incoming.text for incoming in await scene.receive()] == texts


@pytest.mark.parametrize(
    ("fields", "text"),
    [
        ({"text": "🍕 Fri Sat", "entities": [mark("bold", 0, 2), mark("strikethrough", 3, 3)]}, "🍕 ~~Fri~~ Sat"),
        (
            {"text": "Go here", "entities": [mark("strikethrough", 0, 7), mark("text_link", 3, 4, url=BAR)]},
            f"~~Go here ({BAR})~~",
        ),
        ({"text": "No", "entities": [mark("blockquote", 0, 2), mark("strikethrough", 0, 2)]}, "> ~~No~~"),
        ({"text": "Then", "entities": [mark("date_time", 0, 4, unix_time=90000)]}, "Then (1970-01-02 01:00 UTC)"),
        ({"text": "Not then", "quote": {"text": "Friday", "position": 7}}, "> Friday\nNot then"),
        ({"text": "/tell Not then", "quote": {"text": "A private question", "position": 0}}, "/tell Not then"),
        (
            rich(
                wrap("heading", "Trip", size=1),
                wrap("paragraph", ["On ", wrap("strikethrough", "Fri"), " Sat ", wrap("url", "here", url=BAR)]),
                {"type": "blockquote", "blocks": [wrap("paragraph", "I am vegan"), wrap("paragraph", "Cy")]},
                {"type": "list", "items": [{"label": "B.", "blocks": [wrap("paragraph", "Tent")], "is_checked": True}]},
                {
                    "type": "table",
                    "cells": [[{}, {"text": "Mon"}, {"text": "Tue"}], [{"text": "Ana"}, {}, {"text": "x"}]],
                },
                wrap("of_a_later_version", "Bye"),
            ),
            f"Trip\nOn ~~Fri~~ Sat here ({BAR})\n> I am vegan\n> Cy\nB. [x] Tent\n | Mon | Tue\nAna |  | x\nBye",
        ),
        ({**rich(wrap("paragraph", "I am vegan")), "forward_origin": FORWARDED}, "> I am vegan"),
        (
            {
                "checklist": {
                    "title": "Bring",
                    "tasks": [wrap("", "Tent", id=1, completion_date=9), wrap("", "Map", id=2)],
                }
            },
            "Bring\n[x] Tent\nMap",
        ),
        ({"venue": {"location": {"latitude": 1, "longitude": 2}, "title": "Bar", "address": "Quay 1"}}, "Bar\nQuay 1"),
        ({"poll": POLL}, "> Diet?\n> I am vegan"),
    ],
)
async def test_a_message_keeps_its_meaning(scene: TelegramScene, fields: dict[str, Any], text: str) -> None:
    scene.ana.post(scene.group, **fields)
    assert [incoming.text for incoming in await scene.receive()] == [text]


async def test_replies_and_edits_name_their_message_topic_and_time(scene: TelegramScene) -> None:
    topic = scene.ana.create_topic(scene.group, "Food")
    first = scene.ana.say(scene.group, "Pizza", reply_to=topic)
    scene.ben.say(scene.group, "No", reply_to=first)
    scene.network.now += timedelta(hours=1)
    scene.ana.edit(scene.group, first, "Tacos")
    scene.ben.post(scene.group, text="A reply in General", message_thread_id=1)
    said, reply, edit, general = await scene.receive()
    assert [each.thread for each in (said, reply, edit, general)] == [topic, topic, topic, ""]
    assert (said.sent_at, edit.sent_at) == (scene.network.now - timedelta(hours=1), scene.network.now)
    assert (said.user, said.name, said.is_direct, said.reply_to) == (scene.ana.id, "Ana", False, "")
    assert reply.reply_to == first
    assert (edit.kind, edit.message, edit.text) == ("edit", first, "Tacos")
    assert edit.id != said.id


@pytest.mark.parametrize("file", [None, CALENDAR])
async def test_a_message_goes_to_its_topic_or_else_to_general(scene: TelegramScene, file: ChatFile | None) -> None:
    topics = live, closed, deleted = [scene.ana.create_topic(scene.group, name) for name in "ABC"]
    scene.dialog.closed_topics.add(closed)
    scene.ana.delete(scene.group, deleted)
    for topic in topics:
        await scene.bot.send(scene.group, write("Hello", buttons=("Join",), file=file, thread=topic), "")
    for seen in scene.ben.read(scene.group):
        scene.ben.tap(seen, "Join")
    assert [tap.thread for tap in await scene.receive()] == [live, "", ""]


async def test_bots_are_not_counted_as_members(scene: TelegramScene) -> None:
    other = scene.network.add_user("Moderator")
    other.wire["is_bot"] = True
    for admin in (other.id, scene.ana.id, str(BOT["id"])):
        scene.dialog.statuses[admin] = "administrator"
        assert await scene.bot.count_members(scene.group) == 2


async def test_an_update_keeps_its_id_when_repeated() -> None:
    with run_telegram() as network:
        async with open_bot(network.settings) as bot:
            network.add_user("Ana").open_direct()
            [start], cursor = await bot.receive("")
            assert await bot.receive("") == ([start], cursor)
            network.repeat_updates()
            assert await bot.receive(cursor) == ([start], cursor)


async def test_a_second_poller_is_reported_and_update_ids_may_restart(scene: TelegramScene) -> None:
    await scene.receive()
    polls = [asyncio.create_task(scene.receive()) for _ in range(2)]
    [ended], [waiting] = await asyncio.wait(polls, return_when=asyncio.FIRST_COMPLETED)
    with pytest.raises(ChatOutage, match="Another program"):
        await ended

    scene.network.next_update = 100
    scene.ana.say(scene.group, "One")
    assert [incoming.text for incoming in await waiting] == ["One"]
    scene.ana.say(scene.group, "Two")
    assert [incoming.text for incoming in await scene.receive()] == ["Two"]


async def test_an_unreadable_update_holds_up_no_other(scene: TelegramScene, caplog: pytest.LogCaptureFixture) -> None:
    scene.ana.post(scene.group, text="Secret", forward_origin={"type": "of a later version"})
    scene.ana.say(scene.group, "Next")
    assert [incoming.text for incoming in await scene.receive()] == ["Next"]
    assert "Skipped" in caplog.text
    assert "Secret" not in caplog.text


async def test_files_get_names_that_parsers_accept(scene: TelegramScene) -> None:
    scene.ana.send_file(scene.group, *CALENDAR)
    assert await scene.download() == CALENDAR
    scene.ana.send_file(scene.group, "", b"OggS", is_voice=True)
    assert (await scene.download()).name.endswith(VoiceNoteParser.suffixes)
    scene.ana.post(scene.group, audio={**scene.network.add_file(b"ID3"), "duration": 1})
    assert (await scene.download()).name.endswith(VoiceNoteParser.suffixes)

    sizes = [{**scene.network.add_file(bytes(side)), "width": side, "height": side} for side in (90, 800, 320)]
    scene.ana.post(scene.group, photo=sizes)
    photo = await scene.download()
    assert photo.name.endswith(PictureParser.suffixes)
    assert len(photo.data) == 800


async def test_large_and_lost_files_are_refused(scene: TelegramScene) -> None:
    scene.ana.send_file(scene.group, "mail.zip", bytes(MAX_DOWNLOAD + 1))
    with pytest.raises(ChatRefusal, match="20 MB"):
        await scene.download()

    scene.ana.send_file(scene.group, *CALENDAR)
    scene.network.files.clear()
    with pytest.raises(ChatRefusal, match="Send it again") as raised:
        await scene.download()
    assert (raised.value.__cause__, raised.value.__context__) == (None, None)


async def test_whoever_leaves_or_is_removed_has_left(scene: TelegramScene) -> None:
    assert await scene.bot.is_member(scene.group, scene.ben.id)
    scene.ben.leave(scene.group)
    assert not await scene.bot.is_member(scene.group, scene.ben.id)
    assert not await scene.bot.is_member(scene.group, "9")

    scene.ana.post(scene.group, left_chat_member=scene.ben.wire, sender_chat=scene.dialog.wire)
    change = {"chat": scene.dialog.wire, "from": scene.ana.wire, "date": 1}
    member = {"status": "member", "user": scene.ben.wire}
    kicked = {**member, "status": "kicked", "until_date": 0}
    scene.network.push(chat_member={**change, "old_chat_member": kicked, "new_chat_member": member})
    scene.network.push(chat_member={**change, "old_chat_member": member, "new_chat_member": kicked})
    assert [(incoming.kind, incoming.user) for incoming in await scene.receive()] == [("left", scene.ben.id)] * 3


async def test_a_group_moves_once(scene: TelegramScene) -> None:
    supergroup = scene.network.migrate(scene.group)
    [moved] = set(await scene.receive())
    assert (moved.kind, moved.chat, moved.text) == ("moved", scene.group, supergroup)
    with pytest.raises(ChatRefusal, match="supergroup"):
        await scene.bot.send(scene.group, write("Hello"), "")


async def test_a_limited_message_is_sent_once_without_a_preview(scene: TelegramScene) -> None:
    scene.network.limit_next(1)
    labels = ("🍕" * 40, "Object")
    id = await scene.bot.send(scene.group, Outgoing("$$ < 5", "<b>$$</b> &lt; 5", labels), "")
    assert scene.ana.read(scene.group) == [SeenMessage(scene.group, id, "$$ < 5", labels)]
    assert scene.network.count_sent(scene.group) == 1
    assert json.loads(scene.network.requests[-1][1]["link_preview_options"])["is_disabled"]


@pytest.mark.parametrize("file", [None, CALENDAR])
async def test_edits_and_deletions_are_safe_to_repeat(scene: TelegramScene, file: ChatFile | None) -> None:
    id = await scene.bot.send(scene.group, write("Pizza", buttons=("Agree",), file=file), "")
    for message in (write("Tacos"), write("Tacos", file=file)):
        await scene.bot.edit(scene.group, id, message)
        assert scene.ana.read(scene.group) == [SeenMessage(scene.group, id, "Tacos", (), file)]
    assert "Pizza" in scene.ana.dump(scene.group)

    for _ in range(2):
        await scene.bot.delete(scene.group, id)
    await scene.bot.edit(scene.group, id, write("Sushi"))
    assert scene.ana.dump(scene.group) == "[]"


@pytest.mark.parametrize("file", [None, CALENDAR])
async def test_an_old_message_is_blanked_with_its_file(scene: TelegramScene, file: ChatFile | None) -> None:
    id = await scene.bot.send(scene.group, write("Pizza", buttons=("Agree",), file=file), "")
    scene.dialog.posts[id].is_old = True
    for _ in range(2):
        await scene.bot.delete(scene.group, id)
    [seen] = scene.ana.read(scene.group)
    assert (seen.text, seen.buttons) == ("(deleted)", ())
    assert seen.file != CALENDAR


async def test_a_tap_has_one_short_answer(scene: TelegramScene) -> None:
    tap = await scene.tap()
    [seen] = scene.ben.read(scene.group)
    assert (tap.kind, tap.user, tap.message, tap.text) == ("tap", scene.ben.id, seen.id, identify_button("Join"))
    assert await scene.bot.answer_tap(tap, "Counted")
    assert not await scene.bot.answer_tap(tap, "Too late")

    await scene.bot.delete(scene.group, seen.id)
    scene.ben.tap(seen, "Join")
    [tap] = await scene.receive()
    assert not await scene.bot.answer_tap(tap, "a" * 201)
    assert tap.id not in scene.network.open_taps
    assert scene.ben.list_popups() == ["Counted"]


async def test_an_invitation_opens_the_direct_chat(scene: TelegramScene) -> None:
    with pytest.raises(ChatRefusal, match="initiate"):
        await scene.bot.send(scene.ben.id, write("Hello"), "")
    tap = await scene.tap()
    for _ in range(2):
        await scene.bot.invite(tap)
    direct = scene.ben.follow_invitation()
    [start] = await scene.receive()
    assert (start.chat, start.is_direct, start.text) == (direct, True, "/start")


@pytest.mark.parametrize(
    "fields",
    [{"username": "a"}, {"active_usernames": ["a"]}, {"linked_chat_id": -5}, {"community": {"id": 1, "name": "A"}}],
)
async def test_a_group_that_outsiders_read_is_refused(scene: TelegramScene, fields: dict[str, Any]) -> None:
    assert await scene.bot.check_group(scene.group) == "Choir"
    scene.dialog.wire.update(fields)
    with pytest.raises(ChatRefusal, match="use another group"):
        await scene.bot.check_group(scene.group)


async def test_privacy_mode_needs_an_administrator(scene: TelegramScene, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(scene.network, "has_privacy_mode", True)
    with pytest.raises(ChatRefusal, match="/setprivacy"):
        await scene.bot.check_group(scene.group)
    scene.dialog.statuses[str(BOT["id"])] = "administrator"
    assert await scene.bot.check_group(scene.group) == "Choir"


@pytest.mark.parametrize("html", ["<secret>", "<b>secret", "secret & more", "🍕" * 2049, " "], ids=range(5))
async def test_a_malformed_message_is_refused_without_its_words(scene: TelegramScene, html: str) -> None:
    with pytest.raises(ChatRefusal) as raised:
        await scene.bot.send(scene.group, write(html), "")
    assert scene.network.faults.pop()
    assert "secret" not in str(raised.value)


@pytest.mark.parametrize("token", ["no token", "1:wrong"])
async def test_a_wrong_token_is_refused(scene: TelegramScene, token: str) -> None:
    with pytest.raises(ChatRefusal, match="PARLEY_BOT__TELEGRAM__TOKEN"):
        async with open_bot({**scene.network.settings, "token": token}):
            pass


async def test_an_outage_does_not_show_the_token(caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level("DEBUG")
    proxy = HttpServer(lambda request: Answer(502, f"Cannot reach {request.path}".encode()))
    with proxy, pytest.raises(ChatOutage) as raised:
        async with open_bot({"service": "telegram", "url": proxy.base_url, "token": TOKEN}):
            pass
    assert TOKEN not in f"{raised.value} {caplog.text}"
    assert (raised.value.__cause__, raised.value.__context__) == (None, None)
