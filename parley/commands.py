"""A command to a twin."""

from datetime import date

from pydantic import Field

from parley.chat import Action
from parley.records import Value


class Command(Value):
    """A request to change what the twin remembers or shares, or to mark a task."""

    action: Action
    quote: str = Field(description="The words of the message that make the request, verbatim, and no other words.")
    topic: str = Field(
        default="", description='Search words for what is meant, with synonyms, also in English. Empty for "that".'
    )
    question: str = Field(default="", description="A separate question in the same message, verbatim. Usually empty.")
    label: str = Field(default="", description="For a new task: what is to be done, in a few words, with no reason.")
    due: date | None = Field(default=None, description="The day named for a new or moved task, as YYYY-MM-DD.")

    @property
    def is_bare_forget(self) -> bool:
        """Whether it asks to forget, but names nothing: "Forget it"."""
        return self.action == "forget" and not self.topic
