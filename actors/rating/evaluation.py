"""Evaluate a proposal for one person: `evidence`, then `checks`, then `scores`.

Ballots, plan reviews, recounts and recommendations all start from this evaluation. It never leaves the twin.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property, partial
from itertools import chain

from parley.terms import ChangeOfMind

from actors.matching.offline.checks import check_limits
from actors.profile.disclosure import DisclosurePolicy
from actors.profile.fold import ProfileFold
from actors.rating.checks import CheckedSubjects, check_constraints, check_together
from actors.rating.evidence import (
    GatheredEvidence,
    LoadNamespace,
    add_own_knowledge,
    gather_evidence,
    hide_withheld_words,
    list_match_options,
    list_writings,
    name_for_matcher,
    retrieve_passages,
)
from actors.rating.reasons import list_news
from actors.rating.scores import IssueScores, RatingBuilder, Scorer
from actors.rating.views import ViewKeeper, Views
from parley.attributes import Topic
from parley.ballots import BASE_IMPORTANCE, PrivateRating
from parley.disclosure import collect_evidence
from parley.errors import LlmError
from parley.matching import (
    PLAN_EVIDENCE_SCALE,
    MatchOption,
    MatchRequest,
    MatchResult,
    News,
    OptionMatcher,
    Passage,
    ScoredOption,
    Suggestions,
)
from parley.messages import Source
from parley.options import Candidate, Choice, Option
from parley.profile.assessment import Assessment
from parley.profile.entries import Profile, ProfileEntry
from parley.proposals import Proposal
from parley.questions import Issue
from parley.records import Evidence
from parley.scoring import OptionScorer
from parley.threads import run_scoring
from parley.topics import find_topics_by_issue


@dataclass(frozen=True)
class Evaluation:
    """The result of each step.

    Attributes:
        scores: The issues that concern the person, by name.
        views: What the next evaluation in this room must hold to.
        changes: The ratings that facts and offers have moved.
    """

    profile: Profile
    proposal: Proposal
    evidence: GatheredEvidence
    checks: CheckedSubjects
    scores: Mapping[str, IssueScores]
    views: Views
    changes: tuple[ChangeOfMind, ...] = ()

    @cached_property
    def issues(self) -> dict[str, Issue]:
        """The issues that concern the person, by name."""
        return {issue.name: issue for issue in self.proposal.issues if issue.name in self.scores}

    @cached_property
    def weights(self) -> dict[str, float]:
        """The importance of each issue by name, from the person's strongest opinion on it. They sum to 1."""
        weights: dict[str, float] = {}
        for name, issue in sorted(self.issues.items()):
            ratings = self.list_ratings(issue)
            weights[name] = max((each.importance for each in ratings), default=BASE_IMPORTANCE)
        return {name: weight / sum(weights.values()) for name, weight in weights.items()}

    @property
    def cited(self) -> frozenset[str]:
        """Every evidence ID that a rating rests on."""
        return collect_evidence(chain(*map(self.list_ratings, self.issues.values())))

    def get_assessment(self, issue: Issue, candidate: Candidate) -> Assessment:
        """Return the assessment behind the rating on a candidate. A plan has one for each item instead."""
        return self.checks[issue.name][issue.find_subject(candidate)]

    def get_rating(self, issue: Issue, candidate: Candidate) -> PrivateRating:
        """Return the rating on one of an issue's candidates."""
        return self.scores[issue.name].ratings[candidate.id]

    def list_ratings(self, issue: Issue) -> tuple[PrivateRating, ...]:
        """Return the ratings on an issue's candidates, in their order."""
        return tuple(self.get_rating(issue, candidate) for candidate in issue.candidates)

    def judge_options(self, options: Iterable[Option]) -> Iterator[PrivateRating]:
        """Yield the rating on each whole option."""
        scorer = OptionScorer(self.profile.person, self.proposal, self.weights)
        for option in options:
            parts = list(scorer.list_commitments(option))
            joint = check_together(self.profile, self.proposal, parts)
            yield scorer.combine(PrivateRating, option, self._list_members, joint)

    def _list_members(self, choice: Choice) -> list[PrivateRating]:
        """A diet that leaves nothing of a set to eat vetoes it, although each dish alone could be avoided."""
        issue = self.issues[choice.issue]
        members = [self.get_rating(issue, each) for each in choice.candidates]
        if not issue.picks_several or any(each.score for each in members):
            return members
        builder = RatingBuilder(self.profile)
        assessments = {subject.id: each for subject, each in self.checks[issue.name].items()}
        strict = [builder.build(each.id, assessments[each.id]) for each in choice.candidates]
        return strict if all(each.veto for each in strict) else members


@dataclass(frozen=True)
class Evaluator:
    """Asks the matcher on behalf of one person.

    Attributes:
        fold: Says which of the person's words are private or withdrawn.
        load_namespace: Gives the person's memories. None means that the profile alone is used.
        uses_choices: The person's earlier choices and votes on the same options count.
        for_owner: Nobody else sees the result, so it may use and name what is private.
        needs_ratings: An evaluation raises LlmError. Otherwise it then only checks typed limits.
        nameable: The IDs of the entries that a room may learn of.
        sources: The person's words that it may repeat.
        unused: Entries whose sentences must not count through passages either.
        is_guest: The person may not read the project's context, which an explanation could repeat.
        conversation: What others have written to the project about the question.
    """

    matcher: OptionMatcher
    fold: ProfileFold
    load_namespace: LoadNamespace | None = None
    uses_choices: bool = False
    for_owner: bool = False
    needs_ratings: bool = False
    nameable: frozenset[str] = frozenset()
    sources: Sequence[Source] = ()
    unused: Sequence[ProfileEntry] = ()
    is_guest: bool = False
    conversation: Sequence[Evidence] = ()

    def restrict(self, policy: DisclosurePolicy) -> "Evaluator":
        """Return an evaluator that reads only the passages and notes which count under a project's policy."""
        return replace(
            self,
            unused=policy.unused,
            is_guest=policy.is_guest,
            conversation=policy.conversation,
        )

    async def evaluate(
        self,
        profile: Profile,
        proposal: Proposal,
        previous: Evaluation | None = None,
        views: Views | None = None,
    ) -> Evaluation:
        """Take a rating on every candidate.

        Args:
            profile: The person's profile.
            proposal: The question and its candidates.
            previous: The evaluation of the version before. Only candidates that are new or changed are matched.
            views: Those of the room's last evaluation.
        """
        has_same_topics = previous is not None and _find_topics(previous.proposal) == _find_topics(proposal)
        known = previous.evidence.matches if previous and has_same_topics else {}
        news = list_news(profile, proposal)
        keeper = await self._build_keeper(profile, proposal, news, views or {})
        if keeper.views:
            known = {**await self._recall(profile, proposal, keeper), **known}
        evidence = await gather_evidence(
            profile, proposal, partial(self._match, profile, proposal, news), known, keeper
        )
        scorer = Scorer(profile, proposal, self.uses_choices, self.for_owner, evidence.llm_failure is not None)
        evaluation = await self._score(scorer, evidence, keeper.views)
        if not any(evidence.shifts.values()):
            return evaluation
        unmoved = await self._score(scorer, evidence._replace(shifts={}), keeper.views)
        return replace(evaluation, changes=tuple(_list_changes(unmoved, evaluation)))

    async def _build_keeper(
        self, profile: Profile, proposal: Proposal, news: Sequence[News], views: Views
    ) -> ViewKeeper:
        """Views of a plan's items outlast its title and notes, which differ between its versions."""
        switched_off = [self.load_namespace is None, *(entry.id for entry in self.unused)]
        if proposal.plan is None:
            context = (proposal.question, _list_project_notes(proposal), profile.timezone, switched_off)
            return ViewKeeper(profile, proposal, news, views, context)
        writings = await list_writings(self.load_namespace, self.fold, self.unused) if self.load_namespace else ()
        return ViewKeeper(profile, proposal, news, views, (profile.timezone, switched_off), writings)

    async def _recall(self, profile: Profile, proposal: Proposal, keeper: ViewKeeper) -> dict[MatchOption, Assessment]:
        options = [option for issue in proposal.issues for option in list_match_options(issue)]
        informed = [add_own_knowledge(option, profile, proposal) for option in options]
        if proposal.plan:
            return keeper.recall_items([*options, *informed])
        request = await self.build_request(profile, proposal, options)
        return keeper.recall([*options, *informed], [each.evidence.id for each in request.passages])

    async def _score(self, scorer: Scorer, evidence: GatheredEvidence, views: Views) -> Evaluation:
        profile, proposal = scorer.profile, scorer.proposal
        checks = check_constraints(profile, proposal, evidence, for_owner=self.for_owner, disclosed=self.nameable)
        scores = dict[str, IssueScores]()
        for issue in proposal.issues:
            if issue.concerns(profile.person):
                scores[issue.name] = await scorer.score_issue(issue, checks[issue.name])
        return Evaluation(profile, proposal, evidence, checks, scores, views)

    async def suggest(
        self, profile: Profile, proposal: Proposal, issue: Issue, limit: int, *, in_full: bool = False
    ) -> Suggestions:
        """Propose at most `limit` candidates that the issue does not have yet. See `MatchRequest.in_full`."""
        request = await self.build_request(profile, proposal, list_match_options(issue))
        request = request.replace(in_full=in_full, sources=self.sources, picks_several=issue.picks_several)
        return await self.matcher.suggest(request, issue.name, limit)

    async def _match(
        self,
        profile: Profile,
        proposal: Proposal,
        news: Sequence[News],
        options: Sequence[MatchOption],
        scored: Sequence[ScoredOption],
    ) -> MatchResult:
        request = await self.build_request(profile, proposal, [*options, *(each.option for each in scored)])
        comments = _list_comments(profile, proposal)
        request = request.replace(options=options, scored=scored, news=news, comments=comments)
        try:
            return await self.matcher.match(request)
        except LlmError as error:
            if self.needs_ratings:
                raise
            checked = await run_scoring(lambda: tuple(check_limits(request, each) for each in options))
            return MatchResult(assessments=checked, llm_failure=error.failure)

    async def build_request(self, profile: Profile, proposal: Proposal, options: Sequence[MatchOption]) -> MatchRequest:
        """Gather all that a matcher may see when it judges these options of a proposal."""
        passages = ()
        if self.load_namespace is not None:
            queries = [proposal.question, *(option.candidate.description for option in options)]
            passages = await retrieve_passages(
                self.load_namespace,
                self.fold,
                queries,
                proposal.asked_at,
                for_owner=self.for_owner,
                unused=self.unused,
                scale=PLAN_EVIDENCE_SCALE if proposal.plan else 1,
            )
        return MatchRequest(
            profile=profile if self.for_owner else hide_withheld_words(profile, self.unused),
            question="" if proposal.plan else proposal.question,
            topics=_find_topics(proposal),
            options=tuple(options),
            passages=passages,
            asked_at=proposal.asked_at,
            timezone=proposal.timezone,
            group_size=len(proposal.participants),
            for_owner=self.for_owner,
            plan_title=proposal.question if proposal.plan else "",
            nameable=self.nameable,
            background=() if self.is_guest else proposal.background,
            conversation=tuple(self.conversation),
            project_notes=() if self.is_guest else _list_project_notes(proposal),
            proposed=proposal.proposed,
        )


def _find_topics(proposal: Proposal) -> dict[str, tuple[Topic, ...]]:
    topics = find_topics_by_issue(proposal)
    return {name_for_matcher(issue): topics[issue.name] for issue in proposal.issues}


def _list_comments(profile: Profile, proposal: Proposal) -> list[Passage]:
    return [
        Passage(evidence=Evidence(id=each.id, source="chat", quote=each.text, whose="own"))
        for each in proposal.list_comments(profile.person)
    ]


def _list_changes(before: Evaluation, after: Evaluation) -> Iterator[ChangeOfMind]:
    """Compare the ratings without and with the shifts. A "no" only mirrors its "yes", and is left out."""
    for issue in after.issues.values():
        subjects = after.evidence.subjects.get(issue.name, ())
        by_subject = {each.listed.candidate: after.evidence.shifts[each.informed] for each in subjects}
        for candidate in issue.candidates:
            old, new = before.get_rating(issue, candidate), after.get_rating(issue, candidate)
            if (old.score, old.status) == (new.score, new.status) or not issue.commits(after.profile.person, candidate):
                continue
            shifts = by_subject.get(issue.find_subject(candidate)) or list(chain(*by_subject.values()))  # a whole plan
            yield ChangeOfMind(
                issue=issue.name,
                candidate=candidate.id,
                before=old.score,
                after=new.score,
                terms=tuple(dict.fromkeys(key for each in shifts for key in each.terms)),
                reasons=tuple(dict.fromkeys(id for each in shifts for id in each.reasons)),
            )


def _list_project_notes(proposal: Proposal) -> tuple[str, ...]:
    context = proposal.project_context
    cited = (*context.rules, *context.unread)
    revisited = (f"Holds unless this vote replaces it: {x.quote}" for x in context.precedents if x.is_revisited)
    return (*proposal.background, *revisited, *(each.quote for each in cited), *reversed(proposal.context))
