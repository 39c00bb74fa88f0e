"""Text of the person's own that may state a limit, but that was not understood."""

from typing import Literal, override

from parley.profile.base import BaseValue, make_key
from parley.records import Span, Value

MAX_LISTED_FAILURES = 3
"""If more texts fail together, one line of the person's list stands for them all."""


class Unread(BaseValue):
    """Stands in a statement for the value that could not be read from its quote.

    Such a statement is stored, forgotten and erased like any other, but becomes an `UnreadSentence` and no entry.

    Attributes:
        fingerprint: Recognises the sentence wherever it is repeated.
        failed: Set if reading has failed for this `one` text, or for `many` that share the fingerprint.
        is_restated: It states a limit that the person had taken back. They are asked about this very sentence.
    """

    type: Literal["unread"] = "unread"
    fingerprint: str
    failed: Literal["one", "many"] | None = None
    is_restated: bool = False

    @property
    @override
    def key(self) -> str:
        """The key that all repetitions of the sentence share, made from its fingerprint."""
        return make_key(self.type, self.fingerprint)

    @override
    def describe(self, timezone: str = "UTC") -> str:
        """Return the fixed words "An unread sentence"."""
        return "An unread sentence"


class UnreadSentence(Value):
    """A sentence that restates a limit which was taken back, or a text on which the LLM failed. It is private.

    Attributes:
        id: Its journal ID.
        quote: Its words.
        source_file: The name of its file. None for a message.
        span: The position of the quote in that file.
        confidential: The person asked for secrecy, so an entry for it should be private.
        failed: Set if the LLM has failed on this `one` text, or on `many` for which it stands.
        is_restated: It has a question of its own, which a confirmation of limits does not answer.
    """

    id: str
    quote: str
    source_file: str | None = None
    span: Span | None = None
    confidential: bool = False
    failed: Literal["one", "many"] | None = None
    is_restated: bool = False


class UnreadSource(Value):
    """A source with text that was not understood. Its person is asked, once, to confirm their limits.

    Attributes:
        file: The name of its first such file. None for what they told their twin.
        since: The journal version of its first such text.
    """

    id: str
    file: str | None
    since: int
