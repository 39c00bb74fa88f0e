"""The statement `claims` of `FileQueries`, in memory. Like Postgres, it looks events up by marks."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Sequence

from ingestion.events.versions import get_file_hash, get_item_id
from parley.events.imports import ChunkImported
from parley.events.twin import Corrected, Forgotten, PreferenceStated, RestrictionsKept, Retracted
from parley.journal import StoredEvent, select, select_events

type _Mark = tuple[str, str | None]

_RULING: _Mark = ("ruling", None)
_ANY_STATEMENT: _Mark = ("statement", None)
_BLOCK_BYTES = 4096


class ClaimIndex:
    """Finds the earlier events that bear on an import. It follows a list of `events` as that grows."""

    def __init__(self, events: Sequence[StoredEvent]) -> None:
        self._events = events
        self._indexed = 0
        self._marked = defaultdict[_Mark, list[StoredEvent]](list)

    def list_rulings(self) -> list[StoredEvent]:
        """Return all events that correct, retract, forget or restrict others, oldest first. They are few."""
        return self._look_up([_RULING])

    def find(
        self,
        topics: Collection[str],
        sentences: Collection[str],
        keyed: Sequence[StoredEvent],
        context: Sequence[StoredEvent],
        *,
        all_topics: bool,
    ) -> list[StoredEvent]:
        """Return what `FileQueries.read_claims` describes, and all rulings with the statements that they name."""
        rulings = self.list_rulings()
        said = self._look_up(("sentence", sentence) for sentence in sentences)
        topics = {*topics, *(event.topic for event in select_events(said, PreferenceStated))}

        marks = [_mark_topic(topic) for topic in topics]
        marks += [("id", id) for ruling in select_events(rulings, Corrected, Retracted, Forgotten) for id in ruling.ids]
        marks += [mark for stored in keyed for mark in _mark_place(stored)]
        found = [*rulings, *keyed, *context, *self._look_up([_ANY_STATEMENT] if all_topics else marks)]
        return sorted({stored.version: stored for stored in found}.values(), key=lambda stored: stored.version)

    def _look_up(self, marks: Iterable[_Mark]) -> list[StoredEvent]:
        """Return the events with these marks, after indexing the new ones."""
        new = self._events[self._indexed :]
        self._indexed = len(self._events)
        for stored in select(new, PreferenceStated, Corrected, Retracted, Forgotten, RestrictionsKept):
            for mark in _list_marks(stored):
                self._marked[mark].append(stored)
        return [stored for mark in set(marks) for stored in self._marked.get(mark, ())]


def _list_marks(stored: StoredEvent) -> set[_Mark]:
    if not isinstance(stored.event, PreferenceStated):
        return {_RULING}

    statement = stored.event.statement
    marks = {_ANY_STATEMENT, ("id", str(stored.id)), *_mark_place(stored)}
    marks.update(map(_mark_topic, (stored.event.topic, *statement.supersedes)))
    marks.update(("sentence", sentence) for sentence in statement.sentences)
    return marks | {_RULING} if statement.correction or stored.event.copy_of else marks


def _mark_topic(key: str) -> _Mark:
    """Return the mark of a value's key, without the scope that follows a bar."""
    return "topic", key.partition("|")[0]


def _mark_place(stored: StoredEvent) -> list[_Mark]:
    """Return the mark of the message from which an event comes, or else those of the blocks of its file."""
    event = stored.event
    if item := get_item_id(event):
        return [("item", item)]

    span = event.statement.span if isinstance(event, PreferenceStated) else stored.narrow(ChunkImported).event
    blocks = range(span.start // _BLOCK_BYTES, span.end // _BLOCK_BYTES + 1) if span else ()
    return [("block", f"{get_file_hash(event)}/{block}") for block in blocks]
