"""Which LLM the settings select."""

from collections.abc import Mapping
from typing import NamedTuple
from urllib.parse import urlsplit

from pydantic import SecretStr

from parley.settings.groups import FAST_MODELS, STRONG_MODELS, ModelSettings

LLM_VARIABLES = (
    *("OPENAI_", "ANTHROPIC_", "GEMINI_", "GOOGLE_API_KEY"),
    *("PARLEY_MODEL__NAME", "PARLEY_MODEL__FAST", "PARLEY_MODEL__BASE_URL", "PARLEY_MODEL__API_KEY"),
)
"""The prefixes of the environment variables that select an LLM."""
NO_LLM = "This needs an LLM. Set OPENAI_API_KEY, ANTHROPIC_API_KEY or GEMINI_API_KEY, or OPENAI_BASE_URL for another."

# Beside a base URL, any other word before a colon is part of the name, as in Ollama's "mistral:7b".
_PROVIDERS_AT_A_URL = (*STRONG_MODELS, "openai-chat", "deepseek", "ollama", "openrouter", "vllm")
_OPENROUTER_HOSTS = ("openrouter.ai", "eu.openrouter.ai", "us.openrouter.ai")


class ProviderAccount(NamedTuple):
    """An address and its key. With None, Pydantic AI uses the provider's own address or environment variable."""

    base_url: str | None = None
    api_key: SecretStr | None = None


class ModelChoice(NamedTuple):
    """One model. `provider` is a name of Pydantic AI, or None for any OpenAI-compatible endpoint."""

    provider: str | None
    name: str
    account: ProviderAccount


def choose_model(settings: ModelSettings, accounts: Mapping[str, ProviderAccount]) -> ModelChoice | None:
    """Return the strong or only model, or None for offline mode.

    A name's `provider:` decides first, then a base URL, then the first provider with a key.

    Args:
        accounts: What the providers' own variables give, such as OPENAI_API_KEY, in order of precedence.
    """
    has_url = bool(settings.base_url or accounts["openai"].base_url)
    provider, name = _split_name(settings.name or "", has_url=has_url)
    is_generic = accounts["openai"].base_url or (settings.base_url and name)
    if provider is None and not is_generic:
        provider = next((vendor for vendor, account in accounts.items() if account.api_key), None)
    if provider is None and not has_url:
        return None

    known = accounts.get(provider or "openai", ProviderAccount())
    if provider is None and settings.base_url:  # OpenAI's key must not go to somebody else's address.
        known = ProviderAccount()
    account = ProviderAccount(settings.base_url or known.base_url, settings.api_key or known.api_key)
    if provider is None and name and urlsplit(account.base_url or "").hostname in _OPENROUTER_HOSTS:
        provider = "openrouter"  # Only its own client reads what a request has cost.
    return ModelChoice(provider, name or STRONG_MODELS.get(provider or "openai", ""), account)


def choose_fast(strong: ModelChoice, settings: ModelSettings, accounts: Mapping[str, ProviderAccount]) -> ModelChoice:
    """Return the model for the fast jobs. That is `strong` itself if the operator has named only that."""
    default = None if settings.name else FAST_MODELS.get(strong.provider or "openai")
    name = settings.fast or default
    return choose_beside(strong, name, accounts) if name else strong


def choose_beside(main: ModelChoice, name: str, accounts: Mapping[str, ProviderAccount]) -> ModelChoice:
    """Return a second model, which uses the account of `main` unless its name has another `provider:`."""
    provider, name = _split_name(name, has_url=bool(main.account.base_url))
    if provider is None or provider == main.provider:
        return main._replace(name=name)
    return ModelChoice(provider, name, accounts.get(provider, ProviderAccount()))


def _split_name(name: str, *, has_url: bool) -> tuple[str | None, str]:
    """Split "provider:model" into both parts. The provider is None if the name gives none.

    With a base URL (`has_url`), only known providers count, because "mistral:7b" is a model's name.
    """
    provider, colon, rest = name.partition(":")
    if not colon or (has_url and provider not in _PROVIDERS_AT_A_URL):
        return None, name
    return provider, rest
