"""The product's twin, reader and ranking on stores in this process: exact search in Mem0's place, and no graph."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import UTC, datetime
from typing import Any, cast, override

import numpy as np

from actors.card.golden import GoldenFact
from actors.chat.retrieval import Hearing, Retrieval, as_stored
from actors.dependencies import Principal, TwinDependencies
from actors.matching.judgements import Vector
from actors.twin import Twin
from actors.voting.recommendation import Recommending, Shown, decided
from ingestion.events.normalise import Turn, chat_drafts
from ingestion.statements.grammar.speakers import Speaker
from memory.encoders.embedding import ShippedEmbedder
from memory.recall.advice import expansion_for
from parley.clock import SetClock
from parley.identity import twin_address
from parley.ports import NewMemory, Reader
from parley.records import Draft, Episode, EpisodeKind, Evidence, Memory
from scenarios.volatile_journal import VolatileJournal, VolatileLeases

NOW = datetime(2026, 6, 1, tzinfo=UTC)


class CachedEmbedder(ShippedEmbedder):
    """Embeds each text once a run."""

    def __init__(self) -> None:
        super().__init__()
        self._known: dict[str, Vector] = {}

    async def matrix(self, texts: Sequence[str]) -> Vector:
        new = [text for text in dict.fromkeys(texts) if text not in self._known]
        self._known |= zip(new, np.array(await super().embed(new), dtype=np.float32), strict=True)
        return np.array([self._known[text] for text in texts]).reshape(len(texts), self.dimension)

    @override
    async def embed(self, texts: Sequence[str]) -> list[list[float]]:
        return (await self.matrix(texts)).tolist()


class _Recall:
    """One namespace."""

    def __init__(self, embedder: CachedEmbedder) -> None:
        self._embedder = embedder
        self._held: list[tuple[Memory, str]] = []

    async def write(self, person: str, memories: Sequence[NewMemory]) -> None:
        self._held += [(as_stored(person, new), new.embedded_text or new.text) for new in memories]

    async def search(self, person: str, query: str, *, limit: int = 60, advice: bool = False) -> list[Memory]:
        vectors = await self._embedder.matrix([query, *(text for _, text in self._held)])
        expansion = expansion_for(self._embedder.model) if advice else None
        cosines = vectors[1:] @ (np.array(expansion.expanded(vectors[0])) if expansion else vectors[0])
        best: list[int] = np.argsort(-cosines, kind="stable")[:limit].tolist()
        if expansion:
            cosines = cosines.clip(0) - np.array(expansion.hubness(vectors[1:]))  # Mem0 cuts its scores at 0
            best.sort(key=lambda at: -cosines[at])
        return [self._held[at][0].model_copy(update={"score": float(cosines[at])}) for at in best]

    async def everything(self, person: str) -> list[Memory]:
        return [memory for memory, _ in self._held]

    async def forget(self, person: str, journal_ids: Sequence[str]) -> None:
        self._held = [each for each in self._held if each[0].metadata["journal_id"] not in journal_ids]


class _Journal(VolatileJournal):
    async def turns(self, person: str, session_id: str, last: int = 6) -> list[Episode]:
        return []  # every message here has a session of its own


class _Alone:
    """Graph, snapshots and registry of somebody who has no facts kept and no project."""

    def __init__(self, me: Principal) -> None:
        self._me = me

    async def person(self, uid: str) -> Principal:
        return self._me

    async def search(self, *_: object, **__: object) -> tuple[()]:
        return ()

    async def load(self, *_: object) -> None:
        return None

    projects_of = search
    put_facts = retract = save = publish = load


class VolatileTwin:
    """One person and their twin; `wake` it first."""

    def __init__(
        self, embedder: CachedEmbedder, name: str = "Ana", now: datetime = NOW, reader: Reader | None = None
    ) -> None:
        me, leases, clock = Principal("me", name, (), "UTC"), VolatileLeases(), SetClock(now)
        alone = cast(Any, _Alone(me))
        self.speaker, self._now, self._requests = Speaker(uid=me.uid, name=name), now, 0
        self._journal = _Journal(clock, leases)
        ports = TwinDependencies(
            self._journal, leases, alone, cast(Any, _Recall(embedder)), alone, embedder, alone, clock, alone.publish
        )
        self.twin, self._retrieval = Twin(me, replace(ports, reader=reader)), Retrieval(me, ports)

    async def wake(self) -> "VolatileTwin":
        await self.twin.wake("bench")
        return self

    async def learn(self, drafts: Sequence[Draft]) -> None:
        await self.twin.observe(await self._journal.append(drafts, self._next()))

    async def tell(self, text: str) -> None:
        """As a chat message, read by the reader."""
        turn = Turn(
            person=self.speaker,
            session_id=self._next(),
            message_id="1",
            role="person",
            sender="me",
            turn=1,
            content=text,
            said_at=self._now,
        )
        await self.learn(chat_drafts(turn))

    async def recommend(self, question: str, options: Sequence[str]) -> Shown:
        request = Recommending(
            id=self._next(), context=question, options=tuple(options), project=None, asked_at=self._now
        )
        return Shown(request=request, advice=tuple(await self.twin.recommend(request)))

    async def choose(self, shown: Shown, option: str, why: str = "") -> None:
        payload = decided(shown, option, why, self._now).model_dump(mode="json")
        key = f"choice:{self._next()}"
        await self.learn(
            [Draft(stream=twin_address("me"), kind=EpisodeKind.CHOICE, key=key, occurred_at=self._now, payload=payload)]
        )

    async def recall(self, question: str) -> list[Evidence]:
        """What an answer would be given, best first. Call it when all has been told."""
        return (await self._retrieval.gather(Hearing(question, "asking", "", "me"))).evidence

    async def abstains(self, question: str) -> bool:
        return (await self.twin.examine(GoldenFact(question=question, said=question))).abstained

    def _next(self) -> str:
        self._requests += 1
        return str(self._requests)
