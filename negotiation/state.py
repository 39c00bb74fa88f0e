"""A room's state, as a pure function of its events. Nothing here reads a store or a clock, or calls a parser.

A room consists of rounds: a submission leads to a new one. Within a round, each version of the proposal has its own
positions, pool and ballots.
"""

from bisect import bisect_right
from collections.abc import Collection, Iterable
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Literal, assert_never

from negotiation.options.amendments import add_candidates, add_terms, list_amendable
from negotiation.options.candidates import fill_open_issues
from negotiation.people.consent import ConsentLog
from negotiation.people.participation import apply_submissions
from negotiation.people.submissions import Submissions
from parley.ballots import (
    Absence,
    Ballot,
    CountedBallot,
    Move,
    ProposalVersion,
    Rating,
    SealedCandidates,
    TwinPhase,
)
from parley.context import ProjectContext
from parley.context_checks import apply_context, fill_shortlists
from parley.errors import LlmFailure
from parley.events.room import (
    ActionRecorded,
    BallotCast,
    BallotCounted,
    BallotsUnsealed,
    CandidatesParsed,
    CandidatesProposed,
    ContextRead,
    DebateEnded,
    MoveMade,
    PlanAdvised,
    PoolBuilt,
    ProposalAmended,
    RecordWritten,
    ResultReached,
    RoomEvent,
    RoomOpened,
    RoundFailed,
    RoundStarted,
    SlateDrafted,
    Submitted,
    SupersessionConfirmed,
    TurnTaken,
    TwinAbsent,
    VotesTallied,
)
from parley.journal import Episode
from parley.messages import Message, Withdrawal
from parley.options import Option
from parley.outcomes import Attendance, Awaited, Question
from parley.proposals import Proposal
from parley.questions import Issue
from parley.results import Result
from parley.rooms.config import RoomConfig
from parley.rooms.lifecycle import CloseReason, RoomStatus
from parley.rooms.pool import Pool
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

RoomPhase = Literal["understanding", "positions", "ballots", "debate", "ratify", "done", "recount"]

MAX_ANSWERED_COMMENTS = 5
"""This many of a person's comments start a round, which costs LLM calls. Twins read later ones at the next count."""


@dataclass
class RoundRecord:
    """What has happened in one round. Twins' answers are by person ID, in the order of their arrival.

    Positions, pool and ballots are those of the proposal's latest version.

    Attributes:
        number: The round number, from 1.
        input_version: The round includes the submissions up to this stream version.
        first_event: The stream version at which the round, or its latest version, began.
        is_incremental: It took over the candidates and the debate of the round before.
        is_afresh: It repeats nothing that was said in earlier rounds.
        earlier: The round as it stood at the end of each earlier version.
        context: The project context, if this round read it.
        parsed: The issues in which the parser completed added candidates.
        absences: By phase and person.
        moves: The debate on all versions, with the names of secret speakers.
        versions: How the debate changed the proposal, oldest first.
        questions: What the round asked people, by question ID.
        written: What an LLM wrote for the decision record, after the round had closed the room.
    """

    number: int = 1
    input_version: int = 0
    first_event: int = 1
    is_incremental: bool = False
    is_afresh: bool = False
    earlier: list["RoundRecord"] = field(default_factory=list)
    context: ProjectContext | None = None
    confirmations: tuple[SupersessionConfirmed, ...] = ()

    candidates: dict[str, SealedCandidates] = field(default_factory=dict)
    slate: SlateDrafted | None = None
    parsed: tuple[Issue, ...] = ()
    positions: dict[str, Ballot] = field(default_factory=dict)
    pool: Pool | None = None
    counted: dict[str, CountedBallot] = field(default_factory=dict)
    is_unsealed: bool = False
    absences: dict[tuple[TwinPhase, str], Absence] = field(default_factory=dict)

    moves: tuple[Move, ...] = ()
    turns: tuple[TurnTaken, ...] = ()
    is_debated: bool = False
    versions: tuple[ProposalVersion, ...] = ()

    questions: dict[str, Question] = field(default_factory=dict)
    failures: tuple[RoundFailed, ...] = ()
    advised: PlanAdvised | None = None
    tally: Result | None = None
    verdict_episode: Episode[ResultReached] | None = None
    written: RecordWritten | None = None
    written_at: int = 0  # a stream version

    @property
    def version(self) -> int:
        """The number of the proposal's current version, from 1."""
        return len(self.versions) + 1

    @property
    def changes(self) -> list[Move]:
        """The moves that make up the current version."""
        return [move for version in self.versions for move in version.changes]

    @property
    def options(self) -> list[Option]:
        """The options put to the vote; empty until the pool is built."""
        return list(self.pool.options) if self.pool else []

    @property
    def verdict(self) -> Result | None:
        """The round's verdict, or None if it has not reached one."""
        return self.verdict_episode.event.verdict if self.verdict_episode else None

    @property
    def closed_by(self) -> CloseReason | None:
        """Why the round closed the room, or None if it did not."""
        return self.verdict_episode.event.closed_by if self.verdict_episode else None

    @property
    def phase(self) -> RoomPhase:
        """How far the round has come."""
        if self.verdict:
            return "done"
        if self.tally:
            return "ratify"
        if self.is_unsealed:
            return "debate"
        return "ballots" if self.pool else "positions"

    def list_answers(self, person: str) -> list[SealedCandidates | Ballot | CountedBallot]:
        """Return what a person's twin sent, on all versions of the proposal."""
        answers: list[SealedCandidates | Ballot | CountedBallot | None] = [self.candidates.get(person)]
        for record in (*self.earlier, self):
            answers += [record.positions.get(person), record.counted.get(person)]
        return [answer for answer in answers if answer is not None]

    def list_vetoers(self, option: Option) -> set[str]:
        """Return who vetoed an option. Without a ballot on it, a veto against a part counts."""
        ratings = {who: ballot.find_rating(option.id) for who, ballot in self.counted.items()}
        vetoers = {who for who, rating in ratings.items() if rating and rating.veto}
        for who, position in self.positions.items():
            if ratings.get(who) is None and _vetoes_part(position, option):
                vetoers.add(who)
        return vetoers


class RoomHistory:
    """The rounds and submissions of a room, built from its events in stream order.

    Attributes:
        last: The latest event.
        status: Where the room is in its lifecycle.
        open_since: When it last became open. None while it is a draft.
        said_at: The stream version at which each move and comment was first made, by its ID.
    """

    def __init__(self, episodes: Iterable[Episode] = ()) -> None:
        self.opening: RoomConfig | None = None
        self.rounds = [RoundRecord()]
        self.submissions: list[Episode[Submitted]] = []
        self.last: Episode | None = None
        self.status: RoomStatus = "draft"
        self.open_since: datetime | None = None
        self.consents = ConsentLog()
        self.said_at: dict[str, int] = {}
        self._included: dict[int, Submissions] = {}  # both caches are by the number of submissions
        self._configs: dict[int, RoomConfig] = {}
        self._proposals: dict[int, Proposal] = {}  # by the number of a complete round
        for episode in episodes:
            apply_event(self, episode)

    @property
    def version(self) -> int:
        """The stream version of the last event, or 0."""
        return self.last.version if self.last else 0

    @property
    def current(self) -> RoundRecord:
        """The latest round."""
        return self.rounds[-1]

    @property
    def ballot_records(self) -> list[RoundRecord]:
        """One record for each version of each round, oldest first."""
        return [each for record in self.rounds for each in (*record.earlier, record)]

    @property
    def completed_rounds(self) -> list[RoundRecord]:
        """The rounds that reached a verdict, oldest first."""
        return [record for record in self.rounds if record.verdict]

    @property
    def last_count(self) -> RoundRecord:
        """The latest round with a verdict, or else the current one. Readers may know only of the `published` one."""
        return next((record for record in reversed(self.rounds) if record.verdict), self.current)

    @property
    def closings(self) -> list[RoundRecord]:
        """The rounds that closed the room, oldest first. A cancellation is one."""
        return [record for record in self.rounds if record.closed_by]

    @property
    def decision(self) -> RoundRecord | None:
        """The round that last closed the room. It holds while the room is reopened."""
        return next((record for record in reversed(self.rounds) if record.closed_by), None)

    @property
    def has_result(self) -> bool:
        """Whether the room last closed with a winner."""
        decision = self.decision
        return decision is not None and decision.verdict is not None and decision.verdict.winner is not None

    @property
    def closed_by(self) -> CloseReason | None:
        """Why the room is closed, or None if it is not."""
        return self.current.closed_by if self.status == "closed" else None

    @property
    def has_new_submissions(self) -> bool:
        """Whether a submission calls for another round. In a draft or a closed room, none does."""
        return self.has_uncounted_input or any(map(self._awaits_reply, self._list_new_submissions()))

    @property
    def has_uncounted_input(self) -> bool:
        """Whether a new submission must be counted before the room may close. A comment need not."""
        return any(map(self._is_input, self._list_new_submissions()))

    @property
    def awaits_record(self) -> bool:
        """Whether the room has closed, and an LLM has yet to write its part of the decision record."""
        closing = self.current.verdict_episode if self.status == "closed" else None
        return closing is not None and closing.event.awaits_record and self.current.written is None

    @property
    def is_cancelled(self) -> bool:
        """Whether a cancellation has been submitted."""
        return self.status == "cancelled"

    @property
    def waiting_for(self) -> Awaited | None:
        """What the latest count of an open room lacked, apart from people's answers."""
        verdict = self.last_count.verdict
        return verdict.waiting_for if verdict and self.status == "open" else None

    def find_llm_failure(self) -> LlmFailure | None:
        """Return why the current round lacks an answer of the LLM. An outage comes first."""
        record = self.current
        answers = (*record.candidates.values(), record.slate, *record.positions.values(), self.get_context())
        failures = {each.llm_failure for each in answers if each}
        if "unavailable" in failures or any(turn.met_outage for turn in record.turns):
            return "unavailable"
        return "failed" if "failed" in failures else None

    @property
    def is_settled(self) -> bool:
        """Whether the room has nothing to count: it is a draft, or its latest verdict covers all submissions."""
        return self.status == "draft" or (self.current.verdict is not None and not self.has_new_submissions)

    @property
    def phase(self) -> RoomPhase:
        """What the room is doing."""
        if self.status == "draft":
            return "understanding"
        if self.completed_rounds and not self.is_settled:
            return "recount"
        return "positions" if self.has_new_submissions else self.current.phase

    @property
    def is_secret(self) -> bool:
        """Whether the room is a secret poll."""
        return self._get_opening().is_secret

    def is_withheld(self, record: RoundRecord) -> bool:
        """Return whether a round's count is kept from every reader: a secret poll shows only those that close it."""
        return self.is_secret and record.closed_by is None

    @property
    def published(self) -> RoundRecord | None:
        """The latest complete round, unless the room is a secret poll that is open."""
        if self.is_secret:
            return self.current if self.current.closed_by and self.status != "open" else None
        return self.last_count if self.last_count.verdict else None

    def awaits_acceptance(self, record: RoundRecord) -> bool:
        """Return whether the room is about a plan that only twins have reviewed, as of a round."""
        config = self.get_config(record)
        is_review = config.proposal.plan is not None and not config.wait_for_people
        return is_review and not self.get_submissions(record).select(CloseRequested)

    def list_since_closing[Selected](self, kind: type[Selected]) -> list[Selected]:
        """Return the submissions of one type since the room last closed, or all if it never has. Oldest first."""
        counted = self._count_submissions(self.decision) if self.decision else 0
        later = (each.event.submission for each in self.submissions[counted:])
        return [each for each in later if isinstance(each, kind)]

    def list_late_removals(self) -> list[Removed]:
        """Return the removals of people whom a closed room still counted, unless they are back."""
        if self.status != "closed":
            return []
        gone = set(self.get_config(self.current).veto_holders).difference(self.get_config().proposal.participants)
        return [each for each in self.list_since_closing(Removed) if each.person in gone]

    def find_record(self, version: int) -> RoundRecord:
        """Return the round, at its version of the proposal, in which the event with this stream version occurred."""
        for latest in reversed(self.rounds):
            for record in reversed((*latest.earlier, latest)):
                if record.number == latest.number and record.first_event <= version:
                    return record
        raise ValueError(f"{version} is not a stream version")

    def get_option(self, id: str, record: RoundRecord) -> Option:
        """Return an option of a round, or else of the latest one before it that had this ID."""
        return next(each for one in reversed(self.rounds[: record.number]) for each in one.options if each.id == id)

    def get_submissions(self, record: RoundRecord | None = None) -> Submissions:
        """Return the submissions that a round includes, or all if None."""
        count = self._count_submissions(record)
        if count not in self._included:
            by_id = {str(each.id): each.event.submission for each in self.submissions[:count]}
            self._included[count] = Submissions(by_id, self.consents)
        return self._included[count]

    def get_config(self, record: RoundRecord | None = None) -> RoomConfig:
        """Return the configuration with its corrections and participants as of a round, or the latest if None."""
        count = self._count_submissions(record)
        if count not in self._configs:
            submissions = (each.event.submission for each in self.submissions[:count])
            self._configs[count] = apply_submissions(self._get_opening(), submissions)
        config, context = self._configs[count], self.get_context(record)
        if context == config.proposal.project_context:
            return config
        return config.replace(proposal=config.proposal.with_context(context))

    def get_context(self, record: RoundRecord | None = None) -> ProjectContext:
        """Return the project context as it was last read up to a round, or in any round if None."""
        context, confirmations = self._get_opening().proposal.project_context, list[SupersessionConfirmed]()
        for each in self.rounds[: (record or self.current).number]:
            context = each.context or context
            confirmations += each.confirmations
        for answer in confirmations:
            context = context.confirm(answer.decision, answer.item, replaces=answer.replaces)
        return context

    def build_proposal(self, record: RoundRecord) -> Proposal:
        """Build what a round votes on: the latest version, without what the context or a claim rules out."""
        if record.verdict and record.number in self._proposals:
            return self._proposals[record.number]
        allowed = add_terms(apply_context(self.merge_candidates(record)), record.changes)
        proposal = allowed.replace(version=record.version)
        if record.verdict:
            self._proposals[record.number] = proposal
        return proposal

    def merge_candidates(self, record: RoundRecord) -> Proposal:
        """Build a round's proposal, with every candidate that twins, the mediator and people have added."""
        merged = self.merge_unparsed_candidates(record)
        parsed = {issue.name: issue for issue in record.parsed}
        return merged.with_issues(parsed.get(issue.name, issue) for issue in merged.issues)

    def merge_unparsed_candidates(self, record: RoundRecord) -> Proposal:
        """Like `merge_candidates`, but with the added candidates exactly as they were proposed."""
        asked = self.get_config(record).proposal
        by_twins = [each.candidates for each in (*record.candidates.values(), record.slate) if each]
        submissions = self.get_submissions(record).values()
        by_people = [each.proposed for each in submissions if isinstance(each, Vote | CandidateAnswer)]
        by_people += [each.proposed for each in asked.comments]
        filled = fill_open_issues(fill_shortlists(asked), [*by_twins, *by_people])

        lists = {issue.name for issue in list_amendable(asked) if issue not in asked.open_issues}
        approved = ({name: each[name] for name in each.keys() & lists} for each in by_people)
        merged = add_candidates(filled, record.changes, approved)

        added = []
        for issue in merged.issues:
            if issue.name in lists:
                added += [(issue.name, x.id) for x in issue.candidates if not filled.find_candidate(issue.name, x.id)]
        return merged.replace(added=added)

    def list_cast_ratings(self, person: str, options: Collection[Option]) -> list[Rating]:
        """Return what a person's ballots said about these options, oldest first, unless one was edited since."""
        ratings: list[Rating] = []
        for record in self.ballot_records:
            if person in record.counted:
                unchanged = {option.id for option in record.options if option in options}
                ratings += (each for each in record.counted[person].ratings if each.option in unchanged)
        return ratings

    def find_question(self, id: str) -> Question | None:
        """Return the question with this ID as it was last asked, or None if no round asked it."""
        return next((each.questions[id] for each in reversed(self.rounds) if id in each.questions), None)

    def list_open_questions(self, person: str | None = None) -> list[Question]:
        """Return one person's or all unanswered questions from the latest complete round."""
        answered, seated = self.get_submissions().answered_questions, set(self.get_config().proposal.participants)
        asked = (each for each in self.last_count.questions.values() if each.person in seated)
        return [each for each in asked if person in (None, each.person) and each.id not in answered]

    def find_accepted(self, record: RoundRecord) -> Attendance | None:
        """Return the best attended option that the organiser has accepted by a round, as it was offered to them.

        It lapses when they correct the issues, or reopen the room to wait for more answers.
        """
        for episode in reversed(self.submissions[: self._count_submissions(record)]):
            match episode.event.submission:
                case CloseRequested(accept=str(option)):
                    return self._find_offer(option, episode.version)
                case IssuesReviewed(issues=[_, *_]) | Reopened(stays_open=True):
                    return None
                case _:
                    continue
        return None

    def _list_new_submissions(self) -> list[Submission]:
        verdict = self.current.verdict
        if self.status in ("draft", "closed") or (verdict is not None and verdict.outcome == "cancelled"):
            return []
        return [each.event.submission for each in self.submissions[self._count_submissions(self.current) :]]

    def _is_input(self, submission: Submission) -> bool:
        match submission:
            case Message():
                return submission.is_position
            case Withdrawal(remark=id):  # nothing rests on a comment that no round has read
                return not any(isinstance(each, Message) and each.id == id for each in self._list_new_submissions())
            case _:
                return True

    def _awaits_reply(self, submission: Submission) -> bool:
        config = self.get_config()
        if config.is_secret or not config.has_debate:
            return False
        own = [each for each in self.get_submissions().select(Message) if each.person == submission.person]
        return any(each is submission for each in own[:MAX_ANSWERED_COMMENTS])

    def _find_offer(self, option: str, before_version: int) -> Attendance | None:
        for record in reversed(self.rounds):
            episode = record.verdict_episode
            if episode and episode.version < before_version:
                return next((each for each in episode.event.verdict.best_attended if each.option == option), None)
        return None

    def _get_opening(self) -> RoomConfig:
        if self.opening is None:
            raise LookupError("the room has not been opened")
        return self.opening

    def _count_submissions(self, record: RoundRecord | None) -> int:
        if record is None:
            return len(self.submissions)
        return bisect_right(self.submissions, record.input_version, key=lambda each: each.version)


def apply_event(history: RoomHistory, episode: Episode) -> None:
    """Advance a room's state by the next event of its stream."""
    history.last = episode
    history.consents.record(episode)
    event, record = episode.event, history.current
    if not isinstance(event, RoomEvent):  # it has been erased
        return
    _advance_status(history, episode)
    match event:
        case RoomOpened(config=config):
            history.opening = config
        case ContextRead(context=context):
            record.context = context
        case CandidatesProposed(proposed=proposed):
            record.candidates[proposed.person] = proposed
        case SlateDrafted():
            record.slate = event
        case CandidatesParsed(issues=issues):
            record.parsed = issues
        case BallotCast(position=position):
            record.positions[position.person] = position
        case PoolBuilt(pool=pool):
            record.pool = pool
        case BallotCounted(ballot=ballot):
            record.counted[ballot.person] = ballot
        case TwinAbsent(absence=absence):
            record.absences[absence.phase, absence.person] = absence
        case BallotsUnsealed():
            record.is_unsealed = True
        case MoveMade(move=move):
            record.moves += (move,)
            history.said_at.setdefault(move.id, episode.version)
        case TurnTaken():
            record.turns += (event,)
            record.is_debated = False
        case DebateEnded():
            record.is_debated = True
        case ProposalAmended(version=version):
            _begin_version(record, version, episode.version)
        case VotesTallied(verdict=verdict):
            record.tally = verdict
        case RoundFailed():
            record.failures += (event,)
        case ResultReached(verdict=verdict):
            record.verdict_episode = episode.narrow(ResultReached)
            record.questions |= {each.id: each for each in verdict.questions}
        case PlanAdvised():
            record.advised = event
        case RecordWritten():
            record.written, record.written_at = event, episode.version
        case SupersessionConfirmed():
            record.confirmations += (event,)
        case ActionRecorded():
            pass
        case Submitted(submission=submission):
            history.submissions.append(episode.narrow(Submitted))
            if isinstance(submission, Message):
                history.said_at[submission.id] = episode.version
        case RoundStarted():
            history.rounds.append(_begin_round(history, event, episode.version))
        case _:
            assert_never(event)


def _advance_status(history: RoomHistory, episode: Episode) -> None:
    match history.status, episode.event:
        case "draft", RoomOpened(config=RoomConfig(confirm=False)) | Submitted(submission=IssuesReviewed()):
            history.status, history.open_since = "open", episode.occurred_at
        case "closed", Submitted(submission=Reopened()):
            history.status, history.open_since = "open", episode.occurred_at
        case "open", ResultReached(closed_by=str()):
            history.status = "closed"
        case _, Submitted(submission=RoomCancelled()):
            history.status = "cancelled"


def _begin_version(record: RoundRecord, version: ProposalVersion, first_event: int) -> None:
    """Keep the last ballot in `earlier`, and clear what is collected once per version."""
    record.earlier = [*record.earlier, replace(record, questions=dict(record.questions))]
    record.first_event = first_event
    record.versions += (version,)
    record.positions, record.counted = {}, {}
    record.pool = None
    record.is_unsealed = record.is_debated = False
    record.parsed = ()
    record.absences = {key: each for key, each in record.absences.items() if each.phase in ("candidates", "debate")}


def _begin_round(history: RoomHistory, event: RoundStarted, first_event: int) -> RoundRecord:
    if not event.incremental:
        return RoundRecord(event.number, event.input_version, first_event, is_afresh=event.is_afresh)
    last = history.current
    return RoundRecord(
        event.number,
        event.input_version,
        first_event,
        is_incremental=True,
        earlier=last.earlier,
        context=last.context,
        candidates=dict(last.candidates),
        slate=last.slate,
        parsed=last.parsed,
        moves=last.moves,
        turns=last.turns,
        is_debated=last.is_debated,
        versions=last.versions,
    )


def _vetoes_part(position: Ballot, option: Option) -> bool:
    for issue in position.ratings:
        if any(rating.veto and (issue.issue, rating.option) in option.parts for rating in issue.ratings):
            return True
    return False
