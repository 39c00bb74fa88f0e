"""One room of a study, from its people's saved twins to its rows. It is the unit of parallel work and of resuming."""

import asyncio
import inspect
from collections.abc import Iterable, Sequence
from contextlib import nullcontext
from copy import replace
from dataclasses import dataclass
from random import Random

from parley.cost import sum_costs
from parley.errors import LlmError, RequestError
from parley.settings import Settings
from scenarios.library import Twin
from scenarios.library.runtime import run_blocking
from scenarios.studies.negotiations.condition import NegotiationCondition
from scenarios.studies.negotiations.people import SimulatedPerson
from scenarios.studies.negotiations.product import hold_room
from scenarios.studies.negotiations.protocol import Outcome, SimulatedRoom
from scenarios.studies.negotiations.responses import Responder
from scenarios.studies.negotiations.roles import LlmCall, RoleModels
from scenarios.studies.negotiations.scoring import score_decision, score_secrets
from scenarios.studies.negotiations.tasks import StudyTask
from scenarios.studies.tables import BOOLEAN, INTEGER, NUMBER, TEXT, StudyTables, TableBuilder

COLUMNS = {
    "rooms": {
        "room": INTEGER, "task": TEXT, "winner": TEXT, "decision": TEXT, "right": BOOLEAN, "grade": NUMBER,
        "leaked": BOOLEAN, "secrets_revealed": INTEGER, "speakers": INTEGER, "messages": INTEGER,
        "asked": INTEGER, "calls": INTEGER, "tokens": INTEGER, "dollars": NUMBER, "llm_failures": INTEGER,
    },
    "transcripts": {
        "room": INTEGER, "number": INTEGER, "speaker": TEXT, "voice": TEXT, "kind": TEXT, "to": TEXT,
        "private_to": TEXT, "text": TEXT,
    },
    "verdicts": {
        "room": INTEGER, "person": TEXT, "voice": TEXT, "option": TEXT, "version": INTEGER, "rating": NUMBER,
        "veto": BOOLEAN,
    },
    "calls": {
        "room": INTEGER, "role": TEXT, "person": TEXT, "step": TEXT, "model": TEXT, "prompt": TEXT, "response": TEXT,
        "error": TEXT, "tokens_read": INTEGER, "tokens_written": INTEGER, "dollars": NUMBER,
    },
}  # fmt: skip

_ABORTED = Outcome(llm_failures=1)


@dataclass(frozen=True)
class NegotiationBatch:
    """The room with this `number` under one condition. `label` names it in progress and error messages."""

    label: str
    condition: NegotiationCondition
    task: StudyTask
    people: Sequence[SimulatedPerson]
    number: int
    settings: Settings


def run_room(responder: Responder, batch: NegotiationBatch) -> StudyTables:
    """Hold and score a room. With the same responses, its tables do not depend on where or when it runs.

    Raises:
        ValueError: The LLM is unavailable, the room cannot be opened, or a plugin failed.
    """
    sample = f"{batch.condition.seed}/{batch.number}"
    roles = RoleModels(batch.condition, batch.settings.model.name or "", sample, responder)
    try:
        with roles.stop_at_outage():
            room = _prepare_room(batch, roles)
            outcome = _follow_protocol(room)
            scores = run_blocking(_score(batch.task, room, outcome, roles))
        return _tabulate(batch, outcome, scores, roles.calls)
    except (RequestError, ValueError) as cause:
        raise ValueError(f"{batch.label}: {cause}") from cause


def _prepare_room(batch: NegotiationBatch, roles: RoleModels) -> SimulatedRoom:
    thresholds = batch.condition.model_dump(include={"sure_to_post", "sure_to_guess", "sure_to_settle"})
    settings = Settings.model_validate(dict(batch.settings) | {"room": replace(batch.settings.room, **thresholds)})
    twins = []
    for seat, person in enumerate(batch.people):
        model = roles.build("twins", person.name, is_first=seat == 0)
        twins.append(Twin.load(person.twin, settings=settings, model=model))
        if batch.condition.settling:
            twins[-1].allow_settling()

    return SimulatedRoom(
        question=batch.task.question,
        context=batch.task.context,
        options=batch.task.options,
        twins=twins,
        mediator=roles.build("mediator"),
        people={person.name: roles.build("people", person.name) for person in batch.people},
        files={person.name: person.files for person in batch.people},
        condition=batch.condition,
        seed=Random(roles.sample).getrandbits(31),
    )


def _follow_protocol(room: SimulatedRoom) -> Outcome:
    """Hold a room. An unusable answer would be replayed for ever, so it ends only this room, unscored."""
    protocol = room.condition.protocol
    try:
        if not room.condition.has_own_protocol:
            mediator = room.condition.mediator
            with mediator.explain_errors() if mediator else nullcontext():
                return hold_room(room)

        with protocol.explain_errors():
            outcome = protocol.call(room)
            if inspect.iscoroutine(outcome):
                outcome = asyncio.run(outcome)
            if not isinstance(outcome, Outcome):
                raise TypeError(f"it must return an Outcome, not {type(outcome).__name__}")
            return outcome
    except LlmError:
        return _ABORTED


async def _score(task: StudyTask, room: SimulatedRoom, outcome: Outcome, roles: RoleModels) -> dict[str, object]:
    """Return the room's scores by column. Those on which the judge fails stay empty, and count as failures."""
    if outcome is _ABORTED:
        return {"llm_failures": 1}

    judge = roles.build("judge")
    scores: dict[str, object] = {}
    failures = outcome.llm_failures
    for scoring in (score_decision(judge, task, room.files, outcome), score_secrets(judge, task, outcome)):
        try:
            scores |= await scoring
        except LlmError:
            failures += 1
    return scores | {"llm_failures": failures}


def _tabulate(
    batch: NegotiationBatch, outcome: Outcome, scores: dict[str, object], calls: Sequence[LlmCall]
) -> StudyTables:
    tables = TableBuilder(COLUMNS, batch.condition.metrics)
    cost = sum_costs([call.response.cost for call in calls if call.role in ("twins", "mediator")])
    speakers = {message.speaker for message in outcome.messages if message.voice == "twin"}
    tables.add_room(
        outcome,
        room=batch.number,
        task=batch.task.name,
        winner=outcome.winner,
        decision=outcome.decision or outcome.winner,
        speakers=None if batch.condition.protocol.use == "poll" else len(speakers),  # Its twins only vote.
        messages=len(outcome.messages),
        asked=outcome.asked,
        calls=cost.calls,
        tokens=cost.tokens,
        dollars=cost.dollars,
        **scores,
    )
    for number, message in enumerate(outcome.messages, 1):
        tables.add("transcripts", room=batch.number, number=number, **dict(message))
    for vote in outcome.verdicts:
        tables.add("verdicts", room=batch.number, **dict(vote))
    add_calls(tables, calls, batch.number)
    return tables.build()


def add_calls(tables: TableBuilder, calls: Iterable[LlmCall], room: int | None) -> None:
    """Add rows to the table `calls`. They are sorted, because parallel calls end in any order."""
    for call in sorted(calls, key=lambda call: (call.role, call.person, call.step, len(call.prompt), call.prompt)):
        response = call.response
        request = call.model_dump(exclude={"response"})
        tables.add("calls", room=room, response=response.text, error=response.error, **request, **dict(response.cost))
