"""Validate and redact what twins send to a room.

Nothing is repaired in anybody's favour: an invalid ballot is an absence.
Redaction applies the room's disclosure tier on top of the person's own settings, and removes quotations.
"""

import re
from collections.abc import Collection, Iterable, Sequence

from parley.ballots import IssueStance, SealedBallot, SealedCandidates, SealedPosition, SealedStance, Veto
from parley.disclosure import UNNAMED_REASON
from parley.errors import VoteError
from parley.options import Candidate, Option
from parley.proposals import DisclosureTier, Proposal
from parley.questions import Issue

MAX_LINE_LENGTH = 120
_QUOTED = re.compile(r"[\"“”„«»]([^\"“”„«»]*)[\"“”„«»]")
_GENERIC_VETO = {"dealbreaker": UNNAMED_REASON, "calendar": "not free then"}
_GENERIC_UNKNOWN = ("whether it is possible",)  # enough for the room to ask the person


def validate_position(position: SealedPosition, person: str, proposal: Proposal) -> SealedPosition:
    """Drop stances on unknown candidates, and stances and vetoes with malformed evidence IDs.

    Raises:
        VoteError: The position is not `person`'s.
    """
    if position.person != person:
        raise VoteError(f"{person} answered in the name of {position.person}")
    issues = {issue.name: issue for issue in proposal.issues if issue.concerns(person)}
    stances = tuple(
        IssueStance(issue=each.issue, stances=_keep_known_stances(each.stances, issues[each.issue]))
        for each in {of_issue.issue: of_issue for of_issue in position.stances}.values()
        if each.issue in issues
    )
    return position.model_copy(update={"stances": stances})


def _keep_known_stances(stances: Iterable[SealedStance], issue: Issue) -> tuple[SealedStance, ...]:
    known = {candidate.id for candidate in issue.candidates}
    unique = {
        stance.option: stance
        for stance in stances
        if stance.option in known and all(map(is_evidence_id, _list_cited(stance)))
    }
    return tuple(_drop_unfounded_veto(stance) for stance in unique.values())


def _list_cited(stance: SealedStance) -> tuple[str, ...]:
    return (*stance.evidence, *stance.unknown_constraints, *stance.joint_constraints)


def _drop_unfounded_veto(stance: SealedStance) -> SealedStance:
    if stance.veto is not None and not is_evidence_id(stance.veto.evidence_id):
        return stance.model_copy(update={"veto": None})
    return stance


def is_evidence_id(text: str) -> bool:
    """Return whether the text is 1 to 128 characters without whitespace, so it cannot hold a quote."""
    return 0 < len(text) <= 128 and text.split() == [text]


def validate_candidates(
    position: SealedCandidates, person: str, proposal: Proposal
) -> dict[str, tuple[Candidate, ...]]:
    """Return the candidates proposed for open issues that concern the person, by issue name.

    Raises:
        VoteError: The position is not `person`'s.
    """
    if position.person != person:
        raise VoteError(f"{person} answered in the name of {position.person}")
    asked = {issue.name for issue in proposal.open_issues if issue.concerns(person)}
    return {name: added for name, added in sorted(position.candidates.items()) if name in asked and added}


def validate_ballot(ballot: SealedBallot, person: str, options: Sequence[Option]) -> SealedBallot:
    """Check a ballot and return it with its stances sorted by option ID.

    Raises:
        VoteError: It has the wrong person, lacks exactly one stance per option, or has a malformed evidence ID
            or cost.
    """
    shown = {option.id for option in options}
    given = [stance.option for stance in ballot.stances]
    if ballot.person != person:
        raise VoteError(f"{person} voted in the name of {ballot.person}")
    if unknown := sorted(set(given) - shown):
        raise VoteError(f"a stance on {unknown[0]}, which is not an option of this room")
    if missing := sorted(shown - set(given)):
        raise VoteError(f"no stance on {len(missing)} of {len(shown)} options")
    if len(given) != len(shown):
        raise VoteError("two stances on one option")
    for stance in ballot.stances:
        if stance.veto is not None and not is_evidence_id(stance.veto.evidence_id):
            raise VoteError("a veto that cites no evidence")
        if not all(map(is_evidence_id, _list_cited(stance))):
            raise VoteError("evidence that is not an id")
        if stance.cost is not None and not 0 <= stance.cost < float("inf"):
            raise VoteError("a cost that is negative or not finite")
    ordered = tuple(sorted(ballot.stances, key=lambda stance: stance.option))
    return ballot.model_copy(update={"stances": ordered})


def sanitize_line(text: str, names: Collection[str] = ()) -> str | None:
    """Normalise whitespace. Return None for empty, long or multi-line text, or a quote not in `names`."""
    line = " ".join(text.split())
    if not line or "\n" in text.strip() or len(line) > MAX_LINE_LENGTH or _has_quotation(line, names):
        return None
    return line


def redact_veto(veto: Veto, names: Collection[str] = ()) -> Veto:
    """Replace a veto's reason with a generic one if it is too long or quotes text not in `names`."""
    return veto.model_copy(update={"reason": sanitize_line(veto.reason, names) or _GENERIC_VETO[veto.kind]})


def redact_stance(stance: SealedStance, tier: DisclosureTier, names: Collection[str] = ()) -> SealedStance:
    """Remove the text of a stance that the room may not store. Scores and evidence IDs are kept.

    Args:
        stance: The stance as the twin sent it.
        tier: `reasons` keeps short lines without quotations; other tiers keep only generic text.
        names: Labels that may appear in quotation marks.
    """
    if not (stance.reasons or stance.grounds or stance.unknowns or stance.veto or stance.struck):
        return stance

    def lines(texts: tuple[str, ...]) -> tuple[str, ...]:
        return tuple(line for text in texts if (line := sanitize_line(text, names)) is not None)

    def veto(original: Veto | None) -> Veto | None:
        return original and redact_veto(
            original if tier == "reasons" else original.model_copy(update={"reason": ""}), names
        )

    reasons = lines(stance.reasons) if tier == "reasons" else ()
    return stance.model_copy(
        update={
            "reasons": reasons,
            "grounds": tuple(each for each in stance.grounds if each.text in reasons),
            "unknowns": lines(stance.unknowns) if tier == "reasons" else _GENERIC_UNKNOWN[: len(stance.unknowns)],
            "veto": veto(stance.veto),
            "struck": veto(stance.struck),
        }
    )


def redact_ballot(ballot: SealedBallot, tier: DisclosureTier, names: Collection[str] = ()) -> SealedBallot:
    """Remove reasons that `tier` forbids or that quote text not in `names` from a ballot's stances."""
    return ballot.model_copy(update={"stances": tuple(redact_stance(stance, tier, names) for stance in ballot.stances)})


def redact_position(position: SealedPosition, tier: DisclosureTier, names: Collection[str] = ()) -> SealedPosition:
    """Remove reasons that `tier` forbids or that quote text not in `names` from a position's stances."""
    stances = tuple(
        IssueStance(issue=each.issue, stances=tuple(redact_stance(stance, tier, names) for stance in each.stances))
        for each in position.stances
    )
    return position.model_copy(update={"stances": stances})


def _has_quotation(text: str, names: Collection[str]) -> bool:
    """Return whether the text quotes two or more words that are not one of `names`."""
    known = {name.casefold() for name in names}
    return any(len(quote.split()) > 1 and quote.strip().casefold() not in known for quote in _QUOTED.findall(text))


def list_labels(proposal: Proposal, options: Sequence[Option] = ()) -> frozenset[str]:
    """Return the labels of candidates and options: the only text that twins may quote."""
    return frozenset(
        [each.label for issue in proposal.issues for each in issue.candidates]
        + [option.label for option in options]
        + [choice.label for option in options for choice in option.choices if len(choice.candidates) > 1]
    )
