"""The `parse` job: turn a question into issues."""

import asyncio
from dataclasses import dataclass
from typing import override

from negotiation.shared.parsing.ability import check_ability
from negotiation.shared.parsing.interface import ParsedQuestion, ParseRequest, QuestionParser
from negotiation.shared.parsing.llm import request_issues
from negotiation.shared.parsing.verification import restore_written_values
from offline.questions.parser import OfflineQuestionParser
from parley.errors import LlmError, LlmRefusal, RequestError
from parley.issues.yes_no import YesNoIssue
from parley.llm.job import Job
from parley.options import Candidate
from parley.ports import ChatModel


def build_parser(model: ChatModel | None) -> QuestionParser:
    """Return a parser that uses the model, or the offline parser if there is none."""
    return LlmParser(model) if model else OfflineQuestionParser()


@dataclass(frozen=True)
class LlmParser(QuestionParser):
    """Parses with the model. If that fails and the issues are given, it parses offline."""

    model: ChatModel

    @override
    async def parse(self, request: ParseRequest) -> ParsedQuestion:
        """Parse with the model. On LlmError, parse offline if the issues are given, and otherwise raise it."""
        try:
            return await PARSE.run(self.model, request)
        except LlmRefusal:
            advice = "Reword it, so that the twins can read it."
            raise RequestError("The LLM's provider refuses this question or one of its options.", 422, advice) from None
        except LlmError:
            if not request.issues:
                raise
        # The planner has said what to vote on. Code adds the times and prices.
        return await OfflineQuestionParser().parse(request)


class PlanParser(QuestionParser):
    """Stands in for the parser: a plan asks only whether to adopt it, and its room reads the facts of each version."""

    @override
    async def parse(self, request: ParseRequest) -> ParsedQuestion:
        issue = YesNoIssue(name="plan", subject=Candidate(id="plan", label=request.question))
        return ParsedQuestion(issues=(issue,), timezone=request.timezone, parsed_by="model")


async def _parse_with_llm(model: ChatModel, request: ParseRequest) -> ParsedQuestion:
    """Have the model parse a question, and restore any plainly written price or date that it changed."""
    parsed = await request_issues(model, request)
    return await asyncio.to_thread(restore_written_values, parsed, request)


PARSE = Job("parse", llm=_parse_with_llm, test=check_ability)
