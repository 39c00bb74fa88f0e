"""A vote as the API takes it, and the ratings with which a newcomer's ballot is filled in."""

import asyncio
from typing import Annotated, Self

from pydantic import ConfigDict, Field, model_validator

from actors.twin import Twin
from negotiation.commands import CastVote
from negotiation.poll.ballot_form import BallotAnswer, Ratings
from parley.errors import VoteError
from parley.identity import Title
from parley.rooms.question import RoomQuestion
from serving.api.schema import FreeText, Schema
from serving.services import Services

_PREDICTION_TIMEOUT_S = 20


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
    version: int | None = Field(None, description="That of the ballot. If the options have been edited since: 409.")
    why: FreeText | None = Field(None, max_length=2_000, description="For your twin only, unless you set `post_why`.")
    post_why: bool = Field(default=False, description="Also post `why` as a comment, with your name.")
    reopen: bool = Field(default=False, description="If the room is closed, reopen it. See `may_reopen`.")

    @model_validator(mode="after")
    def _require_one_form(self) -> Self:
        """Require a favourite or scores, or else a filled ballot, but not both."""
        forms = bool(self.answers or self.ideas) + bool(self.option is not None or self.scores)
        if forms != 1:
            raise ValueError("give an option or scores, or else a ballot's answers or ideas")
        return self

    def to_command(self, person: str) -> CastVote:
        """Return it as this person's vote."""
        return CastVote(person, **self.model_dump(exclude={"reopen"}))


async def predict_ratings(services: Services, uid: str, question: RoomQuestion) -> Ratings:
    """Ask a person's twin to rate a question's candidates, and return the ratings by issue name and candidate ID.

    The result is empty if the twin is unavailable or too slow, so that voting still works.
    """
    listed = question.close(question.issues)
    try:
        ballot = await asyncio.wait_for(services.twin(uid).call(Twin.preview_ballot, listed), _PREDICTION_TIMEOUT_S)
    except (VoteError, TimeoutError):
        return {}
    return ballot.index_ratings()
