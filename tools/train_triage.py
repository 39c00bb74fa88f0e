"""Fits `models/triage`: `python -m tools.train_triage redial.jsonl`. Every fifth example is held out."""

import json
import sys
from pathlib import Path

import numpy as np
from safetensors.numpy import load_file

from ingestion.extraction.triage import WEIGHTS_FILE, tokenize
from memory.encoders.batching import FloatArray
from memory.encoders.multilingual import MultilingualEncoder
from parley.inference.loader import MULTILINGUAL_ENCODER

_DATA = Path(__file__).parent / "stance" / "data"
_NEAR_MISS_WEIGHT = 0.2  # These include constraints that have ended, which the LLM should see too.
_PENALTY = 0.3


def load_examples(redial: Path) -> list[tuple[str, bool, float]]:
    """Return (text, is a constraint, weight) for each example."""
    constraints, stances = (
        [line.split("\t") for line in (_DATA / name).read_text().splitlines()[1:]]
        for name in ("constraints.tsv", "stances.tsv")
    )
    neutral = [row[3] for row in stances if row[0] == "neutral"][::4]
    chat = [text for line in redial.read_text().splitlines() for _, text in json.loads(line)["chat"]][::10]
    return [
        *((row[3], True, 1.0) for row in constraints if row[0] != "none"),
        *((row[3], False, _NEAR_MISS_WEIGHT) for row in constraints if row[0] == "none"),
        *((text, False, 1.0) for text in (*neutral, *chat)),
    ]


def fit_logistic(features: FloatArray, labels: FloatArray, weights: FloatArray) -> FloatArray:
    """Fit L2-penalised logistic regression by Newton's method. Ranking needs no intercept, so it is dropped."""
    design = np.c_[features, np.ones(len(features))]
    fitted = np.zeros(design.shape[1])
    for _ in range(8):
        predicted = 1 / (1 + np.exp(-design @ fitted))
        hessian = (design.T * weights * predicted * (1 - predicted)) @ design + _PENALTY * np.eye(len(fitted))
        fitted -= np.linalg.solve(hessian, design.T @ (weights * (predicted - labels)) + _PENALTY * fitted)
    return fitted[:-1].astype(np.float32)


def main() -> None:
    """Fit both models and write their weights."""
    examples = [each for index, each in enumerate(load_examples(Path(sys.argv[1]))) if index % 5]
    texts = [text for text, _, _ in examples]
    labels, weights = np.array([each[1:] for each in examples], dtype=np.float32).T
    table = load_file(MULTILINGUAL_ENCODER.fetch("model.safetensors"))["embeddings.word_embeddings.weight"]
    bags = np.array([table[ids].sum(axis=0) / len(ids) ** 0.5 for ids in tokenize(texts)])
    np.savez_compressed(
        WEIGHTS_FILE,
        tokens=(table @ fit_logistic(bags, labels, weights)).astype(np.float16),
        sentence=fit_logistic(MultilingualEncoder().encode(texts), labels, weights),
    )


if __name__ == "__main__":
    main()
