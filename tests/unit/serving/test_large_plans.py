"""What agents read of a plan with fifty decisions."""

import json
from types import SimpleNamespace
from unittest.mock import AsyncMock

from serving.api.planning import _select_decisions
from serving.api.project_plan import PlanOut
from serving.integrations.reports import report_plan
from tests.unit.serving.shown_plans import show_decision

TEXT = "We meet in the workshop on the first Monday of each month, from seven to nine."
DECISIONS = [show_decision(f"{number:016}", "When and where do we meet?", [TEXT] * 4) for number in range(50)]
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
