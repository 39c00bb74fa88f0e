"""On a busy server, passes start in turn. The first then end early, and people's own requests stay quick.

Each host of rooms has one queue, which keeps nothing durable: a room journals since when it waits, and joins the queue
of its next host with that time.
"""

import asyncio
from collections import Counter
from collections.abc import Awaitable, Callable, Generator
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import datetime

MIN_PASSES = 4
"""So many passes run however busy the server is, since they spend most of their time waiting for the LLM."""


@dataclass(eq=False)
class Ticket:
    """A room's place in the queue.

    Attributes:
        is_awaited: Somebody waits for this pass. Otherwise it is background work.
        since: When the room began to wait.
        turn: Set once the pass may start.
    """

    project: str
    is_awaited: bool
    since: datetime
    turn: asyncio.Event = field(default_factory=asyncio.Event)


class PassQueue:
    """Starts a further pass whenever one of the `MIN_PASSES` has ended, or the server has time to spare.

    A fixed limit would leave the server idle while its passes wait for a slow LLM.

    Args:
        is_idle: Watches the server for a moment, and returns whether it could take more.
    """

    def __init__(self, is_idle: Callable[[], Awaitable[bool]]) -> None:
        self._is_idle = is_idle
        self._waiting: list[Ticket] = []
        self._running = Counter[str]()  # passes, by project
        self._watching: asyncio.Task[None] | None = None

    @contextmanager
    def join(self, ticket: Ticket) -> Generator[None]:
        """Keep a ticket in the queue until its turn, and count its pass as running from then until the block ends."""
        self._waiting.append(ticket)
        self._start_minimum()
        if self._waiting and (self._watching is None or self._watching.done()):
            self._watching = asyncio.create_task(self._start_while_idle())
        try:
            yield
        finally:
            if ticket.turn.is_set():
                self._running -= Counter([ticket.project])
            else:
                self._waiting.remove(ticket)
            self._start_minimum()

    def _start_minimum(self) -> None:
        while self._waiting and self._running.total() < MIN_PASSES:
            self._start_next()

    async def _start_while_idle(self) -> None:
        while self._waiting:
            if await self._is_idle() and self._waiting:
                self._start_next()

    def _start_next(self) -> None:
        """Start an awaited pass before others, then one of the project that runs fewest, and then the oldest."""
        ticket = min(
            self._waiting, key=lambda ticket: (not ticket.is_awaited, self._running[ticket.project], ticket.since)
        )
        self._waiting.remove(ticket)
        self._running[ticket.project] += 1
        ticket.turn.set()
