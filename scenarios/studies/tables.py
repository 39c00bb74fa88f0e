"""Collect the rows of a study's tables."""

from collections.abc import Mapping
from math import isfinite
from numbers import Real

import numpy as np
import pyarrow as pa

from scenarios.studies.plugins import Plugin, PluginError

type StudyTables = dict[str, pa.Table]
type Columns = Mapping[str, Mapping[str, pa.DataType]]
"""By table. Metrics are appended to `rooms`. The variant, swept parameters and seed are prepended to all."""

TEXT = pa.string()
INTEGER = pa.int64()
NUMBER = pa.float64()
BOOLEAN = pa.bool_()


class TableBuilder:
    """Collects the rows of one batch."""

    def __init__(self, columns: Columns, metrics: Mapping[str, Plugin]) -> None:
        self._metrics = metrics
        self._types = {**columns, "rooms": {**columns["rooms"], **dict.fromkeys(metrics, NUMBER)}}
        self._rows: dict[str, list[dict[str, object]]] = {table: [] for table in columns}

    def add(self, table: str, /, **row: object) -> None:
        """Add a row to the table of this name. A column that it lacks stays empty."""
        self._rows[table].append(row)

    def add_room(self, finished: object, /, **row: object) -> None:
        """Add a row to `rooms`, with what the metrics make of the `finished` room. Raises `PluginError`."""
        self.add("rooms", **row, **{name: _measure(metric, finished) for name, metric in self._metrics.items()})

    def build(self) -> StudyTables:
        """Return the rows so far."""
        return {name: pa.Table.from_pylist(self._rows[name], pa.schema(types)) for name, types in self._types.items()}


def _measure(metric: Plugin, finished: object) -> float | None:
    """Apply a metric to a room. Return None unless the value is finite; raise `PluginError` if it is no number."""
    value = metric.call(finished)
    if value is not None and not isinstance(value, Real | np.bool_):
        raise PluginError(f"{metric.use} must return a number or None, not {type(value).__name__}.")
    return float(value) if value is not None and isfinite(value) else None
