"""How a chat service's plug-in gets its settings, and what the doctor says of one that does not work."""

import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from parley import plugins
from parley.settings import Settings
from serving.maintenance.doctor import _check_bot
from tests.fakes.plugins import write_package

PIGEON = """
from contextlib import asynccontextmanager
from types import SimpleNamespace
from pydantic import BaseModel, SecretStr
from serving.bot.messenger import ChatService

class Loft(BaseModel):
    token: SecretStr
    birds: int = 1

@asynccontextmanager
async def connect(settings, folder):
    if not settings.birds:
        raise KeyError(settings.token.get_secret_value())
    yield SimpleNamespace(address=f"@{settings.birds + 1}")

PIGEON = ChatService(title="Pigeon Post", settings=Loft, connect=connect)
"""


@pytest.fixture(autouse=True)
def installed(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    write_package(tmp_path, "parley_pigeon", PIGEON, {"parley.messengers": {"pigeon": "PIGEON", "dodo": "DODO"}})
    monkeypatch.syspath_prepend(tmp_path)
    plugins._find_entry_points.cache_clear()
    yield
    plugins._find_entry_points.cache_clear()
    sys.modules.pop("parley_pigeon", None)


@pytest.mark.parametrize(
    ("service", "values", "status", "detail"),
    [
        ("pigeon", {"token": "a-secret", "birds": "2", "admins": "7"}, "ok", "@3"),
        ("pigeon", {"token": "a-secret"}, "weak", "set PARLEY_BOT__PIGEON__ADMINS"),
        ("pigeon", {"tokn": "a-secret"}, "failed", "PARLEY_BOT__PIGEON__TOKN: There is no such field."),
        ("pigeon", {"admins": "7"}, "failed", "__TOKEN: Fill in this field. The fields of Pigeon Post are TOKEN, B"),
        ("pigeon", {"token": "1", "birds": "a-secret"}, "failed", "PARLEY_BOT__PIGEON__BIRDS: It should be a valid"),
        ("pigeon", {"token": "a-secret", "birds": "0"}, "failed", "Its plug-in raised KeyError."),
        ("dodo", {"token": "a-secret"}, "failed", "'dodo' of parley_pigeon cannot be loaded"),
        ("telegrm", {"token": "a-secret"}, "failed", "has no plug-in 'telegrm'. Installed are: "),
    ],
)
async def test_the_doctor_says_what_is_wrong_and_shows_no_value(
    service: str, values: dict[str, str], status: str, detail: str
) -> None:
    finding = await _check_bot(service, Settings(bot={service: values}))
    assert (finding.name, finding.status) == (f"chat bot on {service}", status)
    assert detail in finding.detail
    assert "a-secret" not in finding.detail
