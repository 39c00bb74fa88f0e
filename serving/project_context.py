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
_MAX_PASSAGES = 8

log = logging.getLogger(__name__)


@dataclass(frozen=True)
class DecisionQuery:
    """What a room asks of the log.

    Attributes:
        texts: Each is searched alone, so that every item of a plan meets its own decisions.
        cited: The IDs of decisions to include for as long as they stand.
        absent: The members who have no vote in the room.
        room: The room's ID. Its own earlier results are ignored.
        with_unsettled: Include draws, guesses and provisional results, which a question can replace.
    """

    texts: Sequence[str]
    cited: Collection[str] = ()
    absent: Collection[str] = ()
    room: str = ""
    with_unsettled: bool = False


def _list_search_texts(proposal: RoomQuestion) -> list[str]:
    """Return a question with the options that it does not name, or a plan's title and each of its items."""
    return [add_unnamed(proposal.question, proposal.list_labels())]


def add_unnamed(question: str, labels: Iterable[str]) -> str:
    """Return a search text: the question, followed by those option labels that it does not already contain."""
    return " ".join([question, *(label for label in labels if label.casefold() not in question.casefold())])


async def select_sources(log: ProjectLog, query: DecisionQuery) -> list[DecisionSource]:
    """Cite the standing decisions of other rooms that bear on a query, and their items, oldest first.

    A short log is cited in full. Otherwise these are the best matches for the query's texts within `_MAX_CHARACTERS`,
    plus those that it already cites. Raises RetrievalError.
    """
    newest = await log.list_held(END_OF_TIME, _MATCHES_PER_QUERY + 1)
    ranked = list(_cite_standing(newest, query)) if len(newest) <= _MATCHES_PER_QUERY else None
    if ranked is None or _count_chars([*chain(*ranked)]) > _MAX_CHARACTERS:
        found = [await log.search_standing(text, 2 * _MATCHES_PER_QUERY) for text in query.texts]
        matches = [islice(_cite_standing(decisions, query), _MATCHES_PER_QUERY) for decisions in found]
        ranked = interleave(matches)

    selected: dict[str, list[DecisionSource]] = {}
    left = _MAX_CHARACTERS
    by_decision = {sources[0].source: sources for sources in ranked}
    for position, (id, sources) in enumerate(by_decision.items()):
        if position < len(query.texts) or _count_chars(sources) <= left:  # Each text gets at least its best match.
            selected[id] = sources
            left -= _count_chars(sources)

    cited = _cite_standing(await log.find(set(query.cited).difference(selected)), query)
    return sorted(chain(*cited, *reversed(selected.values())), key=lambda source: source.entry.decision.valid_at)


def _cite_standing(found: Iterable[LinkedDecision], query: DecisionQuery) -> Iterator[list[DecisionSource]]:
    """Yield the citations of each decision of another room that would still hold without the asking room.

    Versions of the same plan are skipped, and so are decisions that do not bind, unless `query.with_unsettled`.
    """
    for linked in found:
        later = [successor for successor in linked.later if successor.entry.decision.room_id != query.room]
        decision = linked.replace(later=later).resolve()
        is_own = decision.room_id == query.room
        if decision.room_id and not (is_own or decision.invalid_at) and (decision.binding or query.with_unsettled):
            yield _cite(decision, linked.entry, query)


def _count_chars(sources: Sequence[DecisionSource]) -> int:
    """Return the total length of the sources' quotes."""
    return sum(len(source.quote) for source in sources)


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
    """Loads the context that a room gets from its project. Implements `ProjectRecords`.

    All methods raise `SyncError` if Postgres fails.
    """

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
        """Return a project's context for a question: passages (only with an LLM), standing decisions, then entries.

        Later sources take precedence, so the entries of the project's owner come last.

        Args:
            query: Selects the decisions. By default, they are those that best match the question.
        """
        passages = []
        if self.reader.model:
            passages = await search_shared_documents(self._journal, project, question, _MAX_PASSAGES)

        entries = [entry for entry in await self.store.list_entries(project) if not entry.is_description]
        owner = (await self._registry.get_project(project)).owner
        entries.sort(key=lambda entry: entry.by in (owner, None))
        return [
            *passages,
            *await self._search_decisions(project, query or DecisionQuery([question])),
            *(ContextSource(source=entry.id, quote=entry.text, value=entry.value) for entry in entries),
        ]

    async def load_room_sources(self, config: RoomConfig) -> Sequence[ContextSource]:
        """Return the current context for a room, with the standing decisions that bear on it."""
        query = await self._build_query(config)
        return await self.load_sources(config.proposal.project, config.proposal.question, query)

    async def load_decisions(self, config: RoomConfig) -> Sequence[ContextSource]:
        """Return the standing decisions that bear on a room, or `UNCHECKED_DECISIONS` if the graph is unavailable."""
        return await self._search_decisions(config.proposal.project, await self._build_query(config))

    async def _build_query(self, config: RoomConfig) -> DecisionQuery:
        """Build a room's query of the decision log, which includes the decisions that it already cites."""
        proposal = config.proposal
        known = proposal.project_context
        cited = set(known.supersedes)
        cited.update(rule.source for rule in known.rules)
        cited.update(precedent.decision for precedent in known.precedents)

        members = (await self._registry.get_project(proposal.project)).members
        return DecisionQuery(
            texts=_list_search_texts(proposal),
            cited=cited,
            absent=set(members).difference(proposal.participants),
            room=proposal.room,
            with_unsettled=True,
        )

    async def _search_decisions(self, project: str, query: DecisionQuery) -> Sequence[ContextSource]:
        """Return a project's decisions that match a query, or `UNCHECKED_DECISIONS` if the graph is unavailable."""
        try:
            return await select_sources(await self._decisions.open(project), query)
        except RetrievalError as error:
            log.warning("the decision log is unavailable", exc_info=error)
            return [UNCHECKED_DECISIONS]
