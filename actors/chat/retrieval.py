"""The retrieval plan: the session's last turns, the best memories, the facts that hold, what the projects share."""

import asyncio
import logging
import time
from bisect import bisect_right
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import partial
from itertools import accumulate, islice

from actors.card.asking import stated
from actors.card.attribution import may_answer_for_owner
from actors.card.memories import evidence_of
from actors.chat.project_context import SharedContext
from actors.dependencies import Principal, TwinDependencies
from graph.ontology import twin
from memory.recall.namespace import Namespace, Search
from memory.recall.query import Query, read_question
from memory.recall.surroundings import surroundings
from parley.errors import RetrievalError
from parley.identity import derived_id, person_group, project_group
from parley.language.credentials import has_credentials
from parley.ports import NewMemory
from parley.records import Episode, Evidence, Fact, Memory

log = logging.getLogger(__name__)

TURNS, FACTS, SHARED = 6, 5, 3
MEMORIES = 30
"""Memories that are gathered. Of strangers' questions the best 5 hold the answer to 68 %, 12 to 83 %, 24 to 91 %."""

CHARACTERS = 9_000
"""Of the best memories together."""

_AROUND = 300  # further texts; no prompt holds more

GRACE = timedelta(days=90)
"""A fact that ended within this time is still worth telling, as what was so until lately."""


@dataclass(frozen=True)
class Hearing:
    """One question and who asks. `projects` None: the person themselves; else only what these projects may see.

    `widely`: also what stands around the best memories, and all of a memory that is small.
    """

    text: str
    session_id: str
    asked: str  # the journal id of the message itself, which is no evidence for its own answer
    asker: str
    projects: frozenset[str] | None = None
    widely: bool = False


@dataclass
class Recalled:
    """What was found, merged by evidence id, and which sources could not be asked.

    `around`: what a wide search adds, best first. By evidence id: what is `private`, and the `titles` of threads.
    `undated`: of what projects share, see `SharedContext`.
    """

    turns: list[Episode] = field(default_factory=list[Episode])
    evidence: list[Evidence] = field(default_factory=list[Evidence])
    facts: list[Fact] = field(default_factory=list[Fact])
    missing: list[str] = field(default_factory=list[str])
    around: list[Evidence] = field(default_factory=list[Evidence])
    private: set[str] = field(default_factory=set[str])
    titles: dict[str, str] = field(default_factory=dict[str, str])
    undated: Mapping[str, datetime] = field(default_factory=dict[str, datetime])

    def noted(self, memory: Memory) -> Evidence:
        evidence = evidence_of(memory)
        if memory.metadata.get("private"):
            self.private.add(evidence.id)
        if title := memory.metadata.get("thread"):
            self.titles[evidence.id] = title
        return evidence

    def add(self, found: Iterable[Evidence]) -> None:
        known = {evidence.id for evidence in self.evidence}
        for evidence in found:
            if evidence.id not in known:
                self.evidence.append(evidence)
                known.add(evidence.id)


class Retrieval:
    """Holds the keyword index over the person's namespace; asks the stores for the rest."""

    def __init__(self, me: Principal, ports: TwinDependencies) -> None:
        self._me, self._ports = me, ports
        self._shared = SharedContext(me.uid, ports)
        self._namespace: Namespace | None = None
        self._indexing = asyncio.Lock()

    async def written(self, memories: Sequence[NewMemory], gone: Sequence[str]) -> None:
        """What the store has just been given, and the journal ids of what it has lost after that.

        Before the index is first used there is nothing to keep up to date; one that is being made may have missed it.
        """
        async with self._indexing:
            if self._namespace is not None:
                for new in memories:
                    self._namespace.keep(as_stored(self._me.uid, new))
                self._namespace.forget(gone)

    def holds(self, new: NewMemory) -> bool:
        """Whether it is known to stand in the store in these words; no store is asked."""
        stored = self._namespace.known.get(as_stored(self._me.uid, new).id) if self._namespace else None
        return stored is not None and stored.text == new.text

    async def own_words(self) -> list[Memory]:
        """All that is remembered of what the person said, wrote or gave. Raises RetrievalError."""
        known = (await self._indexed()).known.values()
        return [memory for memory in known if may_answer_for_owner(evidence_of(memory))]

    async def mentioning(self, words: str, allowed: Callable[[Memory], bool]) -> list[Memory]:
        """See `Namespace.mentioning`. Raises RetrievalError."""
        return (await self._indexed()).mentioning(words, allowed)

    async def gather(self, hearing: Hearing) -> Recalled:
        """Never raises: a source that cannot be asked is named in `missing`."""
        question = read_question(hearing.text, [self._me.name, *self._me.aliases])
        recalled, began = Recalled(undated=self._shared.undated), time.perf_counter()
        own, shared = Recalled(), Recalled()  # each leg fills its own, so that the order is always the same
        legs = [self._turns(hearing, recalled), self._memories(hearing, recalled)]
        if hearing.projects is None:
            legs.append(self._facts(person_group(self._me.uid), question, own))
        await asyncio.gather(*legs, self._of_projects(hearing, question, shared))
        recalled.add(shared.evidence)
        recalled.around += shared.around
        recalled.facts = own.facts + shared.facts
        recalled.missing += own.missing + shared.missing
        log.info("evidence was gathered", extra={"retrieval_ms": round(1000 * (time.perf_counter() - began), 1)})
        return recalled

    async def _turns(self, hearing: Hearing, recalled: Recalled) -> None:
        turns = await self._ports.journal.turns(self._me.uid, hearing.session_id, TURNS)
        theirs = {turn.payload["message_id"] for turn in turns if turn.payload["sender"] == hearing.asker}
        recalled.turns = [
            turn
            for turn in turns
            if str(turn.id) != hearing.asked
            and turn.payload["message_id"] in theirs  # what others said to the twin is nobody's own words
        ]

    async def _memories(self, hearing: Hearing, recalled: Recalled) -> None:
        names = [self._me.name, *self._me.aliases]
        search = Search(hearing.text, names, self._ports.clock.now(), partial(may_be_told, hearing=hearing))
        try:
            namespace = await self._indexed()
            found = await namespace.search(search)
        except RetrievalError:
            recalled.missing.append("memories")
            return
        best = found[:MEMORIES]
        fitting = bisect_right(list(accumulate(len(each.text) for each in best)), CHARACTERS)
        best = best[: max(1, fitting)]
        recalled.add(map(recalled.noted, best))
        if hearing.widely:
            around = filter(search.allowed, surroundings(best, namespace.known.values()))
            recalled.around += [
                recalled.noted(each) for each in islice(around, _AROUND) if not has_credentials(each.text)
            ]

    async def _facts(self, group: str, question: Query, recalled: Recalled, *, anchored: bool = True) -> None:
        anchor = twin(self._me.uid, self._me.name) if anchored else None
        try:
            recalled.facts += await self._ports.graph.search(
                group,
                question.dense,
                anchor=anchor,
                at=self._ports.clock.now(),
                grace_days=GRACE.days,
                limit=FACTS,
            )
        except RetrievalError:
            recalled.missing.append("facts" if group.startswith("person-") else f"facts of {group}")

    async def _of_projects(self, hearing: Hearing, question: Query, recalled: Recalled) -> None:
        for project in sorted(await self._projects(hearing)):
            await self._facts(project_group(project), question, recalled, anchored=hearing.projects is None)
            try:
                recalled.add(await self._shared.nearest(project, question.keywords, SHARED))
                if hearing.widely:
                    recalled.around += await self._shared.nearest(project, question.keywords, _AROUND)
            except RetrievalError:
                recalled.missing.append(f"project {project}")

    async def _projects(self, hearing: Hearing) -> frozenset[str]:
        if hearing.projects is not None:
            return hearing.projects
        return frozenset(project.id for project in await self._ports.people.projects_of(self._me.uid))

    async def _indexed(self) -> Namespace:
        """Made once, though a twin that wakes is asked by many at a time."""
        async with self._indexing:
            if self._namespace is None:
                everything = await self._ports.recall.everything(self._me.uid)
                self._namespace = await asyncio.to_thread(Namespace, self._me.uid, self._ports.recall, everything)
            return self._namespace


def may_be_told(memory: Memory, hearing: Hearing) -> bool:
    """A message is no evidence for its own answer, a question for none. A guest hears only what was shared with a
    project of both: nothing that was said to the twin, and nothing that was said in confidence."""
    data = memory.metadata
    if hearing.projects is None:
        return data["journal_id"] != hearing.asked and (data["domain"] != "talk" or bool(stated(memory.text)))
    shared = data["source"] != "chat" and not data.get("private") and data.get("project") in hearing.projects
    return shared and not has_credentials(memory.text)  # some was stored before such things were known


def as_stored(person: str, new: NewMemory) -> Memory:
    """A memory as the store will give it back."""
    part = new.extra.get("part", 0)
    fields = new.model_dump(mode="json", exclude={"text", "extra", "embedded_text"})
    return Memory(
        id=str(derived_id("memory", person, new.journal_id, part)),
        person=person,
        text=new.text,
        metadata=fields | dict(new.extra),
    )
