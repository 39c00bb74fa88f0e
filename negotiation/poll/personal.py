"""What a result means for one person: their work, their time and their price.

It is written from the winner's typed values, and only for that person, because it can say that they stay away.
"""

import re
from collections.abc import Iterator, Sequence
from datetime import timedelta
from zoneinfo import ZoneInfo

from parley.attributes import Price
from parley.issues.yes_no import YesNoIssue
from parley.options import Candidate, Option
from parley.profile.calendars import Slot, build_slot
from parley.profile.description import describe_interval, format_period
from parley.records import Value
from parley.rooms.question import RoomQuestion
from parley.rooms.results import Result
from parley.rooms.summary import Closing

_WORD = re.compile(r"[\w:]+")
_WITHOUT_YOU = "It goes ahead without you, as you or your twin said no to it. Nothing is booked for you."


class _OwnTask(Value):
    """A task, with its effort and its dates in words, where they are known."""

    name: str
    hours: float | None
    when: str

    def describe(self) -> str:
        """Write a sentence such as "You have “the iOS app”, 50 hours, 4 Jan to 12 Feb 2027"."""
        parts = [f"You have “{self.name}”"]
        if self.hours:
            parts.append(_format_hours(self.hours))
        if self.when:
            parts.append(self.when)
        return f"{', '.join(parts)}."


def describe_for_person(
    asked: RoomQuestion, result: Result | Closing, person: str, timezone: str, headline: str
) -> list[str]:
    """Return sentences on what a result means for a participant.

    Args:
        timezone: The IANA zone in which hours are given.
        headline: What they read first. A time that it states is not repeated.
    """
    winner = result.winner
    if winner is None or person not in asked.participants:
        return []

    zone = ZoneInfo(timezone)
    if result.resolution:
        own = result.resolution.facts.select(person).replace(dishes=())
        return [f"For you: {line}" for line in own.describe(asked.get_name, zone)]

    lines = describe_work(asked, winner, person, zone)
    if person in result.not_attending:
        return [*lines, _WITHOUT_YOU]

    attended = list(_list_attended(asked, winner, result, person))
    room_zone = ZoneInfo(asked.timezone)
    lines += [_describe_time(candidate, winner, room_zone, zone, headline) for candidate in attended]
    lines += _describe_prices(attended)
    return list(dict.fromkeys(filter(None, lines)))


def describe_work(asked: RoomQuestion, winner: Option, person: str, zone: ZoneInfo) -> list[str]:
    """Return sentences on the work that an option gives a person. There are none if the room shares out no work."""
    tasks = list(_list_tasks(asked, winner, person, zone))
    if asked.tasks and not tasks:
        return ["You have no task."]

    lines = [task.describe() for task in tasks]
    if len(tasks) > 1 and all(task.hours for task in tasks):
        total = sum(task.hours or 0 for task in tasks)
        lines.append(f"That is {_format_hours(total)} in all.")
    return lines


def _list_tasks(asked: RoomQuestion, winner: Option, person: str, zone: ZoneInfo) -> Iterator[_OwnTask]:
    """Yield the tasks that the winner gives a person."""
    dates = {choice.issue: choice.dates.describe() for choice in winner.choices if choice.dates}
    for task in asked.tasks:
        if (task.name, person) in winner.parts:
            when = describe_interval(task.time, zone) if task.time else dates.get(task.name, "")
            yield _OwnTask(name=task.name, hours=task.hours, when=when)


def _list_attended(asked: RoomQuestion, winner: Option, result: Result | Closing, person: str) -> Iterator[Candidate]:
    """Yield the winner's parts that a person takes part in, other than tasks. A "yes" stands for what it agrees to."""
    for issue, candidate in asked.list_parts(winner):
        if issue in asked.tasks or issue.declines(candidate) or person in result.list_absent(issue.name, candidate.id):
            continue
        yield issue.subject if isinstance(issue, YesNoIssue) else candidate


def _describe_time(candidate: Candidate, winner: Option, room_zone: ZoneInfo, zone: ZoneInfo, headline: str) -> str:
    """Say when a part of the winner first takes place, or return "". Whole days do not shift into their `zone`."""
    times = candidate.list_times(room_zone)
    if not times:
        return ""

    slot = build_slot(times[0], winner, room_zone)
    first = "first on " if candidate.series else ""
    if slot.all_day:
        when = format_period(slot.start.replace(tzinfo=zone), slot.end.replace(tzinfo=zone), zone)
    else:
        when = format_period(slot.start, slot.end, zone)

    if not slot.all_day and zone.key != room_zone.key:
        return f"Your time ({zone.key}): {first}{when}."
    is_stated = _collect_key_words(slot, room_zone) <= set(_WORD.findall(headline))
    return "" if is_stated else f"When: {first}{when}."


def _collect_key_words(slot: Slot, zone: ZoneInfo) -> set[str]:
    """Return the words that tell a time: its day and month, and its starting hour or else its last day."""
    if slot.all_day:
        days = (slot.start, slot.end - timedelta(days=1))
        return {word for day in days for word in (str(day.day), f"{day:%B}")}
    start = slot.start.astimezone(zone)
    return {str(start.day), f"{start:%B}", f"{start:%H:%M}"}


def _describe_prices(candidates: Sequence[Candidate]) -> list[str]:
    """Say what these parts cost, as it was stated. Nothing is added up or divided, since nobody has said who pays."""
    prices = [price.description for price in map(_find_price, candidates) if price]
    return [f"Price: {' plus '.join(prices)}."] if prices else []


def _find_price(candidate: Candidate) -> Price | None:
    """Return a candidate's price per person, or else the first that it states."""
    prices = [price for price in candidate.attributes.prices if not price.disputed]
    return min(prices, key=lambda price: price.per != "person", default=None)


def _format_hours(hours: float) -> str:
    return "1 hour" if hours == 1 else f"{hours:g} hours"
