"""Operations for a project's context: the entries that bind its rooms and recommendations."""

from collections.abc import Sequence
from contextlib import suppress
from typing import Annotated, NamedTuple

from pydantic import Field

from memory.journal.events import EventQuery
from memory.journal.project_context import DESCRIPTION, ProjectNote, has_other_author
from negotiation.journal import build_submission_event
from negotiation.state import RoomHistory
from parley.context import ContextValue, ProjectBudget, ProjectDecision, ProjectShortlist, describe_context_value
from parley.errors import ClosingConflict, RequestError
from parley.events.project import NoteAdded
from parley.identity import derive_id, new_transaction, project_address
from parley.journal import NewEvent, select
from parley.posts import PLANNER
from parley.rooms.submissions import ContextChanged
from serving.auth.access import Access
from serving.auth.rules import in_project, owns_project
from serving.erasure.receipts import ErasureReceipt, ErasureTarget
from serving.replica import Services
from serving.room_index import read_rooms
from serving.schemas.base import Limit, Offset, Uid
from serving.schemas.people import ContextIn, ContextOut
from serving.services.operation import operation


@operation(in_project("id"))
async def add_context(services: Services, access: Access, id: Uid, body: ContextIn) -> ContextOut:
    """Add a note or a typed entry, and recount the project's open rooms. Adding it again has no effect.

    A budget, shortlist or decision supersedes the earlier one for the same topic. Only the project's owner may
    supersede what others wrote. An entry that the owner repeats becomes theirs.
    """
    await services.adapters.registry.get_project(id)
    text = body.text or (describe_context_value(body.value) if body.value else "")
    editor = await _identify_editor(id, access)
    note = NoteAdded(text=text, value=body.value, slot=_derive_slot(text, body.value), by=editor.id)
    return ContextOut(id=await _store_entry(id, note, body.supersedes, editor, services))


async def describe_project(project: str, text: str, author: str | None, services: Services) -> None:
    """Replace a project's description for the rooms that open from now on. An empty `text` erases it."""
    if text:
        note = NoteAdded(text=text, slot=DESCRIPTION, by=author, is_description=True)
        await _store_entry(project, note, None, _Editor(author, is_owner=True), services)
        return
    for entry in await services.context.store.list_descriptions(project):
        await services.hosts.erase(ErasureTarget(what="context", of=project, name=str(entry.id)))


@operation(in_project("id"))
async def list_context(
    services: Services,
    access: Access,
    id: Uid,
    limit: Limit = 50,
    offset: Offset = 0,
    superseded: Annotated[bool, Field(description="Include the entries that were replaced.")] = False,
) -> list[ProjectNote]:
    """List a project's notes and typed entries, newest first. Shared documents are excluded."""
    await services.adapters.registry.get_project(id)
    entries = (await services.context.store.list_entries(id, limit, offset, superseded=superseded))[::-1]
    people = await services.adapters.registry.list_people([each.by for each in entries if each.by])
    names = {each.uid: each.name for each in people}
    return [each.replace(author=each.by and names.get(each.by, PLANNER)) for each in entries]


@operation(in_project("id"), limit="erasures")
async def erase_context(services: Services, access: Access, id: Uid, note: Uid) -> ErasureReceipt:
    """Erase one entry with the earlier versions that it superseded, and recount the project's open rooms.

    Their quotes in rooms, recommendations and answers are erased too. Only the project's owner may erase what others
    wrote, or every entry with the `note` "all".
    """
    if note == "all":
        await access.require(owns_project("id"), id=id)
    editor = await _identify_editor(id, access)
    await editor.require_may_remove(project_address(id), [note], services.adapters.journal.query_events)
    receipt = await services.hosts.erase(ErasureTarget(what="context", of=id, name="" if note == "all" else note))
    while True:
        with suppress(ClosingConflict):
            await services.adapters.journal.append(await _build_recounts(id, services), new_transaction())
            return receipt


class _Editor(NamedTuple):
    """Who changes the context. `id` is as in `NoteAdded.by`."""

    id: str | None
    is_owner: bool

    async def require_may_remove(self, stream: str, ids: list[str], query: EventQuery) -> None:
        """Raise RequestError (403) unless they own the project, or wrote these entries and their earlier versions."""
        if ids and not self.is_owner and await has_other_author(query, stream, ids, self.id):
            problem = "This would replace or erase an entry that somebody else wrote."
            raise RequestError(problem, 403, "Ask its author or the project's owner to change it.")


async def _identify_editor(project: str, access: Access) -> _Editor:
    if access.caller.owner:
        return _Editor(None, is_owner=True)
    return _Editor(access.author, await access.can_access("ownership", [project]))


async def _store_entry(
    project: str, note: NoteAdded, supersedes: str | None, editor: _Editor, services: Services
) -> str:
    """Commit a note with the recounts, and return its ID or that of the entry which says the same already.

    The project's stream is locked from reading the entries to the commit, so concurrent changes take turns.
    """
    stream, transaction = project_address(project), new_transaction()
    new = NewEvent(stream=stream, key=f"context:{transaction}", occurred_at=services.adapters.clock.now(), event=note)
    recounts = [] if note.is_description else await _build_recounts(project, services)

    async def decide(query: EventQuery) -> Sequence[NewEvent]:
        current = select(await query("current_notes", stream=stream, slot=note.slot, id=supersedes), NoteAdded)
        for each in current:
            if _is_copy(note, each.event, editor) and supersedes in (None, str(each.id), *each.event.replaces):
                return [each]  # Appending it again changes nothing.
        replaced = [str(each.id) for each in current if each.event.is_description == note.is_description]
        if supersedes and supersedes not in replaced:
            advice = "Load the project's context again, and change a current entry."
            raise RequestError("That entry does not exist, or has been replaced.", 409, advice)
        await editor.require_may_remove(stream, replaced, query)
        return [new.replace(event=note.replace(replaces=replaced)), *recounts]

    try:
        return str((await services.adapters.journal.transact(stream, decide, transaction))[0].id)
    except ClosingConflict:
        return await _store_entry(project, note, supersedes, editor, services)


def _is_copy(note: NoteAdded, stored: NoteAdded, editor: _Editor) -> bool:
    """Another's entry does not stand in for the owner's, because its author could remove it."""
    is_same = (stored.slot, stored.text, stored.value) == (note.slot, note.text, note.value)
    return is_same and (stored.by == editor.id or not editor.is_owner)


def _derive_slot(text: str, value: ContextValue | None) -> str:
    match value:
        case ProjectBudget():
            return derive_id("budget", (value.topic or "").casefold(), value.limit.per or "group").hex
        case ProjectShortlist() | ProjectDecision():
            return derive_id("options", (value.topic or "").casefold()).hex
        case _:
            return derive_id("text", text, value.model_dump_json() if value else "").hex


async def _build_recounts(project: str, services: Services) -> Sequence[NewEvent]:
    """Appending them raises ClosingConflict if one of the rooms has closed meanwhile."""
    journal, clock, key = services.adapters.journal, services.adapters.clock, new_transaction()
    rooms = await journal.find_rooms("open_rooms", projects=[project], person=None)
    histories = [RoomHistory(events) async for events in read_rooms(journal, rooms)]
    return [build_submission_event(ContextChanged(), key, each, clock) for each in histories if each.status == "open"]
