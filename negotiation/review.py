"""The review of a plan, as far as one reader may see it."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from negotiation.advice.dossier import Dossier
from negotiation.advice.editor import EditorPrompt
from negotiation.state import RoomHistory, RoundRecord
from negotiation.outcomes.winner import find_acceptance
from negotiation.view import RoundView
from negotiation.visibility import Visibility
from parley.ballots import Ballot, CountedBallot, ObjectionKind, Rating
from parley.context import describe_checks
from parley.options import NO_OPINION
from parley.plan_findings import PlanAdvice
from parley.proposals import Proposal
from parley.public.plans import (
    ItemFinding,
    Omission,
    PlanReview,
    PlanStatus,
    PublicObjection,
    PublicQuote,
    ResponseKind,
    TwinResponse,
)
from parley.public.verdicts import PublicVerdict
from parley.questions.plan import Plan
from parley.results import Result

_KINDS: dict[str, ObjectionKind] = {"constraint": "violated", "unavailable": "unavailable", "opposed": "dislike"}


def build_review(history: RoomHistory, record: RoundRecord, published: RoundView) -> PlanReview | None:
    """Return the review of a round's plan, or None if the room is not about a plan."""
    proposal, verdict = history.get_config(record).proposal, record.verdict
    plan = proposal.plan
    if plan is None:
        return None
    review = PlanReview(**dict(plan), room_id=proposal.room, title=proposal.issues[0].name)
    review = review.replace(status=_find_status(history, verdict))
    if verdict is None:
        return review
    shown = published.publish_verdict(verdict)
    if not record.counted:
        return review.replace(explanation=_explain(shown))

    positions = dict[str, Ballot]()
    for each in history.rounds[: record.number]:
        positions |= each.positions
    dossier, advice = Dossier(published.visibility, positions, verdict), _find_advice(published.visibility, verdict)
    findings = [_add_change(each, advice) for each in dossier.findings]
    omissions = list(_list_omissions(dossier, advice)) if advice else []
    return review.replace(
        findings=findings,
        omissions=omissions,
        responses=[_build_response(person, dossier, published.visibility, shown) for person in proposal.participants],
        blocked=[
            PublicObjection(item=x.item, label=plan.labels[x.item], kind=_KINDS[x.cause]) for x in verdict.blockers
        ],
        explanation=_explain(shown),
        report=list(_write_report(findings, omissions, proposal)),
    )


def _find_status(history: RoomHistory, verdict: Result | None) -> PlanStatus:
    if not history.is_settled:
        return "in_review"
    if verdict is None or verdict.outcome in ("no_opinion", "incomplete"):
        return "awaiting_people"
    if verdict.outcome in ("cancelled", "failed", "no_quorum"):
        return "cancelled" if verdict.outcome == "cancelled" else "failed"
    if verdict.winner is None or verdict.winner.label != "yes" or verdict.outcome == "tied":
        return "needs_revision"
    return "awaiting_people" if verdict.provisional or history.status == "open" else "accepted"


def _explain(verdict: PublicVerdict) -> str:
    summary = (verdict.summary.decision, *verdict.summary.why)
    return " ".join(dict.fromkeys([*summary, *describe_checks(verdict.context)]))


def _find_advice(visibility: Visibility, verdict: Result) -> PlanAdvice | None:
    """Return what the LLM wrote if the reader may still see all that it read, whatever it has cited."""
    advised = visibility.record.advised
    if advised is None or advised.advice is None or not visibility.shows_prose:
        return None
    shared = replace(visibility, reader=replace(visibility.reader, person=None))
    prompt = EditorPrompt(Dossier(shared, visibility.record.positions, verdict))
    return advised.advice if prompt.digest == advised.advice.digest else None


def _add_change(finding: ItemFinding, advice: PlanAdvice | None) -> ItemFinding:
    for suggestion in advice.suggestions if advice else ():
        if suggestion.item == finding.item:
            return finding.replace(change=suggestion.text)
    return finding


def _list_omissions(dossier: Dossier, advice: PlanAdvice) -> Iterator[Omission]:
    for omission in advice.suggestions:
        if omission.item:
            continue
        quotes = []
        for person, own in dossier.quotes.items():
            quotes += [PublicQuote(person=person, text=x.text) for x in own if x.evidence_id in omission.sources]
        citations = tuple(each for each in dossier.context if each.source in omission.sources)
        yield Omission(text=omission.text, quotes=tuple(quotes), citations=citations)


def _build_response(person: str, dossier: Dossier, visibility: Visibility, verdict: PublicVerdict) -> TwinResponse:
    ballot = visibility.record.counted.get(person)
    if not visibility.names(person) or (ballot and not visibility.shows(person)):
        return TwinResponse(person=person, response="secret")
    is_asked = any(each.person == person for each in verdict.questions)
    if ballot is None:
        return TwinResponse(person=person, response="unknown", asked=is_asked)
    objections = tuple(each for each in dossier.objections if each.person == person)
    response = _classify(ballot, find_acceptance(ballot, visibility.record.options), objections, dossier.plan)
    return TwinResponse(person=person, response=response, objections=objections, asked=is_asked)


def _classify(
    ballot: CountedBallot, rating: Rating | None, objections: Sequence[PublicObjection], plan: Plan
) -> ResponseKind:
    """`rating` is None if the project's context took the plan off the ballot."""
    decisive = [each for each in objections if each.kind != "unknown"]
    if decisive:
        leaves_nothing = len({each.item for each in decisive}) == len(plan.items) > 1
        return "accept_if" if all(each.change for each in decisive) and not leaves_nothing else "reject"
    if rating is None:
        return "unknown" if objections else "no_opinion"
    if rating.veto or (ballot.own and ballot.choice != rating.option):
        return "reject"
    if rating.unknown_constraints:
        return "unknown"
    return "accept" if rating.is_clear and rating.score > NO_OPINION else "no_opinion"


def _write_report(findings: Sequence[ItemFinding], omissions: Sequence[Omission], proposal: Proposal) -> Iterator[str]:
    for finding in sorted(findings, key=lambda each: not each.blocks):
        reasons = finding.list_reasons(proposal.names)
        if reasons:
            yield f"{'Must change' if finding.blocks else 'Reservation'}: {finding.label}"
            yield from (f"  {each}" for each in reasons)
        if finding.change:
            yield f"  Change: {finding.change}"
    for omission in omissions:
        yield f"Missing: {omission.text}"
        yield from (f"  {proposal.get_name(each.person)}: “{each.text}”" for each in omission.quotes)
        yield from (f"  From the project: “{each.quote}”" for each in omission.citations)
