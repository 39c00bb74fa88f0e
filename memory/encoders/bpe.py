"""Counts LLM tokens with tiktoken.

The default table is GPT-2's, r50k_base. Later models need fewer tokens, above all outside English, so a limit counted
with this table is safe for them.
"""

from base64 import b64decode
from functools import lru_cache
from pathlib import Path

from tiktoken import Encoding
from tiktoken.load import data_gym_to_mergeable_bpe_ranks
from tiktoken_ext.openai_public import r50k_pat_str

from parley.inference.loader import GPT2_VOCABULARY

O200K_FILE = "fb374d419588a4632f3f557e76b4b70aebbca790"  # the name of o200k_base in tiktoken's cache

_GPT2_MERGES_SHA256 = "1ce1664773c50f3e0cc8842619a93edc4624525b728b188a9e0be33b7726adc5"
_GPT2_VOCABULARY_SHA256 = "196139668be63f3b5d6574427317ae82f612a97c5d1cdaf36ed2256dbf636783"
_O200K_PATTERN = "|".join(
    (
        r"[^\r\n\p{L}\p{N}]?[\p{Lu}\p{Lt}\p{Lm}\p{Lo}\p{M}]*[\p{Ll}\p{Lm}\p{Lo}\p{M}]+(?i:'s|'t|'re|'ve|'m|'ll|'d)?",
        r"[^\r\n\p{L}\p{N}]?[\p{Lu}\p{Lt}\p{Lm}\p{Lo}\p{M}]+[\p{Ll}\p{Lm}\p{Lo}\p{M}]*(?i:'s|'t|'re|'ve|'m|'ll|'d)?",
        r"\p{N}{1,3}",
        r" ?[^\s\p{L}\p{N}]+[\r\n/]*",
        r"\s*[\r\n]+",
        r"\s+(?!\S)",
        r"\s+",
    )
)


def count_tokens(text: str, cache: Path | None = None) -> int:
    """Count the tokens of a text. The count never exceeds its length in UTF-8 bytes.

    Args:
        text: Special tokens in it are counted as ordinary text.
        cache: tiktoken's cache folder. If it holds o200k_base, that table is used instead of r50k_base.
    """
    return len(_load_encoding(cache).encode_ordinary(text))


@lru_cache(maxsize=2)
def _load_encoding(cache: Path | None) -> Encoding:
    if cache is not None and (cache / O200K_FILE).is_file():
        lines = (cache / O200K_FILE).read_bytes().splitlines()
        ranks = {b64decode(token): int(rank) for token, rank in map(bytes.split, lines)}
        return Encoding("o200k_base", pat_str=_O200K_PATTERN, mergeable_ranks=ranks, special_tokens={})
    merges, vocabulary = (str(GPT2_VOCABULARY.fetch(file)) for file in ("merges.txt", "vocab.json"))
    ranks = data_gym_to_mergeable_bpe_ranks(merges, vocabulary, _GPT2_MERGES_SHA256, _GPT2_VOCABULARY_SHA256)
    return Encoding("r50k_base", pat_str=r50k_pat_str, mergeable_ranks=ranks, special_tokens={})
