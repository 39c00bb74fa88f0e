"""Who decides whether an option keeps a hard limit, if there is an LLM. `decide_limit` is the rule."""

from collections.abc import Mapping, Sequence
from typing import Literal, NamedTuple

from offline.matching.tables import check_dish
from parley.attributes import LimitCheck, LimitStatus
from parley.profile.assessment import Assessment, build_check
from parley.profile.base import Finding
from parley.profile.entries import ProfileEntry
from parley.profile.matching import MatchOption, MatchRequest, assess_typed, list_open_limits
from parley.profile.money import PriceLimit
from parley.profile.work import Capacity

type CodeFinding = Literal["breach", "risk", "cannot_tell", "cleared"]
"""A `risk` is a dish that often holds the person's allergen."""


def decide_limit(by_code: CodeFinding, by_llm: LimitStatus) -> Finding:
    """Decide whether an option keeps a limit, from what code found in its typed values and what the LLM answered.

    "violated" is a veto, "unknown" asks the person, and "disputed" is a veto about which they are asked.
    """
    match by_code:
        case "breach":  # What code finds vetoes, whatever the LLM says.
            return "violated" if by_llm == "violated" else "disputed"
        case "risk":  # Where a dish often holds their allergen, they are asked about that dish.
            return "disputed" if by_llm == "violated" else "unknown"
        case "cannot_tell":  # Where code cannot tell, the LLM's answer stands.
            return by_llm
        case "cleared":  # Where the LLM finds a breach that code has cleared, the person is asked.
            return "unknown" if by_llm == "violated" else "met"


class ScreenedOption(NamedTuple):
    """An option with what code has found in its times, prices, and a dish's name and ingredients.

    Attributes:
        typed: The clashes that arithmetic found, on which the LLM is not consulted, and how well the time suits.
        limits: The hard limits for which the LLM must answer.
        cleared: Those that arithmetic has cleared. The LLM names one only if it finds a breach.
        findings: What code says about both, by entry ID.
    """

    option: MatchOption
    typed: Assessment
    limits: Sequence[ProfileEntry]
    cleared: Sequence[ProfileEntry]
    findings: Mapping[str, CodeFinding]

    def assess(self, by_llm: Mapping[str, LimitStatus]) -> Assessment:
        """Check every limit, given the LLM's answers by entry ID. A missing answer counts as "unknown"."""
        checks = list(self.typed.checks)
        for entry in (*self.cleared, *self.limits):
            finding = decide_limit(self.findings[entry.id], by_llm.get(entry.id, "unknown"))
            checks.append(build_check(entry, self.option.candidate, finding))
        return self.typed.replace(checks=checks)


def screen_typed(request: MatchRequest, option: MatchOption) -> ScreenedOption:
    """Check what is typed in an option against the person's hard limits. No prose or free-text limit is read."""
    profile = request.profile
    typed = assess_typed(request, option)
    told = [check for check in typed.checks if _can_tell(check, profile.by_id.get(check.evidence_id))]

    met = {check.evidence_id for check in told if check.status == "met"}
    cleared = [entry for entry in profile.limits if entry.id in met]
    limits = list_open_limits(profile, option, typed.replace(checks=told))
    if option.lacks_hours:
        capacities = [entry for entry in profile.limits if isinstance(entry.value, Capacity)]
        limits += [entry for entry in capacities if entry not in (*limits, *cleared)]

    dish = check_dish(request, option, limits)
    findings: dict[str, CodeFinding] = {entry.id: "cleared" for entry in cleared}
    for entry in limits:
        findings[entry.id] = dish.get(entry.id, "cannot_tell")

    clashes = [check for check in told if check.evidence_id not in findings]
    return ScreenedOption(option, typed.replace(checks=clashes), limits, cleared, findings)


def _can_tell(check: LimitCheck, entry: ProfileEntry | None) -> bool:
    """Return whether arithmetic has decided a check, unlike for a price in another currency."""
    if entry and isinstance(entry.value, PriceLimit):
        return check.status != "unknown" or bool(entry.doubt)
    return True
