"""Questions with which a new project could begin."""

from negotiation.shared.parsing.prompts import SUGGEST_QUESTIONS_PROMPT
from parley.llm.answers import ask, compose_prompt
from parley.llm.job import Job
from parley.ports import ChatModel
from parley.records import Value

_MAX_QUESTIONS = 3


class SuggestedQuestions(Value):
    """Questions that a group could decide."""

    questions: tuple[str, ...]


async def _suggest_with_llm(model: ChatModel, description: str) -> SuggestedQuestions:
    """Have the LLM write a few questions from a project's description."""
    answer = await ask(model, compose_prompt(SUGGEST_QUESTIONS_PROMPT, {"project": description}), SuggestedQuestions)
    return SuggestedQuestions(questions=answer.questions[:_MAX_QUESTIONS])


SUGGEST_QUESTIONS = Job("parse", llm=_suggest_with_llm)
