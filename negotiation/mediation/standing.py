"""Read a sealed ballot: who is content with an option, and whether there is anything to debate."""

from collections.abc import Mapping, Sequence
from statistics import fmean

from negotiation.rules.methods import build_matrix
from parley.ballots import CountedBallot
from parley.debate import DISLIKED_BELOW, LUKEWARM_BELOW
from parley.options import NO_OPINION, Option
from parley.rooms.config import RoomConfig

_MAX_REGRET = 0.5
"""Points below their favourite at which a person still agrees."""


class Standing:
    """The state of a room after one sealed ballot.

    Every score counts towards the leader, but only clear opinions count as consent or dissent.

    Attributes:
        options: The options on the ballot.
        eligible: The IDs of those that may win; by default, all.
        ballots: The ballots by person ID.
        leader: The option with the ID `winner`, which a tally would elect now.
        is_deadlocked: People have rejected the options: each is ruled out, has somebody against it, or is known to
            leave most people cold.
        is_split: It is deadlocked, somebody is against the leader, or half would rather have another option.
        needs_debate: The room is deadlocked, somebody would rather have another option than the leader, or an open
            question has no answer yet that people like.
    """

    def __init__(
        self,
        config: RoomConfig,
        options: Sequence[Option],
        ballots: Mapping[str, CountedBallot],
        eligible: Sequence[str] | None = None,
        winner: str | None = None,
    ) -> None:
        self.options, self.ballots = tuple(options), ballots
        ids = [option.id for option in options]
        self.eligible = ids if eligible is None else eligible
        matrix = build_matrix(self.eligible, list(ballots.values()))
        self.leader = next((option for option in options if option.id == winner), None)
        self._scores = {person: _collect_clear_scores(ballot, matrix.options) for person, ballot in ballots.items()}

        self.is_deadlocked = all(map(self._is_rejected, matrix.options))
        self.is_split = self.needs_debate = self.is_deadlocked
        if winner and not self.is_deadlocked:
            scores = self._list_scores(winner)
            discontented = sum(_is_discontented(own, winner) for own in self._scores.values())
            is_lukewarm = fmean(scores or [NO_OPINION]) < LUKEWARM_BELOW
            self.is_split = 2 * discontented >= len(ballots) or any(score < DISLIKED_BELOW for score in scores)
            self.needs_debate = discontented > 0 or (is_lukewarm and bool(config.proposal.open_issues))

    def list_vetoed(self) -> tuple[Option, ...]:
        """Return the options that somebody rules out."""
        vetoed = {each.option for ballot in self.ballots.values() for each in ballot.ratings if each.veto}
        return tuple(option for option in self.options if option.id in vetoed)

    def list_content(self, option: str) -> set[str]:
        """Return the people who are known to be content with the option with this ID."""
        return {person for person, own in self._scores.items() if option in own and not _is_discontented(own, option)}

    def _is_rejected(self, option: str) -> bool:
        scores = self._list_scores(option)
        is_lukewarm = 2 * len(scores) > len(self.ballots) and fmean(scores) < LUKEWARM_BELOW
        return is_lukewarm or any(score < DISLIKED_BELOW for score in scores)

    def _list_scores(self, option: str) -> list[float]:
        return [own[option] for own in self._scores.values() if option in own]


def _collect_clear_scores(ballot: CountedBallot, feasible: Sequence[str]) -> dict[str, float]:
    return {each.option: each.score for each in ballot.ratings if each.is_clear and each.option in feasible}


def _is_discontented(scores: Mapping[str, float], option: str) -> bool:
    """Whether a person with these scores dislikes the option, or has a clearly better one."""
    best = max(scores.values(), default=NO_OPINION)
    return scores.get(option, NO_OPINION) < max(DISLIKED_BELOW, best - _MAX_REGRET)
