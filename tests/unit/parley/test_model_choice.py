"""Which model, address and key the variables select."""

import pytest

from parley.cost import Cost
from parley.llm.prices import estimate_dollars
from parley.settings import Settings, export_llm_variables
from parley.settings.groups import DEFAULT_MODELS
from parley.settings.model_choice import ModelChoice, ProviderAccount, choose_beside

URL = "http://llm/v1"
NAME = "PARLEY_MODEL__NAME"


def flatten(choice: ModelChoice) -> tuple[str | None, ...]:
    base_url, key = choice.account
    return choice.provider, choice.name, base_url, key and key.get_secret_value()


@pytest.mark.parametrize(
    ("variables", "expected"),
    [
        ({NAME: "big"}, None),
        ({"OPENAI_API_KEY": "o", "GEMINI_API_KEY": "g"}, ("openai", "gpt-6-luna", None, "o")),
        ({"ANTHROPIC_API_KEY": "a"}, ("anthropic", "claude-haiku-5-5", None, "a")),
        ({"GEMINI_API_KEY": "g", NAME: "big"}, ("google", "big", None, "g")),
        ({"OPENAI_BASE_URL": URL, "ANTHROPIC_API_KEY": "a", NAME: "anthropic:big"}, ("anthropic", "big", None, "a")),
        ({"OPENAI_BASE_URL": URL, "GEMINI_API_KEY": "g", NAME: "mistral:7b"}, (None, "mistral:7b", URL, None)),
        ({"PARLEY_MODEL__BASE_URL": URL, "OPENAI_API_KEY": "o", NAME: "big"}, (None, "big", URL, None)),
        ({"PARLEY_MODEL__API_KEY": "d", "OPENAI_API_KEY": "o", NAME: "deepseek:big"}, ("deepseek", "big", None, "d")),
    ],
)
def test_variables_select_a_model(variables: dict[str, str], expected: object, monkeypatch: pytest.MonkeyPatch) -> None:
    for name, value in variables.items():
        monkeypatch.setenv(name, value)
    settings = Settings()
    assert (settings.llm and flatten(settings.llm)) == expected
    assert export_llm_variables(settings) == variables


def test_a_smaller_model_of_another_provider_has_its_own_key() -> None:
    settings = Settings(openai_base_url=URL, openai_api_key="o", anthropic_api_key="a")
    chosen = [choose_beside(settings.llm, name, settings.provider_accounts) for name in ("qwen3:4b", "anthropic:small")]
    assert list(map(flatten, chosen)) == [(None, "qwen3:4b", URL, "o"), ("anthropic", "small", None, "a")]


@pytest.mark.parametrize(("provider", "name"), DEFAULT_MODELS.items())
def test_defaults_are_inexpensive_and_a_local_model_has_no_price(provider: str, name: str) -> None:
    million = Cost(tokens_read=900_000, tokens_written=100_000)
    assert 0.05 < estimate_dollars(ModelChoice(provider, name, ProviderAccount()), million) < 1
    assert estimate_dollars(ModelChoice(None, name, ProviderAccount(URL)), million) is None
