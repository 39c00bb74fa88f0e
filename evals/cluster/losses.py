"""Compares what the server has accepted with its journal."""

from collections import Counter
from collections.abc import Sequence

from evals.cluster.teams import Team
from parley.events.room import (
    MessageWritten,
    PassEnded,
    PassStarted,
    PositionWritten,
    ResultReached,
    RoomEvent,
    Submitted,
    VerdictsGiven,
)
from parley.rooms.submissions import Agreed


def count_losses(team: Team, events: Sequence[RoomEvent]) -> dict[str, int]:
    """Count what a team's room lacks or has twice. Only a pass that was begun again does no harm."""
    positions: Counter[str] = Counter()
    messages: Counter[str] = Counter()
    votes: Counter[str] = Counter()
    judged: set[str] = set()
    absent: set[str] = set()
    passes = 0
    decisions = 0
    for event in events:
        match event:
            case PassStarted():
                passes += 1
            case PositionWritten(opening=opening) if opening.position:
                positions[opening.person] += 1
            case MessageWritten():
                messages[event.message.id] += 1
            case VerdictsGiven() if not event.check.llm_failure:
                judged.add(event.check.person)
            case PassEnded():
                absent.update(event.absent)
            case Submitted(submission=Agreed(person=person)):
                votes[person] += 1
            case ResultReached() if event.closed_by and event.result.winner:
                decisions += 1
            case _:
                pass

    everybody = Counter(team.people)
    return {
        "debates without a proposal": int(team.proposal_s is None),
        "debates without one decision": int(decisions != 1),
        "positions missing": (everybody - positions).total(),
        "messages doubled": (positions - everybody).total() + messages.total() - len(messages),
        "votes missing": (Counter(team.agreed) - votes).total(),
        "votes doubled": (votes - Counter(team.agreed)).total(),
        "twins absent from a check": len(absent | (everybody.keys() - judged)),
        "passes begun again": max(0, passes - 1),
    }
