"""How one person counts: their own vote overrides their twin's ballot, and whole options follow from their parts.

Their "no" to a time means "I cannot come", and to a task of their own "I will not do it": both are vetoes. So is a
"no" to what may break one of their limits. Anything else can still win, unless most people refuse it.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from math import ceil
from statistics import fmean

from negotiation.poll.own_vote import OwnMark, OwnVote
from negotiation.shared.consent import NO_CONSENT, Listing
from negotiation.shared.opinions import Opinions, Target, make_unknown_rating
from parley.attributes import NonChoice
from parley.issues import Issue
from parley.issues.assignment import AssignmentIssue
from parley.options import EVEN_ODDS, NO_OPINION, REFUSED_BELOW, Candidate, Choice, Option
from parley.profile.base import CheckContext
from parley.rooms.ballots import Ballot, Clash, CountedBallot, IssueRatings, Rating, Veto
from parley.rooms.question import RoomQuestion

ACCEPTED_SCORE = 3.5
"""The minimum score of a candidate that the person accepted: the same as free time in a calendar."""

EXTRA_TASK_COST = 0.6
"""Points that each task beyond an even share takes off an option."""


def apply_own_vote(ballot: Ballot, own: OwnVote, question: RoomQuestion, *, is_removed: bool = False) -> Ballot:
    """Return a twin's ballot with its person's vote and answers applied. If they were removed, only vetoes remain."""
    if not (own.is_given or is_removed):
        return ballot

    marker = _Marker(ballot.person, own, question, ballot.index_ratings())
    ratings = [IssueRatings(issue=issue.name, ratings=marker.rate_issue(issue)) for issue in question.issues]
    if not is_removed:
        return ballot.replace(ratings=ratings, scored_by="person" if own.has_voted else "twin")

    return Ballot(
        person=ballot.person,
        ratings=tuple(issue.replace(ratings=list(map(_keep_veto, issue.ratings))) for issue in ratings),
        clashes=tuple(clash for clash in ballot.clashes if clash.veto),
        scored_by="nobody",
    )


def count_ballot(person: str, own: OwnVote, opinions: Opinions, options: Sequence[Option]) -> CountedBallot:
    """Derive a person's ratings on whole options. The ballots of `opinions` must come from `apply_own_vote`."""
    ballot = opinions.get_ballot(person)
    combiner = _Combiner(person, own, opinions)
    ratings = [combiner.rate(option) for option in sorted(options, key=lambda offered: offered.id)]
    if ballot.scored_by == "nobody":
        ratings = list(map(_keep_veto, ratings))

    possible = [rating for rating in ratings if not rating.veto]
    best = max(possible, key=lambda rating: rating.score, default=None)
    return CountedBallot(
        person=person,
        ratings=tuple(ratings),
        predicted=bool(best and (best.predicted or best.unknowns)) and not own.is_given,
        own=own.is_given,
    )


@dataclass(frozen=True)
class _Marker:
    """Applies a person's marks to the ratings of their `twin`."""

    person: str
    own: OwnVote
    proposal: RoomQuestion
    twin: Mapping[Target, Rating]

    def rate_issue(self, issue: Issue) -> tuple[Rating, ...]:
        """Return the ratings on an issue's candidates, with the person's marks and any inherited vetoes applied."""
        ratings: list[Rating] = []
        favoured = [candidate for candidate in issue.candidates if self.own.favours((issue.name, candidate.id))]
        for candidate in issue.candidates:
            rating = self._rate_candidate(issue, candidate)
            if candidate.is_choice:
                rating = self._apply_refusal(rating, issue, candidate, favoured)
            ratings.append(rating)

        listings = [Listing(issue, candidate) for candidate in issue.candidates]
        rated = list(zip(listings, ratings, strict=True))
        vetoes = [(listing, rating.veto) for listing, rating in rated if rating.veto]
        for listing, evidence in self.own.removed_vetoes.values():
            if not (listing.is_time and self.proposal.may_miss(self.person, issue)):
                vetoes.append((listing, _build_absence(evidence) if listing.is_time else _build_veto(evidence)))
        return tuple(self._inherit_veto(rating, listing, vetoes) for listing, rating in rated)

    def _settle(self, target: Target) -> Rating:
        """Return the twin's rating on a target, without the limits despite which the person accepts it."""
        return self.own.get_consent(target).settle(self.twin.get(target) or make_unknown_rating(target[1]))

    def _rate_candidate(self, issue: Issue, candidate: Candidate) -> Rating:
        """Return a candidate's rating after the person's marks on it, or after their choice of a rival."""
        target = issue.name, candidate.id
        rating = self._settle(target)
        if target not in self.own.marks:
            target = issue.name, candidate.label.lower()  # what a person proposed may stand under another ID
        if target in self.own.marks:
            return self._apply_marks(rating, target)
        return _pass_over(rating) if self.own.passes_over(issue, candidate) else rating

    def _apply_marks(self, rating: Rating, target: Target) -> Rating:
        """Apply what the person said about a target: first whether it is possible, then their latest mark."""
        own = self.own
        if own.favours(target):
            rating = rating.add_unknown_limits(rating.violations)  # a veto stands, and they are asked
        elif target in own.possibilities:
            rating = _apply_mark(rating, own.possibilities[target])
        return _apply_mark(rating, own.marks[target]) if target in own.marks else rating

    def _apply_refusal(
        self, rating: Rating, issue: Issue, candidate: Candidate, favoured: Sequence[Candidate]
    ) -> Rating:
        """Return the rating after a "no" or "none of these", which may be a veto, or after an abstention."""
        refusal = self.own.marks.get((issue.name, candidate.id))
        if not (refusal and (refusal.mark.says == "impossible" or refusal.mark.score < REFUSED_BELOW)):
            refusal = self._find_non_choice(issue, favoured, "none")

        abstains = self._find_non_choice(issue, favoured, "abstention")
        if refusal and (issue.offers_times or not abstains):
            veto = self._find_veto(rating, refusal.evidence_id, Listing(issue, candidate), favoured)
            return rating.replace(
                veto=veto, refuses=True, predicted=False, score=0, confidence=1, basis="stated", unknowns=()
            )
        if abstains and not rating.veto:
            return rating.replace(score=NO_OPINION, basis="stated", refuses=False)
        return rating

    def _find_non_choice(self, issue: Issue, favoured: Sequence[Candidate], kind: NonChoice) -> OwnMark | None:
        """Return the person's mark for an abstention or for "none of these", as `kind` says, or None.

        Such an answer holds only if the person accepts nothing else, apart from doing nothing.
        """
        accepted = [candidate for candidate in favoured if not issue.declines(candidate)]
        if accepted and all(candidate.attributes.stands_for == kind for candidate in accepted):
            return self.own.marks[issue.name, accepted[0].id]
        return None

    def _find_veto(self, rating: Rating, evidence: str, refused: Listing, favoured: Sequence[Candidate]) -> Veto | None:
        """Return the veto that stands once the person has refused a candidate, or None if they can be outvoted.

        Refusing a task of their own is a veto. So is refusing a time, unless they may miss it or have `favoured`
        another candidate at that time.
        """
        issue, candidate = refused
        may_miss = self.proposal.may_miss(self.person, issue)
        if rating.has_own_veto and issue.decides_time and may_miss:
            return None
        if rating.has_own_veto and candidate.is_only_a_time(issue.subject_kind):
            return _build_absence(evidence)
        if rating.veto or may_miss:
            return rating.veto

        if issue.subject_kind == "task" and issue.commits(self.person, candidate):
            return _build_veto(evidence)
        is_free_then = candidate.is_dated and any(other.timing == candidate.timing for other in favoured)
        return _build_absence(evidence) if refused.is_time and not is_free_then else None

    def _inherit_veto(self, rating: Rating, listing: Listing, vetoes: Sequence[tuple[Listing, Veto]]) -> Rating:
        """Return a vetoed rating if a veto of another candidate covers this one, and otherwise the rating as it is.

        A twin's veto is inherited only by what that twin has not seen.
        """
        if rating.veto or rating.is_own:
            return rating
        for vetoed, veto in vetoes:
            is_binding = veto.is_own or listing.target not in self.twin or self._is_refused(vetoed)
            is_same_time = listing.overlaps(vetoed) and listing.candidate.timing == vetoed.candidate.timing
            if is_binding and veto.kind == "calendar" and is_same_time:
                return Rating(option=rating.option, score=0, confidence=1, evidence=(veto.evidence_id,), veto=veto)
        return rating

    def _is_refused(self, listing: Listing) -> bool:
        """Return whether the person's vote says no to a candidate."""
        return self.own.cast.get(listing.target, NO_OPINION) < REFUSED_BELOW


def _apply_mark(rating: Rating, own: OwnMark) -> Rating:
    """Return a rating after one mark: a veto for "impossible", and otherwise the score that the mark gives."""
    mark = own.mark
    evidence = own.evidence_id
    if mark.says == "impossible":
        return _make_own_rating(rating.option, 0, evidence).replace(veto=_build_veto(evidence))
    return _apply_score(rating, mark.score if mark.is_rating else max(ACCEPTED_SCORE, rating.score), evidence)


def _apply_score(rating: Rating, score: float, evidence: str) -> Rating:
    """Return a rating with the person's own score, or with 0 if it is vetoed.

    A score changes no limit. Only `Consent` does.
    """
    if rating.veto:
        return rating.replace(score=0)
    return _make_own_rating(rating.option, score, evidence).replace(
        unknown_limits=rating.unknown_limits,
        joint_limits=rating.joint_limits,
        has_clash=rating.has_clash,
        avoidable_veto=rating.avoidable_veto,
    )


def _pass_over(rating: Rating) -> Rating:
    """Make a rating neutral, because the person has chosen something else. A veto or a stated dislike stays."""
    if rating.veto or (rating.basis == "stated" and rating.score <= NO_OPINION):
        return rating
    return rating.replace(score=NO_OPINION, confidence=EVEN_ODDS, basis="stated")


def _keep_veto(rating: Rating) -> Rating:
    """Return a vetoed rating as it is, and make any other neutral, which is not unknown."""
    if rating.veto:
        return rating
    return Rating(option=rating.option, score=NO_OPINION, confidence=EVEN_ODDS, avoidable_veto=rating.avoidable_veto)


def _make_own_rating(option: str, score: float, evidence: str) -> Rating:
    """Build a fully confident rating that a person gave themselves, citing their vote or answer as `evidence`."""
    return Rating(option=option, score=score, confidence=1, evidence=(evidence,), is_own=True)


def _build_veto(evidence: str) -> Veto:
    """Build a person's own veto, which rules an option out."""
    return Veto(kind="dealbreaker", evidence_id=evidence, is_own=True)


def _build_absence(evidence: str) -> Veto:
    """Build a person's own "I cannot come": a veto despite which the others may go ahead without them."""
    return Veto(kind="calendar", evidence_id=evidence, is_own=True, skippable=True)


@dataclass(frozen=True)
class _Combiner:
    """Combines a person's ratings on candidates into ratings on whole options."""

    person: str
    own: OwnVote
    opinions: Opinions

    def rate(self, option: Option) -> Rating:
        """Rate an option by its parts, then add what concerns only the whole."""
        rating = self._rate_parts(option)
        for clash in self._list_clashes(option):
            rating = self._add_clash(rating, clash, option)
        return rating

    @cached_property
    def _has_tasks(self) -> bool:
        return bool(self.opinions.proposal.tasks)

    @cached_property
    def _issues(self) -> dict[str, Issue]:
        return {issue.name: issue for issue in self.opinions.proposal.issues}

    @cached_property
    def _weights(self) -> dict[str, float]:
        """Each issue's importance to the person, by its name."""
        return {name: self.opinions.get_weight(self.person, issue) for name, issue in self._issues.items()}

    def _rate_parts(self, option: Option) -> Rating:
        """Weigh the ratings of an option's parts by the importance of their issues."""
        parts = [self._rate_choice(choice) for choice in option.choices]
        score = fmean([part.score for part in parts], [self._weights[choice.issue] for choice in option.choices])
        if self._has_tasks and not self.own.marks:  # own marks count as they were given
            score -= EXTRA_TASK_COST * self._count_extra_tasks(option)
        return _merge(option.id, parts, max(0.0, score))

    def _rate_choice(self, choice: Choice) -> Rating:
        """Combine the person's ratings on the candidates of one choice.

        A diet that leaves nothing of a set to eat vetoes it, although each dish alone could be avoided.
        """
        members: list[Rating] = []
        avoidable: list[Veto] = []
        for candidate in choice.candidates:
            consent = self.own.get_consent((choice.issue, candidate.id))
            rating = consent.settle(self.opinions.get_rating(self.person, choice.issue, candidate.id))
            members.append(rating)
            if rating.avoidable_veto and rating.avoidable_veto.evidence_id not in consent.violations:
                avoidable.append(rating.avoidable_veto)

        if len(avoidable) == len(members):
            members = [member.replace(veto=member.veto or member.avoidable_veto) for member in members]
        if len(members) == 1:
            return members[0]
        score = self._issues[choice.issue].combine_scores([member.score for member in members])
        return _merge(choice.issue, members, score)

    def _list_commitments(self, option: Option) -> list[Listing]:
        """Return the parts of an option that ask something of the person."""
        parts = self.opinions.proposal.list_parts(option)
        return [Listing(issue, candidate) for issue, candidate in parts if issue.commits(self.person, candidate)]

    def _list_clashes(self, option: Option) -> list[Clash]:
        """Return the twin's clashes within an option, and one for the limits that its parts exceed together."""
        ballot = self.opinions.get_ballot(self.person)
        proposal = self.opinions.proposal
        clashes = [clash for clash in ballot.clashes if option.parts.issuperset(clash.parts)]
        if not (ballot.sum_limits or ballot.working_hours):
            return clashes

        parts = self._list_commitments(option)
        subjects = [part.subject for part in parts]
        tasks = [part.issue for part in parts if isinstance(part.issue, AssignmentIssue)]
        hours = [0.0 if proposal.period else task.hours or 0.0 for task in tasks]  # dates keep a daily limit on hours
        context = CheckContext(len(proposal.participants), hours)

        exceeded = [id for id, limit in ballot.sum_limits.items() if limit.check_together(subjects, context) != "met"]
        sure = ballot.working_hours
        if sure and sure.is_exceeded(proposal.list_work(option.choices, self.person)):
            exceeded += sure.evidence
        if exceeded:
            clashes.append(Clash(parts=tuple(part.target for part in parts), limits=tuple(exceeded)))
        return clashes

    def _add_clash(self, rating: Rating, clash: Clash, option: Option) -> Rating:
        """Add a clash's veto or doubts to the rating on an option, unless the person accepts it.

        The veto of a part comes before that of a clash.
        """
        rating = rating.replace(joint_limits=sorted({*rating.joint_limits, *clash.limits}))
        if rating.veto or self._accepts(clash):
            return rating

        if clash.is_certain or clash.veto:
            rating = _merge(option.id, [rating], 0, has_clash=True).replace(joint_limits=rating.joint_limits)
        doubts = {*rating.unknown_limits, *clash.limits}
        if clash.veto:
            doubts.discard(clash.veto.evidence_id)
        return rating.replace(veto=clash.veto, unknown_limits=sorted(doubts))

    def _accepts(self, clash: Clash) -> bool:
        """Return whether the person accepts an option despite a clash.

        That takes a yes to every part of the clash. No yes lifts a booking.
        """
        if clash.veto and clash.veto.booked:
            return False

        cited = set(clash.limits)
        if clash.veto:
            cited.add(clash.veto.evidence_id)
        consents = [self.own.get_consent(part) for part in clash.parts]
        return all(consent != NO_CONSENT and cited <= consent.doubts | consent.joint for consent in consents)

    def _count_extra_tasks(self, option: Option) -> float:
        """Return the person's work in an option beyond an even share, in average tasks. A single task gives 0."""
        proposal = self.opinions.proposal
        own = [task for task in proposal.tasks if (task.name, self.person) in option.parts]
        if len(own) < 2:
            return 0.0
        average = fmean([task.hours for task in proposal.tasks if task.hours] or [1.0])
        even_share = ceil(len(proposal.tasks) / len(proposal.participants))
        return max(0.0, sum(task.hours or average for task in own) / average - even_share)


def _merge(option: str, parts: Sequence[Rating], score: float, *, has_clash: bool = False) -> Rating:
    """Merge the ratings of parts into one with this score. It is the person's own if all are, and nothing clashes."""
    whole = Rating.merge(option, parts, score, has_clash=has_clash)
    return whole.replace(is_own=True) if all(part.is_own for part in parts) and not has_clash else whole
