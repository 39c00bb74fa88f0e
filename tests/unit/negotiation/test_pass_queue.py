"""On a busy server, passes start in turn, and the wait costs nobody their time to answer."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import ExitStack
from datetime import timedelta
from types import SimpleNamespace
from typing import override
from unittest.mock import AsyncMock

import pytest

from negotiation.closing import MAX_FAILURES
from negotiation.commands import PostComment
from negotiation.debate.commands import Agree
from negotiation.debate.queue import MIN_PASSES, PassQueue, Ticket
from negotiation.debate.schedule import find_halfway, request_turn
from negotiation.debate.state import Debate
from negotiation.room_state import journal
from negotiation.room_state.deadline import find_deadline
from parley.llm.cause import get_llm_time
from parley.rooms.config import DEFAULT_WAIT
from parley.rooms.submissions import CloseRequested, DeadlineChanged, PauseEnded, ProfileChanged, RoomCancelled
from tests.fakes.debaters import DebateHarness, Debater, ScriptedMediator, make_proposal
from tests.fakes.room_people import OPENED_AT

pytestmark = pytest.mark.usefixtures("without_autogen")

HOUR = timedelta(hours=1)


class Server:
    """A queue whose hosts lag until the test says otherwise, and the passes of other rooms in it."""

    def __init__(self) -> None:
        self._readings = asyncio.Queue[bool]()
        self.queue = PassQueue(self._readings.get)
        self.passes: dict[Ticket, ExitStack] = {}

    def join(self, project: str, *, is_awaited: bool = True, minutes: int = 0) -> Ticket:
        ticket = Ticket(project, is_awaited, OPENED_AT + timedelta(minutes=minutes))
        self.passes[ticket] = ExitStack()
        self.passes[ticket].enter_context(self.queue.join(ticket))
        return ticket

    def leave(self, ticket: Ticket) -> None:
        self.passes.pop(ticket).close()

    async def measure(self, *, is_idle: bool) -> None:
        self._readings.put_nowait(is_idle)
        while not self._readings.empty():
            await asyncio.sleep(0)


@pytest.fixture
async def server(monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Server]:
    """A busy server, on which one project runs as many passes as always may."""
    monkeypatch.setattr(journal, "POLL_INTERVAL_S", 0.001)
    server = Server()
    assert all(server.join("flood").turn.is_set() for _ in range(MIN_PASSES))
    yield server
    for ticket in list(server.passes):
        server.leave(ticket)


class WaitingRoom(DebateHarness):
    """A debate whose clock also moves while it runs."""

    def __init__(self, **request: object) -> None:
        super().__init__(ScriptedMediator([make_proposal("Pizza.")]), Debater("ana"), Debater("ben"), **request)
        self.time = OPENED_AT
        self.clock = SimpleNamespace(now=lambda: self.time)

    @override
    def advance(self, **duration: float) -> None:
        self.time += timedelta(**duration)


async def start_waiting(room: DebateHarness, server: Server, **parts: object) -> asyncio.Task[object]:
    """Run a room until it is in the queue."""
    running = asyncio.create_task(room.run(queue=server.queue, **parts))
    while not (running.done() or (server.queue._waiting and (await room.history()).queued_since)):
        await asyncio.sleep(0)
    assert not running.done()
    return running


async def test_a_further_pass_starts_only_when_the_hosts_keep_up(server: Server) -> None:
    first, second = server.join("a"), server.join("b", minutes=1)
    await server.measure(is_idle=False)
    assert not first.turn.is_set()

    await server.measure(is_idle=True)
    assert (first.turn.is_set(), second.turn.is_set()) == (True, False)

    server.leave(first)  # It was beyond the minimum.
    assert not second.turn.is_set()
    server.leave(next(iter(server.passes)))
    assert second.turn.is_set()


async def test_awaited_passes_go_first_then_the_project_that_runs_fewest_and_then_the_oldest(server: Server) -> None:
    tickets = {
        "background": server.join("quiet", is_awaited=False, minutes=0),
        "flood": server.join("flood", minutes=1),
        "later": server.join("b", minutes=4),
        "second of a": server.join("a", minutes=3),
        "first of a": server.join("a", minutes=2),
    }
    order: list[str] = []
    for _ in tickets:
        await server.measure(is_idle=True)
        order += [name for name, ticket in tickets.items() if ticket.turn.is_set() and name not in order]
    assert order == ["first of a", "later", "second of a", "flood", "background"]


async def test_a_room_on_an_idle_server_shows_no_wait() -> None:
    room = WaitingRoom()
    await room.run(queue=Server().queue)
    history = await room.history()
    assert (len(history.rounds), find_deadline(history)) == (1, OPENED_AT + DEFAULT_WAIT)


@pytest.mark.parametrize("chosen", [None, OPENED_AT + HOUR])
async def test_the_wait_is_shown_and_moves_the_deadline(server: Server, chosen) -> None:
    room = WaitingRoom(closes_at=chosen)
    running = await start_waiting(room, server)
    assert ((await room.read()).step, await room.list_said()) == ("queue", [])

    room.advance(hours=2)
    await server.measure(is_idle=True)
    assert (await running).proposal.headline == "Pizza."
    history = await room.history()
    planned = chosen or OPENED_AT + DEFAULT_WAIT
    assert (history.status, find_deadline(history)) == ("open", planned + 2 * HOUR)
    assert abs(find_halfway(Debate(history)) - (OPENED_AT + 2 * HOUR + (planned - OPENED_AT) / 2)) < HOUR / 3600

    await room.send(DeadlineChanged(closes_at=OPENED_AT + 9 * HOUR))
    assert find_deadline(await room.history()) == OPENED_AT + 9 * HOUR


async def test_the_time_for_the_llm_begins_with_the_pass(server: Server) -> None:
    room = WaitingRoom(closes_at=OPENED_AT + HOUR, deadline_s=3000)
    propose = room.mediator.propose
    left_s = []

    async def note_time(briefing):
        left_s.append(get_llm_time())
        return await propose(briefing)

    async def is_llm_available() -> bool:
        return True

    room.mediator.propose = note_time
    running = await start_waiting(room, server, is_llm_available=is_llm_available)
    room.advance(hours=2)
    await server.measure(is_idle=True)
    await running
    assert left_s[0] > 2000


async def test_after_a_kill_a_room_keeps_its_place_and_does_not_close_at_its_old_deadline(server: Server) -> None:
    room = WaitingRoom(closes_at=OPENED_AT + HOUR)
    killed = await start_waiting(room, server)
    killed.cancel()
    await asyncio.gather(killed, return_exceptions=True)
    room.advance(hours=2)

    resumed = await start_waiting(room, server)
    later = server.join("other", minutes=30)
    await server.measure(is_idle=True)
    assert not later.turn.is_set()
    assert (await resumed).proposal.headline == "Pizza."
    assert find_deadline(await room.history()) == OPENED_AT + 3 * HOUR


@pytest.mark.parametrize(("command", "status"), [(RoomCancelled(), "cancelled"), (CloseRequested(), "closed")])
async def test_the_organiser_ends_a_waiting_room_without_a_turn(server: Server, command, status: str) -> None:
    room = WaitingRoom()
    running = await start_waiting(room, server)
    await room.rooms.submit("r1", command)
    await running
    history = await room.history()
    assert (history.status, history.queued_since, server.queue._waiting) == (status, None, [])


async def test_answers_are_counted_without_a_turn(server: Server) -> None:
    room = WaitingRoom()
    proposal = (await room.run()).proposal
    for person in ("ana", "ben"):
        await room.rooms.submit("r1", Agree(person, proposal.id))
    await room.run(queue=server.queue)
    assert (await room.history()).closed_by == "answered"


async def test_a_pass_that_keeps_crashing_is_given_up_although_it_waits_each_time(server: Server) -> None:
    room = WaitingRoom()
    room.mediator.propose = AsyncMock(side_effect=KeyError)
    for _ in range(MAX_FAILURES):
        running = await start_waiting(room, server)
        await server.measure(is_idle=True)
        await asyncio.gather(running, return_exceptions=True)
    assert (await room.history()).current.result.outcome == "failed"


@pytest.mark.parametrize("act", ["comment", "agreement"])
async def test_a_twins_news_is_background_work_until_somebody_acts(act: str) -> None:
    room = WaitingRoom()

    async def is_awaited() -> bool:
        return request_turn(await room.history(), room.clock.now()).is_awaited

    await room.rooms.open(room.config)
    assert await is_awaited()
    proposal = (await room.run()).proposal
    assert request_turn(await room.history(), room.clock.now()) is None

    room.twins["ana"].limits = ("nuts",)
    await room.send(ProfileChanged(person="ana"))
    await room.rooms.submit("r1", PauseEnded())
    assert not await is_awaited()

    await room.rooms.submit("r1", PostComment("ben", "Sushi.") if act == "comment" else Agree("ben", proposal.id))
    assert await is_awaited()
