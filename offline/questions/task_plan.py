"""Read a list of tasks with their hours, order and due dates."""

from datetime import timedelta
from typing import NamedTuple

from negotiation.shared.parsing.given import make_period
from negotiation.shared.parsing.interface import ParseRequest
from negotiation.shared.parsing.issues import make_candidate, make_task
from offline.questions.lists import ListItem, parse_item, split, split_items
from offline.questions.outline import build_outline
from offline.questions.times import find_window
from offline.text.durations import parse_minutes
from parley.attributes import OptionAttributes
from parley.issues.assignment import AssignmentIssue
from parley.schedule import Period

_THEN = "then "
_AFTER = "after "
_APART = "not the same person as "
_DUE = "due "


class TaskPlan(NamedTuple):
    """The tasks and the period that a question states, and the words that were not understood."""

    tasks: list[AssignmentIssue]
    period: Period | None
    unused: list[str]


def read_period(text: str, request: ParseRequest) -> Period | None:
    """Return the days that a text such as "over the next six weeks" or "by 5 March" names, or None."""
    window = find_window("", text, request.today)
    if window.last is None or window.last < request.today:
        return None
    return make_period(window.first or min(window.last, request.today + timedelta(days=1)), window.last)


def read_task_plan(sentences: list[str], request: ParseRequest) -> TaskPlan | None:
    """Read a question such as "Split over 6 weeks: design (10 h), then build (30 h)".

    Return None if it has another form, or says nothing that the general parser cannot read.
    """
    heading, _, listed = "".join(sentences[:1]).partition(":")
    unused = sentences[1:]
    if unused and not listed.strip():  # a bulleted list
        listed = unused.pop(0)
    items = split_items(listed.strip(" .?"))
    if not any(parse_minutes(fact) for item in items for fact in item.facts):
        return None
    is_plain_split = any(topic.kind == "tasks" for topic in build_outline([heading], request.today).topics)
    if not (is_plain_split or heading.casefold().split()[:1] == ["split"]):
        return None

    tasks: list[AssignmentIssue] = []
    for item in items:
        if tasks and item.label.casefold().startswith(_THEN):
            item = ListItem(parse_item(item.label[len(_THEN) :]).label, (*item.facts, _AFTER + tasks[-1].name))
        task, unread = _read_task(item, request)
        tasks.append(task)
        unused += unread

    has_rules = any(task.after or task.not_same_person or task.due for task in tasks)
    dated = read_period(heading, request)
    period = dated or read_period(heading.replace(" over ", " over the next "), request)
    if is_plain_split and not has_rules and period == dated:
        return None  # The general parser also reads shifts and other issues.
    if not (period or is_plain_split) and heading.split()[1:]:
        unused.append(heading)
    return TaskPlan(tasks, period, unused)


def _read_task(item: ListItem, request: ParseRequest) -> tuple[AssignmentIssue, list[str]]:
    """Read a task with its hours, order, due date and possible owners. Also return the facts that were not read."""
    hours = None
    due = None
    after: list[str] = []
    apart: list[str] = []
    people: list[str] = []
    unread: list[str] = []

    for fact in item.facts:
        words = fact.casefold()
        minutes = parse_minutes(fact)
        deadline = read_period(f"by {fact[len(_DUE) :]}", request) if words.startswith(_DUE) else None
        named = [request.find_participant(name) for name in split(" or ", fact)]
        if words.startswith(_AFTER):
            after.append(parse_item(fact[len(_AFTER) :]).label)
        elif words.startswith(_APART):
            apart.append(parse_item(fact[len(_APART) :]).label)
        elif deadline:
            due = deadline.end
        elif minutes and hours is None:
            hours = minutes / 60
        elif all(named):
            people += filter(None, named)
        else:
            unread.append(fact)

    task = make_task(make_candidate(item.label, unread, None, OptionAttributes()), hours, people, request)
    return task.replace(after=after, not_same_person=apart, due=due), unread
