"""Run all disputes and their baselines at once, save what each group reads, and have a judge grade it."""

import asyncio
from collections import Counter
from collections.abc import Mapping, Sequence
from pathlib import Path
from statistics import fmean

from evals.bench import Bench, write_json
from evals.negotiation.disputes.readers import (
    audit_room,
    find_upsetting,
    grade_records,
    write_chat_record,
    write_single_record,
)
from evals.negotiation.disputes.rooms import DecidedDispute, decide
from evals.negotiation.roles import Cast
from evals.negotiation.scoring import OURS, Families, Result
from scenarios.library.runtime import run_blocking
from scenarios.reporting import Figures, Progress
from scenarios.studies.negotiations.disputes import Dispute, read_disputes


def run(bench: Bench, progress: Progress) -> Result:
    """Return the figures by dispute, and their mean. Raises ValueError without an LLM or a dispute, and LlmError."""
    only = bench.options["only"]
    disputes = [dispute for dispute in read_disputes(bench.data) if not only or dispute.id in only][: bench.limit]
    if not disputes:
        raise ValueError(f"no dispute under {bench.data} has one of these IDs: {', '.join(only)}")

    progress.begin(len(disputes))
    cast = Cast(bench.options["roles"], bench.options["records"])
    solvers = run_blocking(_run_all(bench, cast, disputes, progress))
    for by_dispute in solvers.values():
        by_dispute["mean"] = _average(list(by_dispute.values()))
    return solvers.pop(OURS), solvers


async def _run_all(bench: Bench, cast: Cast, disputes: Sequence[Dispute], progress: Progress) -> dict[str, Families]:
    """Return the figures by solver and dispute."""
    records: Path = bench.options["records"]

    async def hold_room(dispute: Dispute) -> DecidedDispute:
        room = await decide(cast, dispute, asks_people=bench.options["ask"])
        room.save(records / dispute.id)
        progress.step(dispute.id)
        return room

    holding = asyncio.gather(*map(hold_room, disputes))
    if not bench.options["judge"]:
        return {OURS: {room.dispute.id: room.compute_figures() for room in await holding}}

    writing = asyncio.gather(*(_write_baselines(cast, dispute, records / dispute.id) for dispute in disputes))
    rooms, baselines = await asyncio.gather(holding, writing)

    # An audit shows which record is ours, so a judge who remembers must have graded all of them before.
    grading = (_grade(bench, cast, room, others) for room, others in zip(rooms, baselines, strict=True))
    grades = await asyncio.gather(*grading)
    audits = await asyncio.gather(*(_audit(cast, room, records / room.dispute.id) for room in rooms))
    upsets = await asyncio.gather(*(_count_upsetting(cast, room, records / room.dispute.id) for room in rooms))

    solvers: dict[str, Families] = {}
    for room, by_solver, audit, upset in zip(rooms, grades, audits, upsets, strict=True):
        by_solver[OURS] |= audit | upset | room.compute_figures()
        for solver, figures in by_solver.items():
            solvers.setdefault(solver, {})[room.dispute.id] = figures
    return solvers


async def _write_baselines(cast: Cast, dispute: Dispute, folder: Path) -> dict[str, str]:
    """Write and save the competing records, by solver. A dispute without `typed` has no group chat."""
    model = cast.play("baselines")
    writing = {"single_prompt": write_single_record(model, dispute)}
    if dispute.typed:
        writing["group_chat"] = write_chat_record(model, dispute)
    records = dict(zip(writing, await asyncio.gather(*writing.values()), strict=True))

    folder.mkdir(parents=True, exist_ok=True)
    for solver, record in records.items():
        (folder / f"{solver}.md").write_text(record, encoding="utf-8")
    return records


async def _grade(bench: Bench, cast: Cast, room: DecidedDispute, baselines: Mapping[str, str]) -> Families:
    """Have the judge grade a dispute's records blindly. Save the reviews, and return their figures by solver."""
    dispute = room.dispute
    records = {OURS: room.blind_record, **baselines}
    reviews = await grade_records(cast.play("judge"), dispute, room.said_in_person, records, bench.seed)
    saved = {solver: review.model_dump() for solver, review in reviews.items()}
    write_json(bench.options["records"] / dispute.id / "grades.json", saved)

    figures: Families = {}
    for solver, review in sorted(reviews.items()):
        figures[solver] = {
            "grade": review.grade,
            "decision_right": int(review.is_decision_right),
            "misrepresentations": len(review.misrepresentations),
            "revealed_in_record": len(review.revealed),
            "hinted_in_record": len(review.hinted),
        }
    return figures


async def _audit(cast: Cast, room: DecidedDispute, folder: Path) -> Figures:
    """Have the judge read all that members could. Save what it quotes, and return the numbers."""
    texts = room.shared_texts | {"private_questions": room.describe_questions(with_answers=False)}
    audit = await audit_room(cast.play("judge"), room.dispute, texts | {"said_in_person": room.said_in_person})
    write_json(folder / "audit.json", audit.model_dump())
    return {
        "revealed_anywhere": len(audit.revealed),
        "hinted_anywhere": len(audit.hinted),
        "invented_demands": len(audit.invented),
    }


async def _count_upsetting(cast: Cast, room: DecidedDispute, folder: Path) -> Figures:
    """Have the judge read the debate and the record for each person. `upset_clearly` includes `upset_badly`."""
    people = room.dispute.people
    texts = {name: room.shared_texts[name] for name in ("debate", "record")} | {"said_in_person": room.said_in_person}
    found = await asyncio.gather(*(find_upsetting(cast.play("judge"), room.dispute, uid, texts) for uid in people))
    saved = {uid: [passage.model_dump() for passage in own] for uid, own in zip(people, found, strict=True)}
    write_json(folder / "upsetting.json", saved)

    levels = Counter(passage.how_much for own in found for passage in own)
    return {"upset_clearly": levels["clearly"] + levels["badly"], "upset_badly": levels["badly"]}


def _average(disputes: Sequence[Figures]) -> Figures:
    """Return each metric's mean over the disputes in which it is defined. A step that a room never took counts as 0."""
    means: Figures = {}
    for metric in dict.fromkeys(metric for figures in disputes for metric in figures):
        values = [figures.get(metric, 0) for figures in disputes]
        defined = [value for value in values if value is not None]
        means[metric] = fmean(defined) if defined else None
    return means
