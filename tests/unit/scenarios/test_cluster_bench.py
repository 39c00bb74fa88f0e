"""What `evals cluster` counts as lost. `tests/e2e/test_cluster.py` runs it."""

from evals.cluster.losses import count_losses
from evals.cluster.teams import Team
from parley.events.room import MessageWritten, PassEnded, PassStarted, PositionWritten, Submitted, VerdictsGiven
from parley.rooms.debate import Message, Opening
from parley.rooms.submissions import Agreed
from parley.rooms.verdicts import TwinVerdicts


def test_each_kind_of_loss_is_counted() -> None:
    people = ["ana", "ben", "cleo"]
    said = Message(id="1", person="ana", text="The harbour.")
    events = [
        *[PassStarted()] * 2,
        *[PositionWritten(opening=Opening(person="ana", position=said))] * 2,
        PositionWritten(opening=Opening(person="ben", is_absent=True)),
        *[MessageWritten(message=said)] * 3,
        VerdictsGiven(check=TwinVerdicts(person="ana")),
        VerdictsGiven(check=TwinVerdicts(person="ben")),
        VerdictsGiven(check=TwinVerdicts(person="cleo", llm_failure="failed")),
        PassEnded(outcome="done", absent=("ben",)),
        *[Submitted(submission=Agreed(person="ana", proposal="1"))] * 2,
    ]
    assert count_losses(Team("team", people, agreed=people), events) == {
        "debates without a proposal": 1,
        "debates without one decision": 1,
        "positions missing": 2,
        "messages doubled": 3,
        "votes missing": 2,
        "votes doubled": 1,
        "twins absent from a check": 2,
        "passes begun again": 1,
    }
