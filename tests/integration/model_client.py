"""Connect the real LLM client to a scripted endpoint."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from parley.llm.model import ProviderModel
from parley.ports import ChatMessage
from parley.settings import ModelSettings, Settings
from tests.fakes.model_endpoint import ModelEndpoint

HOSTED_MODEL = "gpt-6-luna"  # Even its first answer is streamed, because it is known not to think aloud.
MESSAGES = [
    ChatMessage(role="system", content="You are Ana's twin."),
    ChatMessage(role="user", content="Which day?"),
    ChatMessage(role="assistant", content="Saturday."),
    ChatMessage(role="user", content="And what to eat?"),
]


@asynccontextmanager
async def connect_model(
    endpoint: ModelEndpoint, smaller: str | None = None, name: str = "main-model"
) -> AsyncIterator[ProviderModel]:
    settings = Settings(
        openai_base_url=endpoint.base_url,
        openai_api_key="sk-scripted",
        pause_scale=0,
        model=ModelSettings(name=name, smaller=smaller, retries=1, timeout_s=5),
    )
    model = ProviderModel(settings)
    try:
        yield model
    finally:
        await model.close()
