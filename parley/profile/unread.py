"""Text of the person's own that may state a limit, but that was not understood."""

from typing import Literal, override

from parley.profile.base import BaseValue, make_key
from parley.records import Span, Value


class Unread(BaseValue):
    """Stands in a statement for the value that could not be read from its quote.

    Such a statement is stored, forgotten and erased like any other, but becomes an `UnreadSentence` and no entry.

    Attributes:
        fingerprint: Recognises the sentence wherever it is repeated.
    """

    type: Literal["unread"] = "unread"
    fingerprint: str

    @property
    @override
    def key(self) -> str:
        return make_key(self.type, self.fingerprint)

    @override
    def describe(self, timezone: str = "UTC") -> str:
        return "An unread sentence"


class UnreadSentence(Value):
    """A sentence that mentions an allergy, a diet or access, and gave no entry. Only its author sees it.

    Attributes:
        id: Its journal ID.
        quote: Its words, after up to two sentences that lead up to it.
        source_file: The name of its file. None for a message.
        span: The position of the quote in that file.
        confidential: The person asked for secrecy, so an entry for it should be private.
    """

    id: str
    quote: str
    source_file: str | None = None
    span: Span | None = None
    confidential: bool = False
