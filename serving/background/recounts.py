"""What is handed in to rooms, and which rooms are counted again when a twin knows better."""

import logging
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import partial
from typing import NamedTuple

from actors.directory import TwinHandle
from actors.matching.similarity import Meaning
from actors.voting.relevance import bear_on
from memory.journal.events import PostgresJournal
from negotiation.history import History
from negotiation.outcomes.changes import is_touched
from negotiation.people.submissions import Submission
from parley.ballots import Position, Proposal
from parley.clock import later_than
from parley.errors import VoteError
from parley.identity import new_transaction, owner_of
from parley.ports import Clock, Embedder, Journal
from parley.preferences import PreferenceCard
from parley.records import Draft, Episode, EpisodeKind

log = logging.getLogger(__name__)

LATEST_ROOMS = 50
"""Of a person, followed by themselves; an older one is counted again on request."""

_MOVE_NO_CARD = frozenset(
    ("chat_turn", "document", "chunk", "item", "mentions", "summary", "recommendation", "rating", "memory")
)
_TASTES = frozenset(("like", "dislike", "interest"))


class _Tastes(NamedTuple):
    """News that can veto nothing: the evidence ids of its entries, and the card that has them."""

    new: frozenset[str]
    card: PreferenceCard
    meaning: Meaning

    async def may_move(self, stood: Position, proposal: Proposal) -> bool:
        """Most are about something else, and a whole position costs a fit of the project's votes, or a model's call."""
        cited = {id for issue in stood.stances for stance in issue.stances for id in stance.evidence}
        if any(each.superseded_at and each.evidence_id in cited for each in self.card.preferences):
            return True
        return await self.meaning.judge(partial(bear_on, self.new, self.card, proposal))


async def whole_stream(journal: Journal, stream: str) -> list[Episode]:
    episodes: list[Episode] = []
    while more := await journal.read(stream, after=episodes[-1].version if episodes else 0):
        episodes += more
    return episodes


def handed_in(submission: Submission, name: str, history: History, clock: Clock) -> Draft:
    """The event of a submission. Once it is written the room is woken for it, also after a crash."""
    assert history.last is not None
    return Draft(
        stream=history.last.stream,
        kind=EpisodeKind.SUBMISSION,
        key=f"submission:{name}",
        occurred_at=later_than(clock, history.last.occurred_at),
        payload=submission.model_dump(mode="json"),
    )


@dataclass(frozen=True)
class Recounts:
    journal: PostgresJournal
    clock: Clock
    twin: Callable[[str], TwinHandle]
    embedder: Embedder

    async def follow(self, learned: Sequence[Episode]) -> None:
        """Tell the rooms that these events of one twin touch. Safe to repeat; raises what may pass."""
        if not (news := list(filter(_may_touch, learned))):
            return
        last, person = learned[-1], owner_of(learned[-1].stream)
        rooms = await self.journal.rooms_of(person, LATEST_ROOMS)
        tastes = await self._tastes(person, news) if rooms else None
        await self._tell(rooms, person, last.id.hex, tastes)

    async def review(self, person: str, occasion: str) -> None:
        """The same for a change that is no event of theirs. Safe to repeat; raises what may pass."""
        await self._tell(await self.journal.rooms_of(person, LATEST_ROOMS), person, occasion, None)

    async def _tell(self, rooms: Sequence[str], person: str, occasion: str, tastes: _Tastes | None) -> None:
        for room in rooms:
            history = History(await whole_stream(self.journal, room))
            try:
                if not _is_past(history, self.clock.now()) and await self._is_touched(history, person, tastes):
                    told = handed_in(Submission(kind="memory", person=person), occasion, history, self.clock)
                    await self.journal.append([told], new_transaction())
            except VoteError as error:
                if error.retryable:
                    raise
                log.warning("a twin cannot say whether a room is touched", extra={"room": room}, exc_info=error)

    async def _tastes(self, person: str, news: Sequence[Episode]) -> _Tastes | None:
        """None unless that is all there is to the news."""
        if not all(each.kind is EpisodeKind.PREFERENCE and each.payload["kind"] in _TASTES for each in news):
            return None
        return _Tastes(frozenset(str(each.id) for each in news), await self.twin(person).card(), Meaning(self.embedder))

    async def _is_touched(self, history: History, person: str, tastes: _Tastes | None) -> bool:
        keys = {f"candidates:{person}", f"position:{person}"}
        sheet = next((each for each in reversed(history.sheets) if keys & each.events.keys()), None)
        if sheet is None:
            return False
        undecided = sheet.verdict is None or sheet.verdict.outcome != "decided"
        was_asked = undecided or any(each.person == person for each in history.questions(sheet).values())
        proposed, stood = (sheet.read(Position, phase).get(person) for phase in ("candidates:", "position:"))
        if tastes and stood and not proposed and not await tastes.may_move(stood, history.proposal(sheet)):
            return False
        if stood is not None:
            now = await self.twin(person).take_position(history.proposal(sheet), None if was_asked else stood)
            if is_touched(stood, now, was_asked=was_asked):
                return True
        if proposed is None or not was_asked:
            return False
        return (
            await self.twin(person).take_position(history.charter(sheet).proposal)
        ).candidates != proposed.candidates


def _may_touch(learned: Episode) -> bool:
    """A vote is counted in its own room and teaches the next ones: tonight's dinner does not reopen the last fifty."""
    voted = learned.kind is EpisodeKind.CHOICE and learned.payload.get("subject", "").startswith("room/")
    return not (voted or learned.kind in _MOVE_NO_CARD or learned.key.startswith(("retracted:verdict:", "erased:")))


def _is_past(history: History, now: datetime) -> bool:
    """What has taken place is not decided anew; nor what was decided with somebody who is erased."""
    if history.ratified and history.charter().has_erased_people:
        return True
    verdict = history.current.verdict
    choices = verdict.winner.choices if verdict and verdict.winner else ()
    ends = [each.end for choice in choices for each in choice.candidates if each.end is not None]
    return bool(ends) and history.charter().proposal.asked_at < max(ends) <= now
