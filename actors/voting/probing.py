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

from actors.matching.constraints import list_compared_amounts
from actors.matching.interface import Assessment, MatchOption
from actors.matching.wording import build_check
from parley.ballots import IssueKind
from parley.disclosure import LimitUse
from parley.identity import derive_id
from parley.profile.entries import ProfileEntry
from parley.profile.values import Capacity, PriceLimit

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
    ) -> tuple[dict[MatchOption, Assessment], list[LimitUse]]:
        """Return the assessments with refused checks made unknown, and one use per affected constraint.

        Args:
            group_size: The number of people, used to convert between prices per person and per group.
        """
        reviewed, uses = dict(assessments), list[LimitUse]()
        key = _hash_options(assessments, group_size)
        for entry in self.limits:
            amounts = {option: _list_amounts(entry, option, group_size) for option in assessments}
            use = next((each for each in self.history if (each.evidence_id, each.options) == (entry.id, key)), None)
            if use is None or use.suspended:
                use = self._decide(entry, key, assessments, set[Decimal]().union(*amounts.values()))
            if use is None:
                continue
            uses.append(use)
            for option in (each for each in assessments if use.suspended or amounts[each] & set(use.refused)):
                reviewed[option] = _leave_to_person(reviewed[option], entry, option)
        self.history.extend(use for use in uses if use not in self.history)
        return reviewed, uses

    def _decide(
        self, entry: ProfileEntry, key: str, assessments: Mapping[MatchOption, Assessment], amounts: set[Decimal]
    ) -> LimitUse | None:
        earlier = [each for each in self.history if each.evidence_id == entry.id and not each.suspended]
        use = LimitUse(evidence_id=entry.id, options=key, at=self.now)
        if len({each.options for each in earlier if self.now - each.at < USE_WINDOW}) >= MAX_USES:
            return use.model_copy(update={"suspended": True})
        if isinstance(entry.value, PriceLimit) and amounts:
            known = {amount for each in earlier if self.now - each.at < PRICE_WINDOW for amount in each.answered}
            close, is_too_fine = _find_close_prices(entry.value.amount, amounts, known)
            return use.model_copy(update={"refused" if is_too_fine else "answered": close})
        return use if any(_is_touched(entry, *each) for each in assessments.items()) else None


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
    return list_compared_amounts(limit, option.candidate, group_size) if isinstance(limit, PriceLimit) else set()


def _is_touched(entry: ProfileEntry, option: MatchOption, assessment: Assessment) -> bool:
    if isinstance(entry.value, Capacity) and option.kind is IssueKind.ASSIGNMENT:
        return True
    return any(check.evidence_id == entry.id and check.status != "met" for check in assessment.checks)


def _leave_to_person(assessment: Assessment, entry: ProfileEntry, option: MatchOption) -> Assessment:
    others = (check for check in assessment.checks if check.evidence_id != entry.id)
    return assessment.model_copy(update={"checks": (*others, build_check(entry, option.candidate, "unknown"))})


def _hash_options(options: Iterable[MatchOption], group_size: int) -> str:
    return derive_id("options", group_size, *sorted(each.model_dump_json() for each in options)).hex[:16]
