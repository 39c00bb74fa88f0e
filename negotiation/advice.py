"""Read a request for advice as a room reads its question: its options, and the project's rules for them."""

from collections.abc import Sequence
from dataclasses import dataclass

from negotiation.context.reader import ContextReader
from negotiation.parsing.interface import ParseRequest
from negotiation.parsing.job import build_parser
from negotiation.parsing.offline.parser import parse_question
from parley.context import ContextRule, ContextSource, ProjectContext
from parley.errors import LlmError, LlmUnavailable, RequestError
from parley.issues import Issue
from parley.ports import ChatModel
from parley.rooms.question import RoomQuestion

_MAX_NAME_CHARS = 80


@dataclass(frozen=True)
class AdviceReader:
    """Implements a twin's `RequestReader`. It sees nothing of the person. `model` is None in offline mode."""

    model: ChatModel | None

    async def parse_options(self, asked: RoomQuestion, labels: Sequence[str]) -> tuple[Issue, Sequence[str]]:
        """Return the options with their times, prices and goal, and what to search a large profile for."""
        parsed = await build_parser(self.model).parse_options(asked.question, labels, asked.asked_at, asked.timezone)
        return parsed.issues[0], parsed.searches

    async def find_issues(self, asked: RoomQuestion) -> Sequence[Issue]:
        """Return the issues that the offline parser finds in a question, or none if it cannot read it."""
        request = ParseRequest(question=asked.question, asked_at=asked.asked_at, timezone=asked.timezone)
        try:
            return parse_question(request).issues
        except RequestError:
            return ()

    async def read_rules(self, asked: RoomQuestion, sources: Sequence[ContextSource]) -> ProjectContext:
        """Return the rules that a project's context and decisions set for a question's one issue. Raises LlmError.

        The issue is read under the name that a room would give it, so that the same topics of the context match it.
        """
        (issue,) = asked.issues
        name = " and ".join(found.name for found in await self.find_issues(asked))
        named = asked.with_issues([issue.replace(name=name[:_MAX_NAME_CHARS] or issue.name)])

        context = await ContextReader(self.model).read(named, sources)
        if context.llm_failure:
            kind = LlmUnavailable if context.llm_failure == "unavailable" else LlmError
            raise kind("The LLM could not read the project's context.")

        decided = [  # Advice overturns nothing, so an earlier decision counts as a rule.
            ContextRule(**dict(precedent.to_citation()), issues=precedent.issues, judgements=precedent.judgements)
            for precedent in context.precedents
            if precedent.judgements
        ]
        rules = [rule.replace(issues=(issue.name,) if rule.issues else ()) for rule in (*context.rules, *decided)]
        return context.replace(rules=rules, precedents=(), checked=())
