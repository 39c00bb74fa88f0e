"""Tell the owner which constraints still stand after their message, and what it conflicts with."""

from collections.abc import Sequence
from contextlib import suppress
from datetime import timedelta
from zoneinfo import ZoneInfo

from actors.chat.confirmation import PROFILE_LINK, describe_entries, list_usual
from actors.chat.workspace import ToolResult, join_results
from actors.dependencies import TwinDependencies
from actors.profile.citations import cite_entries
from actors.rating.conflicts import may_cause_conflict
from parley.answers import Answer
from parley.errors import RetrievalError
from parley.extraction import ProfileUpdate
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.time import Availability
from parley.schedule import Interval, expand

_COMPARED_PERIOD = timedelta(weeks=8)


def report_standing(recorded: ProfileUpdate, profile: Profile) -> Answer:
    """Name the times that stay blocked although the message frees them, and link to where limits are ended."""
    standing = []
    for old in profile.constraints:
        is_freed = any(_frees_time(new, old, profile.timezone) for new in recorded.entries)
        if is_freed and old not in (*recorded.protected, *list_usual(recorded, profile)):
            standing.append(old)
    if not standing:  # The report of what was recorded names the protected entries.
        return Answer(text="", links=(PROFILE_LINK,) if recorded.protected else ())
    text = f"This still stands until you end it in your profile: {describe_entries(standing, profile)}."
    return Answer(text=text, evidence=cite_entries(standing), links=(PROFILE_LINK,))


def _frees_time(new: ProfileEntry, old: ProfileEntry, timezone: str) -> bool:
    """Only repeating times are compared: a single free date is an exception, and ends nothing."""
    free, busy = new.value, old.value
    if not (isinstance(free, Availability) and isinstance(busy, Availability)) or old.stated_at == new.stated_at:
        return False
    if free.state != ("unavailable" if new.is_ending else "available") or busy.state != "unavailable" or busy.routine:
        return False
    window = Interval(start=new.valid_from, end=new.valid_from + _COMPARED_PERIOD)
    blocked = _list_times(busy, window, timezone)
    for time in _list_times(free, window, timezone):
        if any(time.start < each.end and each.start < time.end for each in blocked):
            return True
    return False


def _list_times(value: Availability, window: Interval, timezone: str) -> list[Interval]:
    times = list[Interval]()
    for recurrence in value.recurrences:
        times += expand(recurrence, window, ZoneInfo(value.timezone or timezone)) or ()
    return times


async def warn_of_conflicts(person: str, entries: Sequence[ProfileEntry], dependencies: TwinDependencies) -> Answer:
    """Describe the conflicts that new entries cause, with a link to each room."""
    ids = {entry.id for entry in entries if may_cause_conflict(entry.value)}
    results: Sequence[ToolResult] = ()
    if ids:
        with suppress(RetrievalError):  # the inbox then tells them
            workspace = await dependencies.open_workspace()
            results = await workspace.report_conflicts(person, ids)
    return join_results("recorded", results)
