"""The bot's journey on Telegram and on Matrix, each with its own trouble."""

import os
from collections.abc import Iterator, Sequence
from typing import override

import pytest

from parley.testing.bot.club import Club
from parley.testing.bot.journey import SECRETS, JourneyContract
from tests.bot.matrix import MatrixNetwork, run_matrix
from tests.bot.telegram import TelegramNetwork, run_telegram

# Under Synapse's rate limits the first story takes ten minutes, so CI keeps them only for its decision.
IS_CI = bool(os.environ.get("CI"))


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
        network.limit_bot("across_a_crash" in request.node.name and not IS_CI)

    @override
    def start_rate_limits(self, club: Club) -> None:
        club.network.limit_bot(True)

    @override
    def end_rate_limits(self, club: Club) -> None:
        club.network.limit_bot(not IS_CI)

    @override
    def check_stored_chats(self, club: Club, chats: Sequence[str]) -> None:
        stored = "".join(map(club.network.dump_server, chats)).lower()
        words = (*SECRETS, "karaoke", "bowling", "small talk", "diary.md", "decision.ics", "dtstart")
        assert [word for word in words if word in stored] == []
        assert "agree to proposal 2" in stored  # Reactions are not encrypted.
