"""The mediator's part in a debate: what it is told, and what it may answer."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Protocol

from parley.context import ProjectBriefing
from parley.options import Option
from parley.rooms.debate import Source
from parley.rooms.proposals import PrivateQuestion, Proposal
from parley.rooms.question import RoomQuestion
from parley.rooms.submissions import PlanSubmitted


@dataclass(frozen=True)
class Setback:
    """What is wrong with a text of the mediator.

    Attributes:
        lines: All of its lines.
        struck: Those that misstate or expose somebody, copy confidential words, or disagree with its facts.
        impossible: Those that are not possible for somebody, as far as that is known.
        broken: The entries of the mediator's own notes that it breaks, and any budget of the project.
    """

    lines: Sequence[str] = ()
    struck: Sequence[str] = ()
    impossible: Sequence[str] = ()
    broken: Sequence[str] = ()


@dataclass(frozen=True)
class Briefing:
    """All that the mediator reads in order to propose. It has no verdict, and no raw text but what people `confided`.

    Attributes:
        question: Its `messages` are the debate.
        free_times: If the question involves time, when everybody or most are free within its period.
        notes: By person ID, what their twin has told the mediator. Only what `is_open` may be repeated.
        confided: By person ID, what they wrote to the mediator alone, and what became of its questions to them.
        standing: The proposal that people have seen, if any.
        setback: Why its last text failed the check, or why the `standing` one is no longer possible.
        may_ask: The IDs of the people whom it may ask a private question.
        must_propose: It may ask people only beside a proposal.
        unchecked: The question's requirements on the result that code cannot check.
    """

    question: RoomQuestion
    now: datetime
    project: ProjectBriefing = field(default_factory=ProjectBriefing)
    free_times: Sequence[str] = ()
    notes: Mapping[str, Sequence[Source]] = field(default_factory=dict)
    confided: Mapping[str, Sequence[str]] = field(default_factory=dict)
    standing: Proposal | None = None
    setback: Setback | None = None
    may_ask: Sequence[str] = ()
    must_propose: bool = True
    unchecked: Sequence[str] = ()

    def without_passages(self) -> "Briefing":
        """Return the briefing without the project's notes and conversation, for a provider that refuses some."""
        return replace(self, project=self.project.replace(notes=(), conversation=()))

    def has_secret_of(self, person: str) -> bool:
        """Return whether it holds something of a person's that the others have not read."""
        return bool(self.notes.get(person) or self.confided.get(person))


@dataclass(frozen=True)
class Move:
    """The answer to a briefing: a `proposal`, questions `to_people`, or both."""

    proposal: Proposal | None = None
    to_people: Sequence[PrivateQuestion] = ()


class Mediator(Protocol):
    """Leads a debate. Every method may raise `LlmError`."""

    async def propose(self, briefing: Briefing) -> Move:
        """Propose a decision, or ask what the briefing allows."""

    async def is_refused(self, text: str) -> bool:
        """Return whether the LLM's provider refuses a request that holds this text."""

    async def read_facts(self, question: RoomQuestion, plan: PlanSubmitted, now: datetime) -> Option:
        """Return a planner's proposal as a resolution, with its facts and the lines of the plan that it would end."""
