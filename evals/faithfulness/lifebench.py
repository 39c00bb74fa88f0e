"""`python -m evals lifebench`: how much of a question's evidence the first search finds in a year of a person's life.

The twin runs in memory, without an LLM or a graph. Like it, each baseline gets 30 results and 9,000 characters.
The twin finds a record if it returns any passage of it, whereas the baselines pay for whole records.
"""

import asyncio
import calendar
from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import UTC, datetime
from itertools import accumulate
from pathlib import Path
from statistics import fmean

import numpy as np
from pydantic import BaseModel

from actors.chatting.retrieval import MAX_CHARS, MAX_MEMORIES
from evals.bench import Bench
from evals.faithfulness.bench_twin import BenchEmbedder, BenchTwin
from evals.faithfulness.report import OURS, Result, split_baselines
from memory.retrieval.keyword_index import KeywordIndex
from scenarios.library.in_memory.importing import GivenFile
from scenarios.reporting import Progress

_NOW = datetime(2026, 1, 2, tzinfo=UTC)  # All lives take place in 2025.
_FUSION_OFFSET = 60
_MIN_QUOTE_CHARS = 11
_COMPARED_CHARS = 60  # at the end of a quote


class Record(BaseModel):
    """A note, a text message (which has a `contact`) or an appointment (which has an `end`)."""

    at: datetime
    text: str
    title: str = ""
    contact: str = ""
    direction: str = ""
    end: datetime | None = None


class LifeQuestion(BaseModel):
    """A question, and the IDs of the records that answer it."""

    question: str
    evidence: set[str]


class Life(BaseModel):
    """One person's records by ID, and the questions about them."""

    name: str
    items: dict[str, Record]
    questions: list[LifeQuestion]


def run(bench: Bench, progress: Progress) -> Result:
    """Ask the first `bench.limit` questions of each life. Raise `ValueError` for missing or malformed data."""
    files = [bench.data] if bench.data.is_file() else sorted(bench.data.rglob("life*.json"))
    if not files:
        raise ValueError(f"there is no life*.json below {bench.data}")

    lives = [_read_life(file, bench) for file in files]
    count = sum(len(life.questions) for life in lives)
    progress.begin(count)
    embedder = BenchEmbedder()
    recalls: defaultdict[str, list[float]] = defaultdict(list)

    async def play(life: Life) -> None:
        """Import one life, ask its questions, and add the results to `recalls`."""
        twin = await BenchTwin(embedder, life.name, _NOW).activate()
        uploads = [GivenFile(name, text.encode()) for name, text in write_files(life).items()]
        await twin.import_files(uploads)
        baselines = _Baselines(life.items, embedder)

        for asked in life.questions:
            quotes = [evidence.quote for evidence in await twin.recall(asked.question)]
            found = await baselines.search(asked.question.replace(life.name, ""))
            found[OURS] = {id for id in asked.evidence if is_quoted(life.items[id], quotes)}
            for solver, ids in found.items():
                recalls[solver].append(len(ids & asked.evidence) / len(asked.evidence))
            progress.step(life.name)

    for life in lives:
        asyncio.run(play(life))

    family = f"evidence for {count} questions"
    return split_baselines({solver: {family: {"found": fmean(shares)}} for solver, shares in recalls.items()})


def _read_life(file: Path, bench: Bench) -> Life:
    """Read a life, with appointments only if the run asks for them, and with the questions that have evidence left."""
    life = Life.model_validate_json(file.read_bytes())
    records = {id: record for id, record in life.items.items() if bench.options["appointments"] or not record.end}

    for asked in life.questions:
        asked.evidence.intersection_update(records)
    questions = [asked for asked in life.questions if asked.evidence]
    return Life(name=life.name, items=records, questions=questions[: bench.limit])


def write_files(life: Life) -> dict[str, str]:
    """Return, by name, a dated Markdown file for each note, a WhatsApp export for each contact, and a calendar."""
    files: defaultdict[str, str] = defaultdict(str)
    events = ""
    for id, record in sorted(life.items.items(), key=lambda pair: pair[1].at):
        if record.end:
            events += _write_event(id, record)
        elif record.direction:
            sender = life.name if record.direction == "Send" else record.contact
            line = f"[{record.at:%Y-%m-%d, %H:%M:%S}] {sender}: {' '.join(record.text.split())}\n"
            files[f"WhatsApp Chat with {record.contact.replace('/', ' ')}.txt"] += line
        else:
            files[f"{record.at:%Y-%m-%d} {id.removeprefix('note:')}.md"] = f"# {record.title}\n\n{record.text}\n"

    if events:
        files["calendar.ics"] = f"BEGIN:VCALENDAR\nVERSION:2.0\n{events}END:VCALENDAR\n"
    return files


def _write_event(id: str, appointment: Record) -> str:
    """Write an appointment in the iCalendar format."""
    return (
        "BEGIN:VEVENT\n"
        f"UID:{id}\n"
        f"DTSTART:{appointment.at:%Y%m%dT%H%M%SZ}\n"
        f"DTEND:{appointment.end:%Y%m%dT%H%M%SZ}\n"
        f"SUMMARY:{appointment.title}\n"
        f"DESCRIPTION:{' '.join(appointment.text.split())}\n"
        "END:VEVENT\n"
    )


def is_quoted(record: Record, quotes: Sequence[str]) -> bool:
    """Return whether any quote is from a record, judging by its last letters and digits.

    One quote may list several appointments. It then has to hold this one's description, or its day and title.
    """
    if record.end:
        lines = [_flatten(line) for quote in quotes for line in quote.splitlines()]
        is_listed = any(f"{record.at:%Y%m%d}" in line and _flatten(record.title) in line for line in lines)
        return is_listed or any(_flatten(record.text or record.title) in line for line in lines)

    text = _flatten(record.title + record.text)
    endings = [_flatten(quote)[-_COMPARED_CHARS:] for quote in quotes]
    return any(ending in text or text in ending for ending in endings if len(ending) >= _MIN_QUOTE_CHARS)


def _flatten(text: str) -> str:
    return "".join(filter(str.isalnum, text))


class _Baselines:
    """Simple retrievers over "date, title or contact: text"."""

    def __init__(self, records: Mapping[str, Record], embedder: BenchEmbedder) -> None:
        self._records = records
        self._embedder = embedder
        self._texts: dict[str, str] = {}
        self._index = KeywordIndex()
        for id, record in records.items():
            self._texts[id] = f"{record.at:%B} {record.at.day}, {record.title or record.contact}: {record.text}"
            self._index.add(id, self._texts[id])

    async def search(self, query: str) -> dict[str, set[str]]:
        """Return, by baseline, the IDs of the records that it finds."""
        ids = list(self._texts)
        vectors = await self._embedder.embed_matrix([query, *self._texts.values()])
        by_cosine = [ids[row] for row in np.argsort(-vectors[1:] @ vectors[0])]
        by_words = list(self._index.search(query))

        in_months = _fuse(self._keep_months(by_words, query), self._keep_months(by_cosine, query))
        return {
            "BM25": self._take_fitting(by_words),
            "cosine + BM25": self._take_fitting(_fuse(by_words, by_cosine)),
            "cosine + BM25 in the months named": self._take_fitting(in_months),
        }

    def _keep_months(self, ranked: Sequence[str], query: str) -> list[str]:
        """Keep the records from the earliest to the latest month that a query names, or all if it names none."""
        months = [month for month in range(1, 13) if calendar.month_name[month] in query] or [1, 12]
        return [id for id in ranked if months[0] <= self._records[id].at.month <= months[-1]]

    def _take_fitting(self, ranked: Sequence[str]) -> set[str]:
        """Return the best records that fit the twin's budget."""
        best = ranked[:MAX_MEMORIES]
        totals = accumulate(len(self._records[id].text) for id in best)
        return {id for id, total in zip(best, totals, strict=True) if total <= MAX_CHARS}


def _fuse(*rankings: Sequence[str]) -> list[str]:
    """Merge rankings by reciprocal rank fusion (Cormack et al., 2009)."""
    scores: defaultdict[str, float] = defaultdict(float)
    for ranking in rankings:
        for rank, id in enumerate(ranking):
            scores[id] += 1 / (_FUSION_OFFSET + rank)
    return sorted(scores, key=scores.__getitem__, reverse=True)
