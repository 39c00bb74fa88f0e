"""The answer to a planner's request for approval. It follows from the request's room and from the plan alone."""

from datetime import datetime, timedelta

from negotiation.debate.count import is_opposed, list_objectors
from negotiation.debate.schedule import has_failed
from negotiation.debate.state import Debate
from parley.plan import Decision
from parley.rooms.budgets import find_broken_budget
from parley.rooms.public_debate import Approval
from parley.rooms.submissions import ProposalSubmitted

_REMEMBERED_FOR = timedelta(days=1)


_ADOPTED = Approval(answer="go", advice="It is in the plan. Go ahead, and heed any `objections` where you can.")
_REVISED = Approval(answer="go", advice="Only its revision is in the plan. Do what `proposal` says, and nothing else.")
_CHALLENGED = Approval(
    answer="go", advice="It holds, but is being challenged. Build nothing more on it, and read this room later."
)
_ENDED = Approval(
    answer="stop", advice="A challenge or a later decision has ended this. Undo what is `ended`, and read the plan."
)
_WITHDRAWN = Approval(answer="stop", advice="It was withdrawn. Do not do it.")
_NOT_ADOPTED = Approval(answer="stop", advice="People did not agree to it. Do not do it.")
# One reason for all causes, so that a planner cannot tell a private objection from a twin's secret.
_OPPOSED = Approval(
    answer="stop",
    advice="Somebody is against it, or cannot have it. Drop it, or change it. "
    "The room shows any `objections` and `impossible` lines once the twins have spoken.",
)
_OUTAGE = Approval(
    answer="wait", advice="The LLM is not available, so the check waits. Do other work, and read this room later."
)
_OVER_BUDGET = Approval(
    answer="wait", advice="The LLM budget is spent, so the check waits. Do other work, and read this room later."
)
_UNCHECKED = Approval(
    answer="wait", advice="It could not be checked, and nobody was asked. Send the same request again later."
)
_CHECKING = Approval(answer="wait", advice="The twins are still checking it. Read this room again in a few seconds.")
_ASKING = Approval(
    answer="wait", advice="People have until `closes_at` to answer. Do other work, and read this room again later."
)
_REPEATED_IN_CHALLENGE = Approval(
    answer="wait", advice="It is being challenged. Do other work, and send the same request again later."
)


def answer_request(
    debate: Debate | None, decision: Decision | None, *, is_repeat: bool = False, lacks_llm: bool = False
) -> Approval:
    """Return the answer to a request for approval as things stand.

    Args:
        debate: Its room. None if that was deleted.
        decision: What the plan has of it, if it was adopted. Read the plan after the room.
        is_repeat: The planner asks again, so it has yet to act.
        lacks_llm: The LLM is down or throttled, which a check that still waits for it has not recorded.
    """
    if decision and any(line.state == "ended" for line in decision.lines):
        return _ENDED
    if decision and decision.challenged_in:
        return _REPEATED_IN_CHALLENGE if is_repeat else _CHALLENGED
    if decision:
        texts = debate.history.get_submissions().select(ProposalSubmitted) if debate else ()
        return _REVISED if texts and texts[0].fingerprint != texts[-1].fingerprint else _ADOPTED
    if debate is None or debate.history.status != "open":
        return _WITHDRAWN if debate and debate.history.is_cancelled else _NOT_ADOPTED
    if list_objectors(debate) or _is_stopped_by_check(debate):
        return _OPPOSED

    history = debate.history
    if history.waiting_for in ("llm", "budget"):
        return _OUTAGE if history.waiting_for == "llm" else _OVER_BUDGET
    if debate.proposal is None and has_failed(debate):
        return _UNCHECKED
    if history.is_under_review or not history.is_up_to_date:
        return _OUTAGE if lacks_llm else _CHECKING
    return _ASKING


def _is_stopped_by_check(debate: Debate) -> bool:
    """Return whether the twins' check stops the latest text, and its planner may learn that and has not gone on."""
    history = debate.history
    if debate.proposal is None or debate.is_revised_since(debate.proposal) or history.is_sealed:
        return False
    was_stopped = history.is_under_review and history.is_up_to_date  # Otherwise it would have gone to the people.
    return (is_opposed(debate) or was_stopped) and not debate.is_put_by_planner


def is_remembered(debate: Debate | None, decision: Decision | None, now: datetime) -> bool:
    """Return whether a repeat is still this request: while it is open or stands, and for a day after its answer.

    The arguments are those of `answer_request`.
    """
    if decision:
        ends = [line.left_at for line in decision.lines if line.state == "ended" and line.left_at]
        stands = decision.challenged_in or any(line.lifetime != "one_off" for line in decision.holding)
        return bool(stands) or now < max([decision.decided_at, *ends]) + _REMEMBERED_FOR
    if debate is None:
        return False
    closing = debate.history.current.result_event if debate.history.status != "open" else None
    return closing is None or not closing.event.closed_by or now < closing.occurred_at + _REMEMBERED_FOR


def needs_new_check(debate: Debate) -> bool:
    """Return whether a request that has not reached people could fare otherwise by now.

    That is so if its check failed or would pass, or if it exceeded a budget, of which more may be left.
    """
    history = debate.history
    is_idle = history.status == "open" and history.is_under_review and history.is_up_to_date
    is_over_budget = bool(debate.proposal and find_broken_budget(debate.config.question, debate.proposal.resolution))
    return is_idle and not history.waiting_for and (is_over_budget or not is_opposed(debate))
