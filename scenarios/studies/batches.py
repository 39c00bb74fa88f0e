"""Batches of simulated rooms: the unit of parallel work and of resuming a study."""

import asyncio
import time
from contextlib import AsyncExitStack
from random import Random
from typing import Any, NamedTuple

from parley.errors import RequestError
from parley.ports import ChatModel
from parley.settings import Settings
from parley.system.concurrency import scores_inline
from parley.system.processes import reduce_garbage_collection
from scenarios.simulation.policy import LIES, Liar
from scenarios.simulation.room import simulate_room
from scenarios.studies.condition import StudyCondition
from scenarios.studies.guards import GuardedPolicy
from scenarios.studies.plugins import PluginError
from scenarios.studies.populations import SampledGroup, load_population
from scenarios.studies.responses import ReplayingModel, ResponseStore
from scenarios.studies.tables import StudyTables, TableBuilder, Trial

_LLM_ANSWER_S = 3600  # a slow model must give the same results as its saved responses


class StudyBatch(NamedTuple):
    """A range of room numbers under one condition.

    Attributes:
        label: Names the condition in progress and error messages.
        settings: The LLM endpoint, if the study uses one.
    """

    label: str
    condition: StudyCondition
    rooms: range
    settings: Settings | None


class FinishedBatch(NamedTuple):
    """A batch's tables, and the CPU seconds that its process spent on them."""

    tables: StudyTables
    cpu_s: float


def run_batch(batch: StudyBatch, responses: ResponseStore) -> FinishedBatch:
    """Simulate a batch in this process. The tables do not depend on where or when it runs.

    Raises:
        ValueError: The population cannot be loaded, the room request is invalid, or a plugin or the LLM failed.
    """
    reduce_garbage_collection()
    started = time.process_time()
    try:
        tables = asyncio.run(_simulate_rooms(batch, responses)).build()
        return FinishedBatch(tables, time.process_time() - started)
    except (RequestError, OSError, ValueError) as cause:
        raise ValueError(f"{batch.label}: {cause}") from cause


async def _simulate_rooms(batch: StudyBatch, responses: ResponseStore) -> TableBuilder:
    """Draw a group for each room of the batch, run the room, and collect its rows.

    Raises `ValueError` if the LLM becomes unavailable, so that no result of an outage is saved.
    """
    condition = batch.condition
    tables = TableBuilder(condition.metrics)
    scores_inline.set(True)
    population = load_population(condition.population, condition.seed, condition.now)

    async with AsyncExitStack() as stack:
        model = None
        if condition.llm and batch.settings:
            model = ReplayingModel(condition.llm, condition.seed, batch.settings, responses)
            stack.push_async_callback(model.close)

        for number in batch.rooms:
            rng = Random(f"{condition.seed}/{number}")
            group = population.draw(condition.size, rng, condition.says, model)
            trial = await _run_room(condition, group, rng.getrandbits(32), model)
            if model and model.outage:
                raise ValueError(f"the LLM is unavailable ({model.outage}). Run the study again to resume.")
            tables.add(number, group.members, trial)
    return tables


async def _run_room(condition: StudyCondition, group: SampledGroup, seed: int, model: ChatModel | None) -> Trial:
    """Run one room with the condition's liar, policy and absences, and measure the utilities.

    Raises:
        ValueError: A plugin failed, or somebody who was not meant to be absent gave no valid answer.
    """
    people = list(group.people)
    absent = [twin.person for twin in people[::-1][: condition.absent]]
    request: dict[str, Any] = {**group.request_fields, "seed": seed, **condition.request_fields}

    failures: list[PluginError] = []
    if condition.liar:
        people[0] = Liar(people[0], LIES[condition.liar])
    if policy := condition.policy:
        for index, twin in enumerate(people[: condition.adopters]):
            built = policy.call(twin, rng=Random(f"{seed}/{twin.person}"), model=model)
            people[index] = GuardedPolicy(twin, policy, built, failures)

    answer_s = _LLM_ANSWER_S if model else None
    run = await simulate_room(people, absent=absent, now=condition.now, answer_s=answer_s, llm=condition.llm, **request)

    if failures:
        raise failures[0]
    for absence in run.result.tally.absences:
        if absence.person not in absent:
            raise ValueError(f"{absence.person} gave no valid answer: {absence.reason}")

    unchanged = set() if model else {twin.person for twin in people if twin in group.people}
    honest = {person: ballot for person, ballot in run.history.current.ballots.items() if person in unchanged}
    return Trial.from_run(run, await group.measure_utilities(run, honest))
