"""Parse a question with an LLM. It returns typed values; code checks that what it quotes was written."""

import re
from datetime import date, time
from decimal import Decimal
from typing import Annotated, Literal
from zoneinfo import ZoneInfo

from pydantic import Field

from negotiation.shared.parsing.budget import mark_as_budget
from negotiation.shared.parsing.given import (
    check_given,
    check_time,
    date_recurrence,
    get_given_kind,
    is_yes_no,
    link_tasks,
    merge_issue,
)
from negotiation.shared.parsing.interface import Budget, ParsedQuestion, ParseRequest
from negotiation.shared.parsing.issues import (
    TimeWindow,
    When,
    make_candidate,
    make_choice,
    make_open_time,
    make_subset,
    make_task,
    make_yes_no,
    number_duplicates,
)
from negotiation.shared.parsing.prompts import PARSE_PROMPT
from parley.attributes import (
    TOPICS,
    AccessFeature,
    Category,
    DietName,
    NonChoice,
    OptionAttributes,
    Price,
    PriceUnit,
    RoomRules,
    Topic,
)
from parley.errors import LlmTooLarge
from parley.issues import Issue
from parley.issues.request import IssueRequest, OptionRequest
from parley.llm.answers import ask_and_read, compose_prompt
from parley.llm.quotes import copy_quote, find_quote
from parley.options import Candidate, Goal
from parley.ports import ChatModel
from parley.records import Value
from parley.schedule import DEFAULT_MINUTES, WEEKDAY_CODES, Interval, Period, Recurrence, span_days, span_hours, to_time
from parley.text.words import fold_text, split_words

_UTC_OFFSET = re.compile(r"(?:UTC|GMT) ?([+-]\d\d?)(?::?00)?", re.IGNORECASE)
_COMMON_ZONES = {
    "EST": "America/New_York",
    "CST": "America/Chicago",
    "MST": "America/Denver",
    "PST": "America/Los_Angeles",
}
"""People say "EST" in summer too, but the tz database's own zone of that name has no summer time."""

_MAX_SEARCHES = 24
_MAX_SEARCH_CHARS = 200

_Clock = Annotated[str, Field(pattern=r"^([01]?[0-9]|2[0-4]):[0-5][0-9](:00)?$", description="local time, HH:MM")]
_Quote = Annotated[str, Field(description="copied word for word from the input")]
_Name = Annotated[str, Field(min_length=1, max_length=200, description='short, such as "menu" or "day"')]


class TimeOutput(Value):
    """A time."""

    first_day: date | None = Field(
        default=None,
        description="null only if no particular day is meant. If it repeats: from when, by default tomorrow",
    )
    last_day: date | None = Field(
        default=None, description="inclusive; null for a single day or a series without an end"
    )
    start_time: _Clock | None = None
    end_time: _Clock | None = None
    minutes: int | None = Field(
        default=None, ge=1, le=1440, description="its stated or likely length, if no end is stated"
    )
    rrule: str | None = Field(
        default=None, description="only if it repeats: RFC 5545, such as FREQ=WEEKLY;INTERVAL=2;BYDAY=TU;COUNT=6"
    )
    timezone: str | None = Field(default=None, description="IANA name or UTC+2, only if this time names its own zone")


class PriceOutput(Value):
    """A price."""

    amount: float
    currency: str | None = Field(default=None, description="ISO 4217")
    per: PriceUnit | None = Field(default=None, description="periods are per person; null if unclear")


class IngredientClaim(Value):
    """A stated ingredient, or its stated absence."""

    ingredient: str = Field(description='an ingredient or feature in English, such as "peanut" or "flying"')
    present: bool
    quote: _Quote


class DietClaim(Value):
    """Stated suitability for a diet."""

    diet: DietName
    suitable: bool
    quote: _Quote


class AccessClaim(Value):
    """A stated access feature."""

    access: AccessFeature
    provided: bool
    quote: _Quote


class OptionOutput(Value):
    """An option, task or plan."""

    label: str = Field(description="its short name in the input's own words, without remarks")
    facts: list[_Quote] = Field(default=[], description="all else that is said about it, but no general background")
    categories: list[Category] = Field(
        default=[], description='a restaurant: food, place. A bare date: only "time". A rule, even on food: other'
    )
    time: TimeOutput | None = Field(
        default=None, description="when it takes place; not opening hours, a deadline or the date of a document"
    )
    prices: list[PriceOutput] = Field(
        default=[],
        description="its full cost (0 if free): one sum, with compulsory extras. Several prices are alternatives, "
        "never summed. No deposits or former prices",
    )
    nights: int | None = Field(default=None, ge=1, le=366, description="the stated length of a stay")
    claims: list[IngredientClaim | DietClaim | AccessClaim] = Field(default=[], description="only explicit statements")
    stands_for: NonChoice | None = Field(
        default=None, description='only if it chooses nothing. abstention: "no preference". none: "neither"'
    )


class ChoiceOutput(Value):
    """A choice among options."""

    type: Literal["choice"]
    name: _Name
    options: tuple[OptionOutput, ...] = ()
    pick: Literal["one", "some"] = Field(
        default="one",
        description='"some" only for a list of separate, named things: the dishes of a menu, the fields of a form. '
        'Options joined by "or" are "one", unless the question says how many to pick',
    )
    goal: Goal = Field(default="take", description="give_up only if the chosen options are dropped or cancelled")
    seats: int | None = Field(default=None, ge=1, description='for "some": how many, if stated')
    personal: bool = Field(default=False, description="each person may leave a member out, as with profile fields")
    is_budget: bool = Field(default=False, description="the options are spending limits for the other issues")
    time: TimeOutput | None = Field(
        default=None, description='the fixed time at which people attend any option; not a vague "in July"'
    )


class OpenTimeOutput(Value):
    """A time to be found, with no listed options."""

    type: Literal["open_time"]
    name: _Name
    first_day: date | None = None
    last_day: date | None = Field(default=None, description="inclusive")
    weekdays: list[Literal["MO", "TU", "WE", "TH", "FR", "SA", "SU"]] = Field(
        default=[], description="on which it can start, if restricted; SA for a weekend, MO for a week"
    )
    start_time: _Clock | None = None
    end_time: _Clock | None = None
    minutes: int | None = Field(default=None, ge=1, le=1440, description="the stated length of a meeting")
    days: int = Field(default=1, ge=1, le=366, description="its length in days: 2 for a weekend")
    every_weeks: int | None = Field(default=None, ge=1, le=52, description="only if it repeats: 1 for weekly")
    count: int | None = Field(default=None, ge=1, le=520, description="if it repeats: how many times, if stated")


class TaskOutput(Value):
    """A task to assign."""

    type: Literal["task"]
    task: OptionOutput
    hours: float | None = Field(default=None, gt=0, le=10_000, description="the stated effort")
    people: list[str] = Field(default=[], description="IDs of those who may do it, if the question restricts that")
    after: list[str] = Field(default=[], description="labels of the tasks that must be finished first")
    not_same_person: list[str] = Field(default=[], description="labels of the tasks that somebody else must do")
    due: date | None = Field(default=None, description="only if this task has its own deadline")


class YesNoOutput(Value):
    """A plan to accept or decline."""

    type: Literal["yes_no"]
    plan: OptionOutput = Field(description='what happens on "yes"')
    goal: Goal = Field(default="take", description='give_up only if "yes" drops or cancels a thing and starts nothing')


class HoursOutput(Value):
    """A limit on hours of work."""

    person: str | None = Field(default=None, description="a participant's ID; null for everybody")
    hours: float = Field(ge=0, le=10_000)


class OptionalOutput(Value):
    """A participant who, as the question states, need not attend."""

    person: str = Field(description="their ID")
    quote: _Quote


class BudgetOutput(PriceOutput):
    """The group's spending limit."""

    quote: _Quote


IssueOutput = ChoiceOutput | OpenTimeOutput | TaskOutput | YesNoOutput


class QuestionOutput(Value):
    """The parsed question."""

    issues: list[Annotated[IssueOutput, Field(discriminator="type")]]
    title: str | None = Field(
        default=None,
        description='always give it: the occasion or matter in 2-5 words, for lists and calendars: "Team dinner", '
        '"Choice of database". In the language of the question, and from it alone. No date or answer',
    )
    topics: tuple[Topic, ...] | None = Field(
        default=None,
        description='always give it: "food" if the result may have people eat or drink something, and "place" if it '
        "may have them go somewhere or do an activity. [] if neither",
    )
    rules: RoomRules = RoomRules()
    max_hours: list[HoursOutput] = Field(default=[], description="limits on one person's hours of tasks, in all")
    period: Period | None = Field(
        default=None,
        description="the stated days over which tasks are spread, by default from tomorrow; not their `time`",
    )
    optional: list[OptionalOutput] = Field(default=[], description="all other participants are required")
    budget: BudgetOutput | None = Field(default=None, description="the most that the group will spend")
    timezone: str | None = Field(
        default=None, description="IANA name, only if the question's hours are in another zone"
    )
    unused: tuple[_Quote, ...] = ()
    searches: tuple[str, ...] = ()


async def request_issues(model: ChatModel, request: ParseRequest) -> ParsedQuestion:
    """Have the model parse a question. Raises LlmError if its answer fails a check twice.

    A request that is too large is sent in halves.
    """
    check_given(request.issues)
    try:
        return await _ask(model, request)
    except LlmTooLarge:
        if (halves := _halve(request.issues)) is None:
            raise

    first, second = [await request_issues(model, request.about(request.question, *half)) for half in halves]
    return _join(first, second, is_one_issue=len(request.issues) == 1)


async def _ask(model: ChatModel, request: ParseRequest) -> ParsedQuestion:
    """Parse a question in one request to the model."""
    messages = compose_prompt(PARSE_PROMPT, _write_input(request))
    return await ask_and_read(model, messages, QuestionOutput, lambda output: _Converter(request).convert(output))


def take_as_given(request: ParseRequest) -> ParsedQuestion:
    """Return the given issues as they are, without the times and prices that their words may state."""
    issues: list[IssueOutput] = []
    for given in request.issues:
        match _get_type(given, request):
            case "task":
                issues.append(TaskOutput(type="task", task=OptionOutput(label=given.name)))
            case "yes_no":
                issues.append(YesNoOutput(type="yes_no", plan=OptionOutput(label=given.name)))
            case "open_time":
                issues.append(OpenTimeOutput(type="open_time", name=given.name))
            case _:
                options = [OptionOutput(label=option.label) for option in given.options]
                issues.append(ChoiceOutput(type="choice", name=given.name, options=options))
    parsed = _Converter(request).convert(QuestionOutput(issues=issues))
    return parsed.replace(parsed_by="rules", unused=("any time, price or rule, since the LLM could not read them",))


def _halve(issues: tuple[IssueRequest, ...]) -> list[tuple[IssueRequest, ...]] | None:
    """Split the issues, or the options of a single issue, into two halves. Return None if there are too few."""
    if len(issues) > 1:
        return [issues[: len(issues) // 2], issues[len(issues) // 2 :]]
    options = issues[0].options if issues else ()
    if len(options) < 8:
        return None
    middle = len(options) // 2
    return [(issues[0].replace(options=half),) for half in (options[:middle], options[middle:])]


def _join(first: ParsedQuestion, second: ParsedQuestion, *, is_one_issue: bool) -> ParsedQuestion:
    """Join the parsed halves of a request. With `is_one_issue`, they hold options of the same issue."""
    issues = first.issues + second.issues
    if is_one_issue:
        issues = (issues[0].with_candidates(issues[0].candidates + issues[1].candidates),)
    unused = tuple(dict.fromkeys(first.unused + second.unused))
    return first.replace(issues=issues, unused=unused)


def _write_input(request: ParseRequest) -> dict[str, object]:
    """Return a request as the model's input."""
    content: dict[str, object] = {
        "today": f"{request.today:%A %Y-%m-%d}",
        "timezone": request.timezone,
        "participants": request.participants,
        "question": request.question,
    }
    if request.description:
        content["project"] = request.description
    if request.issues:
        content["issues"] = [
            {"name": issue.name, "type": _get_type(issue, request), "options": list(map(_write_option, issue.options))}
            for issue in request.issues
        ]
    return content


def _write_option(option: OptionRequest) -> dict[str, object]:
    """Return a given option as the model's input, without its ID and default values."""
    return option.model_dump(mode="json", exclude={"id"}, exclude_defaults=True)


def _get_type(given: IssueRequest, request: ParseRequest) -> str | None:
    """Return the `type` that the model must give an issue, or None if it may choose."""
    kind = get_given_kind(given, request)
    if kind == "assignment":
        return "task"
    if kind == "yes_no" or is_yes_no(option.label for option in given.options):
        return "yes_no"
    if kind == "day" and not given.options:
        return "open_time"
    return "choice" if kind or given.options else None


class _Converter:
    """Converts one answer. Raises ValueError with what the model has to correct."""

    def __init__(self, request: ParseRequest) -> None:
        self._request = request
        self._source = "\n".join([request.question, *(issue.name for issue in request.issues), request.description])

    def convert(self, output: QuestionOutput) -> ParsedQuestion:
        """Check the model's answer against the request, and build the parsed question from it."""
        if output.timezone:
            self._request = self._request.in_zone(_load_zone(output.timezone).key)

        given = self._request.issues
        budget = output.budget
        if not output.issues or (given and len(output.issues) != len(given)):
            raise ValueError(f"return {len(given) or 'one or more'} issues")
        if given:
            issues = tuple(map(self._convert_given, output.issues, given))
        else:
            issues = number_duplicates(map(self._convert_issue, output.issues))
            link_tasks(issues, None, output.period, self._request)  # so that the model can correct a name

        return ParsedQuestion(
            issues=issues,
            timezone=self._request.timezone,
            parsed_by="model",
            title=output.title or "",
            topics=TOPICS if output.topics is None else output.topics,  # In doubt, every limit may matter.
            rules=output.rules,
            period=output.period,
            optional=tuple(self._find_person(named.person) for named in output.optional if self._quote(named.quote)),
            hours=self._convert_hours(output.max_hours),
            budget=Budget(limit=_convert_price(budget), quote=self._quote(budget.quote)) if budget else None,
            unused=tuple(self._quote(part) for part in output.unused if not self._is_background(part)),
            searches=tuple(search[:_MAX_SEARCH_CHARS] for search in output.searches[:_MAX_SEARCHES]),
        )

    def _convert_given(self, output: IssueOutput, given: IssueRequest) -> Issue:
        """Convert the model's reading of a given issue, which must keep its type and options, and merge the two."""
        if (wanted := _get_type(given, self._request)) not in (None, output.type):
            raise ValueError(f"the type of {given.name!r} is {wanted!r}")

        labels = [split_words(option.label) for option in given.options]
        if labels and output.type == "choice":
            written = [split_words(option.label) for option in output.options]
            if written != labels:
                if sorted(written) != sorted(labels) or max(map(labels.count, labels)) > 1:
                    raise ValueError(f"return every option of {given.name!r}, in order, with its label unchanged")
                output = output.replace(options=[output.options[written.index(label)] for label in labels])
        return merge_issue(given, self._convert_issue(output, given.options), self._request)

    def _convert_issue(self, output: IssueOutput, given: tuple[OptionRequest, ...] = ()) -> Issue:
        """Build the choice, open time, task or yes/no issue that the model returned, for any `given` options."""
        match output:
            case ChoiceOutput():
                return self._convert_choice(output, given)
            case OpenTimeOutput():
                return make_open_time(output.name, _convert_window(output), self._request)
            case TaskOutput():
                people = map(self._find_person, output.people)
                task = make_task(self._convert_option(output.task, self._source), output.hours, people, self._request)
                return task.replace(after=output.after, not_same_person=output.not_same_person, due=output.due)
            case YesNoOutput():
                return make_yes_no(self._convert_option(output.plan, self._source)).replace(goal=output.goal)

    def _convert_choice(self, output: ChoiceOutput, given: tuple[OptionRequest, ...]) -> Issue:
        """Build the choice of one or of several options.

        A given option is described by the question and its own text, never by another option's text.
        """
        texts = ["\n".join((option.label, *option.facts)) for option in given] or [""] * len(output.options)
        shared = _convert_time(output.time, self._request)
        candidates = [
            self._convert_option(option, f"{self._source}\n{text}", shared)
            for option, text in zip(output.options, texts, strict=True)
        ]

        if output.pick == "some":
            issue = make_subset(output.name, candidates, shared, seats=output.seats, personal=output.personal)
        else:
            issue = make_choice(output.name, candidates, shared)
        if issue.is_reversible:
            issue = issue.replace(goal=output.goal)
        return mark_as_budget(issue) if output.is_budget else issue

    def _convert_option(self, output: OptionOutput, source: str, shared: When = None) -> Candidate:
        """Build a candidate whose words and quotes must all be in `source`. Its time is `shared` unless it has one.

        A label may combine words from several places, such as "Tuesday 3" and "March".
        """
        if not all(word in fold_text(source) for word in split_words(output.label)):
            raise ValueError(f"{output.label!r} is not in the question; use only its words")
        facts = [self._quote(fact, source) for fact in output.facts]
        claims = output.claims
        for claim in claims:
            copy_quote(claim.quote, source)

        ingredients = [claim for claim in claims if isinstance(claim, IngredientClaim)]
        attributes = OptionAttributes(
            categories=tuple(dict.fromkeys(output.categories)),
            prices=tuple(_convert_price(price, output.nights) for price in output.prices),
            contains=tuple(claim.ingredient for claim in ingredients if claim.present),
            free_from=tuple(claim.ingredient for claim in ingredients if not claim.present),
            diets={claim.diet: claim.suitable for claim in claims if isinstance(claim, DietClaim)},
            access={claim.access: claim.provided for claim in claims if isinstance(claim, AccessClaim)},
            stands_for=output.stands_for,
        )
        return make_candidate(output.label, facts, _convert_time(output.time, self._request) or shared, attributes)

    def _convert_hours(self, limits: list[HoursOutput]) -> dict[str, float]:
        """Return the most hours of work by person ID. A person's own limit overrides one for everybody."""
        common: dict[str, float] = {}
        own: dict[str, float] = {}
        for limit in limits:
            if limit.person is None:
                common = dict.fromkeys(self._request.participants, limit.hours)
            else:
                own[self._find_person(limit.person)] = limit.hours
        return common | own

    def _find_person(self, name: str) -> str:
        """Return the ID of the participant with this ID or name. Raises ValueError if there is none."""
        if (uid := self._request.find_participant(name)) is None:
            raise ValueError(f"{name!r} is not the ID of a participant")
        return uid

    def _quote(self, text: str, source: str | None = None) -> str:
        """Return a quote as the source or the question has it, on one line. Raises ValueError if it is not there."""
        return " ".join(copy_quote(text, source or self._source).split())

    def _is_background(self, text: str) -> bool:
        """Return whether a quote comes from a given option or the project's description, and not from the question.

        Twins read all of both, so none of it is unused.
        """
        request = self._request
        asked = [request.question, *(issue.name for issue in request.issues)]
        options = [" ".join((option.label, *option.facts)) for issue in request.issues for option in issue.options]
        return not find_quote(text, asked) and bool(find_quote(text, [*options, request.description]))


def _convert_price(output: PriceOutput, nights: int | None = None) -> Price:
    currency = output.currency.upper() if output.currency else None
    return Price(amount=Decimal(f"{output.amount:.15g}"), currency=currency, per=output.per, nights=nights)


def _convert_time(output: TimeOutput | None, request: ParseRequest) -> When:
    """Convert the model's time into an interval, or a recurrence if it repeats or has no day. None if it is empty."""
    if output is None or not (output.first_day or output.rrule or output.start_time or output.end_time):
        return None

    zone = _load_zone(output.timezone) if output.timezone else request.zone
    first = output.first_day
    last = output.last_day
    start = _to_time(output.start_time)
    end = _to_time(output.end_time)
    if output.start_time and not output.end_time and (output.rrule or last in (None, first)):
        end = to_time(_to_minutes(output.start_time) + (output.minutes or DEFAULT_MINUTES))

    if output.rrule or first is None:
        rule = output.rrule or "FREQ=DAILY"
        own = None if zone == request.zone else zone.key
        days = Recurrence(rrule=rule, first_day=first, last_day=last, start_time=start, end_time=end, timezone=own)
        return date_recurrence(days, request)

    when = span_hours(first, start, end, zone)
    if last and last != first:
        when = Interval(start=when.start, end=span_hours(last, None, end, zone).end)
    check_time(str(first), when.start, when.end)
    return when


def _convert_window(output: OpenTimeOutput) -> TimeWindow:
    """Convert the model's open time into the window in which to look for it."""
    if days := [day for day in (output.first_day, output.last_day) if day]:
        whole = span_days(days[0], days[-1], ZoneInfo("UTC"))
        check_time(output.name, whole.start, whole.end)

    start = _to_minutes(output.start_time or "08:00")
    end = _to_minutes(output.end_time or "24:00")
    if end <= start:
        end += 24 * 60
    hours = (start, end) if output.start_time or output.end_time else None

    weekdays = frozenset(map(WEEKDAY_CODES.index, output.weekdays))
    count = f";COUNT={output.count}" if output.count else ""
    rule = f"FREQ=WEEKLY;INTERVAL={output.every_weeks}{count}" if output.every_weeks else None
    return TimeWindow(output.first_day, output.last_day, weekdays, hours, output.minutes, output.days, rule)


def _to_minutes(clock: str) -> int:
    """Convert "HH:MM" into minutes since midnight."""
    hour, minute, *_ = map(int, clock.split(":"))
    return 60 * hour + minute


def _to_time(clock: str | None) -> time | None:
    """Convert "HH:MM" into a time of day. "24:00" is midnight."""
    return time(*divmod(_to_minutes(clock) % (24 * 60), 60)) if clock else None


def _load_zone(name: str) -> ZoneInfo:
    """Return the zone with an IANA name, or with an offset of whole hours. Raises ValueError for any other."""
    key = _COMMON_ZONES.get(name.upper(), name)
    if offset := _UTC_OFFSET.fullmatch(name):
        key = f"Etc/GMT{-int(offset[1]):+}"  # The tz database inverts the sign.
    try:
        return ZoneInfo(key)
    except (KeyError, ValueError, OSError):
        raise ValueError(f"{name!r} is not an IANA time zone; give one such as Asia/Kolkata") from None
