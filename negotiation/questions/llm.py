"""Read a question with an LLM. It returns typed values; code checks that what it quotes was written."""

from copy import replace
from datetime import time
from functools import partial
from typing import Annotated, Literal

from pydantic import Field

from negotiation.questions.checks import prepare_lists
from negotiation.questions.interface import ParsedQuestion, ParseRequest
from negotiation.questions.lists import TimeWindow, list_slots, merge_list
from negotiation.questions.prompts import PARSE_PROMPT
from negotiation.questions.written_facts import WrittenFacts, WrittenMeeting, find_person, read_facts
from parley.attributes import TOPICS, Price, PriceUnit, RoomRules, Topic
from parley.llm.answers import ask_and_read, compose_prompt
from parley.llm.quotes import copy_quote, find_quote
from parley.options import MAX_OPTIONS, Facts, ListKind, Option, OptionList, Task, make_option
from parley.ports import ChatModel
from parley.profile.base import parse_amount
from parley.records import Value
from parley.rooms.requests import ListRequest
from parley.schedule import WEEKDAY_CODES, Period, ZoneName
from parley.text.words import fold_text, list_content_words, split_words

_MAX_SEARCHES = 24
_MAX_SEARCH_CHARS = 200

_Quote = Annotated[str, Field(description="copied word for word from the input")]


class OptionOutput(Value):
    """An option or a task."""

    label: str = Field(min_length=1, description="its short name in the input's own words, without remarks")
    remarks: tuple[_Quote, ...] = Field(default=(), description="all else that is said about it, but no background")
    facts: WrittenFacts = WrittenFacts()
    opts_out: bool = Field(default=False, description='it chooses nothing, as "No" or "neither" does')
    after: tuple[str, ...] = Field(default=(), description="labels of the tasks that must be finished first")
    not_same_person: tuple[str, ...] = Field(default=(), description="labels of the tasks that somebody else must do")


class OpenTimeOutput(Value):
    """What is known of a time that is to be found within the `period`."""

    weekdays: tuple[Literal["MO", "TU", "WE", "TH", "FR", "SA", "SU"], ...] = Field(
        default=(), description="on which it can start, if restricted; SA for a weekend, MO for a week"
    )
    earliest: str | None = Field(default=None, description="local time, HH:MM")
    latest: str | None = Field(default=None, description="when it must be over; 00:00 for midnight")
    minutes: int | None = Field(default=None, ge=1, le=1440, description="the stated length of a meeting")
    days: int = Field(default=1, ge=1, le=366, description="its length in days: 2 for a weekend")
    repeats: str = Field(default="", description="only if it repeats: a weekly RRULE without BYDAY")


class ListOutput(Value):
    """One thing to settle."""

    name: str = Field(min_length=1, max_length=200, description='short, such as "menu" or "day"')
    kind: ListKind = "choice"
    options: tuple[OptionOutput, ...] = ()
    picks: int = Field(default=1, ge=1, le=MAX_OPTIONS, description="how many of the options are taken")
    takes_ideas: bool = Field(default=False, description="the question welcomes options beyond the listed ones")
    is_lasting: bool = Field(default=False, description="it settles a rule, name or role, and no detail of an event")
    no_change: str = Field(default="", description="the label of the option, if any, that leaves all as it is now")
    occasion: WrittenMeeting | None = Field(default=None, description="what people attend, whichever option wins")
    open_time: OpenTimeOutput | None = Field(default=None, description="for `times` without options")


class HoursOutput(Value):
    """A limit on hours of tasks, in all."""

    member: str | None = Field(default=None, description="null for everybody")
    hours: float = Field(ge=0, le=10_000)


class OptionalOutput(Value):
    """A member who, as the question states, need not attend."""

    member: str
    quote: _Quote


class BudgetOutput(Value):
    """The most that the group will spend."""

    amount: float
    currency: str | None = Field(default=None, description="ISO 4217")
    per: PriceUnit
    quote: _Quote


class QuestionOutput(Value):
    """The question as you read it."""

    title: str = Field(
        default="",
        description='always give it: the occasion or matter in 2-5 words, for lists and calendars: "Team dinner", '
        '"Choice of database". In the language of the question, and from it alone. No date or answer',
    )
    involves_time: bool = Field(default=False, description="the result may have people attend or do something")
    period: Period | None = Field(default=None, description="the days that it is about, only if it names any")
    timezone: ZoneName | None = Field(default=None, description="IANA name, only if its hours are in another zone")
    lists: tuple[ListOutput, ...] = ()
    topics: tuple[Topic, ...] | None = Field(
        default=None,
        description='always give it: "food" if the result may have people eat or drink something, and "place" if it '
        "may have them go somewhere or do an activity. [] if neither",
    )
    rules: RoomRules = RoomRules()
    max_hours: tuple[HoursOutput, ...] = ()
    optional: tuple[OptionalOutput, ...] = ()
    budget: BudgetOutput | None = None
    unused: tuple[_Quote, ...] = ()
    searches: tuple[str, ...] = ()


async def read_question(model: ChatModel, request: ParseRequest) -> ParsedQuestion:
    """Have the model read a question in one call. Raises LlmError if its answer fails a check twice."""
    content = {
        "today": f"{request.today:%A %Y-%m-%d}",
        "timezone": request.timezone,
        "members": list(request.participants.values()),
        "question": request.question,
        "project": request.description,
        "lists": [_present_list(given) for given in request.lists],
    }
    messages = compose_prompt(PARSE_PROMPT, {name: value for name, value in content.items() if value})
    return await ask_and_read(model, messages, QuestionOutput, partial(_read_answer, request))


def _present_list(given: ListRequest) -> dict[str, object]:
    """Return a given list as the model's input."""
    options = [option.to_option() for option in given.list_options()]
    written = [{"label": option.label, "details": option.details} for option in options]
    return {"name": given.name, "kind": given.kind, "options": written}


def _read_answer(request: ParseRequest, answer: QuestionOutput) -> ParsedQuestion:
    """Check and convert the model's answer. Raises ValueError with what it has to correct."""
    request = replace(request, timezone=answer.timezone or request.timezone)
    names = request.participants
    source = f"{request.question}\n{request.description}"

    if not request.lists:
        # A bare "Who does what?" lists nothing to share out. The mediator names the tasks.
        outputs = [output for output in answer.lists if output.options or output.kind != "tasks"]
        lists = [_read_list(output, answer, request) for output in outputs]
        prepare_lists(lists, None, request)  # so that the model can correct what a room would refuse
    elif len(answer.lists) == len(request.lists):
        lists = [_read_given(*pair, answer, request) for pair in zip(request.lists, answer.lists, strict=True)]
    else:
        raise ValueError(f"return exactly the {len(request.lists)} given lists")

    hours = {}
    for limit in sorted(answer.max_hours, key=lambda limit: bool(limit.member)):  # A person's own limit wins.
        hours |= dict.fromkeys([find_person(names, limit.member)] if limit.member else names, limit.hours)

    budget = None
    if answer.budget and _quote(answer.budget.quote, source):
        budget = Price(
            amount=parse_amount(answer.budget.amount), currency=answer.budget.currency, per=answer.budget.per
        )

    # Twins read all of the project's description and of the given options, so none of that is unused.
    background = [request.description, *(option.text for given in request.lists for option in given.list_options())]
    unused = [
        part for part in answer.unused if find_quote(part, [request.question]) or not find_quote(part, background)
    ]
    asked = "\n".join([request.question, *(given.name for given in request.lists)])

    return ParsedQuestion(
        timezone=request.timezone,
        parsed_by="model",
        lists=tuple(lists),
        title=answer.title,
        period=answer.period,
        involves_time=answer.involves_time,
        topics=TOPICS if answer.topics is None else answer.topics,  # In doubt, every limit may matter.
        rules=answer.rules,
        hours=hours,
        optional=tuple(find_person(names, named.member) for named in answer.optional if _quote(named.quote, source)),
        budget=budget,
        unused=tuple(_quote(part, asked) for part in unused),
        searches=tuple(search[:_MAX_SEARCH_CHARS] for search in answer.searches[:_MAX_SEARCHES]),
    )


def _read_given(given: ListRequest, output: ListOutput, answer: QuestionOutput, request: ParseRequest) -> OptionList:
    """Add the model's reading to a given list, whose options it must keep."""
    labels = [split_words(option.to_option().label) for option in given.list_options()]
    if labels and labels != [split_words(option.label) for option in output.options]:
        raise ValueError(f"return every option of {given.name!r}, in order, with its label unchanged")

    output = replace(output, kind=given.kind or output.kind)
    return merge_list(given, _read_list(output, answer, request, is_given=bool(labels)))


def _read_list(
    output: ListOutput, answer: QuestionOutput, request: ParseRequest, *, is_given: bool = False
) -> OptionList:
    """Build a list. Unless it `is_given`, each option names something in the request, a member, or "Yes" or "No"."""
    source = f"{request.question}\n{request.description}"
    is_motion = [option.label.casefold() for option in output.options] == ["yes", "no"]
    occasion = _read_facts(WrittenFacts(meetings=(output.occasion,) if output.occasion else ()), request).meetings
    if not is_motion:  # Nobody is booked, or ruled out, for the mere day on which a menu is served.
        occasion = tuple(meeting for meeting in occasion if meeting.start.time() != meeting.end.time())

    known = fold_text(" ".join([source, *request.participants.values()]))
    options = []
    for option in output.options:
        is_named = any(word in known for word in list_content_words(option.label) or split_words(option.label))
        if not (is_given or is_motion or is_named or option.facts.meetings):  # A label may name a date of a series.
            raise ValueError(f"{option.label!r} is not in the question; use only its words")
        facts = _read_facts(option.facts, request)
        facts = replace(facts, meetings=facts.meetings or occasion)
        if output.kind == "tasks":
            task = next(iter(facts.tasks), Task(label=option.label))
            facts = replace(facts, tasks=[replace(task, after=option.after, not_same_person=option.not_same_person)])
        if option.opts_out or (is_motion and options):
            facts = Facts()

        remarks = [] if is_given else [_quote(remark, source) for remark in option.remarks]
        options.append(make_option(f"{' '.join(option.label.split())}\n{', '.join(remarks)}", facts))

    if output.kind == "times" and output.open_time and not options:
        options = _list_open_times(output.open_time, answer.title or output.name, answer.period, request)
    terms = output.model_dump(include={"name", "kind", "picks", "takes_ideas", "is_lasting", "no_change"})
    return OptionList(options=tuple(options), **terms)


def _list_open_times(
    output: OpenTimeOutput, title: str, period: Period | None, request: ParseRequest
) -> tuple[Option, ...]:
    """Return the slots that the model's description of an open time leaves."""
    hours = None
    if output.earliest or output.latest:
        clocks = (time.fromisoformat(clock) for clock in (output.earliest or "08:00", output.latest or "00:00"))
        opens, closes = (60 * clock.hour + clock.minute for clock in clocks)
        hours = (opens, closes if closes > opens else closes + 24 * 60)

    weekdays = frozenset(map(WEEKDAY_CODES.index, output.weekdays))
    first, last = (period.start, period.end) if period else (None, None)
    window = TimeWindow(first, last, weekdays, hours, output.minutes, output.days, output.repeats)
    return list_slots(title, window, request)


def _read_facts(written: WrittenFacts, request: ParseRequest) -> Facts:
    return read_facts(written, request.participants, request.asked_at, request.zone)


def _quote(text: str, source: str) -> str:
    """Return a quote as the source has it, on one line. Raises ValueError if it is not there."""
    return " ".join(copy_quote(text, source).split())
