"""Gathers a project's context from its entries, shared documents and earlier rooms."""

import logging
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import chain, islice

from actors.chat.project_context import search_shared_documents
from memory.journal.project_context import ContextStore
from negotiation.context.reader import ContextReader
from parley.context import UNCHECKED_DECISIONS, ContextSource, DecisionSource
from parley.decisions import END_OF_TIME, LinkedDecision, LogEntry, LoggedDecision
from parley.errors import RetrievalError
from parley.iterables import interleave
from parley.rooms.config import RoomConfig
from parley.rooms.question import RoomQuestion
from serving.composition import Adapters
from serving.decision_log import ProjectLog

_MATCHES_PER_QUERY = 12
_MAX_CHARACTERS = 12_000  # Half of what the LLM reads as context.
_MAX_QUOTE_CHARS = 400
_MAX_NAMED_CHARS = 200

log = logging.getLogger(__name__)

_MAX_PASSAGES = 8


@dataclass(frozen=True)
class DecisionQuery:
    """What a room asks of the log.

    Attributes:
        texts: Each is searched alone, so that every item of a plan meets its own decisions.
        cited: The IDs of decisions to include for as long as they stand.
        absent: The members who have no vote in the room.
        room: The room's ID. Its own earlier results are ignored.
        first_version: The room of a plan's first version. No version binds another.
        with_unsettled: Include draws, guesses and provisional results, which a question can replace.
    """

    texts: Sequence[str]
    cited: Collection[str] = ()
    absent: Collection[str] = ()
    room: str = ""
    first_version: str | None = None
    with_unsettled: bool = False


def _list_search_texts(proposal: RoomQuestion) -> list[str]:
    """Return a question with the options that it does not name, or a plan's title and each of its items."""
    if proposal.plan:
        return [proposal.issues[0].name, *(each.description for each in proposal.plan.items)]
    return [add_unnamed(proposal.question, proposal.list_labels())]


def add_unnamed(question: str, labels: Iterable[str]) -> str:
    """Return a question, followed by the labels that it lacks."""
    return " ".join([question, *(each for each in labels if each.casefold() not in question.casefold())])


async def select_sources(log: ProjectLog, query: DecisionQuery) -> list[DecisionSource]:
    """Return the decisions of rooms that best match, with their items, oldest first. Raises RetrievalError."""
    newest = await log.list_held(END_OF_TIME, _MATCHES_PER_QUERY + 1)
    ranked = list(_cite_standing(newest, query)) if len(newest) <= _MATCHES_PER_QUERY else None
    if ranked is None or _measure([*chain(*ranked)]) > _MAX_CHARACTERS:
        found = [await log.search_standing(text, 2 * _MATCHES_PER_QUERY) for text in query.texts]
        matches = [islice(_cite_standing(each, query), _MATCHES_PER_QUERY) for each in found]
        ranked = interleave(matches)
    selected = dict[str, list[DecisionSource]]()
    left = _MAX_CHARACTERS
    for position, (id, sources) in enumerate({each[0].source: each for each in ranked}.items()):
        if position < len(query.texts) or _measure(sources) <= left:  # Each text gets at least its best match.
            selected[id] = sources
            left -= _measure(sources)
    cited = _cite_standing(await log.find(set(query.cited).difference(selected)), query)
    return sorted(chain(*cited, *reversed(selected.values())), key=lambda each: each.entry.decision.valid_at)


def _cite_standing(found: Iterable[LinkedDecision], query: DecisionQuery) -> Iterator[list[DecisionSource]]:
    """Yield the sources of each decision of another room that would stand without the asking room."""
    for linked in found:
        later = [each for each in linked.later if each.entry.decision.room_id != query.room]
        decision = linked.replace(later=later).resolve()
        plan = linked.entry.first_version
        is_own = decision.room_id == query.room or (plan is not None and plan == query.first_version)
        if decision.room_id and not (is_own or decision.invalid_at) and (decision.binding or query.with_unsettled):
            yield _cite(decision, linked.entry, query)


def _measure(sources: Sequence[DecisionSource]) -> int:
    return sum(len(each.quote) for each in sources)


def _cite(decision: LoggedDecision, entry: LogEntry, query: DecisionQuery) -> list[DecisionSource]:
    """Cite a decision as a whole, and each item that still stands."""
    entry = entry.replace(decision=entry.decision.replace(supersedes=decision.supersedes))
    quotes: dict[int | None, str] = {None: entry.describe()}
    if decision.items:
        quotes[None] = f"{decision.question[:_MAX_NAMED_CHARS]} (the result as a whole)"
    for position, item in enumerate(entry.decision.items):
        if item in decision.items:
            quotes[position] = entry.describe(position)
    is_protected = not set(entry.voters).isdisjoint(query.absent)
    return [
        DecisionSource(
            source=decision.id,
            origin="result",
            quote=" ".join(quote.split())[:_MAX_QUOTE_CHARS],
            entry=entry,
            item=item,
            is_protected=is_protected,
        )
        for item, quote in quotes.items()
    ]


class ProjectContextService:
    """Implements `ProjectRecords`. All methods raise `SyncError` if Postgres fails."""

    def __init__(self, adapters: Adapters) -> None:
        self._journal = adapters.journal
        self.store = ContextStore(adapters.postgres)
        self._registry = adapters.registry
        self._decisions = adapters.decisions
        # A person's response cache would keep the text of erased entries.
        self.reader = ContextReader(adapters.model)

    async def load_sources(
        self, project: str, question: str, query: DecisionQuery | None = None
    ) -> list[ContextSource]:
        """Return document passages (only with an LLM), standing decisions, and then the entries.

        Later sources take precedence, so the entries of the project's owner come last.

        Args:
            query: Selects the decisions. By default, they are those that best match the question.
        """
        passages = []
        if self.reader.model:
            passages = await search_shared_documents(self._journal, project, question, _MAX_PASSAGES)
        entries = [each for each in await self.store.list_entries(project) if not each.is_description]
        owner = (await self._registry.get_project(project)).owner
        entries.sort(key=lambda each: each.by in (owner, None))
        return [
            *passages,
            *await self._search_decisions(project, query or DecisionQuery([question])),
            *(ContextSource(source=each.id, quote=each.text, value=each.value) for each in entries),
        ]

    async def load_room_sources(self, config: RoomConfig) -> Sequence[ContextSource]:
        """Return the current context for a room, with the standing decisions that bear on it."""
        return await self.load_sources(
            config.proposal.project, config.proposal.question, await self._build_query(config)
        )

    async def load_decisions(self, config: RoomConfig) -> Sequence[ContextSource]:
        """Return only those decisions, or `UNCHECKED_DECISIONS`."""
        return await self._search_decisions(config.proposal.project, await self._build_query(config))

    async def _build_query(self, config: RoomConfig) -> DecisionQuery:
        proposal = config.proposal
        known = config.proposal.project_context
        members = (await self._registry.get_project(proposal.project)).members
        return DecisionQuery(
            texts=_list_search_texts(proposal),
            cited={*known.supersedes, *(x.source for x in known.rules), *(x.decision for x in known.precedents)},
            absent=set(members).difference(config.proposal.participants),
            room=proposal.room,
            first_version=proposal.first_version,
            with_unsettled=proposal.plan is None,
        )

    async def _search_decisions(self, project: str, query: DecisionQuery) -> Sequence[ContextSource]:
        try:
            return await select_sources(await self._decisions.open(project), query)
        except RetrievalError as error:
            log.warning("the decision log is unavailable", exc_info=error)
            return [UNCHECKED_DECISIONS]
