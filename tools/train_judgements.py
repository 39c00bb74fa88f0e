"""Fit actors/knowledge/judgements.npz to tools/judgement_sentences: `python -m tools.train_judgements`.

On the shipped embedder's vectors: ridge regression for one sentence, a small network with fixed seeds for two. It takes
two minutes, and prints how well each judgement does on sentence forms that it was not fitted to.
"""

import asyncio
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import partial
from itertools import combinations
from pathlib import Path
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from actors.matching.judgements import FILE, PROBE, Network, Vector, alone, beside
from memory.encoders.embedding import ShippedEmbedder
from scenarios.benchmarks.answers.people import Person, read_people
from scenarios.benchmarks.answers.scoring import PEOPLE

SENTENCES = Path(__file__).parent / "judgement_sentences"
EVERYDAY = ("german_everyday", "group_chats", "mixed", "notebooks")
HELD_BACK = 6  # one form in so many is held back when a judgement is measured
FAR_APART = 3  # unrelated sentences a form is put beside
ALIKE = 0.35  # cosine from which two everyday sentences are an example
MEMBERS, UNITS = 4, 24  # networks that are averaged, and the width of each: one alone depends on its seed
EPOCHS, BATCH, RATE, DECAY, DROPPED = 20, 128, 0.004, 0.05, 0.4

type Answers = NDArray[np.bool_]
type Scorer = Callable[[Vector], Vector]


class Example(NamedTuple):
    """`texts`: one sentence, or two in the order they were said. `form`: those made of one form belong together."""

    texts: tuple[str, ...]
    yes: bool
    form: int


def main() -> None:
    embedder = ShippedEmbedder()
    sets = {"passing": _sentences("passing"), "forgetting": _sentences("forgetting"), "overtaken": _pairs()}
    sets |= {name: _sentences(name) + _everyday() for name in ("trade", "home")}
    examples = (each for some in sets.values() for each in some)
    texts = list(dict.fromkeys([PROBE, *(text for each in examples for text in each.texts)]))
    vectors = np.asarray(asyncio.run(embedder.embed(texts)), dtype=np.float32)
    known = dict(zip(texts, vectors, strict=True))
    ridges = {"passing": 3, "forgetting": 1, "trade": 10, "home": 10}
    weights = {name: _of_one(name, sets[name], known, ridge) for name, ridge in ridges.items()}
    hidden, out = _of_two([*sets["overtaken"], *_everyday_pairs(known)], known)
    np.savez(FILE, probe=known[PROBE], hidden=hidden.astype(np.float16), out=out, **weights)


def _lines(name: str) -> Iterator[str]:
    for line in (SENTENCES / f"{name}.txt").read_text(encoding="utf-8").splitlines():
        if line and not line.startswith("#"):
            yield line


def _parts(text: str) -> list[str]:
    return [part.strip() for part in text.split(";") if part.strip()]


def _filled(form: str, thing: str) -> str:
    text = form.replace("{x}", thing)
    return text[:1].upper() + text[1:]


def _sentences(name: str) -> list[Example]:
    found: list[Example] = []
    for line in _lines(name):
        forms, _, things = line[1:].partition("|")
        for number, form in enumerate(_parts(forms), len(found)):
            filled = [_filled(form, thing) for thing in _parts(things)] if "{x}" in form else [form]
            found += [Example((text,), line.startswith("+"), number) for text in filled]
    return found


def _people() -> Iterator[Person]:
    return (person for style in EVERYDAY for person in read_people(PEOPLE / "open" / f"{style}.txt"))


def _everyday() -> list[Example]:
    """What people write all day, as examples of "no"."""
    said = (text for person in _people() for text in person.sentences.values())
    return [Example((text,), False, number) for number, text in enumerate(said)]


def _everyday_pairs(known: Mapping[str, Vector]) -> Iterator[Example]:
    """What one person writes of one matter, as examples of "no": it seldom ends anything."""
    for number, person in enumerate(_people()):
        for said, later in combinations(person.sentences.values(), 2):
            if known[said] @ known[later] > ALIKE:
                yield Example((said, later), False, number)


def _pairs() -> list[Example]:
    """What each line says of its pairs; and sentences of different lines, which leave each other alone."""
    found: list[Example] = []
    written = [*_lines("overtaken"), *_lines("events")]
    lines = [(line.partition(":")[0], *line.partition(":")[2].split("|")) for line in written]
    for number, (how, before, after, values) in enumerate(lines):
        olds, news, things = _parts(before), _parts(after), _parts(values) or [""]
        for a, old in enumerate(olds):
            for b, new in enumerate([*news, old] if how == "one" else news):
                found += _put_together(how, old, new, things, a + b, number)
            found.append(Example((_filled(old, things[0]), _filled(old, things[0])), False, number))
            for step in range(1, FAR_APART + 1):
                _, _, others, theirs = lines[(number + step * (7 + a)) % len(lines)]
                told = _parts(others)[step % len(_parts(others))]
                if step * (7 + a) % len(lines):
                    texts = (_filled(old, things[0]), _filled(told, (_parts(theirs) or [""])[0]))
                    found.append(Example(texts, False, number))
    return found


def _put_together(how: str, old: str, new: str, things: Sequence[str], turn: int, number: int) -> Iterator[Example]:
    """Two forms with the same value, and with two different ones."""
    for place in range(min(3, len(things))):
        one, other = things[(turn + place) % len(things)], things[(turn + place + 1) % len(things)]
        if how == "end" or place == 0:
            yield Example((_filled(old, one), _filled(new, one)), how == "end", number)
        if one != other and (how != "end" or "{x}" in new):
            yield Example((_filled(old, one), _filled(new, other)), how == "one", number)


def _of_one(name: str, examples: Sequence[Example], known: Mapping[str, Vector], ridge: float) -> Vector:
    rows = np.stack([alone(known[each.texts[0]]) for each in examples])
    _measure(name, examples, rows, lambda some, yes: partial(np.inner, _weights(some, yes, ridge)))
    return _weights(rows, _answers(examples), ridge)


def _of_two(examples: Sequence[Example], known: Mapping[str, Vector]) -> Network:
    """Its members side by side. One alone is measured."""
    rows = np.stack([beside(*(known[text] for text in each.texts)) for each in examples])
    _measure("overtaken", examples, rows, _network)
    members = [_network(rows, _answers(examples), seed) for seed in range(MEMBERS)]
    return Network(np.hstack([each.hidden for each in members]), np.hstack([each.out / MEMBERS for each in members]))


def _answers(examples: Sequence[Example]) -> Answers:
    return np.array([each.yes for each in examples])


def _measure(name: str, examples: Sequence[Example], rows: Vector, fit: Callable[[Vector, Answers], Scorer]) -> None:
    yes, scores = _answers(examples), np.zeros(len(examples))
    part = np.array([each.form % HELD_BACK for each in examples])
    for held in range(HELD_BACK):
        scores[part == held] = fit(rows[part != held], yes[part != held])(rows[part == held])
    ranked = (scores[yes][:, None] > scores[~yes][None]).mean()
    print(f"{name}: {len(yes)} examples, {((scores > 0) == yes).mean():.3f} right, {ranked:.3f} ranked right")


def _shares(yes: Answers) -> NDArray[np.float64]:
    """Both answers weigh the same, however many examples each has."""
    return np.where(yes, len(yes) / 2 / yes.sum(), len(yes) / 2 / (~yes).sum())


def _weights(rows: Vector, yes: Answers, ridge: float) -> Vector:
    weighed = rows * _shares(yes)[:, None]
    found = np.linalg.solve(weighed.T @ rows + ridge * np.eye(rows.shape[1]), weighed.T @ np.where(yes, 1.0, -1.0))
    return found.astype(np.float32)


def _network(rows: Vector, yes: Answers, seed: int = 0) -> Network:
    """AdamW on the logistic loss, with dropout of the inputs."""
    random, shares, steps = np.random.default_rng(seed), _shares(yes), EPOCHS * len(yes) // BATCH
    network = Network(*(random.normal(0, 0.1, shape).astype(np.float32) for shape in ((rows.shape[1], UNITS), UNITS)))
    means, squares = ([np.zeros_like(each) for each in network] for _ in range(2))
    for step in range(steps):
        batch = random.integers(len(yes), size=BATCH)
        seen = rows[batch] * (random.random((BATCH, rows.shape[1]), np.float32) > DROPPED) / np.float32(1 - DROPPED)
        active = np.maximum(seen @ network.hidden, 0)
        likely = (1 + np.tanh(active @ network.out / 2)) / 2
        error = ((likely - yes[batch]) * shares[batch] / BATCH).astype(np.float32)
        slopes = (seen.T @ (np.outer(error, network.out) * (active > 0)), active.T @ error)
        for weights, mean, square, slope in zip(network, means, squares, slopes, strict=True):
            mean[:] += 0.1 * (slope - mean)
            square[:] += 0.01 * (slope**2 - square)
            weights[:] -= RATE * (1 - step / steps) * (mean / (np.sqrt(square) + 1e-8) + DECAY * weights)
    return network


if __name__ == "__main__":
    main()
