"""Agents read apart what twins alone have settled."""

from serving.api.project_plan import PlanOut
from serving.integrations.reports import report_plan
from tests.unit.serving.shown_plans import show_decision


def test_an_agent_gets_it_apart_and_learns_how_many_agreed_in_person() -> None:
    tabs = show_decision("r1", "Tabs", ["Tabs."]).model_copy(update={"agreed": 0, "is_settled_by_twins": True})
    name = show_decision("r2", "Name", ["Parley."]).model_copy(update={"agreed": 2})
    plan = PlanOut(project="p", title="P", open=[], tasks=[], decisions=[tabs, name], history=[], may_call_off=False)

    report = report_plan(plan, with_history=False)
    listed = {part: [(found["title"], found["agreed_in_person"]) for found in report[part]] for part in report}
    assert listed == {"decisions": [("Name", 2)], "settled_by_twins": [("Tabs", 0)]}
