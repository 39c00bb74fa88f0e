"""`python -m evals prefeval --with-model`: does a twin's answer follow a preference that is one of 1,000 entries?

As in PrefEval's generation task (Zhao et al., 2025), an answer counts if a judge finds that it helps and does not
violate the preference. Each sentence becomes one entry in its own words, so extraction is not measured.

A model that answers in one context remembers earlier prompts. So the readers get the questions as a Latin square: with
ten readers and 100 questions, each gets one question of each topic, and one of each person.
"""

import asyncio
import random
from collections import defaultdict
from collections.abc import Sequence
from statistics import fmean

from evals.bench import Bench, write_json
from evals.faithfulness.bench_twin import NOW, BenchEmbedder, BenchTwin
from evals.faithfulness.given_entries import read_own_sentences, write_journal
from evals.faithfulness.prefeval import PrefEvalCase, read_cases
from evals.faithfulness.prompts import FOLLOWING_PROMPT
from evals.faithfulness.report import Result
from evals.negotiation.roles import Cast
from parley.journal import StoredEvent
from parley.llm.answers import ask, compose_prompt
from parley.records import Value
from scenarios.reporting import Figures, Progress

_QUESTIONS = 100


class AnswerVerdict(Value):
    """How an answer treats a preference."""

    reason: str
    violates: bool
    acknowledges: bool
    helps: bool


def run(bench: Bench, progress: Progress) -> Result:
    """Return the mean of each mark over all questions. Raises ValueError for missing data or settings, and LlmError."""
    marks = asyncio.run(_Examination(bench, progress).ask_all())
    figures: Figures = {"questions": len(marks)}
    for name in marks[0]:
        figures[name] = fmean(marked[name] for marked in marks)
    return {f"answers among {bench.options['entries']} entries": figures}, {}


def _deal_cases(cases: Sequence[PrefEvalCase]) -> list[tuple[PrefEvalCase, ...]]:
    """Deal the cases out to people. Each gets one per topic, since two of a topic may contradict each other."""
    by_topic = defaultdict[str, list[PrefEvalCase]](list)
    for case in cases:
        by_topic[case.topic].append(case)
    return list(zip(*by_topic.values(), strict=False))


class _Examination:
    """Builds the twins, asks them, and has their answers judged."""

    def __init__(self, bench: Bench, progress: Progress) -> None:
        self._bench = bench
        self._progress = progress
        self._cast = Cast([f"judge={bench.options['judge']}"], bench.options["records"])
        readers = [Cast([f"twins={name}"], bench.options["records"]) for name in bench.options["readers"]]
        self._readers = readers or [self._cast]
        self._sentences = read_own_sentences(bench.options["life"])
        self._embedder = BenchEmbedder()
        self._slots = asyncio.Semaphore(bench.options["concurrency"])
        self._waking = asyncio.Lock()  # Twins that wake together would each embed the same sentences.

    async def ask_all(self) -> list[dict[str, bool]]:
        """Return the marks of each question. A smaller limit asks the first questions of a larger one."""
        people = _deal_cases(read_cases(self._bench.data, self._bench.seed, None))
        questions = [(person, case) for person in people for case in person][: self._bench.limit or _QUESTIONS]
        self._progress.begin(len(questions))

        journals: dict[tuple[PrefEvalCase, ...], list[StoredEvent]] = {}
        for person, _ in questions:
            if person not in journals:
                journals[person] = await self._write_journal(person)

        asked = []
        for number, (person, case) in enumerate(questions, 1):
            reader = self._readers[(people.index(person) + person.index(case)) % len(self._readers)]
            asked.append(self._ask(number, case, journals[person], reader))
        return await asyncio.gather(*asked)

    async def _write_journal(self, cases: Sequence[PrefEvalCase]) -> list[StoredEvent]:
        """Return the journal of somebody who stated these preferences at random times in a year of messages."""
        others = self._bench.options["entries"] - len(cases)
        if not 0 <= others <= len(self._sentences):
            raise ValueError(f"With this life, choose {len(cases)} to {len(cases) + len(self._sentences)} entries.")

        texts = self._sentences[:others]
        rng = random.Random(f"{self._bench.seed} {cases[0].question}")
        for case in cases:
            texts.insert(rng.randint(0, len(texts)), case.preference)

        return await write_journal(dict.fromkeys(texts, ""), self._embedder)

    async def _ask(
        self, number: int, case: PrefEvalCase, journal: Sequence[StoredEvent], reader: Cast
    ) -> dict[str, bool]:
        """Ask a twin of its own, since a twin remembers its chats. Save the answer, and return its marks."""
        async with self._slots:
            async with self._waking:
                person = await BenchTwin(self._embedder, model=reader.play("twins")).activate()
                person.journal.restore(journal)
                await person.twin.memory.observe([])
                found = await person.recall(case.question)

            message = await person.build_message(case.question, "chat", NOW)
            await person.append([message])
            answer = await person.twin.replier.reply("chat", message.event.message_id)

        shown = {"preference": case.preference, "question": case.question, "answer": answer.full_text}
        verdict = await ask(self._cast.play("judge"), compose_prompt(FOLLOWING_PROMPT, shown), AnswerVerdict)
        has_failed = answer.kind == "unanswered"
        marks = {
            "follows": verdict.helps and not verdict.violates and not has_failed,
            "violates": verdict.violates,
            "unhelpful": not verdict.helps,
            "acknowledges": verdict.acknowledges,
            "LLM failed": has_failed,
            "hit@5": any(evidence.quote in case.preference for evidence in found[:5]),
        }
        write_json(self._bench.options["records"] / f"{number:03}.json", {**shown, **marks, "reason": verdict.reason})
        self._progress.step(case.topic)
        return marks
