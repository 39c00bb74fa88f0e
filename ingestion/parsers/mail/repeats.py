"""Keep only once what a reply repeats of an earlier email in the same mailbox.

The texts are compared word by word, so quotation marks and new line breaks do not matter. The one copy stays with
whoever wrote it, where a request for secrecy, a correction or an erasure finds it.
"""

from collections.abc import Iterator, Sequence
from itertools import groupby

from ingestion.parsers.mail.quotes import EmailContext, flag_quoted_lines
from parley.text.words import split_words

_SHINGLE_WORDS = 5
_MIN_UNLABELLED_WORDS = 15  # Fewer may be the writer's own: "I am allergic to sesame" can be true of both.
_ANSWERED_LINES = 2
_SPARE_CHARS = 20_000


def remove_repeats(text: str, earlier: str, context: EmailContext) -> str:
    """Return a reply with "[…]" in place of the lines that it repeats of an `earlier` email.

    The last of the lines above an inline answer stay, because "No" means nothing without them.
    """
    # The limit keeps many short replies to one huge mail from taking quadratic time.
    original = split_words(earlier[: len(text) + _SPARE_CHARS])
    lines = text.split("\n")
    words = [split_words(line) for line in lines]
    is_repeated = _flag_repeated_lines(words, original)
    is_quoted = flag_quoted_lines(lines, context)

    written = [index for index in range(len(lines)) if words[index]]
    cut: set[int] = set()
    for repeats, indices in groupby(written, key=is_repeated.__getitem__):
        run = list(indices)
        length = sum(len(words[index]) for index in run)
        if not repeats or (length < _MIN_UNLABELLED_WORDS and not is_quoted[run[0]]):
            continue
        if run[-1] != written[-1] and length < len(original):
            run = run[:-_ANSWERED_LINES]
        if run:
            cut.update(range(run[0], run[-1] + 1))

    kept: list[str] = []
    for index, line in enumerate(lines):
        if index not in cut:
            kept.append(line)
        elif index - 1 not in cut:
            kept.append("> […]" if line.startswith(">") else "[…]")
    return "\n".join(kept)


def _flag_repeated_lines(lines: Sequence[Sequence[str]], original: Sequence[str]) -> list[bool]:
    """Return for each line, given as words, whether all of them lie in runs of words that the `original` has too."""
    size = max(1, min(_SHINGLE_WORDS, len(original)))
    known = set(_iter_shingles(original, size))
    words = [word for line in lines for word in line]
    covered: set[int] = set()
    for start, shingle in enumerate(_iter_shingles(words, size)):
        if shingle in known:
            covered.update(range(start, start + size))

    flags: list[bool] = []
    position = 0
    for line in lines:
        flags.append(covered.issuperset(range(position, position + len(line))))
        position += len(line)
    return flags


def _iter_shingles(words: Sequence[str], size: int) -> Iterator[tuple[str, ...]]:
    """Yield each run of `size` consecutive words, in order."""
    return (tuple(words[start : start + size]) for start in range(len(words) - size + 1))
