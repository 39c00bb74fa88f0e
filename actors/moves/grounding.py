"""Check a policy's moves before they leave the twin.

A policy only points at profile entries. The content of a claim, a need or a commitment is copied from the entry here,
as far as the person lets it be named.
"""

from collections import Counter
from collections.abc import Iterable
from functools import partial

from actors.moves.citations import add_argument
from actors.moves.interface import MoveRequest
from parley.ballots import Move
from parley.debate import MoveRejected, Speech
from parley.moves import HELP_PHRASES, names_candidate, redact_fact
from parley.options import Candidate
from parley.profile.conditions import Conditional, Offer, TextConstraint
from parley.profile.entries import ProfileEntry
from parley.profile.facts import Knowledge
from parley.terms import Claim, Commitment, Need
from parley.text.words import collect_stems


def ground_speech(speech: Speech, request: MoveRequest) -> Speech:
    """Complete each move from its evidence. Moves that lack evidence or permission are dropped and counted."""
    moves, rejected = list[Move](), Counter(speech.rejected)
    for move in speech.moves:
        try:
            grounded = _ground_term(move, request) if move.term else _check_words(move, request)
            grounded = add_argument(grounded, move.argument, request)
        except MoveRejected as error:
            rejected[error.reason] += 1
            continue
        if move.argument and grounded.argument and move.argument.text != grounded.argument.text:
            rejected["prose_not_supported"] += 1
        moves.append(grounded)
    return Speech(moves=tuple(moves), cost=speech.cost, fallback=speech.fallback, rejected=dict(rejected))


def _ground_term(move: Move, request: MoveRequest) -> Move:
    term = move.term
    assert term is not None
    entry = next((each for each in request.entries if each.id == term.evidence_id), None)
    candidate = request.turn.proposal.find_target(term)
    if entry is None or candidate is None or not request.applies(entry, candidate):
        raise MoveRejected("move_without_evidence")
    is_named = entry.id in request.nameable
    make_move = partial(Move, speaker=request.person, kind=move.kind, evidence=(entry.id,) if is_named else ())
    match term:
        case Claim():
            return make_move(claim=_ground_claim(term, entry, candidate, is_named=is_named))
        case Need():
            return make_move(need=_ground_need(term, entry, is_named=is_named))
        case Commitment():
            return make_move(commitment=_ground_commitment(term, entry, candidate, request))


def _ground_claim(claim: Claim, entry: ProfileEntry, candidate: Candidate, *, is_named: bool) -> Claim:
    if not isinstance(entry.value, Knowledge):
        raise MoveRejected("move_without_evidence")
    if (fact := entry.value if is_named else redact_fact(entry.value, candidate)) is None:
        raise MoveRejected("move_not_disclosable")
    return Claim(
        person=claim.person,
        issue=claim.issue,
        candidate=claim.candidate,
        evidence_id=entry.id,
        fact=fact,
        status=claim.status,
    )


def _ground_need(need: Need, entry: ProfileEntry, *, is_named: bool) -> Need:
    if not isinstance(value := entry.value, Conditional | TextConstraint):
        raise MoveRejected("move_without_evidence")
    kind, text = (value.needs or need.kind, value.condition) if isinstance(value, Conditional) else (need.kind, "")
    if not is_named and (entry.private or kind == "other"):
        raise MoveRejected("move_not_disclosable")
    return Need(
        person=need.person,
        issue=need.issue,
        candidate=need.candidate,
        evidence_id=entry.id,
        kind=kind,
        text=text if is_named else "",
    )


def _ground_commitment(
    commitment: Commitment, entry: ProfileEntry, candidate: Candidate, request: MoveRequest
) -> Commitment:
    """Only an offer that the person confirmed, for exactly this kind of help, can waive their approval."""
    if (need := next((each for each in request.turn.open_needs if each.key == commitment.need), None)) is None:
        raise MoveRejected("move_invalid")
    text, status = HELP_PHRASES[need.kind], "pending"
    if isinstance(offer := entry.value, Offer):
        text = offer.text if entry.id in request.nameable else text
        is_in_scope = offer.subject is None or names_candidate(offer.subject, candidate)
        if offer.delegated and is_in_scope and entry.status == "confirmed" and offer.kind == need.kind:
            status = "delegated"
    return Commitment(
        person=commitment.person,
        issue=commitment.issue,
        candidate=commitment.candidate,
        evidence_id=entry.id,
        need=need.key,
        text=text,
        status=status,
    )


def _check_words(move: Move, request: MoveRequest) -> Move:
    """Refuse new candidates that draw on what may not be named, and trace the others to their entries."""
    if move.argument:  # It was written from sources alone, and to drop it would tell that a private word was hit.
        return move.replace(text="", evidence=())
    proposal = request.turn.proposal
    named = [each for each in request.entries if each.id in request.nameable]
    others = [each for each in request.entries if each.id not in request.nameable]
    listed = (each.description for issue in proposal.issues for each in issue.candidates)
    public = _collect_words(named) | collect_stems(" ".join([proposal.question, *listed]))
    new = [each for one in move.choices for each in one.candidates if not proposal.find_candidate(one.issue, each.id)]
    words = collect_stems(" ".join(text for each in new for text in (each.description, *each.attributes.contains)))
    cites_unnamed = not request.nameable.issuperset(move.evidence)
    if new and (cites_unnamed or (words - public) & _collect_words(each for each in others if each.private)):
        raise MoveRejected("move_not_disclosable")
    evidence = [id for id in move.evidence if id in request.nameable]
    evidence = evidence or [each.id for each in named if words & _collect_words([each])]
    return Move(
        speaker=move.speaker,
        kind=move.kind,
        option=move.option,
        evidence=tuple(evidence),
        candidates=move.candidates,
        against=move.against,
        choices=move.choices,
        version=move.version,
        secret=move.secret,
    )


def _collect_words(entries: Iterable[ProfileEntry]) -> frozenset[str]:
    return frozenset[str]().union(*(collect_stems(each.value.describe()) for each in entries))
