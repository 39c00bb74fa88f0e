"""A room's state, as a pure function of its events. Nothing here reads a store or a clock, or calls a parser.

A room consists of rounds: a submission leads to a new one. A round takes over the ballots of the one before.
"""

from bisect import bisect_right
from collections.abc import Iterable
from copy import copy
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Literal, assert_never

from negotiation.shared.candidates import fill_issues
from negotiation.shared.config_changes import apply_submissions
from negotiation.shared.consent import ConsentLog
from negotiation.shared.conversation import Conversation
from negotiation.shared.submissions import Submissions
from parley.context import ProjectContext
from parley.errors import LlmFailure
from parley.events.room import (
    ActionRecorded,
    BallotCast,
    BallotCounted,
    CandidatesParsed,
    ContextRead,
    DaysProposed,
    MessageWritten,
    NoteExtended,
    PassEnded,
    PassStarted,
    PersonAsked,
    PoolBuilt,
    PositionWritten,
    ProposalMade,
    ResultReached,
    RoomEvent,
    RoomOpened,
    RoomSummarised,
    RoundFailed,
    RoundStarted,
    Submitted,
    TwinAbsent,
    VerdictGiven,
)
from parley.issues import Issue
from parley.journal import StoredEvent
from parley.options import Candidate, Option
from parley.rooms.ballots import Absence, Ballot, CountedBallot
from parley.rooms.config import CloseReason, RoomConfig, RoomStatus
from parley.rooms.context_checks import apply_context
from parley.rooms.outcomes import Attendance, Awaited, Question
from parley.rooms.proposals import Verdict
from parley.rooms.question import RoomQuestion
from parley.rooms.results import Pool, Result
from parley.rooms.submissions import (
    CandidateAnswer,
    CloseRequested,
    IssuesReviewed,
    Removed,
    Reopened,
    RoomCancelled,
    Submission,
    Vote,
)

RoomPhase = Literal["understanding", "debate", "ballots", "recount", "done"]


@dataclass
class Round:
    """One count of a room. Mappings are by person ID.

    Attributes:
        number: The round number, from 1.
        input_version: The round includes the submissions up to this stream version.
        first_event: The stream version at which it began.
        context: The project context, if this round read it.
        days: What twins have proposed for open time issues, by issue name.
        parsed: The issues in which the parser completed added candidates.
        verdicts: In a debate, the latest that each twin has given.
        bases: What each twin was last asked, as a hash.
        asked: Whose twins were asked for a ballot in this very round.
        questions: What the round asked people, by question ID.
    """

    number: int = 1
    input_version: int = 0
    first_event: int = 1
    context: ProjectContext | None = None
    days: dict[str, dict[str, tuple[Candidate, ...]]] = field(default_factory=dict)
    parsed: tuple[Issue, ...] = ()
    ballots: dict[str, Ballot] = field(default_factory=dict)
    verdicts: dict[str, Verdict] = field(default_factory=dict)
    absences: dict[str, Absence] = field(default_factory=dict)
    bases: dict[str, str] = field(default_factory=dict)
    asked: set[str] = field(default_factory=set)
    pool: Pool | None = None
    counted: dict[str, CountedBallot] = field(default_factory=dict)
    questions: dict[str, Question] = field(default_factory=dict)
    failures: tuple[RoundFailed, ...] = ()
    result_event: StoredEvent[ResultReached] | None = None

    @property
    def options(self) -> list[Option]:
        """The options put to the vote; empty until the pool is built."""
        return list(self.pool.options) if self.pool else []

    @property
    def result(self) -> Result | None:
        """The round's result, or None if it has not reached one."""
        return self.result_event.event.result if self.result_event else None

    @property
    def closed_by(self) -> CloseReason | None:
        """Why the round closed the room, or None if it did not."""
        return self.result_event.event.closed_by if self.result_event else None

    def list_vetoers(self, option: Option) -> set[str]:
        """Return who vetoed an option. Without a ballot on it, a veto against a part counts."""
        ratings = {person: ballot.find_rating(option.id) for person, ballot in self.counted.items()}
        vetoers = {person for person, rating in ratings.items() if rating and rating.veto}
        for person, ballot in self.ballots.items():
            if ratings.get(person) is None and _vetoes_part(ballot, option):
                vetoers.add(person)
        return vetoers


class RoomHistory:
    """The rounds and submissions of a room, built from its events in stream order.

    Attributes:
        last: The latest event.
        status: Where the room is in its lifecycle.
        open_since: When it last became open. None while it is a draft.
        changed_version: The stream version of the latest input that can change the summary.
        summary_version: The stream version up to which the stored summary includes such input.
    """

    def __init__(self, events: Iterable[StoredEvent] = ()) -> None:
        self.events: list[StoredEvent] = []
        self.opening: RoomConfig | None = None
        self.rounds = [Round()]
        self.submissions: list[StoredEvent[Submitted]] = []
        self.last: StoredEvent | None = None
        self.status: RoomStatus = "draft"
        self.open_since: datetime | None = None
        self.changed_version = 0
        self.summary_version = 0
        self.consents = ConsentLog()
        self.conversation = Conversation()

        self._included: dict[int, Submissions] = {}  # both caches are by the number of submissions
        self._configs: dict[int, RoomConfig] = {}
        self._proposals: dict[int, RoomQuestion] = {}  # by the number of a complete round

        for stored in events:
            apply_event(self, stored)

    @property
    def version(self) -> int:
        """The stream version of the last event, or 0."""
        return self.last.version if self.last else 0

    @property
    def current(self) -> Round:
        """The latest round."""
        return self.rounds[-1]

    @property
    def completed_rounds(self) -> list[Round]:
        """The rounds that reached a result, oldest first."""
        return [record for record in self.rounds if record.result]

    @property
    def last_count(self) -> Round:
        """The latest round with a result, or else the current one. Readers may know only of the `published` one."""
        return next((record for record in reversed(self.rounds) if record.result), self.current)

    @property
    def closings(self) -> list[Round]:
        """The rounds that closed the room, oldest first. A cancellation is one."""
        return [record for record in self.rounds if record.closed_by]

    @property
    def decision(self) -> Round | None:
        """The round that last closed the room. It holds while the room is reopened."""
        return next((record for record in reversed(self.rounds) if record.closed_by), None)

    @property
    def has_result(self) -> bool:
        """Whether the room last closed with a winner."""
        decision = self.decision
        return decision is not None and decision.result is not None and decision.result.winner is not None

    @property
    def is_under_review(self) -> bool:
        """Whether it is a plan that was neither put to the people nor ever adopted, and so notifies nobody."""
        is_adopted = any(closing.result and closing.result.winner for closing in self.closings)
        return self.get_config().is_under_review and not is_adopted

    @property
    def closed_by(self) -> CloseReason | None:
        """Why the room is closed, or None if it is not."""
        return self.current.closed_by if self.status == "closed" else None

    @property
    def has_new_submissions(self) -> bool:
        """Whether a submission calls for another round. A comment does not, nor any in a draft or a closed room."""
        return bool(self.list_new_submissions())

    @property
    def is_cancelled(self) -> bool:
        """Whether a cancellation has been submitted."""
        return self.status == "cancelled"

    @property
    def waiting_for(self) -> Awaited | None:
        """What the latest count of an open room lacked, apart from people's answers."""
        result = self.last_count.result
        return result.waiting_for if result and self.status == "open" else None

    def find_llm_failure(self) -> LlmFailure | None:
        """Return why the current round lacks an answer of the LLM. An outage comes first."""
        failures = {ballot.llm_failure for ballot in self.current.ballots.values()}
        if "unavailable" in failures:
            return "unavailable"
        return "failed" if "failed" in failures else None

    @property
    def is_settled(self) -> bool:
        """Whether the room has nothing to count: it is a draft, or its latest result covers all submissions."""
        return self.status == "draft" or (self.current.result is not None and not self.has_new_submissions)

    @property
    def has_stale_summary(self) -> bool:
        """Whether the room has a result, and input that its summary lacks. The query `listed_rooms` asks the same."""
        return self.current.result is not None and self.changed_version > self.summary_version

    @property
    def phase(self) -> RoomPhase:
        """The step that the room is at: "understanding" for a draft, a debate, a first or later count, or "done"."""
        if self.status == "draft":
            return "understanding"
        if self.is_settled:
            return "done"

        if self.get_config().has_debate:
            return "debate"
        return "recount" if self.completed_rounds else "ballots"

    @property
    def is_secret(self) -> bool:
        """Whether the room is a secret poll."""
        return self._get_opening().is_secret

    def is_withheld(self, record: Round) -> bool:
        """Return whether a round's count is kept from every reader: a secret poll shows only those that close it."""
        return self.is_secret and record.closed_by is None

    @property
    def published(self) -> Round | None:
        """The latest complete round, unless the room is a secret poll that is open."""
        if self.is_secret:
            return self.current if self.current.closed_by and self.status != "open" else None
        return self.last_count if self.last_count.result else None

    def list_since_closing[Selected](self, kind: type[Selected]) -> list[Selected]:
        """Return the submissions of one type since the room last closed, or all if it never has. Oldest first."""
        counted = self._count_submissions(self.decision) if self.decision else 0
        later = (stored.event.submission for stored in self.submissions[counted:])
        return [submission for submission in later if isinstance(submission, kind)]

    def list_submitted(self, person: str | None, kind: str) -> list[StoredEvent[Submitted]]:
        """Return the events of one kind of submission by a person, or about the whole room if None. Oldest first."""
        own = (stored for stored in self.submissions if stored.event.submission.person == person)
        return [stored for stored in own if stored.event.submission.kind == kind]

    def list_late_removals(self) -> list[Removed]:
        """Return the removals of people whom a closed room still counted, unless they are back."""
        if self.status != "closed":
            return []
        gone = set(self.get_config(self.current).veto_holders).difference(self.get_config().question.participants)
        return [removal for removal in self.list_since_closing(Removed) if removal.person in gone]

    def find_record(self, version: int) -> Round:
        """Return the round in which the event with this stream version occurred."""
        return self.rounds[bisect_right(self.rounds, version, key=lambda record: record.first_event) - 1]

    def get_option(self, id: str, record: Round) -> Option:
        """Return an option of a round, or else of the latest one before it that had this ID."""
        latest_first = reversed(self.rounds[: record.number])
        return next(option for earlier in latest_first for option in earlier.options if option.id == id)

    def get_submissions(self, record: Round | None = None) -> Submissions:
        """Return the submissions that a round includes, or all if None."""
        count = self._count_submissions(record)
        if count not in self._included:
            by_id = {str(stored.id): stored.event.submission for stored in self.submissions[:count]}
            self._included[count] = Submissions(by_id, self.consents)
        return self._included[count]

    def get_config(self, record: Round | None = None) -> RoomConfig:
        """Return the configuration with its corrections and participants as of a round, or the latest if None."""
        count = self._count_submissions(record)
        if count not in self._configs:
            known = max((cached for cached in self._configs if cached < count), default=0)
            later = (stored.event.submission for stored in self.submissions[known:count])
            self._configs[count] = apply_submissions(self._configs.get(known) or self._get_opening(), later)

        config = self._configs[count]
        context = self.get_context(record)
        if context is config.question.project_context:
            return config
        self._configs[count] = config.replace(question=config.question.with_context(context))
        return self._configs[count]

    def get_context(self, record: Round | None = None) -> ProjectContext:
        """Return the project context as it was last read up to a round, or in any round if None."""
        context = self._get_opening().question.project_context
        for earlier in self.rounds[: (record or self.current).number]:
            context = earlier.context or context
        return context

    def build_proposal(self, record: Round) -> RoomQuestion:
        """Build the question that a round votes on: all candidates, less those that the project's context rules out."""
        if record.result is None:
            return apply_context(self.merge_candidates(record))
        if record.number not in self._proposals:
            self._proposals[record.number] = apply_context(self.merge_candidates(record))
        return self._proposals[record.number]

    def merge_candidates(self, record: Round) -> RoomQuestion:
        """Build a round's question, with every candidate that twins and people had added."""
        merged = self.merge_unparsed_candidates(record)
        if not record.parsed:
            return merged

        parsed = {(issue.name, candidate.id): candidate for issue in record.parsed for candidate in issue.candidates}
        issues = []
        for issue in merged.issues:
            candidates = [parsed.get((issue.name, candidate.id), candidate) for candidate in issue.candidates]
            issues.append(issue.with_candidates(candidates))
        return merged.with_issues(issues)

    def merge_unparsed_candidates(self, record: Round) -> RoomQuestion:
        """Build a round's question with all added candidates as they were proposed, without parsed times or prices."""
        end = record.result_event.version if record.result_event else self.version
        added = [*record.days.values(), *self.conversation.list_proposed(record.input_version, end)]
        submissions = self.get_submissions(record).values()
        added += [submission.proposed for submission in submissions if isinstance(submission, Vote | CandidateAnswer)]
        return fill_issues(self.get_config(record).question, added)

    def find_lost_candidates(self, record: Round) -> dict[str, str]:
        """Return the labels, by ID, of a round's candidates that a withdrawal has taken off the ballot since."""
        if not self.conversation.has_hidden_since(record.input_version):
            return {}

        now = self.merge_unparsed_candidates(Round(record.number, self.version, days=record.days))
        kept = {candidate.id for issue in now.issues for candidate in issue.candidates}
        if record.closed_by and record.result and record.result.winner:
            kept.update(id for _, id in record.result.winner.parts)

        then = self.merge_candidates(record)
        candidates = [candidate for issue in then.issues for candidate in issue.candidates]
        return {candidate.id: candidate.label for candidate in candidates if candidate.id not in kept}

    def find_question(self, id: str) -> Question | None:
        """Return the question with this ID as it was last asked, or None if no round asked it."""
        return next((record.questions[id] for record in reversed(self.rounds) if id in record.questions), None)

    def list_open_questions(self, person: str | None = None) -> list[Question]:
        """Return one person's or all unanswered questions from the latest complete round."""
        over = {*self.get_submissions().answered_questions, *self.list_hidden_questions()}
        seated = set(self.get_config().question.participants)
        lost = self.find_lost_candidates(self.last_count)

        asked = list(self.last_count.questions.values())
        if self.last_count.closed_by:  # Up to 0.3, a closing kept other questions too.
            asked = [question for question in asked if question.is_about_limit]
        standing = (question for question in asked if question.person in seated and not _names_any(question, lost))
        return [question for question in standing if person in (None, question.person) and question.id not in over]

    def list_hidden_questions(self) -> set[str]:
        """Return the IDs of the questions that are hidden, or that quote a hidden proposal which was not adopted."""
        hidden = self.conversation.list_hidden_texts()
        if not hidden:
            return set()

        hidden -= {closing.result.winner.id for closing in self.closings if closing.result and closing.result.winner}
        found = set()
        for record in self.rounds:
            for id, question in record.questions.items():
                if id in hidden or any(part.candidate in hidden for part in question.parts):
                    found.add(id)
        return found

    def find_accepted(self, record: Round) -> Attendance | None:
        """Return the best attended option that the organiser has accepted by a round, as it was offered to them.

        It lapses when they correct the issues, or reopen the room to wait for more answers.
        """
        for stored in reversed(self.submissions[: self._count_submissions(record)]):
            match stored.event.submission:
                case CloseRequested(accept=str(option)):
                    return self._find_offer(option, stored.version)
                case IssuesReviewed(issues=[_, *_]) | Reopened(stays_open=True):
                    return None
                case _:
                    continue
        return None

    def list_new_submissions(self) -> list[Submission]:
        """Return the submissions since the current round began, without comments. A draft or closed room has none."""
        result = self.current.result
        if self.status in ("draft", "closed") or (result is not None and result.outcome == "cancelled"):
            return []
        new = (stored.event.submission for stored in self.submissions[self._count_submissions(self.current) :])
        return [submission for submission in new if submission.kind != "comment"]

    def preview_result(self, event: ResultReached, at: datetime) -> "RoomHistory":
        """Return the room as it will be once its current round has this result. It is only for reading."""
        assert self.last is not None
        stored = self.last.with_event(event).replace(occurred_at=at).narrow(ResultReached)
        questions = {question.id: question for question in event.result.questions}

        later = copy(self)
        later.rounds = [*self.rounds[:-1], replace(self.current, result_event=stored, questions=questions)]
        later.last = stored
        later._proposals = dict(self._proposals)  # noqa: SLF001
        _advance_status(later, stored)
        return later

    def hide_words_as_in(self, later: "RoomHistory") -> None:
        """Hide, in this earlier state of a room, the words that have been hidden or replaced by a `later` one."""
        for then, now in zip(self.conversation.contributions, later.conversation.contributions, strict=False):
            then.hidden_at = now.hidden_at
            then.withdrawal = now.withdrawal

        standing = {message.id for message in later.conversation.list_messages()}
        for then in self.conversation.messages:
            if then.content.id not in standing and not then.content.proposed:
                then.hidden_at = then.hidden_at or later.version

    def _find_offer(self, option: str, before_version: int) -> Attendance | None:
        """Return an option's attendance as the last result before a stream version offered it, or None."""
        for record in reversed(self.rounds):
            stored = record.result_event
            if stored and stored.version < before_version:
                return next((offer for offer in stored.event.result.best_attended if offer.option == option), None)
        return None

    def _get_opening(self) -> RoomConfig:
        """Return the configuration with which the room opened. Raises LookupError if it has not."""
        if self.opening is None:
            raise LookupError("the room has not been opened")
        return self.opening

    def _count_submissions(self, record: Round | None) -> int:
        """Count the submissions that a round includes, or all if None."""
        if record is None:
            return len(self.submissions)
        return bisect_right(self.submissions, record.input_version, key=lambda stored: stored.version)


def apply_event(history: RoomHistory, stored: StoredEvent) -> None:
    """Advance a room's state by the next event of its stream."""
    history.events.append(stored)
    history.last = stored
    history.consents.record(stored)
    history.conversation.record(stored)

    event = stored.event
    record = history.current
    if not isinstance(event, RoomEvent):  # it has been erased
        return

    _advance_status(history, stored)
    _track_summary(history, stored)

    match event:
        case RoomOpened(config=config):
            history.opening = config
        case ContextRead(context=context):
            record.context = context
        case DaysProposed(person=person, candidates=candidates):
            record.days[person] = candidates
        case CandidatesParsed(issues=issues):
            record.parsed = issues
        case BallotCast(ballot=ballot, basis=basis):
            record.ballots[ballot.person] = ballot
            record.bases[ballot.person] = basis
            record.absences.pop(ballot.person, None)
            record.asked.add(ballot.person)
        case TwinAbsent(absence=absence, basis=basis):
            record.absences[absence.person] = absence
            record.bases[absence.person] = basis
            record.ballots.pop(absence.person, None)
            record.asked.add(absence.person)
        case VerdictGiven(verdict=verdict):
            record.verdicts[verdict.person] = verdict
        case PassStarted() | NoteExtended() | ProposalMade() | PersonAsked() | PassEnded():
            pass  # `negotiation.debate.state` reads them
        case PoolBuilt(pool=pool):
            record.pool = pool
        case BallotCounted(ballot=ballot) if ballot.ratings:
            record.counted[ballot.person] = ballot
        case BallotCounted(ballot=ballot):
            record.counted.pop(ballot.person, None)
        case RoundFailed():
            record.failures += (event,)
        case ResultReached(result=result):
            record.result_event = stored.narrow(ResultReached)
            record.questions |= {question.id: question for question in result.questions}
        case PositionWritten() | MessageWritten():
            pass  # the conversation has them
        case ActionRecorded() | RoomSummarised():
            pass
        case Submitted():
            history.submissions.append(stored.narrow(Submitted))
        case RoundStarted():
            history.rounds.append(_begin_round(history, event, stored.version))
        case _:
            assert_never(event)


def _advance_status(history: RoomHistory, stored: StoredEvent) -> None:
    """Open, close or cancel the room if the event does so."""
    match history.status, stored.event:
        case "draft", RoomOpened(config=RoomConfig(confirm=False)) | Submitted(submission=IssuesReviewed()):
            history.status = "open"
            history.open_since = stored.occurred_at
        case "closed", Submitted(submission=Reopened()):
            history.status = "open"
            history.open_since = stored.occurred_at
        case "open", ResultReached(closed_by=str()):
            history.status = "closed"
        case _, Submitted(submission=RoomCancelled()):
            history.status = "cancelled"


def _track_summary(history: RoomHistory, stored: StoredEvent) -> None:
    """Note the version of an event that brings a summary, or that makes the stored one out of date."""
    match stored.event:
        case ResultReached(summary=summary) | RoomSummarised(summary=summary) if summary:
            history.summary_version = summary.version
        case Submitted(submission=submission) if submission.kind != "comment":
            history.changed_version = stored.version


def _names_any(question: Question, labels: dict[str, str]) -> bool:
    """Return whether a question mentions any of the candidates whose `labels` are given by ID."""
    ids = {question.candidate, *(part.candidate for part in question.parts)}
    return any(id in ids or label in question.answers for id, label in labels.items())


def _begin_round(history: RoomHistory, event: RoundStarted, first_event: int) -> Round:
    """Build a new round that takes over the last one's options, and the ballots of those who are still seated."""
    last = history.current
    record = Round(event.number, event.input_version, first_event, parsed=last.parsed, pool=last.pool)

    seated = set(history.get_config(record).question.participants)
    record.ballots = {person: ballot for person, ballot in last.ballots.items() if person in seated}
    record.absences = {person: absence for person, absence in last.absences.items() if person in seated}
    record.verdicts = dict(last.verdicts)
    record.days = dict(last.days)
    record.bases = dict(last.bases)
    record.counted = dict(last.counted)
    return record


def _vetoes_part(ballot: Ballot, option: Option) -> bool:
    """Return whether a ballot vetoes any candidate of an option."""
    for issue in ballot.ratings:
        if any(rating.veto and (issue.issue, rating.option) in option.parts for rating in issue.ratings):
            return True
    return False
