"""Operations with which people take part in a room's debate. None of them is a vote."""

from negotiation.journal import build_submission_events
from negotiation.messages import build_message_events, write_comment, write_note, write_position, write_withdrawal
from negotiation.state import RoomHistory
from parley.errors import ClosingConflict, RequestError
from parley.identity import new_transaction, room_address
from parley.messages import Message, Withdrawal
from parley.public.messages import PublicMessage, publish_message
from parley.rooms.submissions import NoteCorrected, PassRequested
from serving.auth.access import Access
from serving.auth.rules import ANY_PERSON, if_present, in_room, is_self
from serving.replica import Services
from serving.schemas.base import Uid
from serving.schemas.messages import MessageIn, PositionIn, RoomNoteIn
from serving.services.operation import operation
from serving.services.rooms import load_history


@operation(ANY_PERSON & in_room("id") & if_present(is_self, "body.person"), limit="comments")
async def post_room_message(
    services: Services, access: Access, id: Uid, body: MessageIn, idempotency_key: str | None = None
) -> PublicMessage:
    """Say something to a room in which you have a seat. The twins and the mediator read it in their next pass.

    Repeating your latest message, or a request with the same `Idempotency-Key`, adds nothing.
    """
    person = body.person or access.caller.person
    if person is None:
        raise RequestError("Nobody is signed in, so the message has no author.", 422, "Give `person`.")
    history = await _load_as_participant(id, person, services)
    return await _post(write_comment(history, person, body.text, body.replies_to, idempotency_key), history, services)


@operation(ANY_PERSON)
async def withdraw_room_message(services: Services, access: Access, id: Uid, message: str) -> None:
    """Take back what you or your twin wrote, also after you have left or the room has ended.

    What an LLM wrote after it is hidden too, and the record is written again. Votes and an adopted decision stay.
    """
    history = RoomHistory(await services.adapters.journal.read_room(room_address(id)))
    await _append(write_withdrawal(history, message, access.caller.person), history, services)


@operation(is_self("uid") & in_room("id"), limit="comments")
async def send_position(services: Services, access: Access, id: Uid, uid: Uid, body: PositionIn) -> PublicMessage:
    """Post your position under your name, as your twin wrote it or in your own words.

    It starts a pass, if any is left. Your first one reopens a room that the twins closed alone.
    """
    history = await _load_as_participant(id, uid, services)
    return await _post(write_position(history, uid, body.text), history, services)


@operation(is_self("uid") & in_room("id"), limit="comments")
async def correct_note(services: Services, access: Access, id: Uid, uid: Uid, body: RoomNoteIn) -> None:
    """Replace what your twin tells the mediator in confidence in this room. It starts a pass, if any is left."""
    history = await _load_as_participant(id, uid, services)
    await _append(write_note(history, uid, body.text), history, services)


@operation(in_room("id"), limit="rooms")
async def request_pass(services: Services, access: Access, id: Uid) -> None:
    """Have the twins debate again, with what has been said since. Requests during a pass share the next one.

    Any participant may ask. After three passes, only the organiser may.
    """
    if await access.manages_room(id):
        await _append(PassRequested(), await load_history(id, services), services)
    else:
        history = await _load_as_participant(id, access.caller.person, services)
        await _append(PassRequested(person=access.caller.person), history, services)


async def _load_as_participant(room: str, person: str | None, services: Services) -> RoomHistory:
    history = await load_history(room, services)
    if person not in history.get_config().proposal.participants:
        raise RequestError(
            "Only the room's participants take part in its debate.", 409, "Join it, or ask its organiser."
        )
    return history


async def _post(message: Message, history: RoomHistory, services: Services) -> PublicMessage:
    await _append(message, history, services)
    return publish_message(message, history.get_config().proposal.get_name(message.person), message.person)


async def _append(
    said: Message | NoteCorrected | Withdrawal | PassRequested, history: RoomHistory, services: Services
) -> None:
    room, clock = history.get_config().proposal.room, services.adapters.clock
    if isinstance(said, PassRequested):
        events = build_submission_events(history, said, f"pass:{len(history.debate.passes)}:{bool(said.person)}", clock)
    else:
        events = build_message_events(history, said, clock)
    if not events:
        return
    try:
        await services.adapters.journal.append(events, new_transaction())
    except ClosingConflict:
        await _append(said, await load_history(room, services), services)
    else:
        if said.kind != "comment":  # That waits for the next pass.
            await services.hosts.start_room(room)
