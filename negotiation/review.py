"""Each twin's response to a plan, as far as one reader may see it."""

from collections import Counter
from collections.abc import Sequence

from negotiation.state import RoomHistory, RoundRecord
from negotiation.view import RoundView
from parley.ballots import Objection, ObjectionKind, SealedBallot, SealedStance
from parley.context import describe_checks
from parley.options import NO_OPINION
from parley.public.plans import PlanReview, PlanStatus, PublicObjection, ResponseKind, TwinResponse
from parley.public.verdicts import PublicVerdict
from parley.questions.plan import Plan


def build_review(history: RoomHistory, record: RoundRecord, published: RoundView) -> PlanReview | None:
    """Return the review of a round's plan, or None if the room is not about a plan."""
    proposal = history.get_config(record).proposal
    if (plan := proposal.plan) is None:
        return None
    room, title = proposal.room, proposal.issues[0].name
    if record.verdict is None:
        status = "awaiting_people" if history.is_settled else "in_review"
        return PlanReview(**dict(plan), room_id=room, title=title, status=status)
    verdict = published.publish_verdict(record.verdict)
    positions = {person: x for each in history.rounds[: record.number] for person, x in each.positions.items()}
    ballots = record.sealed_ballots
    yes = next((option.id for option in record.options if option.label == "yes"), "")
    asked = {each.person for each in verdict.questions}
    responses, secret = list[TwinResponse](), list[tuple[str, ObjectionKind]]()
    for person in proposal.participants if ballots else ():
        ballot, position = ballots.get(person), positions.get(person)
        stance = ballot.find_stance(yes) if ballot else None
        objections = (
            [x for x in published.reseal_position(position).objections if _stands(x, stance)] if position else []
        )
        if ballot and not published.visibility.shows(person):
            secret.extend({(each.candidate, each.kind) for each in _list_decisive(stance, objections)})
            responses.append(TwinResponse(person=person, response="secret"))
            continue
        responses.append(
            TwinResponse(
                person=person,
                response=_classify(ballot, stance, objections, plan) if ballot else "unknown",
                objections=_publish(objections, plan) if ballot else (),
                asked=person in asked,
            )
        )
    status = _find_status(verdict, responses)
    if status == "accepted" and history.status == "open":
        status = "awaiting_people"
    is_unexplained = status == "needs_revision" and all(x.response not in ("accept_if", "reject") for x in responses)
    return PlanReview(
        **dict(plan),
        room_id=room,
        title=title,
        status=status if history.is_settled else "in_review",
        responses=tuple(responses),
        blocked=_publish_secret(Counter(secret), plan, is_unexplained=is_unexplained),
        explanation=_explain(verdict),
    )


def _explain(verdict: PublicVerdict) -> str:
    summary = (verdict.summary.decision, *verdict.summary.why)
    return " ".join(dict.fromkeys([*summary, *describe_checks(verdict.context)]))


def _stands(objection: Objection, stance: SealedStance | None) -> bool:
    """The person's own vote or answer, or the audit, may have overruled their twin."""
    if stance is None or objection.kind == "dislike":
        return True
    return bool(stance.veto) or (objection.kind != "violated" and objection.evidence_id in stance.unknown_constraints)


def _list_decisive(stance: SealedStance | None, objections: Sequence[Objection]) -> list[Objection]:
    decisive = [each for each in objections if each.kind in ("violated", "unavailable")]
    if stance and not decisive and not stance.veto and stance.score < NO_OPINION:
        return [each for each in objections if each.kind == "dislike"]
    return decisive


def _publish_secret(
    counts: Counter[tuple[str, ObjectionKind]], plan: Plan, *, is_unexplained: bool
) -> tuple[PublicObjection, ...]:
    """Return the impossible items. If nothing else says why the plan failed, return the one that most people dislike.

    That is what the winner of a secret vote on "Which item should go?" would reveal.
    """
    found = [
        PublicObjection(item=item.id, label=item.label, kind=kind)
        for item in plan.items
        for id, kind in sorted(counts)
        if id == item.id
    ]
    impossible = tuple(each for each in found if each.kind != "dislike")
    if found and is_unexplained and not impossible:
        return (max(found, key=lambda each: counts[each.item, each.kind]),)
    return impossible


def _classify(
    ballot: SealedBallot, stance: SealedStance | None, objections: Sequence[Objection], plan: Plan
) -> ResponseKind:
    """`stance` is None if the project's context took the plan off the ballot."""
    if decisive := _list_decisive(stance, objections):
        leaves_nothing = len({each.candidate for each in decisive}) == len(plan.items) > 1
        return "accept_if" if all(each.suggestion for each in decisive) and not leaves_nothing else "reject"
    if stance and (stance.veto or (ballot.own and ballot.choice != stance.option)):
        return "reject"
    if stance is None or stance.unknown_constraints:
        return "unknown"
    return "accept" if stance.is_clear else "no_opinion"


def _publish(objections: Sequence[Objection], plan: Plan) -> tuple[PublicObjection, ...]:
    """Unnamed objections to one item become one, so that they cannot be counted."""
    published = (
        PublicObjection(item=item.id, label=item.label, kind=each.kind, reason=each.reason, change=each.suggestion)
        for item in plan.items
        for each in objections
        if each.candidate == item.id
    )
    return tuple(dict.fromkeys(published))


def _find_status(verdict: PublicVerdict, responses: Sequence[TwinResponse]) -> PlanStatus:
    """Use only what the reader sees anyway, so that the status reveals no secret ballot."""
    if verdict.outcome == "held":
        return "awaiting_people"
    if verdict.outcome in ("cancelled", "failed", "no_quorum"):
        return "cancelled" if verdict.outcome == "cancelled" else "failed"
    may_overrule = verdict.certificate.veto_rule and verdict.certificate.veto_rule.limit
    kinds = {each.response for each in responses if not may_overrule}
    has_won = verdict.winner is not None and verdict.winner.label == "yes" and verdict.outcome != "tied"
    if kinds & {"accept_if", "reject"} or not (has_won or verdict.outcome == "no_opinion"):
        return "needs_revision"
    return "accepted" if has_won and not verdict.provisional and "unknown" not in kinds else "awaiting_people"
