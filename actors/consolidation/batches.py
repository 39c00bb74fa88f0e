"""Choose the lines that one request compares.

A view and its reversal often share no word, and embeddings then put hundreds of lines between them. So a large profile
is read by category. Embeddings only add lines from elsewhere, and cut down what is still too large.
"""

from collections.abc import Collection, Iterable, Sequence
from typing import NamedTuple

import numpy as np

from actors.consolidation.lines import Line, measure_lines
from actors.matching.similarity import SimilarityService, Vector

_FEW_LINES = 50  # So many new lines share a request, whatever their categories.
_NEIGHBOURS = 30  # the most lines of its category that a request adds for each new one
_CATEGORY_SHARE = 0.8  # of a request. The rest is kept for lines from elsewhere.
_NEW_SHARE = 0.3  # of a request that cannot hold their whole category
_CLUSTERING_ROUNDS = 5


class Batch(NamedTuple):
    """The `lines` of a request, oldest first. If it `only_files` them, they are compared by category afterwards."""

    lines: list[Line]
    only_files: bool = False


async def choose_batch(
    lines: Sequence[Line], pending: Collection[str], max_chars: int, similarity: SimilarityService
) -> Batch:
    """Choose some lines with `pending` IDs, marked as new, and others to compare them with.

    Raises:
        RetrievalError: The embedder is unavailable.
    """
    new = [line for line in lines if line.id in pending]
    if not new:
        return Batch([])
    if measure_lines(lines) <= max_chars and len(lines) <= len(new) * _NEIGHBOURS:
        return Batch(_mark_lines(lines, new, lines))

    if len(new) > _FEW_LINES:
        if unfiled := [line for line in new if line.statement.filed_under is None]:
            return Batch(_mark_lines(lines, _take_fitting(unfiled, max_chars), []), only_files=True)
        new = [line for line in new if line.category == new[0].category]

    meanings = _Meanings(await similarity.embed_texts(line.subject for line in lines))
    categories = {line.category for line in new}
    related = [line for line in lines if line.category in categories]
    if measure_lines(related) > max_chars * _CATEGORY_SHARE:
        new = meanings.find_cluster(new, max_chars * _NEW_SHARE)

    neighbours = meanings.order_by_nearness(new, _leave_out(related, new), within_category=True)
    chosen = _take_fitting([*new, *neighbours[: len(new) * _NEIGHBOURS]], max_chars * _CATEGORY_SHARE)
    elsewhere = meanings.order_by_nearness(new, _leave_out(lines, chosen))
    chosen += elsewhere[: max(len(chosen) // 2, _NEIGHBOURS)]
    return Batch(_mark_lines(lines, new, _take_fitting(chosen, max_chars)))


class _Meanings:
    """Compares lines by the unit `vectors` of their subjects."""

    def __init__(self, vectors: dict[str, Vector]) -> None:
        self._vectors = vectors

    def find_cluster(self, lines: Sequence[Line], max_chars: float) -> list[Line]:
        """Return as many similar lines as fit, so that they have their neighbours in common (mean shift)."""
        vectors = self._stack(lines)
        vectors -= vectors.mean(axis=0)

        members = [0]
        for _ in range(_CLUSTERING_ROUNDS):
            nearest = np.argsort(-vectors @ vectors[members].mean(axis=0)).tolist()
            fitting = _take_fitting([lines[index] for index in nearest], max_chars)
            members = nearest[: len(fitting)]
        return [lines[index] for index in members]

    def order_by_nearness(
        self, new: Sequence[Line], others: Sequence[Line], *, within_category: bool = False
    ) -> list[Line]:
        """Order the others: the nearest to each `new` line, then the second nearest, and so on.

        With `within_category`, those of a line's own category count as nearer than the rest.
        """
        if not others:
            return []

        nearness = self._stack(new) @ self._stack(others).T
        if within_category:
            nearness += np.equal.outer([line.category for line in new], [line.category for line in others])
        best_ranks = np.argsort(np.argsort(-nearness)).min(axis=0)
        return [others[index] for index in np.argsort(best_ranks, kind="stable")]

    def _stack(self, lines: Sequence[Line]) -> Vector:
        """Return the lines' vectors as rows."""
        return np.stack([self._vectors[line.subject] for line in lines])


def _take_fitting(lines: Sequence[Line], max_chars: float) -> list[Line]:
    """Return the first lines that fit `max_chars` together, and at least one."""
    totals = np.cumsum([line.size for line in lines])
    return list(lines[: max(1, int(np.sum(totals <= max_chars)))])


def _leave_out(lines: Sequence[Line], unwanted: Iterable[Line]) -> list[Line]:
    """Return the lines without the `unwanted` ones."""
    ids = {line.id for line in unwanted}
    return [line for line in lines if line.id not in ids]


def _mark_lines(lines: Sequence[Line], new: Iterable[Line], compared: Iterable[Line]) -> list[Line]:
    """Return the `new` lines, marked as such, and the `compared` ones, in the order of `lines`."""
    new_ids = {line.id for line in new}
    shown = new_ids.union(line.id for line in compared)
    return [line._replace(is_new=line.id in new_ids) for line in lines if line.id in shown]
