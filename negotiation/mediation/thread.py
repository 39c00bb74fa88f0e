"""One debate, across the recounts of its room."""

from functools import cached_property
from itertools import groupby

from negotiation.state import RoomHistory, RoundRecord
from parley.ballots import Move
from parley.events.room import TurnTaken

MAX_FRESH_DEBATES = 10
"""How often a room's LLM debates again after something was taken back."""


class Thread:
    """The current round, and those before it since the issues were edited or something was taken back."""

    def __init__(self, history: RoomHistory) -> None:
        self._history, self.record = history, history.current

    @property
    def new_turns(self) -> list[TurnTaken]:
        """The turns of this round, without those that it took over or restated."""
        return self._list_new_turns(self.record)

    @property
    def current_turns(self) -> list[TurnTaken]:
        """The new turns on the current version of the proposal."""
        return [turn for turn in self.new_turns if turn.version == self.record.version]

    @property
    def debated_versions(self) -> int:
        """How many versions before the current one this round has debated."""
        return len({turn.version for turn in self.new_turns} - {self.record.version})

    @property
    def is_exhausted(self) -> bool:
        """Whether the room has started afresh so often that its LLM debates no more."""
        restarts = sum(record.is_afresh for record in self._history.rounds)
        return restarts > MAX_FRESH_DEBATES and bool(self._history.get_config(self.record).model)

    @cached_property
    def earlier_turns(self) -> list[TurnTaken]:
        """The turns of earlier rounds that need not be taken again. A full recount repeats those without an LLM."""
        has_llm = bool(self._history.get_config(self.record).model)
        turns, is_kept = list[TurnTaken](), self.record.is_incremental
        for record in self._earlier_rounds:
            turns += [each for each in self._list_new_turns(record) if is_kept or (has_llm and not each.met_outage)]
            is_kept &= record.is_incremental
        return turns

    def list_unrestated(self) -> list[list[Move]]:
        """Return the moves that this round has yet to repeat, in their order, grouped by version and speaker."""
        complete = (x for x in self._earlier_rounds if x.moves and (x.tally or self._list_new_turns(x)))
        last = next(complete, None)
        if last is None or self.record.is_incremental:
            return []
        speeches = [list(moves) for _, moves in groupby(last.moves, key=lambda move: (move.version, move.speaker))]
        return speeches[sum(turn.restated for turn in self.record.turns) :]

    @cached_property
    def _earlier_rounds(self) -> list[RoundRecord]:
        """Newest first."""
        history, later, rounds = self._history, self.record, list[RoundRecord]()
        issues = history.get_config(later).proposal.issues
        for record in reversed(history.rounds[:-1]):
            if later.is_afresh or not (later.is_incremental or history.get_config(record).proposal.issues == issues):
                break
            rounds.append(record)
            later = record
        return rounds

    def _list_new_turns(self, record: RoundRecord) -> list[TurnTaken]:
        taken_over = len(self._history.rounds[record.number - 2].turns) if record.is_incremental else 0
        return [turn for turn in record.turns[taken_over:] if not turn.restated]
