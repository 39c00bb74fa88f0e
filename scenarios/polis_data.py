"""Load Polis exports with held-out votes."""

import csv
from pathlib import Path
from typing import NamedTuple

import numpy as np

from actors.prediction.factorisation import Votes

MIN_VOTES = 20
HELD_OUT_SHARE = 0.2


class PolisConversation(NamedTuple):
    """One conversation. Votes index people and statements from 0, without gaps.

    Attributes:
        name: The name of its folder.
        texts: The statements.
        people: The number of voters.
        known: All votes that are not held out.
        hidden: A fifth of the agreements and disagreements of everyone who has at least 20.
        person_ids: The export's ID for each person index.
        statement_ids: The export's ID for each statement index.
    """

    name: str
    texts: list[str]
    people: int
    known: Votes
    hidden: Votes
    person_ids: list[int]
    statement_ids: list[int]


def read_conversations(folder: Path, seed: int, limit: int | None) -> list[PolisConversation]:
    """Read the first `limit` exports under a folder, holding out votes chosen by `seed`.

    Raises:
        ValueError: An export is malformed, or none has a person with enough votes.
    """
    try:
        found = [_read_conversation(file, seed) for file in sorted(folder.rglob("participants-votes.csv"))[:limit]]
    except (OSError, KeyError) as cause:
        raise ValueError(f"{folder} is not a Polis export: {cause}") from cause
    if not (usable := [each for each in found if len(each.hidden.value)]):
        raise ValueError(f"no participants-votes.csv below {folder} has anybody with {MIN_VOTES} votes")
    return usable


def _read_conversation(file: Path, seed: int) -> PolisConversation:
    with file.with_name("comments.csv").open(encoding="utf-8", newline="") as lines:
        texts = {row["comment-id"]: row["comment-body"] for row in csv.DictReader(lines)}
    with file.open(encoding="utf-8", newline="") as lines:
        cast = [
            (line, int(row.get("participant", line)), int(id), int(float(vote)))
            for line, row in enumerate(csv.DictReader(lines))
            for id, vote in row.items()
            if vote and id and id.isdigit()
        ]
    line, participant, id, value = np.array(cast, dtype=np.intp).reshape(-1, 4).T
    _, first, person = np.unique(line, return_index=True, return_inverse=True)
    voters, (ids, statement) = participant[first], np.unique(id, return_inverse=True)
    votes, rng = Votes(person, statement, value), np.random.default_rng(seed)
    hidden = np.zeros(len(value), dtype=bool)
    for voter in range(len(voters)):
        if len(sided := np.flatnonzero((person == voter) & (value != 0))) >= MIN_VOTES:
            hidden[rng.choice(sided, round(HELD_OUT_SHARE * len(sided)), replace=False)] = True
    bodies = [texts.get(str(each), "") for each in ids]
    parts = votes.select(~hidden), votes.select(hidden)
    return PolisConversation(file.parent.name, bodies, len(voters), *parts, voters.tolist(), ids.tolist())
