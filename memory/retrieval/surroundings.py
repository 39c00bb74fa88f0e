"""Parent-document retrieval: the text around search results."""

from collections.abc import Collection, Sequence
from math import inf

from parley.records import Memory

_MAX_SMALL_NAMESPACE = 500  # memories; above this, only the hits' own files would fit in a prompt


def find_surrounding(hits: Sequence[Memory], known: Collection[Memory]) -> list[Memory]:
    """Return the other passages of the hits' files, nearest to a hit first.

    Args:
        hits: Search results, best first. Distances to a better hit count less.
        known: All of the person's memories. If there are at most 500, the passages of other files follow, newest first.
    """
    offsets: dict[str, list[tuple[int, int]]] = {}
    for rank, hit in enumerate(hits):
        if hit.metadata.get("start") is not None:
            offsets.setdefault(hit.metadata["sha256"], []).append((rank, hit.metadata["start"]))

    def distance(memory: Memory) -> float:
        data = memory.metadata
        near = offsets.get(data["sha256"], ())
        return min(((5 + rank) * max(0, data["start"] - at, at - data["end"]) for rank, at in near), default=inf)

    found, is_small = {hit.id for hit in hits}, len(known) <= _MAX_SMALL_NAMESPACE
    from_files = (each for each in known if (file := each.metadata.get("sha256")) and (is_small or file in offsets))
    rest = [each for each in from_files if each.id not in found and each.metadata["source"] != "preference"]
    rest.sort(key=lambda each: (each.metadata["created_at"], each.id), reverse=True)
    return sorted(rest, key=distance)
