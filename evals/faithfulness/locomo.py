"""`python -m evals locomo`: import a long conversation as a chat and ask its twins about it.

Recall: the first speaker's twin gets every question, through the product's chat retrieval: Mem0 on Postgres, and
spaCy's entities in Graphiti.

Abstention: the offline twin of the person that a question names answers it.
"""

import asyncio
import json
import random
import re
from collections import defaultdict
from collections.abc import AsyncGenerator, Mapping, Sequence
from contextlib import AsyncExitStack, asynccontextmanager
from datetime import UTC, datetime, timedelta
from pathlib import Path
from statistics import fmean
from tempfile import TemporaryDirectory
from typing import Any, NamedTuple

from evals.bench import Bench
from evals.faithfulness.bench_twin import BenchEmbedder, BenchTwin
from evals.faithfulness.report import OURS, Result, Rows, split_baselines
from graph import embedded_falkordb
from ingestion.entities import EntityExtractor
from ingestion.entities.spacy_fallback import SpacyExtractor
from ingestion.events.items import DocumentItems
from ingestion.events.mentions import build_mention_events, select_texts
from ingestion.events.upload import UploadContext
from ingestion.parsers.base import Item, ParsedDocument
from memory import embedded_postgres
from memory.journal.leases import PostgresLeases
from memory.postgres import Postgres
from memory.retrieval.index import SearchIndex
from memory.retrieval.keyword_index import KeywordIndex
from memory.retrieval.mem0_store import Mem0Store
from memory.retrieval.postgres_index import PostgresIndex
from parley.clock import SystemClock
from parley.events.imports import ItemImported
from parley.identity import twin_address
from parley.journal import select
from parley.ports import FactGraph, MemoryStore
from scenarios.reporting import Figures, Progress

_CATEGORIES = {1: "multi-hop", 2: "temporal", 3: "open domain", 4: "single-hop"}  # the fifth cannot be answered
_DEPTHS = (1, 3, 5, 10)


class LocomoQuestion(NamedTuple):
    """A question, its LoCoMo category (1 to 5) and the IDs of the turns that answer it."""

    text: str
    category: int
    evidence: frozenset[str]


class Dialogue(NamedTuple):
    """One conversation and its questions. A turn's key is its LoCoMo ID."""

    turns: list[Item]
    questions: list[LocomoQuestion]

    @property
    def answerable(self) -> list[LocomoQuestion]:
        """The questions that the conversation answers."""
        return [question for question in self.questions if question.category in _CATEGORIES]


def run(bench: Bench, progress: Progress) -> Result:
    """Measure the first `bench.limit` conversations. Raise `ValueError` for missing or malformed data."""
    dialogues = _read_dialogues(bench.data)[: bench.limit]
    embedder = BenchEmbedder()
    answerable = [question for dialogue in dialogues for question in dialogue.answerable]
    progress.begin(len(answerable))
    found: defaultdict[str, list[list[str]]] = defaultdict(list)
    abstained: defaultdict[str, list[bool]] = defaultdict(list)

    async def play(dialogue: Dialogue) -> None:
        """Import one conversation, ask its questions, and add the results to `found` and `abstained`."""
        speakers = list(dict.fromkeys(turn.author for turn in dialogue.turns))
        async with _open_stores(embedder) as (graph, memory_store, index):
            twins = {speakers[0]: await _build_twin(speakers[0], dialogue.turns, embedder, graph, memory_store, index)}
            if bench.options["answers"]:
                twins[speakers[1]] = await _build_twin(speakers[1], dialogue.turns, embedder, graph, None)
            ablated = await _build_twin(speakers[0], dialogue.turns, embedder, None, memory_store, index)
            baselines = _Baselines(dialogue.turns, embedder)

            for question in dialogue.answerable:
                found[OURS].append(await _retrieve_turns(twins[speakers[0]], question.text, dialogue.turns))
                found["parley without the graph"].append(await _retrieve_turns(ablated, question.text, dialogue.turns))
                for name, ranked in (await baselines.rank(question.text)).items():
                    found[name].append(ranked)
                progress.step(_CATEGORIES[question.category])

            for kind, name, text in _sample_questions(dialogue.questions, speakers, bench):
                abstained[kind].append(await twins[name].abstains(text))

    for dialogue in dialogues:
        asyncio.run(play(dialogue))

    rows: Rows = {name: _compute_recall(answerable, ranked) for name, ranked in found.items()}
    if abstained:
        rows[OURS]["abstains"] = {f"of {len(flags)} {kind}": fmean(flags) for kind, flags in abstained.items()}
    return split_baselines(rows)


@asynccontextmanager
async def _open_stores(embedder: BenchEmbedder) -> AsyncGenerator[tuple[FactGraph, MemoryStore, SearchIndex]]:
    """Run the product's graph, Mem0 and search index on temporary embedded servers."""
    from graph.graphiti_graph import open_graph  # importing Graphiti takes seconds

    async with AsyncExitStack() as stack:
        folder = Path(stack.enter_context(TemporaryDirectory()))
        stack.callback(embedded_falkordb.stop, folder)
        graph = open_graph(embedded_falkordb.start_or_join(folder), embedder, SystemClock())
        stack.push_async_callback(graph.close)

        stack.callback(embedded_postgres.stop, folder / "postgres")
        conninfo = embedded_postgres.start_or_join(folder / "postgres")
        memory_store = Mem0Store(conninfo, embedder, SystemClock())
        postgres = await stack.enter_async_context(Postgres(conninfo))
        await PostgresLeases(postgres).claim(twin_address("me"), "bench")  # The index checks the twin's lease here.
        yield graph, await stack.enter_async_context(memory_store), PostgresIndex(postgres)


async def _retrieve_turns(twin: BenchTwin, question: str, turns: Sequence[Item]) -> list[str]:
    """Return the IDs of the turns in which the twin finds its evidence for a question, best first."""
    starts = [evidence.span.start for evidence in await twin.recall(question) if evidence.span]
    return [turn.key for start in starts for turn in turns if turn.start <= start < turn.end]


def _sample_questions(
    questions: Sequence[LocomoQuestion], names: Sequence[str], bench: Bench
) -> list[tuple[str, str, str]]:
    """Sample questions to test abstention, as (kind, the first person named, text).

    Unanswerable questions derive from single-hop ones, which are the control.
    """
    shuffled = random.Random(bench.seed).sample(questions, len(questions))
    sample = []
    for category, kind in ((5, "unanswerable"), (4, "answerable")):
        texts = [question.text for question in shuffled if question.category == category]
        for text in texts[: bench.options["answers"]]:
            with_all_names = f"{text} {' '.join(names)}"
            sample.append((kind, min(names, key=with_all_names.index), text))
    return sample


def _compute_recall(questions: Sequence[LocomoQuestion], ranked: Sequence[list[str]]) -> dict[str, Figures]:
    """Return the recall of evidence by depth and by kind of question, given the ranked turn IDs for each question."""

    def at(k: int, *categories: int) -> float | None:
        """Return the mean recall in the first `k` turns, over the questions of these categories, if there are any."""
        shares = []
        for question, turns in zip(questions, ranked, strict=True):
            if question.category in categories:
                shares.append(len(question.evidence & set(turns[:k])) / len(question.evidence))
        return fmean(shares) if shares else None

    return {
        "evidence R@k": {str(k): at(k, *_CATEGORIES) for k in _DEPTHS},
        f"R@5 of {len(questions)} questions by kind": {kind: at(5, category) for category, kind in _CATEGORIES.items()},
    }


class _Baselines:
    """Simple retrievers over "speaker: text"."""

    def __init__(self, turns: Sequence[Item], embedder: BenchEmbedder) -> None:
        self._texts = {turn.key: f"{turn.author}: {turn.text}" for turn in turns}
        self._embedder = embedder
        self._index = KeywordIndex(k1=1.2, b=0.75)
        for key, text in self._texts.items():
            self._index.add(key, text)

    async def rank(self, question: str) -> dict[str, list[str]]:
        """Return, by baseline, the IDs of the ten best turns for a question."""
        vectors = await self._embedder.embed_matrix([question, *self._texts.values()])
        cosines = dict(zip(self._texts, (vectors[1:] @ vectors[0]).tolist(), strict=True))
        bm25 = self._index.search(question)
        dense = _normalise(cosines, min(cosines.values()))
        keyword = _normalise(bm25, 0.0)

        scores = {
            "cosine": dense,
            "BM25": keyword,
            "cosine + BM25": {key: dense[key] + keyword.get(key, 0) for key in dense},
        }
        depth = _DEPTHS[-1]
        return {name: sorted(turns, key=turns.__getitem__, reverse=True)[:depth] for name, turns in scores.items()}


def _normalise(scores: Mapping[str, float], low: float) -> dict[str, float]:
    """Scale scores so that `low` becomes 0 and the highest 1."""
    spread = max(scores.values(), default=low) - low or 1.0
    return {key: (score - low) / spread for key, score in scores.items()}


async def _build_twin(
    name: str,
    turns: Sequence[Item],
    embedder: BenchEmbedder,
    graph: FactGraph | None,
    memory_store: MemoryStore | None,
    index: SearchIndex | None = None,
) -> BenchTwin:
    """Build a speaker's twin from the raw messages, and from their entities if there is a graph.

    No preferences are extracted.
    """
    now = max(turn.at for turn in turns if turn.at)
    person = await BenchTwin(embedder, name, now, graph, memory_store, index).activate()
    text = "\n".join(turn.text for turn in turns)
    document = ParsedDocument(name="chat", media_type="text/plain", text=text, text_is_upload=True, items=tuple(turns))
    upload = UploadContext(person=person.person, sha256="0" * 64, name="chat", size=len(text), uploaded_at=now)
    items = DocumentItems(document, upload, embedder.wordpieces)

    events = [new for turn in turns for new in items.build_version(turn, ()).events]
    if graph is not None:
        messages = select(events, ItemImported)
        events += await build_mention_events(select_texts(messages), EntityExtractor([SpacyExtractor()]).extract)
    await person.append(events)
    return person


def _read_dialogues(data: Path) -> list[Dialogue]:
    """Read the conversations of a LoCoMo file, or of all such files below a folder."""
    files = [data] if data.is_file() else sorted(data.rglob("locomo*.json"))
    if not files:
        raise ValueError(f"there is no locomo*.json below {data}")
    try:
        return [_parse_dialogue(record) for file in files for record in json.loads(file.read_bytes())]
    except (OSError, KeyError, TypeError) as cause:
        raise ValueError(f"{data} is not laid out as LoCoMo is: {cause}") from cause


def _parse_dialogue(record: dict[str, Any]) -> Dialogue:
    """Parse one LoCoMo record into turns and questions.

    Malformed evidence IDs ("D:11:26", "D30:05") are repaired, and questions without evidence are dropped.
    """
    conversation = record["conversation"]
    sessions = [key for key in conversation if re.fullmatch(r"session_\d+", key)]
    turns: list[Item] = []
    for session in sessions:
        began = datetime.strptime(conversation[f"{session}_date_time"], "%I:%M %p on %d %B, %Y").replace(tzinfo=UTC)
        for second, turn in enumerate(conversation[session]):
            text = turn["text"] + (f" [{turn['blip_caption']}]" if turn.get("blip_caption") else "")
            start = turns[-1].end + 1 if turns else 0
            at = began + timedelta(seconds=second)
            turns.append(
                Item(
                    key=turn["dia_id"],
                    kind="message",
                    author=turn["speaker"],
                    text=text,
                    start=start,
                    end=start + len(text.encode()),
                    at=at,
                )
            )

    keys = frozenset(turn.key for turn in turns)
    questions = []
    for question in record["qa"]:
        cited = re.findall(r"D:?(\d+):(\d+)", " ".join(question["evidence"]))
        evidence = keys & {f"D{int(session)}:{int(turn)}" for session, turn in cited}
        if evidence:
            questions.append(LocomoQuestion(question["question"], question["category"], evidence))
    return Dialogue(turns, questions)
