"""A project's decision log: what holds and why, and which decision replaces another."""

from collections.abc import Sequence
from typing import Annotated

from pydantic import Field

from negotiation.view import RoomView
from parley.decisions import ExplainedDecision, LinkedDecision, LoggedDecision
from parley.events.room import SupersessionConfirmed
from parley.schedule import Timestamp
from serving.api.operation import operation, route
from serving.api.rooms import identify_reader
from serving.api.schema import FreeText, Offset, PageSize, Uid
from serving.auth.access import Access
from serving.auth.rules import in_project, manages_room
from serving.decision_log import ProjectLog
from serving.services import Services

# A ranking depends on its length, so all pages use the same lengths.
_FIRST_MATCHES = 20
_MAX_MATCHES = 200


@route("GET /projects/{id}/decisions", errors=[404])
@operation(in_project("id"))
async def list_decisions(
    services: Services,
    access: Access,
    id: Uid,
    q: Annotated[FreeText, Field(max_length=2000, description="Rank by relevance to this text.")] = "",
    as_of: Annotated[Timestamp | None, Field(description="List what held at this time.")] = None,
    superseded: Annotated[bool, Field(description="Include the decisions that had stopped holding.")] = False,
    limit: PageSize = 20,
    offset: Offset = 0,
) -> list[ExplainedDecision]:
    """List a project's standing decisions with the reasons that you may see, newest or most relevant first."""
    await services.adapters.registry.get_project(id)
    log = await services.adapters.decisions.open(id)
    time = as_of or services.adapters.clock.now()

    if q.strip():
        found: dict[LinkedDecision, list[str]] = {}
        page = []
        for count in (_FIRST_MATCHES, _MAX_MATCHES):
            found |= await log.search(q, None if superseded else time, count)
            made = [linked for linked in found if linked.entry.decision.valid_at <= time]
            page = made[offset : offset + limit]
            if len(page) == limit or len(found) < count:
                break
    elif superseded:
        page = await log.list_made(time, limit, offset)
    else:
        page = await log.list_held(time, limit, offset)

    decisions = [linked.resolve() if superseded else linked.resolve(time) for linked in page]
    return await explain_decisions(log, decisions, services, access)


@operation(manages_room("id"), limit="rooms")
async def confirm_supersession(
    services: Services, access: Access, id: str, decision: str, item: int | None, replaces: bool
) -> None:
    """Say whether a room's result replaces a decision that it warns of. It reopens nothing."""
    await services.rooms.submit(id, SupersessionConfirmed(decision=decision, item=item, replaces=replaces))


async def explain_decisions(
    log: ProjectLog, decisions: Sequence[LoggedDecision], services: Services, access: Access
) -> list[ExplainedDecision]:
    """Return the decisions with the reasons that the caller may see.

    This reads each decision's room. One whose room was deleted meanwhile is left out.
    """
    related = await log.find_related([decision.id for decision in decisions])
    explained = []
    for decision in decisions:
        if decision.room_id is None:
            explained.append(ExplainedDecision(**dict(decision), title=decision.question))
        elif room := await services.rooms.find(decision.room_id, with_past=True):
            shown = room.show_to(await identify_reader(room.config, access))
            quotes = [statement.describe() for statement in related.get(decision.id, ())]
            explained.append(_explain(decision, shown).replace(related=quotes))
    return explained


def _explain(decision: LoggedDecision, room: RoomView) -> ExplainedDecision:
    """Add to a decision the wording, reasons and open points of its record, without what was withdrawn since."""
    record, wording = room.recall_decision(decision.id)
    lines = {section.name: section.lines for section in record.sections}
    return ExplainedDecision(
        **dict(decision),
        title=record.title,
        headline=record.headline if record.written_by == "mediator" else "",
        wording=wording,
        reasons=lines.get("reasons", ()) + lines.get("positions", ()),
        open_points=lines.get("open_points", ()) + lines.get("next_steps", ()),
    )
