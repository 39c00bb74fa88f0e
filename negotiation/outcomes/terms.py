"""Add a debate's claims and commitments to the verdict, and ask about those on which something rests."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property

from parley.terms import Claim, Commitment, Term

from negotiation.options.amendments import is_available, list_offers
from negotiation.people.approvals import Approvals, compare_claims, derive_question_id
from negotiation.people.submissions import NO, YES
from negotiation.state import RoundRecord
from negotiation.tally.inputs import TallyInput
from parley.disclosure import collect_evidence, list_ratings
from parley.options import Option
from parley.outcomes import PendingCheck, Question
from parley.proposals import Proposal


@dataclass(frozen=True)
class SettledTerms:
    """The terms of a round that has `chosen` some options, given people's answers so far.

    Attributes:
        records: Every ballot that the room has held. They show whom a fact moved before it was disputed.
    """

    inputs: TallyInput
    chosen: Sequence[Option]
    approvals: Approvals
    records: Sequence[RoundRecord]

    @cached_property
    def claims(self) -> tuple[Claim, ...]:
        """All claims, with their status."""
        return tuple(move.claim for move in self.approvals.settle_claims(self.inputs.moves) if move.claim)

    @cached_property
    def commitments(self) -> tuple[Commitment, ...]:
        """The offers for the result that were asked for, or that moved somebody."""
        offers = list_offers(self.inputs.moves)
        needed = [each for each in offers if each.need and self._is_chosen(each)]
        taken = {each.key for each in needed}
        for offer in offers:
            for candidate in (offer.candidate, *offer.drafts):
                applied = offer.replace(candidate=candidate)
                if applied.key not in taken and self._is_chosen(applied) and self._list_moved(offer, candidate):
                    taken.add(applied.key)
                    needed.append(self._carry(offer, candidate))
        return tuple(needed)

    @cached_property
    def disputed(self) -> tuple[Claim, ...]:
        """The disputed claims on which the result or a disagreement rests, with those that repeat or deny them."""
        disputed = [each for each in self.claims if each.status == "disputed"]
        decisive = [
            each for each in disputed if self._is_warning(each) or self._list_moved(each) or self._divides(each)
        ]
        return tuple(each for each in disputed if any(compare_claims(each, one) is not None for one in decisive))

    @property
    def doubted(self) -> tuple[Claim, ...]:
        """The claims that the verdict names: those in `disputed`, and unconfirmed warnings about the result."""
        return tuple(each for each in self.claims if each in self.disputed or self._is_warning(each))

    def list_pending(self) -> Iterator[PendingCheck]:
        """Yield what keeps the verdict provisional. A dispute in which both sides insist is only an open point."""
        if any(each.status == "pending" for each in self.commitments):
            yield PendingCheck(kind="commitment")
        is_unanswered = any(self.approvals.find_answer(each, each.person) is None for each in self.disputed)
        if self.chosen and (is_unanswered or any(map(self._is_warning, self.claims))):
            yield PendingCheck(kind="claim")

    def list_questions(self, listed: Proposal, *, changed_result: bool) -> Iterator[Question]:
        """Ask for approval of commitments, and ask the people concerned about claims.

        A question holds none of a claim's words, so that their author can still withdraw them.

        Args:
            listed: The proposal with every candidate that it has had.
            changed_result: The debate changed the round's result.
        """
        for promise in self.commitments:
            subject = listed.find_target(promise.replace(candidate=promise.carried_to or promise.candidate))
            if promise.status == "pending":
                text = f"Will you {promise.text} if the group chooses “{subject.label if subject else promise.issue}”?"
                yield _ask(promise, promise.person, f"{text} If you agree, the others will see your promise.")
        for claim in self.claims:
            if claim in self.disputed:
                people, text = {claim.person}, "Somebody disputes a fact that your twin reported. Do you stand by it?"
            elif self._is_warning(claim) or (claim.status == "supported" and changed_result):
                people = self._list_concerned(claim) - {claim.person}
                text = "Another twin's report bears on your vote. Is it true? Answer only if you know."
            else:
                continue
            for person in listed.participants:
                if person in people and self.approvals.find_answer(claim, person) is None:
                    yield _ask(claim, person, text)

    def _carry(self, offer: Commitment, candidate: str) -> Commitment:
        """What a person has approved or delegated for one proposal does not bind them to another."""
        if candidate == offer.candidate:
            return offer
        carried = offer.replace(carried_to=candidate)
        return carried.replace(status="approved" if self.approvals.find_answer(carried, offer.person) else "pending")

    def _is_chosen(self, term: Term) -> bool:
        return any(term.target in option.parts for option in self.chosen)

    def _is_warning(self, claim: Claim) -> bool:
        """Whether a report that the ballots leave out may speak against the result."""
        is_counted = any(each.key == claim.key for each in self.inputs.proposal.claims)
        is_open = not is_counted and claim.status != "retracted"
        return is_open and self._is_chosen(claim) and claim.fact is not None and claim.fact.may_be_drawback

    def _divides(self, claim: Claim) -> bool:
        """Whether people differ in their first choice, and the claim is among the reasons of its own person."""
        position = self.inputs.positions.get(claim.person)
        is_split = len({ballot.choice for ballot in self.inputs.ballots}) > 1
        return is_split and position is not None and claim.evidence_id in collect_evidence(list_ratings(position))

    def _list_moved(self, term: Term, candidate: str | None = None) -> set[str]:
        moved, key = set[str](), term.key
        for record in self.records:
            for person, position in record.positions.items():
                if any(key in change.terms and candidate in (None, change.candidate) for change in position.changes):
                    moved.add(person)
        return moved

    def _list_concerned(self, claim: Claim) -> set[str]:
        """Return whom it moved and, if it rules an option out or has not been weighed, whose favourite that was."""
        concerned = self._list_moved(claim)
        for record in self.records:
            affected = {option.id for option in record.options if self._threatens(claim, option)}
            for person, ballot in record.counted.items():
                best = max((rating.score for rating in ballot.ratings), default=0)
                if any(rating.option in affected and rating.score == best for rating in ballot.ratings):
                    concerned.add(person)
        return concerned

    def _threatens(self, claim: Claim, option: Option) -> bool:
        return claim.target in option.parts and not (claim.counts and is_available(option, self.inputs.proposal))


def _ask(term: Claim | Commitment, person: str, text: str) -> Question:
    return Question(
        id=derive_question_id(term, person),
        person=person,
        kind="claim" if isinstance(term, Claim) else "commitment",
        text=text,
        answers=(YES, NO),
        issue=term.issue,
        candidate=term.candidate,
    )
