"""Ask a room's twins and its project for what the journal still lacks, and journal each answer as it arrives.

A late or invalid ballot is an absence. The count then uses that twin's last one, so no veto is lost to a timeout.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Coroutine, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from itertools import compress
from typing import Any, Protocol

from pydantic import TypeAdapter

from negotiation.shared.deadline import may_add_options
from negotiation.shared.journal import RoomJournal
from negotiation.shared.parsing.completion import complete_issue
from negotiation.shared.parsing.interface import QuestionParser
from negotiation.shared.turns import list_heard, run_together
from negotiation.shared.validation import admit_ballot, uphold_vetoes
from parley.context import (
    CitedBudget,
    ProjectBriefing,
)
from parley.errors import ErrorCode, RequestError, ServerError, VoteError
from parley.events.room import (
    BallotCast,
    CandidatesParsed,
    ContextRead,
    DaysProposed,
    MessageWritten,
    PositionWritten,
    TwinAbsent,
)
from parley.identity import derive_id
from parley.issues import Issue
from parley.issues.base import ListIssue
from parley.llm.cause import get_llm_time
from parley.options import Candidate
from parley.ports import Participant
from parley.rooms.ballots import Absence
from parley.rooms.config import RoomConfig
from parley.rooms.debate import Message, MessageKind, Opening
from parley.rooms.question import RoomQuestion
from parley.rooms.submissions import ContextChanged, CountRetried, Joined, ProfileChanged, Reopened
from parley.system.concurrency import BATCH_SIZE

log = logging.getLogger(__name__)

_MAX_REASON_LENGTH = 300
MAX_RENEWALS = 3  # An import can bring new limits faster than its twin votes.
_CANDIDATES = TypeAdapter(list[Candidate])

type ActivateTwin = Callable[[str], Awaitable[None]]


class ProjectRecords(Protocol):
    """A room's access to its project."""

    async def load_budgets(self, project: str) -> tuple[CitedBudget, ...]:
        """Return the project's current budgets that code enforces."""

    async def load_briefing(self, config: RoomConfig) -> ProjectBriefing:
        """Return what the project knows that bears on a room's question. A room that admits guests gets nothing."""


async def load_briefing(project: ProjectRecords | None, config: RoomConfig) -> ProjectBriefing:
    """Return a room's briefing. It is empty without a project."""
    return await project.load_briefing(config) if project else ProjectBriefing()


def _list_candidate_ids(issues: Iterable[Issue]) -> set[tuple[str, str]]:
    """Return the issue's name and the ID of each candidate."""
    return {(issue.name, candidate.id) for issue in issues for candidate in issue.candidates}


@dataclass
class RoundContext:
    """What the journal's current round has of its project. Without `project`, the configuration's is final."""

    journal: RoomJournal
    project: ProjectRecords | None = None
    briefing: ProjectBriefing = field(default_factory=ProjectBriefing)

    async def load(self) -> None:
        """Load the briefing, and journal the budgets if they have changed before any twin was asked in this round."""
        history = self.journal.history
        config = history.get_config(history.current)
        self.briefing = await load_briefing(self.project, config)
        if self.project is None or history.current.asked:
            return

        known = config.question.project_context
        budgets = await self.project.load_budgets(config.question.project)
        if budgets != known.budgets:
            await self.journal.write(ContextRead(context=known.replace(budgets=budgets)))


class Panel:
    """The twins of the journal's current round."""

    def __init__(
        self,
        participants: Mapping[str, Participant],
        journal: RoomJournal,
        context: RoundContext,
        activate: ActivateTwin | None,
        parser: QuestionParser | None = None,
    ) -> None:
        self._parser = parser
        self._activate = activate
        self._active: set[str] = set()
        self._participants = participants
        self._journal = journal
        self._context = context

        self._history = journal.history
        self._record = journal.history.current
        self._conversation = journal.history.conversation
        self._config = self._history.get_config(self._record)
        self._people = self._config.question.participants

        self._ends_at = asyncio.get_running_loop().time() + self._config.deadline_s  # the room's clock may be fixed
        self._slots = asyncio.Semaphore(self._config.concurrent_twins if self._config.model else BATCH_SIZE)

    @property
    def briefing(self) -> ProjectBriefing:
        """What the room's project knows that bears on its question."""
        return self._context.briefing

    def list_present(self, people: Iterable[str]) -> list[str]:
        """Return those of these people who have a twin here, as they do while they have access to the room."""
        return [person for person in people if person in self._participants]

    # Words

    async def write_position(self, person: str, heard: Sequence[Message]) -> list[Message]:
        """Take a twin's first turn: journal its position and its note, and return the position if it is posted.

        The twin reads nothing of what it has `heard`, so that nobody's words can steer what it discloses.
        """
        asked = self._config.question.replace(briefing=self.briefing)
        opening = await self.try_call(person, lambda twin: twin.write_position(asked))
        opening = opening or Opening(person=person, is_absent=True)

        position = opening.position and self._sign(opening.position, person, "position")
        if position and not may_add_options(self._history):
            position = position.replace(proposed={})
        await self._journal.write_answer(PositionWritten(opening=opening.replace(person=person, position=position)))
        return [said for said in self._conversation.list_messages() if said == position and said not in heard]

    async def propose_likes(self, person: str, heard: Sequence[Message]) -> list[Message]:
        """Take a twin's turn in a deadlocked poll: post further options, unless it has done so."""
        listed = self._history.merge_candidates(self._record)
        opened = listed.replace(rules=listed.rules.replace(other_options_welcome=True))
        reply = await self.try_call(person, lambda twin: twin.write_reply(opened)) if opened.open_issues else None
        if reply is None or any((said.person, said.text) == (person, reply.text) for said in heard):
            return []
        return [await self.post(reply, person, "reply")]

    async def post(self, message: Message, person: str, kind: MessageKind) -> Message:
        """Journal a message of this person's twin, and return it as it is posted."""
        signed = self._sign(message, person, kind)
        await self._journal.write_answer(MessageWritten(message=signed))
        return signed

    def _sign(self, message: Message, person: str, kind: MessageKind) -> Message:
        """Return a twin's message with its ID, person and kind set by the room.

        Thus no twin can speak as its person, or for another.
        """
        id = str(derive_id("message", self._config.question.room, person, message.replies_to or kind, message.text))
        return message.replace(id=id, person=person, kind=kind, by_twin=True)

    # Options

    async def prepare_options(self) -> None:
        """Read and journal the times and prices of added candidates.

        While options may be added, twins are first asked to propose days for open time issues.
        """
        asked = self._config.question
        if may_add_options(self._history) and any(issue.subject_kind == "time" for issue in asked.open_issues):
            unasked = (person for person in self._list_stale() if person not in self._record.asked)
            await run_together(self._propose_days(person, asked) for person in unasked)

        parsed = await self._parse_added(self._parser) if self._parser else ()
        if parsed != self._record.parsed:
            await self._journal.write(CandidatesParsed(issues=parsed))

    async def _parse_added(self, parser: QuestionParser) -> tuple[Issue, ...]:
        """Return the issues to which candidates were added in words, with their times and prices. Each is read once."""
        listed = self._history.merge_candidates(self._record)
        given = _list_candidate_ids(self._config.question.issues)
        parsed = _list_candidate_ids(self._record.parsed)

        issues: list[Issue] = []
        for issue in listed.issues:
            new: set[str] = set()  # The days that twins propose come typed.
            for candidate in issue.candidates:
                if (issue.name, candidate.id) not in given | parsed and not candidate.is_dated:
                    new.add(candidate.id)

            if new and isinstance(issue, ListIssue):
                with suppress(RequestError):  # A label that the provider refuses stays on the ballot as it was written.
                    issues.append(await complete_issue(issue, new, listed, parser))
            elif _list_candidate_ids([issue]) & (parsed - given):
                issues.append(issue)
        return tuple(issues)

    async def _propose_days(self, person: str, asked: RoomQuestion) -> None:
        """Ask a twin for days for the open time issues, and journal them if they have changed."""
        days = await self.try_call(person, lambda twin: twin.propose_days(asked))
        if days is None:
            return

        times = {issue.name for issue in asked.open_issues if issue.subject_kind == "time"}
        admitted = {name: candidates for name, candidates in days.items() if name in times}
        if admitted != self._record.days.get(person, {}):
            await self._journal.write_answer(DaysProposed(person=person, candidates=admitted))

    # Ballots

    async def collect_ballots(self) -> None:
        """Collect and journal the ballots that are missing, or whose question has changed."""
        await self._cast_ballots(self._list_stale())

    async def renew_outdated_ballots(self) -> None:
        """Ask again each twin whose ballot is older than its person's hard limits. A room does so before it closes."""
        for _ in range(MAX_RENEWALS):
            are_outdated = await run_together(map(self._is_outdated, self._people))
            if not any(are_outdated):
                return
            await self._cast_ballots(list(compress(self._people, are_outdated)))

    async def _is_outdated(self, person: str) -> bool:
        """Return whether a twin's ballot may lack a limit, or a fact that breaks one.

        A twin is asked once in a round if it has failed, or if its LLM may have missed a comment, such as a new price.
        """
        ballot = self._record.ballots.get(person)
        may_have_missed = self._history.get_submissions(self._record).select(Message)
        if person not in self._record.asked and (ballot is None or ballot.llm_failure or may_have_missed):
            return True
        if ballot is None:
            return False

        try:
            return await self._call(person, lambda twin: twin.digest_limits()) != ballot.limits_version
        except VoteError:
            return True

    async def _cast_ballots(self, people: Sequence[str]) -> None:
        """Ask these people's twins for their ballots, and journal each with its upheld vetoes, or else the absence."""
        if not people:
            return

        question = self._history.build_proposal(self._record).replace(messages=list_heard(self._history))
        submissions = self._history.get_submissions(self._record)
        bases = self._compute_bases()

        async def ask(person: str) -> None:
            """Journal one twin's ballot, or its absence."""
            asked = self._conversation.prepare_ballot(person, question).replace(briefing=self._context.briefing)
            try:
                ballot = admit_ballot(await self._call(person, lambda twin: twin.cast_ballot(asked)), person, question)
            except VoteError as cause:
                absence = Absence(person=person, code=ErrorCode.VOTE_ERROR, reason=str(cause)[:_MAX_REASON_LENGTH])
                await self._journal.write_answer(TwinAbsent(absence=absence, basis=bases[person]))
            else:
                upheld = uphold_vetoes(ballot, submissions, question)
                await self._journal.write_answer(BallotCast(ballot=upheld, basis=bases[person]))

        await run_together(map(ask, people))

    def _list_stale(self) -> list[str]:
        """Return who needs a new ballot, because they have none or its basis has changed."""
        return [person for person, basis in self._compute_bases().items() if basis != self._record.bases.get(person)]

    def _compute_bases(self) -> dict[str, str]:
        """Return for each person a hash of what their twin's ballot depends on, so that a change calls for a new one.

        It covers the options, the context, withdrawals and changes of their profile, but no votes or answers.
        """
        submissions = self._history.get_submissions(self._record)
        question = self._history.build_proposal(self._record)
        listed = [subject for issue in question.issues for subject in issue.list_subjects()]
        shares_costs = bool(question.tasks) or any(subject.attributes.prices for subject in listed)
        shared = derive_id(
            "question",
            _CANDIDATES.dump_json(listed).decode(),
            submissions.version,
            len(submissions.select(ContextChanged)),
            self._people if shares_costs else (),
            sum(contribution.hidden_at is not None for contribution in self._conversation.contributions),
            len(submissions.select(CountRetried)),
            len(submissions.select(Reopened)),  # a closed room is not told of changed profiles
        )

        bases = {}
        for person in self._people:
            own = submissions.get_own(person).values()
            changes = sum(isinstance(submission, ProfileChanged | Joined) for submission in own)
            bases[person] = derive_id("ballot", shared, changes, person in question.optional).hex
        return bases

    # Calls

    async def try_call[Answer](
        self, person: str, ask: Callable[[Participant], Coroutine[Any, Any, Answer]]
    ) -> Answer | None:
        """Call a person's twin within its time limit. Return None if it is missing, late or fails."""
        try:
            return await self._call(person, ask)
        except VoteError as cause:
            log.info("a twin did not answer: %s", cause)
            return None

    async def _call[Answer](self, person: str, ask: Callable[[Participant], Coroutine[Any, Any, Answer]]) -> Answer:
        """Call a person's twin within its time limit. Raises VoteError if it is missing, late or fails.

        A twin's time starts when it is asked. If it waits for the LLM until the end, it can still answer without.
        """
        if person not in self._participants:
            raise VoteError(f"{person} has no twin here")
        if self._activate and person not in self._active:
            await self._activate(person)
            self._active.add(person)

        async with self._slots:
            llm_time = get_llm_time()
            left = self._ends_at - asyncio.get_running_loop().time()
            seconds = min(self._config.answer_s, left) if llm_time is None else llm_time + self._config.answer_s
            if seconds <= 0:
                raise VoteError("the room's deadline had passed")
            return await _await_twin(person, ask(self._participants[person]), seconds)


async def _await_twin[Answer](person: str, call: Coroutine[Any, Any, Answer], seconds: float) -> Answer:
    """Await a twin's answer for at most `seconds`. Any failure raises VoteError.

    On timeout, the call is cancelled without waiting for it to stop.
    """
    task = asyncio.Task(call, loop=asyncio.get_running_loop(), eager_start=True)
    try:
        if not task.done():
            await asyncio.wait({task}, timeout=seconds)
    except asyncio.CancelledError:
        task.cancel()
        raise

    if not task.done():
        task.cancel()
        task.add_done_callback(_log_late_failure)
        raise VoteError(f"no answer within {seconds:.0f} s")

    try:
        return task.result()
    except ServerError as cause:
        raise VoteError(str(cause)) from cause
    except asyncio.CancelledError as cause:
        raise VoteError("the answer was cancelled") from cause
    except Exception as cause:  # A failing twin is absent; it must not end the room.
        log.exception("twin call failed", extra={"twin": person})
        raise VoteError(f"the twin failed: {type(cause).__name__}") from cause


def _log_late_failure[Answer](task: asyncio.Task[Answer]) -> None:
    """Log the error, if any, of a call that ended after its timeout."""
    if not task.cancelled() and task.exception() is not None:
        log.info("twin call failed after its timeout: %s", type(task.exception()).__name__)
