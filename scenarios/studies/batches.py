"""Batches of simulated rooms: the unit of parallel work and of resuming a study."""

import asyncio
from contextlib import AsyncExitStack
from random import Random
from typing import Any, NamedTuple

from negotiation.mediation.job import build_mediator
from parley.errors import RequestError
from parley.ports import ChatModel
from parley.settings import Settings
from scenarios.simulation.liars import LIES, Liar
from scenarios.simulation.poll import RoomSetup, simulate_polls
from scenarios.simulation.room import simulate_room
from scenarios.studies.condition import StudyCondition
from scenarios.studies.guards import GuardedMediator, GuardedPolicy, PluginGuard
from scenarios.studies.plugins import Plugin, PluginError
from scenarios.studies.populations import Population, SampledGroup, load_population
from scenarios.studies.responses import ReplayingModel, ResponseStore
from scenarios.studies.tables import StudyTables, TableBuilder
from scenarios.studies.trial import Trial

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


def run_batch(batch: StudyBatch, responses: ResponseStore) -> StudyTables:
    """Simulate a batch in this process. The result does not depend on where or when it runs.

    Raises:
        ValueError: The population cannot be loaded, the room request is invalid, or a plugin or the LLM failed.
    """
    try:
        return asyncio.run(_simulate_rooms(batch, responses)).build()
    except (RequestError, OSError, ValueError) as cause:
        raise ValueError(f"{batch.label}: {cause}") from cause


async def _simulate_rooms(batch: StudyBatch, responses: ResponseStore) -> TableBuilder:
    condition, tables, model = batch.condition, TableBuilder(batch.condition.metrics), None
    population = load_population(condition.population, condition.seed, condition.now)
    async with AsyncExitStack() as stack:
        if condition.llm and batch.settings:
            model = ReplayingModel(condition.llm, condition.seed, batch.settings, responses)
            stack.push_async_callback(model.close)
        rooms = [_draw_room(condition, population, number, model) for number in batch.rooms]
        setups = [room.setup for room in rooms]
        polls = [None] * len(rooms) if condition.policy else simulate_polls(setups, condition.now)
        for number, room, poll in zip(batch.rooms, rooms, polls, strict=True):
            if poll:
                trial = Trial.from_poll(poll)
            else:
                trial = await _run_room(condition, room, model)
            if model and model.outage:
                raise ValueError(f"the LLM is unavailable ({model.outage}). Run the study again to resume.")
            tables.add(number, room.group.members, trial)
    return tables


class _DrawnRoom(NamedTuple):
    group: SampledGroup
    setup: RoomSetup


def _draw_room(condition: StudyCondition, population: Population, number: int, model: ChatModel | None) -> _DrawnRoom:
    rng = Random(f"{condition.seed}/{number}")
    group = population.draw(condition.size, rng, condition.says, model)
    first, *others = group.people
    people = [Liar(first, LIES[condition.liar]) if condition.liar else first, *others]
    request: dict[str, Any] = {**group.request_fields, "seed": rng.getrandbits(32), **condition.request_fields}
    return _DrawnRoom(group, RoomSetup(people, request, [each.person for each in people[::-1][: condition.absent]]))


async def _run_room(condition: StudyCondition, room: _DrawnRoom, model: ChatModel | None) -> Trial:
    group, (twins, request, absent) = room
    people, seed, failures = list(twins), request["seed"], list[PluginError]()

    def build(plugin: Plugin, role: str, *arguments: object) -> PluginGuard:
        return PluginGuard(plugin, plugin.call(*arguments, rng=Random(f"{seed}/{role}"), model=model), failures)

    if policy := condition.policy:
        adopters = slice(condition.adopters)
        people[adopters] = [GuardedPolicy(twin, build(policy, twin.person, twin)) for twin in people[adopters]]
    mediator = GuardedMediator(build(condition.mediator, "")) if condition.mediator else build_mediator(model)
    answer_s = _LLM_ANSWER_S if model else None
    run = await simulate_room(
        people, absent=absent, now=condition.now, mediator=mediator, answer_s=answer_s, llm=condition.llm, **request
    )
    if failures:
        raise failures[0]
    for each in run.verdict.certificate.absences:
        if each.person not in absent:
            raise ValueError(f"{each.person} gave no valid answer ({each.phase}): {each.reason}")
    return Trial.from_run(run, await group.measure_utilities(run))
