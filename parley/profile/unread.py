"""Text of the person's own that may state a limit, but that was not read or not understood."""

from typing import Literal

from parley.records import Value

type UnreadCause = Literal["awaited", "failed", "unread"]


class UnreadSource(Value):
    """A source with unread text. Its person is asked, once, to confirm their limits.

    Attributes:
        file: The name of one such file. None for what they told their twin.
        since: The journal version with which that text came.
        cause: It is `awaited` if it will be read so soon that rooms wait for it, and has `failed` if the LLM can be
            given another try. Otherwise it is just `unread`: paused, skipped, of unclear authors or not understood.
    """

    id: str
    file: str | None
    since: int
    cause: UnreadCause = "unread"


class ReadingStatus(Value):
    """How far a twin has come with its person's text.

    Attributes:
        unread: The sources with text that it has not read, oldest first.
        is_awaited: It is reading a message or a few files, for which rooms wait.
        is_long: It is reading a long history, for which they do not.
        histories: The IDs of the long histories that it has yet to read or consolidate, also on another day.
    """

    unread: tuple[UnreadSource, ...] = ()
    is_awaited: bool = False
    is_long: bool = False
    histories: frozenset[str] = frozenset()

    @property
    def is_running(self) -> bool:
        """Whether the twin is still reading anything."""
        return self.is_awaited or self.is_long
