"""The two LLMs of a benchmark that has its texts judged."""

from collections.abc import AsyncGenerator
from contextlib import AsyncExitStack, asynccontextmanager

from parley.llm.model import ProviderModel
from parley.settings import load_settings


@asynccontextmanager
async def open_writer_and_judge(judge_name: str) -> AsyncGenerator[tuple[ProviderModel, ProviderModel]]:
    """Yield the configured model, and the model of this name at the same endpoint."""
    settings = load_settings()
    judging = settings.model_validate(dict(settings) | {"model": dict(settings.model) | {"name": judge_name}})
    async with AsyncExitStack() as stack:
        writer, judge = ProviderModel.from_settings(settings), ProviderModel.from_settings(judging)
        stack.push_async_callback(writer.close)
        stack.push_async_callback(judge.close)
        yield writer, judge
