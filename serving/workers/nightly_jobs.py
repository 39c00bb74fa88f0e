"""The names of the periodic tasks, and the nightly summary of chat sessions."""

from collections.abc import Sequence
from contextlib import suppress

from actors.profile.summaries import summarise_session
from ingestion.events.drafts import shorten_key
from ingestion.events.versions import ItemVersion, hash_parts, reconcile_versions
from ingestion.extraction.privacy import find_private_spans
from memory.journal.connections import POLL_TASK
from memory.journal.entity_progress import EXTRACT_ENTITIES_TASK
from parley.errors import LlmError
from parley.events.chat import ChatTurn, SessionSummarised
from parley.events.imports import Revision
from parley.identity import twin_address
from parley.journal import NewEvent, StoredEvent
from parley.llm.cause import Cause, bind_cause
from parley.log import bind_scope
from parley.text.quotation import sanitise_name
from serving.composition import Adapters

TRIM, SUMMARISE, RECONCILE, SELFTEST = "trim", "summarise", "reconcile", "selftest"
"""Queue task names. These tasks take no arguments."""

NIGHTLY_TASKS = (TRIM, SUMMARISE, EXTRACT_ENTITIES_TASK, SELFTEST)
PERIODIC_TASKS = (*NIGHTLY_TASKS, POLL_TASK, RECONCILE)
"""The tasks whose last success /healthz reports."""

_MAX_TURNS = 200  # Per session summary.


class SessionSummariser:
    """Summarises chat sessions. A summary supersedes the session's previous one; turns are kept."""

    def __init__(self, adapters: Adapters) -> None:
        self._journal, self._registry, self._clock = adapters.journal, adapters.registry, adapters.clock
        self._model = adapters.model

    async def summarise(self, transaction_id: str) -> int:
        """Summarise every session that has new turns, and return how many. If the LLM fails, it waits a night."""
        written = 0
        for person, session, last in await self._journal.list_sessions_to_summarise():
            turns = await self._journal.read_turns(person, session, _MAX_TURNS)
            with bind_scope(transaction=transaction_id, twin=person), bind_cause(Cause(person)), suppress(LlmError):
                written += await self._summarise_session(person, session, last, turns, transaction_id)
        return written

    async def _summarise_session(
        self, person: str, session: str, last: int, turns: Sequence[StoredEvent[ChatTurn]], transaction_id: str
    ) -> bool:
        known = await self._registry.get_person(person)
        summary = await summarise_session(
            turns, sanitise_name(known.name, person), self._model, private=find_private_spans
        )
        if summary is None:
            await self._journal.pass_over_session(person, session, last)
            return False
        if turns != await self._journal.read_turns(person, session, _MAX_TURNS):
            return False  # A turn may have been erased while the LLM was awaited.
        item = f"session:{session}"
        at = max(turn.occurred_at for turn in turns)
        revision = Revision(item=item, digest=hash_parts(summary.text), stated_at=at, read_at=self._clock.now())
        event = SessionSummarised(
            revision=revision, session_id=session, text=summary.text, up_to=last, evidence=summary.evidence
        )
        new = NewEvent(
            stream=twin_address(person), key=f"summary:{shorten_key(session)}:{last}", occurred_at=at, event=event
        )
        version = ItemVersion(revision, [new])
        appended = await self._journal.reconcile(
            twin_address(person), [item], lambda stored: reconcile_versions([version], stored), transaction_id
        )
        return bool(appended)
