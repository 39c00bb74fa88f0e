"""Answer one chat message: retrieve, filter by access, generate, run any command, and report changes."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from functools import partial

from actors.chat.commands import CommandRunner, find_picked, make_copy_key
from actors.chat.confirmation import (
    IMPORT_RUNNING,
    LIMITS_LINK,
    MESSAGE_WAITS,
    NAME_THE_SECRET,
    NO_ENTRY_CHANGED,
    NOTHING_READ,
    NOTHING_RECORDED,
    PROFILE_LINK,
    describe_changes,
    describe_confidential,
    describe_unread,
    list_changes,
    list_usual,
    report_standing,
    warn_of_conflicts,
)
from actors.chat.interface import AnswerRequest, Reply, TextSink, discard_text
from actors.chat.offline.generator import needs_search
from actors.chat.retraction import preview_events
from actors.chat.retrieval import RetrievalRequest, Retrieved
from actors.chat.tool_calls import parse_call
from actors.chat.toolbox import Toolbox
from actors.chat.visibility import build_request
from actors.dependencies import Principal, TwinDependencies
from actors.profile.citations import cite_entries, describe_entry
from actors.profile.corrections import plan_dismissal
from actors.profile.fold import ProfileFold
from actors.profile.golden import GoldenFact, GoldenFactResult
from actors.profile.memories import as_stored, build_memories, cite_memory
from actors.profile.sentence_types import keep_statements
from actors.twin_memory import TwinMemory
from parley.chat import Answer, PageLink
from parley.commands import Command, find_named_secret
from parley.errors import LlmUnavailable
from parley.events.chat import ChatTurn, MessageAnswered, MessageSent
from parley.events.twin import Forgotten
from parley.identity import derive_event_id, make_chat_key, make_message_key, new_transaction, parse_planner_projects
from parley.journal import NewEvent, StoredEvent, select
from parley.profile.entries import ProfileEntry
from parley.profile.extraction import ProfileUpdate
from parley.records import Evidence, Memory
from parley.text.quotation import split_by_author
from parley.text.words import collect_stems, split_words

_MAX_FRESH = 40  # unindexed messages that are added to the evidence
_RECALL_DEPTH = 5  # passages in which a self-test looks for its fact
_PRECAUTION = "To be safe, I have made your previous message private"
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


class TwinChat:
    """Answers messages. The twin commits what it returns."""

    def __init__(self, principal: Principal, dependencies: TwinDependencies, memory: TwinMemory) -> None:
        self._principal = principal
        self._dependencies = dependencies
        self._memory = memory
        self._retrieval = memory.retrieval

    async def answer(self, message: StoredEvent[MessageSent]) -> tuple[Answer, Sequence[NewEvent]]:
        """Answer a message of the owner or of a guest, and stream the text on its channel.

        What the message states is recorded after an LLM's answer, and before anything that depends on it.

        Returns:
            The answer, and the events that must be committed with it.
        """
        event = message.event
        fold = self._memory.fold
        record = partial(self._memory.record_message, message)
        channel = make_answer_channel(self._principal.uid, event.session_id, event.message_id)
        sink = partial(self._dependencies.publish, channel)
        was_importing = await self._dependencies.is_importing(self._principal.uid)  # It may end while the LLM writes.
        search = await self._plan_search(message)
        is_owner = event.sender == self._principal.uid
        if self._dependencies.model or event.tool or not is_owner or needs_search(event.content, fold.name):
            fresh = await self._load_fresh(message)
            found = await self._retrieve(search, fresh)
        else:
            fresh = list[Memory]()
            found = Retrieved(turns=await self._retrieval.load_turns(search))
        turns = found.turns = [turn for turn in found.turns if _precedes(turn, message)]
        search_again = partial(self._search_again, search, fresh, fold)
        search_log = partial(self._retrieval.search_decisions, search)
        toolbox = Toolbox(self._dependencies, search_again, search_log)
        build = partial(self._build_request, message, search, found, toolbox)
        picked = find_picked(turns, message)
        if event.tool:
            reply = Reply(kind="profile")
        elif picked:
            reply = Reply(kind="command", command=picked[0], states_nothing=True)
        else:
            known = await record() if self._dependencies.model is None else ProfileUpdate()
            reply = await self._dependencies.answerer.answer(build(known), sink)
        recorded = await record(states_nothing=reply.states_nothing)
        answer = _convert_reply(reply, found)
        new_events = list[NewEvent]()
        stated = recorded.entries
        if event.tool:
            tool = parse_call(event.tool.name, event.tool.arguments)
            result = await toolbox.answer(tool, build(recorded))
            answer = await _append(answer.replace(kind=result.kind), result, sink)
        command = _find_command(reply, message) if is_owner else None
        if command:
            fresh = await self._load_fresh(message)
            runner = CommandRunner(
                command, build(recorded), message, recorded, turns, fresh, fold, self._dependencies, self._retrieval
            )
            result, new_events = await (runner.apply_picked(picked[1]) if picked else runner.run())
            answer = await _append(answer, result, sink)
            fold, events = preview_events(fold, message, new_events)
            recorded = _refresh_recorded(recorded, message, fold)
            if command.question:
                fresh += self._build_memories(events, fold.position + 1)
                answer = _join_answers(
                    answer, await self._ask(replace(search, text=command.question), fresh, fold, sink)
                )
        elif recorded.unread and _only_asks_about_known(event.content, recorded, fold):
            new_events = plan_dismissal(
                fold, [each.id for each in recorded.unread], str(message.id), message.occurred_at
            )
            recorded = recorded.replace(unread=())
        if is_owner:
            hidden = _find_newly_confidential(message, turns, fold, reported=answer.evidence if command else ())
            is_statement = reply.is_statement and not (command or hidden)
            report = await self._report_changes(message, recorded, fold, is_statement=is_statement)
            answer = await _append(answer, report, sink)
            answer = await _append(answer, _report_precaution(hidden, fold, has_command=command is not None), sink)
            if was_importing:
                answer = await _append(answer, Answer(text=IMPORT_RUNNING, importing=True), sink)
            standing = [entry for entry in stated if entry.value in (each.value for each in recorded.entries)]
            answer = await _append(
                answer, await warn_of_conflicts(self._principal.uid, standing, self._dependencies), sink
            )
            answer = await _append(answer, report_standing(recorded, fold.profile), sink)
        return answer, new_events

    def _build_request(
        self,
        message: StoredEvent[MessageSent],
        search: RetrievalRequest,
        found: Retrieved,
        toolbox: Toolbox,
        recorded: ProfileUpdate,
    ) -> AnswerRequest:
        fold = self._memory.fold
        request = build_request(search, found, fold, self._dependencies.clock.now())
        request = replace(request, recorded=recorded.entries, tools=toolbox)
        if not request.is_owner:
            return request
        can_undo = fold.state.undo_buffer is not None and fold.state.undo_buffer.next_message in (None, str(message.id))
        return replace(request, command_text=_keep_own_words(message), can_undo=can_undo)

    async def examine(self, fact: GoldenFact, fold: ProfileFold) -> GoldenFactResult:
        """Ask a golden question as the owner, without storing anything.

        Search results do not count as an answer. Raises LlmUnavailable if the LLM gave none.
        """
        search = RetrievalRequest(
            fact.question, new_transaction(), "", self._principal.uid, wide=self._dependencies.model is not None
        )
        found = await self._retrieval.gather(search)
        request = build_request(search, found, fold, self._dependencies.clock.now())
        reply = await self._dependencies.answerer.answer(request, discard_text)
        if reply.kind == "unanswered":
            raise LlmUnavailable("The LLM did not answer, or its budget is spent, so nothing was measured.")
        passages = [x.quote for x in found.evidence if fact.from_form or x.source != "preference"][:_RECALL_DEPTH]
        is_answer = reply.kind in ("generated", "profile") and bool(reply.evidence)
        return GoldenFactResult(
            fact=fact,
            recalled=any(map(fact.matches, passages)),
            answered=is_answer and any(map(fact.matches, [reply.text, *(each.quote for each in reply.evidence)])),
            answer=reply.text,
            abstained=not (is_answer and any(each.whose == "own" for each in reply.evidence)),
        )

    async def _ask(
        self, search: RetrievalRequest, fresh: Sequence[Memory], fold: ProfileFold, sink: TextSink
    ) -> Answer:
        """Answer a question that came with a command, from what the command left."""
        found = await self._retrieve(search, fresh)
        request = replace(build_request(search, found, fold, self._dependencies.clock.now()), history=())
        await sink(" ")
        return _convert_reply(await self._dependencies.answerer.answer(request, sink), found)

    async def _search_again(
        self, search: RetrievalRequest, fresh: Sequence[Memory], fold: ProfileFold, query: str
    ) -> AnswerRequest:
        search = replace(search, text=query)
        return build_request(search, await self._retrieve(search, fresh), fold, self._dependencies.clock.now())

    async def _plan_search(self, message: StoredEvent[MessageSent]) -> RetrievalRequest:
        event = message.event
        people = self._dependencies.people
        sender = event.sender
        projects = None
        if sender != self._principal.uid:
            ours = await people.get_memberships(self._principal.uid)
            theirs = await people.get_memberships(sender)
            projects = frozenset(ours & (theirs | parse_planner_projects(sender)))
        wide = self._dependencies.model is not None
        return RetrievalRequest(event.content, event.session_id, str(message.id), sender, projects, wide)

    async def _retrieve(self, search: RetrievalRequest, fresh: Sequence[Memory]) -> Retrieved:
        found = await self._retrieval.gather(search)
        found.add(map(cite_memory, filter(search.allows, fresh[-_MAX_FRESH:])))
        return found

    async def _load_fresh(self, message: StoredEvent[MessageSent]) -> list[Memory]:
        """Index the imports that the projections do not have yet, and return the earlier messages that they lack."""
        await self._memory.index_backlog()
        return self._build_memories(self._memory.unprojected, message.version)

    def _build_memories(self, events: Sequence[StoredEvent], before: int) -> list[Memory]:
        """Build the memories of the messages before a journal version, and of what forgetting left of them."""
        messages = [each for each in select(events, MessageSent, Forgotten) if each.version < before]
        return [as_stored(self._principal.uid, memory) for memory in build_memories(self._principal.uid, messages)]

    async def _report_changes(
        self, message: StoredEvent[MessageSent], recorded: ProfileUpdate, fold: ProfileFold, *, is_statement: bool
    ) -> Answer:
        sentences = list(describe_changes(recorded, fold))
        links = list[PageLink]()
        if recorded.is_waiting:
            sentences.append(MESSAGE_WAITS)
            links.append(LIMITS_LINK)
        if recorded.unread:
            if is_statement and not sentences:  # It may have been a request, such as for secrecy.
                sentences.append(NO_ENTRY_CHANGED)
            sentences.append(describe_unread(recorded.unread))
            links.append(PROFILE_LINK)
        if is_statement and not sentences:
            is_offline = self._dependencies.model is None
            sentences.append(NOTHING_READ if is_offline else NOTHING_RECORDED)
            links.append(LIMITS_LINK)
        if message.event.is_edit:
            sentences.append(_EDITED)
        named = [*recorded.entries, *recorded.ended, *recorded.protected, *list_usual(recorded, fold.profile)]
        return Answer(
            text=" ".join(sentences),
            evidence=cite_entries(named),
            recorded=list_changes(recorded, fold.profile),
            links=tuple(links),
        )


def _find_command(reply: Reply, message: StoredEvent[MessageSent]) -> Command | None:
    """Return the owner's command. A request for secrecy that the privacy filter found stands if an LLM misses it."""
    if not (words := _keep_own_words(message)):
        return None
    if reply.command is None and (message.event.private or reply.kind == "unanswered"):
        return find_named_secret(words)
    return reply.command


def _only_asks_about_known(message: str, recorded: ProfileUpdate, fold: ProfileFold) -> bool:
    """A request such as "Remind me what I'm allergic to" states no limit, if a known one has all but its first word."""
    topic = collect_stems(" ".join(word for word in split_words(message)[1:] if "'" not in word))
    if keep_statements(message) or not topic:
        return False
    known = [describe_entry(entry, fold.profile) for entry in fold.profile.limits]
    known += [each.quote for each in fold.profile.unread if each not in recorded.unread]
    return any(topic <= collect_stems(text) for text in known)


def _precedes(turn: StoredEvent[ChatTurn], message: StoredEvent[MessageSent]) -> bool:
    """Messages are answered in order, so every answer belongs to an earlier message."""
    return turn.event.role == "twin" or turn.version < message.version


def _keep_own_words(message: StoredEvent[MessageSent]) -> str:
    """Leave out pasted text, and a button's label, which may repeat what others wrote."""
    parts = split_by_author(message.event.content, 0, message.event.pasted)
    return "" if message.event.tool else "\n".join(text for text, _, _, is_own in parts if is_own)


def _find_newly_confidential(
    message: StoredEvent[MessageSent],
    turns: Sequence[StoredEvent[ChatTurn]],
    fold: ProfileFold,
    reported: Sequence[Evidence],
) -> list[ProfileEntry]:
    """Return the previous message's entries if the privacy filter has made them confidential because of this one."""
    if not message.event.requests_secrecy:
        return []
    previous = [turn.occurred_at for turn in turns if turn.event.role == "person"][-1:]
    known = {each.id for each in reported}
    return [
        entry
        for entry in fold.profile.current
        if entry.confidential and entry.stated_at in previous and entry.id not in known
    ]


def _report_precaution(hidden: Sequence[ProfileEntry], fold: ProfileFold, *, has_command: bool) -> Answer:
    """The privacy filter cannot tell what a request is about, so its effect is not worded as what was asked for."""
    if not hidden:
        return Answer(text="")
    text = describe_confidential(hidden, fold, _PRECAUTION)
    return Answer(text=text if has_command else f"{text} {NAME_THE_SECRET}", evidence=cite_entries(hidden))


def _refresh_recorded(recorded: ProfileUpdate, message: StoredEvent[MessageSent], fold: ProfileFold) -> ProfileUpdate:
    """Keep the changes that still stand after a command. An entry may have been replaced by its copy."""
    ids = {each.id for each in (*recorded.entries, *recorded.unread)}
    ids |= {str(derive_event_id(message.stream, make_copy_key(message, id))) for id in ids}
    ended = {entry.id for entry in recorded.ended}
    entries = tuple(entry for entry in fold.profile.entries if entry.id in ids)
    return recorded.replace(
        entries=entries,
        unread=[each for each in fold.profile.unread if each.id in ids],
        ended=[entry for entry in fold.profile.entries if entry.id in ended and entry.superseded_at],
        protected=[entry for entry in recorded.protected if entries and entry.id in fold.statements],
    )


def _convert_reply(reply: Reply, found: Retrieved) -> Answer:
    """An LLM also reads the session's earlier answers, and so whatever they may repeat."""
    earlier = [id for turn in select(found.turns, MessageAnswered) for id in turn.event.answer.read]
    return Answer(
        text=reply.text,
        kind=reply.kind,
        evidence=reply.evidence,
        read=tuple(dict.fromkeys([*earlier, *reply.read])) if reply.text else (),
        missing_sources=tuple(dict.fromkeys(found.missing)),
        links=reply.links,
        pick_list=reply.pick_list,
    )


def _choose_separator(text: str) -> str:
    """What follows a list starts a new line. What follows a question starts a paragraph, so that it is not buried."""
    if text.endswith("?"):
        return "\n\n"
    return "\n" if "\n" in text else " " if text else ""


async def _append(answer: Answer, part: Answer, sink: TextSink) -> Answer:
    if part.text:
        await sink(_choose_separator(answer.text) + part.text)
    return _join_answers(answer, part)


def _join_answers(first: Answer, second: Answer) -> Answer:
    return Answer(
        text=(first.text + _choose_separator(first.text) + second.text).strip(),
        kind=first.kind,
        evidence=tuple({each.id: each for each in (*first.evidence, *second.evidence)}.values()),
        missing_sources=tuple(dict.fromkeys(first.missing_sources + second.missing_sources)),
        read=first.read + second.read,
        recorded=first.recorded + second.recorded,
        importing=first.importing or second.importing,
        pick_list=first.pick_list or second.pick_list,
        links=tuple(dict.fromkeys(first.links + second.links)),
    )
