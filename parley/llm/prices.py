"""List prices, from the table that the `genai-prices` package ships. Nothing is downloaded."""

from typing import TYPE_CHECKING

from parley.cost import Cost
from parley.settings.model_choice import ModelChoice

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
