"""The stance model: how a person's English text relates to a target, and whether it states a hard constraint.

See `models/stance/README.md` for its training data, accuracy and limits. Scores are estimates: use them to rank
options and to decide what to ask, never to lift a constraint.
"""

import hashlib
import threading
from collections.abc import Sequence
from functools import cache
from pathlib import Path
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray
from tokenizers import Tokenizer

from parley.errors import RetrievalError, translate_errors
from parley.inference.encoding import STANCES, TOPICS, encode_input
from parley.inference.loader import BUNDLED_MODELS, open_onnx_session
from parley.profile.base import ConstraintTopic

MODEL_FOLDER = BUNDLED_MODELS / "stance"
_CACHED_INPUTS = 8_192
_LOAD_LOCK = threading.Lock()


class StanceInput(NamedTuple):
    """One text and one target.

    Attributes:
        text: What the person wrote: one to three sentences. Longer texts are cut.
        target: A thing, an option or a claim. Empty asks whether `text` is a yes to `question`.
        question: The message that `text` replies to, if any.
    """

    text: str
    target: str
    question: str = ""


class StanceScores(NamedTuple):
    """Probabilities that sum to 1. For an empty target, `favour` is yes and `against` is no."""

    favour: float
    against: float
    neutral: float


class StanceModel:
    """A cross-encoder on ONNX Runtime. Calls are thread-safe and block for about 25 ms per input.

    Each input runs alone in 32-bit floats, so its scores do not depend on the other inputs.
    """

    def __init__(self, folder: Path = MODEL_FOLDER) -> None:
        problem = f"The stance model cannot be loaded; restore {folder} from the repository"
        with translate_errors(RetrievalError, problem, Exception):  # neither library has a narrower base class
            self._session = open_onnx_session(folder / "model.onnx")
            self._tokenizer = Tokenizer.from_file(str(folder / "tokenizer.json"))
        self._logits_by_digest: dict[bytes, NDArray[np.float64]] = {}

    def predict(self, inputs: Sequence[StanceInput]) -> list[StanceScores]:
        """Estimate the writer's stance for each input, in order."""
        logits = (self._compute_logits(text, target, question) for text, target, question in inputs)
        return [StanceScores(*_softmax(row[: len(STANCES)])) for row in logits]

    def detect_constraints(self, texts: Sequence[str]) -> list[dict[ConstraintTopic, float]]:
        """Estimate whether each text states a current hard constraint of its writer.

        Returns:
            For each text, a probability per topic. Their sum is the probability of any constraint.
        """
        logits = (self._compute_logits(text, None, "") for text in texts)
        topics: Sequence[ConstraintTopic] = TOPICS
        return [dict(zip(topics, _softmax(row[len(STANCES) :])[:-1], strict=True)) for row in logits]

    def _compute_logits(self, text: str, target: str | None, question: str) -> NDArray[np.float64]:
        token_ids = np.array([encode_input(self._tokenizer, text, target, question)], dtype=np.int64)
        digest = hashlib.sha256(token_ids.tobytes()).digest()  # the cache must not keep text that is later erased
        if (logits := self._logits_by_digest.get(digest)) is None:
            logits = np.asarray(self._session.run(None, {"input_ids": token_ids})[0], dtype=np.float64)[0]
            if len(self._logits_by_digest) >= _CACHED_INPUTS:
                self._logits_by_digest.clear()
            self._logits_by_digest[digest] = logits
        return logits


def load_stance_model() -> StanceModel:
    """Return the bundled model, which is loaded once per process.

    Raises:
        RetrievalError: Its files are damaged.
    """
    with _LOAD_LOCK:
        return _load_once()


@cache
def _load_once() -> StanceModel:
    return StanceModel()


def _softmax(logits: NDArray[np.float64]) -> list[float]:
    weights = np.exp(logits - logits.max())
    return (weights / weights.sum()).tolist()
