"""Test whether a model can parse questions, on two whose answers are known."""

from datetime import UTC, datetime

from negotiation.parsing.interface import ParsedQuestion, ParseRequest
from negotiation.parsing.llm import request_issues
from parley.ports import ChatModel

DINNER = (
    "Hi all! Team dinner is the day after tomorrow at 7pm. We went to Roma last time, so not there. Casa Verde is "
    "30 euros a head, and Lotus is 45 but has no step-free access. Which one?"
)
TASKS = (
    "Who mows the lawn (ninety minutes) and who paints the fence (3 hours)? Nobody gets two jobs, and Ben must not "
    "be the one who paints."
)


async def check_ability(model: ChatModel) -> list[str]:
    """Describe each check that the model fails. Makes two calls, plus repairs. Raises LlmError."""
    people = {"ana": "Ana", "ben": "Ben", "cleo": "Cleo"}
    now = datetime(2026, 3, 4, 9, tzinfo=UTC)
    results: dict[str, bool] = {}
    for question, check in ((DINNER, _check_dinner), (TASKS, _check_tasks)):
        request = ParseRequest(question=question, participants=people, asked_at=now)
        results |= check(await request_issues(model, request))
    return [failure for failure, passed in results.items() if not passed]


def _check_dinner(parsed: ParsedQuestion) -> dict[str, bool]:
    options = [each for issue in parsed.issues for each in issue.candidates]
    options.sort(key=lambda each: "lotus" in each.label.lower())
    prices = [[price.amount for price in each.attributes.prices[:1]] for each in options]
    access = [each.attributes.access.get("step_free") for each in options]
    starts = {each.start for each in options}
    return {
        "did not find one choice between two restaurants": len(parsed.issues) == 1 and len(options) == 2,
        "did not give each option its price": prices == [[30], [45]],
        "did not give each option the time of the dinner": starts == {datetime(2026, 3, 6, 19, tzinfo=UTC)},
        "missed or invented a statement about access": access == [None, False],
    }


def _check_tasks(parsed: ParsedQuestion) -> dict[str, bool]:
    tasks = sorted((each for each in parsed.issues if each.kind == "assignment"), key=lambda each: each.hours or 0)
    painters = {each.id for task in tasks[-1:] for each in task.candidates}
    return {
        "did not find two tasks and their hours": [each.hours for each in tasks] == [1.5, 3],
        "missed the limit of one task each": parsed.rules.max_tasks_each == 1,
        "ignored who must not do a task": painters == {"ana", "cleo"} or bool(parsed.unused),
    }
