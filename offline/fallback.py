"""Builds what reads, judges or writes: with the LLM if there is one, or else with this package's stand-in.

Nothing else knows both. Each stand-in is imported in the branch that needs it, so a server with an LLM loads none.
"""

from actors.chatting.interface import AnswerGenerator
from actors.chatting.job import LlmAnswerer
from actors.hosting.jobs import LlmTwinJobs, TwinJobs
from actors.representing.judging.llm import LlmMatcher
from actors.representing.judging.request import OptionMatcher
from ingestion.extraction.job import LlmExtractor
from negotiation.debate.mediator import Mediator
from negotiation.debate.mediator_llm import LlmMediator
from negotiation.questions.interface import ParsedQuestion, ParseRequest, QuestionParser
from negotiation.questions.job import LlmParser
from parley.ports import ChatModel, Embedder
from parley.profile.extraction import PreferenceExtractor
from parley.rooms.debate import Thresholds
from parley.settings.groups import EVIDENCE_TOKENS, RoomSettings
from parley.text.words import split_words


def build_extractor(model: ChatModel | None) -> PreferenceExtractor:
    """Return what reads a person's texts into entries."""
    if model:
        return LlmExtractor(model)
    from offline.extraction.extractor import OfflineExtractor

    return OfflineExtractor()


def build_parser(model: ChatModel | None) -> QuestionParser:
    """Return what turns a question into lists of options."""
    if model:
        return LlmParser(model)
    from offline.questions.parser import OfflineQuestionParser

    return OfflineQuestionParser()


def build_matcher(model: ChatModel | None) -> OptionMatcher:
    """Return what gives a person's verdicts on options."""
    if model:
        return LlmMatcher(model)
    from offline.matching.matcher import OfflineMatcher

    return OfflineMatcher()


def build_mediator(model: ChatModel | None) -> Mediator | None:
    """Return what leads a debate. Nothing stands in for it: without an LLM, every room is a poll."""
    return LlmMediator(model) if model else None


def parse_by_rules(request: ParseRequest) -> ParsedQuestion:
    """Parse a question without an LLM, for simulations whose people are numbers. Raises RequestError."""
    from offline.questions.parser import parse_question

    return parse_question(request)


def guess_language(text: str) -> str:
    """Return a text's language without an LLM: a code such as "en", "other", or "" if it is unclear."""
    from offline.text.detect import detect_language

    return detect_language(split_words(text))


def build_answerer(
    model: ChatModel | None, embedder: Embedder, evidence_tokens: int = EVIDENCE_TOKENS
) -> AnswerGenerator:
    """Return what answers in a twin's chat. An LLM gets about `evidence_tokens` of evidence for each answer."""
    if model:
        return LlmAnswerer(model, evidence_tokens)
    from offline.chat.generator import OfflineAnswerGenerator

    return OfflineAnswerGenerator(embedder)


def build_twin_jobs(model: ChatModel | None, settings: RoomSettings | None = None) -> TwinJobs:
    """Return what speaks, advises and keeps the profile tidy for a twin. The `settings` say how sure it must be."""
    if model:
        rooms = settings or RoomSettings()
        thresholds = Thresholds(post=rooms.sure_to_post, guess=rooms.sure_to_guess, settle=rooms.sure_to_settle)
        return LlmTwinJobs(model, thresholds)
    from offline.twin.jobs import OfflineTwinJobs

    return OfflineTwinJobs()
