"""The data of the events in a room's stream. Each docstring starts with the names of the events that carry it."""

from datetime import datetime
from typing import Literal

from parley.debate import StopReason
from parley.events.room import ActionStatus
from parley.options import Candidate, Option
from parley.public.ballots import PublicAbsence, PublicBallot
from parley.public.base import Public
from parley.public.conversation import Remark
from parley.public.moves import PublicMove, PublicVersion
from parley.public.rooms import PublicConfig
from parley.public.verdicts import PublicVerdict
from parley.rooms.lifecycle import CloseReason


class Frame(Public):
    """`project_context`, `turn`: something happened of which only the effects show."""

    at: datetime


class OpenedFrame(Frame, PublicConfig):
    """`opened`: the room's configuration."""

    hash: str


class CandidatesFrame(Frame):
    """`candidates`: what a twin proposed, by issue name. Empty if its ballot is hidden."""

    person: str
    candidates: dict[str, tuple[Candidate, ...]]


class AnswerFrame(Frame):
    """`position`, `ballot`: a twin has answered."""

    person: str
    sealed: Literal[True] = True


class PoolFrame(Frame):
    """`pool`: the options that are put to the vote. `exact` is False if the search for them hit its limit."""

    options: tuple[Option, ...]
    exact: bool


class AbsenceFrame(Frame, PublicAbsence):
    """`absence`: a twin gave no valid answer in time."""


class UnsealedFrame(Frame):
    """`unsealed`: all ballots are in. These are the visible ones."""

    ballots: tuple[PublicBallot, ...]


class MoveFrame(Frame, PublicMove):
    """`move`: one act in the debate, and the same as a `remark` of the conversation."""

    remark: Remark


class DebatedFrame(Frame):
    """`debated`: the debate on the current version is over."""

    ended_by: StopReason


class VersionFrame(Frame, PublicVersion):
    """`version`: the debate changed the proposal, and another ballot follows."""


class VerdictFrame(Frame, PublicVerdict):
    """`tally`, `verdict`: the result of a round. It is a decision only if `closed_by` is set."""

    closed_by: CloseReason | None = None


class SubmissionFrame(Frame):
    """`submission`: an input that counts from the next round. `person` is None if the reader may not know.

    A `comment` comes with its `remark`. A `withdrawal` can remove several texts, so read the room again after it.
    """

    kind: str
    person: str | None
    remark: Remark | None = None


class RoundFrame(Frame):
    """`round`: a recount of the submissions so far."""

    number: int


class FailureFrame(Frame):
    """`failure`: an internal error, by its code and the exception's type."""

    code: str
    error: str


class ActionFrame(Frame):
    """`action`: what was done about the decision."""

    status: ActionStatus
    note: str
    person: str | None


type RoomFrame = (
    OpenedFrame
    | CandidatesFrame
    | AnswerFrame
    | PoolFrame
    | AbsenceFrame
    | UnsealedFrame
    | MoveFrame
    | DebatedFrame
    | VersionFrame
    | VerdictFrame
    | SubmissionFrame
    | RoundFrame
    | FailureFrame
    | ActionFrame
    | Frame
)
