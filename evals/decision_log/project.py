"""Fill a server with one project's history: decisions from a data file, and messages from templates.

The rooms run in this process, which is much faster, and are told what they supersede. Their events and the messages
are appended to the server's journal with dates of their own, and the server projects them.
"""

import asyncio
import random
from collections.abc import Sequence
from datetime import UTC, datetime, timedelta
from itertools import product
from pathlib import Path

import yaml
from pydantic import Field, TypeAdapter

from evals.scale.load import print_progress
from evals.temporary_server import TemporaryServer
from memory.journal.events import PostgresJournal
from memory.postgres import Postgres
from negotiation.config import RoomEnvironment, RoomRequest, build_room_config
from negotiation.journal import RoomJournal, build_submission_events
from negotiation.room import Room
from negotiation.state import RoomHistory
from negotiation.turns import take_turns
from parley.clock import FixedClock
from parley.context import Precedent, ProjectContext
from parley.events.project import MessagePosted
from parley.events.room import ResultReached
from parley.identity import derive_id, new_transaction, room_address
from parley.journal import NewEvent, StoredEvent, select
from parley.posts import build_message_events
from parley.records import Value
from parley.rooms.config import RoomConfig
from parley.rooms.debate import Message
from parley.rooms.submissions import Vote
from scenarios.simulation.profile_twin import ProfileTwin
from scenarios.volatile_journal import VolatileJournal, VolatileLeases

PROJECT, ASKER = "team", "ana"
START, GENERATION = datetime(2026, 2, 2, 9, tzinfo=UTC), timedelta(days=45)
VOTERS = ("ben", "cleo")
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
    new_events, ids = list[NewEvent](), {topic: list[str]() for topic in topics}
    for number, topic in enumerate(topics):
        for generation, decided in enumerate(topic.decided):
            at = START + generation * GENERATION - timedelta(minutes=len(topics) - number)
            config = _configure_room(f"room-{number}-{generation}", decided, ids[topic][-1:], at)
            events = asyncio.run(_hold_room(config, winner=decided[1]))
            closing = select(events, ResultReached)[-1]
            if not closing.event.result.is_firm:
                raise ValueError(f"{decided} gives no firm result, so it would supersede nothing: reword its options")
            ids[topic].append(str(closing.id))
            new_events += events
    print_progress(f"projecting {sum(map(len, ids.values()))} decisions and {messages:,} messages")
    asyncio.run(_append(server.conninfo, new_events + _write_messages(topics, messages, random.Random(seed))))
    server.wait_for_projections()
    return ids


def count_generations(topics: Sequence[Topic]) -> int:
    """Return the length of the longest succession."""
    return max(len(each.decided) for each in topics)


def build_room_request(question: str, *options: str) -> dict[str, object]:
    """Return the body that opens a room of the two voters."""
    issue = {"name": "Choice", "kind": "choice", "options": [{"label": each} for each in options]}
    return {"project": PROJECT, "question": question, "participants": VOTERS, "issues": [issue], "expected": 2}


def _configure_room(room: str, decided: Sequence[str], supersedes: Sequence[str], at: datetime) -> RoomConfig:
    """The question is not parsed: offline, a word such as "nobody" would make the result provisional."""
    question, *options = decided
    request = RoomRequest.model_validate(build_room_request("Which one?", *options) | {"mode": "poll"})
    config = build_room_config(request, RoomEnvironment(room=room, names={x: x.title() for x in VOTERS}, asked_at=at))
    precedents = tuple(Precedent(source=id, decision=id, origin="result", quote="", issues=()) for id in supersedes)
    proposal = config.proposal.replace(question=question, project_context=ProjectContext(precedents=precedents))
    return config.replace(proposal=proposal)


async def _hold_room(config: RoomConfig, winner: str) -> Sequence[StoredEvent]:
    """Return the events of a room in which everybody votes by hand for the option with this label."""
    room, clock, leases = config.proposal.room, FixedClock(config.proposal.asked_at), VolatileLeases()
    journal, twins = VolatileJournal(clock, leases), {x: ProfileTwin(x, [], clock.now()) for x in VOTERS}

    async def count() -> Sequence[StoredEvent]:
        await Room(config, twins, RoomJournal(room, journal, leases, clock, owner="benchmark"), take_turns).run()
        return await journal.read(room_address(room))

    history = RoomHistory(await count())
    scores = {each.id: 5.0 * (each.label.casefold() == winner.casefold()) for each in history.current.options}
    for voter in VOTERS:
        await journal.append(build_submission_events(history, Vote(person=voter, scores=scores), voter, clock), voter)
    return await count()


def _write_messages(topics: Sequence[Topic], count: int, rng: random.Random) -> list[NewEvent]:
    """Each message is true when it is written. Of the authors' twins, only the asker's gets its copies."""
    events, period = list[NewEvent](), count_generations(topics) * GENERATION
    for number in range(count):
        elapsed, topic, author = period * (number + 0.5) / count, rng.choice(topics), rng.choice(_AUTHORS)
        question, winner, loser = topic.decided[: elapsed // GENERATION + 1][-1]
        text = rng.choice(_MESSAGES).format(about=topic.about, question=question, winner=winner, loser=loser)
        comment = Message(id=str(derive_id("message", str(number))), person=author, text=text)
        posted, copy = build_message_events(PROJECT, MessagePosted(message=comment, by=author), START + elapsed)
        events += [posted, copy] if author == ASKER else [posted]
    return events


async def _append(conninfo: str, events: Sequence[NewEvent]) -> None:
    postgres = await Postgres(conninfo, connections=2).open()
    try:
        clock = FixedClock(max(each.occurred_at for each in events))
        await PostgresJournal(postgres, clock).append(events, new_transaction())
    finally:
        await postgres.close()
