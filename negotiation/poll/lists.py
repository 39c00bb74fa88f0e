"""Decide one list of a poll: set aside what cannot win, apply the voting rule, and see whether the unknown matters."""

from collections.abc import Collection, Mapping, Sequence
from copy import replace
from dataclasses import dataclass
from datetime import datetime
from functools import cached_property

from negotiation.poll.answers import NO_BELOW
from negotiation.poll.rules.methods import TieBreaker, build_matrix
from negotiation.poll.rules.registry import select_winner
from negotiation.poll.state import Poll
from negotiation.poll.tasks.split import split_tasks
from negotiation.room_state.keeping import KEEPING_LIST
from parley.options import MAX_RATING, NO_OPINION, Option, OptionList
from parley.rooms.budgets import find_broken_budget
from parley.rooms.outcomes import Attendance, Outcome
from parley.rooms.results import ListResult, SetAsideReason
from parley.rooms.verdicts import Verdict

MAX_BEST_ATTENDED = 3
_TOO_DEAR = "Together, the tasks cost more than the budget allows."

type Ratings = Mapping[str, Mapping[str, float]]
"""From 0 to 5, by person and option ID. An unknown one is missing."""


@dataclass(frozen=True)
class ListDecision:
    """What one list adopts.

    Attributes:
        adopted: The options that it picks, in the same order. A task has its owner here.
        decisive: The people whose unknown ratings could change that, or bring it about.
    """

    result: ListResult
    adopted: Sequence[Option] = ()
    decisive: Collection[str] = ()

    def drop_picks(self, outcome: Outcome = "decided") -> ListDecision:
        """Return it as a list that adopts nothing. By default it is not left open: another list has decided it."""
        return ListDecision(replace(self.result, outcome=outcome, picked=(), tied=(), note=""))


class ListCount:
    """The count of one list.

    Args:
        now: Earlier times cannot win.
        accepted: The best attended option that the organiser has accepted, if any.
        earlier: What the lists before it have picked. It gets what those leave of the budgets.
    """

    def __init__(
        self,
        poll: Poll,
        listed: OptionList,
        now: datetime,
        accepted: Attendance | None = None,
        earlier: Sequence[Option] = (),
    ) -> None:
        self._poll = poll
        self._listed = listed
        self._now = now
        self._accepted = accepted
        self._earlier = earlier
        self._options = {option.id: option for option in listed.options}
        self._keep = next((option for option in listed.options if option.keeps_plan), None)
        self._tie_breaker = TieBreaker(list(self._options), poll.config.make_rng("lot"))

    @cached_property
    def _verdicts(self) -> dict[str, dict[str, Verdict]]:
        """By option ID and person. They include those of removed people, of which only the vetoes count."""
        people = self._poll.config.veto_holders
        options = self._options.items()
        return {id: {person: self._poll.get_verdict(person, option) for person in people} for id, option in options}

    @cached_property
    def _ratings(self) -> Ratings:
        ratings: dict[str, dict[str, float]] = {person: {} for person in self._poll.voters}
        for id, verdicts in self._verdicts.items():
            for person, known in ratings.items():
                if (rating := verdicts[person].rating) is not None:
                    known[id] = rating
        return ratings

    @cached_property
    def _set_aside(self) -> dict[str, SetAsideReason]:
        reasons = {id: self._find_obstacle(option) for id, option in self._options.items()}
        return {id: reason for id, reason in reasons.items() if reason}

    @property
    def is_deadlocked(self) -> bool:
        """Whether each option is set aside, or has more people against it than for it. Keeping the plan is none."""
        for id in self._list_changes():
            verdicts = [self._verdicts[id][person] for person in self._poll.voters]
            if sum(verdict.is_for for verdict in verdicts) >= sum(verdict.is_against for verdict in verdicts):
                return False
        return True

    def decide(self) -> ListDecision:
        """Pick the best of the options that are left. On a list of tasks, this may block for seconds."""
        if not self._options:
            return self._fail("no_options")
        if len(self._poll.voters) < self._poll.config.quorum:
            return self._fail("no_quorum")
        if self._listed.kind == "tasks":
            return self._share_out()

        left = self._list_left()
        if self._listed == KEEPING_LIST and not left:
            return self._fail("decided")  # Most refuse to keep the plan, so the other lists decide.
        if not left:
            return self._fail("all_vetoed" if "vetoed" in self._set_aside.values() else "none_acceptable")
        unrated = [person for person, known in self._ratings.items() if any(id not in known for id in left)]
        has_free_days = self._listed.name in self._poll.round.days  # Code has listed them, so any of them will do.
        if not (self._set_aside or has_free_days or any(self._ratings.values())):
            return self._fail("no_opinion", unrated)

        picked, tied = self._pick_or_keep(self._ratings)
        for person in self._poll.config.veto_holders:  # Somebody who can skip a dish still needs one to eat.
            verdicts = [self._poll.get_verdict(person, self._options[id]) for id in picked]
            if verdicts and all(verdict.is_skipped and verdict.is_against for verdict in verdicts):
                return self._fail("all_vetoed")

        worst_picked, worst_tied = self._pick_or_keep(self._turn_against(picked, left))
        is_safe = {*picked} <= {*worst_picked, *worst_tied}
        outcome = "tied" if tied else "decided"
        result = ListResult(
            name=self._listed.name, outcome=outcome, picked=picked, set_aside=self._set_aside, tied=tied
        )
        return ListDecision(result, [self._options[id] for id in picked], () if is_safe else unrated)

    def list_best_attended(self) -> list[Attendance]:
        """Return the options that the fewest required people would miss, ranked by the voting rule.

        Only their time may be in the way, and for at most half of those people.
        """
        question = self._poll.question
        required = {*question.participants} - {*question.optional}
        absent = {}
        for id, reason in self._set_aside.items():
            vetoes = {person: verdict.vetoes for person, verdict in self._verdicts[id].items() if verdict.vetoes}
            kinds = {breach.kind for breaches in vetoes.values() for breach in breaches}
            if reason == "vetoed" and kinds == {"time"} and 2 * len(vetoes) <= len(required | vetoes.keys()):
                absent[id] = tuple(sorted(vetoes))

        fewest = min(map(len, absent.values()), default=0)
        best, _ = self._pick([id for id in absent if len(absent[id]) == fewest], self._ratings, MAX_BEST_ATTENDED)
        return [Attendance(option=id, label=self._options[id].label, cannot_come=absent[id]) for id in best]

    def _list_left(self) -> list[str]:
        return [id for id in self._options if id not in self._set_aside]

    def _list_changes(self) -> list[str]:
        return [id for id in self._list_left() if not self._options[id].keeps_plan]

    def _fail(self, outcome: Outcome, decisive: Collection[str] = ()) -> ListDecision:
        set_aside = {} if self._listed.kind == "tasks" else self._set_aside
        return ListDecision(ListResult(name=self._listed.name, outcome=outcome, set_aside=set_aside), (), decisive)

    def _find_obstacle(self, option: Option) -> SetAsideReason | None:
        """Return why an option cannot win. No majority is needed against a motion, which the voting rule decides."""
        question = self._poll.question
        if option.has_begun(self._now, question.zone):
            return "past"
        if self._is_too_dear([option.id]):
            return "budget"

        excused = self._list_excused(option)
        for person, verdict in self._verdicts[option.id].items():
            if any(person not in excused or breach.kind != "time" for breach in verdict.vetoes):
                return "vetoed"

        away = {*excused, *(question.optional if option.facts.meetings else ())}
        ratings = [known.get(option.id, NO_OPINION) for person, known in self._ratings.items() if person not in away]
        is_refused = 2 * sum(rating < NO_BELOW for rating in ratings) > len(ratings)
        return "refused" if is_refused and not self._listed.is_motion else None

    def _list_excused(self, option: Option) -> Collection[str]:
        """Return without whom an option may go ahead, if it is the accepted one or another list's at its time."""
        accepted = self._accepted
        if accepted is None or (accepted.option in self._options and accepted.option != option.id):
            return ()
        times = [listed.facts.meetings for listed in self._poll.question.options if listed.id == accepted.option]
        return accepted.cannot_come if option.facts.meetings in times else ()

    def _pick_or_keep(self, ratings: Ratings) -> tuple[tuple[str, ...], tuple[str, ...]]:
        """Pick as `_pick` does. The option that keeps the plan is picked alone, if it wins or ties for first place."""
        if self._keep:
            first = select_winner(build_matrix(self._list_left(), ratings), self._poll.config.rule, self._tie_breaker)
            if first and self._keep.id in (first.winner, *first.tied):
                return (self._keep.id,), ()
        return self._pick(self._list_changes(), ratings, self._listed.picks, as_one=True)

    def _pick(
        self, options: Sequence[str], ratings: Ratings, number: int, *, as_one: bool = False
    ) -> tuple[tuple[str, ...], tuple[str, ...]]:
        """Return the IDs of the best `number` of options, best first, and of those between which a lot decided.

        A tied motion fails. Of times that everybody rates alike, the first is taken.
        Options that are adopted `as_one` must keep to the budgets together.
        """
        picked: list[str] = []
        draws: list[tuple[str, ...]] = []
        while len(picked) < number:
            left = [
                id
                for id in options
                if id not in picked and not (as_one and picked and self._is_too_dear([*picked, id]))
            ]
            result = select_winner(build_matrix(left, ratings), self._poll.config.rule, self._tie_breaker)
            if result is None:
                break

            drawn = [id for id in left if id in result.drawn]
            are_alike = all(len({known.get(id, NO_OPINION) for id in drawn}) == 1 for known in ratings.values())
            if drawn and self._listed.is_motion:
                picked.append(drawn[-1])
            elif are_alike and self._listed.kind == "times":
                picked.append(drawn[0])
            else:
                picked.append(result.winner)
                draws.append(result.drawn)
        return tuple(picked), next((draw for draw in reversed(draws) if not {*draw} <= {*picked}), ())

    def _is_too_dear(self, ids: Sequence[str]) -> bool:
        first, *others = (self._options[id] for id in ids)
        return bool(find_broken_budget(self._poll.question, first, [*self._earlier, *others]))

    def _turn_against(self, picked: Collection[str], options: Sequence[str]) -> Ratings:
        """Return the ratings as they would be if each unknown one were 0 for what is `picked`, and 5 for its rivals."""
        worst = {id: 0.0 if id in picked else MAX_RATING for id in options}
        return {person: {**worst, **known} for person, known in self._ratings.items()}

    def _share_out(self) -> ListDecision:
        """Have the solver give each task an owner. That is a guess where the owner's rating of it is unknown."""
        if self._is_too_dear(list(self._options)):
            return ListDecision(ListResult(name=self._listed.name, outcome="none_acceptable", note=_TOO_DEAR))

        poll = self._poll
        verdicts_by_person = {}
        for person in poll.voters:
            verdicts = [self._verdicts[option.id][person] for option in self._listed.options]
            verdicts_by_person[person] = replace(poll.get_twin_verdicts(person), verdicts=verdicts)

        split = split_tasks(poll.question, self._listed, verdicts_by_person, poll.config.make_rng("tasks"))
        owners = {id: option.facts.tasks[0].owner for id, option in zip(self._options, split.options, strict=False)}
        unrated = {owner for id, owner in owners.items() if owner and id not in self._ratings[owner]}
        result = ListResult(name=self._listed.name, outcome=split.outcome, picked=tuple(owners), note=split.note)
        return ListDecision(result, split.options, unrated if len(verdicts_by_person) > 1 else ())
