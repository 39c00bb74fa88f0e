"""Chat over a WebSocket, as POST /twin/{uid}/chat. Each frame is JSON."""

import asyncio
import uuid
from collections.abc import AsyncGenerator, Callable
from contextlib import aclosing, suppress
from typing import Any, cast

from fastapi import APIRouter, Depends, WebSocket, WebSocketDisconnect, status
from fastapi.websockets import WebSocketState
from pydantic import TypeAdapter, ValidationError

from parley.errors import RequestError, ServerError
from parley.identity import SessionId
from serving.api.chat import ChatIn, check_twin, stream_message
from serving.api.schema import Problem, StreamEvent, Uid, convert_validation_error
from serving.auth.access import Access
from serving.http.dependencies import AccessDep, ServicesDep, hold_stream
from serving.services import Services

router = APIRouter()

_MAX_FRAMES = 1000
_MAX_CHARACTERS = 2 * 1024 * 1024
_CLOSE_TIMEOUT_S = 1.0  # A client that has stopped reading never acknowledges the close.
_FIELDS = TypeAdapter(dict[str, Any])


@router.websocket("/twin/{uid}/ws", dependencies=[Depends(hold_stream)])
async def chat_socket(
    socket: WebSocket, uid: Uid, services: ServicesDep, access: AccessDep, session_id: SessionId | None = None
) -> None:
    """Answer each frame in order, with `token` frames and then one `done` or `error` frame.

    A message without a session uses the socket's. Errors leave the socket open unless the token has expired.
    """
    await check_twin(services, access, uid)
    session_id = session_id or f"ws-{uuid.uuid4().hex}"

    with services.stream_slots, suppress(WebSocketDisconnect, TimeoutError):
        await socket.accept()
        backlog = _FrameQueue()
        answering = asyncio.create_task(
            _answer_each(socket, backlog, lambda content: _answer_frame(uid, content, session_id, services, access))
        )
        listening = asyncio.create_task(backlog.fill(socket))

        try:
            ended, _ = await asyncio.wait({answering, listening}, return_when=asyncio.FIRST_COMPLETED)
            close_reason = ended.pop().result() or await answering  # Frames may remain after a disconnect.
        finally:
            answering.cancel()
            listening.cancel()
        if close_reason:
            await asyncio.wait_for(socket.close(status.WS_1008_POLICY_VIOLATION, close_reason), _CLOSE_TIMEOUT_S)


class _FrameQueue:
    """A bounded queue of unanswered frames. Ray Serve would buffer unread frames without limit."""

    def __init__(self) -> None:
        self._frames = asyncio.Queue[str | bytes | None]()
        self._size = 0

    async def fill(self, socket: WebSocket) -> str | None:
        """Queue incoming frames. Return a close reason on overflow, or None on disconnect."""
        while (frame := await socket.receive())["type"] == "websocket.receive":
            content = frame.get("text") or frame.get("bytes") or ""
            self._size += len(content)
            if self._size > _MAX_CHARACTERS or self._frames.qsize() > _MAX_FRAMES:
                return "Too many pending messages. Wait for each answer before sending more."
            self._frames.put_nowait(content)
        self._frames.put_nowait(None)
        return None

    async def next(self) -> str | bytes | None:
        """Wait for the next frame. Return None once the client has disconnected and none is left."""
        content = await self._frames.get()
        self._size -= len(content or "")
        return content


async def _answer_each(
    socket: WebSocket, backlog: _FrameQueue, answer: Callable[[str | bytes], AsyncGenerator[StreamEvent]]
) -> str | None:
    """Send the events that `answer` yields for each queued frame, in order.

    Returns a reason to close the socket once the caller's sign-in has ended, or None on disconnect.
    """
    while (content := await backlog.next()) is not None:
        async with aclosing(answer(content)) as events:
            async for event in events:
                if socket.client_state is WebSocketState.DISCONNECTED:
                    return None
                data = cast(dict[str, Any], event.data)
                await socket.send_json({**data, "type": event.kind})
                if data.get("status") == status.HTTP_401_UNAUTHORIZED:
                    return "Sign in again."
    return None


async def _answer_frame(
    uid: str, frame: str | bytes, session_id: str, services: Services, access: Access
) -> AsyncGenerator[StreamEvent]:
    """Send a frame's message to the twin, and yield the events of its answer, or one `error` event.

    Access is checked each time, because a socket can outlive a membership.
    """
    try:
        await access.admit_request()
        events = await stream_message(services, access, uid, _parse_frame(frame, session_id))
    except (RequestError, ServerError) as error:
        yield StreamEvent("error", Problem.from_error(error).model_dump())
        return

    async with aclosing(events):
        async for event in events:
            yield event


def _parse_frame(frame: str | bytes, session_id: str) -> ChatIn:
    """Parse a frame as a chat message, by default in this session. Raises RequestError (422)."""
    try:
        return ChatIn.model_validate({"session_id": session_id} | _FIELDS.validate_json(frame))
    except ValidationError as cause:
        advice = 'Send {"message": "..."}, with the fields of POST /twin/{uid}/chat.'
        raise convert_validation_error(cause, advice) from cause
