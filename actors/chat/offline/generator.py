"""Answer offline with a command, a profile lookup, search results or "I don't know", in that order."""

from collections.abc import Sequence

from actors.chat.interface import AnswerRequest, Command, CommandTarget, Reply, Selection, TextSink
from actors.chat.offline.commands import match_targets, parse_command, parse_confirmation
from actors.chat.offline.lookup import ProfileLookup
from actors.chat.offline.search import search_passages
from actors.matching.similarity import SimilarityService
from actors.profile.sentence_types import keep_statements
from actors.profile.voice import apply_style
from memory.retrieval.query import to_first_person
from parley.ports import Embedder
from parley.text.quotation import split_quotable

DONT_KNOW = "I don't know: I found nothing about that."

_MAX_QUESTION_CHARS = 500


class OfflineAnswerGenerator:
    """An `AnswerGenerator` that needs only the embedder, and still works while that is unavailable."""

    def __init__(self, embedder: Embedder) -> None:
        self._similarity = SimilarityService(embedder)

    async def answer(self, request: AnswerRequest, sink: TextSink) -> Reply:
        """Return a command, a profile lookup or search results. Any text goes to `sink` in one piece."""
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
        """Select the candidates that have the words of the command's topic, or the most recent ones."""
        return match_targets(request, command, candidates)

    async def _compose_reply(self, request: AnswerRequest) -> Reply:
        message = request.message.strip()
        asked = " ".join(sentence for sentence in split_quotable(message) if not keep_statements(sentence))
        question = to_first_person((asked or message)[:_MAX_QUESTION_CHARS], [request.profile.name])
        is_statement = request.is_owner and bool(keep_statements(message))
        if reply := ProfileLookup(request).answer(question):
            text = reply.text
            if reply.kind == "profile":
                text = apply_style(text, reply.evidence, request.profile, request.style, opening=not request.history)
            return reply.replace(text=text, is_statement=is_statement and bool(asked))
        may_be_query = message[-1:].isalnum() and not request.recorded  # keywords, or a question without its mark
        only_states = (is_statement and not asked) or any(asked in entry.quote for entry in request.recorded)
        if may_be_query or not only_states:
            reply = await search_passages(question, request, self._similarity)
        reply = reply or (Reply(kind="recorded") if only_states else Reply(kind="unknown", text=DONT_KNOW))
        return reply.replace(is_statement=is_statement)
