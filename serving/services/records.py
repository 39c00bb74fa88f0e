"""Operations to read a room's decision record."""

import asyncio
from contextlib import aclosing, suppress
from typing import Annotated

from pydantic import Field

from negotiation.record.markdown import format_record
from parley.identity import room_address
from parley.public.record import DecisionRecord
from serving.auth.access import Access
from serving.auth.rules import in_room
from serving.replica import Replica
from serving.schemas.base import Uid
from serving.services.operation import operation
from serving.services.rooms import load_history, load_room
from serving.views.unsent_drafts import count_unsent_drafts

_MAX_WAIT_S = 50

WaitForLlm = Annotated[float, Field(ge=0, le=_MAX_WAIT_S, description="Seconds to wait if an LLM is still writing.")]


@operation(in_room("id"))
async def get_record(replica: Replica, access: Access, id: Uid, wait_s: WaitForLlm = _MAX_WAIT_S) -> DecisionRecord:
    """Get a room's decision with its reasons, rejected alternatives, dissent and open points."""
    view = await load_room(id, replica, access)
    if wait_s and view.history.awaits_record:
        async with access.hold_stream():
            await _wait_for_record(id, wait_s, replica)
        await access.require(in_room("id"), id=id)
        view = await load_room(id, replica, access)
    people = view.history.get_config().proposal.participants
    unsent = await count_unsent_drafts(view.history, people, replica.twin, replica.adapters.clock.now())
    return view.build_record(unsent or 0)


@operation(in_room("id"))
async def get_record_markdown(replica: Replica, access: Access, id: Uid, sources: bool = False) -> str:
    """Get a room's decision record as Markdown, with the remarks behind each point if `sources` is set."""
    return format_record(await get_record(replica, access, id), with_sources=sources)


async def _wait_for_record(room: str, seconds: float, replica: Replica) -> None:
    with suppress(TimeoutError):
        async with asyncio.timeout(seconds), aclosing(replica.notifier.watch(room_address(room))) as changes:
            async for _ in changes:
                if not (await load_history(room, replica)).awaits_record:
                    return
