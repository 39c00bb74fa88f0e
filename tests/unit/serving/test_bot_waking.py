"""Any sign of a user in a chat wakes their twin."""

import asyncio
from unittest.mock import AsyncMock, Mock

import pytest

from parley.testing.waiting import PATIENCE_S
from serving.api.chat import wake_twin
from serving.bot.messenger import Incoming
from serving.bot.runner import _receive


async def test_typing_wakes_a_twin_and_holds_up_no_other_update() -> None:
    typing = Incoming(id="", kind="presence", chat="chat", is_direct=False, user="@ana")
    bot = AsyncMock(services=Mock())
    bot.store.load_cursor.return_value = ""
    bot.messenger.receive.side_effect = [([typing], "1"), EOFError]
    member = bot.find_member.return_value

    async with asyncio.timeout(PATIENCE_S), asyncio.TaskGroup() as tasks:
        with pytest.raises(EOFError):
            await _receive(bot, tasks)
        member.call.assert_not_awaited()
    member.call.assert_awaited_once_with(wake_twin, member.uid)
    bot.store.mark_handled.assert_not_awaited()
