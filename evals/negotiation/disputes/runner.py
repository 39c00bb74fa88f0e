"""Run every dispute, save what its group reads, and count leaks and calls. A judge may grade the records."""

import asyncio
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

from evals.bench import Bench, write_json
from evals.negotiation.disputes.cases import Dispute, read_disputes
from evals.negotiation.disputes.readers import compare_records, write_single_record
from evals.negotiation.disputes.rooms import MeteredProxy, TimedCall, count_round_trips, decide
from evals.negotiation.judging import load_patient_settings, open_writer_and_judge
from evals.negotiation.scoring import Result
from scenarios.reporting import Figures, Progress


def run(bench: Bench, progress: Progress) -> Result:
    """Return the figures by dispute. Raises ValueError if there is no LLM, or a server fails."""
    disputes = read_disputes(bench.data)[: bench.limit]
    figures: dict[str, Figures] = {}
    progress.begin(len(disputes))
    with ThreadPoolExecutor(len(disputes) if bench.options["slow_model"] else 1) as threads:
        results = threads.map(partial(_run_dispute, bench), disputes, range(len(disputes)))
        for dispute, result in zip(disputes, results, strict=True):
            figures[dispute.id] = result
            progress.step(dispute.id)
    return figures, {}


def _run_dispute(bench: Bench, dispute: Dispute, number: int) -> Figures:
    """Decide one dispute, save its debate and record, and return its figures.

    A judge, if there is one, sees our record first when `number` is even.
    """
    mode = bench.options["mode"]
    records = bench.options["records"]
    with MeteredProxy(load_patient_settings(), records / "responses") as proxy:
        room = decide(dispute, mode, proxy)

    labels = [candidate.words for issue in room.state.issues for candidate in issue.candidates]
    leaks = dispute.find_leaks("\n".join([room.conversation, room.record, *labels]))
    result = room.state.result
    figures: Figures = {
        "decided": int(bool(result and result.winner)),
        "provisional": int(bool(result and result.provisional)),
        "proposal_vetoes": room.verdicts.count("violated"),
        "proposal_doubts": room.verdicts.count("unknown"),
        "leaks": len(leaks),
        **_count_calls(room.calls),
        "by_mediator": int(room.state.record.written_by == "mediator"),
        "llm_failed": int(bool(result and result.llm_failure)),
    }

    folder = records / mode / dispute.id
    details = {
        "outcome": result and result.outcome,
        "figures": figures,
        "leaked_markers": leaks,
        "calls": [call._asdict() for call in room.calls],
        "own": room.own,
    }
    write_json(folder / "result.json", details)
    write_json(folder / "room.json", room.state.model_dump(mode="json"))
    (folder / "conversation.md").write_text(room.conversation, encoding="utf-8")
    (folder / "record.md").write_text(room.record, encoding="utf-8")

    if judge := bench.options["judge"]:
        figures |= asyncio.run(_grade(judge, dispute, room.record, folder, ours_first=number % 2 == 0))
    return figures


def _count_calls(calls: Sequence[TimedCall]) -> Figures:
    """Count a room's LLM calls, round trips and tokens.

    Round trips are None if a call was replayed: such calls take no time, so they would not overlap.
    """
    return {
        "calls": len(calls),
        "round_trips": None if any(call.is_replayed for call in calls) else count_round_trips(calls),
        "tokens_read": sum(call.tokens_read for call in calls),
        "tokens_written": sum(call.tokens_written for call in calls),
    }


async def _grade(judge_name: str, dispute: Dispute, record: str, folder: Path, *, ours_first: bool) -> Figures:
    """Have the judge grade our record and a single prompt's. Save both reviews, and return both grades."""
    async with open_writer_and_judge(judge_name) as (model, judge):
        single = await write_single_record(model, dispute)
        ours, theirs = await compare_records(judge, dispute, record, single, ours_first=ours_first)
    write_json(folder / "grades.json", {"ours": ours.model_dump(), "single": theirs.model_dump() | {"record": single}})
    return {"grade": ours.grade, "single_prompt": theirs.grade}
