"""The `match` job: assess options for a person."""

from dataclasses import dataclass
from datetime import UTC, datetime

from actors.matching.judgement import judge_options
from parley.llm.job import Job
from parley.options import NO_OPINION, Candidate
from parley.ports import ChatModel
from parley.profile.conditions import TextLimit
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.estimates import NOTHING_KNOWN
from parley.profile.food import Allergy, Diet
from parley.profile.matching import MatchOption, MatchRequest, MatchResult, Passage
from parley.profile.tastes import Preference
from parley.profile.values import ProfileValue
from parley.records import Evidence


@dataclass(frozen=True)
class LlmMatcher:
    """An `OptionMatcher` that runs the `match` job on an LLM."""

    model: ChatModel

    async def match(self, request: MatchRequest) -> MatchResult:
        """Have the LLM rate each option for the person, and check it against their hard limits. Raises LlmError."""
        return await MATCH.run(self.model, request)


# The invented person and options of `check_ability`.
_NOW = datetime(2026, 6, 1, 9, tzinfo=UTC)
_OPTIONS = ("Coq au vin", "Fly fishing at the village pond")
_PASSAGE = "My brother Kofi cannot stand fishing, and he is allergic to chicken."
_VALUES: dict[str, ProfileValue] = {
    "diet": Diet(name="vegetarian"),
    "flying": TextLimit(text="I never fly", topic="travel"),
    "allergy": Allergy(allergen="kiwi"),
    "outdoors": Preference(subject="calm hobbies by the water", score=1),
}


async def check_ability(model: ChatModel) -> list[str]:
    """Test in one call whether a model can judge options, and describe each case that it got wrong.

    Raises:
        LlmError: The model did not answer.
    """
    result = await judge_options(model, _build_test_request())
    dish = {check.evidence_id: check.status for check in result.assessments[0].checks}
    outing = {check.evidence_id: check.status for check in result.assessments[1].checks}
    fishing = result.assessments[1].estimate or NOTHING_KNOWN
    likes_fishing = fishing.score > NO_OPINION and "outdoors" in fishing.evidence

    cases = {
        "did not rule out coq au vin for a vegetarian": dish["diet"] == "violated",
        "took fly fishing for flying": outing["flying"] == "met",
        "applied a limit to an unrelated option": dish["flying"] == outing["allergy"] == "met",
        "did not link fishing to a love of hobbies by the water": likes_fishing,
        "took a brother's taste for the person's own": "brother" not in fishing.evidence,
        "took a brother's allergy for the person's own": dish.get("brother", "met") == "met",
    }
    return [failure for failure, passed in cases.items() if not passed]


def _build_test_request() -> MatchRequest:
    """Build the request of the ability test, from the invented profile, passage and options."""
    entries = tuple(
        ProfileEntry(id=key, value=value, quote=value.describe(), origin="llm", stated_at=_NOW, valid_from=_NOW)
        for key, value in _VALUES.items()
    )
    return MatchRequest(
        profile=Profile(person="ana", name="Ana", entries=entries),
        question="What should we plan?",
        options=tuple(MatchOption(issue="Plan", candidate=Candidate(id=label, label=label)) for label in _OPTIONS),
        passages=(Passage(evidence=Evidence(id="brother", source="chat", quote=_PASSAGE, whose="own")),),
        asked_at=_NOW,
    )


MATCH = Job("match", llm=judge_options, test=check_ability)
