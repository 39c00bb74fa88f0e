"""A scripted matcher, so that no test of voting depends on how language is understood."""

from collections.abc import Sequence
from datetime import timedelta

from pydantic import TypeAdapter

from actors.profile.disclosure import DisclosurePolicy
from actors.profile.fold import ProfileFold
from actors.rating.evaluation import Evaluation, Evaluator
from actors.twin import Twin
from parley.issues import Issue
from parley.issues.assignment import AssignmentIssue
from parley.issues.yes_no import type_standard_answers
from parley.options import Candidate, Choice, Option, make_option
from parley.profile.assessment import Assessment, build_check
from parley.profile.calendars import Busy
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.estimates import add_up, cite
from parley.profile.food import Allergy
from parley.profile.matching import MatchOption, MatchRequest, MatchResult, assess_typed
from parley.profile.tastes import Preference
from parley.rooms.debate import DisclosureChange, SpeakingMode
from parley.rooms.question import RoomQuestion
from scenarios.simulation.room import build_profile_event, build_stored_event
from tests.profiles import NOW

PEANUT = Allergy(allergen="peanut")


class LiteralMatcher:
    """Real arithmetic, and words by substring. Any allergy is unknown for an option with "mystery" in its label."""

    def __init__(self) -> None:
        self.requests: list[MatchRequest] = []

    async def match(self, request: MatchRequest) -> MatchResult:
        self.requests.append(request)
        return MatchResult(assessments=tuple(_assess(request, option) for option in request.options))


def _assess(request: MatchRequest, option: MatchOption) -> Assessment:
    typed = assess_typed(request, option)
    label = option.candidate.label.lower()
    checks = list(typed.checks)
    scores = [typed.estimate]
    for entry in request.profile.current:
        if isinstance(value := entry.value, Allergy):
            status = "violated" if value.allergen in label else "unknown" if "mystery" in label else "met"
            checks.append(build_check(entry, option.candidate, status))
        elif isinstance(value, Preference) and value.subject in label:
            reason = value.explain_score(value.score)
            scores.append(cite(entry.id, value.score, reason))
    return typed.model_copy(update={"checks": tuple(checks), "estimate": add_up(scores)})


def like(subject: str, score: float = 0.8) -> Preference:
    return Preference(subject=subject, score=score)


def make_issue(name: str, *labels: str, kind: str = "choice") -> Issue:
    candidates = tuple(Candidate(id=label.lower(), label=label) for label in labels)
    if kind == "assignment":
        return AssignmentIssue(name=name, candidates=candidates, subject=Candidate(id="task", label=name))
    issue = TypeAdapter(Issue).validate_python({"name": name, "kind": kind, "candidates": candidates})
    return type_standard_answers(issue, "Which?")


def make_proposal(*issues: Issue) -> RoomQuestion:
    return RoomQuestion(
        id="p1", room="r1", project="trip", question="Which?", issues=issues, participants=("ana", "ben"), asked_at=NOW
    )


def pick(issue: Issue, places: Sequence[int]) -> Option:
    return make_option([Choice(issue=issue.name, candidates=tuple(issue.candidates[at] for at in places))])


def make_evaluator() -> Evaluator:
    return Evaluator(LiteralMatcher(), ProfileFold("ana", "Ana", "UTC"))


def make_fold(*known: ProfileEntry | Busy) -> ProfileFold:
    """Build Ana's profile from entries that she stated in this order, a second apart."""
    events = []
    for at, entry in enumerate(known, 1):
        dated = entry if isinstance(entry, Busy) else entry.replace(stated_at=NOW + timedelta(seconds=at))
        events.append(build_stored_event(build_profile_event("ana", str(at), dated), NOW, at))
    fold = ProfileFold("ana", "Ana", "UTC")
    fold.read(events)
    return fold


def make_policy(*known: ProfileEntry | Busy, mode: SpeakingMode = "speak_for_me") -> DisclosurePolicy:
    return DisclosurePolicy(make_fold(*known), "trip", default_mode=mode)


async def opt_in(twin: Twin, project: str) -> None:
    """Let a twin speak, and the group hear everything that is not private."""
    await twin.editor.change_disclosure(DisclosureChange(project=project, mode="speak_for_me"), f"opt-in-{project}")
    for entry in (await twin.memory.profile()).current:
        if not entry.private:
            await twin.editor.correct(entry.id, "group", f"opt-in-{entry.id}")


async def evaluate(profile: Profile, *issues: Issue) -> Evaluation:
    return await make_evaluator().evaluate(profile, make_proposal(*issues))
