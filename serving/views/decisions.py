"""Add to a decision what only its room can tell, because people may take their words back."""

from negotiation.record.log import UNNAMED_RESULT
from negotiation.tally.explanation import format_result
from parley.decisions import Decision, ExplainedDecision
from parley.events.room import VerdictReached
from parley.journal import select
from serving.views.room_view import RoomView


def explain_decision(decision: Decision, room: RoomView) -> ExplainedDecision:
    """Return a decision with the wording and the reasons in its record, as the reader of `room` may see them today."""
    closing = next(each for each in select(room.episodes, VerdictReached) if str(each.id) == decision.id)
    record, verdict = room.history.rounds[closing.event.round - 1], closing.event.verdict
    if decision.result == UNNAMED_RESULT:
        decision = decision.replace(result=format_result(room.history.get_config(record), verdict), items=())
    if room.history.status != "closed" or record is not room.history.current:
        room = room.rewind_to(max(closing.version, record.written_at))
    reasons = []
    for section in room.build_record().sections:
        if section.name == "reasons":
            reasons += [": ".join(filter(None, (point.subject, point.text))) for point in section.points]
    wording = verdict.winner.text if verdict.winner else ""
    return ExplainedDecision(**dict(decision), wording=wording, reasons=tuple(reasons))
