"""The group's own budget rules options out, however well they are liked."""

from collections.abc import Sequence

import pytest

from negotiation.config import RoomEnvironment, RoomRequest, build_room_config, make_parse_request, parse_correction
from negotiation.shared.parsing.interface import Budget, ParsedQuestion, ParseRequest
from offline.questions.parser import OfflineQuestionParser, parse_question
from offline.text.prices import parse_prices
from parley.issues.request import IssueRequest
from parley.rooms.config import RoomConfig
from tests.fakes.room_people import OPENED_AT, RoomHarness, ScriptedTwin, issue, read_record

WORKSHOPS = {"Baking, €30 a head": 3.5, "Pottery, €40 a head": 4, "Climbing, from €55 a head": 5}


def configure(people: Sequence[str], stated: str, **fields: object) -> RoomConfig:
    """Configure a room as if a parser had found the budget `stated` in its question."""
    request = RoomRequest.model_validate({"project": "p", "question": "Which one?", "participants": people, **fields})
    environment = RoomEnvironment(room="r1", names={name: name.title() for name in people}, asked_at=OPENED_AT)
    parsed = parse_question(make_parse_request(request, environment))
    budget = Budget(limit=parse_prices(stated)[0], quote=stated) if stated else None
    return build_room_config(request, environment, parsed.replace(budget=budget))


@pytest.mark.parametrize(
    ("budget", "out", "is_unused"),
    [
        ("€45 a head", 1, False),
        ("40 euros", 1, False),
        ("€35 each", 2, False),
        ("€130 in total", 2, False),
        ("£35", 0, True),
    ],
)
def test_stated_budget_rules_out_options(budget: str, out: int, is_unused: bool) -> None:
    config = configure(["a", "b", "c", "d"], budget, issues=[issue("workshop", *WORKSHOPS)])
    assert len(config.question.list_over_budget()) == out
    assert bool(config.unused) == is_unused


@pytest.mark.parametrize("budget", ["€45 a head", "€180 in total"])
async def test_budget_applies_to_corrected_options(budget: str) -> None:
    class BudgetParser(OfflineQuestionParser):
        async def parse(self, request: ParseRequest) -> ParsedQuestion:
            return parse_question(request).replace(budget=Budget(limit=parse_prices(budget)[0], quote=budget))

    config = configure(["a", "b"], budget, question="Bowling (€20) or golf (€25)?", expected=4)
    issues = [IssueRequest.model_validate(issue("workshop", *WORKSHOPS))]
    parsed = await parse_correction(config, issues, BudgetParser())
    [too_dear] = config.apply_review(parsed.issues).proposal.list_over_budget()
    assert too_dear.label.startswith("Climbing")


async def run_workshop_room(stated: str, kind: str = "choice", **more: dict[str, float]) -> str:
    table = {"workshop": WORKSHOPS, **more}
    ids = {label: label.split()[0] for scores in table.values() for label in scores}
    issues = [{"name": x, "kind": kind, "options": [{"id": ids[y], "label": y} for y in table[x]]} for x in table]
    scores = {ids[label]: score for row in table.values() for label, score in row.items()}
    config = configure(["ana", "ben"], stated, issues=issues, seed=7)
    await (harness := RoomHarness(config)).room(ScriptedTwin("ana", scores), ScriptedTwin("ben", scores)).run()
    return read_record(await harness.events())


async def test_favourite_over_budget_loses() -> None:
    record = await run_workshop_room("At most €45")
    assert "Decided: Pottery" in record
    assert "Over budget: Climbing" in record


async def test_unmeetable_budget_is_reported() -> None:
    record = await run_workshop_room("At most €20")
    assert "Provisional" in record
    assert "At most €20" in record
    assert "Decided: Baking" in (await run_workshop_room("At most €30"))


@pytest.mark.parametrize(
    "options", ["Bowling (€20) or karaoke?", "Bowling (€20) or golf (€25)? Pizza (€9) or sushi (€18)?", "Where to?"]
)
def test_unenforceable_budget_is_unused(options: str) -> None:
    assert configure(["a", "b"], "Our budget is €30", question=options).unused == ("Our budget is €30",)


async def test_subset_total_stays_within_budget() -> None:
    record = await run_workshop_room("We have €90 to spend", "subset")
    assert "Decided: Baking, €30 a head, Climbing, from €55 a head." in record


async def test_voted_budget_limits_other_issues() -> None:
    record = await run_workshop_room("", budget={"€45": 5, "€60": 1})
    assert "Decided: Pottery, €40 a head · €45." in record
