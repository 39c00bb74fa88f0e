"""Builds the ballot that a person fills in, and reads their vote from it."""

from typing import Annotated, Self

from pydantic import ConfigDict, Field, model_validator

from negotiation.messages import write_comment
from negotiation.people.ballot_form import BallotAnswer, BallotForm, CardAnswer, mark_mediated
from negotiation.people.ballot_paper import BallotPaper
from negotiation.state import RoomHistory
from negotiation.visibility import Reader, Visibility
from parley.errors import RequestError
from parley.identity import Title
from parley.rooms.debate import Message
from parley.rooms.outcomes import Question
from parley.rooms.submissions import CandidateAnswer, Submission, Vote
from serving.api.schema import FreeText, Schema


class VoteIn(Schema):
    """A person's own vote: a filled ballot, or a favourite and scores by option ID or label.

    Omitted options keep the twin's scores.
    """

    model_config = ConfigDict(json_schema_extra={"examples": [{"option": "Pizza", "why": "I had sushi all week."}]})
    option: FreeText | None = Field(None, max_length=3_000, description="Gets 5 points; its rivals get at most 2.5.")
    scores: dict[str, Annotated[float, Field(ge=0, le=5)]] = Field({}, max_length=512)
    answers: dict[str, dict[str, BallotAnswer]] = Field(
        {}, description="The ballot, by issue name and option ID. They score 5, 3 and 0; see also `in_doubt`."
    )
    ideas: dict[str, Annotated[Title, Field(max_length=100)]] = Field({}, description="A new option by issue name.")
    proposal: CardAnswer | None = Field(None, description="On the mediator's proposal. `cannot` is a veto.")
    proposal_id: str | None = Field(None, max_length=128, description="That of the ballot. If it was replaced: 409.")
    version: int | None = Field(None, description="That of the ballot. If the options have been edited since: 409.")
    why: FreeText | None = Field(None, max_length=2_000, description="For your twin only, unless you set `post_why`.")
    post_why: bool = Field(default=False, description="Also post `why` as a comment, with your name.")
    reopen: bool = Field(default=False, description="If the room is closed, reopen it. See `may_reopen`.")

    @model_validator(mode="after")
    def _require_one_form(self) -> Self:
        """Require a favourite or scores, or else a filled ballot, but not both. An answer to the proposal is enough."""
        forms = bool(self.answers or self.ideas) + bool(self.option is not None or self.scores)
        if forms > 1 or not (forms or self.proposal):
            raise ValueError("give an option or scores, or else a ballot's answers, ideas or proposal")
        return self


def build_ballot_paper(history: RoomHistory) -> BallotPaper:
    """Return the issues and options on which people can vote now.

    They come from the latest count that has options for the current issues. Without one, there are only the issues.
    """
    proposal = history.get_config().proposal
    for record in reversed(history.completed_rounds):
        if record.options and history.get_config(record).proposal.issues == proposal.issues:
            options = () if history.is_withheld(record) else record.options  # combinations follow from the votes
            shown = Visibility(history, Reader(insider=True))
            issues = [shown.restrict_issue(issue) for issue in history.build_proposal(record).issues]
            return BallotPaper(issues, list(filter(shown.publish_option, options)))
    return BallotPaper(proposal.issues, ())


def build_ballot_form(history: RoomHistory, person: str) -> BallotForm:
    """Return the form on which a person marks the room's current options."""
    return BallotForm(history.get_config().proposal, build_ballot_paper(history).issues, person)


def check_version(history: RoomHistory, version: int | None) -> None:
    """Raise RequestError (409) if the room's options were edited since this `version` of its ballot. None passes."""
    if version not in (None, history.get_submissions().version):
        raise RequestError("The options have changed since you opened the ballot.", 409, "Reload it, and vote again.")


def check_answer(history: RoomHistory, question: Question, answer: Submission) -> None:
    """Raise RequestError (409) if an answer favours an option that has gone since its question was asked.

    A refusal passes, because a veto stays with its time or label.
    """
    asked_about = history.consents.get_version(question.id)
    removed = history.consents.compare(asked_about, history.get_submissions().version).removed
    marks = answer.marks if isinstance(answer, Vote | CandidateAnswer) else ()
    if any(mark.is_in_favour and mark.target in removed for mark in marks):
        raise RequestError("The options have changed since you were asked.", 409, "Reload the ballot, and vote there.")


def parse_vote(history: RoomHistory, uid: str, body: VoteIn) -> tuple[Vote, BallotPaper]:
    """Convert a request to a person's vote, and return it with the issues and options that it refers to.

    Raises RequestError if the options or the mediator's proposal have changed (409), or the vote does not fit (422).
    """
    paper = build_ballot_paper(history)
    version = history.get_submissions().version
    check_version(history, body.version)

    if body.answers or body.ideas:
        form = build_ballot_form(history, uid)
        vote = form.parse(body.answers, body.ideas)
        paper = BallotPaper(form.issues, paper.options)
    else:
        vote = paper.parse_vote(uid, body.option, body.scores)

    if body.proposal:
        if paper.mediated is None or body.proposal_id not in (None, paper.mediated.id):
            raise RequestError("That proposal is not on the ballot.", 409, "Reload the ballot, and vote again.")
        vote = vote.replace(marks=[*vote.marks, *mark_mediated(paper.mediated.id, body.proposal)])
    return vote.replace(version=version), paper


def parse_posted_reason(history: RoomHistory, uid: str, body: VoteIn) -> Message | None:
    """Return a vote's reason as a comment, or None unless it has one and `post_why`. Raises RequestError (409, 422)."""
    reason = (body.why or "").strip()
    return write_comment(history, uid, reason) if body.post_why and reason else None
