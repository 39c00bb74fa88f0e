"""What a plan adds to an evaluation: its total price, doubts that other items settle, and objections."""

from collections.abc import Iterator, Mapping, Sequence

from parley.attributes import LimitCheck
from parley.issues.plan import PLAN_DATES, PLAN_TOTAL, Plan
from parley.options import Candidate
from parley.profile.assessment import Assessment, build_check
from parley.profile.base import CheckContext
from parley.profile.conditions import TextLimit
from parley.profile.entries import Profile
from parley.profile.estimates import MIN_CLEAR_CONFIDENCE, NOTHING_KNOWN, Estimate, add_up
from parley.profile.facts import Knowledge
from parley.profile.money import PriceLimit
from parley.profile.values import ProfileValue
from parley.profile.work import Capacity
from parley.rooms.ballots import Objection, ObjectionKind
from parley.text.labels import MEALS, TRIPS, categorise_terms, read_label

_OPPOSED_BELOW = 2.0
"""An LLM's rating from here to 2.5 is a slight preference, for which nobody would ask to change a plan."""


def assess_total(plan: Plan, total: Candidate, profile: Profile, group_size: int) -> Assessment:
    """Check a plan's total price. A limit on meals is not broken by the price of a whole trip.

    Args:
        group_size: The number of people, used to convert between prices per person and per group.
    """
    kinds = [_categorise(item) for item in plan.items if item.id not in (total.id, PLAN_DATES)]
    checks: list[LimitCheck] = []
    for entry in profile.limits:
        if isinstance(entry.value, PriceLimit):
            finding = entry.value.check_price(total, group_size)
            if finding and (finding == "met" or _covers_plan(entry.value, kinds)):
                checks.append(build_check(entry, total, finding))
        elif entry.value.disclosure == "money":
            finding = entry.limit.check(total, CheckContext(group_size))
            checks.append(build_check(entry, total, finding or "unknown"))
    return Assessment(checks=tuple(checks))


def _covers_plan(limit: PriceLimit, kinds: Sequence[frozenset[str]]) -> bool:
    """Return whether a price limit applies to a plan's total, given the categories of each of its items."""
    if limit.category is None or (limit.category == "travel" and any(categories & TRIPS for categories in kinds)):
        return True
    scope = MEALS if limit.category in MEALS else {limit.category}
    return all(categories & scope for categories in kinds)


def drop_settled_doubts(
    checks: Mapping[Candidate, Sequence[LimitCheck]], profile: Profile
) -> dict[Candidate, list[LimitCheck]]:
    """Return the checks of each item, without the unknown ones that another item answers.

    Judged alone, a hotel may be too expensive or need a flight. In a plan, the total price and the journey tell.
    """
    values = {entry.id: entry.value for entry in profile.limits}
    checked_items: dict[str, list[Candidate]] = {}
    for item, own in checks.items():
        for check in own:
            checked_items.setdefault(check.evidence_id, []).append(item)

    def is_settled(item: Candidate, check: LimitCheck) -> bool:
        """Whether an item's unknown check is answered by the plan's total price, or by its item for the journey."""
        value = values.get(check.evidence_id)
        others = checked_items[check.evidence_id]
        if check.status != "unknown" or value is None:
            return False
        if value.disclosure == "money":
            return not item.attributes.prices and any(other.id == PLAN_TOTAL for other in others)
        if not _excludes_only_travel(value):
            return False
        kinds = _categorise(item)
        return bool(kinds) and "travel" not in kinds and any("travel" in _categorise(other) for other in others)

    kept: dict[Candidate, list[LimitCheck]] = {}
    for item, own in checks.items():
        kept[item] = [check for check in own if not is_settled(item, check)]
    return kept


def _excludes_only_travel(value: ProfileValue) -> bool:
    """Return whether a value is a limit in free text that excludes nothing but ways to travel."""
    if not isinstance(value, TextLimit) or not value.excludes:
        return False
    return all(_categorise_text(name) == {"travel"} for name in value.excludes)


def merge_assessments(assessments: Mapping[Candidate, Assessment]) -> Assessment:
    """Assess the whole plan. It is as bad as its most disliked item. Likes from the same evidence count once."""
    checks = [check for assessment in assessments.values() for check in assessment.checks]
    certain = {check.evidence_id: check for check in checks if check.status == "violated" and not check.question}

    estimates = [assessment.estimate for assessment in assessments.values() if assessment.estimate]
    estimates = [estimate for estimate in estimates if estimate.basis != "unknown"]
    weakest_first = sorted(estimates, key=lambda estimate: abs(estimate.lean))
    strongest = {frozenset(estimate.evidence): estimate for estimate in weakest_first}
    whole = add_up(estimate for estimate in strongest.values() if estimate.lean > 0)
    worst = min(filter(_list_dislikes, estimates), key=lambda estimate: estimate.score, default=None)
    if worst:
        whole = worst._replace(score=min(worst.score, _OPPOSED_BELOW))

    return Assessment(
        checks=tuple(dict.fromkeys(certain.get(check.evidence_id, check) for check in checks)),
        estimate=whole,
    )


def list_objections(
    item: Candidate, assessment: Assessment, profile: Profile, *, is_vetoed: bool
) -> Iterator[Objection]:
    """Yield an objection for each limit that a plan's item breaks or may break, and for each clear dislike of it.

    Args:
        assessment: How the item suits the person.
        is_vetoed: The twin vetoes the item. Otherwise a violated limit is reported as "unknown".
    """
    values = {entry.id: entry.value for entry in profile.entries}
    failed = [check for check in assessment.checks if check.status != "met"]
    for check in failed:
        value = values.get(check.evidence_id)
        kind: ObjectionKind = "unknown"
        if isinstance(value, Knowledge):
            kind = "unavailable"
        elif is_vetoed and check.status == "violated":
            kind = "hours" if item.owner == profile.person and isinstance(value, Capacity) else "violated"
        yield Objection(candidate=item.id, evidence_id=check.evidence_id, kind=kind)

    cited = {check.evidence_id for check in failed if check.evidence_id in values}
    for evidence_id in _list_dislikes(assessment.estimate or NOTHING_KNOWN):
        if evidence_id not in cited:
            yield Objection(candidate=item.id, evidence_id=evidence_id, kind="dislike")


def _list_dislikes(estimate: Estimate) -> tuple[str, ...]:
    """Return the IDs of the evidence against an item.

    An LLM also cites what it found outweighed, or only guesses from. So its citations count only with a clear, low
    rating.
    """
    is_clear = estimate.basis == "stated" or estimate.confidence >= MIN_CLEAR_CONFIDENCE
    if estimate.by_llm and (estimate.basis == "unknown" or estimate.score >= _OPPOSED_BELOW or not is_clear):
        return ()
    return estimate.opposing


def _categorise(item: Candidate) -> frozenset[str]:
    """Return the categories of a plan's item, such as "travel", from its words and its attributes."""
    return _categorise_text(item.description).union(item.attributes.categories) - {"other"}


def _categorise_text(text: str) -> frozenset[str]:
    """Return the categories of the things that the tables recognise in a text."""
    return categorise_terms(read_label(text).terms)
