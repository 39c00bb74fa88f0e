"""Fits the reader's head and the weights of a place's signs: `python -m tools.train_reader`. Seven minutes.

One softmax over a question's shortlist and "none answers", on the open half of `bench answers`. The transformer stays
as published. Prints what each bound of likelihood gives on styles that were held out: `passages.SURE` is chosen so.
"""

import asyncio
from collections.abc import Sequence
from typing import NamedTuple

import numpy as np

from actors.chat.answers.passages import WEIGHTS, sign_features
from actors.chat.answers.shortlist import shortlist
from actors.chat.question_context import QuestionContext
from actors.matching.similarity import Meaning
from memory.encoders.embedding import ShippedEmbedder
from memory.encoders.reader import HEAD, SCORES, features
from memory.encoders.transformer import Floats
from memory.recall.query import first_person
from parley.language.words import words
from scenarios.benchmarks.answers.people import Person, Question, read_people
from scenarios.benchmarks.answers.scoring import PEOPLE, put_to

OF_A_STYLE = 6  # people
DECAY = 0.3  # of the weights of the last layer's states, which outnumber the questions


class Example(NamedTuple):
    """A row for each place of one question's shortlist."""

    style: int
    answerable: bool
    read: Floats
    signs: Floats
    right: list[bool]


async def example(style: int, person: Person, question: Question, meaning: Meaning) -> Example:
    asked = put_to(person, question)
    listed = await meaning.judge(lambda similarity: shortlist(QuestionContext(asked, similarity)))
    sentences = [each.place.sentence for each in listed]
    answers = [" ".join(words(person.sentences[number])) for number in question.answers]
    right = [any(bare in each or each in bare for each in answers) for bare in map(" ".join, map(words, sentences))]
    read = features(first_person(question.text, [person.name]), sentences)
    return Example(style, bool(answers), read, sign_features(listed), right)


async def examples() -> list[Example]:
    meaning, found = Meaning(ShippedEmbedder()), list[Example]()
    for style, file in enumerate(sorted((PEOPLE / "open").glob("*.txt"))):
        for person in read_people(file)[:OF_A_STYLE]:
            found += [await example(style, person, question, meaning) for question in person.questions]
        print(f"{file.stem}: {len(found)} questions read", flush=True)
    return found


def fitted(some: Sequence[Example], decay: float = DECAY) -> Floats:
    """Weights of the reader's features, then of the signs; by gradient descent with momentum."""
    rows = np.vstack([np.hstack([each.read, each.signs]) for each in some])
    right = np.concatenate([each.right for each in some])
    question = np.repeat(np.arange(len(some)), [len(each.right) for each in some])
    mean, spread = rows.mean(axis=0), rows.std(axis=0)
    mean[-1], spread[-1] = 0, 1
    spread[SCORES : some[0].read.shape[1]] *= np.sqrt(decay / 0.002)  # a narrower feature is a stronger decay
    rows = (rows - mean) / spread
    weights, speed = np.zeros_like(mean), np.zeros_like(mean)
    for _ in range(120):
        odds = np.exp(rows @ weights)
        likely = odds / (1 + np.bincount(question, odds))[question]
        wanted = odds * right / (np.bincount(question, odds * right)[question] + 1e-12)
        speed = 0.9 * speed + (wanted - likely).astype(np.float32) @ rows / len(some) - 0.002 * weights
        weights += 0.2 * speed
    weights /= spread
    weights[-1] -= weights @ mean
    return weights


def print_held_out(found: Sequence[Example], decay: float = DECAY) -> None:
    outcomes: list[tuple[float, bool]] = []
    for fold in range(4):
        weights = fitted([each for each in found if each.style % 4 != fold], decay)
        for each in (each for each in found if each.style % 4 == fold):
            odds = np.exp(np.hstack([each.read, each.signs]) @ weights)
            outcomes.append((odds.max() / (1 + odds.sum()), each.right[odds.argmax()]))
    answerable = sum(each.answerable for each in found)
    for bound in (0, 0.05, 0.4, 0.5, 0.6, 0.7):
        told = [right for likely, right in outcomes if likely >= bound]
        print(f"from {bound}: answered {sum(told) / answerable:.0%}, wrong {told.count(False) / len(found):.1%}")


def main() -> None:
    found = asyncio.run(examples())
    print_held_out(found)
    head, signs = np.split(fitted(found), [found[0].read.shape[1]])
    np.save(HEAD, head)
    np.save(WEIGHTS, signs)


if __name__ == "__main__":
    main()
