"""The `parse` job: read a question, or suggest some."""

from copy import replace
from dataclasses import dataclass
from typing import override

from negotiation.questions.ability import check_ability
from negotiation.questions.interface import ParsedQuestion, ParseRequest, QuestionParser
from negotiation.questions.lists import take_as_given
from negotiation.questions.llm import read_question
from negotiation.questions.prompts import SUGGEST_QUESTIONS_PROMPT
from parley.attributes import TOPICS
from parley.errors import LlmError, LlmRefusal, RequestError
from parley.llm.answers import ask, compose_prompt
from parley.llm.job import Job
from parley.ports import ChatModel
from parley.records import Value


@dataclass(frozen=True)
class LlmParser(QuestionParser):
    """Parses with the model."""

    model: ChatModel

    @override
    async def parse(self, request: ParseRequest) -> ParsedQuestion:
        """Parse with the model. Raises LlmError if that fails, unless the lists are given."""
        try:
            return await PARSE.run(self.model, request)
        except LlmRefusal:
            advice = "Reword it, so that the twins can read it."
            raise RequestError("The LLM's provider refuses this question or one of its options.", 422, advice) from None
        except LlmError:
            if not request.lists:
                raise

        # People can vote on listed options, also during an outage.
        unused = ("any time, price or rule, since the LLM could not read them",)
        given = take_as_given(request)
        lists = [replace(listed, changes=listed.changes or ()) for listed in given.lists]  # One may mean "No change".
        return replace(given, lists=lists, unused=unused, topics=TOPICS)  # In doubt, every limit may matter.


class PlannerProposalParser(QuestionParser):
    """The parser for a planner's proposal, which lists no options. Its room reads the facts of each version."""

    @override
    async def parse(self, request: ParseRequest) -> ParsedQuestion:
        return ParsedQuestion(timezone=request.timezone, parsed_by="model")


class SuggestedQuestions(Value):
    """Questions that a group could decide."""

    questions: tuple[str, ...]


async def _suggest_questions(model: ChatModel, description: str) -> SuggestedQuestions:
    """Have the LLM write a few questions from a project's description."""
    return await ask(model, compose_prompt(SUGGEST_QUESTIONS_PROMPT, {"project": description}), SuggestedQuestions)


PARSE = Job("parse", llm=read_question, test=check_ability)
SUGGEST_QUESTIONS = Job("assist", llm=_suggest_questions)
