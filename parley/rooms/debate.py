"""What a pass produces: each twin's position and note, and the mediator's text."""

from typing import Literal

from pydantic import Field

from parley.errors import LlmFailure
from parley.identity import PersonId
from parley.messages import Message, Source
from parley.options import Option
from parley.records import Value

SpeakingMode = Literal["speak_for_me", "show_me_first", "only_vote"]
"""A twin's position is posted, goes only to the mediator until its person sends it, or is not written."""

Section = Literal["decision", "reasons", "alternatives", "dissent", "next_steps"]


class RedLine(Value):
    """A firm refusal, in `words` that are copied from a posted message. It is no veto.

    Attributes:
        parts: The issue name and the ID of each candidate that it refuses.
        options: Whether whole options cross it, by ID, as far as the mediator has judged them.
    """

    person: PersonId
    message: str
    words: str
    parts: tuple[tuple[str, str], ...] = ()
    options: dict[str, bool] = Field(default_factory=dict)

    def is_crossed_by(self, result: Option) -> bool:
        """Return whether a result does what the person refuses."""
        return self.options.get(result.id, not result.parts.isdisjoint(self.parts))


class Opening(Value):
    """What a twin brings to a pass.

    Attributes:
        position: Written from `group` entries alone. None if none bears on the question.
        note: The `mediator` entries that bear on it. Only the mediator and the person read them.
        red_lines: Those of the position, if code wrote it. Otherwise the mediator finds them.
        importing: Some of the person's text has yet to be read.
        llm_failure: Why there is no position.
        is_absent: The twin was asked, and did not answer.
    """

    person: PersonId
    mode: SpeakingMode = "only_vote"
    position: Message | None = None
    note: tuple[Source, ...] = ()
    red_lines: tuple[RedLine, ...] = ()
    importing: bool = False
    llm_failure: LlmFailure | None = None
    is_absent: bool = False


class Line(Value):
    """One statement of a record, which stands alone."""

    section: Section
    text: str


class Text(Value):
    """A decision and its record, as the mediator wrote them.

    Attributes:
        option: The result that it words. None if there is no agreement.
        is_proposal: The mediator puts that option forward. Otherwise the count has chosen it.
    """

    option: Option | None
    is_proposal: bool = False
    lines: tuple[Line, ...]
    red_lines: tuple[RedLine, ...] = ()

    def explains(self, winner: Option | None) -> bool:
        """Return whether it is about this result."""
        if self.is_proposal and self.option and winner:  # the count adds dates and the project's facts
            return self.option.id == winner.id
        return self.option == winner

    def list_checked(self) -> list[Line]:
        """Return all that the mediator wrote, including new options. Twins number these lines from 1."""
        lines = list(self.lines)
        for choice in self.option.choices if self.option and self.is_proposal else ():
            lines += [Line(section="decision", text=each.words) for each in choice.candidates if each.is_mediated]
        return lines
