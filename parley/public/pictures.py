"""What a page draws of a result that is more than one winner. Each picture has the `kind` of its issue."""

from datetime import date
from typing import Annotated, Literal

from pydantic import Field

from parley.figures import FigureRole
from parley.public.base import Public


class RankedItem(Public):
    """One item of a ranking.

    Attributes:
        place: From 1. Tied items share one, and the next is skipped: 1, 2, 2, 4.
        own_place: Its place on the reader's own ballot, if it has one there.
    """

    id: str
    label: str
    place: int
    own_place: int | None = None


class RankingPicture(Public):
    """The group's order, best first, and the labels of the items that have no place in it."""

    kind: Literal["ranking"] = "ranking"
    issue: str
    items: tuple[RankedItem, ...]
    unrated: tuple[str, ...] = ()
    ruled_out: tuple[str, ...] = ()


Reply = Literal["yes", "maybe", "no"]


class Invitee(Public):
    """One person's own `answer`. Without one, their twin may have an `estimate`, which is never counted."""

    person: str
    answer: Reply | None = None
    estimate: Literal["likely", "unlikely"] | None = None


class AttendancePicture(Public):
    """Who is coming.

    Attributes:
        people: Those whose answers, or lack of one, the reader may see.
        coming: How many have said yes. Unless it `is_exact`, it is a lower bound.
        minimum: How many must come for the event to take place.
    """

    kind: Literal["attendance"] = "attendance"
    issue: str
    people: tuple[Invitee, ...]
    invited: int
    coming: int
    is_exact: bool
    minimum: int | None = None


class NumberMark(Public):
    """A public value or limit of one person."""

    person: str
    role: FigureRole
    at: float | date
    label: str


class NumberPicture(Public):
    """A number line.

    Attributes:
        label: The `result` in words, if there is one.
        is_rounded: It rests on secret figures, which were rounded first. They have no `marks`.
    """

    kind: Literal["number"] = "number"
    issue: str
    unit: str
    marks: tuple[NumberMark, ...]
    result: float | date | None = None
    label: str = ""
    is_rounded: bool = False


Picture = Annotated[NumberPicture | RankingPicture | AttendancePicture, Field(discriminator="kind")]
