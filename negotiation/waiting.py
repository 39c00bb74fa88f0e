"""How a room waits for people: until somebody hands something in, and never beyond a deadline."""

import asyncio
from collections.abc import Sequence
from datetime import timedelta

from negotiation.history import Awaited, Waiting, carried
from negotiation.minutes import Minutes
from parley.outcomes import Question
from parley.records import EpisodeKind

_LOOK_S = 0.25


class Overtaken(Exception):
    """Something was handed in that this count has not heard: the next one takes its place."""


class Waits:
    """A room waits once for each thing, over however many counts and restarts, and only before its first verdict."""

    def __init__(self, minutes: Minutes, wait_s: float) -> None:
        self._minutes, self._wait_s = minutes, wait_s
        self._ends: dict[Awaited, float] = {}  # by the loop's clock: the house's may stand still

    async def wait(self, what: Awaited, questions: Sequence[Question] = ()) -> None:
        """Returns when the time has run out. Raises Overtaken as soon as something is handed in."""
        minutes, loop = self._minutes, asyncio.get_running_loop()
        events = {key: event for sheet in minutes.history.sheets for key, event in sheet.events.items()}
        if "verdict" in events or f"waited:{what}" in events:
            return
        now, begun = minutes.clock.now(), events.get(f"waiting:{what}")
        until = carried(Waiting, begun.payload).until if begun else now + timedelta(seconds=self._wait_s)
        waiting = Waiting(what=what, people=tuple(sorted({each.person for each in questions})), until=until)
        payload = waiting.model_dump(mode="json") | {"questions": [each.model_dump(mode="json") for each in questions]}
        await minutes.write(EpisodeKind.WAITING, f"waiting:{what}", payload)
        end = self._ends.setdefault(what, loop.time() + (until - now).total_seconds())
        while not minutes.history.has_news and loop.time() < end:
            await asyncio.sleep(min(_LOOK_S, end - loop.time()))
            await minutes.catch_up()
        if minutes.history.has_news:
            raise Overtaken
        await minutes.write(EpisodeKind.WAITED, f"waited:{what}", {"what": what})
