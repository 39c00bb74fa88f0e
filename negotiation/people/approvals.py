"""What people have answered about claims and commitments, and what follows from it."""

from collections.abc import Iterable, Sequence

from parley.ballots import Move
from parley.identity import derive_id
from parley.rooms.submissions import ConfirmationAnswer, Submission
from parley.terms import Claim, Commitment


def derive_question_id(term: Claim | Commitment, person: str) -> str:
    """Return the ID of the question that asks a person to confirm a claim or to approve a commitment."""
    return derive_id("question", person, term.key, term.need if isinstance(term, Commitment) else "").hex[:16]


class Approvals:
    """The latest answer of each person about each claim and commitment. `submissions` are oldest first."""

    def __init__(self, submissions: Iterable[Submission]) -> None:
        self._answers = {(x.person, x.question): x.confirms for x in submissions if isinstance(x, ConfirmationAnswer)}

    def find_answer(self, term: Claim | Commitment, person: str) -> bool | None:
        """Return the person's answer, or None if they have not given one."""
        return self._answers.get((person, derive_question_id(term, person)))

    def settle_claims(self, moves: Sequence[Move]) -> list[Move]:
        """Return the moves with the status that each claim has in the light of other claims and people's answers."""
        claims = [move.claim for move in moves if move.claim]
        return [x.replace(claim=self._settle(x.claim, claims)) if x.claim else x for x in moves]

    def _settle(self, claim: Claim, claims: Sequence[Claim]) -> Claim:
        """Count witnesses, the claimant among them. A contested claim needs more for it than against it."""
        others = (each for each in claims if each.target == claim.target and each.counts)
        witnesses = {each.person: view for each in others if (view := _compare(claim, each)) is not None}
        witnesses |= {who: view for who, _ in self._answers if (view := self.find_answer(claim, who)) is not None}
        views = [view for person, view in witnesses.items() if person != claim.person]
        if not views:
            return claim
        return claim.replace(status="confirmed" if views.count(True) >= views.count(False) else "disputed")


def _compare(claim: Claim, other: Claim) -> bool | None:
    """Return whether two claims agree, or None if they are about different things."""
    one, two = claim.fact, other.fact
    if one is None or two is None or (one.intervals, one.recurrences) != (two.intervals, two.recurrences):
        return None
    pairs = [pair for pair in ((one.available, two.available), (one.price, two.price)) if None not in pair]
    if any(first != second for first, second in pairs):
        return False
    return True if one == two or one.available is two.available is False else None
