"""What people have answered about claims and commitments, and what follows from it."""

from collections.abc import Iterable, Sequence
from itertools import product

from parley.terms import Claim, Commitment

from parley.ballots import Move
from parley.identity import derive_id
from parley.rooms.submissions import ConfirmationAnswer, Submission


def derive_question_id(term: Claim | Commitment, person: str) -> str:
    """Return the ID of the question that asks a person to confirm a claim or to approve a commitment."""
    if isinstance(term, Commitment) and term.carried_to:  # `is_refused` looks for both halves.
        return derive_question_id(term.replace(carried_to=""), person) + _mark_proposal(term, term.carried_to)
    return derive_id("question", person, term.key, term.need if isinstance(term, Commitment) else "").hex[:16]


def _mark_proposal(offer: Commitment, candidate: str) -> str:
    """The mark is the same whether the offer was carried to the candidate or made for it, and for whichever need."""
    return offer.replace(candidate=candidate).key[:8]


class Approvals:
    """The latest answer of each person about each claim and commitment. `submissions` are oldest first."""

    def __init__(self, submissions: Iterable[Submission]) -> None:
        self._answers = {(x.person, x.question): x.confirms for x in submissions if isinstance(x, ConfirmationAnswer)}

    def find_answer(self, term: Claim | Commitment, person: str) -> bool | None:
        """Return the person's answer, or None if they have not given one."""
        return self._answers.get((person, derive_question_id(term, person)))

    def is_refused(self, offer: Commitment) -> bool:
        """Return whether its person has said no, for any proposal. A yes holds only for the one that was named."""
        asked, mark = derive_question_id(offer, offer.person), _mark_proposal(offer, offer.candidate)
        refused = (id for (_, id), confirms in self._answers.items() if not confirms)
        return any(id.startswith(asked) or id.endswith(mark) for id in refused)

    def settle_claims(self, moves: Sequence[Move]) -> list[Move]:
        """Return the moves with the status that each claim has in the light of other claims and people's answers."""
        claims = [move.claim for move in moves if move.claim]
        return [x.replace(claim=self._settle(x.claim, claims)) if x.claim else x for x in moves]

    def _settle(self, claim: Claim, claims: Sequence[Claim]) -> Claim:
        """One denial disputes a fact, however many repeat it. A person's answer overrides what their twin said."""
        if self.find_answer(claim, claim.person) is False:
            return claim.replace(status="retracted")
        same = [each for each in claims if compare_claims(claim, each)]
        standing = [each for each in claims if each.counts and self.find_answer(each, each.person) is not False]
        witnesses = {each.person: True for each in standing if each in same}
        for other, repetition in product(standing, same):
            if compare_claims(repetition, other) is False:
                witnesses[other.person] = False
        for (person, _), repetition in product(self._answers, same):
            answer = self.find_answer(repetition, person)
            if answer is not None:
                witnesses[person] = answer
        views = [view for person, view in witnesses.items() if person != claim.person or not view]
        if not views:
            return claim
        return claim.replace(status="confirmed" if all(views) else "disputed")


def compare_claims(claim: Claim, other: Claim) -> bool | None:
    """Return whether two claims agree, or None if they are about different things."""
    if (claim.denies and claim.denies == other.key) or (other.denies and other.denies == claim.key):
        return False
    if claim.target != other.target:
        return None
    one, two = claim.fact, other.fact
    if (one, claim.excerpt) == (two, other.excerpt):
        return True
    return one.agrees_with(two) if claim.candidate and one and two else None
