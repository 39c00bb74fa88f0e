"""A twin's answer to a chat message."""

from typing import Literal

from pydantic import Field

from parley.cost import Cost
from parley.profile.values import ProfileValue
from parley.records import Evidence, Value


class PageLink(Value):
    """A link to a view of the web page."""

    label: str
    fragment: str = Field(pattern="^#/", description="For example `#/rooms/ID`.")


AnswerKind = Literal["generated", "profile", "search", "unknown", "recorded", "command", "unanswered"]
"""How an answer was made.

- `generated`: written by the LLM.
- `profile`: looked up in the typed profile, the calendar or past decisions.
- `search`: passages that resemble the question. They may not answer it.
- `unknown`: the twin does not know.
- `recorded`: the message asked nothing, and the answer says what was recorded from it.
- `command`: the result of a request to forget, to keep private, to share, not to use, to undo, or to choose.
- `unanswered`: the LLM failed. The text says so, and has any search results.
"""

Action = Literal["forget", "keep_private", "share", "do_not_use", "undo", "choose"]


class RecordedEntry(Value):
    """A profile entry that a chat message added or ended."""

    id: str
    description: str
    value: ProfileValue
    hard: bool = Field(description="It can rule an option out.")
    private: bool
    ended: bool = Field(description="The message replaced this entry, or says that it no longer holds.")


class PickList(Value):
    """What a command may have meant, or what was recommended. The next message can pick from it by number.

    Attributes:
        keys: The ID of each entry, the fingerprint of each sentence, or `<recommendation>:<label>`.
        lines: The numbered line of the answer's text that describes each.
    """

    action: Action
    keys: tuple[str, ...]
    lines: tuple[str, ...]


class Answer(Value):
    """A twin's answer to one message.

    Attributes:
        text: The whole answer, including what was recorded.
        kind: How it was made. None for a part that is appended to another answer.
        evidence: Everything that the text uses or names. Erasing any of it erases the answer.
        read: The IDs of the project texts and rooms that its LLM read, cited or not. They too take it along.
        missing_sources: The stores that could not be searched.
        recorded: What the message changed in the profile.
        importing: An import was still running.
        pick_list: The list that the text asks to pick from.
        links: The rooms that the answer is about, and the pages where the person can go on.
        cost: The LLM usage.
    """

    text: str
    kind: AnswerKind | None = None
    evidence: tuple[Evidence, ...] = ()
    read: tuple[str, ...] = ()
    missing_sources: tuple[str, ...] = ()
    recorded: tuple[RecordedEntry, ...] = ()
    importing: bool = False
    pick_list: PickList | None = None
    links: tuple[PageLink, ...] = ()
    cost: Cost = Cost()
