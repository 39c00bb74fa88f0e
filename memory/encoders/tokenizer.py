"""The tokenizers of sentence encoders, and tiktoken's for counting LLM tokens.

LLM tokens are counted with GPT-2's table, r50k_base. Later models need fewer, above all outside English, so a limit
counted with this table is safe for them.
"""

from functools import cache

from tiktoken import Encoding
from tiktoken.load import data_gym_to_mergeable_bpe_ranks
from tiktoken_ext.openai_public import r50k_pat_str
from tokenizers import Tokenizer

from parley.errors import RetrievalError, translate_errors
from parley.system.models import ENGLISH_ENCODER, GPT2_VOCABULARY, HubModel

_GPT2_MERGES_SHA256 = "1ce1664773c50f3e0cc8842619a93edc4624525b728b188a9e0be33b7726adc5"
_GPT2_VOCABULARY_SHA256 = "196139668be63f3b5d6574427317ae82f612a97c5d1cdaf36ed2256dbf636783"


class WordPieceTokenizer:
    """Locates the English encoder's word pieces, by which documents are split into passages for any embedder.

    Raises:
        RetrievalError: The tokenizer cannot be downloaded or loaded.
    """

    def __init__(self) -> None:
        self._tokenizer = load_tokenizer(ENGLISH_ENCODER)

    def offsets(self, text: str) -> list[tuple[int, int]]:
        """Return the character range [start, end) of each word piece, in order."""
        return list(self._tokenizer.encode(replace_surrogates(text), add_special_tokens=False).offsets)


def load_tokenizer(model: HubModel) -> Tokenizer:
    """Load a model's tokenizer, without the padding and truncation that its file may ask for.

    Raises:
        RetrievalError: It cannot be downloaded or loaded.
    """
    path = model.fetch("tokenizer.json")
    problem = f"The tokenizer {path.resolve()} cannot be loaded; restore it, or delete it if it was downloaded"
    with translate_errors(RetrievalError, problem, Exception):  # tokenizers raises plain Exception
        tokenizer = Tokenizer.from_file(str(path))

    tokenizer.no_padding()
    tokenizer.no_truncation()
    tokenizer.encode_special_tokens = True  # "[SEP]" in a text is ordinary text
    return tokenizer


def replace_surrogates(text: str) -> str:
    """Replace lone surrogates, which JSON allows and UTF-8 does not, with "?". Offsets are kept."""
    return text.encode("utf-8", "replace").decode()


def count_tokens(text: str) -> int:
    """Count the tokens of a text, special ones as ordinary text. There are never more than its UTF-8 bytes."""
    return len(_load_encoding().encode_ordinary(text))


@cache
def _load_encoding() -> Encoding:
    """Build GPT-2's encoding from its downloaded vocabulary."""
    merges = str(GPT2_VOCABULARY.fetch("merges.txt"))
    vocabulary = str(GPT2_VOCABULARY.fetch("vocab.json"))
    ranks = data_gym_to_mergeable_bpe_ranks(merges, vocabulary, _GPT2_MERGES_SHA256, _GPT2_VOCABULARY_SHA256)
    return Encoding("r50k_base", pat_str=r50k_pat_str, mergeable_ranks=ranks, special_tokens={})
