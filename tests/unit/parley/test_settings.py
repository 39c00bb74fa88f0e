"""A variable that looks like a setting is either used or reported."""

import inspect
from pathlib import Path

import pytest
from openai.types.shared import chat_model
from pydantic import SecretStr

from parley.settings import load_settings
from parley.settings.groups import FAST_MODELS, STRONG_MODELS


@pytest.mark.parametrize(
    ("name", "advice"),
    [
        ("PARLEY_SHRE", "Did you mean PARLEY_SHARE"),
        ("PARLEY_RAY__IDLE_S", "See `parley settings`"),
        ("PARLEY_CONNECTORS__NETWORKS", "or PARLEY_CONNECTORS__<KIND>__<FIELD>"),
        ("PARLEY_AUTH_ISSUER", "Did you mean PARLEY_AUTH__ISSUER"),
        ("PARLEY_LIMITS__ROOMS", "See `parley settings`"),
        ("PARLEY_BOT__TELEGRAM_TOKEN", "Use PARLEY_BOT__<SERVICE>__<FIELD>"),
    ],
)
@pytest.mark.parametrize("in_file", [False, True])
def test_an_unknown_name_is_refused_without_its_value(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path, name: str, advice: str, in_file: bool
) -> None:
    monkeypatch.setenv("PARLEY_ENV_FILE", str(tmp_path / ".env"))
    if in_file:
        (tmp_path / ".env").write_text(f"{name}=a-secret")
    else:
        monkeypatch.setenv(name, "a-secret")
    with pytest.raises(ValueError, match=f"{name}: .*{advice}") as raised:
        load_settings()
    assert "a-secret" not in str(raised.value)


def test_service_variables_of_kubernetes_are_no_typos(monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("KUBERNETES_SERVICE_HOST", "PARLEY_SERVE_SVC_SERVICE_HOST", "PARLEY_HEAD_SVC_PORT_6379_TCP_ADDR"):
        monkeypatch.setenv(name, "10.0.0.1")
    assert load_settings()


def test_sharing_keeps_other_settings_and_accepts_an_ipv6_address(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PARLEY_SERVE__PORT", "81")
    settings = load_settings(share=True, public_url="http://[fd00::1]:81")
    assert (settings.auth.issuer, settings.serve.port, settings.serve.hosts) == ("local", 81, "[fd00::1]:81")


@pytest.mark.parametrize("name", [STRONG_MODELS["openai"], FAST_MODELS["openai"]])
def test_the_sdk_knows_the_default_model_and_announces_no_shutdown(name: str) -> None:
    known, notices = inspect.getsource(chat_model).split("Deprecated values:")
    default = f'"{name}"'
    assert default in known
    assert default not in notices


@pytest.mark.parametrize(("encoding", "line"), [("cp1252", 2), ("utf-16", 1)])
def test_a_file_in_another_encoding_is_named(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path, encoding: str, line: int
) -> None:
    (tmp_path / ".env").write_text("PARLEY_SERVE__PORT=8123\n# Für den Chor\n", encoding)
    monkeypatch.setenv("PARLEY_ENV_FILE", str(tmp_path / ".env"))
    with pytest.raises(ValueError, match=rf"\.env cannot be read: line {line} is not UTF-8"):
        load_settings()


def test_the_bots_values_stay_as_written_and_are_never_shown(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    (tmp_path / ".env").write_text("PARLEY_BOT__TELEGRAM__ADMINS=1234567\nPARLEY_BOT__MATRIX__URL=")
    monkeypatch.setenv("PARLEY_ENV_FILE", str(tmp_path / ".env"))
    monkeypatch.setenv("PARLEY_BOT__TELEGRAM__TOKEN", '["a-Secret"]')
    settings = load_settings()
    assert settings.bot == {"telegram": {"admins": SecretStr("1234567"), "token": SecretStr('["a-Secret"]')}}
    assert "a-Secret" not in f"{settings!r} {settings.model_dump()} {settings.model_dump_json()}"
    assert hash(settings) == hash(load_settings())
