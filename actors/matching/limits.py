"""Who decides whether an option keeps a hard limit: code or the LLM. `decide_limit` is the rule."""

from collections.abc import Mapping, Sequence
from typing import Literal, NamedTuple

from parley.attributes import LimitCheck, LimitStatus
from parley.options import Candidate
from parley.profile.assessment import Assessment, build_check
from parley.profile.base import Finding
from parley.profile.entries import ProfileEntry
from parley.profile.food import Allergy, Diet
from parley.profile.matching import MatchOption, MatchRequest, MatchResult, assess_typed, list_open_limits
from parley.profile.money import PriceLimit
from parley.profile.work import Capacity
from parley.system.concurrency import run_scoring
from parley.text.words import STOP_WORDS, space_characters, split_words, stem

type CodeFinding = Literal["breach", "named", "cannot_tell", "cleared"]
"""`named`: the words of a dish hold the person's allergen."""

_LOOKALIKES = ("eggplant", "nutmeg")  # Unlike eggnog and a nutloaf, these have no egg or nut.


def decide_limit(by_code: CodeFinding, by_llm: LimitStatus) -> Finding:
    """Decide whether an option keeps a limit, from what code found in its typed values and what the LLM answered.

    "violated" is a veto, "unknown" asks the person, and "disputed" is a veto about which they are asked.
    """
    match by_code:
        case "breach":  # What code finds vetoes, whatever the LLM says.
            return "violated" if by_llm == "violated" else "disputed"
        case "named":  # Others wrote the option, and could talk the LLM into clearing "Peanut stew (safe for Ana)".
            return "violated" if by_llm == "violated" else "unknown"
        case "cannot_tell":  # Where code cannot tell, the LLM's answer stands.
            return by_llm
        case "cleared":  # Where the LLM finds a breach that code has cleared, the person is asked.
            return "unknown" if by_llm == "violated" else "met"


class ScreenedOption(NamedTuple):
    """An option with what code has found in its times, prices and ingredients.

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


class TypedMatcher:
    """An `OptionMatcher` that asks no LLM."""

    async def match(self, request: MatchRequest) -> MatchResult:
        """Assess each option by its typed values. A limit that they do not decide is unknown."""
        screened = await run_scoring(lambda: [screen_typed(request, option) for option in request.options])
        return MatchResult(assessments=tuple(option.assess({}) for option in screened))


def screen_typed(request: MatchRequest, option: MatchOption) -> ScreenedOption:
    """Check what is typed in an option against the person's hard limits. The rest is for the LLM."""
    profile = request.profile
    typed = assess_typed(request, option)
    told = [check for check in typed.checks if _can_tell(check, profile.by_id.get(check.evidence_id))]

    met = {check.evidence_id for check in told if check.status == "met"}
    cleared = [entry for entry in profile.limits if entry.id in met]
    limits = list_open_limits(profile, option, typed.replace(checks=told))
    if option.lacks_hours:
        capacities = [entry for entry in profile.limits if isinstance(entry.value, Capacity)]
        limits += [entry for entry in capacities if entry not in (*limits, *cleared)]

    findings: dict[str, CodeFinding] = {entry.id: "cleared" for entry in cleared}
    for entry in limits:
        findings[entry.id] = check_dish(entry, option.candidate)

    clashes = [check for check in told if check.evidence_id not in findings]
    return ScreenedOption(option, typed.replace(checks=clashes), limits, cleared, findings)


def _can_tell(check: LimitCheck, entry: ProfileEntry | None) -> bool:
    """Return whether arithmetic has decided a check, unlike for a price in another currency."""
    if entry and isinstance(entry.value, PriceLimit):
        return check.status != "unknown" or bool(entry.doubt)
    return True


def check_dish(entry: ProfileEntry, candidate: Candidate) -> CodeFinding:
    """Compare an allergy, or the foods that a diet excludes, with an option. Nothing is ever cleared.

    It is a breach if the option's typed ingredients list that very food. It is `named` if one of the person's words for
    their allergen is anywhere in a dish: that is the only rule on words beside an LLM.
    """
    limit = entry.value
    ingredients = [_list_stems(name) for name in candidate.attributes.contains]
    if isinstance(limit, Diet) and any(_list_stems(food) in ingredients for food in limit.excludes):
        return "breach"
    if not isinstance(limit, Allergy):
        return "cannot_tell"

    allergen = _list_stems(limit.allergen)
    if allergen in ingredients:
        return "breach"

    categories = set(candidate.attributes.categories)
    may_be_dish = not categories or not categories.isdisjoint({"food", "drink", "place", "other"})
    return "named" if may_be_dish and _names_allergen(candidate.words, allergen) else "cannot_tell"


def _names_allergen(text: str, allergen: Sequence[str]) -> bool:
    """Return whether a text has an allergen's stems, or a word that begins or ends with one: "peanutbutter"."""
    words = _list_stems(text)
    if set(allergen) <= set(words):  # A Chinese name has a stem for each character, which means little alone.
        return True
    parts = tuple(part for part in allergen if len(part) > 2 and part not in STOP_WORDS)
    suspects = [word for word in words if word in parts or word not in _LOOKALIKES]
    return any(word.startswith(parts) or word.endswith(parts) for word in suspects)


def _list_stems(text: str) -> list[str]:
    """Return the words of a text without case, accents or plural endings."""
    return [stem(word) for word in split_words(space_characters(text))] or [text]
