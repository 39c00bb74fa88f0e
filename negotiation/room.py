"""A room: one group decision. `Room._hold_pass` has the five steps of a pass, and `Room._decide` says when one runs.

    positions and notes -> debate and sealed ballots -> one text -> check -> one revision

Every answer is journalled as it arrives, so a restarted room goes on where it stopped, and asks nobody twice.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from functools import partial

from negotiation.closing import cancel_room, commit_result, record_failure, unseat_erased, watch_deadline
from negotiation.deadline import find_llm_time, is_closing
from negotiation.debate import DebateRound
from negotiation.journal import RoomJournal, RoomSuspended, RoundSuperseded, is_transient
from negotiation.lifecycle import find_close_reason
from negotiation.mediator import Mediator, Review, brief_mediator, review_draft
from negotiation.panel import ActivateTwin, Panel, ProjectRecords, RoundContext
from negotiation.summary import summarise_room
from negotiation.tally import Count
from negotiation.turns import Chat, Turn, list_heard, list_speakers
from parley.errors import LlmError, LlmFailure, RequestError
from parley.events.room import PassEnded, PassStarted, RoomSummarised, TextDrafted
from parley.llm.cause import limit_llm_time
from parley.ports import Participant
from parley.rooms.config import RoomConfig
from parley.rooms.debate import DraftRecord, Message
from parley.rooms.results import Result
from parley.rooms.submissions import Agreed, Vote

log = logging.getLogger(__name__)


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
        self._load_twins = load_twins
        self._activate_twin = activate_twin
        self._is_llm_available = is_llm_available

    # A pass

    async def _hold_pass(self, twins: Panel, start: PassStarted) -> None:
        """Hold a pass, or finish the one that was interrupted unless another is wanted by now."""
        if self._history.debate.running is None or self._history.debate.is_pass_wanted:
            await self._journal.write(start)

        try:
            if not self._pass.start.is_rewrite:
                await twins.write_positions()  # 1. positions and notes
                await self._debate(twins)  # 2. debate and ballots, then 3. the mediator's turn
            elif not self._pass.drafts:
                await self._write_text(twins, list_heard(self._history))

            review = await self._check(twins)  # 4.
            if review and review.needs_revision and len(self._pass.drafts) == 1:
                await self._write_text(twins, list_heard(self._history), review)  # 5.
                review = await self._check(twins)
            await self._end_pass(review.build_checked_text() if review else None)
        except LlmError as error:
            log.warning("a pass ends without a text: %s", error)
            await self._end_pass(None, error.failure)

    async def _debate(self, twins: Panel) -> None:
        """Post the positions and comments. Each twin casts its ballot and may reply, and then the mediator speaks."""
        if self._pass.drafts or (self._mediator and self._waits_for_text()):
            return

        await twins.prepare_options(may_add=self._may_add_options())
        speakers = list_speakers(self._history, self._participants)
        turns = {person: partial(twins.take_turn, person) for person in speakers}
        mediate = partial(self._write_text if self._mediator else self._break_deadlock, twins)
        await twins.cast_ballots_during(self._chat(list_heard(self._history), turns, mediate), apart_from=speakers)

    async def _write_text(self, twins: Panel, debate: Sequence[Message], review: Review | None = None) -> None:
        """Have the mediator draft a decision and its record, or revise them after a `review`, and journal the draft.

        No reader sees it. Nothing happens without a mediator or a quorum. Raises LlmError, or RoundSuperseded after a
        withdrawal.
        """
        if self._mediator is None:
            return

        count = await twins.count()
        if count.result.waiting_for == "llm":
            twins.raise_llm_failure("unavailable")
        if count.result.outcome == "no_quorum":
            return

        await self._stop_if_withdrawn()
        request = brief_mediator(self._history, count, debate, review, may_propose=self._may_propose(count))
        text = await self._mediator(request)
        is_correction = text.is_proposal and self._history.debate.has_comments_on_text
        has_rival = bool(count.leader and count.leader.wording) and not is_correction
        await self._journal.write(TextDrafted(text=text, has_rival=has_rival, is_correction=is_correction))

    async def _break_deadlock(self, twins: Panel, debate: Sequence[Message]) -> None:
        """Let the twins propose what their people like, if the listed options are deadlocked.

        This takes the mediator's turn in a room that has none. The count then decides.
        """
        is_open = self._may_add_options() and not self._history.get_config().proposal.rules.options_closed
        if is_open and (await twins.count()).is_deadlocked:
            await twins.propose_likes(list_speakers(self._history, self._participants), debate)

    async def _check(self, twins: Panel) -> Review | None:
        """Have every twin and code check the latest draft. None if there is none, or if a twin is absent."""
        if not self._pass.drafts:
            return None

        await self._stop_if_withdrawn()
        draft = self._pass.drafts[-1]
        if not await twins.check(draft):
            return None
        return review_draft(self._history, draft, await twins.count(draft.option if draft.is_proposal else None))

    async def _stop_if_withdrawn(self) -> None:
        """Raise RoundSuperseded if any words have been withdrawn since the round began.

        The debate or the draft in hand may hold words that were hidden meanwhile. The next round is without them.
        """
        await self._journal.catch_up()
        if self._history.debate.has_hidden_since(self._history.current.input_version):
            raise RoundSuperseded

    async def _end_pass(self, text: DraftRecord | None, failure: LlmFailure | None = None) -> None:
        """Journal the end of the pass, with any checked text. An outage or unread text postpones it."""
        is_postponed = not self._pass.start.is_rewrite and (failure == "unavailable" or self._waits_for_text())
        await self._journal.write(PassEnded(text=text, llm_failure=failure, is_postponed=is_postponed))

    @property
    def _pass(self) -> DebateRound:
        """The latest pass."""
        return self._history.debate.passes[-1]

    def _waits_for_text(self) -> bool:
        """Return whether the pass should wait for a twin that is still importing. One at closing never does."""
        openings = self._history.debate.openings
        return not self._pass.start.is_closing and any(openings[person].importing for person in self._pass.has_opened)

    def _may_add_options(self) -> bool:
        """Return whether this pass may add options, as it may unless it closes a room that waits for people.

        Where people vote themselves, they would never see an option that is added at closing.
        """
        is_last = self._pass.start.is_closing or is_closing(self._history)
        return not (is_last and self._history.get_config().wait_for_people)

    def _may_propose(self, count: Count) -> bool:
        """Return whether the mediator may propose a compromise, rather than only explain the count.

        While options can be added, it may if nothing leads, the leader is disputed, or an issue is open and no proposal
        leads yet. In a rewrite, nothing must lead, and it must be the round's only pass.
        """
        asked = self._history.get_config(self._history.current).proposal
        if not self._may_add_options() or (asked.rules.options_closed and not asked.open_issues):
            return False

        if self._pass.start.is_rewrite:
            return count.leader is None and len(self._list_passes_of_round()) == 1
        if count.leader is None or count.is_disputed:
            return True
        if count.leader.wording:  # A comment may have made it wrong.
            return self._history.debate.has_comments_on_text
        return bool(asked.open_issues)

    # A round

    async def _decide(self) -> None:
        """Take the round to its result: hold a pass if one is due, count, and commit.

        A vote alone calls no twin, unless it closes the room.

        Raises:
            RoundSuperseded: Something has come in meanwhile that calls for a new round.
        """
        await self._context.load()
        twins = Panel(self._participants, self._journal, self._context, self._activate_twin)

        if self._is_pass_due():
            await self._hold_pass(twins, PassStarted(is_closing=is_closing(self._history)))
        count = await twins.count()

        if self._can_resume_pass(count):
            await self._hold_pass(twins, PassStarted(is_closing=is_closing(self._history)))
            count = await twins.count()

        if find_close_reason(self._history, count.result, self._participants):
            count = await self._prepare_closing(twins)

        if self._is_superseded():
            raise RoundSuperseded

        await self._context.advise_on_plan(count)
        async with self._context.check_decisions(count.result):
            await commit_result(self._journal, count.result, self._participants, count)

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

    def _is_superseded(self) -> bool:
        """Return whether a submission other than a vote awaits counting.

        Votes wait for the next round, because a stream of them must not keep a count from finishing.
        """
        return any(not isinstance(submission, Vote | Agreed) for submission in self._history.list_new_submissions())

    async def _prepare_closing(self, twins: Panel) -> Count:
        """Return the final count before closing, from fresh ballots, so that every hard limit is checked once more.

        A last pass first hears any new messages. If the mediator's record does not fit the winner, it is rewritten
        once.
        """
        debate = self._history.debate
        if self._config.has_debate and (debate.has_unheard or (debate.is_postponed and not is_closing(self._history))):
            await self._hold_pass(twins, PassStarted(is_closing=True))

        count = await twins.count(afresh=True)

        has_tried = any(pass_.start.is_rewrite or pass_.has_failed for pass_ in self._list_passes_of_round())
        has_text = debate.find_text(count.result.winner) or count.awaits_consent  # a yes would adopt the proposal's
        if self._config.has_debate and self._mediator and not (has_tried or has_text):
            await self._hold_pass(twins, PassStarted(is_closing=True, is_rewrite=True))
            count = await twins.count()
        return count

    def _list_passes_of_round(self) -> list[DebateRound]:
        """Return the passes that began in the current round."""
        return [pass_ for pass_ in self._history.debate.passes if pass_.version > self._history.current.first_event]

    # Running

    async def run(self) -> Result:
        """Resume the room from its journal, count what is new, and return its latest result. It may still be open.

        An unexpected exception is journalled and raised. Its third occurrence ends the round as `failed`.

        Raises:
            RoomSuspended: The room is a draft.
            SyncError: Another process took over (`Fenced`), or the journal stayed unavailable.
            RequestError: The stream holds a different configuration (409).
        """
        journal = self._journal
        history = self._history

        await journal.open()
        heartbeat = asyncio.create_task(journal.send_heartbeats())
        try:
            await journal.write_config(self._config)
            if history.opening != self._config:
                raise RequestError("This room was opened with a different configuration.", 409, "Use another room ID.")
            await unseat_erased(journal)
            await watch_deadline(journal, self._is_llm_available)

            while not history.is_settled or history.has_stale_summary:
                if history.is_settled:
                    await journal.write(RoomSummarised(summary=summarise_room(history)))
                    continue  # the write may have read new submissions
                if history.has_new_submissions:
                    await journal.begin_round()
                with suppress(RoundSuperseded):
                    await self._run_round_or_abort()
                await watch_deadline(journal, self._is_llm_available)
            await journal.close()
        finally:
            heartbeat.cancel()

        if history.current.result is None:
            raise RoomSuspended
        return history.current.result

    async def _run_round_or_abort(self) -> None:
        """Run the round, and journal any unexpected error.

        The error is raised, unless it has recurred so often that the round ends as `failed`.
        """
        try:
            await self._run_round()
        except RoundSuperseded:
            raise
        except Exception as error:
            if is_transient(error) or not await record_failure(self._journal, error, self._participants):
                raise

    async def _run_round(self) -> None:
        """Load the twins and decide the current round, or commit the room's cancellation.

        A round may wait long for the LLM, so it is interrupted if the organiser cancels, closes or edits the room.
        """
        history = self._history
        config = history.get_config(history.current)
        was_closing = is_closing(history)
        edits = history.get_submissions(history.current).version

        def is_stopped() -> bool:
            """Return whether the room was cancelled, edited or told to close since the round began."""
            is_edited = history.get_submissions().version != edits
            return history.is_cancelled or is_edited or is_closing(history) != was_closing

        if self._load_twins:
            people = (*self._config.proposal.participants, *config.proposal.participants)
            self._participants = await self._load_twins(people)

        if history.is_cancelled:
            await cancel_room(self._journal, self._participants)
        elif self._is_llm_available:
            with limit_llm_time(find_llm_time(history, self._journal.clock.now())):
                await self._journal.run_unless(self._decide(), is_stopped)
        else:
            with limit_llm_time(None):
                await self._decide()
