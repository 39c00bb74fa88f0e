"""Answer one chat message: retrieve, filter by access, generate, run any command, and report changes."""

import asyncio
import logging
from collections import defaultdict
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import datetime
from functools import partial
from uuid import UUID

from actors.chatting.commands import CommandRunner, find_approved, find_picked, make_copy_key
from actors.chatting.confirmation import (
    IMPORT_RUNNING,
    LIMITS_LINK,
    MESSAGE_WAITS,
    NOTHING_RECORDED,
    PART_NOT_READ,
    REST_NOT_RECORDED,
    describe_changes,
    list_changes,
    list_usual,
    offer_correction,
    report_standing,
)
from actors.chatting.decisions import FoundDecision
from actors.chatting.interface import AnswerRequest, Reply, TextSink, discard_text
from actors.chatting.portrait import count_messages
from actors.chatting.request import build_request
from actors.chatting.retrieval import RetrievalRequest, Retrieved
from actors.chatting.stopwatch import Stopwatch
from actors.chatting.tasks import TASK_ACTIONS
from actors.chatting.tool_calls import parse_call
from actors.chatting.toolbox import Toolbox
from actors.chatting.workspace import SearchMemory, join_results
from actors.hosting.dependencies import Principal, TwinDependencies
from actors.knowing.profile.citations import cite_entries
from actors.knowing.profile.fold import ProfileFold
from actors.knowing.profile.golden import GoldenFact, GoldenFactResult
from actors.knowing.profile.memories import as_stored, build_for_mem0, cite_memory
from actors.knowing.profile.unread import build_unread_event
from actors.knowing.retraction import preview_events
from actors.knowing.selection import join_searches
from actors.knowing.twin_memory import TwinMemory
from parley.chat import Answer, ChatToken, GroupQuestion, PageLink, Receipt, ReceiptKind
from parley.commands import Command
from parley.cost import Cost, collect_costs
from parley.errors import LlmOverBudget, LlmUnavailable, RequestError, RetrievalError
from parley.events.chat import ChatTurn, MessageAnswered, MessageSent
from parley.events.twin import Forgotten
from parley.identity import derive_event_id, make_chat_key, make_message_key, new_transaction, parse_planner_projects
from parley.journal import NewEvent, StoredEvent, select
from parley.profile.extraction import ProfileUpdate
from parley.records import Memory
from parley.schedule import DateRange

log = logging.getLogger(__name__)

_MAX_FRESH = 40  # unindexed messages that are added to the evidence
_RECALL_DEPTH = 5  # passages in which a self-test looks for its fact
_STOPPED = "You stopped this answer, so I may not have done what you asked."
_EDITED = "I've dropped the earlier version of this message and what I recorded from it."


def make_answer_channel(person: str, session_id: str, message_id: str) -> str:
    """Return the channel on which an answer is streamed."""
    return f"tokens/{person}/{make_message_key(session_id, message_id)}"


def build_answer_event(message: StoredEvent[MessageSent], answer: Answer, now: datetime) -> NewEvent[MessageAnswered]:
    """Build the event that answers a message."""
    sent = message.event
    event = MessageAnswered(
        project=sent.project, session_id=sent.session_id, message_id=sent.message_id, turn=sent.turn + 1, answer=answer
    )
    key = make_chat_key(sent.session_id, sent.message_id, "twin")
    return NewEvent(stream=message.stream, key=key, occurred_at=max(now, message.occurred_at), event=event)


@dataclass
class _Exchange:
    """A message and its answer so far. Each step of `TwinChat.answer` adds to it.

    Attributes:
        search: The search for the message, which also says what its sender may see.
        found: The results of that search, and the session's earlier turns.
        sink: Streams text to the sender.
        fold: What the twin knows. After a command, it is a copy that already shows the command's effect.
        recorded: What the message has changed in the profile.
        events: What must be committed with the answer.
    """

    message: StoredEvent[MessageSent]
    search: RetrievalRequest
    found: Retrieved
    toolbox: Toolbox
    sink: TextSink
    fold: ProfileFold
    stopwatch: Stopwatch
    recorded: ProfileUpdate = field(default_factory=ProfileUpdate)
    answer: Answer = field(default_factory=lambda: Answer(text=""))
    events: Sequence[NewEvent] = ()

    def report(self, kind: ReceiptKind, part: Answer) -> None:
        """Add what code has to say, as a receipt beside the reply."""
        if part.text:
            part = part.replace(text="", receipts=[*part.receipts, Receipt(kind=kind, text=part.text)])
        self.answer = _join_answers(self.answer, part)


class TwinChat:
    """Answers the chat messages of the twin's owner and of guests. The twin commits what it returns."""

    def __init__(self, principal: Principal, dependencies: TwinDependencies, memory: TwinMemory) -> None:
        self._principal = principal
        self._dependencies = dependencies
        self._memory = memory
        self._retrieval = memory.retrieval
        self._stops: defaultdict[UUID, asyncio.Event] = defaultdict(asyncio.Event)  # by the message's event ID

    def stop(self, message: StoredEvent[MessageSent]) -> None:
        """End the writing of a message's reply, now or when its turn comes. What it states is still recorded."""
        self._stops[message.id].set()

    async def answer(
        self,
        message: StoredEvent[MessageSent],
        search: RetrievalRequest,
        stopwatch: Stopwatch,
        is_sure: Callable[[Reply], Awaitable[bool]] | None = None,
    ) -> tuple[Answer, Sequence[NewEvent]]:
        """Answer a message of the owner or of a guest. The owner's text is streamed on its channel.

        What the message states is recorded after an LLM's answer, and before anything that depends on it.
        Earlier decisions are checked against it in the background, and the inbox tells of a conflict.

        Args:
            search: From `plan_search`. It says what the sender may see.
            stopwatch: Times the retrieval. It was started before the search was planned.
            is_sure: Says whether a guest may have a reply. If not, they get that of a twin that does not know.

        Returns:
            The answer, and the events that must be committed with it.
        """
        is_owner = message.event.sender == self._principal.uid
        was_importing = await self._dependencies.is_importing(self._principal.uid)  # It may end while the LLM writes.
        await self._announce(message.event, "Looking through what I know")
        exchange = await self._gather_evidence(message, search, stopwatch)

        reply = await self._generate_reply(exchange)
        await self._report_retrieval(stopwatch.stop())
        if is_sure and (reply.text or reply.evidence) and not await is_sure(reply):
            unknown = self._build_request(exchange).decline(is_foreign=reply.is_foreign)
            reply = unknown.replace(read=reply.read, quoted_rooms=reply.quoted_rooms)
        exchange.answer = _convert_reply(reply, exchange.found)
        if is_owner and reply.stands_alone:
            self._memory.recorder.note_standalone(str(message.id))
        if reply.is_statement:
            await self._announce(message.event, "Learning from your message")
        exchange.recorded = await self._memory.record_message(message, states_nothing=reply.states_nothing)

        await self._run_button_tool(exchange)
        command = reply.command if is_owner else None
        if command:
            await self._run_command(exchange, command)

        if is_owner:
            exchange.report("recorded", _report_recorded(exchange, is_statement=reply.is_statement))
            exchange.report("offer", offer_correction(exchange.recorded, exchange.fold.profile))
            if reply.leaves_unread:  # An LLM never says so: a sentence on which it fails is set aside.
                _report_unread(exchange)
            if was_importing:
                exchange.report("warning", Answer(text=IMPORT_RUNNING, importing=True))
            exchange.report("warning", report_standing(exchange.recorded, exchange.fold.profile))
        last_words = _find_foreign_words(exchange, reply)
        answer = await self._dependencies.answerer.conclude(exchange.answer, last_words, exchange.sink)
        self._stops.pop(message.id, None)
        return answer, exchange.events

    async def _gather_evidence(
        self, message: StoredEvent[MessageSent], search: RetrievalRequest, stopwatch: Stopwatch
    ) -> _Exchange:
        """Start an exchange with all that its answer may rest on."""
        sent = message.event
        fold = self._memory.fold

        fresh = await self._load_fresh(message)
        found = await self._retrieve(search, fresh)
        found.turns = [turn for turn in found.turns if _precedes(turn, message)]

        if search.cited:
            with suppress(RetrievalError):  # The search has named what is unavailable.
                await self._retrieval.add_cited(search, found)

        toolbox = self._build_toolbox(sent, search, fresh)
        return _Exchange(message, search, found, toolbox, self._build_sink(sent), fold, stopwatch)

    async def _report_retrieval(self, seconds: float) -> None:
        """Log a message's retrieval time, and add it to the server's metrics."""
        log.info("evidence was gathered", extra={"retrieval_ms": round(1000 * seconds, 1)})
        await self._dependencies.count_retrieval(seconds)

    async def _generate_reply(self, exchange: _Exchange) -> Reply:
        """Have the generator answer the message, or recognise its command.

        A button's tool call and a pick from a list need no generator. Their replies are empty, for later steps to fill.
        """
        message = exchange.message
        if message.event.tool:
            return Reply(kind="profile")
        if picked := find_picked(exchange.found.turns, message):
            return Reply(kind="command", command=picked.command, states_nothing=True)
        if approved := find_approved(exchange.found.turns, message):
            return await self._ask_team(message.event, approved)

        await self._announce(message.event, "Thinking")
        return await self._write_until_stopped(exchange)

    async def _ask_team(self, sent: MessageSent, approved: GroupQuestion) -> Reply:
        """Send the question that the owner has read and approved, and reply with the twins' answers as receipts."""
        await self._announce(sent, "Asking the others' twins")
        workspace = await self._dependencies.open_workspace()
        try:
            found = join_results("profile", await workspace.send_inquiry(sent.sender, approved))
        except RequestError as error:
            found = Answer(text=str(error))

        receipts = (Receipt(kind="result", text=found.text), *found.receipts)
        read = tuple(cited.id for cited in found.evidence)
        return Reply(kind="profile", receipts=receipts, evidence=found.evidence, read=read, states_nothing=True)

    async def _write_until_stopped(self, exchange: _Exchange) -> Reply:
        """Return the generator's reply. A stopped one keeps no words, because erasure could not trace their sources."""
        writing = asyncio.create_task(self._dependencies.answerer.answer(self._build_request(exchange), exchange.sink))
        stopping = asyncio.create_task(self._stops[exchange.message.id].wait())
        try:
            await asyncio.wait({writing, stopping}, return_when=asyncio.FIRST_COMPLETED)
        finally:
            writing.cancel()
            stopping.cancel()
            await asyncio.wait({writing, stopping})

        if writing.cancelled():
            return Reply(kind="unanswered", receipts=[Receipt(kind="failure", text=_STOPPED)])
        return writing.result()

    async def _run_button_tool(self, exchange: _Exchange) -> None:
        """If a button sent the message, run the tool that it names and say the result."""
        if call := exchange.message.event.tool:
            tool = parse_call(call.name, call.arguments)
            result = await exchange.toolbox.answer(tool, self._build_request(exchange))
            exchange.answer = exchange.answer.replace(kind=result.kind)
            exchange.report("result", result)

    async def _run_command(self, exchange: _Exchange, command: Command) -> None:
        """Plan the events of a command such as "forget", say what they do, and answer any question beside it."""
        message = exchange.message
        await self._announce(message.event, "Carrying out your request")
        fresh = await self._load_fresh(message)
        runner = CommandRunner(
            command=command,
            request=self._build_request(exchange),
            message=message,
            recorded=exchange.recorded,
            turns=exchange.found.turns,
            fresh=fresh,
            fold=exchange.fold,
            dependencies=self._dependencies,
            retrieval=self._retrieval,
        )

        if picked := find_picked(exchange.found.turns, message):
            result = await runner.apply_picked(picked.keys)
        else:
            result = await runner.run()
        exchange.events = result.events
        exchange.report("command", result.answer)

        # Nothing is committed yet, so the rest of the answer reads a preview.
        exchange.fold, previewed = preview_events(exchange.fold, message, result.events)
        exchange.recorded = _refresh_recorded(exchange.recorded, message, exchange.fold)
        if command.question and not exchange.answer.text:
            fresh += self._build_memories(previewed, before=exchange.fold.position + 1)
            await self._answer_after_command(exchange, command, fresh)

    async def _answer_after_command(self, exchange: _Exchange, command: Command, fresh: Sequence[Memory]) -> None:
        """Answer a question that came with a command, from what the command left and without the earlier turns."""
        search = replace(exchange.search, text=command.question)
        found = await self._retrieve(search, fresh)
        request = build_request(search, found, exchange.fold, self._dependencies.clock.now())

        tools = exchange.toolbox if command.action in TASK_ACTIONS else None  # They would find what is to be forgotten.
        reply = await self._dependencies.answerer.answer(replace(request, history=(), tools=tools), exchange.sink)
        exchange.answer = _join_answers(exchange.answer, _convert_reply(reply, found))

    async def examine(self, fact: GoldenFact, fold: ProfileFold) -> GoldenFactResult:
        """Ask about a known fact as the owner, and report whether it was retrieved and used. Nothing is stored.

        Search results do not count as an answer. Raises LlmUnavailable if the LLM gave none.
        """
        search = RetrievalRequest(fact.question, new_transaction(), "", self._principal.uid, wide=True)
        found = await self._retrieve(search, ())
        request = build_request(search, found, fold, self._dependencies.clock.now())

        costs: list[Cost] = []
        with collect_costs(costs):
            reply = await self._dependencies.answerer.answer(request, discard_text)
        if reply.kind == "unanswered":
            error = LlmOverBudget if any(cost.over_budget for cost in costs) else LlmUnavailable
            reasons = [receipt.text for receipt in reply.receipts if receipt.kind == "failure"]
            raise error(" ".join(["Nothing was measured.", *reasons]))

        passages = [evidence.quote for evidence in found.evidence if fact.from_form or evidence.source != "preference"]
        said = [reply.text, *(evidence.quote for evidence in reply.evidence)]
        is_answer = reply.kind in ("generated", "profile") and bool(reply.evidence)
        cites_own_words = any(evidence.whose == "own" for evidence in reply.evidence)
        return GoldenFactResult(
            fact=fact,
            recalled=any(map(fact.matches, passages[:_RECALL_DEPTH])),
            answered=is_answer and any(map(fact.matches, said)),
            answer=reply.text,
            abstained=not (is_answer and cites_own_words),
        )

    async def plan_search(self, message: StoredEvent[MessageSent]) -> RetrievalRequest:
        """Build the search for a message. A guest's is confined to the projects that they share with the owner."""
        sent = message.event
        projects = None
        if sent.sender != self._principal.uid:
            ours = await self._dependencies.people.get_memberships(self._principal.uid)
            theirs = await self._dependencies.people.get_memberships(sent.sender)
            projects = frozenset(ours & (theirs | parse_planner_projects(sent.sender)))

        search = RetrievalRequest(sent.content, sent.session_id, str(message.id), sent.sender, projects, wide=True)
        return replace(search, cited=await self._retrieval.load_citations(search))

    async def _load_fresh(self, message: StoredEvent[MessageSent]) -> list[Memory]:
        """Return the earlier messages that Mem0 does not have yet, and so cannot find by their meaning."""
        await self._memory.load_backlog()
        return self._build_memories(self._memory.unprojected, before=message.version)

    def _build_memories(self, events: Sequence[StoredEvent], before: int) -> list[Memory]:
        """Build the memories of the messages before a journal version, and of what forgetting left of them."""
        earlier = [stored for stored in select(events, MessageSent, Forgotten) if stored.version < before]
        return [as_stored(self._principal.uid, memory) for memory in build_for_mem0(self._principal.uid, earlier)]

    async def _retrieve(self, search: RetrievalRequest, fresh: Sequence[Memory]) -> Retrieved:
        """Search the stores, and add those of the latest `fresh` memories that the sender may see."""
        stopwatch = Stopwatch()
        found = await self._retrieval.gather(search)
        log.info("the stores were searched", extra={"search_ms": round(1000 * stopwatch.stop(), 1)})

        found.add(cite_memory(memory) for memory in fresh[-_MAX_FRESH:] if search.allows(memory))
        return found

    def _build_toolbox(self, sent: MessageSent, search: RetrievalRequest, fresh: Sequence[Memory]) -> Toolbox:
        """Build the tools for one message. They search with the rights of its sender."""

        async def search_again(tool: SearchMemory) -> AnswerRequest:
            """Run another search with the sender's rights, and return the results as a new request."""
            period = DateRange(*tool.period) if tool.period else None
            new_search = replace(
                search,
                text=tool.query,
                period=period,
                person=tool.person or "",
                written=join_searches(tool.searches),
                passage_chars=2 * search.passage_chars,
            )
            found = await self._retrieve(new_search, () if new_search.is_filtered else fresh)
            return build_request(new_search, found, self._memory.fold, self._dependencies.clock.now())

        async def search_decisions(query: str, as_of: datetime | None) -> list[FoundDecision]:
            """Search the plans of the sender's projects, as they are or were at a time. Best match first."""
            return await self._retrieval.search_decisions(search, query, as_of)

        async def find_chats(name: str) -> AnswerRequest:
            """Return a request with excerpts of the owner's chats with somebody, and their extent as its results."""
            written, excerpts = await self._retrieval.find_chats(name)
            request = build_request(search, excerpts, self._memory.fold, self._dependencies.clock.now())
            return request.add_results(*count_messages(written, request))

        return Toolbox(self._dependencies, search_again, search_decisions, find_chats, partial(self._announce, sent))

    def _build_sink(self, sent: MessageSent) -> TextSink:
        """Return a function that publishes pieces of an answer on the message's channel."""
        return lambda text: self._publish(sent, ChatToken(text=text))

    async def _announce(self, sent: MessageSent, step: str) -> None:
        """Tell the owner which step has begun."""
        await self._publish(sent, ChatToken(step=step))

    async def _publish(self, sent: MessageSent, token: ChatToken) -> None:
        """Send a token to the owner. A guest does not learn where the twin looks, or read words that are not rated."""
        if sent.sender == self._principal.uid:
            channel = make_answer_channel(self._principal.uid, sent.session_id, sent.message_id)
            await self._dependencies.publish(channel, token.model_dump_json())

    def _build_request(self, exchange: _Exchange) -> AnswerRequest:
        """Build the generator's input from what the sender may see. Only the owner's can give rise to a command."""
        request = build_request(exchange.search, exchange.found, exchange.fold, self._dependencies.clock.now())
        request = replace(request, recorded=exchange.recorded, tools=exchange.toolbox, stopwatch=exchange.stopwatch)
        if not request.is_owner:
            return request

        undo_buffer = exchange.fold.state.undo_buffer
        can_undo = undo_buffer is not None and undo_buffer.next_message in (None, str(exchange.message.id))
        record = partial(self._record_early, exchange)
        return replace(request, command_text=exchange.message.event.own_words, can_undo=can_undo, record=record)

    async def _record_early(self, exchange: _Exchange) -> AnswerRequest:
        """Record what the message states while its reply is written, and return the generator's input anew."""
        exchange.recorded = await self._memory.record_message(exchange.message)
        return self._build_request(exchange)


def _find_foreign_words(exchange: _Exchange, reply: Reply) -> str:
    """Return words in the language of the conversation, or nothing if the receipts need no translation."""
    picked = find_picked(exchange.found.turns, exchange.message)
    if picked and picked.command.action != "choose":  # A number shows no language, but the list's translation does.
        return exchange.found.turns[-1].narrow(MessageAnswered).event.answer.text
    return exchange.message.event.content if reply.is_foreign else ""


def _report_unread(exchange: _Exchange) -> None:
    """Say if a message was recorded only in part, and plan the event by which the owner is asked for their limits."""
    if exchange.recorded.entries:
        exchange.report("warning", Answer(text=REST_NOT_RECORDED, links=(LIMITS_LINK,)))
    if not exchange.fold.state.unread.covers_messages:  # One such event stands for all messages.
        exchange.events = [*exchange.events, build_unread_event(exchange.message)]


def _precedes(turn: StoredEvent[ChatTurn], message: StoredEvent[MessageSent]) -> bool:
    """Return whether a turn belongs to the conversation before a message.

    Messages are answered in order, so every answer belongs to an earlier message.
    """
    return turn.event.role == "twin" or turn.version < message.version


def _report_recorded(exchange: _Exchange, *, is_statement: bool) -> Answer:
    """Say what was recorded from the message, or that a statement changed nothing."""
    recorded = exchange.recorded
    sentences = list(describe_changes(recorded, exchange.fold))
    links: list[PageLink] = []

    if recorded.is_waiting:
        sentences.append(MESSAGE_WAITS)
        links.append(LIMITS_LINK)
    if recorded.has_dropped:
        sentences.append(PART_NOT_READ)
        links.append(LIMITS_LINK)
    if is_statement and not sentences:
        sentences.append(NOTHING_RECORDED)
        links.append(LIMITS_LINK)
    if exchange.message.event.is_edit:
        sentences.append(_EDITED)

    profile = exchange.fold.profile
    named = [*recorded.entries, *recorded.ended, *recorded.protected, *list_usual(recorded, profile)]
    return Answer(
        text="\n".join(sentences),
        evidence=cite_entries(named),
        recorded=list_changes(recorded, profile),
        links=tuple(links),
    )


def _refresh_recorded(recorded: ProfileUpdate, message: StoredEvent[MessageSent], fold: ProfileFold) -> ProfileUpdate:
    """Keep the changes that still stand after a command. An entry may have been replaced by its copy."""
    ids = {entry.id for entry in recorded.entries}
    ids |= {str(derive_event_id(message.stream, make_copy_key(message, id))) for id in ids}
    ended = {entry.id for entry in recorded.ended}

    entries = tuple(entry for entry in fold.profile.entries if entry.id in ids)
    return recorded.replace(
        entries=entries,
        ended=[entry for entry in fold.profile.entries if entry.id in ended and entry.superseded_at],
        protected=[entry for entry in recorded.protected if entries and entry.id in fold.statements],
    )


def _convert_reply(reply: Reply, found: Retrieved) -> Answer:
    """Turn a generator's reply into an answer that also names the sources that were read or unavailable.

    A generator sees the session's earlier answers, so whatever was read for those counts as read for this one.
    """
    read = list(reply.read)
    quoted_rooms = dict(reply.quoted_rooms)
    if reply.text or reply.receipts:
        for turn in select(found.turns, MessageAnswered):
            read += turn.event.answer.read
            quoted_rooms |= turn.event.answer.quoted_rooms

    return Answer(
        text=reply.text,
        receipts=reply.receipts,
        kind=reply.kind,
        evidence=reply.evidence,
        read=tuple(dict.fromkeys(read)) if reply.text or reply.receipts else (),
        quoted_rooms=quoted_rooms,
        missing_sources=tuple(dict.fromkeys(found.missing)),
        links=reply.links,
        pick_list=reply.pick_list,
        group_question=reply.group_question,
    )


def _join_answers(first: Answer, second: Answer) -> Answer:
    """Merge two parts of an answer, of which at most one has text. The result has the kind of the first."""
    return Answer(
        text=first.text or second.text,
        receipts=first.receipts + second.receipts,
        kind=first.kind,
        evidence=tuple({evidence.id: evidence for evidence in (*first.evidence, *second.evidence)}.values()),
        missing_sources=tuple(dict.fromkeys(first.missing_sources + second.missing_sources)),
        read=first.read + second.read,
        quoted_rooms=second.quoted_rooms | first.quoted_rooms,
        recorded=first.recorded + second.recorded,
        importing=first.importing or second.importing,
        pick_list=first.pick_list or second.pick_list,
        group_question=first.group_question or second.group_question,
        links=tuple(dict.fromkeys(first.links + second.links)),
    )
