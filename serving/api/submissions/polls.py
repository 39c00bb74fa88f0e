"""Follow a debate with a poll, in a new room."""

from copy import replace

from parley.errors import RequestError
from parley.identity import fit_title
from parley.options import Facts
from parley.rooms.public_debate import ShownProposal
from parley.rooms.requests import ListRequest, OptionRequest, restate_decided, restate_list
from serving.api.operation import operation, route
from serving.api.rooms import RoomIn, RoomOut, load_room, open_room
from serving.api.schema import Uid
from serving.auth.access import Access
from serving.auth.rules import manages_room
from serving.services import Services

_MAX_DECISION_LENGTH = 3_700  # With its label, it fits into an option's text.


@route("POST /rooms/{id}/poll", status=202, errors=[400, 404, 409])
@operation(manages_room("id"), limit="rooms")
async def follow_with_poll(services: Services, access: Access, id: Uid, idempotency_key: str | None = None) -> RoomOut:
    """Open a poll on a debate's options and its proposal, among the same people. The debate stays as it is.

    The poll ends the lines of the plan that the debate was opened to change.
    Repeating a request with the same `Idempotency-Key` returns the same room.
    """
    view = await load_room(id, services, access)
    state = view.build_state()
    if state.debate is None:
        raise RequestError("This question is a poll already.", 409, "Ask its people another question.")

    config = view.config
    context = config.question.project_context
    lines = (await services.adapters.plans.load(state.project)).lines
    ends = [line for line in context.ends if line in lines and lines[line].state == "holds"]
    asked = config.question.lists
    lists = restate_decided(asked) if context.challenges and ends else list(map(restate_list, asked))
    proposal = view.debate.proposal
    if state.debate.proposal and proposal and not proposal.resolution.keeps_plan:  # The poll offers that anyway.
        lists = _add_proposal(lists, state.debate.proposal)
    members = (await services.adapters.registry.get_project(state.project)).members
    present = {*members, *await services.seats.list_welcome_guests(id)}
    expected = view.count_expected(present)
    poll = RoomIn(
        project=state.project,
        question=state.question,
        follows=id,
        mode="poll",
        lists=lists,
        ends=ends,
        period=config.question.period,
        optional=() if config.by_planner else [person for person in config.optional if person in present],
        wait_for_people=config.wait_for_people or config.has_planner,
        expected=expected and max(expected, 2),
    )
    if config.title:  # It may be longer than a caller's, so it is not validated.
        poll = poll.model_copy(update={"title": state.title})
    return await open_room(services, access, poll, idempotency_key)


def _add_proposal(lists: list[ListRequest], proposal: ShownProposal) -> list[ListRequest]:
    """Return the lists with a proposal: as a further option of a single choice, or else as a yes or no of its own."""
    label = fit_title(f"The proposal: {proposal.headline}", 200)
    decision = proposal.decision[:_MAX_DECISION_LENGTH]
    facts = Facts(**dict(proposal.facts))  # With every kind given, none is read again.
    if len(lists) == 1 and lists[0].kind == "choice" and lists[0].options:
        option = OptionRequest(text=f"{label}\n{decision}", facts=facts)
        return [replace(lists[0], options=(*lists[0].options, option))]

    yes = OptionRequest(text=f"Yes\n{decision}", facts=facts)
    return [*lists, ListRequest(name=label, kind="choice", options=(yes, "No"))]
