"""A planner's request for approval: a proposal whose room puts itself to the people, unless its check stops it."""

from copy import replace
from itertools import count
from typing import override

from pydantic import ConfigDict, Field, field_validator

from negotiation.debate.approval import answer_request, is_remembered, needs_new_check
from negotiation.view import RoomView
from parley.identity import ProjectId, derive_id, room_address
from parley.plan import Decision, ProjectPlan
from parley.rooms.config import shorten_title
from parley.rooms.public_debate import EndedLine
from parley.rooms.submissions import ProposalSubmitted
from serving.api.operation import operation, route
from serving.api.planner_checks import require_check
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
    intention: ShortText = Field(description="In plain text, with any cost. The plan gets it as it is.")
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
        return replace(super().to_submission(), diff=self.diff, is_intention=True)


@route("POST /approvals", errors=[400, 404, 409], core=True)
@operation(in_project("body.project"), limit="rooms")
async def request_approval(
    services: Services, access: Access, body: ApprovalIn, wait_s: WaitSeconds = 35, idempotency_key: str | None = None
) -> RoomReport:
    """Ask whether you may do something: the `answer` is `go`, `wait` or `stop`, with `advice`.

    The twins check it. Unless that stops it, those people are asked whose twins have not settled it, also if the
    check outlasts this request. GET /rooms/{id} has the current `answer`. Without an LLM: 409.
    A repeat of an intention and its diff is the same request, with or without an `Idempotency-Key`: while that is open,
    for a day after its answer, and while its line stands, unless it is a one-off change.
    """
    proposal = _Proposal(project=body.project, title=shorten_title(body.intention), text=body.intention, diff=body.diff)
    text = proposal.to_submission()
    fingerprint = text.fingerprint
    plan = await services.adapters.plans.load(body.project)
    now = services.adapters.clock.now()
    for decision in plan.decisions:
        if decision.request == fingerprint and is_remembered(None, decision, now):
            return await _report_adopted(body.project, decision, services, access)

    room, view = await _find_room(body.project, text, plan, services)
    if view is None:
        await open_planner_room(room, proposal, services, access)
    elif needs_new_check(view.debate):
        await require_check(view.config, services, access)
        await services.rooms.submit(room, text, key=f"repeat:{view.version}")
    return await get_room(services, access, room, wait_s=wait_s)


async def _find_room(
    project: str, text: ProposalSubmitted, plan: ProjectPlan, services: Services
) -> tuple[str, RoomView | None]:
    """Return the ID of the room that a request repeats, with that room, or else the ID of the one to open for it.

    The IDs count the requests with this text, so that two which arrive at once open one room.
    """
    rooms = (derive_id("request", project, text.fingerprint, number).hex[:16] for number in count())
    while True:
        room = next(room for room in rooms if plan.find_decision(room) is None)
        view = await services.rooms.find(room)
        if view is None and not await services.adapters.journal.is_erased(room_address(room)):
            return room, None

        debate = view.debate if view else None
        latest = debate and debate.planner_proposal  # After a revision, its answer is about other words.
        if (
            latest
            and latest.fingerprint == text.fingerprint
            and is_remembered(debate, None, services.adapters.clock.now())
        ):
            return room, view


async def _report_adopted(project: str, decision: Decision, services: Services, access: Access) -> RoomReport:
    """Answer the repeat of a request that was adopted. The plan knows that also if its room was deleted."""
    approval = dict(answer_request(None, decision, is_repeat=True))
    if decision.has_room:
        return replace(await get_room(services, access, decision.room_id), **approval)

    title = decision.title
    report = RoomReport(
        room_id=decision.room_id,
        project=project,
        title=title,
        question=title,
        mode="debate",
        status="closed",
        result=title,
    )
    ended = [EndedLine(id=line.id, text=line.text) for line in decision.lines if line.state == "ended"]
    return replace(report, outcome="decided", challenged_in=decision.challenged_in, ended=ended, **approval)
