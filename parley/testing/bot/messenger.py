"""The promises of `Messenger` that the journey does not check. They need no Parley server, and take seconds."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import suppress

import pytest
import pytest_asyncio

from parley.testing.bot.network import ChatNetwork
from parley.testing.waiting import wait_for
from serving.bot.messenger import ChatFile, Incoming, Messenger, Outgoing

_CALENDAR = ChatFile("dinner.ics", b"BEGIN:VCALENDAR")
_with_and_without_file = pytest.mark.parametrize("file", [None, _CALENDAR], ids=["text", "file"])


class MessengerScene:
    """Ana and Ben in a new group with the bot, which receives all the time, as it does on a server.

    People act in a thread, with `asyncio.to_thread`, because they may wait for the bot.
    """

    def __init__(self, network: ChatNetwork, received: list[Incoming]) -> None:
        self.ana = network.add_user("Ana")
        self.ben = network.add_user("Ben")
        self.group = self.ana.create_group("choir", [self.ben])
        self._received = received

    async def wait_for_incoming(self, kind: str, user: str) -> Incoming:
        """Wait until the bot has received something of this kind from a user, and return the latest."""

        def find() -> list[Incoming]:
            return [incoming for incoming in self._received if (incoming.kind, incoming.user) == (kind, user)]

        found = await asyncio.to_thread(wait_for, find, f"the bot receives the kind {kind!r}")
        return found[-1]


@pytest.mark.asyncio
class MessengerContract:
    """The tests that every `Messenger` must pass. Pass them first: a failure in the journey is harder to read.

    Subclass this, and give it the fixture `network` of `JourneyContract`, and a `messenger` that is connected to it:

        class TestMessenger(MessengerContract):
            @pytest_asyncio.fixture
            async def messenger(self, network: MyNetwork, tmp_path: Path) -> AsyncIterator[Messenger]:
                async with connect(MySettings(token=network.token), tmp_path) as messenger:
                    yield messenger
    """

    @pytest_asyncio.fixture
    async def scene(self, network: ChatNetwork, messenger: Messenger) -> AsyncIterator[MessengerScene]:
        """Give each test a group of its own. An error of `receive` is raised when the test ends."""
        received: list[Incoming] = []
        receiving = asyncio.create_task(_receive_for_ever(messenger, received))
        try:
            yield await asyncio.to_thread(MessengerScene, network, received)
        finally:
            receiving.cancel()
            with suppress(asyncio.CancelledError):
                await receiving

    async def test_an_edit_and_a_deletion_name_the_original(
        self, network: ChatNetwork, messenger: Messenger, scene: MessengerScene
    ) -> None:
        """The bot skips an ID that it has seen, so each action needs its own."""
        ana, group = scene.ana, scene.group
        id = await asyncio.to_thread(ana.say, group, "Pizza & <wine>")
        said = await scene.wait_for_incoming("message", ana.id)
        assert (said.chat, said.is_direct, said.name) == (group, False, "Ana")
        assert (said.message, said.text, said.reply_to) == (id, "Pizza & <wine>", "")

        await asyncio.to_thread(ana.edit, group, id, "Tacos")
        edit = await scene.wait_for_incoming("edit", ana.id)
        assert (edit.message, edit.text) == (id, "Tacos")
        assert edit.id != said.id

        assert messenger.reports_deletions == network.reports_deletions
        if messenger.reports_deletions:
            await asyncio.to_thread(ana.delete, group, id)
            deletion = await scene.wait_for_incoming("deletion", ana.id)
            assert deletion.message == id
            assert deletion.id not in (said.id, edit.id)

    async def test_opening_a_direct_chat_is_the_command_start(self, scene: MessengerScene) -> None:
        """The bot then greets the person."""
        direct = await asyncio.to_thread(scene.ben.open_direct)
        start = await scene.wait_for_incoming("message", scene.ben.id)
        assert (start.chat, start.is_direct, start.text) == (direct, True, "/start")

    async def test_the_members_are_those_of_now_without_the_bot(
        self, messenger: Messenger, scene: MessengerScene
    ) -> None:
        """Whoever has left must not read the group's rooms any longer."""
        ben, group = scene.ben, scene.group
        assert await messenger.check_group(group) == "choir"
        assert await messenger.is_member(group, ben.id)
        assert await messenger.count_members(group) == 2

        await asyncio.to_thread(ben.leave, group)
        left = await scene.wait_for_incoming("left", ben.id)
        assert left.chat == group
        assert not await messenger.is_member(group, ben.id)
        assert await messenger.count_members(group) == 1

    @_with_and_without_file
    async def test_the_longest_message_arrives_whole(
        self, messenger: Messenger, scene: MessengerScene, file: ChatFile | None
    ) -> None:
        """This character is one UTF-16 code unit, but three bytes of UTF-8, which some services count."""
        longest = "語" * (messenger.max_caption if file else messenger.max_length)
        id = await messenger.send(scene.group, Outgoing(longest, longest, file=file), f"{scene.group} longest")
        [seen] = await asyncio.to_thread(scene.ana.read, scene.group)
        assert (seen.id, seen.text, seen.file) == (id, longest, file)

    @_with_and_without_file
    async def test_an_edit_and_a_deletion_are_safe_to_repeat(
        self, messenger: Messenger, scene: MessengerScene, file: ChatFile | None
    ) -> None:
        """After a crash, the bot does not know whether its last call arrived."""
        ana, group = scene.ana, scene.group
        id = await messenger.send(group, Outgoing("Pizza", "Pizza", ("Agree",), file), f"{group} proposal")
        for _ in range(2):
            await messenger.edit(group, id, Outgoing("Tacos < $5", "<b>Tacos</b> &lt; $5", ("Agree",)))
            [seen] = await asyncio.to_thread(ana.read, group)
            assert (seen.id, seen.text, seen.buttons, seen.file) == (id, "Tacos < $5", ("Agree",), file)

        for _ in range(2):
            await messenger.delete(group, id)
        history = await asyncio.to_thread(ana.dump, group)
        assert [words for words in ("Pizza", "Tacos", "Agree", "VCALENDAR") if words in history] == []


async def _receive_for_ever(messenger: Messenger, received: list[Incoming]) -> None:
    """Add all that people do to `received`, until this is cancelled."""
    cursor = ""
    while True:
        incoming, cursor = await messenger.receive(cursor)
        received.extend(incoming)
