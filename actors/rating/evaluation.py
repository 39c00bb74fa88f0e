"""Evaluate a proposal for one person: the matcher's findings, then `checks`, then `scores`.

Ballots, conflicts and recommendations all start from this evaluation. It never leaves the twin.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property

from actors.matching.limits import TypedMatcher
from actors.profile.budget import select_entries, sort_by_ranking
from actors.profile.disclosure import DisclosurePolicy
from actors.profile.fold import ProfileFold
from actors.profile.visibility import hide_unused_words
from actors.rating.checks import build_bare_request, check_issue, list_match_options
from actors.rating.passages import LoadNamespace, retrieve_passages
from actors.rating.scores import RatingBuilder, Scorer
from actors.selection import EntrySelector, join_searches
from parley.errors import LlmError, LlmFailure
from parley.issues import Issue
from parley.iterables import interleave
from parley.options import Candidate
from parley.profile.assessment import Assessment
from parley.profile.claims import list_standing, restore_reasons
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.matching import (
    MatchOption,
    MatchRequest,
    MatchResult,
    OptionMatcher,
    Passage,
    SelectedEvidence,
)
from parley.records import Evidence
from parley.rooms.ballots import BASE_IMPORTANCE, PrivateRating, Veto
from parley.rooms.question import RoomQuestion


@dataclass(frozen=True)
class Evaluation:
    """The result of each step.

    Attributes:
        matches: What the matcher found.
        checks: The final assessments, by issue name and subject.
        scores: The ratings, by issue name and candidate ID.
        llm_failure: Why only typed values were checked.
    """

    profile: Profile
    proposal: RoomQuestion
    matches: Mapping[MatchOption, Assessment]
    checks: Mapping[str, Mapping[Candidate, Assessment]]
    scores: Mapping[str, Mapping[str, PrivateRating]]
    llm_failure: LlmFailure | None

    @cached_property
    def issues(self) -> dict[str, Issue]:
        """The issues, by name."""
        return {issue.name: issue for issue in self.proposal.issues if issue.name in self.scores}

    @cached_property
    def weights(self) -> dict[str, float]:
        """The importance of each issue by name, from the person's strongest opinion on it. They sum to 1."""
        weights: dict[str, float] = {}
        for name, issue in sorted(self.issues.items()):
            ratings = self.list_ratings(issue)
            weights[name] = max((rating.importance for rating in ratings), default=BASE_IMPORTANCE)
        return {name: weight / sum(weights.values()) for name, weight in weights.items()}

    def get_assessment(self, issue: Issue, candidate: Candidate) -> Assessment:
        """Return the assessment behind the rating on a candidate."""
        return self.checks[issue.name][issue.find_subject(candidate)]

    def get_rating(self, issue: Issue, candidate: Candidate) -> PrivateRating:
        """Return the rating on one of an issue's candidates."""
        return self.scores[issue.name][candidate.id]

    def list_ratings(self, issue: Issue) -> tuple[PrivateRating, ...]:
        """Return the ratings on an issue's candidates, in their order."""
        return tuple(self.get_rating(issue, candidate) for candidate in issue.candidates)

    def find_avoidable_veto(self, issue: Issue, candidate: Candidate) -> Veto | None:
        """Return the veto that an item of a set would get if the person could not leave it to the others, or None.

        One example is a meat dish on a shared menu, for a vegetarian.
        """
        is_avoidable = issue.has_avoidable_items and issue.commits(self.profile.person, candidate)
        rating = self.get_rating(issue, candidate)
        if not is_avoidable or rating.veto or rating.score:
            return None
        return RatingBuilder(self.profile).find_obstacles(self.get_assessment(issue, candidate)).veto


def may_have_topic(question: RoomQuestion) -> bool:
    """Return whether a room may be about food or a place, so that a limit in unread text could matter."""
    if question.has_fixed_topics:
        return bool(question.topics)

    # Nobody has said what an option without categories is, and "Luigi's" may be a restaurant.
    choices = [issue for issue in question.lists if issue.subject_kind == "option"]
    options = [subject for issue in choices for subject in issue.list_subjects() if subject.is_choice]
    return bool(question.list_topics()) or not all(option.attributes.categories for option in options)


@dataclass(frozen=True)
class Evaluator:
    """Asks the matcher on behalf of one person.

    Attributes:
        fold: Says which of the person's words are withdrawn.
        load_namespace: Gives the person's memories. None means that the profile alone is used.
        selector: Chooses the entries that an LLM is shown. None means all.
        uses_choices: The person's earlier choices and votes on the same options count.
        for_owner: The result is advice to the person. An LlmError is then raised; otherwise only limits are checked.
        policy: The person's rules for a room, if their own words and the project's are read.
    """

    matcher: OptionMatcher
    fold: ProfileFold
    load_namespace: LoadNamespace | None = None
    selector: EntrySelector | None = None
    uses_choices: bool = False
    for_owner: bool = False
    policy: DisclosurePolicy | None = None

    def may_have_topic(self, question: RoomQuestion) -> bool:
        """Return whether a room may be about food or a place. `offline` reads the words of the room for that."""
        return may_have_topic(question)

    async def evaluate(self, profile: Profile, question: RoomQuestion) -> Evaluation:
        """Check and rate every candidate of a question for the person."""
        options = _list_options(question)
        result = MatchResult(assessments=())
        if options:
            result = await self._match(await self.build_request(profile, question, options))
        matches = dict(zip(options, result.assessments, strict=True))
        return self._score(profile, question, matches, result.llm_failure)

    async def build_request(
        self,
        profile: Profile,
        question: RoomQuestion,
        options: Sequence[MatchOption],
        *,
        texts: Sequence[str] = (),
    ) -> MatchRequest:
        """Build the matcher's request for these options, with the person's passages, the debate and project notes.

        The evidence is also searched for any further `texts` that the LLM will read.
        """
        policy = self.policy
        passages = ()
        unused = policy.unused if policy else ()
        if self.load_namespace is not None:
            queries = [question.text, *(option.candidate.description for option in options), *texts]
            use = "advice" if self.for_owner else "ballot"
            passages = await retrieve_passages(
                self.load_namespace, self.fold, queries, question.asked_at, use=use, unused=unused
            )
        if policy:
            passages = (*_list_cited_posts(policy, question, passages), *passages)

        entries = self.fold.profile.entries
        elsewhere = [entry for entry in entries if entry.scope.project not in (None, question.project)]
        request = build_bare_request(hide_unused_words(profile, [*unused, *elsewhere]), question)
        request = request.replace(options=options, passages=passages, comments=_list_comments(profile, question))

        heard = zip(question.messages, question.list_heard(), strict=True)
        request = request.replace(
            debate=[fields for message, fields in heard if message.person != profile.person],
            conversation=policy.conversation if policy else (),
            project_notes=() if policy and policy.is_guest else _list_project_notes(question),
        )
        said = [message["text"] for message in request.debate]
        return await self._select_evidence(request, question, [*texts, *said])

    async def _select_evidence(
        self, request: MatchRequest, question: RoomQuestion, read: Sequence[str]
    ) -> MatchRequest:
        """Add to a request the entries and choices nearest to its question, and to the other texts that are `read`.

        First come the entries that the twin has cited in the room, and those that update a passage.
        """
        if self.selector is None:
            return request

        searches = await self.selector.list_searches(question)
        updates = [id for passage in request.passages for id in passage.updates]
        ranking = [*question.cited, *updates, *await self.selector.rank([*searches, *join_searches(read)])]

        profile = request.profile
        entries = [*_list_superseded(profile, question.cited, updates), *restore_reasons(profile).current]
        selected = SelectedEvidence(
            entries=tuple(select_entries(entries, ranking)),
            choices=tuple(sort_by_ranking(profile.precedents, ranking)),
        )
        return request.replace(selected=selected)

    async def _match(self, request: MatchRequest) -> MatchResult:
        """Have the matcher assess the options. If the LLM fails, limits that no typed value decides are unknown.

        In advice to the person (`for_owner`), the LlmError is raised instead.
        """
        try:
            return await self.matcher.match(request)
        except LlmError as error:
            if self.for_owner:
                raise
            checked = await TypedMatcher().match(request)
            return checked.replace(llm_failure=error.failure)

    def _score(
        self,
        profile: Profile,
        question: RoomQuestion,
        matches: Mapping[MatchOption, Assessment],
        failure: LlmFailure | None,
    ) -> Evaluation:
        """Complete an evaluation from the matcher's findings: settle each issue's checks, then rate its candidates."""
        scorer = Scorer(profile, question, self.uses_choices)
        checks = {}
        scores = {}
        for issue in question.issues:
            found = check_issue(profile, question, issue, matches, for_owner=self.for_owner)
            checks[issue.name] = found
            scores[issue.name] = scorer.score_issue(issue, found)
        return Evaluation(profile, question, matches, checks, scores, failure)


def _list_superseded(profile: Profile, cited: Sequence[str], updates: Sequence[str]) -> list[ProfileEntry]:
    """List the entries that a ballot needs although they are not current.

    One that was `cited` may since have been repeated, and one that `updates` a passage may only end a view.
    """
    superseded = {entry.id for entry in profile.entries if entry.superseded_at}.intersection(cited)
    repeated = [entry for entry in list_standing(profile) if entry.id in superseded] if superseded else []
    endings = [entry for id in updates if (entry := profile.by_id.get(id)) and entry.is_ending]
    return repeated + endings


def _list_options(question: RoomQuestion) -> list[MatchOption]:
    """List the distinct candidates and tasks to judge, in the form in which the matcher gets them."""
    return list(dict.fromkeys(option for issue in question.issues for option in list_match_options(issue).values()))


def _list_cited_posts(policy: DisclosurePolicy, question: RoomQuestion, found: Sequence[Passage]) -> list[Passage]:
    """Return as passages the person's posts that their position cites, unless the search has `found` them."""
    cited = [post for post in policy.posts if post.id in question.cited]
    missed = [post for post in cited if not any(post.text in passage.evidence.quote for passage in found)]
    return [Passage(evidence=Evidence(id=post.id, source="context", quote=post.text, whose="own")) for post in missed]


def _list_comments(profile: Profile, question: RoomQuestion) -> list[Passage]:
    """Return as passages the messages that the person wrote in the room themselves.

    What their twin has written is no evidence about a person.
    """
    own = [message for message in question.messages if message.person == profile.person and not message.by_twin]
    return [
        Passage(evidence=Evidence(id=message.id, source="chat", quote=message.text, whose="own")) for message in own
    ]


def _list_project_notes(question: RoomQuestion) -> tuple[str, ...]:
    """List what the matcher is told of the project: its title and background, then notes and decisions in turn.

    Without a briefing, the notes are those that the question was asked with.
    """
    briefing = question.briefing
    notes = briefing.notes or question.context[::-1]
    return (*question.context[-1:], *question.background, *interleave([notes, list(briefing.decisions.values())]))
