"""Check what people say or take back, and build a room's events for it. Nothing here reads a store."""

from collections.abc import Iterator
from uuid import uuid4

from parley.debate import MEDIATOR

from negotiation.changes_of_mind import derive_change_id
from negotiation.journal import build_submission_drafts
from negotiation.state import RoomHistory, RoundRecord
from parley.ballots import Move
from parley.errors import RequestError
from parley.identity import derive_id
from parley.journal import Draft
from parley.messages import Message, Withdrawal
from parley.ports import Clock
from parley.text.credentials import has_credentials

MAX_COMMENTS = 50
"""The limit per person and room, including those that were withdrawn."""


def compose_comment(
    place: str, person: str, text: str, replies_to: str | None, key: str | None, latest: Message | None
) -> Message:
    """Return a comment for the room or project with the ID `place`. A retry gets the same ID.

    Args:
        replies_to: The ID of a remark that the person can see.
        key: An idempotency key. Without one, only a repetition of the `latest` comment is taken for a retry.

    Raises:
        RequestError: The text holds a credential (422).
    """
    if has_credentials(text):
        raise RequestError("This seems to contain a password, PIN or key.", 422, "Leave that out, or reword it.")
    if not key and latest and (latest.person, latest.text, latest.replies_to) == (person, text, replies_to):
        return latest
    id = str(derive_id("comment", place, person, key or uuid4(), replies_to, text))
    return Message(id=id, person=person, text=text, replies_to=replies_to)


def build_reply_error() -> RequestError:
    """Return the error for a reply to something that its author cannot see."""
    return RequestError("The remark that you reply to is not there.", 409, "Send your words without the reply.")


def write_comment(
    history: RoomHistory, person: str, text: str, replies_to: str | None = None, key: str | None = None
) -> Message:
    """Apply `compose_comment` in a room. The caller checks that its person has a seat.

    Raises:
        RequestError: The text holds a credential (422), or the person has written too many comments (409).
    """
    proposal = history.get_config().proposal
    latest = next((each for each in reversed(proposal.comments) if each.person == person), None)
    comment = compose_comment(proposal.room, person, text, replies_to, key, latest)
    written = sum(each.person == person for each in history.get_submissions().select(Message))
    if written >= MAX_COMMENTS and comment.id not in history.said_at:
        raise RequestError(f"You have written {MAX_COMMENTS} comments here.", 409, "Continue in a new room.")
    return comment


def find_own_remark(history: RoomHistory, id: str, person: str | None) -> Message | Move | None:
    """Return a person's comment or their twin's move, from any round. A `person` of None stands for anybody."""
    for comment in history.get_submissions().select(Message):
        if comment.id == id and person in (None, comment.person):
            return comment
    for record in reversed(history.rounds):
        for move in (*record.moves, *_list_announcements(record)):
            if move.id == id and move.speaker != MEDIATOR and person in (None, move.speaker):
                return move
    return None


def _list_announcements(record: RoundRecord) -> Iterator[Move]:
    """A change of mind is not journaled as a move, but is shown and withdrawn like one."""
    for person, position in record.positions.items():
        for change in position.changes:
            yield Move(id=derive_change_id(person, change), speaker=person, kind="answer", evidence=change.reasons)


def write_withdrawal(remark: Message | Move) -> Withdrawal:
    """Return the withdrawal of a remark by its author. For a move, it covers all that the move rests on."""
    if isinstance(remark, Message):
        return Withdrawal(person=remark.person, remark=remark.id)
    return Withdrawal(person=remark.speaker, remark=remark.id, sources=remark.evidence)


def build_remark_drafts(history: RoomHistory, remark: Message | Withdrawal, clock: Clock) -> list[Draft]:
    """Build the event of a comment or withdrawal, unless the room has it. Raises RequestError (409)."""
    if isinstance(remark, Message):
        name, is_stored = remark.id, remark.id in history.said_at
    else:
        name = derive_id("withdrawal", remark.person, remark.remark, *remark.sources).hex
        is_stored = remark in history.get_config().proposal.withdrawals
    return [] if is_stored else build_submission_drafts(history, remark, name, clock)
