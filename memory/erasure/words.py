"""Takes a person's words out of their twin's events. A server and the library both run this."""

from collections.abc import Callable, Iterable
from copy import replace

from memory.erasure.payloads import dump_event, get_event_id
from memory.erasure.references import blank_answer
from memory.erasure.rewrite import EventRewrite
from memory.erasure.sentences import SentenceRedactor
from parley.events.base import is_event_id
from parley.events.chat import MessageAnswered, MessageSent
from parley.events.imports import AppointmentImported, ChunkImported, ItemImported
from parley.events.project import MessagePosted, PassageShared
from parley.events.twin import Corrected, Forgotten, Retracted, TimeBooked, WordsPosted
from parley.journal import StoredEvent, select

HAS_SEVERAL_SENTENCES = (
    ChunkImported | ItemImported | PassageShared | MessagePosted | WordsPosted | Forgotten | Retracted
)


async def load_own_events(rewrite: EventRewrite, stream: str, ids: Iterable[str]) -> list[StoredEvent]:
    """Load the events behind these evidence IDs, ignoring any that are not in this stream."""
    found = await rewrite.load_events([id for id in map(get_event_id, ids) if is_event_id(id)])
    return [stored for stored in found if stored.stream == stream]


async def erase_forgotten(
    rewrite: EventRewrite, request: StoredEvent[Forgotten], stays: Callable[[StoredEvent], bool]
) -> tuple[str, ...]:
    """Make a request to forget permanent, except for what the person has undone. Return the IDs that it covers.

    Those events are erased. One that `stays` is only hidden.
    """
    final = replace(request.event, awaits_erasure=False)
    undos = await rewrite.fetch_events("undo_events", stream=request.stream, id=str(request.id))
    for undo in select(undos, Forgotten):
        ids = [event_id for event_id in final.ids if event_id not in undo.event.restores]
        final = replace(final, ids=ids, remainders=(), silenced=())
        await rewrite.replace(undo, replace(undo.event, restores=()))
    await rewrite.replace(request, final)

    forgotten = await load_own_events(rewrite, request.stream, final.ids)
    erased = [stored for stored in forgotten if not stays(stored)]
    if final.silenced or erased != forgotten or select(erased, Forgotten):
        rewrite.since = 0  # The words may be older than any event that changes.

    await rewrite.blank([str(stored.id) for stored in erased if not isinstance(stored.event, Forgotten)])
    for earlier in select(erased, Forgotten):  # What it silenced must stay silenced.
        await rewrite.replace(earlier, replace(earlier.event, remainders=()))
    return final.ids


async def redact_event(rewrite: EventRewrite, stored: StoredEvent, sentences: SentenceRedactor, *, near: bool) -> None:
    """Blank the sentences in an event, or erase all of it if its kind cannot do without them.

    Args:
        near: Whether the event comes from the same message or file, where matching is less strict.
    """
    event = stored.event
    original = dump_event(event)
    redacted = sentences.redact(original, near=near)
    if redacted == original or isinstance(event, Corrected):  # A correction is erased with its entries.
        return

    if isinstance(event, MessageAnswered):
        await rewrite.replace(stored, blank_answer(event))
    elif isinstance(event, MessageSent):
        await _replace_message(rewrite, stored, MessageSent.model_validate(redacted))
    elif isinstance(event, HAS_SEVERAL_SENTENCES | AppointmentImported | TimeBooked):
        await rewrite.replace(stored, event.model_validate(redacted))
    else:
        await rewrite.blank([str(stored.id)])


async def _replace_message(rewrite: EventRewrite, stored: StoredEvent, redacted: MessageSent) -> None:
    """Store a redacted chat message and blank the answers to it, or erase the message if no text is left."""
    ids = [str(stored.id)]
    if not redacted.content.strip():
        await rewrite.blank(ids)
        return

    await rewrite.replace(stored, redacted)
    for answer in select(await rewrite.fetch_events("answers_to", ids=ids), MessageAnswered):
        await rewrite.replace(answer, blank_answer(answer.event))
