from collections.abc import Iterator
from contextlib import ExitStack

import pytest

from parley.testing.bot.club import Club
from tests.bot.telegram import run_telegram


@pytest.fixture(scope="package")
def shared_club(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Club]:
    """One server on Telegram for the tests of the bot's rules. Each links a group of its own.

    It ends with them, because it keeps refreshing all their chats.
    """
    with ExitStack() as stack:
        yield Club(stack.enter_context(run_telegram()), tmp_path_factory.mktemp("bot"), stack)


@pytest.fixture
def club(shared_club: Club) -> Club:
    """That server, whose LLM has the scenarios and calls of this test alone."""
    shared_club.llm.reset()
    return shared_club
