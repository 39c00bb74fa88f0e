"""Retrieval across languages."""

from pathlib import Path

import numpy as np
import pytest

from memory.encoders.embedding import LocalEmbedder
from memory.encoders.foreign import is_foreign
from memory.encoders.multilingual import MultilingualEncoder
from parley.errors import RetrievalError

TABLE = Path(__file__).with_name("preferences_in_languages.tsv")
ROWS = [line.split("\t") for line in TABLE.read_text(encoding="utf-8").splitlines()[1:]]


@pytest.fixture(scope="module")
def embedder() -> LocalEmbedder:
    return LocalEmbedder()


@pytest.mark.slow
async def test_preferences_in_seven_languages_match_english_options(embedder: LocalEmbedder) -> None:
    options, preferences = (
        embedder.embed_english([row[0] for row in ROWS]),
        [preference for row in ROWS for preference in row[1:]],
    )
    expected = np.repeat(range(len(ROWS)), 7)
    stored = np.array(await embedder.embed(preferences))
    alone, bridged = (
        ((vectors @ options.T).argmax(axis=1) == expected).mean()
        for vectors in (embedder.embed_english(preferences), stored)
    )
    print(f"the English model alone {alone:.0%}, with the multilingual one {bridged:.0%}")
    assert alone < 0.3 and bridged > 0.7


async def test_english_with_foreign_names_keeps_its_vector(embedder: LocalEmbedder) -> None:
    texts = ["Chili con carne", "Priya Raman", "Tabbouleh", "We had Käsespätzle in Düsseldorf with the kids.", ""]
    together = await embedder.embed([*texts, "Ich wandere gern \ud800"])
    assert np.allclose(together[:-1], embedder.embed_english(texts), atol=1e-5)


@pytest.mark.parametrize("text", ["Wandern", "senderismo", "J'ai peur de l'avion", "Lubię gry planszowe"])
def test_short_foreign_text_is_detected(text: str) -> None:
    assert is_foreign(text)


def test_damaged_model_error_names_the_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("memory.encoders.multilingual.fetch_converted_bert", lambda _: tmp_path)
    with pytest.raises(RetrievalError, match=f"delete {tmp_path}"):
        MultilingualEncoder()
