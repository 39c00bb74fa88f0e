"""Estimate the tokens of reading files again, from the length of their text. The ratios are rules of thumb."""

import math
from collections.abc import Sequence

from ingestion.extraction.llm import MAX_BATCH_CHARS, SYSTEM_PROMPT
from ingestion.extraction.schema import ExtractionResponse
from memory.llm.rereading import OfflineFile
from parley.llm.type_notation import describe_schema

_CHARS_PER_TOKEN = 4
_CONTEXT_CHARS_PER_ITEM = 150  # Its markup, and the messages that it replies to.
_PROFILE_CHARS = 2_000
_OUTPUT_PER_TEXT_CHAR = 0.5
_OUTPUT_CHARS_PER_REQUEST = 400


def estimate_tokens(files: Sequence[OfflineFile]) -> tuple[int, int]:
    """Return the expected input and output tokens for the unread text, without reasoning and retries."""
    sizes = [file.unread_chars + file.unread_items * _CONTEXT_CHARS_PER_ITEM for file in files]
    return estimate_request_tokens(sizes, sum(file.unread_chars for file in files))


def estimate_request_tokens(
    sizes: Sequence[int], own_chars: int, batch_chars: int = MAX_BATCH_CHARS
) -> tuple[int, int]:
    """Return the input and output tokens for files of `sizes` characters, of which the person wrote `own_chars`.

    Args:
        batch_chars: The most characters of text in one LLM request.
    """
    requests = sum(math.ceil(size / batch_chars) for size in sizes)
    overhead = len(SYSTEM_PROMPT) + len(describe_schema(ExtractionResponse).content) + _PROFILE_CHARS
    output = own_chars * _OUTPUT_PER_TEXT_CHAR + requests * _OUTPUT_CHARS_PER_REQUEST
    return (sum(sizes) + requests * overhead) // _CHARS_PER_TOKEN, int(output) // _CHARS_PER_TOKEN
