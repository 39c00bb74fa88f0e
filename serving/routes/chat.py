"""The chat route, and the steps that it shares with the other chat protocols."""

import asyncio
import uuid
from collections.abc import AsyncGenerator, AsyncIterator, Sequence
from contextlib import aclosing
from typing import Any

from fastapi import APIRouter
from fastapi.responses import Response

from actors.chat.answer import Answer
from actors.chat.conversation import make_answer_channel
from actors.chat.retraction import build_edit_drafts
from actors.twin import Twin
from ingestion.events.normalise import ChatTurnInput
from parley.clock import next_timestamp
from parley.errors import RequestError, TwinError
from parley.extraction import Author
from parley.identity import is_planner_id, make_chat_key, new_transaction, twin_address
from parley.log import bind_scope
from serving.api.dependencies import Replica, ReplicaDep, Uid, require_member
from serving.api.problems import Problem
from serving.api.sse import EventStream, StreamEvent
from serving.auth.access import AccessDep
from serving.schemas.chat import ChatIn, ChatOut

router = APIRouter(tags=["twins"])

CHAT_RESPONSES: dict[int | str, dict[str, Any]] = {
    200: {"content": {EventStream.media_type: {"schema": {"type": "string"}}}},
    403: {},
    404: {},
    409: {},
    502: {},
}


@router.post("/twin/{uid}/chat", response_model=ChatOut, responses=CHAT_RESPONSES)
async def chat(
    uid: Uid, body: ChatIn, replica: ReplicaDep, access: AccessDep, stream: bool = True
) -> Response | ChatOut:
    """Send a message to a twin. The message is stored before the answer begins.

    The response is a stream of provisional `token` events, then `done` with the stored answer and its verified
    evidence. With `stream=false` it is that answer as JSON. Repeating a `message_id` returns the same answer.
    """
    body = await access.sign(uid, body)
    message_id = await store_message(uid, body, replica)
    if stream:
        return EventStream(stream_answer(uid, body.session_id, message_id, replica))
    return await fetch_answer(uid, body.session_id, message_id, replica)


async def store_message(uid: str, body: ChatIn, replica: Replica, replaces: Sequence[str] = ()) -> str:
    """Store a signed message and return its ID. An edited message retracts the events that it `replaces`.

    Args:
        replaces: The journal IDs of those events.
    """
    message_id = body.message_id or uuid.uuid4().hex
    with bind_scope(transaction=(transaction := new_transaction()), twin=uid):
        await _append_turn(uid, body, message_id, transaction, replica, replaces)
    return message_id


async def fetch_answer(uid: str, session_id: str, message_id: str, replica: Replica) -> ChatOut:
    """Wait for the twin's complete answer to a stored message."""
    return _present_answer(message_id, await replica.twin(uid).call(Twin.reply, session_id, message_id))


async def _append_turn(
    uid: str, body: ChatIn, message_id: str, transaction: str, replica: Replica, replaces: Sequence[str]
) -> None:
    """Validate the sender and the project, and append the message to the journal."""
    adapters = replica.adapters
    person = await adapters.registry.get_person(uid)
    asker = body.asker or uid
    if body.project is not None:
        await require_member(replica, uid, body.project)
    if asker != uid and not is_planner_id(asker):
        await adapters.registry.get_person(asker)
    role = "person" if asker == uid else "guest"
    if body.tool and role == "guest":
        raise RequestError("Only a twin's own person may call its tools.", 403, "Send the message without `tool`.")
    await _check_message_id(uid, body, message_id, asker, replica)
    last, at = await adapters.journal.get_last_turn(uid, body.session_id)
    turn = ChatTurnInput(
        person=Author(uid=person.uid, name=person.name, aliases=person.aliases, timezone=person.timezone),
        role=role,
        sender=asker,
        session_id=body.session_id,
        message_id=message_id,
        turn=last + 1,
        content=body.message,
        said_at=await adapters.documents.next_timestamp(uid, next_timestamp(adapters.clock, at)),
        project=body.project,
    )
    drafts = await replica.build_chat_drafts(turn)
    if body.tool:
        call = {"tool": body.tool.model_dump(), "extract": False}
        drafts = [draft.model_copy(update={"payload": draft.payload | call}) for draft in drafts]
    await adapters.journal.append_if_new(build_edit_drafts(drafts[0], replaces) if replaces else drafts, transaction)
    await _check_message_id(uid, body, message_id, asker, replica)


async def _check_message_id(uid: str, body: ChatIn, message_id: str, sender: str, replica: Replica) -> None:
    """Raise a 409 if the ID belongs to a message with another text or sender.

    It is called before and after the write, because of two concurrent messages only the first is stored.
    """
    if not body.message_id:  # A generated ID cannot collide.
        return
    keys = [make_chat_key(body.session_id, message_id, role) for role in ("person", "guest")]
    found = [await replica.adapters.journal.find(twin_address(uid), key) for key in keys]
    stored = sorted((turn for turn in found if turn is not None), key=lambda turn: turn.version)
    sent = {"content": body.message, "sender": sender, "tool": body.tool and body.tool.model_dump()}
    if stored and any(stored[0].payload.get(name) != value for name, value in sent.items()):
        raise RequestError(
            f"message_id {message_id!r} is already used in this session", 409, "Give a new message its own id."
        )


async def stream_answer(uid: str, session_id: str, message_id: str, replica: Replica) -> AsyncGenerator[StreamEvent]:
    """Yield best-effort `token` events for a stored message, then one `done` or `error` event."""
    async with replica.adapters.streams.subscribe(make_answer_channel(uid, session_id, message_id)) as tokens:
        reply = asyncio.create_task(replica.twin(uid).call(Twin.reply, session_id, message_id))
        async with aclosing(_read_until_done(reply, tokens)) as received:
            async for token in received:
                yield StreamEvent("token", {"text": token})
        try:
            done = _present_answer(message_id, await reply)
        except (TwinError, RequestError) as error:
            yield StreamEvent("error", Problem.from_error(error).model_dump())
            return
    yield StreamEvent("done", done.model_dump(mode="json"))


async def _read_until_done(reply: "asyncio.Task[Answer]", tokens: AsyncIterator[str]) -> AsyncGenerator[str]:
    """Yield tokens until the reply is complete. Losing Redis ends the tokens but not the reply."""
    while True:
        next_token = asyncio.ensure_future(anext(tokens, None))
        await asyncio.wait({next_token, reply}, return_when=asyncio.FIRST_COMPLETED)
        if not next_token.done():
            next_token.cancel()
            return
        if (token := next_token.result()) is None:
            return
        yield token


def _present_answer(message_id: str, answer: Answer) -> ChatOut:
    return ChatOut(message_id=message_id, answer=answer.text, **answer.model_dump(exclude={"text", "pending"}))
