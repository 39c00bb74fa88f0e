"""The ledger of a club in Berlin, in which one decision was made on 1 June 2026."""

from datetime import date, datetime
from typing import Any
from zoneinfo import ZoneInfo

from parley.events.project import LedgerEvent, LineMarked, PlanAmended
from parley.journal import NewEvent
from parley.ledger import Ledger
from parley.options import Facts, Meeting, Task
from parley.plan import Decision, LineMark, PlanLine
from parley.schedule import Period

BERLIN = ZoneInfo("Europe/Berlin")


def in_berlin(time: str) -> datetime:
    return datetime.fromisoformat(f"2026-{time}").replace(tzinfo=BERLIN)


def on(day: str) -> date:
    return in_berlin(day).date()


HOSTING = Task(label="Hosting", owner="ana", days=Period(start=on("06-01"), end=on("06-10")))
TUESDAYS = Meeting(
    label="Choir", start=in_berlin("06-09 19:00"), end=in_berlin("06-09 21:00"), repeats="FREQ=WEEKLY;BYDAY=TU"
)


class ClubPlan:
    """Ana and Ben have decided one line, whose ID is "a". `fields` are those of that line."""

    def __init__(
        self, *facts: Meeting | Task, challengers: tuple[str, ...] = (), settled: tuple[str, ...] = (), **fields: Any
    ) -> None:
        tasks = [fact for fact in facts if isinstance(fact, Task)]
        known = Facts(tasks=tasks, meetings=[fact for fact in facts if isinstance(fact, Meeting)])
        lifetime = "task" if tasks else "occasion"
        decision = Decision(
            room_id="club",
            has_room=not challengers,
            title="Club",
            decided_at=in_berlin("06-01 09:00"),
            timezone=BERLIN.key,
            makers=("ana", "ben"),
            challengers=challengers,
            settled=settled,
            lines=(PlanLine(id="a", room_id="club", text="As agreed.", facts=known, lifetime=lifetime, **fields),),
        )
        self.ledger = Ledger("p")
        self.append(PlanAmended(decision=decision), "06-01 09:00")

    def append(self, entry: LedgerEvent, time: str) -> None:
        version = self.ledger.version + 1
        self.now = in_berlin(time)
        new = NewEvent(stream="project/p", key=str(version), occurred_at=self.now, event=entry)
        stored: Any = new.to_stored(version=version, recorded_at=self.now, transaction_id="t")
        self.ledger = Ledger("p", [*self.ledger.entries, stored])

    def mark(self, mark: LineMark, member: str = "ana", day: str = "", time: str = "06-02 12:00") -> None:
        self.append(LineMarked(line="a", mark=mark, member=member, day=on(day) if day else None), time)

    @property
    def decision(self) -> Decision:
        return self.ledger.read(self.now).decisions[0]
