"""List prices, from the table that the `genai-prices` package ships. Nothing is downloaded."""

from typing import TYPE_CHECKING

from parley.cost import Cost
from parley.settings import Settings
from parley.settings.model_choice import ModelChoice, choose_beside

if TYPE_CHECKING:
    from genai_prices import Usage
    from pydantic_ai.usage import RequestUsage

_USUAL_TOKENS = 1_000  # Some providers charge more per token for a very long prompt.


def price_request(model: ModelChoice, usage: "Usage | RequestUsage") -> float | None:
    """Return one request's price in US dollars, or None if the table lacks the model at this provider or address."""
    from genai_prices import calc_price  # slow

    try:
        if model.provider:
            return float(calc_price(usage, model.name, provider_id=model.provider).total_price)
        return float(calc_price(usage, model.name, provider_api_url=model.account.base_url).total_price)
    except (LookupError, ValueError):
        return None


def estimate_dollars(model: ModelChoice, cost: Cost) -> float | None:
    """Return the price of tokens in requests of the usual size, without discounts. None if it is unknown."""
    from genai_prices import Usage

    read = price_request(model, Usage(input_tokens=_USUAL_TOKENS))
    written = price_request(model, Usage(output_tokens=_USUAL_TOKENS))
    if read is None or written is None:
        return None
    return (cost.tokens_read * read + cost.tokens_written * written) / _USUAL_TOKENS


def explain_unpriced_cap(settings: Settings) -> str | None:
    """Return a warning if a monthly cap is set, but cannot count the calls of a model whose price is unknown."""
    if settings.model.dollars_per_month is None or settings.llm is None:
        return None

    models = [settings.llm]
    if settings.model.smaller:
        models.append(choose_beside(settings.llm, settings.model.smaller, settings.provider_accounts))
    for model in models:
        if estimate_dollars(model, Cost()) is None:
            return (
                f"PARLEY_MODEL__DOLLARS_PER_MONTH cannot limit {model.name}, because its price is unknown. "
                "Set a limit at your provider, or lower the daily budgets in tokens."
            )
    return None
