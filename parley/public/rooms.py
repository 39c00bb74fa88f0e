"""A room's question and procedure, as every member of its project may see them."""

from datetime import datetime

from parley.attributes import RoomRules
from parley.context import ProjectContext
from parley.public import Public
from parley.questions import Issue
from parley.results import Rule
from parley.rooms.config import Mode, ReadBy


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
