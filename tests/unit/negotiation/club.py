"""A club's plan, without the rooms that would make it. It is Monday, 1 June 2026."""

from collections.abc import Sequence
from copy import replace
from datetime import UTC, datetime
from zoneinfo import ZoneInfo

from negotiation.plan.adoption import build_amendment
from negotiation.plan.marks import admit_mark
from negotiation.questions.written_facts import WrittenFacts, read_facts
from negotiation.room_state.ending import RoundEnd
from parley.events.project import LedgerEvent, LineMarked
from parley.events.twin import TimeBooked
from parley.ledger import Ledger
from parley.options import OptionList
from parley.plan import LineMark, PlanLine, ProjectPlan
from parley.profile.calendars import Booking
from parley.rooms.proposals import make_resolution
from parley.rooms.results import Result
from tests.fakes.room_people import make_config
from tests.ledgers import open_history

MEMBERS = ("ana", "ben", "cem")
CONCERT = {"label": "Concert", "line": "The concert", "start": "2026-06-19T19:00", "end": "2026-06-19T21:00"}
TUESDAYS = {"label": "Rehearsal", "line": "We rehearse", "start": "2026-06-02T19:00", "end": "2026-06-02T21:00"}
TUESDAYS |= {"repeats": "FREQ=WEEKLY;BYDAY=TU"}
POSTERS = {"label": "Posters", "line": "Ben prints", "owner": "Ben", "hours": 2, "last_day": "2026-06-05"}
BINS = {"label": "Bins", "line": "Ben takes", "owner": "Ben", "last_day": "2026-06-08", "repeats": "FREQ=WEEKLY"}


class Club:
    """A project's ledger, and each member's latest booking of each decision."""

    def __init__(self) -> None:
        self.now = datetime(2026, 6, 1, 8, tzinfo=UTC)
        self.ledger = Ledger("club")
        self.bookings: dict[tuple[str, str], Booking] = {}

    @property
    def plan(self) -> ProjectPlan:
        return self.ledger.read(self.now)

    @property
    def holding(self) -> list[str]:
        return [line.text for decision in self.plan.decisions[::-1] for line in decision.holding]

    def wait_until(self, day: str) -> None:
        self.now = datetime.fromisoformat(f"{day}T08:00:00+00:00")

    def find(self, words: str) -> PlanLine:
        """Return the newest line that has these words."""
        return next(line for line in self.plan.lines.values() if words in line.text)

    def enter(self, entry: LedgerEvent | None) -> None:
        version = self.ledger.version + 1
        for new in self.ledger.build_events(entry, f"entry:{version}", self.now) if entry else ():
            if isinstance(new.event, TimeBooked):
                self.bookings[new.stream.removeprefix("twin/"), new.event.booking.room] = new.event.booking
            else:
                stored = new.to_stored(version=version, recorded_at=self.now, transaction_id="test")
                self.ledger = self.ledger.extend([stored])

    def close(self, ending: RoundEnd, challenges: str = "", lists: Sequence[OptionList] = ()) -> str:
        room = f"room-{self.ledger.version}"
        config = make_config(MEMBERS, {"mode": "debate"}, model="scripted")
        context = replace(config.question.project_context, challenges=challenges)
        names = {person: person.capitalize() for person in MEMBERS}
        question = replace(config.question, room=room, names=names, project_context=context, lists=lists)
        config = replace(config, question=question)
        self.enter(build_amendment(open_history(config), ending, MEMBERS, self.plan, self.now))
        return room

    def decide(
        self, *lines: str, ends: tuple[str, ...] = (), agreed: tuple[str, ...] = MEMBERS, **facts: object
    ) -> str:
        """Adopt a resolution with these points, and with `facts` as the mediator writes them."""
        written = WrittenFacts.model_validate(facts)
        typed = read_facts(written, {uid: uid.capitalize() for uid in MEMBERS}, self.now, ZoneInfo("UTC"))
        ids = [self.find(words).id for words in ends]
        resolution = written.link_points(
            make_resolution("Agreed", "\n".join(f"- {line}" for line in lines), typed, ids)
        )
        result = Result(outcome="decided", adopted=(resolution,), ends=resolution.ends)
        return self.close(RoundEnd(result, "organiser", answered=agreed, agreed=agreed))

    def mark(self, member: str, mark: LineMark, words: str, day: str | None = None) -> None:
        entry = LineMarked(line=self.find(words).id, mark=mark, member=member, day=day)
        self.enter(admit_mark(self.plan, entry, self.now, owns_project=member == "ana"))

    def list_booked_days(self, person: str) -> list[int]:
        """Return the days of June on which somebody has a meeting."""
        slots = [slot for (who, _), booking in self.bookings.items() if who == person for slot in booking.slots]
        return sorted(slot.start.day for slot in slots if (slot.start.year, slot.start.month) == (2026, 6))

    def list_booked_tasks(self, person: str) -> list[str]:
        own = [booking for (who, _), booking in self.bookings.items() if who == person]
        return [task.label for booking in own for task in booking.tasks.values()]
