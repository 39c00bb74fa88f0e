"""Takes what a twin has forgotten out of its journal before that is saved. On a server, a background job does."""

from collections.abc import Iterable, Sequence

from actors.profile.fold import FoldState
from memory.erasure.payloads import collect_strings, dump_event, get_event_id
from memory.erasure.references import prune_superseded, strip_erased
from memory.erasure.sentences import SentenceRedactor
from parley.events import JournalEvent
from parley.events.base import Erased
from parley.events.chat import ChatTurn, MessageAnswered, MessageSent
from parley.events.imports import TextImported
from parley.events.twin import (
    ChoiceMade,
    Explained,
    Forgotten,
    PreferenceStated,
    Recommended,
    ValuesWritten,
    WordsPosted,
)
from parley.identity import make_chat_key
from parley.journal import StoredEvent, select, select_events
from parley.profile.claims import fingerprint_claim
from parley.profile.withheld import fingerprint_sentence, fingerprint_statements, split_as_stored

_REASONING = Explained | Recommended | ValuesWritten
"""An LLM's sentence in one of these may use more than it cites."""


def erase_forgotten(events: Sequence[StoredEvent], state: FoldState) -> list[StoredEvent]:
    """Return a twin's events without what their fold's `state` says is forgotten, or whatever repeats that.

    Each event keeps its place. An erased one loses its key, which may spell out its value. A chat's turn keeps it,
    because the keys of other events derive from it.
    """
    if not state.forgotten:
        return list(events)

    erasure = _Erasure(events, state)
    kept = [erasure.rewrite(stored) for stored in events]
    keys = {stated.statement.key for stated in select_events(kept, PreferenceStated)}
    return [stored.with_event(prune_superseded(stored.event, keys)) for stored in kept]


def drop_erased(sentences: Sequence[str], before: Sequence[StoredEvent], after: Sequence[StoredEvent]) -> list[str]:
    """Return the sentences without those that a journal had `before` an erasure, and lacks `after` it."""
    if not sentences or before == after:
        return list(sentences)
    old = _join_texts(before)
    new = _join_texts(after)
    return [sentence for sentence in sentences if sentence in new or sentence not in old]


class _Erasure:
    """Rewrites a journal's events, oldest first, because an event refers only to earlier ones."""

    def __init__(self, events: Sequence[StoredEvent], state: FoldState) -> None:
        self._state = state
        self._statements = {str(stored.id): stored.event.statement for stored in select(events, PreferenceStated)}
        self._erased: set[str] = set()
        self._replaced: dict[str, StoredEvent] = {}

        messages = [sent.event for sent in select(events, MessageSent) if str(sent.id) in state.forgotten]
        self._answer_keys = {make_chat_key(sent.session_id, sent.message_id, "twin") for sent in messages}
        self._silenced = {str(stored.id): self._list_silenced(stored.event) for stored in events}
        self._redactor = SentenceRedactor(sentence for found in self._silenced.values() for sentence in found)

    def rewrite(self, stored: StoredEvent) -> StoredEvent:
        """Return the next event as it may be saved."""
        event = self._clean(stored)
        if event is None:
            self._erased.add(str(stored.id))
            key = stored.key if isinstance(stored.event, ChatTurn) else f"erased:{stored.version}"
            return stored.with_event(Erased()).replace(key=key)

        rewritten = stored.with_event(event)
        if event != stored.event:
            self._replaced[str(stored.id)] = rewritten
        return rewritten

    def _clean(self, stored: StoredEvent) -> JournalEvent | None:
        """Return an event without forgotten words, or None if all of it goes."""
        id = str(stored.id)
        event = stored.event
        is_earlier = stored.version < self._state.forgotten_version

        if isinstance(event, Forgotten):
            return self._make_final(id, event)
        if isinstance(event, TextImported):  # A file keeps all its parts, so that offsets into it stay valid.
            return self._blank_silenced(stored) if is_earlier else event
        if id in self._state.forgotten or stored.key in self._answer_keys:
            return None
        if isinstance(event, PreferenceStated):  # An entry that was spared outlasts the one that it was copied from.
            is_silenced = not self._state.silenced.isdisjoint(fingerprint_statements([event.statement]))
            return None if is_silenced and id not in self._state.statements else event
        if not is_earlier:
            return event
        if isinstance(event, _REASONING):
            return None
        if isinstance(event, WordsPosted | MessageAnswered | ChoiceMade):
            event = self._blank_silenced(stored)

        cited = map(get_event_id, collect_strings(dump_event(event)))
        if any(other in self._erased or other in self._replaced for other in cited):
            return strip_erased(event, self._erased, self._replaced)
        return event

    def _make_final(self, id: str, request: Forgotten) -> Forgotten:
        """Return a request that can no longer be undone. Hashes keep what it covered out of later imports."""
        state = self._state
        silenced = state.silenced.intersection(request.silenced)
        gone = [self._statements[entry] for entry in request.ids if entry in self._erased and entry in self._statements]
        spared = {fingerprint_claim(self._statements[copy]) for copy in request.copies}
        claims = {fingerprint_claim(statement) for statement in gone if statement.span and silenced} - spared
        return Forgotten(
            remainders=() if id in state.forgotten else request.remainders,
            silenced=sorted(silenced | claims),
            is_harmless=not any(statement.is_vital for statement in gone) if request.ids else request.is_harmless,
        )

    def _list_silenced(self, event: JournalEvent) -> list[str]:
        """Return the sentences of a file's part or of a comment that the twin no longer uses."""
        texts = [event.text] if isinstance(event, TextImported | WordsPosted) else []
        if isinstance(event, TextImported):
            texts += [passage.text for passage in event.passages]

        silenced = self._state.silenced
        sentences = [sentence for text in texts for sentence in split_as_stored(text, silenced)]
        return [sentence for sentence in sentences if fingerprint_sentence(sentence) in silenced]

    def _blank_silenced(self, stored: StoredEvent) -> JournalEvent:
        """Return an event with spaces in place of the silenced sentences."""
        is_their_source = bool(self._silenced[str(stored.id)])
        return stored.event.model_validate(self._redactor.redact(dump_event(stored.event), near=is_their_source))


def _join_texts(events: Iterable[StoredEvent]) -> str:
    return "\n".join(text for stored in events for text in collect_strings(dump_event(stored.event)))
