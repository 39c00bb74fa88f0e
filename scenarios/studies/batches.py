"""Batches of simulated rooms: the unit of parallel work and of resuming a study."""

import asyncio
import time
from collections.abc import Sequence
from contextlib import AsyncExitStack
from dataclasses import dataclass
from functools import partial
from random import Random
from types import UnionType
from typing import Any, NamedTuple, override

from negotiation.mediator import Briefing
from negotiation.mediator_llm import build_mediator
from parley.errors import RequestError, VoteError
from parley.options import Candidate
from parley.ports import ChatModel
from parley.records import Value
from parley.rooms.ballots import Ballot
from parley.rooms.debate import DraftRecord, Message, Opening
from parley.rooms.question import RoomQuestion
from parley.settings import Settings
from parley.system.concurrency import scores_inline
from parley.system.processes import reduce_garbage_collection
from scenarios.simulation.policy import LIES, Liar, TwinPolicy
from scenarios.simulation.room import simulate_room
from scenarios.studies.condition import StudyCondition
from scenarios.studies.plugins import Plugin, PluginError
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
        return FinishedBatch(asyncio.run(_simulate_rooms(batch, responses)).build(), time.process_time() - started)
    except (RequestError, OSError, ValueError) as cause:
        raise ValueError(f"{batch.label}: {cause}") from cause


async def _simulate_rooms(batch: StudyBatch, responses: ResponseStore) -> TableBuilder:
    condition = batch.condition
    tables = TableBuilder(batch.condition.metrics)
    model = None
    scores_inline.set(True)
    population = load_population(condition.population, condition.seed, condition.now)
    async with AsyncExitStack() as stack:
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
    people = list(group.people)
    failures = list[PluginError]()
    absent = [each.person for each in people[::-1][: condition.absent]]
    request: dict[str, Any] = {**group.request_fields, "seed": seed, **condition.request_fields}
    if condition.liar:
        people[0] = Liar(people[0], LIES[condition.liar])
    if policy := condition.policy:
        for index, twin in enumerate(people[: condition.adopters]):
            built = policy.call(twin, rng=Random(f"{seed}/{twin.person}"), model=model)
            people[index] = GuardedPolicy(twin, policy, built, failures)
    mediator = build_mediator(model)
    if condition.mediator:
        mediator = partial(_call_mediator, condition.mediator, rng=Random(seed), model=model)
    answer_s = _LLM_ANSWER_S if model else None
    run = await simulate_room(
        people, absent=absent, now=condition.now, mediator=mediator, answer_s=answer_s, llm=condition.llm, **request
    )
    if failures:
        raise failures[0]
    for each in run.result.tally.absences:
        if each.person not in absent:
            raise ValueError(f"{each.person} gave no valid answer: {each.reason}")
    unchanged = set() if model else {each.person for each in people if each in group.people}
    honest = {person: ballot for person, ballot in run.history.current.ballots.items() if person in unchanged}
    return Trial.from_run(run, await group.measure_utilities(run, honest))


# --- Check what policies and mediators return. A room survives their failures, but a study must not hide them.


async def _call_mediator(plugin: Plugin, briefing: Briefing, **offered: object) -> DraftRecord:
    """Return the validated text of a mediator plugin, or raise `PluginError`. See `Plugin.call` for `offered`."""
    with plugin.explain_errors():
        return _validate(await plugin.call(briefing, **offered), DraftRecord)


@dataclass
class GuardedPolicy(TwinPolicy):
    """Calls the `policy` that a plugin built, and keeps its `failures`. The audit still reads the honest twin."""

    plugin: Plugin
    policy: object
    failures: list[PluginError]

    @override
    async def write_position(self, proposal: RoomQuestion) -> Opening:
        return await self._call("write_position", Opening, proposal)

    @override
    async def write_reply(self, proposal: RoomQuestion) -> Message | None:
        return await self._call("write_reply", Message | None, proposal)

    @override
    async def propose_days(self, proposal: RoomQuestion) -> dict[str, tuple[Candidate, ...]]:
        return await self._call("propose_days", dict, proposal)

    @override
    async def cast_ballot(self, proposal: RoomQuestion, lines: Sequence[str] = ()) -> Ballot:
        return await self._call("cast_ballot", Ballot, proposal, lines)

    async def _call(self, method: str, expected: type | UnionType, *arguments: object) -> Any:
        try:
            with self.plugin.explain_errors(f"failed in {method}()."):
                return _validate(await getattr(self.policy, method)(*arguments), expected)
        except PluginError as error:
            self.failures.append(error)
            raise VoteError(str(error)) from error


def _validate(answer: object, expected: type | UnionType) -> Any:
    """A plugin may have used `model_copy`, which does not validate."""
    if not isinstance(answer, expected):
        raise TypeError(f"it must return a {getattr(expected, '__name__', expected)}, not {type(answer).__name__}")
    return answer.model_validate(answer.model_dump(warnings=False)) if isinstance(answer, Value) else answer
