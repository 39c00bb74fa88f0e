"""Makes memory/recall/occasions.npz of occasions.txt, in ten seconds: `python -m tools.advice.train`."""

import asyncio
import random
from collections.abc import Sequence
from pathlib import Path

import numpy as np

from memory.encoders.embedding import ShippedEmbedder
from memory.recall.advice import FILE, Occasions, Vectors
from memory.recall.query import first_person

ASKING = (
    "Can you recommend some {}?",
    "What are the best {}?",
    "I'm looking for {}. What would you suggest for me?",
    "Any ideas for good {}?",
    "Which {} should I try?",
    "I'd love some new {} next month. Could you suggest a few great options?",
)
TELLING = (
    "I avoid {}.",
    "I strongly dislike {}.",
    "I prefer {}.",
    "I can't stand {} and refuse anything of the kind.",
    "I only want {}.",
    "I don't enjoy {}.",
    "I have an aversion to {}.",
    "I love {}.",
    "For health reasons I must strictly stay away from {}.",
    "I'm not interested in anything that involves {}.",
)
PLACES = "Rome Lisbon Kyoto Mexico Chicago Vietnam Morocco Berlin Sydney Peru London India California France Seoul"
DIRECTIONS, DAMPING = 64, 100.0
TOWARDS_WISHES, FROM_QUESTIONS = 0.7, 0.2


def phrased(embedder: ShippedEmbedder, things: str, forms: Sequence[str]) -> Vectors:
    """(things, 4, d): each in four of the forms, as a twin hears them."""
    lot = random.Random(things)
    texts = [
        first_person(form.format(thing.replace("@", lot.choice(PLACES.split()))), ())
        for thing in things.split("; ")
        for form in lot.sample(forms, 4)
    ]
    return np.array(asyncio.run(embedder.embed(texts)), dtype=np.float32).reshape(-1, 4, embedder.dimension)


def phrasing_covariance(occasions: Sequence[Vectors]) -> Vectors:
    deviations = [forms - forms.mean(axis=0) for things in occasions for forms in things]
    return np.cov(np.concatenate(deviations).T, dtype=np.float32)


def trained(questions: Sequence[Vectors], wishes: Sequence[Vectors]) -> Occasions:
    """Phrasing is damped by within-class covariance normalisation (Hatch et al. 2006)."""
    variances, directions = np.linalg.eigh(phrasing_covariance(questions) + phrasing_covariance(wishes))
    phrasing = directions[:, -DIRECTIONS:] * np.sqrt(1 - 1 / (1 + DAMPING * variances[-DIRECTIONS:]))
    asked, wished = (np.array([each.mean(axis=(0, 1)) for each in kind]) for kind in (questions, wishes))
    occasions = Occasions(asked, wished, phrasing.T.astype(np.float32))
    towards, away = (occasions.matter(each, each.mean(axis=0)) for each in (wished, asked))
    return occasions._replace(bearing=(TOWARDS_WISHES * towards - FROM_QUESTIONS * away).astype(np.float32))


def main() -> None:
    lines = Path(__file__).with_name("occasions.txt").read_text(encoding="utf-8").splitlines()
    embedder, rows = ShippedEmbedder(), [line.split(" | ") for line in lines if not line.startswith("#")]
    occasions = trained(
        [phrased(embedder, asked, ASKING) for _, asked, _ in rows],
        [phrased(embedder, wished, TELLING) for _, _, wished in rows],
    )
    np.savez(FILE, model=embedder.model, **{name: each.astype("<f2") for name, each in occasions._asdict().items()})
    print(f"{len(rows)} occasions: {FILE}")


if __name__ == "__main__":
    main()
