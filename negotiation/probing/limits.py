"""How much somebody may ask of one person in small rooms within a day."""

from collections import Counter
from collections.abc import Collection, Sequence
from math import inf
from typing import NamedTuple

from negotiation.probing.exposure import hash_subject, is_bare_time, list_exposed, list_prices
from parley.identity import derive_id
from parley.probes import Probe
from parley.proposals import Proposal
from parley.text.prices import parse_prices

_MAX_QUESTIONS = 20
_MAX_PRICED_QUESTIONS = 10
_MAX_OPTIONS = 80
_MIN_GAP_RATIO = 1.15
_MIN_STEP_RATIO = 1.06
_MAX_HALVINGS = 2  # one more is allowed if the question also has other new prices
_HALVING_SHARE = 0.6


def build_probes(proposal: Proposal, asker: str | None, suspects: Collection[str]) -> dict[str, Probe]:
    """Return what a proposal asks of each exposed person. The arguments are those of `list_exposed`."""
    probes: dict[str, Probe] = {}
    for issue in proposal.issues:
        subjects = issue.as_listed().list_subjects()
        asked = Probe(
            options=frozenset(hash_subject(issue, each) for each in subjects if not is_bare_time(issue, each)),
            times=frozenset(hash_subject(issue, each) for each in subjects if is_bare_time(issue, each)),
            prices=frozenset(list_prices(subjects)),
        )
        if issue in proposal.numbers:
            asked = build_inquiry_probe(f"{proposal.question} {issue.model_dump_json()}")
        for person in list_exposed(proposal, issue, asker, suspects):
            probes[person] = probes.get(person, Probe()) + asked
    return probes


def build_inquiry_probe(question: str) -> Probe:
    """Return what a question to the twins asks of each: it counts as one option, with the prices that it states."""
    prices = frozenset(float(each.amount) for each in parse_prices(question))
    return Probe(options=frozenset([derive_id("inquiry", question).hex[:16]]), prices=prices)


def find_excess(new: Probe, own: Sequence[Probe], related: Sequence[Probe], scale: float = 1) -> str | None:
    """Return what somebody would have asked too much of, such as "many different prices", or None if they may ask.

    Args:
        new: What they ask of a person, without what they have asked before.
        own: Their earlier questions to that person within the window, oldest first.
        related: Those of other accounts that may be theirs too. Only their prices count.
        scale: Multiplies the limits.
    """
    if len(own) >= _MAX_QUESTIONS * scale:
        return "many different questions"
    if new.options and len(sum(own, Probe()).options) >= _MAX_OPTIONS * scale:
        return "many different options"
    if not new.prices:
        return None
    priced, limit = [each for each in (*related, *own) if each.prices], _MAX_PRICED_QUESTIONS * scale
    if sum(bool(each.prices) for each in own) >= limit or len(priced) >= 2 * limit:
        return "many different prices"
    if _closes_in(new, own, scale) or _closes_in(new, priced, scale):
        return "ever closer prices"
    return None


class _Gap(NamedTuple):
    """The nearest prices that were asked about, and how many of the latest questions in a row about halved it."""

    low: float
    high: float
    halvings: int


def _closes_in(new: Probe, earlier: Sequence[Probe], scale: float) -> bool:
    """Whether the new prices halve a narrow gap once too often, or cut a just narrowed one into small steps."""
    gaps = Counter(_find_gap(price, earlier) for price in new.prices)
    for gap, cuts in gaps.items():
        if cuts > 1 and gap.halvings >= scale and gap.high <= gap.low * _MIN_STEP_RATIO ** (cuts + 1):
            return True
    halvings = [gap.halvings if gap.high <= gap.low * _MIN_GAP_RATIO else 0 for gap in gaps]
    return max(halvings) > _MAX_HALVINGS * scale or min(halvings) >= _MAX_HALVINGS * scale


def _find_gap(price: float, earlier: Sequence[Probe]) -> _Gap:
    low, high, halvings = 0.0, inf, 0
    for prices in filter(None, (each.prices for each in earlier)):
        width = high - low
        low = max([low, *(each for each in prices if each < price)])
        high = min([high, *(each for each in prices if each > price)])
        is_halved = high - low <= width * _HALVING_SHARE < inf
        halvings = halvings + 1 if is_halved else 0
    return _Gap(low, high, halvings)
