"""One round of a debate: all that follows from the input since the last.

changed twins check again -> a pass, if one is due -> count -> if it closes, checks on the latest limits
"""

from collections.abc import Collection, Iterable
from dataclasses import dataclass
from datetime import timedelta
from itertools import compress

from negotiation.debate.count import adopt, count_debate, find_response, is_agreed, is_impossible, list_answered
from negotiation.debate.mediator import Mediator
from negotiation.debate.passes import Pass, build_check_events
from negotiation.debate.review import ask_for_check, build_draft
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
from parley.rooms.lessons import AgreementLesson
from parley.rooms.proposals import announce
from parley.rooms.results import Result

_SOON = timedelta(minutes=3)


@dataclass(frozen=True)
class DebateRound:
    """Decides the journal's current round.

    Attributes:
        members: The IDs of the people who have access to the room.
        mediator: None if the server has lost its LLM. Every pass then fails.
    """

    journal: RoomJournal
    twins: Panel
    members: Collection[str]
    chat: Chat
    mediator: Mediator | None

    @property
    def _debate(self) -> Debate:
        return Debate(self.journal.history)

    async def decide(self) -> RoundEnd:
        """Bring the proposal and the twins' verdicts up to date, and count. Raises RoundSuperseded."""
        debate = self._debate
        present = self.twins.list_present(debate.config.veto_holders)
        pass_at = find_next_pass(debate)
        is_pass_near = is_pass_due(debate) or (pass_at and pass_at <= self.journal.clock.now() + _SOON)
        if not is_pass_near:  # A pass has everything checked anyway.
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
        """Hold a pass if one is due. If its payer's budget is spent, somebody else's may follow."""
        while is_pass_due(self._debate):
            config = self._debate.config
            if self.mediator is None:
                await self.journal.write(PassStarted(), PassEnded(outcome="failed"))
                return

            team = self.chat(self.twins.list_present(config.question.participants))
            outcome = await Pass(self.journal, self.twins, team, self.mediator, find_payer(self._debate)).hold()
            if outcome in ("failed", "over_budget") and self._debate.proposal:  # That stands, and may be adopted.
                await self._check_changed()

    async def _check_changed(self) -> None:
        """Have each twin check the proposal that has yet to do so with all that it knows, at its person's expense."""
        debate = self._debate
        changed = filter(debate.needs_check, self.twins.list_present(debate.config.veto_holders))
        await self._check_again(changed, each_pays=True)

    async def _check_again(self, people: Iterable[str], *, each_pays: bool = False) -> None:
        """Have these people's twins check the proposal again, and post a blocked one if nothing blocks it any more.

        Args:
            each_pays: Each pays for their own twin, instead of the opener. If they cannot, its last check stands.
        """
        debate = self._debate
        if debate.checked is None:
            return

        async def ask(person: str) -> None:
            with charge_to(person if each_pays else None):
                response = await ask_for_check(debate, self.twins, person, build_draft(debate.checked))
            if not (each_pays and response.check.llm_failure == "over_budget"):
                await self.journal.write(*build_check_events({person: response}))

        await run_together(map(ask, people))

        after = self._debate
        if after.blocked and not is_impossible(after) and may_propose(after.history):
            post = MessageWritten(message=announce(after.blocked))
            await self.journal.write(ProposalMade(proposal=after.blocked), post)

    async def _is_outdated(self, person: str) -> bool:
        """Return whether there is a proposal, and a twin's verdict on it may lack a hard limit."""
        debate = self._debate
        return debate.checked is not None and await self.twins.is_outdated(person, debate.get_check(person))

    def _count(self) -> RoundEnd:
        """Count the debate as it stands, and adopt its proposal if that closes the room."""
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
        lessons = [AgreementLesson(person, asked.room, asked.project, asked.text, wording) for person in agreed]
        settled = [person for person in present if find_response(debate, person) == "settled"]
        return RoundEnd(result, closed_by, lessons, list_answered(debate), agreed, settled)

    def _find_close_reason(self, debate: Debate, result: Result) -> CloseReason | None:
        """Return why the room closes now, if it does. It never does by itself before a pass, or under review."""
        reason = find_close_reason(debate.history, result, has_all_answers=is_agreed(debate, self.members))
        if reason in ("twins", "answered") and (debate.config.is_under_review or find_next_pass(debate)):
            return None
        return reason
