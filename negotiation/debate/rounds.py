"""One round of a debate: bring the proposal and the twins' verdicts up to date with new input, and count.

    twins with changed profiles judge again -> a pass, if one is due -> count -> before closing, renew stale verdicts

A round follows any input, such as an agreement, and often needs no LLM. A *pass* is the expensive part: one run of the
debate, in which twins speak and the mediator writes a proposal. To *check* a proposal is to give a verdict on it.

`Room._decide` in `negotiation/room.py` calls `DebateRound.decide`. Beside this file, `schedule.py` says when a pass is
due, `passes.py` holds it, `count.py` counts, and `state.py` derives the `Debate` from the room's events.
"""

from collections.abc import Collection, Iterable
from dataclasses import dataclass
from datetime import timedelta
from itertools import compress

from negotiation.debate.count import adopt, count_debate, find_response, is_agreed, is_impossible, list_answered
from negotiation.debate.mediator import Mediator
from negotiation.debate.passes import Pass, build_verdict_events
from negotiation.debate.review import ask_for_verdicts, build_draft
from negotiation.debate.schedule import find_next_pass, find_payer, is_pass_due
from negotiation.debate.state import Debate
from negotiation.room_state.deadline import may_propose
from negotiation.room_state.ending import RoundEnd, find_close_reason
from negotiation.room_state.journal import RoomJournal
from negotiation.twins.panel import MAX_RENEWALS, Panel
from negotiation.twins.turns import Chat, run_together
from parley.events.room import MessageWritten, PassEnded, PassStarted, ProposalMade
from parley.llm.cause import charge_to
from parley.rooms.config import CloseReason
from parley.rooms.feedback import AgreementFeedback
from parley.rooms.proposals import announce
from parley.rooms.results import Result

_SOON = timedelta(minutes=3)
"""If a pass starts within this time, twins with changed profiles wait for it instead of judging twice."""


@dataclass(frozen=True)
class DebateRound:
    """Runs one round of a debate: all the work that follows from the room's input since the previous round.

    Attributes:
        journal: The room's event stream.
        twins: Calls the participants' twins, with time limits.
        members: The IDs of the people who have access to the room.
        chat: Builds the group chat in which twins take turns.
        mediator: Writes the proposals. None if the server no longer has an LLM, in which case no new proposal is made.
    """

    journal: RoomJournal
    twins: Panel
    members: Collection[str]
    chat: Chat
    mediator: Mediator | None

    @property
    def _debate(self) -> Debate:
        """The debate's current state, computed anew from the room's events on each access."""
        return Debate(self.journal.history)

    async def decide(self) -> RoundEnd:
        """Update the proposal and the twins' verdicts, count, and return the result with any reason to close the room.

        If the result would close the room, twins whose verdicts may predate a new hard limit or project decision judge
        again first, up to `MAX_RENEWALS` times. The caller stores the result.

        Raises:
            RoundSuperseded: New input has made the round obsolete.
        """
        debate = self._debate
        present = self.twins.list_present(debate.config.veto_holders)
        pass_at = find_next_pass(debate)
        is_pass_near = is_pass_due(debate) or (pass_at and pass_at <= self.journal.clock.now() + _SOON)
        if not is_pass_near:  # In a pass, these twins judge the proposal anyway.
            await self._check_changed()
        await self._hold_passes()

        for _ in range(MAX_RENEWALS):
            if self._count().closed_by is None:
                break
            are_outdated = await run_together(map(self._is_outdated, present))
            if not any(are_outdated):
                break
            await self._check_again(compress(present, are_outdated))
            await self._hold_passes()
        return self._count()

    async def _hold_passes(self) -> None:
        """Hold passes (runs of the debate, in which the mediator proposes) for as long as one is due.

        Usually at most one pass is due. But a pass is charged to the LLM budget of the person whose input caused it. If
        their budget is spent, a second pass may follow, charged to somebody else who has given input.
        """
        while is_pass_due(self._debate):
            config = self._debate.config
            if self.mediator is None:
                await self.journal.write(PassStarted(), PassEnded(outcome="failed"))
                return

            team = self.chat(self.twins.list_present(config.question.participants))
            outcome = await Pass(self.journal, self.twins, team, self.mediator, find_payer(self._debate)).hold()
            # The earlier proposal still stands and may be adopted, so its verdicts must be current.
            if outcome in ("failed", "over_budget") and self._debate.proposal:
                await self._check_changed()

    async def _check_changed(self) -> None:
        """Get a new verdict on the proposal from each twin whose person's profile has changed since its last one.

        A twin is also asked if it has no verdict yet, or its last attempt ended in an error. Each call is charged to
        its person's LLM budget.
        """
        debate = self._debate
        changed = filter(debate.needs_verdicts, self.twins.list_present(debate.config.veto_holders))
        await self._check_again(changed, each_pays=True)

    async def _check_again(self, people: Iterable[str], *, each_pays: bool = False) -> None:
        """Have these people's twins judge the current proposal again, and store their verdicts.

        If a veto had kept the proposal from being posted, and no veto remains, the proposal is posted now.

        Args:
            each_pays: Charge each twin's call to its own person's LLM budget, instead of the room opener's. If that
                budget is spent, the twin's previous verdict stands.
        """
        debate = self._debate
        if debate.checked is None:
            return

        async def ask(person: str) -> None:
            """Ask one person's twin to judge the proposal again, and store the verdict.

            Nothing is stored if the call is charged to that person (`each_pays`), and their LLM budget is spent.
            """
            with charge_to(person if each_pays else None):
                response = await ask_for_verdicts(debate, self.twins, person, build_draft(debate.checked))
            if not (each_pays and response.twin_verdicts.llm_failure == "over_budget"):
                await self.journal.write(*build_verdict_events({person: response}))

        await run_together(map(ask, people))

        after = self._debate
        if after.blocked and not is_impossible(after) and may_propose(after.history):
            post = MessageWritten(message=announce(after.blocked))
            await self.journal.write(ProposalMade(proposal=after.blocked), post)

    async def _is_outdated(self, person: str) -> bool:
        """Return whether a twin's verdict on the proposal is missing, or predates a new hard limit or project decision.

        It is False if there is no proposal, or if the twin's last attempt ended in an error, which makes the result
        provisional instead.
        """
        debate = self._debate
        return debate.checked is not None and await self.twins.is_outdated(person, debate.get_twin_verdicts(person))

    def _count(self) -> RoundEnd:
        """Count who is for and against the proposal now, and return the result with any reason to close the room.

        If the room closes and the proposal wins, the result marks the proposal as adopted. The return value then also
        lists who answered, who agreed in person, and whose twins agreed for them. For each person who agreed, it has a
        record from which their twin learns. Nothing is stored.
        """
        debate = self._debate
        result = count_debate(debate, self.members)
        closed_by = self._find_close_reason(debate, result)
        if closed_by is None:
            return RoundEnd(result)

        result = adopt(debate, result)
        asked = debate.config.question
        if result.winner is None:
            return RoundEnd(result, closed_by)

        wording = result.winner.text
        present = self.twins.list_present(asked.participants)
        agreed = [person for person in present if find_response(debate, person) == "agreed"]
        feedback = [AgreementFeedback(person, asked.room, asked.project, asked.text, wording) for person in agreed]
        settled = [person for person in present if find_response(debate, person) == "settled"]
        return RoundEnd(result, closed_by, feedback, list_answered(debate), agreed, settled)

    def _find_close_reason(self, debate: Debate, result: Result) -> CloseReason | None:
        """Return why the room closes now, given the `result` of the latest count, or None if the room stays open.

        The organiser and the deadline can close the room at any stage. It closes by itself once everybody has accepted
        the proposal or, if it does not wait for people, after any count, even one with a veto. But it does not while it
        waits for the LLM or an import, while the mediator has yet to respond to new input, or while the proposal of a
        planner (an outside program) has been shown only to twins.
        """
        reason = find_close_reason(debate.history, result, has_all_answers=is_agreed(debate, self.members))
        if reason in ("twins", "answered") and (debate.config.is_under_review or find_next_pass(debate)):
            return None
        return reason
