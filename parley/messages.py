"""The words of a debate: what a twin may quote, what it argues from that, and what people write themselves."""

from collections.abc import Mapping
from typing import Literal

from pydantic import Field

from parley.options import Candidate
from parley.records import Value

MAX_ARGUMENT_LENGTH = 900
MAX_COMMENT_LENGTH = 4000

WITHDRAWN = "(withdrawn)"

Side = Literal["for", "against"]


class Source(Value):
    """Words of one person that their twin may repeat under their name.

    Attributes:
        id: The ID of a profile entry, a shared passage or a comment.
        text: Exactly what the person has allowed. Code copies it; no LLM writes it.
    """

    id: str
    text: str


class Argument(Value):
    """A few sentences that explain a move. They change no score.

    Attributes:
        text: What an LLM wrote. Empty offline, where the citations speak for themselves.
        citations: The speaker's sources on which it rests.
        replies_to: The IDs of the earlier moves and comments that it answers or builds on.
        read: The IDs of all the speaker's sources that the LLM was given. Never published.
    """

    text: str = Field(default="", max_length=MAX_ARGUMENT_LENGTH)
    citations: tuple[Source, ...] = ()
    replies_to: tuple[str, ...] = ()
    read: tuple[str, ...] = ()

    @property
    def quotes(self) -> tuple[str, ...]:
        """The cited texts, once each. Several entries can share a sentence."""
        return tuple(dict.fromkeys(each.text for each in self.citations))

    @property
    def words(self) -> str:
        """The prose or, without any, the quotes."""
        return self.text or " ".join(self.quotes)

    @property
    def source_ids(self) -> tuple[str, ...]:
        """The IDs of the citations."""
        return tuple(each.id for each in self.citations)


class Message(Value):
    """What a person says to a room or a project under their own name. Their twin may argue from it there.

    Attributes:
        id: A UUID, which serves as an evidence ID too.
        is_position: It is their twin's draft, as they sent it. It replaces their earlier position.
        is_unedited: It is that draft word for word, so their twin need not rate anything again. Never published.
        replies_to: The ID of the move or comment that it answers or corrects.
        released: The profile entries that a position states, each with the words that were sent.
        evidence: The IDs of all entries that a position was drafted from. Never published.
        proposed: A position's ideas, by issue name.
        is_withdrawn: It has been taken back, and its words are gone.
    """

    kind: Literal["comment"] = "comment"
    id: str
    person: str
    text: str = Field(min_length=1, max_length=MAX_COMMENT_LENGTH)
    is_position: bool = False
    is_unedited: bool = False
    replies_to: str | None = None
    released: tuple[Source, ...] = ()
    evidence: tuple[str, ...] = ()
    proposed: Mapping[str, tuple[Candidate, ...]] = Field(default_factory=dict)
    is_withdrawn: bool = False

    @property
    def entry_ids(self) -> frozenset[str]:
        """The IDs of the entries without which it may not be shown."""
        return frozenset(self.evidence).union(each.id for each in self.released)


class Withdrawal(Value):
    """A person takes back their comment, or a move of their twin.

    Attributes:
        remark: The ID of the comment or move.
        sources: The IDs of what the move cited. The twin does not argue from them again in this room.
    """

    kind: Literal["withdrawal"] = "withdrawal"
    person: str
    remark: str
    sources: tuple[str, ...] = ()
