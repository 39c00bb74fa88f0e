"""Book a decision's times with its people, in the transaction of the closing or the departure that changes them."""

from calendar import SATURDAY
from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from datetime import date
from zoneinfo import ZoneInfo

from negotiation.context.supersession import list_effects
from negotiation.options.opinions import Opinions
from negotiation.options.tasks.problem import find_working_hours
from negotiation.state import RoomHistory, RoundRecord
from parley.events.twin import TimeBooked
from parley.identity import is_pseudonym, sanitize_title, twin_address
from parley.journal import NewEvent
from parley.options import Candidate, Option
from parley.pricing import MAX_FIXED_PERIOD
from parley.profile.bookings import Booking, Slot, build_slot, derive_event_uid
from parley.profile.hours import Daily, spread_hours
from parley.questions import Issue
from parley.results import Result
from parley.rooms.submissions import Left, Removed, Submission
from parley.schedule import Period


def book_result(history: RoomHistory, result: Result, members: Collection[str]) -> list[NewEvent]:
    """Build a booking event for each person whose times the current round's result reserves, changes or releases.

    Append them with the result that closes the room. Only `members`, who have access to the room, are booked.
    An unchanged booking keeps its ID, because answers cite it.
    """
    before = _list_held(history)
    wanted = {person: each.release() for person, each in before.items()}
    decided = _Decision(history, history.current, result).book()
    wanted |= {person: each for person, each in decided.items() if person in members}
    events = []
    for person, booking in wanted.items():
        old = before.get(person)
        is_same = old and old.checked_version is not None and (old.slots, old.uids) == (booking.slots, booking.uids)
        if not (old and is_same) or old.work or booking.work or old.replaces != booking.replaces:
            events.append(_build_event(history, person, booking))
    return events


def release_bookings(history: RoomHistory, submission: Submission, *, reopens: bool) -> list[NewEvent]:
    """Build the events that free the time of a person who gives up their seat, and all work if the room `reopens`."""
    leaver, events = submission.person if isinstance(submission, Left | Removed) else None, list[NewEvent]()
    for person, held in _list_held(history).items() if leaver or reopens else ():
        if person == leaver:
            events.append(_build_event(history, person, held.release()))
        elif reopens and held.work:
            events.append(_build_event(history, person, held.replace(work={}, checked_version=None)))
    return events


def _list_held(history: RoomHistory) -> dict[str, Booking]:
    """Return the bookings of the last closing by person, without those that have been released since."""
    record = history.decision
    if record is None or record.result is None:
        return {}
    gone = {each.person for each in (*history.list_since_closing(Left), *history.list_since_closing(Removed))}
    booked = _Decision(history, record, record.result).book()
    return {person: each for person, each in booked.items() if person not in gone}


def _build_event(history: RoomHistory, person: str, booking: Booking) -> NewEvent:
    assert history.last is not None
    key, at = f"booking:{booking.room}:{history.version}", history.last.occurred_at
    return NewEvent(stream=twin_address(person), key=key, occurred_at=at, event=TimeBooked(booking=booking))


def _merge_overlapping(tasks: Sequence[tuple[Period, float]]) -> list[tuple[Period, float]]:
    merged = list[tuple[Period, float]]()
    for period, hours in sorted(tasks, key=lambda each: each[0].start):
        if merged and period.start <= merged[-1][0].end:
            earlier, more = merged.pop()
            period, hours = earlier.replace(end=max(earlier.end, period.end)), hours + more
        merged.append((period, hours))
    return merged


class _Decision:
    """The result with which one round closes its room."""

    def __init__(self, history: RoomHistory, record: RoundRecord, result: Result) -> None:
        self._history, self._record, self._result = history, record, result
        self._config = history.get_config(record)
        self._proposal = self._config.proposal

    def book(self) -> dict[str, Booking]:
        """Return the bookings by person. A plan books nothing until it is accepted.

        An event that takes none of a person's time still has its UID booked, so that a copy is no appointment.
        """
        proposal, winner = self._proposal, self._result.winner
        if winner is None or self._history.awaits_acceptance(self._record):
            return {}
        has_work = bool(proposal.tasks) or (proposal.plan is not None and winner.label == "yes")
        parts, effects = list(self._list_timed_parts(winner)), list_effects(proposal.project_context, self._result)
        replaces = proposal.list_replaced(each for each, effect in effects.items() if effect == "replaced")
        ballots, bookings = self._record.ballots, dict[str, Booking]()
        absent = {uid: self._result.list_absent(issue.name, candidate.id) for uid, issue, candidate, _ in parts}
        for person in (each for each in proposal.participants if not is_pseudonym(each)):
            own = {
                uid: slots if issue.commits(person, candidate) and person not in absent[uid] else []
                for uid, issue, candidate, slots in parts
            }
            bookings[person] = Booking(
                room=proposal.room,
                project=proposal.project,
                title=sanitize_title(self._config.title or proposal.question, "Decision"),
                slots=tuple(dict.fromkeys(slot for slots in own.values() for slot in slots)),
                uids=tuple(own),
                checked_version=ballots[person].booking_version if person in ballots else None,
                work=self._spread_work(person, winner) if has_work else {},
                replaces=replaces if has_work else (),
            )
        return {person: each for person, each in bookings.items() if each.uids or each.work or each.replaces}

    def _spread_work(self, person: str, winner: Option) -> Daily:
        """Spread work evenly over its days. A plan's review does not know the person's own, so it takes weekdays."""
        proposal, work = self._proposal, defaultdict[date, float](float)
        if proposal.plan:
            for item, period in proposal.plan.date_work(person, ZoneInfo(proposal.timezone)).items():
                days = period.list_days() if period else []
                days = [day for day in days if day.weekday() < SATURDAY] or days
                for day in days:
                    work[day] += item.hours / len(days) if item.hours else (item.weekly_hours or 0) / 5
        elif proposal.period and (tasks := proposal.list_work(winner.choices, person)):
            hours = find_working_hours(person, Opinions(proposal, self._record.ballots), proposal.period)
            hours = hours.if_need_be if hours.if_need_be and hours.is_exceeded(tasks) else hours
            for period, needed in _merge_overlapping(tasks):
                work.update(spread_hours(needed, hours.select(period)))
        return {day: hours for day, hours in sorted(work.items()) if hours}

    def _list_timed_parts(self, winner: Option) -> Iterator[tuple[str, Issue, Candidate, list[Slot]]]:
        issues = {issue.name: issue for issue in self._proposal.issues}
        for choice in winner.choices:
            issue = issues[choice.issue]
            for number, candidate in enumerate(choice.candidates, start=1):
                slots = self._list_slots(issue, candidate, winner)
                if slots or candidate.start:
                    yield derive_event_uid(self._proposal.room, issue.name, number), issue, candidate, slots

    def _list_slots(self, issue: Issue, candidate: Candidate, option: Option) -> list[Slot]:
        """A month takes no time, and nor does the day on which a menu is served or a task is due."""
        subject = issue.find_booked(candidate)
        zone = ZoneInfo(self._proposal.timezone)
        slots = (build_slot(each, option, zone) for each in subject.list_times(zone, self._proposal.asked_at))
        return [x for x in slots if x.end - x.start <= MAX_FIXED_PERIOD and (issue.decides_time or not x.all_day)]
