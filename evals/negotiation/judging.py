"""The LLMs of the benchmarks in natural language. They may be very slow."""

from parley.settings import Settings, load_settings
from parley.settings.model_choice import NO_LLM

PATIENCE_S = 4 * 3600


def load_patient_settings(**model: str) -> Settings:
    """Return the settings with a long timeout and these fields of the `model`. Raises ValueError without an LLM."""
    settings = load_settings()
    if not settings.has_model:
        raise ValueError(NO_LLM)
    return settings.model_validate(dict(settings) | {"model": dict(settings.model, timeout_s=PATIENCE_S, **model)})
