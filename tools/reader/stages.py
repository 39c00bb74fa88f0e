"""The open half of `bench answers` and the people in `people/` as examples, and the cascade's stages fitted on them."""

import random
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Literal, NamedTuple

import numpy as np

from actors.chat.finding import cascade
from actors.chat.finding.candidates import places
from actors.chat.finding.cascade import Ranking, Scorer
from actors.chat.finding.features import signs
from actors.chat.question_context import Asked, QuestionContext
from actors.matching.similarity import Meaning
from memory.encoders import reader
from memory.encoders.transformer import Floats
from parley.language.words import words
from scenarios.benchmarks.answers.people import Person, Question, read_people
from scenarios.benchmarks.answers.scoring import PEOPLE, put_to

OPEN, OURS = PEOPLE / "open", Path(__file__).with_name("people")
OUR_STYLES = {file.stem for file in OURS.glob("*.txt")}

ELSEWHERE = 0.3
"""Share of questions that are also put to notes about other things: else whatever is nearest is learned to answer."""

ALONE = 0.15
"""Share that are also put to their own note alone, as all plain ones are: else a short text is learned not to."""

HIDDEN = 12
DECAY = (0.003, 0, 0.015, 0, 0.015)  # of each part of a Scorer
HELD_OUT = ("voices", "unlearned", "strangers", "plain_unlearned")
"""Styles that only the last stage's few numbers are fitted on."""


class Example(NamedTuple):
    """`answers`: the bare sentences that do; `doubtful`: that may. `notes`: those that it is put to."""

    style: str
    answers: Sequence[str]
    doubtful: Sequence[str]
    notes: Literal["all", "own", "others"]
    ranking: Ranking

    @property
    def right(self) -> list[bool]:
        said, good = (f" {place.sentence.bare} " for place in self.ranking.places), (*self.answers, *self.doubtful)
        return [any(bare in f" {each} " or f" {each} " in bare for each in good) for bare in said]

    def scored(self, scores: Floats) -> "Example":
        return self._replace(ranking=self.ranking._replace(scores=scores))


def _unranked(asked: Asked) -> Ranking | None:
    context = QuestionContext(asked, lambda _, __: 0.0)
    if not (among := places(context)):
        return None
    return Ranking(context.own_question, among, signs(context.own_question, among), np.zeros(len(among)))


async def examples(meaning: Meaning) -> list[Example]:
    found = list[Example]()
    for file in sorted([*OPEN.glob("*.txt"), *OURS.glob("*.txt")]):
        for person in read_people(file):
            for question in person.questions:
                found += _variants(file.stem, person, question, await put_to(person, question, meaning))
        print(f"{file.stem}: {len(found):,} examples so far", flush=True)
    return found


def _variants(style: str, person: Person, question: Question, asked: Asked) -> Iterator[Example]:
    """The question put to all notes; by lot also to the one that it is about, and to the others."""
    lots, marked = random.Random(person.name + question.text), (question.answers, question.doubtful)
    answers, doubtful = ([" ".join(words(person.sentences[n])) for n in each] for each in marked)
    said = [person.sentences[number] for each in marked for number in each]
    own = [note for note in asked.evidence if any(each in note.quote for each in said)] or asked.evidence[:1]
    others = [note for note in asked.evidence[1:] if note not in own][: lots.choice((1, 9))]
    if answers or not doubtful:
        if ranking := _unranked(asked):
            yield Example(style, answers, doubtful, "all", ranking)
        if (style.startswith("plain") or lots.random() < ALONE) and (
            ranking := _unranked(asked._replace(evidence=own))
        ):
            yield Example(style, answers, doubtful, "own", ranking)
    if lots.random() < ELSEWHERE and (ranking := _unranked(asked._replace(evidence=others))):
        yield Example(style, (), (), "others", ranking)


def fitted(some: Sequence[tuple[Example, Floats]], hidden: int = HIDDEN) -> Scorer:
    """One softmax over a question's places and "none answers", by gradient descent with momentum."""
    rows, right = np.vstack([each for _, each in some]), np.concatenate([each.right for each, _ in some])
    question = np.repeat(np.arange(len(some)), [len(each) for _, each in some])
    mean, spread = rows.mean(axis=0), rows.std(axis=0) + 0.05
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


def report(name: str, found: Sequence[Example]) -> None:
    """Of the strangers' styles that are held out, by the likeliest sentence alone."""
    held = [each for each in found if each.style in HELD_OUT[:-1] and each.notes == "all"]
    held.sort(key=lambda each: -each.ranking.likely.max())
    right = np.array([each.right[each.ranking.order[0]] for each in held])
    answered, wrong = right.cumsum() / sum(bool(each.answers) for each in held), (~right).cumsum() / len(held)
    bounded = ", ".join(f"{answered[wrong <= most].max():.0%} at {most:.0%} wrong" for most in (0.05, 0.1))
    print(f"{name}, {len(held)} questions: right sentence first {answered[-1]:.0%}; answered {bounded}", flush=True)


def _stage(name: str, some: Sequence[tuple[Example, Floats]]) -> tuple[Scorer, list[Example]]:
    net = fitted([each for each in some if each[0].style not in HELD_OUT])
    found = [each.scored(net(rows)) for each, rows in some]
    report(name, found)
    return net, found


async def before_reading(found: Sequence[Example], meaning: Meaning) -> tuple[dict[str, Scorer], list[Example]]:
    """The first two stages by name, and the examples as they leave them."""
    by_words, found = _stage("words", [(each, each.ranking.signs) for each in found])
    found = [each._replace(ranking=cascade.shortlist(each.ranking)) for each in found]
    rows = [cascade.meaning_features(each.ranking, await meaning.vectors(each.ranking.texts)) for each in found]
    by_meaning, found = _stage("meaning", list(zip(found, rows, strict=True)))
    return {"words": by_words, "meaning": by_meaning}, found


def after_reading(found: Sequence[Example]) -> Scorer:
    """How far the reader is believed: by questions that it has not learned from."""
    read, unread = list[tuple[Example, Floats]](), list[Example]()
    for each in (each for each in found if each.style in HELD_OUT):
        if some := cascade.worth_reading(each.ranking):
            scores = reader.scores(each.ranking.question, cascade.as_read(each.ranking, some))
            read.append((each, cascade.reading_features(each.ranking, some, scores)))
        else:
            unread.append(each)
    net = fitted(read, hidden=0)
    report("reading", [*unread, *(each.scored(net(rows)) for each, rows in read)])
    return net


def save(nets: dict[str, Scorer]) -> None:
    parts = {f"{name}.{part}": values for name, net in nets.items() for part, values in net._asdict().items()}
    np.savez(cascade.WEIGHTS, **parts)
