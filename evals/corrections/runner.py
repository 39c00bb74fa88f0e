"""Have a person correct their twin's guess in one room, and judge its position on a related question in the next."""

import asyncio
from copy import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

import yaml

from evals.bench import Bench, write_json
from evals.corrections.prompts import JUDGING_PROMPT
from evals.negotiation.judging import PATIENCE_S
from evals.negotiation.roles import Cast
from evals.negotiation.scoring import Result
from negotiation.config import RoomRequest
from negotiation.debate.commands import StatePosition
from parley.llm.answers import ask, compose_prompt
from parley.profile.extraction import Author
from parley.records import Value
from scenarios.library.runtime import run_blocking
from scenarios.library.volatile.twin import PROJECT
from scenarios.reporting import Progress

_TODAY = datetime(2027, 1, 4, 9, tzinfo=UTC)
_PERSON = Author(uid="sam", name="Sam")
_COLLEAGUE = Author(uid="kim", name="Kim")  # Nothing is known of them.


class CorrectionCase(Value):
    """A person's `notes`, what they write on seeing a guess at the `question`, and their view on a later one."""

    id: str
    notes: str
    project: str
    question: str
    correction: str
    later_question: str
    later_truth: str


class LaterAnswer(Value):
    """Your judgement."""

    is_right: bool


def run(bench: Bench, progress: Progress) -> Result:
    """Count the guesses, and the right positions in later rooms. Raises ValueError without an LLM, and LlmError."""
    listed = yaml.safe_load(bench.data.read_text(encoding="utf-8"))
    cases = [CorrectionCase.model_validate(case) for case in listed[: bench.limit]]
    cast = Cast(bench.options["roles"], bench.options["records"])
    progress.begin(len(cases))

    async def run_case(case: CorrectionCase) -> tuple[bool, bool]:
        outcome = await _correct_and_ask_again(cast, case, bench.options["records"])
        progress.step(case.id)
        return outcome

    async def run_all() -> list[tuple[bool, bool]]:
        return await asyncio.gather(*map(run_case, cases))

    has_guessed, is_right = zip(*run_blocking(run_all()), strict=True)
    return {"all": {"cases": len(cases), "guessed": sum(has_guessed), "later_right": sum(is_right)}}, {}


async def _correct_and_ask_again(cast: Cast, case: CorrectionCase, records: Path) -> tuple[bool, bool]:
    """Return whether the twin guessed at first, and whether it was right later. Its words are saved under `records`."""
    twin = await cast.create_twin(_PERSON, {"notes.md": case.notes.encode()}, _TODAY, [])
    twins = [twin, await cast.create_twin(_COLLEAGUE, {}, _TODAY, [])]
    people = [_PERSON.uid, _COLLEAGUE.uid]
    request = RoomRequest(project=PROJECT.id, question=case.question, participants=people, deadline_s=PATIENCE_S)

    first = cast.create_host(twins, _TODAY, [])
    await first.open(replace(request, mode="debate", wait_for_people=True), case.project)
    guess = (await first.list_guesses()).get(_PERSON.uid)
    await first.submit(StatePosition(_PERSON.uid, case.correction))

    later = cast.create_host(twins, _TODAY + timedelta(days=7), [])
    view = await later.open(replace(request, mode="debate", question=case.later_question), case.project)
    own = [said for said in view.list_messages() if said.author == _PERSON.uid and said.replies_to is None]
    statement = "\n".join(said.describe() for said in own)

    data = {"question": case.later_question, "truth": case.later_truth, "statement": statement}
    answer = await ask(cast.play("judge"), compose_prompt(JUDGING_PROMPT, data), LaterAnswer)
    details = {"guess": guess.text if guess else "", "later": statement, "is_right": answer.is_right}
    write_json(records / f"{case.id}.json", details)
    return bool(guess), answer.is_right
