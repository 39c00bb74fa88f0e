"""Operations to read, send and discard the position that a twin drafts for its person."""

from negotiation.drafts import build_position, build_topic, choose_text, find_position
from parley.drafts import DraftTopic

from actors.twin import Twin
from negotiation.lifecycle import takes_position
from negotiation.state import RoomHistory
from serving.auth.access import Access
from serving.auth.rules import in_room, is_self
from serving.replica import Replica
from serving.schemas.base import Uid
from serving.schemas.drafts import OwnDraft, PositionIn
from serving.schemas.rooms import SubmissionOut
from serving.services.operation import operation
from serving.services.room_submissions import submit
from serving.services.rooms import load_own_room


@operation(is_self("uid") & in_room("id"))
async def get_draft(replica: Replica, access: Access, id: Uid, uid: Uid, redraft: bool = False) -> OwnDraft:
    """Read the position that your twin has drafted for you, or the one that you sent.

    It is written when you first look. `redraft` asks for a new one, also after you have sent or discarded one.
    """
    history = (await load_own_room(uid, id, replica)).history
    topic, sent = build_topic(history, uid), find_position(history, uid)
    may_send, notice = takes_position(history, uid, replica.adapters.clock.now()), _write_notice(history, topic)
    if sent and not (redraft and may_send):
        return OwnDraft(status="sent", text=sent.text, may_send=may_send, notice=notice)
    if not may_send:
        return OwnDraft(status="off", may_send=False, notice="")
    if redraft:
        await access.spend("rooms")
    elif history.get_submissions().has_sent_position(uid):  # and has withdrawn it
        return OwnDraft(status="discarded", may_send=True, notice=notice)
    draft = await replica.twin(uid).call(Twin.read_draft, topic, redraft=redraft)
    status = "unsent" if draft.text else "empty"
    return OwnDraft(status=draft.absent or status, text=draft.text, may_send=True, notice=notice)


@operation(is_self("uid") & in_room("id"))
async def send_draft(replica: Replica, access: Access, id: Uid, uid: Uid, body: PositionIn) -> SubmissionOut:
    """Send your position under your name, as drafted or in your own words. It replaces your earlier one.

    Your first one reopens a room that the twins closed alone.
    """
    history = (await load_own_room(uid, id, replica)).history
    draft = await replica.twin(uid).call(Twin.recall_draft, history.get_config().proposal)
    text = choose_text(history, uid, body.text, draft)
    return await submit(build_position(history, uid, text, draft), history, replica)


@operation(is_self("uid") & in_room("id"))
async def discard_draft(replica: Replica, access: Access, id: Uid, uid: Uid) -> None:
    """Discard your twin's draft. A position that you have sent stays until you withdraw it."""
    history = (await load_own_room(uid, id, replica)).history
    await replica.twin(uid).call(Twin.discard_draft, history.get_config().proposal.project, id)


def _write_notice(history: RoomHistory, topic: DraftTopic) -> str:
    sentences = ["Everybody in this room sees what you send, with your name."]
    if history.is_secret:
        sentences.append("Your vote stays secret, but your words may give it away.")
    if topic.idea_limits:
        prefixes = " or ".join(f"“{topic.format_prefix(issue)}”" for issue in topic.idea_limits)
        sentences.append(f"A line that begins with {prefixes} suggests an option, which the whole project can see.")
    if history.status == "closed":
        sentences.append("Sending reopens the vote.")
    return " ".join(sentences)
