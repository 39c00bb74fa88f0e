"""The bot's journey in Slack, under its rate limits. pytest's folder gets `slack0/transcript.txt`, to read."""

from collections.abc import Iterator
from typing import override

import pytest

from parley.testing.bot.club import Club
from parley.testing.bot.journey import JourneyContract
from slack_network import SlackNetwork, run_slack

pytestmark = pytest.mark.own_process("The journey kills, restarts and restores a server with the bot in Slack.")


@pytest.fixture(scope="module")
def network(tmp_path_factory: pytest.TempPathFactory) -> Iterator[SlackNetwork]:
    with run_slack() as network:
        yield network
        counts = f"\n\nCalls: {network.server.calls}\nRefused as too many: {network.server.limited}\n"
        (tmp_path_factory.mktemp("slack") / "transcript.txt").write_text(network.write_transcript() + counts)


class TestSlack(JourneyContract):
    @override
    def disturb_restart(self, club: Club) -> None:
        club.network.repeat_events()
