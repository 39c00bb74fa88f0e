"""Answer offline with a command, a profile lookup, search results, the nearest tool, or what the chat can do."""

import logging
from collections.abc import Sequence

from actors.chat.interface import AnswerRequest, Command, CommandTarget, Reply, Selection, TextSink, ToolRunner
from actors.chat.offline.commands import match_targets, parse_command, parse_confirmation
from actors.chat.offline.decisions import asks_for_decision, look_up_decisions, search_with_decisions
from actors.chat.offline.lookup import ProfileLookup, asks_about_profile
from actors.chat.offline.offers import ABILITIES, fill_tool, mask_subject, rescore_room_abilities, score_abilities
from actors.chat.tool_schemas import WRITING_TOOLS
from actors.matching.similarity import SimilarityService
from actors.profile.sentence_types import keep_statements
from actors.profile.voice import apply_style
from memory.retrieval.query import to_first_person
from parley.answers import Action
from parley.errors import RetrievalError
from parley.ports import Embedder
from parley.text.quotation import split_quotable
from parley.text.words import measure_overlap

log = logging.getLogger(__name__)

DONT_KNOW = "I don't know: I found nothing about that."

_NOT_DECIDED = "I found nothing on that in the decision log."
_MAX_QUESTION_CHARS = 500
_MAX_REQUEST_CHARS = 200
_NEAR, _CLOSE = 0.33, 0.5  # cosines with a description
_SECRECY_MARGIN = 0.1
_MIN_SHARED_WORDS = 0.5  # of a question, in a search result that may answer it
_COMMANDS: tuple[Action, ...] = ("keep_private", "share", "do_not_use", "forget")


class OfflineAnswerGenerator:
    """An `AnswerGenerator` that needs only the embedder, and still works while that is unavailable."""

    def __init__(self, embedder: Embedder) -> None:
        self._similarity = SimilarityService(embedder)

    async def answer(self, request: AnswerRequest, sink: TextSink) -> Reply:
        """Return a command, a profile lookup, search results or an offer. Any text goes to `sink` in one piece."""
        if confirmation := parse_confirmation(request):
            return Reply(kind="command", tool=confirmation)
        if command := parse_command(request):
            return Reply(kind="command", command=command)
        reply = await self._compose_reply(request)
        if reply.kind == "unknown" and not request.is_owner:
            reply = Reply(kind="unknown", text=request.not_shared)
        if reply.text:
            await sink(reply.text)
        return reply

    async def select_targets(
        self, request: AnswerRequest, command: Command, candidates: Sequence[CommandTarget]
    ) -> Selection:
        """Select a command's likeliest targets."""
        return await match_targets(command, candidates, self._similarity)

    async def _compose_reply(self, request: AnswerRequest) -> Reply:
        message = request.message.strip()
        asked = " ".join(sentence for sentence in split_quotable(message) if not keep_statements(sentence))
        question = to_first_person((asked or message)[:_MAX_QUESTION_CHARS], [request.profile.name])
        is_statement = request.is_owner and bool(keep_statements(message))
        reply = await look_up_decisions(question, request, self._similarity)
        if reply:
            return reply.replace(is_statement=is_statement and bool(asked))
        if reply := ProfileLookup(request).answer(question):
            text = reply.text
            if reply.kind == "profile":
                text = apply_style(text, reply.evidence, request.profile, request.style, opening=not request.history)
            return reply.replace(text=text, is_statement=is_statement and bool(asked))
        may_be_query = message[-1:].isalnum() and not request.recorded  # keywords, or a question without its mark
        only_states = (is_statement and not asked) or any(asked in entry.quote for entry in request.recorded)
        if may_be_query or not only_states:
            reply = await search_with_decisions(question, request, self._similarity)
        reply = reply or (Reply(kind="recorded") if only_states else Reply(kind="unknown", text=DONT_KNOW))
        reply = reply.replace(is_statement=is_statement)
        if request.decisions and asks_for_decision(question):
            return reply.replace(text=_NOT_DECIDED) if reply.kind == "unknown" else reply
        if asks_about_profile(question):
            return reply
        if request.tools and _may_be_request(request):
            try:
                reply = await self._add_offer(reply, request, request.tools)
            except RetrievalError as error:
                log.warning("the reply offers no tool: %s", error)
        if reply.kind == "unknown" and request.command_text and request.tools:
            return reply.replace(text=f"{reply.text} {ABILITIES}")
        return reply

    async def _add_offer(self, reply: Reply, request: AnswerRequest, tools: ToolRunner) -> Reply:
        """A close tool replaces a reply that is beside the point. Otherwise it is offered with the reply."""
        message = request.command_text.strip()
        known = [f"{each.value.type} {each.quote}" for each in request.profile.current if each not in request.recorded]
        scores = await score_abilities(message, mask_subject(message, known), self._similarity)
        scores |= await rescore_room_abilities(scores, request, tools, self._similarity)
        if scores["share"] - scores["keep_private"] < _SECRECY_MARGIN:  # Embeddings hardly see a negation.
            scores["keep_private"] = max(scores["keep_private"], scores.pop("share"))
        name = max(scores, key=scores.__getitem__)
        is_close = scores[name] >= _CLOSE
        if scores[name] < _NEAR:
            return reply
        if name == "help" and is_close:
            return Reply(kind="profile", text=ABILITIES)
        if name in _COMMANDS and is_close and (name == "keep_private" or not request.recorded):
            return Reply(kind="command", command=Command(action=name, quote=message, topic=message), is_guess=True)
        may_be_answered = any(measure_overlap(message, each.quote) >= _MIN_SHARED_WORDS for each in reply.evidence)
        if (reply.is_statement or may_be_answered) and not is_close and name in ("check_calendar", "recommend"):
            return reply  # Any remark on a day or a dish is near these.
        tool = await fill_tool(name, request, tools, self._similarity)
        if tool is None or (reply.is_statement and request.recorded and not isinstance(tool, WRITING_TOOLS)):
            return reply
        if may_be_answered or (reply.kind != "unknown" and not is_close):
            return reply.replace(tool=tool, is_guess=True, is_statement=False)
        return Reply(kind="command", tool=tool, is_guess=True)


def _may_be_request(request: AnswerRequest) -> bool:
    """A request is one short line of the owner's own words. Nothing told in confidence is put into a tool."""
    text = request.command_text.strip()
    is_plain = text == request.message.strip() and "\n" not in text and len(text) <= _MAX_REQUEST_CHARS
    return is_plain and len(list(split_quotable(text))) == 1 and not any(each.confidential for each in request.recorded)
