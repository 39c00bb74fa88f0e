"""The review of a plan, as one reader gets it."""

from typing import Literal

from pydantic import Field

from parley.ballots import ObjectionKind
from parley.context import ContextCheck, ContextCitation
from parley.public import Public
from parley.questions.plan import Plan

PlanStatus = Literal["in_review", "accepted", "needs_revision", "awaiting_people", "cancelled", "failed"]
BlockCause = Literal["opposed", "constraint", "unavailable", "decision", "context"]


class PublicObjection(Public):
    """One of the reader's own objections, or a dislike that a twin may tell the group in these `words`."""

    person: str
    kind: ObjectionKind
    words: str = ""


class PublicQuote(Public):
    """What a twin may tell the group for its person."""

    person: str
    text: str


class ItemFinding(Public):
    """The result for one item. If it does not block, its `objections` are a minority's, or still to be confirmed."""

    item: str = Field(description="The item's ID.")
    label: str
    blocks: bool = Field(description="It prevents acceptance. The same for every reader.")
    causes: tuple[BlockCause, ...] = ()
    summary: str = Field(default="", description="Why it blocks, or what is to be checked.")
    objections: tuple[PublicObjection, ...] = ()
    citations: tuple[ContextCheck, ...] = Field(default=(), description="The context that it breaks, or may break.")
    change: str = Field(default="", description="What to write instead.")


class Omission(Public):
    """What members want or a decision requires, and the plan lacks. It does not block."""

    text: str = Field(description="What to add.")
    quotes: tuple[PublicQuote, ...] = ()
    citations: tuple[ContextCitation, ...] = ()


class PlanReview(Plan):
    """A plan, and its review."""

    room_id: str
    title: str
    status: PlanStatus = "in_review"
    findings: tuple[ItemFinding, ...] = Field(default=(), description="One for each item, once they are counted.")
    omissions: tuple[Omission, ...] = ()
    explanation: str = Field(default="", description="The headline and the open points of the room's record.")
    report: tuple[str, ...] = Field(default=(), description="The findings and omissions as lines of text.")
