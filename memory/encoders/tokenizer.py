"""The tokenizers of sentence encoders."""

from tokenizers import Tokenizer

from parley.errors import RetrievalError, translate_errors
from parley.inference.loader import ENGLISH_ENCODER, HubModel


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
