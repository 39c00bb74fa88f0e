"""Choose the lines that one request compares.

A view and its reversal often share no word, and embeddings then put hundreds of lines between them. So a large profile
is read by category. Mem0 only adds lines from elsewhere, and cuts down what is still too large.
"""

from collections.abc import Collection, Iterable, Sequence
from typing import NamedTuple

from actors.knowing.consolidation.lines import EntryLine, measure_lines
from actors.knowing.profile.budget import sort_by_ranking
from actors.knowing.selection import EntrySelector, join_searches
from memory.encoders.priority import low_priority
from parley.iterables import interleave, take_within

SMALL_REQUEST_CHARS = 24_000  # about 6,000 tokens
_LINES_PER_NEW = 30  # by which a request grows beyond that
_FEW_LINES = 50  # So many new lines share a request, whatever their categories, and have a search each.
_CATEGORY_SHARE = 0.75  # of a request. The rest is kept for lines from elsewhere.
_NEW_SHARE = 0.3  # of a request that cannot hold their whole category


class Batch(NamedTuple):
    """The `lines` of a request, oldest first. If it `only_files` them, they are compared by category afterwards."""

    lines: list[EntryLine]
    only_files: bool = False


async def choose_batch(
    lines: Sequence[EntryLine], pending: Collection[str], max_chars: int, selector: EntrySelector
) -> Batch:
    """Choose some lines with `pending` IDs, marked as new, and others to compare them with."""
    new = [line for line in lines if line.id in pending]
    if not new:
        return Batch([])

    budget = min(max_chars, max(SMALL_REQUEST_CHARS, measure_lines(new) * _LINES_PER_NEW))
    if measure_lines(lines) <= budget:
        return Batch(_mark_lines(lines, new, lines))

    if len(new) > _FEW_LINES:
        if unfiled := [line for line in new if line.statement.filed_under is None]:
            return Batch(_mark_lines(lines, _take_first(unfiled, budget), []), only_files=True)
        new = _select_related(new, new[:1])
    if measure_lines(_select_related(lines, new)) > budget * _CATEGORY_SHARE:
        new = _take_first(new, budget * _NEW_SHARE)

    with low_priority(True):  # Nobody waits for these searches.
        ranking = await selector.rank(join_searches([line.subject for line in new], _FEW_LINES))
    others = sort_by_ranking({line.id: line for line in _leave_out(lines, new)}, ranking)
    return Batch(_mark_lines(lines, new, _add_neighbours(new, list(others.values()), budget)))


def _add_neighbours(new: Sequence[EntryLine], nearest: Sequence[EntryLine], max_chars: int) -> list[EntryLine]:
    """Return the `new` lines, then the `nearest` of their categories, and then some from elsewhere.

    Every other one of those is restricted, however far it is: to miss its repetition would give it away.
    """
    chosen = _take_first([*new, *_select_related(nearest, new)], max_chars * _CATEGORY_SHARE)

    rest = _leave_out(nearest, chosen)
    restricted = [line for line in rest if line.is_restricted]
    restricted.sort(key=lambda line: not (line.statement.confidential or line.statement.correction))
    elsewhere = interleave([restricted, _leave_out(rest, restricted)])
    return _take_first([*chosen, *elsewhere], min(max_chars, measure_lines(chosen) + SMALL_REQUEST_CHARS))


def _select_related(lines: Sequence[EntryLine], new: Iterable[EntryLine]) -> list[EntryLine]:
    """Return the lines that have the category of a `new` one."""
    categories = {line.category for line in new}
    return [line for line in lines if line.category in categories]


def _take_first(lines: Sequence[EntryLine], max_chars: float) -> list[EntryLine]:
    """Return the first lines that fit `max_chars` together, and at least one."""
    return take_within(lines, lambda line: line.size, max_chars) or [lines[0]]


def _leave_out(lines: Sequence[EntryLine], unwanted: Iterable[EntryLine]) -> list[EntryLine]:
    """Return the lines without the `unwanted` ones."""
    ids = {line.id for line in unwanted}
    return [line for line in lines if line.id not in ids]


def _mark_lines(lines: Sequence[EntryLine], new: Iterable[EntryLine], compared: Iterable[EntryLine]) -> list[EntryLine]:
    """Return the `new` lines, marked as such, and the `compared` ones, in the order of `lines`."""
    new_ids = {line.id for line in new}
    shown = new_ids.union(line.id for line in compared)
    return [line._replace(is_new=line.id in new_ids) for line in lines if line.id in shown]
