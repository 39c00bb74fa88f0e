"""The outcomes of a room, and the parts of a result other than the winner."""

from copy import replace
from typing import Literal

from pydantic import Field

from parley.identity import PersonId
from parley.records import Evidence, Value

Outcome = Literal[
    "decided", "tied", "no_opinion", "no_options", "all_vetoed", "none_acceptable",
    "no_quorum", "outdated", "incomplete", "failed", "cancelled",
]  # fmt: skip
"""How a round, or one list of a poll, ended. The first two outcomes have a winner.

`tied`: a random tie-break chose it. `none_acceptable`: each option is past, over budget or refused by most.
`all_vetoed`: somebody cannot have each of the others. `no_quorum`: too few took part, or said yes to a planner.
`incomplete`: there may be a winner, but the debate is still open, the LLM gave no answer, or the solver's search was
cut short. `outdated`: a debate's proposal is past or changed as the room closed, or the plan has changed against it.
`failed`: the room stopped after server errors.
"""

Awaited = Literal["llm", "budget", "text"]
"""`llm`: the LLM is unavailable. `budget`: an LLM budget is spent. `text`: a participant's files or messages have yet
to be read."""

PersonResponse = Literal["none", "agreed", "objected", "voted", "accepted", "delegated", "settled"]
"""A person's answer, as far as it holds for what leads. `accepted`: their ballot looks right. `delegated`: they leave
it to their twin."""


class Turnout(Value):
    """How many people have `answered` in person. Every reader sees all of it.

    `expected` is the number at which the room closes, without those who have left. None: no number closes it.
    A debate `counts` only those who have agreed, so that an objection looks like silence.
    """

    answered: int
    expected: int | None
    counts: Literal["answered", "agreed"] = "answered"

    @property
    def is_complete(self) -> bool:
        """Whether the expected number have answered."""
        return self.expected is not None and self.answered >= self.expected

    def describe(self) -> str:
        """Return a phrase such as "1 of 4 has answered" or "2 have answered"."""
        share = f"{self.answered} of {self.expected}" if self.expected else str(self.answered)
        return f"{share} {'has' if self.answered == 1 else 'have'} {self.counts}"


PendingReason = Literal["limit", "absent", "unused", "unread", "currency"]


class PendingCheck(Value):
    """Why a result is provisional.

    `limit`: the winner may break a hard limit of `person`. `absent`: their twin, or its LLM, did not answer.
    `unread`: they have yet to confirm their limits. `unused`: a part of the question was not understood.
    `currency`: a cost is in another currency than a budget.
    """

    kind: PendingReason
    person: PersonId | None = None


QuestionKind = Literal[
    "ballot", "unknown", "private",
    "conflict", "seat", "attendance", "speaker", "replacement", "release", "limits", "changes",
]  # fmt: skip
"""A room's count asks the first three. `serving/api/questions.py` adds the others."""


class Question(Value):
    """Whatever waits for a person. It takes one of its `answers` or, if it is `private`, their own words.

    `ballot`: they are asked to mark the options in the `room`. Its only answer leaves that to their twin.
    `unknown`: whether the `option` with this ID is possible for them, despite the `limits` with these IDs.
    `changes`: to which of its `parts` they agree. It also takes their numbers, such as `1, 3`.

    Attributes:
        is_veto: Their twin holds that the option is impossible, and does not merely doubt it.
        sentence: What the others would be told, if they give the mediator permission.
        title: The question of its `room`, or the name of its file.
        evidence: The person's own words that it quotes. No room stores them.
    """

    id: str
    person: PersonId
    kind: QuestionKind
    text: str
    answers: tuple[str, ...] = ()
    sentence: str = Field(default="", exclude_if=lambda text: not text)
    option: str = ""
    limits: tuple[str, ...] = ()
    is_veto: bool = False
    parts: tuple[str, ...] = ()
    room: str | None = None
    title: str = ""
    evidence: tuple[Evidence, ...] = ()

    @property
    def is_about_limit(self) -> bool:
        """Whether it asks if something is possible for the person. Only such a question outlasts a room's closing."""
        return self.kind == "unknown"

    @property
    def takes_words(self) -> bool:
        """Whether the person may answer in their own words."""
        return self.kind == "private"

    def describe(self) -> str:
        """Return its text and, if it has a `sentence`, what the others would be told."""
        return f"{self.text} The others would be told: “{self.sentence}”" if self.sentence else self.text

    def place_in(self, room: str, title: str) -> Question:
        """Return a copy for the person's inbox, with the room's ID and title, and its own ID as `<room>:<id>`."""
        return replace(self, id=f"{room}:{self.id}", room=room, title=title)


class Attendance(Value):
    """An option, by ID, that is possible without the required people who `cannot_come` at its time."""

    option: str
    label: str
    cannot_come: tuple[PersonId, ...]
