"""Ask a room's twins and its project for what the journal still lacks, and journal each answer as it arrives.

A late or invalid ballot is an absence. The count then uses that twin's last one, so no veto is lost to a timeout.
"""

import asyncio
import logging
from collections.abc import AsyncGenerator, Awaitable, Callable, Collection, Coroutine, Iterable, Mapping, Sequence
from contextlib import asynccontextmanager
from dataclasses import dataclass
from functools import partial
from typing import Any, NoReturn, Protocol
from weakref import WeakValueDictionary

from pydantic import TypeAdapter

from negotiation.context.reader import ContextReader, compute_digest, list_decision_ids
from negotiation.deadline import is_closing
from negotiation.journal import RoomJournal, RoundSuperseded
from negotiation.parsing.offline.completion import complete_proposal
from negotiation.tally import Count, count_room
from negotiation.turns import list_heard, run_together
from negotiation.validation import admit_ballot, uphold_vetoes
from parley.context import UNCHECKED_DECISIONS, ContextSource, DecisionSource, Precedent, ProjectContext
from parley.errors import ErrorCode, LlmFailure, LlmUnavailable, LlmUnusable, ServerError, VoteError
from parley.events.room import (
    BallotCast,
    CandidatesParsed,
    ContextRead,
    DaysProposed,
    PositionWritten,
    Submitted,
    TwinAbsent,
    TwinReplied,
)
from parley.identity import derive_id
from parley.llm.cause import get_llm_time
from parley.options import Candidate, Option
from parley.ports import Participant
from parley.rooms.ballots import Absence, Ballot
from parley.rooms.config import RoomConfig
from parley.rooms.context_checks import fill_shortlists
from parley.rooms.debate import DraftRecord, Message, MessageKind, Opening
from parley.rooms.question import RoomQuestion
from parley.rooms.results import Result
from parley.rooms.submissions import CountRetried, Joined, ProfileChanged, Reopened
from parley.system.concurrency import BATCH_SIZE
from parley.text.words import fold_text

_MAX_CLOSING_READINGS = 3
_closing_locks = WeakValueDictionary[str, asyncio.Lock]()

log = logging.getLogger(__name__)

_MAX_REASON_LENGTH = 300
_CANDIDATES = TypeAdapter(list[Candidate])

type ActivateTwin = Callable[[str], Awaitable[None]]


class ProjectRecords(Protocol):
    """A room's access to its project."""

    @property
    def reader(self) -> ContextReader:
        """The reader that finds a question's rules and precedents in the project's context."""

    async def load_room_sources(self, config: RoomConfig) -> Sequence[ContextSource]:
        """Return the current context for a room, with the standing decisions that bear on it."""

    async def load_decisions(self, config: RoomConfig) -> Sequence[ContextSource]:
        """Return the standing decisions that bear on a room, or `UNCHECKED_DECISIONS` if they cannot be loaded."""


@dataclass(frozen=True)
class RoundContext:
    """The project context of the journal's current round. Without `project`, the configuration's is final."""

    journal: RoomJournal
    project: ProjectRecords | None = None

    async def load(self) -> None:
        """Read and journal the project's context again, if it has changed or the LLM failed to read it.

        Nothing happens once a twin has been asked in this round.
        """
        history = self.journal.history
        record = history.current
        if self.project is None or record.asked:
            return

        config = history.get_config(record)
        proposal = config.proposal
        sources = await self.project.load_room_sources(config)
        if (proposal.project_context.llm_failure or _is_stale(proposal, sources)) and record.context is None:
            context = await self.project.reader.read(proposal, sources)
            precedents = proposal.project_context.precedents
            kept = [precedent for precedent in precedents if precedent.is_confirmed or context.lacks_decisions]
            await self._write(_update_precedents(context, kept, sources))

    @asynccontextmanager
    async def check_decisions(self, result: Result) -> AsyncGenerator[None]:
        """Take in what other rooms have decided during the round, before the block commits its result.

        A project's rooms in this process take turns, so that the second of two contradicting ones sees the first.
        The LLM reads new decisions between turns. If others keep arriving meanwhile, the last are compared offline.

        Raises:
            RoundSuperseded: A plan has to be reviewed against a new decision, or the LLM could not read one.
        """
        if self.project is None:
            yield
            return

        history = self.journal.history
        reader = self.project.reader
        lock = _closing_locks.setdefault(history.get_config().proposal.project, asyncio.Lock())
        readings_left = _MAX_CLOSING_READINGS if reader.model else 0
        while True:
            config = history.get_config(history.current)
            async with lock:
                sources = await self.project.load_decisions(config)
                checked = config.proposal.project_context.checked
                if not readings_left or all(source.source in checked for source in sources):
                    await self._catch_up(ContextReader(), sources, result)
                    yield
                    return
            await self._catch_up(reader, sources, result)
            readings_left -= 1

    async def _catch_up(self, reader: ContextReader, sources: Sequence[ContextSource], result: Result) -> None:
        """Read the decisions that the room has not checked yet, and journal the precedents among them.

        Raises:
            RoundSuperseded: A plan's firm result has to be reviewed against them, or the LLM could not read them.
        """
        history = self.journal.history
        config = history.get_config(history.current)
        context = config.proposal.project_context
        new = [source for source in sources if source.source not in context.checked]

        found = await reader.read(history.merge_candidates(history.current), new)
        failure = context.llm_failure or found.llm_failure
        await self._write(_update_precedents(context, found.precedents, sources).replace(llm_failure=failure))
        if failure != context.llm_failure:
            await self.journal.write(Submitted(submission=CountRetried()))
            raise RoundSuperseded

    async def judge_new_options(self, draft: Option | None) -> None:
        """Have the LLM judge the candidates that were proposed since the context was read, if any rule needs it."""
        history = self.journal.history
        context = history.get_context(history.current)
        if self.project is None or not (context.rules or context.precedents):
            return
        proposal = history.merge_candidates(history.current, draft)
        await self._write(await self.project.reader.judge_new_options(proposal))

    async def _write(self, context: ProjectContext) -> None:
        """Journal the context if it has changed."""
        if context != self.journal.history.get_context():
            await self.journal.write(ContextRead(context=context))


def _is_stale(proposal: RoomQuestion, sources: Sequence[ContextSource]) -> bool:
    """Return whether the context has to be read again.

    It has if the notes or the issues have changed, a decision is new, or one that was applied no longer stands.
    """
    known = proposal.project_context
    names = {issue.name for issue in proposal.issues}
    if known.digest != compute_digest(proposal, sources) or any(set(rule.issues) - names for rule in known.rules):
        return True
    if known.lacks_decisions or not set(list_decision_ids(sources)).issubset(known.checked):
        return True

    for cited in (*known.rules, *known.unread):
        standing = " ".join(source.quote for source in sources if source.source == cited.source)
        if cited.origin == "result" and fold_text(cited.quote) not in fold_text(standing):
            return True
    return False


def _update_precedents(
    context: ProjectContext, added: Sequence[Precedent], sources: Sequence[ContextSource]
) -> ProjectContext:
    """Add precedents, drop those that no longer stand, and note which of them the present voters may overturn."""
    known = {(precedent.decision, precedent.item): precedent for precedent in (*added, *context.precedents)}
    checked = dict.fromkeys((*context.checked, *list_decision_ids(sources)))
    if UNCHECKED_DECISIONS in sources:
        return context.replace(precedents=tuple(known.values()), checked=tuple(checked))

    checked.pop(UNCHECKED_DECISIONS.source, None)
    standing = {(source.source, source.item): source for source in sources if isinstance(source, DecisionSource)}
    kept = []
    for key, precedent in known.items():
        if key in standing:
            kept.append(precedent.replace(is_protected=standing[key].is_protected))
    return context.replace(precedents=kept, checked=tuple(checked))


class Panel:
    """The twins of the journal's current round."""

    def __init__(
        self,
        participants: Mapping[str, Participant],
        journal: RoomJournal,
        context: RoundContext,
        activate: ActivateTwin | None,
    ) -> None:
        self._activate = activate
        self._active: set[str] = set()
        self._participants = participants
        self._journal = journal
        self._context = context

        self._history = journal.history
        self._record = journal.history.current
        self._debate = journal.history.debate
        self._config = self._history.get_config(self._record)
        self._people = self._config.proposal.participants

        self._ends_at = asyncio.get_running_loop().time() + self._config.deadline_s  # the room's clock may be fixed
        self._slots = asyncio.Semaphore(self._config.concurrent_twins if self._config.model else BATCH_SIZE)
        self._voting = asyncio.Lock()
        self._counts: dict[tuple[int, Option | None], Count] = {}  # by `count_version` and draft

    # Words

    async def write_positions(self) -> None:
        """Journal each twin's position and note. Raises LlmUnavailable, once all have answered, after an outage."""
        asked = fill_shortlists(self._config.proposal)
        running = self._debate.passes[-1]
        may_add = not (running.start.is_closing and self._config.wait_for_people)

        async def ask(person: str) -> None:
            """Journal one twin's opening, or an empty one if it does not answer."""
            try:
                opening = await self._call(person, lambda twin: twin.write_position(asked))
            except VoteError as cause:
                log.info("a twin wrote no position: %s", cause)
                opening = Opening(person=person, is_absent=person in self._participants)

            position = self._sign(opening.position, person, "position")
            if position and not may_add:
                position = position.replace(proposed={})
            red_lines = [line.replace(person=person, message=position.id) for line in opening.red_lines if position]
            signed = opening.replace(person=person, position=position, red_lines=red_lines)
            await self._journal.write_answer(PositionWritten(opening=signed))

        await run_together(ask(person) for person in self._people if person not in running.has_opened)
        if any(self._debate.openings[person].llm_failure == "unavailable" for person in self._people):
            self.raise_llm_failure("unavailable")

    async def take_turn(self, person: str, heard: Sequence[Message]) -> Message | None:
        """Have a twin cast its ballot and, at the same time, reply to what it has `heard`. Both are journalled.

        Return its new reply, if any. It replies only with an LLM, and if somebody else has spoken.
        """
        proposal = self._history.build_proposal(self._record).replace(messages=heard)
        voting = self._cast_ballots([person], proposal)
        if self._config.model and any(message.person != person for message in heard):
            calls: list[Coroutine[Any, Any, Any]] = [voting, self._reply(person, proposal)]
            return (await run_together(calls))[-1]
        await voting
        return None

    async def propose_likes(self, people: Iterable[str], heard: Sequence[Message]) -> None:
        """Ask these people's twins for a reply that may propose further options, and journal the replies."""
        listed = self._history.merge_candidates(self._record)
        opened = listed.replace(messages=heard, rules=listed.rules.replace(other_options_welcome=True))
        await run_together(self._reply(person, opened) for person in people)

    async def _reply(self, person: str, proposal: RoomQuestion) -> Message | None:
        """Ask a twin for its one reply of this pass, and journal it. Return the reply if it is new."""
        if person in self._debate.passes[-1].has_replied:
            return None

        try:
            reply = self._sign(await self._call(person, lambda twin: twin.write_reply(proposal)), person, "reply")
        except VoteError as cause:
            log.info("a twin wrote no reply: %s", cause)
            reply = None

        if reply and not proposal.open_issues:
            reply = reply.replace(proposed={})
        await self._journal.write_answer(TwinReplied(person=person, message=reply))
        return None if reply and any(message.id == reply.id for message in proposal.messages) else reply

    def _sign(self, message: Message | None, person: str, kind: MessageKind) -> Message | None:
        """Return a twin's message with its ID, person and kind set by the room.

        Thus no twin can speak as its person, or for another.
        """
        if message is None:
            return None
        id = str(derive_id("message", self._config.proposal.room, person, kind, message.text))
        return message.replace(id=id, person=person, kind=kind, by_twin=True)

    # Options

    async def prepare_options(self, draft: Option | None = None, *, may_add: bool) -> None:
        """Read and journal the times, prices and project rules that concern added candidates, including a `draft`'s.

        With `may_add`, twins are first asked to propose days for open time issues.
        """
        asked = fill_shortlists(self._config.proposal)
        if may_add and any(issue.subject_kind == "time" for issue in asked.open_issues):
            proposal = self._build_question(draft)
            stale = self._list_stale(self._compute_bases(self._people, proposal), proposal)
            unasked = (person for person in stale if person not in self._record.asked)
            await run_together(self._propose_days(person, asked) for person in unasked)

        merged = self._history.merge_unparsed_candidates(self._record, draft)
        completed = complete_proposal(merged, self._config.proposal.issues)
        parsed = tuple(issue for issue in completed.issues if issue not in merged.issues)
        if parsed != self._record.parsed:
            await self._journal.write(CandidatesParsed(issues=parsed))
        await self._context.judge_new_options(draft)

    async def _propose_days(self, person: str, asked: RoomQuestion) -> None:
        """Ask a twin for days for the open time issues, and journal them if they have changed."""
        try:
            days = await self._call(person, lambda twin: twin.propose_days(asked))
        except VoteError as cause:
            log.info("a twin proposed no days: %s", cause)
            return

        times = {issue.name for issue in asked.open_issues if issue.subject_kind == "time"}
        admitted = {name: candidates for name, candidates in days.items() if name in times}
        if admitted != self._record.days.get(person, {}):
            await self._journal.write_answer(DaysProposed(person=person, candidates=admitted))

    # Ballots

    async def cast_ballots_during(self, debate: Coroutine[Any, Any, None], apart_from: Collection[str]) -> None:
        """Await a debate, and meanwhile collect the ballots of the twins that have no turn in it."""

        async def cast() -> None:
            """Collect the ballots of the twins that have no turn in the debate."""
            async with self._voting:
                await self._cast_ballots(silent, self._build_question())

        silent = [person for person in self._people if person not in apart_from]
        if silent:
            await run_together([cast(), debate])
        else:
            await debate

    async def count(self, draft: Option | None = None, *, afresh: bool = False) -> Count:
        """Collect the ballots that are missing or out of date, and count them with people's own votes.

        Args:
            draft: An unchecked proposal, to count in place of the one that stands.
            afresh: Also ask each twin whose ballot is from an earlier round.
        """
        async with self._voting:
            has_old_ballots = afresh and not self._record.asked.issuperset(self._people)
            if has_old_ballots or (self._history.count_version, draft) not in self._counts:
                is_last = self._config.wait_for_people and (afresh or is_closing(self._history))
                await self.prepare_options(draft, may_add=not is_last)
                proposal = self._build_question(draft)
                if await self._cast_ballots(self._people, proposal, afresh=afresh):
                    await self._cast_ballots(self._people, proposal)  # a twin with a new veto now reads the replies

        key = self._history.count_version, draft
        if key not in self._counts:
            known = [count.pool for count in self._counts.values()]
            tally = partial(count_room, self._history, self._journal.clock.now(), self._participants, draft, known)
            self._counts[key] = await asyncio.to_thread(tally) if self._config.proposal.tasks else tally()
        return self._counts[key]

    async def check(self, draft: DraftRecord) -> bool:
        """Have each twin rate the mediator's draft and strike lines that misstate or expose its person.

        Journal their ballots, and return whether all answered. Raises LlmError.
        """
        proposed = draft.option if draft.is_proposal else None
        checks = self._debate.passes[-1].checks
        await self.prepare_options(proposed, may_add=False)
        proposal = self._build_question(proposed)
        lines = draft.list_for_twins()
        bases = self._compute_bases(self._people, proposal)

        async def ask(person: str) -> bool:
            """Journal one twin's check of the draft, and return whether it answered."""
            try:
                ballot = await self._ask_for_ballot(person, proposal, lines)
            except VoteError as cause:
                log.info("a twin did not check the text: %s", cause)
                return False
            if ballot.llm_failure:
                self.raise_llm_failure(ballot.llm_failure)
            await self._journal.write_answer(BallotCast(ballot=ballot, basis=bases[person], is_check=True))
            return True

        due = (person for person in self._people if person in self._participants and person not in checks)
        return all(await run_together(map(ask, due)))

    async def _cast_ballots(self, people: Sequence[str], proposal: RoomQuestion, *, afresh: bool = False) -> bool:
        """Collect and journal these people's ballots that are out of date, and return whether any was.

        With `afresh`, a ballot from an earlier round is out of date too. The mediator's proposal comes with the lines
        of its check, so that the twins answer as they did then.
        """
        bases = self._compute_bases(people, proposal)
        stale = self._list_stale(bases, proposal)
        lines = self._debate.list_checked_lines(proposal.mediated) if proposal.mediated else []

        async def ask(person: str) -> None:
            """Journal one twin's ballot, or its absence."""
            try:
                ballot = await self._ask_for_ballot(person, proposal, lines)
            except VoteError as cause:
                absence = Absence(person=person, code=ErrorCode.VOTE_ERROR, reason=str(cause)[:_MAX_REASON_LENGTH])
                await self._journal.write_answer(TwinAbsent(absence=absence, basis=bases[person]))
            else:
                await self._journal.write_answer(BallotCast(ballot=ballot, basis=bases[person]))

        due = [person for person in people if person in stale or (afresh and person not in self._record.asked)]
        await run_together(map(ask, due))
        return bool(due)

    async def _ask_for_ballot(self, person: str, proposal: RoomQuestion, lines: Sequence[str]) -> Ballot:
        """Get a twin's ballot, validated and with upheld vetoes added. Raises VoteError if it is late or invalid.

        `lines` are those of the mediator's draft, for the twin to check.
        """
        asked = self._debate.prepare_ballot(person, proposal)
        ballot = admit_ballot(await self._call(person, lambda twin: twin.cast_ballot(asked, lines)), person, proposal)
        return uphold_vetoes(ballot, self._history.get_submissions(self._record), proposal)

    def _build_question(self, draft: Option | None = None) -> RoomQuestion:
        """Build the question as the twins get it now: with all candidates, any `draft`, and the debate."""
        return self._history.build_proposal(self._record, draft).replace(messages=list_heard(self._history))

    def _list_stale(self, bases: Mapping[str, str], proposal: RoomQuestion) -> list[str]:
        """Return who needs a new ballot: its basis has changed, or it does not rate the mediator's proposal."""
        stale = []
        for person, basis in bases.items():
            ballot = self._record.ballots.get(person)
            rated = ballot.mediated.option if ballot and ballot.mediated else None
            lacks_proposal = ballot and proposal.mediated and rated != proposal.mediated.id
            if lacks_proposal or basis != self._record.bases.get(person):
                stale.append(person)
        return stale

    def _compute_bases(self, people: Iterable[str], proposal: RoomQuestion) -> dict[str, str]:
        """Return for each person a hash of what their twin's ballot depends on, so that a change calls for a new one.

        It covers the options, the context, the debate and changes of their profile, but no votes or answers.
        """
        submissions = self._history.get_submissions(self._record)
        subjects = [subject for issue in proposal.issues for subject in issue.list_subjects()]
        listed = [subject for subject in subjects if not subject.is_mediated]
        shares_costs = bool(proposal.tasks) or any(subject.attributes.prices for subject in listed)
        shared = derive_id(
            "question",
            _CANDIDATES.dump_json(listed).decode(),
            submissions.version,
            proposal.project_context.digest,
            self._people if shares_costs else (),
            sum(not pass_.start.is_rewrite for pass_ in self._debate.passes),
            sum(contribution.hidden_at is not None for contribution in self._debate.contributions),
            len(submissions.select(CountRetried)),
            len(submissions.select(Reopened)),  # a closed room is not told of changed profiles
        )

        bases = {}
        for person in people:
            own = submissions.get_own(person).values()
            changes = sum(isinstance(submission, ProfileChanged | Joined) for submission in own)
            read = self._debate.prepare_ballot(person, proposal).messages
            replies = [message.id for message in read if message.kind == "reply"]
            bases[person] = derive_id("ballot", shared, changes, replies, person in proposal.optional).hex
        return bases

    # Calls

    @staticmethod
    def raise_llm_failure(failure: LlmFailure) -> NoReturn:
        """Raise the `LlmError` that a twin has reported."""
        raise (LlmUnavailable if failure == "unavailable" else LlmUnusable)("A twin got no answer from the LLM.")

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
