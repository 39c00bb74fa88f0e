"""Stop rooms from measuring a hard constraint that may not be named.

Whoever writes the options learns from each veto, and from the winner. A refusal must not depend on the exact limit, or
it would reveal it as well (simulatable auditing: Kenthapadi, Mishra and Nissim 2005). A refused option is unknown, so
its person is asked and no verdict for it is firm.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from decimal import Decimal
from itertools import pairwise
from math import floor

from parley.attributes import ConstraintCheck
from parley.disclosure import LimitUse
from parley.identity import derive_id
from parley.matching import MatchOption
from parley.profile.assessment import Assessment, build_check
from parley.profile.entries import ProfileEntry
from parley.profile.money import PriceLimit
from parley.profile.work import Capacity

MAX_USES = 10
"""Different sets of options that one constraint answers in one project within `USE_WINDOW`."""

USE_WINDOW = timedelta(days=1)
PRICE_WINDOW = timedelta(days=30)
MIN_PRICE_RATIO = Decimal("1.1")
"""Within a limit's band, the prices that are compared with it must be this far apart."""

_BANDS_PER_DECADE = 10


def find_price_band(amount: Decimal) -> tuple[Decimal, Decimal]:
    """Return the fixed band [low, high) that holds an amount.

    Each is 26 % wide, as in the R10 series of ISO 3.
    """
    if not amount:
        return amount, amount
    index = floor(amount.log10() * _BANDS_PER_DECADE)
    return Decimal(10) ** (Decimal(index) / _BANDS_PER_DECADE), Decimal(10) ** (Decimal(index + 1) / _BANDS_PER_DECADE)


@dataclass(frozen=True)
class ProbingGuard:
    """Decides which checks a room may have.

    Attributes:
        limits: The constraints that count but may not be named.
        history: Their earlier uses in this project. `review` appends to it, so that concurrent rooms see each other.
        now: The current time.
    """

    limits: Sequence[ProfileEntry]
    history: list[LimitUse]
    now: datetime

    def review(
        self, assessments: Mapping[MatchOption, Assessment], group_size: int
    ) -> tuple[dict[MatchOption, tuple[ConstraintCheck, ...]], list[LimitUse]]:
        """Return each option's checks with the refused ones made unknown, and one use per affected constraint.

        Args:
            group_size: The number of people, used to convert between prices per person and per group.
        """
        reviewed = {option: each.checks for option, each in assessments.items()}
        uses = list[LimitUse]()
        for entry in self.limits:
            amounts = {option: _list_amounts(entry, option, group_size) for option in assessments}
            use = self._decide(entry, assessments, amounts)
            if use is None:
                continue
            uses.append(use)
            vetoed = self._list_vetoed(entry)
            for option in assessments:
                is_refused = use.suspended or amounts[option] & set(use.refused)
                if is_refused and _hash_option(option, amounts[option]) not in vetoed:
                    others = [check for check in reviewed[option] if check.evidence_id != entry.id]
                    reviewed[option] = (*others, build_check(entry, option.candidate, "unknown"))
        self.history.extend(use for use in uses if use not in self.history)
        return reviewed, uses

    def _list_answers(self, entry: ProfileEntry) -> list[LimitUse]:
        return [use for use in self.history if use.evidence_id == entry.id and not use.suspended]

    def _list_vetoed(self, entry: ProfileEntry) -> set[str]:
        return {option for use in self._list_answers(entry) for option in use.vetoed}

    def _decide(
        self,
        entry: ProfileEntry,
        assessments: Mapping[MatchOption, Assessment],
        amounts: Mapping[MatchOption, set[Decimal]],
    ) -> LimitUse | None:
        """A recount is not a new use. Only a shared price, which changes with the group, is looked at again."""
        key, earlier = _hash_options(assessments), self._list_answers(entry)
        repeated = [use for use in earlier if use.options == key]
        recent = {use.options for use in earlier if self.now - use.at < USE_WINDOW}
        if not repeated and len(recent) >= MAX_USES:
            return LimitUse(evidence_id=entry.id, options=key, at=self.now, suspended=True)

        prices = set[Decimal]().union(*amounts.values())
        close, is_too_fine = (), False
        if isinstance(entry.value, PriceLimit) and prices:
            known = {amount for use in earlier if self.now - use.at < PRICE_WINDOW for amount in use.answered}
            close, is_too_fine = _find_close_prices(entry.value.amount, prices, known)
        for use in repeated:
            if set(close) <= {*use.answered, *use.refused}:
                return use
        if not prices and not any(_is_touched(entry, *each) for each in assessments.items()):
            return None

        answered, refused = ((), close) if is_too_fine else (close, ())
        vetoed = []
        for option, assessment in assessments.items():
            if _is_violated(entry, assessment) and amounts[option].isdisjoint(refused):
                vetoed.append(_hash_option(option, amounts[option]))
        return LimitUse(
            evidence_id=entry.id, options=key, at=self.now, answered=answered, refused=refused, vetoed=tuple(vetoed)
        )


def _find_close_prices(limit: Decimal, amounts: set[Decimal], known: set[Decimal]) -> tuple[tuple[Decimal, ...], bool]:
    """Return the amounts in the limit's band that earlier answers do not settle, and whether they lie too close."""
    low, high = find_price_band(limit)
    below = max((each for each in known if each <= limit), default=None)
    above = min((each for each in known if each > limit), default=None)
    close = tuple(sorted(each for each in amounts if (below or low) < each < (above or high)))
    tested = sorted({*close, *filter(None, (below, above))})
    return close, any(higher < lower * MIN_PRICE_RATIO for lower, higher in pairwise(tested))


def _list_amounts(entry: ProfileEntry, option: MatchOption, group_size: int) -> set[Decimal]:
    limit = entry.value
    return limit.list_compared_amounts(option.candidate, group_size) if isinstance(limit, PriceLimit) else set()


def _is_touched(entry: ProfileEntry, option: MatchOption, assessment: Assessment) -> bool:
    if isinstance(entry.value, Capacity) and option.kind == "task":
        return True
    return any(check.evidence_id == entry.id and check.status != "met" for check in assessment.checks)


def _is_violated(entry: ProfileEntry, assessment: Assessment) -> bool:
    return any(check.evidence_id == entry.id and check.status == "violated" for check in assessment.checks)


def _hash_option(option: MatchOption, amounts: set[Decimal]) -> str:
    return derive_id("option", option.model_dump_json(), *map(str, sorted(amounts))).hex[:16]


def _hash_options(options: Iterable[MatchOption]) -> str:
    return derive_id("options", *sorted(each.model_dump_json() for each in options)).hex[:16]
