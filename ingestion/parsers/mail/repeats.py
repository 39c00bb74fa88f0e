"""Keep only once what a reply repeats of an earlier email in the same mailbox.

Only exact repetitions count, apart from quotation marks and new line breaks: a ticked box or a missing "not" is news.
The one copy stays with whoever wrote it, where a request for secrecy, a correction or an erasure finds it.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ingestion.parsers.mail.quotes import EmailContext, flag_quoted_lines

_SHINGLE_WORDS = 5
_MIN_UNLABELLED_WORDS = 15  # Fewer may be the writer's own: "I am allergic to sesame" can be true of both.
_ANSWERED_LINES = 2
_SPARE_CHARS = 20_000


class _Run(NamedTuple):
    """The indices of some `lines` of a reply that repeat the words [start, end) of the earlier email."""

    lines: list[int]
    start: int
    end: int


def remove_repeats(text: str, earlier: str, context: EmailContext) -> str:
    """Return a reply with "[…]" in place of the lines that it repeats of an `earlier` email.

    The last of the lines above an inline answer stay, because "No" means nothing without them.
    """
    # The limit keeps many short replies to one huge mail from taking quadratic time.
    original = [word for line in earlier[: len(text) + _SPARE_CHARS].split("\n") for word in _split_line(line)]
    lines = text.split("\n")
    words = [_split_line(line) for line in lines]
    is_quoted = flag_quoted_lines(lines, context)
    last_written = max((index for index in range(len(lines)) if words[index]), default=0)

    cut: set[int] = set()
    cut_until = 0
    for run, start, end in _find_runs(words, is_quoted, original):
        is_whole = end - start == len(original)
        is_quotation = is_quoted[run[0]] or (is_whole and len(original) >= _MIN_UNLABELLED_WORDS)
        if not is_quotation or start < cut_until:  # A second copy is the writer's choice among the quoted lines.
            continue

        cut_until = end
        if run[-1] != last_written and not is_whole:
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


def _split_line(line: str) -> list[str]:
    """Return the words of a line as they are written, without its quotation marks."""
    return line.lstrip("> \t").split()


def _find_runs(lines: Sequence[list[str]], is_quoted: Sequence[bool], original: list[str]) -> Iterator[_Run]:
    """Yield the runs of lines, given as words, that follow the `original` without a gap. None outlasts a quotation."""
    size = min(_SHINGLE_WORDS, len(original))
    starts = {tuple(original[start : start + size]): start for start in range(len(original) - size, -1, -1)}
    words = [word for line in lines for word in line]

    run: _Run | None = None
    position = 0
    for index, line in enumerate(lines):
        if not line:
            continue
        start = starts.get(tuple(words[position : position + size]))
        position += len(line)

        if run and is_quoted[index] == is_quoted[run.lines[0]] and original[run.end : run.end + len(line)] == line:
            run.lines.append(index)
            run = run._replace(end=run.end + len(line))
            continue

        if run:
            yield run
        run = None
        if start is not None and original[start : start + len(line)] == line:
            run = _Run([index], start, start + len(line))
    if run:
        yield run
