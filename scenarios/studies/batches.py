"""Batches of simulated rooms: the unit of parallel work and of resuming a study."""

import asyncio
import subprocess
from collections.abc import Sequence
from pathlib import Path
from random import Random
from statistics import fmean
from typing import Any, NamedTuple

from parley.errors import RequestError
from parley.records import Value
from scenarios.simulation.liars import LIES, Liar
from scenarios.simulation.negmas import run_alternating_offers, start_negmas
from scenarios.simulation.room import simulate_room
from scenarios.studies.populations import SampledGroup, load_population
from scenarios.studies.study import Study


class RoomResult(Value):
    """One row of rooms.csv. A utility is a person's honest score for the winner, from 0 to 1; 0 if none.

    Attributes:
        members: The participants' IDs in the population, separated by spaces.
        messages: The number of messages or offers sent.
        mean: The mean utility.
        worst_off: The lowest utility.
        first: The utility of the first participant, who is the liar in variants that have one.
    """

    variant: str
    room: int
    members: str
    outcome: str
    winner: str
    messages: int
    mean: float
    worst_off: float
    first: float


class StudyBatch(NamedTuple):
    """A range of room numbers for one variant. `negmas` is the path of NegMAS's environment."""

    study: Study
    variant: str
    rooms: range
    negmas: Path


class _Outcome(NamedTuple):
    outcome: str
    winner: str
    messages: int
    utilities: Sequence[float] = (0.0,)


def run_batch(batch: StudyBatch) -> list[RoomResult]:
    """Simulate a batch in this process and return one result per room, in order.

    Raises:
        ValueError: The population cannot be loaded or the room request is invalid.
    """
    try:
        with start_negmas(batch.negmas if batch.study.variants[batch.variant].negmas else None) as negmas:
            return asyncio.run(_simulate_rooms(batch, negmas))
    except (RequestError, OSError) as cause:
        raise ValueError(f"{batch.variant}: {cause}") from cause


async def _simulate_rooms(batch: StudyBatch, negmas: subprocess.Popen[str] | None) -> list[RoomResult]:
    study, rows = batch.study, list[RoomResult]()
    people = load_population(study.population, study.seed, study.now)
    for room in batch.rooms:
        rng = Random(f"{study.seed}/{room}")
        group = people.draw(study.size, rng, study.variants[batch.variant].says)
        result = _run_negmas(group, negmas) if negmas else await _run_room(batch, group, rng.getrandbits(32))
        mean, worst_off, first = (
            round(each, 6) for each in (fmean(result.utilities), min(result.utilities), result.utilities[0])
        )
        rows.append(
            RoomResult(
                variant=batch.variant,
                room=room,
                members=" ".join(map(str, group.members)),
                outcome=result.outcome,
                winner=result.winner,
                messages=result.messages,
                mean=mean,
                worst_off=worst_off,
                first=first,
            )
        )
    return rows


async def _run_room(batch: StudyBatch, group: SampledGroup, seed: int) -> _Outcome:
    variant = batch.study.variants[batch.variant]
    first, *others = group.people
    people = [Liar(first, LIES[variant.liar]) if variant.liar else first, *others]
    request_fields: dict[str, Any] = {"issues": group.issues, "seed": seed} | batch.study.get_request_fields(
        batch.variant
    )
    absent = [each.person for each in people[::-1][: variant.absent]]
    run = await simulate_room(people, audit=True, absent=absent, now=batch.study.now, **request_fields)
    outcome, winner, proposal = run.verdict.outcome, run.verdict.winner, run.proposal
    if winner is None:
        return _Outcome(outcome, "", run.messages)
    honest = [await each.vote(proposal, [winner]) for each in group.people]
    return _Outcome(outcome, winner.label, run.messages, [each.stances[0].score / 5 for each in honest])


def _run_negmas(group: SampledGroup, negmas: subprocess.Popen[str]) -> _Outcome:
    assert group.game is not None, "NegMAS needs a random population"
    deal, offers = run_alternating_offers(group.game, negmas)
    if deal is None:
        return _Outcome("no_agreement", "", offers)
    label = " · ".join(issue.options[value].label for issue, value in zip(group.issues, deal, strict=True))
    return _Outcome("decided", label, offers, [float(utilities[deal]) for utilities in group.game.utilities])
