"""What a writer of drafts is given, and what it returns."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from parley.matching import MatchRequest
from parley.options import Candidate
from parley.profile.entries import ProfileEntry


@dataclass(frozen=True)
class DraftMaterial:
    """All that a writer may read.

    Attributes:
        request: The question and its options. Its profile has only the entries that a draft may state.
        idea_limits: How many ideas are wanted at most, by issue name.
    """

    request: MatchRequest
    idea_limits: Mapping[str, int]


@dataclass(frozen=True)
class Outline:
    """The content of a draft, before code words its entries and ideas.

    Attributes:
        paragraphs: An LLM's prose.
        stated: The entries that get a line of their own.
        ideas: New options by issue name, best first.
        cited: The IDs of the entries on which the prose rests.
        read: The entries that it may reveal, whether or not it states them.
    """

    paragraphs: Sequence[str] = ()
    stated: Sequence[ProfileEntry] = ()
    ideas: Mapping[str, Sequence[Candidate]] = field(default_factory=dict)
    cited: tuple[str, ...] = ()
    read: Sequence[ProfileEntry] = ()
