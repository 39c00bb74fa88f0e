"""One person's twin: it chats, recommends, briefs, debates and votes. It does not depend on Ray."""

import asyncio
from collections.abc import AsyncGenerator, Collection, Sequence
from contextlib import asynccontextmanager
from dataclasses import replace
from typing import Self

from actors.brief import MemberBrief, TwinAnswer, answer_inquiry, write_brief
from actors.dependencies import Principal, TwinDependencies
from actors.matching.similarity import SimilarityService
from actors.profile.disclosure import DisclosurePolicy
from actors.profile.fold import drop_credential_entries
from actors.profile.golden import GoldenFact, GoldenFactResult
from actors.profile_editor import ProfileEditor
from actors.rating.ballot import Cast, cast_ballot, propose_days, select_listed
from actors.rating.conflicts import ConflictChecker, digest_stated_limits, drop_plain_views
from actors.rating.evaluation import Evaluator
from actors.rating.faithfulness import replay_votes
from actors.rating.recommendation import Adviser
from actors.speaking import Speaker
from actors.twin_chat import TwinChat, build_answer_event
from actors.twin_memory import TwinMemory
from parley.chat import Answer
from parley.cost import Cost, collect_costs
from parley.errors import LlmError, RetrievalError, ServerError, VoteError
from parley.events.chat import MessageAnswered, MessageSent
from parley.events.twin import Disclosed, Explained, Recommended
from parley.identity import derive_id, make_chat_key, new_transaction, project_address, twin_address
from parley.issues import Issue
from parley.journal import NewEvent, StoredEvent, select, select_events
from parley.options import Candidate, Option
from parley.posts import make_withdrawal_key
from parley.profile.entries import ProfileEntry
from parley.rooms.ballots import Ballot
from parley.rooms.debate import BRIEF_PREFIX, DisclosureRecord, Message, Opening, Source
from parley.rooms.question import RoomQuestion
from parley.rooms.recommendations import (
    ConflictCause,
    ConflictQuery,
    RecommendationRecord,
    RecommendationRequest,
    Suggestions,
)
from parley.schedule import Period
from parley.system.log import bind_scope
from parley.text.quotation import name_or_default


class Twin:
    """Speaks for one person. It owns their `memory`, and the `editor` of their profile.

    Call `activate` first. Methods may run concurrently: each chat session has its own lock.
    """

    def __init__(self, principal: Principal, dependencies: TwinDependencies) -> None:
        principal = replace(principal, name=name_or_default(principal.name, principal.uid))
        self.principal = principal
        self._dependencies = dependencies
        self.memory = TwinMemory(principal, dependencies)
        self.editor = ProfileEditor(self.memory, dependencies)
        self._stream, self._fold = twin_address(principal.uid), self.memory.fold
        self._similarity = SimilarityService(dependencies.embedder)
        self._conversation = TwinChat(principal, dependencies, self.memory)
        load_namespace = self.memory.retrieval.load_namespace if dependencies.model else None  # Only an LLM reads text.
        evaluator = Evaluator(dependencies.matcher, self._fold, load_namespace, uses_choices=True)
        self._adviser = Adviser(evaluator, dependencies.model)
        self._evaluator = evaluator
        self._conflicts = ConflictChecker(evaluator)
        self._session_locks: dict[tuple[str, str], asyncio.Lock] = {}  # by session and sender

    async def activate(self, owner: str) -> Self:
        """Load the twin's memory under a lease for the host `owner`."""
        await self.memory.activate(owner)
        return self

    async def ready(self) -> None:
        """Do nothing. A remote caller awaits this to know that the twin is active."""

    # --- chat

    async def reply(self, session_id: str, message_id: str) -> Answer:
        """Answer a journaled message, after its sender's earlier unanswered ones in its session.

        A repeated call returns the stored answer.

        Raises:
            RetrievalError: The journal has no such message.
        """
        await self.memory.refresh()
        key = make_chat_key(session_id, message_id, "twin")
        while key in self._fold.state.unanswered:
            thread = session_id, self._fold.state.unanswered[key].narrow(MessageSent).event.sender
            async with self._session_locks.setdefault(thread, asyncio.Lock()):
                if key in self._fold.state.unanswered:
                    waiting = select(self._fold.state.unanswered.values(), MessageSent)
                    question = next(x for x in waiting if (x.event.session_id, x.event.sender) == thread)
                    with bind_scope(transaction=question.transaction_id):
                        answer = await self._answer(question)
                    if question.event.message_id == message_id:
                        return answer
        if (stored := await self._dependencies.journal.find(self._stream, key)) is None:
            raise RetrievalError(f"no message {message_id} in session {session_id}")
        return stored.narrow(MessageAnswered).event.answer

    async def _answer(self, question: StoredEvent[MessageSent]) -> Answer:
        with collect_costs(costs := list[Cost]()):
            answer, changes = await self._conversation.answer(question)
        recorded = await self.memory.recorder.report(str(question.id))
        answer = answer.replace(cost=sum(costs, recorded.cost))
        new = build_answer_event(question, answer, self._dependencies.clock.now())
        commit = self.editor.commit if changes else self.memory.commit
        await commit([new, *changes], question.transaction_id)
        self._fold.state.unanswered.pop(new.key, None)  # An import may have its answer before it.
        return answer

    async def examine(self, fact: GoldenFact) -> GoldenFactResult:
        """Test whether the twin retrieves a known fact and uses it in its answer. Nothing is journaled."""
        await self.memory.catch_up()
        await self.memory.index_backlog()
        return await self._conversation.examine(fact, self._fold)

    async def examine_votes(self, proposal: RoomQuestion) -> list[float]:
        """Return `replay_votes` for a room's first proposal. Nothing is journaled. Raises LlmError or VoteError."""
        async with self._enter_room(proposal) as policy:
            return await replay_votes(self._evaluator, policy.profile, proposal)

    # --- recommendations

    async def recommend(self, request: RecommendationRequest) -> RecommendationRecord:
        """Rank options for the person. A repeated request ID returns the stored result."""
        importing = await self.memory.has_waiting_text()
        profile = drop_credential_entries(await self.memory.profile())
        recommendation = await self._adviser.recommend(profile, request)
        new = NewEvent(
            stream=self._stream,
            key=recommendation.subject,
            occurred_at=request.asked_at,
            event=Recommended(recommendation=recommendation.replace(importing=importing)),
        )
        stored = await self._dependencies.journal.append([new], new_transaction(), fence=self.memory.fence)
        return select_events(stored, Recommended)[0].recommendation

    async def suggest(self, request: RecommendationRequest, issues: Sequence[Issue] = ()) -> Suggestions:
        """Propose options for `recommend`. Without an LLM, `issues` say what the question asks for."""
        return await self._adviser.suggest(drop_credential_entries(await self.memory.profile()), request, issues)

    # --- briefs

    async def brief(self, project: str, topic: str, period: Period | None = None) -> MemberBrief:
        """Return what the person discloses on a topic, after journaling it."""
        brief = await write_brief(await self._prepare_policy(project, topic), topic, period, self._similarity)
        if brief.list_sources():
            await self._log_briefing(project, brief.list_sources())
        return brief

    async def answer_inquiry(self, project: str, question: str, asker: str | None) -> TwinAnswer:
        """Answer from what the person discloses, after journaling it. `asker` is None for a program."""
        policy = await self._prepare_policy(project, question)
        answer, said = await answer_inquiry(policy, question, self._similarity, self._dependencies.model)
        await self._log_briefing(project, said, question, (asker,) if asker else ())
        return answer

    async def _prepare_policy(self, project: str, topic: str) -> DisclosurePolicy:
        await self.memory.read_ahead_of_queue()
        policy = await self.editor.load_policy(project)
        policy.posts = await self.memory.retrieval.shared.search_posts(policy, topic)
        return policy

    async def _log_briefing(
        self, project: str, said: Sequence[Source], question: str = "", audience: tuple[str, ...] = ()
    ) -> None:
        """A day's briefs share one line of the disclosure log, and so do the repetitions of a question."""
        name = BRIEF_PREFIX + derive_id("brief", project, self._dependencies.clock.now().date(), question).hex[:16]
        named = tuple(sorted(each.id for each in said))
        await self._log_disclosure(
            DisclosureRecord(project=project, room=name, audience=audience, named=named, question=question)
        )

    # --- rooms; see `parley.ports.Participant`

    @property
    def person(self) -> str:
        """The ID of the person whom the twin represents."""
        return self.principal.uid

    async def write_position(self, proposal: RoomQuestion) -> Opening:
        """Return the person's position and confidential note, after journaling their sources. Raises VoteError."""
        importing = await self.memory.has_waiting_text()  # Ask first, or an import that ends meanwhile is missed.
        async with self._enter_room(proposal) as policy:
            await self._load_posts(policy, proposal)
            opening = await self._build_speaker(policy, proposal).write_position()
        return opening.replace(importing=importing)

    async def write_reply(self, proposal: RoomQuestion) -> Message | None:
        """Return the reply to the proposal's messages, if any, after journaling its sources. Raises VoteError."""
        async with self._enter_room(proposal) as policy:
            await self._load_posts(policy, proposal)
            return await self._build_speaker(policy, proposal).write_reply()

    async def propose_days(self, proposal: RoomQuestion) -> dict[str, tuple[Candidate, ...]]:
        """Return the days on which the person may be free, by the name of each open time issue. Raises VoteError."""
        async with self._enter_room(proposal) as policy:
            return await asyncio.to_thread(propose_days, policy.profile, proposal)

    async def cast_ballot(self, proposal: RoomQuestion, lines: Sequence[str] = ()) -> Ballot:
        """Rate every candidate and the mediator's proposal, and check the `lines` of its text. Raises VoteError."""
        importing = await self.memory.has_waiting_text()
        async with self._enter_room(proposal) as policy:
            ballot, explanations, checked = await self._cast(policy, proposal, lines)
            await self._save_explanations(proposal, policy, explanations)
            await self._log_disclosure(self._build_record(proposal).replace(checked=checked))
            cited = {each.evidence_id for each in ballot.objections}
            quotes = await self._build_speaker(policy, proposal).quote_for_plan(cited)
        return ballot.replace(importing=importing, quotes=quotes)

    async def preview_ballot(self, proposal: RoomQuestion) -> Ballot:
        """Return the ballot that the twin would cast now, without quotes, for the server's use. Nothing is logged."""
        async with self._enter_room(proposal) as policy:
            return (await self._cast(policy, proposal)).ballot

    async def _load_posts(self, policy: DisclosurePolicy, proposal: RoomQuestion) -> None:
        if self._dependencies.model:  # Offline, a twin speaks only from entries.
            policy.posts = await self.memory.retrieval.shared.search_posts(policy, proposal.question)

    async def _cast(self, policy: DisclosurePolicy, proposal: RoomQuestion, lines: Sequence[str] = ()) -> Cast:
        if self._dependencies.model and not policy.is_guest:
            policy.conversation = await self.memory.retrieval.shared.search_messages(select_listed(proposal))
        return await cast_ballot(self._evaluator, policy, proposal, lines)

    async def find_conflicts(self, query: ConflictQuery) -> list[ConflictCause]:
        """List what speaks against a decision or a vote, for the person's eyes only. Raises VoteError."""
        async with self._enter_room(query.proposal) as policy:
            policy.whole = drop_plain_views(policy.whole)
            return await self._conflicts.find_causes(policy.profile, query)

    async def digest_limits(self) -> str:
        """Return a hash that changes with the person's limits and strong dislikes, or "" if they have none."""
        return digest_stated_limits(await self.memory.profile(), self._fold.state.forgotten_answers)

    async def check_unused(self, proposal: RoomQuestion, winner: Option) -> list[ProfileEntry]:
        """Return the hard limits that were withheld from a room and that its winner may violate."""
        async with self._enter_room(proposal) as policy:
            return await self._adviser.check_unused(policy, proposal, winner)

    async def load_explanations(self, room: str, hidden: Collection[str] = ()) -> dict[str, dict[str, str]]:
        """Return why the twin rated a room's candidates as it did, by issue and candidate, for the person alone.

        They may repeat what it read. So there are none if that includes a withdrawn post, or a `hidden` message's ID.
        """
        explained = await self._load_explained(room)
        if explained is None or not set(hidden).isdisjoint(explained.messages):
            return {}
        for post in explained.posts:
            if await self._dependencies.journal.find(project_address(explained.project), make_withdrawal_key(post)):
                return {}
        return explained.explanations

    async def _load_explained(self, room: str) -> Explained | None:
        await self.memory.catch_up()
        stored = await self._dependencies.journal.read_about(self._stream, Explained, room)
        return stored[-1].event if stored and stored[-1].version > self._fold.state.forgotten_version else None

    async def _save_explanations(
        self, proposal: RoomQuestion, policy: DisclosurePolicy, explanations: dict[str, dict[str, str]]
    ) -> None:
        event = Explained(project=proposal.project, room=proposal.room, explanations=explanations)
        if explanations and self._dependencies.model:
            event = event.replace(messages=[x.id for x in proposal.messages], posts=[x.id for x in policy.conversation])
        stored = await self._load_explained(proposal.room)
        is_new = event != stored if stored else bool(explanations)
        if is_new and self._fold.state.forgotten_version <= policy.position:  # or they may quote it
            key = f"explained:{proposal.room}:{self._fold.position}"
            now = self._dependencies.clock.now()
            new = NewEvent(stream=self._stream, key=key, occurred_at=now, event=event)
            await self._dependencies.journal.append_batched(new, self.memory.fence)

    def _build_speaker(self, policy: DisclosurePolicy, proposal: RoomQuestion) -> Speaker:
        async def log_sources(ids: Collection[str]) -> None:
            """A later restriction finds the room through this record. One that came just before stops the twin."""
            if not ids:
                return
            noted = [each.id for each in policy.list_entries("mediator") if each.id in ids]
            record = self._build_record(proposal).replace(named=sorted(set(ids)), noted=noted)
            record = record.replace(is_unsent=policy.mode != "speak_for_me")
            await self._log_disclosure(record)
            await self.memory.catch_up()
            await self.memory.withdraw_restricted()
            if not self._fold.state.told.covers(record):
                raise VoteError("what it may say has just changed", retryable=True)

        model = self._dependencies.model
        return Speaker(policy, proposal, model, self._similarity if model else None, log_sources)

    def _build_record(self, proposal: RoomQuestion) -> DisclosureRecord:
        audience = {*proposal.participants, proposal.opened_by or self.person} - {self.person}
        return DisclosureRecord(project=proposal.project, room=proposal.room, audience=tuple(sorted(audience)))

    async def _log_disclosure(self, record: DisclosureRecord) -> None:
        """An equal record is written once, and again only after a withdrawal."""
        since = self._fold.state.told.withdrawn_version if record.named else 0
        new = NewEvent(
            stream=self._stream,
            key=f"disclosure:{derive_id('disclosure', record.model_dump_json(), since).hex}",
            occurred_at=self._dependencies.clock.now(),
            event=Disclosed(record=record),
        )
        await self._dependencies.journal.append_batched(new, self.memory.fence)

    @asynccontextmanager
    async def _enter_room(self, proposal: RoomQuestion) -> AsyncGenerator[DisclosurePolicy]:
        """Yield the person's rules for a room, and turn any failure but the LLM's into a VoteError."""
        try:
            if self._fold.state.has_deferred_items:  # first, so that a finished import's statements are all read
                self._fold.is_importing = await self._dependencies.is_importing(self.principal.uid)
            await self.memory.refresh()
            with bind_scope(room=proposal.room):
                yield await self.editor.load_policy(proposal.project, proposal)
        except LlmError:
            raise
        except ServerError as error:
            raise VoteError(f"{self.principal.uid}'s twin cannot vote: {error}", retryable=error.retryable) from error
