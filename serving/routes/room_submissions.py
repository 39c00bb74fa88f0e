"""What people hand in to a room, at any time: a vote, an answer, a correction. Each makes it count again."""

import asyncio
from typing import Annotated, Self

from fastapi import APIRouter
from pydantic import ConfigDict, Field, model_validator

from negotiation.charter import corrected_issues
from negotiation.framing.understanding import Understanding, understanding_of
from negotiation.history import History
from negotiation.people.submissions import BallotPaper, Submission
from parley.errors import RequestError
from parley.identity import derived_id, new_transaction
from parley.outcomes import Question
from serving.access.guard import TheAccess
from serving.api.dependencies import Replica
from serving.api.room_shapes import IssueIn
from serving.api.shapes import Shape, Words
from serving.background.hosts import start_room
from serving.background.recounts import handed_in
from serving.learning.votes import vote_drafts, withdrawal_drafts
from serving.routes.people import TheReplica, Uid, member
from serving.routes.rooms import issue_requests, room_episodes

router = APIRouter(prefix="/rooms/{id}", tags=["rooms"], responses={404: {}})

MOST_SUBMISSIONS = 50
"""Of one kind, by one person, in one room."""


class VoteIn(Shape):
    """Options and candidates are named by id or by label. What is left out stays as the twin sees it."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"option": "Pizza", "why": "I had sushi all week."}]})
    option: Words | None = Field(None, max_length=3_000, description="gets 5 points, its rivals at most 2.5")
    scores: dict[str, Annotated[float, Field(ge=0, le=5)]] = Field({}, max_length=512)
    why: Words | None = Field(None, max_length=2_000, description="for one's own twin; the room does not hear it")

    @model_validator(mode="after")
    def _says_something(self) -> Self:
        if self.option is None and not self.scores:
            raise ValueError("give an option, or scores")
        return self


class RoomAnswerIn(Shape):
    model_config = ConfigDict(json_schema_extra={"examples": [{"question": "5d41402abc4b2a76", "answer": "yes"}]})
    question: str = Field(max_length=64, description="its id")
    answer: Words = Field(min_length=1, max_length=300, description="one of its answers; if it has none: a, b, c")


class UnderstandingIn(Shape):
    model_config = ConfigDict(
        json_schema_extra={
            "examples": [{"issues": [{"name": "film", "options": [{"label": "Up"}, {"label": "Heat"}]}]}]
        }
    )
    issues: list[IssueIn] = Field([], max_length=8, description="all of them, as they were meant; left out: confirmed")


class SubmissionOut(Shape):
    id: str = Field(description="in the journal; it has been counted when the room's phase is `done` again")


@router.put("/understanding", status_code=202, responses={400: {}, 409: {}})
async def correct_understanding(
    id: Uid, body: UnderstandingIn, replica: TheReplica, access: TheAccess
) -> Understanding:
    """Confirm how the question was understood, or correct it. For who opened the room, and the project's planners."""
    history = History(await room_episodes(id, replica))
    charter, caller = history.charter(), access.caller
    opened_it = caller.person is not None and caller.person == charter.opened_by
    if not (caller.owner or opened_it or charter.proposal.project in caller.plans):
        raise RequestError("This is another's question.", 403, "Ask who opened the room, or open one of your own.")
    for person in charter.proposal.participants if body.issues else ():  # no new question to who has left
        await member(replica, person, charter.proposal.project)
    issues = corrected_issues(charter, issue_requests(body.issues)) if body.issues else ()
    await _hand_in(Submission(kind="understanding", issues=issues), history, replica)
    charter = charter.with_issues(issues, "planner") if issues else charter
    return understanding_of(charter.proposal, charter.read_by)


@router.put("/votes/{uid}", status_code=202, responses={409: {}})
async def cast_vote(id: Uid, uid: Uid, body: VoteIn, replica: TheReplica) -> SubmissionOut:
    """Vote in person, before one's twin or after it. The vote takes the place of the twin's and of an earlier one."""
    history = await _room_of(uid, id, replica)
    if not history.charter().elects(uid):
        raise RequestError(f"{uid} is not of this room's electorate.", 409, "Ask its planner for another room.")
    return await _hand_in(_paper(history).vote(uid, body.option, body.scores), history, replica, body.why or "")


@router.get("/questions/{uid}")
async def room_questions(id: Uid, uid: Uid, replica: TheReplica) -> list[Question]:
    """What the room would like to know of this person now."""
    return (await _room_of(uid, id, replica)).open_questions(uid)


@router.post("/answers/{uid}", status_code=202, responses={409: {}})
async def answer_room(id: Uid, uid: Uid, body: RoomAnswerIn, replica: TheReplica) -> SubmissionOut:
    """Answer a question of the room, also after its deadline, or once more."""
    history = await _room_of(uid, id, replica)
    question = history.questions(*history.sheets).get(body.question)
    if question is None or question.person != uid:
        raise RequestError(f"{uid} was asked no such question.", 404, f"See GET /rooms/{id}/questions/{uid}.")
    return await _hand_in(_paper(history).answer(question, body.answer), history, replica)


@router.post("/recount", status_code=202, responses={409: {}})
async def recount_room(id: Uid, replica: TheReplica) -> SubmissionOut:
    """Count again with all that the twins know by now. A corrected memory needs no such call."""
    return await _hand_in(Submission(kind="recount"), History(await room_episodes(id, replica)), replica)


async def _room_of(person: str, room: str, replica: Replica) -> History:
    history = History(await room_episodes(room, replica))
    if person not in history.charter().proposal.participants:
        raise RequestError(f"{person} takes no part in this room.", 404, f"Its participants: GET /rooms/{room}.")
    return history


def _paper(history: History) -> BallotPaper:
    """Of the last count that had options; of the charter alone before that, and after a correction."""
    asked = history.charter().proposal
    for sheet in reversed(history.sheets):
        if sheet.options and history.charter(sheet).proposal == asked:
            return BallotPaper(history.proposal(sheet).issues, sheet.options)
    return BallotPaper(asked.issues, ())


async def _hand_in(submission: Submission, history: History, replica: Replica, why: str = "") -> SubmissionOut:
    """The same again is a retry, and changes nothing. The person's twin learns from it, and from `why`."""
    by_them = [(id, each) for id, each in history.heard().items() if each.person == submission.person]
    earlier = [(id, each) for id, each in by_them if each.kind == submission.kind]
    if earlier and earlier[-1][1] == submission and (submission.kind != "recount" or history.has_news):
        return SubmissionOut(id=earlier[-1][0])
    if history.ratified and history.charter().has_erased_people:
        raise RequestError(
            "A participant was erased: the verdict stays as it is.", 409, "Open a new room: POST /rooms."
        )
    if len(earlier) >= MOST_SUBMISSIONS:
        raise RequestError(f"This room has heard that {MOST_SUBMISSIONS} times.", 409, "Open a new one: POST /rooms.")
    name = derived_id("submission", str(len(earlier)), submission.model_dump_json()).hex
    draft = handed_in(submission, name, history, replica.adapters.clock)
    paper = _paper(history)
    proposal = history.charter().proposal.model_copy(update={"issues": tuple(paper.issues)})
    learned = await vote_drafts(replica, submission, proposal, paper.options, why)
    if earlier and submission.kind == "vote":
        learned += await withdrawal_drafts(replica, earlier[-1][1], submission, proposal, paper.options)
    await replica.adapters.journal.append([draft, *learned], new_transaction())
    await asyncio.to_thread(start_room, replica.settings, history.charter().proposal.room)
    return SubmissionOut(id=str(draft.id))
