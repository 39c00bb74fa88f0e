"""Named entities by spaCy's small English model."""

import asyncio
import threading
from collections.abc import Sequence
from functools import cache
from typing import Any

from ingestion.entities.kinds import TYPES, Mention, split_texts
from parley.errors import DownloadError, NerError, translate_errors
from parley.inference.loader import fetch_spacy_model

_MAX_PART_CHARS = 50_000  # bounds memory use; spaCy rejects more than a million
_PIPELINE_LOCK = threading.Lock()


@cache
def load_pipeline() -> Any:
    """Load the entity recogniser of spaCy's small English model.

    Raises:
        NerError: The model cannot be downloaded or loaded.
    """
    try:
        import spacy

        unused = ["tagger", "parser", "attribute_ruler", "lemmatizer", "senter"]
        pipeline: Any = spacy.load(fetch_spacy_model(), exclude=unused)
        if pipeline.has_pipe("tok2vec") and not pipeline.get_pipe("tok2vec").listening_components:
            pipeline.remove_pipe("tok2vec")  # the recogniser has its own
        return pipeline
    except (DownloadError, ImportError, OSError, ValueError) as cause:
        raise NerError(f"spaCy cannot be used: {cause}") from cause


class SpacyExtractor:
    """An offline `EntityBackend`, at about 6,000 tokens per CPU second."""

    name = "spacy"
    batch_chars = 200_000
    parallel = 1

    async def find(self, texts: Sequence[str]) -> list[list[Mention]]:
        """Return the mentions of each text, in order. Raises `NerError`."""
        return await asyncio.to_thread(self._find, texts)

    async def close(self) -> None:
        """Do nothing: the loaded model is shared by the process."""

    def _find(self, texts: Sequence[str]) -> list[list[Mention]]:
        parts = list(split_texts(texts, _MAX_PART_CHARS))
        with _PIPELINE_LOCK, translate_errors(NerError, "spaCy failed", RuntimeError, ValueError, MemoryError):
            documents = list(load_pipeline().pipe(part.text for part in parts))
        mentions: list[list[Mention]] = [[] for _ in texts]
        for (index, offset, _), document in zip(parts, documents, strict=True):
            for entity in document.ents:
                if entity.label_ in TYPES and entity.text:
                    start, end = offset + entity.start_char, offset + entity.end_char
                    mentions[index].append(Mention(type=entity.label_, text=entity.text, start=start, end=end))
        return mentions
