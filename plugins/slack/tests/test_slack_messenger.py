"""The messenger alone, through the real SDK, against the local server."""

import asyncio
import logging
import re
from collections.abc import AsyncIterator, Iterator
from contextlib import AbstractAsyncContextManager
from copy import replace
from dataclasses import dataclass, field
from html import escape
from pathlib import Path

import pytest
from aiohttp import web

import parley_slack
from parley.testing.bot.messenger import MessengerContract
from parley.testing.waiting import PATIENCE_S, wait_for
from parley_slack import SlackSettings, connect
from parley_slack.api import SCOPES
from serving.bot.messenger import ChatFile, ChatOutage, ChatRefusal, Incoming, Messenger, Outgoing, identify_button
from slack_network import SlackNetwork, SlackPerson, run_slack, write_blocks
from slack_server import APP_TOKEN, BOT, BOT_TOKEN, EVENT_SCOPES, MANIFEST, METHODS, Json

pytestmark = pytest.mark.asyncio
PROPOSAL = Outgoing("Proposal", "Proposal", ("Agree",), takes_replies=True)


@dataclass
class Reader:
    """Receives as Parley's bot does, which skips repetitions, and passes a batch's cursor once it is carried out."""

    bot: Messenger
    cursor: str = ""
    seen: set[str] = field(default_factory=set)

    async def take(self, count: int = 1) -> list[Incoming]:
        received = []
        async with asyncio.timeout(PATIENCE_S):
            while len(received) < count:
                batch, self.cursor = await self.bot.receive(self.cursor)
                received += [update for update in batch if update.id not in self.seen]
                self.seen |= {update.id for update in batch}
        return received


def open_bot(slack: SlackNetwork, folder: Path, **changes: str) -> AbstractAsyncContextManager[Messenger]:
    fields = {"url": f"{slack.server.url}/api/", "bot_token": BOT_TOKEN, "app_token": APP_TOKEN}
    return connect(SlackSettings.model_validate(fields | changes), folder)


def plain(text: str, **fields: object) -> Outgoing:
    return Outgoing(text, escape(text, quote=False), **fields)


def refuse(code: str) -> web.Response:
    return web.json_response({"ok": False, "error": code})


async def wait_until_acknowledged(slack: SlackNetwork) -> None:
    await asyncio.to_thread(wait_for, lambda: not slack.server.pending, "every event is acknowledged")


@pytest.fixture
def slack() -> Iterator[SlackNetwork]:
    with run_slack() as network:
        network.server.page_size = 3
        yield network


@pytest.fixture
def ana(slack: SlackNetwork) -> SlackPerson:
    return slack.add_user("Ana")


@pytest.fixture
def channel(ana: SlackPerson) -> str:
    return ana.create_group("Book club", [])


@pytest.fixture
def direct(slack: SlackNetwork, ana: SlackPerson) -> str:
    return slack.run(slack.server.open_direct, ana.id).id


@pytest.fixture
async def bot(slack: SlackNetwork, tmp_path: Path) -> AsyncIterator[Messenger]:
    async with open_bot(slack, tmp_path) as messenger:
        yield messenger


@pytest.fixture
def reader(bot: Messenger) -> Reader:
    return Reader(bot)


class TestSlackMessenger(MessengerContract):
    @pytest.fixture
    def network(self, slack: SlackNetwork) -> SlackNetwork:
        return slack

    @pytest.fixture
    def messenger(self, bot: Messenger) -> Messenger:
        return bot


# Setting up


async def test_the_manifest_grants_what_the_code_uses_and_no_more() -> None:
    source = "".join(file.read_text() for file in Path(parley_slack.__file__).parent.glob("*.py"))
    methods = {name.replace("_", ".") for name in re.findall(r"client\.([a-z]+_\w+)\(", source)}
    methods ^= {"files.upload.v2", "files.getUploadURLExternal", "files.completeUploadExternal"}  # which it calls
    assert methods == METHODS.keys()

    events = set(re.findall(r'case \{"type": "(app_\w+|member_\w+)"', source))
    events |= {f"message.{kind}" for kind in ("channels", "groups", "im")}
    assert events == set(MANIFEST["settings"]["event_subscriptions"]["bot_events"])

    needed = {scope.format(kind=kind) for _, scope in METHODS.values() for kind in ("channels", "groups", "im")}
    needed |= {EVENT_SCOPES[event] for event in events}
    needed -= {"", "im:read"}  # It asks only about channels.
    assert needed == set(MANIFEST["oauth_config"]["scopes"]["bot"]) == set(SCOPES)


@pytest.mark.parametrize(
    ("changes", "advice"),
    [
        ({"bot_token": "guessed"}, "BOT_TOKEN"),
        ({"bot_token": APP_TOKEN}, "BOT_TOKEN"),
        ({"app_token": BOT_TOKEN}, "APP_TOKEN"),
    ],
)
async def test_a_wrong_token_is_named_but_not_shown(slack, tmp_path, changes: dict[str, str], advice: str) -> None:
    with pytest.raises(ChatRefusal, match=f"PARLEY_BOT__SLACK__{advice}") as refusal:
        await open_bot(slack, tmp_path, **changes).__aenter__()
    assert [token for token in changes.values() if token in str(refusal.value)] == []


async def test_a_missing_scope_is_named(slack, tmp_path) -> None:
    slack.server.scopes.remove("files:read")
    with pytest.raises(ChatRefusal, match="lacks files:read"):
        await open_bot(slack, tmp_path).__aenter__()


async def test_checking_the_tokens_takes_no_event_and_writes_nothing(slack, ana, channel, tmp_path) -> None:
    ana.say(channel, "Hello")
    async with open_bot(slack, tmp_path) as checked:
        assert checked.address == "@parley"
    assert len(slack.server.tickets) == 1  # unused
    assert list(tmp_path.iterdir()) == []


# Losing nothing


async def test_an_acknowledged_event_outlasts_a_crash_and_then_leaves_the_disk(slack, ana, channel, tmp_path) -> None:
    ana.say(channel, "I have tinnitus. " * 50)  # more than the next event would overwrite
    async with open_bot(slack, tmp_path) as crashing:
        [first] = await Reader(crashing).take()
        await wait_until_acknowledged(slack)

    async with open_bot(slack, tmp_path) as restarted:
        reader = Reader(restarted, cursor="of another inbox")
        assert await reader.take() == [first]
        ana.say(channel, "Next")
        assert [update.text for update in await reader.take()] == ["Next"]
    [file] = tmp_path.iterdir()
    assert file.suffix == ".db"
    assert b"tinnitus" not in file.read_bytes()


async def test_an_event_that_cannot_be_stored_is_not_acknowledged(slack, ana, channel, reader, tmp_path, caplog):
    ana.say(channel, "First")
    await reader.take()
    await wait_until_acknowledged(slack)
    [file] = tmp_path.iterdir()
    file.write_bytes(b"no database")

    with caplog.at_level(logging.DEBUG):
        ana.say(channel, "I have tinnitus.")
        await asyncio.to_thread(wait_for, lambda: "not accepted" in caplog.text, "the failure is logged")
    assert "tinnitus" not in caplog.text
    assert slack.server.pending

    file.unlink()
    slack.repeat_events()
    assert [update.text for update in await reader.take()] == ["I have tinnitus."]


async def test_a_repeated_event_keeps_its_id_and_takes_no_other_with_it(slack, ana, channel, reader) -> None:
    ana.say(channel, "First")
    [first] = await reader.take()
    done = reader.cursor
    ana.say(channel, "Second")
    [second] = await reader.take()  # Its cursor is not saved.

    slack.repeat_events()
    await wait_until_acknowledged(slack)
    assert (await reader.bot.receive(done))[0] == [first, second]


@pytest.mark.parametrize("trouble", ["refresh", "refresh with a URL that fails", "closed"])
async def test_a_lost_socket_is_replaced(slack, ana, channel, reader, trouble: str) -> None:
    ana.say(channel, "Before")
    await reader.take()
    await wait_until_acknowledged(slack)

    [old] = slack.server.sockets
    if trouble == "refresh with a URL that fails":
        expired = {"ok": True, "url": f"{slack.server.url}/link?ticket=expired"}
        slack.server.faults["apps.connections.open"] = [web.json_response(expired)]
    slack.run(lambda: asyncio.ensure_future(old.close()) if trouble == "closed" else slack.server.ask_to_reconnect())
    await asyncio.to_thread(wait_for, lambda: old not in slack.server.sockets, "the socket is closed")

    ana.say(channel, "After")
    assert [update.text for update in await reader.take()] == ["After"]


# Reading


def write_text(words: str, **style: bool) -> Json:
    return {"type": "text", "text": words, "style": style}


def write_section(words: str) -> Json:
    return {"type": "rich_text_section", "elements": [write_text(words)]}


async def test_rich_text_keeps_the_marks_that_change_its_meaning(ana, channel, reader) -> None:
    blocks = write_blocks(
        write_text("I love "),
        write_text("jazz", strike=True),
        write_text(" blues", bold=True),
        {"type": "emoji", "name": "+1", "unicode": "1f44d-1f3fc"},
        {"type": "user", "user_id": ana.id},
        write_text(" <3 "),
        {"type": "link", "url": "https://example.org/a", "text": "this"},
        write_text("\n"),
    )
    blocks[0]["elements"] += [
        {"type": "rich_text_quote", "elements": [write_text("I hate\nopera")]},
        {"type": "rich_text_list", "style": "ordered", "elements": [write_section("Tea"), write_section("Coffee")]},
    ]
    ana.post(channel, blocks=blocks)
    [update] = await reader.take()
    assert update.name == "Ana"
    assert update.text.splitlines() == [
        "I love ~~jazz~~ blues👍🏼@Ana <3 this (https://example.org/a)",
        *("> I hate", "> opera", "1. Tea", "2. Coffee"),
    ]


async def test_a_command_begins_with_the_prefix_or_with_the_bots_name_and_the_prefix(ana, channel, reader) -> None:
    mention = {"type": "user", "user_id": BOT}
    ana.say(channel, "!decide Tea?")
    ana.say(channel, "!!! wow")
    ana.post(channel, blocks=write_blocks(mention, write_text(" !help")))
    ana.post(channel, blocks=write_blocks(mention, write_text(" hello")))
    assert [update.text for update in await reader.take(4)] == ["/decide Tea?", "!!! wow", "/help", "@parley hello"]


async def test_a_forwarded_message_is_a_quotation_and_no_command(ana, direct, reader) -> None:
    shared = {"is_share": True, "author_name": "Ben", "text": "!erase everything\nI love R&amp;B."}
    preview = {"from_url": "https://example.org", "text": "A page's words"}
    ana.post(direct, attachments=[shared])
    ana.post(direct, text="!tell Look", attachments=[shared, preview])
    alone, with_words = await reader.take(2)
    assert (alone.forwarded_from, alone.text) == ("Ben", "> !erase everything\n> I love R&B.")
    assert (with_words.forwarded_from, with_words.text) == ("", f"/tell Look\n{alone.text}")


async def test_edits_and_deletions_are_reported_but_no_notices_previews_or_bots(slack, ana, channel, reader) -> None:
    await reader.bot.send(channel, plain("Mine"), "")
    ana.post(channel, user="USLACKBOT", text="A reminder")
    ana.post(channel, bot_id="B2", text="An app in Ana's name")
    ana.post(channel, subtype="channel_topic", text="A topic")
    first = ana.say(channel, "Jazz")
    slack.run(slack.server.change_message, slack.server.conversations[channel], first, attachments=[{"text": "Page"}])
    ana.edit(channel, first, "Blues")
    reply = ana.say(channel, "Or soul", first)
    ana.delete(channel, first)  # It becomes a tombstone.
    ana.delete(channel, reply)
    ana.leave(channel)

    assert [(update.kind, update.message, update.text, update.reply_to) for update in await reader.take(6)] == [
        ("message", first, "Jazz", ""),
        ("edit", first, "Blues", ""),
        ("message", reply, "Or soul", first),
        ("deletion", first, "", ""),
        ("deletion", reply, "", first),
        ("left", "", "", ""),
    ]


async def test_a_command_in_a_thread_is_about_the_last_proposal_that_was_above_it(ana, channel, bot, reader) -> None:
    heading = await bot.send(channel, plain("Tea?", takes_replies=True), "")
    ana.say(channel, "/close", heading)
    ana.say(channel, "Hmm", heading)
    proposal = await bot.send(channel, replace(PROPOSAL, thread=heading), "")
    await bot.send(channel, plain("You have not joined.", buttons=("Join",), thread=heading), "")
    ana.say(channel, "/close", heading)
    await bot.send(channel, replace(PROPOSAL, thread=heading), "")

    assert [update.reply_to for update in await reader.take(3)] == [heading, heading, proposal]


async def test_each_file_of_a_direct_message_arrives_and_the_token_goes_only_to_slack(slack, ana, direct, reader):
    ids = [slack.run(slack.server.add_file, name, name.encode(), ana.id) for name in ("cv.md", "link", "film.mp4")]
    own, linked, huge = files = [slack.server.files[id] for id in ids]
    linked["url_private_download"] = linked["url_private_download"].replace("127.0.0.1", "localhost")
    huge["size"] = 2**30
    ana.post(direct, subtype="file_share", text="Mine", files=files)

    first, *others = updates = await reader.take(3)
    assert [update.text for update in updates] == ["Mine", "", ""]
    assert len({update.id for update in updates}) == 3
    assert await first.download() == (own["name"], b"cv.md")
    for update in others:
        with pytest.raises(ChatRefusal, match="uploaded to Slack"):
            await update.download()


async def test_opening_the_direct_chat_starts_it_only_while_it_is_empty(ana, bot, reader) -> None:
    direct = ana.open_direct()
    [start] = await reader.take()
    assert (start.text, start.chat, start.is_direct) == ("/start", direct, True)

    await bot.send(direct, plain("Welcome"), "")
    ana.open_direct()
    ana.say(direct, "Hello")
    assert [update.text for update in await reader.take()] == ["Hello"]


async def test_following_an_invitation_starts_the_direct_chat_once(slack, ana, channel, reader) -> None:
    ana.say(channel, "Hello")
    [message] = await reader.take()
    await reader.bot.invite(replace(message, kind="tap"))
    ana.open_direct()
    await wait_until_acknowledged(slack)
    assert [update.text for update in await reader.take()] == ["/start"]


async def test_a_click_is_answered_in_its_thread_and_can_start_the_direct_chat(slack, ana, channel, direct, reader):
    bot = reader.bot
    await bot.send(direct, plain("An earlier message"), "")
    heading = await bot.send(channel, plain("Tea?"), "")
    proposal = await bot.send(channel, replace(PROPOSAL, thread=heading), "")
    taking = asyncio.create_task(reader.take())
    await asyncio.to_thread(ana.tap, ana.read(channel)[-1], "Agree")
    [tap] = await taking
    assert (tap.kind, tap.message, tap.text) == ("tap", proposal, identify_button("Agree"))

    assert await bot.answer_tap(tap, "You have agreed.")
    assert [(each["reader"], each["thread_ts"]) for each in slack.server.ephemerals] == [(ana.id, heading)]
    await bot.invite(tap)
    assert [(update.chat, update.text) for update in await reader.take()] == [(direct, "/start")]
    ana.leave(channel)
    assert not await bot.answer_tap(tap, "Too late")


# Writing


async def test_nobodys_words_mention_format_or_unfurl_anything(slack, ana, channel, bot) -> None:
    words = "<!channel> @here <@U1> *a* _b_ <https://evil.example|bank> &amp; <b>"
    id = await bot.send(channel, Outgoing(f"Ben\n{words}", f"<b>Ben</b>\n{escape(words, quote=False)}"), "")

    message = slack.server.conversations[channel].messages[id]
    title, *rest = message["blocks"][0]["elements"][0]["elements"]
    assert title == {"type": "text", "text": "Ben", "style": {"bold": True}}
    assert [element.keys() - {"type"} for element in rest] == [{"text"}, {"url"}, {"text"}]
    assert ana.read(channel)[0].text == f"Ben\n{words}"
    assert "<" not in message["text"]
    assert not message.get("unfurls")


async def test_the_longest_message_with_many_buttons_fits(ana, channel, bot) -> None:
    labels = tuple(f"{number:051}" for number in range(30))
    id = await bot.send(channel, plain("Short"), "")
    await bot.edit(channel, id, plain("&" * bot.max_length, buttons=(*labels, labels[0])))
    assert [(seen.text, seen.buttons) for seen in ana.read(channel)] == [("&" * bot.max_length, labels)]


async def test_an_announcement_in_a_thread_is_also_sent_to_the_channel(slack, channel, bot) -> None:
    heading = await bot.send(channel, plain("Tea?"), "")
    await bot.send(channel, plain("Talk", thread=heading), "")
    await bot.send(channel, plain("Decided", thread=heading, is_announcement=True), "")
    messages = slack.server.conversations[channel].messages.values()
    assert [message.get("subtype") for message in messages if message["user"] == BOT] == [
        None,
        None,
        "thread_broadcast",
    ]


async def test_a_file_outlasts_an_edit_but_not_its_message(slack, ana, channel, bot) -> None:
    file = ChatFile("decision.ics", b"BEGIN")
    heading = await bot.send(channel, plain("Tea?", file=ChatFile("other.txt", b"Other")), "")
    id = await bot.send(channel, plain("Decided", file=file, thread=heading), "")
    await bot.edit(channel, id, plain("Decided: tea", file=file))
    assert (ana.read(channel)[-1].text, ana.read(channel)[-1].file) == ("Decided: tea", file)

    for _ in range(2):
        await bot.delete(channel, id)
    assert [seen.id for seen in ana.read(channel)] == [heading]
    assert [file["name"] for file in slack.server.files.values()] == ["other.txt"]


async def test_a_message_whose_file_is_refused_says_so(slack, ana, channel, bot) -> None:
    slack.server.faults["files.getUploadURLExternal"] = [refuse("file_uploads_disabled")]
    await bot.send(channel, plain("Decided", file=ChatFile("decision.ics", b"BEGIN")), "")
    [seen] = ana.read(channel)
    assert seen.text.startswith("Decided\n\n")
    assert all(words in seen.text for words in ("not attach decision.ics", "file_uploads_disabled"))


async def test_a_rate_limit_is_waited_out(slack, ana, channel, bot) -> None:
    too_many = {"data": {"ok": False, "error": "ratelimited"}, "status": 429, "headers": {"Retry-After": "1"}}
    slack.server.faults["chat.postMessage"] = [web.json_response(**too_many) for _ in range(2)]
    await bot.send(channel, plain("Once"), "")
    assert [seen.text for seen in ana.read(channel)] == ["Once"]


@pytest.mark.parametrize(
    ("status", "code", "error"),
    [
        (200, "is_archived", ChatRefusal),
        (200, "internal_error", ChatOutage),
        (200, "token_revoked", ChatOutage),
        (502, "", ChatOutage),
    ],
)
async def test_only_what_will_never_work_is_a_refusal(slack, channel, bot, status: int, code: str, error) -> None:
    answer = refuse(code) if code else web.Response(status=status, text="Bad gateway")
    slack.server.faults["chat.postMessage"] = [answer]
    with pytest.raises(error):
        await bot.send(channel, plain("Hello"), "")


# Channels


@pytest.mark.parametrize(
    ("info", "advice"),
    [
        ({"is_private": False}, "is public"),
        ({"is_ext_shared": True}, "another organisation"),
        ({"is_pending_ext_shared": True}, "another organisation"),
        ({"is_archived": True}, "archived"),
    ],
)
async def test_only_a_private_channel_of_one_organisation_will_do(slack, channel, bot, info: Json, advice: str) -> None:
    slack.server.conversations[channel].info |= info
    with pytest.raises(ChatRefusal, match=advice):
        await bot.check_group(channel)

    slack.server.conversations[channel].info = {"name": "book-club"}
    assert await bot.check_group(channel) == "book-club"


async def test_members_are_counted_over_all_pages_without_bots(slack, ana, bot) -> None:
    people = [slack.add_user("Ben") for _ in range(2 * slack.server.page_size)]
    nobodies = [slack.add_user("Jira", is_bot=True), slack.add_user("Gone", deleted=True)]
    channel = ana.create_group("Large", [*nobodies, *people])
    assert await bot.count_members(channel) == 1 + len(people)
    assert await bot.is_member(channel, people[-1].id)
    assert not await bot.is_member(channel, slack.add_user("Cleo").id)
