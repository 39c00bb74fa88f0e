"""The English encoder's tokenizer: WordPiece, in lower case and without accents."""

from tokenizers import Tokenizer
from tokenizers.models import WordPiece
from tokenizers.normalizers import BertNormalizer
from tokenizers.pre_tokenizers import BertPreTokenizer

from parley.inference.loader import ENGLISH_ENCODER


class WordPieceTokenizer:
    """Counts, locates and encodes word pieces.

    It is built from the vocabulary because the published `tokenizer.json` pads and truncates to 128 tokens.

    Raises:
        DownloadError: The vocabulary cannot be downloaded.
    """

    def __init__(self) -> None:
        vocabulary = WordPiece.read_file(str(ENGLISH_ENCODER.fetch("vocab.txt")))
        self._tokenizer = Tokenizer(WordPiece(vocabulary, unk_token="[UNK]"))
        self._tokenizer.normalizer = BertNormalizer()
        self._tokenizer.pre_tokenizer = BertPreTokenizer()
        self._cls, self._sep = vocabulary["[CLS]"], vocabulary["[SEP]"]

    def count(self, text: str) -> int:
        """Count the word pieces of the whole text, without [CLS] and [SEP]."""
        return len(self._tokenizer.encode(replace_surrogates(text)).ids)

    def offsets(self, text: str) -> list[tuple[int, int]]:
        """Return the character range [start, end) of each word piece, in order."""
        return list(self._tokenizer.encode(replace_surrogates(text)).offsets)

    def encode(self, texts: list[str], limit: int) -> list[list[int]]:
        """Return each text's token IDs, truncated to `limit` including [CLS] and [SEP]."""
        encodings = self._tokenizer.encode_batch([replace_surrogates(text) for text in texts])
        return [[self._cls, *encoding.ids[: limit - 2], self._sep] for encoding in encodings]


def replace_surrogates(text: str) -> str:
    """Replace lone surrogates, which JSON allows and UTF-8 does not, with "?". Offsets are kept."""
    return text.encode("utf-8", "replace").decode()
