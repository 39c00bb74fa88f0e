"""Builds the table of `memory.recall.word_vectors`: `python -m tools.encoders.word_vectors`. Half a minute.

Each whole word of the shipped embedder's vocabulary is embedded alone and turned to the main axes, as Model2Vec does.
"""

import re

import numpy as np

from memory.encoders.embedding import FOLDER, ShippedEmbedder
from memory.recall.word_vectors import TABLE

AXES = 192


def main() -> None:
    words = re.findall(r"^[a-z]{2,}$", (FOLDER / "vocab.txt").read_text(encoding="utf-8"), re.MULTILINE)
    vectors = ShippedEmbedder().english(words)
    vectors -= vectors.mean(axis=0)
    turned = vectors @ np.linalg.eigh(vectors.T @ vectors).eigenvectors[:, -AXES:]
    levels = np.rint(31 * turned / np.abs(turned).max(axis=1, keepdims=True)).astype(np.int8)
    np.savez_compressed(TABLE, words=np.frombuffer(" ".join(words).encode(), np.uint8), vectors=levels)


if __name__ == "__main__":
    main()
