import pytest

from parley.testing import ScriptedLlm


@pytest.fixture(autouse=True)
def fix_settings(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PARLEY_ENV_FILE", "")
    monkeypatch.setenv("PARLEY_NOW", "2026-06-01T09:00:00+00:00")


@pytest.fixture
def llm(monkeypatch: pytest.MonkeyPatch) -> ScriptedLlm:
    """Give the twins of a test a scripted LLM."""
    model = ScriptedLlm()
    monkeypatch.setenv("OPENAI_API_KEY", "none")
    monkeypatch.setattr("scenarios.library.runtime._load_provider", lambda _: model)
    return model
