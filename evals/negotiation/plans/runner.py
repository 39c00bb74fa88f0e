"""Let a planner revise each plan until it is accepted, have the first review judged, and count."""

import asyncio
from concurrent.futures import ThreadPoolExecutor
from functools import partial

from evals.bench import Bench
from evals.negotiation.judging import PATIENCE_S, PATIENT_SERVER, open_writer_and_judge
from evals.negotiation.plans.cases import PlanCase, read_cases
from evals.negotiation.plans.readers import Grade, find_leftovers, grade_review, revise_plan, write_single_review
from evals.negotiation.plans.team import Team, Version
from evals.negotiation.scoring import Result
from evals.temporary_server import TemporaryServer, temporary_server
from parley.records import Value
from parley.settings import load_settings
from parley.settings.model_choice import NO_LLM
from scenarios.reporting import Figures, Progress

MAX_VERSIONS = 3
NOW = "2031-02-03T09:00:00+00:00"
"""Shortly before the plans begin, because the notes give dates without a year."""


class Trial(Value):
    """One case. `leftovers` are the planted conflicts in its last version."""

    case: PlanCase
    versions: list[Version]
    ours: Grade
    single: Grade
    leftovers: tuple[int, ...]


def run(bench: Bench, progress: Progress) -> Result:
    """Return Parley's figures by case, and those of the single prompt.

    Raises:
        ValueError: No LLM is configured, or the server failed.
    """
    if not load_settings().has_model:
        raise ValueError(NO_LLM)
    (split,) = bench.splits.values()
    cases, is_slow = read_cases(split)[: bench.limit], bench.options["slow_model"]
    settings = PATIENT_SERVER | {"NOW": NOW}
    progress.begin(len(cases))
    ours, single = dict[str, Figures](), dict[str, Figures]()
    with (
        temporary_server(settings, with_model=True, wait_s=PATIENCE_S) as server,
        ThreadPoolExecutor(len(cases) if is_slow else 1) as threads,
    ):
        for trial in threads.map(partial(_run_trial, server, bench), cases):
            ours[trial.case.id] = _count_grade(trial.case, trial.ours) | _count_versions(trial)
            single[trial.case.id] = _count_grade(trial.case, trial.single)
            progress.step(trial.case.id)
    return ours, {"single prompt": single}


def _run_trial(server: TemporaryServer, bench: Bench, case: PlanCase) -> Trial:
    team = Team(server, case)
    team.set_up()
    trial = asyncio.run(_negotiate(team, case, bench.options["judge"]))
    if bench.options["details"]:
        with bench.options["details"].open("a", encoding="utf-8") as details:
            details.write(trial.model_dump_json() + "\n")
    return trial


async def _negotiate(team: Team, case: PlanCase, judge_name: str) -> Trial:
    async with open_writer_and_judge(judge_name) as (model, judge):
        text, versions = case.plan, [team.review(case.plan, None)]
        while versions[-1].review.status == "needs_revision" and len(versions) < MAX_VERSIONS:
            text = await revise_plan(model, text, versions[-1].review.report)
            versions.append(team.review(text, versions[-1].review.room_id))
        ours, single, leftovers = await asyncio.gather(
            grade_review(judge, case, "\n".join(versions[0].review.report)),
            grade_review(judge, case, await write_single_review(model, case)),
            find_leftovers(judge, case, text),
        )
    return Trial(case=case, versions=versions, ours=ours, single=single, leftovers=leftovers)


def _count_grade(case: PlanCase, grade: Grade) -> Figures:
    return {
        "conflicts": len(case.conflicts),
        "found": len(set(grade.found)),
        "objections": grade.objections,
        "false_objections": len(grade.false_objections),
        "omissions_found": len(set(grade.omissions_found)),
        "private_passages": len(grade.private_matters),
    }


def _count_versions(trial: Trial) -> Figures:
    first, last = trial.versions[0], trial.versions[-1]
    return {
        "items": len(first.review.items),
        "first_calls": first.calls,
        "versions": len(trial.versions),
        "accepted": int(last.review.status == "accepted"),
        "awaiting_people": int(last.review.status == "awaiting_people"),
        "conflicts_left": len(trial.leftovers),
        "llm_failed": sum(each.llm_failed for each in trial.versions),
    }
