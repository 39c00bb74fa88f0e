"""Run the parts of the benchmark, and print their tables."""

import asyncio
import json
import random
import sqlite3
from collections import Counter, defaultdict
from collections.abc import Mapping
from contextlib import AsyncExitStack, closing
from typing import TextIO

from evals.bench import SPLIT_FILES, Bench, compute_ratio
from evals.faithfulness.report import Result
from evals.large_profile.cases import Cases, load_cases
from evals.large_profile.cost import measure_rooms
from evals.large_profile.life import Filler, Said, draw_time, plant, read_sources
from evals.large_profile.models import StoredEmbedder
from evals.large_profile.preferences import count_reached, read_people
from evals.large_profile.probe import ProbedTwin, write_searches
from evals.large_profile.scoring import Reading, grade_answer, grade_ballot, grade_links, read_prompt, summarise
from parley.llm.model import ProviderModel
from parley.ports import ChatModel
from parley.settings import load_settings
from scenarios.reporting import Figures, Progress, print_table

PARTS = ("prompts", "prefeval", "cost")
SIZES = (25, 1_000, 5_000)

_USUAL_SIZE = 1_000
_LARGE_SIZE = 5_000
_PREFEVAL_PEOPLE = 4


def run(bench: Bench, progress: Progress) -> Result:
    """Return the figures by "table: row". Raises ValueError for missing data or settings, and LlmError."""
    return asyncio.run(_run_parts(bench, progress)), {}


async def _run_parts(bench: Bench, progress: Progress) -> dict[str, Figures]:
    """Open the models, run the selected parts, and write the details."""
    options = bench.options
    filler = Filler(read_sources(bench.data), is_mixed=not options["with_model"], seed=bench.seed)
    options["vectors"].parent.mkdir(parents=True, exist_ok=True)

    async with AsyncExitStack() as stack:
        database = stack.enter_context(closing(sqlite3.connect(options["vectors"])))
        llm = ProviderModel.from_settings(load_settings()) if options["with_model"] else None
        if llm:
            stack.push_async_callback(llm.close)

        study = Study(bench, filler, StoredEmbedder(database), llm)
        parts = {"prompts": study.measure_prompts, "prefeval": study.measure_prefeval, "cost": study.measure_cost}
        progress.begin(len(options["only"]))
        for part in options["only"]:
            await parts[part]()
            progress.step(part)

    if options["details"]:
        options["details"].write_text("".join(json.dumps(line) + "\n" for line in study.details))
    return study.figures


class Study:
    """Builds twins and questions them.

    Attributes:
        figures: The results so far, by "table: row".
        details: What each prompt lacked, and the LLM's answers and ended entries, for a reader to judge.
    """

    def __init__(self, bench: Bench, filler: Filler, embedder: StoredEmbedder, llm: ChatModel | None) -> None:
        self._bench = bench
        self._filler = filler
        self._embedder = embedder
        self._llm = llm
        self._cases = load_cases(SPLIT_FILES[bench.options["split"]])

        self._readings = defaultdict[str, list[Reading]](list)  # by row
        self._grades = defaultdict[int, Counter[str]](Counter)  # by size
        self.figures: dict[str, Figures] = {}
        self.details: list[dict[str, object]] = []

    async def measure_prompts(self) -> None:
        """Count what each prompt holds at each size. With an LLM, also grade its links, ballots and answers."""
        searches = await self._collect_searches()
        for size in self._bench.options["sizes"]:
            has_room = len(self._plant(self._cases)) <= size
            for cases in [self._cases] if has_room else self._cases.separate():
                twin = ProbedTwin(self._filler.surround(self._plant(cases), size), self._embedder)
                await twin.import_life(self._llm)
                await self._inspect_links(twin, cases)
                for label, by_question in searches.items():
                    await self._ask_outside_chat(twin, cases, label, by_question)
                for label, by_question in searches.items():  # last, because a twin remembers its chats
                    await self._ask_in_chat(twin, cases, label, by_question)

        self.figures |= {row: summarise(readings) for row, readings in self._readings.items()}
        if self._llm:
            for size, grades in self._grades.items():
                self.figures |= {f"{size} entries, graded: {name}": {"count": count} for name, count in grades.items()}

    def _plant(self, cases: Cases) -> list[Said]:
        """Return the cases' statements, with the same times at every size."""
        return plant(cases, random.Random(f"planted {self._bench.seed}"))

    async def _collect_searches(self) -> dict[str, dict[str, tuple[str, ...]]]:
        """Return the searches to compare, by their label and the question's name."""
        questions = self._cases.questions
        if self._llm is None:
            by_hand = {name: question.searches for name, question in questions.items()}
            return {"hand-written searches": by_hand, "no searches": dict.fromkeys(questions, ())}

        calls = [write_searches(self._llm, question.text, question.listed) for question in questions.values()]
        return {"the LLM's searches": dict(zip(questions, await asyncio.gather(*calls), strict=True))}

    async def _inspect_links(self, twin: ProbedTwin, cases: Cases) -> None:
        """Note which entries the import has ended or merged."""
        counts, others = grade_links(await twin.twin.memory.profile(), cases)
        self._grades[len(twin.life)].update(counts)
        self.details += [{"size": len(twin.life), **other} for other in others]

    async def _ask_outside_chat(
        self, twin: ProbedTwin, cases: Cases, label: str, searches: Mapping[str, tuple[str, ...]]
    ) -> None:
        """Put each question to a room, and ask for a brief and a recommendation on it."""
        questions = {name: question.replace(searches=searches[name]) for name, question in cases.questions.items()}
        rooms = await asyncio.gather(*(twin.probe_room(question, self._llm) for question in questions.values()))
        briefs = await asyncio.gather(*(twin.probe_brief(question, self._llm) for question in questions.values()))

        for (name, question), (prompts, ballot), brief in zip(questions.items(), rooms, briefs, strict=True):
            advice = await twin.probe_advice(question.text, question.options, question.searches)
            self._read_prompts(twin, cases, name, prompts | brief | advice, label)
            self._grades[len(twin.life)].update(grade_ballot(ballot, question.options))

    async def _ask_in_chat(
        self, twin: ProbedTwin, cases: Cases, label: str, searches: Mapping[str, tuple[str, ...]]
    ) -> None:
        """Ask each question in the person's own chat."""
        questions = {question.message: searches[name] for name, question in cases.questions.items()}
        chats = await twin.probe_chats(questions, self._llm)
        for name, (chat, answer) in zip(cases.questions, chats, strict=True):
            self._read_prompts(twin, cases, name, {"chat": chat}, label)
            self._grades[len(twin.life)].update(grade_answer(answer, cases.planted[name]))
            if self._llm:
                self.details.append({"size": len(twin.life), "question": name, "answer": answer.full_text})

    def _read_prompts(
        self, twin: ProbedTwin, cases: Cases, question: str, prompts: Mapping[str, str], label: str
    ) -> None:
        """Note what a question's prompts hold, each in the row of its name and the searches' `label`."""
        table = f"{len(twin.life)} entries, {'linked by the LLM' if self._llm else 'no links (scripted)'}"
        for name, text in prompts.items():
            row = f"{table}: {name}, {label}"
            reading = read_prompt(name, text, cases.planted[question], cases, twin.life)
            self._readings[row].append(reading)

            faults = {"missed": reading.missed, "forbidden": reading.forbidden, "outdated": reading.outdated}
            self.details.append({"row": row, "question": question, **faults})

    async def measure_prefeval(self) -> None:
        """Count the PrefEval preferences that reach each prompt among 1,000 entries."""
        bench = self._bench
        rng = random.Random(f"planted {bench.seed}")
        everybody = read_people(bench.data / "prefeval", bench.options["split"], bench.seed)
        people = everybody[: bench.limit or _PREFEVAL_PEOPLE]

        reached = Counter[str]()
        for preferences in people:
            planted = [Said(preference.text, draw_time(rng)) for preference in preferences]
            twin = ProbedTwin(self._filler.surround(planted, _USUAL_SIZE), self._embedder)
            await twin.import_life()
            reached.update(await count_reached(twin, preferences, self._llm))

        total = sum(map(len, people))
        table = "PrefEval, the LLM's searches" if self._llm else "PrefEval, no searches"
        for name, held in reached.items():
            self.figures[f"{table}: {name}"] = {"held": held, "of": total, "share": held / total}

    async def measure_cost(self) -> None:
        """Compare a room's cost at 5,000 entries with that at 1,000, with the hand-written searches."""
        planted = self._plant(self._cases)
        questions = list(self._cases.questions.values())
        usual = await measure_rooms(self._filler.surround(planted, _USUAL_SIZE), questions, self._embedder)
        large = await measure_rooms(self._filler.surround(planted, _LARGE_SIZE), questions, self._embedder)

        for name in usual:
            self.figures[f"One twin in one room: {name}"] = {
                str(_USUAL_SIZE): usual[name],
                str(_LARGE_SIZE): large[name],
                "ratio": compute_ratio(large[name], usual[name]),
            }


def print_figures(title: str, figures: Mapping[str, Figures], stream: TextIO) -> None:
    """Print figures that are keyed by "table: row"."""
    tables = defaultdict[str, dict[str, dict[str, Figures]]](dict)
    for key, values in figures.items():
        table, _, row = key.partition(": ")
        tables[table][row] = {"": values}

    print(title, file=stream)
    for table, rows in tables.items():
        print_table(table, rows, stream)
