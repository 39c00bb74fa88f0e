"""Builds the stand-ins that take the LLM's place on a server without one.

Each is imported only when it is built, so a server with an LLM loads none.
"""

from actors.chatting.interface import AnswerGenerator
from actors.hosting.jobs import TwinJobs
from actors.representing.judging.request import OptionMatcher
from negotiation.questions.interface import ParsedQuestion, ParseRequest, QuestionParser
from parley.ports import Embedder
from parley.profile.extraction import PreferenceExtractor
from parley.text.words import split_words


def build_extractor() -> PreferenceExtractor:
    """Return the extractor that reads plain statements into profile entries."""
    from offline.extraction.extractor import OfflineExtractor

    return OfflineExtractor()


def build_parser() -> QuestionParser:
    """Return the parser that finds the lists of options in a question."""
    from offline.questions.parser import OfflineQuestionParser

    return OfflineQuestionParser()


def build_matcher() -> OptionMatcher:
    """Return the matcher that rates options by their words."""
    from offline.matching.matcher import OfflineMatcher

    return OfflineMatcher()


def build_answerer(embedder: Embedder) -> AnswerGenerator:
    """Return the answerer that replies in a twin's chat with quotations."""
    from offline.chat.generator import OfflineAnswerGenerator

    return OfflineAnswerGenerator(embedder)


def build_twin_jobs() -> TwinJobs:
    """Return the jobs of a twin that only repeats its person's wordings."""
    from offline.twin.jobs import OfflineTwinJobs

    return OfflineTwinJobs()


def parse_by_rules(request: ParseRequest) -> ParsedQuestion:
    """Parse a question without an LLM, for simulations whose people are numbers. Raises RequestError."""
    from offline.questions.parser import parse_question

    return parse_question(request)


def guess_language(text: str) -> str:
    """Return a text's language without an LLM: a code such as "en", "other", or "" if it is unclear."""
    from offline.text.detect import detect_language

    return detect_language(split_words(text))
