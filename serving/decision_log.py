"""The decision log: listed from Postgres, and searched in the graph."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import datetime
from itertools import batched
from math import sumprod

from graph.decisions import build_decision_facts
from graph.ontology import Relation
from graph.projection import EPOCH
from memory.journal.decisions import DecisionRows, DecisionStore
from negotiation.poll.headline import label_adopted
from negotiation.records import state_result
from negotiation.shared.state import RoomHistory, Round
from parley.decisions import END_OF_TIME, LinkedDecision, LogEntry, LoggedDecision
from parley.identity import derive_id, project_group, room_address
from parley.journal import StoredEvent
from parley.options import Facts
from parley.ports import Embedder, FactGraph
from parley.records import Fact
from parley.rooms.question import RoomQuestion
from parley.rooms.results import Result

_BATCH_DECISIONS = 50
_MAX_RANKINGS = 1000
_FACTS_PER_RESULT = 6  # Several facts can stand for one decision: its items, and those that it superseded.
_SEARCHED = (Relation.DECIDED, Relation.INCLUDES)


@dataclass(frozen=True)
class DecisionLog:
    """The decisions of projects. Methods raise `RetrievalError` if the graph fails, `SyncError` if Postgres does."""

    store: DecisionStore
    graph: FactGraph
    embedder: Embedder
    _rankings: dict[str, list[str]] = field(default_factory=dict)

    async def open(self, project: str) -> "ProjectLog":
        """Return a project's log, with every closing and erasure that has been committed."""
        revision, unprojected = await self.store.catch_up(project)
        waiting = list(unprojected.values())
        return ProjectLog(self.store.postgres, project, revision, waiting, self.graph, self.embedder, self._rankings)

    async def describe_sequel(self, question: RoomQuestion, *, with_quotes: bool = False) -> str:
        """Say whether a later decision has replaced a closed room's result. Empty if none has.

        Args:
            with_quotes: Name that decision. Not for guests, nor for text that is stored.
        """
        log = await self.open(question.project)
        made = await log.list_from(room_address(question.room))
        return made[-1].describe_sequel(with_quotes=with_quotes) if made else ""

    async def write_facts(self, project: str) -> None:
        """Write the decisions that have changed to the graph. Only one call per project may run at a time."""
        _, unprojected = await self.store.catch_up(project)
        for revisions in batched(unprojected, _BATCH_DECISIONS):
            decisions = [unprojected[revision] for revision in revisions]
            await self.graph.retract(project_group(project), [decision.id for decision in decisions])
            facts = [fact for decision in decisions for fact in build_decision_facts(project, decision)]
            await self.graph.put_facts(facts)
            await self.store.mark_projected(project, list(revisions))


@dataclass(frozen=True)
class ProjectLog(DecisionRows):
    """Reads one project's log. The graph has yet to get the current facts of the `unprojected` decisions."""

    revision: int
    unprojected: Sequence[LinkedDecision]
    graph: FactGraph
    embedder: Embedder
    _rankings: dict[str, list[str]]

    async def search(self, query: str, at: datetime | None, limit: int) -> dict[LinkedDecision, list[str]]:
        """Return the decisions that held at a time, or any, best first, each with the texts that led to it.

        A fact that did not hold at that time leads to the decision that held in its place. If several facts lead to
        one decision, further searches among the facts that held fill the list.
        """
        if not query.strip():
            return {}

        facts: list[Fact] = []
        found: dict[LinkedDecision, list[int]] = {}
        for held_at, count in ((None, limit), (at, limit), (at, limit * _FACTS_PER_RESULT)):
            more = await self._search_facts(query, held_at, count)
            facts += more
            ids = [fact.evidence_id for fact in facts]
            holds = [_holds_at(fact, at) for fact in facts]
            found = await self.follow_matches(ids, holds, at, limit)
            if len(found) == limit or len(more) < count:
                break

        return {decision: [facts[place].text for place in places] for decision, places in found.items()}

    async def search_standing(self, query: str, limit: int) -> list[LinkedDecision]:
        """Return up to `limit` decisions that still hold and match the query, best first.

        A room asks again with each vote, so the IDs found are cached until the log changes.
        """
        key = derive_id("ranking", self.project, str(self.revision), str(limit), query).hex
        if ids := self._rankings.get(key):
            return sorted(await self.find(ids), key=lambda decision: ids.index(decision.id))

        found = list(await self.search(query, END_OF_TIME, limit))
        if len(self._rankings) >= _MAX_RANKINGS:
            self._rankings.clear()
        self._rankings[key] = [decision.id for decision in found]
        return found

    async def _search_facts(self, query: str, at: datetime | None, limit: int) -> list[Fact]:
        """Search the graph for facts about decisions that held at a time, or at any time for None, best first.

        The facts of decisions that the graph still lacks are added, beyond `limit`. All are then ranked by similarity
        alone.
        """
        group = project_group(self.project)
        days = 0 if at else (END_OF_TIME - EPOCH).days
        facts = await self.graph.search(
            group, query, anchor=None, at=at or END_OF_TIME, grace_days=days, limit=limit, relations=_SEARCHED
        )
        if not self.unprojected:
            return facts

        outdated = {decision.id for decision in self.unprojected}
        facts = [fact for fact in facts if fact.evidence_id not in outdated]
        for decision in self.unprojected:
            facts += [fact for fact in build_decision_facts(self.project, decision) if fact.relation in _SEARCHED]

        asked, *vectors = await self.embedder.embed([query, *(fact.text for fact in facts)])
        similarity = {fact.text: sumprod(asked, vector) for fact, vector in zip(facts, vectors, strict=True)}
        return sorted(facts, key=lambda fact: -similarity[fact.text])


def _holds_at(fact: Fact, at: datetime | None) -> bool:
    """Return whether a fact was valid at a time. False if no time is given."""
    return at is not None and fact.valid_at <= at and (fact.invalid_at is None or at < fact.invalid_at)


def derive_entries(events: Sequence[StoredEvent]) -> list[LogEntry]:
    """Return a log entry for each closing of a room that decided something. `events` are its whole stream."""
    history = RoomHistory(events)
    entries: list[LogEntry] = []
    for round in history.closings:
        closing = round.result_event
        assert closing is not None
        replaced = []
        if entries and entries[-1].decision.invalid_at is None:
            entries[-1] = _end(entries[-1], closing)
            replaced = [entries[-1].decision.id]

        if closing.event.result.winner:
            entry = _build_entry(history, round)
            entries.append(entry.replace(replaces=(*replaced, *entry.replaces)))
    return entries


def _get_time(stored: StoredEvent) -> datetime:
    """Return when an event occurred, but no later than when it was recorded.

    Under a stopped clock, a room's events lie in the future, so its decision would never come to hold.
    """
    return min(stored.occurred_at, stored.recorded_at)


def _end(entry: LogEntry, successor: StoredEvent) -> LogEntry:
    """Return the entry with its decision ending at the time of `successor`."""
    return entry.replace(decision=entry.decision.replace(invalid_at=_get_time(successor)))


def _build_entry(history: RoomHistory, round: Round) -> LogEntry:
    """Build the log entry for the count with which a room closed."""
    closing = round.result_event
    config = history.get_config(round)
    assert closing is not None
    result = closing.event.result
    question = config.question

    assert result.winner is not None
    decision = LoggedDecision(
        id=str(closing.id),
        room_id=question.room,
        question=question.text,
        result=label_adopted(result.adopted),
        wording=result.winner.text if config.has_debate else "",
        items=_list_items(question, result),
        binding=result.is_firm,
        valid_at=_get_time(closing),
    )

    headline = state_result(history, result)
    return LogEntry(decision=decision, headline=headline, replaces=result.ends, voters=question.participants)


def _list_items(question: RoomQuestion, result: Result) -> tuple[str, ...]:
    """Return a line for each option that a poll has adopted, or for its task. Empty if there is only one option."""
    lists = result.tally.lists if result.tally else ()
    names = {id: f"{listed.name}: " for listed in lists for id in listed.picked if len(lists) > 1}

    items = []
    for option in result.adopted:
        tasks = Facts(tasks=option.facts.tasks).describe(question.get_name, question.zone)
        items += tasks or [names.get(option.id, "") + option.label]
    return tuple(items) if len(result.adopted) > 1 else ()
