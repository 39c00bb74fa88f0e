"""A person's own votes, and their answers to a room's questions."""

from typing import Annotated, Self

from pydantic import ConfigDict, Field, model_validator

from negotiation.cards import parse_ratings, read_ratings
from negotiation.people.ballot_form import CardAnswer
from negotiation.people.ballot_paper import SKIP_CARD
from negotiation.state import RoomHistory
from parley.errors import RequestError
from parley.rooms.outcomes import Question
from parley.rooms.submissions import Submission
from serving.api.operation import operation, route
from serving.api.rooms import load_history, load_own_room, load_room_events
from serving.api.schema import FreeText, Schema, Uid
from serving.api.submissions.ballots import VoteIn, build_ballot_paper, check_answer, parse_posted_reason, parse_vote
from serving.api.submissions.recording import SubmissionOut, submit
from serving.api.submissions.seats import seat_member
from serving.api.submissions.stale_limits import settle_stale_limits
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
        "",
        max_length=300,
        description="One of the question's `answers` or, if it has none, a comma-separated list. "
        "A `rating` question also takes one rating for each part, in their order: `yes, no, 3`.",
    )
    ratings: dict[str, CardAnswer | Annotated[float, Field(ge=0, le=5)]] = Field(
        {},
        description="Instead, for a `rating` question: by the label of each part. They count as a vote by hand. "
        "`cannot` rules an option out as impossible for the person.",
    )

    @model_validator(mode="after")
    def _check_one_is_given(self) -> Self:
        """Require either `answer` or `ratings`, but not both."""
        if bool(self.answer) == bool(self.ratings):
            raise ValueError("give either an answer or ratings")
        return self


@route("PUT /rooms/{id}/votes/{uid}", status=202, errors=[404, 409], core=True)
@operation(is_self("uid") & in_room("id"))
async def cast_vote(services: Services, access: Access, id: Uid, uid: Uid, body: VoteIn) -> SubmissionOut:
    """Vote in person, while the room is open. The vote replaces your twin's and any earlier one of yours.

    Unless the poll is `secret`, everybody in the room sees it, with your name.
    """
    history = await load_room_to_vote(uid, id, services, body)
    vote, paper = parse_vote(history, uid, body)
    reopener = access if body.reopen else None
    comment = parse_posted_reason(history, uid, body)
    return await submit(vote, history, services, body.why or "", paper, reopener, comment)


async def load_room_to_vote(person: str, id: str, services: Services, vote: VoteIn) -> RoomHistory:
    """Return the history of a room in which a person is about to vote. Raises RequestError (404, 409).

    A new member first gets a seat. If they have to wait for one, their `vote` is kept.
    """
    history = await load_history(id, services)
    config = history.get_config()
    registry = services.adapters.registry
    if config.admits(person) and config.proposal.project in await registry.get_memberships(person):
        await seat_member(person, id, services, is_approved=False, vote=vote)

    if person not in config.proposal.participants:
        history = (await load_own_room(person, id, services)).history
    if person in history.get_config().removed:
        raise RequestError(f"{person} is not a voter in this room.", 409, "Ask its organiser for another room.")
    return history


@operation(is_self("uid") & in_room("id"))
async def answer_room(services: Services, access: Access, id: Uid, uid: Uid, body: AnswerIn) -> SubmissionOut:
    """Answer a room's question, or change an answer. This reopens a closed room."""
    history = (await load_own_room(uid, id, services)).history
    asked = body.question.removeprefix(f"{id}:")
    if history.find_question(asked) is None:  # It may be the card of a superseded count.
        history = RoomHistory(await load_room_events(id, services, with_past=True))
    question = history.find_question(asked)
    if question is None or question.person != uid:
        raise RequestError(f"{uid} was asked no such question.", 404, f"See GET /people/{uid}/questions.")

    answer = _parse_answer(history, question, body)
    check_answer(history, question, answer)
    submitted = await submit(answer, history, services)
    await settle_stale_limits(question, body.answer, services)
    return submitted


def _parse_answer(history: RoomHistory, question: Question, body: AnswerIn) -> Submission:
    """Return the submission for an answer: a vote, if it rates the parts of a card. Raises RequestError (409, 422)."""
    if body.ratings or (question.kind == "rating" and body.answer.strip().casefold() != SKIP_CARD):
        return parse_ratings(history, question, body.ratings or read_ratings(question, body.answer))
    return build_ballot_paper(history).parse_answer(question, body.answer)
