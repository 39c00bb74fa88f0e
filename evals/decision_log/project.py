"""Fill a server with one project's history: decisions from a data file, and messages from templates.

Every decision is made in a real room. The server's clock stands still, so it is restarted for each generation of
decisions. Messages are appended to the journal directly, with dates of their own.
"""

import asyncio
import random
from collections.abc import Sequence
from datetime import UTC, datetime, timedelta
from itertools import batched, product
from pathlib import Path

import yaml
from pydantic import Field, TypeAdapter

from evals.scale.load import print_progress
from memory.journal.events import PostgresJournal
from memory.postgres import Postgres
from parley.arguments import Comment
from parley.clock import SystemClock
from parley.events.project import MessagePosted
from parley.identity import derive_id, new_transaction
from parley.journal import Draft
from parley.posts import build_message_drafts
from parley.records import Value
from scenarios.temporary_server import TemporaryServer, wait_until

PROJECT, ASKER = "team", "ana"
START, GENERATION = datetime(2026, 2, 2, 9, tzinfo=UTC), timedelta(days=45)
VOTERS = ("ben", "cleo")
_PAGE = 50
_AUTHORS = (ASKER, "dev", "eli", "fay", "gus", "hana")
_EVENTS = ("spring fair", "board meeting", "open day", "trade show", "training course", "annual report", "survey")
_EVENTS += ("photo shoot", "charity run", "stocktaking", "fire drill", "podcast", "hackathon", "school visit")
_CHORES = ("plans", "pays for", "announces", "writes up", "signs off", "evaluates", "staffs", "schedules", "archives")
_MESSAGES = (
    "We decided on {winner} for {about}.",
    "Reminder about {about}: it is {winner}.",
    "{question} As far as I know, {winner}.",
    "Somebody at lunch made a case for {loser} when {about} came up.",
    "Has anybody got the notes on {about}?",
    "A customer asked about {about} again today.",
    "The comparison of {winner} and {loser} is in the shared folder.",
    "Can we talk about {about} after the call?",
)


class Topic(Value):
    """One subject of a project.

    Attributes:
        about: A noun phrase for it.
        decided: Each question with its winner and its loser. Each supersedes the one before.
        asked: Questions about what holds now.
    """

    about: str
    decided: tuple[tuple[str, str, str], ...] = Field(min_length=1)
    asked: tuple[str, ...] = ()


def load_topics(file: Path, limit: int | None, decisions: int) -> list[Topic]:
    """Read up to `limit` topics, and add up to 126 routine ones, about which nobody asks, to reach `decisions`."""
    topics = TypeAdapter(list[Topic]).validate_python(yaml.safe_load(file.read_text(encoding="utf-8")))[:limit]
    missing = max(0, decisions - sum(len(each.decided) for each in topics))
    for chore, event in list(product(_CHORES, _EVENTS))[:missing]:
        decided = (f"Who {chore} the {event}?", "The north team", "The south team")
        topics.append(Topic(about=f"the {event}", decided=(decided,)))
    return topics


def build_project(server: TemporaryServer, topics: Sequence[Topic], messages: int, seed: int) -> dict[Topic, list[str]]:
    """Make the decisions and post the messages. Return each topic's decision IDs, oldest first."""
    members = [server.create_person(uid) for uid in (*VOTERS, *_AUTHORS)]
    server.api.put_project(PROJECT, title="The team", members=members)
    ids = {topic: list[str]() for topic in topics}
    for generation in range(count_generations(topics)):
        if generation:
            server.restart((START + generation * GENERATION).isoformat())
        due = [each for each in topics if generation < len(each.decided)]
        print_progress(f"making {len(due)} decisions")
        _decide(server, {each: ids[each] for each in due})
        server.wait_for_projections()
    print_progress(f"posting {messages:,} messages")
    asyncio.run(_append(server.conninfo, _write_messages(topics, messages, random.Random(seed))))
    server.wait_for_projections()
    return ids


def count_generations(topics: Sequence[Topic]) -> int:
    """Return the length of the longest succession."""
    return max(len(each.decided) for each in topics)


def build_room_request(question: str, *options: str) -> dict[str, object]:
    """Return the body that opens a room of the two voters."""
    issue = {"name": "Choice", "kind": "choice", "options": [{"label": each} for each in options]}
    return {"project": PROJECT, "question": question, "participants": VOTERS, "issues": [issue], "expected": 2}


def _decide(server: TemporaryServer, ids: dict[Topic, list[str]]) -> None:
    """Make each topic's next decision, and append its ID."""
    rooms = {}
    for topic, earlier in ids.items():
        request = build_room_request(*topic.decided[len(earlier)]) | {"supersedes": earlier[-1:]}
        rooms[server.call("POST", "/rooms", json=request)["room_id"]] = topic
    for room, topic in rooms.items():
        _, winner, _ = topic.decided[len(ids[topic])]
        for voter in VOTERS:
            server.api.cast_vote(room, voter, option=winner)
    for room in rooms:
        wait_until(lambda room=room: server.api.get_room(room).status == "closed", "a room closes", 0.2, 300)
    for offset in range(0, len(rooms), _PAGE):
        for decision in server.api.list_decisions(PROJECT, superseded=True, limit=_PAGE, offset=offset):
            if decision.room_id in rooms:
                ids[rooms[decision.room_id]].append(decision.id)


def _write_messages(topics: Sequence[Topic], count: int, rng: random.Random) -> list[Draft]:
    """Each message is true when it is written. Of the authors' twins, only the asker's gets its copies."""
    drafts, period = list[Draft](), count_generations(topics) * GENERATION
    for number in range(count):
        elapsed, topic, author = period * (number + 0.5) / count, rng.choice(topics), rng.choice(_AUTHORS)
        question, winner, loser = topic.decided[: elapsed // GENERATION + 1][-1]
        text = rng.choice(_MESSAGES).format(about=topic.about, question=question, winner=winner, loser=loser)
        comment = Comment(id=str(derive_id("message", str(number))), person=author, text=text)
        posted, copy = build_message_drafts(PROJECT, MessagePosted(comment=comment, by=author), START + elapsed)
        drafts += [posted, copy] if author == ASKER else [posted]
    return drafts


async def _append(conninfo: str, drafts: Sequence[Draft]) -> None:
    postgres = await Postgres(conninfo, connections=2).open()
    try:
        for batch in batched(drafts, 500):
            await PostgresJournal(postgres, SystemClock()).append(batch, new_transaction())
    finally:
        await postgres.close()
