"""The bot's journey on Telegram and on Matrix, each with its own trouble."""

import os
from collections.abc import Iterator, Sequence
from typing import override

import pytest

from parley.testing.bot.club import Club
from parley.testing.bot.journey import SECRETS, JourneyContract
from tests.bot.matrix import MatrixNetwork, run_matrix
from tests.bot.telegram import TelegramNetwork, run_telegram

pytestmark = pytest.mark.own_process("The journey kills, restarts and restores a server with the bot on its service.")

HAS_DEFAULT_LIMITS = os.environ.get("PARLEY_TEST_SYNAPSE_LIMITS") == "1"
"""Play the whole first story under Synapse's default rate limits, which takes ten minutes.

Otherwise the bot has those limits only during its decision.
"""


@pytest.mark.core
class TestTelegram(JourneyContract):
    @pytest.fixture(scope="class")
    @classmethod
    def network(cls) -> Iterator[TelegramNetwork]:
        with run_telegram() as network:
            yield network

    @override
    def disturb_restart(self, club: Club) -> None:
        club.network.repeat_updates()
        club.network.limit_next(2)


class TestMatrix(JourneyContract):
    @pytest.fixture(scope="class")
    @classmethod
    def network(cls, tmp_path_factory: pytest.TempPathFactory) -> Iterator[MatrixNetwork]:
        with run_matrix(tmp_path_factory.mktemp("synapse")) as network:
            yield network

    @pytest.fixture(autouse=True)
    def limit_first_story(self, network: MatrixNetwork, request: pytest.FixtureRequest) -> None:
        network.limit_bot("across_a_crash" in request.node.name and HAS_DEFAULT_LIMITS)

    @override
    def start_rate_limits(self, club: Club) -> None:
        club.network.limit_bot(True)

    @override
    def end_rate_limits(self, club: Club) -> None:
        club.network.limit_bot(HAS_DEFAULT_LIMITS)

    @override
    def check_stored_chats(self, club: Club, chats: Sequence[str]) -> None:
        stored = "".join(map(club.network.dump_server, chats)).lower()
        words = (*SECRETS, "karaoke", "bowling", "small talk", "diary.md", "decision.ics", "dtstart")
        assert [word for word in words if word in stored] == []
        assert "agree to proposal 2" in stored  # Reactions are not encrypted.
