"""What a study keeps of each room, which its metrics are given, and the columns of its Parquet files."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from math import isfinite
from numbers import Real
from statistics import fmean
from typing import Self

import numpy as np
import pyarrow as pa

from parley.options import Option
from parley.rooms.ballots import CountedBallot
from parley.rooms.debate import Message
from scenarios.simulation.room import RoomRun
from scenarios.studies.plugins import Plugin, PluginError

type StudyTables = dict[str, pa.Table]
"""A table for each name in `COLUMNS`."""

_TEXT = pa.string()
_INTEGER = pa.int64()
_NUMBER = pa.float64()

COLUMNS = {
    "rooms": {
        "room": _INTEGER, "members": _TEXT, "outcome": _TEXT, "winner": _TEXT, "messages": _INTEGER,
        "mean": _NUMBER, "worst_off": _NUMBER, "first": _NUMBER, "llm_failures": _INTEGER,
    },
    "ballots": {
        "room": _INTEGER, "person": _TEXT, "option": _TEXT, "score": _NUMBER, "veto": pa.bool_(),
    },
    "transcripts": {"room": _INTEGER, "number": _INTEGER, "speaker": _TEXT, "kind": _TEXT, "text": _TEXT},
}  # fmt: skip
"""By table. Metrics are appended to `rooms`. The variant, swept parameters and seed are prepended to all."""


@dataclass(frozen=True)
class Trial:
    """One finished room.

    Attributes:
        outcome: Such as `decided`, `tied` or `no_quorum`.
        winner: The winning option's label, or "".
        utilities: What the winner is really worth to each participant, from 0 to 1. All 0 without a winner.
        ballots: By person, their reported ratings on the `options`, with the vetoes that passed the audit.
        messages: The positions and replies, in order.
        llm_failures: The number of positions and ballots for which the LLM gave no usable answer.
    """

    outcome: str
    winner: str
    utilities: Sequence[float]
    options: Sequence[Option]
    ballots: Mapping[str, CountedBallot]
    messages: Sequence[Message]
    llm_failures: int

    @classmethod
    def from_run(cls, run: RoomRun, utilities: Sequence[float]) -> Self:
        """Build the trial of a finished room, given what its winner is worth to each participant."""
        return cls(
            outcome=run.result.outcome,
            winner=run.result.winner.label if run.result.winner else "",
            utilities=utilities,
            options=run.history.current.options,
            ballots=run.ballots,
            messages=run.history.conversation.list_messages(),
            llm_failures=run.llm_failures,
        )


class TableBuilder:
    """Collects the rows of one batch."""

    def __init__(self, metrics: Mapping[str, Plugin]) -> None:
        self._metrics = metrics
        self._types = COLUMNS | {"rooms": COLUMNS["rooms"] | dict.fromkeys(metrics, _NUMBER)}
        self._values: dict[str, dict[str, list[object]]] = {}
        for table, columns in self._types.items():
            self._values[table] = {name: [] for name in columns}

    def add(self, room: int, members: Sequence[object], trial: Trial) -> None:
        """Add a room with its ballots and words. Raise `PluginError` if a metric fails."""
        self._append(
            "rooms",
            room=room,
            members=" ".join(map(str, members)),
            outcome=trial.outcome,
            winner=trial.winner,
            messages=len(trial.messages),
            mean=round(fmean(trial.utilities), 6),
            worst_off=round(min(trial.utilities), 6),
            first=round(trial.utilities[0], 6),
            llm_failures=trial.llm_failures,
            **{name: _measure(metric, trial) for name, metric in self._metrics.items()},
        )
        self._add_ballots(room, trial)

        for number, said in enumerate(trial.messages, start=1):
            self._append("transcripts", room=room, number=number, speaker=said.person, kind=said.kind, text=said.text)

    def build(self) -> StudyTables:
        """Return the rows so far."""
        return {table: pa.table(self._values[table], pa.schema(types)) for table, types in self._types.items()}

    def _add_ballots(self, room: int, trial: Trial) -> None:
        """Add a row to `ballots` for each person's rating of each option."""
        labels = {option.id: option.label for option in trial.options}
        for person, ballot in sorted(trial.ballots.items()):
            for rating in ballot.ratings:
                label = labels[rating.option]
                self._append(
                    "ballots", room=room, person=person, option=label, score=rating.score, veto=bool(rating.veto)
                )

    def _append(self, table: str, /, **row: object) -> None:
        """Add one row to the table of this name."""
        for name, value in row.items():
            self._values[table][name].append(value)


def _measure(metric: Plugin, trial: Trial) -> float | None:
    """Apply a metric to a trial. Return None unless the value is finite; raise `PluginError` if it is no number."""
    value = metric.call(trial)
    if value is not None and not isinstance(value, Real | np.bool_):
        raise PluginError(f"{metric.use} must return a number or None, not {type(value).__name__}.")
    return float(value) if value is not None and isfinite(value) else None
