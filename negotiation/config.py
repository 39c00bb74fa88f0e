"""Validate a request for a room, and build its configuration."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from math import ceil
from zoneinfo import ZoneInfo

from pydantic import Field

from negotiation.poll.rules.registry import get_rule
from negotiation.shared.goals import apply_goal
from negotiation.shared.names import distinguish_names, quote_unsafe_name
from negotiation.shared.parsing.budget import apply_budget
from negotiation.shared.parsing.given import MAX_ISSUES, check_issues, link_tasks
from negotiation.shared.parsing.interface import ParsedQuestion, ParseRequest, QuestionParser
from parley.attributes import RoomRules, Topic
from parley.context import ProjectContext
from parley.errors import RequestError
from parley.identity import derive_id, is_uid
from parley.issues import Issue
from parley.issues.request import IssueRequest
from parley.issues.yes_no import type_standard_answers
from parley.options import Goal
from parley.records import Value
from parley.rooms.config import (
    CONCURRENT_TWINS,
    MAX_ASSIGNEES,
    MAX_PARTICIPANTS,
    WEEK_S,
    Mode,
    RoomConfig,
    RoomTerms,
    check_deadline,
)
from parley.rooms.question import RoomQuestion
from parley.rooms.results import Rule
from parley.schedule import Period
from parley.text.words import find_duplicate

MAX_QUESTION_LENGTH = 2000
DEADLINE_S = 3600.0
"""The time for one count. It includes queueing behind other rooms under the limits of the LLM's provider."""
_CALLS_PER_TWIN = 4  # that may need an LLM: a position, a ballot and two checks


class RoomRequest(RoomTerms):
    """A request to open a room. Without `issues`, they are parsed from the question."""

    project: str
    question: str
    participants: tuple[str, ...]
    title: str | None = None  # default: the parser's
    issues: tuple[IssueRequest, ...] = ()
    goal: Goal | None = None
    topics: tuple[Topic, ...] | None = None  # default: the parser's
    supersedes: tuple[str, ...] = ()
    rule: Rule | None = None  # default: STAR
    hours: Mapping[str, float] = Field(default_factory=dict)
    period: Period | None = None
    rules: RoomRules | None = None  # each rule that is set replaces the one in the question
    seed: int | None = None
    quorum: int | None = None
    deadline_s: float | None = None
    secret: bool = False
    admits_guests: bool = False
    guests: tuple[str, ...] = ()  # They may take part, although they are no members.


class RoomEnvironment(Value):
    """What the server adds to a request: the room ID, names, the time, project notes and limits."""

    room: str
    names: Mapping[str, str]  # display names of the project's members and the room's guests, by person ID
    asked_at: datetime
    timezone: str = "UTC"
    context: tuple[str, ...] = ()
    description: str = ""
    answer_s: float = 30.0
    deadline_s: float = DEADLINE_S
    model: str | None = None  # the LLM's name; None in offline mode


def build_room_config(request: RoomRequest, environment: RoomEnvironment, parsed: ParsedQuestion) -> RoomConfig:
    """Validate a request and freeze it as a room's configuration.

    Args:
        request: What the caller asked for.
        environment: Names, the time and the server's defaults.
        parsed: The parsed question.

    Raises:
        RequestError: The request is invalid (400) or names an unknown person (404).
    """
    parse_request = make_parse_request(request, environment)
    group_size = max(len(request.participants), request.expected or 0)
    parsed = apply_budget(parsed, group_size)
    _check_issues(parsed.issues, parse_request)
    parsed = parsed.replace(issues=link_tasks(parsed.issues, request.period, parsed.period, parse_request))

    request = request.replace(
        optional=tuple(sorted({*request.optional, *parsed.optional})), wait_for_people=request.asks_to_wait
    )
    check_deadline(request.closes_at, environment.asked_at)

    proposal = _build_question(request, environment, parse_request, parsed)
    config = RoomConfig(
        question=proposal,
        **request.model_dump(include=RoomTerms.model_fields.keys() - {"mode"}),
        rule=request.rule or "star",
        quorum=_resolve_quorum(request),
        answer_s=environment.answer_s * _compute_time_factor(parsed.issues),
        deadline_s=_resolve_deadline(request, environment),
        seed=0 if request.seed is None else request.seed,
        model=environment.model,
        names=parse_request.participants,
        read_by="planner" if request.issues else parsed.parsed_by,
        title=request.title or parsed.title,
        open_to_members=environment.names.keys() <= set(request.participants),
        has_fixed_quorum=request.quorum is not None,
        unused=parsed.unused,
    )
    config = config.replace(mode=choose_mode(request.mode, config))

    if request.seed is not None:
        return config
    return config.replace(seed=int(config.hash[:12], 16))


def choose_mode(requested: Mode | None, config: RoomConfig) -> Mode:
    """Return whether a room is a debate or a poll."""
    if not config.may_debate:
        return "poll"
    if requested:
        return requested

    question = config.question
    is_put_to_link = question.admits_guests and not question.open_issues
    return "poll" if is_put_to_link or all(map(_offers_only_times, question.issues)) else "debate"


def _offers_only_times(issue: Issue) -> bool:
    """Return whether an issue chooses a time, and nothing else with it."""
    choices = (candidate for candidate in issue.candidates if candidate.is_choice)
    return issue.offers_times and all(candidate.is_only_a_time(issue.subject_kind) for candidate in choices)


def _compute_time_factor(issues: Sequence[Issue]) -> int:
    """Return the factor by which a twin's time to answer is extended for these issues.

    Only tasks can exceed `MAX_ISSUES`, and a twin has to judge each of them.
    """
    return ceil(len(issues) / (2 * MAX_ISSUES))


def _build_question(
    request: RoomRequest, environment: RoomEnvironment, parse_request: ParseRequest, parsed: ParsedQuestion
) -> RoomQuestion:
    """Build the room's question from the request and what was parsed. What the request states takes precedence."""
    question = " ".join(parse_request.question.split())
    has_tasks = any(issue.subject_kind == "task" for issue in parsed.issues)
    return RoomQuestion(
        id=derive_id("proposal", environment.room).hex,
        room=environment.room,
        project=request.project,
        text=question,
        issues=apply_goal([type_standard_answers(issue, question) for issue in parsed.issues], request.goal),
        participants=tuple(parse_request.participants),
        asked_at=environment.asked_at,
        timezone=parsed.timezone,
        context=environment.context,
        description=environment.description,
        project_context=ProjectContext(supersedes=request.supersedes),
        names=dict(parse_request.participants),
        hours={**(parsed.hours if has_tasks else {}), **request.hours},
        optional=request.optional,
        is_secret=request.secret,
        admits_guests=request.admits_guests,
        rules=_merge_rules(parsed.rules, request.rules),
        searches=parsed.searches,
        topics=tuple(sorted(set(parsed.topics if request.topics is None else request.topics))),
        has_fixed_topics=request.topics is not None,
    )


def _merge_rules(parsed: RoomRules, given: RoomRules | None) -> RoomRules:
    """Override the parsed rules with those given. Raises RequestError if the limits on tasks contradict each other."""
    rules = parsed.replace(**given.model_dump(exclude_unset=True, exclude_none=True)) if given else parsed
    if rules.max_tasks_each and (rules.min_tasks_each or 0) > rules.max_tasks_each:
        raise RequestError("min_tasks_each is more than max_tasks_each", what_to_do="change one of them in `rules`")
    return rules


def make_parse_request(request: RoomRequest, environment: RoomEnvironment) -> ParseRequest:
    """Return what a parser needs. Raises RequestError if the question cannot be put to these people."""
    _check_people(request, environment)
    _check_terms(request)

    parse_request = ParseRequest(
        question=request.question.strip(),
        participants=_name_participants(request, environment),
        asked_at=environment.asked_at,
        timezone=environment.timezone,
        issues=request.issues,
        description="" if request.admits_guests else environment.description,
    )
    _check_question(parse_request, environment.timezone)
    return parse_request


def restore_parse_request(config: RoomConfig, issues: Sequence[IssueRequest] = ()) -> ParseRequest:
    """Return what a parser needs to read an open room's question again, with any corrected `issues`."""
    return ParseRequest(
        issues=tuple(issues),
        description="" if config.question.admits_guests else config.question.description,
        participants={person: config.names.get(person, person) for person in config.question.participants},
        **config.question.model_dump(include={"question", "asked_at", "timezone"}),
    )


async def parse_correction(
    config: RoomConfig, issues: Sequence[IssueRequest], parser: QuestionParser
) -> ParsedQuestion:
    """Parse and validate the issues that an organiser puts in place of a room's.

    The question's budget applies to them too. Each keeps its goal unless it states one. Raises RequestError if they are
    invalid (400).
    """
    goals = {issue.name: issue.goal for issue in config.question.issues}
    issues = [issue.replace(goal=issue.goal or goals.get(issue.name)) for issue in issues]
    parse_request = restore_parse_request(config, issues)

    group_size = max(len(config.question.participants), config.expected or 0)
    parsed = apply_budget(await parser.parse(parse_request), group_size)
    _check_issues(parsed.issues, parse_request)
    parsed = parsed.replace(issues=link_tasks(parsed.issues, None, config.question.period, parse_request))
    typed = [type_standard_answers(issue, config.question.text) for issue in parsed.issues]
    return parsed.replace(issues=apply_goal(typed, None))


def _check_issues(issues: tuple[Issue, ...], parse_request: ParseRequest) -> None:
    """Raise RequestError if the tasks have too many possible owners, or the issues fail `check_issues`."""
    _check_assignees([issue for issue in issues if issue.subject_kind == "task"])
    check_issues(issues, tuple(parse_request.participants))


def _check_assignees(tasks: Sequence[Issue]) -> None:
    """Raise RequestError if the tasks have more than `MAX_ASSIGNEES` possible owners."""
    assignees = {candidate.id for task in tasks for candidate in task.candidates}
    if len(assignees) > MAX_ASSIGNEES:
        raise RequestError(
            f"tasks cannot be shared out among {len(assignees)} people",
            what_to_do=f"name at most {MAX_ASSIGNEES} people, as the participants or as the options of the tasks",
        )


def _check_terms(request: RoomRequest) -> None:
    """Raise RequestError if the voting rule is unknown, or if `optional` or `hours` names an outsider."""
    if request.rule is not None:
        get_rule(request.rule)
    named = {*request.optional, *request.hours}
    if outsiders := sorted(named - set(request.participants)):
        raise RequestError(
            f"{outsiders[0]} is not a participant",
            what_to_do="name only participants in optional and hours",
        )


def _name_participants(request: RoomRequest, environment: RoomEnvironment) -> dict[str, str]:
    """Return a safe and distinct display name for each participant, by person ID.

    Names are numbered in the project's order, so a newcomer never takes the plain name of an earlier member.
    """
    names = distinguish_names({uid: quote_unsafe_name(name) for uid, name in environment.names.items()})
    return {uid: names[uid] for uid in sorted(request.participants)}


def _resolve_quorum(request: RoomRequest) -> int:
    """Return the requested quorum, or else a majority. Raises RequestError if it cannot be met."""
    people = len(request.participants)
    if request.quorum is not None and not 1 <= request.quorum <= people:
        raise RequestError(
            f"a quorum of {request.quorum} cannot be met by {people} people",
            what_to_do=f"give a quorum from 1 to {people}, or leave it out: more than half",
        )
    return request.quorum if request.quorum is not None else request.find_majority(request.participants)


def _resolve_deadline(request: RoomRequest, environment: RoomEnvironment) -> float:
    """Return the seconds that one count may take. Raises RequestError if they are out of range.

    By default, a room whose twins have to queue gets the time for that.
    """
    queued = ceil(max(len(request.participants), request.expected or 0) / CONCURRENT_TWINS) - 1
    default = min(WEEK_S, environment.deadline_s + queued * _CALLS_PER_TWIN * environment.answer_s)
    seconds = default if request.deadline_s is None else request.deadline_s
    if not 0 < seconds <= WEEK_S:
        raise RequestError("deadline_s is out of range", what_to_do="give seconds, up to a week")
    return seconds


def _check_people(request: RoomRequest, environment: RoomEnvironment) -> None:
    """Raise RequestError unless the participants are known, distinct, and from 1 to `MAX_PARTICIPANTS` in number."""
    people = request.participants
    if not people:
        raise RequestError("the room has no participants", what_to_do="name at least one participant")
    if len(people) > MAX_PARTICIPANTS:
        raise RequestError(
            f"{len(people)} people are too many for one room", what_to_do=f"name at most {MAX_PARTICIPANTS}"
        )

    if duplicate := find_duplicate(people):
        raise RequestError(f"{duplicate} is listed twice", what_to_do="name every participant once")
    if wrong := [uid for uid in people if not is_uid(uid)]:
        raise RequestError(f"{wrong[0]!r} is not a person's id", what_to_do="ids are a-z, 0-9, _ and -, at most 64")
    if unknown := [uid for uid in people if uid not in environment.names]:
        raise RequestError(
            f"there is no person with the ID {unknown[0]}",
            404,
            what_to_do=f"create them first: PUT /people/{unknown[0]}",
        )


def _check_question(parse_request: ParseRequest, timezone: str) -> None:
    """Raise RequestError if the question is empty or too long, or lacks a valid time zone."""
    if not parse_request.question:
        raise RequestError("there is no question", what_to_do="ask one, such as: Where should we go on vacation?")
    if len(parse_request.question) > MAX_QUESTION_LENGTH:
        raise RequestError(
            "the question is too long",
            what_to_do=f"ask in at most {MAX_QUESTION_LENGTH} characters; put the rest into the project's context",
        )

    if parse_request.asked_at.tzinfo is None:
        raise RequestError("the room's time has no zone", what_to_do="give a time with its zone")
    try:
        ZoneInfo(timezone)
    except (KeyError, ValueError, OSError) as cause:
        raise RequestError(
            f"{timezone!r} is not a time zone", what_to_do="give an IANA name such as Europe/Berlin"
        ) from cause
