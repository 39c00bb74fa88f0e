"""Turn assessments into a rating of each candidate.

A rating has a score from 0 to 5, an optional veto, and the limits that could not be checked.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import NamedTuple

from actors.rating.checks import find_inconvenient
from actors.rating.precedents import apply_same_decisions
from parley.attributes import LimitCheck
from parley.issues import Issue
from parley.options import EVEN_ODDS, NO_OPINION, REFUSED_BELOW, Candidate
from parley.profile.assessment import Assessment
from parley.profile.base import Limit
from parley.profile.conditions import TextLimit
from parley.profile.entries import Profile
from parley.profile.estimates import MAX_REASONS, NOTHING_KNOWN, Estimate, quote_person
from parley.profile.food import Diet
from parley.profile.matching import MatchOption, has_time
from parley.profile.time import Availability
from parley.rooms.ballots import VIOLATION_CONFIDENCE, PrivateRating, Veto
from parley.rooms.question import NIGHT_EVIDENCE, RoomQuestion

SPILLOVER = 0.4
"""How much wanting a task counts against giving it to somebody else, and the other way round."""

CAUTION_PENALTY = 0.2
"""Points that an unknown limit or being a second choice costs: enough to lose a tie, too few for an objection."""

UNKNOWN_TIME = "whether that time is possible"


class Obstacles(NamedTuple):
    """What is, or may be, in the way of a candidate. The fields are those of a rating."""

    veto: Veto | None = None
    unknown_limits: tuple[str, ...] = ()


@dataclass(frozen=True)
class Scorer:
    """Takes one person's ratings on the issues of a proposal.

    Attributes:
        uses_choices: The person's earlier votes on the same options count.
    """

    profile: Profile
    proposal: RoomQuestion
    uses_choices: bool

    def score_issue(self, issue: Issue, assessments: Mapping[Candidate, Assessment]) -> dict[str, PrivateRating]:
        """Rate each candidate of an issue, by its ID, from the assessments."""
        ratings = self._score_drops(issue, assessments)
        taken = [candidate for candidate in issue.candidates if not issue.gives_up(candidate)]
        if not taken:
            return ratings

        inconvenient = find_inconvenient(taken, self.profile, self.proposal)
        for candidate in taken:
            assessment = assessments[issue.find_subject(candidate)]
            is_inconvenient = candidate.id in inconvenient
            ratings[candidate.id] = self._rate(issue, candidate, assessment, is_inconvenient=is_inconvenient)
        return ratings

    def _rate(
        self, issue: Issue, candidate: Candidate, assessment: Assessment, *, is_inconvenient: bool
    ) -> PrivateRating:
        """Rate a candidate that gives nothing up, with any veto or refusal.

        An unknown limit, being a second choice, and a very early or late time (`is_inconvenient`) each cost a penalty.
        """
        if not candidate.is_choice:  # only the person abstains
            return _build_rating(candidate.id, NOTHING_KNOWN, Obstacles())

        own = self._estimate(issue, candidate, assessment)
        is_violated = any(check.status == "violated" for check in assessment.checks)
        estimate = own if is_violated else self._apply_precedents(issue, candidate, own)

        obstacles = Obstacles()
        unknowns = ()
        if issue.commits(self.profile.person, candidate):
            obstacles = self._find_obstacles(issue, candidate, assessment)
            unknowns = _list_unknowns(issue, candidate, own, obstacles)

        doubts = 0
        if issue.judges_candidates or candidate.text:
            doubts = bool(obstacles.unknown_limits) + candidate.fallback + is_inconvenient
        rating = _build_rating(candidate.id, estimate, obstacles, unknowns, CAUTION_PENALTY * doubts)

        is_detested = max(own.score, estimate.score) < REFUSED_BELOW and not is_violated
        if is_detested and own.basis == "stated" and _is_matter_of_taste(issue, candidate, own):
            return rating.replace(refuses=True)
        return rating

    @cached_property
    def _builder(self) -> "RatingBuilder":
        """The builder of estimates and vetoes for this person's profile."""
        return RatingBuilder(self.profile)

    def _find_obstacles(self, issue: Issue, candidate: Candidate, assessment: Assessment) -> Obstacles:
        """Find a candidate's veto and unknown limits, and mark whether others may go ahead despite the veto."""
        obstacles = self._builder.find_obstacles(assessment, avoidable=issue.has_avoidable_items)
        if obstacles.veto is None:
            return obstacles
        is_time = candidate.attributes.categories == ("time",)
        skippable = is_time or self._builder.can_stay_away(assessment, is_item=issue.picks_several)
        return obstacles._replace(veto=obstacles.veto.replace(skippable=skippable))

    def _estimate(self, issue: Issue, candidate: Candidate, assessment: Assessment) -> Estimate:
        """Return the assessment's estimate if the candidate commits the person, and its opposite if it declines.

        For a task that goes to somebody else, return a weaker opposite.
        """
        own = self._builder.estimate(assessment)
        if issue.commits(self.profile.person, candidate):
            return own
        if issue.declines(candidate):
            return own.mirror()
        return _estimate_delegation(own)

    def _apply_precedents(self, issue: Issue, candidate: Candidate, estimate: Estimate) -> Estimate:
        """Adjust an estimate by the person's earlier scores for the same option, if those count here."""
        if not self.uses_choices or issue.subject_kind == "task":
            return estimate
        question = self.proposal.format_question(issue)
        return apply_same_decisions(estimate, self.profile, question, candidate.label)

    def _score_drops(self, issue: Issue, assessments: Mapping[Candidate, Assessment]) -> dict[str, PrivateRating]:
        """Rate the candidates that give something up, by their IDs.

        Giving something up commits nobody, so nothing is vetoed, refused or left to check.
        """
        ratings: dict[str, PrivateRating] = {}
        for candidate in filter(issue.gives_up, issue.candidates):
            subject = issue.find_subject(candidate)
            estimate = NOTHING_KNOWN
            if candidate.is_choice:
                estimate = self._estimate_drop(subject.original, assessments[subject])
            if issue.declines(candidate):
                estimate = estimate.mirror()
            ratings[candidate.id] = _build_rating(
                candidate.id, self._apply_precedents(issue, candidate, estimate), Obstacles()
            )
        return ratings

    def _estimate_drop(self, listed: Candidate, assessment: Assessment) -> Estimate:
        """Estimate how much the person wants to do without something.

        What speaks against having it speaks for dropping it. An appointment does not: it may be this very thing.
        """
        if assessment.estimate and assessment.estimate.by_llm:
            return assessment.estimate
        having = assessment.estimate or NOTHING_KNOWN
        veto = self._builder.find_obstacles(assessment).veto
        if veto and veto.kind != "calendar":
            having = self._builder.estimate(assessment)
        elif self.uses_choices:
            having = apply_same_decisions(having, self.profile, "", listed.label)
        return having.mirror()


class RatingBuilder:
    """Turns one person's assessments into estimates, vetoes and ratings."""

    def __init__(self, profile: Profile) -> None:
        self._values = {entry.id: entry.value for entry in profile.entries}
        self._quotes = {entry.id: entry.quote for entry in profile.entries}
        self._appointments = {known.evidence_id for known in profile.busy} | {NIGHT_EVIDENCE, *profile.plans}
        self._bookings = {known.evidence_id for known in profile.busy if known.is_booking}
        limits = {entry.id for entry in profile.limits}
        self._binding = limits | self._appointments | profile.decisions.keys()

    def build(self, option: str, assessment: Assessment) -> PrivateRating:
        """Build the rating on the candidate with the ID `option` from its assessment alone."""
        return _build_rating(option, self.estimate(assessment), self.find_obstacles(assessment))

    def find_obstacles(self, assessment: Assessment, *, avoidable: bool = False) -> Obstacles:
        """Return the veto for the firmest violation, if any, and the IDs of the limits to ask the person about.

        A limit that only a passage states, and no entry, is asked about but casts no veto.

        Args:
            avoidable: It is one dish among others, so a diet of conviction or a skippable limit casts no veto.
        """
        binding = [check for check in self._rank_violations(assessment) if check.evidence_id in self._binding]
        vetoes = (self._build_veto(check) for check in binding if not (avoidable and self.is_avoidable(check)))
        unknown: set[str] = set()
        for check in assessment.checks:
            if check.status != "met" and (check.question or check not in binding):
                unknown.add(check.evidence_id)
        return Obstacles(next(vetoes, None), tuple(sorted(unknown)))

    def can_stay_away(self, assessment: Assessment, *, is_item: bool) -> bool:
        """Return whether others may go ahead without the person, whichever of their limits it violates.

        Args:
            is_item: It is one item of a set. Otherwise, only a lack of time is a reason to stay away.
        """
        for check in self._rank_violations(assessment):
            value = self._values.get(check.evidence_id)
            can_skip = is_item and isinstance(value, Limit) and value.binds_only_self
            if not (can_skip or self._is_about_time(check)):
                return False
        return True

    def estimate(self, assessment: Assessment) -> Estimate:
        """Return the matcher's estimate, or a score of 0 for a violation."""
        violated = self._rank_violations(assessment)
        if not violated:
            return assessment.estimate or NOTHING_KNOWN
        return Estimate(
            score=0.0,
            confidence=VIOLATION_CONFIDENCE,
            reasons=tuple(dict.fromkeys(check.reason for check in violated))[:MAX_REASONS],
            evidence=tuple(dict.fromkeys(check.evidence_id for check in violated)),
            explanation=quote_person(self._quotes.get(violated[0].evidence_id, "")),
        )

    def _rank_violations(self, assessment: Assessment) -> list[LimitCheck]:
        """List an assessment's violated checks, the firmest first.

        Undisputed ones come first, and among those the bookings of other rooms.
        """
        return sorted(
            (check for check in assessment.checks if check.status == "violated"),
            key=lambda check: (bool(check.question), check.evidence_id not in self._bookings, check.evidence_id),
        )

    def _build_veto(self, check: LimitCheck) -> Veto:
        """Build the veto for a violated check: of the kind "calendar" if it is about time, or else "dealbreaker"."""
        return Veto(
            kind="calendar" if self._is_about_time(check) else "dealbreaker",
            evidence_id=check.evidence_id,
            booked=check.evidence_id in self._bookings,
        )

    def _is_about_time(self, check: LimitCheck) -> bool:
        """Return whether a check rests on an appointment, booked work, the night or stated availability."""
        return check.evidence_id in self._appointments or isinstance(self._values.get(check.evidence_id), Availability)

    def is_avoidable(self, check: LimitCheck) -> bool:
        """Return whether the person can keep the limit by leaving one item of a set to the others."""
        value = self._values.get(check.evidence_id)
        if isinstance(value, TextLimit):
            return value.skippable
        return isinstance(value, Diet) and value.is_conviction


def _build_rating(
    option: str, estimate: Estimate, obstacles: Obstacles, unknowns: tuple[str, ...] = (), penalty: float = 0
) -> PrivateRating:
    """Combine an estimate and its obstacles into a rating, with `penalty` points taken off the score."""
    score = round(max(0.0, estimate.score - penalty), 3)
    has_changed_sides = score <= NO_OPINION < estimate.score
    return PrivateRating(
        option=option,
        score=score,
        confidence=EVEN_ODDS if has_changed_sides else estimate.confidence,
        basis=estimate.basis,
        explanation=estimate.explanation,
        reasons=estimate.reasons,
        evidence=estimate.evidence,
        predicted=estimate.predicted,
        veto=obstacles.veto,
        unknown_limits=obstacles.unknown_limits,
        unknowns=unknowns,
    )


def _estimate_delegation(own: Estimate) -> Estimate:
    """Estimate somebody else doing a task as a weaker opposite of the person's `own` wish to do it."""
    if own.basis == "unknown":
        return NOTHING_KNOWN
    shift = SPILLOVER * (NO_OPINION - own.score)
    score = round(NO_OPINION + shift, 3)
    confidence = round(EVEN_ODDS + 0.6 * (own.confidence - EVEN_ODDS), 3)
    if abs(shift) <= 0.2:
        return Estimate(score, confidence, basis=own.basis)
    return Estimate(score, confidence, evidence=own.evidence, basis=own.basis, explanation=own.explanation)


def _list_unknowns(issue: Issue, candidate: Candidate, estimate: Estimate, obstacles: Obstacles) -> tuple[str, ...]:
    """Return `UNKNOWN_TIME` if a candidate has a time on which nothing in the profile bears, or else nothing."""
    if issue.subject_kind == "task" or estimate.evidence or obstacles.unknown_limits:
        return ()
    subject = MatchOption(issue=issue.name, kind=issue.subject_kind, candidate=issue.find_subject(candidate))
    return (UNKNOWN_TIME,) if has_time(subject) else ()


def _is_matter_of_taste(issue: Issue, candidate: Candidate, estimate: Estimate) -> bool:
    """Return whether a strong dislike counts as a refusal: not for a task, a set, or a mere hour or day.

    Disliking a time or a task does not make it impossible, and a set has room for a minority's favourites. But a time
    can be refused for what is planned then.
    """
    if not issue.judges_candidates or issue.picks_several:
        return False
    return estimate.rejects_plan or not (issue.decides_time and candidate.is_only_a_time(issue.subject_kind))
