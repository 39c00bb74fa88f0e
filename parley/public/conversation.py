"""A room's moves and comments as one conversation."""

from typing import Literal

from parley.ballots import MoveKind
from parley.public.base import Public


class Wording(Public):
    """A written proposal: its title and its paragraph."""

    label: str
    text: str


class Remark(Public):
    """One move or comment, as far as the reader may see it.

    Attributes:
        id: Stays the same when the room counts again.
        author: The ID of who speaks or is spoken for. Empty for the mediator, a planner or an anonymous move.
        voice: Who chose the words.
        label: The speaker in words, such as "Ana", "Ana's twin", "A twin" or "Mediator".
        headline: What the move does, worded by code. Only this can commit somebody.
        text: A person's comment, or an LLM's argument.
        quotes: The person's own words on which a twin's argument rests.
        sources: The IDs of the entries and comments behind a move, for its own person only.
        proposals: The written proposals that it puts forward.
        option: The ID of the option that it is about or puts forward.
        candidates: The IDs of the candidates that it is about or puts forward.
        replies_to: The IDs of the earlier remarks that it answers or builds on.
        part_of: For a fact, the ID of the argument or comment that already has its source. Show it folded under that.
        version: The number of the ballot that a move follows, from 1. None for a comment.
        is_yours: The reader or their twin said it, so they may withdraw or correct it.
        is_withdrawn: Its author has taken it back, so it has no content.
    """

    id: str
    author: str
    voice: Literal["person", "twin", "mediator", "planner"]
    label: str
    kind: MoveKind | Literal["comment", "position"]
    headline: str = ""
    text: str = ""
    quotes: tuple[str, ...] = ()
    sources: tuple[str, ...] = ()
    proposals: tuple[Wording, ...] = ()
    option: str | None = None
    candidates: tuple[str, ...] = ()
    replies_to: tuple[str, ...] = ()
    part_of: str | None = None
    version: int | None = None
    is_yours: bool = False
    is_withdrawn: bool = False

    @property
    def is_anonymous(self) -> bool:
        """Whether a twin said it without its person's name."""
        return self.voice == "twin" and not self.author

    def describe(self) -> str:
        """Return it as plain text. Further lines are indented, so that nobody's words can pose as another speaker."""
        return f"{self.label}: " + "\n    ".join(self.list_lines())

    def list_lines(self) -> list[str]:
        """Return what it says, without its speaker. Quotes stand in for prose where there is none."""
        if self.is_withdrawn:
            return ["(withdrawn)"]
        parts = [self.headline, self.text]
        if not self.text:
            parts += [f"“{quote}”" for quote in self.quotes]
        parts += [f"{each.label}: {each.text}" for each in self.proposals]
        return "\n".join(filter(None, parts)).splitlines()
