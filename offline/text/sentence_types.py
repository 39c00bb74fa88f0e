# ruff: noqa: E501  patterns are read as one line
"""Separate statements from questions and requests, which say nothing about their author or style."""

import re
from functools import lru_cache

from parley.text.sentences import QUESTION_MARKS, split_sentences

_REQUEST = re.compile(
    r"\W*(?:please )?(?:tell me|describe|sum (?:me )?up|summari[sz]e|introduce me|remind me (?:wh|how)\w*|beschreib\w*|erzähl\w* mir)\b[^:]*$",
    re.IGNORECASE,
)
_UNMARKED_QUESTION = re.compile(
    r"\W*(?:was \w+ (?:ich|du|wir|ihr)\b|\w+st du |(?:what|which|who|how|why|where|when|wer|wie|wo|wann|warum|welche\w*)(?:'?s)? (?!(?:i|we|an?|ich|wir)\b)|(?:do|did|am|have|can|should) (?:i|we|you) |(?:is|are) (?:there|my) |are (?:you|we) |(?:could|would|will) you |gibt es )[^.!]*$",
    re.IGNORECASE,
)

_TASK_REQUEST = re.compile(
    r"\W*(?:(?:please|pls|bitte|now|ok|hey),? )*"
    r"(?:(?:find|show|give|get|book|pick|plan|list|name|write|recommend|suggest|search for|look for|look up) (?:me|us|an?|some|my)|help (?:me|us)|"
    r"(?:such|find|zeig|gib|nenn|buch|empfiehl|schlag|hilf)e? (?:mir|uns))\b(?!.*\b(?:any ?(?:day|time)|and i(?:'m| am))\b)"
    r".*?(?=\b(?:i|we|ich|wir)\b|[:;]|$)",
    re.IGNORECASE | re.DOTALL,
)


def is_question_sentence(sentence: str) -> bool:
    """Return whether a sentence is a question. English and German ones need no question mark."""
    return (
        sentence.rstrip().rstrip("!").endswith(QUESTION_MARKS) or _UNMARKED_QUESTION.match(sentence.strip()) is not None
    )


@lru_cache(maxsize=20_000)
def keep_statements(message: str) -> str:
    """Remove the questions and requests from a chat message. The result may be empty."""
    sentences = [message[start:end] for start, end in split_sentences(message, 0, len(message))]
    kept = [
        sentence
        for sentence in sentences
        if not (is_question_sentence(sentence) or _REQUEST.match(sentence) or _match_task_request(sentence) == sentence)
    ]
    return message if kept == sentences else " ".join(kept)


def _match_task_request(sentence: str) -> str:
    """Return an opening request such as "Find me a pub", up to any first-person clause, or "".

    "Give me a pub any day" is a preference, not a request.
    """
    found = _TASK_REQUEST.match(sentence)
    return found[0] if found else ""
