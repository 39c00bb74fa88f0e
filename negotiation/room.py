"""A room: one group decision. `Room` counts what `negotiation/rooms.py` has stored, and reads from top to bottom.

    run -> its turn, if a pass is due -> a round for all new input -> the debate or the poll decides it -> summary

Every answer is journalled as it arrives, so a restarted room goes on where it stopped, and asks nobody twice.
"""

import asyncio
from collections.abc import AsyncGenerator, Awaitable, Callable, Iterable, Mapping, Sequence
from contextlib import asynccontextmanager, suppress

from negotiation.closing import (
    FindWake,
    cancel_room,
    commit_result,
    record_failure,
    unseat_erased,
    watch_deadline,
)
from negotiation.debate.mediator import Mediator
from negotiation.debate.queue import PassQueue
from negotiation.debate.rounds import DebateRound
from negotiation.debate.schedule import request_turn
from negotiation.poll.rounds import PollRound
from negotiation.questions.interface import QuestionParser
from negotiation.room_state.deadline import find_llm_time, is_closing
from negotiation.room_state.journal import RoomJournal, RoomSuspended, RoundSuperseded, is_transient
from negotiation.summary import summarise_room
from negotiation.twins.panel import ActivateTwin, LoadZones, Panel, ProjectRecords, RoundContext
from negotiation.twins.turns import Chat, ChatTeam
from parley.errors import RequestError
from parley.events.room import RoomSummarised, StepStarted
from parley.llm.cause import limit_llm_time
from parley.ports import Learner, Participant
from parley.rooms.config import RoomConfig
from parley.rooms.results import Result


def form_group_chat(people: Sequence[str]) -> ChatTeam:
    """Return an AutoGen team for these people's twins. This is the `Chat` of a server."""
    from negotiation.twins.group_chat import GroupChat  # Only a process in which twins speak loads AutoGen.

    return GroupChat(people)


class Room:
    """One group decision.

    Args:
        config: The frozen configuration.
        participants: The twins by person ID. People who have left the project are missing.
        journal: The room's event stream.
        chat: Orders the turns of the twins that speak. By default, an AutoGen team does.
        mediator: Leads a debate. A poll needs none.
        parser: Reads the facts of options that are added later.
        learner: Lets twins learn that their people agreed to what a debate adopts.
        project: Supplies the project's current context and its earlier rooms.
        load_twins: Takes person IDs, and supplies the `participants` anew for each round.
        load_zones: Tells the mediator whose clock it is when a member abroad names an hour.
        activate_twin: Loads a twin before it is first asked, so that its start does not count as a late answer.
        is_llm_available: Set if the twins use an LLM. Tells whether a count that met an outage is worth repeating.
        find_wake: Tells when the server last started or woke, after which people get time to answer.
        queue: Says when a pass may start. Without one, it starts at once.
    """

    def __init__(
        self,
        config: RoomConfig,
        participants: Mapping[str, Participant],
        journal: RoomJournal,
        chat: Chat = form_group_chat,
        mediator: Mediator | None = None,
        *,
        parser: QuestionParser | None = None,
        project: ProjectRecords | None = None,
        learner: Learner | None = None,
        load_twins: Callable[[Iterable[str]], Awaitable[Mapping[str, Participant]]] | None = None,
        load_zones: LoadZones | None = None,
        activate_twin: ActivateTwin | None = None,
        is_llm_available: Callable[[], Awaitable[bool]] | None = None,
        find_wake: FindWake | None = None,
        queue: PassQueue | None = None,
    ) -> None:
        self._config = config
        self._participants = participants
        self._journal = journal
        self._history = journal.history
        self._chat = chat
        self._mediator = mediator
        self._parser = parser
        self._learner = learner
        self._context = RoundContext(journal, project, load_zones)
        self._load_twins = load_twins
        self._activate_twin = activate_twin
        self._is_llm_available = is_llm_available
        self._find_wake = find_wake
        self._queue = queue

    async def run(self) -> Result:
        """Resume the room from its journal, count what is new, and return its latest result. It may still be open.

        An unexpected exception is journalled and raised. Its third occurrence ends the round as `failed`.

        Raises:
            RoomSuspended: The room is a draft.
            SyncError: Another process took over (`Fenced`), or the journal stayed unavailable.
            RequestError: The stream holds a different configuration (409).
        """
        await self._journal.open()
        heartbeat = asyncio.create_task(self._journal.send_heartbeats())
        try:
            await self._write_opening()
            await unseat_erased(self._journal)
            await self._settle()
            await self._journal.close()
        finally:
            heartbeat.cancel()

        result = self._history.current.result
        if result is None:
            raise RoomSuspended
        return result

    async def _write_opening(self) -> None:
        """Store the configuration if the stream is empty. Raises RequestError (409) if it holds another."""
        await self._journal.write_config(self._config)
        if self._history.opening != self._config:
            raise RequestError("This room was opened with a different configuration.", 409, "Use another room ID.")

    async def _settle(self) -> None:
        """Hold rounds until all input is counted and summarised, and set the alarm for what is due next."""
        await watch_deadline(self._journal, self._is_llm_available, self._find_wake)
        while not self._history.is_settled or self._history.has_stale_summary:
            if self._history.is_settled:  # The write may read new submissions.
                await self._journal.write(RoomSummarised(summary=summarise_room(self._history)))
            else:
                with suppress(RoundSuperseded):
                    async with self._take_turn():
                        await self._hold_round()
                await watch_deadline(self._journal, self._is_llm_available, self._find_wake)

    @asynccontextmanager
    async def _take_turn(self) -> AsyncGenerator[None]:
        """If a pass is due, wait until it may start. That comes before the round, and so before all its time limits.

        Raises:
            RoundSuperseded: Something has come in meanwhile. If a pass is still due, the room keeps its place.
        """
        history = self._history
        ticket = request_turn(history, self._journal.clock.now()) if self._queue else None
        if self._queue is None or ticket is None:
            yield
            return

        with self._queue.join(ticket):
            if not ticket.turn.is_set():
                known = len(history.submissions)
                if history.queued_since is None:
                    await self._journal.write(StepStarted(step="queue"))
                await self._journal.run_unless(ticket.turn.wait(), lambda: len(history.submissions) > known)
            yield

    async def _hold_round(self) -> None:
        """Begin a round or resume the interrupted one, and take it to its result or to the room's cancellation.

        An unexpected error is journalled, and raised unless it has recurred so often that the round ends as `failed`.
        """
        if self._history.has_new_submissions or self._history.queued_since:
            await self._journal.begin_round()

        try:
            await self._load_participants()
            if self._history.is_cancelled:
                await cancel_room(self._journal, self._participants)
            else:
                await self._decide_in_time()
        except RoundSuperseded:
            raise
        except Exception as error:
            if is_transient(error) or not await record_failure(self._journal, error, self._participants):
                raise

    async def _load_participants(self) -> None:
        """Load the twins of those with whom the room opened, and of those who have a seat in this round."""
        if self._load_twins:
            seated = self._history.get_config(self._history.current).question.participants
            self._participants = await self._load_twins((*self._config.question.participants, *seated))

    async def _decide_in_time(self) -> None:
        """Decide the round, within the time that it has for the LLM.

        That wait may be long, so it is interrupted if the organiser cancels, closes or edits the room.
        """
        if self._is_llm_available is None:
            with limit_llm_time(None):
                await self._decide()
            return

        history = self._history
        was_closing = is_closing(history)
        lists = history.get_config(history.current).question.lists

        def is_stopped() -> bool:
            is_edited = history.get_config().question.lists != lists
            return history.is_cancelled or is_edited or is_closing(history) != was_closing

        with limit_llm_time(find_llm_time(history, self._journal.clock.now())):
            await self._journal.run_unless(self._decide(), is_stopped)

    async def _decide(self) -> None:
        """Take the round to its committed result.

        Raises:
            RoundSuperseded: Something has come in meanwhile that calls for a new round.
        """
        await self._context.load()
        twins = Panel(self._participants, self._journal, self._context, self._activate_twin, self._parser)
        if self._history.get_config(self._history.current).has_debate:
            ending = await DebateRound(self._journal, twins, self._participants, self._chat, self._mediator).decide()
        else:
            ending = await PollRound(self._journal, twins, self._participants, self._chat).decide()
        await commit_result(self._journal, ending, self._participants, self._learner, self._context)
