"""Gather what a project knows for a question: its notes, shared documents, conversation and standing decisions."""

import logging
from collections.abc import Collection, Iterable

from actors.chat.project_context import read_conversation, search_shared_documents
from memory.journal.project_context import ContextStore, MessageStore
from parley.context import CitedBudget, ContextCitation, ProjectBriefing
from parley.decisions import END_OF_TIME, LinkedDecision, LogEntry
from parley.errors import RetrievalError
from parley.iterables import take_fitting
from parley.rooms.config import RoomConfig
from serving.composition import Adapters

_MAX_NOTES = 200
_MAX_PASSAGES = 8
_MAX_DECISIONS = 12
_LATEST_MESSAGES = 20

# The most characters of one text, and of each part of a briefing.
_TEXT_CHARS = 4_000
_NOTE_CHARS = 12_000
_PASSAGE_CHARS = 8_000
_CONVERSATION_CHARS = 8_000
_DECISION_CHARS = 16_000

_TO_BE_REPLACED = "The organiser has opened this room to replace this decision."
_PROTECTED = "This room cannot replace it, because not everybody who made it takes part."

log = logging.getLogger(__name__)


class ProjectContextService:
    """Loads the context that a room or a recommendation gets from its project. Implements `ProjectRecords`.

    All methods raise `SyncError` if Postgres fails.
    """

    def __init__(self, adapters: Adapters) -> None:
        self.store = ContextStore(adapters.postgres)
        self._adapters = adapters

    async def load_budgets(self, project: str) -> tuple[CitedBudget, ...]:
        """Return the budgets that code enforces. Only an LLM can tell what one with a topic applies to."""
        entries = await self.store.list_entries(project)
        return tuple(
            CitedBudget(source=entry.id, quote=entry.text, limit=entry.value.limit)
            for entry in entries
            if entry.value and entry.value.topic is None
        )

    async def load_briefing(self, config: RoomConfig) -> ProjectBriefing:
        """Return what the project knows that bears on a room's question. A room that admits guests gets nothing."""
        asked = config.question
        if asked.admits_guests:
            return ProjectBriefing()

        topic = " ".join([asked.text, *asked.list_labels()])
        named = asked.project_context.ends
        project = await self._adapters.registry.get_project(asked.project)
        absent = set(project.members).difference(asked.participants)
        decisions = {}
        protected = []
        for entry in await self.find_decisions(asked.project, topic, named, room=asked.room):
            id = entry.decision.id
            decisions[id] = entry.describe()
            if id in named:
                decisions[id] += f"\n{_TO_BE_REPLACED}"
            elif absent.intersection(entry.voters):
                decisions[id] += f"\n{_PROTECTED}"
                protected.append(id)

        notes = await self.load_notes(asked.project, topic)
        conversation = await self._load_conversation(asked.project, topic)
        return ProjectBriefing(
            notes=tuple(note.quote for note in notes),
            conversation=tuple(message.quote for message in conversation),
            decisions=decisions,
            protected=tuple(protected),
            sources=(*decisions, *(text.source for text in (*notes, *conversation))),
        )

    async def load_notes(self, project: str, topic: str) -> list[ContextCitation]:
        """Return the project's description, its newest notes, and the shared passages that are nearest to a topic."""
        described = await self.store.list_descriptions(project)
        description = [ContextCitation(source=str(note.id), quote=note.event.text) for note in described]

        entries = await self.store.list_entries(project, _MAX_NOTES)
        notes = [ContextCitation(source=entry.id, quote=entry.text) for entry in entries if not entry.is_description]
        passages = await search_shared_documents(self._adapters.journal, project, topic, _MAX_PASSAGES)
        return [*_fit([*description, *reversed(notes)], _NOTE_CHARS), *_fit(passages, _PASSAGE_CHARS)]

    async def find_decisions(
        self, project: str, topic: str, named: Collection[str] = (), room: str = ""
    ) -> list[LogEntry]:
        """Return the decisions with the IDs `named`, and then the standing ones that are nearest to a topic.

        Those of the asking `room` are left out. If there are few, or the graph is unavailable, the newest are taken.
        """
        decisions = await self._adapters.decisions.open(project)
        standing = await decisions.list_held(END_OF_TIME, _MAX_DECISIONS + 1)
        nearest: list[LinkedDecision] = []
        if len(standing) > _MAX_DECISIONS or sum(len(found.entry.describe()) for found in standing) > _DECISION_CHARS:
            try:
                nearest = await decisions.search_standing(topic, _MAX_DECISIONS)
            except RetrievalError as error:
                log.warning("the decision log cannot be searched", exc_info=error)

        ranked = dict.fromkeys(found.entry for found in (*await decisions.find(named), *(nearest or standing)))
        of_others = [entry for entry in ranked if entry.decision.room_id != room]
        return take_fitting(of_others, lambda entry: len(entry.describe()), _DECISION_CHARS)

    async def _load_conversation(self, project: str, topic: str) -> list[ContextCitation]:
        """Return the latest messages and those nearest to a topic as "Name: text", oldest first."""
        latest = await MessageStore(self._adapters.postgres, project).list_latest(_LATEST_MESSAGES)
        ids = [str(message.id) for message in latest]
        lines = await read_conversation(self._adapters.journal, self._adapters.registry, project, topic, ids)
        return _fit(reversed(lines), _CONVERSATION_CHARS)[::-1]  # The newest are kept.


def _fit(texts: Iterable[ContextCitation], max_chars: int) -> list[ContextCitation]:
    """Return the first texts that fit into so many characters. A very long one is cut."""
    cut = (text.replace(quote=text.quote[:_TEXT_CHARS]) for text in texts)
    return take_fitting(cut, lambda text: len(text.quote), max_chars)
