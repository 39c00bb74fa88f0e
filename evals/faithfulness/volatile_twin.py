"""A twin on in-memory stores, with exact cosine search in place of Mem0."""

import hashlib
from collections.abc import Mapping, Sequence
from datetime import UTC, datetime
from typing import Any, cast, override

import numpy as np

from actors.chat.job import build_answerer
from actors.chat.retrieval import Retrieval, RetrievalRequest
from actors.dependencies import Principal, TwinDependencies
from actors.matching.job import build_matcher
from actors.matching.similarity import Vector
from actors.profile.golden import GoldenFact
from actors.profile.memories import as_stored
from actors.rating.recommendation import record_choice
from actors.twin import Twin
from evals.twin_journal import TwinJournal
from ingestion.events.drafts import UploadContext
from ingestion.events.items import DocumentItems
from ingestion.events.normalise import ChatTurnInput, build_document_drafts, build_message_draft
from ingestion.events.statements import build_statement_drafts, collect_sources
from ingestion.extraction.job import build_extractor
from ingestion.parsers.base import ParseOptions
from ingestion.parsers.registry import parse_file
from memory.encoders.embedding import LocalEmbedder
from memory.encoders.tokenizer import WordPieceTokenizer
from memory.retrieval.mem0_recall import plan_rows
from memory.retrieval.windows import unpack_hits, unpack_rows
from parley.clock import FixedClock
from parley.events.chat import ChatTurn
from parley.events.twin import ChoiceMade
from parley.extraction import Author, ExtractedStatement, SourceText
from parley.identity import twin_address
from parley.journal import Draft, Episode
from parley.matching import OptionMatcher
from parley.people import Project
from parley.ports import ChatModel, FactGraph, NewMemory, Recall
from parley.profile.decisions import Decision, RatedOption
from parley.recommendations import RecommendationRecord, RecommendationRequest
from parley.records import Evidence, Memory
from scenarios.volatile_journal import VolatileLeases

NOW = datetime(2026, 6, 1, tzinfo=UTC)


class BenchEmbedder(LocalEmbedder):
    """The local embedder with an unbounded cache, and the tokenizer that splits documents."""

    def __init__(self) -> None:
        super().__init__()
        self.wordpieces = WordPieceTokenizer().offsets
        self._vectors: dict[str, Vector] = {}

    async def embed_matrix(self, texts: Sequence[str]) -> Vector:
        """Return unit vectors of shape (texts, dimension)."""
        new = [text for text in dict.fromkeys(texts) if text not in self._vectors]
        self._vectors |= zip(new, np.array(await super().embed(new), dtype=np.float32), strict=True)
        return np.array([self._vectors[text] for text in texts]).reshape(len(texts), self.dimension)

    @override
    async def embed(self, texts: Sequence[str]) -> list[list[float]]:
        return (await self.embed_matrix(texts)).tolist()


class _Recall:
    """One namespace, with the same rows as `Mem0Recall`. It cannot forget a message inside a window."""

    def __init__(self, embedder: BenchEmbedder) -> None:
        self._embedder = embedder
        self._stored: list[tuple[Memory, str]] = []

    async def write(self, person: str, memories: Sequence[NewMemory]) -> None:
        single, packed = plan_rows(person, memories)
        self._stored += [(as_stored(person, new), new.embedded_text or new.text) for new in (*single, *packed)]

    async def search(self, person: str, query: str, *, limit: int = 60, questions: bool = True) -> list[Memory]:
        stored = [each for each in self._stored if questions or not each[0].metadata["is_question"]]
        vectors = await self._embedder.embed_matrix([query, *(text for _, text in stored)])
        cosines = vectors[1:] @ vectors[0]
        best: list[int] = np.argsort(-cosines, kind="stable")[:limit].tolist()
        rows = (stored[index][0].model_copy(update={"score": float(cosines[index])}) for index in best)
        return unpack_hits(rows, limit)

    async def list_memories(self, person: str) -> list[Memory]:
        return unpack_rows(memory for memory, _ in self._stored)

    async def forget(self, person: str, journal_ids: Sequence[str]) -> None:
        self._stored = [each for each in self._stored if each[0].metadata["journal_id"] not in journal_ids]


class _Journal(TwinJournal):
    async def read_turns(self, person: str, session_id: str, last: int = 6) -> list[Episode[ChatTurn]]:
        return []  # every message here has a session of its own


class _EmptyStores:
    """Stands in for the graph, snapshots and registry of a person without facts."""

    def __init__(self, me: Principal, projects: frozenset[str]) -> None:
        self._me, self._projects = me, projects

    async def list_person_projects(self, person: str) -> list[Project]:
        return [Project(id=id, title=id) for id in sorted(self._projects)]

    async def get_memberships(self, person: str) -> frozenset[str]:
        return self._projects

    async def get_person(self, uid: str) -> Principal:
        return self._me

    async def search(self, *_: object, **__: object) -> tuple[()]:
        return ()

    async def load(self, *_: object) -> None:
        return None

    search_entities = search
    put_facts = retract = save = publish = load


class VolatileTwin:
    """One person and their twin. Call `activate` first.

    Without `graph`, facts are discarded. Without `recall`, exact cosine search in memory replaces Mem0.
    Without `model`, the twin works offline. A `matcher` replaces its own.
    """

    def __init__(
        self,
        embedder: BenchEmbedder,
        name: str = "Ana",
        now: datetime = NOW,
        graph: FactGraph | None = None,
        recall: Recall | None = None,
        *,
        model: ChatModel | None = None,
        matcher: OptionMatcher | None = None,
        uid: str = "me",
        projects: frozenset[str] = frozenset(),
    ) -> None:
        me, leases, clock = Principal(uid, name, (), "UTC"), VolatileLeases(), FixedClock(now)
        stub = cast(Any, _EmptyStores(me, projects))
        self.author, self._now, self._requests = Author(uid=me.uid, name=name), now, 0
        self._journal = _Journal(clock, leases)
        self.has_model = model is not None
        self._embedder, self._extractor = embedder, build_extractor(model)
        ports = TwinDependencies(
            self._journal,
            leases,
            stub,
            recall or cast(Any, _Recall(embedder)),
            graph or stub,
            embedder,
            stub,
            clock,
            stub.publish,
            extractor=self._extractor,
            matcher=matcher or build_matcher(model),
            answerer=build_answerer(model, embedder),
            model=model,
        )
        self.twin, self._retrieval = Twin(me, ports), Retrieval(me, ports)

    async def activate(self) -> "VolatileTwin":
        """Activate the twin and return this object."""
        await self.twin.activate("bench")
        return self

    async def learn(self, drafts: Sequence[Draft]) -> None:
        """Append events to the journal and wait until the twin has projected them."""
        await self.twin.memory.observe(await self._journal.append(drafts, self._next_id()))

    async def send_message(self, text: str) -> None:
        """Record a chat message from the person in a new session, without answering it."""
        turn = ChatTurnInput(
            person=self.author,
            session_id=self._next_id(),
            message_id="1",
            role="person",
            sender=self.author.uid,
            turn=1,
            content=text,
            said_at=self._now,
        )
        await self.learn([build_message_draft(turn)])

    async def import_file(self, name: str, data: bytes) -> None:
        """Parse a note or a chat export, and record it with its statements. Raises ValueError if the LLM fails."""
        document = parse_file(name, data, ParseOptions(now=self._now))
        digest, wordpieces = hashlib.sha256(data).hexdigest(), self._embedder.wordpieces
        upload = UploadContext(person=self.author, sha256=digest, name=name, size=len(data), uploaded_at=self._now)
        drafts = list(build_document_drafts(document, upload, wordpieces))
        drafts += build_statement_drafts(document, upload, await self._extract(collect_sources(document, upload)))

        items = DocumentItems(document, upload, wordpieces)
        sources = {item: source for item in document.items if (source := items.build_source(item))}
        own, statements = list(sources), await self._extract(list(sources.values()))
        for item in document.items:
            drafts += items.build_version(item, [each for each in statements if own[each.source] == item]).drafts
        await self.learn(drafts)

    async def _extract(self, sources: Sequence[SourceText]) -> Sequence[ExtractedStatement]:
        if not sources:
            return ()
        extraction = await self._extractor.extract(sources, self.author)
        return extraction.statements

    async def recommend(self, question: str, options: Sequence[str]) -> RecommendationRecord:
        """Ask the twin to rank the options."""
        request = RecommendationRequest(
            id=self._next_id(), context=question, options=tuple(options), project=None, asked_at=self._now
        )
        return await self.twin.recommend(request)

    async def choose(self, recommendation: RecommendationRecord, option: str, reason: str = "") -> None:
        """Record the option that the person chose after a recommendation, with an optional reason."""
        await self._record(record_choice(recommendation, option, reason, self._now))

    async def rate(self, question: str, scores: Mapping[str, float]) -> None:
        """Record the person's own scores, from 0 to 5 by label."""
        options = tuple(RatedOption(label=label, score=score) for label, score in scores.items())
        await self._record(Decision(subject=self._next_id(), question=question, options=options, at=self._now))

    async def _record(self, decision: Decision) -> None:
        event = ChoiceMade(decision=decision, own_words=decision.why)
        key = f"choice:{self._next_id()}"
        await self.learn([Draft(stream=twin_address(self.author.uid), key=key, occurred_at=self._now, event=event)])

    async def recall(self, question: str) -> list[Evidence]:
        """Return the evidence for an answer, best first. The first call freezes the keyword index."""
        request = RetrievalRequest(question, "asking", "", self.author.uid)
        return (await self._retrieval.gather(request)).evidence

    async def abstains(self, question: str) -> bool:
        """Return whether the twin gives no answer that rests on its person's own words."""
        return (await self.twin.examine(GoldenFact(question=question, said=question))).abstained

    def _next_id(self) -> str:
        self._requests += 1
        return str(self._requests)
