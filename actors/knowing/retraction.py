"""The journal events that make a twin forget.

A background job erases their targets once undo is no longer possible.
"""

from collections.abc import Iterable, Sequence
from copy import deepcopy, replace
from itertools import chain

from actors.hosting.dependencies import ChatJournal
from actors.knowing.profile.fold import ProfileFold
from parley.events.chat import MessageSent
from parley.events.project import SentencesWithheld
from parley.events.twin import Corrected, Forgotten, PreferenceStated, Retracted
from parley.identity import derive_event_id, make_chat_key, parse_owner, project_address
from parley.journal import NewEvent, StoredEvent, select


def list_exchange_ids(message: StoredEvent[MessageSent]) -> list[str]:
    """Return the journal IDs of a message and of its answer, which need not exist yet."""
    answer_key = make_chat_key(message.event.session_id, message.event.message_id, "twin")
    return [str(message.id), str(derive_event_id(message.stream, answer_key))]


def build_forgetting_events(message: StoredEvent[MessageSent], forgotten: Forgotten) -> list[NewEvent]:
    """Build the twin's event for what a message takes back, and a notice for each project that may have a copy."""
    key = f"forgotten:{message.id}"
    at = message.occurred_at
    own = NewEvent(stream=message.stream, key=key, occurred_at=at, event=forgotten)
    notice = SentencesWithheld(
        person=parse_owner(own.stream), cause=forgotten.undoes or str(own.id), fingerprints=forgotten.silenced
    )
    notices = [
        NewEvent(stream=project_address(project), key=key, occurred_at=at, event=notice)
        for project in forgotten.projects
    ]
    return [own, *notices]


def build_edit_event(message: NewEvent[MessageSent], replaced: Sequence[str]) -> NewEvent[Forgotten]:
    """Build the event that forgets for good an edited message's earlier versions, whose journal IDs are `replaced`."""
    event = Forgotten(ids=tuple(replaced), awaits_erasure=True)
    return NewEvent(stream=message.stream, key=f"edited:{message.id}", occurred_at=message.occurred_at, event=event)


def preview_events(
    fold: ProfileFold, message: StoredEvent, new_events: Iterable[NewEvent]
) -> tuple[ProfileFold, list[StoredEvent]]:
    """Apply the `new_events` of the message's stream to a copy of the fold. Return it, and them as if stored."""
    own = (new for new in new_events if new.stream == message.stream)
    events = [
        new.to_stored(version=version, recorded_at=message.recorded_at, transaction_id=message.transaction_id)
        for version, new in enumerate(own, fold.position + 1)
    ]

    # Share the immutable records with the original, instead of copying them.
    state = fold.state
    profile = fold.profile
    stored = chain(state.statements.values(), state.decisions.values(), state.busy.values(), state.bookings.values())
    immutable = (profile, *profile.entries, *profile.busy, *state.links.found, *stored)
    after = deepcopy(fold, memo={id(record): record for record in immutable})
    after.read(events)
    return after, events


async def load_restored(events: Sequence[StoredEvent], journal: ChatJournal) -> list[StoredEvent]:
    """Load the forgotten events that any undo among `events` restores, with the corrections of restored entries."""
    restored: list[StoredEvent] = []
    for undo in select(events, Forgotten, Retracted):
        for event_id in undo.event.restores:
            found = await journal.find_by_id(event_id)
            if found is not None and found.stream == undo.stream:
                restored.append(found)
                if isinstance(found.event, PreferenceStated):
                    restored += await _load_corrections(event_id, journal)
    return restored


async def _load_corrections(entry_id: str, journal: ChatJournal) -> list[StoredEvent]:
    """Load the corrections of an entry, each cut down to that entry.

    An entry comes back as the person has corrected it, and without the others that they corrected with it.
    """
    corrections: list[StoredEvent] = []
    for stored in select(await journal.read_trail(entry_id), Corrected):
        if statement := stored.event.statements.get(entry_id):
            correction = replace(stored.event, statements={entry_id: statement})
            corrections.append(stored.with_event(correction))
    return corrections
