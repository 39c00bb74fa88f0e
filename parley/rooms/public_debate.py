"""What readers get of a debate. `negotiation.debate.view` builds these types field by field."""

from typing import Literal

from pydantic import Field

from parley.options import Facts
from parley.rooms.debate import Step
from parley.rooms.outcomes import Question
from parley.rooms.public import Public
from parley.rooms.verdicts import LimitKind

DebateResponse = Literal["none", "agreed", "objected", "delegated", "settled"]
TwinView = Literal["for", "neutral", "against", "impossible", "unknown"]

ENDS = "Ends: "
"""Begins a line of the plan among a proposal's changes. A room follows it by the ID, and its server by the words."""


class EndedLine(Public):
    """A line of the project's plan that a room ends. The room stores only its ID."""

    id: str
    text: str = Field(default="A line of an earlier decision", description="Plain text.")
    room_id: str = Field(default="", description="The room that decided it. Empty if there is none to read.")
    title: str = Field(default="", description="That room's.")
    note: str = Field(default="", description="To show beside it: that another room has ended it already. Or empty.")

    def describe(self) -> str:
        """Return it in plain text, as in "We meet on Mondays. (from “Meetings”)"."""
        remarks = ". ".join(filter(None, [self.title and f"from “{self.title}”", self.note]))
        return f"{self.text} ({remarks})" if remarks else self.text


class ShownProposal(Public):
    """The text that people agree or object to."""

    id: str = Field(description="What an agreement names. It changes with the headline, decision, facts or `ends`.")
    version: int = Field(description="From 1. It rises with each change of the `id`.")
    author: Literal["mediator", "planner"]
    headline: str
    decision: str = Field(description="Markdown.")
    explanation: str = Field(description="Reasons, who gives up what, dissent and open points, in Markdown.")
    diff: str = Field(default="", description="The change that a planner's decision sums up, if any. Plain text.")
    facts: Facts
    fact_lines: tuple[str, ...] = Field(description="The facts in words, with times in your zone.")
    stated_facts: tuple[str, ...] = Field(description="Those `fact_lines` that only repeat a line of the `decision`.")
    picks: tuple[str, ...] = Field(description="The labels of the listed options that it takes.")
    ends: tuple[EndedLine, ...] = Field(description="The lines of the project's plan that end with its adoption.")
    added: tuple[str, ...] = Field(description="Its new lines since you last answered, or else since the last version.")
    removed: tuple[str, ...] = Field(description="The lines that have gone since then.")
    is_vetoed: bool = Field(description="It is not possible for somebody.")
    is_provisional: bool = Field(description="It may not be possible for somebody.")


class ImpossibleLine(Public):
    """A line of a planner's proposal, from 1, that breaks or may break somebody's limit of this `kind`."""

    number: int
    text: str
    kind: LimitKind
    is_certain: bool


class OwnAnswer(Public):
    """The reader's part in the decision. Nobody else sees it."""

    response: DebateResponse = Field(description="Your answer. An objection holds for every revision.")
    has_vetoed: bool = Field(default=False, description="Your objection says that it is not possible for you.")
    is_asked_again: bool = Field(description="Your last answer was to another version.")
    twin: TwinView = Field(description="What your twin makes of the proposal.")
    sure: int | None = Field(
        default=None,
        exclude_if=lambda sure: sure is None,
        description="How sure it was, in percent, if it has agreed for you.",
    )
    evidence: tuple[str, ...] = Field(description="The IDs of your entries that speak against it.")
    reasons: tuple[str, ...] = Field(default=(), description="Those entries in words.")
    objection: str = Field(description="Your twin's objection, to edit and send as your own.")
    questions: tuple[Question, ...] = Field(description="What you are asked in private.")
    notice: str = Field(default="", description="Why the mediator has not read your words, if so. Otherwise empty.")


class PublicDebate(Public):
    """Where a debate stands."""

    proposal: ShownProposal | None
    step: Step | None = Field(description="What the twins and the mediator are doing, while a pass runs.")
    notice: str = Field(description="Why there is no proposal, or why it is not firm. Otherwise empty.")
    has_failed: bool = Field(description="No proposal came about. The organiser can try again.")
    is_under_review: bool = Field(description="It is a planner's proposal that has yet to be put to the people.")
    asks_approval: bool = Field(default=False, description="A planner has asked whether it may go ahead.")
    impossible: tuple[ImpossibleLine, ...] = Field(description="For the planner who wrote the proposal.")
    agreed: int = Field(description="How many have agreed in person. Their names would show whose veto it is.")
    you: OwnAnswer | None = Field(description="Null unless you take part.")
