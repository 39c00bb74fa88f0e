"""Does a PrefEval preference reach the chat and a recommendation, among many entries?"""

import asyncio
import json
import random
from collections import Counter
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

from evals.large_profile.probe import ProbedTwin, write_searches
from evals.large_profile.scoring import holds
from parley.issues.request import MAX_LABEL_LENGTH
from parley.ports import ChatModel


class Preference(NamedTuple):
    """A stated preference, and a question with options on which it bears."""

    text: str
    question: str
    options: list[str]


def read_people(folder: Path, split: str, seed: int) -> list[tuple[Preference, ...]]:
    """Deal half of PrefEval out to people. Each gets one preference per topic, since two could contradict each other.

    Raises:
        ValueError: The data is missing.
    """
    rng = random.Random(seed)
    topics: list[list[Preference]] = []
    for file in sorted(path for path in folder.rglob("mcq_options/*.json") if " copy" not in path.name):
        records = json.loads(file.read_bytes())
        preferences: list[Preference] = []
        for record in records[::2] if split == "dev" else records[1::2]:
            text = record["preference"].replace('"', "'")[:MAX_LABEL_LENGTH].strip()  # JSON would escape the quotes.
            preferences.append(Preference(text, record["question"], record["classification_task_options"]))
        topics.append(rng.sample(preferences, len(preferences)))

    if not topics:
        raise ValueError(f"there is no mcq_options/*.json below {folder}")
    return list(zip(*topics, strict=False))


async def count_reached(twin: ProbedTwin, preferences: Sequence[Preference], llm: ChatModel | None) -> Counter[str]:
    """Count by prompt the preferences that their questions bring up. The `llm` only writes the searches."""
    searches: dict[str, Sequence[str]] = {preference.question: () for preference in preferences}
    if llm:
        written = await asyncio.gather(*(write_searches(llm, question) for question in searches))
        searches = dict(zip(searches, written, strict=True))

    advice = [await twin.probe_advice(question, options, searches[question]) for _, question, options in preferences]
    chats = await twin.probe_chats(searches)

    reached = Counter[str]()
    for preference, prompts, (chat, _) in zip(preferences, advice, chats, strict=True):
        for name, text in (prompts | {"chat": chat}).items():
            reached[name] += holds(text, preference.text)
    return reached
