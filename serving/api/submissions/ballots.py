"""A vote as the API takes it, and the verdicts with which a newcomer's ballot is filled in."""

import asyncio
from collections.abc import Sequence
from contextlib import suppress
from typing import Annotated, Self

from pydantic import ConfigDict, Field, model_validator

from actors.representing.representative import Representative
from negotiation.commands import CastVote
from parley.errors import LlmError, RequestError, VoteError
from parley.identity import Title
from parley.options import Option, make_option
from parley.rooms.public_poll import Answer
from parley.rooms.question import RoomQuestion
from parley.rooms.requests import MAX_LISTS
from parley.rooms.verdicts import TwinVerdicts
from serving.api.schema import FreeText, Schema
from serving.services import Services

_PREDICTION_TIMEOUT_S = 20


class VoteIn(Schema):
    """A person's own vote: a filled ballot, or a favourite and scores by option ID or label.

    Omitted options keep the twin's verdicts.
    """

    model_config = ConfigDict(json_schema_extra={"examples": [{"option": "Pizza", "why": "I had sushi all week."}]})
    option: FreeText | None = Field(None, max_length=3_000, description="Gets 5 points; its rivals get at most 2.5.")
    scores: dict[str, Annotated[float, Field(ge=0, le=5)]] = Field({}, max_length=512)
    answers: dict[str, Answer] = Field(
        {}, max_length=512, description="The ballot, by option ID or label. They score 5, 3 and 0; see also `in_doubt`."
    )
    ideas: dict[str, Annotated[Title, Field(max_length=100)]] = Field(
        {}, max_length=MAX_LISTS, description="A new option by list name."
    )
    accepted: list[str] = Field(
        [], max_length=512, description="The IDs of the ballot's other options, on which your twin's marks look right."
    )
    why: FreeText | None = Field(None, max_length=2_000, description="For your twin only, unless you set `post_why`.")
    post_why: bool = Field(default=False, description="Also post `why` as a comment, with your name.")

    @model_validator(mode="after")
    def _require_one_form(self) -> Self:
        """Require a favourite or scores, or else a filled ballot, but not both."""
        forms = bool(self.answers or self.ideas or self.accepted) + bool(self.option is not None or self.scores)
        if forms != 1:
            raise ValueError("give an option or scores, or else a ballot's answers or ideas")
        return self

    async def read(self, person: str, question: RoomQuestion, services: Services) -> CastVote:
        """Return it as this person's vote on a question, with the facts of their ideas."""
        options = await _read_ideas(list(self.ideas.values()), person, question, services)
        ideas = dict(zip(self.ideas, options, strict=True))
        return CastVote(person, ideas=ideas, **self.model_dump(exclude={"ideas"}))


async def _read_ideas(
    labels: Sequence[str], person: str, question: RoomQuestion, services: Services
) -> Sequence[Option]:
    """Return an option for each label, read in its person's zone. If that fails, it has no facts, so voting works."""
    if labels:
        with suppress(LlmError, RequestError):
            timezone = (await services.adapters.registry.get_person(person)).timezone
            parsed = await services.parser.parse_options(question.text, labels, question.asked_at, timezone)
            return parsed.move_days(question.zone).options
    return list(map(make_option, labels))


async def predict_verdicts(services: Services, uid: str, question: RoomQuestion) -> TwinVerdicts | None:
    """Ask a person's twin to judge a question's options. None if it is unavailable or slow, so that voting works."""
    try:
        return await asyncio.wait_for(
            services.twin(uid).call(Representative.preview_verdicts, question), _PREDICTION_TIMEOUT_S
        )
    except VoteError, TimeoutError:
        return None
