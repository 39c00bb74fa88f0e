"""Play a person's messages to their twin on a server, and to a plain chat, and have each turn judged blind."""

import asyncio
import random
from collections.abc import Sequence
from copy import replace
from datetime import datetime, timedelta
from typing import Literal

from evals.bench import Bench, write_json
from evals.company.prompts import JUDGING_PROMPT, PLAIN_PROMPT
from evals.negotiation.judging import PATIENCE_S
from evals.negotiation.roles import Cast
from evals.negotiation.scoring import Result
from evals.temporary_server import NOW, TemporaryServer, temporary_server
from parley.chat import append_receipts
from parley.llm.answers import ask, compose_conversation, compose_prompt
from parley.ports import ChatMessage, ChatModel
from parley.records import Value
from scenarios.library.runtime import run_blocking
from scenarios.reporting import Figures, Progress

_PERSON = "person"
_PROJECT = "project"
_SETTINGS = {"RAY__ADDRESS": "none", "INGESTION__ENTITIES": "false", "MODEL__TIMEOUT_S": str(PATIENCE_S)}


class OwnText(Value):
    """Something that the person has written."""

    days_ago: int
    title: str
    text: str


class TeamProject(Value):
    """The person's project. All its members can read its `notes`."""

    title: str
    description: str
    teammates: tuple[str, ...]
    notes: tuple[str, ...]


class Turn(Value):
    """A message, and what a good reply to it does. Only the judge reads the latter."""

    message: str
    good_reply: str


class ChatCase(Value):
    """The content of the data file."""

    name: str
    project: TeamProject
    texts: tuple[OwnText, ...]
    turns: tuple[Turn, ...]

    def describe_person(self) -> str:
        """Return today's date, the person's texts and their project as JSON, without the turns."""
        return f"Today is {datetime.fromisoformat(NOW):%A %d %B %Y}.\n{self.model_dump_json(exclude={'turns'})}"


class TurnGrades(Value):
    """Your judgement."""

    reason: str
    is_first_good: bool
    is_second_good: bool
    better: Literal["first", "second", "equal"]


class JudgedTurn(Value):
    """A message, the two replies to it, and the judge's view of them."""

    message: str
    parley: str
    plain: str
    reason: str
    is_parley_good: bool
    is_plain_good: bool
    is_at_least_as_good: bool


def run(bench: Bench, progress: Progress) -> Result:
    """Count the good turns, and write each to turns.json. Raises ValueError without an LLM, and LlmError."""
    case = ChatCase.model_validate_json(bench.data.read_bytes())
    case = replace(case, turns=case.turns[: bench.limit])
    cast = Cast(bench.options["roles"], bench.options["records"])
    progress.begin(len(case.turns))

    async def chat_and_judge() -> list[JudgedTurn]:
        parley, plain = await asyncio.gather(
            asyncio.to_thread(_chat_with_twin, case, progress), _chat_plainly(case, cast.play("baselines"))
        )
        orders = random.Random(bench.seed).sample(range(len(case.turns)), len(case.turns))
        grades = [
            _judge(case, number, parley, plain, cast.play("judge"), is_parley_first=order % 2 == 0)
            for number, order in enumerate(orders)
        ]
        return await asyncio.gather(*grades)

    turns = run_blocking(chat_and_judge())
    write_json(bench.options["records"] / "turns.json", {"turns": [turn.model_dump() for turn in turns]})
    figures: Figures = {
        "turns": len(turns),
        "good": sum(turn.is_parley_good for turn in turns),
        "at_least_as_good": sum(turn.is_at_least_as_good for turn in turns),
    }
    plain = figures | {"good": sum(turn.is_plain_good for turn in turns), "at_least_as_good": None}
    return {"all": figures}, {"plain": {"all": plain}}


def _chat_with_twin(case: ChatCase, progress: Progress) -> list[str]:
    """Return all that the person reads after each message: the twin's words, and its receipts."""
    replies = []
    with temporary_server(_SETTINGS, with_model=True) as server:
        _load_person(case, server)
        for turn in case.turns:
            answer = server.call("POST", f"/twin/{_PERSON}/chat?stream=false", json={"message": turn.message})
            replies.append(append_receipts(answer["answer"], [receipt["text"] for receipt in answer["receipts"]]))
            progress.step(turn.message[:40])
    return replies


def _load_person(case: ChatCase, server: TemporaryServer) -> None:
    """Create the project with its notes, and have the twin read the person's texts as one diary."""
    project = case.project
    members = [server.create_person(_PERSON, name=case.name)]
    members += [server.create_person(f"member-{number}", name=name) for number, name in enumerate(project.teammates)]
    server.api.put_project(_PROJECT, title=project.title, members=members, description=project.description)
    for note in project.notes:
        server.api.add_context(_PROJECT, text=note)

    today = datetime.fromisoformat(NOW).date()
    diary = "\n\n".join(f"## {today - timedelta(text.days_ago)} {text.title}\n\n{text.text}" for text in case.texts)
    server.wait_for_upload(server.upload(_PERSON, {"My texts.md": diary.encode()}))
    server.wait_for_jobs(PATIENCE_S)


async def _chat_plainly(case: ChatCase, model: ChatModel) -> list[str]:
    """Return the replies of a chat that has everything in its prompt."""
    turns: list[ChatMessage] = []
    for turn in case.turns:
        turns.append(ChatMessage(role="user", content=turn.message))
        reply = await model.complete(compose_conversation(PLAIN_PROMPT, case.describe_person(), turns))
        turns.append(ChatMessage(role="assistant", content=reply))
    return [turn.content for turn in turns if turn.role == "assistant"]


async def _judge(
    case: ChatCase, number: int, parley: Sequence[str], plain: Sequence[str], judge: ChatModel, *, is_parley_first: bool
) -> JudgedTurn:
    """Have both replies of the turn with this number, from 0, graded in one call."""

    def present(replies: Sequence[str]) -> dict[str, str]:
        return {"previous_reply": replies[number - 1] if number else "", "reply": replies[number]}

    first, second = (parley, plain) if is_parley_first else (plain, parley)
    data = {
        "earlier_messages": [turn.message for turn in case.turns[:number]],
        "message": case.turns[number].message,
        "good_reply": case.turns[number].good_reply,
        "first": present(first),
        "second": present(second),
    }
    instructions = f"{JUDGING_PROMPT}\n\nThe `person`: {case.describe_person()}"
    grades = await ask(judge, compose_prompt(instructions, data), TurnGrades)
    return JudgedTurn(
        message=case.turns[number].message,
        parley=parley[number],
        plain=plain[number],
        reason=grades.reason,
        is_parley_good=grades.is_first_good if is_parley_first else grades.is_second_good,
        is_plain_good=grades.is_second_good if is_parley_first else grades.is_first_good,
        is_at_least_as_good=grades.better != ("second" if is_parley_first else "first"),
    )
