"""Ways to take items from a sequence: by key, in turns, within a size, or in batches."""

from collections.abc import Callable, Hashable, Iterable, Iterator
from itertools import chain, zip_longest


def group_by[Item, Key: Hashable](items: Iterable[Item], key: Callable[[Item], Key]) -> dict[Key, list[Item]]:
    """Return the items by their key. The keys, and the items of each, keep their order."""
    groups: dict[Key, list[Item]] = {}
    for item in items:
        groups.setdefault(key(item), []).append(item)
    return groups


def keep_first[Item](items: Iterable[Item], key: Callable[[Item], Hashable]) -> list[Item]:
    """Return the first item with each key, in order."""
    return [group[0] for group in group_by(items, key).values()]


def interleave[Item](rankings: Iterable[Iterable[Item]]) -> list[Item]:
    """Return the first item of each ranking, then the second of each, and so on. No item may be None."""
    return [item for item in chain.from_iterable(zip_longest(*rankings)) if item is not None]


def take_turns[Item](items: Iterable[Item], key: Callable[[Item], Hashable]) -> list[Item]:
    """Return the first item with each key, then the second with each, and so on."""
    return interleave(group_by(items, key).values())


def take_fitting[Item](items: Iterable[Item], measure: Callable[[Item], int], max_size: float) -> list[Item]:
    """Return, in order, each item that fits into what the earlier ones have left of `max_size`."""
    taken = []
    for item in items:
        size = measure(item)
        if size <= max_size:
            taken.append(item)
            max_size -= size
    return taken


def take_within[Item](items: Iterable[Item], measure: Callable[[Item], int], max_size: float) -> list[Item]:
    """Return items from the start until the next would exceed `max_size`. The rest is not measured."""
    taken = []
    for item in items:
        max_size -= measure(item)
        if max_size < 0:
            break
        taken.append(item)
    return taken


def batch_by_size[Item](
    items: Iterable[Item], measure: Callable[[Item], int], max_size: int, max_items: int | None = None
) -> Iterator[list[Item]]:
    """Group consecutive items whose sizes add up to at most `max_size`. A larger item gets a batch of its own."""
    batch: list[Item] = []
    total = 0
    for item in items:
        size = measure(item)
        if batch and (total + size > max_size or len(batch) == max_items):
            yield batch
            batch = []
            total = 0
        batch.append(item)
        total += size

    if batch:
        yield batch
