"""Judge a plan item by item, and find the smallest change that would remove each objection."""

from collections.abc import Iterator, Mapping
from datetime import timedelta
from textwrap import shorten

from actors.matching.offline.checks import MEALS, TRIPS, categorise_terms
from actors.matching.offline.labels import read_label
from parley.attributes import ConstraintCheck
from parley.ballots import Objection
from parley.matching import MatchOption
from parley.options import Candidate
from parley.pricing import MAX_FIXED_PERIOD
from parley.profile.access import ACCESS_LABELS, AccessNeed
from parley.profile.agenda import check_interval
from parley.profile.assessment import Assessment, build_check
from parley.profile.conditions import Conditional, TextConstraint
from parley.profile.entries import Profile
from parley.profile.facts import Knowledge
from parley.profile.food import Allergy
from parley.profile.money import PriceLimit
from parley.profile.tastes import Preference
from parley.profile.time import Availability
from parley.profile.values import ProfileValue
from parley.questions.plan import PLAN_DATES, PLAN_SUM, PLAN_TOTAL, Plan
from parley.schedule import Interval, load_zone

DISLIKE_WEIGHT = -0.3
"""A contribution of this weight or lower is an objection."""

_MAX_SHIFT_DAYS = 60
_MAX_REASON_CHARS = 200

type ItemAssessments = Mapping[MatchOption, Assessment]


def list_plan_options(plan: Plan) -> list[MatchOption]:
    """Return the items that a matcher judges. The total price needs only arithmetic: see `assess_total`."""
    return [MatchOption(issue="plan", candidate=item) for item in plan.items if item is not plan.total]


def assess_total(plan: Plan, profile: Profile, group_size: int) -> dict[MatchOption, Assessment]:
    """Check the total price, if there is one. A limit on meals is not broken by the price of a whole trip.

    Args:
        group_size: The number of people, used to convert between prices per person and per group.
    """
    if (total := plan.total) is None:
        return {}
    kinds = [_categorise(each.candidate) for each in list_plan_options(plan) if each.candidate.id != PLAN_DATES]
    checks: list[ConstraintCheck] = []
    for entry in profile.constraints:
        if isinstance(limit := entry.value, PriceLimit) and (finding := limit.check_price(total, group_size)):
            is_trip = limit.category == "travel" and any(each & TRIPS for each in kinds)
            scope = MEALS if limit.category in MEALS else {limit.category}
            if finding == "met" or limit.category is None or is_trip or all(each & scope for each in kinds):
                checks.append(build_check(entry, total, finding))
        elif isinstance(limit, TextConstraint) and limit.topic == "money":
            checks.append(build_check(entry, total, "unknown"))
    return {MatchOption(issue="plan", candidate=total): Assessment(checks=tuple(checks))}


def drop_settled_doubts(assessments: ItemAssessments, profile: Profile) -> dict[MatchOption, Assessment]:
    """Remove the unknown checks that another item answers.

    Judged alone, a hotel may be too expensive or need a flight. In a plan, the total price and the journey tell.
    """
    values = {entry.id: entry.value for entry in profile.constraints}
    checked = [(option.candidate, check) for option, each in assessments.items() for check in each.checks]

    def is_settled(item: Candidate, evidence_id: str) -> bool:
        others = [other for other, check in checked if check.evidence_id == evidence_id]
        match values.get(evidence_id):
            case PriceLimit() | TextConstraint(topic="money"):
                return not item.attributes.prices and any(other.id == PLAN_TOTAL for other in others)
            case TextConstraint(excludes=names) if names and all(_categorise_text(x) == {"travel"} for x in names):
                kinds = _categorise(item)
                return bool(kinds) and "travel" not in kinds and any("travel" in _categorise(each) for each in others)
            case _:
                return False

    def settle(item: Candidate, assessment: Assessment) -> Assessment:
        kept = (x for x in assessment.checks if x.status != "unknown" or not is_settled(item, x.evidence_id))
        return assessment.model_copy(update={"checks": tuple(kept)})

    return {option: settle(option.candidate, each) for option, each in assessments.items()}


def merge_assessments(assessments: ItemAssessments) -> Assessment:
    """Assess the whole plan. Each piece of evidence counts once, however many items it concerns."""
    checks = [check for each in assessments.values() for check in each.checks]
    certain = {each.evidence_id: each for each in checks if each.status == "violated" and not each.question}
    parts = sorted((x for each in assessments.values() for x in each.contributions), key=lambda x: abs(x.weight))
    return Assessment(
        checks=tuple(dict.fromkeys(certain.get(each.evidence_id, each) for each in checks)),
        contributions=tuple({each.evidence_id: each for each in parts}.values()),
    )


def list_objections(
    item: Candidate, assessment: Assessment, profile: Profile, *, is_vetoed: bool
) -> Iterator[Objection]:
    """Yield what speaks against one item of a plan. Each objection is worded by a template from the entry it cites.

    Args:
        assessment: How the item suits the person.
        is_vetoed: The twin vetoes the item. Otherwise a violated constraint is reported as "unknown".
    """
    values = {entry.id: entry.value for entry in profile.entries}
    for check in (each for each in assessment.checks if each.status != "met"):
        value, is_violated = values.get(check.evidence_id), is_vetoed and check.status == "violated"
        reason = value.describe(profile.timezone) if value else check.reason
        is_unpriced = isinstance(value, PriceLimit) and not item.attributes.prices
        hint = "State its price, or the plan's total." if is_unpriced else ""
        yield Objection(
            candidate=item.id,
            evidence_id=check.evidence_id,
            kind="unavailable" if isinstance(value, Knowledge) else "violated" if is_violated else "unknown",
            reason=shorten(reason, _MAX_REASON_CHARS),
            suggestion=_suggest_change(item, check.evidence_id, value, profile)
            if is_violated or isinstance(value, Knowledge)
            else hint,
        )
    checked = {each.evidence_id for each in assessment.checks if each.status != "met"}
    for part in (
        each for each in assessment.contributions if each.weight <= DISLIKE_WEIGHT and each.evidence_id not in checked
    ):
        value = values.get(part.evidence_id)
        yield Objection(
            candidate=item.id,
            evidence_id=part.evidence_id,
            kind="dislike",
            reason=shorten(value.describe(profile.timezone) if value else part.reason, _MAX_REASON_CHARS),
            suggestion=_suggest_change(item, part.evidence_id, value, profile),
        )


def _suggest_change(item: Candidate, evidence_id: str, value: ProfileValue | None, profile: Profile) -> str:
    match value:
        case PriceLimit():
            what = "the total" if item.id in (PLAN_TOTAL, PLAN_SUM) else "its price"
            return f"Lower {what} to {value.describe_amount()}."
        case Availability():
            entries = tuple(each for each in profile.entries if each.id == evidence_id)
            return _suggest_time(item, profile.model_copy(update={"entries": entries, "busy": ()}))
        case None if any(each.evidence_id == evidence_id for each in profile.busy):
            return _suggest_time(item, profile.model_copy(update={"entries": ()}))
        case Allergy():
            return f"Replace it with something free from {value.allergen}."
        case AccessNeed():
            return f"Provide {ACCESS_LABELS[value.need]}."
        case Conditional():
            return f"Meet this condition: {value.condition}."
        case TextConstraint() if value.excludes:
            return f"Replace it with something without {', '.join(value.excludes)}."
        case Preference() if value.over and value.score > 0:
            return f"Replace it with {value.subject}."
        case _ if value and value.is_hard:
            return f"Change it to fit: {value.describe(profile.timezone).rstrip('.')}."
        case _:
            return "Replace it, or leave it out."


def _suggest_time(item: Candidate, profile: Profile) -> str:
    """Find the first later day that `profile` leaves free. It must hold only the evidence of this objection."""
    if item.start and item.end and item.end - item.start <= MAX_FIXED_PERIOD:
        start, end = (each.astimezone(load_zone(profile.timezone)) for each in (item.start, item.end))
        for shift in map(timedelta, range(_MAX_SHIFT_DAYS + 1)):
            moved = Interval(start=start + shift, end=end + shift)
            if check_interval(profile, moved).status in ("free", "unknown"):
                if not shift:  # only disliked
                    break
                return f"Move it to {Availability(intervals=(moved,)).describe_times(profile.timezone)}."
    return "Move it to another time."


def _categorise(item: Candidate) -> frozenset[str]:
    return _categorise_text(item.description).union(item.attributes.categories) - {"other"}


def _categorise_text(text: str) -> frozenset[str]:
    return categorise_terms(read_label(text).terms)
