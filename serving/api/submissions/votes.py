"""A person's own votes, and their answers to a room's questions."""

from pydantic import ConfigDict, Field

from negotiation.commands import AnswerQuestion
from negotiation.debate.commands import Agree, Object
from negotiation.room_state.seats import NotSeated
from parley.identity import RoomId
from parley.rooms.debate import MAX_MESSAGE_LENGTH
from parley.rooms.submissions import LimitAnswered
from serving.api.operation import operation, route
from serving.api.rooms import SubmissionOut, load_own_room, require_in_person
from serving.api.schema import FreeText, Schema, Uid
from serving.api.submissions.ballots import VoteIn
from serving.api.submissions.seats import seat_member
from serving.api.submissions.stale_limits import update_stale_limits
from serving.api.unnamed_rooms import reconsider
from serving.auth.access import Access
from serving.auth.rules import in_room, is_self
from serving.services import Services


class AnswerIn(Schema):
    """An answer to a question."""

    model_config = ConfigDict(
        json_schema_extra={"examples": [{"question": "4f2a9c0e7b1d3a58:5d41402abc4b2a76", "answer": "yes"}]}
    )
    question: str = Field(pattern=r"^[a-z0-9_:-]{1,200}$", description="Its ID in GET /people/{uid}/questions.")
    answer: FreeText = Field(
        min_length=1,
        max_length=MAX_MESSAGE_LENGTH,
        description="One of the question's `answers` or, if it has none, a comma-separated list. "
        "A `private` question of the mediator also takes your own words.",
    )
    tell_group: bool = Field(default=False, description="Post those words. Otherwise only the mediator reads them.")


class AnswerOut(SubmissionOut):
    """An accepted answer."""

    room_id: RoomId | None = Field(None, description="The room in which it has a decision reconsidered, if any.")


class AgreementIn(Schema):
    """What a person agrees to."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"proposal": "5d41402abc4b2a76b9719d911017c592"}]})
    proposal: str = Field(max_length=128, description="The ID of the proposal that you have read.")


class ObjectionIn(Schema):
    """A person's objection."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"text": "Friday is too early. Saturday would do."}]})
    text: FreeText = Field(min_length=1, max_length=MAX_MESSAGE_LENGTH, description="What is wrong, or what would do.")
    proposal: str | None = Field(None, max_length=128, description="The ID of the one that you have read.")
    private: bool = Field(default=False, description="Only the mediator reads it. Otherwise it is your comment.")
    veto: bool = Field(default=False, description="The proposal is not possible for you.")


@route("PUT /rooms/{id}/agreements/{uid}", status=202, errors=[404, 409], core=True)
@operation(is_self("uid") & in_room("id"))
async def agree(services: Services, access: Access, id: Uid, uid: Uid, body: AgreementIn) -> SubmissionOut:
    """Say yes to the proposal of a debate. If it has changed, or the room is a poll: 409.

    It lifts no veto or doubt, and holds only for this proposal. The others see how many agree, but not who.
    It reopens a room that closed undecided.
    """
    await _prepare_answer(uid, id, services, access)
    receipt = await services.rooms.submit(id, Agree(uid, body.proposal))
    return SubmissionOut(id=receipt.id)


@route("PUT /rooms/{id}/objections/{uid}", status=202, errors=[404, 409], core=True)
@operation(is_self("uid") & in_room("id"), limit="comments")
async def object_to_proposal(services: Services, access: Access, id: Uid, uid: Uid, body: ObjectionIn) -> SubmissionOut:
    """Say no to the proposal of a debate, and why. If it has changed, or the room is a poll: 409.

    You count against every revision, until you agree or leave it to your twin. Your twin learns from your words, and a
    pass follows after a short pause.
    """
    await _prepare_answer(uid, id, services, access)
    objection = Object(uid, body.text, body.proposal, is_private=body.private, is_veto=body.veto)
    receipt = await services.rooms.submit(id, objection)
    return SubmissionOut(id=receipt.id)


@route("PUT /rooms/{id}/votes/{uid}", status=202, errors=[404, 409], core=True)
@operation(is_self("uid") & in_room("id"))
async def cast_vote(services: Services, access: Access, id: Uid, uid: Uid, body: VoteIn) -> SubmissionOut:
    """Vote in person, in place of your twin's vote and any earlier one. That reopens an undecided poll.

    Unless the poll is `secret`, everybody in the room sees it, with your name.
    """
    config = (await services.rooms.view(id)).config
    if body.ideas:  # An LLM may have to read them.
        await access.spend("comments")
    command = await body.read(uid, config.question, services)
    try:
        receipt = await services.rooms.submit(id, command)
    except NotSeated:
        if not await _may_seat_self(uid, id, services):
            raise
        await seat_member(uid, id, services, is_approved=False)
        receipt = await services.rooms.submit(id, command)
    return SubmissionOut(id=receipt.id)


async def _prepare_answer(person: str, room: str, services: Services, access: Access) -> None:
    """Check that the caller may answer a proposal for a person, and give a new member their seat."""
    await require_in_person(room, services, access)
    if await _may_seat_self(person, room, services):
        await seat_member(person, room, services, is_approved=False)


async def _may_seat_self(person: str, room: str, services: Services) -> bool:
    """Return whether a person is a new member of a room's project, and the room was opened for all members."""
    config = (await services.rooms.view(room)).config
    return config.admits(person) and config.question.project in await services.adapters.registry.get_memberships(person)


@operation(is_self("uid") & in_room("id"))
async def answer_room(services: Services, access: Access, id: Uid, uid: Uid, body: AnswerIn) -> AnswerOut:
    """Answer a room's question, or change an answer.

    One about a limit reopens an undecided room. If a decision is not possible for you, a new room takes it up.
    """
    await require_in_person(id, services, access)
    asked = body.question.removeprefix(f"{id}:")
    question = (await load_own_room(uid, id, services)).own.find_question(asked)
    receipt = await services.rooms.submit(id, AnswerQuestion(uid, asked, body.answer, body.tell_group))
    if question:
        await update_stale_limits(question, body.answer, services)

    is_refusal = isinstance(receipt.submission, LimitAnswered) and not receipt.submission.is_possible
    return AnswerOut(id=receipt.id, room_id=await reconsider(id, uid, services, access) if is_refusal else None)
