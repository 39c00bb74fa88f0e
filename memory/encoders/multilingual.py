"""Cross-lingual embedding: maps text in other languages into the English encoder's vector space.

paraphrase-multilingual-MiniLM-L12-v2 gives a sentence and its translation similar vectors (Reimers and Gurevych, 2020).
A linear map fitted on English alone therefore works for its other languages too. See `models/cross_lingual/README.md`.
"""

from collections.abc import Sequence

import numpy as np
from tokenizers import Tokenizer

from memory.encoders.batching import MAX_TOKENS, FloatArray, encode_and_pool, normalise_rows
from memory.encoders.tokenizer import replace_surrogates
from parley.errors import RetrievalError, translate_errors
from parley.inference.conversion import fetch_converted_bert
from parley.inference.loader import BUNDLED_MODELS, MULTILINGUAL_ENCODER

BRIDGE_FILE = BUNDLED_MODELS / "cross_lingual" / "bridge.npy"


class MultilingualEncoder:
    """The multilingual sentence encoder on CTranslate2.

    Raises:
        RetrievalError: The model cannot be downloaded or loaded.
    """

    def __init__(self) -> None:
        import ctranslate2  # a large library that English text does not need

        folder = fetch_converted_bert(MULTILINGUAL_ENCODER)
        problem = f"The multilingual model cannot be loaded; delete {folder} to install it again"
        with translate_errors(RetrievalError, problem, Exception):  # tokenizers raises plain Exception
            self._encoder = ctranslate2.Encoder(str(folder), device="cpu", intra_threads=1)
            self._tokenizer = Tokenizer.from_file(str(folder / "tokenizer.json"))
        self._tokenizer.no_padding()
        self._tokenizer.enable_truncation(MAX_TOKENS)

    def encode(self, texts: Sequence[str]) -> FloatArray:
        """Return unit vectors in the model's own space, shape (texts, 384)."""
        rows = [self._tokenizer.encode(replace_surrogates(text)).ids for text in texts]
        return encode_and_pool(rows, lambda batch: np.array(self._encoder.forward_batch(batch).last_hidden_state))

    def encode_as_english(self, texts: Sequence[str]) -> FloatArray:
        """Return unit vectors in the English encoder's space, shape (texts, 384)."""
        return normalise_rows(self.encode(texts) @ np.load(BRIDGE_FILE))
