"""Test whether a model can parse questions, on two whose answers are known."""

from datetime import UTC, datetime

from negotiation.questions.interface import ParsedQuestion, ParseRequest
from negotiation.questions.llm import read_question
from parley.ports import ChatModel

DINNER = (
    "Hi all! Team dinner is the day after tomorrow at 7pm. We went to Roma last time, so not there. Casa Verde is "
    "30 euros a head, and Lotus is 45 but has a terrace. Which one?"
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
        results |= check(await read_question(model, request))
    return [failure for failure, passed in results.items() if not passed]


def _check_dinner(parsed: ParsedQuestion) -> dict[str, bool]:
    """Check the reading of `DINNER`. Return whether each check passed, by the description of its failure."""
    options = sorted(parsed.options, key=lambda option: "lotus" in option.label.lower())
    prices = [[cost.price.amount for cost in option.facts.costs] for option in options]
    starts = [[meeting.start for meeting in option.facts.meetings] for option in options]
    return {
        "did not find one choice between two restaurants": len(parsed.lists) == 1 and len(options) == 2,
        "did not give each option its price": prices == [[30], [45]],
        "did not give each option the time of the dinner": starts == [[datetime(2026, 3, 6, 19, tzinfo=UTC)]] * 2,
    }


def _check_tasks(parsed: ParsedQuestion) -> dict[str, bool]:
    """Check the reading of `TASKS`. Return whether each check passed, by the description of its failure."""
    hours = sorted(task.hours or 0 for option in parsed.options for task in option.facts.tasks)
    return {
        "did not find two tasks and their hours": hours == [1.5, 3],
        "missed the limit of one task each": parsed.rules.max_tasks_each == 1,
        "ignored who must not do a task": bool(parsed.unused),
    }
