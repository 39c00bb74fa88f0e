"""Server-sent events with heartbeats."""

import asyncio
import json
from collections.abc import AsyncGenerator
from contextlib import AbstractContextManager, aclosing, nullcontext

from fastapi.responses import StreamingResponse
from fastapi.sse import format_sse_event
from starlette.types import Receive, Scope, Send

from serving.api.schema import StreamEvent

HEARTBEAT_S = 15.0
FRAMES_PLACEHOLDER = "2XX"
"""The status under which a route declares its frames, because FastAPI takes only one model for each status."""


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
                data = event.data if isinstance(event.data, str) else json.dumps(event.data, ensure_ascii=False)
                yield format_sse_event(data_str=data, event=event.kind, id=event.id)
                next_event = asyncio.ensure_future(anext(events, None))
        finally:
            next_event.cancel()
            await asyncio.wait({next_event})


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
