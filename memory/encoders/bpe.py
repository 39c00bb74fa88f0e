"""Counts LLM tokens with tiktoken.

The table is GPT-2's, r50k_base. Later models need fewer tokens, above all outside English, so a limit counted
with this table is safe for them.
"""

from functools import cache

from tiktoken import Encoding
from tiktoken.load import data_gym_to_mergeable_bpe_ranks
from tiktoken_ext.openai_public import r50k_pat_str

from parley.inference.loader import GPT2_VOCABULARY

_GPT2_MERGES_SHA256 = "1ce1664773c50f3e0cc8842619a93edc4624525b728b188a9e0be33b7726adc5"
_GPT2_VOCABULARY_SHA256 = "196139668be63f3b5d6574427317ae82f612a97c5d1cdaf36ed2256dbf636783"


def count_tokens(text: str) -> int:
    """Count the tokens of a text, special ones as ordinary text. There are never more than its UTF-8 bytes."""
    return len(_load_encoding().encode_ordinary(text))


@cache
def _load_encoding() -> Encoding:
    merges, vocabulary = (str(GPT2_VOCABULARY.fetch(file)) for file in ("merges.txt", "vocab.json"))
    ranks = data_gym_to_mergeable_bpe_ranks(merges, vocabulary, _GPT2_MERGES_SHA256, _GPT2_VOCABULARY_SHA256)
    return Encoding("r50k_base", pat_str=r50k_pat_str, mergeable_ranks=ranks, special_tokens={})
