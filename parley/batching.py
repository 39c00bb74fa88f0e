"""Combine concurrent calls into one, as GraphQL's DataLoader does, and split work into batches."""

import asyncio
from collections.abc import Awaitable, Callable, Hashable, Iterable, Iterator, Sequence

BATCH_SIZE = 128
_LINGER_S = 0.02


class Batcher[Item, Result]:
    """Passes the items of concurrent callers to one call of `run`. Use it from one event loop.

    A lone call starts at once. While a batch runs, the next one grows for up to 20 ms. Nothing is cached: a batch
    starts after all of its calls were made, so each caller sees its own earlier writes.

    Args:
        run: Returns one result per item, in order. An exception among them is raised to that item's caller alone.
    """

    def __init__(self, run: Callable[[Sequence[Item]], Awaitable[Sequence[Result | BaseException]]]) -> None:
        self._run = run
        self._next: list[tuple[Item, asyncio.Future[Result]]] = []
        self._tasks: list[asyncio.Task[None]] = []

    async def __call__(self, item: Item) -> Result:
        """Return the result for one item. Cancelling the call does not affect the rest of its batch."""
        if not 0 < len(self._next) < BATCH_SIZE:
            self._next = []
            self._tasks.append(task := asyncio.create_task(self._flush(self._next, self._tasks[-1:])))
            task.add_done_callback(self._tasks.remove)
        result: asyncio.Future[Result] = asyncio.get_running_loop().create_future()
        self._next.append((item, result))
        return await result

    async def _flush(self, batch: list[tuple[Item, asyncio.Future[Result]]], ahead: list[asyncio.Task[None]]) -> None:
        if ahead:
            await asyncio.wait(ahead, timeout=_LINGER_S)
        if self._next is batch:
            self._next = []
        try:
            results = await self._run([item for item, _ in batch])
            for (_, future), result in zip(batch, results, strict=True):
                _settle(future, result)
        except Exception as error:  # noqa: BLE001  It is raised to the callers.
            for _, future in batch:
                _settle(future, error)
        finally:
            for _, future in batch:
                future.cancel()


def _settle[Result](future: asyncio.Future[Result], result: Result | BaseException) -> None:
    if future.done():
        return
    if isinstance(result, BaseException):
        future.set_exception(result)
    else:
        future.set_result(result)


def share_calls[Key: Hashable, Result](load: Callable[[Key], Awaitable[Result]]) -> Batcher[Key, Result]:
    """Wrap `load` so that concurrent callers with equal keys get the same result, which they must not modify."""

    async def run(keys: Sequence[Key]) -> list[Result | BaseException]:
        unique = list(dict.fromkeys(keys))
        results = dict(zip(unique, await asyncio.gather(*map(load, unique), return_exceptions=True), strict=True))
        return [results[key] for key in keys]

    return Batcher(run)


def batch_by_size[Item](
    items: Iterable[Item], measure: Callable[[Item], int], max_size: int, max_items: int | None = None
) -> Iterator[list[Item]]:
    """Group consecutive items whose sizes add up to at most `max_size`. A larger item gets a batch of its own."""
    batch, total = list[Item](), 0
    for item in items:
        size = measure(item)
        if batch and (total + size > max_size or len(batch) == max_items):
            yield batch
            batch, total = [], 0
        batch.append(item)
        total += size
    if batch:
        yield batch
