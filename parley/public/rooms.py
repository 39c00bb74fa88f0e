"""A room's question and procedure, and the frames of its stream."""

from datetime import datetime

from parley.attributes import RoomRules
from parley.context import ProjectContext
from parley.public import Public
from parley.public.messages import PublicMessage
from parley.public.results import PublicResult
from parley.questions import Issue
from parley.results import Rule
from parley.rooms.config import CloseReason, Mode, ReadBy


class PublicProposal(Public):
    """The question as it was asked. `names` and the opener's limits on `hours` are by person ID."""

    id: str
    room: str
    project: str
    question: str
    issues: tuple[Issue, ...]
    participants: tuple[str, ...]
    optional: tuple[str, ...]
    asked_at: datetime
    timezone: str
    context: tuple[str, ...]
    project_context: ProjectContext
    names: dict[str, str]
    hours: dict[str, float]
    rules: RoomRules
    admits_guests: bool


class PublicConfig(Public):
    """The terms with which a room was opened, and what the server added to them."""

    proposal: PublicProposal
    title: str
    names: dict[str, str]
    opened_by: str | None
    open_to_members: bool

    mode: Mode
    rule: Rule
    seed: int
    quorum: int
    has_fixed_quorum: bool
    expected: int | None
    optional: tuple[str, ...]

    wait_for_people: bool
    confirm: bool
    answer_s: float
    deadline_s: float

    model: str | None
    read_by: ReadBy
    unused: tuple[str, ...]
    redacted_from: str | None


class Frame(Public):
    """An event of a room: it has `opened`, a `pass` has begun, or that pass has ended with its `text`, if any."""

    at: datetime


class MessageFrame(Frame, PublicMessage):
    """A position, reply or comment. It replaces one with the same ID, and a position replaces its person's last."""


class SubmissionFrame(Frame):
    """An input that counts from the next round. `person` is None if the reader may not know.

    The kinds `withdrawal` and `guests` can hide several texts, so read the room again after them.
    """

    kind: str
    person: str | None


class RoundFrame(Frame):
    """A recount of the submissions so far."""

    number: int


class ResultFrame(Frame, PublicResult):
    """The result of a round. It is a decision only if `closed_by` is set."""

    closed_by: CloseReason | None = None


class FailureFrame(Frame):
    """An internal error, by its code and the exception's type."""

    code: str
    error: str
