"""The votes that people cast by hand in a public poll."""

from typing import Literal

from parley.public.base import Public


class GridCell(Public):
    """One person's `score` (0 to 5), and the `answer` of the ballot that it stands for, if any."""

    score: float
    answer: Literal["yes", "if_need_be", "no"] | None


class GridRow(Public):
    """One row of the ballot, with how many people gave each answer.

    Attributes:
        issue: The issue's name. Empty for a combination that somebody scored as a whole.
        option: The row's ID on the ballot, or the combination's ID.
        votes: By person ID. It lacks those who left the row to their twin, or answered before it was edited.
    """

    issue: str
    option: str
    label: str
    votes: dict[str, GridCell]
    yes: int
    if_need_be: int
    no: int


class VoteGrid(Public):
    """Who answered what."""

    voters: tuple[str, ...]
    rows: tuple[GridRow, ...]
