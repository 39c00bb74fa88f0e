"""One person's twin: it reads their journal, answers chat messages and votes.

It does not depend on Ray.
"""

import asyncio
import logging
from collections.abc import AsyncGenerator, Collection, Sequence
from contextlib import asynccontextmanager, suppress
from dataclasses import replace
from functools import partial
from typing import Self

from actors.brief import MemberBrief, TwinAnswer, answer_inquiry, write_brief
from actors.chat.conversation import TwinChat, build_answer_draft
from actors.chat.retraction import load_restored
from actors.chat.retrieval import Retrieval
from actors.dependencies import Principal, TwinDependencies
from actors.mailbox import Mailbox
from actors.matching.similarity import SimilarityService
from actors.profile.corrections import find_entry, plan_correction, plan_dismissal, plan_release
from actors.profile.disclosure import DisclosureOut, DisclosurePolicy
from actors.profile.fold import FoldState, ProfileFold, drop_credential_entries
from actors.profile.forms import Form, plan_form
from actors.profile.golden import GoldenFact, GoldenFactResult
from actors.profile.memories import (
    build_profile_memory,
    list_retracted_ids,
    make_account_memory_id,
    make_style_memory_id,
)
from actors.profile.recording import Recorder
from actors.profile.withdrawals import build_withdrawal_drafts, find_restricted
from actors.rating.ballot import cast_ballot, propose_days, remove_mediated
from actors.rating.conflicts import ConflictChecker
from actors.rating.evaluation import Evaluator
from actors.rating.recommendation import Adviser
from actors.reconciliation import repair_projections, write_projections
from actors.speaking import Speaker
from actors.values.corrections import plan_value_edit
from actors.values.llm import WRITE_VALUES
from actors.values.writer import AccountWriter
from parley.answers import Answer
from parley.ballots import Ballot
from parley.conflicts import ConflictCause, ConflictQuery
from parley.cost import Cost, collect_costs
from parley.disclosure import BRIEF_PREFIX, DisclosureChange, DisclosureRecord
from parley.errors import (
    LlmError,
    RetrievalError,
    SyncError,
    TwinError,
    VoteError,
    is_outage,
)
from parley.events.chat import MessageSent
from parley.events.twin import ConsentChanged, Disclosed, Explained, Recommended
from parley.extraction import ProfileUpdate
from parley.identity import derive_id, make_chat_key, new_transaction, person_group, project_address, twin_address
from parley.journal import Draft, Episode, select_events
from parley.llm.cause import Cause, Priority, bind_cause
from parley.llm.deadline import wait_for_llm
from parley.log import bind_scope
from parley.messages import Message, Source
from parley.options import Candidate, Option
from parley.posts import make_withdrawal_key
from parley.profile.account import describe_account
from parley.profile.entries import Change, Profile, ProfileEntry
from parley.profile.withheld import remove_withheld
from parley.proposals import Proposal
from parley.recommendations import RecommendationRecord, RecommendationRequest
from parley.records import Evidence, Fence, Memory, Value
from parley.rooms.debate import Opening
from parley.schedule import Period
from parley.style import StyleTally, describe_style
from parley.text.quotation import sanitise_name

log = logging.getLogger(__name__)

_BATCH_SIZE = 1000
_SNAPSHOT_INTERVAL = 200  # events
_SNAPSHOT_SCHEMA = "profile-11"  # Change it when the fold changes, so that older snapshots are ignored.


class _Snapshot(Value):
    """The fold's state, and the keys of the unanswered messages."""

    fold: FoldState
    unanswered: tuple[str, ...]


class Twin:
    """One person's twin, and the only writer of their Mem0 and graph projections.

    Call `wake` first. Methods may run concurrently: journal reads share one lock, and each chat session has its own.
    Once another instance has claimed the lease, every write raises `Fenced`.
    """

    def __init__(self, principal: Principal, dependencies: TwinDependencies) -> None:
        principal = replace(principal, name=sanitise_name(principal.name, principal.uid))
        self.principal, self._dependencies = principal, dependencies
        self._stream = twin_address(principal.uid)
        self._fold = ProfileFold(principal.uid, principal.name, principal.timezone)
        self._mailbox = Mailbox()
        self._recorder, self._extraction_lock = Recorder(principal, dependencies, self._fold), asyncio.Lock()
        self._similarity = SimilarityService(dependencies.embedder)
        self._retrieval = Retrieval(principal, dependencies)
        self._conversation = TwinChat(principal, dependencies, self._retrieval)
        evaluator = Evaluator(dependencies.matcher, self._fold, self._retrieval.load_namespace, uses_choices=True)
        self._evaluator, self._adviser, self._conflicts = evaluator, Adviser(evaluator), ConflictChecker(evaluator)
        self._read_lock, self._projection_lock, self._edit_lock = asyncio.Lock(), asyncio.Lock(), asyncio.Lock()
        self._session_locks: dict[tuple[str, str], asyncio.Lock] = {}  # by session and sender
        self._unprojected: list[Episode] = []  # read, but not yet projected
        self._skipped_to, self._backlog_lock = 0, asyncio.Lock()  # see `_load_backlog`
        self._profile_texts: dict[str, str] = {}  # of the stored memories of style and values, by their IDs
        self._withdrawn_up_to, self._withdrawal_lock = 0, asyncio.Lock()  # see `_withdraw_restricted`
        self._values_lock = asyncio.Lock()
        self._position = self._snapshot_position = 0  # the last journal version in the projections, and in the snapshot
        self._fence: Fence | None = None

    async def wake(self, owner: str) -> Self:
        """Claim the lease for the host `owner`, restore the last snapshot and read the newer events."""
        epoch, self._position = await self._dependencies.leases.claim(self._stream, owner)
        self._fence = Fence(address=self._stream, epoch=epoch)
        await self._restore_snapshot()
        await self._catch_up()
        return self

    async def ready(self) -> None:
        """Do nothing. A remote caller awaits this to know that the twin is awake."""

    async def _restore_snapshot(self) -> None:
        stored = await self._dependencies.snapshots.load(self._stream, _SNAPSHOT_SCHEMA)
        if stored is None:
            return
        state = _Snapshot.model_validate(stored[1])
        self._fold.restore(state.fold)
        self._snapshot_position = state.fold.position
        for key in state.unanswered:
            if (message := await self._dependencies.journal.find(self._stream, key)) is not None:
                self._mailbox.read([message])
        self._skipped_to = state.fold.position

    async def _load_backlog(self) -> None:
        """Read the unprojected events that the snapshot skipped. The profile and rooms do not need them."""
        async with self._backlog_lock:
            skipped, after = list[Episode](), self._position
            while after < self._skipped_to:
                limit = min(_BATCH_SIZE, self._skipped_to - after)
                skipped += await self._dependencies.journal.read(self._stream, after=after, limit=limit)
                after += limit
            self._unprojected[:0], self._skipped_to = skipped, 0

    async def _index_backlog(self) -> None:
        await self._load_backlog()
        with suppress(RetrievalError):  # The search that follows reports it.
            await self._retrieval.index_backlog(self._unprojected)

    async def _save_snapshot(self) -> None:
        """Save a snapshot if enough events have been read since the last one."""
        if self._fold.position - self._snapshot_position >= _SNAPSHOT_INTERVAL:
            state = _Snapshot(fold=self._fold.state, unanswered=tuple(each.key for each in self._mailbox.unanswered))
            self._snapshot_position = state.fold.position
            await self._dependencies.snapshots.save(
                self.fence, self._snapshot_position, _SNAPSHOT_SCHEMA, state.model_dump(mode="json")
            )

    @property
    def fence(self) -> Fence:
        """The fencing token of the lease. Raises `SyncError` before `wake`."""
        if self._fence is None:
            raise SyncError(f"{self._stream} was not woken")
        return self._fence

    # --- journal

    async def _catch_up(self) -> None:
        """Reload the person's name and time zone, and fold the unread journal events."""
        person = await self._dependencies.people.get_person(self.principal.uid)
        name = sanitise_name(person.name, self.principal.uid)  # The twin would repeat a sentence that poses as a name.
        if (name, person.aliases, person.timezone) != (
            self.principal.name,
            self.principal.aliases,
            self.principal.timezone,
        ):
            self.principal.name, self.principal.aliases, self.principal.timezone = name, person.aliases, person.timezone
            self._fold.rename(name, person.timezone)
        async with self._read_lock:
            while True:
                self._apply_events(
                    episodes := await self._dependencies.journal.read(
                        self._stream, after=self._fold.position, limit=_BATCH_SIZE
                    )
                )
                if len(episodes) < _BATCH_SIZE:
                    break

    async def _refresh(self) -> None:
        """Catch up without waiting for an LLM. Offline, that includes reading the waiting messages."""
        await self._catch_up()
        if self._dependencies.model is None:
            await self._try_reading(self._fold.unextracted)
        await self._retract_unposted()
        await self._withdraw_restricted()

    async def _read_ahead_of_queue(self) -> None:
        """Catch up for work that needs the LLM anyway, and would have to be repeated once the queue has drained."""
        await self._catch_up()
        await self._try_reading(self._fold.unextracted)
        await self._retract_unposted()

    async def _try_reading(self, event_ids: Sequence[str], *, states_nothing: bool = False) -> None:
        """Leave to the queue what cannot be read now, so that no message can block the twin."""
        try:
            await self._read(event_ids, states_nothing=states_nothing)
        except Exception as error:
            if is_outage(error) and not isinstance(error, LlmError):
                raise
            log.warning("a message is left to the queue", extra={"error": type(error).__name__})
            await self._dependencies.queue_messages(self.principal.uid, event_ids)

    async def _read(self, event_ids: Sequence[str], *, states_nothing: bool = False) -> None:
        """Extract messages in order, so that each can supersede the one before."""
        while any(map(self._recorder.is_unread, event_ids)):
            acquiring = self._extraction_lock.acquire()  # Its holder may have more time for the LLM than this caller.
            await (wait_for_llm(acquiring) if self._dependencies.model else acquiring)
            try:
                if unread := list(filter(self._recorder.is_unread, event_ids)):
                    with bind_cause(Cause(self.principal.uid, Priority.INTERACTIVE)):  # The author pays, whoever asks.
                        written = await self._recorder.record(unread, self.fence, states_nothing=states_nothing)
                    await self._apply_written(written)
            finally:
                self._extraction_lock.release()

    async def read_messages(self, event_ids: Sequence[str]) -> None:
        """Record what these chat messages, posts and choices state, unless that has been done. Raises LlmError."""
        await self._catch_up()
        await self._read(event_ids)

    async def set_messages_aside(self, event_ids: Sequence[str]) -> None:
        """Stop waiting for messages that cannot be read, and put them on the person's list of unread text."""
        async with self._extraction_lock:
            await self._catch_up()
            await self._recorder.set_aside(event_ids, self.fence)
            await self._catch_up()

    async def _retract_unposted(self) -> None:
        if self._fold.state.unposted:
            await self._apply_written(await self._recorder.retract_unposted(self.fence))

    async def _withdraw_restricted(self) -> None:
        """Take back from each room what the person has forgotten or restricted since the twin used it there."""
        journal, told = self._dependencies.journal, self._fold.state.told
        async with self._withdrawal_lock:
            version = told.changed_version
            for project in list(told.rooms) if version > self._withdrawn_up_to else ():
                posts = await self._retrieval.shared.list_own_posts(project, "")
                for lost in list(find_restricted(self._fold, project, posts)):
                    own, in_room = build_withdrawal_drafts(self._fold, lost, self._dependencies.clock.now())
                    drafts = [own, in_room] if await journal.head(in_room.stream) else [own]  # It may be deleted.
                    await journal.append(drafts, new_transaction(), fence=self.fence)
                    await self._catch_up()
            self._withdrawn_up_to = version

    async def _apply_written(self, written: Sequence[Episode]) -> None:
        """Fold the events that this twin has just appended, if possible without reading them back."""
        async with self._read_lock:
            if [each.version for each in written] == [self._fold.position + 1]:  # nobody wrote in between
                self._apply_events(written)
                return
        await self._catch_up()

    def _apply_events(self, episodes: Sequence[Episode]) -> None:
        if episodes:
            self._fold.read(episodes)
            self._mailbox.read(episodes)
            self._unprojected += [episode for episode in episodes if episode.version > self._position]

    async def observe(self, batch: Sequence[Episode]) -> int:
        """Write all pending journal events to Mem0 and the graph, and queue new messages. It never waits for an LLM.

        Args:
            batch: New events, oldest first. They only announce a version: the twin reads the journal itself.

        Returns:
            The version of the last projected event.

        Raises:
            SyncError: A store is unavailable, or the journal does not have the batch yet. Retry later.
        """
        await self._refresh()
        in_chat = {str(each.id) for each in self._mailbox.unanswered}  # Their answer tells whether they state anything.
        if waiting := [id for id in self._fold.unextracted if id not in in_chat]:
            await self._dependencies.queue_messages(self.principal.uid, waiting)
        if batch and batch[-1].version > self._fold.position:
            raise SyncError(f"{self._stream} has no event {batch[-1].version} yet", retryable=True)
        async with self._projection_lock:
            await self._load_backlog()
            if not self._unprojected:  # Check the lease even if nothing is new: only its owner may acknowledge.
                await self._dependencies.leases.advance(self.fence, self._position, self._position)
            if len(self._unprojected) > _BATCH_SIZE:  # A restart need not fold a long backlog again.
                await self._save_snapshot()
            while self._unprojected:
                await self._project(self._unprojected[:_BATCH_SIZE])
            await self._update_profile_memories()
            await self._save_snapshot()
        if self._dependencies.model and self._fold.state.account.is_due:
            await self._dependencies.schedule_values(self.principal.uid)
        return self._position

    async def _project(self, episodes: list[Episode]) -> None:
        """Write events to both projections, then acknowledge them. This is idempotent."""
        episodes = [*await load_restored(episodes, self._dependencies.journal), *episodes]
        retracted_ids = list_retracted_ids(episodes)
        try:
            memories = await write_projections(self.principal, self._dependencies, episodes)
            if retracted_ids:
                await self._dependencies.recall.forget(self.principal.uid, retracted_ids)
                await self._dependencies.graph.retract(person_group(self.principal.uid), retracted_ids)
        except RetrievalError as error:
            raise SyncError(f"a projection of {self._stream} cannot be written: {error}", retryable=True) from error
        await self._retrieval.update_index(memories, retracted_ids)
        reached = episodes[-1].version
        await self._dependencies.leases.advance(self.fence, self._position, reached)
        self._position = reached
        self._unprojected = [episode for episode in self._unprojected if episode.version > reached]

    async def repair_projections(self) -> bool:
        """Repair Mem0 and the graph from the journal, and return whether they now agree with it."""
        async with self._projection_lock:
            return await repair_projections(
                self.principal.uid, self.principal.name, self._dependencies, self.fence, self._position
            )

    async def _update_profile_memories(self) -> None:
        """Bring the memories of the person's writing style and of their values up to date."""
        uid = self.principal.uid
        style = describe_style(self._fold.style, self.principal.name)
        if style:
            await self._replace_memory(make_style_memory_id(uid), style)
        if self._fold.state.account.has_begun:
            await self._replace_memory(make_account_memory_id(uid), describe_account(self._fold.profile.account))

    async def _replace_memory(self, journal_id: str, text: str) -> None:
        """An empty text only removes the memory."""
        memory = build_profile_memory(journal_id, text, self._dependencies.clock.now())
        if text == self._profile_texts.get(journal_id) or self._retrieval.is_indexed(memory):
            return
        memories = [memory] if text else []
        try:
            await self._dependencies.recall.forget(self.principal.uid, [memory.journal_id])
            await self._dependencies.recall.write(self.principal.uid, memories)
        except RetrievalError as error:
            raise SyncError(f"the profile of {self._stream} cannot be written: {error}", retryable=True) from error
        await self._retrieval.update_index([], [memory.journal_id])
        await self._retrieval.update_index(memories, [])
        self._profile_texts[journal_id] = text

    async def has_waiting_text(self) -> bool:
        """Try to read the waiting messages, and return whether any text is left, so the profile may lack a limit."""
        is_importing = await self._dependencies.is_importing(self.principal.uid)
        await self._read_ahead_of_queue()
        return is_importing or bool(self._fold.unextracted)

    async def voice(self) -> StyleTally:
        """Return up-to-date statistics of the person's writing style."""
        await self._catch_up()
        return self._fold.style

    async def profile(self) -> Profile:
        """Return the profile, without waiting for what an LLM has yet to read."""
        await self._refresh()
        if self._fold.unextracted:  # A crash may have left a chat message unanswered, which `observe` passes over.
            await self._dependencies.queue_messages(self.principal.uid, self._fold.unextracted)
        return self._fold.profile

    async def build_profile_without(self, entries: Collection[str]) -> Profile:
        """Return the profile as if the entries with these IDs had never been stated."""
        await self._catch_up()
        return self._fold.build_profile_without(entries)

    async def search_memories(self, query: str, limit: int) -> list[Memory]:
        """Return the memories closest to a query, including messages that are not embedded yet."""
        await self._catch_up()
        await self._index_backlog()
        return await self._retrieval.find_similar(query, limit)

    # --- chat

    async def reply(self, session_id: str, message_id: str) -> Answer:
        """Answer a journaled message, after its sender's earlier unanswered ones in its session.

        A repeated call returns the stored answer.

        Raises:
            RetrievalError: The journal has no such message.
        """
        await self._refresh()
        await self._load_message(session_id, message_id)
        for question in self._mailbox.list_pending(session_id, message_id):
            async with self._session_locks.setdefault((session_id, question.event.sender), asyncio.Lock()):
                if question in self._mailbox.unanswered:
                    with bind_scope(transaction=question.transaction_id):
                        await self._answer(question)
        answer = self._mailbox.get_answer(session_id, message_id)
        assert answer is not None
        return answer

    async def _load_message(self, session_id: str, message_id: str) -> None:
        """Load a message and its answer from the journal if the mailbox no longer has them."""
        if self._mailbox.has_message(session_id, message_id):
            return
        keys = (make_chat_key(session_id, message_id, role) for role in ("person", "guest", "twin"))
        turns = [await self._dependencies.journal.find(self._stream, key) for key in keys]
        self._mailbox.read(turn for turn in turns if turn is not None)
        if not self._mailbox.has_message(session_id, message_id):
            raise RetrievalError(f"no message {message_id} in session {session_id}")

    async def _answer(self, question: Episode[MessageSent]) -> None:
        await self._index_backlog()
        record = partial(self._record_message, question)
        with collect_costs(costs := list[Cost]()):
            answer, changes = await self._conversation.answer(question, self._fold, self._unprojected, record)
        recorded = await self._recorder.report(str(question.id))
        answer = answer.replace(cost=sum(costs, recorded.cost))
        draft = build_answer_draft(question, answer, self._dependencies.clock.now())
        await self._apply_written(
            await self._dependencies.journal.append([draft, *changes], question.transaction_id, fence=self.fence)
        )
        await self._withdraw_restricted()

    async def _record_message(self, message: Episode[MessageSent], *, states_nothing: bool = False) -> ProfileUpdate:
        """A guest never waits for the owner's extractions."""
        if message.event.role == "guest":
            return ProfileUpdate()
        if states_nothing:
            await self._try_reading([str(message.id)], states_nothing=True)
        elif self._fold.unextracted:
            await self._read_ahead_of_queue()
        return await self._recorder.report(str(message.id))

    # --- recommendations and corrections

    async def recommend(self, request: RecommendationRequest) -> RecommendationRecord:
        """Rank options for the person. A repeated request ID returns the stored result."""
        importing = await self.has_waiting_text()
        profile = drop_credential_entries(await self.profile())
        profile = profile.replace(entries=self._fold.state.occasions.select(profile.entries, None, request.asked_at))
        recommendation = await self._adviser.recommend(profile, request)
        draft = Draft(
            stream=self._stream,
            key=recommendation.subject,
            occurred_at=request.asked_at,
            event=Recommended(recommendation=recommendation.replace(importing=importing)),
        )
        stored = await self._dependencies.journal.append([draft], new_transaction(), fence=self.fence)
        return select_events(stored, Recommended)[0].recommendation

    async def has_forgotten_since(self, version: int) -> bool:
        """Return whether the person has had anything forgotten after this version of their journal."""
        await self._catch_up()
        return self._fold.state.forgotten_version > version

    async def remove_forgotten(self, evidence: Sequence[Evidence]) -> list[Evidence]:
        """Remove what is forgotten from quotes of the journal, which keeps a file's text and withdrawn values."""
        await self._catch_up()
        kept, values = [], {each.id for each in self._fold.profile.account}
        for each in evidence:
            if each.source == "profile" and each.id not in values:
                continue
            quote = remove_withheld(each.quote, self._fold.silenced)
            if quote.strip() and each.id.partition(":")[0] not in self._fold.forgotten:
                kept.append(each.replace(quote=quote))
        return kept

    async def score_reply(self, request: RecommendationRequest, reply: str) -> dict[str, float]:
        """Score the request's options by label, from 0 to 5, from a reply such as "not the tacos"."""
        return await self._adviser.score_reply(request, reply)

    async def examine(self, fact: GoldenFact) -> GoldenFactResult:
        """Test whether the twin retrieves a known fact and uses it in its answer. Nothing is journaled."""
        await self._catch_up()
        await self._index_backlog()
        return await self._conversation.examine(fact, self._fold)

    async def correct(self, entry: str, change: Change, transaction: str) -> Profile:
        """Apply a correction once per transaction, and return the profile. Raises RequestError (404, 422).

        Args:
            entry: The journal ID of the profile entry or decision to correct.
            change: The correction, such as "confirm" or "not_any_more".
            transaction: The idempotency key. A second call with the same one changes nothing.
        """
        async with self._edit_lock:
            await self._refresh()
            if await self._dependencies.journal.find(self._stream, f"correction:{transaction}") is None:
                drafts = plan_correction(self._fold, entry, change, transaction, self._dependencies.clock.now())
                await self._dependencies.journal.append(drafts, transaction, fence=self.fence)
        return await self.profile()

    async def dismiss_unread(self, ids: Sequence[str]) -> Profile:
        """Take the unread sentences with these IDs off the person's list, and return the profile. Safe to retry."""
        async with self._edit_lock:
            await self._refresh()
            transaction = new_transaction()
            if drafts := plan_dismissal(self._fold, ids, transaction, self._dependencies.clock.now()):
                await self._dependencies.journal.append(drafts, transaction, fence=self.fence)
        return await self.profile()

    async def save_form(self, form: Form) -> list[ProfileEntry]:
        """Save a form in one commit, and return its entries in order. Raises RequestError (404, 409)."""
        async with self._edit_lock:
            await self._refresh()
            plan = plan_form(self._fold, form)
            await self._dependencies.journal.append(plan.drafts, form.transaction, fence=self.fence)
            await self._refresh()
            return [find_entry(self._fold.profile, entry_id) for entry_id in plan.entry_ids]

    # --- the account of values

    async def refresh_values(self, *, force: bool = False) -> None:
        """Have the LLM, if any, write the account again. Chats and ballots do not wait for it.

        Args:
            force: Write it even if little is new, or if an import is still running.

        Raises:
            LlmError: Nothing has changed.
        """
        dependencies = self._dependencies
        async with self._values_lock:
            self._fold.is_importing = await dependencies.is_importing(self.principal.uid)
            await self._refresh()
            if dependencies.model is None or not (force or self._fold.state.account.is_due):
                return
            if self._fold.is_importing and not force:
                await dependencies.schedule_values(self.principal.uid)
                return
            writer = AccountWriter(self._fold, dependencies.clock.now())
            await self._index_backlog()
            material = await writer.gather(self._retrieval.load_namespace)
            written, transaction = await WRITE_VALUES.run(dependencies.model, material), new_transaction()
            draft = writer.build_draft(material, written, transaction)
            await dependencies.journal.append([draft], transaction, fence=self.fence)

    async def edit_values(self, remove: str | None, add: str | None, transaction: str) -> Profile:
        """Remove the statement with an ID, add the person's own text, or both. Raises RequestError (404, 422)."""
        async with self._edit_lock:
            drafts = plan_value_edit(await self.profile(), remove, add, transaction, self._dependencies.clock.now())
            await self._dependencies.journal.append(drafts, transaction, fence=self.fence)
        return await self.profile()

    # --- disclosure

    async def get_disclosure(self, project: str) -> DisclosureOut:
        """Return the person's mode in a project, and what each audience may hear there."""
        await self._refresh()
        return (await self._load_policy(project)).build_overview()

    async def change_disclosure(self, change: DisclosureChange, transaction: str) -> None:
        """Set the person's mode in a project, once per transaction."""
        event, now = ConsentChanged(change=change), self._dependencies.clock.now()
        draft = Draft(stream=self._stream, key=f"consent:{transaction}", occurred_at=now, event=event)
        await self._apply_written(await self._dependencies.journal.append([draft], transaction, fence=self.fence))
        await self._withdraw_restricted()

    async def release_entries(self, ids: Collection[str]) -> None:
        """Let the group hear those of these entries that are plain views. Safe to retry."""
        async with self._edit_lock:
            await self._refresh()
            transaction = new_transaction()
            if drafts := plan_release(self._fold, set(ids), transaction, self._dependencies.clock.now()):
                await self._dependencies.journal.append(drafts, transaction, fence=self.fence)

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
        await self._read_ahead_of_queue()
        return await self._load_policy(project, topic=topic)

    async def _log_briefing(
        self, project: str, said: Sequence[Source], question: str = "", audience: tuple[str, ...] = ()
    ) -> None:
        """A day's briefs share one line of the disclosure log, and so do the repetitions of a question."""
        name = BRIEF_PREFIX + derive_id("brief", project, self._dependencies.clock.now().date(), question).hex[:16]
        named = tuple(sorted(each.id for each in said))
        await self._log_disclosure(
            DisclosureRecord(project=project, room=name, audience=audience, named=named, question=question)
        )

    async def find_conflicts(self, query: ConflictQuery) -> list[ConflictCause]:
        """List what speaks against a decision or a vote, for the person's eyes only. Raises VoteError."""
        async with self._enter_room(query.proposal) as policy:
            return await self._conflicts.find_causes(policy.profile, query)

    async def check_unused(self, proposal: Proposal, winner: Option) -> list[ProfileEntry]:
        """Return the hard constraints that were withheld from a room and that its winner may violate."""
        async with self._enter_room(proposal) as policy:
            return await self._adviser.check_unused(policy, proposal, winner)

    async def _load_policy(self, project: str, proposal: Proposal | None = None, topic: str = "") -> DisclosurePolicy:
        return DisclosurePolicy(
            self._fold,
            project,
            is_guest=project not in await self._dependencies.people.get_memberships(self.principal.uid),
            default_mode=self._dependencies.default_mode,
            proposal=proposal,
            conversation=await self._retrieval.shared.search_messages(remove_mediated(proposal)) if proposal else (),
            posts=await self._retrieval.shared.list_own_posts(project, proposal.question if proposal else topic),
        )

    # --- rooms; see `parley.ports.Participant`

    @property
    def person(self) -> str:
        """The ID of the person whom the twin represents."""
        return self.principal.uid

    async def write_position(self, proposal: Proposal) -> Opening:
        """Return the person's position and confidential note, after journaling their sources. Raises VoteError."""
        importing = await self.has_waiting_text()  # Ask first, or an import that ends meanwhile is missed.
        async with self._enter_room(proposal) as policy:
            opening = await self._build_speaker(policy, proposal).write_position()
        return opening.replace(importing=importing)

    async def write_reply(self, proposal: Proposal) -> Message | None:
        """Return the reply to the proposal's messages, if any, after journaling its sources. Raises VoteError."""
        async with self._enter_room(proposal) as policy:
            return await self._build_speaker(policy, proposal).write_reply()

    async def propose_days(self, proposal: Proposal) -> dict[str, tuple[Candidate, ...]]:
        """Return the days on which the person may be free, by the name of each open time issue. Raises VoteError."""
        async with self._enter_room(proposal) as policy:
            return await asyncio.to_thread(propose_days, policy.profile, proposal)

    async def cast_ballot(self, proposal: Proposal, lines: Sequence[str] = ()) -> Ballot:
        """Rate every candidate and the mediator's proposal, and check the `lines` of its text. Raises VoteError."""
        importing = await self.has_waiting_text()
        async with self._enter_room(proposal) as policy:
            ballot, explanations, checked = await cast_ballot(self._evaluator, policy, proposal, lines)
            await self._save_explanations(proposal, policy, explanations)
            await self._log_disclosure(self._build_record(proposal).replace(checked=checked))
            cited = {each.evidence_id for each in ballot.objections}
            quotes = await self._build_speaker(policy, proposal).quote_for_plan(cited)
        return ballot.replace(importing=importing, quotes=quotes)

    async def preview_ballot(self, proposal: Proposal) -> Ballot:
        """Return the ballot that the twin would cast now, without quotes, for the server's use. Nothing is logged."""
        async with self._enter_room(proposal) as policy:
            return (await cast_ballot(self._evaluator, policy, proposal)).ballot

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
        await self._catch_up()
        event_id = self._fold.state.explained.get(room)
        stored = await self._dependencies.journal.find_by_id(event_id) if event_id else None
        return stored.event if stored and isinstance(stored.event, Explained) else None

    async def _save_explanations(
        self, proposal: Proposal, policy: DisclosurePolicy, explanations: dict[str, dict[str, str]]
    ) -> None:
        event = Explained(project=proposal.project, room=proposal.room, explanations=explanations)
        if explanations and self._dependencies.model:
            event = event.replace(messages=[x.id for x in proposal.messages], posts=[x.id for x in policy.conversation])
        stored = await self._load_explained(proposal.room)
        is_new = event != stored if stored else bool(explanations)
        if is_new and self._fold.state.forgotten_version <= policy.profile.position:  # or they may quote it
            key, now = f"explained:{proposal.room}:{self._fold.position}", self._dependencies.clock.now()
            draft = Draft(stream=self._stream, key=key, occurred_at=now, event=event)
            await self._dependencies.journal.append_batched(draft, self.fence)

    def _build_speaker(self, policy: DisclosurePolicy, proposal: Proposal) -> Speaker:
        async def log_sources(ids: Collection[str]) -> None:
            """A later restriction finds the room through this record. One that came just before stops the twin."""
            if not ids:
                return
            noted = [each.id for each in policy.list_entries("mediator") if each.id in ids]
            record = self._build_record(proposal).replace(named=sorted(set(ids)), noted=noted)
            await self._log_disclosure(record.replace(is_unsent=policy.mode != "speak_for_me"))
            await self._catch_up()
            await self._withdraw_restricted()
            if not self._fold.state.told.rooms[proposal.project][proposal.room].keys() >= set(ids):
                raise VoteError("what it may say has just changed", retryable=True)

        model = self._dependencies.model
        return Speaker(policy, proposal, model, self._similarity if model else None, log_sources)

    def _build_record(self, proposal: Proposal) -> DisclosureRecord:
        audience = {*proposal.participants, proposal.opened_by or self.person} - {self.person}
        return DisclosureRecord(project=proposal.project, room=proposal.room, audience=tuple(sorted(audience)))

    async def _log_disclosure(self, record: DisclosureRecord) -> None:
        """An equal record is written once, and again only after a withdrawal."""
        since = self._fold.state.told.withdrawn_version if record.named else 0
        draft = Draft(
            stream=self._stream,
            key=f"disclosure:{derive_id('disclosure', record.model_dump_json(), since).hex}",
            occurred_at=self._dependencies.clock.now(),
            event=Disclosed(record=record),
        )
        await self._dependencies.journal.append_batched(draft, self.fence)

    @asynccontextmanager
    async def _enter_room(self, proposal: Proposal) -> AsyncGenerator[DisclosurePolicy]:
        """Yield the person's rules for a room, and turn any failure but the LLM's into a VoteError."""
        try:
            if self._fold.state.has_deferred_items:  # first, so that a finished import's statements are all read
                self._fold.is_importing = await self._dependencies.is_importing(self.principal.uid)
            await self._refresh()
            policy = await self._load_policy(proposal.project, proposal)
            with bind_scope(room=proposal.room):
                yield policy
        except LlmError:
            raise
        except TwinError as error:
            raise VoteError(f"{self.principal.uid}'s twin cannot vote: {error}", retryable=error.retryable) from error
