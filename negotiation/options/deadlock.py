"""Where every candidate of an issue is vetoed, vetoes that their own twins doubt give way, the most doubtful first.

What gives way is still `engaged`, and its person is asked. Anywhere else a veto in doubt is one like any other. Pure.
"""

from collections.abc import Mapping
from math import prod

from negotiation.options.opinions import Opinions
from parley.ballots import Ballot, Issue, IssueKind, IssueStance, Position, Proposal, Stance, Veto

type _Limit = tuple[str, str]  # a person, and the evidence of their vetoes


def given_way(proposal: Proposal, positions: Mapping[str, Position]) -> dict[str, Position]:
    """The positions as they count."""
    opinions = Opinions(proposal, positions)
    nearest = {issue.name: _nearest(issue, opinions) for issue in proposal.issues}
    if not any(nearest.values()) or not all(map(_chance, nearest.values())):  # none is stuck, or one is for certain
        return dict(positions)
    labels = {
        (issue.name, each.id): "the task" if issue.kind is IssueKind.ASSIGNMENT else each.label
        for issue in proposal.issues
        for each in issue.candidates
    }

    def counted(person: str, issue: str, stance: Stance) -> Stance:
        if not (stance.veto and stance.veto.doubt and (person, stance.veto.evidence_id) in nearest.get(issue, ())):
            return stance
        unknown = f"whether {labels[issue, stance.option]} is possible"
        yielded = {"veto": None, "gave_way": stance.veto, "engaged": True}
        return stance.model_copy(update=yielded | {"reasons": (), "unknowns": (unknown,)})

    def on(person: str, of: IssueStance) -> IssueStance:
        return IssueStance(issue=of.issue, stances=tuple(counted(person, of.issue, each) for each in of.stances))

    return {
        person: position.model_copy(update={"stances": tuple(on(person, each) for each in position.stances)})
        for person, position in positions.items()
    }


def _nearest(issue: Issue, opinions: Opinions) -> dict[_Limit, Veto]:
    """The vetoes against the candidate that is likeliest to be possible."""

    def against(candidate: str) -> dict[_Limit, Veto]:
        stances = ((person, opinions.stance(person, issue.name, candidate)) for person in opinions.concerned(issue))
        return {(person, each.veto.evidence_id): each.veto for person, each in stances if each and each.veto}

    return max((against(each.id) for each in issue.candidates), key=_chance, default={})


def _chance(vetoes: Mapping[_Limit, Veto]) -> float:
    return prod(each.doubt for each in vetoes.values())


def following(ballot: Ballot, implied: Ballot, stood: Position) -> Ballot:
    """A twin's ballot without the vetoes that gave way; `implied`: what follows from its position as it counts.

    One that was not in the position as it `stood`, such as of a menu with nothing to eat, has not given way.
    """
    told = {each.veto.evidence_id for of in stood.stances for each in of.stances if each.veto and each.veto.doubt}
    left = {each.option: each for each in implied.stances if each.engaged and not each.veto}
    stances = (
        left.get(each.option, each) if each.veto and each.veto.doubt and each.veto.evidence_id in told else each
        for each in ballot.stances
    )
    return ballot.model_copy(update={"stances": tuple(stances)})
