"""Estimate the time and the LLM cost that an import still needs.

The speed of a backlog is measured once its first batch is done. Until then, and for the other stages, rules of thumb
apply.
"""

from ingestion.extraction.llm import MAX_BATCH_CHARS, MAX_HISTORY_BATCH_CHARS
from memory.backlog.store import BacklogSize
from memory.journal.uploads import FileStatus
from parley.cost import Cost
from serving.llm_connection import ActiveLlm
from serving.rereading.estimate import estimate_request_tokens
from serving.schemas.ingestion import ImportProgress

_JOURNAL_S_PER_ITEM, _EMBEDDING_S_PER_ITEM = 0.0005, 0.004
_LLM_S_PER_CHAR, _OFFLINE_S_PER_CHAR = 1e-3, 1e-5
_OWN_TEXT_SHARE = 0.3  # of a batch; the remainder is markup and context


def estimate_progress(
    file: FileStatus, backlog: BacklogSize | None, llm: ActiveLlm, upload_chars: int = 0
) -> ImportProgress | None:
    """Return a file's current stage and remaining work, or None unless it is parsed and still being imported.

    Args:
        backlog: Its messages in the backlog, if it is a large file.
        upload_chars: The unread text of its whole upload. Small files share requests, and so the prompt's tokens.
    """
    if file.state != "reading" or not file.items:
        return None
    has_llm, unjournaled = llm.name is not None, file.items - file.done
    seconds_per_char = _LLM_S_PER_CHAR if has_llm else _OFFLINE_S_PER_CHAR
    if backlog:
        chars = backlog.waiting_chars + file.new_chars * unjournaled // file.items
        seconds_per_char = backlog.seconds_per_char or seconds_per_char
        batch_chars, is_extracting = MAX_HISTORY_BATCH_CHARS, chars > 0 and not unjournaled
    else:
        chars = file.new_chars
        batch_chars, is_extracting = MAX_BATCH_CHARS, chars > 0 and unjournaled > 0 and has_llm
    seconds = chars * seconds_per_char + unjournaled * _JOURNAL_S_PER_ITEM
    seconds += (unjournaled + file.unprojected) * _EMBEDDING_S_PER_ITEM
    read, written = _estimate_share(chars, upload_chars, batch_chars) if has_llm else (0, 0)
    storing_stage = "journal" if unjournaled else "embedding"
    return ImportProgress(
        stage="extraction" if is_extracting else storing_stage,
        seconds_left=round(seconds),
        tokens_left=read + written,
        cost_left=llm.compute_dollars(Cost(tokens_read=round(read), tokens_written=round(written))),
    )


def _estimate_share(chars: int, upload_chars: int, batch_chars: int) -> tuple[int, int]:
    """Return one file's part of the input and output tokens of its upload."""
    total = max(chars, upload_chars, 1)
    read, written = estimate_request_tokens([total], int(total * _OWN_TEXT_SHARE), batch_chars)
    return read * chars // total, written * chars // total
