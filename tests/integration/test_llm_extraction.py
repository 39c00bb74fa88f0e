"""Extraction over the OpenAI wire protocol, with scripted answers."""

import pytest

from ingestion.extraction.job import build_extractor
from parley.extraction import Author, Extraction, SourceText
from parley.llm.model import ProviderModel
from parley.settings import ModelSettings, Settings
from tests.fakes.extraction import claim
from tests.fakes.model_endpoint import ChatReply, ErrorReply, ModelEndpoint, Reply
from tests.profiles import NOW

MINIMAL = claim("like", "love hiking", "long walks")
STRICT = MINIMAL | {"private": False, "more": [{"rank": 1}, {"until": "2027-01-31"}], "strength": 0.6}


async def extract(*replies: Reply) -> Extraction:
    with ModelEndpoint(replies) as endpoint:
        settings = Settings(
            openai_base_url=endpoint.base_url, openai_api_key="sk-scripted", model=ModelSettings(retries=0)
        )
        model = ProviderModel.from_settings(settings)
        try:
            texts = [SourceText(text="I love hiking.", written_at=NOW)]
            return await build_extractor(model).extract(texts, Author(uid="ana", name="Ana"))
        finally:
            await model.close()


@pytest.mark.parametrize(
    ("reply", "rejected"),
    [
        (ChatReply({"statements": [STRICT]}), {}),
        (ChatReply({"statements": [MINIMAL]}, unchecked=True), {}),
        (ChatReply({"statements": [{"kind": "guess"}, MINIMAL]}, unchecked=True), {"invalid_value": 1}),
    ],
)
async def test_only_a_malformed_claim_needs_a_second_request(reply: ChatReply, rejected: dict[str, int]) -> None:
    extraction = await (extract(reply, reply) if rejected else extract(reply))
    assert [statement.statement.value.key for statement in extraction.statements] == ["preference:long walks"]
    assert (extraction.rejected, extraction.fallback) == (rejected, None)


async def test_failed_request_reports_fallback() -> None:
    extraction = await extract(ErrorReply(401))
    assert [statement.statement.value.key for statement in extraction.statements] == ["preference:hiking"]
    assert extraction.fallback is not None
