"""The local sentence embedder, and the choice between it and an endpoint."""

import logging
import threading
from collections.abc import Sequence
from functools import cache, partial
from typing import TYPE_CHECKING, override

import numpy as np

from memory.encoders.batching import DIMENSION, MAX_TOKENS, FloatArray, encode_and_pool, normalise_rows
from memory.encoders.foreign import is_foreign
from memory.encoders.multilingual import MultilingualEncoder
from memory.encoders.priority import run_in_thread
from memory.encoders.tokenizer import WordPieceTokenizer
from parley.errors import DownloadError
from parley.inference.loader import ENGLISH_ENCODER, open_onnx_session
from parley.llm.limiter import TrafficStore
from parley.ports import Embedder
from parley.settings import Settings

if TYPE_CHECKING:
    from onnxruntime import InferenceSession

log = logging.getLogger(__name__)

_ENGLISH_WEIGHT = 0.6  # in a foreign text's vector, against 1 for the multilingual model: keeps names and rare words
_MAX_INTERACTIVE_TEXTS = 256  # no answer needs more, so larger batches run at low priority
_LOAD_LOCK = threading.Lock()
_load_session = cache(open_onnx_session)
_load_tokenizer = cache(WordPieceTokenizer)
_load_multilingual = cache(MultilingualEncoder)


class LocalEmbedder:
    """Embeds the first 254 word pieces of a text with all-MiniLM-L6-v2.

    Text in another language is placed near its English translation by a second model, which is loaded when it is first
    needed. All instances in a process share the models.

    Args:
        threads: How many batches are computed at once.

    Raises:
        RetrievalError: The model cannot be downloaded or loaded.
    """

    model = "all-MiniLM-L6-v2"
    dimension = DIMENSION

    def __init__(self, *, threads: int = 1) -> None:
        self._session = _load_session(ENGLISH_ENCODER.fetch("onnx/model.onnx"))
        self.tokenizer = _load_tokenizer()
        self._threads = threads

    async def embed(self, texts: Sequence[str]) -> list[list[float]]:
        """Return one unit vector per text, in order. The work runs in a thread."""
        if not texts:
            return []
        vectors = await run_in_thread(partial(self._embed, list(texts)), long=len(texts) > _MAX_INTERACTIVE_TEXTS)
        return vectors.tolist()

    def embed_english(self, texts: list[str]) -> FloatArray:
        """Return the English model's unit vectors, shape (texts, 384), whatever the language."""
        return encode_and_pool(self.tokenizer.encode(texts, MAX_TOKENS), self._forward, self._threads)

    def _embed(self, texts: list[str]) -> FloatArray:
        vectors = self.embed_english(texts)
        if foreign := [index for index, text in enumerate(texts) if is_foreign(text)]:
            with _LOAD_LOCK:
                multilingual = _load_multilingual()
            mapped = multilingual.encode_as_english([texts[index] for index in foreign])
            vectors[foreign] = normalise_rows((mapped + _ENGLISH_WEIGHT * vectors[foreign]).astype(np.float32))
        return vectors

    def _forward(self, rows: list[list[int]]) -> FloatArray:
        token_ids, mask, segments = np.zeros((3, len(rows), max(map(len, rows))), dtype=np.int64)
        for index, row in enumerate(rows):
            token_ids[index, : len(row)] = row
            mask[index, : len(row)] = 1
        inputs = {"input_ids": token_ids, "attention_mask": mask, "token_type_ids": segments}
        return np.asarray(self._get_session().run(["last_hidden_state"], inputs)[0], dtype=np.float32)

    def _get_session(self) -> "InferenceSession":
        return self._session


class QuantisedEmbedder(LocalEmbedder):
    """The same model with 8-bit weights, loaded on first use: twice as fast, at a cosine of 0.99 to the exact vector.

    A vector depends slightly on the other texts in its batch.
    """

    @override
    def _get_session(self) -> "InferenceSession":
        with _LOAD_LOCK:
            return _load_quantised() or self._session


@cache
def _load_quantised() -> "InferenceSession | None":
    try:
        return open_onnx_session(ENGLISH_ENCODER.fetch("onnx/model_quantized.onnx"))
    except DownloadError as error:  # The file is optional.
        log.warning("Large imports use the slower embedding model", exc_info=error)
        return None


def make_embedder(settings: Settings, store: TrafficStore | None = None, *, threads: int = 1) -> Embedder:
    """Create a client of the configured endpoint, or the local embedder if there is none.

    Args:
        settings: The `embedding` group and the OpenAI key are used.
        store: Shares the endpoint's queue with other processes.
        threads: How many batches the local embedder computes at once.
    """
    config = settings.embedding
    if config.base_url is None:
        return LocalEmbedder(threads=threads)
    from memory.encoders.remote_embedding import OpenAIEmbedder  # openai takes a second to import

    key = settings.openai_api_key.get_secret_value() if settings.openai_api_key else None
    return OpenAIEmbedder(config.base_url, key, config.model, config.dimension, store)
