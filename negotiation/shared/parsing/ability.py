"""Test whether a model can parse questions, on two whose answers are known."""

from datetime import UTC, datetime

from negotiation.shared.parsing.interface import ParsedQuestion, ParseRequest
from negotiation.shared.parsing.llm import request_issues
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
    """Check the reading of `DINNER`. Return whether each check passed, by the description of its failure."""
    options = [option for issue in parsed.issues for option in issue.candidates]
    options.sort(key=lambda option: "lotus" in option.label.lower())
    prices = [[price.amount for price in option.attributes.prices[:1]] for option in options]
    access = [option.attributes.access.get("step_free") for option in options]
    starts = {option.start for option in options}
    return {
        "did not find one choice between two restaurants": len(parsed.issues) == 1 and len(options) == 2,
        "did not give each option its price": prices == [[30], [45]],
        "did not give each option the time of the dinner": starts == {datetime(2026, 3, 6, 19, tzinfo=UTC)},
        "missed or invented a statement about access": access == [None, False],
    }


def _check_tasks(parsed: ParsedQuestion) -> dict[str, bool]:
    """Check the reading of `TASKS`. Return whether each check passed, by the description of its failure."""
    tasks = sorted((issue for issue in parsed.issues if issue.kind == "assignment"), key=lambda task: task.hours or 0)
    painters = {candidate.id for task in tasks[-1:] for candidate in task.candidates}
    return {
        "did not find two tasks and their hours": [task.hours for task in tasks] == [1.5, 3],
        "missed the limit of one task each": parsed.rules.max_tasks_each == 1,
        "ignored who must not do a task": painters == {"ana", "cleo"} or bool(parsed.unused),
    }
