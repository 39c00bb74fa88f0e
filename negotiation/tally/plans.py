"""Count a plan item by item. See docs/how-to/plan-with-twins.md for the rule."""

from collections import defaultdict
from collections.abc import Sequence

from negotiation.tally.inputs import TallyInput
from parley.ballots import CountedBallot, Objection, Rating
from parley.options import NO_OPINION, Option
from parley.plan_findings import Blocker


def find_acceptance(ballot: CountedBallot, options: Sequence[Option]) -> Rating | None:
    """Return a ballot's rating on accepting the plan, or None if the project's context has ruled that out."""
    return next((ballot.find_rating(each.id) for each in options if each.label == "yes"), None)


def keep_standing(
    objections: Sequence[Objection], ballot: CountedBallot, options: Sequence[Option], *, has_voted: bool
) -> list[Objection]:
    """Return a twin's objections, less those that its person or the audit has overruled.

    Args:
        ballot: The person's final ballot on the `options`.
        has_voted: The person has voted by hand.
    """
    rating = find_acceptance(ballot, options)
    if rating is None:
        return list(objections)
    consents = has_voted and _is_in_favour(ballot, options)

    def stands(objection: Objection) -> bool:
        if objection.kind == "dislike":
            return not consents
        if objection.is_violation or rating.veto:
            return rating.veto is not None
        return objection.evidence_id in rating.unknown_constraints

    return list(filter(stands, objections))


def list_blockers(inputs: TallyInput) -> list[Blocker]:
    """Return what people's objections block, in the order of the items. Empty unless the room reviews a plan."""
    plan = inputs.proposal.plan
    if plan is None:
        return []
    objections = defaultdict[str, list[Objection]](list)
    for ballot in inputs.ballots:
        for objection in _list_standing(inputs, ballot):
            objections[objection.candidate].append(objection)
    opponents, blockers = _collect_opponents(inputs), list[Blocker]()
    for item in plan.items:
        if any(each.is_violation for each in objections[item.id]):
            blockers.append(Blocker(item=item.id, cause="constraint"))
        if any(each.kind == "unavailable" for each in objections[item.id]):
            blockers.append(Blocker(item=item.id, cause="unavailable"))
        if 2 * len(opponents[item.id]) > len(inputs.opinions.voters):
            blockers.append(Blocker(item=item.id, cause="opposed"))
    return blockers


def list_contenders(inputs: TallyInput) -> list[str]:
    """Return the IDs of the eligible options, less the answer to a plan that its items rule out.

    Whoever rejects the plan by hand sides with each item's opponents, or their vote would dilute that majority.
    The voting rule decides only if there is no such majority, and half of those who answered reject it by hand.
    """
    if inputs.proposal.plan is None:
        return inputs.eligibility.ids
    answers = {option.label: option.id for option in inputs.eligibility.options}
    rejecters, half = _collect_rejecters(inputs), len(inputs.opinions.voters) / 2
    if list_blockers(inputs) or any(len(each | rejecters) > half for each in _collect_opponents(inputs).values()):
        answers.pop("yes", None)
    elif answers.get("yes") in inputs.viable and len(rejecters) < half:
        answers.pop("no", None)
    return list(answers.values())


def _is_in_favour(ballot: CountedBallot, options: Sequence[Option]) -> bool:
    rating = find_acceptance(ballot, options)
    return rating is not None and NO_OPINION < rating.score == max(each.score for each in ballot.ratings)


def _list_standing(inputs: TallyInput, ballot: CountedBallot) -> list[Objection]:
    position = inputs.positions.get(ballot.person)
    if position is None:
        return []
    return keep_standing(position.objections, ballot, inputs.options, has_voted=position.scored_by == "person")


def _collect_opponents(inputs: TallyInput) -> defaultdict[str, set[str]]:
    """Return the voters who dislike each item, by its ID."""
    opponents = defaultdict[str, set[str]](set)
    for ballot in inputs.ballots:
        for objection in _list_standing(inputs, ballot):
            if objection.kind == "dislike" and ballot.person in inputs.opinions.voters:
                opponents[objection.candidate].add(ballot.person)
    return opponents


def _collect_rejecters(inputs: TallyInput) -> set[str]:
    """Return who has voted by hand, and not for the plan. Confirming that it is possible is no vote."""
    by_hand = {each for each in inputs.opinions.voters if inputs.positions[each].scored_by == "person"}
    return by_hand & {each.person for each in inputs.ballots if not _is_in_favour(each, inputs.options)}
