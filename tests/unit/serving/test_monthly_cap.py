"""The operator learns when a cap in money cannot work."""

from copy import replace

import pytest

from parley.llm.prices import explain_unpriced_cap
from parley.settings import ModelSettings, Settings

PRICED = {"name": "openai-chat:gpt-6-luna", "api_key": "k"}


@pytest.mark.parametrize(
    ("model", "unpriced"),
    [
        (PRICED, None),
        (PRICED | {"smaller": "home-made"}, "home-made"),
        (PRICED | {"fast": "home-made"}, "home-made"),
        ({"name": "openrouter:new/unlisted", "api_key": "k"}, None),
        ({"name": "home-made", "base_url": "http://127.0.0.1:1/v1"}, "home-made"),
    ],
)
def test_a_cap_names_the_model_whose_price_is_unknown(model: dict[str, str], unpriced: str | None) -> None:
    uncapped = ModelSettings.model_validate(model)
    assert explain_unpriced_cap(Settings(model=uncapped)) is None

    warning = explain_unpriced_cap(Settings(model=replace(uncapped, dollars_per_month=50)))
    assert f"cannot limit {unpriced}," in str(warning) if unpriced else warning is None
