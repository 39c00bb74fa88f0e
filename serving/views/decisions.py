"""Add to a decision what only its room can tell, because people may take their words back."""

from collections.abc import Sequence

from negotiation.context.log import UNNAMED_RESULT
from negotiation.tally.explanation import format_result
from parley.decisions import ExplainedDecision, LoggedDecision
from parley.events.room import ResultReached
from parley.journal import select
from serving.views.room_view import RoomView


def explain_decision(decision: LoggedDecision, remarks: Sequence[str], room: RoomView) -> ExplainedDecision:
    """Put a decision's reasons into the words that the reader of its room may see today.

    Args:
        remarks: The IDs of those that the graph gives as its reasons. It has none of a secret poll.
    """
    closing = next(each for each in select(room.episodes, ResultReached) if str(each.id) == decision.id)
    record, verdict = room.history.rounds[closing.event.round - 1], closing.event.verdict
    if decision.result == UNNAMED_RESULT:
        decision = decision.replace(result=format_result(room.history.get_config(record), verdict), items=())
    if room.history.status != "closed" or record is not room.history.current:
        room = room.rewind_to(max(closing.version, record.written_at))
    shown = {section.name: section.points for section in room.build_record().sections}
    reasons, cited = list[str](), set[str]()
    for point in shown.get("reasons", ()):
        because = set(point.remarks).intersection(remarks)
        if because or not point.remarks or room.history.get_config().is_secret:
            reasons.append(": ".join(filter(None, (point.subject, point.text))))
            cited.update(point.remarks)
    wording = verdict.winner.text if verdict.winner else ""
    return ExplainedDecision(**dict(decision), wording=wording, reasons=tuple(reasons), remarks=tuple(sorted(cited)))
