"""Fits the cascade that finds answers, and the reader's head: `python -m tools.train_reader`. Five minutes.

Each stage is one softmax over a question's places and "none answers", on the open half of `bench answers`. The
transformers stay as published. Prints what each stage gives on styles that it was not fitted on.
"""

import asyncio
import random
from collections.abc import Sequence
from typing import NamedTuple

import numpy as np

from actors.chat.finding import cascade
from actors.chat.finding.cascade import Ranking, Scorer
from actors.chat.finding.places import places
from actors.chat.finding.signs import signs
from actors.chat.question_context import Asked, QuestionContext
from actors.matching.similarity import Meaning
from memory.encoders.embedding import ShippedEmbedder
from memory.encoders.reader import HEAD, SCORES, features
from memory.encoders.transformer import Floats
from parley.language.words import words
from scenarios.benchmarks.answers.people import read_people
from scenarios.benchmarks.answers.scoring import PEOPLE, put_to

PLAIN = 3  # times that a plain question counts: most that people ask are, and the other styles have none
ELSEWHERE = 0.5
HIDDEN = 12
DECAY = (0.003, 0, 0.015, 0, 0.015)  # of each part of a Scorer
NARROWED = 18  # the reader's states outnumber the questions: a narrower feature is a stronger decay


class Example(NamedTuple):
    """`answers`: the bare sentences that do."""

    style: int
    answers: Sequence[str]
    ranking: Ranking

    @property
    def right(self) -> list[bool]:
        said = (f" {place.sentence.bare} " for place in self.ranking.places)
        return [any(bare in f" {each} " or f" {each} " in bare for each in self.answers) for bare in said]

    def scored(self, scores: Floats) -> "Example":
        return self._replace(ranking=self.ranking._replace(scores=scores))


def example(style: int, asked: Asked, answers: Sequence[str]) -> list[Example]:
    context = QuestionContext(asked, lambda _, __: 0.0)
    if not (among := places(context)):
        return []
    ranking = Ranking(context.own_question, among, signs(context.own_question, among), np.zeros(len(among)))
    return [Example(style, answers, ranking)]


async def examples(meaning: Meaning) -> list[Example]:
    """Some questions are also put to notes about other things: else whatever comes nearest is learned to answer."""
    found, lots = list[Example](), random.Random(0)
    for style, file in enumerate(sorted((PEOPLE / "open").glob("*.txt"))):
        for person in read_people(file):
            for question in person.questions * (PLAIN if file.stem == "plain" else 1):
                asked = await put_to(person, question, meaning)
                answers = [person.sentences[number] for number in question.answers]
                found += example(style, asked, [" ".join(words(each)) for each in answers])
                others = [note for note in asked.evidence[1:] if not any(each in note.quote for each in answers)]
                if lots.random() < ELSEWHERE:
                    found += example(style, asked._replace(evidence=others[: lots.choice((1, 9))]), [])
    return found


def fitted(some: Sequence[tuple[Example, Floats]], hidden: int, narrowed_from: int) -> Scorer:
    """By gradient descent with momentum."""
    rows, right = np.vstack([each for _, each in some]), np.concatenate([each.right for each, _ in some])
    question = np.repeat(np.arange(len(some)), [len(each) for _, each in some])
    mean, spread = rows.mean(axis=0), rows.std(axis=0) + 0.05
    spread[narrowed_from:] *= NARROWED
    rows, lots = (rows - mean) / spread, np.random.default_rng(0)
    shapes = ((len(mean), 0), (1, 0), ((len(mean), hidden), 0.1), (hidden, 0), (hidden, 0.1))
    net = Scorer(*(lots.normal(0, scale, shape).astype(np.float32) for shape, scale in shapes))
    speeds = [np.zeros_like(part) for part in net]
    for _ in range(120):
        inner, odds = np.maximum(0, rows @ net.hidden + net.thresholds), np.exp(net(rows).clip(-30, 30))
        wanted = odds * right / (np.bincount(question, odds * right)[question] + 1e-20)
        error = (odds / (1 + np.bincount(question, odds))[question] - wanted).astype(np.float32) / len(some)
        back = error[:, None] * net.out * (inner > 0)
        slopes = (error @ rows, error.sum(), rows.T @ back, back.sum(axis=0), error @ inner)
        for part, speed, slope, decay in zip(net, speeds, slopes, DECAY, strict=True):
            speed[:] = 0.9 * speed + slope + decay * part
            part[:] -= 0.12 * speed
    linear, inward = net.linear / spread, net.hidden / spread[:, None]
    return Scorer(linear, net.bias - mean @ linear, inward, net.thresholds - mean @ inward, net.out)


def stage(name: str, some: Sequence[tuple[Example, Floats]], hidden: int = HIDDEN, narrowed_from: int = 999) -> Scorer:
    """Fitted on all; before that on two thirds of the styles, for what is printed."""
    net = fitted([each for each in some if each[0].style % 3], hidden, narrowed_from)
    held = [each.scored(net(rows)) for each, rows in some if not each.style % 3]
    for bound in (0, 0.3, 0.5, 0.7):
        told = [each.right[each.ranking.order[0]] for each in held if each.ranking.likely.max() >= bound]
        answered, wrong = sum(told) / sum(bool(each.answers) for each in held), told.count(False) / len(held)
        print(f"{name}, from {bound}: answered {answered:.0%}, wrong {wrong:.1%}", flush=True)
    return fitted(some, hidden, narrowed_from)


def as_read(ranking: Ranking, read: list[int]) -> Floats:
    seen = features(ranking.question, [ranking.places[at].labelled for at in read])
    rows = np.zeros((len(ranking.places), seen.shape[1]), np.float32)
    rows[read] = seen
    return np.hstack([cascade.reading_features(ranking, read), rows])


async def main() -> None:
    meaning = Meaning(ShippedEmbedder())
    found = await examples(meaning)
    nets = {"words": stage("words", [(each, each.ranking.signs) for each in found])}
    found = [each.scored(nets["words"](each.ranking.signs)) for each in found]
    found = [each._replace(ranking=cascade.shortlist(each.ranking)) for each in found]
    meant = [
        (each, cascade.meaning_features(each.ranking, await meaning.vectors(each.ranking.texts))) for each in found
    ]
    nets["meaning"] = stage("meaning", meant)
    found = [each.scored(nets["meaning"](rows)) for each, rows in meant]
    read = [(each, as_read(each.ranking, some)) for each in found if (some := cascade.worth_reading(each.ranking))]
    own = cascade.reading_features(found[0].ranking, []).shape[1]
    last = stage(f"reading, of {len(read)} questions in {len(found)}", read, 0, own + SCORES)
    nets["reading"] = last._replace(linear=last.linear[:own], hidden=last.hidden[:own])
    np.save(HEAD, last.linear[own:])
    parts = {f"{name}.{part}": values for name, net in nets.items() for part, values in net._asdict().items()}
    np.savez(cascade.WEIGHTS, **parts)


if __name__ == "__main__":
    asyncio.run(main())
