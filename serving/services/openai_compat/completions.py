"""The /v1 operations, for OpenAI clients such as Open WebUI, LibreChat and the `openai` package."""

import uuid
from collections.abc import AsyncGenerator
from dataclasses import replace
from datetime import timedelta

from pydantic import ValidationError

from parley.errors import RequestError
from parley.events.imports import EntitiesFound
from parley.identity import GUEST_SUFFIX, SELF_SUFFIX, derive_id, twin_address
from serving.auth.access import Access
from serving.auth.rules import SIGNED_IN, can_ask_model
from serving.replica import Replica
from serving.schemas.base import StreamEvent
from serving.schemas.chat import ChatIn, ChatOut
from serving.schemas.problems import convert_validation_error
from serving.services.chat import fetch_answer, resolve_thread, store_message, stream_answer
from serving.services.openai_compat.client_tasks import answer_client_task, strip_client_context
from serving.services.openai_compat.edits import digest_history, digest_user_messages, find_replaced_events
from serving.services.openai_compat.responses import CompletionBuilder
from serving.services.openai_compat.schemas import Completion, CompletionIn, TwinModel, TwinModels
from serving.services.operation import operation

_RETRY_WINDOW = timedelta(minutes=10)


class _ModelNotFoundError(RequestError):
    code = "model_not_found"


@operation(SIGNED_IN)
async def list_models(replica: Replica, access: Access) -> TwinModels:
    """List twins as models: other people's as `UID`, and the caller's own as `UID:self` and `UID:guest`."""
    models = []
    for person in await access.list_people():
        if is_own := access.may_speak_as(person.uid):
            models.append(TwinModel(id=person.uid + SELF_SUFFIX, name=f"{person.name} (this is me)"))
        guest_id = person.uid + GUEST_SUFFIX if is_own else person.uid
        models.append(TwinModel(id=guest_id, name=f"{person.name} (ask as a guest)"))
    return TwinModels(data=models)


@operation(can_ask_model("model"))
async def get_model(replica: Replica, access: Access, model: str) -> TwinModel:
    """Get one twin as a model. A plain `UID` also finds the caller's own."""
    for each in (await list_models(replica, access)).data:
        if each.id in (model, model + GUEST_SUFFIX):
            return TwinModel(id=model, name=each.name)
    raise _ModelNotFoundError("There is no such twin.", 404, "A model is a person's uid: GET /v1/models lists them.")


@operation(can_ask_model("body.model"))
async def complete_chat(
    replica: Replica, access: Access, body: CompletionIn, chat_id: str, task: str
) -> Completion | AsyncGenerator[StreamEvent]:
    """Send the last message to a twin. It never learns from earlier messages or system messages.

    `UID:self` speaks as the person. `UID:guest` and `UID` ask as a guest, who sees only shared data and changes
    nothing. But in a chat that is saved in Open WebUI, the caller's own `UID` means `UID:self`.
    A chat client's requests for titles, tags and follow-ups are answered but not stored.
    """
    model = (await get_model(replica, access, body.model)).id
    uid = model.partition(":")[0]
    builder = CompletionBuilder(f"chatcmpl-{uuid.uuid4().hex}", int(replica.adapters.clock.now().timestamp()), model)
    usage = bool(body.stream_options and body.stream_options.include_usage)
    if (text := answer_client_task(body.messages, task)) is not None:
        answer = ChatOut(message_id="", answer=text, evidence=[], missing_sources=[])
    else:
        message = _build_message(body, chat_id)
        # A planner sends no chat ID, so it cannot write to a profile by accident.
        is_self = model.endswith(SELF_SUFFIX) or (model == uid and chat_id and access.may_speak_as(uid))
        thread = await resolve_thread(uid, message, access, as_guest=not is_self)
        if not is_self and access.may_speak_as(uid):
            advice = f'If you are this person, use the model "{uid}{SELF_SUFFIX}".'
            builder = replace(builder, guest_note=f"Asked as a guest, so nothing was recorded. {advice}")
        message.message_id = await _derive_message_id(uid, thread.session_id, body, replica)
        may_edit = chat_id and thread.sender == uid  # without an ID, two chats can look alike
        replaced = await find_replaced_events(uid, thread.session_id, body.messages, replica) if may_edit else ()
        message_id = await store_message(thread, message, replica, replaced)
        if body.stream and replica.adapters.llm.name:
            return builder.stream(stream_answer(thread, message_id, replica, access), usage=usage)
        answer = await fetch_answer(thread, message_id, replica, access)
    if body.stream:
        return builder.stream(_stream_complete_answer(answer), usage=usage)
    return builder.build(answer)


async def _stream_complete_answer(answer: ChatOut) -> AsyncGenerator[StreamEvent]:
    yield StreamEvent("done", answer.model_dump(mode="json"))


def _build_message(body: CompletionIn, chat_id: str) -> ChatIn:
    """Convert the last user message. Raise a 400 if there is none, or a 422 if it is too long."""
    turns = [message for message in body.messages if message.role in ("user", "assistant") and message.content]
    if not turns or turns[-1].role != "user" or not (text := strip_client_context(turns[-1].text)):
        raise RequestError("There is nothing to answer.", 400, 'End `messages` with text of the role "user".')
    opening = next(strip_client_context(turn.text) for turn in turns if turn.role == "user")
    try:
        return ChatIn.model_validate(
            {"message": text, "session_id": f"openai-{derive_id('session', body.user, chat_id or opening).hex}"}
        )
    except ValidationError as cause:
        raise convert_validation_error(cause) from cause


async def _derive_message_id(uid: str, session_id: str, body: CompletionIn, replica: Replica) -> str:
    """Derive an ID, which the protocol lacks. A quick repeat is a retry unless the twin learned since."""
    journal = replica.adapters.journal
    digest = digest_user_messages(body.messages)
    for last in await journal.read_turns(uid, session_id, 1):
        last_id = last.event.message_id
        if last_id.startswith(digest) and replica.adapters.clock.now() - last.recorded_at < _RETRY_WINDOW:
            since = await journal.read(twin_address(uid), after=last.version)
            if last.event.role != "twin" or all(isinstance(each.event, EntitiesFound) for each in since):
                return last_id
    return f"{digest}-{digest_history(body.messages)}-{await journal.head(twin_address(uid))}"
