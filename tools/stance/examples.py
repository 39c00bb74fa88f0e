"""Training examples for the stance model, from three public corpora and the invented sentences in `data/`."""

import csv
import json
import random
from collections.abc import Iterator, Sequence
from itertools import groupby
from operator import itemgetter
from pathlib import Path
from typing import Any, NamedTuple
from zlib import crc32

DATA_FOLDER = Path(__file__).parent / "data"
_HELD_OUT_ONE_IN = 25
_CIRCA_LABELS = {
    "Yes": "favour",
    "Probably yes / sometimes yes": "favour",
    "No": "against",
    "Probably no": "against",
    "In the middle, neither yes nor no": "neutral",
}


class Example(NamedTuple):
    """One input with its label. A label such as "against neutral" splits the probability evenly.

    A `target` of None marks constraint detection, where the label is a topic or "none".
    """

    label: str
    target: str | None
    question: str
    text: str

    @property
    def is_held_out(self) -> bool:
        """Whether the example is in the validation split, which is chosen by a hash of its text."""
        return crc32(self.text.encode()) % _HELD_OUT_ONE_IN == 0


def load_examples(circa: Path, redial: Path, casino: Path, rng: random.Random) -> dict[str, list[Example]]:
    """Return the examples by source, in the proportions in which they are trained on."""

    def sample(examples: Sequence[Example], count: int) -> list[Example]:
        return rng.sample(examples, min(count, len(examples)))

    replies, films = list(_read_circa(circa, rng)), list(_read_redial(redial))
    stances = _read_table("stances.tsv")
    constraints = [example._replace(target=None) for example in _read_table("constraints.tsv")]
    small_talk = [Example("none", None, "", text) for row in _read_jsonl(redial) for _, text in row["chat"]]
    return {
        "circa": sample(replies, 10_000),
        "redial": sample([film for film in films if film.label == "favour"], 800)
        + 2 * [film for film in films if film.label == "against"],
        "casino": sample(list(_read_casino(casino)), 2_600),
        "stances": sample(stances, 12_000),
        "replies": _read_table("replies.tsv"),
        "unrelated": list(_pair_at_random(sample(stances, 1_500) + sample(replies, 1_200) + sample(films, 300), rng)),
        "constraints": constraints + [example for example in constraints if example.label == "access"],
        "small talk": sample(small_talk, 500),
    }


def _read_jsonl(path: Path) -> list[dict[str, Any]]:
    with path.open(encoding="utf-8") as lines:
        return [json.loads(line) for line in lines]


def _read_table(name: str) -> list[Example]:
    with (DATA_FOLDER / name).open(encoding="utf-8") as lines:
        return [Example(**row) for row in csv.DictReader(lines, delimiter="\t", quoting=csv.QUOTE_NONE)]


def _read_circa(path: Path, rng: random.Random) -> Iterator[Example]:
    """Read indirect answers. A row's `group` is the thing asked about, or else the whole question."""
    for row in _read_jsonl(path):
        if label := _CIRCA_LABELS.get(row["label"]):
            names_thing = row["question"].lower().find(row["group"]) > 0
            target = row["group"] if names_thing and rng.random() < 0.7 else ""
            yield Example(label, target, row["question"], row["answer"])


def _read_redial(path: Path) -> Iterator[Example]:
    """Pair each rated film with the seeker's first turn that names it, or else that replies to it."""
    for row in _read_jsonl(path):
        turns = list(_pair_turns(row["chat"]))
        for film, rating in row["truth"].items():
            relevant = [("", text) for _, text in turns if film in text] or [turn for turn in turns if film in turn[0]]
            if relevant:
                yield Example("favour" if rating > 0 else "against", film, *relevant[0])


def _pair_turns(chat: Sequence[tuple[str, str]]) -> Iterator[tuple[str, str]]:
    question = ""
    for speaker, messages in groupby(chat, key=itemgetter(0)):
        text = " ".join(message for _, message in messages)
        if speaker == "me":
            yield question, text
        question = text


def _read_casino(path: Path) -> Iterator[Example]:
    """Pair campers' first and last priorities with their reason, and with their first message that names the item."""
    for dialogue in json.loads(path.read_text("utf-8")):
        for camper, details in dialogue["participant_info"].items():
            messages = [turn["text"] for turn in dialogue["chat_logs"] if turn["id"] == camper]
            for priority, label in (("High", "favour"), ("Low", "against neutral")):
                item = details["value2issue"][priority]
                mentions = [text for text in messages if item.lower() in text.lower()]
                for text in (details["value2reason"][priority], *mentions[:1]):
                    yield Example(label, item, "", text)


def _pair_at_random(examples: Sequence[Example], rng: random.Random) -> Iterator[Example]:
    """Give each text the target of another, because most pairs that the model meets are unrelated."""
    targets = [example.target for example in examples if example.target]
    for example in examples:
        target = rng.choice(targets)
        if target.lower() not in f"{example.question} {example.text}".lower():
            yield example._replace(label="neutral", target=target)
