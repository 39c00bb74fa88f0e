"""`python -m evals hiddenbench`: tasks whose shared facts mislead, and in which each member knows one more.

See Li, Naito and Shirado, arXiv 2505.11556. Nobody is asked in person, and every fact may be said.
"""

import asyncio
from collections.abc import Sequence
from pathlib import Path

from pydantic import TypeAdapter

from evals.bench import Bench
from evals.negotiation.judging import PATIENCE_S
from evals.negotiation.roles import Cast
from evals.negotiation.scoring import Families, Result, open_dataset
from negotiation.config import RoomRequest
from negotiation.records import format_markdown
from parley.attributes import RoomRules
from parley.profile.entries import Statement
from parley.profile.extraction import Author
from parley.profile.facts import Knowledge
from scenarios.library.in_memory.twin import PROJECT, InMemoryTwin
from scenarios.library.runtime import run_blocking
from scenarios.reporting import Figures, Progress
from scenarios.simulation.room import NOW, build_list, build_profile_event
from scenarios.studies.negotiations.tasks import HiddenTask

_QUESTION = "Which one do we choose?"
_MAX_TEXT = 300  # of a typed value; its wording is whole


def run(bench: Bench, progress: Progress) -> Result:
    """Return the figures by task, and their sum. Raises ValueError without an LLM or for bad data, and LlmError."""
    with open_dataset(bench.data, "tasks.json") as files:
        tasks = TypeAdapter(list[HiddenTask]).validate_json(files[0].read_bytes())
    tasks = tasks[: bench.limit or bench.options["tasks"]]

    progress.begin(len(tasks))
    figures = run_blocking(_run_all(bench, tasks, progress))
    total: Figures = {}
    for metric in ("right", "decided", "calls"):
        total[metric] = sum(row[metric] or 0 for row in figures.values())
    return figures | {f"all {len(tasks)}": total}, {}


async def _run_all(bench: Bench, tasks: Sequence[HiddenTask], progress: Progress) -> Families:
    """Decide all tasks at once."""
    records: Path = bench.options["records"]
    records.mkdir(parents=True, exist_ok=True)
    cast = Cast(bench.options["roles"], records)

    async def run_task(number: int, task: HiddenTask) -> tuple[str, Figures]:
        name = f"{number:02}-{task.name}"
        figures = await _decide(cast, task, records / f"{name}.md", reads_files=bench.options["read_files"])
        progress.step(name)
        return name, figures

    return dict(await asyncio.gather(*(run_task(number, task) for number, task in enumerate(tasks, 1))))


async def _decide(cast: Cast, task: HiddenTask, transcript: Path, *, reads_files: bool) -> Figures:
    """Hold a task's room, and save its debate and record. It is right if it adopts the correct answer and no other."""
    calls: list[str] = []
    members = task.distribute_facts().items()
    twins = await asyncio.gather(*(_create_twin(cast, name, facts, calls, reads_files) for name, facts in members))

    request = RoomRequest(
        project=PROJECT.id,
        question=_QUESTION,
        participants=[twin.person.uid for twin in twins],
        lists=[build_list("choice", task.possible_answers)],
        rules=RoomRules(options_closed=True),
        mode="debate",
        seed=1,
        deadline_s=PATIENCE_S,
    )
    state = (await cast.create_host(twins, NOW, calls).open(request, task.description)).build_state()
    picks = state.debate.proposal.picks if state.winner and state.debate and state.debate.proposal else ()

    said = [message.describe() for message in state.conversation]
    verdict = f"Picked: {', '.join(picks) or 'nothing'}. Correct: {task.correct_answer}. Calls: {', '.join(calls)}."
    transcript.write_text("\n\n".join([*said, format_markdown(state.record), verdict]), encoding="utf-8")
    return {"right": int(picks == (task.correct_answer,)), "decided": int(bool(picks)), "calls": len(calls)}


async def _create_twin(cast: Cast, name: str, facts: list[str], calls: list[str], reads_files: bool) -> InMemoryTwin:
    """Return the twin of a member who knows these facts."""
    person = Author(uid=name.lower(), name=name)
    if reads_files:
        return await cast.create_twin(person, {"what-i-know.md": "\n\n".join(facts).encode()}, NOW, calls)

    twin = await cast.create_twin(person, {}, NOW, calls)
    await twin.append([build_profile_event(person.uid, str(key), _state_fact(fact)) for key, fact in enumerate(facts)])
    return twin


def _state_fact(fact: str) -> Statement:
    """Return a fact as an entry that the group may hear word for word. It says nothing typed about any option."""
    value = Knowledge(subject="The situation", text=fact[:_MAX_TEXT])
    return Statement(
        value=value, quote=fact, origin="llm", stated_at=NOW, valid_from=NOW, audience="group", wording=fact
    )
