"""What an objection is to: a dish or a day, not only the option it was part of (pure)."""

from collections.abc import Sequence
from typing import NamedTuple

from actors.voting.frame import frame_of
from actors.voting.stance import judge
from parley.ballots import Ballot, Candidate, IssueKind, Option, Proposal, Veto
from parley.preferences import PreferenceCard

MOST_NAMED = 6


class Objection(NamedTuple):
    """One reason of a person's vetoes, the option it is told of, and the parts of options that it rules out."""

    option: str
    veto: Veto
    parts: Sequence[Candidate]


def objections(
    card: PreferenceCard, proposal: Proposal, options: Sequence[Option], cast: Ballot, first: str
) -> list[Objection]:
    """One for each reason on the ballot, that against the option `first` first."""
    vetoes = {stance.option: stance.veto for stance in cast.stances if stance.veto is not None}
    found: dict[str, Objection] = {}
    for option in sorted(options, key=lambda each: (each.id != first, each.id)):
        if (veto := vetoes.get(option.id)) is not None and veto.reason not in found:
            found[veto.reason] = Objection(option.id, veto, _parts(card, proposal, options, option, veto))
    return list(found.values())


def _parts(
    card: PreferenceCard, proposal: Proposal, options: Sequence[Option], against: Option, veto: Veto
) -> list[Candidate]:
    """What makes the person veto `against`, and what else of its issue they rule out for the same reason.

    That of `against` first; only candidates that are in some option. Empty for a task
    (the same person may do another one) and where no part is ruled out by itself.
    """
    if card.empty:
        return []
    for choice in against.choices:
        issue = next((each for each in proposal.issues if each.name == choice.issue), None)
        if issue is None or issue.kind is IssueKind.ASSIGNMENT:
            continue
        frame = frame_of(card, proposal, issue)
        offered = {each.id: each for option in options for c in option.choices if c.issue == choice.issue
                   for each in c.candidates}  # fmt: skip
        ruled: list[tuple[Candidate, str]] = []
        for _, candidate in sorted(offered.items()):
            own = judge(card, candidate, frame, _nothing_is_near).veto
            if own is not None and own.reason == veto.reason:
                ruled.append((candidate, own.evidence_id))
        here = {each.id for each in choice.candidates}
        ruled.sort(key=lambda pair: (pair[0].id not in here, pair[1] != veto.evidence_id, pair[0].id))
        if ruled and ruled[0][0].id in here:
            return [candidate for candidate, _ in ruled[:MOST_NAMED]]
    return []


def _nothing_is_near(a: str, b: str, /) -> float:
    """A veto never rests on a nearness in meaning."""
    return 0.0
