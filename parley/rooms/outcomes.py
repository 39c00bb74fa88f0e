"""The outcomes of a room, and the parts of a result other than the winner."""

from collections.abc import Mapping
from typing import Literal

from pydantic import Field

from parley.identity import PersonId
from parley.records import Evidence, Value

Outcome = Literal[
    "decided", "decided_by_few", "tied", "no_opinion", "no_candidates", "all_vetoed", "none_acceptable",
    "no_quorum", "incomplete", "failed", "cancelled",
]  # fmt: skip
"""How a round ended. The first three outcomes have a winner.

`decided_by_few`: fewer than half had an opinion. `tied`: a random tie-break chose the winner.
`none_acceptable`: no option is eligible. `all_vetoed`: somebody cannot have each eligible one.
`incomplete`: there may be a winner, but the LLM or a twin gave no answer, text was unread, or a search was cut short.
`failed`: the room stopped after server errors.
"""

Awaited = Literal["llm", "text"]
"""`llm`: the LLM is unavailable. `text`: a participant's files or messages have yet to be read."""

PersonResponse = Literal["none", "agreed", "objected", "agreed", "voted", "accepted", "delegated"]
"""A person's answer, as far as it holds for what leads. `accepted`: their ballot looks right. `delegated`: they leave
it to their twin."""


class Turnout(Value):
    """How many people have `answered` in person. Every reader sees all of it.

    `expected` is the number at which the room closes, without those who have left. None: no number closes it.
    """

    answered: int
    expected: int | None

    @property
    def is_complete(self) -> bool:
        """Whether the expected number have answered."""
        return self.expected is not None and self.answered >= self.expected

    def describe(self) -> str:
        """Return a phrase such as "1 of 4 has answered" or "2 have answered"."""
        share = f"{self.answered} of {self.expected}" if self.expected else str(self.answered)
        return f"{share} {'has' if self.answered == 1 else 'have'} answered"


PendingReason = Literal["limit", "import", "absent", "unrated", "unused", "context", "unread"]


class PendingCheck(Value):
    """Why a result is provisional.

    `limit`: the winner may violate a hard limit of `person`. `import`: as `unread`, in results up to 0.3.
    `absent`: their twin did not answer. `unused`: a part of the question was not understood; it has no `person`.
    `context`: the project's budget may rule out the winner; see `Result.context`.
    `unread`: they have yet to confirm their limits.
    `unrated`: their twin got no answer from the LLM, and has only checked typed limits.
    """

    kind: PendingReason
    person: PersonId | None = None


QuestionKind = Literal[
    "ballot", "opinion", "unknown", "private", "conflict", "seat", "attendance",
    "speaker", "release", "limits", "changes",
]  # fmt: skip
"""A room's count asks the first four. `serving/api/questions.py` adds the others."""


class QuestionPart(Value):
    """A candidate that a person is asked to confirm.

    `evidence` holds limit IDs, or a `PendingReason`.
    """

    issue: str
    candidate: str
    label: str
    evidence: tuple[str, ...]


class Question(Value):
    """Whatever waits for a person. It takes one of its `answers`, or their own words if an `opinion` has none.

    `ballot`: they are asked to mark their ballot in the `room`. Its only answer leaves that to their twin.
    `opinion`: which candidate of `issue` they want. `unknown`: whether `candidate` is all right for them, or
    all of `parts` if there are any. If their twin is unsure of a veto, `disputed_evidence` is the ID that it cites.
    `changes`: to which of `parts` they agree. It also takes their numbers, such as `1, 3`.

    Attributes:
        sentence: What the others would be told, if the mediator asks in `private` for permission.
        title: The question of its `room`, or the name of its file.
        evidence: The person's own words that it quotes. No room stores them.
    """

    id: str
    person: PersonId
    kind: QuestionKind
    text: str
    answers: tuple[str, ...] = ()
    sentence: str = Field(default="", exclude_if=lambda text: not text)
    issue: str = ""
    candidate: str = ""
    disputed_evidence: str = ""
    parts: tuple[QuestionPart, ...] = ()
    room: str | None = None
    title: str = ""
    evidence: tuple[Evidence, ...] = ()

    @property
    def is_binding(self) -> bool:
        """Whether the answer settles what is possible, rather than what is liked."""
        return self.kind == "unknown" and bool(self.parts)

    @property
    def is_about_limit(self) -> bool:
        """Whether it asks if something is possible for the person. Only such a question outlasts a room's closing."""
        return self.kind == "unknown"

    def describe(self) -> str:
        """Return its text and, if it asks for permission, what the others would be told."""
        return f"{self.text} The others would be told: “{self.sentence}”" if self.sentence else self.text

    def place_in(self, room: str, title: str) -> "Question":
        """Return a copy for the person's inbox, with the room's ID and title, and its own ID as `<room>:<id>`."""
        return self.replace(id=f"{room}:{self.id}", room=room, title=title)


class Member(Value):
    """The result for one item of a `subset` issue.

    Attributes:
        status: `optional` means that it is offered to those who want it and required of nobody.
        contested: Somebody is for it and somebody is against it.
        scores: From 0 to 5, for the people who have an opinion.
    """

    issue: str
    id: str
    label: str
    status: Literal["in", "optional", "out"]
    contested: bool
    scores: Mapping[PersonId, float]
    vetoed_by: tuple[PersonId, ...] = ()


IneligibleReason = Literal["past", "refused"]
"""Its time has passed, or most people refuse it."""


class Ineligible(Value):
    """Something that cannot win under any voting rule: a candidate of `issue`, or a whole option if that is empty."""

    issue: str
    id: str
    label: str
    reason: IneligibleReason


class Attendance(Value):
    """An option, by ID, that is possible without the required people who `cannot_come` at its time."""

    option: str
    label: str
    cannot_come: tuple[PersonId, ...]


class MissedTime(Value):
    """The `people` who stay away from one dated candidate of a winner."""

    issue: str
    candidate: str
    people: tuple[PersonId, ...]
