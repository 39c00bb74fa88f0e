"""The group's own budget rules options out, however well they are liked."""

import pytest

from negotiation.config import parse_correction
from offline.questions.parser import OfflineQuestionParser
from parley.issues.request import IssueRequest
from tests.fakes.room_people import RoomHarness, ScriptedTwin, issue, make_config, read_record

WORKSHOPS = {"Baking, €30 a head": 3.5, "Pottery, €40 a head": 4, "Climbing, from €55 a head": 5}


@pytest.mark.parametrize(
    ("question", "out", "is_unused"),
    [
        ("Which one? Our budget is €45 a head.", 1, False),
        ("Which one? Budget: 40 euros.", 1, False),
        ("We can't spend more than €35 each. Which one?", 2, False),
        ("We have €130 to spend in total. Which one?", 2, False),
        ("Last year the budget was €35. Which one?", 0, True),
        ("Which one? The bus is €35.", 0, True),
        ("Which one? Our budget is £35.", 0, True),
        ("Which one? The budget for snacks is €5.", 0, True),
        ("Which one? Pottery is €40 at most.", 0, True),
    ],
)
def test_stated_budget_rules_out_options(question: str, out: int, is_unused: bool) -> None:
    config = make_config(["a", "b", "c", "d"], {"question": question, "issues": [issue("workshop", *WORKSHOPS)]})
    assert len(config.proposal.list_over_budget()) == out
    assert bool(config.unused) == is_unused


@pytest.mark.parametrize("budget", ["Our budget is €45 a head.", "We have €180 to spend in total."])
async def test_budget_applies_to_corrected_options(budget: str) -> None:
    config = make_config(["a", "b"], {"question": f"Bowling (€20) or golf (€25)? {budget}", "expected": 4})
    issues = [IssueRequest.model_validate(issue("workshop", *WORKSHOPS))]
    parsed = await parse_correction(config, issues, OfflineQuestionParser())
    [too_dear] = config.apply_review(parsed.issues).proposal.list_over_budget()
    assert too_dear.label.startswith("Climbing")


async def run_workshop_room(question: str, kind: str = "choice", **more: dict[str, float]) -> str:
    table = {"workshop": WORKSHOPS, **more}
    ids = {label: label.split()[0] for scores in table.values() for label in scores}
    issues = [{"name": x, "kind": kind, "options": [{"id": ids[y], "label": y} for y in table[x]]} for x in table]
    scores = {ids[label]: score for row in table.values() for label, score in row.items()}
    config = make_config(["ana", "ben"], {"question": question, "issues": issues})
    await (harness := RoomHarness(config)).room(ScriptedTwin("ana", scores), ScriptedTwin("ben", scores)).run()
    return read_record(await harness.events())


async def test_favourite_over_budget_loses() -> None:
    record = await run_workshop_room("Which one? At most €45.")
    assert "Decided: Pottery" in record
    assert "Over budget: Climbing" in record


async def test_unmeetable_budget_is_reported() -> None:
    record = await run_workshop_room("Which one? At most €20.")
    assert "Provisional" in record
    assert "At most €20" in record
    assert "Decided: Baking" in (await run_workshop_room("Which one? At most €30."))


@pytest.mark.parametrize(
    "options", ["Bowling (€20) or karaoke?", "Bowling (€20) or golf (€25)? Pizza (€9) or sushi (€18)?", "Where to?"]
)
def test_unenforceable_budget_is_unused(options: str) -> None:
    assert make_config(["a", "b"], {"question": f"{options} Our budget is €30."}).unused == ("Our budget is €30",)


async def test_subset_total_stays_within_budget() -> None:
    record = await run_workshop_room("Which ones? We have €90 to spend.", "subset")
    assert "Decided: Baking, €30 a head, Climbing, from €55 a head." in record


async def test_voted_budget_limits_other_issues() -> None:
    record = await run_workshop_room("Which one, and what may it cost?", budget={"€45": 5, "€60": 1})
    assert "Decided: Pottery, €40 a head · €45." in record
