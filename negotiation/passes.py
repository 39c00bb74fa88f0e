"""One pass of a room's debate, in five steps. `negotiation/room.py` says when one is held.

positions and notes -> debate and sealed ballots -> one text -> check -> one revision
"""

import logging
from collections.abc import Mapping, Sequence
from functools import partial

from negotiation.deadline import is_closing
from negotiation.debate import DebateRound
from negotiation.journal import RoomJournal, RoundSuperseded
from negotiation.mediator import Mediator, Review, brief_mediator, review_draft
from negotiation.panel import Panel
from negotiation.state import RoomHistory
from negotiation.tally import Count
from negotiation.turns import Chat, list_heard, list_speakers
from parley.errors import LlmError, LlmFailure
from parley.events.room import PassEnded, PassStarted, TextDrafted
from parley.ports import Participant
from parley.rooms.debate import DraftRecord, Message

log = logging.getLogger(__name__)


class Chair:
    """Leads the twins and the mediator through the passes of one round.

    Args:
        twins: Asks the twins, journals their answers and counts.
        participants: The twins that may speak, by person ID.
        chat: Orders the turns of the debate.
        mediator: Writes the decision and its record, if there is one.
    """

    def __init__(
        self,
        journal: RoomJournal,
        twins: Panel,
        participants: Mapping[str, Participant],
        chat: Chat,
        mediator: Mediator | None,
    ) -> None:
        self._journal = journal
        self._history = journal.history
        self._twins = twins
        self._participants = participants
        self._chat = chat
        self._mediator = mediator

    async def hold_pass(self, start: PassStarted) -> None:
        """Hold a pass, or finish the one that was interrupted unless another is wanted by now."""
        if self._history.debate.running is None or self._history.debate.is_pass_wanted:
            await self._journal.write(start)

        try:
            if not self._pass.start.is_rewrite:
                await self._twins.write_positions()  # 1. positions and notes
                await self._debate()  # 2. debate and ballots, then 3. the mediator's turn
            elif not self._pass.drafts:
                await self._write_text(list_heard(self._history))

            review = await self._check()  # 4.
            if review and review.needs_revision and len(self._pass.drafts) == 1:
                await self._write_text(list_heard(self._history), review)  # 5.
                review = await self._check()
            await self._end_pass(review.build_checked_text() if review else None)
        except LlmError as error:
            log.warning("a pass ends without a text: %s", error)
            await self._end_pass(None, error.failure)

    async def _debate(self) -> None:
        """Post the positions and comments. Each twin casts its ballot and may reply, and then the mediator speaks."""
        if self._pass.drafts or (self._mediator and self._waits_for_text()):
            return

        await self._twins.prepare_options(may_add=self._may_add_options())
        speakers = list_speakers(self._history, self._participants)
        turns = {person: partial(self._twins.take_turn, person) for person in speakers}
        mediate = self._write_text if self._mediator else self._break_deadlock
        await self._twins.cast_ballots_during(
            self._chat(list_heard(self._history), turns, mediate), apart_from=speakers
        )

    async def _write_text(self, debate: Sequence[Message], review: Review | None = None) -> None:
        """Have the mediator draft a decision and its record, or revise them after a `review`, and journal the draft.

        No reader sees it. Nothing happens without a mediator or a quorum. Raises LlmError, or RoundSuperseded after a
        withdrawal.
        """
        if self._mediator is None:
            return

        count = await self._twins.count()
        if count.result.waiting_for == "llm":
            self._twins.raise_llm_failure("unavailable")
        if count.result.outcome == "no_quorum":
            return

        await self._stop_if_withdrawn()
        request = brief_mediator(self._history, count, debate, review, may_propose=self._may_propose(count))
        text = await self._mediator(request)
        is_correction = text.is_proposal and self._history.debate.has_comments_on_text
        has_rival = bool(count.leader and count.leader.wording) and not is_correction
        await self._journal.write(TextDrafted(text=text, has_rival=has_rival, is_correction=is_correction))

    async def _break_deadlock(self, debate: Sequence[Message]) -> None:
        """Let the twins propose what their people like, if the listed options are deadlocked.

        This takes the mediator's turn in a room that has none. The count then decides.
        """
        is_open = self._may_add_options() and not self._history.get_config().proposal.rules.options_closed
        if is_open and (await self._twins.count()).is_deadlocked:
            await self._twins.propose_likes(list_speakers(self._history, self._participants), debate)

    async def _check(self) -> Review | None:
        """Have every twin and code check the latest draft. None if there is none, or if a twin is absent."""
        if not self._pass.drafts:
            return None

        await self._stop_if_withdrawn()
        draft = self._pass.drafts[-1]
        if not await self._twins.check(draft):
            return None
        return review_draft(self._history, draft, await self._twins.count(draft.option if draft.is_proposal else None))

    async def _end_pass(self, text: DraftRecord | None, failure: LlmFailure | None = None) -> None:
        """Journal the end of the pass, with any checked text. An outage or unread text postpones it."""
        is_postponed = not self._pass.start.is_rewrite and (failure == "unavailable" or self._waits_for_text())
        await self._journal.write(PassEnded(text=text, llm_failure=failure, is_postponed=is_postponed))

    async def _stop_if_withdrawn(self) -> None:
        """Raise RoundSuperseded if any words have been withdrawn since the round began.

        The debate or the draft in hand may hold words that were hidden meanwhile. The next round is without them.
        """
        await self._journal.catch_up()
        if self._history.debate.has_hidden_since(self._history.current.input_version):
            raise RoundSuperseded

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
            return count.leader is None and len(list_passes_of_round(self._history)) == 1
        if count.leader is None or count.is_disputed:
            return True
        if count.leader.wording:  # A comment may have made it wrong.
            return self._history.debate.has_comments_on_text
        return bool(asked.open_issues)


def list_passes_of_round(history: RoomHistory) -> list[DebateRound]:
    """Return the passes that began in a room's current round."""
    return [held for held in history.debate.passes if held.version > history.current.first_event]
