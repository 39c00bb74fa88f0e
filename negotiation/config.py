"""Room requests, their validation, and the configuration that is frozen and hashed before any vote."""

import hashlib
import json
import re
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from math import ceil
from random import Random
from typing import Any, Literal
from zoneinfo import ZoneInfo

from pydantic import Field, ValidationError

from negotiation.parsing.budget import apply_budget
from negotiation.parsing.given import check_issues, find_duplicate
from negotiation.parsing.interface import IssueRequest, OptionRequest, ParsedQuestion, ParseRequest, QuestionParser
from negotiation.parsing.offline.parser import parse_question
from negotiation.voting.registry import get_rule
from parley.attributes import RoomRules
from parley.errors import RequestError
from parley.fallback import Fallback
from parley.identity import MAX_MEMBERS, UID_PATTERN, PersonId, derive_id, is_pseudonym, room_address
from parley.journal import Draft, EpisodeKind
from parley.proposals import MAX_SMALL_ROOM, DisclosureTier, Issue, IssueKind, Proposal
from parley.records import Value
from parley.verdicts import Rule, VetoPolicy

__all__ = ["IssueRequest", "OptionRequest"]  # parts of a request

ReadBy = Literal["planner", "rules", "model"]
"""Who turned the question into issues. `rules` is the offline parser."""

_NOT_HASHED = (
    "title",
    "read_by",
    "opened_by",
    "opener",
    "typed_options",
    "unused",
    "fallbacks",
    "rejected",
    "negotiates",
    "open_to_members",
    "has_fixed_quorum",
    "debate_tokens",
    "concurrent_twins",
    "paired_draws",
)
_ISSUE_KIND_BY_MODE = {"schedule": IssueKind.DAY, "assign": IssueKind.ASSIGNMENT}
MAX_PARTICIPANTS = MAX_MEMBERS
MAX_QUESTION_LENGTH = 2000
MAX_NAME_LENGTH = 60
_NAME = re.compile(r"(?:\w{1,2}\.|[\w'\u2019-]+)(?:,? (?:\w{1,2}\.|[\w'\u2019-]+)){0,4}")
"""Up to five words; a dot only after an initial or a title: "Dr. Ana M. de Sousa"."""
_PLACEHOLDERS = {
    "rule": "star",
    "quorum": 1,
    "answer_s": 1,
    "deadline_s": 1,
    "seed": 0,
    "disclosure": "scores",
    "speeches": 0,
}

Mode = Literal["poll", "deliberate", "schedule", "assign", "bargain"]
Autonomy = Literal["advise", "ask_first", "decide"]

DEBATE_TOKENS = 100_000
VETO_SHARE = 0.1
CONCURRENT_TWINS = 32
_CALLS_PER_TWIN = 4  # that may need an LLM: candidates, and positions on the first versions
_MAX_NAMES = 3
WEEK_S = 7 * 24 * 3600


class RoomTerms(Value):
    """The procedure of a room. By default, twins debate and decide without waiting for people."""

    mode: Mode = Field(
        default="deliberate",
        description="poll: sealed ballots only. deliberate: also a debate and new ballots. schedule: times, by least "
        "cost, no debate. assign: who does which task. bargain: two people, alternating offers",
    )
    electorate: tuple[PersonId, ...] = Field(
        default=(), description="Whose scores count; empty means all. Other participants can still speak and veto"
    )
    optional: tuple[PersonId, ...] = Field(
        default=(),
        description="Who need not attend. A time at which they are busy scores 0, but is not ruled out",
        exclude_if=lambda people: not people,
    )
    autonomy: Autonomy | Mapping[PersonId, Autonomy] = Field(
        default="decide",
        description="For all twins, or by person. Unless it is `decide`, the room waits for the person; without "
        "a reply, the scores of ask_first are a prediction and those of advise do not count. Vetoes always hold",
    )
    on_unknown: Literal["predict", "wait"] = Field(
        default="predict", description="If an answer could change the result: predict it and recount later, or wait"
    )
    confirm: bool = Field(default=False, description="Wait until the planner has confirmed the parsed question")
    wait_s: float = Field(default=3600, gt=0, le=WEEK_S, description="Timeout of each wait for people, in seconds")
    late_vetoes: Literal["count", "strike"] = Field(
        default="count", description="How to treat vetoes on evidence newer than the room. Always reported"
    )
    vetoes: VetoPolicy | None = Field(
        default=None,
        description="any: one veto rules an option out. share: it takes more than `veto_share` of the participants. "
        f"fewest: only the options with the fewest vetoes can win. Default: `any` for up to {MAX_SMALL_ROOM} people "
        "and for tasks; otherwise `fewest` for times and `share` for the rest",
        exclude_if=lambda policy: policy is None,
    )
    veto_share: float | None = Field(
        default=None,
        ge=0,
        le=0.5,
        description=f"The share of participants that may be overruled. Implies `share`. Default: {VETO_SHARE}",
        exclude_if=lambda share: share is None,
    )
    may_split: bool = Field(default=False, description="Allow subgroups if no option suits everybody")
    expected: int | None = Field(
        default=None,
        ge=2,
        le=MAX_PARTICIPANTS,
        description="The size of the group, with those who have yet to join. Nothing is decided until more than half "
        "of them have answered, in person or through their twin",
        exclude_if=lambda expected: expected is None,
    )

    @property
    def has_debate(self) -> bool:
        """Whether the mode includes a debate."""
        return self.mode not in ("poll", "schedule")

    def is_elector(self, person: str) -> bool:
        """Return whether this participant's scores count. Vetoes count for all participants."""
        return not self.electorate or person in self.electorate

    def find_majority(self, participants: Iterable[str]) -> int:
        """Return the default quorum: more than half of the voters who are required."""
        return sum(self.is_elector(each) and each not in self.optional for each in participants) // 2 + 1

    def get_autonomy(self, person: str) -> Autonomy:
        """Return how far the person's twin may decide without them; `decide` unless set."""
        return self.autonomy if isinstance(self.autonomy, str) else self.autonomy.get(person, "decide")


class RoomRequest(RoomTerms):
    """A request to open a room. Without `issues`, they are parsed from the question."""

    project: str
    question: str
    participants: tuple[str, ...]
    issues: tuple[IssueRequest, ...] = ()
    rule: Rule | None = None  # default: least cost for a schedule, else STAR
    hours: Mapping[str, float] = Field(default_factory=dict)
    rules: RoomRules | None = None  # each rule that is set replaces the one in the question
    seed: int | None = None
    quorum: int | None = None
    deadline_s: float | None = None
    disclosure: DisclosureTier = "reasons"


class RoomEnvironment(Value):
    """What the server adds to a request: the room ID, names, the time, project notes and limits."""

    room: str
    names: Mapping[str, str]  # display names of the project's members, by person ID
    asked_at: datetime
    timezone: str = "UTC"
    context: tuple[str, ...] = ()
    answer_s: float = 30.0
    deadline_s: float = 600.0
    speeches: int = 2
    debate_tokens: int = DEBATE_TOKENS
    concurrent_twins: int = CONCURRENT_TWINS
    model: str | None = None  # the LLM's name; None in offline mode


class RoomConfig(RoomTerms):
    """The frozen configuration of a room.

    Attributes:
        answer_s: Seconds that a twin has for one answer.
        deadline_s: Seconds that the whole room has once it runs.
        title: A short name for the occasion, for calendars. Empty if the question gives none.
        speeches: The most turns of one speaker on one version of the proposal.
        debate_tokens: The LLM tokens that the debate of one round may use.
        concurrent_twins: How many twins are asked at once if they use an LLM.
        negotiates: False for rooms that were stored before a debate could change the proposal. They stay polls.
        names: Display names by person ID, also of those who have left the room.
        open_to_members: It was opened for all members of its project, so later members may take a seat.
        has_fixed_quorum: The opener gave the quorum, so it does not grow with the room.
        paired_draws: Random draws do not depend on the rule, so that simulations can compare rules.
        typed_options: False for rooms that were stored before options had attributes.
        unused: Parts of the question that the room does not apply. They make the verdict provisional.
        fallbacks: Set if an LLM is configured but the question was parsed offline.
        rejected: The number of LLM results that code refused or corrected, by reason.
    """

    proposal: Proposal
    rule: Rule
    quorum: int = Field(ge=1)
    answer_s: float = Field(gt=0)
    deadline_s: float = Field(gt=0)
    seed: int
    disclosure: DisclosureTier
    speeches: int = Field(ge=0)
    model: str | None = None
    names: Mapping[str, str] = Field(default_factory=dict)  # display names by person ID
    read_by: ReadBy = "planner"
    title: str = Field(default="", exclude_if=lambda title: not title)
    typed_options: bool = False
    negotiates: bool = False
    open_to_members: bool = False
    has_fixed_quorum: bool = False
    paired_draws: bool = Field(default=False, exclude_if=lambda paired: not paired)
    debate_tokens: int = Field(default=DEBATE_TOKENS, ge=1)
    concurrent_twins: int = Field(default=CONCURRENT_TWINS, ge=1, exclude_if=lambda count: count == CONCURRENT_TWINS)
    unused: tuple[str, ...] = ()
    fallbacks: tuple[Fallback, ...] = ()
    rejected: dict[str, int] = Field(default_factory=dict)
    opened_by: str | None = None  # the person who was signed in
    opener: str | None = Field(default=None, exclude_if=lambda opener: opener is None)  # else a hash of the program
    redacted_from: str | None = Field(default=None, exclude_if=lambda hash: hash is None)  # the original hash

    @property
    def has_erased_people(self) -> bool:
        """Whether a participant has been erased and replaced by a pseudonym."""
        return any(map(is_pseudonym, self.proposal.participants))

    @property
    def is_large(self) -> bool:
        """Whether it has more than `MAX_SMALL_ROOM` participants."""
        return self.proposal.is_large

    @property
    def veto_policy(self) -> VetoPolicy:
        """What a veto means. Unless the opener chose, it follows from the number of participants and the issues."""
        if self.vetoes or self.veto_share is not None:
            return self.vetoes or "share"
        issues = self.proposal.issues
        if not self.is_large or any(issue.kind is IssueKind.ASSIGNMENT for issue in issues):
            return "any"
        return "fewest" if all(issue.decides_time and not issue.is_yes_or_no for issue in issues) else "share"

    @property
    def veto_limit(self) -> int:
        """The most vetoes against one option that may be overruled."""
        shares = {"any": 0, "share": VETO_SHARE if self.veto_share is None else self.veto_share, "fewest": 0.5}
        return int(round(shares[self.veto_policy] * len(self.proposal.participants), 9))

    @property
    def electors(self) -> tuple[str, ...]:
        """The IDs of the participants whose scores count."""
        return tuple(filter(self.is_elector, self.proposal.participants))

    def admits(self, member: str) -> bool:
        """Return whether a member of the project may take a seat unasked. One who was removed may not."""
        return self.open_to_members and member not in self.names

    def format_names(self, people: Iterable[str]) -> str:
        """Join the display names of one or more person IDs, without duplicates: "Ana, Ben and Cleo".

        In a large room, more than three people are only counted: "212 people".
        """
        *others, last = (self.names.get(person, person) for person in sorted(set(people)))
        if self.is_large and len(others) >= _MAX_NAMES:
            return f"{len(others) + 1} people"
        return f"{', '.join(others)} and {last}" if others else last

    def apply_review(self, issues: tuple[Issue, ...]) -> "RoomConfig":
        """Return a copy with the planner's corrected `issues` (none to confirm) and no `unused` parts."""
        proposal = self.proposal.model_copy(update={"issues": issues or self.proposal.issues})
        read_by = "planner" if issues else self.read_by
        return self.model_copy(update={"proposal": proposal, "read_by": read_by, "unused": ()})

    @property
    def hash(self) -> str:
        """The hex SHA-256 of the configuration's canonical JSON.

        The room ID and opening time are excluded, so equal requests get equal tie-breaks in any room.
        """
        if self.redacted_from:
            return self.redacted_from
        terms = self.model_dump(
            mode="json",
            exclude={
                **dict.fromkeys(_NOT_HASHED, True),
                "proposal": {"id", "room", "asked_at", "names", "project_context"},
            },
        )
        terms["proposal"]["context"] = sorted(terms["proposal"]["context"])
        defaults = RoomTerms().model_dump(mode="json").items()  # Omitted, so that older rooms keep their hash.
        return _sha256(dict(term for term in terms.items() if term not in defaults))

    def make_rng(self, purpose: str) -> Random:
        """Return a random generator seeded by the hash and `purpose`, so that anybody can repeat its draws."""
        config = self.model_copy(update={"rule": "star"}) if self.paired_draws else self
        return Random(f"{config.hash}/{purpose}")

    def to_event(self) -> Draft:
        """Build the room's first event. Its key is fixed, so both the API and the room may append it."""
        return Draft(
            stream=room_address(self.proposal.room),
            kind=EpisodeKind.CHARTER,
            key="charter",
            occurred_at=self.proposal.asked_at,
            payload={**self.model_dump(mode="json"), "hash": self.hash},
        )


def build_room_config(
    request: RoomRequest, environment: RoomEnvironment, parsed: ParsedQuestion | None = None
) -> RoomConfig:
    """Validate a request and freeze it as a room's configuration.

    Args:
        request: What the caller asked for.
        environment: Names, the time and the server's defaults.
        parsed: The parsed question. If None, it is parsed offline.

    Raises:
        RequestError: The request is invalid (400) or names an unknown person (404).
    """
    parse_request = make_parse_request(request, environment)
    parsed = apply_budget(
        parsed or parse_question(parse_request), max(len(request.participants), request.expected or 0)
    )
    _check_issues(parsed.issues, parse_request, request)
    request = request.model_copy(update={"optional": tuple(sorted({*request.optional, *parsed.optional}))})
    config = RoomConfig(
        proposal=_make_proposal(request, environment, parse_request, parsed),
        **request.model_dump(include=set(RoomTerms.model_fields)),
        rule=request.rule or ("least_cost" if request.mode == "schedule" else "star"),
        quorum=_resolve_quorum(request),
        answer_s=environment.answer_s * (plan.time_factor if (plan := parsed.issues[0].plan) else 1),
        deadline_s=_resolve_deadline(request, environment),
        seed=0 if request.seed is None else request.seed,
        disclosure=request.disclosure,
        speeches=environment.speeches,
        model=environment.model,
        names=parse_request.participants,
        read_by="planner" if request.issues else parsed.parsed_by,
        title=parsed.title,
        typed_options=True,
        negotiates=True,
        open_to_members=environment.names.keys() <= set(request.participants),
        has_fixed_quorum=request.quorum is not None,
        debate_tokens=environment.debate_tokens,
        concurrent_twins=environment.concurrent_twins,
        unused=parsed.unused,
        fallbacks=(parsed.fallback,) if parsed.fallback else (),
        rejected=parsed.rejected,
    )
    if request.seed is not None:
        return config
    return config.model_copy(update={"seed": int(config.hash[:12], 16)})


def _make_proposal(
    request: RoomRequest, environment: RoomEnvironment, parse_request: ParseRequest, parsed: ParsedQuestion
) -> Proposal:
    has_tasks = any(issue.kind is IssueKind.ASSIGNMENT for issue in parsed.issues)
    return Proposal(
        id=derive_id("proposal", environment.room).hex,
        room=environment.room,
        project=request.project,
        question=" ".join(parse_request.question.split()),
        issues=parsed.issues,
        participants=tuple(parse_request.participants),
        asked_at=environment.asked_at,
        timezone=parsed.timezone,
        context=environment.context,
        names=dict(parse_request.participants),
        hours={**(parsed.hours if has_tasks else {}), **request.hours},
        optional=request.optional,
        bargaining=request.mode == "bargain",
        rules=_merge_rules(parsed.rules, request.rules),
    )


def _merge_rules(parsed: RoomRules, given: RoomRules | None) -> RoomRules:
    rules = parsed.model_copy(update=given.model_dump(exclude_unset=True, exclude_none=True) if given else None)
    if rules.max_tasks_each and (rules.min_tasks_each or 0) > rules.max_tasks_each:
        raise RequestError("min_tasks_each is more than max_tasks_each", what_to_do="change one of them in `rules`")
    return rules


def make_parse_request(request: RoomRequest, environment: RoomEnvironment) -> ParseRequest:
    """Return what a parser needs. Raises RequestError if the question cannot be put to these people."""
    _check_people(request, environment)
    _check_terms(request)
    parse_request = ParseRequest(
        question=request.question.strip(),
        participants={uid: sanitize_name(environment.names[uid]) for uid in sorted(request.participants)},
        asked_at=environment.asked_at,
        timezone=environment.timezone,
        issues=_apply_mode(request.issues, request),
    )
    _check_question(parse_request, environment.timezone)
    return parse_request


async def parse_correction(
    config: RoomConfig, issues: Sequence[IssueRequest], parser: QuestionParser
) -> ParsedQuestion:
    """Type the issues that a planner puts in place of a room's.

    No budget applies. Raises RequestError (400).
    """
    parse_request = ParseRequest(
        issues=_apply_mode(issues, config),
        participants={person: config.names.get(person, person) for person in config.proposal.participants},
        **config.proposal.model_dump(include={"question", "asked_at", "timezone"}),
    )
    if config.proposal.plan:
        raise RequestError(
            "A plan cannot be corrected in place.", 409, "Submit a revision: POST /plans with `revises`."
        )
    parsed = await parser.parse(parse_request)
    _check_issues(parsed.issues, parse_request, config)
    return parsed


def _apply_mode(issues: Sequence[IssueRequest], terms: RoomTerms) -> tuple[IssueRequest, ...]:
    """Give issues that have only a name the kind implied by the mode."""
    kind = _ISSUE_KIND_BY_MODE.get(terms.mode)
    return tuple(each if each.kind or each.options else each.model_copy(update={"kind": kind}) for each in issues)


def _check_issues(issues: tuple[Issue, ...], parse_request: ParseRequest, terms: RoomTerms) -> None:
    _check_tasks([issue for issue in issues if issue.kind is IssueKind.ASSIGNMENT], terms)
    check_issues(issues, tuple(parse_request.participants))
    kind = _ISSUE_KIND_BY_MODE.get(terms.mode)
    if kind is not None and all(issue.kind is not kind for issue in issues):
        raise RequestError(
            f"there is nothing to {terms.mode} in this question",
            what_to_do=f"give an issue of the kind '{kind}', or leave the mode out",
        )


def _check_tasks(tasks: Sequence[Issue], terms: RoomTerms) -> None:
    if len(assignees := {each.id for task in tasks for each in task.candidates}) > MAX_SMALL_ROOM:
        raise RequestError(
            f"tasks cannot be shared out among {len(assignees)} people",
            what_to_do=f"name at most {MAX_SMALL_ROOM} people, as the participants or as the options of the tasks",
        )
    if tasks and (terms.vetoes not in (None, "any") or terms.veto_share is not None):
        raise RequestError(
            "nobody can be given a task against their veto", what_to_do="leave out vetoes and veto_share"
        )


def _check_terms(request: RoomRequest) -> None:
    if request.veto_share is not None and request.vetoes not in (None, "share"):
        raise RequestError("veto_share needs the veto policy 'share'", what_to_do="leave out vetoes or veto_share")
    if request.mode == "bargain" and (request.vetoes not in (None, "any") or request.veto_share):
        raise RequestError("a bargain cannot overrule a veto", what_to_do="leave out vetoes and veto_share")
    if request.rule is not None:
        get_rule(request.rule)
    if request.mode == "bargain" and len(request.participants) != 2:
        raise RequestError("a bargain is between two people", what_to_do="name two participants, or another mode")
    named = {*request.electorate, *request.optional, *request.hours}
    named.update(() if isinstance(request.autonomy, str) else request.autonomy)
    if outsiders := sorted(named - set(request.participants)):
        raise RequestError(
            f"{outsiders[0]} is not a participant",
            what_to_do="name only participants in electorate, optional, autonomy and hours",
        )


def sanitize_name(name: str) -> str:
    """Make a name safe to insert into a verdict: one line, quoted if it could pass for a sentence."""
    line = " ".join("".join(char if char.isprintable() else " " for char in name).split())
    if len(line) <= MAX_NAME_LENGTH and _NAME.fullmatch(line):
        return line
    return f"“{re.sub(r'[“”„«»\"]', '', line)[:MAX_NAME_LENGTH].strip()}”"


def parse_config(payload: Mapping[str, Any]) -> RoomConfig:
    """Parse the payload of a room's first event strictly, to run the room. Raises ValidationError."""
    return RoomConfig.model_validate({name: value for name, value in payload.items() if name != "hash"})


def read_config(payload: Mapping[str, Any]) -> RoomConfig:
    """Parse the payload of a room's first event for display, replacing invalid fields with defaults."""
    try:
        return parse_config(payload)
    except ValidationError as failure:
        invalid = {error["loc"][: 2 if "proposal" in error["loc"][:1] else 1] for error in failure.errors()}
    terms = {name: value for name, value in payload.items() if (name,) not in invalid}
    proposal = {name: value for name, value in payload["proposal"].items() if ("proposal", name) not in invalid}
    return parse_config(
        {**_PLACEHOLDERS, **terms, "proposal": {"issues": (), **proposal}, "redacted_from": payload["hash"]}
    )


def _sha256(value: object) -> str:
    canonical = json.dumps(value, sort_keys=True, separators=(",", ":"), ensure_ascii=False)
    return hashlib.sha256(canonical.encode()).hexdigest()


def _resolve_quorum(request: RoomRequest) -> int:
    people = len(set(request.electorate or request.participants))
    if request.quorum is not None and not 1 <= request.quorum <= people:
        raise RequestError(
            f"a quorum of {request.quorum} cannot be met by {people} people",
            what_to_do=f"give a quorum from 1 to {people}, or leave it out: more than half",
        )
    return request.quorum if request.quorum is not None else request.find_majority(request.participants)


def _resolve_deadline(request: RoomRequest, environment: RoomEnvironment) -> float:
    """By default, a room whose twins have to queue gets the time for that."""
    queued = ceil(max(len(request.participants), request.expected or 0) / environment.concurrent_twins) - 1
    default = min(WEEK_S, environment.deadline_s + queued * _CALLS_PER_TWIN * environment.answer_s)
    seconds = default if request.deadline_s is None else request.deadline_s
    if not 0 < seconds <= WEEK_S:
        raise RequestError("deadline_s is out of range", what_to_do="give seconds, up to a week")
    return seconds


def _check_people(request: RoomRequest, environment: RoomEnvironment) -> None:
    people = request.participants
    if not people:
        raise RequestError("the room has no participants", what_to_do="name at least one participant")
    if len(people) > MAX_PARTICIPANTS:
        raise RequestError(
            f"{len(people)} people are too many for one room", what_to_do=f"name at most {MAX_PARTICIPANTS}"
        )
    if duplicate := find_duplicate(people):
        raise RequestError(f"{duplicate} is listed twice", what_to_do="name every participant once")
    if wrong := [uid for uid in people if not re.fullmatch(UID_PATTERN, uid)]:
        raise RequestError(f"{wrong[0]!r} is not a person's id", what_to_do="ids are a-z, 0-9, _ and -, at most 64")
    if unknown := [uid for uid in people if uid not in environment.names]:
        raise RequestError(
            f"there is no person with the ID {unknown[0]}",
            404,
            what_to_do=f"create them first: PUT /people/{unknown[0]}",
        )


def _check_question(parse_request: ParseRequest, timezone: str) -> None:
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
