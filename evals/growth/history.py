"""Gives a project its history. All of it is of today, except for the imported messages.

It comes through the API, with one shortcut: posts are appended to the journal in batches, as the events that the API
would write. The server projects them as usual.
"""

import asyncio
from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from itertools import batched, cycle
from typing import Any
from zlib import crc32

from evals.bench import print_progress
from evals.growth.chat_export import FILE_NAME, OWNER, generate_export
from evals.growth.team import ANA, PAGE, PEOPLE, PROJECT, Team
from memory.journal.events import PostgresJournal
from memory.postgres import Postgres
from negotiation.room_state.messages import compose_message
from parley.clock import SystemClock
from parley.events.project import MessagePosted
from parley.identity import new_transaction
from parley.posts import CONTEXT_MESSAGES, build_message_events

_MESSAGES_PER_CHAT_TURN = 40
_FIRST_QUESTIONS = 25  # as many as a twin ever looks back


def found_project(team: Team, tours: int) -> None:
    """Create the people and their project, with just enough history to fill a page of each list.

    Args:
        tours: How often each tour will be taken. One of them erases an entry of the first day each time.
    """
    for uid in PEOPLE:
        team.call("put_person", by=uid, name=uid.title(), aliases=[OWNER] if uid == ANA else [])
    team.call("put_project", title="Team", members=PEOPLE)
    for uid in PEOPLE:
        if team.state and uid != ANA:
            team.call("join_project", by=uid)
        team.call("chat", by=uid, message=f"I love pizza. {team.prose.make_tastes()}")

    for _ in range(tours):
        team.first_entries.append(team.add_liking())
    for _ in range(_FIRST_QUESTIONS):
        team.send("chat", message=team.prose.make_question())

    for number in range(PAGE + 1):
        team.call("open_room", **team.write_room())
        team.send("post_message", person=ANA, text=team.prose.make_sentence())
        team.send("add_context", text=team.prose.make_sentence())
        team.send("chat", session_id=f"first{number}", message=team.prose.make_question())
        team.call("upload", person=ANA, files={"files": (f"day{number}.md", team.prose.make_sentence().encode())})


def age_project(team: Team, rooms: int, messages: int, memories: int, *, at_once: int) -> None:
    """Add history. Ana, who makes most visits, has the most.

    Args:
        rooms: Rooms of five that the twins decide.
        messages: Posts in the project's conversation, by all in turn. For every 40, Ana also asks her twin a question.
        memories: Messages in a chat export of five years, which Ana imports.
        at_once: The number of concurrent rooms.
    """

    def hold_room(request: dict[str, Any]) -> None:
        """Open a room, and wait for its result."""
        room = team.send("open_room", **request)["room_id"]
        while not team.send("get_room_details", id=room, wait_s=50)["result"]:
            pass

    print_progress(f"holding {rooms:,} rooms")
    with ThreadPoolExecutor(at_once) as pool:
        list(pool.map(hold_room, [team.write_room() for _ in range(rooms)]))
    team.meter.wait_until_idle()

    print_progress(f"posting {messages:,} messages")
    posts = zip(cycle(PEOPLE), [team.prose.make_sentence() for _ in range(messages)], strict=False)
    asyncio.run(_append_posts(team.meter.conninfo, posts))
    team.meter.wait_until_idle()
    mistake = team.call("post_message", person=ANA, text="Wrong chat, sorry.")
    team.call("withdraw_message", message=mistake["id"])

    for number in range(messages // _MESSAGES_PER_CHAT_TURN):
        session = {"session_id": f"day{number // 10}"} if number % 2 else {}
        team.send("chat", message=team.prose.make_question(), **session)

    if memories:
        print_progress(f"importing {memories:,} messages")
        yesterday = SystemClock().now() - timedelta(days=1)
        seed = crc32(team.prose.make_word().encode())
        export = generate_export(memories, yesterday, seed)
        team.send("upload", person=ANA, files={"files": (FILE_NAME, export)})
    team.meter.wait_until_idle()


async def _append_posts(conninfo: str, posts: Iterable[tuple[str, str]]) -> None:
    """Append each pair of a UID and a text to the project's stream, with the copy for its author's twin."""
    clock = SystemClock()
    ids: list[str] = []
    async with Postgres(conninfo) as postgres:
        for batch in batched(posts, 100):
            events = []
            for uid, text in batch:
                message = MessagePosted(
                    message=compose_message(PROJECT, uid, text, None, new_transaction(), None), by=uid
                )
                posted, copy = build_message_events(PROJECT, message, clock.now(), ids[-CONTEXT_MESSAGES:])
                events += [posted, copy]
                ids.append(str(posted.id))
            await PostgresJournal(postgres, clock).append(events, new_transaction())
