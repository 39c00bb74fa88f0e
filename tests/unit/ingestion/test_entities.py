"""The spaCy extractor, and the fallback when an extractor fails."""

from collections.abc import Sequence

import pytest

from ingestion.entities import EntityExtractor, EntityType, Mention, spacy_fallback
from ingestion.entities.spacy_fallback import SpacyExtractor
from parley.errors import NerError


def make_mention(text: str, whole: str, kind: EntityType = "PERSON") -> Mention:
    start = whole.index(text)
    return Mention(type=kind, text=text, start=start, end=start + len(text))


class FakeBackend:
    """Fails `failures` times, then finds "Ana"."""

    batch_chars = 100
    parallel = 1

    def __init__(self, name: str, failures: int = 0, error: Exception | None = None) -> None:
        self.name = name
        self.calls = 0
        self.closed = False
        self._failures = failures
        self._error = error or NerError("scripted failure")

    async def close(self) -> None:
        self.closed = True

    async def find(self, texts: Sequence[str]) -> list[list[Mention]]:
        self.calls += 1
        if self._failures:
            self._failures -= 1
            raise self._error
        return [[make_mention("Ana", text)] if "Ana" in text else [] for text in texts]


async def test_first_working_backend_is_used() -> None:
    first = FakeBackend("first")
    second = FakeBackend("second")
    found = await EntityExtractor([first, second]).extract(["Ana has 3 figs.", "No one."])
    assert [result.extractor for result in found] == ["first", "first"]
    assert [(mention.type, mention.text) for mention in found[0].mentions] == [("PERSON", "Ana")]
    assert (found[1].mentions, found[1].failed, second.calls) == ((), False, 0)


async def test_falls_back_on_failure() -> None:
    found = await EntityExtractor([FakeBackend("first", failures=1), FakeBackend("second")]).extract(["Ana"])
    assert [(result.extractor, result.failed) for result in found] == [("second", False)]


async def test_falls_back_on_unexpected_error() -> None:
    broken = FakeBackend("first", failures=1, error=ZeroDivisionError("odd"))
    found = await EntityExtractor([broken, FakeBackend("second")]).extract(["Ana"])
    assert found[0].extractor == "second"


async def test_falls_back_on_wrong_result_count() -> None:
    class Forgetful(FakeBackend):
        async def find(self, texts: Sequence[str]) -> list[list[Mention]]:
            return []

    found = await EntityExtractor([Forgetful("first"), FakeBackend("second")]).extract(["Ana"])
    assert found[0].extractor == "second"


async def test_only_failed_batch_falls_back() -> None:
    texts = ["Ana " + "x" * 90, "Ana " + "y" * 90]
    second = FakeBackend("second")
    found = await EntityExtractor([FakeBackend("first", failures=1), second]).extract(texts)
    assert [result.extractor for result in found] == ["second", "first"]


async def test_when_all_fail_the_text_is_marked() -> None:
    found = await EntityExtractor([FakeBackend("first", failures=9), FakeBackend("second", failures=9)]).extract(
        ["Ana, 5%"]
    )
    assert (found[0].extractor, found[0].failed) == ("none", True)
    assert found[0].mentions == ()


async def test_lone_surrogate_keeps_offsets() -> None:
    [found] = await EntityExtractor([FakeBackend("first")]).extract(["\ud800 Ana, see http://x\udc00y.org"])
    assert [(mention.type, mention.text, mention.start) for mention in found.mentions] == [("PERSON", "Ana", 2)]


async def test_closing_closes_every_extractor() -> None:
    both = [FakeBackend("first"), FakeBackend("second")]
    await EntityExtractor(both).close()
    assert [backend.closed for backend in both] == [True, True]


async def test_empty_input() -> None:
    assert await EntityExtractor([FakeBackend("first")]).extract([]) == []


@pytest.mark.slow
async def test_spacy_offsets_span_parts() -> None:
    text = "Nothing. " * 6_000 + "Angela Merkel lived in Berlin for 16 years."
    [found] = await SpacyExtractor().find([text])
    assert ("PERSON", "Angela Merkel") in [(mention.type, mention.text) for mention in found]
    assert all(text[mention.start : mention.end] == mention.text for mention in found)


async def test_without_a_spacy_model_it_is_a_ner_error(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(spacy_fallback, "fetch_spacy_model", lambda: "no_such_model")
    spacy_fallback.load_pipeline.cache_clear()
    with pytest.raises(NerError, match="no_such_model"):
        await SpacyExtractor().find(["Ana"])
