"""Check what people say or take back in a room, and build its events. Nothing here reads a store."""

from collections.abc import Iterator
from uuid import uuid4

from negotiation.changes_of_mind import derive_change_id
from negotiation.journal import build_submission_drafts
from negotiation.state import RoomHistory, RoundRecord
from parley.arguments import Comment, Withdrawal
from parley.ballots import Move
from parley.debate import MEDIATOR
from parley.errors import RequestError
from parley.identity import derive_id
from parley.journal import Draft
from parley.ports import Clock
from parley.text.credentials import has_credentials

MAX_COMMENTS = 50
"""The limit per person and room, including those that were withdrawn."""


def write_comment(
    history: RoomHistory, person: str, text: str, replies_to: str | None = None, key: str | None = None
) -> Comment:
    """Return a new comment, or the stored one of which this is a retry. The caller checks that its person has a seat.

    Args:
        replies_to: The ID of a remark that the person can see.
        key: An idempotency key. Without one, only a repetition of their latest comment is taken for a retry.

    Raises:
        RequestError: The text holds a credential (422), or the person has written too many comments (409).
    """
    if has_credentials(text):
        raise RequestError("This seems to contain a password, PIN or key.", 422, "Leave that out, or reword it.")
    proposal = history.get_config().proposal
    standing = [each for each in proposal.comments if each.person == person]
    if not key and standing and (standing[-1].text, standing[-1].replies_to) == (text, replies_to):
        return standing[-1]
    id = str(derive_id("comment", proposal.room, person, key or uuid4(), replies_to, text))
    written = sum(each.person == person for each in history.get_submissions().select(Comment))
    if written >= MAX_COMMENTS and id not in history.said_at:
        raise RequestError(f"You have written {MAX_COMMENTS} comments here.", 409, "Continue in a new room.")
    return Comment(id=id, person=person, text=text, replies_to=replies_to)


def find_own_remark(history: RoomHistory, id: str, person: str | None) -> Comment | Move | None:
    """Return a person's comment or their twin's move, from any round. A `person` of None stands for anybody."""
    for comment in history.get_submissions().select(Comment):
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


def write_withdrawal(remark: Comment | Move) -> Withdrawal:
    """Return the withdrawal of a remark by its author. For a move, it covers all that the move rests on."""
    if isinstance(remark, Comment):
        return Withdrawal(person=remark.person, remark=remark.id)
    return Withdrawal(person=remark.speaker, remark=remark.id, sources=remark.evidence)


def build_remark_drafts(history: RoomHistory, remark: Comment | Withdrawal, clock: Clock) -> list[Draft]:
    """Build the event of a comment or withdrawal, unless the room has it. Raises RequestError (409)."""
    if isinstance(remark, Comment):
        name, is_stored = remark.id, remark.id in history.said_at
    else:
        name = derive_id("withdrawal", remark.person, remark.remark, *remark.sources).hex
        is_stored = remark in history.get_config().proposal.withdrawals
    return [] if is_stored else build_submission_drafts(history, remark, name, clock)
