"""Replay a Polis conversation as a room: its statements are the options, and its votes are people's own votes."""

import csv
from collections import Counter
from pathlib import Path
from typing import NamedTuple

from parley.attributes import RoomRules
from parley.client import Client, models
from parley.identity import MAX_MEMBERS, derive_id
from parley.questions.base import MAX_CANDIDATES

_SCORES = {1.0: 5.0, 0.0: 2.5, -1.0: 0.0}  # agree, pass, disagree
_REJECTED = "-1"
_MAX_LABEL_CHARS = 300
_MAX_TOPIC_CHARS = 200


class PolisExport(NamedTuple):
    """The part of a conversation that fits in a room.

    Attributes:
        topic: Its title.
        statements: Texts by statement ID.
        votes: Scores from 0 to 5, by participant ID and statement ID.
    """

    topic: str
    statements: dict[str, str]
    votes: dict[int, dict[str, float]]


def read_export(folder: Path, max_people: int | None = None) -> PolisExport:
    """Read the statements and the people with the most votes. Statements that a moderator rejected are left out.

    A statement loses its final full stop, because a verdict uses it within a sentence.

    Raises:
        ValueError: The folder is not a Polis export, or fewer than two people have voted.
    """
    try:
        topic, texts, votes = _read_topic(folder), _read_statements(folder), _read_votes(folder)
    except (OSError, KeyError, ValueError, csv.Error) as cause:
        raise ValueError(
            f"{folder} is not a Polis export ({cause}). Give a folder with comments.csv and participants-votes.csv."
        ) from cause
    distinct = dict[str, str]()
    for id, _ in Counter(id for own in votes.values() for id in own if texts.get(id)).most_common():
        distinct.setdefault(texts[id].casefold(), id)
    statements = {id: texts[id] for id in [*distinct.values()][:MAX_CANDIDATES]}
    kept = {person: {id: own[id] for id in statements if id in own} for person, own in votes.items()}
    people = sorted(filter(kept.get, kept), key=lambda person: -len(kept[person]))[:MAX_MEMBERS][:max_people]
    if len(people) < 2:
        raise ValueError(f"Fewer than two people have voted in {folder}. Export the conversation again later.")
    return PolisExport(topic, statements, {person: kept[person] for person in sorted(people)})


def replay_export(client: Client, export: PolisExport, *, open_ballots: bool) -> str:
    """Create the people, a project and a room, cast the votes, and return the room's ID once it ends. Safe to repeat.

    Args:
        client: Acts as the owner of a server without sign-in.
        export: The conversation.
        open_ballots: Show everybody's scores, so that representatives may state opinions in the debate.
    """
    project = f"polis-{derive_id('polis', repr(export), open_ballots).hex[:8]}"
    people = {f"{project}-{number}": number for number in export.votes}
    for uid, number in people.items():
        client.put_person(uid, name=f"Participant {number}")
    client.put_project(project, title=export.topic, members=[*people])
    for uid in people if open_ballots else ():
        client.change_disclosure(uid, project, mode="speak_for_me")
    options = [models.OptionRequest(id=id, label=text) for id, text in export.statements.items()]
    room = client.open_room(
        project=project,
        question=export.topic,
        participants=[*people],
        issues=[models.IssueRequest(name="statement", kind="choice", options=options)],
        rules=RoomRules(options_closed=True),
        confirm=True,  # holds the count until the votes are in
        secret=not open_ballots,
        idempotency_key=project,
    ).room_id
    client.import_votes(room, scores={uid: export.votes[number] for uid, number in people.items()})
    client.change_room(room, confirmed=True)
    for _ in client.stream_room_events(room):  # Polling would read every ballot each time.
        pass
    return room


def _read_rows(file: Path) -> list[dict[str, str]]:
    with file.open(encoding="utf-8-sig", newline="") as lines:
        return list(csv.DictReader(lines, restkey="", restval=""))


def _read_topic(folder: Path) -> str:
    file = folder / "summary.csv"
    rows = csv.reader(file.read_text(encoding="utf-8-sig").splitlines() if file.exists() else [])
    topic = next((" ".join(row[1:]) for row in rows if row[:1] == ["topic"]), "")
    return _shorten(topic, _MAX_TOPIC_CHARS) or "Which statement do we agree on?"


def _read_statements(folder: Path) -> dict[str, str]:
    rows = (row for row in _read_rows(folder / "comments.csv") if row.get("moderated") != _REJECTED)
    return {row["comment-id"]: _shorten(row["comment-body"], _MAX_LABEL_CHARS).rstrip(".") for row in rows}


def _read_votes(folder: Path) -> dict[int, dict[str, float]]:
    return {
        int(row["participant"]): {id: _SCORES[float(vote)] for id, vote in row.items() if id.isdigit() and vote}
        for row in _read_rows(folder / "participants-votes.csv")
    }


def _shorten(text: str, limit: int) -> str:
    line = " ".join(text.split())
    return line if len(line) <= limit else f"{line[: limit - 1]}…"
