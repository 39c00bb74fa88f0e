"""From a debate to a poll: switching a room that nobody has answered, and following one with a new room."""

from pydantic import ConfigDict

from negotiation.commands import SwitchMode
from parley.errors import RequestError
from parley.identity import fit_title
from parley.issues import Issue
from parley.issues.assignment import AssignmentIssue
from parley.issues.request import IssueRequest, OptionRequest
from parley.rooms.config import Mode
from parley.rooms.proposals import split_lines
from parley.rooms.public_debate import ShownProposal
from serving.api.operation import operation, route
from serving.api.rooms import RoomIn, RoomOut, SubmissionOut, load_room, open_room
from serving.api.schema import Schema, Uid
from serving.auth.access import Access
from serving.auth.rules import manages_room
from serving.services import Services


class ModeIn(Schema):
    """What kind of room it is to be."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"mode": "poll"}]})
    mode: Mode


@route("PUT /rooms/{id}/mode", status=202, errors=[404, 409])
@operation(manages_room("id"), limit="rooms")
async def switch_mode(services: Services, access: Access, id: Uid, body: ModeIn) -> SubmissionOut:
    """Turn a debate into a poll or back, before anybody has answered or while there is no proposal."""
    receipt = await services.rooms.submit(id, SwitchMode(body.mode))
    return SubmissionOut(id=receipt.id)


@route("POST /rooms/{id}/poll", status=202, errors=[400, 404, 409])
@operation(manages_room("id"), limit="rooms")
async def follow_with_poll(services: Services, access: Access, id: Uid, idempotency_key: str | None = None) -> RoomOut:
    """Open a poll on a debate's options and its proposal, among the same people. The debate stays as it is.

    Repeating a request with the same `Idempotency-Key` returns the same room.
    """
    view = await load_room(id, services, access)
    state = view.build_state()
    if state.debate is None:
        raise RequestError("This room is a poll already.", 409, "Reopen it, or ask its people another question.")

    config = view.config
    issues = [] if config.is_plan else list(map(_restate_issue, config.question.issues))
    if state.debate.proposal:
        issues = _add_proposal(issues, state.debate.proposal)
    poll = RoomIn(
        project=state.project,
        question=state.question,
        title=state.title,
        follows=id,
        mode="poll",
        issues=issues,
        period=config.question.period,
        optional=config.optional,
        wait_for_people=config.wait_for_people,
        expected=config.expected,
    )
    return await open_room(services, access, poll, idempotency_key)


def _restate_issue(issue: Issue) -> IssueRequest:
    """Return the request for an issue with the same options."""
    if isinstance(issue, AssignmentIssue):
        return IssueRequest(name=issue.name, kind=issue.kind, hours=issue.hours)

    options = []
    for candidate in issue.candidates:
        listed = candidate.original
        option = OptionRequest.from_text(listed.id, listed.label, listed.facts)
        options.append(option.replace(start=listed.start, end=listed.end, attributes=listed.attributes))
    return IssueRequest(name=issue.name, kind=issue.kind, options=tuple(options), goal=issue.goal)


def _add_proposal(issues: list[IssueRequest], proposal: ShownProposal) -> list[IssueRequest]:
    """Return the issues with a proposal: as a further option of a single choice, or else as a yes or no of its own."""
    details = [*split_lines(proposal.decision), *proposal.fact_lines]
    if len(issues) == 1 and issues[0].kind == "choice" and issues[0].options and issues[0].goal != "give_up":
        option = OptionRequest.from_text("proposal", f"The proposal: {proposal.headline}", details)
        return [issues[0].replace(options=(*issues[0].options, option))]

    answers = (OptionRequest.from_text("yes", "yes", details), OptionRequest(label="no"))
    name = fit_title(f"The proposal: {proposal.headline}", 200)
    return [*issues, IssueRequest(name=name, kind="yes_no", options=answers)]
