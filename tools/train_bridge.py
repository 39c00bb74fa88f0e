"""Fits the two models in `models/cross_lingual`: `python -m tools.train_bridge`.

The sample texts and word lists are read from the Git history, so this needs a full clone.
"""

import random
import re
import subprocess
import tarfile
from collections import Counter
from io import BytesIO

import numpy as np
from tokenizers import Tokenizer

from memory.encoders.batching import FloatArray
from memory.encoders.embedding import LocalEmbedder
from memory.encoders.foreign import HASH_BUCKETS, SPELLING_FILE, hash_features, split_words
from memory.encoders.multilingual import BRIDGE_FILE, MultilingualEncoder
from parley.inference.loader import ENGLISH_ENCODER, MULTILINGUAL_ENCODER
from parley.settings import REPOSITORY

SAMPLES_COMMIT = "2dde97ec"
SAMPLE_SIZE = 3_000  # sentences, and as many phrases
_ANNOTATION = re.compile(r"\{[^|}]*\|([^}]*)\}")
_COMMON_PIECES = 6_000  # the short ones among the most frequent pieces are function words
_SHARED_WORDS = "de la le el en il un los les des con mi du da di non"  # English has them too, in names and dishes


def read_samples(pattern: str) -> str:
    """Return the joined text of the files that match a Git pathspec at `SAMPLES_COMMIT`."""
    archive = subprocess.check_output(["git", "archive", SAMPLES_COMMIT, pattern], cwd=REPOSITORY)
    with tarfile.open(fileobj=BytesIO(archive)) as files:
        return "\n".join(file.read().decode() for member in files if (file := files.extractfile(member)))


def read_sentences(language: str) -> list[str]:
    """Return the "english" or "german" sample sentences, with phrases marked as `{label|phrase}`."""
    lines = read_samples(f"tools/preference_sentences/{language}_*.txt").splitlines()
    return [line for line in lines if line and line[0] != "#"]


def rank_multilingual_words() -> dict[str, int]:
    """Return the lower-case, word-initial pieces of the multilingual vocabulary with their frequency rank."""
    vocabulary = Tokenizer.from_file(str(MULTILINGUAL_ENCODER.fetch("tokenizer.json"))).get_vocab()
    latin = [piece for piece in sorted(vocabulary, key=vocabulary.__getitem__) if split_words(piece)]
    initial = {piece[1:]: rank for rank, piece in enumerate(latin) if piece[0] == "\u2581"}
    return {word: rank for word, rank in initial.items() if split_words(word) == [word]}


def label_words() -> list[tuple[str, float]]:
    """Return words with the probability that their text is not English. Common words are repeated."""
    texts = (_ANNOTATION.sub(r"\1", " ".join(read_sentences(language))) for language in ("english", "german"))
    english, german = (Counter(split_words(text)) for text in texts)
    tables = [ENGLISH_ENCODER.fetch("vocab.txt").read_text("utf-8"), read_samples("actors/knowledge/*.txt")]
    dictionary = {word for table in tables for word in split_words(re.sub(r"##\w+", "", table))}
    ranks = rank_multilingual_words()
    common = {word for word, rank in ranks.items() if rank < _COMMON_PIECES and len(word) < 5 and english[word] < 5}
    common |= set(_SHARED_WORDS.split())
    examples = [(word, 0.0) for word in dictionary - common] + [(word, 0.93) for word in common] * 8
    examples += [("me", 1.0), ("no", 1.0)] * 100
    examples += [(word, 1.0) for word in ranks.keys() - dictionary - english.keys()]
    for counts, label in ((english, 0.0), (german, 1.0)):
        examples += [(word, label) for word, count in counts.items() for _ in range(round(1.5 * count**0.6))]
    names = split_words(read_samples("ingestion/tagging/entity_model/names.txt"))
    return sorted(examples + [(name, 0.3) for name in names[::3]])


def fit_spelling() -> FloatArray:
    """Fit the logistic regression with AdaGrad, and return one weight per hash bucket."""
    words, labels = zip(*label_words(), strict=True)
    features = [hash_features(word) for word in words]
    columns, rows = np.concatenate(features), np.repeat(np.arange(len(features)), [len(row) for row in features])
    weights, squares, targets = np.zeros(HASH_BUCKETS), np.full(HASH_BUCKETS, 1e-6), np.array(labels)
    for _ in range(120):
        errors = 1 / (1 + np.exp(-np.bincount(rows, weights[columns]))) - targets
        gradient = np.bincount(columns, errors[rows], HASH_BUCKETS) + 0.5 * weights
        squares += gradient**2
        weights -= 0.3 * gradient / np.sqrt(squares)
    return weights.astype(np.float32)


def fit_bridge(ridge: float = 0.3) -> FloatArray:
    """Fit the (384, 384) map from multilingual to English vectors, with the L2 penalty `ridge`."""
    lines, rng = read_sentences("english"), random.Random(0)
    phrases = sorted({phrase for line in lines for phrase in _ANNOTATION.findall(line)})
    texts = [_ANNOTATION.sub(r"\1", line) for line in rng.sample(lines, SAMPLE_SIZE)] + rng.sample(phrases, SAMPLE_SIZE)
    source, target = MultilingualEncoder().encode(texts), LocalEmbedder().embed_english(texts)
    return np.linalg.solve(source.T @ source + ridge * np.eye(source.shape[1]), source.T @ target).astype(np.float32)


if __name__ == "__main__":
    np.save(SPELLING_FILE, fit_spelling().astype(np.float16))
    np.save(BRIDGE_FILE, fit_bridge())
