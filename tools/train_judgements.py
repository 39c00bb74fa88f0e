"""Fit actors/knowledge/judgements.npz to tools/judgement_sentences: `python -m tools.train_judgements`.

Ridge regression on the shipped embedder's vectors: the same sentences, the same weights. It takes a minute, and prints
how well each judgement does on sentence forms that it was not fitted to.
"""

import asyncio
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from actors.matching.judgements import FILE, PROBE, Vector, alone, beside
from memory.encoders.embedding import ShippedEmbedder
from scenarios.benchmarks.answers.people import read_people
from scenarios.benchmarks.answers.scoring import PEOPLE

SENTENCES = Path(__file__).parent / "judgement_sentences"
EVERYDAY = ("german_everyday", "group_chats", "mixed", "notebooks")
HELD_BACK = 6  # one form in so many is held back when a judgement is measured
FAR_APART = 3  # unrelated sentences a form is put beside


class Example(NamedTuple):
    """`texts`: one sentence, or two in the order they were said. `form`: those made of one form belong together."""

    texts: tuple[str, ...]
    yes: bool
    form: int


def main() -> None:
    embedder = ShippedEmbedder()
    sets = {"passing": _sentences("passing"), "forgetting": _sentences("forgetting"), "overtaken": _pairs()}
    sets["trade"] = _sentences("trade") + _everyday()
    examples = (each for some in sets.values() for each in some)
    texts = list(dict.fromkeys([PROBE, *(text for each in examples for text in each.texts)]))
    vectors = np.asarray(asyncio.run(embedder.embed(texts)), dtype=np.float32)
    known = dict(zip(texts, vectors, strict=True))
    weights = {
        "passing": _fitted("passing", sets["passing"], lambda each: alone(known[each.texts[0]]), 3),
        "forgetting": _fitted("forgetting", sets["forgetting"], lambda each: alone(known[each.texts[0]]), 1),
        "overtaken": _fitted("overtaken", sets["overtaken"], lambda each: beside(*(known[t] for t in each.texts)), 30),
        "trade": _fitted("trade", sets["trade"], lambda each: alone(known[each.texts[0]]), 10),
    }
    np.savez(FILE, probe=known[PROBE], **weights)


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


def _everyday() -> list[Example]:
    """What people write all day, as examples of "no"."""
    people = (person for style in EVERYDAY for person in read_people(PEOPLE / "open" / f"{style}.txt"))
    said = (text for person in people for text in person.sentences.values())
    return [Example((text,), False, number) for number, text in enumerate(said)]


def _pairs() -> list[Example]:
    """What each line says of its pairs; and sentences of different lines, which leave each other alone."""
    found: list[Example] = []
    lines = [(line.partition(":")[0], *line.partition(":")[2].split("|")) for line in _lines("overtaken")]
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


def _fitted(name: str, examples: Sequence[Example], seen: Callable[[Example], Vector], ridge: float) -> Vector:
    rows = np.stack([seen(each) for each in examples]).astype(np.float64)
    yes = np.array([each.yes for each in examples])
    scores = np.zeros(len(yes))
    part = np.array([each.form % HELD_BACK for each in examples])
    for held in range(HELD_BACK):
        scores[part == held] = rows[part == held] @ _weights(rows[part != held], yes[part != held], ridge)
    ranked = (scores[yes][:, None] > scores[~yes][None]).mean()
    print(f"{name}: {len(yes)} examples, {((scores > 0) == yes).mean():.3f} right, {ranked:.3f} ranked right")
    return _weights(rows, yes, ridge).astype(np.float32)


def _weights(rows: NDArray[np.float64], yes: NDArray[np.bool_], ridge: float) -> NDArray[np.float64]:
    """Both answers weigh the same, however many examples each has."""
    share = np.where(yes, len(yes) / 2 / yes.sum(), len(yes) / 2 / (~yes).sum())
    weighed = rows * share[:, None]
    return np.linalg.solve(weighed.T @ rows + ridge * np.eye(rows.shape[1]), weighed.T @ np.where(yes, 1.0, -1.0))


if __name__ == "__main__":
    main()
