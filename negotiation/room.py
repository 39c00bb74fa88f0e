"""A room: one group decision. `Room` counts what `negotiation/rooms.py` has stored, and reads from top to bottom.

    run -> a round for all new input -> a pass, if one is due -> count -> a last check, if it closes -> commit

Every answer is journalled as it arrives, so a restarted room goes on where it stopped, and asks nobody twice.
"""

import asyncio
from collections.abc import Awaitable, Callable, Iterable, Mapping, Sequence
from contextlib import suppress

from negotiation.closing import cancel_room, commit_result, record_failure, unseat_erased, watch_deadline
from negotiation.deadline import find_llm_time, is_closing
from negotiation.journal import RoomJournal, RoomSuspended, RoundSuperseded, is_transient
from negotiation.lifecycle import find_close_reason
from negotiation.mediator import Mediator
from negotiation.panel import ActivateTwin, Panel, ProjectRecords, RoundContext
from negotiation.passes import Chair, list_passes_of_round
from negotiation.summary import summarise_room
from negotiation.tally import Count
from negotiation.turns import Chat, Turn
from parley.errors import RequestError
from parley.events.room import PassStarted, RoomSummarised
from parley.llm.cause import limit_llm_time
from parley.ports import Learner, Participant
from parley.rooms.config import RoomConfig
from parley.rooms.debate import Message
from parley.rooms.results import Result
from parley.rooms.submissions import Agreed, ProfileChanged, Vote


async def hold_group_chat(opening: Sequence[Message], twins: Mapping[str, Turn], mediator: Turn) -> None:
    """Run a debate as an AutoGen team. This is the `Chat` of a server."""
    from negotiation.group_chat import run_team  # Only a process that holds a debate loads AutoGen.

    await run_team(opening, twins, mediator)


class Room:
    """One group decision.

    Args:
        config: The frozen configuration.
        participants: The twins by person ID. People who have left the project are missing.
        journal: The room's event stream.
        chat: Orders the turns of a debate. By default, an AutoGen team does.
        mediator: Writes the decision and its record. Without one, the count decides and code writes the record.
        project: Supplies the project's current context and its earlier rooms.
        learner: Lets twins learn an agreement to the mediator's own option, once the room adopts that.
        load_twins: Takes person IDs, and supplies the `participants` anew for each round.
        activate_twin: Loads a twin before it is first asked, so that its start does not count as a late answer.
        is_llm_available: Set if the twins use an LLM. Tells whether a count that met an outage is worth repeating.
    """

    def __init__(
        self,
        config: RoomConfig,
        participants: Mapping[str, Participant],
        journal: RoomJournal,
        chat: Chat = hold_group_chat,
        mediator: Mediator | None = None,
        *,
        project: ProjectRecords | None = None,
        learner: Learner | None = None,
        load_twins: Callable[[Iterable[str]], Awaitable[Mapping[str, Participant]]] | None = None,
        activate_twin: ActivateTwin | None = None,
        is_llm_available: Callable[[], Awaitable[bool]] | None = None,
    ) -> None:
        self._config = config
        self._participants = participants
        self._journal = journal
        self._history = journal.history
        self._chat = chat
        self._mediator = mediator
        self._context = RoundContext(journal, project)
        self._learner = learner
        self._load_twins = load_twins
        self._activate_twin = activate_twin
        self._is_llm_available = is_llm_available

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
        await watch_deadline(self._journal, self._is_llm_available)
        while not self._history.is_settled or self._history.has_stale_summary:
            if self._history.is_settled:  # The write may read new submissions.
                await self._journal.write(RoomSummarised(summary=summarise_room(self._history)))
            else:
                with suppress(RoundSuperseded):
                    await self._hold_round()
                await watch_deadline(self._journal, self._is_llm_available)

    async def _hold_round(self) -> None:
        """Begin a round or resume the interrupted one, and take it to its result or to the room's cancellation.

        An unexpected error is journalled, and raised unless it has recurred so often that the round ends as `failed`.
        """
        if self._history.has_new_submissions:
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
            seated = self._history.get_config(self._history.current).proposal.participants
            self._participants = await self._load_twins((*self._config.proposal.participants, *seated))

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
        edits = history.get_submissions(history.current).version

        def is_stopped() -> bool:
            is_edited = history.get_submissions().version != edits
            return history.is_cancelled or is_edited or is_closing(history) != was_closing

        with limit_llm_time(find_llm_time(history, self._journal.clock.now())):
            await self._journal.run_unless(self._decide(), is_stopped)

    async def _decide(self) -> None:
        """Take the round to its result: hold a pass if one is due, count, and commit.

        A vote alone calls no twin, unless it closes the room.

        Raises:
            RoundSuperseded: Something has come in meanwhile that calls for a new round.
        """
        await self._context.load()
        twins = Panel(self._participants, self._journal, self._context, self._activate_twin)
        chair = Chair(self._journal, twins, self._participants, self._chat, self._mediator)

        if self._is_pass_due():
            await chair.hold_pass(PassStarted(is_closing=is_closing(self._history)))
        count = await twins.count()

        if self._can_resume_pass(count):
            await chair.hold_pass(PassStarted(is_closing=is_closing(self._history)))
            count = await twins.count()

        if find_close_reason(self._history, count.result, self._participants):
            count = await self._prepare_closing(twins, chair)

        if self._is_superseded():
            raise RoundSuperseded

        async with self._context.check_decisions(count.result):
            await commit_result(self._journal, count.result, self._participants, count, self._learner)

    async def _prepare_closing(self, twins: Panel, chair: Chair) -> Count:
        """Return the final count before closing, from fresh ballots, so that every hard limit is checked once more.

        A last pass first hears any new messages. If the mediator's record does not fit the winner, it is rewritten
        once.
        """
        if self._needs_last_pass():
            await chair.hold_pass(PassStarted(is_closing=True))
        count = await twins.count(afresh=True)

        if self._needs_rewrite(count):
            await chair.hold_pass(PassStarted(is_closing=True, is_rewrite=True))
            count = await twins.count()
        return count

    def _is_pass_due(self) -> bool:
        """Return whether a pass was interrupted, is wanted, or was postponed and can wait no longer."""
        if not self._config.has_debate:
            return False

        debate = self._history.debate
        if debate.running or debate.is_pass_wanted:
            return True
        return debate.is_postponed and is_closing(self._history)

    def _can_resume_pass(self, count: Count) -> bool:
        """Return whether a pass was postponed, and the count shows that the LLM is back and no text is awaited."""
        return self._history.debate.is_postponed and not count.result.waiting_for

    def _needs_last_pass(self) -> bool:
        """Return whether messages are unheard, or a pass is still postponed in a room that closes by itself."""
        debate = self._history.debate
        is_owed = debate.is_postponed and not is_closing(self._history)
        return self._config.has_debate and (debate.has_unheard or is_owed)

    def _needs_rewrite(self, count: Count) -> bool:
        """Return whether the winner lacks a text of the mediator, who has not tried to write one in this round."""
        if not self._config.has_debate or self._mediator is None:
            return False
        if self._history.debate.find_text(count.result.winner):
            return False
        if count.awaits_consent:  # A yes would adopt the proposal's text.
            return False
        return not any(held.start.is_rewrite or held.has_failed for held in list_passes_of_round(self._history))

    def _is_superseded(self) -> bool:
        """Return whether a submission awaits counting, without which this count must not be published.

        Votes wait for the next round, because a stream of them must not keep a count from finishing. Where people wait
        to see what leads, so do changes to a profile, which stream in during an import. No room closes without them.
        """
        can_wait = (Vote, Agreed, ProfileChanged) if self._config.wait_for_people else (Vote, Agreed)
        return any(not isinstance(submission, can_wait) for submission in self._history.list_new_submissions())
