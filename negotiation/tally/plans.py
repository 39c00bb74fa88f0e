"""Count a plan item by item. See docs/how-to/plan-with-twins.md for the rule."""

from collections import defaultdict
from collections.abc import Sequence

from negotiation.tally.inputs import TallyInput
from parley.ballots import Objection, SealedBallot, SealedStance
from parley.options import NO_OPINION, Option
from parley.plan_findings import Blocker


def find_acceptance(ballot: SealedBallot, options: Sequence[Option]) -> SealedStance | None:
    """Return a ballot's stance on accepting the plan, or None if the project's context has ruled that out."""
    return next((ballot.find_stance(each.id) for each in options if each.label == "yes"), None)


def keep_standing(objections: Sequence[Objection], stance: SealedStance | None, *, has_voted: bool) -> list[Objection]:
    """Return a twin's objections, less those that its person or the audit has overruled.

    Args:
        stance: The final stance on accepting the plan.
        has_voted: The person has voted by hand.
    """
    if stance is None:
        return list(objections)
    consents = has_voted and stance.score >= NO_OPINION

    def stands(objection: Objection) -> bool:
        if objection.kind == "dislike":
            return not consents
        if objection.is_violation or stance.veto:
            return stance.veto is not None
        return objection.evidence_id in stance.unknown_constraints

    return list(filter(stands, objections))


def list_blockers(inputs: TallyInput) -> list[Blocker]:
    """Return what people's objections block, in the order of the items. Empty unless the room reviews a plan."""
    plan = inputs.proposal.plan
    if plan is None:
        return []
    objections = defaultdict[str, list[Objection]](list)
    opponents = defaultdict[str, set[str]](set)
    for ballot in inputs.ballots:
        for objection in _list_standing(inputs, ballot):
            objections[objection.candidate].append(objection)
            if objection.kind == "dislike":
                opponents[objection.candidate].add(ballot.person)
    voters, blockers = set(inputs.opinions.voters), list[Blocker]()
    for item in plan.items:
        if any(each.is_violation for each in objections[item.id]):
            blockers.append(Blocker(item=item.id, cause="constraint"))
        if any(each.kind == "unavailable" for each in objections[item.id]):
            blockers.append(Blocker(item=item.id, cause="unavailable"))
        if 2 * len(opponents[item.id] & voters) > len(voters):
            blockers.append(Blocker(item=item.id, cause="opposed"))
    return blockers


def list_contenders(inputs: TallyInput) -> list[str]:
    """Return the IDs of the eligible options, less the answer to a plan that its items rule out.

    The voting rule decides on a plan only if no item blocks, and half of those who answered reject it by hand.
    """
    if inputs.proposal.plan is None:
        return inputs.eligibility.ids
    answers = {option.label: option.id for option in inputs.eligibility.options}
    if list_blockers(inputs):
        answers.pop("yes", None)
    elif answers.get("yes") in inputs.viable and 2 * _count_rejections(inputs) < len(inputs.opinions.voters):
        answers.pop("no", None)
    return list(answers.values())


def _list_standing(inputs: TallyInput, ballot: SealedBallot) -> list[Objection]:
    position = inputs.positions.get(ballot.person)
    if position is None:
        return []
    stance = find_acceptance(ballot, inputs.options)
    return keep_standing(position.objections, stance, has_voted=position.scored_by == "person")


def _count_rejections(inputs: TallyInput) -> int:
    """Count the people who have answered by hand, and do not prefer the plan to its rejection."""
    rejections = 0
    for ballot in inputs.ballots:
        stance = find_acceptance(ballot, inputs.options)
        if ballot.own and stance and ballot.person in inputs.opinions.voters:
            rejections += stance.score <= NO_OPINION
    return rejections
