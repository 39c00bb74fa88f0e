"""Build the configuration of a new room, from a question or from a whole plan."""

from functools import partial
from statistics import mode

from negotiation.config import (
    DEADLINE_S,
    LLM_DEADLINE_S,
    RoomEnvironment,
    RoomRequest,
    build_room_config,
    make_parse_request,
)
from negotiation.context.reader import ContextReader, build_context, fit_prompt, inherit_context, list_decision_ids
from negotiation.parsing.interface import ParsedQuestion
from negotiation.parsing.offline.parser import split_proposal
from negotiation.plans.reading import parse_plan
from parley.context import UNCHECKED_DECISIONS, ContextSource
from parley.errors import RequestError
from parley.identity import parse_owner
from parley.issues.request import PlanRequest
from parley.rooms.config import RoomConfig
from parley.rooms.question import RoomQuestion
from parley.system.log import bind_scope
from serving.project_context import DecisionQuery, add_unnamed
from serving.readings import ReusingParser
from serving.services import Services

_MAX_CONTEXT_NOTES = 50


async def configure_room(room: str, request: RoomRequest, parser: ReusingParser, services: Services) -> RoomConfig:
    """Parse a question, and build the configuration of its room. Raises RequestError (400, 404, 422).

    `room` is the room's ID. If the question submits, revises or asks about a plan, the room reviews that plan.
    """
    environment = await _load_environment(room, request, services)
    parse_request = make_parse_request(request, environment)
    sources = await _load_sources(request, environment, services)
    with bind_scope(project=request.project):
        parsed = await parser.parse(parse_request.replace(context=fit_prompt(sources)))
    if parsed.intent != "decision":
        return await _configure_proposal(request, environment, parsed, parser, services)

    config = build_room_config(request, environment, parsed)
    if parsed.context is None:  # It did not fit beside the question, or no LLM read that.
        with bind_scope(project=request.project):
            read = await ContextReader(services.adapters.model).read(config.proposal, sources)
    else:
        read = build_context(config.proposal, sources, parsed.context)
    return config.replace(proposal=config.proposal.with_context(read))


async def configure_plan(
    room: str,
    request: RoomRequest,
    plan: PlanRequest,
    previous: RoomQuestion | None,
    services: Services,
    parser: ReusingParser | None = None,
) -> RoomConfig:
    """Parse a plan, and build the configuration of the room in which the twins review it.

    Raises RequestError (400, 404, 422).

    Args:
        room: The room's ID.
        previous: The question of the room that reviewed the plan's previous version, if this is a revision.
        parser: Carries the plan's reading from a preview to its room.
    """
    environment = await _load_environment(room, request, services)
    parse_request = make_parse_request(request, environment)
    read = partial(parse_plan, plan, model=services.adapters.model, previous=previous)
    if parser:
        parsed = await parser.reuse(parse_request, read, key=f"plan after {previous and previous.room}")
    else:
        parsed = await read(parse_request)

    config = _build_review_config(request, environment, parsed)
    if previous:
        reviewed = await services.rooms.view(previous.room)
        config = config.replace(proposal=inherit_context(config.proposal, reviewed.config.proposal))
    await _require_earlier_voters(config, environment, services)
    return config


async def load_plan_proposal(room: str, project: str, services: Services) -> RoomQuestion:
    """Return this room's question. Raises RequestError (404) unless the room reviews a plan of the project."""
    proposal = await _find_plan(room, services)
    if proposal is None or proposal.project != project:
        raise RequestError(f"{project} has no plan {room!r}.", 404, "Give the `room_id` that POST /plans returned.")
    return proposal


def require_group(request: RoomRequest) -> RoomRequest:
    """Return the request unchanged, or raise RequestError (422) if it has fewer than two participants.

    A room of one would only reveal that person's preferences.
    """
    if len(request.participants) < 2:
        raise RequestError(
            "A room needs at least two people.",
            422,
            "Name more participants or invite members, or ask one person's twin for a recommendation.",
        )
    return request


async def _load_sources(request: RoomRequest, environment: RoomEnvironment, services: Services) -> list[ContextSource]:
    """Load the project's context entries and decisions that bear on a question.

    Raises:
        RequestError: `supersedes` names something that is not a standing decision (409).
    """
    absent = environment.names.keys() - set(request.participants)
    text = add_unnamed(request.question, (option.label for issue in request.issues for option in issue.options))
    query = DecisionQuery([text], cited=request.supersedes, absent=absent, with_unsettled=True)
    sources = await services.context.load_sources(request.project, request.question, query)

    if UNCHECKED_DECISIONS not in sources and not set(request.supersedes).issubset(list_decision_ids(sources)):
        raise RequestError(
            "`supersedes` must name decisions of rooms that still stand.",
            409,
            "Take their IDs from GET /projects/{id}/decisions. A context entry is replaced by a new entry.",
        )
    return sources


async def _require_earlier_voters(config: RoomConfig, environment: RoomEnvironment, services: Services) -> None:
    """Raise RequestError (409) if a plan's revision leaves out a member who accepted an earlier version.

    A revision supersedes the accepted version, so it must ask the members who accepted that.
    """
    absent = environment.names.keys() - set(config.proposal.participants)
    first_version = config.proposal.first_version
    if not absent or first_version == config.proposal.room:
        return

    log = await services.adapters.decisions.open(config.proposal.project)
    for accepted in await log.list_accepted(first_version):
        if missing := sorted(absent.intersection(accepted.entry.voters)):
            raise RequestError(
                "This revision leaves out members who accepted the plan.", 409, f"Add {', '.join(missing)}."
            )


async def _configure_proposal(
    request: RoomRequest,
    environment: RoomEnvironment,
    parsed: ParsedQuestion,
    parser: ReusingParser,
    services: Services,
) -> RoomConfig:
    """Configure the review of a plan that a question submits, revises or asks for feedback on.

    A revision or feedback refers to the project's latest plan. Feedback without one raises RequestError (400).
    """
    previous = None if parsed.intent == "proposal" else await _find_latest_plan(request.project, services)
    if parsed.intent != "feedback":
        title = previous.issues[0].name if previous else parsed.title or "The proposal"
        request = request.replace(title=request.title or title)
        plan = PlanRequest(title=title, text=split_proposal(request.question)[1])
        return await configure_plan(environment.room, request, plan, previous, services, parser)
    if previous is None:
        raise RequestError("The project has no proposal to ask about.", 400, "Submit one: POST /plans.")
    return _build_review_config(request, environment, parsed.replace(issues=previous.issues))


def _build_review_config(request: RoomRequest, environment: RoomEnvironment, parsed: ParsedQuestion) -> RoomConfig:
    """Build the configuration of a poll that reviews a plan.

    There is no debate, because it is the planner who amends a plan. Raises RequestError (422) for a single
    participant, unless the room waits for people.
    """
    request = request if request.asks_to_wait else require_group(request)
    return build_room_config(request.replace(mode="poll", issues=()), environment, parsed)


async def _find_latest_plan(project: str, services: Services) -> RoomQuestion | None:
    """Return the question of the project's latest room that reviews a plan, or None if there is none."""
    streams = await services.adapters.journal.find_rooms("latest_plan_room", project=project)
    return await _find_plan(parse_owner(streams[0]), services) if streams else None


async def _find_plan(room: str, services: Services) -> RoomQuestion | None:
    """Return the question of the room with this ID, or None unless that room reviews a plan."""
    view = await services.rooms.find(room)
    proposal = view.opening.proposal if view else None
    return proposal if proposal and proposal.plan else None


async def _load_environment(room: str, request: RoomRequest, services: Services) -> RoomEnvironment:
    """Load what a new room needs: people's names, their commonest time zone, the project's notes and time limits.

    Raises:
        RequestError: A participant is unknown (404), or is neither a member nor a guest (422).
    """
    adapters = services.adapters
    project = await adapters.registry.get_project(request.project)
    people = await adapters.registry.list_people([*project.members, *request.participants])
    known = {person.uid: person for person in people}
    if unknown := [uid for uid in request.participants if uid not in known]:
        raise RequestError(f"Unknown person: {unknown[0]}.", 404, f"Create them first: PUT /people/{unknown[0]}")
    if non_members := [uid for uid in request.participants if uid not in (*project.members, *request.guests)]:
        raise RequestError(
            f"{non_members[0]} is not a member of {project.id}", 422, f"Add them first: PUT /projects/{project.id}"
        )

    zones = [known[uid].timezone for uid in sorted(request.participants)]
    entries = await services.context.store.list_entries(project.id, _MAX_CONTEXT_NOTES)
    notes = [entry.text for entry in entries if not entry.is_description]
    description = await services.context.store.get_description(project.id)
    return RoomEnvironment(
        room=room,
        names={uid: known[uid].name for uid in (*project.members, *request.guests) if uid in known},
        asked_at=adapters.clock.now(),
        timezone=mode(zones),
        context=(*notes, description, project.title) if description else (*notes, project.title),
        description=description,
        answer_s=services.settings.room.answer_s,
        deadline_s=LLM_DEADLINE_S if adapters.model else DEADLINE_S,
        model=services.adapters.llm.name,
    )
