"""The local embedder and its tokenizer."""

import json
from pathlib import Path

import numpy as np
import pytest

from memory.encoders.embedding import LocalEmbedder

SENTENCES = [
    "My sister cannot eat peanuts.",
    "Nuts make my sister ill.",
    "The train to Hamburg leaves at nine.",
    "Ich fahre im Sommer gern ans Meer, wirklich!",
    "",
    "It rained. " * 150,
]


@pytest.fixture(scope="module")
def embedder() -> LocalEmbedder:
    return LocalEmbedder()


async def test_vectors_have_unit_length(embedder: LocalEmbedder) -> None:
    vectors = np.array(await embedder.embed(SENTENCES))

    assert (embedder.model, embedder.dimension) == ("all-MiniLM-L6-v2", 384)
    assert vectors.shape == (len(SENTENCES), 384)
    assert np.linalg.norm(vectors, axis=1) == pytest.approx(np.ones(len(SENTENCES)), abs=1e-5)


@pytest.mark.slow
async def test_vector_is_independent_of_its_batch(embedder: LocalEmbedder) -> None:
    together = np.array(await embedder.embed(SENTENCES * 7))

    for index, text in enumerate(SENTENCES):
        alone = np.array(await embedder.embed([text]))[0]
        assert np.abs(together[index] - alone).max() < 1e-5
        assert np.abs(together[index + 6 * len(SENTENCES)] - alone).max() < 1e-5


async def test_similar_sentences_are_closer(embedder: LocalEmbedder) -> None:
    peanuts, nuts, train = np.array(await embedder.embed(SENTENCES[:3]))

    assert peanuts @ nuts > 0.6
    assert peanuts @ train < 0.2


def test_vectors_match_the_published_model(embedder: LocalEmbedder) -> None:
    # Computed in 64 bits from the published weights by an independent implementation.
    published = json.loads((Path(__file__).parent / "published_vectors.json").read_text())

    stored = embedder.embed_english(list(published))

    cosines = (stored * np.array(list(published.values()))).sum(axis=1)
    assert cosines.min() > 0.9999


async def test_input_is_truncated_after_254_pieces(embedder: LocalEmbedder) -> None:
    seen = "word " * 254
    vectors = np.array(await embedder.embed([seen, seen + "peanuts", "word " * 253 + "peanuts"]))

    assert np.abs(vectors[0] - vectors[1]).max() < 1e-6
    assert np.abs(vectors[0] - vectors[2]).max() > 1e-3


def test_count_does_not_truncate(embedder: LocalEmbedder) -> None:
    assert embedder.tokenizer.count("word " * 700) == 700
    assert embedder.tokenizer.count("") == 0


def test_offsets_are_in_characters(embedder: LocalEmbedder) -> None:
    text = "Käse, naïvely — 7pm"

    pieces = [text[start:end] for start, end in embedder.tokenizer.offsets(text)]

    assert "".join(pieces) == text.replace(" ", "")
    assert pieces[:4] == ["Kä", "se", ",", "naïve"]
    assert len(pieces) == embedder.tokenizer.count(text)


@pytest.mark.slow
async def test_end_of_long_text_is_found_after_splitting(embedder: LocalEmbedder) -> None:
    text = "The committee met again and discussed the budget of the coming year at length. " * 140
    text += "Tomasz is allergic to shellfish."
    offsets = embedder.tokenizer.offsets(text)
    cuts = [offsets[start : start + 254] for start in range(0, len(offsets), 254)]
    passages = [text[cut[0][0] : cut[-1][1]] for cut in cuts]

    question, whole, *vectors = np.array(await embedder.embed(["Who must not eat seafood?", text, *passages]))

    assert len(offsets) > 2000
    assert int(np.argmax([question @ vector for vector in vectors])) == len(passages) - 1
    assert question @ vectors[-1] > question @ whole + 0.1


async def test_lone_surrogate_becomes_a_question_mark(embedder: LocalEmbedder) -> None:
    broken, repaired = await embedder.embed(["tea \ud83d please", "tea ? please"])

    assert broken == pytest.approx(repaired, abs=1e-6)
    assert embedder.tokenizer.offsets("tea \ud83d please") == [(0, 3), (4, 5), (6, 12)]


async def test_empty_batch(embedder: LocalEmbedder) -> None:
    assert await embedder.embed([]) == []
