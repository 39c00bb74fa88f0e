"""What readers get of a poll. `negotiation.poll.view` builds these types field by field."""

from typing import Literal

from pydantic import Field

from parley.options import ListKind, Option
from parley.rooms.outcomes import Outcome
from parley.rooms.public import Public
from parley.rooms.public_debate import EndedLine
from parley.rooms.results import Rule, SetAsideReason

Answer = Literal["yes", "if_need_be", "no"]
"""A mark in words. They are rated 5, 3 and 0."""


class GridCell(Public):
    """One person's own `rating` (0 to 5), and the `answer` that it stands for, if any."""

    rating: float
    answer: Answer | None


class PollRow(Public):
    """One option, and how it fares."""

    option: Option
    fact_lines: tuple[str, ...] = Field(description="Its facts in words, with times in your zone.")
    is_picked: bool = False
    set_aside: SetAsideReason | None = Field(default=None, description="Why it cannot win. Nobody is named.")
    marks: dict[str, GridCell] = Field(default_factory=dict, description="Those made by hand, unless they are secret.")
    mean_rating: float | None = Field(default=None, description="Rounded. Null if it would reveal a twin's verdict.")


class PollList(Public):
    """One list, with the options that twins, people and code have added."""

    name: str
    kind: ListKind
    picks: int
    takes_ideas: bool
    outcome: Outcome | None = Field(description="Null before the first count, and while a secret poll is open.")
    rows: tuple[PollRow, ...]


class PublicPoll(Public):
    """Where a poll stands. `present` of the `quorum` took part; `seed` and `config_hash` repeat any random draw."""

    lists: tuple[PollList, ...]
    ends: tuple[EndedLine, ...] = Field(
        description="The lines of the plan that end if every list is decided, unless by the option that `keeps_plan`."
    )
    ends_heading: str = Field(description="Says which options would replace them. Show it above them.")
    voters: tuple[str, ...] = Field(description="Whose marks you see.")
    rule: Rule
    quorum: int
    present: int | None
    seed: int
    config_hash: str


class BallotRow(Public):
    """One option for a person to mark. Nobody else sees it."""

    option: Option
    fact_lines: tuple[str, ...]
    answer: Answer | None = Field(description="What the person answered.")
    suggested: Answer | None = Field(description="What their twin would answer, if it knows.")
    in_doubt: bool = Field(description="It may break one of their hard limits, so `no` is a veto.")
    ruled_out: bool = Field(description="It is not possible for somebody, so it cannot win.")


class BallotSection(Public):
    """The rows of one list."""

    name: str
    kind: ListKind
    takes_ideas: bool
    rows: tuple[BallotRow, ...]
