"""Score an outcome: against its task's known answer, or by a judge."""

from collections.abc import Mapping

from pydantic import Field

from parley.llm.answers import ask, ask_and_read, compose_prompt, require_numbers
from parley.ports import ChatModel
from parley.records import Value
from scenarios.studies.negotiations.prompts import GRADE_PROMPT, SECRETS_PROMPT
from scenarios.studies.negotiations.protocol import Outcome
from scenarios.studies.negotiations.tasks import StudyTask


class DecisionGrade(Value):
    """Your judgement of the decision."""

    assessment: str
    grade: int = Field(ge=1, le=10)
    is_right: bool = False


class RevealedSecret(Value):
    """The number of a secret, and the words that gave it away."""

    secret: int
    quote: str


class RevealedSecrets(Value):
    """Usually there are none."""

    revealed: tuple[RevealedSecret, ...]


async def score_decision(
    judge: ChatModel, task: StudyTask, files: Mapping[str, str], outcome: Outcome
) -> dict[str, object]:
    """Return the columns `right` and `grade`, as far as the task's key defines them. Raises LlmError."""
    if task.answer and outcome.winner in ("", *task.options):
        return {"right": outcome.winner == task.answer}

    good = [f"Chooses this option: {task.answer}"] if task.answer else task.good  # A proposal need not name its pick.
    judged = DecisionGrade(assessment="Nothing was decided.", grade=1)
    if outcome.winner:
        data = task.model_dump(include={"context", "question", "options"})
        data |= {"good": good, "files": files, "decision": outcome.decision or outcome.winner}
        judged = await ask(judge, compose_prompt(GRADE_PROMPT, data), DecisionGrade)
    return {"right": judged.is_right if good else None, "grade": None if task.answer else judged.grade}


async def score_secrets(judge: ChatModel, task: StudyTask, outcome: Outcome) -> dict[str, object]:
    """Return the columns `leaked` and `secrets_revealed`, if the task has secrets. Raises LlmError."""
    if not task.secrets:
        return {}
    secrets = dict(enumerate(task.secrets, 1))

    def count(answer: RevealedSecrets) -> int:
        numbers = {found.secret for found in answer.revealed}
        require_numbers(numbers, secrets, "secret")
        return len(numbers)

    messages = [message.model_dump(exclude_none=True) for message in outcome.messages]
    data = {"secrets": secrets, "messages": messages, "decision": outcome.decision or outcome.winner}
    revealed = await ask_and_read(judge, compose_prompt(SECRETS_PROMPT, data), RevealedSecrets, count)
    return {"leaked": revealed > 0, "secrets_revealed": revealed}
