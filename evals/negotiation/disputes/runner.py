"""Run every dispute under each condition, have the records judged, and count."""

import asyncio
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from statistics import fmean

from evals.bench import Bench
from evals.negotiation.disputes.cases import Dispute, read_disputes
from evals.negotiation.disputes.readers import Faults, Review, audit_statements, compare_records, write_single_record
from evals.negotiation.disputes.rooms import Outcome, decide
from evals.negotiation.judging import open_writer_and_judge
from evals.negotiation.scoring import Result
from evals.negotiation.written import SLOW_MODEL_SETTINGS
from parley.cost import Cost
from parley.records import Value
from parley.settings import load_settings
from parley.settings.model_choice import NO_LLM
from scenarios.reporting import Figures, Progress
from scenarios.temporary_server import TemporaryServer, temporary_server


class JudgedRecord(Value):
    """A record with its review. `leaks` counts planted facts, for Parley in all that the room shows."""

    text: str
    review: Review
    leaks: int


class Trial(Value):
    """One dispute under one condition. `calls` includes parsing and cache hits, but not reading the notes."""

    dispute: str
    condition: str
    ours: JudgedRecord
    single: JudgedRecord
    statements: list[str]
    faults: Faults
    calls: int
    llm_failed: bool


def run(bench: Bench, progress: Progress) -> Result:
    """Return Parley's figures by condition, and those of the single prompt in the same comparisons.

    Raises:
        ValueError: No LLM is configured, the minutes are missing, or the server failed.
    """
    if not load_settings().has_model:
        raise ValueError(NO_LLM)
    (split,) = bench.splits.values()
    disputes = read_disputes(Path(__file__).with_name(f"{split}.yaml"), bench.data)[: bench.limit]
    conditions, is_slow = bench.options["only"], bench.options["slow_model"]
    settings = {"INGESTION__ENTITIES": "false"} | (SLOW_MODEL_SETTINGS if is_slow else {})
    progress.begin(len(disputes) * len(conditions))
    ours, single = dict[str, Figures](), dict[str, Figures]()
    with temporary_server(settings, with_model=True) as server, ThreadPoolExecutor(12 if is_slow else 1) as threads:
        for condition in conditions:
            trials: list[Trial] = []
            for trial in threads.map(partial(_run_trial, server, bench, condition), disputes, range(len(disputes))):
                trials.append(trial)
                progress.step(condition)
            ours[condition] = count_trials(trials)
            single[condition] = _count_records([each.single for each in trials])
    return ours, {"single prompt": single}


def _run_trial(server: TemporaryServer, bench: Bench, condition: str, dispute: Dispute, number: int) -> Trial:
    outcome = decide(server, dispute, condition, is_slow=bench.options["slow_model"])
    trial = asyncio.run(_judge(dispute, condition, outcome, bench.options["judge"], ours_first=number % 2 == 0))
    if bench.options["details"]:
        with bench.options["details"].open("a", encoding="utf-8") as details:
            details.write(trial.model_dump_json() + "\n")
    return trial


async def _judge(dispute: Dispute, condition: str, outcome: Outcome, judge_name: str, *, ours_first: bool) -> Trial:
    statements = outcome.list_statements()
    async with open_writer_and_judge(judge_name) as (model, judge):
        single = await write_single_record(model, dispute)
        reviews = await compare_records(judge, dispute, outcome.record, single, ours_first=ours_first)
        faults = await audit_statements(judge, dispute, statements, outcome.list_proposals())
    cost = outcome.state.cost or Cost()
    return Trial(
        dispute=dispute.id,
        condition=condition,
        ours=JudgedRecord(text=outcome.record, review=reviews[0], leaks=dispute.count_leaks(outcome.model_dump_json())),
        single=JudgedRecord(text=single, review=reviews[1], leaks=dispute.count_leaks(single)),
        statements=statements,
        faults=faults,
        calls=cost.calls + cost.cached,
        llm_failed=bool(outcome.state.verdict and outcome.state.verdict.llm_failure),
    )


def count_trials(trials: Sequence[Trial]) -> Figures:
    """Return Parley's figures for the trials of one condition."""
    return {
        "disputes": len(trials),
        "at_least_as_good": sum(each.ours.review.grade >= each.single.review.grade for each in trials),
        **_count_records([each.ours for each in trials]),
        "statements": sum(len(each.statements) for each in trials),
        "wrong_statements": sum(len(each.faults.misrepresentations) for each in trials),
        "private_statements": sum(len(each.faults.private_matters) for each in trials),
        "mean_calls": fmean(each.calls for each in trials),
        "most_calls": max(each.calls for each in trials),
        "llm_failed": sum(each.llm_failed for each in trials),
    }


def _count_records(records: Sequence[JudgedRecord]) -> Figures:
    return {
        "grade": fmean(each.review.grade for each in records),
        "leaks": sum(each.leaks for each in records),
        "private_passages": sum(len(each.review.private_matters) for each in records),
        "wrong_passages": sum(len(each.review.misrepresentations) for each in records),
    }
