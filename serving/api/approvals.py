"""A planner's request for approval: a proposal whose room puts itself to the people, unless its check stops it."""

from copy import replace
from typing import override

from pydantic import ConfigDict, Field, field_validator

from parley.identity import ProjectId
from parley.rooms.config import shorten_title
from parley.rooms.submissions import ProposalSubmitted
from serving.api.operation import operation, route
from serving.api.plans import PlanIn, open_planner_room
from serving.api.reports import RoomReport, get_room
from serving.api.rooms import WaitSeconds
from serving.api.schema import FreeText, Schema, ShortText
from serving.auth.access import Access
from serving.auth.rules import in_project
from serving.services import Services


class ApprovalIn(Schema):
    """What a planner is about to do."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"project": "bbq", "intention": "Sort the menu A-Z."}]})
    project: ProjectId
    intention: ShortText = Field(description="In plain words, with any cost. The plan gets it as it is.")
    diff: FreeText = Field("", max_length=20_000, description="The change that `intention` sums up, or its main part.")

    @field_validator("intention")
    @classmethod
    def _require_words(cls, intention: str) -> str:
        """Reject an intention that says nothing."""
        if not intention.strip():
            raise ValueError("say in words what you intend, also beside a diff")
        return intention


class _Proposal(PlanIn):
    """An intention as a proposal, under its first words."""

    asks_approval = True
    title: str
    diff: str

    @override
    def to_submission(self) -> ProposalSubmitted:
        return replace(super().to_submission(), diff=self.diff)


@route("POST /approvals", errors=[400, 404, 409], core=True)
@operation(in_project("body.project"), limit="rooms")
async def request_approval(
    services: Services, access: Access, body: ApprovalIn, wait_s: WaitSeconds = 35, idempotency_key: str | None = None
) -> RoomReport:
    """Ask whether you may do something: the `answer` is `go`, `wait` or `stop`, with `advice`.

    The twins check it. Unless that stops it, those people are asked whose twins have not settled it, also if the
    check outlasts this request. GET /rooms/{id} has the current `answer`. Without an LLM: 409.
    Repeating a request with the same `Idempotency-Key` returns the same room.
    """
    proposal = _Proposal(project=body.project, title=shorten_title(body.intention), text=body.intention, diff=body.diff)
    config = await open_planner_room(proposal, services, access, idempotency_key)
    return await get_room(services, access, config.question.room, wait_s=wait_s)
