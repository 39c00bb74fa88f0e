"""The phases of a debate. A pass takes it from one to the next, and `schedule.py` says what starts one in each.

NEW --> a pass: positions -> replies -> proposal -> objections
|  ^
v  |
READING, ASKING, PROPOSED, BLOCKED, FAILED, OUTAGE or OVER_BUDGET
"""

from collections import Counter
from datetime import UTC, datetime, time, timedelta
from enum import Enum, auto

from parley.events.room import PassEnded, PassOutcome, PassStarted, RoundStarted, StepStarted, Submitted
from parley.journal import StoredEvent
from parley.rooms.debate import Step
from parley.rooms.submissions import PauseEnded


class Phase(Enum):
    """Where a debate is between two passes, and what it waits for there."""

    NEW = auto()
    """No pass has ended yet."""
    READING = auto()
    """A twin is still reading its person's text."""
    ASKING = auto()
    """The mediator has asked people in private, in place of proposing."""
    PROPOSED = auto()
    """A proposal stands, and people can agree or object."""
    BLOCKED = auto()
    """No proposal has passed the check."""
    FAILED = auto()
    """The mediator has failed, and the organiser can try again."""
    OUTAGE = auto()
    """The LLM is down, and the room tries again by itself."""
    OVER_BUDGET = auto()
    """The budget of whoever opened the room is spent."""


_AFTER: dict[PassOutcome, Phase] = {
    "awaits_text": Phase.READING,
    "awaits_answers": Phase.ASKING,
    "done": Phase.PROPOSED,
    "failed": Phase.FAILED,
    "unavailable": Phase.OUTAGE,
    "over_budget": Phase.OVER_BUDGET,
}


class Progress:
    """What a debate's passes have come to, what they have read, and who has paid for them.

    Attributes:
        phase: Where the last pass has left the debate.
        step: What the running pass is at. None if none is running.
        heard_version: The stream version at which the last pass began.
        read_version: The same for the last pass in which the mediator did not fail.
        briefed_version: The stream version at which the twins had last finished speaking, and the mediator began.
        absent: The people without whose confidences it had to write when it last succeeded.
        passes_paid: How many passes each person has paid for.
        spent_at: The stream version at which a pass last began that was beyond a person's budget.
        renews_at: When their daily budget renews, if their words still wait for a pass.
    """

    def __init__(self) -> None:
        self.phase = Phase.NEW
        self.step: Step | None = None
        self.heard_version = 0
        self.read_version = 0
        self.briefed_version = 0
        self.absent: tuple[str, ...] = ()
        self.passes_paid = Counter[str | None]()
        self.spent_at: dict[str | None, int] = {}
        self.renews_at: datetime | None = None
        self._started: StoredEvent[PassStarted] | None = None

    def record(self, stored: StoredEvent) -> None:
        """Advance by the next event of the room's stream."""
        match stored.event:
            case PassStarted():
                self._started = stored.narrow(PassStarted)
                self.step = "positions"
            case StepStarted(step=step):
                self.step = step
                if step == "proposal":
                    self.briefed_version = stored.version
            case PassEnded() as ended if self._started and self.step:
                self._record_end(self._started, ended)
                self.step = None
            case Submitted(submission=PauseEnded()):  # Whoever could not pay may be able to now.
                self.spent_at.clear()
                self.renews_at = None
            case RoundStarted():
                self.step = None  # An interrupted pass counts for nothing, and begins anew.

    def _record_end(self, started: StoredEvent[PassStarted], ended: PassEnded) -> None:
        """Take in the end of a pass. One that its payer could not afford leaves the causes of the others."""
        payer = started.event.payer
        if ended.outcome == "over_budget":
            self.spent_at[payer] = started.version
            tomorrow = started.occurred_at.astimezone(UTC) + timedelta(days=1)
            self.renews_at = datetime.combine(tomorrow, time.min, UTC)
            if payer is None:  # Only the opener's budget is the room's concern.
                self.phase = Phase.OVER_BUDGET
            return

        self.phase = _AFTER[ended.outcome]
        self.heard_version = started.version
        self.renews_at = None
        if payer and self.phase is not Phase.OUTAGE:
            self.passes_paid[payer] += 1
        if self.phase in (Phase.PROPOSED, Phase.ASKING):
            self.read_version = started.version
            self.absent = ended.absent
