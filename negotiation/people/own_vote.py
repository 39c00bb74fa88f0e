"""What one person has told a room themselves, as it applies to the room's current options.

An answer lapses when its option is removed. A veto stays with that time or label.
"""

from collections.abc import Hashable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import partial
from typing import NamedTuple

from negotiation.options.opinions import Opinions
from negotiation.people.consent import Consent, IssueDiff, Listing, Target
from negotiation.people.submissions import Submissions
from parley.attributes import NonChoice
from parley.ballots import OWN_VOTE_REASON, Ballot, CountedBallot, IssueRatings, Rating, Veto
from parley.options import EVEN_ODDS, NO_OPINION, REFUSED_BELOW, Candidate, Choice, Option, make_option
from parley.proposals import Proposal
from parley.questions import Issue
from parley.rooms.config import RoomConfig
from parley.rooms.submissions import CandidateAnswer, Left, Mark, Removed, Vote
from parley.scoring import JointCheck, OptionScorer


class OwnMark(NamedTuple):
    """A mark on a current candidate.

    Attributes:
        evidence_id: The journal ID of its submission.
        question: The ID of the question that it answers. None in a vote.
        origin: Set if it is a veto that the candidate inherits: `IssueDiff.identify` of the one that it was cast on.
    """

    mark: Mark
    evidence_id: str
    question: str | None
    consent: Consent
    origin: Hashable | None = None


class OwnScore(NamedTuple):
    """A score (0-5) of a whole option, with the journal ID of its vote."""

    score: float
    evidence_id: str
    parts: frozenset[Target]
    consent: Consent


class OwnInput:
    """One person's current vote and answers.

    Attributes:
        marks: The latest mark that counts, on each candidate.
        possibilities: The latest mark on whether a candidate is possible. A later low score does not take it back.
        cast: The scores of their vote. Answers to questions and inherited vetoes are not in it.
        scores: By option ID.
        unseen_times: The times that were added after their vote, and that they have yet to answer.
        is_given: The person has voted or answered about a candidate or an option.
    """

    def __init__(self, person: str, submissions: Submissions) -> None:
        self._person, self._log, self._version = person, submissions.log, submissions.version
        self._consents: dict[Target, Consent] = {}
        self._missed_drops = False
        self.marks: dict[Target, OwnMark] = {}
        self.possibilities: dict[Target, OwnMark] = {}
        self.cast: dict[Target, float] = {}
        self.scores: dict[str, OwnScore] = {}
        self.unseen_times: set[Target] = set()
        standing = self._read(submissions)
        self.is_given = bool(standing or self.scores)
        for own in standing:
            if own.origin is None:
                self._add_current(own)
            else:
                self._count(own)

    @property
    def has_voted(self) -> bool:
        """Whether the person has rated a candidate or an option."""
        return bool(self.scores) or any(each.mark.is_rating for each in self.marks.values())

    @property
    def is_outdated(self) -> bool:
        """Whether an added time or a reversal needs the person's reply."""
        return bool(self.unseen_times) or self._missed_drops

    def favours(self, target: Target) -> bool:
        """Return whether the person chose a candidate, or scored it above neutral."""
        return target in self.marks and self.marks[target].mark.is_in_favour

    def get_consent(self, target: Target, option: str = "") -> Consent:
        """Return despite what the person accepts a candidate, alone or within the option with the ID `option`."""
        consent = self._consents.get(target, Consent())
        if option in self.scores:
            return Consent.join([consent, self.scores[option].consent])
        return consent

    def list_unaccepted(self, target: Target, rating: Rating) -> frozenset[str]:
        """Return the evidence IDs of the constraints in the twin's `rating` that `get_consent` does not cover."""
        consent = self.get_consent(target)
        return (rating.violations - consent.violations) | (set(rating.unknown_constraints) - consent.doubts)

    def has_chosen_in(self, issue: str) -> bool:
        """Return whether the person chose a candidate of the issue with this name over the others."""
        return any(each.mark.issue == issue and each.mark.says == "chosen" for each in self.marks.values())

    @property
    def _listings(self) -> dict[Target, Listing]:
        return self._log.compare(self._version, self._version).after

    def _read(self, submissions: Submissions) -> list[OwnMark]:
        """Return the marks that nothing has replaced, oldest first, and set `scores`."""
        standing: list[OwnMark] = []
        for id, submission in submissions.get_own(self._person).items():
            if isinstance(submission, Vote | CandidateAnswer):
                accepted = self._identify_accepted(id, submission)
                standing = [each for each in standing if each.origin not in accepted]
            match submission:
                case Vote(card=str()):
                    standing += self._follow_marks(id, submission)
                case Vote():
                    new = list(self._follow_marks(id, submission))
                    marked = {each.mark.target for each in new}
                    standing = [each for each in standing if self._outlasts_vote(each, marked)] + new
                    self.scores = {key: each for key, each in self.scores.items() if self._keeps_score(each, marked)}
                    self._add_scores(id, submission)
                case CandidateAnswer(question=question):
                    standing = [each for each in standing if each.question != question]
                    standing += self._follow_marks(id, submission)
                case Left() | Removed(discards_vetoes=True):
                    standing, self.scores, self.unseen_times = [], {}, set()
                    self._missed_drops = False
                case _:
                    pass
        return standing

    def _outlasts_vote(self, own: OwnMark, marked: set[Target]) -> bool:
        """A vote replaces the last one. But leaving out a time or a task does not take back "I cannot"."""
        if own.question is not None or own.mark.says == "impossible":
            return True
        if own.mark.target in marked or (own.mark.is_rating and own.mark.score >= REFUSED_BELOW):
            return False
        return self._may_bind(own.mark.target)

    def _keeps_score(self, own: OwnScore, marked: set[Target]) -> bool:
        return own.score < REFUSED_BELOW and marked.isdisjoint(own.parts) and any(map(self._may_bind, own.parts))

    def _may_bind(self, target: Target) -> bool:
        """Whether a no to the candidate may be a veto. One that a twin proposed may be a time."""
        listing = self._listings.get(target)
        return listing is None or listing.issue.decides_time or listing.issue.subject_kind != "option"

    def _compare_since(self, id: str) -> IssueDiff:
        return self._log.compare(self._log.get_version(id), self._version)

    def _identify_accepted(self, id: str, submission: Vote | CandidateAnswer) -> set[Hashable]:
        """A veto that its person has taken back is not inherited."""
        diff = self._compare_since(id)
        return {diff.identify(mark.target) for mark in submission.marks if mark.is_in_favour or mark.says == "fine"}

    def _follow_marks(self, id: str, submission: Vote | CandidateAnswer) -> Iterator[OwnMark]:
        """Yield the marks on candidates that are still there, and the vetoes that added candidates inherit."""
        diff = self._compare_since(id)
        question = submission.question if isinstance(submission, CandidateAnswer) else None
        for mark in submission.marks:
            if mark.target not in diff.removed:
                yield OwnMark(mark, id, question, self._find_consent(id, submission, mark))
            if mark.target in diff.before and self._is_veto(mark, diff.before[mark.target]):
                for issue, candidate in diff.list_heirs(mark.target):
                    inherited = mark.replace(issue=issue, candidate=candidate)
                    yield OwnMark(inherited, id, question, Consent(), diff.identify(mark.target))

    def _find_consent(self, id: str, submission: Vote | CandidateAnswer, mark: Mark) -> Consent:
        if mark.is_in_favour and isinstance(submission, Vote) and submission.card:
            return Consent(doubts=frozenset(mark.evidence))
        if mark.is_in_favour:
            return self._log.find_vote_consent(id, mark.target)
        if mark.says == "fine":
            return self._log.find_answer_consent(id, mark.target, mark.evidence)
        return Consent()

    def _is_veto(self, mark: Mark, listing: Listing) -> bool:
        """Whether it says "impossible", or no to a time or to a task of the person's own."""
        is_own_task = listing.issue.subject_kind == "task" and listing.issue.commits(self._person, listing.candidate)
        return mark.says == "impossible" or (mark.score < REFUSED_BELOW and (listing.is_time or is_own_task))

    def _add_scores(self, id: str, vote: Vote) -> None:
        diff = self._compare_since(id)
        added = [each for each in diff.added.values() if each.issue.concerns(self._person)]
        removed = [each for each in diff.removed.values() if each.issue.concerns(self._person)]
        self.unseen_times = {each.target for each in added if each.is_time}
        self._missed_drops = any(each.candidate.given_up for each in (*added, *removed))
        for option_id, score in vote.scores.items():
            option, consent = self._log.options[option_id], Consent()
            if score > NO_OPINION:
                consent = Consent.join(self._log.find_vote_consent(id, part) for part in option.parts)
            if option.parts.isdisjoint(diff.removed):
                self.scores[option.id] = OwnScore(score, id, option.parts, consent)
            elif score < REFUSED_BELOW:
                heir = _replace_removed(option, diff)
                self.scores[heir.id] = OwnScore(score, id, heir.parts, consent)

    def _add_current(self, own: OwnMark) -> None:
        mark, target = own.mark, own.mark.target
        if own.question is None and mark.is_rating:
            self.cast[target] = mark.score
        self.unseen_times.discard(target)
        if mark.says == "fine" and target in self.marks and self.marks[target].origin is not None:
            del self.marks[target]
            self.possibilities.pop(target, None)
        self._consents[target] = Consent.join([self.get_consent(target), own.consent])
        if not (mark.says == "fine" and mark.evidence):  # that an option is safe says nothing about liking it
            self._count(own)

    def _count(self, own: OwnMark) -> None:
        self.marks[own.mark.target] = own
        if not own.mark.is_rating:
            self.possibilities[own.mark.target] = own


def _replace_removed(option: Option, diff: IssueDiff) -> Option:
    """Return an option with each removed part replaced by one that inherits its vetoes, if there is one."""
    choices = []
    for choice in option.choices:
        issue, candidates = choice.issue, []
        for candidate in choice.candidates:
            target = choice.issue, candidate.id
            heirs = diff.list_heirs(target) if target in diff.removed else []
            issue, id = heirs[0] if heirs else target
            candidates.append(candidate.replace(id=id))
        choices.append(Choice(issue=issue, candidates=tuple(candidates)))
    return make_option(choices)


ACCEPTED_SCORE = 3.5
"""The minimum score of a candidate that the person accepted: the same as free time in a calendar."""


class OwnVote:
    """How far a twin speaks for one person in one round.

    Args:
        person: The person's ID.
        config: Says whether they were removed, in which case only their vetoes count.
        submissions: Those that the round includes.

    Attributes:
        has_input: The person has voted or answered about a candidate or an option.
        unseen_times: The times that were added after their vote, and need an answer.
    """

    def __init__(self, person: str, config: RoomConfig, submissions: Submissions) -> None:
        self._person = person
        self._own = own = OwnInput(person, submissions)
        self.has_input = own.is_given
        self.unseen_times = own.unseen_times
        self._is_removed = person in config.removed

    @property
    def is_unrestricted(self) -> bool:
        """Whether the twin's scores count unchanged."""
        return not (self._own.marks or self._own.scores or self._is_removed)

    @property
    def vote(self) -> dict[tuple[str, str], float]:
        """The scores cast by hand, by issue name and candidate ID. A part of whole options has that of the best."""
        scores = dict[tuple[str, str], float]()
        for option in sorted(self._own.scores.values(), key=lambda each: each.score):
            scores |= dict.fromkeys(option.parts, option.score)
        return scores | self._own.cast

    def has_cleared(self, option: str, issue: str, candidate: str, evidence: str) -> bool:
        """Return whether the person accepted this candidate despite a constraint ID or `PendingReason`.

        Args:
            option: The ID of the option that contains the candidate.
            issue: The issue's name.
            candidate: The candidate's ID.
            evidence: The constraint's evidence ID, or a `PendingReason`.
        """
        return evidence in self._own.get_consent((issue, candidate), option).doubts

    def apply_to_position(self, original: Ballot, proposal: Proposal) -> Ballot:
        """Return the twin's position with the person's own input applied."""
        if self.is_unrestricted and not self.has_input:
            return original
        opinions = Opinions(proposal, {self._person: original})
        ratings = []
        for issue in proposal.issues:
            if issue.concerns(self._person):
                own = self._resolve_issue(issue, opinions)
                ratings.append(IssueRatings(issue=issue.name, ratings=self._drop_removed_scores(own)))
        if self._is_removed:
            return Ballot(person=self._person, ratings=tuple(ratings), scored_by="nobody", secret=True)
        return original.replace(
            ratings=ratings,
            proposals=original.proposals if self.is_unrestricted else (),
            scored_by="person" if self._own.has_voted else "twin",
        )

    def apply_to_ballot(self, original: CountedBallot, opinions: Opinions, options: Sequence[Option]) -> CountedBallot:
        """Return the twin's ballot with the person's own input applied.

        `opinions` must be built from the results of `apply_to_position`.
        """
        refusals = Refusals(self._person, self._own, opinions.proposal)
        by_id = {option.id: option for option in options}
        ratings = []
        for twin_rating in original.ratings:
            rating = self._resolve_option(twin_rating, by_id[twin_rating.option], opinions)
            ratings.append(refusals.apply_to_option(rating, by_id[rating.option], options))
        is_predicted = original.predicted and not self.has_input
        return original.replace(ratings=self._drop_removed_scores(ratings), own=self.has_input, predicted=is_predicted)

    def _resolve_issue(self, issue: Issue, opinions: Opinions) -> Sequence[Rating]:
        resolved = [self._resolve_rating(issue, each, opinions) for each in issue.candidates]
        return Refusals(self._person, self._own, opinions.proposal).apply_to_issue(issue, resolved)

    def _resolve_rating(self, issue: Issue, candidate: Candidate, opinions: Opinions) -> Rating:
        """Settle the constraints that the person has accepted, then apply their marks."""
        own, target = self._own, (issue.name, candidate.id)
        rating = opinions.find_rating(self._person, *target) or _make_neutral_rating(candidate.id)
        rating = own.get_consent(target).settle(rating)
        if target not in own.marks:
            target = issue.name, candidate.label.lower()  # what a person proposed may stand under a twin's ID
        if own.favours(target):
            rating = rating.add_unknown_constraints(rating.violations)  # a veto stands, and they are asked
        if target in own.possibilities and not own.favours(target):
            rating = _apply_mark(rating, own.possibilities[target])
        if target in own.marks:
            rating = _apply_mark(rating, own.marks[target])
        elif own.has_chosen_in(issue.name) and not issue.picks_several:
            rating = _pass_over(rating)
        return rating

    def _resolve_option(self, twin_rating: Rating, option: Option, opinions: Opinions) -> Rating:
        """Combine the resolved parts, and add what the twin holds against the option as a whole."""
        parts, consents = [], []
        for target in sorted(option.parts):
            consents.append(self._own.get_consent(target, option.id))
            part = opinions.find_rating(self._person, *target)
            if part:
                parts.append(consents[-1].settle(part))
        if not self.has_input and (twin_rating.veto or not any(part.veto for part in parts)):
            return twin_rating

        consent = Consent.join(consents)
        score = twin_rating.score
        has_clash = twin_rating.has_clash and not all(x.doubts >= {*twin_rating.joint_constraints} for x in consents)
        if self._own.marks or twin_rating.veto:  # own marks count as given, without a deduction for extra tasks
            score = _build_scorer(self._person, opinions).average(option, partial(opinions.score_choice, self._person))
        rating = Rating.merge(option.id, parts, score, has_clash=has_clash)
        if twin_rating.veto and not rating.veto:
            accepts_clash = twin_rating.clash_veto and not has_clash and not twin_rating.veto.booked
            if not accepts_clash and twin_rating.veto.evidence_id not in consent.violations:
                return twin_rating
        if not rating.veto:
            rating = rating.add_unknown_constraints(set(twin_rating.unknown_constraints) - consent.doubts)
        own = self._own.scores.get(option.id)
        if own:
            rating = _apply_score(rating, own.score, own.evidence_id)
        return rating.replace(
            has_stated_part=rating.has_stated_part or twin_rating.has_stated_part,
            joint_constraints=twin_rating.joint_constraints,
            has_clash=twin_rating.has_clash,
        )

    def _drop_removed_scores(self, ratings: Sequence[Rating]) -> tuple[Rating, ...]:
        """Of a person who was removed, only vetoes remain."""
        if not self._is_removed:
            return tuple(ratings)
        return tuple(each if each.veto else _make_blank_rating(each.option) for each in ratings)


def build_own_votes(people: Iterable[str], config: RoomConfig, submissions: Submissions) -> dict[str, OwnVote]:
    """Return each person's mandate."""
    return {person: OwnVote(person, config, submissions) for person in people}


def _make_neutral_rating(option: str) -> Rating:
    return Rating(option=option, score=NO_OPINION, confidence=EVEN_ODDS, basis="unknown")


def _pass_over(rating: Rating) -> Rating:
    """The person has said that they prefer another candidate. That replaces a liking and a guess, but no dislike."""
    if rating.veto or (rating.basis == "stated" and rating.score <= NO_OPINION):
        return rating
    return rating.replace(score=NO_OPINION, confidence=EVEN_ODDS, basis="stated", reasons=())


def _make_blank_rating(option: str) -> Rating:
    """For somebody whose scores do not count. Unlike an unknown score, the count does not estimate it."""
    return Rating(option=option, score=NO_OPINION, confidence=EVEN_ODDS, basis="stated")


def _make_own_rating(option: str, score: float, evidence: str, veto: Veto | None = None) -> Rating:
    return Rating(option=option, score=score, confidence=1, reasons=(OWN_VOTE_REASON,), evidence=(evidence,), veto=veto)


def _apply_mark(rating: Rating, own: OwnMark) -> Rating:
    mark, evidence = own.mark, own.evidence_id
    if mark.says == "impossible":
        veto = Veto(kind="dealbreaker", evidence_id=evidence, reason=OWN_VOTE_REASON)
        return _make_own_rating(rating.option, 0, evidence, veto)
    score = mark.score if mark.is_rating else max(ACCEPTED_SCORE, rating.score)
    return _apply_score(rating, score, evidence)


def _apply_score(rating: Rating, score: float, evidence: str) -> Rating:
    """A score changes no constraint. Only `Consent` does."""
    if rating.veto:
        return rating.replace(score=0)
    return _make_own_rating(rating.option, score, evidence).add_unknown_constraints(rating.unknown_constraints)


def infer_ballot(
    person: str, opinions: Opinions, options: Sequence[Option], earlier: Iterable[Rating] = ()
) -> CountedBallot:
    """Derive a sealed ballot from the person's ratings on candidates, as their twin does.

    Args:
        earlier: Their ratings on these options so far, oldest first, with what the twin found against each whole.
    """

    def list_members(choice: Choice) -> list[Rating]:
        ids = (each.id for each in choice.candidates)
        return [opinions.find_rating(person, choice.issue, id) or _make_neutral_rating(id) for id in ids]

    cast = {each.option: each for each in earlier}
    scorer, ratings = _build_scorer(person, opinions), list[Rating]()
    for option in sorted(options, key=lambda option: option.id):
        last = cast.get(option.id) or _make_neutral_rating(option.id)
        joint = JointCheck(last.joint_constraints, last.has_clash, last.clash_veto)
        rating = scorer.combine(Rating, option, list_members, joint)
        is_vetoed_as_whole = last.veto and not rating.veto and last.veto.evidence_id in rating.evidence
        ratings.append(last if is_vetoed_as_whole and not last.has_own_veto else rating)
    return CountedBallot(person=person, ratings=tuple(ratings))


def _build_scorer(person: str, opinions: Opinions) -> OptionScorer:
    issues = (issue for issue in opinions.proposal.issues if issue.concerns(person))
    return OptionScorer(person, opinions.proposal, {issue.name: opinions.get_weight(person, issue) for issue in issues})


@dataclass(frozen=True)
class Refusals:
    """Adds one person's refusals to ratings that already have their own scores."""

    person: str
    own: OwnInput
    proposal: Proposal

    def apply_to_issue(self, issue: Issue, ratings: Sequence[Rating]) -> tuple[Rating, ...]:
        """Return the `ratings` on an issue's candidates, in their order, with refusals and an abstention applied."""
        favoured = [each for each in issue.candidates if self.own.favours((issue.name, each.id))]
        wants_none = self._find_non_choice(issue, favoured, "none")
        abstains = self._find_non_choice(issue, favoured, "abstention")
        applied = []
        for candidate, rating in zip(issue.candidates, ratings, strict=True):
            refusal = self._find_refusal(issue, candidate) or wants_none
            if not candidate.is_choice:
                applied.append(rating)
            elif refusal and (issue.offers_times or not abstains):
                applied.append(self._refuse_candidate(rating, refusal, issue, candidate, favoured))
            elif abstains and not rating.veto:
                applied.append(rating.replace(score=NO_OPINION, basis="stated", reasons=(), refuses=False))
            else:  # their twin does not refuse a part for somebody who scores whole options
                applied.append(rating.replace(refuses=False) if self.own.scores else rating)
        return tuple(applied)

    def apply_to_option(self, rating: Rating, option: Option, options: Sequence[Option]) -> Rating:
        """Apply a "no" to a whole option. It is about the time, unless they accept another of `options` then."""
        own = self.own.scores.get(option.id)
        if own is None or own.score >= REFUSED_BELOW:
            return rating
        rating, times = rating.replace(refuses=True), self._list_times(option)
        if rating.veto or not times or self.person in self.proposal.optional:
            return rating
        for other in options:
            rated = self.own.scores.get(other.id)
            if rated and rated.score >= REFUSED_BELOW and self._list_times(other) == times:
                return rating
        return rating.replace(score=0, veto=_build_absence(own.evidence_id))

    def _find_refusal(self, issue: Issue, candidate: Candidate) -> OwnMark | None:
        own = self.own.marks.get((issue.name, candidate.id))
        if own and (own.mark.says == "impossible" or own.mark.score < REFUSED_BELOW):
            return own
        return None

    def _find_non_choice(self, issue: Issue, favoured: Sequence[Candidate], kind: NonChoice) -> OwnMark | None:
        """Such an answer holds only if the person accepts nothing else, apart from doing nothing."""
        accepted = [each for each in favoured if not issue.declines(each)]
        if accepted and all(each.attributes.stands_for == kind for each in accepted):
            return self.own.marks[issue.name, accepted[0].id]
        return None

    def _refuse_candidate(
        self, rating: Rating, refusal: OwnMark, issue: Issue, candidate: Candidate, favoured: Sequence[Candidate]
    ) -> Rating:
        rating = rating.replace(refuses=True, predicted=False, score=0, confidence=1, basis="stated", unknowns=())
        if rating.has_own_veto and issue.decides_time and self.proposal.may_miss(self.person, issue):
            return rating.replace(veto=None)
        if rating.has_own_veto and candidate.is_only_a_time(issue.subject_kind):
            return rating.replace(veto=_build_absence(refusal.evidence_id))
        if rating.veto or self.proposal.may_miss(self.person, issue):
            return rating
        if issue.subject_kind == "task" and issue.commits(self.person, candidate):
            return rating.replace(
                veto=Veto(kind="dealbreaker", evidence_id=refusal.evidence_id, reason=OWN_VOTE_REASON)
            )
        is_free_then = candidate.is_dated and any(each.timing == candidate.timing for each in favoured)
        if issue.is_time(candidate) and not is_free_then:
            return rating.replace(veto=_build_absence(refusal.evidence_id))
        return rating

    def _list_times(self, option: Option) -> list[Candidate]:
        parts = self.proposal.list_parts(option)
        return [candidate for issue, candidate in parts if issue.concerns(self.person) and issue.is_time(candidate)]


def _build_absence(evidence_id: str) -> Veto:
    return Veto(kind="calendar", evidence_id=evidence_id, reason=OWN_VOTE_REASON, skippable=True)
