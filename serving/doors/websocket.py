"""Chat over a WebSocket: the messages and the events of POST /twin/{uid}/chat, each as one frame of JSON."""

import uuid
from collections.abc import AsyncGenerator
from contextlib import aclosing, suppress
from typing import Any, cast

from fastapi import APIRouter, WebSocket, WebSocketDisconnect, status
from pydantic import TypeAdapter, ValidationError

from parley.errors import RequestError, TwinError
from parley.identity import SessionId
from serving.access.guard import Access, TheAccess
from serving.api.dependencies import Replica
from serving.api.problems import Problem, invalid
from serving.api.shapes import ChatIn
from serving.api.sse import Event
from serving.routes.people import TheReplica, Uid
from serving.routes.twins import answer_events, keep_message

router = APIRouter()

_FIELDS = TypeAdapter(dict[str, Any])


@router.websocket("/twin/{uid}/ws")
async def chat_socket(
    socket: WebSocket, uid: Uid, replica: TheReplica, access: TheAccess, session_id: SessionId | None = None
) -> None:
    """Each frame is answered, in order, by `{"type": "token", ...}` and then one `done` or `error`.

    A message that names no session is in the socket's. After an error the socket stays open, unless its token expired.
    """
    await replica.adapters.registry.person(uid)
    session_id = session_id or f"ws-{uuid.uuid4().hex}"
    with replica.listeners, suppress(WebSocketDisconnect):
        await socket.accept()
        while (frame := await socket.receive())["type"] == "websocket.receive":
            said = frame.get("text") or frame.get("bytes") or ""
            async with aclosing(_answered(uid, said, session_id, replica, access)) as events:
                async for event in events:
                    data = cast(dict[str, Any], event.data)
                    await socket.send_json({**data, "type": event.kind})
                    if data.get("status") == status.HTTP_401_UNAUTHORIZED:
                        await socket.close(status.WS_1008_POLICY_VIOLATION, "Sign in again.")
                        return


async def _answered(
    uid: str, frame: str | bytes, session_id: str, replica: Replica, access: Access
) -> AsyncGenerator[Event]:
    """Who may ask is looked at for each message: a socket outlives a membership."""
    try:
        message = await access.as_asker(uid, _message(frame, session_id))
        message_id = await keep_message(uid, message, replica)
    except (RequestError, TwinError) as error:
        yield Event("error", Problem.of(error).model_dump())
        return
    async with aclosing(answer_events(uid, message.session_id, message_id, replica)) as events:
        async for event in events:
            yield event


def _message(frame: str | bytes, session_id: str) -> ChatIn:
    try:
        return ChatIn.model_validate({"session_id": session_id} | _FIELDS.validate_json(frame))
    except ValidationError as cause:
        raise invalid(cause, 'Send {"message": "..."}, with the fields of POST /twin/{uid}/chat.') from cause
