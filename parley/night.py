"""The night that is assumed for a person who has not said when they sleep."""

from collections.abc import Iterable
from datetime import time, timedelta
from zoneinfo import ZoneInfo

from parley.identity import derive_id
from parley.schedule import Interval

NIGHT_EVIDENCE = str(derive_id("assumption", "night"))
"""Stands in for a journal ID where a check rests only on the clock in the person's time zone."""

AWAKE = (time(7), time(23))
MAX_SITTING = timedelta(hours=12)
"""Anything longer is a day or a stay, which leaves time to sleep."""


def list_outside(hours: tuple[time, time], times: Iterable[Interval], zone: ZoneInfo) -> list[Interval]:
    """Return the times that start outside these local hours. Days and stays never do."""
    sittings = (each for each in times if each.end - each.start <= MAX_SITTING)
    return [each for each in sittings if not hours[0] <= each.start.astimezone(zone).time() < hours[1]]
