"""When the owner of a task is reminded."""

from datetime import datetime
from zoneinfo import ZoneInfo

import pytest

from parley.options import Facts, Task
from parley.plan import Decision, PlanLine, ProjectPlan
from serving.notifications.reminders import derive_reminders

TOKYO = ZoneInfo("Asia/Tokyo")


def make_plan(owner: str | None = "ana", timezone: str = "Asia/Tokyo") -> ProjectPlan:
    task = Task.model_validate(
        {"label": "Hosting", "owner": owner, "days": {"start": "2026-06-01", "end": "2026-06-10"}}
    )
    decision = Decision(
        room_id="jobs",
        evidence_id="e",
        title="Jobs",
        headline="",
        is_firm=True,
        decided_at=in_tokyo("06-01 09:00"),
        timezone=timezone,
        makers=("ana",),
        lines=(PlanLine(id="a", room_id="jobs", text="Hosting", facts=Facts(tasks=(task,))),),
    )
    return ProjectPlan(decisions=(decision,))


def in_tokyo(time: str) -> datetime:
    return datetime.fromisoformat(f"2026-{time}").replace(tzinfo=TOKYO)


@pytest.mark.parametrize(
    ("now", "expected", "again"),
    [
        ("06-08 20:00", [], "06-09 09:00"),
        ("06-09 08:59", [("task_due", False)], "06-09 09:00"),
        ("06-09 09:00", [("task_due", True)], "06-10 09:00"),
        ("06-10 23:00", [("task_due", False)], "06-11 09:00"),
        ("06-11 03:00", [("task_overdue", False)], "06-11 09:00"),
        ("07-20 12:00", [("task_overdue", True)], "07-21 09:00"),
        ("12-01 12:00", [("task_overdue", False)], None),
    ],
)
def test_a_reminder_is_sent_by_day_in_its_owners_zone(now: str, expected: object, again: str | None) -> None:
    at = in_tokyo(now).astimezone(ZoneInfo("UTC"))
    reminders, again_at = derive_reminders(make_plan(), {"ana": TOKYO}, at)
    assert [(reminder.kind, reminder.may_send) for reminder in reminders] == expected
    assert again_at == (again and in_tokyo(again))


def test_a_task_is_not_overdue_before_the_plan_says_so() -> None:
    [reminder], _ = derive_reminders(make_plan(timezone="America/Denver"), {"ana": TOKYO}, in_tokyo("06-11 09:00"))
    assert reminder.kind == "task_due"


@pytest.mark.parametrize("owner", [None, "guest"])
def test_only_a_member_is_reminded(owner: str | None) -> None:
    assert derive_reminders(make_plan(owner), {"ana": TOKYO}, in_tokyo("06-09 09:00")) == ([], None)
