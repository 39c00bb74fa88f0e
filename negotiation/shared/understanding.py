"""Show how a room understood its question, so that the planner can see a mistake before anybody votes."""

from collections.abc import Iterator
from datetime import datetime
from zoneinfo import ZoneInfo

from pydantic import Field

from negotiation.shared.goals import describe_assumption
from parley.attributes import RoomRules, Topic
from parley.context import ContextCheck, describe_checks
from parley.issues import Issue
from parley.options import Candidate
from parley.profile.description import describe_zone
from parley.records import Value
from parley.rooms.config import ReadBy, RoomConfig
from parley.rooms.context_checks import list_violations
from parley.rooms.question import RoomQuestion
from parley.text.locale import WEEKDAYS
from parley.text.words import split_words


class Understanding(Value):
    """How a room understood its question."""

    read_by: ReadBy
    text: str = Field(description="One line per issue, then the rules that apply to all of them.")
    issues: tuple[Issue, ...] = Field(description="With the options as they were listed, whatever the `goal`.")
    assumption: str = Field(default="", description="What winning means, if in doubt. Set `goal` to reverse it.")
    notes: tuple[str, ...] = Field(default=(), description="The lines of `text` with rules, warnings and context.")
    rules: RoomRules = RoomRules()
    topics: tuple[Topic, ...] = Field(
        default=(), description="Whether it counts as about `food`, and about a `place` or an activity."
    )
    unused: tuple[str, ...] = Field(
        default=(),
        description="Parts of the question that the room does not apply; the result is provisional until the planner "
        "confirms or corrects the understanding.",
    )
    context: tuple[ContextCheck, ...] = Field(default=(), description="The options that exceed the project's budget.")


def describe_understanding(config: RoomConfig) -> Understanding:
    """Describe the issues, rules and unused parts of a room's question."""
    question = config.question
    terms = _describe_terms(question)

    warnings = [f"check: {warning}" for issue in question.issues for warning in _find_warnings(issue, question)]
    if question.lacks_period:
        warnings.append("check: over which period? Without one, the tasks get no dates")

    assumption = describe_assumption(question.issues, is_guessed=config.is_read_offline)
    context = tuple(list_violations(question))
    budgets = question.project_context.budgets
    binding = (ContextCheck(source=budget.source, quote=budget.quote, status="met") for budget in budgets)
    checks = describe_checks([*context, *binding])
    if question.project_context.supersedes:
        checks.append("A firm result will supersede an earlier decision.")

    lines = [f"{issue.name}: {issue.describe(ZoneInfo(question.timezone))}" for issue in question.issues]
    lines += terms
    lines += [f"not used: {part}" for part in config.unused]
    lines += warnings
    if any(candidate.start or candidate.series for issue in question.issues for candidate in issue.candidates):
        lines.append(f"times are those of {describe_zone(question.timezone)}")
    lines += checks
    if assumption:
        lines.append(assumption)

    return Understanding(
        text="\n".join(lines),
        issues=tuple(issue.as_listed() for issue in question.issues),
        assumption=assumption,
        notes=(*terms, *warnings, *checks),
        rules=question.rules,
        topics=question.topics,
        context=context,
        read_by=config.read_by,
        unused=config.unused,
    )


def _describe_terms(question: RoomQuestion) -> list[str]:
    """Return a line for each limit on hours, budget, optional person and rule of a question."""
    lines = [f"{question.get_name(person)} has at most {hours:g} h" for person, hours in sorted(question.hours.items())]
    for issue in question.lists:
        if issue.budget is None:
            continue
        out = ", ".join(candidate.label for candidate in issue.candidates if not issue.is_affordable(candidate))
        lines.append(f"{issue.name} may cost {issue.budget:.10g}" + (f", which rules out {out}" if out else ""))
    lines += [f"{question.get_name(person)} is optional" for person in question.optional]
    return [*lines, *_describe_rules(question.rules)]


def _describe_rules(rules: RoomRules) -> Iterator[str]:
    """Yield a phrase for each limit on tasks per person, and one if other options are welcome."""
    for bound, count in (("least", rules.min_tasks_each), ("most", rules.max_tasks_each)):
        if count:
            yield f"at {bound} {count} {'task' if count == 1 else 'tasks'} each"
    if rules.other_options_welcome:
        yield "other options are welcome"


def _find_warnings(issue: Issue, question: RoomQuestion) -> Iterator[str]:
    """Yield what looks mistaken in an issue, such as a date on another weekday than stated, or in the past."""
    yield from issue.list_warnings(question.asked_at)
    for candidate in issue.candidates:
        weekday = candidate.start and _find_wrong_weekday(candidate, candidate.start, ZoneInfo(question.timezone))
        if weekday:
            yield f"the date of {candidate.label} is a {weekday}"
        if candidate.end and candidate.end <= question.asked_at:
            yield f"{candidate.label} is past"


def _find_wrong_weekday(candidate: Candidate, start: datetime, zone: ZoneInfo) -> str | None:
    """Return the weekday of the start if the text names another one, in both its own zone and the room's."""
    leading = (word for text in (candidate.label, *candidate.facts) for word in split_words(text)[:2])
    named = next((WEEKDAYS[word] for word in leading if word in WEEKDAYS), None)
    local = start.astimezone(zone)
    return None if named in (None, start.weekday(), local.weekday()) else f"{local:%A}"
