"""Find the days on which tasks can be done, from what was asked alone. They reveal nothing of anybody's hours."""

from collections.abc import Mapping
from dataclasses import dataclass
from graphlib import TopologicalSorter
from typing import Self

type Windows = dict[str, range]
"""The days of each task, as ordinals, by its label."""


@dataclass(frozen=True)
class Timetable:
    """When tasks may be done.

    Attributes:
        windows: Every task is listed after those that it waits for. An empty one cannot be done in time.
        order: Pairs of tasks, of which the second starts after the last day of the first.
    """

    windows: Windows
    order: list[tuple[str, str]]

    @classmethod
    def build(cls, asked: Windows, after: Mapping[str, tuple[str, ...]]) -> Self:
        """Narrow the days that were asked to those that the order leaves. Two tasks share a day only if they must."""
        waits = {name: [earlier for earlier in after[name] if earlier in asked] for name in asked}
        windows = {name: asked[name] for name in TopologicalSorter(waits).static_order()}
        gaps: dict[tuple[str, str], int] = {}
        for name, window in windows.items():
            for earlier in waits[name]:
                gaps[earlier, name] = int(windows[earlier].start + 1 < window.stop)
                start = max(windows[name].start, windows[earlier].start + gaps[earlier, name])
                windows[name] = range(start, window.stop)

        for (earlier, later), gap in reversed(gaps.items()):
            windows[earlier] = range(windows[earlier].start, min(windows[earlier].stop, windows[later].stop - gap))
        return cls(windows, [pair for pair, gap in gaps.items() if gap])

    def divide(self, efforts: Mapping[str, float]) -> Windows:
        """Divide the days along each chain of tasks by their efforts, so that the windows follow each other."""
        remaining = dict(efforts)
        chain_stops = {name: window.stop for name, window in self.windows.items()}
        for earlier, later in reversed(self.order):
            remaining[earlier] = max(remaining[earlier], efforts[earlier] + remaining[later])
            chain_stops[earlier] = max(chain_stops[earlier], chain_stops[later])

        divided: Windows = {}
        for name, window in self.windows.items():
            start = self._find_start(name, divided)
            days = round((chain_stops[name] - start) * efforts[name] / remaining[name])
            divided[name] = range(start, min(window.stop, start + max(1, days)))
        return divided

    def cut(self, stops: Mapping[str, int]) -> Windows:
        """Return the windows if each task that others wait for is finished before its day in `stops`."""
        windows: Windows = {}
        for name, window in self.windows.items():
            windows[name] = range(self._find_start(name, windows), stops.get(name, window.stop))
        return windows

    def _find_start(self, name: str, fixed: Windows) -> int:
        """Return the first day of a task, given the windows of those that it waits for."""
        ends = [fixed[earlier].stop for earlier, later in self.order if later == name]
        return max([self.windows[name].start, *ends])
