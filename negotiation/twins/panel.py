"""Ask a room's twins and its project for what the journal still lacks, and journal each answer as it arrives.

A twin that is late or fails is absent. Its last verdicts then stand, so no veto is lost to a timeout.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Coroutine, Iterable, Mapping, Sequence
from contextlib import suppress
from copy import replace
from dataclasses import dataclass, field
from typing import Any, Protocol

from negotiation.questions.interface import QuestionParser
from negotiation.room_state.deadline import may_propose
from negotiation.room_state.journal import RoomJournal
from negotiation.twins.turns import list_heard, run_together
from parley.context import (
    CitedBudget,
    ProjectBriefing,
)
from parley.errors import LlmError, RequestError, ServerError, VoteError
from parley.events.room import (
    ContextRead,
    MessageWritten,
    PositionWritten,
)
from parley.identity import derive_id
from parley.llm.cause import get_llm_time
from parley.options import MAX_IDEAS, Option, make_option
from parley.ports import Participant
from parley.rooms.config import RoomConfig
from parley.rooms.debate import Message, MessageKind, Opening
from parley.rooms.question import RoomQuestion
from parley.rooms.submissions import ProposalSubmitted
from parley.rooms.verdicts import DraftToJudge, ResponseToDraft, TwinVerdicts, Verdict
from parley.schedule import Interval, Period
from parley.system.concurrency import BATCH_SIZE

log = logging.getLogger(__name__)

_TOPIC_CHARS = 4_000
MAX_RENEWALS = 3  # An import can bring new limits faster than its twin judges.

type ActivateTwin = Callable[[str], Awaitable[None]]
type LoadZones = Callable[[Sequence[str]], Awaitable[Mapping[str, str]]]
"""Takes person IDs, and returns the IANA zone of each."""


class ProjectRecords(Protocol):
    """A room's access to its project."""

    async def load_budgets(self, project: str) -> tuple[CitedBudget, ...]:
        """Return the project's current budgets that code enforces."""

    async def load_briefing(self, config: RoomConfig) -> ProjectBriefing:
        """Return what the project knows that bears on a room's question. A room that admits guests gets nothing."""


async def load_briefing(project: ProjectRecords | None, config: RoomConfig) -> ProjectBriefing:
    """Return a room's briefing. It is empty without a project."""
    return await project.load_briefing(config) if project else ProjectBriefing()


@dataclass
class RoundContext:
    """What the journal's current round has of its project. Without `project`, the configuration's is final."""

    journal: RoomJournal
    project: ProjectRecords | None = None
    load_zones: LoadZones | None = None
    briefing: ProjectBriefing = field(default_factory=ProjectBriefing)

    async def load(self) -> None:
        """Load the briefing, and journal the budgets if they have changed."""
        config = self.journal.history.get_config(self.journal.history.current)
        zones = await self.load_zones(config.question.participants) if self.load_zones else {}
        abroad = {person: zone for person, zone in zones.items() if zone != config.question.timezone}
        self.briefing = replace(await self._load_briefing(), zones=abroad)
        if self.project is None:
            return

        known = config.question.project_context
        budgets = await self.project.load_budgets(config.question.project)
        if budgets != known.budgets:
            await self.journal.write(ContextRead(context=replace(known, budgets=budgets)))

    async def is_outdated(self) -> bool:
        """Return whether what is left of a budget, or lines of the plan that bear on the room, have changed since."""
        asked = self.journal.history.get_config(self.journal.history.current).question
        if self.project and await self.project.load_budgets(asked.project) != asked.project_context.budgets:
            return True
        return (await self._load_briefing()).plan_version > self.briefing.plan_version

    async def _load_briefing(self) -> ProjectBriefing:
        history = self.journal.history
        config = history.get_config(history.current)
        asked = config.question.with_ends(history.list_named_lines())
        if proposals := history.get_submissions(history.current).select(
            ProposalSubmitted
        ):  # Its title may say nothing.
            asked = replace(asked, text=f"{asked.text} {proposals[-1].text[:_TOPIC_CHARS]}")
        return await load_briefing(self.project, replace(config, question=asked))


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
        self._round = journal.history.current
        self._conversation = journal.history.conversation
        self._config = self._history.get_config(self._round)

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

    async def write_position(
        self, person: str, heard: Sequence[Message], question: RoomQuestion | None = None
    ) -> list[Message]:
        """Take a twin's first turn: journal its position, its guess and its note, and return what is posted.

        Of what it has `heard`, the twin gets only its person's words, so that nobody can steer what it discloses.
        By default, it gets the `question` as that was asked.
        """
        own = [said for said in heard if said.person == person and not said.by_twin]
        asked = replace(question or self._config.question, briefing=self.briefing, messages=own)
        opening = await self.try_call(person, lambda twin: twin.write_position(asked, self._config.mode))
        opening = opening or Opening(person=person, is_absent=True)

        position = opening.position
        if position:
            proposed = await self._read_proposed(position, asked) if may_propose(self._history) else {}
            position = self._sign(replace(position, proposed=proposed), person, "position")

        stored = replace(opening, person=person, position=position, guess=None)
        await self._journal.write_answer(PositionWritten(opening=stored))
        if opening.guess and self._config.guessing and self._conversation.may_reply(person):
            await self.post(replace(opening.guess, replies_to=None), person, "guess")
        current = [said for said in self._conversation.list_messages() if said.is_opening and said.person == person]
        return [said for said in current if said not in heard]

    async def _read_proposed(self, position: Message, question: RoomQuestion) -> dict[str, Sequence[Option]]:
        """Return what a twin adds to the open lists of a poll, by their names, with the facts that the parser reads."""
        proposed: dict[str, Sequence[Option]] = {}
        for listed in question.lists:
            labels = [option.label for option in position.proposed.get(listed.name, ())][:MAX_IDEAS]
            if self._config.has_debate or not (labels and listed.is_open and listed.kind == "choice"):
                continue

            proposed[listed.name] = list(map(make_option, labels))
            if self._parser:
                with suppress(RequestError, LlmError):  # The option is then judged by its text alone.
                    parsed = await self._parser.parse_options(
                        question.text, labels, question.asked_at, question.timezone
                    )
                    proposed[listed.name] = parsed.options
        return proposed

    async def post(self, message: Message, person: str, kind: MessageKind) -> list[Message]:
        """Journal a message of this person's twin, and return it unless a withdrawal has hidden it meanwhile."""
        signed = self._sign(message, person, kind)
        await self._journal.write_answer(MessageWritten(message=signed))
        return [signed] if signed in self._conversation.list_messages() else []

    def _sign(self, message: Message, person: str, kind: MessageKind) -> Message:
        """Return a twin's message with its ID, person and kind set by the room.

        Thus no twin can speak as its person, or for another.
        """
        room = self._config.question.room
        id = str(derive_id("message", room, person, kind, message.replies_to, message.text, message.basis))
        return replace(message, id=id, person=person, kind=kind, by_twin=True)

    # Verdicts and calendars

    async def judge(
        self, person: str, question: RoomQuestion, draft: DraftToJudge, before: TwinVerdicts | None = None
    ) -> ResponseToDraft:
        """Ask a twin for its verdicts. The caller journals them. If the twin fails, the check's `llm_failure` is set.

        Args:
            before: The verdicts that stand in that case. By default, the twin's latest.
        """
        asked = replace(question, messages=list_heard(self._history), briefing=self.briefing)
        before = before or self._round.verdicts_by_person.get(person) or TwinVerdicts(person=person)
        response = await self.try_call(person, lambda twin: twin.judge(asked, draft))
        if response is None:
            ids = {option.id for option in draft.options}
            current = [verdict for verdict in before.verdicts if verdict.option in ids]
            return ResponseToDraft(twin_verdicts=replace(before, verdicts=current, llm_failure="failed"))

        verdicts = []
        for option in draft.options:
            verdict = replace(response.twin_verdicts.get_verdict(option.id), reason="")
            if response.twin_verdicts.llm_failure:
                verdict = _keep_findings(before.get_verdict(option.id), verdict)
            verdicts.append(verdict)
        twin_verdicts = replace(response.twin_verdicts, person=person, verdicts=verdicts)  # It speaks for no other.
        return replace(response, twin_verdicts=replace(twin_verdicts, plan_version=self.briefing.plan_version))

    async def is_outdated(self, person: str, twin_verdicts: TwinVerdicts | None) -> bool:
        """Return whether a twin's verdicts may have missed a hard limit, or a change of the plan.

        One that has failed makes the result provisional.
        """
        if twin_verdicts is None or twin_verdicts.llm_failure:
            return twin_verdicts is None
        if twin_verdicts.plan_version < self.briefing.plan_version:
            return True
        return await self.try_call(person, lambda twin: twin.compute_limits_version()) != twin_verdicts.limits_version

    async def collect_busy_times(self, period: Period, ends: Sequence[str] = ()) -> dict[str, list[Interval]]:
        """Return by person ID when those who must attend are certainly not free, as far as their twins answer.

        What the organiser wants changed is free, and so are the lines of the plan with the IDs `ends`.
        """
        question = self._config.question.with_ends([*self._config.question.project_context.ends, *ends])
        required = [person for person in self.list_present(question.participants) if person not in question.optional]
        calls = [self.try_call(person, lambda twin: twin.list_busy_times(question, period)) for person in required]
        return {person: busy or [] for person, busy in zip(required, await run_together(calls), strict=True)}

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


def _keep_findings(earlier: Verdict, of_facts: Verdict) -> Verdict:
    """Return an earlier verdict, with what code has found in the facts while the LLM gave no answer."""
    return replace(
        earlier,
        vetoes=tuple(dict.fromkeys((*earlier.vetoes, *of_facts.vetoes))),
        doubts=tuple(dict.fromkeys((*earlier.doubts, *of_facts.doubts))),
        misses=sorted({*earlier.misses, *of_facts.misses}),
    )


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
