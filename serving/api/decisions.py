"""A project's decision log: what holds and why."""

from collections.abc import Sequence
from typing import Annotated

from pydantic import Field

from negotiation.view import RoomView
from parley.decisions import ExplainedDecision, LinkedDecision, LoggedDecision
from parley.schedule import Timestamp
from serving.api.operation import operation, route
from serving.api.rooms import identify_reader
from serving.api.schema import FreeText, Offset, PageSize, Uid
from serving.auth.access import Access
from serving.auth.rules import in_project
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

    decisions = [linked.resolve() for linked in page]
    return await explain_decisions(decisions, services, access)


async def explain_decisions(
    decisions: Sequence[LoggedDecision], services: Services, access: Access
) -> list[ExplainedDecision]:
    """Return the decisions with the reasons that the caller may see.

    This reads each decision's room. One whose room was deleted meanwhile is left out.
    """
    explained = []
    for decision in decisions:
        if room := await services.rooms.find(decision.room_id, with_past=True):
            shown = room.show_to(await identify_reader(room.config, access))
            explained.append(_explain(decision, shown))
    return explained


def _explain(decision: LoggedDecision, room: RoomView) -> ExplainedDecision:
    """Add to a decision the reasons and open points of its record, without what was withdrawn since."""
    record = room.recall_decision(decision.id)
    lines = {section.name: section.lines for section in record.sections}
    return ExplainedDecision(
        **dict(decision),
        title=record.title,
        headline=record.headline if record.written_by == "mediator" else "",
        reasons=lines.get("reasons", ()) + lines.get("positions", ()),
        open_points=lines.get("open_points", ()) + lines.get("next_steps", ()),
    )
