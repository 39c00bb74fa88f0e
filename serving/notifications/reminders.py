"""Derives from a project's plan who is reminded of which task."""

from collections.abc import Mapping
from datetime import datetime, time, timedelta
from zoneinfo import ZoneInfo

from memory.notifications.outbox import TaskReminder
from parley.identity import room_address
from parley.plan import ProjectPlan

_MORNING = time(9)
_EVENING = time(21)
_STALE_AFTER_DAYS = 60  # An upgrade finds old tasks that nobody could mark as done.


def derive_reminders(
    plan: ProjectPlan, zones: Mapping[str, ZoneInfo], now: datetime
) -> tuple[list[TaskReminder], datetime | None]:
    """Return the reminders that apply, and when to look again: on the next morning of an owner who may yet get one.

    Args:
        zones: The time zone of each member. A guest cannot mark a task, and is not reminded.
    """
    reminders = []
    mornings = []
    for line in plan.list_tasks():
        owner = line.task.owner if line.task else None
        if owner is None or owner not in zones or line.due is None:
            continue

        local = now.astimezone(zones[owner])
        days_left = (line.due - local.date()).days
        is_stale = days_left < -_STALE_AFTER_DAYS
        if days_left <= 1:
            reminder = TaskReminder(
                person=owner,
                stream=room_address(line.room_id),
                line=line.id,
                kind="task_overdue" if days_left < 0 else "task_due",
                may_send=_MORNING <= local.time() < _EVENING and not is_stale,
            )
            reminders.append(reminder)
        if not is_stale:
            mornings.append(_find_next_morning(local))
    return reminders, min(mornings, default=None)


def _find_next_morning(local: datetime) -> datetime:
    morning = datetime.combine(local.date(), _MORNING, local.tzinfo)
    return morning if local < morning else morning + timedelta(days=1)
