"""The submissions that a round includes, and the conversion of votes and answers into submissions."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cached_property
from typing import override

from negotiation.people.consent import ConsentLog
from parley.errors import RequestError
from parley.issues import Issue
from parley.options import MEDIATED, Candidate, Option
from parley.rooms.config import MAX_ASSIGNEES, MAX_PARTICIPANTS, RoomConfig
from parley.rooms.debate import Message, Withdrawal
from parley.rooms.outcomes import Question, QuestionPart
from parley.rooms.question import format_option
from parley.rooms.submissions import (
    AttendanceChanged,
    BallotAccepted,
    CandidateAnswer,
    ContextChanged,
    DeadlineChanged,
    GroupSizeChanged,
    GuestsAdmitted,
    IssuesReviewed,
    Joined,
    Left,
    Mark,
    Removed,
    Reopened,
    RoomAnswer,
    Submission,
    Vote,
)

YES = "yes"
NO = "no"
SKIP_CARD = "skip"
SKIP = "go ahead without me"
"""The answer for items that may be there although the person cannot have them."""

_ConfigChange = IssuesReviewed | DeadlineChanged | Reopened | GroupSizeChanged | AttendanceChanged | Left | Removed


class Submissions(Mapping[str, Submission]):
    """A room's submissions up to some point, by journal ID and oldest first.

    Attributes:
        log: What each vote and answer was about.
        version: How often the issues have been edited.
    """

    def __init__(self, by_id: Mapping[str, Submission], log: ConsentLog) -> None:
        self._by_id = by_id
        self.log = log
        self.version = sum(bool(review.issues) for review in self.select(IssuesReviewed))
        self._by_person: dict[str | None, dict[str, Submission]] = {}
        for id, submission in by_id.items():
            self._by_person.setdefault(submission.person, {})[id] = submission

    @override
    def __getitem__(self, id: str) -> Submission:
        return self._by_id[id]

    @override
    def __iter__(self) -> Iterator[str]:
        return iter(self._by_id)

    @override
    def __len__(self) -> int:
        return len(self._by_id)

    def select[Selected](self, kind: type[Selected]) -> list[Selected]:
        """Return the submissions of one type, oldest first."""
        return [submission for submission in self._by_id.values() if isinstance(submission, kind)]

    def get_own(self, person: str | None) -> Mapping[str, Submission]:
        """Return the submissions that concern one person, or the whole room if None."""
        return self._by_person.get(person, {})

    def list_input(self, person: str) -> list[Submission]:
        """Return a person's submissions without their part in the conversation, oldest first."""
        own = self.get_own(person).values()
        return [submission for submission in own if not isinstance(submission, Message | Withdrawal)]

    def list_votes(self, person: str | None) -> list[Vote]:
        """Return a person's own votes, oldest first. `OwnVote` says what still counts."""
        return [submission for submission in self.get_own(person).values() if isinstance(submission, Vote)]

    def has_sent_position(self, person: str) -> bool:
        """Return whether a person has sent a position, even if they have withdrawn it."""
        return any(submission.kind == "position" for submission in self.get_own(person).values())

    @cached_property
    def accepted_by(self) -> set[str]:
        """The IDs of those who have left the ratings to their twin, also by skipping a card."""
        return {acceptance.person for acceptance in self._list_acceptances()}

    @cached_property
    def confirmed_by(self) -> set[str]:
        """The IDs of those who accepted their twin's ratings on the ballot, where they saw them."""
        return {acceptance.person for acceptance in self._list_acceptances() if not acceptance.question}

    @cached_property
    def skipped_by(self) -> set[str]:
        """The IDs of those who left the ratings to their twin by skipping a card. They get no further one."""
        return {acceptance.person for acceptance in self._list_acceptances() if acceptance.question}

    def _list_acceptances(self) -> list[BallotAccepted]:
        """Return people's acceptances of their twins' ballots that still stand.

        An acceptance ends when the options are changed, or its person loses their seat.
        """
        standing: list[BallotAccepted] = []
        for submission in self._by_id.values():
            if isinstance(submission, BallotAccepted):
                standing.append(submission)
            elif isinstance(submission, IssuesReviewed) and submission.issues:
                standing = []
            elif isinstance(submission, Left | Removed):
                standing = [acceptance for acceptance in standing if acceptance.person != submission.person]
        return standing

    @property
    def answered_questions(self) -> set[str]:
        """The IDs of the questions that have been answered. Leaving a room takes one's answers back."""
        answered: dict[str, str] = {}
        for submission in self._by_id.values():
            if isinstance(submission, RoomAnswer):
                answered[submission.question] = submission.person
            elif isinstance(submission, Vote) and submission.card:
                answered[submission.card] = submission.person
            elif isinstance(submission, Left) or (isinstance(submission, Removed) and submission.discards_vetoes):
                answered = {id: person for id, person in answered.items() if person != submission.person}
        return set(answered)

    @property
    def has_confirmed_context(self) -> bool:
        """Whether the planner has reviewed the room since the project's context last changed."""
        steps = [step for step in self._by_id.values() if isinstance(step, IssuesReviewed | ContextChanged)]
        last = steps[-1] if steps else None
        return isinstance(last, IssuesReviewed) and not last.is_reversal


class BallotPaper:
    """Converts votes and answers into submissions, resolving candidates and options by ID or label."""

    def __init__(self, issues: Sequence[Issue], options: Sequence[Option]) -> None:
        self.issues = [issue.without_mediated() for issue in issues]
        self.options = options
        self.mediated = next((option for option in options if option.wording), None)

    def parse_vote(self, person: str, chosen: str | None, scores: Mapping[str, float]) -> Vote:
        """Convert a person's own vote into a submission.

        Args:
            person: The voter's ID.
            chosen: The ID or label of their favourite, if any.
            scores: Scores from 0 to 5, by ID or label.

        Raises:
            RequestError: A name is unknown or ambiguous (422).
        """
        marks = [] if chosen is None else self._resolve_marks(chosen)
        option_scores: dict[str, float] = {}
        for name, score in scores.items():
            first, *more = self._resolve_marks(name)
            option = self._find_option(name) if more else None
            if option is not None:
                option_scores[option.id] = score
            else:
                marks.append(Mark(issue=first.issue, candidate=first.candidate, says="scored", score=score))
        return Vote(person=person, marks=tuple(marks), scores=option_scores)

    def parse_answer(self, question: Question, answer: str) -> Submission:
        """Convert an answer into a submission. Free text proposes comma-separated candidates.

        Raises:
            RequestError: The question has fixed answers and this is not one of them (422).
        """
        normalised = answer.strip().casefold()
        if question.answers and normalised not in {valid.casefold() for valid in question.answers}:
            raise RequestError(f"{answer!r} is not a valid answer.", 422, f"Use one of: {'; '.join(question.answers)}.")

        person = question.person
        id = question.id
        match question.kind:
            case "rating":
                return BallotAccepted(person=person, question=id)
            case "unknown":
                return CandidateAnswer(person=person, question=id, marks=_mark_possibility(question, normalised))
            case _:
                return self._parse_opinion(question, answer)

    def _parse_opinion(self, question: Question, answer: str) -> CandidateAnswer:
        """Read an answer as the choice of a listed candidate, or else as new candidates separated by commas."""
        person = question.person
        id = question.id
        normalised = answer.strip().casefold()
        issues = [issue for issue in self.issues if issue.name == question.issue]
        listed = [candidate for issue in issues for candidate in issue.candidates]
        if normalised in {candidate.label.casefold() for candidate in listed}:
            marks = tuple(self._resolve_marks(f"{question.issue}: {normalised}"))
            return CandidateAnswer(person=person, question=id, marks=marks)

        labels = [part.strip()[:100] for part in answer.split(",")]
        named = tuple(Candidate(id=label.lower(), label=label) for label in labels if label)
        marks = tuple(Mark(issue=question.issue, candidate=candidate.id, says="chosen") for candidate in named)
        return CandidateAnswer(person=person, question=id, marks=marks, proposed={question.issue: named})

    def _find_option(self, name: str) -> Option | None:
        """Return the first option with this ID or label, or None.

        The mediator's proposal is the last option, so a label that it shares names the listed one.
        """
        wanted = name.strip().casefold()
        for option in self.options:
            if wanted in (option.id, format_option(option, self.issues).casefold()):
                return option
        return None

    def _resolve_marks(self, name: str) -> list[Mark]:
        """Return the marks that choose the option or the candidate with this ID or label.

        Raises:
            RequestError: The name is unknown or ambiguous (422).
        """
        option = self._find_option(name)
        if option and option.wording:
            return [Mark(issue=MEDIATED, candidate=option.id, says="chosen")]
        if option:
            return [
                Mark(issue=choice.issue, candidate=candidate.id, says="chosen")
                for choice in option.choices
                for candidate in choice.candidates
            ]

        listed = [(issue.name, candidate) for issue in self.issues for candidate in issue.candidates]
        found = []
        for issue, candidate in listed:
            aliases = (candidate.id, candidate.label, candidate.original.label, f"{issue}: {candidate.label}")
            if name.strip().casefold() in map(str.casefold, aliases):
                found.append(Mark(issue=issue, candidate=candidate.id, says="chosen"))

        if len(found) != 1:
            names = "; ".join(f"{issue}: {candidate.label}" for issue, candidate in listed[:20])
            what_to_do = f"Give an option's id, or one of: {names}." if names else "Wait until the twins have proposed."
            raise RequestError(f"{name!r} names {len(found) or 'no'} options of this room.", 422, what_to_do)
        return found


def format_refusal(part: QuestionPart) -> str:
    """Return the answer that rules out one of several parts of a question."""
    return f"not {part.label}"[:300].strip()


def _mark_possibility(question: Question, answer: str) -> tuple[Mark, ...]:
    """Convert an answer to "Is this possible for you?" into marks on the parts that it concerns."""
    if answer == SKIP:
        refusals = (Mark(issue=part.issue, candidate=part.candidate, says="scored", score=0) for part in question.parts)
        return (*_mark_possibility(question, YES), *refusals)

    says = "fine" if answer == YES else "impossible"
    if not question.parts:
        return (Mark(issue=question.issue, candidate=question.candidate, says=says),)
    return tuple(
        Mark(issue=part.issue, candidate=part.candidate, says=says, evidence=part.evidence)
        for part in question.parts
        if answer in (YES, NO, format_refusal(part).casefold())
    )


def apply_submissions(config: RoomConfig, submissions: Iterable[Submission]) -> RoomConfig:
    """Return the configuration after these submissions. One that lost a race and no longer applies has no effect."""
    joins: list[Joined] = []  # applied together, because each change of the participants rebuilds the proposal
    for submission in submissions:
        if isinstance(submission, Joined):
            joins.append(submission)
        elif isinstance(submission, _ConfigChange):
            config = _apply_change(_apply_joins(config, joins), submission)
            joins = []
        elif isinstance(submission, GuestsAdmitted):
            config = config.replace(proposal=config.proposal.replace(admits_guests=True))
    return _apply_joins(config, joins)


def _apply_joins(config: RoomConfig, joins: Sequence[Joined]) -> RoomConfig:
    """Return the configuration with these newcomers seated, as far as there are seats."""
    if not joins:
        return config

    people = set(config.proposal.participants)
    optional = set(config.optional)
    seats = _count_seats(config)
    names = dict(config.names)

    for join in joins:
        if join.person in people or len(people) >= seats:
            continue
        names[join.person] = join.name
        people.add(join.person)
        if join.optional and join.person not in config.removed:  # which would end their vetoes of times
            optional.add(join.person)

    removed = [person for person in config.removed if person not in people]
    joined = config.replace(names=names, removed=removed)
    return _set_participants(joined, people, optional)


def _count_seats(config: RoomConfig) -> int:
    """Return the most participants that a room can have.

    They are fewer if a task was offered to everybody, since it is offered to each newcomer too.
    """
    if any(len(task.candidates) == len(config.proposal.participants) for task in config.proposal.tasks):
        return MAX_ASSIGNEES
    return MAX_PARTICIPANTS


def _apply_change(config: RoomConfig, change: _ConfigChange) -> RoomConfig:
    """Return the configuration after one change of its issues, its waiting or its people."""
    people = set(config.proposal.participants)
    optional = set(config.optional)
    match change:
        case IssuesReviewed(issues=issues, is_reversal=True):
            return config.replace(proposal=config.proposal.with_issues(issues))
        case IssuesReviewed(issues=issues):
            return config.apply_review(issues)
        case GroupSizeChanged(expected=expected):
            return config.replace(expected=expected, wait_for_people=True)
        case DeadlineChanged() | Reopened(stays_open=True):
            return config.replace(wait_for_people=True)
        case AttendanceChanged(kind="optional", person=person) if person in people:
            return _set_participants(config, people, optional | {person})
        case AttendanceChanged(kind="required", person=person) if person in people:
            return _set_participants(config, people, optional - {person})
        case Left(person=person) | Removed(person=person) if config.proposal.participants != (person,):
            return _apply_departure(config, change)
        case _:
            return config


def _apply_departure(config: RoomConfig, departure: Left | Removed) -> RoomConfig:
    """Return the configuration without a person, keeping their vetoes if they were merely removed.

    Somebody who was removed can still leave, or have their vetoes discarded.
    """
    person = departure.person
    people = set(config.proposal.participants)
    if person not in config.veto_holders:
        return config

    removed = set(config.removed)
    optional = set(config.optional)
    if isinstance(departure, Removed) and not departure.discards_vetoes:
        return _set_participants(config, people - {person}, optional).replace(removed=sorted(removed | {person}))
    if isinstance(departure, Removed):
        config = config.replace(discarded=sorted({*config.discarded, person}))
    return _set_participants(config, people - {person}, optional - {person}).replace(removed=sorted(removed - {person}))


def check_can_join(config: RoomConfig) -> None:
    """Raise RequestError (409) if the room has no free seat."""
    limit = _count_seats(config)
    if len(config.proposal.participants) >= limit:
        raise RequestError(f"This room is full: it takes {limit} people.", 409, "Ask its organiser for a seat.")


def has_expected_size(config: RoomConfig) -> bool:
    """Return whether the room has as many voters as it expects, so that a further seat needs approval."""
    return config.expected is not None and len(config.proposal.participants) >= config.expected


def can_leave(config: RoomConfig, person: str) -> bool:
    """Return False if no voter would be left, or one person whose preferences the result would reveal."""
    others = [other for other in config.proposal.participants if other != person]
    is_waiting_for_others = config.wait_for_people and others == [config.opened_by]
    return config.proposal.participants != (person,) and (len(others) > 1 or is_waiting_for_others)


def check_can_remove(config: RoomConfig, person: str) -> None:
    """Raise RequestError (409) if the room cannot do without the person."""
    if not can_leave(config, person):
        raise RequestError("Too few people would be left.", 409, "Add somebody first, or cancel the room.")


def _set_participants(config: RoomConfig, people: set[str], optional: set[str]) -> RoomConfig:
    """Return the configuration for these people, with its tasks, hours and quorum adjusted.

    A majority quorum stays a majority. Any other stays the same number, as far as there are voters.
    """
    before = config.proposal
    names = {person: config.names.get(person, person) for person in sorted(people)}
    issues = tuple(issue.regroup(before.participants, names) for issue in before.issues)
    hours = {person: limit for person, limit in before.hours.items() if person in people}
    may_miss = tuple(sorted(optional))
    proposal = before.replace(participants=tuple(names), names=names, issues=issues, hours=hours, optional=may_miss)

    is_majority = config.quorum == config.find_majority(before.participants) and not config.has_fixed_quorum
    quorum = len(people - optional) // 2 + 1 if is_majority else min(config.quorum, len(people))
    return config.replace(proposal=proposal, optional=may_miss, quorum=quorum)
