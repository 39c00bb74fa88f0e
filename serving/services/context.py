"""Operations for a project's context: the entries that bind its rooms and recommendations."""

from collections.abc import Sequence
from typing import Annotated

from pydantic import Field

from memory.journal.project_context import ProjectNote
from parley.context import ContextValue, ProjectBudget, ProjectDecision, ProjectShortlist, describe_context_value
from parley.errors import ClosingConflict, RequestError
from parley.events.project import NoteAdded
from parley.identity import derive_id, new_transaction, project_address
from parley.journal import Draft
from serving.auth.access import Access
from serving.auth.rules import in_project, is_member, owns_project
from serving.erasure.receipts import ErasureReceipt, ErasureTarget
from serving.projection.recounts import build_context_recounts
from serving.replica import Replica
from serving.room_index import MAX_RECENT_ROOMS
from serving.schemas.base import Limit, Offset, Uid
from serving.schemas.people import ContextIn, ContextOut
from serving.services.operation import operation


@operation(in_project("id"))
async def add_context(replica: Replica, access: Access, id: Uid, body: ContextIn) -> ContextOut:
    """Add a note or a typed entry, and recount the project's open rooms. Adding it again has no effect.

    A budget, shortlist or decision supersedes the earlier one for the same topic.
    """
    await replica.adapters.registry.get_project(id)
    stored = await replica.context.store.list_entries(id, superseded=True)
    entries = [each for each in stored if not each.is_description]
    text = body.text or (describe_context_value(body.value) if body.value else "")
    copies = [each for each in entries if (each.text, each.value) == (text, body.value)]
    for copy in (each for each in copies if not each.superseded_by):
        if body.supersedes in (None, copy.id, *(each.id for each in entries if each.superseded_by == copy.id)):
            return ContextOut(id=copy.id)
    replaces = (*_list_replaced(body, entries), *(each.id for each in copies if not each.superseded_by))
    change = derive_id("context", body.model_dump_json(), *(each.id for each in entries[-1:])).hex
    draft = Draft(
        stream=project_address(id),
        key=f"context:{change}",
        occurred_at=replica.adapters.clock.now(),
        event=NoteAdded(text=text, value=body.value, replaces=replaces, by=access.caller.person),
    )
    await _store_and_recount(id, replica, draft)
    return ContextOut(id=str(draft.id))


async def describe_project(project: str, text: str, author: str | None, replica: Replica) -> None:
    """Replace a project's description for the rooms that open from now on. An empty `text` erases it."""
    entries = await replica.context.list_entries(project)
    current = {each.id: each.text for each in entries if each.is_description}
    if not text:
        for id in current:
            await replica.hosts.erase(ErasureTarget(what="context", of=project, name=id))
    elif list(current.values()) != [text]:
        transaction = new_transaction()
        draft = Draft(
            stream=project_address(project),
            key=f"context:{transaction}",
            occurred_at=replica.adapters.clock.now(),
            event=NoteAdded(text=text, replaces=tuple(current), by=author, is_description=True),
        )
        await replica.adapters.journal.append([draft], transaction)


@operation(in_project("id"))
async def list_context(
    replica: Replica,
    access: Access,
    id: Uid,
    limit: Limit = 50,
    offset: Offset = 0,
    superseded: Annotated[bool, Field(description="Include the entries that were replaced.")] = False,
) -> list[ProjectNote]:
    """List a project's notes and typed entries, newest first. Shared documents are excluded."""
    await replica.adapters.registry.get_project(id)
    return (await replica.context.store.list_entries(id, superseded=superseded))[::-1][offset : offset + limit]


@operation(is_member("id"), limit="erasures")
async def erase_context(replica: Replica, access: Access, id: Uid, note: Uid) -> ErasureReceipt:
    """Erase one entry with the earlier versions that it superseded, and recount the project's open rooms.

    The `note` "all" erases every entry. Their quotes in rooms, recommendations and answers are erased too.
    Only the project's owner may erase what others wrote.
    """
    if await _list_authors(id, note, replica) - {access.caller.person}:
        await access.require(owns_project("id"), id=id)
    receipt = await replica.hosts.erase(ErasureTarget(what="context", of=id, name="" if note == "all" else note))
    await _store_and_recount(id, replica)
    return receipt


async def _list_authors(project: str, note: str, replica: Replica) -> set[str | None]:
    """Return who wrote an entry or its earlier versions. None stands for a program."""
    erased, authors = {note}, set[str | None]()
    for entry in reversed(await replica.adapters.journal.read_kinds(project_address(project), [NoteAdded])):
        if note == "all" or str(entry.id) in erased:
            erased.update(entry.event.replaces)
            authors.add(entry.event.by)
    return authors


def _list_replaced(body: ContextIn, entries: Sequence[ProjectNote]) -> list[str]:
    current, slot = {each.id: each for each in entries if not each.superseded_by}, _get_slot(body.value)
    if body.supersedes and body.supersedes not in current:
        raise RequestError(
            "The entry to supersede does not exist, or has been replaced.",
            409,
            "Take its ID from GET /projects/{id}/context.",
        )
    return [id for id, each in current.items() if id == body.supersedes or (slot and slot == _get_slot(each.value))]


def _get_slot(value: ContextValue | None) -> tuple[str, ...] | None:
    """Of the entries with the same slot, only the latest holds."""
    match value:
        case ProjectBudget():
            return "budget", (value.topic or "").casefold(), value.limit.per or "group"
        case ProjectShortlist() | ProjectDecision():
            return "options", (value.topic or "").casefold()
        case _:
            return None


async def _store_and_recount(project: str, replica: Replica, *entries: Draft) -> None:
    """Commit entries together with the recounts, which the projector then starts."""
    adapters, transaction = replica.adapters, new_transaction()
    rooms = await replica.context.store.list_open_rooms(project, MAX_RECENT_ROOMS)
    if drafts := [*entries, *await build_context_recounts(rooms, transaction, adapters.journal, adapters.clock)]:
        try:
            await adapters.journal.append(drafts, transaction)
        except ClosingConflict:
            await _store_and_recount(project, replica, *entries)
