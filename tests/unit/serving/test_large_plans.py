"""What agents read of a plan with fifty decisions."""

import json
from datetime import date
from types import SimpleNamespace
from unittest.mock import AsyncMock

from parley.options import Facts
from serving.api.planning import _select_decisions
from serving.api.project_plan import PlanDecision, PlanOut, ShownLine
from serving.integrations.reports import report_plan

TEXT = "We meet in the workshop on the first Monday of each month, from seven to nine."


def make_decision(number: int) -> PlanDecision:
    room = f"{number:016}"
    line = {"room_id": room, "text": TEXT, "facts": Facts(), "lifetime": "stands", "state": "holds"}
    line |= {"times": [], "coming_days": [], "left_at": None, "ended_by": None}
    return PlanDecision(
        room_id=room,
        has_room=True,
        title="When and where do we meet?",
        headline="",
        is_firm=True,
        decided_on=date(2026, 6, 1),
        timezone="UTC",
        challenged_in=None,
        may_challenge=False,
        lines=[ShownLine(id=f"{number:011}{place}", **line) for place in range(4)],
    )


DECISIONS = list(map(make_decision, range(50)))
PLAN = PlanOut(
    project="club", title="Club", open=[], tasks=[], decisions=DECISIONS, history=DECISIONS, may_call_off=False
)


def test_the_tools_report_has_every_line_in_7000_tokens() -> None:
    text = json.dumps(report_plan(PLAN, with_history=False), separators=(",", ":"))
    assert text.count(TEXT) == 200
    assert len(text) // 4 <= 7_000


async def test_a_brief_has_the_most_relevant_decisions_in_the_plans_order() -> None:
    plans = SimpleNamespace(load=AsyncMock(), rank=AsyncMock(return_value=DECISIONS[::-1]))
    services = SimpleNamespace(adapters=SimpleNamespace(plans=plans))
    assert await _select_decisions(PLAN, "Meetings", services) == DECISIONS[-20:]
    assert plans.rank.call_args.args[-1] == "Meetings"
