"""Pick the nearest entries for a query, once it has been compared with all of them."""

from collections.abc import Sequence

import numpy as np

from parley.ports import EntryHit


def pick_nearest(ids: Sequence[str], cosines: np.ndarray, limit: int) -> list[EntryHit]:
    """Return the `limit` nearest entries, best first, given their journal IDs and cosines. Ties keep their order."""
    cutoff = np.sort(cosines)[-limit:].min(initial=np.inf)
    candidates = np.flatnonzero(cosines >= cutoff)  # A stable sort of all would take several times as long.
    best = candidates[np.argsort(-cosines[candidates], kind="stable")[:limit]]
    return [EntryHit(ids[index], float(cosines[index])) for index in best]
