"""A process that runs one room on a real journal and kills itself, as `kill -9` would, once an event is written.

`step` is that of the event after which it dies; `asking:<person>` dies while that person is asked to judge.
"""

import asyncio
import os
import signal
from collections.abc import Sequence
from dataclasses import dataclass

from memory.journal.events import PostgresJournal
from memory.journal.leases import PostgresLeases
from memory.postgres import Postgres
from negotiation.room import Room
from negotiation.room_state.journal import RoomJournal
from parley.clock import FixedClock
from parley.journal import NewEvent, StoredEvent
from parley.records import Fence
from parley.rooms.config import RoomConfig
from parley.rooms.question import RoomQuestion
from parley.rooms.verdicts import DraftToJudge, ResponseToDraft
from tests.fakes.room_people import OPENED_AT, ScriptedTwin, describe_step, make_config, make_list

PEOPLE = ("ana", "ben", "cara")


def make_room_config(room: str) -> RoomConfig:
    return make_config(
        PEOPLE, {"question": "Which films should we see?", "lists": [make_list("films", picks=2)]}, room=room
    )


def people() -> list[ScriptedTwin]:
    """Return three scripted twins that propose films, disagree and rule one out."""
    films = ("a", "b", "c", "d")
    return [
        ScriptedTwin("ana", {"a": 5, "b": 3, "c": 0}, proposes={"films": films[:2]}),
        ScriptedTwin("ben", {"a": 1, "b": 5, "d": 4}, proposes={"films": films[1:]}),
        ScriptedTwin("cara", {"a": 4, "c": 5}, proposes={"films": films}, rules_out=frozenset({"d"})),
    ]


def build_room(
    room: str, participants: Sequence[ScriptedTwin], journal: PostgresJournal, postgres: Postgres, owner: str
) -> Room:
    room_journal = RoomJournal(room, journal, PostgresLeases(postgres), FixedClock(OPENED_AT), owner)
    return Room(make_room_config(room), {person.person: person for person in participants}, room_journal)


def die() -> None:
    os.kill(os.getpid(), signal.SIGKILL)


class KillingJournal(PostgresJournal):
    """The journal itself; with the event named, the process ends before it can go on."""

    fatal_step = ""

    async def append(
        self, events: Sequence[NewEvent], transaction_id: str, *, fence: Fence | None = None
    ) -> list[StoredEvent]:
        written = await super().append(events, transaction_id, fence=fence)
        for new in events:
            if self.fatal_step == describe_step(new.event):
                die()
        return written


@dataclass
class KillingTwin(ScriptedTwin):
    """Dies, and the room with it, when asked for verdicts."""

    async def judge(self, question: RoomQuestion, draft: DraftToJudge) -> ResponseToDraft:
        await asyncio.sleep(0.2)  # the others' verdicts are being written
        die()
        raise AssertionError("unreachable")


async def main(conninfo: str, room: str, step: str) -> None:
    participants = people()
    if step.startswith("asking:"):
        fatal = next(at for at, person in enumerate(participants) if person.person == step.removeprefix("asking:"))
        participants[fatal] = KillingTwin(**vars(participants[fatal]))
    async with Postgres(conninfo, connections=2) as postgres:
        journal = KillingJournal(postgres, FixedClock(OPENED_AT))
        journal.fatal_step = step
        await build_room(room, participants, journal, postgres, f"process {os.getpid()}").run()


def run(conninfo: str, room: str, step: str) -> None:
    asyncio.run(main(conninfo, room, step))
