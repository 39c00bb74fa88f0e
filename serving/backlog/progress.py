"""Estimate the time and the LLM cost that an import still needs.

A tier's speed is measured once its first batch is done. Until then, and for the other stages, rules of thumb apply.
"""

from collections.abc import Sequence

from ingestion.extraction.llm import MAX_BATCH_CHARS, MAX_HISTORY_BATCH_CHARS
from memory.backlog.store import Tier, TierCounts
from memory.journal.uploads import FileStatus
from parley.settings import Settings
from serving.llm_connection import ActiveLlm
from serving.rereading.estimate import estimate_request_tokens
from serving.schemas.ingestion import ImportProgress

MIN_LIKELY_CHARS = 100_000
"""Read whatever the share, so that a file just above the threshold for tiers is still read almost completely."""

_OFFLINE_LIKELY_SHARE = 0.1  # The stance model takes 25 ms per sentence.
_TIERS: tuple[Tier, ...] = ("recent", "ranking", "likely", "rest")
_JOURNAL_S_PER_ITEM, _EMBEDDING_S_PER_ITEM = 0.0005, 0.002
_LLM_S_PER_CHAR, _OFFLINE_S_PER_CHAR, _BULK_S_PER_CHAR = 1e-3, 1e-4, 1e-5
_OWN_TEXT_SHARE = 0.3  # of a batch; the remainder is markup and context


def get_likely_share(settings: Settings, *, has_llm: bool) -> float:
    """Return the share of a large import's older text that is read in full, from 0 to 1."""
    return settings.ingestion.llm_share if has_llm else _OFFLINE_LIKELY_SHARE


def estimate_progress(
    file: FileStatus, counts: Sequence[TierCounts], llm: ActiveLlm, upload_chars: int = 0
) -> ImportProgress | None:
    """Return a file's current tier and remaining work, or None unless it is parsed and still being imported.

    Args:
        upload_chars: The unread text of its whole upload. Small files share requests, and so the prompt's tokens.
    """
    if file.state != "reading" or not file.items:
        return None
    has_llm, unjournaled = llm.name is not None, file.items - file.done
    waiting = dict.fromkeys(_TIERS, 0) | {each.tier: each.waiting_chars for each in counts}
    rates = {each.tier: each.seconds_per_char for each in counts}
    unsorted = waiting["ranking"] + file.new_chars * (unjournaled / file.items if counts else 1)
    share = get_likely_share(llm.settings, has_llm=has_llm) if counts else 1
    selected = min(unsorted, max(MIN_LIKELY_CHARS, unsorted * share))
    full_chars = waiting["recent"] + waiting["likely"] + selected
    bulk_chars = waiting["rest"] + unsorted - selected + sum(each.unscored_chars for each in counts)
    full_rate = rates.get("likely") or rates.get("recent") or (_LLM_S_PER_CHAR if has_llm else _OFFLINE_S_PER_CHAR)
    seconds = full_chars * full_rate + bulk_chars * (rates.get("rest") or _BULK_S_PER_CHAR)
    seconds += unjournaled * _JOURNAL_S_PER_ITEM + (unjournaled + file.unprojected) * _EMBEDDING_S_PER_ITEM
    batch_chars = MAX_HISTORY_BATCH_CHARS if counts else MAX_BATCH_CHARS
    read, written = _estimate_share(int(full_chars), upload_chars, batch_chars) if has_llm else (0, 0)
    first_stage = "extraction" if file.new_chars and has_llm and not counts else "journal"
    return ImportProgress(
        tier=first_stage if unjournaled else next((tier for tier in _TIERS if waiting[tier]), "embedding"),
        seconds_left=round(seconds),
        tokens_left=read + written,
        cost_left=(read * llm.prices[0] + written * llm.prices[1]) / 1e6 if llm.prices else None,
    )


def _estimate_share(chars: int, upload_chars: int, batch_chars: int) -> tuple[int, int]:
    """Return one file's part of the input and output tokens of its upload."""
    total = max(chars, upload_chars, 1)
    read, written = estimate_request_tokens([total], int(total * _OWN_TEXT_SHARE), batch_chars)
    return read * chars // total, written * chars // total
