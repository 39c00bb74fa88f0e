"""Answer offline with a command, a ranking, a lookup, search results, or what the chat can do."""

from collections.abc import Sequence
from dataclasses import replace

from actors.chat.confirmation import PROFILE_LINK
from actors.chat.interface import AnswerRequest, CommandTarget, Reply, Selection, TextSink
from actors.chat.workspace import ListWaiting, Recommend, join_results
from actors.matching.similarity import SimilarityService
from actors.profile.citations import contains_words
from actors.profile.sentence_types import keep_statements
from actors.profile.voice import apply_style
from memory.retrieval.query import to_first_person
from offline.chat.availability import search_calendar
from offline.chat.choices import find_options
from offline.chat.commands import match_targets, read_command
from offline.chat.decisions import AS_OF_FORM, asks_for_decision, look_up_decisions, search_with_decisions
from offline.chat.greetings import offer_help, strip_greeting
from offline.chat.lookup import ProfileLookup, has_form, simplify_question
from offline.chat.passages import SEARCH_LABEL
from parley.chat import PageLink
from parley.commands import Command
from parley.ports import Embedder, Tool
from parley.text.quotation import split_quotable
from parley.text.words import collect_stems

DONT_KNOW = "I don't know: I found nothing about that."
_USE_THE_PAGE = (
    "For advice, ask “Thai or pizza?” or press “Recommend”. For how I voted, press “Explain a result”. "
    "To open a room, vote or change your profile, use the page."
)
ONLY_SEARCHED = f"Without an LLM I can only search for that. {_USE_THE_PAGE}"
ABILITIES = (
    "Without an LLM I answer plain questions, such as “What do you know about me?”, “Am I free on 16 May?”, "
    f"“What did we decide?” or “What is waiting?”, and only search for the rest. {_USE_THE_PAGE}"
)

_PAGES = (
    PageLink(label="Our projects", fragment="#/projects"),
    PROFILE_LINK,
    PageLink(label="Your inbox", fragment="#/inbox"),
)
_NOT_DECIDED = "I found nothing on that in the decision log."
_MAY_LACK_LIMITS = "I did not understand all that you wrote, so a limit may be missing."
_WAITING_FORMS = ("what is waiting", "what is waiting for me")
_LIMIT_FORMS = ("portrait", "allergies", "food_limits", "limits", "food")  # which an unread sentence might answer
_MAX_QUESTION_CHARS = 500
_MAX_OPTION_WORDS = 3
_CLAUSE_MARKS = (", ", ": ", "; ", "? ", " - ", "(", "\u2013", "\u2014")


class OfflineAnswerGenerator:
    """Answers chat messages without an LLM.

    Needs only the embedder, and still works while that is unavailable.
    """

    def __init__(self, embedder: Embedder) -> None:
        self._similarity = SimilarityService(embedder)

    async def answer(self, request: AnswerRequest, sink: TextSink) -> Reply:
        """Return a command, a lookup or search results. Any text goes to `sink` in one piece."""
        command = read_command(request.command_text)
        if command and not _opens_statement(command, request):
            return Reply(kind="command", command=command)
        reply = await self._compose_reply(request)
        if reply.kind == "unknown" and not request.is_owner:
            reply = Reply(kind="unknown", text=request.not_shared)
        reply = await _add_record(reply, request)
        if reply.text:
            await sink(reply.text)
        return reply

    async def select_targets(
        self, request: AnswerRequest, command: Command, candidates: Sequence[CommandTarget]
    ) -> Selection:
        """Choose what a command applies to by its words."""
        return match_targets(command, candidates)

    async def search(self, request: AnswerRequest) -> Reply | None:
        """Return the entries that the message plainly asks for, or else what resembles it, if anything."""
        query = to_first_person(request.message.strip()[:_MAX_QUESTION_CHARS], [request.profile.name])
        entries = ProfileLookup(request).answer(query)
        if entries and entries.evidence:
            return entries.replace(text=f"{SEARCH_LABEL}\n{entries.text}")
        return await search_everything(query, request, self._similarity)

    async def _compose_reply(self, request: AnswerRequest) -> Reply:
        """Reply to a message that is no command: with help, a ranking, a lookup or search results.

        The reply to a mere statement has no text.
        """
        if text := offer_help(request):
            return Reply(kind="profile", text=text)

        message = strip_greeting(request.message)
        asked, question = _read_question(message, request.profile.name)
        is_statement = request.is_owner and bool(keep_statements(message))

        reply = await _rank_options(asked or message, request) or await self._look_up(question, request)
        if reply:
            is_plain = asks_for_decision(question) or _is_plain(asked or message)
            reply = reply.replace(may_state_more=not is_plain)
            is_statement = is_statement and bool(asked)
        elif (is_statement and not asked) or any(asked in entry.quote for entry in request.recorded):
            return Reply(kind="recorded", is_statement=is_statement)
        else:
            found = await self._search(question, request)
            is_handled = has_form(question, *_LIMIT_FORMS) or (
                has_form(question, "taste", "likes") and _is_plain(asked)
            )
            reply = found.replace(may_state_more=not is_handled)

        if request.profile.has_unread and has_form(question, *_LIMIT_FORMS):
            reply = reply.replace(text=f"{reply.text}\n{_MAY_LACK_LIMITS}", links=(*reply.links, PROFILE_LINK))
        return reply.replace(is_statement=is_statement)

    async def _search(self, question: str, request: AnswerRequest) -> Reply:
        """Reply with search results, or admit that there are none.

        The owner is told that the twin only searched: a request must not seem to have been carried out.
        """
        reply = await search_everything(question, request, self._similarity)
        if reply is None:
            return _admit_no_result(question, request)
        return reply.replace(text=f"{reply.text}\n{ONLY_SEARCHED}") if request.is_owner else reply

    async def _look_up(self, question: str, request: AnswerRequest) -> Reply | None:
        """Answer a question of a known form from the inbox, decision log, profile or calendar, or return None."""
        if simplify_question(question) in _WAITING_FORMS and (reply := await _run_tool(ListWaiting(), request)):
            return reply
        if reply := await look_up_decisions(question, request, self._similarity):
            return reply

        reply = ProfileLookup(request).answer(question)
        if reply is None or reply.kind != "profile":
            return reply
        text = apply_style(reply.text, reply.evidence, request.profile, request.style, opening=not request.history)
        return reply.replace(text=text)


async def _add_record(reply: Reply, request: AnswerRequest) -> Reply:
    """Return a reply with the record of the first standing decision that it cites, since that says why."""
    standing = {found.decision.id: found.decision for found in request.decisions}
    decision = next((standing[cited.id] for cited in reply.evidence if cited.id in standing), None)
    if not (decision and request.tools):
        return reply

    record = await request.tools.read_record(decision.room_id, request)
    if record is None:
        return reply
    return reply.replace(
        text=f"{reply.text}\n\n{record.text}",
        read=[cited.id for cited in record.evidence],
        quoted_rooms=record.quoted_rooms,
    )


def _is_plain(question: str) -> bool:
    """Return whether a question has no room for a remark, unlike "Since nuts make me ill, Thai or pizza?"."""
    has_clauses = any(mark in question.rstrip("?!") for mark in _CLAUSE_MARKS)
    return not has_clauses and all(len(option.split()) <= _MAX_OPTION_WORDS for option in find_options(question))


async def _rank_options(question: str, request: AnswerRequest) -> Reply | None:
    """Answer the owner's choice between named things with the twin's ranking. Return None for anything else."""
    options = find_options(question) if len(question) <= _MAX_QUESTION_CHARS else []
    if not options:
        return None
    return await _run_tool(Recommend(question=question, options=tuple(options)), request)


async def _run_tool(tool: Tool, request: AnswerRequest) -> Reply | None:
    """Reply with the results of one of the owner's tools. Return None if the sender may not use it."""
    if not (request.is_owner and request.tools):
        return None

    looked_up = await request.tools.look_up(tool, request)
    found = join_results("profile", looked_up.results)
    return Reply(
        kind="profile",
        text=found.text,
        evidence=found.evidence,
        links=found.links,
        pick_list=found.pick_list,
        group_question=found.group_question,
    )


def needs_search(message: str, name: str) -> bool:
    """Return whether the offline reply to the owner's message may use search results, which a mere statement does not.

    `name` is the owner's.
    """
    message = strip_greeting(message)
    asked, question = _read_question(message, name)
    is_about_log = asks_for_decision(question) or simplify_question(question).startswith(AS_OF_FORM)
    return bool(asked) or not keep_statements(message) or is_about_log or has_form(question, "portrait")


def _read_question(message: str, name: str) -> tuple[str, str]:
    """Return a message's questions as written, and a query in which the person's `name` becomes the first person.

    The query is made from the questions or, if there are none, from the whole message.
    """
    asked = " ".join(sentence for sentence in split_quotable(message) if not keep_statements(sentence))
    return asked, to_first_person((asked or message)[:_MAX_QUESTION_CHARS], [name])


async def search_everything(query: str, request: AnswerRequest, similarity: SimilarityService) -> Reply | None:
    """Search the decisions, the calendar and the texts. Return None if nothing is close, or the query has no topic."""
    if not collect_stems(query):
        return None
    calendar = search_calendar(query, request)
    if calendar:  # Its file would give the same appointments again.
        files = {coverage.source_file for coverage in request.profile.calendars}
        passages = [passage for passage in request.passages if passage.evidence.source_file not in files]
        request = replace(request, passages=passages)

    decisions, texts = await search_with_decisions(query, request, similarity)
    found = [part for part in (decisions, calendar, texts) if part]
    if not found:
        return None
    return Reply(
        kind="search",
        text="\n".join(part.text for part in found),
        evidence=tuple(evidence for part in found for evidence in part.evidence),
        links=decisions.links if decisions else (),
    )


def _opens_statement(command: Command, request: AnswerRequest) -> bool:
    """Return whether a bare "forget it" only opens a sentence that was recorded, as in "Forget it, I love jazz"."""
    return command.is_bare_forget and any(contains_words(entry.quote, command.quote) for entry in request.recorded)


def _admit_no_result(question: str, request: AnswerRequest) -> Reply:
    """Say that nothing was found, and add what the chat can do, how much the profile holds, and where to go on."""
    if request.decisions and asks_for_decision(question):
        return Reply(kind="unknown", text=_NOT_DECIDED)
    text = f"{DONT_KNOW} {ABILITIES}" if collect_stems(question) else ABILITIES
    counts = f"Entries in your profile: {len(request.profile.current)}. Hard limits: {len(request.profile.limits)}."
    return Reply(kind="unknown", text=f"{text}\n{counts}", links=_PAGES)
