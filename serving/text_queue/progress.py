"""Estimate the time and the LLM cost of queued text from its length. The ratios are rules of thumb."""

import math
from collections.abc import Collection, Mapping

from ingestion.extraction.grounding import ExtractionResponse
from ingestion.extraction.llm import MAX_BATCH_CHARS, MAX_HISTORY_BATCH_CHARS, SYSTEM_PROMPT
from memory.journal.uploads import FileStatus
from memory.text_queue.store import TextAmount
from parley.cost import Cost
from parley.llm.type_notation import describe_schema
from serving.llm_connection import ActiveLlm
from serving.schemas.ingestion import ImportProgress

_JOURNAL_S_PER_ITEM, _EMBEDDING_S_PER_ITEM = 0.0005, 0.004
_LLM_S_PER_CHAR, _OFFLINE_S_PER_CHAR = 1e-3, 1e-5
_CHARS_PER_TOKEN = 4
_PROFILE_CHARS = 2_000
_OUTPUT_PER_CHAR = 0.15
_OUTPUT_CHARS_PER_REQUEST = 400


def estimate_cost(files: Collection[TextAmount], share: float = 1.0) -> Cost:
    """Return a `share` of the tokens for reading these files together, without thinking and retries."""
    chars = sum(each.chars for each in files)
    batches = (each.chars / (MAX_HISTORY_BATCH_CHARS if each.is_bulk else MAX_BATCH_CHARS) for each in files)
    requests = math.ceil(sum(batches))
    overhead = len(SYSTEM_PROMPT) + len(describe_schema(ExtractionResponse).content) + _PROFILE_CHARS
    read = (chars + requests * overhead) / _CHARS_PER_TOKEN
    written = (chars * _OUTPUT_PER_CHAR + requests * _OUTPUT_CHARS_PER_REQUEST) / _CHARS_PER_TOKEN
    return Cost(tokens_read=int(read * share), tokens_written=int(written * share))


def estimate_progress(file: FileStatus, waiting: Mapping[str, TextAmount], llm: ActiveLlm) -> ImportProgress | None:
    """Return a file's stage and remaining work. None unless it is parsed, unfinished, and not waiting for the LLM.

    Args:
        waiting: All of its person's waiting text, by the SHA-256 of its file.
    """
    if file.state != "reading" or not file.items or file.reason:
        return None
    chars = waiting[file.sha256].chars if file.sha256 in waiting else 0
    unjournaled = file.items - file.done
    seconds = chars * (_LLM_S_PER_CHAR if llm.name else _OFFLINE_S_PER_CHAR) + unjournaled * _JOURNAL_S_PER_ITEM
    seconds += (unjournaled + file.unprojected) * _EMBEDDING_S_PER_ITEM
    cost = Cost()
    if llm.name and chars:
        cost = estimate_cost(waiting.values(), share=chars / sum(each.chars for each in waiting.values()))
    later_stage = "extraction" if chars else "embedding"
    return ImportProgress(
        stage="journal" if unjournaled else later_stage,
        seconds_left=round(seconds),
        tokens_left=cost.tokens,
        cost_left=llm.compute_dollars(cost),
    )
