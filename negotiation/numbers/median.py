"""The median of people's values, kept within hard limits.

If everybody prefers what is nearer to their own value, no other result beats the median in a majority vote (Black, "On
the rationale of group decision-making", 1948). Of an even number of values the lower middle one is taken, since anybody
could pull the mean of the two by exaggerating. Within fixed limits this is a generalised median, so nobody gains by
misstating their value (Moulin, "On strategy-proofness and single peakedness", 1980).
"""

from collections.abc import Sequence
from math import inf
from statistics import median_low

from parley.figures import Figure, FigureRole, Median


def take_median(
    issue: str, figures: Sequence[Figure], bounds: Sequence[Figure] = (), excluded: Sequence[range] = ()
) -> Median:
    """Count one issue.

    Args:
        issue: Its name.
        figures: People's limits and at most one value each, sealed and in the issue's unit.
        bounds: The limits of the question and the project.
        excluded: Dates, as ordinals, that give way to the nearest possible one.
    """
    values = _list_amounts(figures, "value")
    middle = median_low(values or [0.0])
    allowed = _find_nearest(middle, bounds, excluded)
    result = _find_nearest(middle, [*bounds, *figures], excluded)
    if result is not None and not values:
        return Median(issue=issue)

    moved_by = None
    if result != middle:
        moved_by = "question" if result == allowed else "people"
    public = [each for each in figures if each.is_public]
    has_secret_value = result is not None and len(_list_amounts(public, "value")) < len(values)
    return Median(
        issue=issue,
        amount=result,
        values=len(values),
        moved_by=moved_by,
        is_blocked=result is None,
        is_rounded=has_secret_value or result != _find_nearest(middle, [*bounds, *public], excluded),
    )


def _find_nearest(wanted: float, limits: Sequence[Figure], excluded: Sequence[range]) -> float | None:
    lowest = max(_list_amounts(limits, "at_least"), default=-inf)
    highest = min(_list_amounts(limits, "at_most"), default=inf)
    points = [min(max(wanted, lowest), highest)]
    for days in filter(None, excluded):
        points += [days.start - 1, days.stop]
    possible = sorted(point for point in points if lowest <= point <= highest)
    for days in excluded:
        possible = [point for point in possible if int(point) not in days]
    return min(possible, key=lambda point: abs(point - wanted), default=None)


def _list_amounts(figures: Sequence[Figure], role: FigureRole) -> list[float]:
    return [each.amount for each in figures if each.role == role and each.is_certain and each.amount is not None]
