"""A member who did not answer in person can put a debate's decision to its people again. Nothing here reads a store."""

from copy import replace
from datetime import datetime, timedelta

from negotiation.records import escape_markdown
from negotiation.room_state.journal import build_opening
from parley.errors import RequestError
from parley.events.project import DecisionChallenged
from parley.events.room import MessageWritten, ProposalMade
from parley.identity import derive_id
from parley.journal import NewEvent
from parley.ledger import Ledger
from parley.options import join_facts
from parley.plan import Decision
from parley.rooms.config import RoomConfig
from parley.rooms.proposals import Proposal, announce, make_resolution

KEEP_THE_DECISION = "Keep this decision"
"""Heads the challenged lines. Above "Remove the file", a poll's "Keep it as it is" would read as the opposite."""

_TIME_TO_CHALLENGE = timedelta(weeks=1)
_EXPLANATION = (
    "A member who did not answer in person has challenged this decision, so you decide again. It holds meanwhile. "
    "If you decide nothing, it ends, and anything that it had replaced holds again, unless that clashes with the plan."
)


def find_obstacle(decision: Decision, person: str | None, told_at: datetime | None, now: datetime) -> str | None:
    """Return why a person cannot challenge a decision, or None if they can.

    Args:
        told_at: When they read its notice. None if they have not.
    """
    if person not in decision.challengers:
        return "Only a member who did not answer in person can challenge a debate's decision, and only once."
    if not decision.endable:
        return "Nothing of this decision holds any more."
    if told_at and told_at + _TIME_TO_CHALLENGE <= now:
        return "You read of this decision more than a week ago."

    meetings = [meeting for line in decision.lines for meeting in line.facts.meetings]
    if any(time.start <= now for meeting in meetings for time in meeting.list_times(decision.zone)[:1]):
        return "The first meeting of this decision has begun."
    return None


def derive_challenge_id(decision: Decision) -> str:
    """Return the ID of the one room in which a decision can be challenged. It cannot be traced to anybody."""
    return derive_id("challenge", decision.room_id).hex[:16]


def build_challenge(config: RoomConfig, ledger: Ledger) -> list[NewEvent]:
    """Build the events that open a challenge's room with the proposal to keep the lines, and mark those in the plan.

    There are none if that has been done.

    Raises:
        RequestError: The challenge has been resolved, or the decision has ended meanwhile (409).
    """
    question = config.question
    decision = ledger.read(question.asked_at).find_decision(question.project_context.challenges)
    if decision is None or not (decision.challengers and decision.endable):
        raise RequestError("This decision can no longer be challenged.", 409, "Look at the plan again.")
    if decision.challenged_in:
        return []

    points = "\n".join(f"- {escape_markdown(line.text)}" for line in decision.endable)
    keep = make_resolution(KEEP_THE_DECISION, points, join_facts([line.facts for line in decision.endable]))
    proposal = Proposal(resolution=replace(keep, keeps_plan=True), explanation=_EXPLANATION)

    opening = build_opening(replace(config, keepers=decision.list_agreed()))
    return [
        opening,
        replace(opening, key="challenged", event=ProposalMade(proposal=proposal)),
        replace(opening, key="challenged:post", event=MessageWritten(message=announce(proposal))),
        *ledger.build_events(
            DecisionChallenged(decision=decision.room_id, room=question.room),
            f"challenged:{decision.room_id}",
            question.asked_at,
        ),
    ]
