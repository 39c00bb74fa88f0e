"""Evaluate a proposal for one person with one matcher call, and derive a stance on each candidate.

A stance has a score from 0 to 5, an optional veto, and the constraints that could not be checked.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from math import prod

from actors.matching.similarity import run_scoring
from actors.prediction.crowd import format_issue_question
from actors.prediction.predictor import Predictor, VotePredictions
from actors.profile.fold import ProfileFold
from actors.voting import plans
from actors.voting.answers import apply_answers
from actors.voting.hours import add_night_checks, find_inconvenient
from actors.voting.passages import LoadNamespace, retrieve_passages
from actors.voting.probing import ProbingGuard
from actors.voting.terms import add_known_facts, apply_terms
from parley.attributes import ConstraintCheck
from parley.ballots import MAX_REASONS, Ground, Objection, Stance, Veto
from parley.disclosure import LimitUse
from parley.fallback import Fallback
from parley.matching import MatchOption, MatchRequest, MatchResult, OptionMatcher, Suggestions, assess_typed, has_time
from parley.night import NIGHT_EVIDENCE
from parley.options import NO_OPINION, Candidate, Choice
from parley.profile.assessment import Assessment, ScoreContribution
from parley.profile.conditions import TextConstraint
from parley.profile.entries import Profile, ProfileEntry, Statement
from parley.profile.food import Allergy, Diet
from parley.profile.money import PriceLimit
from parley.profile.time import Availability
from parley.profile.work import Capacity
from parley.proposals import Proposal
from parley.questions import Issue
from parley.questions.assignment import AssignmentIssue
from parley.questions.plan import Plan

MIN_CONFIDENCE = 0.1
"""The confidence of a stance that rests on nothing."""

MIN_REASON_WEIGHT = 0.1
"""The weight below which a contribution counts, but is not given as a reason."""

SPILLOVER = 0.4
"""How much wanting a task counts against giving it to somebody else, and the other way round."""

_NOT_FREE = "not free at that time"
_VETO_REASONS = {
    _NOT_FREE: "is not free then",
    "a dealbreaker about food": "cannot have it",
    "a limit": "finds it beyond the limit",
    "a dealbreaker": "cannot accept it",
}
_DIETS_OF_CONVICTION = ("vegetarian", "vegan", "pescatarian", "halal", "kosher", "alcohol_free")

CAUTION_PENALTY = 0.2
"""Points that an unknown constraint or being a second choice costs: enough to lose a tie, too few for an objection."""

PLAN_ACCEPTED = 3.0
"""The lowest score of a plan that a twin has nothing against."""

UNKNOWN_TIME = "whether that time is possible"

_DESCRIPTION_WORDS = 4  # from which an option is described rather than named, and a faint similarity is informative

type CandidateKey = tuple[str, str]
"""An issue's name and a candidate's ID."""


class StanceBuilder:
    """Builds one person's stances. Unless they are `for_owner`, a veto gives only its topic."""

    def __init__(self, profile: Profile, *, for_owner: bool = False) -> None:
        self._for_owner = for_owner
        self._entries = {entry.id: entry for entry in profile.entries}
        self._appointments = {known.evidence_id for known in profile.busy} | {NIGHT_EVIDENCE}
        self._bookings = {known.evidence_id for known in profile.busy if known.is_booking}
        constraints = {entry.id for entry in profile.constraints if not _is_suspected(entry)}
        self._binding = constraints | self._appointments | profile.decisions.keys()

    def build(self, option: str, assessment: Assessment, *, avoidable: bool = False) -> Stance:
        """Build a stance.

        Violating a passage or a suspected constraint scores 0 and is asked about, but is no veto.

        Args:
            option: The candidate's ID.
            assessment: What the matcher found.
            avoidable: It is one dish among others, so that a diet of conviction scores it 0 without a veto.
        """
        checks = [check for check in assessment.checks if check.status != "met"]
        violated = sorted(
            (each for each in checks if each.status == "violated"),
            key=lambda each: (bool(each.question), each.evidence_id not in self._bookings, each.evidence_id),
        )
        binding = [each for each in violated if each.evidence_id in self._binding]
        vetoes = [self._build_veto(each) for each in binding if not (avoidable and self._is_conviction(each))]
        unknown = (each.evidence_id for each in checks if each.question or each not in binding)
        stance = self._weigh(option, assessment).add_unknown_constraints(unknown)
        if not violated:
            return stance
        grounds = tuple(Ground(text=self._word_violation(each), evidence_id=each.evidence_id) for each in violated)
        return stance.model_copy(
            update={
                "score": 0.0,
                "confidence": 0.95,
                "reasons": _list_reasons(grounds),
                "grounds": grounds,
                "evidence": tuple(dict.fromkeys(each.evidence_id for each in violated)),
                "veto": vetoes[0] if vetoes else None,
            }
        )

    def _weigh(self, option: str, assessment: Assessment) -> Stance:
        """Contributions of one sign add up with diminishing returns. A room sees only the reasons that prevail."""
        ranked = sorted(set(assessment.contributions), key=lambda each: (-abs(each.weight), each.evidence_id))
        net = _combine(each.weight for each in ranked) - _combine(-each.weight for each in ranked)
        named = (
            each
            for each in ranked
            if abs(each.weight) >= MIN_REASON_WEIGHT and (self._for_owner or each.weight * net > 0)
        )
        grounds = tuple(Ground(text=each.reason, evidence_id=each.evidence_id) for each in named)
        return Stance(
            option=option,
            score=round(NO_OPINION * (1 + net), 3),
            confidence=round(max(MIN_CONFIDENCE, _combine(each.confidence for each in ranked)), 3),
            reasons=_list_reasons(grounds),
            grounds=grounds,
            evidence=tuple(dict.fromkeys(each.evidence_id for each in ranked)),
            cost=assessment.displaced_hours,
        )

    def _build_veto(self, check: ConstraintCheck) -> Veto:
        entry = self._entries.get(check.evidence_id)
        if check.evidence_id in self._appointments or (entry and isinstance(entry.value, Availability)):
            return Veto(kind="calendar", evidence_id=check.evidence_id, reason=_NOT_FREE)
        return Veto(kind="dealbreaker", evidence_id=check.evidence_id, reason=_name_topic(entry))

    def _word_violation(self, check: ConstraintCheck) -> str:
        return check.reason if self._for_owner else _VETO_REASONS[self._build_veto(check).reason]

    def _is_conviction(self, check: ConstraintCheck) -> bool:
        entry = self._entries.get(check.evidence_id)
        diet = entry.value if entry else None
        return isinstance(diet, Diet) and diet.name in _DIETS_OF_CONVICTION and not diet.excludes


def derive_refusal(accepting: Stance, option: str) -> Stance:
    """Derive the stance on "no" from that on "yes". Declining violates no constraint.

    Args:
        accepting: The stance on "yes". Its score is mirrored around the neutral 2.5.
        option: The ID of the "no" candidate.
    """
    kept = accepting.model_dump(include={"confidence", "reasons", "grounds", "evidence", "predicted"})
    return Stance(option=option, score=round(2 * NO_OPINION - accepting.score, 3), **kept)


def derive_delegation(own: Stance, option: str, task: str) -> Stance:
    """Derive the stance on somebody else doing a task from that on doing it oneself.

    Args:
        own: The stance on doing the task oneself.
        option: The ID of the candidate that assigns it to somebody else.
        task: The task's name, for the reason.
    """
    shift = SPILLOVER * (NO_OPINION - own.score)
    attitude = "would rather leave this to somebody else" if shift > 0 else "would like to do this"
    reasons = (f"{'cannot do this' if own.veto else attitude}: {task}",) if abs(shift) > 0.2 else ()
    return Stance(
        option=option,
        score=round(NO_OPINION + shift, 3),
        confidence=round(0.6 * own.confidence, 3),
        reasons=reasons,
        grounds=tuple(Ground(text=text, evidence_id=id) for text in reasons for id in own.evidence[:1]),
        evidence=own.evidence if reasons else (),
    )


def _list_reasons(grounds: Iterable[Ground]) -> tuple[str, ...]:
    return tuple(dict.fromkeys(each.text for each in grounds))[:MAX_REASONS]


def _is_suspected(entry: ProfileEntry) -> bool:
    """Whether the offline extractor only flagged the sentence as a possible constraint, without understanding it."""
    unparsed = isinstance(entry.value, TextConstraint) and not entry.value.excludes
    return unparsed and entry.origin == "offline" and entry.status == "suggested"


def _name_topic(entry: ProfileEntry | None) -> str:
    match entry.value if entry else None:
        case Allergy() | Diet() | TextConstraint(topic="food"):
            return "a dealbreaker about food"
        case PriceLimit() | TextConstraint(topic="money"):
            return "a limit"
        case TextConstraint(topic="time"):
            return _NOT_FREE
        case _:
            return "a dealbreaker"


def _combine(weights: Iterable[float]) -> float:
    """Combine the positive weights like independent probabilities."""
    return 1.0 - prod(1.0 - weight for weight in sorted(weights) if weight > 0)


@dataclass(frozen=True)
class Evaluation:
    """One person's assessments and stances on a proposal. Issues that do not concern them are left out.

    `limit_uses` has the constraints that were checked, but that may not be named. `matches` has the matcher's own
    assessments, for the next version of the proposal.
    """

    profile: Profile
    proposal: Proposal
    assessments: Mapping[CandidateKey, Assessment] = field(default_factory=dict[CandidateKey, Assessment])
    stances: Mapping[CandidateKey, Stance] = field(default_factory=dict[CandidateKey, Stance])
    fallback: Fallback | None = None
    rejected: Mapping[str, int] = field(default_factory=dict[str, int])
    limit_uses: Sequence[LimitUse] = ()
    objections: Sequence[Objection] = ()
    matches: Mapping[MatchOption, Assessment] = field(default_factory=dict[MatchOption, Assessment])

    @property
    def issues(self) -> dict[str, Issue]:
        """The issues that concern the person, by name."""
        return {issue.name: issue for issue in self.proposal.issues if issue.concerns(self.profile.person)}

    def list_stances(self, issue: Issue) -> tuple[Stance, ...]:
        """Return the stances on an issue's candidates, in their order."""
        return tuple(self.stances[issue.name, candidate.id] for candidate in issue.candidates)


@dataclass(frozen=True)
class Evaluator:
    """Asks the matcher on behalf of one person.

    Its methods raise RetrievalError if the embedder is unavailable.

    Attributes:
        fold: Says which of the person's words are private or withdrawn.
        load_namespace: Gives the person's memories. None means that the profile alone is used.
        predictor: Adjusts stances by earlier choices and votes. None means that those do not count.
        timeout_s: The time after which an LLM matcher gives way to the offline one.
        for_owner: Nobody else sees the result, so it may use and name what is private.
        nameable: The IDs of the entries that a suggestion for a room may draw on.
        unused: Entries whose sentences must not count through passages either.
        guard: Stops a room from measuring constraints.
    """

    matcher: OptionMatcher
    fold: ProfileFold
    load_namespace: LoadNamespace | None = None
    predictor: Predictor | None = None
    timeout_s: float | None = None
    for_owner: bool = False
    nameable: frozenset[str] = frozenset()
    unused: Sequence[ProfileEntry] = ()
    guard: ProbingGuard | None = None

    async def evaluate(
        self,
        profile: Profile,
        proposal: Proposal,
        predictions: VotePredictions | None = None,
        previous: Evaluation | None = None,
    ) -> Evaluation:
        """Take a stance on every candidate.

        Args:
            profile: The person's profile.
            proposal: The question and its candidates.
            predictions: From other people's votes, from 0 to 1.
            previous: The evaluation of the version before. Only candidates that are new or changed are matched.
        """
        issues = [issue for issue in proposal.issues if issue.concerns(profile.person)]
        options = _list_options(proposal, issues)
        if not options:
            return Evaluation(profile, proposal)
        if proposal.plan:
            return await self._evaluate_plan(profile, proposal, proposal.plan)
        informed = {each: add_known_facts(each, profile, proposal) for each in options}
        options = list(dict.fromkeys([*options, *informed.values()]))
        result = await self._match(profile, proposal, options, previous.matches if previous else {})
        matches = dict(zip(options, result.assessments, strict=True))
        by_option, uses = matches, ()
        if self.guard is not None:
            by_option, uses = self.guard.review(by_option, len(proposal.participants))
        matched = {
            (each.issue, each.candidate.id): apply_terms(each, by_option[each], by_option[described], profile, proposal)
            for each, described in informed.items()
        }
        assessments, stances = dict[CandidateKey, Assessment](), dict[CandidateKey, Stance]()
        for issue in issues:
            keys = [(issue.name, candidate.id) for candidate in issue.candidates]
            subjects = [issue.find_subject(candidate) for candidate in issue.candidates]
            found = [matched[issue.name, each.id] for each in subjects]
            found = found if self.for_owner else add_night_checks(found, subjects, profile, proposal)
            settled = [
                _settle_checks(assessment, issue, each, profile, proposal)
                for assessment, each in zip(found, subjects, strict=True)
            ]
            assessments.update(zip(keys, settled, strict=True))
            stances.update(
                zip(keys, await self._take_stances(profile, proposal, issue, settled, predictions or {}), strict=True)
            )
        return Evaluation(
            profile, proposal, assessments, stances, result.fallback, result.rejected, uses, matches=matches
        )

    async def suggest(self, profile: Profile, proposal: Proposal, issue: Issue, limit: int) -> Suggestions:
        """Propose at most `limit` candidates that the issue does not have yet."""
        request = await self._build_request(profile, proposal, _list_options(proposal, [issue]))
        return await self.matcher.suggest(request, issue.name, limit)

    async def _evaluate_plan(self, profile: Profile, proposal: Proposal, plan: Plan) -> Evaluation:
        """The items are matched and guarded like the options of one room, so a plan reveals no more than those."""
        informed = {each: add_known_facts(each, profile, proposal) for each in plans.list_plan_options(plan)}
        options, people = list(dict.fromkeys([*informed, *informed.values()])), len(proposal.participants)
        request = await self._build_request(profile, proposal, options)
        timeout_s = self.timeout_s and self.timeout_s * proposal.issues[0].time_factor
        result = await self.matcher.match(
            request.model_copy(update={"question": "", "timeout_s": timeout_s, "is_one_plan": True})
        )
        total = plans.assess_total(plan, profile, people)
        found, uses = dict(zip(options, result.assessments, strict=True)) | total, ()
        if self.guard is not None:
            found, uses = self.guard.review(found, people)
        by_item = {
            x: apply_terms(x, found[x], found[informed.get(x, x)], profile, proposal) for x in (*informed, *total)
        }
        evaluation = Evaluation(profile, proposal, fallback=result.fallback, rejected=result.rejected, limit_uses=uses)
        return await run_scoring(_judge_plan, evaluation, plan, by_item)

    async def _match(
        self,
        profile: Profile,
        proposal: Proposal,
        options: Sequence[MatchOption],
        known: Mapping[MatchOption, Assessment],
    ) -> MatchResult:
        result = MatchResult(assessments=())
        if new := [each for each in options if each not in known]:
            result = await self.matcher.match(await self._build_request(profile, proposal, new))
        found = {**known, **dict(zip(new, result.assessments, strict=True))}
        return result.model_copy(update={"assessments": tuple(found[each] for each in options)})

    async def _build_request(
        self, profile: Profile, proposal: Proposal, options: Sequence[MatchOption]
    ) -> MatchRequest:
        passages = ()
        if self.load_namespace is not None:
            queries = [proposal.question, *(option.candidate.description for option in options)]
            passages = await retrieve_passages(
                self.load_namespace, self.fold, queries, proposal.asked_at, for_owner=self.for_owner, unused=self.unused
            )
        request = build_request(profile if self.for_owner else _hide_private_quotes(profile), proposal)
        return request.model_copy(
            update={
                "options": tuple(options),
                "passages": passages,
                "for_owner": self.for_owner,
                "proposed": proposal.proposed,
                "nameable": self.nameable,
                "timeout_s": self.timeout_s,
            }
        )

    async def _take_stances(
        self,
        profile: Profile,
        proposal: Proposal,
        issue: Issue,
        assessments: Sequence[Assessment],
        predictions: VotePredictions,
    ) -> list[Stance]:
        builder = StanceBuilder(profile, for_owner=self.for_owner)
        stances = [
            _take_stance(builder, proposal, issue, candidate, assessment, profile.person)
            for candidate, assessment in zip(issue.candidates, assessments, strict=True)
        ]
        if issue.subject_kind == "task":
            return stances
        if self.predictor is not None:
            labels = [candidate.label for candidate in issue.candidates]
            guess = self.for_owner and any(len(label.split()) >= _DESCRIPTION_WORDS for label in labels)
            adjusted = await self.predictor.adjust_stances(
                stances, profile, format_issue_question(proposal, issue), labels, predictions, guess=guess
            )
            stances = [
                old if _is_violated(each) else new
                for old, new, each in zip(stances, adjusted, assessments, strict=True)
            ]
        inconvenient = find_inconvenient(issue.candidates, profile, proposal)
        return (
            stances
            if not issue.judges_candidates
            else list(map(_apply_caution, stances, issue.candidates, inconvenient))
        )


def build_request(profile: Profile, proposal: Proposal) -> MatchRequest:
    """Build a request that has no options and no passages yet."""
    return MatchRequest(
        profile=profile,
        question=proposal.question,
        asked_at=proposal.asked_at,
        timezone=proposal.timezone,
        group_size=len(proposal.participants),
        project_rules=tuple(rule.quote for rule in proposal.project_context.rules if rule.issues),
    )


def list_capacities(profile: Profile) -> Iterator[tuple[str, Capacity]]:
    """Yield the person's limits on work, each with its evidence ID."""
    return ((entry.id, entry.value) for entry in profile.constraints if isinstance(entry.value, Capacity))


def _list_options(proposal: Proposal, issues: Sequence[Issue]) -> list[MatchOption]:
    """A task is judged once, whoever may get it, and so is the plan of a yes/no issue."""
    subjects = ((issue, issue.find_subject(each)) for issue in issues for each in issue.candidates)
    options = {
        (issue.name, each.id): MatchOption(issue=issue.name, kind=issue.subject_kind, candidate=each)
        for issue, each in subjects
    }
    return list(options.values())


def _hide_private_quotes(profile: Profile) -> Profile:
    """Other people write the options, so the matcher sees what a private entry rules out but never why."""
    entries = (
        entry.model_copy(update={"quote": entry.value.describe(profile.timezone)}) if entry.private else entry
        for entry in profile.entries
    )
    return profile.model_copy(update={"entries": tuple(entries)})


def _settle_checks(
    assessment: Assessment, issue: Issue, subject: Candidate, profile: Profile, proposal: Proposal
) -> Assessment:
    if proposal.may_miss(profile.person, issue):
        assessment = _soften_time_checks(assessment, profile)
    checks = list(assessment.checks)
    if isinstance(issue, AssignmentIssue) and issue.hours is None:
        limits = (id for id, capacity in list_capacities(profile) if capacity.unit == "hours")
        checks += (ConstraintCheck(evidence_id=id, status="unknown") for id in limits)
    settled = tuple(apply_answers(each, subject, profile, proposal.asked_at) for each in checks)
    return assessment.model_copy(update={"checks": settled})


def _soften_time_checks(assessment: Assessment, profile: Profile) -> Assessment:
    """An optional person who is not free gives the lowest score. Their other constraints still hold."""
    about_time = {each.evidence_id for each in profile.busy} | {NIGHT_EVIDENCE}
    about_time |= {entry.id for entry in profile.constraints if entry.value.disclosure == "time"}
    missed = tuple(
        ScoreContribution(evidence_id=each.evidence_id, weight=-1, confidence=0.95, reason=_VETO_REASONS[_NOT_FREE])
        for each in assessment.checks
        if each.evidence_id in about_time and each.status == "violated"
    )
    checks = tuple(each for each in assessment.checks if each.evidence_id not in about_time)
    return assessment.model_copy(update={"checks": checks, "contributions": missed or assessment.contributions})


def _judge_plan(evaluation: Evaluation, plan: Plan, by_item: plans.ItemAssessments) -> Evaluation:
    """Add stances and objections. A twin that could not read the plan, or knows nothing, leaves it to its person."""
    profile, proposal = evaluation.profile, evaluation.proposal
    builder, (issue,) = StanceBuilder(profile), proposal.issues
    by_item = plans.drop_settled_doubts(by_item, profile)
    by_item = {x: _settle_checks(each, issue, x.candidate, profile, proposal) for x, each in by_item.items()}
    objections: list[Objection] = []
    for option, each in by_item.items():
        objections += plans.list_objections(
            option.candidate, each, profile, is_vetoed=bool(builder.build("", each).veto)
        )
    whole = plans.merge_assessments(by_item)
    yes = builder.build("yes", whole)
    is_disliked = yes.score < NO_OPINION and any(each.kind != "unknown" for each in objections)
    if not (yes.veto or is_disliked):
        yes = yes.model_copy(update={"score": max(yes.score, PLAN_ACCEPTED), "confidence": max(yes.confidence, 0.5)})
    if plan.unread or not (profile.constraints or whole.contributions or objections):
        yes = yes.add_unknown_constraints(["unchecked"])
    cited = dict.fromkeys([*yes.evidence, *(each.evidence_id for each in objections)])
    yes = yes.model_copy(update={"evidence": tuple(cited)})
    no = derive_refusal(yes, "no").model_copy(update={"reasons": (), "grounds": ()})  # the objections say why
    stances = {(issue.name, "yes"): yes, (issue.name, "no"): no}
    return replace(evaluation, assessments=dict.fromkeys(stances, whole), stances=stances, objections=objections)


def _take_stance(
    builder: StanceBuilder, proposal: Proposal, issue: Issue, candidate: Candidate, assessment: Assessment, person: str
) -> Stance:
    stance = builder.build(candidate.id, assessment, avoidable=issue.has_avoidable_items)
    if issue.declines(candidate):
        return derive_refusal(stance, candidate.id)
    if issue.subject_kind == "task":
        return stance if issue.commits(person, candidate) else derive_delegation(stance, candidate.id, issue.name)
    timed = has_time(MatchOption(issue=issue.name, kind=issue.subject_kind, candidate=issue.find_subject(candidate)))
    unknown = timed and stance.cost is None and not (stance.evidence or stance.unknown_constraints)
    return stance.model_copy(update={"unknowns": (UNKNOWN_TIME,)}) if unknown else stance


def _is_violated(assessment: Assessment) -> bool:
    return any(check.status == "violated" for check in assessment.checks)


def _apply_caution(stance: Stance, candidate: Candidate, is_inconvenient: bool) -> Stance:
    penalty = CAUTION_PENALTY * (bool(stance.unknown_constraints) + candidate.fallback + is_inconvenient)
    return stance.model_copy(update={"score": round(max(0.0, stance.score - penalty), 3)}) if penalty else stance


def may_rule_out(statement: Statement, choice: Choice, proposal: Proposal, person: str, timezone: str) -> bool:
    """Check by arithmetic alone whether a constraint could justify a person's veto of a choice.

    Room audits use this. A partial overlap in time is enough, because two absences may fill a day together.

    Args:
        statement: The constraint that the veto cites.
        choice: The vetoed candidates of one issue of `proposal`.
        timezone: The person's IANA time zone.

    Returns:
        False only if the choice does not commit the person, or its typed time or price satisfies the constraint.
    """
    entry = ProfileEntry.model_validate({**dict(statement), "id": "audited"})
    request = build_request(Profile(person=person, name=person, timezone=timezone, entries=(entry,)), proposal)
    issue = next(each for each in proposal.issues if each.name == choice.issue)
    subjects = (item for each in choice.candidates if issue.commits(person, each) for item in issue.list_checked(each))
    assessments = (
        assess_typed(request, MatchOption(issue=issue.name, kind=issue.subject_kind, candidate=each))
        for each in subjects
    )
    return any(
        {check.status for check in each.checks} != {"met"} or any(part.weight < 0 for part in each.contributions)
        for each in assessments
    )
