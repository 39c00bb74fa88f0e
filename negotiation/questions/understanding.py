"""Show how a room understood its question, so that the planner can see a mistake before anybody votes."""

from collections.abc import Iterator

from pydantic import Field

from negotiation.room_state.keeping import describe_change
from parley.attributes import RoomRules, Topic
from parley.description import describe_zone
from parley.options import Option, OptionList
from parley.records import Value
from parley.rooms.budgets import find_broken_budget
from parley.rooms.config import ReadBy, RoomConfig
from parley.rooms.question import RoomQuestion
from parley.schedule import Period
from parley.text.locale import WEEKDAYS
from parley.text.words import split_words


class Understanding(Value):
    """How a room understood its question."""

    read_by: ReadBy
    text: str = Field(description="One line for each list, then the rules that apply to all of them.")
    lists: tuple[OptionList, ...]
    period: Period | None = Field(default=None, description="The days that it is about, if it involves time.")
    notes: tuple[str, ...] = Field(default=(), description="The lines of `text` with rules and warnings.")
    rules: RoomRules = RoomRules()
    topics: tuple[Topic, ...] = Field(
        default=(), description="Whether it counts as about `food`, and about a `place` or an activity."
    )
    unused: tuple[str, ...] = Field(
        default=(),
        description="Parts of the question that a poll does not apply; the result is provisional until the planner "
        "confirms or corrects the understanding.",
    )


def describe_understanding(config: RoomConfig) -> Understanding:
    """Describe the lists, rules and unused parts of a room's question."""
    question = config.question
    notes = list(_describe_terms(question))
    if count := len(question.project_context.ends):
        change = "it is opened to change" if config.has_debate else describe_change(config)
        notes.append(f"{change} {count} {'line' if count == 1 else 'lines'} of the plan")
    notes += [f"check: {warning}" for option in question.options for warning in _find_warnings(option, question)]
    if question.period is None and any(listed.kind == "tasks" for listed in question.lists):
        notes.append("check: over which period? Without one, the tasks get no dates")
    if config.is_read_offline and any(listed.kind == "choice" for listed in question.lists):
        notes.append("Assumed: the best-liked option wins.")

    unused = () if config.has_debate else config.unused  # A mediator reads the whole question.
    lines = [f"{listed.name}: {_describe_list(listed, question)}" for listed in question.lists]
    if question.period:
        lines.append(f"period: {question.period.describe()}")
    lines += notes
    lines += [f"not used: {part}" for part in unused]
    if any(option.facts.meetings for option in question.options):
        lines.append(f"times are those of {describe_zone(question.timezone)}")

    return Understanding(
        read_by=config.read_by,
        text="\n".join(lines),
        lists=question.lists,
        period=question.period,
        notes=tuple(notes),
        rules=question.rules,
        topics=question.topics,
        unused=unused,
    )


def _describe_list(listed: OptionList, question: RoomQuestion) -> str:
    """Return what a list picks from which options, with their facts."""
    if not listed.options:
        return "a day on which most are free" if listed.kind == "times" else "whatever is proposed"

    options = "; ".join(_describe_option(option, listed, question) for option in listed.options)
    if listed.kind == "tasks":
        return f"share out {options}"
    ideas = "; other options are welcome" if listed.takes_ideas else ""
    return f"{listed.picks if listed.picks > 1 else 'one'} of {options}{ideas}"


def _describe_option(option: Option, listed: OptionList, question: RoomQuestion) -> str:
    """Return an option's label and, in brackets, its facts. A mere time is given as it was read."""
    if listed.kind == "times" and option.facts.meetings:
        return " and ".join(meeting.describe_time(question.zone) for meeting in option.facts.meetings)

    facts = [line.removeprefix(f"{option.label}: ") for line in option.facts.describe(question.get_name, question.zone)]
    facts += [f"after {label}" for task in option.facts.tasks for label in task.after]
    facts += [f"not by whoever does {label}" for task in option.facts.tasks for label in task.not_same_person]
    details = ", ".join(fact for fact in facts if fact != option.label)
    return f"{option.label} ({details})" if details else option.label


def _describe_terms(question: RoomQuestion) -> Iterator[str]:
    """Yield a line for each limit on hours, optional person, rule and budget of a question."""
    for person, hours in sorted(question.hours.items()):
        yield f"{question.get_name(person)} has at most {hours:g} h"
    for person in question.optional:
        yield f"{question.get_name(person)} is optional"
    for bound, count in (("least", question.rules.min_tasks_each), ("most", question.rules.max_tasks_each)):
        if count:
            yield f"at {bound} {count} {'task' if count == 1 else 'tasks'} each"

    if question.budget:
        yield f"it may cost {question.budget.description}"
    if not question.admits_guests:
        yield from (f"the project's budget applies: {budget.quote}" for budget in question.project_context.budgets)


def _find_warnings(option: Option, question: RoomQuestion) -> Iterator[str]:
    """Yield what looks mistaken in an option: it is too dear or past, or its date is another weekday than it says."""
    if budget := find_broken_budget(question, option):
        yield f"{option.label} is over the budget: {budget}"
    if option.has_begun(question.asked_at, question.zone):
        yield f"{option.label} is past"

    named = next((WEEKDAYS[word] for word in split_words(option.label)[:2] if word in WEEKDAYS), None)
    for meeting in option.facts.meetings[:1]:
        local = meeting.start.astimezone(question.zone)
        if named not in (None, meeting.start.weekday(), local.weekday()):
            yield f"the date of {option.label} is a {local:%A}"
