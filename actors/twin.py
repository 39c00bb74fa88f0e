"""One person's twin: it chats, recommends, briefs, debates and votes. It does not depend on Ray."""

import asyncio
from collections.abc import AsyncGenerator, Collection, Sequence
from contextlib import asynccontextmanager, suppress
from dataclasses import replace
from functools import partial
from typing import Self

from actors.advising.advice import Adviser
from actors.advising.watching import WatchRequest, list_new_entries, select_watched_entries
from actors.chatting.interface import Reply
from actors.chatting.request import build_request
from actors.chatting.retrieval import RetrievalRequest, Retrieved
from actors.chatting.sayable import select_sayable
from actors.chatting.stopwatch import Stopwatch
from actors.chatting.twin_chat import TwinChat, build_answer_event
from actors.hosting.dependencies import Principal, TwinDependencies
from actors.knowing.profile.disclosure import DisclosurePolicy
from actors.knowing.profile.golden import GoldenFact, GoldenFactResult
from actors.knowing.profile.visibility import select_readable_turns
from actors.knowing.profile_editor import ProfileEditor
from actors.knowing.similarity import SimilarityService
from actors.knowing.twin_memory import TwinMemory
from actors.representing.brief import Briefer, Inquiry, MemberBrief, TwinAnswer, join_answer
from actors.representing.discretion import Utterances
from actors.representing.faithfulness import replay_votes
from actors.representing.judging.conflicts import check_unused, describe_evidence, drop_plain_views, find_conflicts
from actors.representing.judging.fingerprints import digest_limits, digest_stated_limits
from actors.representing.judging.settling import MAX_UNREAD_TIME
from actors.representing.judging.times import list_busy_times
from actors.representing.speaking import Speaker
from parley.chat import Answer
from parley.cost import Cost, collect_costs
from parley.errors import LlmError, RetrievalError, ServerError, VoteError
from parley.events.chat import MessageAnswered, MessageSent
from parley.events.twin import Disclosed, Explained, Recommended
from parley.identity import derive_id, is_planner_id, make_chat_key, new_transaction, project_address, twin_address
from parley.journal import NewEvent, StoredEvent, select, select_events
from parley.options import Option
from parley.posts import make_withdrawal_key
from parley.profile.entries import ProfileEntry
from parley.profile.unread import ReadingStatus
from parley.records import Evidence
from parley.rooms.config import Mode
from parley.rooms.debate import BRIEF_PREFIX, DisclosureRecord, Message, Opening, Rejoinder, Source
from parley.rooms.proposals import Proposal
from parley.rooms.question import RoomQuestion
from parley.rooms.recommendations import ConflictCause, ConflictQuery, RecommendationRecord, RecommendationRequest
from parley.rooms.verdicts import DraftToJudge, ResponseToDraft, TwinVerdicts
from parley.schedule import Interval, Period
from parley.system.log import bind_scope
from parley.text.quotation import name_or_default


class _JustRestricted(VoteError):
    """The person restricted an entry or a post while their twin was writing from it."""


def _drop_reasons(check: TwinVerdicts) -> TwinVerdicts:
    """Return a check without its words, as it may leave the twin."""
    return check.replace(verdicts=[verdict.replace(reason="") for verdict in check.verdicts])


def _find_allowing(policies: Sequence[DisclosurePolicy], cited: Sequence[Evidence]) -> DisclosurePolicy:
    """Return the policy of the project that may hear most of what an answer has `cited`."""
    ids = {evidence.id for evidence in cited}
    return max(policies, key=lambda policy: sum(entry.id in ids for entry in policy.list_sayable()))


class Twin:
    """Speaks for one person. It owns their `memory`, and the `editor` of their profile.

    It has four jobs, which follow in this order:

    - It chats: `reply`.
    - It advises its person: `recommend`, and unasked `watch`.
    - It informs planners: `brief` and `answer_inquiry`.
    - It takes part in rooms, as a `parley.ports.Participant`: `write_position`, `judge` and the rest.

    Call `activate` first. Methods may run concurrently: each chat session has its own lock.
    """

    def __init__(self, principal: Principal, dependencies: TwinDependencies) -> None:
        principal = replace(principal, name=name_or_default(principal.name, principal.uid))
        self.principal = principal
        self._dependencies = dependencies
        self._stream = twin_address(principal.uid)

        self.memory = TwinMemory(principal, dependencies)
        self.editor = ProfileEditor(self.memory, dependencies)
        self._fold = self.memory.fold

        self._chat = TwinChat(principal, dependencies, self.memory)
        self._session_locks: dict[tuple[str, str], asyncio.Lock] = {}  # by session and sender

        self._jobs = dependencies.jobs
        load_namespace = self.memory.load_namespace
        self._judge = self._jobs.build_judge(dependencies.matcher, self._fold, load_namespace, self.memory.selector)
        self.adviser = Adviser(self._judge, self.memory, dependencies)
        self._similarity = SimilarityService(dependencies.embedder)

    @property
    def person(self) -> str:
        """The ID of the person whom the twin represents."""
        return self.principal.uid

    async def activate(self, owner: str) -> Self:
        """Load the twin's memory under a lease for the host `owner`."""
        await self.memory.activate(owner)
        return self

    async def ready(self) -> None:
        """Do nothing. A remote caller awaits this to know that the twin is active."""

    async def warm_up(self) -> None:
        """Prepare what a first chat would wait for: the profile, its indexes and its vectors. Raises RetrievalError."""
        no_message = RetrievalRequest(text="", session_id="", event_id="", asker=self.person)
        build_request(no_message, Retrieved(), self._fold, self._dependencies.clock.now())
        await self.memory.load_vectors()

    async def reply(self, session_id: str, message_id: str) -> Answer:
        """Answer a journaled message, after its sender's earlier unanswered ones in its session.

        A repeated call returns the stored answer.

        Raises:
            RetrievalError: The journal has no such message.
        """
        await self.memory.refresh()
        key = make_chat_key(session_id, message_id, "twin")

        while key in self._fold.state.unanswered:
            sender = self._fold.state.unanswered[key].narrow(MessageSent).event.sender
            async with self._session_locks.setdefault((session_id, sender), asyncio.Lock()):
                if key not in self._fold.state.unanswered:  # Another call has answered it meanwhile.
                    break
                message = self._find_oldest_unanswered(session_id, sender)
                with bind_scope(transaction=message.transaction_id):
                    answer = await self._answer_and_commit(message)
                if message.event.message_id == message_id:
                    return answer

        stored = await self._dependencies.journal.find(self._stream, key)
        if stored is None:
            raise RetrievalError(f"no message {message_id} in session {session_id}")
        (shown,) = await self._dependencies.journal.hide_withdrawn([stored])
        return shown.narrow(MessageAnswered).event.answer

    async def stop_replies(self, session_id: str) -> None:
        """Stop writing the replies to the person's own unanswered messages in a session."""
        await self.memory.refresh()
        for message in select(self._fold.state.unanswered.values(), MessageSent):
            if message.event.session_id == session_id and message.event.sender == self.person:
                self._chat.stop(message)

    def _find_oldest_unanswered(self, session_id: str, sender: str) -> StoredEvent[MessageSent]:
        """Return the sender's first message in a session that has no answer yet. There must be one."""
        unanswered = select(self._fold.state.unanswered.values(), MessageSent)
        in_session = (message for message in unanswered if message.event.session_id == session_id)
        return next(message for message in in_session if message.event.sender == sender)

    async def _answer_and_commit(self, message: StoredEvent[MessageSent]) -> Answer:
        """Answer one message, and journal the answer with its cost and with the changes that the message asks for."""
        costs: list[Cost] = []
        with collect_costs(costs):
            stopwatch = Stopwatch()
            search = await self._chat.plan_search(message)
            if search.projects:
                answer, changes = await self._answer_member(message, search, sorted(search.projects), stopwatch)
            else:
                answer, changes = await self._chat.answer(message, search, stopwatch)
        recorded = await self.memory.recorder.report(str(message.id))
        answer = answer.replace(cost=sum(costs, recorded.cost))

        answered = build_answer_event(message, answer, self._dependencies.clock.now())
        if changes:
            await self.editor.commit([answered, *changes], message.transaction_id)
        else:
            await self.memory.commit([answered], message.transaction_id)
        self._fold.state.unanswered.pop(answered.key, None)  # In an imported journal, the answer may come first.
        return answer

    async def _answer_member(
        self, message: StoredEvent[MessageSent], search: RetrievalRequest, projects: Sequence[str], stopwatch: Stopwatch
    ) -> tuple[Answer, Sequence[NewEvent]]:
        """Answer somebody who has these `projects` in common with the person as an inquiry there, and log it.

        A message that names one of them is answered for that one alone. The log gets only the person's own words,
        because the answer may also quote what others can take back.
        """
        sent = message.event
        projects = [project for project in projects if project == sent.project] or projects
        policies = [await self.editor.load_policy(project) for project in projects]
        sayable = await select_sayable(policies, sent.content, self.memory.selector, self._similarity, search.cited)

        async def is_sure(reply: Reply) -> bool:
            """Return whether a reply may leave the twin, with its quotes."""
            text = join_answer(reply.text, [cited.quote for cited in reply.evidence])
            rated = Utterances(
                [text], {"question": sent.content}, [cited.id for cited in reply.evidence], [sent.content]
            )
            return await self._jobs.is_sure(_find_allowing(policies, reply.evidence), self.memory.selector, rated)

        answer, changes = await self._chat.answer(message, replace(search, sayable=sayable), stopwatch, is_sure)

        said = [Source(id=cited.id, text=cited.quote) for cited in answer.evidence if cited.whose == "own"]
        allowing = _find_allowing(policies, answer.evidence)
        asker = None if is_planner_id(sent.sender) else sent.sender
        await self._log_briefing(allowing.project, said, asker, program=sent.program, question=sent.content)
        return answer, changes

    async def examine(self, fact: GoldenFact) -> GoldenFactResult:
        """Test whether the twin retrieves a known fact and uses it in its answer. Nothing is journaled."""
        await self.memory.catch_up()
        return await self._chat.examine(fact, self._fold)

    async def examine_votes(self, question: RoomQuestion) -> list[float]:
        """Predict the person's own votes in a room, and return the agreement on each list, from 0 to 1.

        `question` is as it was first asked. Nothing is journaled. Raises LlmError or VoteError.
        """
        async with self._enter_room(question) as policy:
            return await replay_votes(self._judge, policy.profile, question)

    async def recommend(self, request: RecommendationRequest) -> RecommendationRecord:
        """Rank or propose options for the person, and journal that. A repeated request ID returns the stored result."""
        return await self._store_recommendation(await self.adviser.recommend(request))

    async def watch(self, request: WatchRequest) -> RecommendationRecord | None:
        """Compare a project's plan with the news, and journal and return what the person should know, if anything.

        It calls the LLM once, and not at all without news. A repeated request ID returns the stored recommendation.
        """
        stored = await self._dependencies.journal.find(self._stream, f"recommendation:{request.id}")
        if stored and isinstance(stored.event, Recommended):
            return stored.event.recommendation

        await self.memory.refresh()
        policy = await self.editor.load_policy(request.project)
        profile = policy.profile
        if not (request.news or list_new_entries(profile, request)):
            return None
        entries = await select_watched_entries(profile, request, self.memory.selector)
        chat = select_readable_turns(request.chat, self.memory.fold, policy.unused)
        recommendation = await self._jobs.watch(replace(request, chat=chat), profile, entries)
        return recommendation and await self._store_recommendation(recommendation)

    async def read_project_texts(self, project: str, ids: Sequence[str]) -> list[Evidence]:
        """Return a project's texts with these journal IDs, without what was withdrawn, replaced or withheld."""
        return await self.memory.retrieval.shared.load_texts(project, ids)

    async def _store_recommendation(self, recommendation: RecommendationRecord) -> RecommendationRecord:
        """Journal a recommendation, and return it or the earlier one with its ID."""
        new = NewEvent(
            stream=self._stream,
            key=recommendation.subject,
            occurred_at=recommendation.request.asked_at,
            event=Recommended(recommendation=recommendation),
        )
        stored = await self._dependencies.journal.append([new], new_transaction(), fence=self.memory.fence)
        return select_events(stored, Recommended)[0].recommendation

    async def brief(
        self,
        project: str,
        topic: str,
        period: Period | None = None,
        asker: str | None = None,
        program: str = "",
        *,
        is_quick: bool = False,
    ) -> MemberBrief:
        """Return for a planner what the project may hear of the person, closest to `topic` first, and journal that.

        With a `period`, the brief also gives the hours that they can work in it. It is for the person `asker`, or for
        the `program` with this planner ID. If it `is_quick`, embeddings alone choose among many entries.
        """
        briefer = await self._load_briefer(project, topic)
        brief = await briefer.write_brief(topic, period, is_quick=is_quick)
        if said := brief.list_sources():
            await self._log_briefing(project, said, asker, program=program)
        return brief

    async def answer_inquiry(self, project: str, question: str, asker: str | None, program: str = "") -> TwinAnswer:
        """Answer from what the person discloses, and the plan, after journaling it. `asker` is None for a `program`."""
        briefer = await self._load_briefer(project, question)
        decisions = await self._dependencies.find_decisions(project, question, None)
        answer, read = await briefer.answer_inquiry(Inquiry.build(question, decisions, self.principal.timezone))
        ids = [source.id for source in read]
        await self._log_briefing(
            project, answer.citations, asker, program=program, question=question, answer=answer.labelled_text, read=ids
        )
        return answer

    async def _load_briefer(self, project: str, topic: str) -> Briefer:
        """Read the waiting messages, then prepare to inform a project, with the person's posts on a topic."""
        await self.memory.read_ahead_of_queue()
        policy = await self.editor.load_policy(project)
        policy.posts = await self.memory.retrieval.shared.search_posts(policy, topic)
        return Briefer(policy, self.memory.selector, self._similarity, self._jobs)

    async def _log_briefing(
        self,
        project: str,
        said: Sequence[Source],
        asker: str | None,
        *,
        program: str = "",
        question: str = "",
        answer: str = "",
        read: Collection[str] = (),
    ) -> None:
        """Journal the wordings that a brief has `said`, or the `answer` to a `question` with those that it cites.

        An asker's briefs of one day share a line of the disclosure log, and so do their repetitions of a question.
        Only what that line lacks is written. `read` has the IDs of all else that may have shaped the answer.
        """
        today = self._dependencies.clock.now().date()
        line = BRIEF_PREFIX + derive_id("brief", project, today, question, asker, program).hex[:16]
        logged = select_events(await self._dependencies.journal.read_briefings(self._stream, line), Disclosed)
        known = {source for event in logged for source in event.record.said}
        new = [source for source in said if source not in known]
        if not new and any(event.record.answer == answer for event in logged):
            return

        record = DisclosureRecord(
            project=project,
            room=line,
            audience=(asker,) if asker else (),
            named=tuple(sorted({source.id for source in said})),
            question=question,
            program=program,
            said=tuple(new),
            answer=answer,
            read=tuple(read),
        )
        await self._log_disclosure(record)

    async def write_position(self, question: RoomQuestion, mode: Mode) -> Opening:
        """Return the person's position and confidential note, after journaling their sources. Raises VoteError."""
        with suppress(_JustRestricted):
            return await self._write_opening(question, mode)
        return await self._write_opening(question, mode)

    async def _write_opening(self, question: RoomQuestion, mode: Mode) -> Opening:
        """Write a position and a note from what the person allows now."""
        importing = await self.memory.has_waiting_text()  # Ask first, or an import that ends meanwhile is missed.
        await self.memory.read_ahead_of_queue()
        async with self._enter_room(question) as policy:
            digest = self._digest_unsaid_limits(policy, question)
            policy.posts = await self.memory.retrieval.shared.search_posts(policy, question.text)
            opening = await self._build_speaker(policy, question).write_position(mode)
        return opening.replace(importing=importing, limits_digest=digest)

    async def write_reply(self, question: RoomQuestion) -> Rejoinder:
        """Answer another member and add to the note, after journaling the sources of both. Raises VoteError."""
        async with self._enter_room(question) as policy:
            topic = " ".join(message.text for message in question.messages if message.person != self.person)
            policy.posts = await self.memory.retrieval.shared.search_posts(policy, topic)
            return await self._build_speaker(policy, question).write_reply()

    async def judge(self, question: RoomQuestion, draft: DraftToJudge) -> ResponseToDraft:
        """Judge a draft with all that the twin knows. The reasons and the entries used are journaled.

        Raises VoteError.
        """
        version = await self.digest_limits()  # It comes first, so that it never covers a limit that the check lacks.
        reading = await self.memory.check_reading()
        async with self._enter_room(question, draft) as policy:
            digest = self._digest_unsaid_limits(policy, question)
            response = await self._give_verdicts(policy, question, draft, reading)
            verdicts = response.check.verdicts
            await self._log_sources(policy, question, [source.id for source in response.entries])
            if verdicts and not draft.may_strike:
                reasons = {verdict.option: verdict.reason for verdict in verdicts if verdict.reason}
                await self._save_explanations(question, policy, reasons)

            unmet = {id for verdict in verdicts for id in verdict.limits}
            checked = sorted(limit.id for limit in policy.profile.limits if limit.id in unmet)
            await self._log_disclosure(self._build_disclosure(question).replace(checked=checked))

        check = _drop_reasons(response.check).replace(limits_version=version, limits_digest=digest)
        settles = check.settles and not await self._is_resting()
        return response.replace(check=check.replace(may_speak=policy.mode != "only_vote", settles=settles))

    async def _is_resting(self) -> bool:
        """Return whether the twin settles nothing for now, since its person has left a digest unread for too long."""
        before = self._dependencies.clock.now() - MAX_UNREAD_TIME
        return await self._dependencies.has_unread_digest(self.person, before)

    async def preview_verdicts(self, question: RoomQuestion) -> TwinVerdicts:
        """Return the verdicts that the twin would give now on a poll's options. Nothing is journaled."""
        reading = await self.memory.check_reading()
        async with self._enter_room(question) as policy:
            response = await self._give_verdicts(
                policy, question, DraftToJudge(options=tuple(question.options)), reading
            )
        return _drop_reasons(response.check)

    async def _give_verdicts(
        self, policy: DisclosurePolicy, question: RoomQuestion, draft: DraftToJudge, reading: ReadingStatus
    ) -> ResponseToDraft:
        """Judge a draft, and tell of the text that is still unread. For a poll, a member's twin reads their project.

        `reading` is from before the policy was loaded, or an import that ends meanwhile would be missed.
        """
        if not (policy.is_guest or draft.is_proposal):
            policy.conversation = await self.memory.retrieval.shared.search_messages(question)
        if others := [id for id in question.cited if id not in policy.whole.by_id]:
            posts = await self.memory.retrieval.shared.load_posts(question.project, others)
            policy.posts = [Source(id=id, text=text) for id, text in posts.items()]

        response = await self._judge.judge(policy, question, draft)
        has_unread = policy.whole.has_unread or bool(reading.unread)
        check = response.check.replace(
            has_unread=has_unread and await self.may_need_unread(question, draft),
            is_reading=reading.is_running,
            awaits_text=reading.is_running and (reading.is_awaited or not reading.is_long),
        )
        return response.replace(check=check)

    async def write_objection(
        self, question: RoomQuestion, proposal: Proposal, entry_ids: Sequence[str]
    ) -> Message | None:
        """Object to a proposal from these entries alone, after journaling those that it cites. Raises VoteError."""
        draft = DraftToJudge(options=(proposal.resolution,))
        async with self._enter_room(question, draft) as policy:  # as for its verdict
            return await self._build_speaker(policy, question).write_objection(proposal, entry_ids)

    async def describe_evidence(self, ids: Sequence[str]) -> list[str]:
        """Return each entry or appointment that a verdict cites in words, for the person's eyes only."""
        profile = await self.memory.profile()
        return [describe_evidence(profile, id) for id in ids]

    async def list_busy_times(self, question: RoomQuestion, period: Period) -> list[Interval]:
        """Return when the person is certainly not free on these days, without saying why. Raises VoteError."""
        async with self._enter_room(question) as policy:
            return await asyncio.to_thread(list_busy_times, policy.profile, question, period)

    async def may_need_unread(self, question: RoomQuestion, draft: DraftToJudge | None = None) -> bool:
        """Return whether a limit in unread text could matter to a draft, by default a poll's options."""
        options = draft.options if draft else question.options
        has_dishes = any(option.facts.dishes for option in options)
        return has_dishes or (bool(options or not draft) and self._jobs.may_have_topic(question))

    async def find_conflicts(self, query: ConflictQuery) -> list[ConflictCause]:
        """List what has come to speak against a decision, for the person's eyes only. Raises VoteError."""
        async with self._enter_room(query.question, DraftToJudge(options=query.options), for_conflicts=True) as policy:
            policy.whole = drop_plain_views(policy.whole)
            return await find_conflicts(self._judge, policy.profile, query)

    async def digest_limits(self) -> str:
        """Return a hash that changes with all that can rule an option out: limits, appointments, work and unread text.

        Waiting messages are read first, because one may state a limit. The hash also covers where the twin may settle,
        so that no room closes on a permission that has been taken back.
        """
        await self.memory.read_ahead_of_queue()
        reading = await self.memory.check_reading()
        profile = await self.memory.profile()
        stated = digest_stated_limits(profile, self._fold.state.forgotten_answers)
        unread = profile.has_unread, bool(reading.unread), reading.is_running
        duties = [id for id, booking in self._fold.state.bookings.items() if booking.tasks or booking.costs]
        settling = sorted(project for project, mode in self._fold.state.modes.items() if mode == "settle_for_me")
        if settling and await self._is_resting():
            settling = []
        return derive_id("all_limits", stated, digest_limits(profile), unread, *duties, *settling).hex

    async def digest_stated_limits(self) -> str:
        """Return a hash that changes with the person's limits and strong dislikes, or "" if they have none."""
        return digest_stated_limits(await self.memory.profile(), self._fold.state.forgotten_answers)

    def _digest_unsaid_limits(self, policy: DisclosurePolicy, question: RoomQuestion) -> str:
        """Hash the stated limits for a note. What the person has said in this room is no news to its mediator."""
        unsaid = policy.whole.replace(entries=policy.drop_said(policy.whole.entries, question.messages))
        return digest_stated_limits(unsaid, self._fold.state.forgotten_answers)

    async def check_unused(self, question: RoomQuestion, winner: Option) -> list[ProfileEntry]:
        """Return the hard limits that the person has switched off, and that a room's winner breaks or may break."""
        async with self._enter_room(question, DraftToJudge(options=(winner,))) as policy:
            return await check_unused(self._judge, policy, question, winner)

    async def load_explanations(self, room: str, hidden: Collection[str] = ()) -> dict[str, str]:
        """Return the reason of each of the twin's verdicts in a room, by option ID, for the person alone.

        They may repeat what it read. So there are none if that includes a withdrawn post, or a `hidden` message's ID.
        """
        explained = await self._load_explained(room)
        if explained is None or not set(hidden).isdisjoint(explained.messages):
            return {}

        for post in explained.posts:
            if await self._dependencies.journal.find(project_address(explained.project), make_withdrawal_key(post)):
                return {}
        return explained.explanations

    @asynccontextmanager
    async def _enter_room(
        self, question: RoomQuestion, draft: DraftToJudge | None = None, *, for_conflicts: bool = False
    ) -> AsyncGenerator[DisclosurePolicy]:
        """Catch up with the journal, and yield what the twin may use and say in a room: see `load_policy`.

        Any ServerError but the LLM's becomes a VoteError, also if it is raised inside the block.
        """
        try:
            await self.memory.refresh()
            with bind_scope(room=question.room):
                yield await self.editor.load_policy(question.project, question, draft, for_conflicts=for_conflicts)
        except (LlmError, VoteError):
            raise
        except ServerError as error:
            raise VoteError(f"{self.principal.uid}'s twin cannot vote: {error}", retryable=error.retryable) from error

    async def _load_explained(self, room: str) -> Explained | None:
        """Return the latest reasons for a room's verdicts, or None if there are none since the twin last forgot."""
        await self.memory.catch_up()
        stored = await self._dependencies.journal.read_about(self._stream, Explained, room)
        if stored and stored[-1].version > self._fold.state.forgotten_version:
            return stored[-1].event
        return None

    async def _save_explanations(
        self, question: RoomQuestion, policy: DisclosurePolicy, explanations: dict[str, str]
    ) -> None:
        """Journal the reasons of verdicts, unless they are unchanged or may quote what was forgotten meanwhile."""
        event = Explained(project=question.project, room=question.room, explanations=explanations)
        if explanations:
            event = event.replace(
                messages=[message.id for message in question.messages],
                posts=[post.id for post in policy.conversation],
            )

        previous = await self._load_explained(question.room)
        is_new = event != previous if previous else bool(explanations)
        may_quote_forgotten = self._fold.state.forgotten_version > policy.position
        if not is_new or may_quote_forgotten:
            return

        key = f"explained:{question.room}:{self._fold.position}"
        new = NewEvent(stream=self._stream, key=key, occurred_at=self._dependencies.clock.now(), event=event)
        await self._dependencies.journal.append_batched(new, self.memory.fence)

    def _build_speaker(self, policy: DisclosurePolicy, question: RoomQuestion) -> Speaker:
        """Build the writer of the twin's messages in a room. It journals what they cite before it returns them."""
        log_sources = partial(self._log_sources, policy, question)
        return self._jobs.build_speaker(policy, question, log_sources, self.memory.selector)

    async def _log_sources(self, policy: DisclosurePolicy, question: RoomQuestion, ids: Collection[str]) -> None:
        """Journal that the twin is about to speak in a room from the entries and posts with these IDs.

        If the person restricts one of them later, the room is found through this record.

        Raises:
            VoteError: The person has restricted one of them since the policy was loaded.
        """
        if not ids:
            return

        named = set(ids)
        confidential = {entry.id for entry in policy.profile.entries if entry.audience == "mediator"}
        confidential.update(known.evidence_id for known in policy.profile.busy)
        record = self._build_disclosure(question).replace(named=sorted(named), noted=sorted(named & confidential))
        await self._log_disclosure(record)

        await self.memory.catch_up()
        await self.memory.withdraw_restricted()
        if not self._fold.state.told.covers(record):
            raise _JustRestricted("what it may say has just changed", retryable=True)

    def _build_disclosure(self, question: RoomQuestion) -> DisclosureRecord:
        """Start a disclosure record for a room. Its audience is the other participants and whoever opened it."""
        audience = {*question.participants, question.opened_by or self.person} - {self.person}
        return DisclosureRecord(project=question.project, room=question.room, audience=tuple(sorted(audience)))

    async def _log_disclosure(self, record: DisclosureRecord) -> None:
        """Append a record to the person's disclosure log.

        An equal record is written once, and again only after a withdrawal.
        """
        since = self._fold.state.told.withdrawn_version if record.named else 0
        new = NewEvent(
            stream=self._stream,
            key=f"disclosure:{derive_id('disclosure', record.model_dump_json(), since).hex}",
            occurred_at=self._dependencies.clock.now(),
            event=Disclosed(record=record),
        )
        await self._dependencies.journal.append_batched(new, self.memory.fence)
