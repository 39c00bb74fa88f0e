"""Questions and long histories from REALTALK's chats (github.com/danny911kr/REALTALK), and the scoring of searches."""

import json
import random
import re
from collections.abc import Iterator, Sequence
from itertools import count, product
from pathlib import Path
from typing import NamedTuple

import numpy as np

from evals.history.imports import OWNER, Message, list_chat_files, load_chat

CHOICE = "Help me choose"
"""Opens each question about a choice."""

_SUBJECTS = ("a restaurant", "a film", "a trip", "a present", "a book", "a sport", "a recipe", "a concert", "a course")
_OCCASIONS = ("tonight", "the weekend", "my birthday", "next summer", "a rainy day", "the holidays")
_COMPANY = ("with my family", "with an old friend", "on a small budget", "with my colleagues")
_OTHER_NAMES = {"Emi": "Emily|Kate", "Fahim Khan": "Fahim"}  # by which questions call a chat's first speaker
_OPENING_CHARS = 60
_SPLICE_REACH = 20

type Chats = Sequence[Sequence[Message]]


class Question(NamedTuple):
    """A question, and how each message that answers it begins. Only that is compared, as systems split long ones."""

    text: str
    evidence: Sequence[str]


def load_realtalk(folder: Path, messages: int | None = None) -> tuple[Chats, list[Question]]:
    """Return the chats, cut in proportion to about this many `messages`, and the questions that can be scored.

    Those are the ones whose evidence is all there, in words that no other message has.
    """
    chats = {path: list(load_chat(path)) for path in list_chat_files(folder)}
    if messages:
        share = messages / sum(map(len, chats.values()))
        chats = {path: chat[: round(len(chat) * share)] for path, chat in chats.items()}
    whole = "\n".join(message.text for chat in chats.values() for message in chat)

    questions = []
    for path, chat in chats.items():
        content = json.loads(path.read_bytes())
        name = content["name"]["speaker_1"]
        owner = re.compile(rf"\b({name}|{_OTHER_NAMES.get(name, name)})\b")
        openings = {message.id: message.text[:_OPENING_CHARS] for message in chat}
        for asked in content["qa"]:
            ids = asked["evidence"]
            if ids and all(id in openings and whole.count(openings[id]) == 1 for id in ids):
                questions.append(Question(owner.sub(OWNER, asked["question"]), [openings[id] for id in ids]))
    return list(chats.values()), questions


def list_choices(rng: random.Random) -> list[str]:
    """Return about 200 different questions about a choice, in random order."""
    cases = product(_SUBJECTS, _OCCASIONS, _COMPANY)
    choices = [f"{CHOICE} {subject} for {occasion}, {company}." for subject, occasion, company in cases]
    rng.shuffle(choices)
    return choices


def splice_messages(chat: Sequence[Message], seen: set[str], rng: random.Random) -> Iterator[Message]:
    """Go round a chat, and yield the first half of each message with the second half of one that follows soon.

    That keeps topics and the frequencies of words, but adds no word. Texts in `seen` are skipped, and new ones added.
    """
    for number in count():
        message = chat[number % len(chat)]
        reach = _SPLICE_REACH + number // len(chat)  # It grows as the near pairs are used up.
        head = message.text.split()
        tail = chat[(number + rng.randrange(reach)) % len(chat)].text.split()
        text = " ".join(head[: len(head) // 2] + tail[len(tail) // 2 :])
        if text not in seen:
            seen.add(text)
            yield message._replace(text=text)


def score_results(
    questions: Sequence[Question], results: Sequence[Sequence[str]], budget: int | None = None
) -> dict[str, float]:
    """Return the mean share of a question's evidence in the first `budget` characters of results, and their size."""
    shares = []
    sizes = []
    for question, texts in zip(questions, results, strict=True):
        shown = " ".join(" ".join(texts).split())[:budget]
        shares.append(sum(opening in shown for opening in question.evidence) / len(question.evidence))
        sizes.append(len(shown))
    return {"recall": float(np.mean(shares)), "characters": round(np.mean(sizes))}


def summarise_times(name: str, times_ms: Sequence[float]) -> dict[str, float]:
    """Return the median and the 95th percentile, as figures that start with `name`."""
    median, p95 = np.percentile(times_ms, [50, 95])
    return {f"{name}_median_ms": round(median), f"{name}_P95_ms": round(p95)}
