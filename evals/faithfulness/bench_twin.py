"""A twin in memory, with the steps that the benchmarks take."""

from collections.abc import Sequence
from datetime import UTC, datetime
from typing import override

import numpy as np

from actors.advising.choices import record_choice
from actors.chatting.retrieval import RetrievalRequest
from actors.knowing.profile.golden import GoldenFact
from actors.knowing.similarity import Vector
from memory.encoders.embedding import LocalEmbedder
from memory.encoders.tokenizer import WordPieceTokenizer
from memory.retrieval.index import SearchIndex
from parley.clock import FixedClock
from parley.events.twin import ChoiceMade
from parley.identity import twin_address
from parley.journal import NewEvent
from parley.ports import ChatModel, FactGraph, MemoryStore
from parley.profile.extraction import Author
from parley.records import Evidence
from parley.rooms.recommendations import RecommendationRecord, RecommendationRequest
from parley.system.models import ENGLISH_ENCODER
from scenarios.library.in_memory.twin import InMemoryTwin

NOW = datetime(2026, 6, 1, tzinfo=UTC)


class BenchEmbedder(LocalEmbedder):
    """The local embedder with an unbounded cache, and the tokenizer that splits documents."""

    def __init__(self, model: str = ENGLISH_ENCODER.name) -> None:
        super().__init__(model)
        self.wordpieces = WordPieceTokenizer().offsets
        self._vectors: dict[str, Vector] = {}

    async def embed_matrix(self, texts: Sequence[str]) -> Vector:
        """Return unit vectors of shape (texts, dimension)."""
        new = [text for text in dict.fromkeys(texts) if text not in self._vectors]
        vectors = np.array(await super().embed(new), dtype=np.float32)
        self._vectors.update(zip(new, vectors, strict=True))
        return np.array([self._vectors[text] for text in texts]).reshape(len(texts), self.dimension)

    @override
    async def embed(self, texts: Sequence[str]) -> list[list[float]]:
        return (await self.embed_matrix(texts)).tolist()


class BenchTwin(InMemoryTwin):
    """A person whose clock has stopped at `now`. Call `activate` first."""

    def __init__(
        self,
        embedder: BenchEmbedder,
        name: str = "Ana",
        now: datetime = NOW,
        graph: FactGraph | None = None,
        memory_store: MemoryStore | None = None,
        index: SearchIndex | None = None,
        *,
        model: ChatModel | None = None,
    ) -> None:
        super().__init__(Author(uid="me", name=name), embedder, FixedClock(now), model, graph, memory_store, index)
        self._now = now
        self._requests = 0

    async def send_message(self, text: str) -> None:
        """Record a chat message from the person in a new session, without answering it."""
        await self.append([await self.build_message(text, self._next_id(), self._now)])

    async def recommend(self, question: str, options: Sequence[str]) -> RecommendationRecord:
        """Ask the twin to rank the options."""
        request = RecommendationRequest(
            id=self._next_id(),
            context=question,
            options=tuple(options),
            project=None,
            asked_at=self._now,
        )
        return await self.twin.recommender.recommend(request)

    async def choose(self, recommendation: RecommendationRecord, option: str, reason: str = "") -> None:
        """Record the option that the person chose after a recommendation, with an optional reason."""
        decision = record_choice(recommendation, option, reason, self._now)
        event = ChoiceMade(decision=decision, own_words=decision.why)
        key = f"choice:{self._next_id()}"
        await self.append([NewEvent(stream=twin_address(self.person.uid), key=key, occurred_at=self._now, event=event)])

    async def recall(self, question: str) -> list[Evidence]:
        """Return the evidence for an answer, best first."""
        request = RetrievalRequest(question, "asking", "", self.person.uid)
        return (await self.twin.memory.retrieval.gather(request)).evidence

    async def abstains(self, question: str) -> bool:
        """Return whether the twin gives no answer that rests on its person's own words."""
        return (await self.twin.self_test.examine(GoldenFact(question=question, said=question))).abstained

    def _next_id(self) -> str:
        self._requests += 1
        return str(self._requests)
