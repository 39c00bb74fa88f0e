"""Text of the person's own that may state a limit, but that was not read or not understood."""

from typing import Literal, override

from parley.profile.base import BaseValue, make_key
from parley.records import Span, Value

MAX_LISTED_FAILURES = 3
"""If more texts fail together, one line of the person's list stands for them all."""

type UnreadCause = Literal["unclear", "failed", "awaited", "waiting", "skipped", "unattributed"]


class Unread(BaseValue):
    """Stands in a statement for the value that could not be read from its quote.

    Such a statement is stored, forgotten and erased like any other, but becomes an `UnreadSentence` and no entry.

    Attributes:
        fingerprint: Recognises the sentence wherever it is repeated.
        failed: Set if reading has failed for this `one` text, or for `many` that share the fingerprint.
    """

    type: Literal["unread"] = "unread"
    fingerprint: str
    failed: Literal["one", "many"] | None = None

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
    """A text on which the LLM failed. It is private.

    Attributes:
        id: Its journal ID.
        quote: Its words.
        source_file: The name of its file. None for a message.
        span: The position of the quote in that file.
        confidential: The person asked for secrecy, so an entry for it should be private.
        failed: Set if the LLM has failed on this `one` text, or on `many` for which it stands.
    """

    id: str
    quote: str
    source_file: str | None = None
    span: Span | None = None
    confidential: bool = False
    failed: Literal["one", "many"] | None = None


class UnreadSource(Value):
    """A source with unread text. Its person is asked, once, to confirm their limits.

    Attributes:
        file: The name of one such file. None for what they told their twin.
        since: The journal version with which that text came.
        cause: It was `unclear` without an LLM, the LLM has `failed` on it, it is `waiting` or paused, it was `skipped`,
            or its file is `unattributed` until the person says which words are theirs. It is `awaited` if it will
            be read so soon that rooms wait for it.
    """

    id: str
    file: str | None
    since: int
    cause: UnreadCause = "unclear"


class ReadingStatus(Value):
    """How far a twin has come with its person's text.

    Attributes:
        unread: The sources with text that it has not read, oldest first.
        is_awaited: It is reading a message or a few files, for which rooms wait.
        is_long: It is reading a long history, for which they do not.
    """

    unread: tuple[UnreadSource, ...] = ()
    is_awaited: bool = False
    is_long: bool = False

    @property
    def is_running(self) -> bool:
        """Whether the twin is still reading anything."""
        return self.is_awaited or self.is_long
