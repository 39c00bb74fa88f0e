"""The review of a plan, as one reader gets it."""

from collections.abc import Mapping
from typing import Literal, Self

from pydantic import Field

from parley.ballots import ObjectionKind
from parley.context import ContextCheck, ContextCitation
from parley.public.base import Public
from parley.questions.plan import Plan

ResponseKind = Literal["accept", "accept_if", "reject", "no_opinion", "unknown", "secret"]
PlanStatus = Literal["in_review", "accepted", "needs_revision", "awaiting_people", "cancelled", "failed"]
BlockCause = Literal["opposed", "constraint", "hours", "unavailable", "decision", "context"]

_OBJECTIONS: dict[ObjectionKind, str] = {
    "violated": "Not possible for {}",
    "hours": "Too much work for {}",
    "unknown": "May not be possible for {}",
    "unavailable": "{} knows that it is not available",
    "dislike": "{} is against it",
}


class PublicObjection(Public):
    """What speaks against one item. It has words only if the person lets their twin name them."""

    item: str = Field(description="The item's ID.")
    label: str
    kind: ObjectionKind
    person: str | None = None
    reason: str = ""
    words: str = Field(default="", description="The reason in the person's own words.")
    change: str = Field(default="", description="The smallest change that removes this objection.")

    def is_excerpt_of(self, other: Self) -> bool:
        """Return whether the same person makes the same objection with these words and more."""
        is_alike = (self.person, self.item, self.kind) == (other.person, other.item, other.kind)
        return is_alike and self.words not in ("", other.words) and self.words in other.words


class PublicQuote(Public):
    """Words that a person lets their twin repeat."""

    person: str
    text: str


class ItemFinding(Public):
    """The result for one item. If it does not block, its `objections` are a minority's, or still to be confirmed."""

    item: str = Field(description="The item's ID.")
    label: str
    blocks: bool = Field(description="It prevents acceptance. The same for every reader.")
    causes: tuple[BlockCause, ...] = ()
    summary: str = Field(default="", description="Why it blocks, or what is to be checked.")
    objections: tuple[PublicObjection, ...] = Field(default=(), description="Those of the ballots that you may see.")
    citations: tuple[ContextCheck, ...] = Field(default=(), description="The context that it breaks, or may break.")
    change: str = Field(default="", description="What to write instead.")

    def list_reasons(self, names: Mapping[str, str]) -> list[str]:
        """Put all that speaks against the item into sentences, given people's names by ID."""
        reasons = [self.summary, *(f"From the project: “{each.quote}”" for each in self.citations)]
        for each in self.objections:
            opening = _OBJECTIONS[each.kind].format(names.get(each.person or "", "somebody"))
            reason = f"“{each.words}”" if each.words else each.reason
            reasons.append(f"{opening}: {reason}" if reason else f"{opening}.")
        return list(filter(None, dict.fromkeys(reasons)))


class Omission(Public):
    """What members want or a decision requires, and the plan lacks. It does not block."""

    text: str = Field(description="What to add.")
    quotes: tuple[PublicQuote, ...] = ()
    citations: tuple[ContextCitation, ...] = ()


class TwinResponse(Public):
    """One twin's response.

    `accept_if`: it has nothing against the plan once each objection's `change` is made. `no_opinion`: the plan breaks
    no constraint, and the twin is neither for it nor against it.
    """

    person: str
    response: ResponseKind
    objections: tuple[PublicObjection, ...] = ()
    asked: bool = Field(default=False, description="The person has a question to answer.")


class PlanReview(Plan):
    """A plan, and its review."""

    room_id: str
    title: str
    status: PlanStatus = "in_review"
    findings: tuple[ItemFinding, ...] = Field(default=(), description="One for each item, once they are counted.")
    omissions: tuple[Omission, ...] = ()
    responses: tuple[TwinResponse, ...] = ()
    blocked: tuple[PublicObjection, ...] = Field(
        default=(), description="The items that people's objections block, without names. See `findings`."
    )
    explanation: str = Field(default="", description="The room's verdict, which cites the project's context.")
    report: tuple[str, ...] = Field(default=(), description="The findings and omissions as lines of text.")
