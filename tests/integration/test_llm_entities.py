"""Named entities from the configured LLM, through the real client and a fake endpoint."""

import pytest

from ingestion.entities import EntityExtractor, select_backends
from parley.errors import LlmUnavailable
from parley.llm.model import ProviderModel
from parley.settings import Settings
from tests.fakes.model_endpoint import ChatReply, ErrorReply, ModelEndpoint, Reply

NAMES = [{"text": "Berlin", "type": "GPE"}, {"text": "Atlantis", "type": "GPE"}]


@pytest.mark.parametrize(
    ("reply", "backend"),
    [
        (ChatReply({"texts": [{"number": 0, "names": NAMES}]}), "llm"),
        (ChatReply({"texts": 7}), "spacy"),
    ],
)
async def test_llm_names_are_grounded_and_spacy_is_the_fallback(reply: Reply, backend: str) -> None:
    with ModelEndpoint(lambda _: reply) as endpoint:
        settings = Settings.model_validate({"OPENAI_BASE_URL": endpoint.base_url})
        model = ProviderModel.from_settings(settings)
        [result] = await EntityExtractor(select_backends(settings, model)).extract(["I moved to Berlin."])
        await model.close()

    assert result.extractor == backend
    assert [(mention.type, mention.text, mention.start) for mention in result.mentions] == [("GPE", "Berlin", 11)]


async def test_names_wait_for_an_llm_that_is_down() -> None:
    with ModelEndpoint([ErrorReply(401)]) as endpoint:
        settings = Settings.model_validate({"OPENAI_BASE_URL": endpoint.base_url})
        model = ProviderModel.from_settings(settings)
        with pytest.raises(LlmUnavailable):
            await EntityExtractor(select_backends(settings, model)).extract(["I moved to Berlin."])
        await model.close()


async def test_gemini_comes_before_the_llm() -> None:
    settings = Settings.model_validate(
        {"OPENAI_BASE_URL": "http://a.invalid", "gemini": {"base_url": "http://b.invalid"}}
    )
    gemini, llm, spacy = select_backends(settings, ProviderModel.from_settings(settings))
    await gemini.close()
    assert (gemini.name, llm.name, spacy.name) == ("gemini", "llm", "spacy")
