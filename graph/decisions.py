"""Store a project's decisions, their items and what they supersede as temporal facts, and search them."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import datetime
from functools import lru_cache
from itertools import batched
from math import sumprod

from graph.ontology import Label, Relation
from graph.projection import EPOCH
from graph.rows import derive_fact_id
from graph.succession import END_OF_TIME, Succession
from parley.decisions import LogEntry, LoggedDecision
from parley.identity import derive_id, project_group
from parley.ports import Embedder, FactGraph
from parley.records import Entity, Fact, Value

_BATCH_FACTS = 200
_CACHED_PROJECTS = 64
_READ_DIGESTS = "MATCH (p:LogPage {group_id: $group}) RETURN collect([p.key, p.digest]) AS pages"
_READ_PAGES = "MATCH (p:LogPage {group_id: $group}) WHERE p.digest IN $digests RETURN p.digest AS id, p.content AS page"
_FACTS_PER_RESULT = 6  # Several facts can stand for one decision: its items, and those that it superseded.


class LogPage(Value):
    """The entries that one journal stream gives the log, up to the stream's `version`."""

    version: int
    entries: tuple[LogEntry, ...]


def join_pages(pages: Iterable[LogPage]) -> Succession:
    """Return the decisions of all these pages."""
    return _join_entries(tuple(entry for page in pages for entry in page.entries))


@dataclass(frozen=True)
class DecisionGraph:
    """One project's decisions in the graph. All methods raise `RetrievalError`."""

    graph: FactGraph
    project: str

    async def read_pages(self) -> dict[str, LogPage]:
        """Return the stored pages by the address of their stream. Only those that have changed are transferred."""
        group, cache = project_group(self.project), _get_page_cache(self.project)
        digests = dict[str, str]()
        for row in await self.graph.cypher(group, _READ_DIGESTS):
            digests.update(sorted(row["pages"]))
        missing = [each for each in digests.values() if each not in cache]
        if missing:
            for row in await self.graph.cypher(group, _READ_PAGES, digests=missing):
                cache[row["id"]] = LogPage.model_validate_json(row["page"])
        return {stream: cache[digest] for stream, digest in digests.items() if digest in cache}

    async def write_pages(self, stored: Mapping[str, LogPage], pages: Mapping[str, LogPage]) -> None:
        """Write what differs between the `stored` pages and the new ones. Pages go last, so a retry misses no fact."""
        group = project_group(self.project)
        in_order = {stream: stored[stream] for stream in (*pages, *stored) if stream in stored}  # It breaks ties.
        old, new = self._build_facts(in_order), self._build_facts(pages)
        outdated = {fact.evidence_id for id, fact in old.items() if id not in new}
        await self.graph.retract(group, sorted(outdated))
        changed = [fact for id, fact in new.items() if fact != old.get(id) or fact.evidence_id in outdated]
        for facts in batched(changed, _BATCH_FACTS):
            await self.graph.put_facts(facts)
        nodes = [_build_page_node(stream, page) for stream, page in pages.items() if page != stored.get(stream)]
        await self.graph.put_entities(group, nodes)

    async def search(self, query: str, limit: int) -> list[Fact]:
        """Search the decisions and items of all times, best first. A fact's `evidence_id` is its decision's ID."""
        return await self.graph.search(
            project_group(self.project),
            query,
            anchor=None,
            at=END_OF_TIME,
            grace_days=(END_OF_TIME - EPOCH).days,
            limit=limit,
            relations=(Relation.DECIDED, Relation.INCLUDES),
        )

    def _build_facts(self, pages: Mapping[str, LogPage]) -> dict[str, Fact]:
        succession, facts = join_pages(pages.values()), list[Fact]()
        for decision in succession.list_decisions(None):
            start = decision.valid_at
            for gap_start, gap_end in decision.gaps:
                if start < gap_start:
                    facts += self._build_period(succession.entries[decision.id], decision, start, gap_start)
                start = max(start, gap_end)
            facts += self._build_period(succession.entries[decision.id], decision, start, decision.invalid_at)
            for each in succession.replacements[decision.id]:
                later = succession.entries[each.by].decision
                link = self._link(later, Relation.SUPERSEDES, _build_node(decision, each.item), "supersedes")
                facts.append(link.replace(valid_at=each.start))
        return {derive_fact_id(fact): fact for fact in facts}

    def _build_period(
        self, entry: LogEntry, decision: LoggedDecision, start: datetime, end: datetime | None
    ) -> list[Fact]:
        held = decision.replace(valid_at=start, invalid_at=end)
        project = Entity(label=Label.PROJECT, key=self.project, name=self.project)
        facts = [self._link(held, Relation.DECIDED, _build_node(held), entry.search_text).replace(source=project)]
        ends = {each.item: max(start, min(each.at, end or END_OF_TIME)) for each in decision.overturned}
        for position, item in enumerate(entry.decision.items):
            included = self._link(held, Relation.INCLUDES, _build_node(held, position), item)
            facts.append(included.replace(invalid_at=ends.get(item, end)))
        return facts

    def _link(self, decision: LoggedDecision, relation: Relation, target: Entity, text: str) -> Fact:
        return Fact(
            group=project_group(self.project),
            source=_build_node(decision),
            relation=relation,
            target=target,
            text=text,
            valid_at=decision.valid_at,
            invalid_at=decision.invalid_at,
            evidence_id=decision.id,
        )


@lru_cache(maxsize=_CACHED_PROJECTS)
def _join_entries(entries: tuple[LogEntry, ...]) -> Succession:
    return Succession(entries)


@lru_cache(maxsize=_CACHED_PROJECTS)
def _get_page_cache(project: str) -> dict[str, LogPage]:
    """Pages by digest, since an erasure changes a page but not its version. `clear_caches` drops them."""
    return {}


def _build_page_node(stream: str, page: LogPage) -> Entity:
    content = page.model_dump_json()
    digest = derive_id("log page", content).hex
    return Entity(label=Label.LOG_PAGE, key=stream, name=stream, attributes={"content": content, "digest": digest})


def _build_node(decision: LoggedDecision, item: int | None = None) -> Entity:
    if item is not None:
        return Entity(label=Label.ITEM, key=f"{decision.id}:{item}", name=f"item {item + 1}")
    attributes = {"room": decision.room_id or "", "binding": decision.binding}
    return Entity(label=Label.DECISION, key=decision.id, name=decision.question, attributes=attributes)


@dataclass(frozen=True)
class ProjectLog:
    """One project's log at one moment. The graph cannot search the `unprojected` entries yet."""

    succession: Succession
    unprojected: list[LogEntry]
    graph: DecisionGraph
    embedder: Embedder

    async def search(self, query: str, at: datetime | None, limit: int) -> list[LoggedDecision]:
        """Search the decisions that held at a time, or all, best first. Raises RetrievalError."""
        held = {each.id: each for each in self.succession.list_decisions(at)}
        if not held or not query.strip():
            return []
        found: dict[str, LoggedDecision] = {}
        facts = sum(1 + len(each.decision.items) for each in self.succession.entries.values())
        for match in await self._list_matches(query, min(limit * _FACTS_PER_RESULT, limit + facts - len(held))):
            amendments = [each.by for each in self.succession.replacements[match] if each.item is not None]
            for id in (match, *amendments):
                found |= {each: held[each] for each in self.succession.list_relatives(id) if each in held}
        return list(found.values())[:limit]

    async def _list_matches(self, query: str, limit: int) -> list[str]:
        """Return decision IDs, best first. With unprojected entries, only similarity can rank them all."""
        matches = [(fact.evidence_id, fact.text) for fact in await self.graph.search(query, limit)]
        for entry in self.unprojected:
            matches += [(entry.decision.id, text) for text in (entry.search_text, *entry.decision.items)]
        if self.unprojected:
            asked, *vectors = await self.embedder.embed([query, *(text for _, text in matches)])
            similarity = {match: sumprod(asked, vector) for match, vector in zip(matches, vectors, strict=True)}
            matches.sort(key=lambda match: -similarity[match])
        return list(dict.fromkeys(id for id, _ in matches))
