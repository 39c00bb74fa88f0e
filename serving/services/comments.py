"""Operations with which people join a room's conversation. None of them is a vote, or reopens the room."""

from negotiation.comments import (
    build_remark_drafts,
    build_reply_error,
    find_own_remark,
    write_comment,
    write_withdrawal,
)
from negotiation.conversation import Conversation
from negotiation.state import RoomHistory
from negotiation.visibility import Reader
from parley.ballots import Move
from parley.errors import ClosingConflict, RequestError
from parley.identity import new_transaction, room_address
from parley.journal import Draft
from parley.messages import Message, Withdrawal
from parley.public.conversation import Remark
from serving.auth.access import Access
from serving.auth.rules import ANY_PERSON, if_present, in_room, is_self
from serving.projection.recounts import read_stream
from serving.replica import Replica
from serving.schemas.base import Uid
from serving.schemas.comments import CommentIn, RemarkIn
from serving.services.operation import operation
from serving.services.rooms import load_history, load_own_room


@operation(ANY_PERSON & in_room("id") & if_present(is_self, "body.person"), limit="comments")
async def post_comment(
    replica: Replica, access: Access, id: Uid, body: CommentIn, idempotency_key: str | None = None
) -> Remark:
    """Say something to a room in which you have a seat. Your twin may argue from it.

    Repeating your latest comment, or a request with the same `Idempotency-Key`, adds nothing.
    """
    person = body.person or access.caller.person
    if person is None:
        raise RequestError("Nobody is signed in, so the comment has no author.", 422, "Give `person`.")
    history = await load_history(id, replica)
    _require_seat(person, history)
    if body.replies_to is not None:
        visible = (await load_own_room(person, id, replica)).list_remarks()
        if body.replies_to not in {each.id for each in visible}:
            raise build_reply_error()
    comment = write_comment(history, person, body.text, body.replies_to, idempotency_key)
    await _append(history, replica, comment)
    return Conversation(history, Reader(person)).publish_comment(comment)


@operation(ANY_PERSON)
async def withdraw_remark(replica: Replica, access: Access, id: Uid, remark: str) -> None:
    """Take back your comment or what your twin said, also after you have left or the room has ended.

    Your twin no longer argues from the same words in this room. Its vote, and a decision that was made, stay.
    """
    history, said = await _load_own_remark(id, remark, replica, access)
    await _append(history, replica, write_withdrawal(said))


@operation(ANY_PERSON & in_room("id"), limit="comments")
async def correct_remark(replica: Replica, access: Access, id: Uid, remark: str, body: RemarkIn) -> Remark:
    """Withdraw your comment or what your twin said, and post your own words instead. Both happen, or neither."""
    history, said = await _load_own_remark(id, remark, replica, access)
    if isinstance(said, Move) and said.secret:
        raise RequestError("A correction would show that this came from your twin.", 409, "Withdraw it instead.")
    withdrawal = write_withdrawal(said)
    _require_seat(withdrawal.person, history)
    comment = write_comment(history, withdrawal.person, body.text, replies_to=remark, key=remark)
    await _append(history, replica, withdrawal, comment)
    return Conversation(history, Reader(comment.person)).publish_comment(comment)


def _require_seat(person: str, history: RoomHistory) -> None:
    if person not in history.get_config().proposal.participants:
        raise RequestError("Only the room's participants can comment.", 409, "Join it, or ask its organiser.")


async def _load_own_remark(room: str, id: str, replica: Replica, access: Access) -> tuple[RoomHistory, Message | Move]:
    """Anybody may ask, so a missing room, a missing remark and somebody else's all get the same answer."""
    history = RoomHistory(await read_stream(replica.adapters.journal, room_address(room)))
    said = find_own_remark(history, id, access.caller.person)
    if said is None:
        advice = "Use the ID of your own comment, or of your twin's move, from the room's `conversation`."
        raise RequestError("You have no such remark.", 404, advice)
    return history, said


async def _append(history: RoomHistory, replica: Replica, *remarks: Message | Withdrawal) -> None:
    room, drafts = history.get_config().proposal.room, list[Draft]()
    for remark in remarks:
        drafts += build_remark_drafts(history, remark, replica.adapters.clock)
    if not drafts:
        return
    try:
        await replica.adapters.journal.append(drafts, new_transaction())
    except ClosingConflict:
        await _append(await load_history(room, replica), replica, *remarks)
    else:
        await replica.hosts.start_room(room)
