"""The LLMs of the benchmarks in natural language. They may be very slow."""

from collections.abc import AsyncGenerator
from contextlib import AsyncExitStack, asynccontextmanager

from parley.llm.model import ProviderModel
from parley.settings import Settings, load_settings
from parley.settings.model_choice import NO_LLM

PATIENCE_S = 4 * 3600
PATIENT_SERVER = {"MODEL__TIMEOUT_S": str(PATIENCE_S), "ROOM__ANSWER_S": "1800", "INGESTION__ENTITIES": "false"}


def load_patient_settings(**model: str) -> Settings:
    """Return the settings with a long timeout and these fields of the `model`. Raises ValueError without an LLM."""
    settings = load_settings()
    if not settings.has_model:
        raise ValueError(NO_LLM)
    return settings.model_validate(dict(settings) | {"model": dict(settings.model, timeout_s=PATIENCE_S, **model)})


@asynccontextmanager
async def open_writer_and_judge(judge_name: str) -> AsyncGenerator[tuple[ProviderModel, ProviderModel]]:
    """Yield the configured model, and the model of this name at the same endpoint."""
    settings = load_patient_settings()
    judging = load_patient_settings(name=judge_name)
    async with AsyncExitStack() as stack:
        writer = ProviderModel.from_settings(settings)
        judge = ProviderModel.from_settings(judging)
        stack.push_async_callback(writer.close)
        stack.push_async_callback(judge.close)
        yield writer, judge
