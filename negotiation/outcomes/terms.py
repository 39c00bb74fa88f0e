"""Add a debate's claims and commitments to the verdict, with the questions that they raise."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from negotiation.people.approvals import Approvals, derive_question_id
from negotiation.people.submissions import NO, YES
from negotiation.tally.inputs import TallyInput
from parley.options import Option
from parley.outcomes import PendingCheck, Question
from parley.proposals import Proposal
from parley.terms import Claim, Commitment


class SettledTerms(NamedTuple):
    """A debate's claims, the commitments that the result needs, and what is unsettled about them."""

    claims: tuple[Claim, ...]
    commitments: tuple[Commitment, ...]
    pending: tuple[PendingCheck, ...]


def settle_terms(inputs: TallyInput, options: Sequence[Option], approvals: Approvals) -> SettledTerms:
    """Return the terms of a round that chose these `options`, given people's answers so far."""
    chosen = {part for option in options for part in option.parts}
    claims = tuple(move.claim for move in approvals.settle_claims(inputs.moves) if move.claim)
    commitments = tuple(x.commitment for x in inputs.moves if x.commitment and x.commitment.target in chosen)
    pending = [PendingCheck(kind="commitment")] if any(each.status == "pending" for each in commitments) else []
    if any(each.target in chosen and _is_open_warning(each, inputs.proposal) for each in claims):
        pending.append(PendingCheck(kind="claim"))
    return SettledTerms(claims, commitments, tuple(pending))


def _is_open_warning(claim: Claim, proposal: Proposal) -> bool:
    is_counted = any(each.key == claim.key for each in proposal.claims)
    return not is_counted and claim.fact is not None and claim.fact.available is not True


def ask_about_terms(
    terms: SettledTerms, listed: Proposal, approvals: Approvals, *, changed_result: bool
) -> Iterator[Question]:
    """Ask for approval of commitments, and about claims that are unsettled or may have changed the result.

    A question holds none of a claim's words, so that their author can still withdraw them.

    Args:
        terms: The round's claims and commitments.
        listed: The proposal with every candidate that it has had.
        approvals: The answers so far.
        changed_result: The debate changed the round's result.
    """
    for promise in (each for each in terms.commitments if each.status == "pending"):
        text = f"Will you {promise.text} if the group chooses {{}}? If you agree, the others will see your promise."
        yield from _ask(promise, [promise.person], text, listed)
    for claim in terms.claims:
        is_closure = claim.fact is not None and claim.fact.available is False
        is_decisive = is_closure and claim.status == "supported" and changed_result
        if is_decisive or not claim.counts:
            others = [x for x in listed.participants if x != claim.person and approvals.find_answer(claim, x) is None]
            text = "Is it true that {} is not available?" if is_closure else "Is another twin's report on {} true?"
            yield from _ask(claim, others, f"{text} Answer only if you know.", listed)


def _ask(term: Claim | Commitment, people: Sequence[str], text: str, listed: Proposal) -> Iterator[Question]:
    candidate = listed.find_target(term)
    for person in people:
        yield Question(
            id=derive_question_id(term, person),
            person=person,
            kind="claim" if isinstance(term, Claim) else "commitment",
            text=text.replace("{}", f"“{candidate.label if candidate else term.issue}”"),
            answers=(YES, NO),
            issue=term.issue,
            candidate=term.candidate,
        )
