"""Fill in a claim, a need or a commitment. A policy only points at evidence, and its words are copied here."""

from actors.moves.interface import MoveRequest
from parley.ballots import Move
from parley.debate import MoveRejected
from parley.moves import names_candidate
from parley.profile.conditions import Conditional, Offer, TextConstraint
from parley.profile.entries import ProfileEntry
from parley.profile.facts import Knowledge
from parley.profile.tastes import Preference
from parley.terms import MAX_EXCERPT_LENGTH, Claim, Commitment, Need, Term
from parley.text.quotation import split_quotable
from parley.text.words import measure_overlap

_MIN_OFFER_OVERLAP = 0.5


def ground_term(move: Move, term: Claim | Need | Commitment, request: MoveRequest) -> Move:
    """Return the move with the content of its term, as far as the person lets that be named.

    Raises:
        MoveRejected: The evidence is not the speaker's, does not hold, or may not be disclosed.
    """
    entry = next((each for each in request.entries if each.id == term.evidence_id), None)
    candidate = request.turn.proposal.find_target(term)
    if (term.candidate and candidate is None) or (entry and candidate and not request.applies(entry, candidate)):
        raise MoveRejected("move_without_evidence")
    named = request.nameable.intersection([term.evidence_id])
    bare = Move(speaker=request.person, kind=move.kind, evidence=tuple(named))
    match term:
        case Claim():
            return bare.replace(claim=_ground_claim(term, entry, request))
        case Need():
            return bare.replace(need=_ground_need(term, entry, request))
        case Commitment():
            return bare.replace(commitment=_ground_commitment(term, entry, request))


def _ground_claim(claim: Claim, entry: ProfileEntry | None, request: MoveRequest) -> Claim:
    """A fact is tied to a candidate only if it names it, or has values that code applies."""
    grounded = Claim(evidence_id=claim.evidence_id, denies=claim.denies)
    if entry and isinstance(entry.value, Preference) and not entry.reason:  # who likes what moves nobody
        raise MoveRejected("move_without_evidence")
    if entry is None or not isinstance(entry.value, Knowledge):
        return grounded.replace(excerpt=_copy_sentences(claim, request))
    fact, candidate = entry.value, request.turn.proposal.find_target(claim)
    grounded = grounded.replace(fact=fact)
    if candidate and (names_candidate(fact.subject, candidate) or fact.typed_values):
        grounded = grounded.replace(issue=claim.issue, candidate=claim.candidate)
    if entry.id not in request.nameable:
        grounded = grounded.redact(candidate)
    if grounded.fact is None:
        raise MoveRejected("move_not_disclosable")
    return grounded


def _ground_need(need: Need, entry: ProfileEntry | None, request: MoveRequest) -> Need:
    if entry is None:
        raise MoveRejected("move_without_evidence")
    grounded = Need(issue=need.issue, candidate=need.candidate, evidence_id=entry.id)
    match entry.value:
        case Conditional(condition=condition, outline=outline):
            grounded = grounded.replace(text=condition, outline=outline)
        case Preference(condition=str(condition), score=score) if score > 0:
            grounded = grounded.replace(text=condition)
        case TextConstraint():
            pass
        case _:
            raise MoveRejected("move_without_evidence")
    if entry.id in request.nameable:
        return grounded
    if entry.private or not grounded.outline:
        raise MoveRejected("move_not_disclosable")
    return grounded.replace(text="")


def _ground_commitment(promise: Commitment, entry: ProfileEntry | None, request: MoveRequest) -> Commitment:
    """Only an offer that the person confirmed, and that plainly meets the need, can waive their approval."""
    need = next((each for each in request.turn.open_needs if each.key == promise.need), None)
    candidate = request.turn.proposal.find_target(promise)
    if candidate is None or (promise.need and need is None):
        raise MoveRejected("move_invalid")
    grounded = Commitment(
        issue=promise.issue, candidate=promise.candidate, evidence_id=promise.evidence_id, need=promise.need
    )
    if entry is None or not isinstance(entry.value, Offer):
        excerpt = _copy_sentences(promise, request)
        return grounded.replace(excerpt=excerpt, text=f"act on this: “{excerpt.rstrip('.')}”")
    offer = entry.value
    is_in_scope = offer.subject is None or names_candidate(offer.subject, candidate)
    if need and meets_need(offer, need) and offer.delegated and is_in_scope and entry.status == "confirmed":
        grounded = grounded.replace(status="delegated")
    if entry.id in request.nameable:
        return grounded.replace(text=offer.text)
    if need is None:
        raise MoveRejected("move_not_disclosable")
    return grounded.replace(text=need.outline).redact()


def _copy_sentences(term: Term, request: MoveRequest) -> str:
    """Widen the excerpt to whole sentences of its source, so that no "not" or "if" is cut off."""
    source = "\n".join(each.text for each in request.material.sources if each.id == term.evidence_id)
    sentences = [" ".join(each.split()) for each in split_quotable(source) if each.strip()]
    whole = " ".join(sentences)
    wanted = " ".join(term.excerpt.split()) or whole
    start, offset, copied = whole.find(wanted), 0, list[str]()
    for sentence in sentences:
        if start < offset + len(sentence) and offset < start + len(wanted):
            copied.append(sentence)
        offset += len(sentence) + 1
    excerpt = " ".join(copied)
    if start < 0 or not 0 < len(excerpt) <= MAX_EXCERPT_LENGTH:
        raise MoveRejected("move_without_evidence")
    return excerpt


def meets_need(offer: Offer, need: Need) -> bool:
    """Return whether an offer plainly meets a need, so that no LLM has to judge that."""
    if need.outline:
        return need.outline == offer.outline
    return measure_overlap(need.text, offer.text) >= _MIN_OFFER_OVERLAP
