"""The `Twin`: the agent that knows one person, chats with them, and represents them in group decisions.

This file is the twin's public face. Its methods load the current state, delegate the work, and record the outcome in
the *journal*, the append-only event log. The API (`serving/api/`) and rooms (`negotiation/twins/panel.py`) call them.
On a server, `actors/hosting/` runs twins on Ray, but this class does not depend on it.

Where the work is done:

- Chat: `actors/chatting/twin_chat.py`. Its prompts are `OWNER_PROMPT` and `GUEST_PROMPT` in
  `actors/chatting/prompts.py`.
- Who may hear what about the person: `actors/knowing/profile/disclosure.py`.
- Speaking in a room: `actors/representing/speaking.py`.
- Judging options: `actors/representing/judging/judge.py`.

`TwinDependencies` is filled in `serving/twins/host.py` for a server, and in `scenarios/library/volatile/twin.py` for
the library. With an LLM, its `jobs` are `LlmTwinJobs` in `actors/hosting/jobs.py`, its `answerer` is `LlmAnswerer` in
`actors/chatting/job.py`, and its `matcher` is `LlmMatcher` in `actors/representing/judging/llm.py`.
`offline/fallback.py` chooses between those and their stand-ins without an LLM.
"""

import asyncio
from collections.abc import AsyncGenerator, Collection, Sequence
from contextlib import asynccontextmanager, suppress
from copy import replace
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
    """Raised if a person withdraws permission to use a profile entry or post while their twin is writing from it."""


def _drop_reasons(check: TwinVerdicts) -> TwinVerdicts:
    """Return the verdicts without their `reason` sentences, which are private and must not reach a room."""
    return replace(check, verdicts=[replace(verdict, reason="") for verdict in check.verdicts])


def _find_widest_policy(policies: Sequence[DisclosurePolicy], cited: Sequence[Evidence]) -> DisclosurePolicy:
    """Return the disclosure policy under which the twin may share the most profile entries among `cited`.

    Somebody who asks the twin a question may have several projects in common with its person, and each project has one
    of the `policies`. The answer is checked for privacy, and logged, under the project that this picks.
    """
    ids = {evidence.id for evidence in cited}
    return max(policies, key=lambda policy: sum(entry.id in ids for entry in policy.list_sayable()))


class Twin:
    """The agent of one person. It holds what is known about them (`memory`), and lets them correct it (`editor`).

    Its methods come in four groups, in this order:

    - Chatting with its person or a teammate: `reply`.
    - Advising its person: `recommend` on request, and `watch` unasked.
    - Informing teammates and planners (outside programs that plan for a project): `brief` and `answer_inquiry`.
    - Taking part in rooms, where a group decides a question: `write_position`, `judge` and the other methods of
      `parley.ports.Participant`.

    Call `activate` first. Methods may run concurrently, but one sender's messages in a chat session are answered in
    order.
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
        """Load the twin's state from storage, and return the twin, ready for use.

        This takes the twin's lease (the sole right to write its state) for the process named `owner`.
        """
        await self.memory.activate(owner)
        return self

    async def ready(self) -> None:
        """Do nothing. Calling this remotely makes the server load the twin, so that the first real call is fast."""

    async def warm_up(self) -> None:
        """Load and cache the profile's indexes and vectors, so that the first chat message is answered sooner.

        Raises:
            RetrievalError: The vector store is unavailable.
        """
        no_message = RetrievalRequest(text="", session_id="", event_id="", asker=self.person)
        build_request(no_message, Retrieved(), self._fold, self._dependencies.clock.now())
        await self.memory.load_vectors()

    async def reply(self, session_id: str, message_id: str) -> Answer:
        """Answer a chat message that the caller has already stored in the journal, and store the answer.

        The sender's earlier unanswered messages in the session are answered first. A repeated call returns the stored
        answer. `TwinChat.answer` in `actors/chatting/twin_chat.py` writes it.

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
        """Cancel the replies, running or queued, to the messages that the twin's own person sent in a chat session."""
        await self.memory.refresh()
        for message in select(self._fold.state.unanswered.values(), MessageSent):
            if message.event.session_id == session_id and message.event.sender == self.person:
                self._chat.stop(message)

    def _find_oldest_unanswered(self, session_id: str, sender: str) -> StoredEvent[MessageSent]:
        """Return the sender's oldest chat message in this session that has no answer yet. There must be one."""
        unanswered = select(self._fold.state.unanswered.values(), MessageSent)
        in_session = (message for message in unanswered if message.event.session_id == session_id)
        return next(message for message in in_session if message.event.sender == sender)

    async def _answer_and_commit(self, message: StoredEvent[MessageSent]) -> Answer:
        """Answer one chat message, then store the answer and its LLM cost in the journal.

        If the message was a command, such as "forget that", the command's events are stored in the same transaction.
        """
        costs: list[Cost] = []
        with collect_costs(costs):
            stopwatch = Stopwatch()
            search = await self._chat.plan_search(message)
            if search.projects:
                answer, changes = await self._answer_member(message, search, sorted(search.projects), stopwatch)
            else:
                answer, changes = await self._chat.answer(message, search, stopwatch)
        recorded = await self.memory.recorder.report(str(message.id))
        answer = replace(answer, cost=sum(costs, recorded.cost))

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
        """Answer a chat message from a teammate or a planner program, using only what the person shares with them.

        A reply that an LLM wrote is sent only if the twin is sure enough that its person would be content with it. Any
        words of the person that the reply cites are added to the person's disclosure log, their record of what was
        shared with whom. Quotes of other people are not logged, because their authors may withdraw them.

        Args:
            search: The request with which the twin's memory is searched for the message.
            projects: The IDs of the projects that the sender and the person have in common. If the message was sent in
                one of these, the twin uses only what that project may hear.
            stopwatch: Measures the time spent searching.

        Returns:
            The answer, and the events to store with it.
        """
        sent = message.event
        projects = [project for project in projects if project == sent.project] or projects
        policies = [await self.editor.load_policy(project) for project in projects]
        sayable = await select_sayable(policies, sent.content, self.memory.selector, self._similarity, search.cited)

        async def is_sure(reply: Reply) -> bool:
            """Return whether the twin's person would likely be content for the asker to read `reply` and its quotes."""
            text = join_answer(reply.text, [cited.quote for cited in reply.evidence])
            rated = Utterances(
                [text], {"question": sent.content}, [cited.id for cited in reply.evidence], [sent.content]
            )
            return await self._jobs.is_sure(_find_widest_policy(policies, reply.evidence), self.memory.selector, rated)

        answer, changes = await self._chat.answer(message, replace(search, sayable=sayable), stopwatch, is_sure)

        said = [Source(id=cited.id, text=cited.quote) for cited in answer.evidence if cited.whose == "own"]
        widest = _find_widest_policy(policies, answer.evidence)
        asker = None if is_planner_id(sent.sender) else sent.sender
        await self._log_briefing(widest.project, said, asker, program=sent.program, question=sent.content)
        return answer, changes

    async def examine(self, fact: GoldenFact) -> GoldenFactResult:
        """Run a self-test: ask the twin `fact.question`, and report whether it finds and uses the known answer.

        Neither the question nor the answer is stored.
        """
        await self.memory.catch_up()
        return await self._chat.examine(fact, self._fold)

    async def examine_votes(self, question: RoomQuestion) -> list[float]:
        """Run a self-test: predict how the person voted in a past poll, from what the twin knew before the vote.

        Nothing is stored.

        Args:
            question: The poll's question, as it was first asked.

        Returns:
            One score from 0 to 1 for each of the poll's lists of options on which the person showed a preference. The
            score is the share of the twin's top-ranked options that the person also ranked first.

        Raises:
            LlmError: The LLM failed, so nothing was measured.
            VoteError: The twin could not load its state.
        """
        async with self._enter_room(question) as policy:
            return await replay_votes(self._judge, policy.profile, question)

    async def recommend(self, request: RecommendationRequest) -> RecommendationRecord:
        """Rank the request's options for the person, or suggest options if it has none. Store and return the result.

        A repeated request ID returns the stored recommendation.
        """
        return await self._store_recommendation(await self.adviser.recommend(request))

    async def watch(self, request: WatchRequest) -> RecommendationRecord | None:
        """Return a recommendation if recent changes in a project call for the person to act, and otherwise None.

        One LLM call compares the project's decisions in force with the new posts, decisions and profile entries. If
        nothing is new, the LLM is not called. A recommendation is stored, and a repeated request ID returns the stored
        one. `serving/workers/watching.py` calls this in the background.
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
        """Load texts that members have shared with a project, by their journal IDs.

        A text that its author has withdrawn or replaced is missing from the result.
        """
        return await self.memory.retrieval.shared.load_texts(project, ids)

    async def _store_recommendation(self, recommendation: RecommendationRecord) -> RecommendationRecord:
        """Store a recommendation in the journal and return it. If its ID is already stored, return the earlier one."""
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
        """Return a brief: what a project's members may hear about the twin's person, most relevant to `topic` first.

        Teammates and planners (outside programs) use briefs to plan around the person. The brief's statements are added
        to the person's disclosure log, their record of what was shared with whom.

        Args:
            period: If given, the brief also says how many hours the person can work in this period.
            asker: The ID of the person who asks, or None if a program does.
            program: The ID of the planner that asks, or "" if a person does.
            is_quick: If there are too many statements, choose among them by embedding similarity, without an LLM call.
        """
        briefer = await self._load_briefer(project, topic)
        brief = await briefer.write_brief(topic, period, is_quick=is_quick)
        if said := brief.list_sources():
            await self._log_briefing(project, said, asker, program=program)
        return brief

    async def answer_inquiry(self, project: str, question: str, asker: str | None, program: str = "") -> TwinAnswer:
        """Answer a question that a teammate or a program puts to a project's twins, such as "Who can drive?".

        The answer uses only what the person lets that project hear, and the project's decisions. The answer is first
        added to the person's disclosure log, their record of what was shared with whom.

        Args:
            asker: The ID of the person who asks, or None if a program does.
            program: The ID of the program that asks, or "" if a person does.
        """
        briefer = await self._load_briefer(project, question)
        decisions = await self._dependencies.find_decisions(project, question, None)
        answer, read = await briefer.answer_inquiry(Inquiry.build(question, decisions, self.principal.timezone))
        ids = [source.id for source in read]
        await self._log_briefing(
            project, answer.citations, asker, program=program, question=question, answer=answer.labelled_text, read=ids
        )
        return answer

    async def _load_briefer(self, project: str, topic: str) -> Briefer:
        """Build the `Briefer`, which tells a project's members and programs what they may hear about the person.

        It gets the person's current profile, updated from their latest chat messages, and their posts to the project
        about `topic`.
        """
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
        """Record in the person's disclosure log what the twin has told a teammate or a program outside a room.

        Repeated calls for the same project, day, asker and question store only what is new, so a program that asks
        every minute does not flood the log.

        Args:
            said: The profile entries and posts that were revealed, in the wording that the asker got.
            asker: The ID of the person who asked, or None for a `program`.
            program: The ID of the program that asked, or "".
            question: What was asked, or "" for a brief (a summary of the person on a topic).
            answer: The twin's answer to `question`.
            read: The IDs of all entries and posts that the LLM saw when it wrote `answer`. If the person erases any of
                these, the logged answer is erased too.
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
        """Return the twin's opening statement in a room and, in a debate, its confidential note for the mediator.

        The profile entries and posts used for either are first recorded in the person's disclosure log. If the person
        withdraws permission to use one while the twin is writing, the twin starts again, once.

        Raises:
            ServerError: The twin cannot take part now, for example because a store is unavailable.
        """
        with suppress(_JustRestricted):
            return await self._write_opening(question, mode)
        return await self._write_opening(question, mode)

    async def _write_opening(self, question: RoomQuestion, mode: Mode) -> Opening:
        """Make one attempt to write the twin's opening statement in a room, and its confidential note to the mediator.

        The result also says whether messages or files are still waiting to be turned into profile entries. It has a
        hash of the person's limits too, by which the room can later tell that the note is out of date.
        """
        # Ask before the profile is loaded. An import that ends in between would be neither in it nor reported.
        importing = await self.memory.has_waiting_text()
        await self.memory.read_ahead_of_queue()
        async with self._enter_room(question) as policy:
            digest = self._digest_unsaid_limits(policy, question)
            policy.posts = await self.memory.retrieval.shared.search_posts(policy, question.text)
            opening = await self._build_speaker(policy, question).write_position(mode)
        return replace(opening, importing=importing, limits_digest=digest)

    async def write_reply(self, question: RoomQuestion) -> Rejoinder:
        """Return the twin's reply, if any, to another participant in a debate.

        The result may also have profile entries to add to the twin's confidential note for the mediator. All entries
        and posts that were used are first recorded in the person's disclosure log.

        Raises:
            VoteError: The twin cannot take part now, for example because a store is unavailable.
        """
        async with self._enter_room(question) as policy:
            topic = " ".join(message.text for message in question.messages if message.person != self.person)
            policy.posts = await self.memory.retrieval.shared.search_posts(policy, topic)
            return await self._build_speaker(policy, question).write_reply()

    async def judge(self, question: RoomQuestion, draft: DraftToJudge) -> ResponseToDraft:
        """Return the twin's verdicts (ratings and vetoes) on the options in `draft`, for a room's poll or debate.

        The twin judges by private profile entries too, so the room gets the verdicts without their reasons. The reasons
        are stored for the person alone (see `load_explanations`), unless the draft is a mediator's proposal that has
        yet to be cleared of leaks (`draft.may_strike`).

        The person's disclosure log records which profile entries go to the mediator, and which hard limits stood
        against an option.

        Raises:
            ServerError: The twin cannot take part now, for example because a store is unavailable.
        """
        # Hash before judging, so that a limit which arrives meanwhile makes these verdicts count as outdated.
        version = await self.digest_limits()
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
            await self._log_disclosure(replace(self._build_disclosure(question), checked=checked))

        check = replace(_drop_reasons(response.check), limits_version=version, limits_digest=digest)
        settles = check.settles and not await self._must_pause_agreeing()
        return replace(response, check=replace(check, may_speak=policy.mode != "only_vote", settles=settles))

    async def _must_pause_agreeing(self) -> bool:
        """Return whether the twin must pause agreeing to proposals on its person's behalf.

        The person gets a daily digest of the agreements made for them. The pause lasts for as long as a digest older
        than a week is unread.
        """
        before = self._dependencies.clock.now() - MAX_UNREAD_TIME
        return await self._dependencies.has_unread_digest(self.person, before)

    async def preview_verdicts(self, question: RoomQuestion) -> TwinVerdicts:
        """Return the verdicts that the twin would now give on a poll's options, without reasons, and store none."""
        reading = await self.memory.check_reading()
        async with self._enter_room(question) as policy:
            response = await self._give_verdicts(
                policy, question, DraftToJudge(options=tuple(question.options)), reading
            )
        return _drop_reasons(response.check)

    async def _give_verdicts(
        self, policy: DisclosurePolicy, question: RoomQuestion, draft: DraftToJudge, reading: ReadingStatus
    ) -> ResponseToDraft:
        """Judge the options in `draft`, and flag the result if messages or files not yet in the profile may matter.

        This first adds two kinds of evidence to `policy`. One is the person's posts that the twin has cited in the
        room. The other, only in a poll and if the person is a project member, is other members' messages about the
        question.

        Args:
            reading: Whether messages or files are still being turned into profile entries. Get this before loading
                `policy`, or an import that ends in between is neither in the profile nor flagged.
        """
        if not (policy.is_guest or draft.is_proposal):
            policy.conversation = await self.memory.retrieval.shared.search_messages(question)
        if others := [id for id in question.cited if id not in policy.whole.by_id]:
            posts = await self.memory.retrieval.shared.load_posts(question.project, others)
            policy.posts = [Source(id=id, text=text) for id, text in posts.items()]

        response = await self._judge.judge(policy, question, draft)
        has_unread = policy.whole.has_unread or bool(reading.unread)
        check = replace(
            response.check,
            has_unread=has_unread and await self.may_need_unread(question, draft),
            is_reading=reading.is_running,
            awaits_text=reading.is_running and (reading.is_awaited or not reading.is_long),
        )
        return replace(response, check=check)

    async def write_objection(
        self, question: RoomQuestion, proposal: Proposal, entry_ids: Sequence[str]
    ) -> Message | None:
        """Return the twin's public objection to a proposal, or None if it has no argument that the group may hear.

        `entry_ids` are the profile entries that speak against the proposal. The twin uses only these, and skips any
        that the group may not hear. The entries that it cites are first recorded in the person's disclosure log.

        Raises:
            VoteError: The twin cannot take part now, for example because a store is unavailable.
        """
        draft = DraftToJudge(options=(proposal.resolution,))
        async with self._enter_room(question, draft) as policy:  # Selects the same entries as `judge` did.
            return await self._build_speaker(policy, question).write_objection(proposal, entry_ids)

    async def describe_evidence(self, ids: Sequence[str]) -> list[str]:
        """Return a description of the profile entry or appointment with each of these IDs, in order.

        The descriptions are private: show them to nobody but the twin's person.
        """
        profile = await self.memory.profile()
        return [describe_evidence(profile, id) for id in ids]

    async def list_busy_times(self, question: RoomQuestion, period: Period) -> list[Interval]:
        """Return the times in `period` at which the person is certainly busy, without saying why.

        Raises:
            VoteError: The twin cannot take part now, for example because a store is unavailable.
        """
        async with self._enter_room(question) as policy:
            return await asyncio.to_thread(list_busy_times, policy.profile, question, period)

    async def may_need_unread(self, question: RoomQuestion, draft: DraftToJudge | None = None) -> bool:
        """Return whether a room's question is of a kind for which an overlooked limit, such as an allergy, matters.

        Callers ask this when some of the person's messages or files are not in the profile yet. It is True if an option
        has dishes, or if the question may be about food or a place. The options are those of `draft` if that is given,
        and otherwise the question's. A draft without options gives False.
        """
        options = draft.options if draft else question.options
        has_dishes = any(option.facts.dishes for option in options)
        return has_dishes or (bool(options or not draft) and self._jobs.may_have_topic(question))

    async def find_conflicts(self, query: ConflictQuery) -> list[ConflictCause]:
        """List the person's limits, appointments and strong dislikes that newly conflict with an adopted decision.

        `query` describes the decision. Anything that the twin already knew when it voted is left out. Show the result
        only to the person.

        Raises:
            VoteError: The twin could not load its state.
        """
        async with self._enter_room(query.question, DraftToJudge(options=query.options), for_conflicts=True) as policy:
            policy.whole = drop_plain_views(policy.whole)
            return await find_conflicts(self._judge, policy.profile, query)

    async def digest_limits(self) -> str:
        """Return a hash of everything that can make an option impossible for the person.

        If it has changed between the twin's verdicts and the room's closing, the twin must judge again.

        The hash covers hard limits, appointments, booked tasks and costs, and whether any messages or files are not in
        the profile yet. It also covers the projects in which the twin may agree on the person's behalf, so that no room
        closes on a withdrawn permission. The profile is first updated from the person's latest chat messages.
        """
        await self.memory.read_ahead_of_queue()
        reading = await self.memory.check_reading()
        profile = await self.memory.profile()
        stated = digest_stated_limits(profile, self._fold.state.forgotten_answers)
        unread = profile.has_unread, bool(reading.unread), reading.is_running
        duties = [id for id, booking in self._fold.state.bookings.items() if booking.tasks or booking.costs]
        settling = sorted(project for project, mode in self._fold.state.modes.items() if mode == "settle_for_me")
        if settling and await self._must_pause_agreeing():
            settling = []
        return derive_id("all_limits", stated, digest_limits(profile), unread, *duties, *settling).hex

    async def digest_stated_limits(self) -> str:
        """Return a hash of the hard limits and strong dislikes that the person has stated, or "" if there are none.

        Unlike `digest_limits`, it ignores appointments. When it changes, `serving/projection/recounts.py` checks
        adopted decisions for new conflicts.
        """
        return digest_stated_limits(await self.memory.profile(), self._fold.state.forgotten_answers)

    def _digest_unsaid_limits(self, policy: DisclosurePolicy, question: RoomQuestion) -> str:
        """Hash what the person cannot or will not do, such as a budget, except what they have said in this room.

        When this hash changes, the twin's confidential note to the mediator is out of date. The mediator reads the
        room's messages anyway, so a limit stated there needs no new note.
        """
        unsaid = replace(policy.whole, entries=policy.drop_said(policy.whole.entries, question.messages))
        return digest_stated_limits(unsaid, self._fold.state.forgotten_answers)

    async def check_unused(self, question: RoomQuestion, winner: Option) -> list[ProfileEntry]:
        """Return the hard limits that the person marked "do not use", and that a room's winning option may break.

        The twin ignores such limits when it votes, so the person needs this warning about the result.
        """
        async with self._enter_room(question, DraftToJudge(options=(winner,))) as policy:
            return await check_unused(self._judge, policy, question, winner)

    async def load_explanations(self, room: str, hidden: Collection[str] = ()) -> dict[str, str]:
        """Return the one-sentence reason for each of the twin's verdicts in a room, by option ID, for its person only.

        A reason may quote any room message or project post that the twin saw while judging. So the whole result is
        empty if such a post has been withdrawn, or such a message is in `hidden`, the IDs of the room's hidden
        messages.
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
        """Bring the twin's state up to date, and yield the policy that says what it may use and say in a room.

        A `ServerError` in the block, such as a store's outage, becomes a `VoteError`, unless it is an `LlmError`.

        Args:
            question: The room's question.
            draft: The options to be judged, if any. They help to decide which profile entries apply.
            for_conflicts: The caller only looks for conflicts with an adopted decision, which may save an LLM call.
        """
        try:
            await self.memory.refresh()
            with bind_scope(room=question.room):
                yield await self.editor.load_policy(question.project, question, draft, for_conflicts=for_conflicts)
        except LlmError, VoteError:
            raise
        except ServerError as error:
            raise VoteError(f"{self.principal.uid}'s twin cannot vote: {error}", retryable=error.retryable) from error

    async def _load_explained(self, room: str) -> Explained | None:
        """Return the latest stored reasons for the twin's verdicts in a room, or None if there are none.

        The result is also None if the person has told the twin to forget anything since the reasons were stored,
        because a reason may quote what was forgotten.
        """
        await self.memory.catch_up()
        stored = await self._dependencies.journal.read_about(self._stream, Explained, room)
        if stored and stored[-1].version > self._fold.state.forgotten_version:
            return stored[-1].event
        return None

    async def _save_explanations(
        self, question: RoomQuestion, policy: DisclosurePolicy, explanations: dict[str, str]
    ) -> None:
        """Store the one-sentence reason for each of the twin's verdicts in a room. `explanations` are by option ID.

        The IDs of the messages and posts that the twin saw are stored too, since a reason may quote them. Nothing is
        stored if all this is unchanged, or if the person has told the twin to forget anything since `policy` was
        loaded.
        """
        event = Explained(project=question.project, room=question.room, explanations=explanations)
        if explanations:
            event = replace(
                event,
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
        """Build the `Speaker` that writes the twin's messages in a room, and logs their sources with `_log_sources`."""
        log_sources = partial(self._log_sources, policy, question)
        return self._jobs.build_speaker(policy, question, log_sources, self.memory.selector)

    async def _log_sources(self, policy: DisclosurePolicy, question: RoomQuestion, ids: Collection[str]) -> None:
        """Record in the disclosure log that the profile entries and posts with these IDs are about to reach a room.

        If the person later forgets or restricts one of them, this record tells which rooms to withdraw it from.

        Raises:
            VoteError: The person has restricted one of them since `policy` was loaded, so nothing written from them may
                be sent.
        """
        if not ids:
            return

        named = set(ids)
        confidential = {entry.id for entry in policy.profile.entries if entry.audience == "mediator"}
        confidential.update(known.evidence_id for known in policy.profile.busy)
        record = replace(self._build_disclosure(question), named=sorted(named), noted=sorted(named & confidential))
        await self._log_disclosure(record)

        await self.memory.catch_up()
        await self.memory.withdraw_restricted()
        if not self._fold.state.told.covers(record):
            raise _JustRestricted("what it may say has just changed", retryable=True)

    def _build_disclosure(self, question: RoomQuestion) -> DisclosureRecord:
        """Start a record, for the person's disclosure log, of what the twin shares in the room that asks `question`.

        The record's audience is the room's opener and participants, except the person. The caller adds what is shared.
        """
        audience = {*question.participants, question.opened_by or self.person} - {self.person}
        return DisclosureRecord(project=question.project, room=question.room, audience=tuple(sorted(audience)))

    async def _log_disclosure(self, record: DisclosureRecord) -> None:
        """Append a record to the disclosure log, in which the person can see what their twin has shared with whom.

        A record that is already in the log is not stored again, with one exception. If it names profile entries or
        posts, and the person has withdrawn anything since, it is stored anew, because it may share again what was
        withdrawn.
        """
        since = self._fold.state.told.withdrawn_version if record.named else 0
        new = NewEvent(
            stream=self._stream,
            key=f"disclosure:{derive_id('disclosure', record.model_dump_json(), since).hex}",
            occurred_at=self._dependencies.clock.now(),
            event=Disclosed(record=record),
        )
        await self._dependencies.journal.append_batched(new, self.memory.fence)
