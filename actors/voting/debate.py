"""Choose a twin's debate moves, and revise its ballot afterwards.

A score changes only because of new evidence that another participant disclosed in an objection. The text of a move
never changes a score.
"""

from collections.abc import Mapping, Sequence

from actors.voting.phrasing import CandidateStances, MoveBuilder, list_objections
from parley.ballots import NO_OPINION, Ballot, Move, Option, Proposal, ScoreChange, Stance
from parley.profile.entries import Profile

CONCEDED_SCORE = 1.0
"""The score of a liked option after somebody else has ruled it out."""

MAX_RAISE = 1.0
MAX_SCORE = 5.0
MIN_SUPPORT_SCORE = 3.0


def revise_ballot(sealed_ballot: Ballot, moves: Sequence[Move]) -> Ballot:
    """Revise a sealed ballot by the objections among the debate's moves.

    Liked options that somebody else ruled out drop to a score of 1. If the favourite was ruled out, the second choice
    gains up to one point. Each change is recorded with its evidence.
    """
    ruled_out = _find_ruled_out(sealed_ballot, moves)
    stances = {stance.option: stance for stance in sealed_ballot.stances}
    changes: list[ScoreChange] = []
    for option, evidence in sorted(ruled_out.items()):
        stance = stances.get(option)
        if stance is not None and stance.veto is None and stance.score > NO_OPINION:
            changes.append(ScoreChange(option=option, before=stance.score, after=CONCEDED_SCORE, because=evidence))
    second = _find_second_choice(sealed_ballot, ruled_out)
    if second is not None and (after := _raise_score(second, sealed_ballot, ruled_out)) > second.score:
        because = ruled_out[sealed_ballot.choice]
        changes.append(ScoreChange(option=second.option, before=second.score, after=after, because=because))
    new_scores = {change.option: change.after for change in changes}
    revised = [
        each.model_copy(update={"score": new_scores[each.option]}) if each.option in new_scores else each
        for each in sealed_ballot.stances
    ]
    return sealed_ballot.model_copy(update={"round": "revision", "stances": tuple(revised), "changes": tuple(changes)})


def _raise_score(second: Stance, sealed_ballot: Ballot, ruled_out: Mapping[str, str]) -> float:
    """Raise the second choice by at most its lead, so that indifference does not become a preference."""
    remaining = (
        each
        for each in sealed_ballot.stances
        if each is not second and each.veto is None and each.option not in ruled_out
    )
    lead = min((second.score - each.score for each in remaining), default=MAX_RAISE)
    return min(MAX_SCORE, second.score + round(min(MAX_RAISE, lead), 3))


def _find_ruled_out(sealed_ballot: Ballot, moves: Sequence[Move]) -> dict[str, str]:
    """Map each option that others objected to onto their evidence ID, if it is new to this twin."""
    own = {evidence for stance in sealed_ballot.stances for evidence in stance.evidence}
    found: dict[str, str] = {}
    for move in moves:
        if move.kind != "object" or move.speaker == sealed_ballot.person:
            continue
        against = {move.option: move.evidence[0]} if move.option and move.evidence else {}
        for option, evidence in (against | move.against).items():
            if evidence in move.evidence and evidence not in own:
                found.setdefault(option, evidence)
    return found


def _find_second_choice(sealed_ballot: Ballot, ruled_out: Mapping[str, str]) -> Stance | None:
    """Return the best remaining option if the favourite was ruled out, unless it may be impossible."""
    if not ruled_out or sealed_ballot.choice not in ruled_out:
        return None
    remaining = [each for each in sealed_ballot.stances if each.veto is None and each.option not in ruled_out]
    best = min(remaining, key=lambda each: (-each.score, each.option), default=None)
    return None if best and best.unknown_constraints else best


def choose_move(
    profile: Profile,
    proposal: Proposal,
    options: Sequence[Option],
    sealed_ballot: Ballot,
    moves: Sequence[Move],
    stances: CandidateStances | None = None,
) -> Move:
    """Choose the next move: object, open, concede, ask, support or pass, in that order of priority.

    All vetoes are stated at once, by the second turn, so that nobody can steer which of them come out. In two-party
    bargaining, the move is an offer, an acceptance or a pass.

    Args:
        profile: The speaker's profile.
        proposal: The room's question.
        options: The options on the ballot.
        ballot: The speaker's disclosed ballot.
        moves: The debate so far.
        stances: Lets an objection name a single candidate instead of a whole option.
    """
    builder = MoveBuilder(profile, proposal, options, sealed_ballot)
    if proposal.bargaining:
        return _choose_offer(builder, options, sealed_ballot, moves)
    own = [move for move in moves if move.speaker == sealed_ballot.person]
    vetoed = sorted(stance.option for stance in sealed_ballot.stances if stance.veto is not None)
    wanted = [option for option in _list_favoured_by_others(sealed_ballot, moves) if option in vetoed]
    if vetoed and (wanted or own) and not any(move.kind == "object" for move in own):
        return builder.build_objection(
            list_objections(stances or {}, proposal, options, sealed_ballot, first=(wanted or vetoed)[0])
        )
    if not any(move.kind in ("open", "concede") for move in own) and sealed_ballot.choice not in _find_ruled_out(
        sealed_ballot, moves
    ):
        return builder.build_opening(moves)
    return _choose_response(builder, sealed_ballot, moves, own)


def _choose_offer(
    builder: MoveBuilder, options: Sequence[Option], sealed_ballot: Ballot, moves: Sequence[Move]
) -> Move:
    """Bargain by MiCRO (de Jonge 2022): concede one rank for each new offer of the other party.

    An offer is accepted if it is as good as the next concession. Wording, anchors and deadlines have no effect.
    """
    own = [move.option for move in moves if move.kind == "offer" and move.speaker == sealed_ballot.person]
    theirs = [move for move in moves if move.kind == "offer" and move.speaker != sealed_ballot.person]
    remaining = {option.id for option in options} - set(own)
    acceptable = {each.option: each for each in sealed_ballot.stances if each.option in remaining and each.veto is None}
    if not acceptable or len({move.option for move in theirs}) < len(own):
        return builder.build_pass()
    step = min(acceptable.values(), key=lambda each: (-each.score, each.option))
    last = theirs[-1] if theirs else None
    if last is not None and (offered := acceptable.get(last.option or "")) and offered.score >= step.score:
        return builder.build_acceptance(offered, last)
    return builder.build_offer(step, last, first=not own)


def _choose_response(
    builder: MoveBuilder,
    sealed_ballot: Ballot,
    moves: Sequence[Move],
    own: Sequence[Move],
) -> Move:
    used_kinds = {move.kind for move in own}
    ruled_out = _find_ruled_out(sealed_ballot, moves)
    favoured = _list_favoured_by_others(sealed_ballot, moves)
    if "concede" not in used_kinds and sealed_ballot.choice in ruled_out:
        return builder.build_concession(
            sealed_ballot.choice, ruled_out[sealed_ballot.choice], _find_second_choice(sealed_ballot, ruled_out), moves
        )
    if (
        "ask" not in used_kinds
        and (stance := _find_uncertain_option(sealed_ballot, {sealed_ballot.choice, *favoured} - set(ruled_out)))
        is not None
    ):
        return builder.build_question(stance)
    named = {move.option for move in own}
    for option in favoured:
        stance = sealed_ballot.find_stance(option)
        if "support" in used_kinds or option in named or option in ruled_out or stance is None:
            continue
        if stance.status == "met" and not stance.predicted and stance.score >= MIN_SUPPORT_SCORE:
            return builder.build_support(stance)
    return builder.build_pass()


def _list_favoured_by_others(sealed_ballot: Ballot, moves: Sequence[Move]) -> list[str]:
    """List the options that others opened with, supported or conceded to, in order."""
    kinds = ("open", "support", "concede")
    named = (m.option for m in moves if m.speaker != sealed_ballot.person and m.kind in kinds and m.option)
    return list(dict.fromkeys(named))


def _find_uncertain_option(sealed_ballot: Ballot, wanted: set[str]) -> Stance | None:
    """Return the best of the wanted options that has an open question."""
    uncertain = [
        each
        for each in sealed_ballot.stances
        if (each.unknowns or each.unknown_constraints) and each.veto is None and each.option in wanted
    ]
    return min(uncertain, key=lambda each: (-each.score, each.option), default=None)
