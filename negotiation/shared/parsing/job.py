"""The `parse` job: turn a question into issues."""

from dataclasses import dataclass
from typing import override

from negotiation.shared.parsing.ability import check_ability
from negotiation.shared.parsing.interface import ParsedQuestion, ParseRequest, QuestionParser
from negotiation.shared.parsing.llm import request_issues, take_as_given
from parley.errors import LlmError, LlmRefusal, RequestError
from parley.issues.yes_no import YesNoIssue
from parley.llm.job import Job
from parley.options import Candidate
from parley.ports import ChatModel


@dataclass(frozen=True)
class LlmParser(QuestionParser):
    """Parses with the model."""

    model: ChatModel

    @override
    async def parse(self, request: ParseRequest) -> ParsedQuestion:
        """Parse with the model. Raises LlmError if that fails, unless the issues are given."""
        try:
            return await PARSE.run(self.model, request)
        except LlmRefusal:
            advice = "Reword it, so that the twins can read it."
            raise RequestError("The LLM's provider refuses this question or one of its options.", 422, advice) from None
        except LlmError:
            if not request.issues:
                raise
        return take_as_given(request)  # People can vote on listed options, also during an outage.


class PlanParser(QuestionParser):
    """Stands in for the parser: a plan asks only whether to adopt it, and its room reads the facts of each version."""

    @override
    async def parse(self, request: ParseRequest) -> ParsedQuestion:
        issue = YesNoIssue(name="plan", subject=Candidate(id="plan", label=request.question))
        return ParsedQuestion(issues=(issue,), timezone=request.timezone, parsed_by="model")


PARSE = Job("parse", llm=request_issues, test=check_ability)
