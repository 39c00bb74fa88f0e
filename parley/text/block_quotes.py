"""Find what a writer has marked as a quotation. This only labels text: the LLM reads all of it."""

from itertools import groupby


def find_block_quotes(text: str, offset: int = 0) -> tuple[tuple[int, int], ...]:
    """Return the UTF-8 bytes [start, end) of each run of lines that start with ">", counted from `offset`."""
    lines = text.encode(errors="surrogatepass").splitlines(keepends=True)
    quotes: list[tuple[int, int]] = []
    for is_quote, group in groupby(lines, key=lambda line: line.lstrip().startswith(b">")):
        run = b"".join(group)
        if is_quote:
            quotes.append((offset, offset + len(run.rstrip())))
        offset += len(run)
    return tuple(quotes)
