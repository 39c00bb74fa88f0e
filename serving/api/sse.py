"""Server-sent events with heartbeats, and a limit on open streams."""

import asyncio
import json
from collections.abc import AsyncGenerator
from contextlib import AbstractContextManager, aclosing, nullcontext
from dataclasses import dataclass

from fastapi.responses import StreamingResponse
from fastapi.sse import format_sse_event
from starlette.types import Receive, Scope, Send

from parley.errors import RequestError


@dataclass(frozen=True)
class StreamEvent:
    """One server-sent event. `data` is sent as JSON unless it is a string."""

    kind: str | None
    data: object
    id: str | None = None

    @property
    def wire_format(self) -> bytes:
        """The event encoded as `text/event-stream`."""
        data = self.data if isinstance(self.data, str) else json.dumps(self.data, ensure_ascii=False)
        return format_sse_event(data_str=data, event=self.kind, id=self.id)


HEARTBEAT_S = 15.0


async def _encode_with_heartbeats(events: AsyncGenerator[StreamEvent]) -> AsyncGenerator[bytes]:
    """Encode events, sending a comment during long pauses to keep the connection open."""
    async with aclosing(events):
        next_event = asyncio.ensure_future(anext(events, None))
        try:
            while True:
                await asyncio.wait({next_event}, timeout=HEARTBEAT_S)
                if not next_event.done():
                    yield format_sse_event(comment="still here")
                    continue
                if (event := next_event.result()) is None:
                    return
                yield event.wire_format
                next_event = asyncio.ensure_future(anext(events, None))
        finally:
            next_event.cancel()
            await asyncio.wait({next_event})


class StreamSlots:
    """A context manager that limits open streams. When full it raises a 503 instead of waiting."""

    def __init__(self, capacity: int) -> None:
        self._free = capacity

    def __enter__(self) -> None:
        if not self._free:
            raise RequestError("Too many streams are open.", 503, "Poll GET /rooms/{id}, or try again later.")
        self._free -= 1

    def __exit__(self, *_: object) -> None:
        self._free += 1


class EventStream(StreamingResponse):
    """A response of server-sent events."""

    media_type = "text/event-stream"

    def __init__(self, events: AsyncGenerator[StreamEvent], slot: AbstractContextManager[None] | None = None) -> None:
        super().__init__(
            _encode_with_heartbeats(events), headers={"Cache-Control": "no-store", "X-Accel-Buffering": "no"}
        )
        self._slot = slot or nullcontext()

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Send the events, holding the slot until the stream ends or the client disconnects."""
        with self._slot:
            await super().__call__(scope, receive, send)
