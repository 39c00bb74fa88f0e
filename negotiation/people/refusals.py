"""What a person's own "no" means.

To a time it means "I cannot come", and to a task of their own "I will not do it": both are vetoes. Anything else can
still win, unless most people refuse it.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from negotiation.people.own_input import OwnInput, OwnMark
from parley.attributes import NonChoice
from parley.ballots import OWN_VOTE_REASON, Rating, Veto
from parley.options import NO_OPINION, REFUSED_BELOW, Candidate, Option
from parley.proposals import Proposal
from parley.questions import Issue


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
