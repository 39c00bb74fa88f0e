"""A twin: an address that can observe, recall, take a stance, vote and reply. Knows nothing of Ray."""

import asyncio
import logging
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Self

from actors.card.card import CardFold, FoldState, for_a_room
from actors.card.corrections import correction_drafts
from actors.card.golden import Examined, GoldenFact
from actors.card.memories import memories_of, retracted, voice_memory
from actors.card.moods import passed
from actors.chat.conversation import Answer, Conversation
from actors.chat.forgetting import restored, taken_back
from actors.chat.retrieval import Retrieval
from actors.dependencies import Principal, TwinDependencies
from actors.mailbox import Mailbox
from actors.matching.similarity import Meaning, Similarity
from actors.prediction.predictor import Predictor
from actors.prediction.questions import Question
from actors.reconciliation import mend
from actors.voting.adviser import Adviser
from actors.voting.cues.briefing import Briefing
from actors.voting.moves.prompt import phrased
from actors.voting.positions import open_candidates, take_position
from actors.voting.recommendation import Advice, Recommending, Shown
from actors.voting.revision import next_move, revise
from actors.voting.stance import take_stances
from graph.projection import personal_facts
from parley.ballots import Ballot, BallotRound, Move, Option, Position, Proposal
from parley.errors import RetrievalError, SyncError, TwinError, VoteError
from parley.identity import chat_key, new_transaction, person_group, twin_address
from parley.language.quotation import called
from parley.llm.cost import Cost, billed_to
from parley.log import bound
from parley.preferences import Change, PreferenceCard
from parley.records import Draft, Episode, EpisodeKind, Fence, Value
from parley.style import StyleTally, describe, in_brief

log = logging.getLogger(__name__)

_BATCH = 1000
_KEPT_EVERY = 200  # events between two snapshots: reading that many again takes a blink
_SHAPE = "card-6"  # another way to fold, another shape: an old snapshot is then left alone

__all__ = ["Advice", "Answer", "Recommending", "Twin"]


class _Kept(Value):
    """A snapshot: the fold, and the keys of the messages that wait for an answer."""

    fold: FoldState
    unanswered: tuple[str, ...]


class Twin:
    """One person's twin. It works its person's journal in order and is the only writer of their two views.

    `wake` claims the lease; from then on an older incarnation is refused (Fenced). All methods may be called at
    once: reading the journal is serialised by one lock, conversations by session.
    """

    def __init__(self, me: Principal, ports: TwinDependencies) -> None:
        me = replace(me, name=called(me.name, me.uid))
        self.me, self._ports = me, ports
        self._stream = twin_address(me.uid)
        self._fold = CardFold(me.uid, me.name, me.timezone)
        self._mailbox = Mailbox()
        self._meaning, at_once = Meaning(ports.embedder, in_turn=True), Meaning(ports.embedder)
        self._retrieval = Retrieval(me, ports)
        self._conversation = Conversation(me, ports, self._retrieval, at_once)
        self._predictor = Predictor(me.uid, ports, self._meaning)
        self._adviser = Adviser(self._fold, self._predictor, self._meaning)
        self._briefing = Briefing(self._fold, self._retrieval.mentioning, self._meaning, ports.counsel)
        self._reading, self._projecting, self._correcting = asyncio.Lock(), asyncio.Lock(), asyncio.Lock()
        self._sessions: dict[str, asyncio.Lock] = {}
        self._unseen: list[Episode] = []  # read, but not yet in the views
        self._voice = ""  # as the profile memory tells it
        self._position = self._kept = 0  # versions: in both views, in the snapshot
        self._fence: Fence | None = None

    async def wake(self, owner: str) -> Self:
        """Claim the lease, take up the last snapshot and read the journal from there up to its head."""
        epoch, self._position = await self._ports.leases.claim(self._stream, owner)
        self._fence = Fence(address=self._stream, epoch=epoch)
        await self._restore()
        await self._catch_up()
        return self

    async def ready(self) -> None:
        """Nothing: whoever has this answer knows that the twin is awake."""

    async def _restore(self) -> None:
        kept = await self._ports.snapshots.load(self._stream, _SHAPE)
        if kept is None:
            return
        state = _Kept.model_validate(kept[1])
        self._fold.restore(state.fold)
        self._kept = state.fold.position
        for key in state.unanswered:
            if (message := await self._ports.journal.find(self._stream, key)) is not None:
                self._mailbox.read([message])
        after = self._position  # what was folded may not be in the views yet
        while after < self._kept:
            episodes = await self._ports.journal.read(self._stream, after=after, limit=_BATCH)
            self._unseen += [episode for episode in episodes if episode.version <= self._kept]
            after = episodes[-1].version

    async def _keep(self) -> None:
        """Save a snapshot now and then. One that is not saved costs the next waking some reading."""
        if self._fold.position - self._kept >= _KEPT_EVERY:
            state = _Kept(fold=self._fold.state, unanswered=tuple(each.key for each in self._mailbox.unanswered))
            self._kept = state.fold.position
            await self._ports.snapshots.save(self.fence, self._kept, _SHAPE, state.model_dump(mode="json"))

    @property
    def fence(self) -> Fence:
        if self._fence is None:
            raise SyncError(f"{self._stream} was not woken")
        return self._fence

    # --- the journal, read in order

    async def _catch_up(self) -> None:
        """Learn what the person is called by now, and fold what the journal has that the card has not."""
        known = await self._ports.people.person(self.me.uid)
        name = called(known.name, self.me.uid)  # one that makes a statement would be said by the twin
        if (name, known.aliases, known.timezone) != (self.me.name, self.me.aliases, self.me.timezone):
            self.me.name, self.me.aliases, self.me.timezone = name, known.aliases, known.timezone
            self._fold.rename(name, known.timezone)
        async with self._reading:
            while True:
                self._read(
                    episodes := await self._ports.journal.read(self._stream, after=self._fold.position, limit=_BATCH)
                )
                if len(episodes) < _BATCH:
                    return

    def _read(self, episodes: Sequence[Episode]) -> None:
        if episodes:
            self._fold.read(episodes)
            self._mailbox.read(episodes)
            self._unseen += [episode for episode in episodes if episode.version > self._position]

    async def observe(self, batch: Sequence[Episode]) -> int:
        """See `parley.ports.Observer`. The batch says what is new; the journal says what there is."""
        await self._catch_up()
        if batch and batch[-1].version > self._fold.position:
            raise SyncError(f"{self._stream} has no event {batch[-1].version} yet", retryable=True)
        async with self._projecting:
            try:
                await self._let_moods_pass(self._unseen)
            except RetrievalError as error:
                raise SyncError(f"{self._stream} cannot be understood: {error}", retryable=True) from error
            if not self._unseen:  # what is acknowledged must be acknowledged by the owner, also when nothing is new
                await self._ports.leases.advance(self.fence, self._position, self._position)
            while self._unseen:
                await self._project(self._unseen[:_BATCH])
            await self._tell_voice()
            await self._keep()
        return self._position

    async def _project(self, episodes: list[Episode]) -> None:
        """Write events into both views, then acknowledge them. Repeating it changes nothing."""
        episodes = [*await restored(episodes, self._ports.journal), *episodes]
        memories, gone = memories_of(self.me.uid, episodes), retracted(episodes)
        try:
            await self._ports.recall.write(self.me.uid, memories)
            await self._ports.graph.put_facts(personal_facts(self.me.uid, self.me.name, episodes))
            if gone:
                await self._ports.recall.forget(self.me.uid, gone)
                await self._ports.graph.retract(person_group(self.me.uid), gone)
        except RetrievalError as error:
            raise SyncError(f"a view of {self._stream} cannot be written: {error}", retryable=True) from error
        await self._retrieval.written(memories, gone)
        reached = episodes[-1].version
        await self._ports.leases.advance(self.fence, self._position, reached)
        self._position = reached
        self._unseen = [episode for episode in self._unseen if episode.version > reached]

    async def mend(self) -> bool:
        async with self._projecting:
            return await mend(self.me.uid, self.me.name, self._ports, self.fence, self._position)

    async def _let_moods_pass(self, episodes: Sequence[Episode]) -> None:
        """Take back what was only a mood, before it is anywhere but in the journal."""
        if moods := await passed(episodes, self._meaning, of_files=self._ports.model is None):
            await self._ports.journal.append(moods, new_transaction(), fence=self.fence)
            await self._catch_up()

    async def _tell_voice(self) -> None:
        """Replace the profile memory when the person's own words say otherwise by now."""
        text = describe(self._fold.style, self.me.name)
        memory = voice_memory(self.me.uid, text, self._ports.clock.now())
        if not text or text == self._voice or self._retrieval.holds(memory):
            return
        try:
            await self._ports.recall.forget(self.me.uid, [memory.journal_id])
            await self._ports.recall.write(self.me.uid, [memory])
        except RetrievalError as error:
            raise SyncError(f"the profile of {self._stream} cannot be written: {error}", retryable=True) from error
        await self._retrieval.written([], [memory.journal_id])
        await self._retrieval.written([memory], [])
        self._voice = text

    async def voice(self) -> StyleTally:
        await self._catch_up()
        return self._fold.style

    async def current_card(self) -> PreferenceCard:
        await self._catch_up()
        return self._fold.card

    # --- conversation

    async def reply(self, session_id: str, message_id: str) -> Answer:
        """Answer a message of the journal, after those before it in its session. Asked again: the same answer.

        Raises RetrievalError when the journal holds no such message.
        """
        async with self._sessions.setdefault(session_id, asyncio.Lock()):
            await self._catch_up()
            await self._look_up(session_id, message_id)
            for question in self._mailbox.waiting(session_id, message_id):
                with bound(transaction=question.transaction_id):
                    await self._answer(question)
            answer = self._mailbox.answer(session_id, message_id)
            assert answer is not None
            return Answer.from_turn(answer)

    async def _look_up(self, session_id: str, message_id: str) -> None:
        """A message from before the snapshot is found in the journal, and so is its answer."""
        if self._mailbox.knows(session_id, message_id):
            return
        keys = (chat_key(session_id, message_id, role) for role in ("person", "guest", "twin"))
        turns = [await self._ports.journal.find(self._stream, key) for key in keys]
        self._mailbox.read(turn for turn in turns if turn is not None)
        if not self._mailbox.knows(session_id, message_id):
            raise RetrievalError(f"no message {message_id} in session {session_id}")

    async def _answer(self, question: Episode) -> None:
        with suppress(RetrievalError):  # when the views are written, it is asked again
            await self._let_moods_pass(
                [each for each in self._unseen if each.transaction_id == question.transaction_id]
            )
        with billed_to(bill := list[Cost]()):
            answer = await self._conversation.answer(question, self._fold, self._unseen)
        draft = answer.model_copy(update={"cost": sum(bill, Cost())}).as_turn(question, self._ports.clock.now())
        drafts = [draft, *(taken_back(question, draft, answer.forgotten) if answer.forgotten else answer.corrections)]
        written = await self._ports.journal.append(drafts, question.transaction_id, fence=self.fence)
        async with self._reading:
            if [each.version for each in written] == [self._fold.position + 1]:  # nobody wrote in between
                self._read(written)
                return
        await self._catch_up()

    # --- recommending, asking, being corrected

    async def recommend(self, request: Recommending) -> list[Advice]:
        """A stance on each option, best first; what the twin could not know is among its unknowns."""
        await self._catch_up()
        shown = await self._adviser.recommend(request)
        draft = Draft(
            stream=self._stream,
            kind=EpisodeKind.RECOMMENDATION,
            key=shown.subject,
            occurred_at=request.asked_at,
            payload=shown.model_dump(mode="json"),
        )
        (kept,) = await self._ports.journal.append([draft], new_transaction(), fence=self.fence)
        return list(Shown.of(kept).advice)

    async def questions(self, proposals: Sequence[Proposal]) -> list[Question]:
        """What is worth asking the person while these are open, best first."""
        await self._catch_up()
        return await self._adviser.questions(proposals)

    async def examine(self, fact: GoldenFact) -> Examined:
        await self._catch_up()
        return await self._conversation.examine(fact, self._fold)

    async def correct(self, entry: str, change: Change, transaction: str) -> PreferenceCard:
        """The card after its person's word on an entry; once a transaction. Raises RequestError (404)."""
        async with self._correcting:
            await self._catch_up()
            if await self._ports.journal.find(self._stream, f"correction:{transaction}") is None:
                drafts = correction_drafts(self._fold, entry, change, transaction, self._ports.clock.now())
                await self._ports.journal.append(drafts, transaction, fence=self.fence)
        return await self.current_card()

    # --- a room's participant; see `parley.ports.Participant`

    @property
    def person(self) -> str:
        return self.me.uid

    async def take_position(self, proposal: Proposal, stood: Position | None = None) -> Position:
        """`stood`: the one that it took there before. Then later rooms teach and predict nothing."""
        card = await self._card_for_a_room(proposal, anew=True)
        card = await self._predictor.informed(card, proposal.project, proposal.room, stood)
        if any(not issue.candidates for issue in proposal.issues):
            added = await self._judge(lambda similarity: open_candidates(card, proposal, similarity))
            return Position(person=self.me.uid, candidates=added)
        return await self._judge(lambda similarity: take_position(card, proposal, similarity))

    async def vote(
        self,
        proposal: Proposal,
        options: Sequence[Option],
        round: BallotRound,
        heard: Sequence[Move] = (),
        cast: Ballot | None = None,
    ) -> Ballot:
        card = await self._card_for_a_room(proposal)
        if round == "revision" and cast is not None:
            return await self._judge(lambda _: revise(card, proposal, options, cast, heard))
        card = await self._predictor.informed(card, proposal.project, proposal.room)
        stances = await self._judge(lambda similarity: take_stances(card, options, proposal, similarity))
        ballot = Ballot(person=self.me.uid, round="sealed", stances=stances)
        chosen = ballot.stance(ballot.choice)  # cast on what the twin could not ask its person about?
        return ballot.model_copy(
            update={"predicted": chosen is not None and (chosen.predicted or bool(chosen.unknowns))}
        )

    async def speak(self, proposal: Proposal, options: Sequence[Option], cast: Ballot, heard: Sequence[Move]) -> Move:
        card = await self._card_for_a_room(proposal)
        move = await self._judge(lambda _: next_move(card, proposal, options, cast, heard))
        with bound(room=proposal.room):
            return await phrased(self._ports.model, move, proposal, heard, in_brief(self._fold.style))

    async def _card_for_a_room(self, proposal: Proposal, *, anew: bool = False) -> PreferenceCard:
        """What was told in confidence moves nothing in a room, unless its owner allowed it there."""
        try:
            confided = proposal.project in await self._ports.people.confided_to(self.me.uid)
            card = await self.current_card()
            card = for_a_room(card if confided else self._fold.open_card)
            return await self._briefing.briefed(card, proposal, anew=anew)
        except TwinError as error:
            raise VoteError(f"{self.me.uid}'s journal cannot be read: {error}", retryable=error.retryable) from error

    async def _judge[T](self, judgement: Callable[[Similarity], T]) -> T:
        try:
            return await self._meaning.judge(judgement)
        except RetrievalError as error:
            raise VoteError(f"{self.me.uid}'s twin cannot compare: {error}", retryable=error.retryable) from error
